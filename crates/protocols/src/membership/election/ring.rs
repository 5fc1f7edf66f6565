//! The Chang-Roberts algorithm. An id travels around the ring until it meets a higher one, and the id that returns to
//! its origin wins.

use super::node::{Message, Node, Timer};
use super::{Election, Mutant};
use consistory_kernel::{Cx, ProcessId};

impl Node {
    pub(super) fn on_round(&mut self, cx: &mut Cx<'_, Election>, message: Message) {
        let me = cx.me();
        match message {
            Message::Token { candidate, .. } if candidate == me && self.begun.is_none() => {}
            Message::Token { candidate, begun, .. } if candidate == me => self.win(cx, begun),
            Message::Token { candidate, .. } if candidate < me && !cx.is_off(Mutant::PassAll) => self.challenge(cx),
            Message::Token { .. } => {
                self.take_part(cx);
                self.pass_beyond(cx, me, message);
            }
            Message::Elected { leader, .. } if leader != me => {
                self.follow(cx, leader);
                if leader > me {
                    self.pass_beyond(cx, me, message);
                }
            }
            _ => {}
        }
    }

    /// Sends a message to the successor of `last`, which is this node or one that timed out. A message about a node
    /// that timed out is dropped.
    pub(super) fn pass_beyond(&mut self, cx: &mut Cx<'_, Election>, last: ProcessId, mut message: Message) {
        let (Message::Token { candidate: about, hop, .. } | Message::Elected { leader: about, hop }) = &mut message
        else {
            return;
        };
        if *about == last && last != cx.me() {
            return;
        }
        let next = cx.config().after(last);
        if next == cx.me() {
            return self.on_round(cx, message);
        }
        self.hop += 1;
        *hop = self.hop;
        self.hops.insert(self.hop, (next, message.clone()));
        cx.wake_in(Timer::Hop(self.hop), cx.config().timeout);
        self.send(cx, next, message);
    }
}
