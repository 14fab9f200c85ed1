//! The default script, which runs without the learner's help. It times the portfolio manager's
//! queries and her sale, a replica's cut connection, and a fall in prices.

use crate::engine::cast::MANAGER;
use crate::engine::message::Command;
use crate::{Federation, Workload};
use lesson::Cue;
use sim::{Fault, Intervention, NodeId, Time};

/// The price change in percent that happens while the replica is cut off.
pub(super) const FALL: i32 = -8;

/// Returns the default script. Its times are in tenths of `tick`, the interval between price
/// updates.
///
/// The manager sends a query. Then the primary of the last market feed is cut off from its
/// replicas, and its prices fall. The manager queries again and sells based on the result. Finally
/// the connection heals, and she queries once more.
pub(crate) fn script(it: &Federation) -> Vec<Cue<Federation>> {
    if it.workload != Workload::Story {
        return Vec::new();
    }
    let at = |tenths: u64, intervention| Cue::at(Time(it.tick.0 * tenths / 10), intervention);
    let ask = || Intervention::Command(MANAGER, Command::Ask);
    let feed = it.last_feed();
    let primary = it.replica(feed, 0);
    let replicas = (1..it.replicas).map(|replica| it.replica(feed, replica));
    let links: Vec<(NodeId, NodeId)> = replicas.map(|replica| (primary, replica)).collect();
    let mut cues = vec![at(10, ask())];
    if !it.reads_prices() {
        return cues;
    }
    if !links.is_empty() {
        cues.push(at(14, Intervention::Fault(Fault::Cut(links))));
    }
    cues.extend([at(19, Intervention::Command(primary, Command::Tick(FALL))), at(32, ask())]);
    if it.is_sellable() {
        cues.push(at(36, Intervention::Command(MANAGER, Command::Sell(primary))));
    }
    cues.extend([at(38, Intervention::Fault(Fault::Heal)), at(44, ask())]);
    cues
}
