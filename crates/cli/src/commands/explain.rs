//! `consistory explain`: prints a run's generated walkthrough, which describes what happened, step by step.

use crate::arguments::Explain;
use crate::output::{CliError, Status, describe_problem, escape_line, note, print, print_json};
use crate::{halt, source};
use consistory_protocol_api::notation::duration_text;
use consistory_scene::Text;
use consistory_session::narration::{present_state, steps_until};
use consistory_session::words::sentence;
use consistory_session::{Opened, Session, open_run};
use serde_json::json;

pub(crate) fn execute(arguments: &Explain) -> Result<Status, CliError> {
    let overrides = source::run_overrides(&arguments.options);
    let loaded = source::load_for(&arguments.options.scenario.name, &overrides)?;
    let opened = open_run(loaded.source(), &overrides).map_err(|problem| loaded.error_for(&problem, &overrides))?;
    let Opened { session: mut run, notice, .. } = opened;
    // Play the run to its end, unless a resource limit stops it earlier.
    let early_stop = halt::seek_end(&mut run);
    let names = run.names();
    let translate = |text: &Text| sentence(arguments.language.into(), text, &|id| names.name(id));
    let steps = steps_until(&run, run.now());
    let final_state = translate(&present_state(&run));
    if arguments.json {
        let steps: Vec<_> =
            steps.iter().map(|step| json!({ "time_us": step.time, "text": translate(&step.text()) })).collect();
        print_json(&json!({ "protocol": run.protocol(), "steps": steps, "end_us": run.now(), "state": final_state }))?;
    } else {
        let line = |label: &str, text: &str| format!("{label:>12}  {}\n", escape_line(text));
        let lines = steps.iter().map(|step| line(&duration_text(step.time), &translate(&step.text())));
        print(&lines.chain([line("end", &final_state)]).collect::<String>())?;
    }
    if let Some(notice) = notice {
        note(&describe_problem(&notice));
    }
    source::warn_about_run(Box::new(run));
    Ok(halt::report(early_stop))
}
