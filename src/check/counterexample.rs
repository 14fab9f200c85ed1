//! A path of the checker, which knows no time, as a link that takes it.
//!
//! ```text
//! checker   write.A · WRITE arrives at B · read.C · READ arrives at B · HAS arrives at C
//! link      1ms.write.A.x~0.delay.A-B.1.1ms~3ms.read.C~0.delay.C-B.1.1ms~0.delay.B-C.1.1ms
//!           ~0.hold.A-C.1 …      every move has a moment, and what does not arrive is held
//! ```
//!
//! A move takes some milliseconds, unless it waits for a timer or a disk. A timer that would go off
//! before its turn, or a write that would be durable, is made to wait: until then that node's clock
//! or disk is slow. Where that is in vain (two timers of one node keep the order of its clock) they
//! come when they come, and the run may differ from the path in between. In a path that counts time
//! nothing is made to wait, and a move takes some microseconds, so that what happens within a tick
//! happens in order. What is sent is known only when it runs, so the link is made step by step: run
//! what there is up to this move, look at what was sent, say when it arrives. In the end the run
//! must break the property, or there is no link.

use crate::link::Link;
use crate::run::recorder::{Glimpse, Letter, Rest};
use crate::run::trace::{Actor, RecordKind, Standing, Verdict};
use crate::sim::fault::{Fault, MessageName};
use crate::sim::protocol::Protocol;
use crate::sim::search::Move;
use crate::sim::sorted::{SortedMap, SortedSet, sort_by_key};
use crate::sim::time::{NodeId, Span, Time};
use crate::sim::world::Event;

/// A move of a path, as a link can say it: nodes by their codes, messages by their labels.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Way {
    /// The next command is given.
    Command,
    /// A message with this label arrives.
    Deliver(String, String, String),
    /// A message is lost.
    Drop(String, String, String),
    /// A message is doubled; what arrives says so.
    Duplicate,
    /// A node's timer goes off, or a write of its is durable.
    Own(String, RecordKind),
    /// `crash` or `restart` and of whom.
    Fault(&'static str, String),
    /// A clock is set before anything happens: `A.0,60%`.
    Clock(String),
    /// It is this time.
    Tick(Time),
}

impl Way {
    pub(crate) fn of<P: Protocol>(way: &Move<P>, code: impl Fn(NodeId) -> String) -> Way {
        match way {
            Move::Drop(from, to, message) => Way::Drop(code(*from), code(*to), message.to_string()),
            Move::Duplicate(..) => Way::Duplicate,
            Move::Tick(time) => Way::Tick(*time),
            Move::Event(event) => match event {
                Event::Deliver { from, to, message } => {
                    Way::Deliver(code(*from), code(*to), message.to_string())
                }
                Event::Timer { node, .. } => Way::Own(code(*node), RecordKind::Timer),
                Event::Forced { node, .. } => Way::Own(code(*node), RecordKind::Forced),
                Event::Fault(Fault::Crash(node)) => Way::Fault("crash", code(*node)),
                Event::Fault(Fault::Restart(node)) => Way::Fault("restart", code(*node)),
                Event::Fault(Fault::Pause(node)) => Way::Fault("pause", code(*node)),
                Event::Fault(Fault::Resume(node)) => Way::Fault("resume", code(*node)),
                Event::Fault(Fault::Clock(node, offset_us, rate_ppm)) => {
                    let (sign, offset) = (if *offset_us < 0 { "-" } else { "" }, offset_us);
                    let (offset, rate) = (Span(offset.unsigned_abs()), f64::from(*rate_ppm));
                    let offset = offset.exact();
                    Way::Clock(format!("{}.{sign}{offset},{}%", code(*node), rate / 10_000.0))
                }
                Event::Command { .. } => Way::Command,
                Event::Start | Event::Fault(_) => unreachable!("the checker does not do that"),
            },
        }
    }
}

/// How a message is named in a link: `A-B.3`.
type Name = String;

/// The runs of a pattern, for who does not know its types.
pub(crate) trait Runs {
    /// Who is on stage.
    fn cast(&self) -> &[Actor];
    /// Plays `link` as long as `see` wants more; what was sent until then.
    fn glimpse(&self, link: &Link, rest: Rest, see: &mut dyn FnMut(Glimpse) -> bool)
    -> Vec<Letter>;
    /// How the properties stand at the end of the run.
    fn verdicts(&self, link: &Link) -> Vec<Verdict>;
}

/// A link on its way.
struct Draft<'d> {
    base: Link,
    runs: &'d dyn Runs,
    /// What is done and when; at one time, in order.
    done: Vec<(Time, String)>,
    /// When each message was sent, and when it arrives, the copy included.
    arrivals: SortedMap<Name, (Time, Vec<Time>)>,
    /// Messages that are lost.
    lost: SortedSet<Name>,
    /// Whose disk or clock is slow, so that a write or a timer waits for its turn.
    slow: SortedSet<(String, RecordKind)>,
    early: Early,
    now: Time,
    /// The last tick and this one, in counted time.
    ticks: Option<(Time, Time)>,
    step_us: u64,
}

/// How a node is kept from a write (or else from a timer) before its turn: slow, and as usual.
fn settings(kind: RecordKind) -> (&'static str, [&'static str; 2]) {
    match kind {
        RecordKind::Forced => ("disk", ["10s", "normal"]),
        _ => ("clock", ["0,10%", "0,100%"]),
    }
}

/// What becomes of writes and timers that would come before their turn.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Early {
    /// They wait, and the run takes the very path.
    Waits,
    /// They come, which may not matter.
    Comes,
}

/// What a crash leaves of the writes under way is chance, so some of it is tried. The first seed is
/// the one that links need not say.
const SEEDS: std::ops::RangeInclusive<u32> = 1..=8;

/// How long a move is, in microseconds; the longest with which no timer comes in between.
const STEPS_US: [u64; 4] = [10_000, 5_000, 2_000, 1_000];
/// The same in counted time, where ticks are long.
const TICKING_US: [u64; 2] = [100, 10];

/// The link whose run takes this path and breaks `property`, the event at which, and what is wrong;
/// `None` when there is none.
pub(crate) fn link_of(
    runs: &dyn Runs,
    base: &Link,
    commands: &[&str],
    ways: &[Way],
    property: &str,
) -> Option<(Link, u32, String)> {
    let counts = ways.iter().any(|way| matches!(way, Way::Tick(_)));
    let steps = if counts { &TICKING_US[..] } else { &STEPS_US };
    let all = |early| {
        SEEDS.flat_map(move |seed| steps.iter().map(move |step_us| (early, seed, *step_us)))
    };
    let waiting = all(Early::Waits).filter(|_| !counts);
    waiting.chain(all(Early::Comes)).find_map(|(early, seed, step_us)| {
        let mut base = Link { skips: vec!["all".to_string()], ..base.clone() };
        if seed != *SEEDS.start() {
            base.params.push(("seed".to_string(), seed.to_string()));
        }
        let draft = Draft {
            base,
            runs,
            done: Vec::new(),
            arrivals: SortedMap::new(),
            lost: SortedSet::new(),
            slow: SortedSet::new(),
            early,
            now: Time(0),
            ticks: None,
            step_us,
        };
        drafted(draft, commands, ways, property)
    })
}

fn drafted(
    mut draft: Draft<'_>,
    commands: &[&str],
    ways: &[Way],
    property: &str,
) -> Option<(Link, u32, String)> {
    let mut commands = commands.iter();
    for way in ways {
        draft.take(way, &mut commands)?;
    }
    for (code, kind) in std::mem::take(&mut draft.slow) {
        let (verb, [_, usual]) = settings(kind);
        draft.done.push((draft.now, format!("{verb}.{code}.{usual}")));
    }
    let link = draft.whole();
    let verdicts = draft.runs.verdicts(&link);
    let broken = verdicts.into_iter().find(|verdict| verdict.name == property)?;
    match broken.standing {
        Standing::Broken(event, why) => Some((link, event, why)),
        _ => None,
    }
}

impl Draft<'_> {
    fn take<'c>(
        &mut self,
        way: &Way,
        commands: &mut impl Iterator<Item = &'c &'c str>,
    ) -> Option<()> {
        let next = Time(self.now.0 + self.step_us);
        let own = match way {
            Way::Duplicate => return Some(()),
            Way::Own(code, kind) => {
                if self.slow.remove(&(code.clone(), *kind)) {
                    let (verb, [_, usual]) = settings(*kind);
                    self.done.push((next, format!("{verb}.{code}.{usual}")));
                }
                Some((code.as_str(), *kind))
            }
            _ => None,
        };
        let (next, letters) = self.in_turn(own, next)?;
        match way {
            Way::Command => self.done.push((next, commands.next()?.to_string())),
            Way::Fault(verb, code) => self.done.push((next, format!("{verb}.{code}"))),
            Way::Clock(setting) => {
                self.done.push((Time(0), format!("clock.{setting}")));
                return Some(());
            }
            Way::Tick(time) => {
                self.ticks = Some((self.ticks.map_or(Time(0), |(_, last)| last), *time));
                self.now = self.now.max(*time);
                return Some(());
            }
            Way::Deliver(from, to, label) => {
                let (name, sent) = self.open(&letters, from, to, label)?;
                self.arrivals.entry(name).or_insert((sent, Vec::new())).1.push(next);
            }
            Way::Drop(from, to, label) => {
                let (name, _) = self.open(&letters, from, to, label)?;
                self.lost.insert(name);
            }
            // In counted time it goes off by itself, perhaps before what the path puts before it.
            Way::Own(..) if self.ticks.is_some() => {
                self.now = self.now.max(next);
                return Some(());
            }
            Way::Duplicate | Way::Own(..) => {}
        }
        self.now = next;
        Some(())
    }

    /// When the move comes that is a timer or a write of `own`, or else comes at `next`; and what
    /// was sent until then. Other writes and timers that would come earlier wait: their disks and
    /// clocks become slow now.
    fn in_turn(
        &mut self,
        own: Option<(&str, RecordKind)>,
        next: Time,
    ) -> Option<(Time, Vec<Letter>)> {
        // In counted time it is between the last tick and this one.
        let from = match (own, self.ticks) {
            (Some(_), Some((before, _))) => before,
            _ => self.now,
        };
        loop {
            let cast = self.runs.cast();
            let mut turn = own.is_none().then_some(next);
            let mut early = None;
            let mut see = |seen: Glimpse| {
                if turn.is_some_and(|turn| seen.time > turn) {
                    return false;
                }
                let moved = seen.own.filter(|_| seen.time > from);
                match moved.map(|(node, kind)| (cast[node.index()].code.as_str(), kind)) {
                    Some(moved) if own == Some(moved) => turn = turn.or(Some(seen.time)),
                    moved => early = early.or(moved),
                }
                true
            };
            let letters = self.runs.glimpse(&self.link(&SortedSet::new()), Rest::Held, &mut see);
            let turn = turn?;
            let Some((code, kind)) = early.filter(|_| self.early == Early::Waits) else {
                return Some((turn, letters));
            };
            if !self.slow.insert((code.to_string(), kind)) {
                return None;
            }
            let (verb, [slow, _]) = settings(kind);
            self.done.push((self.now, format!("{verb}.{code}.{slow}")));
        }
    }

    /// Of `letters` one with this label that may still arrive, or whose copy may; and when it was
    /// sent.
    fn open(&self, letters: &[Letter], from: &str, to: &str, label: &str) -> Option<(Name, Time)> {
        let fits = letters.iter().filter(|letter| {
            let ends = (self.code(letter.name.from), self.code(letter.name.to));
            ends == (from, to) && letter.label == label && letter.sent <= self.now
        });
        let names: Vec<(Name, Time)> = fits
            .map(|letter| (self.name(letter), letter.sent))
            .filter(|(name, _)| !self.lost.contains(name))
            .collect();
        let times = |name: &Name| self.arrivals.get(name).map_or(0, |(_, times)| times.len());
        let with = |count: usize| names.iter().find(|(name, _)| times(name) == count);
        with(0).or_else(|| with(1)).cloned()
    }

    fn code(&self, node: NodeId) -> &str {
        &self.runs.cast()[node.index()].code
    }

    fn name(&self, letter: &Letter) -> Name {
        let MessageName { from, to, ordinal } = letter.name;
        format!("{}-{}.{ordinal}", self.code(from), self.code(to))
    }

    /// The link with every move in it. Messages that were sent by now and that nobody spoke of are
    /// held. What is sent after the last move is nobody's business: a story may fall quiet.
    fn whole(&self) -> Link {
        let mut held: SortedSet<Name> = SortedSet::new();
        loop {
            let link = self.link(&held);
            let mut see = |seen: Glimpse| seen.time <= self.now;
            let letters = self.runs.glimpse(&link, Rest::Free, &mut see);
            let sent = letters.into_iter().filter(|letter| letter.sent <= self.now);
            let names = sent.map(|letter| self.name(&letter));
            let known = |name: &Name| {
                held.contains(name) || self.lost.contains(name) || self.arrivals.contains_key(name)
            };
            let new: Vec<Name> = names.filter(|name| !known(name)).collect();
            if new.is_empty() {
                return link;
            }
            held.extend(new);
        }
    }

    /// What there is so far as a link, in which these messages are held.
    fn link(&self, held: &SortedSet<Name>) -> Link {
        let mut acts = Vec::new();
        let all = held.iter().map(|name| format!("0.hold.{name}"));
        acts.extend(all.chain(self.lost.iter().map(|name| format!("0.drop.{name}"))));
        for (name, (sent, times)) in &self.arrivals {
            match times.as_slice() {
                [once] => acts.push(format!("0.delay.{name}.{}", once.since(*sent).exact())),
                // A copy of what is held arrives at once.
                [first, again] => {
                    acts.push(format!("0.hold.{name}"));
                    acts.push(format!("{}.dup.{name}", first.exact()));
                    acts.push(format!("{}.deliver.{name}", again.exact()));
                }
                _ => unreachable!("a message arrives once or twice"),
            }
        }
        let mut done: Vec<&(Time, String)> = self.done.iter().collect();
        sort_by_key(&mut done, |(time, _)| *time);
        acts.extend(done.into_iter().map(|(time, act)| format!("{}.{act}", time.exact())));
        Link { acts, ..self.base.clone() }
    }
}
