//! Tells statements from prose by their words. These functions expect text that has been
//! [`folded`](crate::typed::folded) to ASCII punctuation.
//!
//! A *token* is a word or a punctuation mark. Most lists of tokens are written as one string with spaces between the
//! tokens, and are searched with [`is_among`].

use crate::names::Label;
use crate::typed::head;
use std::collections::BTreeSet;

/// The first words of the usual statements, with commas between them.
const VERBS: &str = "begin,start transaction,commit,rollback,abort,end,savepoint,release savepoint,select,insert,\
                     update,delete,replace into,create,drop,alter,truncate,set,show,explain,lock table,lock tables,\
                     unlock tables";
/// The first words of rarer statements, and of the scenario language's shorthands such as `read x`. When capitalised,
/// as in `With`, they are taken for the start of a sentence.
const RARE_VERBS: &str = "with use call do desc describe analyze vacuum upsert read write add";
/// The words and signs with which a statement cannot end.
const UNFINISHED: &str = "select distinct from where set and or not in is like between by on for do key as union all \
                          intersect except join into values value insert update delete table limit offset returning \
                          case when then else level isolation , ( = < > + - / % . |";
/// The words that begin a further clause.
const CLAUSES: &str = "from where set values value and or not in is like between order group having limit offset \
                       fetch for lock nowait skip of on do returning join left right inner cross using use force \
                       ignore union intersect except as asc desc when then else end isolation read with engine \
                       default into , ; )";
/// The prefixes of the words that say how a statement ended. For example, `succe` matches `succeeds` and `success`.
const OUTCOMES: &str = "block wait hang succe fail return complete finish resume unblock proceed deadlock ok \
                        阻塞 等待 被阻塞 成功 失败 死锁 返回";
/// Words of English that SQL does not have, other than in literals and names.
const PROSE_WORDS: &str = "the an this that these it its we i you our your will would was are has have does because \
                           but so there here which why how now both two up another";
/// What people write instead of `BEGIN`, `COMMIT` and `ROLLBACK`.
const PARAPHRASES: &str =
    "begins commits aborts 提交 提交事务 事务提交 回滚 回滚事务 开启事务 开始事务 启动事务 事务开始";
/// The signs that may directly precede a statement: the end of a session's name or a prompt, a table's border, or a
/// quote.
const SIGNS_BEFORE_STATEMENT: &str = ": > ] # | ` \"";

/// A capitalised line with more words than this is a sentence, unless it begins with a verb of SQL.
const LONG_LINE_WORDS: usize = 7;
/// The greatest number of words in a statement that is recognised among prose by its verb alone.
const SHORT_STATEMENT_WORDS: usize = 3;

/// Returns the words and the punctuation marks of a text, each with its offset. A word also ends where it changes
/// between ASCII and another script, since Chinese has no spaces.
pub(super) fn words(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let is_of_word = |character: char| character.is_alphanumeric() || character == '_';
    let mut characters = text.char_indices().peekable();
    std::iter::from_fn(move || {
        let (start, first) = characters.find(|(_, next)| !next.is_whitespace())?;
        if is_of_word(first) {
            let continues_word = |next: char| is_of_word(next) && next.is_ascii() == first.is_ascii();
            while characters.peek().is_some_and(|(_, next)| continues_word(*next)) {
                characters.next();
            }
        }
        let end = characters.peek().map_or(text.len(), |(end, _)| *end);
        Some((start, &text[start..end]))
    })
}

/// Returns whether a word is in a list that has spaces between its words.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

/// Returns the token with this index, or an empty string if there is none. Only the start of a long text is
/// searched, as limited by [`head`].
fn word(text: &str, index: usize) -> &str {
    words(head(text)).nth(index).map_or("", |(_, word)| word)
}

/// Returns whether a text has at least this many tokens.
fn has_tokens(text: &str, count: usize) -> bool {
    !word(text, count - 1).is_empty()
}

pub(super) fn begins_with(text: &str, phrase: &str) -> bool {
    let mut found = words(head(text));
    phrase.split(' ').all(|known| found.next().is_some_and(|(_, word)| word.eq_ignore_ascii_case(known)))
}

pub(super) fn begins_transaction(text: &str) -> bool {
    ["begin", "start transaction"].iter().any(|verb| begins_with(text, verb))
}

pub(super) fn ends_transaction(text: &str) -> bool {
    ["commit", "rollback"].iter().any(|verb| begins_with(text, verb))
}

/// Returns the entry of [`VERBS`] that a text begins with.
fn verb(text: &str) -> Option<&'static str> {
    let first = word(text, 0);
    // `begins_with` alone would give the same result. `is_among` comes first because it rejects most verbs cheaply.
    VERBS.split(',').find(|verb| is_among(first, verb) && begins_with(text, verb))
}

/// Returns whether a text begins with a word such as `blocked` or `succeeds`.
pub(super) fn is_outcome(text: &str) -> bool {
    let first = word(text, 0).to_ascii_lowercase();
    OUTCOMES.split(' ').any(|outcome| first.starts_with(outcome))
}

/// Returns whether a remark is about waiting.
pub(crate) fn mentions_wait(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    ["block", "wait", "hangs", " hang ", "wants", "阻塞", "等待"].iter().any(|word| text.contains(word))
}

/// Returns whether a text has several words that only prose has, before any literal or comment.
pub(super) fn is_wordy(text: &str) -> bool {
    // Cut the text at the first literal, quoted name, semicolon or comment. A `'` opens a literal only after a space,
    // `(` or `=`. Anywhere else it may be an apostrophe.
    let mut start = text;
    for sign in [" '", "\"", ";", "#", "--", "/*", "('", "='"] {
        if let Some((before, _)) = start.split_once(sign) {
            start = before;
        }
    }
    start.split(' ').filter(|word| is_among(word, PROSE_WORDS)).count() > 1
}

/// Returns whether a line's first word differs from a common verb of SQL by one letter, or by two swapped letters.
pub(super) fn is_misspelled(text: &str) -> bool {
    let typed = word(text, 0).to_ascii_lowercase();
    let is_near = |verb: &str| {
        let same = |(one, other): &(u8, u8)| one == other;
        let common_prefix = verb.bytes().zip(typed.bytes()).take_while(same).count();
        let common_suffix = verb.bytes().rev().zip(typed.bytes().rev()).take_while(same).count();
        // The number of letters between the common prefix and the common suffix.
        let differing = verb.len().max(typed.len()).saturating_sub(common_prefix + common_suffix);
        // In a swap, two neighbouring letters differ, and the verb's first of them was typed one position too late.
        let is_swap = differing == 2
            && verb.len() == typed.len()
            && verb.as_bytes()[common_prefix] == typed.as_bytes()[common_prefix + 1];
        // The verb itself is not a misspelling, and neither is a longer word such as `updates`.
        (differing <= 1 || is_swap) && !typed.starts_with(verb)
    };
    ["begin", "commit", "rollback", "select", "insert", "update", "delete"].into_iter().any(is_near)
}

/// Returns whether a line is prose regardless of its context: it begins with a character outside ASCII, or is written
/// like a sentence.
pub(super) fn is_sentence(text: &str) -> bool {
    let is_image = text.starts_with("![");
    let is_foreign = text.starts_with(|first: char| !first.is_ascii());
    let is_explanation = is_wordy(text) && !text.ends_with(';');
    if is_image || is_foreign || is_explanation {
        return true;
    }
    // The remaining signs of prose are weaker. They do not count in a line with a semicolon, an operator or a comment.
    let has_code = text.contains([';', '=', '*']) || text.contains("--") || text.contains(" #");
    // A title has at least two words and a colon, which makes three tokens: `Update results:`.
    let is_title = text.ends_with(':') && is_capitalised(text) && has_tokens(text, 3);
    // A sentence has at least three words and a punctuation mark, which makes four tokens. Chinese has no spaces
    // between its words, so a Chinese sentence may have fewer tokens.
    let ends_like_sentence = text.ends_with(['.', ':', '?', '!', '。']) && (has_tokens(text, 4) || !text.is_ascii());
    // For example, `Update the row`.
    let is_instruction = is_capitalised(text) && is_among(word(text, 1), PROSE_WORDS);
    let is_long = is_capitalised(text) && verb(text).is_none() && text.split(' ').count() > LONG_LINE_WORDS;
    !has_code && (is_title || ends_like_sentence || is_instruction || is_long)
}

/// Returns whether the first word is written like `Select`, and not like `SELECT` or `select`.
pub(super) fn is_capitalised(text: &str) -> bool {
    text.starts_with(char::is_uppercase) && word(text, 0).contains(char::is_lowercase)
}

/// Returns whether a line among prose is the first of a statement.
pub(super) fn begins_among_prose(text: &str) -> bool {
    // For example, `commit` or `START TRANSACTION`.
    let is_short_statement = text.is_ascii()
        && !is_capitalised(text)
        && verb(text).is_some()
        && text.split(' ').count() <= SHORT_STATEMENT_WORDS;
    let has_code_before_semicolon = text.split_once(';').is_some_and(|(code, _)| code.is_ascii() && !is_wordy(code));
    if may_begin_statement(text) && (is_short_statement || has_code_before_semicolon) {
        return true;
    }
    // Chinese prose often begins with a quoted statement. A line that is not all ASCII therefore needs SQL punctuation.
    let may_be_code = text.is_ascii() || text.contains([';', '\'', '=']) || text.contains("--");
    may_be_code && is_statement(text)
}

/// Returns whether a text stands for a statement without spelling it, like `w(x, 1)` or `提交` ("commit").
pub(super) fn is_paraphrase(text: &str) -> bool {
    let operation = word(text, 0).trim_end_matches(|last: char| last.is_ascii_digit());
    let is_notation = is_among(operation, "r w read write") && is_among(word(text, 1), "( [");
    is_notation || is_among(text, PARAPHRASES)
}

/// Returns whether a line is a later clause of a statement.
pub(super) fn is_clause(text: &str) -> bool {
    is_among(word(text, 0), "from where set values") && !is_capitalised(text) && text.is_ascii() && has_sql(text)
}

/// Returns whether a line may be the first of a statement.
pub(super) fn may_begin_statement(text: &str) -> bool {
    let first = word(text, 0);
    let has_verb = verb(text).is_some() || (is_among(first, RARE_VERBS) && !is_capitalised(text));
    // A remark of just two words, such as `update blocks`.
    let is_report = is_among(first, "select insert update delete") && is_outcome(word(text, 1)) && !has_tokens(text, 3);
    // An isolation level or access mode such as `read committed`, as opposed to the shorthand `read x`.
    let is_level = is_among(first, "read") && is_among(word(text, 1), "committed uncommitted only");
    // The statement `TABLE t;`.
    let is_table = is_among(first, "table") && !is_capitalised(text) && word(text, 2) == ";";
    (has_verb || is_table) && !is_report && !is_level
}

/// Returns the offset in a line at which an unmistakable statement begins, if there is one.
pub(super) fn find_statement(text: &str) -> Option<usize> {
    let tokens: Vec<(usize, &str)> = words(text).collect();
    // Returns whether the token at `index` is in a space-separated list.
    let is_token_among = |index: usize, list: &str| tokens.get(index).is_some_and(|(_, word)| is_among(word, list));
    let last_from = (0..tokens.len()).rfind(|index| is_token_among(*index, "from"));
    let begins = |index: usize| {
        let is_last = index + 1 == tokens.len();
        let is_alone = is_last && (index == 0 || is_token_among(index - 1, SIGNS_BEFORE_STATEMENT));
        let (_, word) = tokens[index];
        match word.to_ascii_lowercase().as_str() {
            // These words are also English, so they must stand alone, or be followed by `;` or `ISOLATION`.
            "begin" | "commit" | "rollback" => is_alone || is_token_among(index + 1, "; isolation"),
            "start" => is_token_among(index + 1, "transaction"),
            "select" => last_from.is_some_and(|from| from > index + 1),
            "insert" | "replace" => {
                is_token_among(index + 1, "into ignore") || is_token_among(index + 2, "values select")
            }
            // The table's name, with any schema, quotes and alias, takes one to six tokens. `SET` is therefore two to
            // seven tokens after `UPDATE`.
            "update" => (2..=7).any(|distance| is_token_among(index + distance, "set")),
            "delete" => is_token_among(index + 1, "from"),
            "create" | "drop" | "alter" => is_token_among(index + 1, "table index unique") && index + 2 < tokens.len(),
            "set" => is_token_among(index + 1, "transaction session autocommit"),
            _ => false,
        }
    };
    let first = (0..tokens.len()).find(|index| begins(*index))?;
    let (offset, _) = tokens[first];
    Some(offset)
}

/// Returns whether a line unmistakably begins with a statement.
pub(crate) fn is_statement(text: &str) -> bool {
    may_begin_statement(text) && find_statement(text) == Some(0) && !is_sentence(text)
}

/// Returns whether a line that begins no statement has SQL in it, so that it must not be dropped.
pub(super) fn has_sql(text: &str) -> bool {
    // For example, `WHERE id = 1` or `VALUES (1, 2)`.
    let has_clause = words(text).any(|(_, word)| is_among(word, "where values set")) && text.contains(['=', '(']);
    let is_locking = ["for update", "for share", "lock in"].iter().any(|clause| begins_with(text, clause));
    // An explanation is dropped even if it quotes SQL. It is recognised by its final punctuation or by its words.
    let is_explanation =
        (text.ends_with(['.', ':', '。']) && !text.contains(';')) || (is_wordy(text) && !text.ends_with(';'));
    let ends_like_statement = text.ends_with(';') && text.is_ascii();
    !is_explanation
        && (ends_like_statement
            || has_clause
            || is_locking
            || text.contains("* from")
            || find_statement(text).is_some())
}

/// Returns what follows a mark such as `T1:`, `[T1]` or `/* T1 */`.
pub(super) fn after_mark(text: &str) -> Option<&str> {
    let is_comment = text.starts_with("/*");
    // Find the mark's last character. In a comment, that is the `/` of `*/`, one byte after the `*`.
    let last_offset = if is_comment { head(text).find("*/")? + 1 } else { head(text).find([':', '>', ']'])? };
    let name = &text[..last_offset];
    let is_mark = Label::read(name).is_some_and(|label| is_comment || matches!(label, Label::Bare(_)));
    // `t1::text` is a type cast.
    let is_cast = text[last_offset..].starts_with("::");
    if !is_mark || is_cast {
        return None;
    }
    let after = &text[last_offset + 1..];
    // Skip the end of Markdown's emphasis, as in `**T1:** BEGIN`.
    Some(after.trim_start_matches('*').trim_start())
}

/// Tracks the words of a statement that is being read, in lower case, to decide where the statement ends.
#[derive(Default)]
pub(super) struct Progress {
    pub(super) first: String,
    last: String,
    seen: BTreeSet<String>,
    /// The number of open parentheses.
    depth: usize,
}

impl Progress {
    /// Adds more of the statement. Comments and the contents of literals must have been removed from `code`.
    pub(super) fn add(&mut self, code: &str) {
        for (_, word) in words(code) {
            match word {
                "(" => self.depth += 1,
                ")" => self.depth = self.depth.saturating_sub(1),
                _ => {}
            }
            self.last = word.to_ascii_lowercase();
            self.seen.insert(self.last.clone());
            if self.first.is_empty() {
                self.first.clone_from(&self.last);
            }
        }
    }

    /// Returns whether a line has a whole statement, with no open quote or parenthesis.
    pub(super) fn is_complete(code: &str) -> bool {
        let mut progress = Self::default();
        progress.add(code);
        code.matches('\'').count().is_multiple_of(2) && !progress.is_unfinished()
    }

    /// Returns whether the statement has any of the words in a list that has spaces between them.
    fn has(&self, list: &str) -> bool {
        list.split(' ').any(|word| self.seen.contains(word))
    }

    /// Returns whether the statement cannot end here, because a parenthesis is open or its last word needs another.
    pub(super) fn is_unfinished(&self) -> bool {
        // `UPDATE` normally needs another word, but not in `FOR UPDATE`.
        let has_locking_clause = self.last == "update" && self.has("for");
        // In a query, `key`, `value` and `level` may be column names. But `FOR NO KEY` still lacks its `UPDATE`.
        let is_column = is_among(&self.last, "key value level") && self.first == "select" && !self.has("no");
        self.depth > 0 || (is_among(&self.last, UNFINISHED) && !has_locking_clause && !is_column)
    }

    /// Given that the statement so far could be complete, returns whether the next line must begin a new statement.
    pub(super) fn is_ended_by(&self, text: &str) -> bool {
        let is_insert = is_among(&self.first, "insert replace");
        match verb(text) {
            None => false,
            // The verb begins the main statement after `WITH …` or `EXPLAIN`.
            Some("select" | "insert" | "update" | "delete") if is_among(&self.first, "with explain") => false,
            // `INSERT INTO t` continues with `SELECT`, unless it already has its rows.
            Some("select") if is_insert => self.has("values select set"),
            // `CREATE TABLE t` continues with `SELECT`, unless it already has its columns.
            Some("select") if self.first == "create" => self.has("("),
            // An `UPDATE` has only one `SET` clause.
            Some("set") if self.first == "update" => self.has("set"),
            // `INSERT` and `ALTER` have clauses with these verbs, so only an unmistakable statement ends them.
            Some("set") if is_insert => is_statement(text),
            Some("set" | "drop" | "alter") if self.first == "alter" => is_statement(text),
            // `END` may close a `CASE`.
            Some("end") => !self.has("case"),
            Some(_) => true,
        }
    }

    /// Given that the statement so far could be complete, returns whether the next line is a further clause of it.
    pub(super) fn is_continued_by(&self, text: &str) -> bool {
        let is_arrow = text.starts_with("->") || text.starts_with("=>") || text.starts_with("<-");
        // The line continues an expression, as `+ 1` does. A bullet such as `- It now blocks.` does not count.
        let has_operator = text
            .strip_prefix(['=', '<', '>', '+', '-', '*', '/', '%', '|'])
            .is_some_and(|operand| !is_sentence(operand.trim_start()));
        // `INSERT INTO t` and `CREATE TABLE t` may have their list of columns on the next line.
        let awaits_list = is_among(&self.first, "insert replace create") && !self.has("(");
        let is_clause = is_among(word(text, 0), CLAUSES) && !(is_capitalised(text) && is_sentence(text));
        is_clause || (has_operator && !is_arrow) || (awaits_list && text.starts_with('('))
    }
}
