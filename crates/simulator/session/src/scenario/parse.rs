//! Parses text into a [`Script`]. Process names, message kinds and conditions are resolved when the script is executed.

use super::custom_text::{CAPTION_MAX, Caption, CustomText, TITLE_MAX};
use super::keyword::{
    ALL, AT, BY_HAND, CHINESE, DOWN, ENGLISH, FREE, HOLDS, Keyword, LOSE_DISK, NOT, OFF, ON, REACHED, TEAR_DISK, UP,
    VIA, VIOLATED, WITHIN,
};
use super::script::Link;
pub(crate) use super::script::{Action, Condition, Setting};
pub use super::script::{Expected, Line, Script, Statement};
pub use super::token::Token;
pub(crate) use super::token::Tokens;
use crate::scenario::{expected, notation};
use crate::{ErrorMessage, SessionError};
use consistory_kernel::{DiskOutcome, Edit, MessageAction, MessageId, Moment, PlayMode, RandomFaults, RuleState, Time};
use consistory_protocol_api::notation::{parse_duration, parse_ratio};
use consistory_scene::figure::Step;

/// The maximum size of a text, in bytes and in lines.
pub const BYTES_MAX: usize = 256 * 1024;
const LINES_MAX: usize = 20_000;

/// Parses a scenario in the standard spelling. The transcript, which follows a line of four hyphens, is ignored.
pub fn parse(text: &str) -> Result<Script<'_>, SessionError> {
    if text.len() > BYTES_MAX || text.lines().count() > LINES_MAX {
        return Err(ErrorMessage::ScenarioTooLong.error());
    }
    let mut protocol = None;
    let mut title = None;
    let mut lines = Vec::new();
    let mut last = 1;
    for (number, text) in (1..).zip(text.lines()).take_while(|(_, line)| line.trim_end() != "----") {
        last = number;
        let mut tokens = Tokens::new(text, number);
        let Some(first) = tokens.peek() else { continue };
        if protocol.is_some() {
            if !read_title(&mut tokens, &mut title)? {
                lines.push(line(&mut tokens)?);
            }
        } else if tokens.take_if(Keyword::Protocol.text()) {
            protocol = Some(tokens.require("expected.protocol")?);
        } else {
            return Err(first.unexpected(expected::PROTOCOL_LINE));
        }
        tokens.finish()?;
    }
    let protocol = protocol.ok_or_else(|| ErrorMessage::NoProtocol.error().at(last, 1))?;
    Ok(Script { protocol, lines, title })
}

/// Parses a line such as `title en "A split vote"`. Returns `false` for any other statement, and an error for a second
/// title.
pub(crate) fn read_title(tokens: &mut Tokens<'_>, title: &mut Option<CustomText>) -> Result<bool, SessionError> {
    let Some(keyword) = tokens.next_if(|first| first == Keyword::Title.text()) else { return Ok(false) };
    if title.is_some() {
        return Err(keyword.error(ErrorMessage::DuplicateTitle.text()));
    }
    *title = Some(CustomText::parse(tokens, TITLE_MAX)?);
    Ok(true)
}

/// Parses `raft.split-vote.why votes=$majority focus n1` or `en "…" zh "…"`.
fn caption(tokens: &mut Tokens<'_>) -> Result<Caption, SessionError> {
    let is_custom = |first: Token<'_>| matches!(first.text, ENGLISH | CHINESE) || first.text.starts_with('"');
    if tokens.peek().is_some_and(is_custom) {
        return Ok(Caption::Own(CustomText::parse(tokens, CAPTION_MAX)?));
    }
    let mut caption = tokens.require("expected.word_key")?.text.to_owned();
    while let Some(value) = tokens.next_if(|text| text.contains('=')) {
        caption.extend([" ", value.text]);
    }
    // Skip the declaration (`focus …`, `show …`). It is later looked up by the key in the protocol's own scenarios.
    if tokens.peek().is_some_and(|token| Step::KEYWORDS.contains(&token.text)) {
        while tokens.take().is_some() {}
    }
    Ok(Caption::Key(caption))
}

/// Parses one line.
pub fn line<'a>(tokens: &mut Tokens<'a>) -> Result<Line<'a>, SessionError> {
    let mut token = tokens.require(expected::STATEMENT)?;
    let mut at = None;
    if token.text == AT {
        at = Some(moment(tokens)?);
        token = tokens.require(expected::STATEMENT)?;
    }
    let statement = match Keyword::find(token.text) {
        Some(Keyword::Set) => Statement::Set(settings(tokens, expected::SETTING)?),
        Some(Keyword::Run) => Statement::Run(duration(tokens)?),
        Some(Keyword::Cursor) => Statement::Cursor(moment(tokens)?),
        Some(Keyword::Say) => Statement::Say(caption(tokens)?),
        Some(Keyword::Await) => await_statement(tokens)?,
        Some(Keyword::Expect) => Statement::Expect(expected(tokens)?),
        Some(keyword) => match action(keyword, tokens)? {
            Some(action) => Statement::Act(action),
            None => Statement::Directive(token, tokens.rest()),
        },
        None => Statement::Directive(token, tokens.rest()),
    };
    Ok(Line { token, at, statement })
}

/// Parses `150ms`, or `150ms/2` for the moment after two of the events at exactly that time.
fn moment(tokens: &mut Tokens<'_>) -> Result<Moment, SessionError> {
    tokens.read("expected.time", |text| match text.split_once('/') {
        Some((time, ties)) => Some(Moment { time: parse_duration(time)?, ties: ties.parse().ok()? }),
        None => parse_duration(text).map(Moment::after),
    })
}

fn duration(tokens: &mut Tokens<'_>) -> Result<Time, SessionError> {
    tokens.read("expected.duration", parse_duration)
}

fn settings<'a>(tokens: &mut Tokens<'a>, expected: &'static str) -> Result<Vec<Setting<'a>>, SessionError> {
    tokens.require_rest(expected)?.into_iter().map(|token| setting(token, expected)).collect()
}

/// Parses a name and its value, such as `nodes=5`.
pub fn setting<'a>(token: Token<'a>, expected: &'static str) -> Result<Setting<'a>, SessionError> {
    let (name, value) = token.text.split_once('=').ok_or_else(|| token.unexpected(expected))?;
    let offset = u32::try_from(name.chars().count() + 1).unwrap_or(0);
    Ok((Token { text: name, ..token }, Token { text: value, column: token.column + offset, ..token }))
}

/// Parses a keyword and a duration, such as `up 200ms`.
fn named_duration(tokens: &mut Tokens<'_>, name: &str) -> Result<Time, SessionError> {
    tokens.require_word(name, expected::FLAP)?;
    duration(tokens)
}

/// Parses the optional suffix of `crash` that says what happens to the disk.
fn disk(tokens: &mut Tokens<'_>) -> Result<DiskOutcome, SessionError> {
    if tokens.take_if(LOSE_DISK) {
        return Ok(DiskOutcome::Lost);
    }
    if !tokens.take_if(TEAR_DISK) {
        return Ok(DiskOutcome::Kept);
    }
    let writes = |text: &str| text.parse().ok().filter(|writes| (1..=DiskOutcome::TORN_MAX).contains(writes));
    tokens.read("expected.writes", writes).map(DiskOutcome::Torn)
}

fn fault_injection(tokens: &mut Tokens<'_>) -> Result<RandomFaults, SessionError> {
    let mut options = RandomFaults::default();
    if !tokens.is_empty() {
        for (name, value) in settings(tokens, expected::FAULT_INJECTION_OPTION)? {
            let set = notation::set_fault_injection(&mut options, name.text, value.text);
            set.ok_or_else(|| name.unexpected(expected::FAULT_INJECTION_OPTION))?;
        }
    }
    Ok(options)
}

/// Parses the argument of `play`.
pub(crate) fn play_mode_named(name: &str) -> Option<PlayMode> {
    match name {
        FREE => Some(PlayMode::Free),
        BY_HAND => Some(PlayMode::ByHand),
        _ => None,
    }
}

fn await_statement<'a>(tokens: &mut Tokens<'a>) -> Result<Statement<'a>, SessionError> {
    let mut condition = vec![tokens.require(expected::CONDITION)?];
    condition.extend(std::iter::from_fn(|| tokens.next_if(|text| text != WITHIN)));
    tokens.require_word(WITHIN, expected::WITHIN)?;
    Ok(Statement::Await(condition, duration(tokens)?))
}

fn expected<'a>(tokens: &mut Tokens<'a>) -> Result<Expected<'a>, SessionError> {
    if tokens.take_if(NOT) {
        return tokens.require_rest(expected::CONDITION).map(Expected::Not);
    }
    let subject = tokens.require("expected.property_or_condition")?;
    if tokens.take_if(HOLDS) {
        return Ok(Expected::Holds(subject));
    }
    if tokens.take_if(VIOLATED) {
        return Ok(Expected::Violated(subject));
    }
    if tokens.take_if(REACHED) {
        return Ok(Expected::Reached(subject));
    }
    Ok(Expected::So(std::iter::once(subject).chain(tokens.rest()).collect()))
}

/// Parses the arguments of an action. Returns `None` if the keyword is not that of an action.
fn action<'a>(keyword: Keyword, tokens: &mut Tokens<'a>) -> Result<Option<Action<'a>>, SessionError> {
    let node = |tokens: &mut Tokens<'a>| tokens.require("expected.node");
    let action = match keyword {
        Keyword::Crash => Action::Crash(node(tokens)?, disk(tokens)?),
        Keyword::Restart => Action::Process(Edit::Restart, node(tokens)?),
        Keyword::Leave => Action::Process(Edit::Leave, node(tokens)?),
        Keyword::Join => Action::Process(Edit::Join, node(tokens)?),
        Keyword::Pause => Action::Process(Edit::Pause, node(tokens)?),
        Keyword::Resume => Action::Process(Edit::Resume, node(tokens)?),
        Keyword::Timeout => Action::Timed(Edit::Rearm, node(tokens)?, 0),
        Keyword::Rearm => Action::Timed(Edit::Rearm, node(tokens)?, duration(tokens)?),
        Keyword::Spread => Action::Spread,
        Keyword::Align => Action::Align,
        Keyword::Skew => Action::Skew(node(tokens)?, tokens.read("expected.skew", parse_skew)?),
        Keyword::Cut => Action::Link(Edit::Cut, link(tokens)?),
        Keyword::Restore => Action::Link(Edit::Mend, link(tokens)?),
        Keyword::Partition => Action::Partition(groups(tokens)?),
        Keyword::Heal if tokens.take_if(ALL) => Action::Plain(Edit::Calm),
        Keyword::Heal => Action::Plain(Edit::Heal),
        Keyword::Slow => Action::Timed(Edit::Slow, node(tokens)?, duration(tokens)?),
        Keyword::SlowDisk => Action::Timed(Edit::SlowDisk, node(tokens)?, duration(tokens)?),
        Keyword::Jump => Action::Jump(node(tokens)?, tokens.read("expected.jump", parse_jump)?),
        Keyword::Flap => {
            Action::Flap { link: link(tokens)?, up: named_duration(tokens, UP)?, down: named_duration(tokens, DOWN)? }
        }
        Keyword::InjectFaults if tokens.take_if(OFF) => Action::Plain(Edit::Storm(None)),
        Keyword::InjectFaults => Action::Plain(Edit::Storm(Some(fault_injection(tokens)?))),
        Keyword::Adversary => {
            let is_on = tokens.read(expected::SWITCH, |text| matches!(text, ON | OFF).then_some(text == ON))?;
            Action::Plain(Edit::Adversary(is_on))
        }
        Keyword::Play => Action::Plain(Edit::Play(tokens.read("expected.play", play_mode_named)?)),
        Keyword::Fire => Action::Fire(tokens.require("expected.process")?, tokens.require("expected.timer")?),
        Keyword::Mutant => {
            let token = tokens.require(expected::MUTANT)?;
            Action::Mutant(token, if tokens.take_if(OFF) { RuleState::On } else { RuleState::Off })
        }
        Keyword::Workload => {
            let client = tokens.require("expected.client")?;
            let off = tokens.take_if(OFF);
            Action::Workload(client, if off { Vec::new() } else { settings(tokens, expected::WORKLOAD_OPTION)? })
        }
        Keyword::ClientTimeouts => {
            Action::Patience(tokens.require("expected.client")?, settings(tokens, expected::TIMEOUT_OPTION)?)
        }
        Keyword::Latency => {
            let from = tokens.require("expected.process")?;
            Action::LinkLatency(from, arrow_to(tokens)?, tokens.require("expected.latency")?)
        }
        Keyword::Drop => message_action(tokens, |_| Ok(MessageAction::Drop))?,
        Keyword::Hold => message_action(tokens, |_| Ok(MessageAction::Hold))?,
        Keyword::Release => message_action(tokens, |_| Ok(MessageAction::Release))?,
        Keyword::Deliver => message_action(tokens, |_| Ok(MessageAction::Deliver))?,
        Keyword::Duplicate => message_action(tokens, |_| Ok(MessageAction::Duplicate))?,
        Keyword::Delay => message_action(tokens, |tokens| duration(tokens).map(MessageAction::Delay))?,
        Keyword::Client => {
            let client = tokens.require("expected.client")?;
            let via = if tokens.take_if(VIA) { Some(node(tokens)?) } else { None };
            Action::Client { client, via, operation: tokens.require_rest(expected::OPERATION)? }
        }
        Keyword::Protocol
        | Keyword::Reseed
        | Keyword::Alter
        | Keyword::Versus
        | Keyword::Title
        | Keyword::Set
        | Keyword::Run
        | Keyword::Cursor
        | Keyword::Say
        | Keyword::Await
        | Keyword::Expect => return Ok(None),
    };
    Ok(Some(action))
}

/// Parses a message, and then calls `act` for the rest of the statement.
fn message_action<'a>(
    tokens: &mut Tokens<'a>,
    act: fn(&mut Tokens<'_>) -> Result<MessageAction, SessionError>,
) -> Result<Action<'a>, SessionError> {
    let subject = tokens.require("expected.message")?;
    if let Some(number) = subject.text.strip_prefix('m').and_then(|number| number.parse().ok()) {
        return Ok(Action::Plain(Edit::Message(MessageId(number), act(tokens)?)));
    }
    let to = arrow_to(tokens)?;
    let kind = tokens.next_if(|text| parse_duration(text).is_none());
    Ok(Action::Next { from: subject, to, kind, act: act(tokens)? })
}

/// Parses `n1 -> n3` or `n1 -- n3`.
fn link<'a>(tokens: &mut Tokens<'a>) -> Result<Link<'a>, SessionError> {
    let from = tokens.require("expected.process")?;
    let is_two_way = tokens.read("expected.arrow", |arrow| matches!(arrow, "->" | "--").then_some(arrow == "--"))?;
    Ok(Link { from, to: tokens.require("expected.process")?, is_two_way })
}

fn arrow_to<'a>(tokens: &mut Tokens<'a>) -> Result<Token<'a>, SessionError> {
    tokens.require_word("->", "expected.one_way")?;
    tokens.require("expected.process")
}

fn groups<'a>(tokens: &mut Tokens<'a>) -> Result<Vec<Vec<Token<'a>>>, SessionError> {
    let mut groups = Vec::new();
    loop {
        tokens.require_word("{", "expected.group")?;
        let mut group = Vec::new();
        loop {
            let token = tokens.require("expected.group_end")?;
            match token.text {
                "}" => break,
                "{" => return Err(token.unexpected("expected.group_end")),
                _ => group.push(token),
            }
        }
        groups.push(group);
        if tokens.is_empty() {
            return Ok(groups);
        }
    }
}

/// Parses a clock skew such as `+15%` or `-0.5%` into parts per million.
fn parse_skew(text: &str) -> Option<i32> {
    let (sign, ratio) = split_sign(text)?;
    Some(sign * i32::try_from(parse_ratio(ratio)?).ok()?)
}

/// Parses a signed duration, such as `+200ms` or `-1s`, into microseconds.
fn parse_jump(text: &str) -> Option<i64> {
    let (sign, time) = split_sign(text)?;
    Some(i64::from(sign) * i64::try_from(parse_duration(time)?).ok()?)
}

fn split_sign(text: &str) -> Option<(i32, &str)> {
    text.strip_prefix('+').map(|rest| (1, rest)).or(text.strip_prefix('-').map(|rest| (-1, rest)))
}
