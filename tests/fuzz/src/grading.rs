//! Fuzzes the reader of lists of submissions.

use consistory_grading::english;
use consistory_grading::spreadsheet::{self, Options};
use std::collections::HashSet;

pub(crate) fn check(input: &[u8]) -> bool {
    let mut selected = Options::default();
    (selected.column, selected.has_no_header) = (Some("2"), true);
    [Options::default(), selected].map(|options| read(input, options)).contains(&true)
}

fn read(input: &[u8], options: Options<'_>) -> bool {
    let sheet = match spreadsheet::read(input, options) {
        Ok(sheet) => sheet,
        Err(error) => {
            assert!(!english(&error.text()).is_empty());
            return false;
        }
    };
    english(&sheet.describe(sheet.link_columns()));
    let mut places = HashSet::new();
    let submissions = sheet.submissions("", &mut Vec::new());
    assert!(submissions.into_iter().all(|submission| places.insert(submission.place)), "rows share a line");
    true
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let texts = [
        "name,link\r\nAnn,https://example.org/#/p/raft?seed=7\r\n\r\n\"Li, Na\",#/s/1AARyYWZ0AAEEc2VlZAE3AAAD\r\n",
        "sep=;\nTask 1;;\n学号;姓名;链接\n1;李娜;见https://example.org/#/p/abd。\n",
        "id\tonline text\n1\t<p><a href=\"https://example.org/?a=1&amp;b=2#/p/raft\">#/p/<wbr>raft</a></p>\n",
        "1,https://a.safelinks.protection.outlook.com/?url=https%3A%2F%2Fexample.org%2F%23%2Fp%2Fraft&data=1\n",
        "1,https://urldefense.com/v3/__https://example.org/*/p/raft__;Iw!!a$\n",
        "1,https://urldefense.proofpoint.com/v2/url?u=https-3A__example.org_-23_p_raft&d=1\n",
    ];
    let gbk = encoding_rs::GBK.encode(texts[1]).0.into_owned();
    let utf16 = format!("\u{FEFF}{}", texts[2]).encode_utf16().flat_map(u16::to_le_bytes).collect();
    texts.map(Vec::from).into_iter().chain([gbk, utf16]).collect()
}
