//! The results of a search.

use super::tools;
use crate::browser::url;
use crate::i18n::count;
use crate::store::loader::in_short_tasks;
use crate::store::{Panel, Store};
use crate::ui::elements::button;
use crate::ui::hooks::use_loaded;
use consistory_catalog::{Hit, HitKind, Index, QUERY_MAX, TOOLS};
use consistory_course::OUTLINES;
use consistory_scene::text;
use consistory_session::scenario::slices::complete;
use gloo_timers::future::TimeoutFuture;
use std::sync::OnceLock;
use yew::prelude::*;

/// The number of results that are listed.
const SHOWN_MAX: usize = 30;
/// How long the catalog has for its first frames before the index is built, in milliseconds.
const INDEX_DELAY_MS: u32 = 150;

static INDEX: OnceLock<Index> = OnceLock::new();

/// Builds the index once the catalog has been rendered, so that the first keystroke does not wait for it.
#[hook]
pub(super) fn use_prepared_index() {
    use_loaded((), |()| async {
        TimeoutFuture::new(INDEX_DELAY_MS).await;
        let index = in_short_tasks(Index::with_course(OUTLINES), &|| INDEX.get().is_none()).await?;
        INDEX.set(index).ok()
    });
}

/// Returns a sentence about the results of a query, and their list. Without results, it offers `browse` instead.
pub(super) fn render(store: &Store, query: &str, browse: Callback<MouseEvent>) -> (String, Html) {
    let found = INDEX.get_or_init(|| complete(Index::with_course(OUTLINES))).search(query, store.language());
    let status = match found.as_ref().map(Vec::len) {
        Err(_) => text!("catalog.too-long", count = count(QUERY_MAX)),
        Ok(0) => text!("catalog.nothing", query = query.trim().to_owned()),
        Ok(all @ ..=SHOWN_MAX) => text!("catalog.count", count = count(all)),
        Ok(all) => text!("catalog.count-first", shown = count(SHOWN_MAX), count = count(all)),
    };
    let hits = found.unwrap_or_default();
    let list = if hits.is_empty() {
        button(store, "button", "catalog.browse", browse)
    } else {
        html! { <ol class="hits">{ for hits.iter().take(SHOWN_MAX).map(|hit| result(store, hit)) }</ol> }
    };
    (store.text(&status), list)
}

fn result(store: &Store, hit: &Hit<'_>) -> Html {
    let kind = store.word(match hit.kind {
        HitKind::Protocol => "catalog.kind-protocol",
        HitKind::Term => "catalog.kind-term",
        HitKind::Comparison => "catalog.kind-comparison",
        HitKind::Parameter => "catalog.kind-parameter",
        HitKind::Lesson => "catalog.kind-lesson",
        HitKind::Challenge => "catalog.kind-challenge",
        HitKind::Question => "catalog.kind-question",
        HitKind::Tool => "catalog.kind-tool",
        HitKind::Scenario => "catalog.kind-scenario",
    });
    let kind = hit.protocol.map_or_else(|| kind.clone(), |protocol| format!("{kind} · {protocol}"));
    let (mut summary, mut onclick) = (hit.summary.to_owned(), None);
    if hit.kind == HitKind::Parameter {
        summary = store.text(&text!("catalog.parameter-says", summary));
        onclick = Some(store.callback(|store, _| store.show_panel(Panel::Parameters)));
    }
    let content = html! {
        <>
            <span class="hit-title">{ hit.title }</span>{ " " }
            <span class="hit-kind">{ kind }</span>{ " " }
            <span class="hit-summary">{ summary }</span>
        </>
    };
    if let Some(tool) = TOOLS.iter().find(|tool| hit.kind == HitKind::Tool && tool.id == hit.id) {
        return html! { <li>{ tools::link(store, "hit", tool.address, content) }</li> };
    }
    let class = classes!("hit", (hit.kind == HitKind::Question).then_some("hit-question"));
    html! { <li><a {class} href={href(store, hit)} {onclick}>{ content }</a></li> }
}

fn href(store: &Store, hit: &Hit<'_>) -> String {
    match hit.kind {
        HitKind::Question => url::question(hit.id, store.language()),
        // The address of a tour opens it at its `cursor`, but someone who searches has not seen the steps before.
        HitKind::Comparison | HitKind::Scenario => format!("{}?t=0ms", hit.address),
        _ => hit.address.to_owned(),
    }
}
