//! Checks that each crate says whether it is a library, and that a library's documentation has an example.

use super::{Violation, WHOLE_FILE};

const LIBRARY_MARKER: &str = "//! **Library";
const DETAIL_MARKER: &str = "//! **Implementation detail";

pub(super) fn check(path: &str, text: &str) -> Option<Violation> {
    let is_crate_root = path.starts_with("crates/") && path.ends_with("/src/lib.rs");
    if !is_crate_root || text.contains(DETAIL_MARKER) {
        return None;
    }
    if !text.contains(LIBRARY_MARKER) {
        let message = "start a paragraph of the crate's documentation with **Library.** or **Implementation detail.**";
        return Some(Violation::new(path, WHOLE_FILE, message));
    }
    let has_code_block = text.contains("//! ```");
    (!has_code_block).then(|| Violation::new(path, WHOLE_FILE, "add an example to the library's documentation"))
}

#[cfg(test)]
mod tests {
    use super::check;

    #[test]
    fn a_crate_is_a_detail_or_a_library_with_an_example() {
        let passes = |text| check("crates/a/src/lib.rs", text).is_none();
        assert!(passes("//! **Implementation detail.**"));
        assert!(passes("//! **Library.**\n//! ```\n//! ```"));
        assert!(!passes("//! A crate.\n//! ```"));
        assert!(!passes("//! **Library.**"));
    }
}
