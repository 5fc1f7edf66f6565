//! Numbers the `type`s of programs' messages, which the kernel knows only as kinds.

use crate::contract::Message;
use consistory_kernel::Payload;
use consistory_protocols::api::message_style::{KindNames, MessageStyle, StyledMessage};
use consistory_scene::Shape;
use std::cell::RefCell;
use std::hash::{Hash, Hasher};

/// Further types share the first kind.
const KINDS_MAX: usize = 255;

thread_local! {
    /// The names by kind. They are few, short and never freed. No digest or link depends on their order.
    static NAMES: RefCell<Vec<&'static str>> = RefCell::new(vec!["…"]);
}

impl Hash for Message {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.text.hash(hasher);
    }
}

impl Payload for Message {
    fn kind(&self) -> u8 {
        let name = self.short_name();
        NAMES.with_borrow_mut(|names| {
            if names.len() < KINDS_MAX && !names.contains(&name.as_str()) {
                names.push(name.clone().leak());
            }
            names.iter().position(|known| *known == name).and_then(|kind| kind.try_into().ok()).unwrap_or(0)
        })
    }

    fn bytes(&self) -> u32 {
        self.text.len().try_into().unwrap_or(u32::MAX)
    }
}

impl StyledMessage for Message {
    const LOOKS: &'static [MessageStyle] = &[
        MessageStyle::filled("type", 'T', Shape::Circle, "program.says.request"),
        MessageStyle::hollow("type_ok", 'T', Shape::Circle, "program.says.response"),
    ];
    const KIND_NAMES: Option<KindNames> = Some(|kind| NAMES.with_borrow(|names| names.get(usize::from(kind)).copied()));

    fn look(&self) -> &'static MessageStyle {
        &Self::LOOKS[usize::from(self.in_reply_to.is_some() || self.name.ends_with("_ok"))]
    }
}
