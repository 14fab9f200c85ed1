//! The `describe!` macro, which declares each note or message in one line, and the two kinds of
//! description.

use lesson::draw::CapsuleContent;
use lesson::{MessageRole, Milestone, Tone};
use sim::OpId;
use std::fmt::Display;

/// The nominal size of a message without its payload.
const HEADER_BYTES: u64 = 24;

/// Describes every variant of an enum of notes or messages. Implements `Display`, and adds the
/// method `describe`, which returns a [`NoteKind`] or a [`MessageKind`].
///
/// A line has a pattern, the description, and the arguments of `format!`. The patterns match
/// `*self`, so a field that is not `Copy` needs `ref`.
///
/// ```text
/// describe! {
///     impl Note as NoteKind {
///         Note::Starts(op) => fact("starts").begins(op), "It starts read {}.", op.number;
///         Note::Expires => fact("expired").flag("expired", Tone::Warn), "The copy expires.";
///     }
/// }
/// ```
#[macro_export]
macro_rules! describe {
    (impl $type:ty as $kind:ty {
        $($pattern:pat => $description:expr, $text:literal $(, $argument:expr)*;)+
    }) => {
        impl $type {
            /// Returns everything about this value that the lab needs besides its text.
            #[allow(unused_variables, reason = "some fields appear only in the text")]
            pub(crate) fn describe(&self) -> $kind {
                match *self {
                    $($pattern => $description,)+
                }
            }
        }

        impl ::std::fmt::Display for $type {
            #[allow(unused_variables, reason = "some fields appear only in the description")]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                match *self {
                    $($pattern => write!(f, $text $(, $argument)*),)+
                }
            }
        }
    };
}

/// The description of a note. Start with [`fact`].
#[derive(Copy, Clone, Debug)]
#[non_exhaustive]
pub struct NoteKind {
    /// The stable id.
    pub fact: &'static str,
    /// The label of the note's flag in the diagram, if it has one.
    pub flag: Option<&'static str>,
    /// The tone of that flag.
    pub tone: Tone,
    /// The start or end of a client's operation.
    pub milestone: Option<Milestone>,
    /// The verbs with which the note's sentence says that a message is sent.
    pub sending_verbs: &'static [&'static str],
}

/// Describes a note by its stable id, to which exercises, exports and tests refer.
pub const fn fact(id: &'static str) -> NoteKind {
    NoteKind { fact: id, flag: None, tone: Tone::Plain, milestone: None, sending_verbs: &[] }
}

impl NoteKind {
    /// Marks the note in the diagram, with a label of a few characters.
    pub const fn flag(self, label: &'static str, tone: Tone) -> NoteKind {
        NoteKind { flag: Some(label), tone, ..self }
    }

    /// Declares that the note starts the operation `op`.
    pub const fn begins(self, op: OpId) -> NoteKind {
        NoteKind { milestone: Some(Milestone::Begins(op)), ..self }
    }

    /// Declares that the note ends the operation `op`, successfully or not.
    pub const fn completes(self, op: OpId) -> NoteKind {
        NoteKind { milestone: Some(Milestone::Completes(op)), ..self }
    }

    /// Lists the verbs that say that a message is sent. If a crash prevents that message, "sends"
    /// reads "is about to send".
    pub const fn sending(self, verbs: &'static [&'static str]) -> NoteKind {
        NoteKind { sending_verbs: verbs, ..self }
    }
}

/// The description of a message. Start with [`request`], [`question`] or [`answer`].
#[derive(Copy, Clone, Debug)]
#[non_exhaustive]
pub struct MessageKind {
    /// The short name.
    pub name: &'static str,
    /// The role, which determines how the message is drawn.
    pub role: MessageRole,
    /// The size, including a header of 24 bytes.
    pub bytes: u64,
    /// Whether it is routine traffic, such as a heartbeat.
    pub is_routine: bool,
}

/// Describes a message that changes something, by its short name and the bytes of its payload.
pub const fn request(name: &'static str, payload: u64) -> MessageKind {
    let bytes = HEADER_BYTES + payload;
    MessageKind { name, role: MessageRole::Request, bytes, is_routine: false }
}

/// Like [`request`], for a message that only reads.
pub const fn question(name: &'static str, payload: u64) -> MessageKind {
    MessageKind { role: MessageRole::Question, ..request(name, payload) }
}

/// Like [`request`], for a reply.
pub const fn answer(name: &'static str, payload: u64) -> MessageKind {
    MessageKind { role: MessageRole::Answer, ..request(name, payload) }
}

impl MessageKind {
    /// Marks the message as routine traffic.
    pub const fn routine(self) -> MessageKind {
        MessageKind { is_routine: true, ..self }
    }

    /// Returns the message's capsule in a scene. It shows `label` where that fits, and otherwise
    /// the short name. Routine traffic is a dot.
    pub fn capsule(self, label: impl Display) -> CapsuleContent {
        if self.is_routine {
            return CapsuleContent::default();
        }
        CapsuleContent::new(label.to_string(), self.name)
    }
}
