//! Selectors, such as `gets=ACK at=C !fact=confirmed`: the one language in which subtitles, stops,
//! cause templates and the guide name an event. `docs/changing-a-pattern.md` describes it.
//!
//! This file parses a selector, and `evidence.rs` matches it against a run. The parser accepts any
//! value, because `tests/selectors/` checks those of each table against its pattern's names.

mod evidence;

pub use evidence::{Evidence, Finding, Match};

use crate::Algorithm;
use crate::run::fault_kinds::FaultKind;
use crate::run::trace::RecordKind;
use sim::lines::Lines;

/// The word with which a condition begins.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the manual's table explains each key")]
pub enum Key {
    Kind,
    Fault,
    Crashes,
    Void,
    Fact,
    Has,
    Sends,
    Gets,
    Loses,
    Meets,
    At,
    From,
    To,
    With,
    Line,
    Reaches,
    Off,
    Breaks,
    Part,
    Start,
    End,
    // The keys of a `Finding` about one event.
    Failure,
    Differs,
    My,
    Given,
    // The keys of a `Finding` about the whole run.
    Set,
    Unpromised,
    Unsent,
    Over,
    Under,
    Unintended,
}

impl Key {
    /// Whether a condition with this key has the same result at every event.
    fn is_about_run(self) -> bool {
        use Key::{Off, Over, Set, Under, Unintended, Unpromised, Unsent};
        matches!(self, Off | Set | Unpromised | Unsent | Over | Under | Unintended)
    }
}

/// Each key with its word.
pub const KEYS: [(&str, Key); 31] = [
    ("kind", Key::Kind),
    ("fault", Key::Fault),
    ("crashes", Key::Crashes),
    ("void", Key::Void),
    ("fact", Key::Fact),
    ("has", Key::Has),
    ("sends", Key::Sends),
    ("gets", Key::Gets),
    ("loses", Key::Loses),
    ("meets", Key::Meets),
    ("at", Key::At),
    ("from", Key::From),
    ("to", Key::To),
    ("with", Key::With),
    ("line", Key::Line),
    ("reaches", Key::Reaches),
    ("off", Key::Off),
    ("breaks", Key::Breaks),
    ("part", Key::Part),
    ("start", Key::Start),
    ("end", Key::End),
    ("failure", Key::Failure),
    ("differs", Key::Differs),
    ("my", Key::My),
    ("given", Key::Given),
    ("set", Key::Set),
    ("unpromised", Key::Unpromised),
    ("unsent", Key::Unsent),
    ("over", Key::Over),
    ("under", Key::Under),
    ("unintended", Key::Unintended),
];

/// The values of `kind=`, which are the names in JSON.
pub const KINDS: [(&str, RecordKind); 7] = [
    ("deliver", RecordKind::Deliver),
    ("lost", RecordKind::Lost),
    ("timer", RecordKind::Timer),
    ("forced", RecordKind::Fsynced),
    ("command", RecordKind::Command),
    ("fault", RecordKind::Fault),
    ("fate", RecordKind::MessageFault),
];

/// The values of `fault=`.
pub const FAULTS: [(&str, FaultKind); 11] = [
    ("crash", FaultKind::Crash),
    ("restart", FaultKind::Restart),
    ("pause", FaultKind::Pause),
    ("resume", FaultKind::Resume),
    ("split", FaultKind::Partition),
    ("cut", FaultKind::CutConnections),
    ("repair", FaultKind::Repair),
    ("clock", FaultKind::Clock),
    ("disk", FaultKind::Disk),
    ("drop", FaultKind::Loss),
    ("delay", FaultKind::Delay),
];

/// Conditions that must all hold at one event.
#[derive(Clone, Debug)]
pub struct Selector<'t> {
    /// The conditions, in the order in which they are tested.
    pub conditions: Vec<Condition<'t>>,
}

/// One word of a selector: `key`, `key=value` or `key=one/other`, negated by a leading `!`.
#[derive(Clone, Debug)]
pub struct Condition<'t> {
    /// The word without its `!`.
    pub source: &'t str,
    /// The kind of test.
    pub key: Key,
    /// The alternatives. Without one, any value counts.
    pub values: Vec<&'t str>,
    /// Whether the condition holds only if its test fails.
    pub is_negated: bool,
    /// The lines of the pseudocode that the values name.
    lines: Lines,
}

impl<'t> Selector<'t> {
    /// Parses `words` for a run of `algorithm`. The error is the first word with an unknown key.
    pub fn parse(
        words: impl IntoIterator<Item = &'t str>,
        algorithm: &Algorithm,
    ) -> Result<Selector<'t>, &'t str> {
        let conditions = words.into_iter().map(|it| Condition::parse(it, algorithm).ok_or(it));
        Ok(Selector { conditions: conditions.collect::<Result<_, _>>()? })
    }

    /// Whether the selector has a condition with `key` that is not negated.
    pub fn requires(&self, key: Key) -> bool {
        self.conditions.iter().any(|it| it.key == key && !it.is_negated)
    }
}

impl<'t> Condition<'t> {
    fn parse(word: &'t str, algorithm: &Algorithm) -> Option<Condition<'t>> {
        let source = word.strip_prefix('!').unwrap_or(word);
        let (name, values) = source.split_once('=').unwrap_or((source, ""));
        let key = KEYS.iter().find(|it| it.0 == name)?.1;
        let values: Vec<&str> = values.split_terminator('/').collect();
        let mut lines = Lines::NONE;
        if matches!(key, Key::Line | Key::Reaches | Key::Off) {
            let named = values.iter().filter_map(|id| algorithm.line(id));
            lines = named.fold(lines, |all, line| all.with(line.bit));
        }
        Some(Condition { source, key, values, is_negated: source != word, lines })
    }
}
