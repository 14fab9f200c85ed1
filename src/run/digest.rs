//! The short digest that a shared link carries, and what it says when the link is opened.
//!
//! `f24-kD93xQ…` is the number of events, then one character for each of up to 64 checkpoints.
//! Every checkpoint digests all events before it, so the first that differs tells where two runs
//! part: exactly in runs of up to 64 events, and to a small stretch in longer ones. A character
//! misses a difference one time in 64, the next one too one time in 4,096, and so on.
//!
//! It is made of `Facts`. No word that a person reads goes in, so a text can be improved and
//! every shared link still says the same.
//!
//! The first version, `24-kD93xQ…` without a letter, was made of sentences. It still shows that a
//! run is the same, but no longer that it is another one: a sentence may have been improved since.

use super::trace::{Record, RecordKind, Trace};
use crate::link::spelling::{narrow, plain};
use crate::sim::fault::{Fault, MessageFault};
use crate::sim::search::hash;
use crate::sim::time::{NodeId, Time};

const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const CHECKPOINTS: u32 = 64;
const SEAL: usize = 4;
/// The letter before a digest that is made of facts.
const FACTS: char = 'f';

/// What a digest knows of an event.
#[derive(Hash)]
pub(crate) struct Facts<'m> {
    pub(crate) time: Time,
    pub(crate) kind: RecordKind,
    pub(crate) node: Option<NodeId>,
    pub(crate) cause: Option<u32>,
    /// The message that arrived, was lost or was decided about.
    pub(crate) message: Option<u32>,
    /// How many messages were sent.
    pub(crate) sent: u32,
    pub(crate) had_its_effect: bool,
    pub(crate) fault: Option<&'m Fault>,
    pub(crate) fate: Option<MessageFault>,
    /// The states of the nodes that may have changed.
    pub(crate) states: u64,
}

/// What a shared link's digest says of the run it led to.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Reproduced {
    /// The same run. It may go on now where the shared one ended, because stories grow at their
    /// end.
    Yes,
    /// The first difference is between these two events, both included.
    Differs(u32, u32),
    /// Too little of the digest has arrived to compare anything.
    Unreadable,
    /// The digest is from an earlier version: it hashed sentences that have been reworded, or its
    /// run hit a bug that has been fixed. Holds the number of events of the shared run.
    Earlier(u32),
}

/// The last event of each checkpoint of a run of `events`.
fn checkpoints(events: u32) -> impl Iterator<Item = u32> {
    let count = events.min(CHECKPOINTS);
    (1..=count).map(move |k| (u64::from(events) * u64::from(k) / u64::from(count)) as u32 - 1)
}

fn letters(mut chain: u64, count: usize) -> impl Iterator<Item = char> {
    std::iter::repeat_with(move || {
        let letter = LETTERS[(chain & 63) as usize];
        chain >>= 6;
        char::from(letter)
    })
    .take(count)
}

/// The digest of a run, for a link.
pub fn digest(trace: &Trace) -> String {
    let events = trace.last() + 1;
    let mut text = format!("{FACTS}{events}-");
    text.extend(letters(trace.digest(), SEAL));
    for event in checkpoints(events) {
        text.extend(letters(trace.record(event).chain >> 24, 1));
    }
    text
}

/// Compares `trace` with the digest of the run that was shared, as far as that has arrived: the end
/// of a link is what mail and chats cut off, or add a full stop to.
pub fn compare(shared: &str, trace: &Trace) -> Reproduced {
    if shared == digest(trace) {
        return Reproduced::Yes;
    }
    let (before, _) = shared.split_at(shared.find(|c: char| c.is_ascii_digit()).unwrap_or(0));
    let shared = &shared[before.len()..];
    if before.ends_with(|last: char| last.eq_ignore_ascii_case(&FACTS)) {
        let chains: Vec<u64> = trace.records.iter().map(|record| record.chain).collect();
        return match arrived(shared, &chains) {
            Reproduced::Differs(_, last) if trace.corrected.is_some_and(|event| event <= last) => {
                Reproduced::Earlier(events(shared).unwrap_or(0))
            }
            verdict => verdict,
        };
    }
    match arrived(shared, &sentences(trace)) {
        Reproduced::Differs(..) => Reproduced::Earlier(events(shared).unwrap_or(0)),
        same => same,
    }
}

/// Compares what may have suffered on its way.
fn arrived(shared: &str, chains: &[u64]) -> Reproduced {
    // A text processor makes one dash of two; which were two cannot be seen.
    let dashes = |c: char| narrow(c) == '-' && c != '-';
    let as_typed = compared(&plain(shared), chains);
    match as_typed {
        Reproduced::Yes => as_typed,
        _ if !shared.contains(dashes) => as_typed,
        _ => match compared(&plain(&shared.replace(dashes, "--")), chains) {
            Reproduced::Yes => Reproduced::Yes,
            _ => as_typed,
        },
    }
}

/// How many events the shared run had.
fn events(shared: &str) -> Option<u32> {
    let digits = shared.split(|c: char| !c.is_ascii_digit()).next()?;
    digits.parse().ok().filter(|events| (1..=1_000_000).contains(events))
}

/// Compares a digest with that of a run whose events have these `chains`.
fn compared(shared: &str, chains: &[u64]) -> Reproduced {
    let Some((_, marks)) = shared.split_once('-') else {
        return Reproduced::Unreadable;
    };
    let Some(events) = events(shared) else { return Reproduced::Unreadable };
    let last = chains.len() as u32 - 1;
    // Signs that are none of ours came in on the way.
    let marks: Vec<u8> = marks.bytes().filter(|mark| LETTERS.contains(mark)).collect();
    // A link typed or sent in capitals alone has lost the case of its letters.
    let has = |is: fn(&u8) -> bool| marks.iter().any(is);
    let cased = has(u8::is_ascii_lowercase) && has(u8::is_ascii_uppercase);
    let same = |mark: u8, letter: Option<char>| {
        let mark = char::from(mark);
        letter.is_some_and(|own| own == mark || !cased && own.eq_ignore_ascii_case(&mark))
    };
    let (seal, marks) = marks.split_at(marks.len().min(SEAL));
    if seal.len() < SEAL {
        return Reproduced::Unreadable;
    }
    let mut first = 0;
    for (event, mark) in checkpoints(events).zip(marks) {
        if event > last {
            return Reproduced::Differs(first.min(last + 1), last + 1);
        }
        if !same(*mark, letters(chains[event as usize] >> 24, 1).next()) {
            return Reproduced::Differs(first, event);
        }
        first = event + 1;
    }
    let sealed =
        |end: &u64| seal.iter().zip(letters(*end, SEAL)).all(|(mark, own)| same(*mark, Some(own)));
    if chains[..events.min(last + 1) as usize].last().is_some_and(sealed) && events <= last + 1 {
        return Reproduced::Yes;
    }
    Reproduced::Differs(first.min(events), events)
}

/// The digest of everything up to an event; `before` is that of everything before it.
pub(crate) fn after(before: u64, event: &Facts<'_>) -> u64 {
    hash(&(before, event))
}

/// FNV-1a over text, the same everywhere: what the digests of the first version are made of.
pub fn chain(before: u64, text: &str) -> u64 {
    let step = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    let hash = text.bytes().fold(before, step);
    step(hash, b'\n')
}

/// That chain before the first event.
pub const CHAIN_START: u64 = 0xcbf2_9ce4_8422_2325;

/// The chains of the first version, over the sentences of every event.
fn sentences(trace: &Trace) -> Vec<u64> {
    let chained = |before: &mut u64, record: &Record| {
        let mut line = format!("{} {}", record.time.exact(), record.text);
        for note in &record.notes {
            line.push(' ');
            line.push_str(&note.text);
        }
        *before = chain(*before, &line);
        Some(*before)
    };
    trace.records.iter().scan(CHAIN_START, chained).collect()
}
