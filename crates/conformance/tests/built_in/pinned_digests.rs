//! Courses and slides link to the gallery, so each of its addresses must keep opening the same run. This is checked
//! against the digests in `pinned-digests.txt`.
//!
//! `cargo xtask bless` adds new addresses to that file, but never changes a line.

use consistory_session::comparison::comparisons;
use consistory_session::gallery;
use std::io::Write;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/built_in/pinned-digests.txt");

/// Returns the addresses and their digests.
fn pins() -> Vec<(String, String)> {
    let text = std::fs::read_to_string(FILE).expect("a text file");
    // Comments start with `%`, because addresses start with `#`.
    let lines = text.lines().filter(|line| !line.starts_with('%'));
    let pairs = lines.map(|line| line.split_once(' ').expect("an address and a digest"));
    pairs.map(|(address, digest)| (address.to_owned(), digest.to_owned())).collect()
}

/// Compares the digest at the end of an address's run with the pinned one.
pub(crate) fn check(address: &str, digest: u64) -> Result<(), String> {
    let digest = format!("{digest:016x}");
    match pins().into_iter().find(|(pinned_address, _)| pinned_address == address) {
        Some((_, pinned)) if pinned == digest => Ok(()),
        Some((_, pinned)) => Err(format!("{address} replays differently: its digest was {pinned}, and is {digest}")),
        // `cargo xtask bless` sets this variable.
        None if std::env::var_os("UPDATE_EXPECT").is_some() => {
            let mut file = std::fs::OpenOptions::new().append(true).open(FILE).expect("a writable checkout");
            file.write_all(format!("{address} {digest}\n").as_bytes()).expect("a writable checkout");
            Ok(())
        }
        None => Err(format!("{address} is not pinned; `cargo xtask bless` adds it")),
    }
}

#[test]
fn no_pinned_address_has_left_the_gallery() {
    // Each scenario has an address. So does each protocol: `#/p/raft` opens Raft's default scenario.
    let scenarios = gallery().iter().flat_map(|item| [item.protocol, item.id]).map(|id| format!("#/p/{id}"));
    let addresses: Vec<String> = scenarios.chain(comparisons().map(|item| format!("#/vs/{}", item.id))).collect();
    let pinned = pins();
    assert!(!pinned.is_empty());
    let gone: Vec<_> = pinned.into_iter().filter(|(address, _)| !addresses.contains(address)).collect();
    assert_eq!(gone, []);
}
