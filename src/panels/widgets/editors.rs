//! A text field for each replica of a shared text, in the box that the diagram reserves for it.
//!
//! The fields are uncontrolled: Yew would move the caret on every remote edit, and interrupt input method composition.

use crate::cluster::EditorBoxes;
use crate::store::Store;
use crate::store::action::Action;
use crate::ui::elements::{style_of, symbol_button};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::shape;
use consistory_scene::{Editor, Rect, Widget, text};
use consistory_session::sandbox::Takeover;
use consistory_session::typing::Change;
use consistory_session::{EditCommand, Topics};
use gloo::events::EventListener;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The least width of an editor whose button has a label, in heights of the editor. A narrower one shows an icon.
const LABELLED_WIDTH_MIN: f64 = 7.0;

/// The icons of the button show the node's state: a radio signal, with and without a stroke through it.
const OFFLINE_ICON: &str = "M1.5 6.5a9 9 0 0 1 13 0M4.5 9.5a5 5 0 0 1 7 0M8 12.2v.6M3 2l10 12";
const ONLINE_ICON: &str = "M1.5 6.5a9 9 0 0 1 13 0M4.5 9.5a5 5 0 0 1 7 0M8 12.2v.6";

#[derive(Default)]
struct EditorField {
    input: NodeRef,
    /// The text that was last written into the field.
    shown: RefCell<String>,
    /// Whether the field holds input that has not been applied to the run yet.
    is_busy: Cell<bool>,
}

fn editors(store: &Store) -> Vec<Editor> {
    let widgets = store.read(|session| session.board()).map(|board| board.exhibits).unwrap_or_default();
    let editors = |widget| if let Widget::Editors(all) = widget { Some(all) } else { None };
    widgets.into_iter().find_map(editors).unwrap_or_default()
}

impl EditorField {
    /// Applies the user's edit to the run.
    fn apply_edit(&self, store: &Store, index: usize) -> Option<()> {
        let editor = editors(store).into_iter().nth(index)?;
        let value = self.input.cast::<HtmlInputElement>()?.value();
        let shown = self.shown.borrow().clone();
        let changes = Change::between(&shown, &value).after(&Change::between(&shown, &editor.text()));
        let [client, node] = [editor.client, editor.node].map(|id| store.process_name(id));
        self.is_busy.set(true);
        let commands = store.read(|session| changes.map(|change| change.commands(&client, &node, session)));
        let apply = || commands.into_iter().flatten().try_for_each(|command| store.try_apply(command));
        if let Err(problem) = store.as_one_action(Takeover::Conflicting, apply) {
            store.show_problem(problem);
        }
        self.is_busy.set(false);
        self.show(editors(store).get(index)?.text())
    }

    /// Writes a text into the field, keeping the caret after the same character.
    fn show(&self, text: String) -> Option<()> {
        if self.is_busy.get() {
            return None;
        }
        let input = self.input.cast::<HtmlInputElement>()?;
        let old = input.value();
        if old != text {
            // Selection offsets are in UTF-16 code units.
            let change = Change::between(&old, &text);
            let [start, end] = [input.selection_start(), input.selection_end()].map(|units| {
                let before = char::decode_utf16(old.encode_utf16().take(units.ok().flatten().unwrap_or(0) as usize));
                u32::try_from(text.chars().take(change.moves(before.count())).map(char::len_utf16).sum::<usize>())
                    .unwrap_or(0)
            });
            input.set_value(&text);
            // Safari focuses a field when its selection is set.
            if input.matches(":focus").unwrap_or(false) {
                input.set_selection_range(start, end).ok()?;
            }
        }
        self.shown.replace(text);
        Some(())
    }

    fn view(&self, store: &Store, editor: &Editor, rect: Rect) -> Html {
        let (title, icon, statement) = if editor.is_offline {
            ("editor.reconnect", OFFLINE_ICON, "heal".to_owned())
        } else {
            ("editor.disconnect", ONLINE_ICON, format!("partition {{{}}}", store.process_name(editor.node)))
        };
        let is_labelled = rect.width >= LABELLED_WIDTH_MIN * rect.height;
        let content = if is_labelled { store.word(title).into() } else { shape("icon", icon) };
        let toggle = store.action(Action::Edit(EditCommand::Statement(statement)));
        let label = store.text(&text!("editor.label", node = editor.node));
        let is_waiting = !editor.is_ready && !self.is_busy.get();
        html! {
            <div key={editor.node.0} class="editor" ~style={style_of(rect)} role="group" aria-label={store.process_name(editor.node)}>
                <input
                    ref={&self.input}
                    class="input"
                    aria-label={label.clone()}
                    placeholder={label}
                    title={is_waiting.then(|| store.word("editor.waits"))}
                    readonly={is_waiting}
                    spellcheck="false"
                    autocomplete="off"
                    autocapitalize="off"
                />
                { symbol_button(store, "button button-small", title, None, content, toggle) }
            </div>
        }
    }
}

/// Sends what is typed into a field to the run, except while an input method is composing.
fn listen(store: &Store, field: &Rc<EditorField>, index: usize) -> Option<[EventListener; 3]> {
    let input = field.input.get()?;
    let events = [("compositionstart", Some(true)), ("compositionend", Some(false)), ("input", None)];
    Some(events.map(|(name, is_composing)| {
        let field = field.clone();
        let store = store.clone();
        EventListener::new(&input, name, move |_| {
            field.is_busy.set(is_composing.unwrap_or(field.is_busy.get()));
            if !field.is_busy.get() {
                field.apply_edit(&store, index);
            }
        })
    }))
}

/// A text field for each replica of the shared text.
#[component]
pub(crate) fn Editors() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE));
    let boxes = use_context::<EditorBoxes>().expect("the cluster view provides the boxes of its editors");
    let replicas = editors(store);
    let nodes: Vec<_> = replicas.iter().map(|editor| editor.node).collect();
    let fields =
        use_memo(nodes.clone(), |nodes| nodes.iter().map(|_| Rc::<EditorField>::default()).collect::<Vec<_>>());

    use_effect_with(nodes, {
        let store = store.clone();
        let fields = fields.clone();
        move |_| {
            let listeners: Vec<_> =
                fields.iter().enumerate().map(|(index, field)| listen(&store, field, index)).collect();
            move || drop(listeners)
        }
    });
    use_effect({
        let store = store.clone();
        let fields = fields.clone();
        move || {
            for (field, editor) in fields.iter().zip(editors(&store)) {
                field.show(editor.text());
            }
        }
    });

    let view = |(field, editor): (&Rc<EditorField>, &Editor)| {
        // While another run opens, the boxes may still be those of the previous one.
        let rect = boxes.0.iter().find(|(node, _)| *node == editor.node).map(|(_, rect)| *rect);
        field.view(store, editor, rect.unwrap_or_default())
    };
    fields.iter().zip(&replicas).map(view).collect()
}
