//! The button that sends the next sensible request.

use crate::i18n::text_width;
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::AnyWorld;
use consistory_scene::text;
use consistory_session::{LiveRun, Topics};
use yew::prelude::*;

/// A longer label, in Latin characters, is only in the tooltip.
const LABEL_WIDTH_MAX: u32 = 22;

/// A button that is named after the request that it sends. There is none if the protocol takes no requests.
#[component]
pub(crate) fn NextRequest() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED));
    let counters = store.read(|session| session.counters());
    let ended = counters.operations_ok + counters.operations_failed + counters.operations_unknown;
    let statuses = |world: &AnyWorld| world.process_ids().map(|id| Some(world.process(id)?.status)).collect::<Vec<_>>();
    let state = (store.version(), ended, store.read_run(|run| statuses(run.timeline().world())));
    let request = use_memo(state, |_| store.read_run(LiveRun::next_request).flatten());
    let Some(request) = &*request else { return Html::default() };
    let label = store.text(&request.label);
    let name = store.text(&text!("request.next", request = request.label.clone()));
    let is_long = text_width(&label) > LABEL_WIDTH_MAX;
    html! {
        <button type="button" class="button next-request" aria-label={(!is_long).then(|| name.clone())} title={name} onclick={store.action(request.command.clone())}>
            <span>{ if is_long { store.word("request.next-short") } else { label } }</span>
        </button>
    }
}
