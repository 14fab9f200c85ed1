//! The requests of each challenge: a fixed list for the run without faults, and a random one for
//! each seed. Random requests come in bursts while faults occur, and final ones test progress.
//!
//! Times are in milliseconds.

use super::Version;
use super::costs::Costs;
use crate::challenge::Challenge;
use lesson::Arg;
use lesson::live::{AnyIntervention, Dice};
use sim::sorted::sort_by_key;
use sim::{NodeId, Time};

/// The indexes of a challenge's two types of request.
pub(crate) const CHANGE: usize = 0;
pub(crate) const READ: usize = 1;

/// The test of a challenge.
pub(crate) struct Plan {
    /// The time at which the faults usually end.
    pub(crate) end: u64,
    /// The longest usual delay of a message.
    pub(crate) slowest: u64,
    /// Maximum number of changes that the strategies put into a run. Right code must work them off
    /// within the grace period, and a check for linearizability is exponential in them.
    pub(crate) changes_max: u64,
    /// A server that may fail for good after the faults, and how long after them.
    pub(crate) late_death: Option<(u64, NodeId)>,
    /// Returns the requests of the run without faults.
    pub(crate) steady: fn() -> Vec<Planned>,
    /// Adds the requests of a run with faults.
    pub(crate) random: fn(&mut Workload<'_>),
    pub(crate) costs: Costs,
}

/// A request, before it gets its values.
#[derive(Copy, Clone)]
pub(crate) struct Planned {
    pub(crate) ms: u64,
    pub(crate) kind: usize,
    pub(crate) server: NodeId,
    /// The client's index. With `None`, clients take turns.
    pub(crate) client: Option<usize>,
    /// The serial number of its values. With `None`, it gets the next one.
    pub(crate) serial: Option<usize>,
    /// An amount that replaces the usual one.
    pub(crate) amount: Option<u64>,
}

pub(crate) fn request(ms: u64, kind: usize, server: NodeId) -> Planned {
    Planned { ms, kind, server, client: None, serial: None, amount: None }
}

/// Gives requests their clients and their values.
pub(super) struct Numbering {
    challenge: Challenge,
    /// Number of requests of each type so far.
    counts: [usize; 2],
    /// The first serial number and an odd stride, if the values have no order.
    order: Option<(u64, u64)>,
}

impl Numbering {
    pub(super) fn new(challenge: Challenge, order: Option<(u64, u64)>) -> Numbering {
        Numbering { challenge, counts: [0; 2], order }
    }

    pub(super) fn intervention(&mut self, planned: Planned) -> (Time, AnyIntervention) {
        let (spec, count) = (self.challenge.spec(), self.counts[planned.kind]);
        let turn = (self.counts[CHANGE] + self.counts[READ]) % spec.clients.len();
        self.counts[planned.kind] += 1;
        let client = self.challenge.client(planned.client.unwrap_or(turn));
        let scrambled = self.order.map(|(first, stride)| (first + count as u64 * stride) % 256);
        let serial = planned.serial.unwrap_or(scrambled.map_or(count, |it| it as usize));
        let mut intervention = spec.requests[planned.kind].act((client, planned.server), serial);
        if let (Some(amount), AnyIntervention::Command(_, _, args)) =
            (planned.amount, &mut intervention)
            && let Some(last) = args.last_mut()
        {
            *last = Arg::Number(amount.cast_signed());
        }
        (Time(planned.ms * 1_000), intervention)
    }
}

/// Returns the requests as interventions, in time order.
pub(super) fn interventions(
    challenge: Challenge,
    mut all: Vec<Planned>,
) -> Vec<(Time, AnyIntervention)> {
    sort_by_key(&mut all, |planned| planned.ms);
    let mut numbering = Numbering::new(challenge, None);
    all.into_iter().map(|planned| numbering.intervention(planned)).collect()
}

/// Returns the interventions of the run without faults.
pub(super) fn steady(challenge: Challenge) -> Vec<(Time, AnyIntervention)> {
    interventions(challenge, (challenge.plan().steady)())
}

/// Returns `count` changes, `gap` apart. `server` maps each turn to the index of its server.
pub(crate) fn changes(count: u64, first: u64, gap: u64, server: fn(u64) -> u64) -> Vec<Planned> {
    let change = |turn| request(first + gap * turn, CHANGE, NodeId(server(turn) as u16));
    (0..count).map(change).collect()
}

/// Returns a read at each of `servers`, `gap` apart.
pub(crate) fn reads(servers: &[NodeId], first: u64, gap: u64) -> Vec<Planned> {
    (0..).zip(servers).map(|(turn, server)| request(first + gap * turn, READ, *server)).collect()
}

/// Returns the requests of a run whose faults end at `end`, and in which `survivors` stay alive,
/// and its final requests, whose times count from `end`.
pub(super) fn random(
    challenge: Challenge,
    version: Version,
    dice: &mut Dice,
    end: u64,
    survivors: &[NodeId],
) -> (Vec<Planned>, Vec<Planned>) {
    let mut workload = Workload {
        challenge,
        version,
        end,
        survivors,
        bursts: (0..dice.between(1, 4)).map(|_| dice.between(1, end - 200)).collect(),
        burst_width: one_of(dice, &[30, 200, 600, end]),
        favorite: dice.between(0, 17) as usize,
        favor_percent: one_of(dice, &[0, 0, 50, 90]),
        dice,
        all: Vec::new(),
        last: Vec::new(),
    };
    (challenge.plan().random)(&mut workload);
    (workload.all, workload.last)
}

pub(crate) fn one_of<T: Copy>(dice: &mut Dice, all: &[T]) -> T {
    all[dice.between(1, all.len() as u64) as usize - 1]
}

pub(super) fn chance(dice: &mut Dice, percent: u64) -> bool {
    dice.between(1, 100) <= percent
}

pub(crate) struct Workload<'d> {
    challenge: Challenge,
    /// The requests and the draws of version 1 must not change.
    pub(crate) version: Version,
    pub(crate) dice: &'d mut Dice,
    /// The servers that do not fail for good.
    pub(crate) survivors: &'d [NodeId],
    /// The end of the faults.
    pub(crate) end: u64,
    /// The start of each burst.
    bursts: Vec<u64>,
    burst_width: u64,
    /// Selects the server that gets `favor_percent` of the requests, and its share of the rest.
    favorite: usize,
    favor_percent: u64,
    pub(crate) all: Vec<Planned>,
    last: Vec<Planned>,
}

impl Workload<'_> {
    /// Adds requests that test progress. Their times count from the end of the faults.
    pub(crate) fn finally(&mut self, all: impl IntoIterator<Item = Planned>) {
        self.last.extend(all);
    }

    pub(crate) fn repeat(
        &mut self,
        (least, most): (u64, u64),
        plan: impl Fn(&mut Self) -> Planned,
    ) {
        for _ in 0..self.dice.between(least, most) {
            let planned = plan(self);
            self.all.push(planned);
        }
    }

    pub(crate) fn mostly_read(&mut self) -> Planned {
        let kind = if chance(self.dice, 35) { CHANGE } else { READ };
        self.in_burst(kind)
    }

    pub(crate) fn in_burst(&mut self, kind: usize) -> Planned {
        let ms = one_of(self.dice, &self.bursts) + self.dice.between(0, self.burst_width);
        let servers = self.challenge.spec().requests[kind].servers(self.challenge);
        let server = if chance(self.dice, self.favor_percent) {
            servers[self.favorite % servers.len()]
        } else {
            one_of(self.dice, &servers)
        };
        request(1 + ms % (self.end - 1), kind, server)
    }

    /// Returns a request that is either in a burst or at any time up to `latest`.
    pub(crate) fn scattered(&mut self, kind: usize, latest: u64) -> Planned {
        let planned = self.in_burst(kind);
        if self.dice.one_in(2) {
            planned
        } else {
            Planned { ms: self.dice.between(1, latest), ..planned }
        }
    }
}
