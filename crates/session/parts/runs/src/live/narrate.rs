//! Gives a generated run a walkthrough that explains it.

use super::baseline::Baseline;
use super::run::{LiveRun, Origin};
use crate::api::WalkthroughLine;
use consistory_resources::words::Language;
use consistory_scenario::{Caption, CustomText, Narration};
use consistory_scene::Text;

impl LiveRun {
    /// Replaces the title and the walkthrough, and detaches the run from its gallery scenario.
    ///
    /// The texts are translated once and become custom text, so links, saved runs and exports carry them. `lines` must
    /// be in time order. Lines with the same time form one step. The run must have been simulated up to the last line.
    pub fn narrate(&mut self, title: &Text, lines: &[WalkthroughLine], translate: &dyn Fn(Language, &Text) -> String) {
        self.captions = Narration::new();
        for step in lines.chunk_by(|one, other| one.time == other.time) {
            let captions = CustomText::captions(step.iter().map(|line| &line.text), translate);
            self.captions.extend(captions.into_iter().map(|text| (step[0].time, Caption::Own(text))));
        }
        self.origin = Origin {
            title: Some(CustomText::title(title, translate)),
            end: Some(self.timeline.tip().moment()),
            ..Origin::default()
        };
        // The baseline is the run that the walkthrough describes. From now on, that is the current branch with all its
        // edits.
        let applied = self.timeline.edits().map(|(_, moment, edit)| (moment, edit));
        let edits = applied.chain(self.timeline.scheduled(self.timeline.current()));
        self.baseline =
            Baseline { edits: edits.map(|(moment, edit)| (moment, edit.clone())).collect(), ..Baseline::default() };
        self.update_departure();
    }
}
