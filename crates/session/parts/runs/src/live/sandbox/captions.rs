//! Copies the walkthrough steps that a run shows into a custom narration, which the user can then edit.
//!
//! A *written* step comes from a gallery scenario or from a user. A *generated* step is derived from the run's events.

use crate::api::WalkthroughLine;
use crate::live::baseline::Baseline;
use crate::live::run::Origin;
use crate::live::{LiveRun, walkthrough};
use consistory_kernel::Time;
use consistory_resources::words::Language;
use consistory_scenario::{Caption, CustomText, Narration};
use consistory_scene::Text;
use consistory_scene::diagram::Arrangement;

/// A change to a run's narration.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CaptionEdit {
    /// Sets the text of the step at the given time, replacing any step that was there.
    Write(Time, CustomText),
    /// Deletes the step at the given time.
    Delete(Time),
    /// Deletes the steps that the user has not written.
    DeleteUnedited,
}

#[doc(hidden)]
impl LiveRun {
    /// Returns the time at which generated steps take over from the written steps. Returns `None` if the written steps
    /// describe the whole current branch.
    pub fn generated_from(&self) -> Option<Time> {
        // Without written steps, generated steps describe the run from its start.
        let Some((time, last)) = self.captions.last() else { return Some(0) };
        // A narration that no longer matches its run ends with a caption that says so.
        let diverged_at = walkthrough::is_divergence(last).then_some(*time);
        // The written steps also stop applying where the current branch departs from the run that they describe.
        let departed_at = self.interruption();
        [departed_at, diverged_at].into_iter().flatten().min()
    }

    /// Returns whether the run has steps with custom text, as opposed to translation keys. Custom text is stored in
    /// the run's link.
    pub fn has_own_steps(&self) -> bool {
        self.narration().any(|(_, caption)| matches!(caption, Caption::Own(_)))
    }

    /// Returns the written steps of the current branch, followed by `generated` ones, as texts that a link can carry.
    pub fn step_captions(
        &self,
        generated: &[WalkthroughLine],
        translate: &dyn Fn(Language, &Text) -> String,
    ) -> Vec<(Time, CustomText)> {
        let mut captions = Vec::new();
        let mut add = |time, texts: Vec<CustomText>| captions.extend(texts.into_iter().map(|text| (time, text)));
        let written_until = self.generated_from().unwrap_or(Time::MAX);
        for (time, caption) in self.narration() {
            match caption {
                Caption::Own(text) => add(*time, vec![text.clone()]),
                Caption::Key(_) if *time < written_until => {
                    add(*time, CustomText::captions([&walkthrough::text_of(self.setup.spec, caption)], translate));
                }
                Caption::Key(_) => {}
            }
        }
        // The generated lines with the same time form one step.
        for lines in generated.chunk_by(|one, other| one.time == other.time) {
            add(lines[0].time, CustomText::captions(lines.iter().map(|line| &line.text), translate));
        }
        captions
    }

    /// Replaces the run's narration with the result of [`Self::step_captions`], so that the user can edit every step.
    /// This detaches the run from its gallery scenario.
    pub fn adopt_steps(&mut self, generated: &[WalkthroughLine], translate: &dyn Fn(Language, &Text) -> String) {
        let steps = self.step_captions(generated, translate);
        let captions: Narration = steps.into_iter().map(|(time, text)| (time, Caption::Own(text))).collect();
        self.simulate_script(captions.last().map_or(0, |(time, _)| *time));

        let plan = self.plan();
        self.captions = captions;
        self.origin = Origin {
            title: self.origin.title.take(),
            link_edits: Some(plan.edits()),
            end: Some(self.timeline.tip().moment()),
            arrangement: self.origin.arrangement,
            ..Origin::default()
        };
        self.baseline = Baseline { edits: plan.edits(), ..Baseline::default() };
        self.keep_plan(plan);
    }

    /// Changes the narration that [`Self::adopt_steps`] has made.
    pub fn edit_caption(&mut self, edit: CaptionEdit) {
        match edit {
            CaptionEdit::Write(time, text) => {
                self.captions.retain(|(other, _)| *other != time);
                let index = self.captions.partition_point(|(other, _)| *other < time);
                self.captions.insert(index, (time, Caption::Own(text)));
            }
            CaptionEdit::Delete(time) => self.captions.retain(|(other, _)| *other != time),
            CaptionEdit::DeleteUnedited => {
                // A caption that the user has typed is in one language. The captions from `adopt_steps` are in both
                // English and Chinese.
                self.captions.retain(|(_, caption)| matches!(caption, Caption::Own(text) if !text.is_bilingual()));
            }
        }
    }

    /// Sets the arrangement in which the run's link opens. Only a link with a narration stores it.
    pub fn keep_arrangement(&mut self, arrangement: Arrangement) {
        self.origin.arrangement = Some(arrangement);
    }
}

impl LiveRun {
    /// Simulates up to the last edit or up to `until`, whichever is later, and leaves the cursor where it was.
    ///
    /// Edits that turn out not to apply are removed from the plan. Otherwise the run would differ from its script at
    /// such an edit, and the narration would stop there.
    fn simulate_script(&mut self, until: Time) {
        let cursor = self.timeline.moment();
        let end = self.all_edits().last().map_or(until, |(moment, _)| moment.time.max(until));
        self.timeline.advance(end);
        let mut plan = self.plan();
        // The timeline has tried to apply each item of the plan in order, except the dropped items.
        let mut attempts = self.timeline.attempts().into_iter();
        plan.items.retain(|item| {
            if item.is_dropped() {
                return true;
            }
            let attempt_for_item = attempts.next();
            attempt_for_item.is_some_and(|attempt| !attempt.is_skipped)
        });
        // Switch the run to the shortened plan.
        self.follow(plan, self.timeline.moment());
        self.seek(cursor);
    }
}
