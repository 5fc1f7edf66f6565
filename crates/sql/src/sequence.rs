//! Reorders the statements of a text that lists one session after another. Such a text may have three kinds of clue to
//! how the sessions interleave: numbered steps, pauses, and remarks that a statement waits.
//!
//! Each `by_…` function tries one of these clues, and returns a sort key for every statement if the clue applies.
//! A *mark* is a name such as `T1` that assigns a statement to a session.

use crate::names::Mark;
use crate::source::Source;
use crate::translate::{TIMEOUTS, pause, timeout_setting};
use consistory_protocols::transactions::isolation::language::Interruption;
use std::collections::BTreeMap;

/// Bare numbers in comments are taken for steps only if there are at least this many.
const STEPS_MIN: usize = 3;
/// Bare numbers are taken for steps only if each is at most this much greater than the previous number. The first
/// number is compared with 0. This allows single gaps, as in 2, 3, 5.
const STEP_INCREMENT_MAX: u32 = 2;
/// One duplicate step number is tolerated for this many steps. More duplicates mean that each session numbers its steps
/// separately.
const STEPS_PER_DUPLICATE: usize = 6;

/// The number of a step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Step {
    pub(crate) number: u32,
    /// Whether the number is certainly a step: it precedes its statement, or is called a step. Any other number in a
    /// comment may be a query's result.
    pub(crate) is_certain: bool,
}

impl Step {
    /// Reads a comment that begins like `step 3`, `(3)`, `3.` or `t3`.
    pub(crate) fn in_comment(comment: &str) -> Option<Self> {
        let lower = comment.trim_start_matches(['-', ' ', '(', '[', '#']).to_ascii_lowercase();
        // The Chinese words mean "step", "number" and "instant".
        let after_word = ["step", "time", "步骤", "第", "时刻", "t"].iter().find_map(|word| lower.strip_prefix(word));
        // The number may have a `t` even after a word, as in `time t3`.
        let from_number = after_word.unwrap_or(&lower).trim_start().trim_start_matches('t');
        let digit_count = from_number.bytes().take_while(u8::is_ascii_digit).count();
        let (digits, after_number) = from_number.split_at(digit_count);
        // Digits that only begin a word, as in `2nd`, are not a step number.
        if after_number.starts_with(|next: char| next.is_ascii_alphanumeric()) {
            return None;
        }
        let is_certain = lower.starts_with("step") || lower.starts_with("步骤");
        Some(Self { number: digits.parse().ok()?, is_certain })
    }
}

/// Puts the statements of the sessions in order, and records which of them give up waiting for a lock.
pub(crate) fn arrange(sources: &mut Vec<Source>) {
    let start = sources.iter().position(|source| source.mark.is_some()).unwrap_or(sources.len());
    let end = sources.iter().rposition(|source| source.mark.is_some()).map_or(start, |last| last + 1);
    let marked = &sources[start..end];
    if let Some(keys) = by_steps(marked).or_else(|| by_pauses(marked)).or_else(|| by_waits(marked)) {
        let mut keyed: Vec<(u64, Source)> = keys.into_iter().zip(sources.drain(start..end)).collect();
        let is_moved = !keyed.is_sorted_by_key(|(key, _)| *key);
        keyed.sort_by_key(|(key, _)| *key);
        // The flag causes a note to the user. One note is enough, so only the first statement gets the flag.
        let (_, first) = &mut keyed[0];
        first.is_reordered = is_moved;
        sources.splice(start..start, keyed.into_iter().map(|(_, source)| source));
    }
    mark_interruptions(sources);
}

/// Returns the statements of each session, if there are several sessions and each has all its statements in one block.
fn blocks(sources: &[Source]) -> Option<Vec<&[Source]>> {
    let blocks: Vec<&[Source]> = sources.chunk_by(|one, other| one.mark == other.mark).collect();
    let is_first_of_its_session =
        |index: usize| blocks[..index].iter().all(|earlier| earlier[0].mark != blocks[index][0].mark);
    (blocks.len() > 1 && (0..blocks.len()).all(is_first_of_its_session)).then_some(blocks)
}

/// Returns each statement's step as its sort key, if the sessions share one list of steps. A statement without a number
/// inherits the previous statement's number. At the start of a session's block, it gets the block's first number.
fn by_steps(sources: &[Source]) -> Option<Vec<u64>> {
    let steps: Vec<Step> = sources.iter().filter_map(|source| source.step).collect();
    let mut numbers: Vec<u32> = steps.iter().map(|step| step.number).collect();
    numbers.sort_unstable();
    // Bare numbers look like steps if they start low and count up.
    let are_consecutive = numbers.len() >= STEPS_MIN
        && numbers[0] <= STEP_INCREMENT_MAX
        && numbers.windows(2).all(|pair| pair[1] - pair[0] <= STEP_INCREMENT_MAX);
    // A number beside a statement that returns no rows cannot be a result.
    let has_number_on_non_query = sources.iter().any(|source| source.step.is_some() && source.verb() != "select");
    let are_steps = steps.iter().all(|step| step.is_certain)
        || (are_consecutive && has_number_on_non_query && blocks(sources).is_some());
    // A few numbers may occur twice, for example if two sessions commit in the same step.
    let duplicates = numbers.windows(2).filter(|pair| pair[0] == pair[1]).count();
    if !are_steps || duplicates > numbers.len() / STEPS_PER_DUPLICATE {
        return None;
    }
    let mut keys = Vec::new();
    for block in sources.chunk_by(|one, other| one.mark == other.mark) {
        let mut number = block.iter().find_map(|source| source.step)?.number;
        for source in block {
            let next = source.step.map_or(number, |step| step.number);
            // Within a session, the step numbers must not decrease.
            if next < number {
                return None;
            }
            number = next;
            keys.push(number.into());
        }
    }
    (!keys.is_empty()).then_some(keys)
}

/// Returns each statement's time in milliseconds as its sort key, if some sessions sleep. All sessions are assumed to
/// start at time 0.
fn by_pauses(sources: &[Source]) -> Option<Vec<u64>> {
    let mut keys = Vec::new();
    for block in blocks(sources)? {
        let mut time = 0_u64;
        for source in block {
            keys.push(time);
            time = time.saturating_add(pause(source).unwrap_or(0));
        }
    }
    keys.iter().any(|time| *time > 0).then_some(keys)
}

/// Returns each statement's phase as its sort key, if the text says that some statements wait. There are three phases:
///
/// 1. Each session runs up to its first waiting statement.
/// 2. Each session sends its waiting statement and those that follow.
/// 3. Each session ends its last transaction.
fn by_waits(sources: &[Source]) -> Option<Vec<u64>> {
    const BEFORE_WAIT: u64 = 0;
    const FROM_WAIT: u64 = 1;
    const FROM_LAST_END: u64 = 2;
    let waits = |source: &Source| source.is_said_to_wait && source.is_on_rows();
    let blocks = blocks(sources)?;
    if !sources.iter().any(waits) {
        return None;
    }
    let mut keys = Vec::new();
    for block in blocks {
        let last_end = block.iter().rposition(Source::ends_transaction);
        let mut phase = BEFORE_WAIT;
        for (index, source) in block.iter().enumerate() {
            if Some(index) == last_end {
                phase = FROM_LAST_END;
            } else if waits(source) {
                phase = phase.max(FROM_WAIT);
            }
            keys.push(phase);
        }
    }
    Some(keys)
}

/// Finds the statements that give up waiting for a lock. The reason, a timeout or a cancellation, is stored in `until`.
///
/// A statement may have given up if the text shows no output for it, and its session sends the very next statement:
///
/// - The statement has timed out if the script has set a timeout.
/// - Otherwise the statement was cancelled, if the text says that it waits and the next statement is a further attempt.
fn mark_interruptions(sources: &mut [Source]) {
    let mut timeouts = Timeouts::default();
    for index in 1..sources.len() {
        let (earlier, later) = sources.split_at_mut(index);
        let source = &mut earlier[index - 1];
        let next = &later[0];
        timeouts.record(source);
        if source.mark != next.mark || source.is_answered || !source.is_on_rows() {
            continue;
        }
        let is_last_session = later.iter().all(|other| other.mark == source.mark);
        // The next statement is a further attempt if it waits too, or if no other session is left to release the lock.
        let is_followed_by_attempt = next.is_on_rows() && (is_last_session || next.is_said_to_wait);
        if timeouts.apply_to(source.mark) {
            source.until.get_or_insert(Interruption::Timeout);
        } else if source.is_said_to_wait && is_followed_by_attempt {
            source.until.get_or_insert(Interruption::Cancel);
        }
    }
}

/// The timeouts that the statements so far have set.
#[derive(Default)]
struct Timeouts {
    /// Whether a timeout is enabled, by session and variable. The session `None` is the setup.
    is_enabled: BTreeMap<(Option<Mark>, &'static str), bool>,
}

impl Timeouts {
    fn record(&mut self, source: &Source) {
        if let Some(setting) = timeout_setting(source) {
            self.is_enabled.insert((source.mark, setting.variable), setting.is_enabled);
        }
    }

    /// Returns whether a session has a timeout. The setup's settings apply unless the session has changed them.
    fn apply_to(&self, session: Option<Mark>) -> bool {
        TIMEOUTS.into_iter().any(|variable| {
            let in_session = self.is_enabled.get(&(session, variable));
            let in_setup = self.is_enabled.get(&(None, variable));
            in_session.or(in_setup) == Some(&true)
        })
    }
}
