//! Implements the traits that were new, with only their required items, as another crate would.

use consistory_consensus::raft::log::{Entry, Log};
use consistory_consensus::raft::rules::Follower;
use consistory_kernel::{AnyWorld, Cx, Opaque, Protocol};
use consistory_protocol_api::message_style::MessageNames;
use std::rc::Rc;

struct External;

impl<P: Protocol> Follower<P> for External {
    type Command = u8;

    fn log(&self) -> &Log<u8> {
        unreachable!()
    }

    fn truncate_from(&mut self, _: &mut Cx<'_, P>, _: u32) {
        unreachable!()
    }

    fn append(&mut self, _: &mut Cx<'_, P>, _: Rc<Entry<u8>>) {
        unreachable!()
    }

    fn commit_up_to(&mut self, _: &mut Cx<'_, P>, _: u32) {
        unreachable!()
    }
}

impl MessageNames for External {
    fn of_message(&self, _: &Opaque) -> Option<String> {
        unreachable!()
    }

    fn of_kind(&self, _: &AnyWorld, _: u8) -> Option<String> {
        unreachable!()
    }
}
