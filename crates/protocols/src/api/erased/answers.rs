//! [`AnyAnswers`]: what only a reader who looks around asks of a protocol.

use super::Of;
use crate::api::words::Words;
use crate::{ClientOp, Spec};
use consistory_kernel::{AnyWorld, Opaque, ProcessId, ReplyOf, Time};
use consistory_scene::{Board, ColourScheme, Curve, Explanation, Field, Matrix, Metric, Subject};
use core::ops::Deref;

/// What a protocol answers: its words for that, and the functions of [`Explained`].
pub struct AnyAnswers {
    /// See [`Spec::ID`].
    pub id: &'static str,
    /// See [`Spec::ANSWERS`].
    pub words: &'static [Words],
    /// See [`crate::Picture::ASPECTS`].
    pub aspects: &'static [ColourScheme],
    code: &'static dyn Explained,
}

impl AnyAnswers {
    /// Forgets the types of a protocol.
    pub const fn of<P: Spec>() -> Self {
        Self { id: P::ID, words: P::ANSWERS, aspects: P::ASPECTS, code: &Of::<P>::TABLE }
    }
}

impl Deref for AnyAnswers {
    type Target = dyn Explained;

    fn deref(&self) -> &Self::Target {
        self.code
    }
}

/// What reads the nodes and messages of a protocol in order to explain a run.
pub trait Explained: Sync {
    /// What a node knows, unless it is down.
    fn node_fields(&self, world: &AnyWorld, id: ProcessId) -> Option<Vec<Field>>;
    /// What a message between nodes carries.
    fn message_fields(&self, message: &Opaque) -> Vec<Field>;
    /// See [`ClientOp::reply_text`].
    fn reply_text(&self, reply: &Opaque) -> String;
    /// A reply as transcripts have it.
    fn reply_fact(&self, reply: &Opaque) -> String;
    /// See [`crate::Picture::why`].
    fn why(&self, world: &AnyWorld, subject: Subject) -> Vec<Explanation>;
    /// See [`crate::Picture::matrix`].
    fn matrix(&self, world: &AnyWorld) -> Option<Matrix>;
    /// See [`crate::Picture::board`].
    fn board(&self, world: &AnyWorld) -> Option<Board>;
    /// See [`Spec::FIGURES`].
    fn figures(&self, world: &AnyWorld) -> Vec<Metric>;
    /// See [`crate::Picture::curve`].
    fn curve(&self, world: &AnyWorld, now: Time) -> Option<Curve>;
    /// See [`crate::Picture::thread`].
    fn thread(&self, world: &AnyWorld, id: ProcessId) -> Vec<(ProcessId, Time)>;
    /// The place of a node in the looks of an aspect, unless it is down.
    fn aspect_of(&self, world: &AnyWorld, aspect: usize, id: ProcessId) -> Option<u8>;
}

impl<P: Spec> Explained for Of<P> {
    fn node_fields(&self, world: &AnyWorld, id: ProcessId) -> Option<Vec<Field>> {
        let world = world.typed::<P>();
        Some(P::node_fields(world, id, world.node(id)?))
    }

    fn message_fields(&self, message: &Opaque) -> Vec<Field> {
        P::message_fields(message.get())
    }

    fn reply_text(&self, reply: &Opaque) -> String {
        P::Op::reply_text(reply.get())
    }

    fn reply_fact(&self, reply: &Opaque) -> String {
        format!("{:?}", reply.get::<ReplyOf<P>>())
    }

    fn why(&self, world: &AnyWorld, subject: Subject) -> Vec<Explanation> {
        P::why(world.typed(), subject)
    }

    fn matrix(&self, world: &AnyWorld) -> Option<Matrix> {
        P::matrix(world.typed())
    }

    fn board(&self, world: &AnyWorld) -> Option<Board> {
        P::board(world.typed())
    }

    fn figures(&self, world: &AnyWorld) -> Vec<Metric> {
        crate::api::figures::of::<P>(world.typed())
    }

    fn curve(&self, world: &AnyWorld, now: Time) -> Option<Curve> {
        P::curve(world.typed(), now)
    }

    fn thread(&self, world: &AnyWorld, id: ProcessId) -> Vec<(ProcessId, Time)> {
        P::thread(world.typed(), id)
    }

    fn aspect_of(&self, world: &AnyWorld, aspect: usize, id: ProcessId) -> Option<u8> {
        let world = world.typed::<P>();
        Some(P::aspect_of(world, aspect, world.node(id)?))
    }
}
