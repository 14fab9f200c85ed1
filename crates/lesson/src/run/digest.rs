//! A run's digest: the short checksum after `run=` in a shared link. It shows whether the link
//! reproduces the same run, gives a different one, or comes from an earlier version. The comparison
//! tolerates damage from mail or chat software.
//!
//! A digest such as `f24-kD93xQ…` starts with the version prefix `f` and the number of events (24).
//! A four-character hash of the whole run (`kD93`) follows, and then one character for each
//! checkpoint. The checkpoints are up to 64 evenly spaced events of the run.
//!
//! A checkpoint's character is a hash of all events up to that checkpoint. The first character that
//! differs therefore shows where two runs diverge. In a run of up to 64 events, this locates the
//! exact event. In a longer run, it locates a short range of events.
//!
//! A character can match by chance, so one checkpoint misses a difference with probability 1/64.
//! Two checkpoints in a row miss it with probability 1/4,096, and so on.
//!
//! The digest hashes only the `EventFacts` of each event, such as its time, kind and node. It never
//! hashes displayed text, so rewording does not invalidate shared links.
//!
//! A bug fix can change a run. A mismatch is attributed to the fix only if it begins at a corrected
//! step. A link to a run with such a step gets the prefix `gf` or `hf` (`ef` in 0.7.0), which shows
//! that it was made after the fix. A mismatch of a marked link is attributed only to the fixes of
//! later releases. Each release that corrects runs needs a `Release` with a new letter.
//!
//! Digests in the older, first format have no prefix (`24-kD93xQ…`). That format hashes the
//! captions of the events. If such a digest matches, the run is the same. A mismatch proves
//! nothing, because a caption may have been reworded.

use super::trace::{Record, RecordKind, Trace};
use crate::link::spelling::{normalize_text, to_halfwidth};
use sim::fault::{Fault, MessageFault};
use sim::fingerprint::{Fingerprint, fingerprint, fingerprints};
use sim::search::FastHasher;
use sim::time::{NodeId, Time};

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const CHECKPOINTS: u32 = 64;
const RUN_HASH_LEN: usize = 4;
/// The prefix of a digest in the current format, which hashes `EventFacts`.
const VERSION_PREFIX: char = 'f';
/// Number of checkpoints after a corrected step that may still match by chance.
const CHANCE_MATCHES: u32 = 2;

/// A release that has corrected runs.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Release {
    /// 0.7.0, or an earlier one.
    V0_7,
    /// 0.8.0.
    V0_8,
    /// 0.9.0.
    V0_9,
}

impl Release {
    /// Returns the release that puts `mark` before `VERSION_PREFIX`.
    fn of_mark(mark: &str) -> Option<Release> {
        match mark.chars().next_back()? {
            'e' => Some(Release::V0_7),
            'g' => Some(Release::V0_8),
            'h' => Some(Release::V0_9),
            _ => None,
        }
    }

    /// Returns the mark of a link to a run whose latest correction is of this release.
    fn mark(self) -> char {
        match self {
            Release::V0_7 | Release::V0_8 => 'g',
            Release::V0_9 => 'h',
        }
    }
}

/// The places where earlier releases produced a different run from the same link.
#[derive(Clone, Debug, Default)]
pub(crate) struct Corrections {
    /// The events that are [corrected](crate::Lesson::correction), each with its release.
    pub(crate) events: Vec<(u32, Release)>,
    /// Number of events after which earlier releases cut the run short, if they did.
    pub(crate) earlier_length: Option<u32>,
}

/// The facts of an event that the digest hashes.
pub(crate) struct EventFacts<'m> {
    pub(crate) time: Time,
    pub(crate) kind: RecordKind,
    pub(crate) node: Option<NodeId>,
    pub(crate) cause: Option<u32>,
    /// The message that was delivered, lost, or targeted by a message fault.
    pub(crate) message: Option<u32>,
    /// Number of messages sent.
    pub(crate) sent: u32,
    pub(crate) took_effect: bool,
    pub(crate) fault: Option<&'m Fault>,
    pub(crate) message_fault: Option<MessageFault>,
    /// A hash of the states of the nodes that the event may have changed.
    pub(crate) states: u64,
}

impl Fingerprint for EventFacts<'_> {
    fn feed(&self, hasher: &mut FastHasher) {
        (self.time, self.kind, self.node, self.cause).feed(hasher);
        (self.message, self.sent, self.took_effect).feed(hasher);
        (self.fault, self.message_fault, self.states).feed(hasher);
    }
}

fingerprints! {
    enum RecordKind { Start, Deliver, Lost, Timer, Fsynced, Command, Fault, MessageFault }
}

/// The result of comparing a shared link's digest with the run that the link produced.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum DigestMatch {
    /// The run is the same. It may continue past the end of the shared run, because a later release
    /// may add events to the end of a story.
    Same,
    /// The first difference lies between these two events, inclusive.
    DiffersBetween(u32, u32),
    /// The digest is too short or too damaged to compare.
    Unreadable,
    /// The digest does not match, but it comes from an earlier release. Either it hashes captions,
    /// which may have been reworded, or the shared run hit a bug that has since been fixed, such as
    /// ending too early. Holds the number of events of the shared run.
    FromEarlierRelease(u32),
}

/// Returns the event index of each checkpoint in a run with the given number of events. The
/// checkpoints are evenly spaced, and the last one is the last event.
fn checkpoints(events: u32) -> impl Iterator<Item = u32> {
    let count = events.min(CHECKPOINTS);
    (1..=count).map(move |k| (u64::from(events) * u64::from(k) / u64::from(count)) as u32 - 1)
}

fn encode_hash(mut chain: u64, count: usize) -> impl Iterator<Item = char> {
    std::iter::repeat_with(move || {
        let letter = ALPHABET[(chain & 63) as usize];
        chain >>= 6;
        char::from(letter)
    })
    .take(count)
}

/// Returns the digest of `trace`.
pub fn digest(trace: &Trace) -> String {
    let events = trace.last() + 1;
    let mut text = format!("{VERSION_PREFIX}{events}-");
    text.extend(encode_hash(trace.digest(), RUN_HASH_LEN));
    for event in checkpoints(events) {
        text.extend(encode_hash(trace.record(event).running_digest >> 24, 1));
    }
    text
}

/// Returns the value of `run=` for a link to `trace`: its digest, marked if an earlier release
/// could have produced another one.
pub fn for_link(trace: &Trace) -> String {
    let latest = trace.corrections.events.iter().map(|(_, release)| *release).max();
    latest.map(Release::mark).into_iter().chain(digest(trace).chars()).collect()
}

/// Compares `trace` with the digest `shared`. The digest may be damaged, because mail and chat
/// software truncates links or appends a period.
pub fn compare(shared: &str, trace: &Trace) -> DigestMatch {
    if shared == digest(trace) {
        return DigestMatch::Same;
    }
    let (prefix, _) = shared.split_at(shared.find(|c: char| c.is_ascii_digit()).unwrap_or(0));
    let shared = &shared[prefix.len()..];
    if let Some(mark) = prefix.to_ascii_lowercase().strip_suffix(VERSION_PREFIX) {
        let chains: Vec<u64> = trace.records.iter().map(|record| record.running_digest).collect();
        let verdict = compare_mangled(shared, &chains);
        let earlier = event_count(shared).filter(|events| {
            !is_altered(shared, verdict, &chains)
                && trace.corrections.explain(verdict, *events, Release::of_mark(mark))
        });
        return earlier.map_or(verdict, DigestMatch::FromEarlierRelease);
    }
    match compare_mangled(shared, &legacy_chains(trace)) {
        DigestMatch::DiffersBetween(..) => {
            DigestMatch::FromEarlierRelease(event_count(shared).unwrap_or(0))
        }
        same => same,
    }
}

impl Corrections {
    /// Whether an earlier release can have produced a run of `events` events that compares with
    /// this one as `verdict`. `made_by` is the release that marked its digest, if any did.
    fn explain(&self, verdict: DigestMatch, events: u32, made_by: Option<Release>) -> bool {
        match verdict {
            DigestMatch::Same => made_by.is_none() && self.earlier_length == Some(events),
            DigestMatch::DiffersBetween(first, last) => {
                let first = first.saturating_sub(CHANCE_MATCHES * events.div_ceil(CHECKPOINTS));
                let mut later = self.events.iter().filter(|(_, release)| Some(*release) > made_by);
                later.any(|(event, _)| (first..=last).contains(event))
            }
            DigestMatch::Unreadable | DigestMatch::FromEarlierRelease(_) => false,
        }
    }
}

/// Whether a checkpoint differs although the hash of the whole run matches. No release produces
/// such a digest, because running hashes that have diverged do not meet again.
fn is_altered(shared: &str, verdict: DigestMatch, chains: &[u64]) -> bool {
    let without_checkpoints = shared.find('-').and_then(|dash| shared.get(..=dash + RUN_HASH_LEN));
    verdict != DigestMatch::Same
        && without_checkpoints.is_some_and(|it| compare_hashes(it, chains) == DigestMatch::Same)
}

/// Like `compare_hashes`, for a digest whose characters may have been altered on the way, for
/// example by a word processor.
fn compare_mangled(shared: &str, chains: &[u64]) -> DigestMatch {
    // Word processors turn `--` into one long dash. So if the digest does not match as it is, try
    // again with `--` in place of each such dash.
    let is_long_dash = |c: char| to_halfwidth(c) == '-' && c != '-';
    let as_typed = compare_hashes(&normalize_text(shared), chains);
    match as_typed {
        DigestMatch::Same => as_typed,
        _ if !shared.contains(is_long_dash) => as_typed,
        _ => match compare_hashes(&normalize_text(&shared.replace(is_long_dash, "--")), chains) {
            DigestMatch::Same => DigestMatch::Same,
            _ => as_typed,
        },
    }
}

/// Returns the number of events in the shared run.
fn event_count(shared: &str) -> Option<u32> {
    let digits = shared.split(|c: char| !c.is_ascii_digit()).next()?;
    digits.parse().ok().filter(|events| (1..=1_000_000).contains(events))
}

/// Compares the digest `shared` with a run whose events have the running hashes `chains`.
fn compare_hashes(shared: &str, chains: &[u64]) -> DigestMatch {
    let Some((_, marks)) = shared.split_once('-') else {
        return DigestMatch::Unreadable;
    };
    let Some(events) = event_count(shared) else { return DigestMatch::Unreadable };
    let last = chains.len() as u32 - 1;
    // Drop characters outside the alphabet, which were inserted in transit.
    let marks: Vec<u8> = marks.bytes().filter(|mark| ALPHABET.contains(mark)).collect();
    // Ignore case unless the digest has both uppercase and lowercase letters. It may have been
    // retyped or converted to capitals.
    let has = |predicate: fn(&u8) -> bool| marks.iter().any(predicate);
    let is_mixed_case = has(u8::is_ascii_lowercase) && has(u8::is_ascii_uppercase);
    let same = |mark: u8, letter: Option<char>| {
        let mark = char::from(mark);
        letter.is_some_and(|own| own == mark || !is_mixed_case && own.eq_ignore_ascii_case(&mark))
    };
    let (run_hash, marks) = marks.split_at(marks.len().min(RUN_HASH_LEN));
    if run_hash.len() < RUN_HASH_LEN {
        return DigestMatch::Unreadable;
    }
    let mut first = 0;
    for (event, mark) in checkpoints(events).zip(marks) {
        if event > last {
            return DigestMatch::DiffersBetween(first.min(last + 1), last + 1);
        }
        if !same(*mark, encode_hash(chains[event as usize] >> 24, 1).next()) {
            return DigestMatch::DiffersBetween(first, event);
        }
        first = event + 1;
    }
    let matches_run_hash = |end: &u64| {
        run_hash
            .iter()
            .zip(encode_hash(*end, RUN_HASH_LEN))
            .all(|(mark, own)| same(*mark, Some(own)))
    };
    if chains[..events.min(last + 1) as usize].last().is_some_and(matches_run_hash)
        && events <= last + 1
    {
        return DigestMatch::Same;
    }
    DigestMatch::DiffersBetween(first.min(events), events)
}

/// Extends the running hash `before` with `event`.
pub(crate) fn extend_chain(before: u64, event: &EventFacts<'_>) -> u64 {
    fingerprint(&(before, event))
}

/// Extends the running hash `before` with `text`, using FNV-1a, which gives the same result on all
/// platforms. Digests in the first format use this hash.
pub fn extend_hash(before: u64, text: &str) -> u64 {
    let step = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    let hash = text.bytes().fold(before, step);
    step(hash, b'\n')
}

/// The initial value of the running hash that `extend_hash` extends: the FNV-1a offset basis.
pub const HASH_START: u64 = 0xcbf2_9ce4_8422_2325;

/// Returns the running hash after each event as the first digest format computes it: from the
/// event's time, caption and note texts.
fn legacy_chains(trace: &Trace) -> Vec<u64> {
    let chained = |before: &mut u64, record: &Record| {
        let mut line = format!("{} {}", record.time.exact(), record.text);
        for note in &record.notes {
            line.push(' ');
            line.push_str(&note.text);
        }
        *before = extend_hash(*before, &line);
        Some(*before)
    };
    trace.records.iter().scan(HASH_START, chained).collect()
}
