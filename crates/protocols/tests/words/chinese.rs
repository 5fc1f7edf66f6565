//! Chinese texts follow the glossary, and keep identifiers.

use super::{crates, files, words_of_crates_and_page};

/// The Chinese glossary: each term to avoid, and its replacement.
const GLOSSARY: [(&str, &str); 22] = [
    (" ms", "毫秒"),
    ("个服务器", "台服务器"),
    ("变异", "禁用一条规则"),
    ("听到", "收到……的消息"),
    ("听不到", "收不到……的消息"),
    ("定时器", "计时器"),
    ("应答", "响应"),
    ("引向", "重定向到"),
    ("扣住", "扣留"),
    ("提案者", "提议者"),
    ("故事", "场景"),
    ("新的运行", "新的模拟"),
    ("旁白", "讲解"),
    ("更新丢失", "丢失更新"),
    ("更新的版本", "较新的版本"),
    ("本次运行", "此次模拟"),
    ("此运行", "此次模拟"),
    ("要事", "关键事件"),
    ("耐心", "超时时间"),
    ("已宕机", "已停机"),
    ("采纳", "沿用"),
    ("领导者完整性", "领导者完备性"),
];

/// Returns the terms in a Chinese text that the glossary replaces, with their replacements.
fn outdated(text: &str) -> Vec<String> {
    // `msg_id` only begins like a unit.
    let is_whole =
        |old: &str, rest: &str| !(old.is_ascii() && rest.starts_with(|next: char| next.is_ascii_alphabetic()));
    let found = GLOSSARY.iter().filter(|(old, _)| text.split(old).skip(1).any(|rest| is_whole(old, rest)));
    found.map(|(old, new)| format!("{old} → {new}")).collect()
}

#[test]
fn chinese_texts_follow_the_glossary() {
    let words = words_of_crates_and_page().filter_map(|(key, texts)| Some((key, texts.get("zh")?.clone())));
    let texts = words.chain(files(&crates(), ".zh.md"));
    let outdated =
        texts.flat_map(|(location, text)| outdated(&text).into_iter().map(move |word| format!("{location}: {word}")));
    assert_eq!(outdated.collect::<Vec<_>>(), [""; 0]);
}

/// Users type these, as in `msg_id`.
#[test]
fn identifiers_are_not_translated() {
    for (key, texts) in words_of_crates_and_page() {
        let words = texts["en"].split(|character: char| !character.is_ascii_alphanumeric() && character != '_');
        for identifier in words.filter(|word| word.contains('_')) {
            assert!(texts["zh"].contains(identifier), "{key} lacks {identifier} in Chinese");
        }
    }
}

#[test]
fn a_term_outside_the_glossary_is_found() {
    assert_eq!(outdated("定时器在 50 ms 后到期"), [" ms → 毫秒", "定时器 → 计时器"]);
    assert_eq!(outdated("计时器在 50 毫秒后到期，并带有 msg_id"), [""; 0]);
}
