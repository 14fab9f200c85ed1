//! Converts a model checker's counterexample into a link that replays it in the simulator. Tries
//! several timings and seeds until the link's run violates the guarantee.
//!
//! A counterexample is a path: a sequence of moves, such as issuing a command or delivering a
//! message. A path says only in which order things happen. A link must say when they happen, with a
//! list of timed interventions.
//!
//! The table below shows how moves become interventions. Each intervention starts with its time.
//! `A-B.1` is the first message from A to B. A delay at time 0 takes effect when its message is
//! sent. In the link, the interventions are joined by `~`.
//!
//! ```text
//! move in the path                intervention in the link
//! A is asked to write x           1ms.write.A.x
//! A's WRITE arrives at B          0.delay.A-B.1.1ms     (arrives 1 ms after it is sent)
//! C is asked to read              3ms.read.C
//! C's READ arrives at B           0.delay.C-B.1.1ms
//! B's answer, HAS, arrives at C   0.delay.B-C.1.1ms
//! ```
//!
//! Messages that the path does not deliver are held. Here, `0.hold.A-C.1` holds A's WRITE to C.
//!
//! The link spaces the moves a few milliseconds apart, except that a move may have to wait for a
//! timer or an fsync. A timer or fsync can also be due before its turn in the path. The link then
//! postpones that timer or fsync by slowing down the node's clock or disk.
//!
//! Postponing does not always work, because slowing a clock cannot reorder the timers of one node.
//! If postponing fails, timers and fsyncs are allowed to happen early, so the run may deviate from
//! the path.
//!
//! Paths from `TimedChecker` need no postponing. That checker advances time in ticks, so its paths
//! already respect the timers. Moves within one tick are placed microseconds apart, to keep their
//! order.
//!
//! Messages are known only once they are sent, so the link is built one move at a time. To add a
//! delivery, the builder runs the link so far, finds the message, and sets its arrival time. The
//! finished link is returned only if its run violates the checked guarantee.

use crate::link::Link;
use crate::run::recorder::{ProbeEvent, ProbeMessage, UntargetedMessages};
use crate::run::trace::{NodeInfo, RecordKind, Verdict, VerdictStatus};
use sim::fault::{Fault, MessageName};
use sim::protocol::Protocol;
use sim::search::Move;
use sim::sorted::{SortedMap, SortedSet, sort_by_key};
use sim::time::{NodeId, Percent, Span, Time};
use sim::world::Event;

/// A type-erased move, with nodes named by their codes and messages by their labels.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LinkMove {
    /// The next command is issued.
    Command,
    /// A message is delivered: sender, receiver and label.
    Deliver(String, String, String),
    /// A message is dropped: sender, receiver and label.
    Drop(String, String, String),
    /// A message is duplicated. This move adds nothing to the link. The duplicate is created later,
    /// when the path delivers the message again.
    Duplicate,
    /// A node's timer fires, or one of its fsyncs completes. Holds the node's code and the kind of
    /// event.
    Local(String, RecordKind),
    /// A fault's verb, such as `crash`, and the code of the affected node.
    Fault(&'static str, String),
    /// A node's initial clock setting, as node code, offset and rate: `A.0,60%`.
    Clock(String),
    /// The timed checker advances to the next tick, which is at this time.
    Tick(Time),
}

impl LinkMove {
    pub(crate) fn of<P: Protocol>(mv: &Move<P>, code: impl Fn(NodeId) -> String) -> LinkMove {
        match mv {
            Move::Drop(from, to, message) => {
                LinkMove::Drop(code(*from), code(*to), message.to_string())
            }
            Move::Duplicate(..) => LinkMove::Duplicate,
            Move::Tick(time) => LinkMove::Tick(*time),
            Move::Event(event) => match event {
                Event::Deliver { from, to, message } => {
                    LinkMove::Deliver(code(*from), code(*to), message.to_string())
                }
                Event::Timer { node, .. } => LinkMove::Local(code(*node), RecordKind::Timer),
                Event::Fsynced { node, .. } => LinkMove::Local(code(*node), RecordKind::Fsynced),
                Event::Fault(Fault::Crash(node)) => LinkMove::Fault("crash", code(*node)),
                Event::Fault(Fault::Restart(node)) => LinkMove::Fault("restart", code(*node)),
                Event::Fault(Fault::Pause(node)) => LinkMove::Fault("pause", code(*node)),
                Event::Fault(Fault::Resume(node)) => LinkMove::Fault("resume", code(*node)),
                Event::Fault(Fault::Clock(node, offset_us, rate_ppm)) => {
                    let (sign, offset) = (if *offset_us < 0 { "-" } else { "" }, offset_us);
                    let (offset, rate) = (Span(offset.unsigned_abs()), Percent(*rate_ppm));
                    let offset = offset.exact();
                    LinkMove::Clock(format!("{}.{sign}{offset},{rate}", code(*node)))
                }
                Event::Command { .. } => LinkMove::Command,
                Event::Start | Event::Fault(_) => {
                    unreachable!("a start or a fault is never a move")
                }
            },
        }
    }
}

/// The name of a message in a link: `A-B.3`.
type Name = String;

/// A type-erased interface for running the links of one pattern.
pub(crate) trait LinkRunner {
    /// Returns the nodes.
    fn cast(&self) -> &[NodeInfo];
    /// Runs `link` until `keep_going` returns false, and returns the messages sent so far. `rest`
    /// says whether the messages that the link does not mention are held or delivered.
    fn probe(
        &self,
        link: &Link,
        rest: UntargetedMessages,
        keep_going: &mut dyn FnMut(ProbeEvent) -> bool,
    ) -> Vec<ProbeMessage>;
    /// Runs `link` to the end and returns its verdicts.
    fn verdicts(&self, link: &Link) -> Vec<Verdict>;
}

/// A link under construction.
struct LinkBuilder<'d> {
    base: Link,
    runner: &'d dyn LinkRunner,
    /// Interventions with their times. Simultaneous ones keep their order.
    interventions: Vec<(Time, String)>,
    /// The send time and arrival times of each message. A duplicated message arrives twice.
    arrivals: SortedMap<Name, (Time, Vec<Time>)>,
    dropped: SortedSet<Name>,
    /// The disks and clocks that are slowed down to postpone an fsync or a timer, as (node code,
    /// kind of postponed event).
    slowed: SortedSet<(String, RecordKind)>,
    early: EarlyPolicy,
    now: Time,
    /// The times of the previous and the current tick. `None` unless the path is from the timed
    /// checker.
    ticks: Option<(Time, Time)>,
    step_us: u64,
}

/// Returns the intervention that postpones events of `kind`: its verb and two alternative
/// arguments. The first slows the disk or clock down, and the second restores its speed.
fn slowdown(kind: RecordKind) -> (&'static str, [&'static str; 2]) {
    match kind {
        RecordKind::Fsynced => ("disk", ["10s", "normal"]),
        _ => ("clock", ["0,10%", "0,100%"]),
    }
}

/// The policy for fsyncs and timers that would complete earlier in the run than the path says.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum EarlyPolicy {
    /// Postpone them, so that the run follows the path exactly.
    Postpone,
    /// Let them happen. The run may still violate the guarantee.
    Allow,
}

/// Seeds to try, because the seed decides which pending writes survive a crash. The first is the
/// default, which links omit.
const SEEDS: std::ops::RangeInclusive<u32> = 1..=8;

/// Candidate durations of one move, in microseconds. They are tried from the longest down, until
/// one gives a run that violates the guarantee.
const STEPS_US: [u64; 4] = [10_000, 5_000, 2_000, 1_000];
/// Candidate durations of one move in a path from the timed checker, in microseconds.
const TIMED_STEPS_US: [u64; 2] = [100, 10];

/// Builds a link whose run follows `path` and violates `guarantee`. Returns the link, the index of
/// the violating event and a description of the violation, or `None` if no such link is found.
pub(crate) fn build_link(
    runner: &dyn LinkRunner,
    base: &Link,
    commands: &[&str],
    path: &[LinkMove],
    guarantee: &str,
) -> Option<(Link, u32, String)> {
    let is_timed = path.iter().any(|mv| matches!(mv, LinkMove::Tick(_)));
    let steps = if is_timed { &TIMED_STEPS_US[..] } else { &STEPS_US };
    let attempts = |early| {
        SEEDS.flat_map(move |seed| steps.iter().map(move |step_us| (early, seed, *step_us)))
    };
    let postponed = attempts(EarlyPolicy::Postpone).filter(|_| !is_timed);
    postponed.chain(attempts(EarlyPolicy::Allow)).find_map(|(early, seed, step_us)| {
        let mut base = Link { skipped_lines: vec!["all".to_string()], ..base.clone() };
        if seed != *SEEDS.start() {
            base.params.push(("seed".to_string(), seed.to_string()));
        }
        let builder = LinkBuilder {
            base,
            runner,
            interventions: Vec::new(),
            arrivals: SortedMap::new(),
            dropped: SortedSet::new(),
            slowed: SortedSet::new(),
            early,
            now: Time(0),
            ticks: None,
            step_us,
        };
        try_path(builder, commands, path, guarantee)
    })
}

fn try_path(
    mut builder: LinkBuilder<'_>,
    commands: &[&str],
    path: &[LinkMove],
    guarantee: &str,
) -> Option<(Link, u32, String)> {
    let mut commands = commands.iter();
    for mv in path {
        builder.add_move(mv, &mut commands)?;
    }
    for (code, kind) in std::mem::take(&mut builder.slowed) {
        let (verb, [_, restore]) = slowdown(kind);
        builder.interventions.push((builder.now, format!("{verb}.{code}.{restore}")));
    }
    let link = builder.finish();
    let verdicts = builder.runner.verdicts(&link);
    let verdict = verdicts.into_iter().find(|verdict| verdict.name == guarantee)?;
    match verdict.status {
        VerdictStatus::Broken(event, why) => Some((link, event, why)),
        _ => None,
    }
}

impl LinkBuilder<'_> {
    fn add_move<'c>(
        &mut self,
        mv: &LinkMove,
        commands: &mut impl Iterator<Item = &'c &'c str>,
    ) -> Option<()> {
        let next = Time(self.now.0 + self.step_us);
        let local_event = match mv {
            LinkMove::Duplicate => return Some(()),
            LinkMove::Local(code, kind) => {
                if self.slowed.remove(&(code.clone(), *kind)) {
                    let (verb, [_, restore]) = slowdown(*kind);
                    self.interventions.push((next, format!("{verb}.{code}.{restore}")));
                }
                Some((code.as_str(), *kind))
            }
            _ => None,
        };
        let (next, messages) = self.schedule(local_event, next)?;
        match mv {
            LinkMove::Command => self.interventions.push((next, commands.next()?.to_string())),
            LinkMove::Fault(verb, code) => {
                self.interventions.push((next, format!("{verb}.{code}")))
            }
            LinkMove::Clock(setting) => {
                self.interventions.push((Time(0), format!("clock.{setting}")));
                return Some(());
            }
            LinkMove::Tick(time) => {
                self.ticks = Some((self.ticks.map_or(Time(0), |(_, last)| last), *time));
                self.now = self.now.max(*time);
                return Some(());
            }
            LinkMove::Deliver(from, to, label) => {
                let (name, sent) = self.find_pending(&messages, from, to, label)?;
                self.arrivals.entry(name).or_insert((sent, Vec::new())).1.push(next);
            }
            LinkMove::Drop(from, to, label) => {
                let (name, _) = self.find_pending(&messages, from, to, label)?;
                self.dropped.insert(name);
            }
            // In a timed path, a timer or fsync happens when it is due. Previous moves may already
            // have been given later times, so make sure that `now` does not go back.
            LinkMove::Local(..) if self.ticks.is_some() => {
                self.now = self.now.max(next);
                return Some(());
            }
            LinkMove::Duplicate | LinkMove::Local(..) => {}
        }
        self.now = next;
        Some(())
    }

    /// Returns the time of the next move, and the messages sent by then.
    ///
    /// If the move is a timer or an fsync, `local_event` gives its node and kind, and the move
    /// happens when that event does. Any other move happens at `next`. Under
    /// `EarlyPolicy::Postpone`, other timers and fsyncs that would complete earlier are postponed
    /// by slowing down their clocks and disks.
    ///
    /// Returns `None` if `local_event` never happens, or if slowing down is not enough.
    fn schedule(
        &mut self,
        local_event: Option<(&str, RecordKind)>,
        next: Time,
    ) -> Option<(Time, Vec<ProbeMessage>)> {
        // In a timed path, `local_event` happens between the previous tick and the current one. So
        // start searching for it at the previous tick.
        let from = match (local_event, self.ticks) {
            (Some(_), Some((before, _))) => before,
            _ => self.now,
        };
        loop {
            let cast = self.runner.cast();
            let mut move_time = local_event.is_none().then_some(next);
            let mut early = None;
            let mut keep_going = |event: ProbeEvent| {
                if move_time.is_some_and(|move_time| event.time > move_time) {
                    return false;
                }
                let fired = event.local_event.filter(|_| event.time > from);
                match fired.map(|(node, kind)| (cast[node.index()].code.as_str(), kind)) {
                    Some(fired) if local_event == Some(fired) => {
                        move_time = move_time.or(Some(event.time))
                    }
                    fired => early = early.or(fired),
                }
                true
            };
            let messages = self.runner.probe(
                &self.link(&SortedSet::new()),
                UntargetedMessages::Held,
                &mut keep_going,
            );
            let move_time = move_time?;
            let Some((code, kind)) = early.filter(|_| self.early == EarlyPolicy::Postpone) else {
                return Some((move_time, messages));
            };
            if !self.slowed.insert((code.to_string(), kind)) {
                return None;
            }
            let (verb, [slow, _]) = slowdown(kind);
            self.interventions.push((self.now, format!("{verb}.{code}.{slow}")));
        }
    }

    /// Returns the name and send time of a message with this sender, receiver and label. Prefers a
    /// message that has not arrived yet. Otherwise picks one that has arrived once, because that
    /// one can still be duplicated.
    fn find_pending(
        &self,
        messages: &[ProbeMessage],
        from: &str,
        to: &str,
        label: &str,
    ) -> Option<(Name, Time)> {
        let matching = messages.iter().filter(|message| {
            let ends = (self.code(message.name.from), self.code(message.name.to));
            ends == (from, to) && message.label == label && message.sent_at <= self.now
        });
        let names: Vec<(Name, Time)> = matching
            .map(|message| (self.name(message), message.sent_at))
            .filter(|(name, _)| !self.dropped.contains(name))
            .collect();
        let arrival_count =
            |name: &Name| self.arrivals.get(name).map_or(0, |(_, times)| times.len());
        let with_arrivals =
            |count: usize| names.iter().find(|(name, _)| arrival_count(name) == count);
        with_arrivals(0).or_else(|| with_arrivals(1)).cloned()
    }

    fn code(&self, node: NodeId) -> &str {
        &self.runner.cast()[node.index()].code
    }

    fn name(&self, message: &ProbeMessage) -> Name {
        let MessageName { from, to, ordinal } = message.name;
        format!("{}-{}.{ordinal}", self.code(from), self.code(to))
    }

    /// Returns the complete link. Every message sent so far is held, unless the path delivers or
    /// drops it. Later messages are delivered normally, so the run can become quiescent.
    fn finish(&self) -> Link {
        let mut held: SortedSet<Name> = SortedSet::new();
        loop {
            let link = self.link(&held);
            let mut keep_going = |event: ProbeEvent| event.time <= self.now;
            let messages = self.runner.probe(&link, UntargetedMessages::Delivered, &mut keep_going);
            let sent = messages.into_iter().filter(|message| message.sent_at <= self.now);
            let names = sent.map(|message| self.name(&message));
            let known = |name: &Name| {
                held.contains(name)
                    || self.dropped.contains(name)
                    || self.arrivals.contains_key(name)
            };
            let new: Vec<Name> = names.filter(|name| !known(name)).collect();
            if new.is_empty() {
                return link;
            }
            held.extend(new);
        }
    }

    /// Returns the link for the moves so far, with the messages in `held` held.
    fn link(&self, held: &SortedSet<Name>) -> Link {
        let mut texts = Vec::new();
        let holds = held.iter().map(|name| format!("0.hold.{name}"));
        texts.extend(holds.chain(self.dropped.iter().map(|name| format!("0.drop.{name}"))));
        for (name, (sent, times)) in &self.arrivals {
            match times.as_slice() {
                [once] => texts.push(format!("0.delay.{name}.{}", once.since(*sent).exact())),
                // To deliver a message twice, first hold it. Duplicate it at the moment of the
                // first arrival, because a duplicate arrives immediately. Release the original at
                // the moment of the second arrival.
                [first, again] => {
                    texts.push(format!("0.hold.{name}"));
                    texts.push(format!("{}.dup.{name}", first.exact()));
                    texts.push(format!("{}.deliver.{name}", again.exact()));
                }
                _ => unreachable!("a message arrives once or twice"),
            }
        }
        let mut interventions: Vec<&(Time, String)> = self.interventions.iter().collect();
        sort_by_key(&mut interventions, |(time, _)| *time);
        texts.extend(
            interventions.into_iter().map(|(time, text)| format!("{}.{text}", time.exact())),
        );
        Link { interventions: texts, ..self.base.clone() }
    }
}
