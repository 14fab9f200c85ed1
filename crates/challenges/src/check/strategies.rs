//! The strategies of version 2 of the test. They see only messages, and whether a step changed a
//! state. They compare types of message with each other and know none by name, so they work for any
//! design. Times are in milliseconds, and chances in percent.

use super::hunt::{HOP_MS, Hunt, Move};
use super::workloads::{CHANGE, READ};
use crate::challenge::Kind;
use crate::protocol::ChallengeProtocol;
use lesson::live::AnyIntervention;
use sim::fingerprint::{Fingerprint, fingerprint};
use sim::{Envelope, MessageName, NodeId, SortedMap};

/// The time by which the longest outage ends.
const LONGEST_SIEGE: u64 = 20_000;
/// The longest delay of a message that is meant to outlast a leader.
const LONGEST_DELAY: u64 = 2_000;

/// A value that is drawn once for each key, such as a type of message.
#[derive(Default)]
struct PerKey(SortedMap<u64, u64>);

impl PerKey {
    fn one_of(&mut self, hunt: &mut Hunt, key: &impl Fingerprint, all: &[u64]) -> u64 {
        *self.0.entry(fingerprint(key)).or_insert_with(|| hunt.one_of(all))
    }
}

/// The requests of version 1.
pub(super) fn workload(hunt: &mut Hunt) {
    hunt.pending.extend(&hunt.usual);
    let changes = hunt.usual.iter().filter(|it| it.kind == CHANGE).count();
    hunt.left[CHANGE] = hunt.left[CHANGE].saturating_sub(changes as u64);
}

/// The faults of nodes of version 1.
pub(super) fn outages(hunt: &mut Hunt) {
    hunt.nemesis.plan_death();
    hunt.nemesis.plan_outages();
}

/// The faults of messages of version 1.
pub(super) fn noise(hunt: &mut Hunt) {
    hunt.on_step(|hunt, seen| hunt.nemesis.react(seen.runner, seen.step));
}

/// A few requests at any time.
pub(super) fn trickle(hunt: &mut Hunt) {
    for _ in 0..hunt.between(2, 6) {
        let ms = hunt.between(1, hunt.end());
        hunt.ask_anything(ms);
    }
}

/// Most answers cause another request.
pub(super) fn follow_ups(hunt: &mut Hunt) {
    let (stay, gap) = (hunt.one_of(&[10, 50, 90]), hunt.one_of(&[5, 50, 200]));
    hunt.on_step(move |hunt, seen| {
        if seen.has_answered && hunt.chance(90) {
            let server = if hunt.chance(stay) { seen.node } else { hunt.other(seen.node) };
            let (wait, kind) = (hunt.between(1, gap), hunt.one_of(&[CHANGE, READ]));
            hunt.ask(hunt.now() + HOP_MS + wait, kind, server);
        }
    });
}

/// Three rounds of competing changes. Only reads follow, so that no later change hides the damage.
pub(super) fn duels(hunt: &mut Hunt) {
    let length = hunt.end().div_ceil(3);
    for start in [0, length, 2 * length] {
        let width = hunt.one_of(&[1, 30, 100]);
        for _ in 0..hunt.between(1, 3) {
            let (wait, server) = (hunt.between(1, width), hunt.any_server());
            hunt.ask(start + wait, CHANGE, server);
        }
        let (wait, server) = (hunt.between(20, 100), hunt.any_server());
        hunt.ask(start + wait, READ, server);
    }
    let mut reads = [0; 3];
    hunt.on_step(move |hunt, seen| {
        let reads = &mut reads[(hunt.now() / length).min(2) as usize];
        if seen.has_answered && *reads < 4 {
            *reads += 1;
            let (wait, server) = (hunt.between(1, 20), hunt.other(seen.node));
            hunt.ask(hunt.now() + HOP_MS + wait, READ, server);
        }
    });
}

/// Many requests, for code that remembers only the last few.
pub(super) fn crowd(hunt: &mut Hunt) {
    let (favorite, most) = (hunt.any_server(), hunt.challenge.plan().changes_max);
    for _ in 0..hunt.between(most, most * 3 / 2) {
        let server = if hunt.chance(70) { favorite } else { hunt.any_server() };
        let (ms, kind) = (hunt.between(1, hunt.end()), if hunt.chance(80) { CHANGE } else { READ });
        hunt.ask(ms, kind, server);
    }
}

/// One outage follows the server that has just answered a client or taken a new role. Some failures
/// need several leaders in a row to be cut off as they take over, as in figure 8 of the Raft paper.
pub(super) fn chase(hunt: &mut Hunt) {
    let after_role = hunt.one_of(&[50, 80, 100]);
    chase_at(hunt, after_role);
}

pub(super) fn chase_answers(hunt: &mut Hunt) {
    chase_at(hunt, 0);
}

/// A server takes a new role when a message makes it broadcast another type than it did last time.
fn chase_at(hunt: &mut Hunt, after_role: u64) {
    let (after_answer, portions) =
        (hunt.one_of(&[50, 100]), hunt.one_of(&[(0, 1), (1, 1), (1, 3)]));
    let feed = move |hunt: &mut Hunt, server| {
        let count = hunt.between(portions.0, portions.1);
        (1..=count).for_each(|wait| hunt.ask(hunt.now() + wait, CHANGE, server));
    };
    let (mut broadcasts, mut isolated) = (SortedMap::new(), None);
    if hunt.chance(70) {
        let server = hunt.any_server();
        isolated = isolate(hunt, server);
    }
    hunt.on_step(move |hunt, seen| {
        let (server, mut sent) = (seen.node, seen.to_others());
        let broadcast = sent.next().filter(|first| sent.any(|it| it.name.to != first.name.to));
        let is_new = broadcast.is_some_and(|it| {
            let kind = fingerprint(&it.message.kind);
            broadcasts.insert(server, kind) != Some(kind)
        });
        if isolated == Some(server) && hunt.repair.is_some() {
            return;
        }
        if is_new && seen.cause.is_some() {
            let strikes = hunt.chance(after_role);
            if strikes {
                isolated = isolate(hunt, server);
            }
            if strikes || hunt.chance(50) {
                feed(hunt, server);
            } else {
                let wait = hunt.between(100, 300);
                hunt.ask(hunt.now() + wait, CHANGE, server);
            }
        } else if seen.has_answered && hunt.chance(after_answer) {
            isolated = isolate(hunt, server);
            if hunt.chance(50) {
                feed(hunt, server);
            }
            if hunt.has_reads() {
                let other = hunt.other(server);
                hunt.ask(hunt.now() + HOP_MS + 1, READ, other);
            }
        }
    });
}

/// Cuts off `server` for a second, and returns it. In a challenge without splits, it restarts.
fn isolate(hunt: &mut Hunt, server: NodeId) -> Option<NodeId> {
    let from = hunt.now() + 1;
    if !hunt.challenge.suffers(Kind::Split) {
        hunt.restart(server, 1);
    } else if from < hunt.end() {
        hunt.begin_outage(AnyIntervention::partition([server]), from, from + 1_000);
    }
    Some(server)
}

/// One outage starts just after a change, and lasts longer than code can wait it out. Then a server
/// may fail for good.
pub(super) fn siege(hunt: &mut Hunt) {
    let (server, end) = (hunt.any_server(), hunt.end());
    let start =
        if hunt.chance(50) { hunt.nemesis.mostly_short(1, end) } else { hunt.between(1, end) };
    let start = start.min(end - 200);
    hunt.latest_end = hunt.nemesis.mostly_short(end, LONGEST_SIEGE);
    let is_split = hunt.challenge.suffers(Kind::Split) && hunt.chance(70);
    let fault =
        if is_split { hunt.nemesis.split_around(server) } else { AnyIntervention::crash(server) };
    hunt.begin_outage(fault, start, u64::MAX);
    let lead = hunt.one_of(&[5, 15, 25, 35, 35, 55]);
    hunt.ask(start.saturating_sub(lead).max(1), CHANGE, server);
    for _ in 0..hunt.between(0, 3) {
        let ms = hunt.between(1, start);
        hunt.ask_anything(ms);
    }
    for _ in 0..hunt.between(0, 4) {
        let ms = if hunt.nemesis.dice.one_in(2) {
            start + hunt.nemesis.mostly_short(1, hunt.latest_end - start)
        } else {
            hunt.between(start, hunt.latest_end)
        };
        let target = if hunt.chance(50) { server } else { hunt.any_server() };
        let kind = hunt.one_of(&[CHANGE, CHANGE, READ]);
        hunt.ask(ms, kind, target);
    }
    if hunt.chance(50) {
        hunt.victim = Some(if hunt.chance(50) { server } else { hunt.other(server) });
    }
}

/// A server that changes its state and tells only the sender has probably promised something.
pub(super) fn crash_after_reply(hunt: &mut Hunt) {
    crash_when(hunt, |seen| match (&seen.sent[..], seen.cause) {
        ([reply], Some((sender, _))) => seen.has_changed && reply.name.to == sender,
        _ => false,
    });
}

pub(super) fn crash_after_answer(hunt: &mut Hunt) {
    crash_when(hunt, |seen| seen.has_answered);
}

fn crash_when(hunt: &mut Hunt, is_due: fn(&Move<'_>) -> bool) {
    let (rate, mut left) = (hunt.one_of(&[50, 100]), 12);
    hunt.on_step(move |hunt, seen| {
        if left > 0 && is_due(seen) && hunt.chance(rate) {
            left -= 1;
            let ms = hunt.between(1, 5);
            hunt.restart(seen.node, ms);
        }
    });
}

/// A server crashes in the middle of its work, and gets a new request while its old messages are
/// still on their way.
pub(super) fn crash_and_ask_again(hunt: &mut Hunt) {
    let (mut rates, mut left) = (PerKey::default(), 6);
    hunt.on_step(move |hunt, seen| {
        let Some(first) = seen.sent.first().filter(|_| seen.has_changed && left > 0) else {
            return;
        };
        let key = (seen.cause.map(|(_, kind)| kind), &first.message.kind);
        let rate = rates.one_of(hunt, &key, &[0, 30, 70]);
        if !hunt.chance(rate) {
            return;
        }
        left -= 1;
        let (ms, kind) = (hunt.one_of(&[2, 12, 25]), hunt.one_of(&[CHANGE, CHANGE, CHANGE, READ]));
        hunt.restart(seen.node, ms);
        hunt.ask(hunt.now() + ms, kind, seen.node);
        for envelope in seen.to_others() {
            match (hunt.between(0, 3), hunt.between(20, 100)) {
                (0, _) => {}
                (1, _) => hunt.lose(envelope.name),
                (_, ms) => hunt.delay(envelope.name, ms),
            }
        }
    });
}

/// The copies of messages that wait to be released.
#[derive(Default)]
struct Stash {
    copies: Vec<Stashed>,
    /// Number of copies that have been made, in all and for each topic.
    total: u64,
    counts: SortedMap<u64, u64>,
}

#[derive(Copy, Clone)]
struct Stashed {
    name: MessageName,
    topic: u64,
    /// The period in which it can be released.
    from: u64,
    to: u64,
}

impl Stash {
    /// May keep a copy of `envelope`. It prefers rare topics, and steps that changed something.
    fn offer(
        &mut self,
        hunt: &mut Hunt,
        seen: &Move<'_>,
        envelope: &Envelope<ChallengeProtocol>,
        topic: u64,
    ) {
        let count = self.counts.entry(topic).or_insert(0);
        let percent = if seen.has_changed { 600 } else { 200 } / (*count + 2);
        if self.total < 40 && hunt.chance(percent) {
            (*count, self.total) = (*count + 1, self.total + 1);
            let (name, from) = (envelope.name, hunt.now() + HOP_MS);
            let wait = hunt.end().saturating_sub(from).min(LONGEST_DELAY) + hunt.between(1, 20);
            hunt.copy(name, wait);
            self.copies.push(Stashed { name, topic, from, to: from + wait });
        }
    }

    /// Returns the copies for `receiver` that can arrive earlier than they otherwise would.
    fn ready(&self, hunt: &Hunt, receiver: NodeId) -> Vec<Stashed> {
        let is_ready = |it: &Stashed| it.from <= hunt.now() && hunt.now() + 25 < it.to;
        self.copies.iter().copied().filter(|it| it.name.to == receiver && is_ready(it)).collect()
    }

    fn release(&mut self, hunt: &mut Hunt, name: MessageName, wait: u64) {
        self.copies.retain(|it| it.name != name);
        hunt.release(name, hunt.now() + wait);
    }
}

/// A server that sends a type of message again gets old replies to that type before the new ones.
pub(super) fn echo(hunt: &mut Hunt) {
    let (mut stash, mut rates, loss) =
        (Stash::default(), PerKey::default(), hunt.one_of(&[0, 50, 100]));
    hunt.on_send(move |hunt, seen, envelope| {
        let MessageName { from, to, .. } = envelope.name;
        if let Some((_, kind)) = seen.cause.filter(|(sender, _)| *sender == to)
            && rates.one_of(hunt, &kind, &[0, 30, 100]) > 0
        {
            return stash.offer(hunt, seen, envelope, fingerprint(&kind));
        }
        let (kind, mut old) = (&*envelope.message.kind, stash.ready(hunt, from));
        old.retain(|it| it.name.from == to && it.topic == fingerprint(&kind));
        let rate = rates.one_of(hunt, &kind, &[0, 30, 100]);
        if let Some(latest) = old.last()
            && hunt.chance(if seen.has_changed { rate } else { rate / 10 })
        {
            let copy = if hunt.chance(50) { *latest } else { hunt.one_of(&old) };
            let wait = hunt.between(1, HOP_MS - 1);
            stash.release(hunt, copy.name, wait);
            if hunt.chance(loss) {
                hunt.lose(envelope.name);
            }
        }
    });
}

/// A server that has changed or restarted gets an old message again. If there is time, reads before
/// and after it show whether the server went back.
pub(super) fn ghosts(hunt: &mut Hunt) {
    let (mut stash, rate) = (Stash::default(), hunt.one_of(&[10, 30, 70]));
    hunt.on_step(move |hunt, seen| {
        for envelope in &seen.sent {
            if hunt.nemesis.may_disturb(envelope.name) && hunt.chance(70) {
                stash.offer(hunt, seen, envelope, fingerprint(&envelope.message.kind));
            }
        }
        let old = if seen.has_changed { stash.ready(hunt, seen.node) } else { return };
        if !old.is_empty() && hunt.chance(rate) {
            let (copy, wait) = (hunt.one_of(&old), hunt.one_of(&[1, 1, 12, 21]));
            stash.release(hunt, copy.name, wait);
            if hunt.has_reads() && wait > HOP_MS {
                hunt.ask(hunt.now() + 1, READ, seen.node);
                hunt.ask(hunt.now() + wait + 1, READ, seen.node);
            }
        }
    });
}

/// Copies arrive while the exchange is still going on.
pub(super) fn stutter(hunt: &mut Hunt) {
    let most = hunt.one_of(&[20, 60]);
    hunt.on_send(move |hunt, _, envelope| match (hunt.between(1, 10), hunt.between(1, most)) {
        (1..=4, ms) => hunt.copy(envelope.name, ms),
        (5..=7, ms) => hunt.delay(envelope.name, 2 * ms),
        _ => {}
    });
}

/// Half of the messages are late.
pub(super) fn jitter(hunt: &mut Hunt) {
    let most = hunt.one_of(&[20, 60, 300]);
    hunt.on_send(move |hunt, _, envelope| {
        if hunt.chance(50) {
            let ms = hunt.between(1, most);
            hunt.delay(envelope.name, ms);
        }
    });
}

/// Some messages are late enough to outlast a leader.
pub(super) fn stragglers(hunt: &mut Hunt) {
    let mut rates = PerKey::default();
    hunt.on_send(move |hunt, _, envelope| {
        let rate = rates.one_of(hunt, &envelope.message.kind, &[0, 0, 10, 50]);
        if hunt.chance(rate) {
            let ms = hunt.between(1, LONGEST_DELAY.min(hunt.end() - hunt.now()));
            hunt.delay(envelope.name, ms);
        }
    });
}

/// For a while, all messages with the same sender, receiver and type share one fate.
pub(super) fn slow_links(hunt: &mut Hunt) {
    const LOST: u64 = u64::MAX;
    let (most, period) = (hunt.one_of(&[30, 100, 300]), hunt.one_of(&[100, 400, u64::MAX]));
    let mut fates = PerKey::default();
    hunt.on_send(move |hunt, _, Envelope { name, message, .. }| {
        let (key, ms) =
            ((name.from, name.to, &message.kind, hunt.now() / period), hunt.between(1, most));
        match fates.one_of(hunt, &key, &[0, 0, ms, ms, LOST]) {
            0 => {}
            LOST => hunt.lose(*name),
            ms => hunt.delay(*name, ms),
        }
    });
}

/// A message is lost, on time, or as late as usually happens. A server may fail for good just after
/// it has sent a late one.
pub(super) fn extremes(hunt: &mut Hunt) {
    let (loss, death_from) = (hunt.one_of(&[30, 60]), hunt.between(1, 2 * hunt.end()));
    hunt.on_send(move |hunt, seen, envelope| {
        if hunt.chance(loss) {
            hunt.lose(envelope.name);
        } else if hunt.chance(50) {
            hunt.delay(envelope.name, hunt.challenge.plan().slowest);
            if hunt.now() >= death_from {
                hunt.kill(seen.node, hunt.now() + 1);
            }
        }
    });
}
