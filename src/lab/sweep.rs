//! The form of a sweep.

use super::form::{Form, Items};
use crate::ui::form::with_text;
use consistory_lab::experiments::{Choice, Subject};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

const VARIED_MAX: usize = 2;

pub(super) fn fields(form: &Form<'_>, subject: &Subject) -> Html {
    let metrics = [("lab.group.metrics", subject.quantities()), ("lab.group.share", subject.indicators())];
    let parameters = subject.parameters();
    let varied: Vec<_> =
        form.address.all("vary").into_iter().map(|axis| axis.split_once('=').unwrap_or((axis, ""))).collect();
    let item = |(index, (id, values)): (usize, &(&str, &str))| {
        let known = parameters.iter().find(|(parameter, _)| parameter.id == *id);
        let name = known.map_or_else(|| (*id).to_owned(), |(parameter, _)| form.store.text(&parameter.name));
        let id = (*id).to_owned();
        let read = move |event: Event| format!("{id}={}", event.target_unchecked_into::<HtmlTextAreaElement>().value());
        let onchange = form.replace("vary", index).reform(read);
        let label = form.store.word("lab.field.values");
        let field = html! { <textarea class="input" rows="2" aria-label={label} autocapitalize="none" spellcheck="false" {onchange} /> };
        form.item("vary", index, name, with_text(values, field))
    };
    let others = parameters.iter().filter(|(parameter, _)| varied.iter().all(|(id, _)| parameter.id != *id));
    let others = others.map(|(Choice { id, name, .. }, values)| Choice::new(format!("{id}={values}"), name.clone()));
    let items: Vec<_> = varied.iter().enumerate().filter(|(_, (id, _))| !id.is_empty()).map(item).collect();
    let adder = (items.len() < VARIED_MAX).then(|| form.adder("lab.add-parameter", "vary", &[("", others.collect())]));
    html! {
        <>
            { form.list("lab.field.metric", "metric", &metrics) }
            <Items {items} {adder} />
            <div class="lab-pair">
                { form.text("lab.field.seeds", "seeds", None) }
                { form.text("lab.field.until", "until", Some("lab.as-scripted")) }
            </div>
        </>
    }
}
