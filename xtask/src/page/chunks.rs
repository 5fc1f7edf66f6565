//! Decides which pieces of the page share a file.
//!
//! Whoever needs a piece loads its whole file. Two files become one while that saves more in requests than it costs in bytes
//! that somebody loads for nothing, the best pair first.

use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

/// What one more file costs its reader, in bytes before compression: headers, waiting, imports, and a compressor that begins anew.
const REQUEST: usize = 8000;
/// The border that every visitor of the page crosses.
pub(crate) const TOOLS: &str = "tools";
/// How many times as much a byte counts there.
const EVERYBODY: usize = 12;
/// The same where a protocol is opened, for which the visitor waits.
const WAITING: usize = 4;
/// What follows the name of a protocol in that of the border of its answers.
pub(crate) const ASKED: &str = "_asked";
/// What the splitter calls a piece that one border needs begins with this; the border's name follows.
const OWNED: &str = "split_";

/// What some borders need, and no other.
pub(crate) struct Piece<'a> {
    pub(crate) name: &'a str,
    pub(crate) readers: BTreeSet<&'a str>,
    pub(crate) size: usize,
}

struct File<'a> {
    pieces: Vec<&'a str>,
    /// By border, whether it is loaded there.
    readers: Vec<bool>,
    size: usize,
    /// The border after which it is named.
    owner: Option<usize>,
}

struct Border {
    weight: usize,
    /// The borders that are crossed before it, so that their files cost it nothing.
    after: Vec<usize>,
}

fn borders(names: &[&str]) -> Vec<Border> {
    let place = |name: &str| names.iter().position(|known| *known == name);
    let border = |name: &&str| match *name {
        TOOLS => Border { weight: EVERYBODY, after: Vec::new() },
        _ if place(&format!("{name}{ASKED}")).is_some() => Border { weight: WAITING, after: Vec::new() },
        _ => Border { weight: 1, after: name.strip_suffix(ASKED).and_then(place).into_iter().collect() },
    };
    names.iter().map(border).collect()
}

/// What is saved if two files become one, if anything. A file that has the name of a border stays that border's.
fn saving(borders: &[Border], one: &File<'_>, other: &File<'_>) -> Option<usize> {
    let either = |border: usize| one.readers[border] || other.readers[border];
    match (one.owner, other.owner) {
        (Some(_), Some(_)) => return None,
        (Some(owner), None) | (None, Some(owner)) => {
            let is_stranger = |border: usize| border != owner && !borders[border].after.contains(&owner);
            if (0..borders.len()).any(|border| either(border) && is_stranger(border)) {
                return None;
            }
        }
        (None, None) => {}
    }
    let cost = |size: usize, reads: &dyn Fn(usize) -> bool| {
        let pays = |(place, border): &(usize, &Border)| reads(*place) && !border.after.iter().copied().any(reads);
        (size + REQUEST) * borders.iter().enumerate().filter(pays).map(|(_, border)| border.weight).sum::<usize>()
    };
    let apart = cost(one.size, &|border| one.readers[border]) + cost(other.size, &|border| other.readers[border]);
    apart.checked_sub(cost(one.size + other.size, &either)).filter(|saved| *saved > 0)
}

/// By the names of files, their pieces.
pub(crate) fn files<'a>(pieces: &[Piece<'a>]) -> BTreeMap<String, Vec<&'a str>> {
    let names: BTreeSet<&str> = pieces.iter().flat_map(|piece| piece.readers.iter().copied()).collect();
    let names: Vec<&str> = names.into_iter().collect();
    let borders = borders(&names);
    let alone = |piece: &Piece<'a>| File {
        pieces: vec![piece.name],
        readers: names.iter().map(|name| piece.readers.contains(name)).collect(),
        size: piece.size,
        owner: names.iter().position(|name| piece.name.strip_prefix(OWNED) == Some(name)),
    };
    let mut new: Vec<File<'a>> = pieces.iter().map(alone).collect();
    let mut files: BTreeMap<usize, File<'a>> = BTreeMap::new();
    let (mut pairs, mut count) = (BinaryHeap::new(), 0);
    loop {
        for file in new.drain(..) {
            count += 1;
            pairs.extend(files.iter().filter_map(|(id, other)| Some((saving(&borders, &file, other)?, *id, count))));
            files.insert(count, file);
        }
        let Some((_, one, other)) = pairs.pop() else { break };
        if files.contains_key(&other)
            && let Some(one) = files.remove(&one)
            && let Some(other) = files.remove(&other)
        {
            new.push(File {
                pieces: [one.pieces, other.pieces].concat(),
                readers: one.readers.iter().zip(other.readers).map(|(one, other)| *one || other).collect(),
                size: one.size + other.size,
                owner: one.owner.or(other.owner),
            });
        }
    }
    let with_name = |mut file: File<'a>| {
        file.pieces.sort_unstable();
        let owned = file.owner.map(|owner| format!("{OWNED}{}", names[owner]));
        (owned.unwrap_or_else(|| file.pieces[0].to_owned()), file.pieces)
    };
    files.into_values().map(with_name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn grouped(pieces: &[(&'static str, &'static str, usize)]) -> Vec<String> {
        let piece =
            |&(name, readers, size): &(_, &'static str, _)| Piece { name, readers: readers.split(' ').collect(), size };
        let pieces: Vec<Piece<'_>> = pieces.iter().map(piece).collect();
        files(&pieces).iter().map(|(file, pieces)| format!("{file}: {}", pieces.join(" "))).collect()
    }

    #[test]
    fn small_pieces_go_where_the_fewest_load_them_for_nothing() {
        let files = grouped(&[
            ("chunk_1", "abd paxos paxos_asked", 9),
            ("chunk_2", "paxos paxos_asked", 20_000),
            ("chunk_3", "paxos paxos_asked", 9),
            ("split_abd", "abd", 70_000),
            ("split_paxos", "paxos", 9),
        ]);
        assert_eq!(files, ["chunk_1: chunk_1", "split_abd: split_abd", "split_paxos: chunk_2 chunk_3 split_paxos"]);
    }

    #[test]
    fn everybody_loads_a_few_bytes_for_nothing_but_not_many() {
        let with = |size| grouped(&[("chunk_1", "tools why history", 50_000), ("chunk_2", "why history", size)]);
        assert_eq!(with(100), ["chunk_1: chunk_1 chunk_2"]);
        assert_eq!(with(2000), ["chunk_1: chunk_1", "chunk_2: chunk_2"]);
    }
}
