//! End-to-end tests of the built page: one test per scenario and engine.
//!
//! `cargo xtask test --only browsers` runs them. A filter after `--` selects some: `keyboard`, `::webkit`.

mod accessibility;
mod comparing;
mod connection;
mod contests;
mod converging;
mod course;
mod crowd;
mod dividing;
mod downloads;
mod embedding;
mod exports;
mod failure;
mod faulting;
mod fitting;
mod gallery;
mod kept;
mod keyboard;
mod layout;
mod links;
mod narrated;
mod older;
mod orientation;
mod own_contests;
mod pace;
mod preferences;
mod printing;
mod recorded;
mod rest;
mod rules;
mod starting;
mod story;
mod systems;
mod verdicts;

/// Generates a module for each scenario with a test for each engine. Tests run in name order, so the engines alternate.
macro_rules! scenarios {
    (@test $engine:ident, $variant:ident, $file:ident::$scenario:ident) => {
        #[test]
        fn $engine() {
            crate::$file::$scenario(consistory_browser_tests::Engine::$variant);
        }
    };
    (@tests everywhere, $file:ident::$scenario:ident) => {
        scenarios! { @test chromium, Chromium, $file::$scenario }
        scenarios! { @test firefox, Firefox, $file::$scenario }
        scenarios! { @test webkit, WebKit, $file::$scenario }
    };
    (@tests chromium_and_firefox, $file:ident::$scenario:ident) => {
        scenarios! { @test chromium, Chromium, $file::$scenario }
        scenarios! { @test firefox, Firefox, $file::$scenario }
    };
    (@tests chromium_only, $file:ident::$scenario:ident) => {
        scenarios! { @test chromium, Chromium, $file::$scenario }
    };
    ($($engines:ident { $($name:ident => $file:ident::$scenario:ident,)+ })+) => {
        mod page {
            $($(
                mod $name {
                    scenarios! { @tests $engines, $file::$scenario }
                }
            )+)+
        }
    };
}

scenarios! {
    everywhere {
        story => story::with_the_pointer,
        verdicts => verdicts::contradictions_are_named,
        recorded => recorded::own_histories_are_judged,
        comparing => comparing::futures_stand_side_by_side,
        contests => contests::runs_stand_side_by_side,
        contest_menu => contests::the_menu_leads_to_contests,
        rules => rules::a_broken_rule_is_hunted_down,
        exports => exports::files_hold_the_run,
        crowd => crowd::is_counted_and_walked_through,
        lens => crowd::has_flows_from_afar_and_cards_from_near,
        typing => converging::two_type_into_one_text,
        exhibits => converging::pictures_say_what_was_measured,
        guide => systems::the_guide_advises_and_shows_why,
        dial_anew => systems::a_turned_dial_plays_the_scenario_anew,
        slow_arrival => systems::a_run_leaves_the_address_to_one_that_is_loaded,
        systems => systems::orders_queues_and_fingers_are_seen,
        atlas => converging::the_map_shows_what_separates_models,
        dividing => dividing::clients_stand_on_a_side,
        faults => faulting::forms_say_what_the_run_keeps,
        causes => faulting::what_led_there_lights_up,
        failure => failure::a_trap_keeps_the_run,
        keyboard => keyboard::with_keys_only,
        focus => keyboard::the_focus_is_never_lost,
        start => orientation::a_first_visit_has_a_start,
        start_of_links => orientation::a_link_has_no_start,
        legend => orientation::the_legend_explains_what_is_there,
        announcements => orientation::what_matters_is_announced,
        gallery => gallery::digests_are_the_golden_ones,
        links => links::bad_links_get_one_sentence,
        kept => kept::a_reload_keeps_all_branches,
        history => kept::back_leads_to_the_run_before,
        nothing_kept => kept::works_where_nothing_is_kept,
        long_run => kept::a_very_long_run_is_kept_here,
        own_contest => own_contests::protocols_are_chosen,
        menu_keys => own_contests::keys_move_in_menus,
        older_menus => older::menus_open_without_popovers,
        older_keys => older::keys_move_in_menus,
        embedding => embedding::in_a_page_of_another_origin,
        sandbox => embedding::in_a_sandbox_without_storage,
        element => embedding::as_an_element_of_the_host,
        element_with_text => embedding::as_an_element_with_a_text,
        narrated => narrated::in_words_of_ones_own,
        caption => narrated::under_an_embedded_stage,
        whole_screen => narrated::on_the_whole_screen,
        printing => printing::as_a_still_with_its_link,
        downloads => downloads::protocols_come_when_they_are_opened,
        embedded_download => downloads::an_embed_needs_one_protocol,
        starting => starting::says_why_it_does_not,
        wasm_type => starting::starts_where_wasm_is_unknown,
        one_file => starting::works_as_one_file,
        offline => starting::works_offline,
        update => starting::outlives_an_update,
        language => preferences::language_is_switched_and_kept,
        theme => preferences::theme_is_switched_and_kept,
        words => preferences::every_word_is_translated,
        accessibility => accessibility::nothing_is_found,
        pace => pace::the_story_waits_for_its_reader,
        hurry => pace::nobody_waits_for_nothing,
        by_itself => pace::a_run_on_a_wall_goes_on_by_itself,
        idle => rest::no_frame_is_asked_for_at_rest,
    }

    chromium_only {
        sizes => layout::nothing_is_cut_at_any_size,
        cards => layout::cards_keep_apart,
        gallery_sizes => fitting::the_gallery_at_every_size,
        crowded_in_forced_colours => fitting::crowded_runs_in_forced_colours,
        crowded_in_large_letters => fitting::crowded_runs_in_large_letters,
        story_and_stage => fitting::a_story_beside_its_evidence,
        swiping => dividing::a_swipe_scrolls_the_page_around,
        phone_dialogs => layout::dialogs_fit_a_phone,
        dials => layout::dials_stand_beside_their_names,
        dialogs_and_sizes => accessibility::nothing_is_found_in_any_dress,
        contests_and_sizes => contests::contests_in_any_dress,
        unknown_goal => narrated::with_an_unknown_goal,
        paper => printing::on_white_paper,
        course => course::ten_runs_are_one_download,
        hidden => rest::a_hidden_page_stands_still,
        start_without_storage => orientation::works_without_storage,
        old_browser => starting::says_that_the_browser_is_too_old,
        older_file => older::one_file_has_its_menus,
        connection => connection::lost_after_the_start,
        slow_connection => connection::slow_connection,
        connection_at_the_start => connection::lost_at_the_start,
        forced_colours => preferences::forced_colours_hide_no_letters,
    }

    chromium_and_firefox {
        nothing_plays_by_itself => rest::less_motion_means_no_autoplay,
    }
}
