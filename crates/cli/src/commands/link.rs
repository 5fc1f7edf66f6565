//! `consistory link`: converts between scenarios and share links.

use crate::output::{CliError, Status, note, note_problem, print, print_data};
use crate::source::{Loaded, find_link, load_text, warn_about_run};
use crate::{halt, script};
use consistory_session::{Overrides, ViewState, codec};

pub(crate) fn encode(file: &str) -> Result<Status, CliError> {
    let loaded = script::as_scenario(load_text(file)?, &Overrides::default())?;
    let mut session = loaded.open()?.session;
    let link = session.checked_link(ViewState::default(), codec());
    let link = link.map_err(|problem| loaded.error_for(&problem, &Overrides::default()))?;
    print(&format!("{link}\n"))?;
    if let Some(halt) = halt::seek_end(&mut *session) {
        note(&halt::describe(halt));
    }
    warn_about_run(session);
    Ok(Status::Success)
}

pub(crate) fn decode(link: &str) -> Result<Status, CliError> {
    let fragment = find_link(link)
        .ok_or_else(|| CliError::new("LINK: not a share link; copy the full URL, or its fragment starting at #."))?;
    let opened = Loaded::Address { argument: link.to_owned(), fragment }.open()?;
    print_data(&opened.session.scenario_text())?;
    note_problem(opened.notice.as_ref());
    Ok(Status::Success)
}
