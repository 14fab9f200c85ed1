//! The guarantees, such as "Never two lease holders at the same time", with their wording and their
//! checks. Each applies only under certain settings, and some are waived if clocks drift too much.
//! The sentences for violations are in `violations.rs`.

use super::history::{StaleTrade, StaleWrite};
use super::violations::{broken, unless};
use crate::engine::client::Holding;
use crate::engine::coordinator::{Coordinator, LeaseRecord};
use crate::engine::safety_margin::drift_safe;
use crate::kit::guarantees::guarantee;
use crate::sim::When::{Always, Sometimes};
use crate::sim::time::TRUE_RATE_PPM;
use crate::sim::{NodeId, Protocol, Status, World};
use crate::{Coordination, Lease};
use pieces::{Guarantee, Guarantees, guarantees};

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

/// The guarantees, ranked by how directly a user would notice a violation. `TAKEOVER` is a goal, so
/// its statements mean "reached" and "not reached".
pub(crate) const GUARANTEES: Guarantees<Lease> = guarantees![
    Guarantee::new(
        ONE,
        "Never two lease holders at the same time",
        "The leases of two nodes, each counted on the node's own clock, never overlap in true \
         time. A paused node holds its lease until that has expired, because its clock runs on.",
    )
    .exported_as("At most one valid holder at a time")
    .reported(
        "two nodes held the lease at the same time",
        "no two nodes have held the lease at the same time"
    )
    .ranked(2)
    .checked(|id| guarantee(id, Always, one).of_history().given(leased))
    .excused(excess_drift),
    Guarantee::new(
        COVERED,
        "The coordinator's timer outlasts the holder's",
        "As long as a node uses the lease, the coordinator keeps it for that node; of three, a \
         majority does. One that is down or waits after a crash grants nothing either.",
    )
    .exported_as("What a holder believes, the coordinator believes")
    .reported(
        "a node used a lease that was no longer reserved for it",
        "no node has used a lease that was no longer reserved for it"
    )
    .ranked(6)
    .checked(|id| guarantee(id, Always, covered).of_history().given(leased))
    .excused(excess_drift),
    Guarantee::new(
        TOKENS,
        "Every new holder gets a higher token",
        "Tokens grow in the order in which nodes get the lease. A renewal keeps its token.",
    )
    .exported_as("Every new holder has a higher token")
    .reported(
        "a new lease holder did not get a higher token",
        "no new lease holder has received an old token"
    )
    .ranked(7)
    .checked(|id| guarantee(id, Always, tokens).of_history().given(leased))
    .excused(excess_drift),
    Guarantee::new(
        ORDER,
        "The store accepts writes in the order of their tokens",
        "Once a write with a token was accepted, none with a lower one is, however long a node was \
         paused or a message on its way.",
    )
    .exported_as("Writes are accepted in the order of their tokens")
    .reported(
        "an outdated write overwrote a newer price",
        "no outdated write has overwritten a newer price"
    )
    .ranked(3)
    .checked(|id| guarantee(id, Always, order).of_history().given(fenced)),
    Guarantee::new(
        HIGHEST,
        "The store rejects tokens lower than the highest it has seen",
        "A new holder shows its token to the store before it relies on the price. An equal token \
         belongs to the same holder.",
    )
    .exported_as("No write is accepted below the highest token seen")
    .reported(
        "the store accepted a write without a current token",
        "no write has passed a higher token at the store"
    )
    .ranked(4)
    .checked(|id| guarantee(id, Always, highest).of_history().given(fenced)),
    Guarantee::new(
        FRESH,
        "No trader buys at an outdated price",
        "Every trade is made at a price that was the current one at some moment since the trader \
         asked.",
    )
    .exported_as("No trade is made at a stale price")
    .reported(
        "a trader did not pay the store's current price",
        "no trader has bought at an outdated price"
    )
    .ranked(1)
    .checked(|id| guarantee(id, Always, fresh).of_history().given(fenced))
    .excused(excess_drift),
    Guarantee::new(
        TAKEOVER,
        "Another node takes over from a failed holder",
        "After the holder has crashed, paused or been cut off, another node gets the lease.",
    )
    .exported_as("Another node takes over from a holder that fails")
    .reported(
        "another node took over from a failed lease holder",
        "no node has taken over from a failed lease holder"
    )
    .ranked(8)
    .checked(|id| guarantee(id, Sometimes, takeover).of_history().given(leased)),
    Guarantee::new(
        HOLDER,
        "Only the lease holder starts to set the price",
        "A node checks its lease before it starts. It may still be paused after that check, so \
         the store needs fencing, too.",
    )
    .reported(
        "a node started a write without the lease",
        "no node has started a write without the lease"
    )
    .ranked(5)
    .checked(|id| guarantee(id, Always, holder).of_history().given(leased)),
];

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

/// Excuses a guarantee that depends on clocks, if the clock rates exceeded the drift that the lease
/// tolerates. The rates may come from the settings or from an intervention.
fn excess_drift(lease: &Lease, world: &World<Lease>) -> Option<String> {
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
