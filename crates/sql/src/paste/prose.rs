//! Reads the prose before a statement, in English or Chinese, to find out which session sends that statement.
//!
//! Lists of words are written as strings with spaces: `is_among(word, "in on")` asks whether `word` is `in` or `on`.
//! A name's *noun* is the word before its number, such as `session` in `Session 2` or `t` in `T1`.

use super::shape::{is_among, mentions_wait, words};
use crate::names::{Label, Mark, Name, read_name};
use crate::typed::head;

/// What prose says about the session of the next statement.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Hint {
    /// A title or an instruction names the session: `**Session 2**`, `In session 2, run this.`
    Title(Name),
    /// The last sentence is about the session: `Session 2 now inserts a row:`
    Subject(Name),
    /// An instruction changes the session without naming one.
    Switch(Switch),
    /// Sessions are mentioned, but it is unclear which sends the next statement.
    Unclear,
}

/// A session that prose refers to relative to the current one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Switch {
    /// `In another session`.
    Another,
    /// `In the other session`.
    TheOther,
    /// `In both sessions`.
    Both,
}

/// Updates the hint of the prose so far with one more line.
pub(crate) fn hint_after(mut hint: Option<Hint>, line: &str) -> Option<Hint> {
    let line = line.trim_matches(['*', '_', '#', '>', '-', ' ']).replace(['`', '*'], "");
    if let Some(Label::Bare(name)) = Label::read(&line)
        && name.mark != Mark::Either
    {
        return Some(Hint::Title(name));
    }
    // A line that begins with `S1:` or `C1:` is a title. `T1:` does not count, because it may be a point in time.
    if let Some((start, _)) = line.split_once(':')
        && let Some(Label::Bare(name)) = Label::read(start)
        && name.style.noun.len() == 1
        && name.style.noun != "t"
    {
        return Some(Hint::Title(name));
    }
    // A remark in parentheses is about the statement above it.
    if (line.starts_with('(') && line.ends_with(')')) || !line.contains(char::is_alphabetic) {
        return hint;
    }
    for sentence in line.replace(". ", ".\n").replace('。', ".\n").lines() {
        hint = combined(hint, hint_of(sentence.trim()));
    }
    hint
}

/// Combines the hint so far with the hint of the next sentence. The later hint normally wins.
fn combined(earlier: Option<Hint>, later: Option<Hint>) -> Option<Hint> {
    match (earlier, later) {
        (_, Some(Hint::Title(_))) => later,
        // The title names one session, but the sentence is about a different session.
        (Some(Hint::Title(name)), Some(Hint::Subject(other))) if name.mark != other.mark => Some(Hint::Unclear),
        // The earlier hint stays in three cases: an unclear sentence follows a switch, the earlier hint is a title, or
        // the sentence gives no hint.
        (Some(Hint::Switch(_)), Some(Hint::Unclear)) | (Some(Hint::Title(_)), _) | (_, None) => earlier,
        _ => later,
    }
}

/// Returns what one sentence says about the session of the next statement.
fn hint_of(sentence: &str) -> Option<Hint> {
    /// How many characters may precede a name that counts as near the start of an English sentence.
    const EARLY_IN_ENGLISH: usize = 20;
    /// The same limit for a Chinese sentence.
    const EARLY_IN_CHINESE: usize = 6;

    let names = names_in(sentence);
    let Some(&(offset, name)) = names.first() else { return hint_without_name(sentence) };
    let before = sentence[..offset].trim_end();
    if names_both_sessions(sentence, &names) {
        return Some(Hint::Switch(Switch::Both));
    }
    // Find the word before the name, such as `in` in `in the second session`. Commas and `the` are skipped.
    let words_before = words(before).map(|(_, word)| word).filter(|word| !is_among(word, "the ,"));
    let preposition = words_before.last().unwrap_or_default();
    // The session is where something is done: `in session 2`. The Chinese characters mean "in" and "to".
    let is_location = is_among(preposition, "in on from")
        || preposition.ends_with(['在', '到'])
        || before.to_ascii_lowercase().contains("switch");
    let is_early = before.chars().count() <= if before.is_ascii() { EARLY_IN_ENGLISH } else { EARLY_IN_CHINESE };
    let is_only_session = names.iter().all(|(_, other)| other.mark == name.mark);
    let is_awaited = is_among(preposition, "for") && mentions_wait(before);
    // The session is the object of the sentence, as in `blocked by session 2`. The three Chinese characters are the
    // endings of the words `被` ("by"), `等待` ("wait for") and `阻塞` ("block").
    let is_object = is_among(preposition, "by of with than until blocks unblocks")
        || is_awaited
        || preposition.ends_with(['被', '待', '塞']);
    // The sentence begins with a name and punctuation, as in `Session 2, second attempt`.
    let begins_with_title = before.is_empty() && Label::read(sentence).and_then(Label::certain).is_some();
    // A sentence without a final period is more likely to be a heading than an explanation.
    let has_period = sentence.ends_with('.');
    // For example, `In session 2, run this.` An instruction may name a second session only if it has no period.
    let is_instruction = is_location && is_early && (is_only_session || !has_period);
    let ends_with_name = read_name(&sentence[offset..]).is_some_and(|(_, rest)| rest.is_empty());
    // For example, `Session 2 inserts a row:`, `Now session 2 reads`, or `The same query is then run in session 2`.
    let introduces_statement =
        sentence.ends_with(':') || (is_early && !has_period) || (ends_with_name && is_among(preposition, "in on for"));
    Some(if is_instruction || begins_with_title {
        Hint::Title(name)
    } else if is_only_session && !is_object && introduces_statement {
        Hint::Subject(name)
    } else {
        Hint::Unclear
    })
}

/// Returns whether a sentence has the form `In session 1 and session 2:`. `names` are the names in the sentence, each
/// with its offset.
fn names_both_sessions(sentence: &str, names: &[(usize, Name)]) -> bool {
    let [(first_offset, first), (second_offset, second)] = *names else { return false };
    if first.mark != Mark::Session(1) || second.mark != Mark::Session(2) {
        return false;
    }
    let before_first = sentence[..first_offset].trim_end();
    let before_second = sentence[..second_offset].trim_end();
    let has_only_preposition = words(before_first).all(|(_, word)| is_among(word, "in on both"));
    // `和` means "and".
    let has_conjunction = ["&", "and", "和", ","].iter().any(|word| before_second.ends_with(word));
    let ends_with_colon = read_name(&sentence[second_offset..]).is_some_and(|(_, rest)| rest == ":");
    has_only_preposition && has_conjunction && ends_with_colon
}

/// Finds `in another session` and the like. Without a word such as `in` or `open`, the sentence may be an explanation
/// and not an instruction.
fn hint_without_name(sentence: &str) -> Option<Hint> {
    const NOUNS: &str = "session terminal transaction connection window client console instance";
    /// In an instruction, at most this many words precede a phrase such as `in another session`.
    const PHRASE_START_MAX: usize = 3;
    /// A sentence of at most this many words is a title, such as `Another session:`.
    const TITLE_WORDS_MAX: usize = 3;

    // Skip the article and the client's name, so that `another psql session` reads as `another session`.
    let tokens: Vec<&str> =
        words(sentence).map(|(_, word)| word).filter(|word| !is_among(word, "a psql mysql sql")).collect();
    // A title without a name, such as `Terminal:`.
    if matches!(tokens[..], [noun, ":"] if is_among(noun, NOUNS)) {
        return Some(Hint::Switch(Switch::Another));
    }
    // Whether three words are like `in both sessions`.
    let is_both = |words: &[&str]| {
        is_among(words[0], "in on")
            && is_among(words[1], "both each")
            && is_among(words[2].trim_end_matches('s'), NOUNS)
    };
    // A phrase at this position is an instruction if it is near the start, or if the sentence ends with a colon.
    let is_instruction_at = |position: usize| position <= PHRASE_START_MAX || sentence.ends_with(':');
    // A title such as `Both sessions:` is checked as if it read `in both sessions`.
    let is_plural_title = matches!(tokens[..], [both, nouns] | [both, nouns, ":"] if is_both(&["in", both, nouns]));
    // The Chinese for "in both connections", "sessions", "windows" and "terminals". `执行` means "run".
    let has_both_in_chinese =
        ["在两个连接", "在两个会话", "在两个窗口", "在两个终端"].iter().any(|phrase| sentence.contains(phrase));
    let position_of_both = tokens.windows(3).position(is_both);
    if position_of_both.is_some_and(is_instruction_at)
        || is_plural_title
        || (has_both_in_chinese && sentence.contains("执行"))
    {
        return Some(Hint::Switch(Switch::Both));
    }
    let is_other =
        |pair: &[&str]| is_among(pair[0], "another other different separate new") && is_among(pair[1], NOUNS);
    if let Some(position) = tokens.windows(2).position(is_other) {
        let is_the = position > 0 && is_among(tokens[position - 1], "the");
        let before = &tokens[..if is_the { position - 1 } else { position }];
        // `Start a new transaction` is about the same session.
        if is_among(tokens[position], "new") && is_among(tokens[position + 1], "transaction") {
            return None;
        }
        let is_location = before.last().is_some_and(|last| is_among(last, "in on from to open start"));
        let is_instruction = (is_location && is_instruction_at(before.len() - 1)) || tokens.len() <= TITLE_WORDS_MAX;
        let switch = if is_the { Switch::TheOther } else { Switch::Another };
        return Some(if is_instruction { Hint::Switch(switch) } else { Hint::Unclear });
    }
    let has = |phrases: &[&str]| phrases.iter().any(|phrase| sentence.contains(phrase));
    // These Chinese phrases mean "in another" or "open another".
    if has(&["在另一", "在另外一", "开另一", "开启另一", "开另外", "开启另外", "另开", "新开", "再开"])
    {
        return Some(Hint::Switch(Switch::Another));
    }
    // "Another" on its own.
    has(&["另一"]).then_some(Hint::Unclear)
}

/// Returns whether prose tells the reader to end a transaction, as in `Now commit session 1.`
pub(super) fn ends_transaction(line: &str) -> bool {
    let line = line.trim_matches(['*', '_', '#', '>', '-', ' ']);
    let mut rest = words(line).map(|(_, word)| word).skip_while(|word| is_among(word, "now then next finally and ,"));
    let is_english = rest.next().is_some_and(|verb| is_among(verb, "commit rollback roll"))
        && rest.next().is_some_and(|object| is_among(object, "the in back session transaction it"));
    // The same in Chinese: skip words such as "then", and expect "commit" or "roll back" before a session's name.
    let start = ["然后", "接着", "现在", "此时", ","].iter().fold(line, |rest, word| rest.trim_start_matches(word));
    is_english || ["提交", "回滚"].iter().any(|verb| start.strip_prefix(verb).and_then(read_name).is_some())
}

/// Returns the names of sessions in a sentence, each with its offset.
pub(super) fn names_in(sentence: &str) -> Vec<(usize, Name)> {
    let mut names = Vec::new();
    let mut previous = ' ';
    for (offset, first) in sentence.char_indices() {
        let continues_word = first.is_ascii() && (previous.is_ascii_alphanumeric() || previous == '_');
        previous = first;
        if !first.is_alphabetic() || continues_word {
            continue;
        }
        // `head` keeps only as much of the text as a name can need.
        let text = head(&sentence[offset..]);
        let Some((name, rest)) = read_name(text) else { continue };
        let written = &text[..text.len() - rest.len()];
        let has_single_digit = matches!(name.mark, Mark::Session(0..=9));
        if has_single_digit && !only_resembles_name(name, written, rest) {
            names.push((offset, name));
        }
    }
    names
}

/// Returns whether `name`, which is spelled `written` and followed by `rest`, means something else in prose.
fn only_resembles_name(name: Name, written: &str, rest: &str) -> bool {
    let noun = name.style.noun;
    // These nouns often name something other than a session. The noun is empty if a letter stands alone, as in `A`.
    let has_vague_noun = ["", "c", "user", "mysql", "tab", "process"].contains(&noun);
    // A lower-case `t1` is usually a table.
    let is_table = noun.len() == 1 && written.starts_with(char::is_lowercase);
    // `T1 时刻` means "at time T1".
    let is_instant = noun == "t" && rest.trim_start().starts_with('时');
    // In `gives the transaction a snapshot`, the `a` is an article, and not the letter of a session.
    let ends_in_article = written.ends_with(" a") && rest.starts_with(' ');
    // `事务一致性` ("transaction consistency") begins with `事务一` ("transaction 1"). The characters below all form
    // common words with `一`.
    let ends_within_word =
        written.ends_with('一') && rest.starts_with(['致', '个', '直', '旦', '样', '般', '定', '起', '次', '下']);
    has_vague_noun || is_table || is_instant || ends_in_article || ends_within_word
}
