//! Builds the manual: the documents of `docs/SUMMARY.md` as searchable pages with live figures.
//!
//! The documents are written for GitHub. They are copied for `mdbook` with the same paths as in the repository, so the
//! links between them need no change. [`links`] and [`scripts`] then adapt `mdbook`'s output to the site.

mod links;
mod scripts;
#[cfg(test)]
mod tests;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::repository::{self, read_text, root, write};
use crate::server::Site;
use crate::tidy::paths_below;
use crate::tools::{LYCHEE, MDBOOK};
use crate::{page, process, progress, serve};
use links::Links;

/// The manual's folder in a site, beside the simulator's `index.html`.
const FOLDER: &str = "manual";
/// The table of contents.
const SUMMARY: &str = "docs/SUMMARY.md";

/// Builds the manual without compiling anything, and serves it until interrupted.
pub(crate) fn serve(port: u16) -> Result<()> {
    let site = clear_preview_folder()?;
    // The live figures need a build of the simulator: a development build, or else a release.
    let mut builds = [page::folder(), repository::dist()].into_iter();
    match builds.find(|folder| folder.join("index.html").is_file()) {
        Some(folder) => copy_folder(&folder, &site)?,
        None => progress::note("the figures stay code until `cargo xtask serve` has built the page."),
    }
    build(&site)?;
    let server = serve::on_free_port(port, |port| Site::new(&site).start_at(port))?;
    println!("Serving the manual at {}{FOLDER}/ (press Ctrl-C to stop)", server.address());
    server.wait();
    Ok(())
}

/// Builds the manual without compiling anything, and checks its links.
pub(crate) fn check() -> Result<()> {
    let site = clear_preview_folder()?;
    // The manual's theme links to these files of the simulator, so the check needs them.
    for name in ["index.html", "fences.js"] {
        copy(&root().join(name), &site.join(name))?;
    }
    build(&site)?;
    check_links(&site)
}

/// Adds the manual to a site. If the site already has static pages about the protocols, the manual links to them.
pub(crate) fn build(site: &Path) -> Result<()> {
    let mut mdbook = MDBOOK.command()?;
    let book = root().join("target/manual-source");
    repository::empty(&book)?;
    copy_folder(&root().join("xtask/manual"), &book)?;
    copy_documents(root(), &book.join("src"))?;
    let manual = site.join(FOLDER);
    process::run(mdbook.arg("build").arg(&book).arg("--dest-dir").arg(&manual))?;

    let links = Links { repository: root(), site };
    for page in paths_below(&manual)?.iter().filter(|path| has_extension(path, "html")) {
        let file = manual.join(page);
        let html = links.relocate(page, &read_text(&file)?)?;
        let html = scripts::move_to_files(&manual, page, &html)?;
        write(&file, html.as_bytes())?;
    }
    Ok(())
}

/// Fails if a link in a site's manual leads to a missing file or heading.
pub(crate) fn check_links(site: &Path) -> Result<()> {
    if !LYCHEE.is_obtainable() {
        progress::skipped("the links of the manual", "install lychee, or micromamba, which fetches it");
        return Ok(());
    }
    let mut lychee = LYCHEE.command()?;
    lychee.args(["--offline", "--include-fragments", "--no-progress", "**/*.html"]);
    process::run(lychee.current_dir(site.join(FOLDER)))
}

/// Empties the folder in which the manual is previewed, and returns it.
fn clear_preview_folder() -> Result<PathBuf> {
    let site = root().join("target/manual-site");
    repository::empty(&site)?;
    Ok(site)
}

/// Copies `docs/` and the chapters outside it into the folder `to`. The table of contents becomes `to/SUMMARY.md`.
/// Fails if a page of `docs/` is missing from the table of contents.
fn copy_documents(repository: &Path, to: &Path) -> Result<()> {
    let mut chapters = Vec::new();
    // A Markdown link has the form `[title](link)`. Copy the chapter that each link leads to. Also make the link
    // relative to `to`, so that `page.md` becomes `docs/page.md`.
    let summary = replace_between(&read_text(&repository.join(SUMMARY))?, "](", ")", |link| {
        let path = resolve(SUMMARY, link).with_context(|| format!("{SUMMARY}: {link} is outside the repository"))?;
        copy(&repository.join(&path), &to.join(&path))?;
        let moved = format!("]({path})");
        chapters.push(path);
        Ok(moved)
    })?;
    for path in paths_below(&repository.join("docs"))?.iter().map(|path| format!("docs/{path}")) {
        if has_extension(&path, "md") {
            ensure!(path == SUMMARY || chapters.contains(&path), "{path} is not in the manual; list it in {SUMMARY}");
        } else {
            copy(&repository.join(&path), &to.join(&path))?;
        }
    }
    write(&to.join("SUMMARY.md"), summary.as_bytes())
}

/// Replaces each span from `start` to `end`, including both, with what `replace` returns for the text between them.
fn replace_between(
    text: &str,
    start: &str,
    end: &str,
    mut replace: impl FnMut(&str) -> Result<String>,
) -> Result<String> {
    let mut output = String::new();
    let mut rest = text;
    while let Some((before, tail)) = rest.split_once(start)
        && let Some((inner, after)) = tail.split_once(end)
    {
        output.push_str(before);
        output.push_str(&replace(inner)?);
        rest = after;
    }
    Ok(output + rest)
}

/// Returns the path that a relative link in the file `from` leads to, or `None` if it leaves the top folder.
fn resolve(from: &str, link: &str) -> Option<String> {
    let mut segments: Vec<&str> = from.split('/').collect();
    segments.pop();
    for segment in link.split('/') {
        match segment {
            "" | "." => {}
            ".." => {
                segments.pop()?;
            }
            name => segments.push(name),
        }
    }
    Some(segments.join("/"))
}

/// Returns the relative URL that leads from a page to the manual's top folder: `../` for `docs/page.html`.
fn path_to_top(page: &str) -> String {
    "../".repeat(page.matches('/').count())
}

fn has_extension(path: &str, extension: &str) -> bool {
    Path::new(path).extension().is_some_and(|found| found == extension)
}

fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    paths_below(from)?.iter().try_for_each(|path| copy(&from.join(path), &to.join(path)))
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    write(to, &repository::read(from)?)
}
