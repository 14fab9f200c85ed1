//! The requests of each challenge: a fixed list for the run without faults, and a random one for
//! each seed. Random requests come in bursts while faults occur, and final ones test progress.
//!
//! Times are in milliseconds.

use crate::challenge::Challenge;
use crate::lesson::Arg;
use crate::live::{Act, Dice};
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Time};

/// The indexes of a challenge's two types of request.
const CHANGE: usize = 0;
const READ: usize = 1;

/// A request, before it gets its values.
struct Planned {
    ms: u64,
    kind: usize,
    server: NodeId,
    /// The client's index. With `None`, clients take turns.
    client: Option<usize>,
    /// The serial number of its values. With `None`, it gets the next one.
    serial: Option<usize>,
    /// An amount that replaces the usual one.
    amount: Option<u64>,
}

fn request(ms: u64, kind: usize, server: NodeId) -> Planned {
    Planned { ms, kind, server, client: None, serial: None, amount: None }
}

/// Returns the requests as interventions, in time order.
fn interventions(challenge: Challenge, mut all: Vec<Planned>) -> Vec<(Time, Act)> {
    sort_by_key(&mut all, |planned| planned.ms);
    let (spec, mut counts) = (challenge.spec(), [0; 2]);
    let intervention = |(turn, planned): (usize, Planned)| {
        let client = challenge.client(planned.client.unwrap_or(turn % spec.clients.len()));
        let serial = planned.serial.unwrap_or(counts[planned.kind]);
        counts[planned.kind] += 1;
        let mut act = spec.requests[planned.kind].act((client, planned.server), serial);
        if let (Some(amount), Act::Command(_, _, args)) = (planned.amount, &mut act)
            && let Some(last) = args.last_mut()
        {
            *last = Arg::Number(amount.cast_signed());
        }
        (Time(planned.ms * 1_000), act)
    };
    all.into_iter().enumerate().map(intervention).collect()
}

/// Returns the interventions of the run without faults.
pub(super) fn steady(challenge: Challenge) -> Vec<(Time, Act)> {
    let servers = challenge.spec().servers.len() as u64;
    let server = |turn: u64| NodeId((turn % servers) as u16);
    let changes = |count: u64, first: u64, gap: u64, target: &dyn Fn(u64) -> u64| -> Vec<Planned> {
        (0..count).map(|turn| request(first + gap * turn, CHANGE, server(target(turn)))).collect()
    };
    let all = match challenge {
        Challenge::OrderNumbers => changes(60, 10, 30, &|turn| turn),
        Challenge::ChargeOnce | Challenge::ShipOnce => changes(20, 10, 30, &|_| 0),
        Challenge::LikeCounter => changes(20, 10, 50, &|turn| turn),
        Challenge::Gossip => {
            let reads = challenge.servers().map(|server| request(3_500, READ, server));
            changes(30, 10, 50, &|turn| turn * 4).into_iter().chain(reads).collect()
        }
        Challenge::OwnWrites => {
            let loads = (0..20).map(|turn| request(1_100 + 60 * turn, READ, server(1 + turn % 2)));
            let all = changes(1, 10, 0, &|_| 0).into_iter().chain(loads);
            all.map(|it| Planned { client: Some(0), ..it }).collect()
        }
        Challenge::FencedLease => changes(10, 10, 300, &|turn| turn % 2),
        Challenge::Register => {
            (0..20).map(|turn| request(10 + 100 * turn, turn as usize % 2, server(turn))).collect()
        }
        Challenge::Transfer => {
            let transfers = changes(10, 10, 300, &|_| 2).into_iter();
            transfers.map(|it| Planned { amount: Some(1), ..it }).collect()
        }
        Challenge::ReplicatedLog => changes(20, 1_500, 100, &|turn| turn),
        Challenge::FailureDetector | Challenge::Election => Vec::new(),
    };
    interventions(challenge, all)
}

/// Returns the requests of a run whose faults end at `end`, and in which `survivors` stay alive.
pub(super) fn random(
    challenge: Challenge,
    dice: &mut Dice,
    end: u64,
    survivors: &[NodeId],
) -> Vec<(Time, Act)> {
    let mut workload = Workload {
        challenge,
        end,
        bursts: (0..dice.between(1, 4)).map(|_| dice.between(1, end - 200)).collect(),
        burst_width: one_of(dice, &[30, 200, 600, end]),
        favorite: dice.between(0, 17) as usize,
        favor_percent: one_of(dice, &[0, 0, 50, 90]),
        dice,
        all: Vec::new(),
    };
    workload.add_during_faults();
    workload.add_final(survivors);
    interventions(challenge, workload.all)
}

pub(super) fn one_of<T: Copy>(dice: &mut Dice, all: &[T]) -> T {
    all[dice.between(1, all.len() as u64) as usize - 1]
}

pub(super) fn chance(dice: &mut Dice, percent: u64) -> bool {
    dice.between(1, 100) <= percent
}

struct Workload<'d> {
    challenge: Challenge,
    dice: &'d mut Dice,
    /// The end of the faults.
    end: u64,
    /// The start of each burst.
    bursts: Vec<u64>,
    burst_width: u64,
    /// Selects the server that gets `favor_percent` of the requests, and its share of the rest.
    favorite: usize,
    favor_percent: u64,
    all: Vec<Planned>,
}

impl Workload<'_> {
    fn add_during_faults(&mut self) {
        match self.challenge {
            Challenge::OrderNumbers => self.repeat((2, 40), |it| it.in_burst(CHANGE)),
            Challenge::ChargeOnce => {
                self.repeat((1, 10), |it| Planned {
                    amount: Some(one_of(it.dice, &[40, 40, 25])),
                    ..it.in_burst(CHANGE)
                });
                self.repeat((2, 2), |it| it.in_burst(READ));
            }
            Challenge::ShipOnce => {
                self.repeat((1, 12), |it| {
                    let serial = one_of(it.dice, &[Some(0), Some(1), None]);
                    Planned { serial, ..it.in_burst(CHANGE) }
                });
                self.repeat((3, 3), |it| it.in_burst(READ));
            }
            Challenge::LikeCounter => {
                self.repeat((1, 12), |it| it.in_burst(CHANGE));
                self.repeat((14, 14), |it| it.scattered(READ, it.end + 500));
            }
            Challenge::Gossip => {
                self.repeat((1, 8), |it| it.in_burst(CHANGE));
                self.repeat((6, 6), |it| it.in_burst(READ));
            }
            Challenge::OwnWrites => (0..2).for_each(|client| self.add_session(client)),
            Challenge::FencedLease | Challenge::ReplicatedLog => {
                self.repeat((3, 14), |it| it.scattered(CHANGE, it.end));
            }
            Challenge::Register => self.repeat((6, 24), |it| {
                let kind = it.mostly_read();
                it.in_burst(kind)
            }),
            Challenge::Transfer => {
                self.repeat((1, 8), |it| Planned {
                    amount: Some(one_of(it.dice, &[10, 40, 70])),
                    serial: Some(one_of(it.dice, &[0, 1])),
                    ..it.scattered(CHANGE, it.end)
                });
                self.repeat((0, 12), |it| it.in_burst(READ));
            }
            Challenge::FailureDetector | Challenge::Election => {}
        }
    }

    fn add_final(&mut self, survivors: &[NodeId]) {
        let (end, [a, b, c]) = (self.end, [0, 1, 2].map(NodeId));
        let at = |ms: u64, kind, server| request(end + ms, kind, server);
        let reads = |first: u64, gap: u64| {
            (0..).zip(survivors).map(move |(turn, server)| at(first + gap * turn, READ, *server))
        };
        let dice = &mut *self.dice;
        let last: Vec<Planned> = match self.challenge {
            Challenge::ChargeOnce => vec![at(1_000, CHANGE, a), at(1_100, READ, a)],
            Challenge::ShipOnce => vec![at(2_000, READ, b)],
            Challenge::LikeCounter => reads(2_000, 0).collect(),
            Challenge::Gossip => reads(2_600, 0).collect(),
            Challenge::OwnWrites => {
                // The third customer has no token yet, so a stale follower answers by itself.
                let followers = one_of(dice, &[[b, c], [c, b]]);
                let loads = [(2, followers[0]), (2, followers[1]), (0, a), (1, followers[1])];
                let load = |(turn, (client, server)): (u64, _)| Planned {
                    client: Some(client),
                    ..at(2_000 + 100 * turn, READ, server)
                };
                (0..).zip(loads).map(load).collect()
            }
            Challenge::FencedLease => {
                let workers = one_of(dice, &[&[0][..], &[1], &[0, 1]]);
                workers.iter().map(|worker| at(2_500, CHANGE, NodeId(*worker))).collect()
            }
            Challenge::Register => {
                let write = at(1_900, CHANGE, one_of(dice, survivors));
                reads(1_400, 150).chain([write, at(2_100, READ, one_of(dice, survivors))]).collect()
            }
            Challenge::Transfer => {
                let transfer = Planned { amount: Some(1), ..at(2_500, CHANGE, c) };
                let alone = at(3_600, READ, one_of(dice, &[a, b]));
                vec![at(1_900, READ, a), at(2_200, READ, b), transfer, alone]
            }
            Challenge::ReplicatedLog => vec![at(2_400, CHANGE, one_of(dice, survivors))],
            Challenge::OrderNumbers | Challenge::FailureDetector | Challenge::Election => {
                Vec::new()
            }
        };
        self.all.extend(last);
    }

    /// Adds the requests of a customer who waits for each answer.
    fn add_session(&mut self, client: usize) {
        let mut ms = self.dice.between(1, 300);
        while ms < self.end {
            let kind = self.mostly_read();
            let planned = Planned { ms, client: Some(client), ..self.in_burst(kind) };
            self.all.push(planned);
            ms += one_of(self.dice, &[25, 25, 60, 300]);
        }
    }

    fn repeat(&mut self, (least, most): (u64, u64), plan: impl Fn(&mut Self) -> Planned) {
        for _ in 0..self.dice.between(least, most) {
            let planned = plan(self);
            self.all.push(planned);
        }
    }

    fn mostly_read(&mut self) -> usize {
        if chance(self.dice, 35) { CHANGE } else { READ }
    }

    fn in_burst(&mut self, kind: usize) -> Planned {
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
    fn scattered(&mut self, kind: usize, latest: u64) -> Planned {
        let planned = self.in_burst(kind);
        if self.dice.one_in(2) {
            planned
        } else {
            Planned { ms: self.dice.between(1, latest), ..planned }
        }
    }
}
