//! Reads a challenge from its blocks.

use super::feedback::{self, Mistake};
use super::{Challenge, Example, Goal, Level};
use crate::clip::append_at_line;
use crate::markdown::{self, Block, Html, Remarks, Syntax};
use consistory_grading::{Design, Kind};
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;

const SEEDS_MAX: usize = 20;
/// The limit on each list in a challenge: goals, design parameters, values of a parameter, solutions plus near misses,
/// feedback blocks, and conditions of a feedback block.
const ITEMS_MAX: usize = 20;

impl Challenge {
    /// Reads the blocks after the title. The challenge is incomplete if its remarks have an error.
    pub(crate) fn parse(title: String, blocks: &[Block<'_>], syntax: Syntax, remarks: Remarks) -> Self {
        let mut challenge = Self { title, line: 1, remarks, ..Self::default() };
        for block in blocks {
            challenge.read(block, syntax);
        }
        let is_incomplete = |design: &Design| design.parameters.is_empty() || design.seeds.is_empty();
        let conditions = challenge.mistakes.iter().map(|mistake| mistake.conditions.len());
        let lengths = [challenge.goals.len(), challenge.examples.len(), challenge.mistakes.len()];
        let is_too_long = conditions.chain(lengths).any(|length| length > ITEMS_MAX);
        let flaws = [
            (challenge.script.is_empty(), Text::key("course.problem.no-start")),
            (challenge.goals.is_empty(), Text::key("course.problem.no-goal")),
            (challenge.design.as_ref().is_some_and(is_incomplete), Text::key("course.problem.design")),
            (is_too_long, text!("course.problem.too-many-items", max = ITEMS_MAX)),
        ];
        for (_, text) in flaws.into_iter().filter(|(is_flawed, _)| *is_flawed) {
            challenge.remarks.add_error(challenge.line, text);
        }
        challenge
    }

    fn read(&mut self, block: &Block<'_>, syntax: Syntax) {
        let has_label = |name| block.fence(name).is_some();
        let items = block.items();
        if let Some(mut options) = block.fence("scenario") {
            self.has_cards_only |= options.any(|option| option == "cards");
            append_at_line(&mut self.script, block.line, &block.plain());
        } else if has_label("challenge") {
            self.line = block.line;
            for (rule, line) in block.plain().lines().zip(block.line + 1..) {
                if let Err(text) = self.read_rule(rule) {
                    self.remarks.add_error(line, text);
                }
            }
        } else if has_label("solution") || has_label("near-miss") {
            self.examples.push(Example { line: block.line, code: block.plain(), is_solution: has_label("solution") });
        } else if has_label("hint") {
            let hint = self.read_prose(&block.plain(), block.line, syntax);
            self.hints.push(hint);
        } else if has_label("feedback") {
            self.read_feedback(block, syntax);
        } else if items.iter().any(|item| item.expectation.is_some()) {
            for item in items {
                match item.expectation {
                    Some(expectation) => self.goals.push(Goal { label: item.label, expectation, line: item.line }),
                    None => self.remarks.add_error(item.line, Text::key("course.problem.no-goal")),
                }
            }
        } else {
            self.text.push(&block.events);
        }
    }

    fn read_feedback(&mut self, block: &Block<'_>, syntax: Syntax) {
        let (conditions, text) = feedback::split(&block.plain(), block.line);
        let text = self.read_prose(&text, block.line, syntax);
        if conditions.is_empty() || text.is_empty() {
            self.remarks.add_error(block.line, Text::key("course.problem.feedback"));
        }
        self.mistakes.push(Mistake { line: block.line, conditions, text });
    }

    /// Renders the Markdown in the code block that opens at `line`.
    fn read_prose(&mut self, text: &str, line: u32, syntax: Syntax) -> Html {
        let text = syntax.prepare(text, line, &mut self.remarks);
        let mut prose = Html::default();
        for inner in markdown::blocks(&text, syntax, &mut self.remarks) {
            if inner.fence("solution").is_some() || inner.fence("near-miss").is_some() {
                self.read(&inner, syntax);
            } else {
                prose.push(&inner.events);
            }
        }
        prose
    }

    /// Reads a line of the `challenge` block.
    fn read_rule(&mut self, line: &str) -> Result<(), Text> {
        let mut words = line.split_whitespace().take_while(|word| !word.starts_with('#'));
        let Some(keyword) = words.next().map(str::to_ascii_lowercase) else { return Ok(()) };
        let words: Vec<&str> = words.collect();
        let listed = || words.iter().flat_map(|word| word.split([',', '，'])).filter(|word| !word.is_empty());
        let malformed = || Text::key("course.problem.rule");
        match (keyword.as_str(), words.as_slice()) {
            ("level", [name]) => self.level = Level::named(name).ok_or_else(malformed)?,
            ("budget", [number]) => self.limits.max_actions = Some(number.parse().map_err(|_| malformed())?),
            ("par", [number]) => self.par = Some(number.parse().map_err(|_| malformed())?),
            ("allow", [_, ..]) => {
                for id in listed() {
                    let known: Vec<&str> = Kind::ALL.iter().map(|kind| kind.id()).collect();
                    let unknown = text!("course.problem.kind", kind = plain(id), known = known.join(", "));
                    self.limits.allow.push(Kind::from_id(id).ok_or(unknown)?);
                }
            }
            ("choose", [name, values @ ..]) if (1..=ITEMS_MAX).contains(&values.len()) => {
                let parameters = &mut self.design.get_or_insert_default().parameters;
                if parameters.len() == ITEMS_MAX {
                    return Err(text!("course.problem.too-many-items", max = ITEMS_MAX));
                }
                let values = values.iter().map(|value| value.trim_end_matches(',').to_owned());
                parameters.push(((*name).to_owned(), values.collect()));
            }
            ("seeds", [_, ..]) => {
                let seeds = &mut self.design.get_or_insert_default().seeds;
                for range in listed() {
                    let (first, last) = range.split_once("..").unwrap_or((range, range));
                    let (first, last) = first.parse::<u64>().ok().zip(last.parse().ok()).ok_or_else(malformed)?;
                    seeds.extend((first..=last).take(SEEDS_MAX + 1));
                    if seeds.len() > SEEDS_MAX {
                        return Err(text!("course.problem.seeds", max = SEEDS_MAX));
                    }
                }
            }
            _ => return Err(malformed()),
        }
        Ok(())
    }
}
