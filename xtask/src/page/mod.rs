//! Builds the page as one wasm file, quickly and with nothing but Rust. The release build shares these steps.

pub(crate) mod bindgen;
pub(crate) mod editor;
pub(crate) mod files;
pub(crate) mod html;
pub(crate) mod webkit;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow, ensure};

use crate::{process, progress, repository, tools};
use html::HtmlTemplate;

/// The cargo profile of the unsplit page. The wasm tests and the test of Trunk use it too, and reuse its artifacts.
pub(crate) const PROFILE: &str = "serve";
/// The service worker, in `src/` and in a release build.
pub(crate) const SERVICE_WORKER: &str = "offline.js";

/// Returns the folder of the unsplit page.
pub(crate) fn folder() -> PathBuf {
    repository::root().join("target/serve-dist")
}

/// Builds the unsplit page into [`folder`].
pub(crate) fn build() -> Result<()> {
    bundle_into(&compile_unsplit(repository::root())?, &folder(), &HtmlTemplate::read()?)
}

/// Builds the page of a package whose program calls `consistory_web::start_with`, and returns the folder of its files.
pub(crate) fn build_package(package: &Path) -> Result<PathBuf> {
    let package = std::path::absolute(package)?;
    ensure!(package.join("Cargo.toml").is_file(), "{} has no Cargo.toml; name a package's folder", package.display());
    let compiled = compile_unsplit(&package)?;
    let folder = compiled.with_extension("page");
    bundle_into(&compiled, &folder, &HtmlTemplate::read()?.without_tour())?;
    progress::note(&format!("any static host can serve {}", folder.display()));
    Ok(folder)
}

/// Compiles the package in a folder with these cargo options, and returns the paths of its programs' wasm files.
pub(crate) fn compile(package: &Path, options: &[&str]) -> Result<Vec<PathBuf>> {
    let mut command = process::cargo(["build", "--target", tools::WASM_TARGET, "--manifest-path"]);
    process::build_programs(command.arg(package.join("Cargo.toml")).args(options))
}

fn compile_unsplit(package: &Path) -> Result<PathBuf> {
    tools::ensure_wasm_target()?;
    let title = "compile the page (the first time 2 to 4 minutes on two cores)";
    let programs = progress::step(title, || compile(package, &["--profile", PROFILE]))?;
    programs.into_iter().next().context("the package has no program; add a src/main.rs that starts the page")
}

fn bundle_into(compiled: &Path, folder: &Path, template: &HtmlTemplate) -> Result<()> {
    progress::step("generate the page's scripts (up to 30 s)", || files::publish(&stage(compiled, template)?, folder))
}

/// Writes the page's files into a folder that is not being served, and returns it.
fn stage(compiled: &Path, template: &HtmlTemplate) -> Result<PathBuf> {
    // The first time, npm downloads the editor's packages meanwhile.
    let editor = std::thread::spawn(editor::bundle);
    let bound = bind(compiled);
    let editor = editor.join().map_err(|_| anyhow!("the editor's thread panicked"))?;
    let (script, wasm) = bound?;
    let hash = files::content_hash(&[&wasm, script.as_bytes()], &[]);
    let [script_name, wasm_name] = [".js", "_bg.wasm"].map(|suffix| format!("consistory-{hash:016x}{suffix}"));
    let staged = repository::root().join("target/serve-files");
    repository::empty(&staged)?;
    repository::write(&staged.join(&wasm_name), &wasm)?;
    repository::write(&staged.join(&script_name), script.as_bytes())?;
    template.assemble(repository::root(), &staged, &script_name, &wasm_name)?;
    match editor {
        Ok(editor) => editor::add(&staged, &editor)?,
        Err(error) => progress::note(&format!("the page works, except for #/code: {error:#}")),
    }
    Ok(staged)
}

/// Returns the script and the final wasm module of a compiled page. Both are cached until the page or xtask changes.
fn bind(compiled: &Path) -> Result<(String, Vec<u8>)> {
    let folder = compiled.with_extension("bound");
    let script_file = folder.join("final.js");
    let wasm_file = folder.join("final.wasm");
    if !files::is_newer(&script_file, &[compiled, &std::env::current_exe()?]) {
        let (script, wasm) = bindgen::run(compiled, &folder)?;
        repository::write(&wasm_file, &webkit::pad_results(&repository::read(&wasm)?)?)?;
        // The script comes last, so that an interrupted build is repeated.
        repository::write(&script_file, script.as_bytes())?;
    }
    Ok((repository::read_text(&script_file)?, repository::read(&wasm_file)?))
}
