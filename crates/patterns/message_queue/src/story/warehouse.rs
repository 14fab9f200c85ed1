//! Tells the state in which a run ends: whether new orders could ship, and who could pack them.

use super::Run;
use super::causes::{outage, packers_obstacle, partitions_obstacle};
use super::facts::PACKER_1;
use crate::engine::protocol::{BROKER, Cluster, SHOP};
use lesson::kit::words::{capitalize, english_list};
use lesson::telling::Outcome;
use pieces::causes::{obstacle_clause, one_way_obstacle};

pub(super) fn new_orders(run: &Run) -> Outcome {
    let obstacle = first_obstacle(run);
    let failures = usize::from(obstacle.is_some());
    let (fate, cause) = obstacle.unwrap_or((
        "would ship",
        "the way from the shop to a working packer and on to the dock is open".to_string(),
    ));
    Outcome::new(run.trace.last(), format!("From now on, new orders {fate}."))
        .because(format!("{}.", capitalize(&cause)))
        .row("new-orders", "New orders", &capitalize(fate))
        .failed_results(failures)
        .lasting()
}

fn first_obstacle(run: &Run) -> Option<(&'static str, String)> {
    if let Some(fault) = outage(run, SHOP) {
        return Some(("cannot be placed", fault));
    }
    let last = run.trace.last();
    let way_to = |node| Some(obstacle_clause(run, one_way_obstacle(run, SHOP, node, last)?, last));
    let Some(broker) = run.end.world.broker() else {
        let call = way_to(run.settings.node_of(PACKER_1)).map(|it| ("would not ship", it));
        return call.or(packers_obstacle(run, PACKER_1).map(|it| ("would pile up", it)));
    };
    if let Some(fault) = way_to(BROKER) {
        return Some(("would wait", fault));
    }
    let is_total = broker.partitions.iter().all(|it| partitions_obstacle(run, it).is_some());
    let fate = if is_total { "would pile up" } else { "would partly pile up" };
    Some((fate, broker.partitions.iter().find_map(|it| partitions_obstacle(run, it))?))
}

pub(super) fn packers(run: &Run) -> Outcome {
    let total = run.settings.packer_ids().count();
    let mut faults: Vec<String> =
        run.settings.packer_ids().filter_map(|packer| packers_obstacle(run, packer)).collect();
    let working = total - faults.len();
    let cell = format!("{working} of {total}");
    let noun = if total == 1 { "packer" } else { "packers" };
    let verb = if working == 1 || total == 1 { "is" } else { "are" };
    let idle = faults.len() as u64;
    faults.dedup();
    let cause = if faults.is_empty() {
        "By the end of the run, every packer is up and reaches the dock.".to_string()
    } else {
        format!("{}.", capitalize(&english_list(&faults)))
    };
    let text = format!("In the end, {cell} {noun} {verb} in working order.");
    Outcome::new(run.trace.last(), text)
        .because(cause)
        .row("packers", "Working packers", &cell)
        .costing(idle)
        .lasting()
}
