//! The public items of `consistory-conformance`.

paths!(consistory_conformance: checks figures generic_tests random_run suite tests_of_suites);
paths!(consistory_conformance::checks: diagrams extremes legends mutants random_faults readability replays settings
    transcripts translations violations);
paths!(consistory_conformance::checks::diagrams: diagrams_are_legible_throughout_every_scenario
    diagrams_place_every_process_in_any_cluster);
paths!(consistory_conformance::checks::extremes: extremes_cause_no_panic);
paths!(consistory_conformance::checks::legends: message_styles_are_unique);
paths!(consistory_conformance::checks::mutants: every_always_property_is_broken_by_some_mutant
    every_mutant_breaks_the_property_that_it_names the_oracle_rejects_a_mutant_without_the_monitor);
paths!(consistory_conformance::checks::random_faults: properties_hold_and_are_reached_under_random_faults);
paths!(consistory_conformance::checks::readability: diagrams_are_readable_at_every_step);
paths!(consistory_conformance::checks::replays: a_tape_a_text_and_a_link_give_the_same_run);
paths!(consistory_conformance::checks::settings: a_limited_parameter_acts_like_its_limit
    a_parameter_takes_effect_unless_a_note_says_otherwise a_statement_takes_effect_unless_a_note_says_otherwise
    notes_name_parameters_and_statements_that_exist);
paths!(consistory_conformance::checks::transcripts: a_repair_that_a_caption_credits_is_needed
    scenarios_match_their_expectations_and_transcripts);
paths!(consistory_conformance::checks::translations: translations_are_complete);
paths!(consistory_conformance::checks::violations: violations_under_random_faults_have_their_own_sentence);
paths!(consistory_conformance::figures: LANGUAGES SCREENS VIEWS figure page with_wording);
paths!(consistory_conformance::random_run: RandomRun);
paths!(consistory_conformance::suite: Pictures Suite run);

use consistory_conformance as api;

fn random_run() {
    methods!(api::random_run::RandomRun<'_>: new differs_in_traffic);
}

fn suite() {
    methods!(api::suite::Pictures: new);
    fields!(api::suite::Suite: spec folder implications pictures);
    methods!(api::suite::Suite: new);
}
