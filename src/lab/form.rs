//! Controls that edit the fields of the laboratory's address.

use crate::browser::focus;
use crate::store::Store;
use crate::ui::form::{input_value, with_text};
use crate::ui::icons::{Icon, icon_button};
use crate::ui::menu::{MenuButton, menu, menu_group, menu_item};
use consistory_lab::experiments::{Address, Choice};
use std::cmp::Ordering;
use yew::prelude::*;

/// A group of options: the key of its heading, which is empty for no heading, and its choices.
pub(super) type Group = (&'static str, Vec<Choice>);

pub(super) struct Form<'a> {
    pub(super) store: &'a Store,
    pub(super) address: &'a Address,
}

impl Form<'_> {
    /// Returns a callback that changes the address.
    pub(super) fn on<T>(&self, change: impl Fn(Address, T) -> Address + 'static) -> Callback<T> {
        let address = self.address.clone();
        self.store.callback(move |store, input| store.update_view(super::show(&change(address.clone(), input))))
    }

    /// Returns a callback that sets a field to the value of a control.
    pub(super) fn set(&self, field: &'static str) -> Callback<Event> {
        self.on(move |address, event| address.with(field, [input_value(&event)]))
    }

    /// Renders a control below the label with this key.
    pub(super) fn labelled(&self, label: &'static str, id: &str, control: Html) -> Html {
        html! { <div class="lab-field"><label for={element_id(id)}>{ self.store.word(label) }</label>{ control }</div> }
    }

    /// Renders the text box of a field. `if_empty` is the key of the placeholder, which says what an empty field means.
    pub(super) fn text(&self, label: &'static str, field: &'static str, if_empty: Option<&'static str>) -> Html {
        let value = self.address.get(field);
        let placeholder = if_empty.map_or_else(|| value.to_owned(), |key| self.store.word(key));
        let input = html! {
            <input id={element_id(field)} class="input" {placeholder} autocapitalize="none" autocomplete="off" onchange={self.set(field)} />
        };
        self.labelled(label, field, with_text(value, input))
    }

    /// Renders the list of a field.
    pub(super) fn list(&self, label: &'static str, field: &'static str, groups: &[Group]) -> Html {
        self.list_with(label, field, groups, self.set(field))
    }

    /// Renders the list of a field whose choice changes more than that field.
    pub(super) fn list_with(
        &self,
        label: &'static str,
        field: &'static str,
        groups: &[Group],
        onchange: Callback<Event>,
    ) -> Html {
        let chosen = self.address.get(field);
        let option = |Choice { id, name, .. }: &Choice| {
            html! { <option value={id.clone()} selected={id == chosen}>{ self.store.text(name) }</option> }
        };
        let list = html! {
            <select id={element_id(field)} class="select" ~value={chosen.to_owned()} {onchange}>
                for (heading, choices) in groups.iter().filter(|(_, choices)| !choices.is_empty()) {
                    if heading.is_empty() {
                        { for choices.iter().map(option) }
                    } else {
                        <optgroup label={self.store.word(heading)}>{ for choices.iter().map(option) }</optgroup>
                    }
                }
            </select>
        };
        self.labelled(label, field, list)
    }

    /// Renders a menu whose choice is added to the values of a field. It is not a `<select>`, because that would add a
    /// value on every arrow key.
    pub(super) fn adder(&self, label: &'static str, field: &'static str, groups: &[Group]) -> Html {
        const ID: &str = "lab-adder";
        let add = self.replace(field, usize::MAX);
        let item = |Choice { id, name, .. }: &Choice| {
            let value = id.clone();
            menu_item(self.store, ID, id, false, add.reform(move |_| value.clone()), self.store.text(name).into(), &[])
        };
        let items = html! {
            for (heading, choices) in groups.iter().filter(|(_, choices)| !choices.is_empty()) {
                if !heading.is_empty() {
                    { menu_group(self.store, heading) }
                }
                { choices.iter().map(item).collect::<Html>() }
            }
        };
        let label = self.store.word(label);
        menu(MenuButton { id: ID, title: Some(label.clone()), icon: None, label, class: "lab-add" }, items)
    }

    /// Returns a callback that replaces the field's value at `index`, or appends one if `index` is past the end. An
    /// empty string removes the value.
    pub(super) fn replace(&self, field: &'static str, index: usize) -> Callback<String> {
        self.on(move |address, value: String| {
            let mut values = address.all(field);
            match values.get_mut(index) {
                Some(old) => *old = &value,
                None => values.push(&value),
            }
            values.retain(|value| !value.is_empty());
            // A field without values would get its default back, so an empty value stays.
            if values.is_empty() {
                values.push("");
            }
            address.clone().with(field, values)
        })
    }

    /// Renders one of the values of a field, with the button that removes it.
    pub(super) fn item(&self, field: &'static str, index: usize, name: String, controls: Html) -> Html {
        html! {
            <div key={index} class="lab-item" role="group" aria-label={name.clone()}>
                <span>{ name }</span>
                { icon_button(self.store, Icon::Close, "lab.remove", self.replace(field, index).reform(|_| String::new())) }
                <div class="lab-item-controls">{ controls }</div>
            </div>
        }
    }

    /// Renders a text box within an item.
    pub(super) fn item_text(&self, label: &'static str, value: &str, on_edit: &Callback<String>) -> Html {
        let (label, onchange) = (self.store.word(label), on_edit.reform(|event| input_value(&event)));
        let field =
            html! { <input class="input" aria-label={label} autocapitalize="none" spellcheck="false" {onchange} /> };
        with_text(value, field)
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ItemsProps {
    pub(super) items: Vec<Html>,
    /// The menu that adds an item, or `None` if no more are allowed.
    pub(super) adder: Option<Html>,
}

/// The values of a field. The focus moves to one that is added, and to the menu when one is removed.
#[component]
pub(super) fn Items(ItemsProps { items, adder }: &ItemsProps) -> Html {
    let node = use_node_ref();
    let previous = use_mut_ref(|| items.len());
    use_effect_with((items.len(), node.clone()), move |(count, node)| {
        let find = |selector: &str| node.cast::<web_sys::Element>()?.query_selector(selector).ok()?;
        let in_last = |part| find(&format!(".lab-item:nth-child({count}) {part}"));
        focus::set(match count.cmp(&previous.replace(*count)) {
            Ordering::Greater => in_last(".input").or_else(|| find(".lab-add")).or_else(|| in_last("button")),
            Ordering::Less => find(".lab-add"),
            Ordering::Equal => None,
        });
    });
    html! {
        <div ref={node} class="lab-items">
            { items.iter().cloned().collect::<Html>() }
            if let Some(adder) = adder {
                // A new key replaces the menu, which closes it. The clicked item cannot close it if that item is
                // removed during the click.
                <div key={items.len()} class="lab-items">{ adder.clone() }</div>
            }
        </div>
    }
}

fn element_id(field: &str) -> String {
    format!("lab-{field}")
}
