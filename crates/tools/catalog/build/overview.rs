//! Collects what the catalog's overview shows of each protocol: its thumbnail, and the real systems that use it.

use std::path::Path;

use crate::folders::{self, Folder};
use crate::{Result, SEPARATOR};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

/// Each document, and the heading of the section whose bold names are the real systems.
const SECTIONS: [(&str, &str); 2] = [("doc.en.md", "Used in"), ("doc.zh.md", "实际系统")];

/// Returns a Rust expression with the id of each protocol, and its systems in each language.
pub(crate) fn systems(protocols: &[Folder]) -> Result<String> {
    let mut rows = Vec::new();
    for protocol in protocols {
        let mut lists = Vec::new();
        for (document, heading) in SECTIONS {
            let markdown = folders::read(&protocol.path.join(document))?;
            let section = markdown.split("\n## ").find_map(|part| part.strip_prefix(heading)?.strip_prefix('\n'));
            lists.push(bold_texts(section.unwrap_or_default()).join(SEPARATOR));
        }
        rows.push((&protocol.id, lists));
    }
    Ok(format!("&{rows:?}\n"))
}

/// Returns a Rust expression with the name and the picture of each of `thumbnails/*.svg`. A name is an id and a
/// language, as in `raft.en`.
///
/// A test of `consistory-pages` draws these files from the protocols' diagrams. They are stored because drawing them
/// here would compile every protocol a second time, for the host.
pub(crate) fn thumbnails() -> Result<String> {
    let mut rows = Vec::new();
    for file in folders::files(Path::new("thumbnails"), "svg")? {
        rows.push((file.file_stem().unwrap_or_default().to_string_lossy().into_owned(), folders::read(&file)?));
    }
    Ok(format!("&{rows:?}\n"))
}

fn bold_texts(markdown: &str) -> Vec<String> {
    let (mut texts, mut open) = (Vec::new(), None::<String>);
    for event in Parser::new(markdown) {
        match (event, &mut open) {
            (Event::Start(Tag::Strong), _) => open = Some(String::new()),
            (Event::End(TagEnd::Strong), _) => texts.extend(open.take()),
            (Event::Text(more) | Event::Code(more), Some(text)) => text.push_str(&more),
            (Event::SoftBreak, Some(text)) => text.push(' '),
            _ => {}
        }
    }
    texts
}
