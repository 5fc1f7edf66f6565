//! Word lists that let a user type a whole question as a search query. There are lists of filler words, such as
//! "what" and "does", and a list of synonyms.

use std::collections::HashSet;
use std::sync::LazyLock;

/// English words that say little about what is sought.
const ENGLISH_FILLER: &str = "\
    a about actually algorithm algorithms am an and any anyone are aren as at based be because been being between bit \
    but by can cannot case clarification confused confusion could despite did didn difference distributed do does \
    doesn don doubts each ensure ever exactly example explain few for from get gets getting give given go goes got \
    had handle handled handles happen happened happens has have help here how i if in includes into is isn issue \
    issues it its just know make makes many me mean means might mode much must my need needs of on or other others \
    our pattern please possibility possible potential problem protocol protocols q question questions really \
    regarding should so some still style support system systems tell than thanks that the their them then there these \
    they this those to understand understanding us use used using versus vs want was way we went were what when where \
    whether which while who why will with work works would you your";

/// Chinese filler words. The first match wins, so a longer word such as 怎么样 must come before its prefix 怎么.
///
/// Text is split wherever a filler occurs, so no filler may be part of a technical term. For example,
/// 会 ("will") would split 会话 ("session").
const CHINESE_FILLER: &str = "\
    分布式 为什么 怎么样 怎么办 是不是 会不会 能不能 有没有 有什么 有哪些 哪几种 有可能 什么 算法 协议 问题 机制 \
    原理 如何 怎么 怎样 哪些 哪里 是否 还是 应该 可以 需要 才能 到底 时候 以后 之间 区别 出现 导致 解决 保证 \
    一个 我们 请问 请教 疑问 关于 理解 使用 进行 实现 情况 具体 除了 还有 引起 模式 如果 为啥 为何 这个 这种 \
    一下 的 与 是 了 吗 呢 我 你 把";

/// Each string is a group of synonyms, separated by spaces. A Chinese synonym must have at most two characters, because
/// the search index splits Chinese text into words of that length or less.
const SYNONYMS: &[&str] = &[
    "crash crashes die dies died dead down fail fails killed outage",
    "lose loses losing lost loss dataloss drop dropped disappear disappeared missing",
    "duplicate duplicates duplicated twice",
    "stale outdated old",
    "blocked stuck hang hangs",
    "partition partitioned isolated disconnected unreachable",
    "node nodes server servers machine machines",
    "primary master",
    "backup standby slave secondary",
    "record records message messages",
    "write writes wrote written",
    "choose chosen pick",
    "byzantine malicious",
    "postgresql postgres pg",
    "database db",
    "persist persists persistence persistent durable",
    "崩溃 宕机 挂 挂掉 死机",
    "丢失 丢 丢掉 不丢 会丢",
    "阻塞 卡住",
    "选举 选主",
    "主从 主备",
    "备份 从库",
    "节点 机器",
];

/// Returns the Chinese filler word with which a text starts.
pub(super) fn chinese_filler(text: &str) -> Option<&'static str> {
    static ALL: LazyLock<Vec<&str>> = LazyLock::new(|| CHINESE_FILLER.split(' ').collect());
    static INITIALS: LazyLock<Vec<char>> =
        LazyLock::new(|| ALL.iter().filter_map(|filler| filler.chars().next()).collect());
    // This function is called at every character of the indexed texts. For speed, scan the list only if some filler
    // starts with this character.
    let first = text.chars().next()?;
    if first.is_ascii() || !INITIALS.contains(&first) {
        return None;
    }
    ALL.iter().copied().find(|filler| text.starts_with(filler))
}

/// Returns whether a word says little about what is sought.
pub(super) fn is_filler(word: &str) -> bool {
    static ALL: LazyLock<HashSet<&str>> =
        LazyLock::new(|| ENGLISH_FILLER.split(' ').chain(CHINESE_FILLER.split(' ')).collect());
    ALL.contains(word)
}

/// Returns the synonyms of `word`, without `word` itself.
pub(super) fn synonyms(word: &str) -> impl Iterator<Item = &'static str> {
    let groups = SYNONYMS.iter().map(|group| group.split(' '));
    let groups_with_word = groups.filter(move |group| group.clone().any(|member| member == word));
    groups_with_word.flatten().filter(move |member| *member != word)
}

#[cfg(test)]
mod tests {
    use super::{CHINESE_FILLER, SYNONYMS};
    use crate::search::words::split;

    #[test]
    fn no_listed_word_is_split_into_several_words() {
        for word in SYNONYMS.iter().flat_map(|group| group.split(' ')).chain(CHINESE_FILLER.split(' ')) {
            assert_eq!(split(word), [word]);
        }
    }
}
