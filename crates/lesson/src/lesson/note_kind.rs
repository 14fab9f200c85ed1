//! [`NoteKind`]: everything about a note that the lab needs besides its text.

use super::{LegendSymbol, Milestone, Tone};
use sim::OpId;
use std::borrow::Cow;

/// The description of a note. Start with [`fact`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct NoteKind {
    /// The stable id.
    pub fact: &'static str,
    /// The label of the note's flag in the diagram, if it has one.
    pub flag: Option<Cow<'static, str>>,
    /// The tone of that flag.
    pub tone: Tone,
    /// The start or end of a client's operation. Its costs and message delays are counted between
    /// the two.
    pub milestone: Option<Milestone>,
    /// The verbs with which the note's sentence says that a message is sent.
    pub sending_verbs: &'static [&'static str],
    /// The symbols that the legend must explain in a run that has this note.
    pub symbols: &'static [LegendSymbol],
}

/// Describes a note by its stable id, to which exercises, exports and tests refer.
pub fn fact(id: &'static str) -> NoteKind {
    NoteKind {
        fact: id,
        flag: None,
        tone: Tone::Plain,
        milestone: None,
        sending_verbs: &[],
        symbols: &[],
    }
}

impl NoteKind {
    /// Marks the note in the diagram, with a fixed or computed label of a few characters.
    pub fn flag(self, label: impl Into<Cow<'static, str>>, tone: Tone) -> NoteKind {
        NoteKind { flag: Some(label.into()), tone, ..self }
    }

    /// Declares that the note starts the operation `op`.
    pub fn begins(self, op: OpId) -> NoteKind {
        NoteKind { milestone: Some(Milestone::Begins(op)), ..self }
    }

    /// Declares that the note ends the operation `op`, successfully or not.
    pub fn completes(self, op: OpId) -> NoteKind {
        NoteKind { milestone: Some(Milestone::Completes(op)), ..self }
    }

    /// Lists the verbs that say that a message is sent. If a crash prevents that message, "sends"
    /// reads "is about to send".
    pub fn sending(self, verbs: &'static [&'static str]) -> NoteKind {
        NoteKind { sending_verbs: verbs, ..self }
    }

    /// Lists the symbols that the diagram's legend must explain.
    pub fn symbols(self, symbols: &'static [LegendSymbol]) -> NoteKind {
        NoteKind { symbols, ..self }
    }
}
