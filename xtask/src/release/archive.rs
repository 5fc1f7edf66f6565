//! `cargo xtask release`: adds the plain HTML pages and the manual to the built page, and packs them into an archive for
//! static hosts, with a single-file version for local use.

use std::fs::File;
use std::io::Write;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use consistory_site::{gzip, page_in_one_file};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::{manual, native_tests, process, progress, repository, tidy};

/// The name of the single-file page in the archive.
const SINGLE_FILE_PAGE: &str = "consistory.html";

/// The extensions of the files that get precompressed variants.
const COMPRESSIBLE_EXTENSIONS: [&str; 5] = ["html", "js", "css", "svg", "wasm"];

/// Links to the plain pages, for search engines and for browsers without JavaScript. Only a release has those pages.
const PAGE_LINKS: &str = "<p><a href=\"protocols/en/index.html\" lang=\"en\">Read about the protocols</a> · \
                          <a href=\"protocols/zh/index.html\" lang=\"zh-Hans\">阅读协议介绍</a></p>\
                          <p><a href=\"lessons/en/index.html\" lang=\"en\">Read the lessons</a> · \
                          <a href=\"lessons/zh/index.html\" lang=\"zh-Hans\">阅读课文</a></p>\
                          <p><a href=\"questions/en/index.html\" lang=\"en\">Read the answers to common questions</a> · \
                          <a href=\"questions/zh/index.html\" lang=\"zh-Hans\">阅读常见问题</a></p>\
                          <p><a href=\"manual/index.html\" lang=\"en\">Read the manual</a></p>";
/// Tells the page's help dialog that this site has the manual.
const MANUAL_LINK: &str = r#"<link rel="help" href="manual/index.html">"#;

/// Builds the site and packs it. `site_url` is where it will be hosted.
pub(crate) fn run(site_url: Option<&str>) -> Result<()> {
    let target = repository::root().join("target");
    let site = target.join("site");
    let archive = target.join("consistory.zip");
    let page = target.join(SINGLE_FILE_PAGE);
    super::print_sizes(&super::build()?)?;
    repository::empty(&site)?;
    copy_page(&repository::dist(), &site, site_url)?;
    progress::step("write the plain HTML pages", || {
        process::run(Command::new(native_tests::build_page_writer()?).arg(&site).args(site_url))
    })?;
    progress::step("build the manual", || {
        manual::build(&site)?;
        manual::check_links(&site)
    })?;
    progress::step("pack the release", || {
        let single = page_in_one_file(&repository::dist())?;
        repository::write(&page, single.as_bytes())?;
        pack(&site, &single, &archive)
    })?;
    println!("{}\n{}\n{}", site.display(), archive.display(), page.display());
    Ok(())
}

/// Copies the built page into the site, and links its `index.html` to the plain pages and the manual.
fn copy_page(dist: &Path, site: &Path, site_url: Option<&str>) -> Result<()> {
    for (name, bytes) in repository::files(dist)? {
        repository::write(&site.join(name), &bytes)?;
    }
    let index = site.join("index.html");
    let head_end = site_url.map(preview_tags).unwrap_or_default() + MANUAL_LINK + "</head>";
    repository::write(
        &index,
        with_page_links(&repository::read_text(&index)?)?.replacen("</head>", &head_end, 1).as_bytes(),
    )
}

/// Returns the tags of the front page that need an absolute URL. Its preview is that of the protocol that it opens.
fn preview_tags(site_url: &str) -> String {
    let site = html_escape::encode_double_quoted_attribute(site_url.trim_end_matches('/'));
    format!(r#"<link rel="canonical" href="{site}/"><meta property="og:image" content="{site}/protocols/en/raft.png">"#)
}

fn with_page_links(index: &str) -> Result<String> {
    let end = index.find("</noscript>").and_then(|end| index[..end].rfind("</div>"));
    let (before, after) = index.split_at(end.context("index.html has no <div> in a <noscript> element")?);
    Ok([before, PAGE_LINKS, after].concat())
}

fn pack(site: &Path, single_file: &str, archive: &Path) -> Result<()> {
    let file = File::create(archive).with_context(|| format!("could not create {}", archive.display()))?;
    let mut zip = ZipWriter::new(file);
    let deflated = SimpleFileOptions::default().compression_method(CompressionMethod::Deflated);
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    let mut add = |name: &str, bytes: &[u8], options| -> Result<()> {
        zip.start_file(name, options)?;
        Ok(zip.write_all(bytes)?)
    };
    for name in &tidy::paths_below(site)? {
        let bytes = &repository::read(&site.join(name))?;
        add(name, bytes, deflated)?;
        if Path::new(name)
            .extension()
            .is_some_and(|extension| COMPRESSIBLE_EXTENSIONS.iter().any(|known| extension == *known))
        {
            add(&format!("{name}.br"), &brotli(bytes)?, stored)?;
            add(&format!("{name}.gz"), &gzip(bytes)?, stored)?;
        }
    }
    add(SINGLE_FILE_PAGE, single_file.as_bytes(), deflated)?;
    zip.finish()?;
    Ok(())
}

fn brotli(bytes: &[u8]) -> Result<Vec<u8>> {
    let parameters = brotli::enc::BrotliEncoderParams { size_hint: bytes.len(), ..Default::default() };
    let mut compressed = Vec::new();
    brotli::BrotliCompress(&mut &*bytes, &mut compressed, &parameters)?;
    Ok(compressed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_archive_has_the_page_and_the_plain_pages_that_it_links_to() {
        let [dist, site, output] = [(); 3].map(|()| tempfile::tempdir().unwrap());
        std::fs::copy(repository::root().join("index.html"), dist.path().join("index.html")).unwrap();
        std::fs::create_dir_all(site.path().join("protocols/en")).unwrap();
        std::fs::write(site.path().join("protocols/en/raft.png"), "image").unwrap();
        copy_page(dist.path(), site.path(), Some("https://example.org/c")).unwrap();
        let archive = output.path().join("release.zip");
        pack(site.path(), "single", &archive).unwrap();

        let mut zip = zip::ZipArchive::new(File::open(archive).unwrap()).unwrap();
        for name in ["index.html.br", "index.html.gz", "protocols/en/raft.png", SINGLE_FILE_PAGE] {
            assert!(zip.by_name(name).is_ok(), "{name}");
        }
        let index = std::io::read_to_string(zip.by_name("index.html").unwrap()).unwrap();
        assert!(index.contains(r#"rel="canonical" href="https://example.org/c/""#), "{index}");
        assert!(index.contains(r#"content="https://example.org/c/protocols/en/raft.png"><link rel="help""#), "{index}");
        assert!(index.contains(r#"rel="help" href="manual/index.html"></head>"#), "{index}");
        let (_, noscript) = index.split_once("</noscript>").unwrap().0.split_once("<noscript>").unwrap();
        assert!(noscript.contains("href=\"protocols/en/index.html\""), "{noscript}");
    }
}
