//! Hides an assignment's questions when a learning platform shows it as a preview. A preview records nothing, so a
//! learner could otherwise try out the questions before giving the answers that are graded.

use crate::browser::url::param;
use crate::course::layout::Page;
use crate::course::score;
use crate::store::Store;
use consistory_course::Address;
use yew::prelude::*;

/// Returns what to show instead of a page with questions, or `None` if the page may be shown.
pub(in crate::course) fn withheld(store: &Store, page: &Address, title: &str) -> Option<Html> {
    let Some(Address::Assignment(assignment)) = score::assigned(store) else { return None };
    if param("preview").is_none() || !assignment.withholds_in_preview(page) {
        return None;
    }
    let link_to_next_item = super::onward(store);
    Some(html! {
        <Page title={title.to_owned()}>
            <p class="course-lead">{ store.word("course.assignment.withheld") }</p>
            <div class="actions">{ link_to_next_item }</div>
        </Page>
    })
}
