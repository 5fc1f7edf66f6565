//! The works that a protocol follows, as the text about it lists them, and which of them a source names.

use std::borrow::Cow;

/// The lists by the ids of the protocols. Each work is as in `doc.en.md`: its authors, its title between asterisks, where
/// it appeared, and its address between angle brackets if it has one.
const LISTS: &[(&str, &[&str])] = include!(concat!(env!("OUT_DIR"), "/references.rs"));

/// A work, with what a reader needs to find it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Work {
    /// A short name: `Ongaro, Ousterhout 2014`.
    pub name: String,
    /// Authors, title, and where it appeared.
    pub citation: String,
    /// Its address, if it has one.
    pub address: Option<&'static str>,
}

/// The work that a source names, as `Lamport 2001, §2.2` does. Where it names only a place, as `§5.2` does, it is the
/// first of the protocol's list. None for what is no work.
pub fn cited(protocol: &str, source: &str) -> Option<Work> {
    let (_, list) = LISTS.iter().find(|(id, _)| *id == protocol)?;
    let Some(year) = year(source) else {
        return list.first().filter(|_| is_place(source)).map(|work| read(work));
    };
    let author = source.split([',', '1', '2']).next()?.trim_end().trim_end_matches(" et al.");
    // What several protocols promise has its source in the list of one of them.
    let all = list.iter().chain(LISTS.iter().flat_map(|(_, list)| *list));
    all.map(|work| read(work)).find(|work| work.name.starts_with(author) && work.name.ends_with(year))
}

/// Whether a source names a section or a figure and nothing else.
pub fn is_place(source: &str) -> bool {
    source.starts_with('§') || source.starts_with("Figure")
}

/// The first year in a text.
fn year(text: &str) -> Option<&str> {
    let mut words = text.split(|letter: char| !letter.is_ascii_digit());
    words.find(|word| word.len() == 4 && (word.starts_with("19") || word.starts_with("20")))
}

fn read(work: &'static str) -> Work {
    let (authors, rest) = work.split_once(". *").unwrap_or((work, ""));
    let (_, appeared) = rest.split_once("*. ").unwrap_or(("", rest));
    let authors = authors.replace(" and ", ", ");
    let surnames: Vec<&str> = authors.split(", ").map(surname).collect();
    let (start, address, end) =
        match work.split_once(" <").and_then(|(start, rest)| Some((start, rest.split_once('>')?))) {
            Some((start, (address, end))) => (start, Some(address), end.trim_start_matches('.')),
            None => (work, None, ""),
        };
    let plain = |text: &'static str| -> Cow<'static, str> { text.replace("\\*", "\u{2217}").replace('*', "").into() };
    Work {
        name: [&surnames.join(", "), year(appeared).unwrap_or_default()].join(" "),
        citation: [plain(start), plain(end)].concat(),
        address,
    }
}

/// The last word of a name, with the small ones before it: `van Renesse`.
fn surname(name: &str) -> &str {
    let small = name.split(' ').find(|word| word.starts_with(|letter: char| letter.is_lowercase()));
    let word = small.or_else(|| name.rsplit(' ').next());
    word.and_then(|word| Some(&name[name.rfind(word)?..])).unwrap_or(name)
}

#[cfg(test)]
mod tests {
    use super::cited;
    use crate::{IDS, spec_of};
    use std::path::Path;

    #[test]
    fn a_place_is_in_the_first_work() {
        let work = cited("raft", "§5.2").expect("the paper of Raft");
        assert_eq!(work.name, "Ongaro, Ousterhout 2014");
        assert_eq!(work.address, Some("https://raft.github.io/raft.pdf"));
        assert!(work.citation.starts_with("Diego Ongaro and John Ousterhout. In Search of"), "{}", work.citation);
        assert!(!work.citation.contains(['<', '*']), "{}", work.citation);
    }

    #[test]
    fn a_work_is_found_by_its_first_author_and_its_year() {
        let name = |source| cited("multi-paxos", source).map(|work| work.name);
        assert_eq!(name("van Renesse, Altinbuken 2015, §2").as_deref(), Some("van Renesse, Altinbuken 2015"));
        assert_eq!(name("Chandra et al. 2007, §5.2").as_deref(), Some("Chandra, Griesemer, Redstone 2007"));
        assert_eq!(name("Lamport 1998").as_deref(), Some("Lamport 1998"));
        assert_eq!(name("Lamport 1999"), None);
        assert_eq!(name("a sketch"), None);
        assert_eq!(cited("nobody", "§5.2"), None);
    }

    /// The sources that the files of a folder name: literals that end with a year, or go on with a place after it.
    fn quoted(folder: &Path) -> Vec<String> {
        let mut sources = Vec::new();
        for entry in std::fs::read_dir(folder).expect("a protocol's folder") {
            let path = entry.expect("a readable folder").path();
            if path.extension().is_some_and(|ending| ending == "rs") {
                let text = std::fs::read_to_string(path).expect("a text file");
                let literals = text.split('"').filter(|text| text.starts_with(char::is_alphabetic) && text.len() < 80);
                let cites = |text: &&str| super::year(text).is_some_and(|year| text.contains(&format!(" {year}")));
                sources.extend(literals.filter(cites).filter(|text| !text.contains('\n')).map(str::to_owned));
            }
        }
        sources
    }

    /// Whatever is quoted can be looked up.
    #[test]
    fn every_source_is_a_work_of_its_protocol() {
        for id in IDS {
            let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(id.replace('-', "_"));
            let of_properties = spec_of(id).expect("a protocol").properties.iter().map(|one| one.source.to_owned());
            let names_a_work = |source: &String| super::year(source).is_some() || super::is_place(source);
            for source in of_properties.chain(quoted(&folder)).filter(names_a_work) {
                assert!(cited(id, &source).is_some(), "{id}: the references lack {source:?}");
            }
        }
    }
}
