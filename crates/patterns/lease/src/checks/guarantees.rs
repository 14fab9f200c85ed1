//! Checks the guarantees, such as "Never two lease holders at the same time". Each applies only
//! under certain settings, and some are waived if clocks drift too much. The wording is in
//! `text/guarantees.rs`, and the model checks are in `model_checks.rs`.

use super::history::{StaleTrade, StaleWrite};
use crate::engine::client::Holding;
use crate::engine::coordinator::{Coordinator, LeaseRecord};
use crate::engine::safety_margin::drift_safe;
use crate::kit::guarantees::guarantee;
use crate::sim::When::{Always, Sometimes};
use crate::sim::time::TRUE_RATE_PPM;
use crate::sim::{NodeId, Property, Protocol, Status, World};
use crate::text::{broken, unless};
use crate::{Coordination, Lease};

/// Mutual exclusion: at most one node uses the lease at a time.
pub const ONE: &str = "one";
/// While a node uses the lease, a majority of the coordinators would not grant it to another node.
pub const COVERED: &str = "covered";
/// Each new holder gets a higher fencing token than the holder before it.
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
pub(crate) fn all() -> Vec<Property<Lease>> {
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
    if lease.fencing { Ok(()) } else { Err(unless::NOT_FENCED.to_string()) }
}

/// Returns a reason to waive `guarantee` for this run, if there is one. Guarantees that depend on
/// clocks are waived if the clock rates exceeded the drift that the lease tolerates. The rates may
/// come from the settings or from an intervention.
pub(crate) fn excuse(lease: &Lease, world: &World<Lease>, guarantee: &str) -> Option<String> {
    if !matches!(guarantee, ONE | COVERED | TOKENS | FRESH) {
        return None;
    }
    let rates = |id: NodeId| world.history().rates(id, lease.dial(id).rate_ppm());
    let fastest = lease.coordinator_ids().map(|id| rates(id).1).max().unwrap_or(TRUE_RATE_PPM);
    let slowest = lease.clients().map(|id| rates(id).0).min().unwrap_or(TRUE_RATE_PPM);
    let is_safe = drift_safe(lease.lease, lease.deadline, fastest, slowest);
    (!is_safe).then(|| unless::drift(fastest, slowest, lease.lease, lease.deadline))
}

/// Returns the nodes that are using the lease, each according to its own clock. The clocks are read
/// at the history's current time, which is when any node last emitted a note.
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

/// Whether coordinator `id` reserves the lease for `holder`, and so would deny it to all other
/// nodes. The reserved token, if there is one yet, must be at least `token`. A coordinator that is
/// down or waiting after a crash counts too, because it grants nothing.
fn reserves(world: &World<Lease>, id: NodeId, holder: NodeId, token: u32) -> bool {
    let slot = world.slot(id);
    let now = slot.clock.monotonic(world.history().now());
    let Some(Coordinator { table, .. }) = slot.node.coordinator() else { return false };
    match table {
        _ if slot.status == Status::Down => true,
        LeaseRecord::Waiting(window) => window.is_open(now),
        LeaseRecord::Kept(kept) => {
            let covers_token = kept.token.is_none_or(|kept| kept >= token);
            kept.holder == holder && covers_token && kept.window.is_open(now)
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
