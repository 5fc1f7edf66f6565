//! Writes `index.html` and the files beside it, following the same `data-trunk` links and `Trunk.toml` patterns as Trunk.
//!
//! Unlike Trunk, it concatenates the style sheets into one file and enables the service worker.

use std::path::Path;

use anyhow::{Context, Result, bail};
use toml::Table;

use crate::page::bundle::digest;
use crate::repository;
use crate::repository::{read_text, write};

/// How a link begins that is for whoever puts the page together, and not for a browser.
const LINK: &str = "<link data-trunk ";
/// Where the links that load the page ahead of its script go.
const END_OF_HEAD: &str = "</head>";

/// How the page is written, from `Trunk.toml`.
pub(crate) struct Plan {
    /// What comes before the name of each file.
    base: String,
    script: String,
    preload: String,
}

impl Plan {
    /// Reads `Trunk.toml`.
    pub(crate) fn read() -> Result<Self> {
        let path = repository::root().join("Trunk.toml");
        Self::parse(&read_text(&path)?).with_context(|| format!("could not understand {}", path.display()))
    }

    fn parse(text: &str) -> Result<Self> {
        let file: Table = text.parse()?;
        let word = |name: &str| {
            let word = file.get("build").and_then(|build| build.get(name)).and_then(|word| word.as_str());
            word.map(str::to_owned).with_context(|| format!("[build] needs the text {name}"))
        };
        Ok(Self { base: word("public_url")?, script: word("pattern_script")?, preload: word("pattern_preload")? })
    }

    fn filled(&self, pattern: &str, script: &str, wasm: &str) -> String {
        pattern.replace("{base}", &self.base).replace("{js}", script).replace("{wasm}", wasm)
    }

    /// Writes into `folder` the start page, which names `script` and `wasm`, and what its links ask for from `root`.
    pub(crate) fn assemble(&self, root: &Path, folder: &Path, script: &str, wasm: &str) -> Result<()> {
        let text = read_text(&root.join("index.html"))?;
        let mut page = String::with_capacity(text.len());
        let mut styles = Vec::new();
        for line in text.lines() {
            let Some(link) = line.trim_start().strip_prefix(LINK) else {
                page.push_str(line);
                page.push('\n');
                continue;
            };
            let indent = &line[..line.len() - line.trim_start().len()];
            let written = match attribute(link, "rel")? {
                "css" => {
                    styles.extend(read(root, attribute(link, "href")?)?);
                    continue;
                }
                "copy-file" => {
                    copy(root, folder, attribute(link, "href")?)?;
                    continue;
                }
                // `src/boot.js` registers a service worker only if its own element has this attribute.
                "rust" => self.filled(&self.script, script, wasm).replacen("></script>", " data-offline></script>", 1),
                other => bail!("index.html asks for rel=\"{other}\", which nobody has needed yet: {line}"),
            };
            page.push_str(indent);
            page.push_str(&written);
            page.push('\n');
        }
        let preload = self.filled(&self.preload, script, wasm);
        let sheet = format!("styles-{:016x}.css", digest(&[&styles], &[]));
        write(&folder.join(&sheet), &styles)?;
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
    std::fs::read(root.join(file)).with_context(|| format!("could not read {file}, which index.html asks for"))
}

fn copy(root: &Path, folder: &Path, file: &str) -> Result<()> {
    let name = Path::new(file).file_name().with_context(|| format!("{file} is no file"))?;
    write(&folder.join(name), &read(root, file)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAN: &str = "[build]\npublic_url = './'\npattern_script = '<script src=\"{base}boot.js\" data-js=\"{base}{js}\" \
        data-wasm=\"{base}{wasm}\"></script>'\npattern_preload = '<link rel=\"modulepreload\" href=\"{base}{js}\">'\n";

    type Files = Vec<(String, Vec<u8>)>;

    fn assembled(links: &str) -> Result<(String, Files)> {
        let (root, folder) = (tempfile::tempdir()?, tempfile::tempdir()?);
        std::fs::create_dir(root.path().join("styles"))?;
        std::fs::write(root.path().join("styles/base.css"), "a { color: red }")?;
        std::fs::write(root.path().join("boot.js"), "start()")?;
        let page = format!("<head>\n  <title>T</title>\n  {links}\n</head>\n");
        std::fs::write(root.path().join("index.html"), page)?;
        Plan::parse(PLAN)?.assemble(root.path(), folder.path(), "a.js", "a.wasm")?;
        let mut files = repository::files(folder.path())?;
        let place = files.iter().position(|(name, _)| name == "index.html").context("no start page")?;
        let (_, text) = files.remove(place);
        Ok((String::from_utf8(text)?, files))
    }

    #[test]
    fn each_link_becomes_what_a_browser_reads() {
        let link = "<link data-trunk rel=\"css\" href=\"styles/base.css\">";
        let (page, files) = assembled(&[link, link].join("\n")).unwrap();
        let [(style, text)] = files.as_slice() else { panic!("{files:?}") };
        assert_eq!(*text, b"a { color: red }".repeat(2));
        assert!(page.contains(&format!("<link rel=\"stylesheet\" href=\"./{style}\">")), "{page}");
        assert!(page.contains("<link rel=\"modulepreload\" href=\"./a.js\"></head>"), "{page}");

        let (page, files) = assembled("<link data-trunk rel=\"copy-file\" href=\"boot.js\">").unwrap();
        assert!(files.contains(&("boot.js".to_owned(), b"start()".to_vec())), "{files:?}");
        assert!(!page.contains("boot.js"), "{page}");

        let (page, _) = assembled("<link data-trunk rel=\"rust\">").unwrap();
        let script = "<script src=\"./boot.js\" data-js=\"./a.js\" data-wasm=\"./a.wasm\" data-offline></script>";
        assert!(page.contains(script), "{page}");
    }

    #[test]
    fn what_cannot_be_done_is_said() {
        let said = |links: &str| format!("{:#}", assembled(links).unwrap_err());
        assert!(said("<link data-trunk rel=\"sass\" href=\"a.scss\">").contains("sass"));
        assert!(said("<link data-trunk rel=\"css\">").contains("needs href"));
        assert!(said("<link data-trunk rel=\"css\" href=\"none.css\">").contains("could not read none.css"));
        let error = Plan::parse("[build]\npublic_url = './'\n").err().map(|error| error.to_string());
        assert!(error.is_some_and(|error| error.contains("pattern_script")));
    }

    #[test]
    fn the_page_and_its_plan_fit() {
        let folder = tempfile::tempdir().unwrap();
        Plan::read().unwrap().assemble(repository::root(), folder.path(), "a.js", "a.wasm").unwrap();
        let page = std::fs::read_to_string(folder.path().join("index.html")).unwrap();
        assert!(page.contains("data-js=\"./a.js\"") && !page.contains("data-trunk") && !page.contains('{'), "{page}");
    }
}
