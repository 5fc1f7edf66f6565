name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, `cargo xtask test` installs the three browsers and their drivers itself.
    container:
      image: rust:1.95-bookworm
      # Browsers need more shared memory than a container has by default, and an init process that reaps their children.
      options: --init --shm-size=2g
    timeout-minutes: 90
    env:
      CONSISTORY_TOOLS: /opt/consistory-tools
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      - name: Install rustfmt, clippy and the linters
        run: |
          rustup component add rustfmt clippy
          GOBIN=/usr/local/bin go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
          cargo install --locked typos-cli@1.47.0 lychee@0.23.0
      - uses: actions/cache@v4
        with:
          path: /opt/consistory-tools
          key: test-tools-${{ hashFiles('xtask/src/tools/mod.rs') }}
      - run: .ci/run
      - name: Keep the screenshots and console output of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: browser-failures
          path: target/browser-failures
          if-no-files-found: ignore
