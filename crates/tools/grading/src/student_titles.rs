//! The titles of the columns that say something about a student.

use crate::spreadsheet::Sheet;
use crate::student::Field;

/// The titles of each field in lower case, in order of preference.
pub(crate) const TITLES: [(Field, &[&str]); 5] = [
    (Field::Participant, &["identifier", "识别码", "标识符"]),
    (Field::Email, &["email address", "email", "e-mail", "邮箱", "电子邮件", "电子邮件地址", "email地址"]),
    (Field::Login, &["username", "login", "sis login id", "用户名"]),
    (Field::Number, &["id number", "student id", "student number", "sis user id", "sis_id", "学号"]),
    (Field::Name, &["full name", "student name", "name", "student", "姓名", "全名"]),
];
/// The titles of a name's first part, and the titles of its second part. A Chinese name starts with the surname (姓).
pub(crate) const NAME_PARTS: [&[&str]; 2] =
    [&["first name", "given name", "姓"], &["last name", "surname", "family name", "名"]];
/// The title of a column that may number the students, or only the rows.
pub(crate) const ID: &str = "id";
/// The words that precede the subject of a question, like "your" in "What is your name?".
const SUBJECT_PREFIXES: [&str; 5] = ["your ", "你的", "您的", "请输入", "请填写"];

/// A remark in brackets with one of these words is an instruction, such as `(8 digits)`, and can be ignored. Other
/// remarks, such as `(partner)`, change what the title means.
const INSTRUCTIONS: [&str; 11] =
    ["digit", "required", "optional", "e.g.", "format", "as on", "填", "位", "数字", "如", "格式"];

/// Returns whether a lower-case title is one of the known titles in [`TITLES`] or [`NAME_PARTS`].
pub(crate) fn is_student_title(title: &str) -> bool {
    TITLES.iter().map(|(_, titles)| titles).chain(&NAME_PARTS).any(|titles| titles.contains(&title))
}

/// Returns whether a sheet's header has a known title, or the title [`ID`].
pub(crate) fn has_student_titles(sheet: &Sheet) -> bool {
    let mut titles = sheet.header.iter().flat_map(|header| &header.cells).map(subject);
    titles.any(|title| title == ID || is_student_title(&title))
}

/// Returns what a title asks for, in lower case: `student id` for `2. What is your student ID? (8 digits)`.
pub(crate) fn subject(title: &str) -> String {
    let title = title.to_lowercase();
    // In a question, the subject starts after a prefix such as "your". If there are several prefixes, the last counts.
    // The subject ends at the next punctuation mark, or at 是 ("is").
    let prefix_ends = SUBJECT_PREFIXES.iter().filter_map(|prefix| Some(title.find(prefix)? + prefix.len()));
    let asked = match prefix_ends.max() {
        Some(start) => title[start..].split(['?', '？', ':', '：', '(', '（', '是']).next().unwrap_or_default(),
        None => without_instruction(&title),
    };
    asked.trim_matches(|character: char| !character.is_alphabetic()).to_owned()
}

/// Removes a remark such as `(8 digits)` from the end of a title.
fn without_instruction(title: &str) -> &str {
    match title.split_once(['(', '（', '[', '【']) {
        Some((name, remark)) if INSTRUCTIONS.iter().any(|word| remark.contains(word)) => name,
        _ => title,
    }
}
