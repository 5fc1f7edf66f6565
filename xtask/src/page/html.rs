//! Writes `index.html` and the files beside it, following the same `data-trunk` links and `Trunk.toml` patterns as Trunk.
//!
//! Unlike Trunk, it concatenates the style sheets into one file, and adds a content hash to the names of fonts.

use std::path::Path;

use anyhow::{Context, Result, bail};
use toml::Table;

use crate::page::files::content_hash;
use crate::repository;
use crate::repository::{read_text, write};

/// The start of a link that is an instruction to the bundler rather than to the browser.
const TRUNK_LINK_PREFIX: &str = "<link data-trunk ";
/// The style sheet and preload links are inserted before this tag.
const END_OF_HEAD: &str = "</head>";
const FONT_SUFFIX: &str = ".woff2";

/// The settings from `Trunk.toml` that determine the generated HTML.
pub(crate) struct HtmlTemplate {
    /// The URL prefix of every file (`public_url`).
    base: String,
    script: String,
    preload: String,
    /// Whether the page opens the built-in tour, whose first frame is the only file that `index.html` inlines.
    has_tour: bool,
}

impl HtmlTemplate {
    pub(crate) fn read() -> Result<Self> {
        let path = repository::root().join("Trunk.toml");
        Self::parse(&read_text(&path)?).with_context(|| format!("could not parse {}", path.display()))
    }

    /// Makes the page register its service worker. `src/boot.js` does so only if its own element has this attribute.
    #[cfg(any(feature = "release", test))]
    pub(crate) fn with_service_worker(self) -> Self {
        Self { script: self.script.replacen("></script>", " data-offline></script>", 1), ..self }
    }

    /// Leaves out the tour's first frame, for a page that opens another protocol.
    pub(crate) fn without_tour(self) -> Self {
        Self { has_tour: false, ..self }
    }

    fn parse(text: &str) -> Result<Self> {
        let file: Table = text.parse()?;
        let setting = |name: &str| {
            let setting = file.get("build").and_then(|build| build.get(name)).and_then(|setting| setting.as_str());
            setting.map(str::to_owned).with_context(|| format!("[build] needs a string value for {name}"))
        };
        Ok(Self {
            base: setting("public_url")?,
            script: setting("pattern_script")?,
            preload: setting("pattern_preload")?,
            has_tour: true,
        })
    }

    fn fill(&self, pattern: &str, script: &str, wasm: &str) -> String {
        pattern.replace("{base}", &self.base).replace("{js}", script).replace("{wasm}", wasm)
    }

    /// Writes an `index.html` that loads `script` and `wasm` into `folder`, along with the linked assets from `root`.
    pub(crate) fn assemble(&self, root: &Path, folder: &Path, script: &str, wasm: &str) -> Result<()> {
        let text = read_text(&root.join("index.html"))?;
        let mut page = String::with_capacity(text.len());
        let mut styles = String::new();
        let mut fonts = Vec::new();
        for line in text.lines() {
            let Some(link) = line.trim_start().strip_prefix(TRUNK_LINK_PREFIX) else {
                page.push_str(line);
                page.push('\n');
                continue;
            };
            let indent = &line[..line.len() - line.trim_start().len()];
            let replacement = match attribute(link, "rel")? {
                "css" => {
                    styles.push_str(std::str::from_utf8(&read(root, attribute(link, "href")?)?)?);
                    continue;
                }
                "copy-file" => {
                    let file = attribute(link, "href")?;
                    let name = file.rsplit_once('/').map_or(file, |(_, name)| name);
                    let content = read(root, file)?;
                    match name.strip_suffix(FONT_SUFFIX) {
                        Some(stem) => fonts.push((stem, content)),
                        None => write(&folder.join(name), &content)?,
                    }
                    continue;
                }
                "inline" if self.has_tour => String::from_utf8(read(root, attribute(link, "href")?)?)?,
                "inline" => continue,
                "rust" => self.fill(&self.script, script, wasm),
                other => bail!("unsupported rel=\"{other}\" in index.html: {line}"),
            };
            page.push_str(indent);
            page.push_str(&replacement);
            page.push('\n');
        }
        for (stem, content) in fonts {
            let name = [stem, FONT_SUFFIX].concat();
            let hashed = format!("{stem}-{:016x}{FONT_SUFFIX}", content_hash(&[&content], &[]));
            write(&folder.join(&hashed), &content)?;
            page = page.replace(&name, &hashed);
            styles = styles.replace(&name, &hashed);
        }
        let preload = self.fill(&self.preload, script, wasm);
        let sheet = format!("styles-{:016x}.css", content_hash(&[styles.as_bytes()], &[]));
        write(&folder.join(&sheet), styles.as_bytes())?;
        let link = format!("<link rel=\"stylesheet\" href=\"{}{sheet}\">", self.base);
        let page = page.replacen(END_OF_HEAD, &format!("{link}{preload}{END_OF_HEAD}"), 1);
        write(&folder.join("index.html"), page.as_bytes())
    }
}

fn attribute<'link>(link: &'link str, name: &str) -> Result<&'link str> {
    let value = link.split_once(&format!("{name}=\"")).and_then(|(_, rest)| rest.split_once('"'));
    value.map(|(value, _)| value).with_context(|| format!("a link in index.html needs {name}=\"…\": {link}"))
}

fn read(root: &Path, file: &str) -> Result<Vec<u8>> {
    std::fs::read(root.join(file)).with_context(|| format!("could not read {file}, which index.html links to"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TRUNK_TOML: &str = "[build]\npublic_url = './'\npattern_script = '<script src=\"{base}boot.js\" data-js=\"{base}{js}\" \
        data-wasm=\"{base}{wasm}\"></script>'\npattern_preload = '<link rel=\"modulepreload\" href=\"{base}{js}\">'\n";

    type Files = Vec<(String, Vec<u8>)>;

    fn assemble_with(links: &str) -> Result<(String, Files)> {
        let root = tempfile::tempdir()?;
        let folder = tempfile::tempdir()?;
        std::fs::create_dir(root.path().join("styles"))?;
        std::fs::write(root.path().join("styles/base.css"), "a { color: red }")?;
        std::fs::write(root.path().join("boot.js"), "start()")?;
        let page = format!("<head>\n  <title>T</title>\n  {links}\n</head>\n");
        std::fs::write(root.path().join("index.html"), page)?;
        HtmlTemplate::parse(TRUNK_TOML)?.assemble(root.path(), folder.path(), "a.js", "a.wasm")?;
        let mut files = repository::files(folder.path())?;
        let index = files.iter().position(|(name, _)| name == "index.html").context("index.html was not written")?;
        let (_, text) = files.remove(index);
        Ok((String::from_utf8(text)?, files))
    }

    #[test]
    fn expands_each_trunk_link() {
        let link = "<link data-trunk rel=\"css\" href=\"styles/base.css\">";
        let (page, files) = assemble_with(&[link, link].join("\n")).unwrap();
        let [(style, text)] = files.as_slice() else { panic!("{files:?}") };
        assert_eq!(*text, b"a { color: red }".repeat(2));
        assert!(page.contains(&format!("<link rel=\"stylesheet\" href=\"./{style}\">")), "{page}");
        assert!(page.contains("<link rel=\"modulepreload\" href=\"./a.js\"></head>"), "{page}");

        let (page, files) = assemble_with("<link data-trunk rel=\"copy-file\" href=\"boot.js\">").unwrap();
        assert!(files.contains(&("boot.js".to_owned(), b"start()".to_vec())), "{files:?}");
        assert!(!page.contains("boot.js"), "{page}");

        let (page, _) = assemble_with("<link data-trunk rel=\"rust\">").unwrap();
        let script = "<script src=\"./boot.js\" data-js=\"./a.js\" data-wasm=\"./a.wasm\"></script>";
        assert!(page.contains(script), "{page}");
    }

    #[test]
    fn the_service_worker_is_enabled_on_request() {
        let template = HtmlTemplate::parse(TRUNK_TOML).unwrap().with_service_worker();
        assert!(template.script.ends_with("\"{base}{wasm}\" data-offline></script>"), "{}", template.script);
    }

    #[test]
    fn reports_invalid_links_and_settings() {
        let error_for = |links: &str| format!("{:#}", assemble_with(links).unwrap_err());
        assert!(error_for("<link data-trunk rel=\"sass\" href=\"a.scss\">").contains("sass"));
        assert!(error_for("<link data-trunk rel=\"css\">").contains("needs href"));
        assert!(error_for("<link data-trunk rel=\"css\" href=\"none.css\">").contains("could not read none.css"));
        let error = HtmlTemplate::parse("[build]\npublic_url = './'\n").err().map(|error| error.to_string());
        assert!(error.is_some_and(|error| error.contains("pattern_script")));
    }

    #[test]
    fn the_real_index_html_assembles() {
        let folder = tempfile::tempdir().unwrap();
        HtmlTemplate::read().unwrap().assemble(repository::root(), folder.path(), "a.js", "a.wasm").unwrap();
        let page = std::fs::read_to_string(folder.path().join("index.html")).unwrap();
        assert!(page.contains("data-js=\"./a.js\"") && !page.contains("data-trunk") && !page.contains('{'), "{page}");

        let files = repository::files(folder.path()).unwrap();
        let (font, _) = files.iter().find(|(name, _)| name.starts_with("inter-")).expect("a font with a hash");
        let (_, styles) = files.iter().find(|(name, _)| name.starts_with("styles-")).unwrap();
        assert!(page.contains(&format!("<link rel=\"preload\" href=\"./{font}\"")), "{page}");
        assert!(String::from_utf8_lossy(styles).contains(&format!("url(\"{font}\")")));
    }
}
