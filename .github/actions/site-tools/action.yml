name: Install the tools of the site
description: Installs what `cargo xtask release` needs on Ubuntu.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: 22
    - name: Install Rust
      shell: bash
      run: |
        rustup toolchain install 1.95 --profile minimal
        rustup default 1.95
    # With micromamba on PATH, mdBook and the link checker come prebuilt from conda-forge.
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - name: Install the fonts of the preview images
      shell: bash
      run: sudo apt-get update && sudo apt-get install --yes fonts-dejavu-core fonts-noto-cjk
