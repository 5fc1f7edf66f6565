//! `consistory export`: prints a run in a format for other tools.

use crate::arguments::{Export, ExportFormat};
use crate::output::{CliError, Status, print, warn_about_settings};
use crate::source;
use consistory_kernel::{ProcessId, StepId};
use consistory_session::export::svg::{Colours, Snapshot, Theme};
use consistory_session::export::{Wording, mermaid, shiviz, svg};
use consistory_session::words::{Language, sentence};
use consistory_session::{Command, LiveRun, Opened, Session, open_run};

pub(crate) fn execute(arguments: &Export) -> Result<Status, CliError> {
    let loaded = source::load(&arguments.course.scenario.name)?;
    let overrides = source::run_overrides(&arguments.course);
    let theme = if arguments.dark { Theme::Dark } else { Theme::Light };
    let colours = Colours::from_style_sheet(STYLE_SHEET, theme).expect("tokens.css declares every colour");
    let writer = Writer { format: arguments.format, colours };
    let text = open_run(loaded.source(), &overrides).map(|opened| writer.write(opened));
    print(&text.map_err(|problem| loaded.error_for(&problem, &overrides))?)?;
    Ok(Status::Success)
}

struct Writer {
    format: ExportFormat,
    colours: Colours,
}

/// The colours of the web page: an excerpt of `styles/tokens.css`, which a test keeps in sync.
const STYLE_SHEET: &str = include_str!("../../tokens.css");

impl Writer {
    fn write(&self, opened: Opened<LiveRun>) -> String {
        let mut run = opened.session;
        // Seeking to the end of the run cannot fail.
        let _ = run.apply(Command::SeekStep { step: StepId::NONE });
        let world = run.timeline().tip();
        let names = run.timeline().names();
        let name = |id: ProcessId| names.name(id);
        let sentence = |text: &_| sentence(Language::English, text, &name);
        let wording = Wording { sentence: &sentence, name: &name };
        let processes: Vec<ProcessId> = world.process_ids().collect();
        let run: &dyn Session = &run;
        warn_about_settings(&run.setting_notices());
        match self.format {
            ExportFormat::Jsonl => run.trace(),
            ExportFormat::Shiviz => shiviz(&run.events(), &wording),
            ExportFormat::Mermaid => mermaid(&run.events(), &processes, &wording),
            ExportFormat::Stage => Snapshot::of(run, None).svg(Snapshot::VIEWPORT, &wording, &self.colours),
            ExportFormat::Diagram => svg::diagram(&run.events(), &processes, run.now(), &wording, &self.colours),
        }
    }
}
