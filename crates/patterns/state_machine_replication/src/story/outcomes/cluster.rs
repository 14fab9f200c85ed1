//! The state in which a run ends: whether another alert would get through, whether the nodes
//! agree, whether the database is up to date, and whether the operator is in contact.

use super::causes::{open_request, why_leaderless};
use super::is_replicated;
use super::obstacles::{self, told};
use super::requests::why_no_alert;
use crate::checks::guarantees::{CAN_COMMIT, COMPLETE, DURABLE, ONCE, SAME};
use crate::engine::algorithm::{Line, disabled_rule_names};
use crate::engine::machine::Status;
use crate::engine::message::{Item, Note};
use crate::story::Run;
use crate::story::facts::cluster::{nodes_where, running_where, steps};
use crate::text::{self, names};
use lesson::kit::words::{capitalize, count_in_words};
use lesson::run::trace::{Verdict, VerdictStatus};
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::{connection_obstacle, one_way_obstacle};
use sim::NodeId;

fn final_leader(run: &Run) -> Option<NodeId> {
    Some(run.settings.working_leader(run.end.world)?.0)
}

pub(super) fn further_alerts(run: &Run) -> Outcome {
    let raft = run.settings;
    let last = run.trace.last();
    let row = |result: &str, cell: &str, cause: String| {
        Outcome::new(last, result).because(cause).row("alerts", "Further alerts", cell).lasting()
    };
    let leader = final_leader(run);
    if is_replicated(run) && leader.is_none() {
        let outcome =
            row("Another alert would have to wait.", "Wait for a leader", why_leaderless(run));
        return outcome.failed_results(raft.sensors.into());
    }
    let sensors = || (1..=raft.sensors).map(|number| raft.sensor(number));
    let (blocked, faults): (Vec<_>, Vec<_>) =
        sensors().filter_map(|id| Some((id, way_in(run, id).or(endless_wait(run, id))?))).unzip();
    let Some(&first) = blocked.first() else {
        let unheard: Vec<_> = sensors().filter_map(|id| round_trip(run, id)).collect();
        if !unheard.is_empty() {
            let cause = told(run, "Not every sensor gets a reply, because ", &unheard, last) + ".";
            return row("One more alert would take effect.", "Work, unconfirmed", cause).costing(1);
        }
        let faults = told(run, ", although ", &obstacles::at_end(run, leader), last);
        let cause = match leader {
            Some(id) => format!("{} leads and reaches a majority{faults}.", text::node(id)),
            None => "No fault separates a sensor from its nodes in the end.".to_string(),
        };
        return row("The nodes can still act on an alert.", "Get through", cause);
    };
    let who = match blocked.len() {
        1 => run.trace.name(first).to_string(),
        count => format!("{count} sensors"),
    };
    let opening = match leader {
        _ if blocked.iter().all(|id| way_in(run, *id).is_none()) => {
            "A sensor sends nothing new until its previous request is answered. That answer is \
             missing, because "
        }
        Some(_) => "Alerts do not reach the leader, because ",
        None => "Alerts do not reach a listening node, because ",
    };
    let result = format!("In the end, a new alert from {who} would not get through.");
    row(&result, &format!("Not from {who}"), told(run, opening, &faults, last) + ".")
        .failed_results(blocked.len())
}

/// Returns the fault for which the open request of `sensor` never gets its reply.
fn endless_wait(run: &Run, sensor: NodeId) -> Option<DeliveryObstacle> {
    let last = run.trace.last();
    let open = open_request(run, sensor, last)?;
    if is_replicated(run) {
        round_trip(run, sensor)
    } else {
        obstacles::of_request(run, &open, last).pop()
    }
}

fn way_in(run: &Run, client: NodeId) -> Option<DeliveryObstacle> {
    client_obstacle(run, client, &|node| one_way_obstacle(run, client, node, run.trace.last()))
}

fn round_trip(run: &Run, client: NodeId) -> Option<DeliveryObstacle> {
    client_obstacle(run, client, &|node| connection_obstacle(run, client, node, run.trace.last()))
}

/// Returns the obstacle on the way `to` the leader, or else to every node that listens.
fn client_obstacle(
    run: &Run,
    client: NodeId,
    to: &dyn Fn(NodeId) -> Option<DeliveryObstacle>,
) -> Option<DeliveryObstacle> {
    match final_leader(run) {
        Some(leader) => to(leader),
        None => run.settings.listeners(client).map(to).reduce(Option::and)?,
    }
}

pub(super) fn agreement(run: &Run) -> Outcome {
    let last = run.trace.last();
    let row = |outcome: Outcome, cell: &str| {
        outcome.row("agreement", "The nodes’ states", cell).lasting()
    };
    if !is_replicated(run) {
        let (outcome, cell) = unreplicated_states(run);
        return row(outcome, cell);
    }
    if let Some((outcome, cell)) = run.trace.verdicts.iter().find_map(|it| violation(run, it)) {
        return row(outcome.failed(), cell);
    }
    let servers = run.end.world.nodes().filter_map(|(_, node)| node.server());
    let newest = servers.map(|it| it.applied).max().unwrap_or(0);
    let voters = run.settings.latest_voters(run.end.world);
    let lagging = running_where(run, last, &|it| it.applied < newest);
    let leader = final_leader(run);
    // The run may end just before the heartbeat that tells a follower of the last commit.
    let complete = running_where(run, last, &|it| it.log.last().index >= newest);
    let hears = |id| leader.is_some_and(|from| !run.is_cut_off(from, id, last));
    let is_about_to_apply = |id| complete.has(id) && hears(id);
    let behind =
        nodes_where(run, &|id| voters.has(id) && lagging.has(id) && !is_about_to_apply(id));
    if behind.count() == 0 {
        if let Some((outcome, cell)) = run.trace.verdicts.iter().find_map(|it| near_miss(run, it)) {
            return row(outcome.costing(1), cell);
        }
        let outcome = Outcome::new(last, "No running node is behind in the end.");
        return row(outcome.because("They have every committed entry."), "Running nodes agree");
    }
    let faults: Vec<_> =
        behind.iter().filter_map(|id| connection_obstacle(run, id, leader?, last)).collect();
    let why = told(run, ", because ", &faults, last);
    let cause = match leader {
        Some(_) => format!("The leader cannot bring every follower up to date{why}."),
        None => why_leaderless(run),
    };
    let outcome = Outcome::new(last, format!("The run ends with {} behind.", names::nodes(behind)));
    row(
        outcome.because(cause),
        &format!("{} behind", capitalize(&count_in_words(behind.count(), "node"))),
    )
    .costing(behind.count() as u64)
}

/// Returns the result, the cell and the cause for nodes that act alone. A node that is down counts
/// too, because a restart would not correct it.
fn unreplicated_states(run: &Run) -> (Outcome, &'static str) {
    let aware = nodes_where(run, &|id| {
        run.end.world.node(id).server().is_some_and(|it| it.machine.view.status == Status::ShutDown)
    });
    let cause = match aware.count() {
        0 => why_no_alert(run, run.trace.last(), "no alert is in effect"),
        _ => format!("The alert has reached {}, and no node passes it on.", names::nodes(aware)),
    };
    let outcome = |result| Outcome::new(run.trace.last(), result).because(&cause);
    if (1..run.settings.nodes.into()).contains(&aware.count()) {
        return (outcome("The nodes disagree about the machine for good.").failed(), "Disagree");
    }
    let cell = if aware.count() == 0 { "All miss the alert" } else { "Agree" };
    let agreed = outcome("The nodes agree on whether the machine is shut down.");
    (agreed.failed_results(usize::from(aware.count() == 0)), cell)
}

fn violation(run: &Run, verdict: &Verdict) -> Option<(Outcome, &'static str)> {
    let VerdictStatus::Broken(at, _) = verdict.status else { return None };
    let (result, cell, cause) = match verdict.name {
        COMPLETE | SAME => (
            "The nodes disagree about an entry that has already been applied.",
            "Disagree",
            why_diverged(run),
        ),
        ONCE => {
            ("A request takes effect twice.", "Input applied twice", "A retry is not recognized.")
        }
        _ => return None,
    };
    Some((Outcome::new(at, result).because(cause), cell))
}

/// Explains a guarantee that a missing rule breaks, in a run whose nodes agree in the end.
fn near_miss(run: &Run, verdict: &Verdict) -> Option<(Outcome, &'static str)> {
    let VerdictStatus::Broken(at, _) = verdict.status else { return None };
    let (result, cell, cause) = match verdict.name {
        DURABLE if !run.settings.is_enabled(Line::DiskFirst) => (
            "A committed entry is on too few disks.",
            "Agree by luck",
            "Nodes have confirmed an entry before writing it, so crashes right after its commit \
             could lose it.",
        ),
        CAN_COMMIT if !run.settings.is_enabled(Line::EmptyEntry) => (
            "The new leader has an older entry that it does not know to be committed.",
            "An entry must wait",
            "Without a no-op, the new leader can commit a leftover entry only together with the \
             next input.",
        ),
        _ => return None,
    };
    Some((Outcome::new(at, result).because(cause), cell))
}

fn why_diverged(run: &Run) -> &'static str {
    match disabled_rule_names(run.settings).collect::<Vec<_>>()[..] {
        ["committed-only"] => {
            "A node has acted without a commit, on an entry that the next leader lacks."
        }
        ["entry-before"] => {
            "A follower has accepted entries without checking for a gap, so its log differs from \
             the leader’s."
        }
        _ => "A node has acted on an entry that another node’s log does not have in that place.",
    }
}

pub(super) fn operator_contact(run: &Run) -> Outcome {
    let last = run.trace.last();
    let obstacle = round_trip(run, run.settings.operators());
    let state = if obstacle.is_some() { "out of contact" } else { "in contact" };
    let cause = match obstacle {
        Some(it) => told(run, "A check needs a request and a reply, but ", &[it], last) + ".",
        None => "The operator’s computer is running and connected.".to_string(),
    };
    Outcome::new(last, format!("In the end, the operator is {state}."))
        .because(cause)
        .row("operator", "The operator", &capitalize(state))
        .failed_results(usize::from(obstacle.is_some()))
        .lasting()
}

pub(super) fn database(run: &Run) -> Outcome {
    let raft = run.settings;
    let last = run.trace.last();
    let servers = run.end.world.nodes().filter_map(|(_, node)| node.server());
    let changes = servers.map(|it| it.machine.transitions.len()).max().unwrap_or(0);
    let taken = steps(run, &|it| matches!(it, Note::Took { item: Item::Transition(_), .. }));
    let is_behind = taken.iter().filter(|it| it.node == raft.database()).count() < changes;
    let obstacle = connection_obstacle(run, raft.database(), raft.stream(), last);
    let obstacle = obstacle
        .or(final_leader(run).and_then(|id| connection_obstacle(run, raft.stream(), id, last)));
    let (result, cell) = match obstacle {
        _ if is_behind => ("The database misses a change of the machine’s state.", "Out of date"),
        Some(_) => ("The database ends with a broken connection.", "Broken connection"),
        None => ("The database has the machine’s state.", "Up to date"),
    };
    let leader = final_leader(run).and_then(|id| run.end.world.node(id).server());
    let is_unknown = leader.is_some_and(|it| it.machine.transitions.len() < changes);
    let cause = if is_behind && is_unknown && !raft.is_enabled(Line::CommittedOnly) {
        "A node made that change without a commit, so the new leader cannot report it.".to_string()
    } else if let Some(it) = obstacle {
        told(run, "News comes from the leader through the event stream, but ", &[it], last) + "."
    } else if is_behind {
        let faults = told(run, ". In the end, ", &obstacles::at_end(run, None), last);
        format!("No leader has passed that change on{faults}.")
    } else {
        "The database has missed no change of the machine’s state.".to_string()
    };
    Outcome::new(last, result)
        .because(cause)
        .row("database", "The database", cell)
        .failed_results(usize::from(is_behind))
        .costing(u64::from(obstacle.is_some()))
        .lasting()
}
