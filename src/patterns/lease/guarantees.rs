//! The lease pattern's guarantees, the settings under which each one applies, and the model checks
//! that test them.

use super::client::Holding;
use super::coordinator::{Coordinator, LeaseRecord};
use super::history::{StaleTrade, StaleWrite};
use super::text::{broken, check, unless};
use super::timing::drift_safe;
use super::{Coordination, Lease};
use crate::lesson::{Bounds, Check, Pace, Timers};
use crate::patterns::kit::guarantees::guarantee;
use crate::patterns::kit::tables::{breaks, holds};
use crate::sim::When::{Always, Sometimes};
use crate::sim::time::TRUE_RATE_PPM;
use crate::sim::{NodeId, Property, Protocol, Span, Status, World};

/// Mutual exclusion: at most one node uses the lease at a time.
pub const ONE: &str = "one";
/// While a node uses the lease, a majority of the coordinators would not grant it to another node.
pub const COVERED: &str = "covered";
/// Each new holder gets a higher token.
pub const TOKENS: &str = "tokens";
/// Writes are accepted in token order, which is the purpose of fencing.
pub const ORDER: &str = "order";
/// The store accepts no token below the highest that it has seen.
pub const HIGHEST: &str = "highest";
/// No trade uses a stale price. This is the end-to-end goal.
pub const FRESH: &str = "fresh";
/// Reachability: another node takes over a lease that was not released.
pub const TAKEOVER: &str = "takeover";
/// A node starts an update only while it holds the lease.
pub const HOLDER: &str = "holder";

/// Returns all guarantees. Each is checked only when the history changes.
pub(super) fn all() -> Vec<Property<Lease>> {
    let all = vec![
        guarantee(ONE, Always, one).given(leased),
        guarantee(COVERED, Always, covered).given(leased),
        guarantee(TOKENS, Always, tokens).given(leased),
        guarantee(ORDER, Always, order).given(fenced),
        guarantee(HIGHEST, Always, highest).given(fenced),
        guarantee(FRESH, Always, fresh).given(fenced),
        guarantee(TAKEOVER, Sometimes, takeover).given(leased),
        guarantee(HOLDER, Always, holder).given(leased),
    ];
    all.into_iter().map(Property::of_history).collect()
}

fn leased(lease: &Lease) -> Result<(), String> {
    match lease.coordination {
        Coordination::Lease => Ok(()),
        Coordination::None => Err(unless::NO_LEASES.to_string()),
    }
}

fn fenced(lease: &Lease) -> Result<(), String> {
    leased(lease)?;
    match lease.fencing {
        true => Ok(()),
        false => Err(unless::NOT_FENCED.to_string()),
    }
}

/// Returns a reason to waive `guarantee` for this run, if there is one. Guarantees that depend on
/// clocks are waived if the clock rates exceeded the drift that the lease tolerates. The rates may
/// come from the settings or from an intervention.
pub(super) fn excuse(lease: &Lease, world: &World<Lease>, guarantee: &str) -> Option<String> {
    if !matches!(guarantee, ONE | COVERED | TOKENS | FRESH) {
        return None;
    }
    let rates = |id: NodeId| world.history().rates(id, lease.dial(id).rate_ppm());
    let fastest = lease.coordinator_ids().map(|id| rates(id).1).max().unwrap_or(TRUE_RATE_PPM);
    let slowest = lease.clients().map(|id| rates(id).0).min().unwrap_or(TRUE_RATE_PPM);
    let is_safe = drift_safe(lease.lease, lease.deadline, fastest, slowest);
    (!is_safe).then(|| unless::drift(fastest, slowest, lease.lease, lease.deadline))
}

/// Returns the nodes that are using the lease at the moment of the last note, each according to its
/// own clock.
pub fn holders(lease: &Lease, world: &World<Lease>) -> Vec<(NodeId, Holding)> {
    let now = world.history().now();
    let holds = |id: NodeId| {
        let slot = world.slot(id);
        let client = slot.node.client().filter(|_| slot.status != Status::Down)?;
        let holding = client.holding?;
        lease.uses(&holding, slot.clock.monotonic(now)).then_some((id, holding))
    };
    lease.clients().filter_map(holds).collect()
}

fn one(lease: &Lease, world: &World<Lease>) -> Result<(), String> {
    match holders(lease, world).as_slice() {
        [(one, a), (other, b), ..] => Err(broken::one((*one, a.token), (*other, b.token))),
        _ => Ok(()),
    }
}

/// Whether coordinator `id` is keeping the lease for `holder` with `token`, and would deny it to
/// every other node. This is also true for a coordinator that is down or waiting after a crash,
/// because it grants nothing.
fn reserves(world: &World<Lease>, id: NodeId, holder: NodeId, token: u32) -> bool {
    let slot = world.slot(id);
    let now = slot.clock.monotonic(world.history().now());
    let Some(Coordinator { table, .. }) = slot.node.coordinator() else { return false };
    match table {
        _ if slot.status == Status::Down => true,
        LeaseRecord::Waiting(window) => window.is_open(now),
        LeaseRecord::Kept(kept) => {
            let same = kept.token.is_none_or(|kept| kept >= token);
            kept.holder == holder && same && kept.window.is_open(now)
        }
        LeaseRecord::Free => false,
    }
}

fn covered(lease: &Lease, world: &World<Lease>) -> Result<(), String> {
    for (holder, Holding { token, .. }) in holders(lease, world) {
        let all = lease.coordinator_ids();
        let reserving = all.filter(|id| reserves(world, *id, holder, token)).count();
        if reserving < lease.majority() {
            return Err(broken::covered(holder, lease.keeping));
        }
    }
    Ok(())
}

fn tokens(_: &Lease, world: &World<Lease>) -> Result<(), String> {
    match world.history().holders.lower {
        None => Ok(()),
        Some([new, before]) => Err(broken::tokens(new, before)),
    }
}

fn order(_: &Lease, world: &World<Lease>) -> Result<(), String> {
    match world.history().writes.disorder {
        None => Ok(()),
        Some(StaleWrite { price, token, higher }) => Err(broken::order(price, token, higher)),
    }
}

fn highest(_: &Lease, world: &World<Lease>) -> Result<(), String> {
    match world.history().writes.outdated {
        None => Ok(()),
        Some(StaleWrite { price, token, higher }) => Err(broken::highest(price, token, higher)),
    }
}

fn fresh(_: &Lease, world: &World<Lease>) -> Result<(), String> {
    match world.history().trades.first {
        None => Ok(()),
        Some(StaleTrade { paid, at, is }) => Err(broken::fresh(paid, at, is)),
    }
}

fn takeover(_: &Lease, world: &World<Lease>) -> Result<(), String> {
    match world.history().holders.taken_over {
        Some(_) => Ok(()),
        None => Err(broken::TAKEOVER.to_string()),
    }
}

fn holder(_: &Lease, world: &World<Lease>) -> Result<(), String> {
    match world.history().writes.unleased {
        None => Ok(()),
        Some((who, price)) => Err(broken::holder(who, price)),
    }
}

// The model checks use discrete time, in ticks of 100 ms. The lease is six ticks and the deadline
// four, so the lease tolerates clock rates that differ by a factor of up to 1.5. Clocks at 82% and
// 122% of true speed differ by a factor of 1.49, just within that limit. The tests in
// `tests/runs/checker` explore larger bounds than the page has time for.

/// Expands to link parameters in which all durations are whole ticks, followed by `$more`.
macro_rules! ticking {
    ($more:literal) => {
        concat!("lease=600ms&deadline=400ms&retry=300ms&", $more)
    };
}

pub(super) use ticking;

const SLOW_TRUE_FAST: &[u32] = &[820_000, 1_000_000, 1_220_000];

/// The base timing: nine ticks, clocks without drift, and messages that take no time.
pub(super) const BASE_PACE: Pace =
    Pace { tick: Span::ms(100), ticks: 9, longest: 0, rates: &[], failing: &[], pauses: 0 };
const DRIFTING: Pace =
    Pace { longest: 1, rates: &[("A", SLOW_TRUE_FAST), ("L", SLOW_TRUE_FAST)], ..BASE_PACE };
/// Node A's clock is so slow that it takes seven ticks to count four. That exceeds the drift that
/// the lease tolerates.
const EXCESS_DRIFT: Pace = Pace { longest: 1, rates: &[("A", &[571_429])], ..BASE_PACE };
/// The clock of Node A is a little slow.
pub(super) const SLOW: Pace = Pace { rates: &[("A", &[900_000])], ..BASE_PACE };
/// Node A may be paused.
pub(super) const PAUSED: Pace = Pace { ticks: 8, failing: &["A"], pauses: 1, ..BASE_PACE };
/// Messages take up to four ticks.
pub(super) const LATE: Pace = Pace { longest: 4, ..BASE_PACE };
/// The coordinator may crash.
pub(super) const CRASHING: Pace = Pace { failing: &["L"], ..BASE_PACE };
const BOTH_CRASH: Pace = Pace { failing: &["B", "L"], ..BASE_PACE };

/// Returns bounds for a timed check, with no faults except those that `pace` allows.
pub(super) const fn timed(pace: &'static Pace) -> Bounds {
    Bounds { timers: Timers::Counted(pace), ..Bounds::CALM }
}

/// Node B and the coordinator may crash and restart.
pub(super) const CRASH_RESTART: Bounds = Bounds { crashes: 2, restarts: 2, ..timed(&BOTH_CRASH) };

/// The model checks. Those that stay within the lease's assumptions must hold in every
/// interleaving. Those that break one assumption or rule must find a shortest counterexample.
pub(super) const CHECKS: &[Check] = &[
    holds(check("drift"), ticking!("renew=600ms"), &[], timed(&DRIFTING), ONE, 12_294),
    breaks(check("slow-clock"), ticking!("renew=600ms"), &[], timed(&EXCESS_DRIFT), ONE, 18),
    breaks(
        check("pause"),
        ticking!("renew=600ms&work=0&fencing=off"),
        &["update.A.95", "update.B.96"],
        timed(&PAUSED),
        ORDER,
        24,
    ),
    holds(
        check("pause-fenced"),
        ticking!("renew=600ms&work=0"),
        &["update.A.95", "update.B.96"],
        timed(&PAUSED),
        ORDER,
        33_022,
    ),
    holds(
        check("pause-fresh"),
        ticking!("renew=600ms&work=0"),
        &["update.B.96", "read.T1.A"],
        timed(&PAUSED),
        FRESH,
        42_000,
    ),
    holds(check("forgets"), ticking!("renew=600ms"), &[], CRASH_RESTART, ONE, 35_272),
    breaks(
        check("wait-after-crash"),
        ticking!("renew=600ms&mistake=no-wait"),
        &[],
        CRASH_RESTART,
        ONE,
        8,
    ),
    breaks(
        check("count-from-request"),
        ticking!("renew=600ms&mistake=from-answer"),
        &[],
        timed(&LATE),
        ONE,
        13,
    ),
    breaks(
        check("no-late-renewal"),
        ticking!("renew=300ms&mistake=renew-expired"),
        &[],
        timed(&LATE),
        ONE,
        17,
    ),
];
