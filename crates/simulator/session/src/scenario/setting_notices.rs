//! Tells the user which parameters and statements do not take effect as written.

use super::parameters::{differences, size_name, value_text};
use crate::registry;
use consistory_kernel::{AnyWorld, Edit, ParameterKind, Setting};
use consistory_protocol_api::AnySetup;
use consistory_protocol_api::settings::{SettingEffect, SettingNote, SettingNotes};
use consistory_scene::{Arg, Text, text};

/// The common parameters that only affect clients.
const CLIENT_TIMEOUTS: [&str; 2] = ["client_retry", "client_give_up"];

/// A parameter or statement that does not take effect as written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettingNotice {
    /// The name of the parameter, or the keyword of the statement.
    pub subject: &'static str,
    /// Whether the subject is a statement.
    pub is_statement: bool,
    /// What happens instead, for display beside the subject.
    pub effect: Text,
    /// The subject and the effect, for display by itself.
    pub text: Text,
    /// Whether the user needs a warning: the run sets the parameter or executes the statement, a value is limited, or
    /// the run has stalled. The settings of an unchanged gallery scenario need none.
    pub is_warning: bool,
}

/// Returns the notices for a setup and the edits that have been applied to it. Empty if the protocol's code is not loaded.
pub fn setting_notices<'a>(setup: &AnySetup, edits: impl Iterator<Item = &'a Edit>) -> Vec<SettingNotice> {
    run_notices(setup, edits, None)
}

/// Like [`setting_notices`], with the advice that follows from the state of the run, if that is given.
pub(crate) fn run_notices<'a>(
    setup: &AnySetup,
    edits: impl Iterator<Item = &'a Edit>,
    world: Option<&AnyWorld>,
) -> Vec<SettingNotice> {
    let mut notes = registry::answers(setup.spec.id).map_or_else(SettingNotes::default, |inspector| {
        let mut notes = inspector.setting_notes(setup.nodes, &*setup.config);
        inspector.directive_notes(setup, &mut notes);
        if let Some(world) = world {
            inspector.run_notes(world, &mut notes);
        }
        notes
    });
    if !setup.spec.has_clients() {
        notes.ignore(&CLIENT_TIMEOUTS, "setting.no_clients");
    }
    let mut used: Vec<&str> = differences(setup).into_iter().map(|(name, _)| name).collect();
    used.extend(setup.directives.iter().map(|(_, directive)| setup.spec.directive_text(directive).0));
    used.extend(edits.filter_map(keyword));
    let notice = |note: &SettingNote| {
        let effect = match note.effect {
            SettingEffect::IgnoredBecauseOf(cause) => with_cause(Text::key("setting.ignored"), setup, cause),
            SettingEffect::Limited { value, cause } => {
                with_cause(text!("setting.limited", limit = Arg::Number(value.into())), setup, cause)
            }
            SettingEffect::Ignored(key) | SettingEffect::Adjusted(key) | SettingEffect::Advised(key) => Text::key(key),
        };
        let parameter = setup.spec.parameters().into_iter().find(|parameter| parameter.name == note.subject);
        let text = match parameter {
            Some(parameter) => text!("setting.of_parameter", label = Arg::Word(parameter.label)),
            None => Text::key("setting.of_statement"),
        };
        let name = match note.node {
            Some(node) => format!("{} {}", note.subject, setup.names().name(node)),
            None => note.subject.to_owned(),
        };
        let text = text.with("name", Arg::Plain(name)).with("effect", Arg::Text(Box::new(effect.clone())));
        let is_warning = matches!(note.effect, SettingEffect::Limited { .. } | SettingEffect::Advised(_))
            || used.contains(&note.subject);
        let is_statement = parameter.is_none() && !CLIENT_TIMEOUTS.contains(&note.subject);
        SettingNotice { subject: note.subject, is_statement, effect, text, is_warning }
    };
    notes.as_slice().iter().map(notice).collect()
}

/// Returns the keyword of an edit's statement, if a protocol may ignore it.
fn keyword(edit: &Edit) -> Option<&str> {
    match edit {
        Edit::Jump(..) => Some("jump"),
        Edit::Skew(..) => Some("skew"),
        Edit::SlowDisk(..) => Some("slow-disk"),
        Edit::Order(command) => command.text.split_whitespace().next(),
        _ => None,
    }
}

/// Adds the label and the current value of the parameter named `cause`, or of the cluster's size.
fn with_cause(text: Text, setup: &AnySetup, cause: &str) -> Text {
    let (label, value) = match setup.spec.parameters().into_iter().find(|parameter| parameter.name == cause) {
        Some(parameter) => match (parameter.kind, parameter.get(&setup.config)) {
            (ParameterKind::Choice(choices), Setting::Number(index)) => {
                (parameter.label, Arg::Word(choices[index as usize].label))
            }
            (kind, setting) => (parameter.label, Arg::Plain(value_text(kind, &setting))),
        },
        None => (size_name(setup.spec).1, Arg::Number((setup.nodes - setup.spec.control_nodes).into())),
    };
    text.with("cause", Arg::Word(label)).with("value", value)
}
