//! The share of violating futures as a curve above the timeline, with the sentence that names its jumps.

use super::hooks::{use_job, use_subject, with_open_run};
use super::problem;
use super::results::{progress, toggle};
use crate::i18n::{count, milliseconds};
use crate::store::action::Action;
use crate::store::{Store, ViewChange};
use crate::timeline::cursor;
use crate::ui::elements::{button, empty};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::{Icon, icon_button};
use crate::workers::Status;
use consistory_kernel::Time;
use consistory_lab::experiments::{Address, Report};
use consistory_scene::chart::Sparkline;
use consistory_scene::{Arg, text};
use consistory_session::Topics;
use yew::prelude::*;

/// The experiment that the user has asked to see above the timeline. It closes when another branch is shown.
#[component]
pub(crate) fn FuturesStrip() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let branch = store.read(|session| session.here().branch);
    let asked = use_memo(store.read_view(|view| view.futures.clone()), |fragment| {
        (with_open_run(store, fragment.as_deref().and_then(|url| Address::parse(url).ok()).unwrap_or_default()), branch)
    });
    use_effect_with((store.clone(), asked.1 == branch), |(store, is_same)| {
        if !is_same {
            store.update_view(ViewChange::Futures(None));
        }
    });
    let content = match use_subject(store, &asked.0) {
        (address, Some(Ok(_))) => html! { <Curve {address} /> },
        (_, Some(Err(error))) => problem(store, Some(&error)),
        (_, None) => empty(store, "app.loading"),
    };
    html! {
        <section class="lab-strip" aria-label={store.word("safety.causes")}>
            { content }
            { icon_button(store, Icon::Close, "dialog.close", store.action(ViewChange::Futures(None))) }
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct CurveProps {
    address: Address,
}

#[component]
fn Curve(CurveProps { address }: &CurveProps) -> Html {
    let store = &use_store(Watch::topics(Topics::TIMELINE).and_view().and_clock());
    let loaded = use_job(store, address);
    let job = loaded.clone().and_then(Result::ok);
    use_effect_with(job.clone(), |job| job.iter().for_each(crate::workers::Job::start));
    let report =
        use_memo((job.clone(), job.as_ref().map(|job| job.schedule().added()), store.language()), |(job, ..)| {
            job.as_ref().map(|job| job.experiment().report("", &|text| store.text(text))).unwrap_or_default()
        });
    let Some(job) = job else { return problem(store, loaded.and_then(Result::err).as_ref()) };
    let small = "button button-small";
    let state = match job.status() {
        Status::Running => {
            html! { <>{ button(store, small, "lab.stop", toggle(job.clone())) }{ progress(store, &job) }</> }
        }
        Status::Paused => button(store, small, "lab.continue", toggle(job)),
        Status::Failed(error) => problem(store, Some(&error)),
        Status::Finished => cause_buttons(store, &report),
    };
    let title = || report.figure.as_ref().map(|figure| figure.titles()[0].to_owned());
    html! {
        <>
            <p class="lab-strip-text" role="status">{ if report.sentences.is_empty() { title() } else { Some(report.sentences.join(" ")) } }</p>
            <div class="lab-progress">{ state }{ button(store, small, "lab.open-futures", store.action(super::show(address))) }</div>
            { plot(store, &report.shares) }
        </>
    }
}

/// Renders the curve on a time axis of its own, because it may cover only a small part of the run.
fn plot(store: &Store, shares: &[(Time, f64)]) -> Html {
    let span = shares.last().map_or(0, |(time, _)| *time).max(1);
    let (class, style) = cursor(store, "lab-curve-cursor", span);
    let chart = Sparkline::new(span, 1.0);
    let limits = [0.0, 1.0].map(|share| chart.line([(0, share), (span, share)])).concat();
    let time = |time| milliseconds(store.language(), time);
    html! {
        <div class="curve lab-curve" aria-hidden="true">
            <div class="lab-curve-shares"><span>{ "100%" }</span><span>{ "0%" }</span></div>
            <svg viewBox={Sparkline::VIEW_BOX} preserveAspectRatio="none" focusable="false">
                <path class="curve-theory" d={limits} />
                <path class="curve-run" d={chart.steps(shares.iter().copied())} />
            </svg>
            if store.read(|session| session.now()) <= span {
                <div {class} ~style={style}></div>
            }
            <div class="lab-curve-times"><span>{ time(0) }</span><span>{ time(span) }</span></div>
        </div>
    }
}

fn cause_buttons(store: &Store, report: &Report) -> Html {
    let cause = |(number, &(step, time))| {
        let label = text!("lab.go-to-cause", number = count(number));
        let title = store.text(&text!("lab.go-to-time", time = Arg::Time(time)));
        html! { <button type="button" class="button button-small" {title} onclick={store.action(Action::Show(step))}>{ store.text(&label) }</button> }
    };
    (1..).zip(&report.causes).map(cause).collect()
}
