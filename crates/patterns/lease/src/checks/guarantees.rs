//! The guarantees, such as "Never two lease holders at the same time", with their wording and their
//! checks. Each applies only under certain settings, and some are waived if clocks drift too much.
//! The sentences for violations are in `violations.rs`.

use super::history::{StaleTrade, StaleWrite};
use super::violations::{broken, unless};
use crate::engine::algorithm::Line;
use crate::engine::client::Holding;
use crate::engine::coordinator::{Coordinator, LeaseRecord};
use crate::engine::safety_margin::drift_safe;
use crate::{Coordination, Lease};
use lesson::kit::guarantees::{GuaranteeResult, guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Sometimes};
use sim::time::TRUE_RATE_PPM;
use sim::{GuaranteeCheck, NodeId, Protocol, Status, World};

/// Mutual exclusion: at most one node uses the lease at a time.
pub(crate) const ONE: &str = "one";
/// While a node uses the lease, a majority of the coordinators would not grant it to another node.
pub(crate) const COVERED: &str = "covered";
/// Each new holder gets a higher fencing token than the holder before it.
pub(crate) const TOKENS: &str = "tokens";
/// Writes are accepted in token order, which is the purpose of fencing.
pub(crate) const ORDER: &str = "order";
/// The store accepts no token below the highest that it has seen.
pub(crate) const HIGHEST: &str = "highest";
/// No trade uses a stale price. This is the end-to-end goal.
pub(crate) const FRESH: &str = "fresh";
/// Reachability: another node gets the lease after its holder has failed.
pub(crate) const TAKEOVER: &str = "takeover";
/// A node starts an update only while it holds the lease.
pub(crate) const HOLDER: &str = "holder";

/// The guarantees, ranked by how directly a user would notice a violation. `TAKEOVER` is a goal, so
/// its statements mean "reached" and "not reached".
pub(crate) const GUARANTEES: Guarantees<Lease> = guarantees![
    Guarantee::new(
        ONE,
        "Never two lease holders at the same time",
        "The leases of two nodes, each counted on the node's own clock, never overlap in true \
         time. A paused node holds its lease until that has expired, because its clock runs on. \
         A node that keeps using an expired lease counts as a holder, too.",
    )
    .exported_as("At most one valid holder at a time")
    .reported(
        "two nodes held the lease at the same time",
        "no two nodes have held the lease at the same time"
    )
    .ranked(2)
    .checked(|id| lease_guarantee(id, one))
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
    .checked(|id| lease_guarantee(id, covered))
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
    .checked(|id| lease_guarantee(id, tokens))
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
        "no write has been accepted after one with a higher token"
    )
    .ranked(3)
    .checked(|id| lease_guarantee(id, order).promised_if(fenced)),
    Guarantee::new(
        HIGHEST,
        "The store rejects tokens lower than the highest it has seen",
        "The store sees a token in a write, or when a new holder shows it while loading the price. \
         A write with an equal token may pass.",
    )
    .exported_as("No write is accepted below the highest token seen")
    .reported(
        "the store accepted a write without a current token",
        "no write has passed a higher token at the store"
    )
    .ranked(4)
    .checked(|id| lease_guarantee(id, highest).promised_if(fenced)),
    Guarantee::new(
        FRESH,
        "No trader buys at an outdated price",
        "Every trade is made at a price that was the current one at some moment since the trader \
         asked.",
    )
    .exported_as("No trade is made at a stale price")
    .reported(
        "a trader did not pay the most recently set price",
        "no trader has bought at an outdated price"
    )
    .ranked(1)
    .checked(|id| guarantee(id, Always, fresh).of_history().promised_if(fenced))
    .excused(excess_drift),
    Guarantee::new(
        TAKEOVER,
        "Another node takes over from a failed holder",
        "After the holder has crashed, paused, been cut off or got no renewal in time, another \
         node gets the lease.",
    )
    .exported_as("Another node takes over from a holder that fails")
    .reported(
        "another node took over from a failed lease holder",
        "no node has taken over from a failed lease holder"
    )
    .ranked(8)
    .checked(|id| guarantee(id, Sometimes, takeover).of_history().promised_if(leased)),
    Guarantee::new(
        HOLDER,
        "Only the lease holder starts to set the price",
        "When a node starts, it has a lease that has not expired on its own clock. It may still be \
         paused after that, so the store needs fencing, too.",
    )
    .reported(
        "a node started a write without the lease",
        "no node has started a write without the lease"
    )
    .ranked(5)
    .checked(|id| lease_guarantee(id, holder)),
];

/// Creates an invariant about leases or their tokens, which is not judged without leases.
fn lease_guarantee(
    id: &'static str,
    holds: fn(&Lease, &World<Lease>) -> GuaranteeResult,
) -> GuaranteeCheck<Lease> {
    guarantee(id, Always, holds)
        .of_history()
        .promised_if(leased)
        .with_limit_check(|lease, _| leased(lease))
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

/// Excuses a guarantee that depends on clocks, if the clock rates exceeded the drift that the lease
/// tolerates. The rates may come from the settings or from an intervention.
fn excess_drift(lease: &Lease, world: &World<Lease>) -> Option<String> {
    let (fastest, slowest) = worst_rates(lease, world);
    let is_safe = drift_safe(lease.lease, lease.deadline, fastest, slowest);
    (!is_safe).then(|| unless::drift(fastest, slowest, lease.lease, lease.deadline))
}

/// Returns the fastest rate of any coordinator's clock during the run, and the slowest rate of any
/// node's.
pub(super) fn worst_rates(lease: &Lease, world: &World<Lease>) -> (u32, u32) {
    let rates = |id: NodeId| world.history().rates(id, lease.initial_clock(id).rate_ppm());
    let fastest = lease.coordinator_ids().map(|id| rates(id).1).max().unwrap_or(TRUE_RATE_PPM);
    let slowest = lease.clients().map(|id| rates(id).0).min().unwrap_or(TRUE_RATE_PPM);
    (fastest, slowest)
}

/// Returns the nodes that are using the lease, each according to its own clock. The clocks are read
/// at the history's current time, which is when any node last emitted a note.
pub(crate) fn holders(lease: &Lease, world: &World<Lease>) -> Vec<(NodeId, Holding)> {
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

fn highest(lease: &Lease, world: &World<Lease>) -> Result<(), String> {
    match world.history().writes.outdated.or_else(|| write_after_load(lease, world)) {
        None => Ok(()),
        Some(StaleWrite { price, token, higher }) => Err(broken::highest(price, token, higher)),
    }
}

/// Finds a write that the store accepted after a `Load` with a higher token. A store without
/// fencing does not report such a token, but its reply shows that the write came later.
fn write_after_load(lease: &Lease, world: &World<Lease>) -> Option<StaleWrite> {
    if lease.fencing || !lease.is_enabled(Line::ShowNewToken) {
        return None;
    }
    let price = world.history().price();
    let token = world.history().writes.last_token;
    lease.clients().find_map(|id| {
        let client = world.node(id).client()?;
        let higher = client.holding?.token;
        let is_replaced = client.copied?.price != price;
        (is_replaced && token < higher).then_some(StaleWrite { price, token, higher })
    })
}

fn fresh(_: &Lease, world: &World<Lease>) -> Result<(), String> {
    match world.history().trades.first {
        None => Ok(()),
        Some(StaleTrade { paid, at, is }) => Err(broken::fresh(paid, at, is)),
    }
}

fn takeover(_: &Lease, world: &World<Lease>) -> Result<(), String> {
    require(world.history().failover.0.has_happened, broken::TAKEOVER)
}

fn holder(_: &Lease, world: &World<Lease>) -> Result<(), String> {
    let history = world.history();
    let has_expired = |id: NodeId| {
        let slot = world.slot(id);
        let holding = slot.node.client().and_then(|client| client.holding);
        holding.is_some_and(|it| !it.window.is_open(slot.clock.monotonic(history.now())))
    };
    match history.writes.unleased.or(history.starting.filter(|(who, _)| has_expired(*who))) {
        None => Ok(()),
        Some((who, price)) => Err(broken::holder(who, price)),
    }
}
