//! The message and the note, each with its wording.

use lesson::Tone;
use pieces::{MessageKind, NoteKind, describe, fact, request};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Update(pub u32);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ignores(pub u32);

describe! {
    impl Update as MessageKind {
        Update(number) => request("Update", 4), "Update {number}";
    }
}

describe! {
    impl Ignores as NoteKind {
        Ignores(old) => fact("ignored").flag("ignored", Tone::Good), "It ignores update {old}.";
    }
}
