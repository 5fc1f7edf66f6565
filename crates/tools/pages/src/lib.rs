//! The plain HTML pages of a release: one per protocol and language, with an index and the glossary, the lessons as essays, and the
//! questions.
//!
//! **Implementation detail** of a release.
//!
//! Search engines and link previews see nothing behind the `#` of the simulator's addresses, so these pages give them the
//! same articles without any script. The crate also draws the catalog's [`thumbnail`]s, from the same moments of the runs,
//! and the home page's [`first_figure`].

mod article;
mod essay;
mod first_figure;
mod frame;
mod lists;
mod pictures;
mod strings;

pub use first_figure::first_figure;
pub use pictures::thumbnail;

use anyhow::{Result, ensure};
use consistory_catalog::QUESTIONS;
use consistory_scene::figure::Font;
use consistory_site::repository;
#[cfg(test)]
use consistory_testing as _;
use essay::question;
use frame::Frame;
use maud::html;
use pictures::Painter;
use strings::EDITIONS;

/// The folder of the protocols' pages, beside the simulator's `index.html`. It has a subfolder for each language.
const FOLDER: &str = "protocols";
const SITEMAP: &str = "sitemap.xml";

/// The path of a file from the simulator's folder, and its content.
pub type File = (String, Vec<u8>);

/// Returns the pages of the protocols, with their pictures, their style sheet and its font.
///
/// `site_url` is where the simulator will be hosted. Preview images, canonical links and the sitemap need absolute URLs, so
/// they are left out without it.
pub fn files(site_url: Option<&str>) -> Result<Vec<File>> {
    protocol_files(site_url, &|_| true)
}

/// Like [`files`], but only with the protocols whose ids `is_wanted` accepts.
fn protocol_files(site_url: Option<&str>, is_wanted: &dyn Fn(&str) -> bool) -> Result<Vec<File>> {
    let site_url = site_url.map(folder_url).transpose()?;
    let painter = Painter::new(&sheets(&["tokens"])?, site_url.is_some())?;
    let mut files =
        vec![(format!("{FOLDER}/style.css"), sheets(&["tokens", "article", "static-header"])?.into_bytes())];
    files.push((format!("{FOLDER}/inter.woff2"), Font::WOFF2.to_vec()));
    for edition in &EDITIONS {
        let frame = Frame { edition, folder: FOLDER, site_url: site_url.as_deref() };
        files.extend([lists::index(&frame), lists::glossary(&frame)]);
        for article in edition.articles.iter().filter(|article| is_wanted(article.protocol)) {
            files.extend(article::files(&frame, article, &painter)?);
        }
    }
    let sitemap = site_url.map(|site_url| sitemap(&site_url, &files));
    files.extend(sitemap);
    Ok(files)
}

/// Returns the [`files`] of the protocols and the [`essays`], with one sitemap for both.
pub fn site(site_url: Option<&str>, index: &str) -> Result<Vec<File>> {
    partial_site(site_url, index, &|_| true, &|_| true)
}

/// Like [`site`], but selects the protocols and the essays by their ids. Tests use it, because preview images take long to
/// draw.
pub fn partial_site(
    site_url: Option<&str>,
    index: &str,
    is_protocol_wanted: &dyn Fn(&str) -> bool,
    is_essay_wanted: &dyn Fn(&str) -> bool,
) -> Result<Vec<File>> {
    let mut all = protocol_files(site_url, is_protocol_wanted)?;
    // The protocols' own sitemap is replaced by one that also lists the essays.
    all.retain(|(path, _)| path != SITEMAP);
    all.extend(essays(site_url, index, is_essay_wanted)?);
    let sitemap = site_url.map(folder_url).transpose()?.map(|site_url| sitemap(&site_url, &all));
    all.extend(sitemap);
    Ok(all)
}

/// Returns the pages of the lessons, incidents and questions whose ids are wanted, with their lists, preview images and
/// style sheets.
///
/// `index` is the text of the built simulator's `index.html`. The essays load its style sheet and its script.
pub fn essays(site_url: Option<&str>, index: &str, is_wanted: &dyn Fn(&str) -> bool) -> Result<Vec<File>> {
    let site_url = site_url.map(folder_url).transpose()?;
    let painter = Painter::new(&sheets(&["tokens"])?, site_url.is_some())?;
    let assets = essay::Assets::of(index)?;
    let mut files = Vec::new();
    for (folder, names) in [(essay::FOLDER, essay::SHEETS), (question::FOLDER, question::SHEETS)] {
        files.push((format!("{folder}/style.css"), sheets(names)?.into_bytes()));
    }
    for edition in &EDITIONS {
        let frame = Frame { edition, folder: essay::FOLDER, site_url: site_url.as_deref() };
        files.push(essay::index(&frame, &assets)?);
        for entry in essay::entries().filter(|entry| is_wanted(entry.id)) {
            files.extend(essay::files(&frame, entry, &assets, &painter)?);
        }
        let frame = Frame { folder: question::FOLDER, ..frame };
        files.push(question::index(&frame, &assets));
        for card in QUESTIONS.iter().filter(|card| is_wanted(card.id)) {
            files.extend(question::files(&frame, card, &assets, &painter)?);
        }
    }
    Ok(files)
}

/// Reads and joins style sheets.
fn sheets(names: &[&str]) -> Result<String> {
    names.iter().map(|name| repository::read_text(&repository::root().join(format!("styles/{name}.css")))).collect()
}

/// Checks the URL of the site, and ends it with a slash.
fn folder_url(url: &str) -> Result<String> {
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")).unwrap_or_default();
    let is_folder = !rest.is_empty() && !rest.contains(['?', '#', ' ']);
    ensure!(is_folder, "`{url}` is not the URL of a folder; write it like https://example.org/consistory/");
    Ok(format!("{}/", url.trim_end_matches("/index.html").trim_end_matches('/')))
}

fn sitemap(site_url: &str, files: &[File]) -> File {
    let pages = files.iter().map(|(path, _)| path.as_str()).filter(|path| path.rsplit('.').next() == Some("html"));
    let sitemap = html! {
        urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" {
            @for path in [""].into_iter().chain(pages) {
                url { loc { (site_url) (path) } }
            }
        }
    };
    let document = format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{}\n", sitemap.into_string());
    (SITEMAP.to_owned(), document.into_bytes())
}
