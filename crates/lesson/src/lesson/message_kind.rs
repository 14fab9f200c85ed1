//! [`MessageKind`]: a message's short name, size and role. The role determines how it is drawn.

use super::Lesson;
use crate::draw::CapsuleContent;
use std::fmt::Display;

/// The role of a message, which determines its marker, line style and color.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MessageRole {
    /// A request, write or proposal: filled circle, solid line.
    Request,
    /// An answer, acknowledgement or vote: hollow diamond, dashed line.
    Answer,
    /// A read or a question: triangle, dotted line.
    Question,
}

/// The description of a message. Start with [`request`], [`question`] or [`answer`].
#[derive(Copy, Clone, Debug)]
#[non_exhaustive]
pub struct MessageKind {
    /// The short name.
    pub name: &'static str,
    /// The role, which determines how the message is drawn.
    pub role: MessageRole,
    /// The size in bytes, without the [header](super::SimOptions::header_bytes).
    pub payload: u64,
    /// Whether it is routine traffic, such as a heartbeat, which is drawn behind other messages.
    pub is_routine: bool,
}

/// Describes a message that changes something, by its short name and the bytes of its payload.
pub const fn request(name: &'static str, payload: u64) -> MessageKind {
    MessageKind { name, role: MessageRole::Request, payload, is_routine: false }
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

/// Returns the size of `message` in bytes, with its header.
pub fn message_bytes<L: Lesson>(message: &L::Message) -> u64 {
    L::message_kind(message).payload + const { L::SIMULATION.header_bytes }
}
