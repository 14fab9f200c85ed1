//! The meaning of the reader's faults for the manager, the engine and the sources.

use super::Run;
use super::facts::is_central;
use crate::engine::algorithm::Line;
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::message::Message;
use crate::text::short_duration;
use lesson::telling::FaultOrRepair;
use sim::NodeId;
use sim::fault::MessageFault;

const LAPTOP: &str = "the manager's laptop";

/// A primary has the name of its source, which may still answer without it.
pub(super) const NOUNS: &[(&str, &str)] = &[
    (crate::text::MANAGER, LAPTOP),
    ("Query engine", "the query engine"),
    ("Central database", "the central database"),
    ("Portfolio DB", "Portfolio DB's primary"),
    ("Portfolio DB replica", "Portfolio DB's replica"),
    ("Feed A", "Feed A's primary"),
    ("Feed A replica", "Feed A's replica"),
    ("Feed B", "Feed B's primary"),
    ("Feed B replica", "Feed B's replica"),
    ("Analytics", "the Analytics primary"),
    ("Analytics replica", "the Analytics replica"),
];

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let text = match *fault {
        FaultOrRepair::Crash(MANAGER) => {
            "The manager loses any result on her screen, and cannot query or sell until her \
             laptop is back."
        }
        FaultOrRepair::Crash(ENGINE) if is_central(run) => {
            "Every query goes through this one machine. It loses its copy, and answers nothing \
             until it is back."
        }
        FaultOrRepair::Crash(ENGINE) => {
            "Every query goes through the engine. It forgets its open queries, but the data is \
             safe at the sources."
        }
        FaultOrRepair::Crash(_) if run.settings.replicas == 1 && is_central(run) => {
            "The primary is this source's only machine. The central copy keeps the rows that it \
             has, but gets no newer ones from there."
        }
        FaultOrRepair::Crash(_) if run.settings.replicas == 1 => {
            "This source has no replica, so no machine is left to serve its sub-queries."
        }
        FaultOrRepair::Crash(id) if run.settings.replica_of(id) == 0 => {
            "The primary has the source's live data. A replica keeps its copy, but that copy now \
             ages, because no more updates are sent."
        }
        FaultOrRepair::Crash(_) => {
            "The engine asks replicas first, and is not told of the crash. It notices only when \
             a sub-query gets no reply. A crash does not stop rows that are already on their way."
        }
        FaultOrRepair::Restart(ENGINE) if is_central(run) => {
            "It has lost its copy in the crash, so it starts a new one at once."
        }
        FaultOrRepair::Restart(ENGINE) => {
            "It holds no data of its own, so it has nothing to recover before the next query."
        }
        FaultOrRepair::Restart(MANAGER) => "Her screen is empty until a new query has its result.",
        FaultOrRepair::Restart(id) if run.settings.replica_of(id) > 0 => {
            "It has its copy from before the crash, which stays that old until the next update."
        }
        FaultOrRepair::Restart(_) => "Its data was on its disk, so it can serve sub-queries again.",
        FaultOrRepair::Split(ref side) if run.is_cut_off(MANAGER, ENGINE, event) => {
            return Some(manager_cut_off(run, side));
        }
        FaultOrRepair::Split(_) if is_central(run) => {
            "Queries read the central copy, so they need not cross the cut. A new copy or a sale \
             has to reach the source."
        }
        FaultOrRepair::Split(ref side) if side.iter().all(|id| is_replicated_primary(run, *id)) => {
            "The engine asks replicas first, and this cut spares them. But a cut-off primary \
             cannot update its replica, or answer in its place."
        }
        FaultOrRepair::Split(_) => {
            "No sub-query, update or sale crosses the cut. To the engine, a machine on the other \
             side looks as if it had crashed."
        }
        FaultOrRepair::Command(_, "slow" | "speed") if is_central(run) => {
            "This machine now serves copies at another speed. Queries read the central copy, so \
             they do not wait for it."
        }
        FaultOrRepair::Command(_, "slow" | "speed") => {
            "This machine now serves sub-queries at another speed. That matters only if the \
             engine asks it, because a join waits for its slowest source."
        }
        FaultOrRepair::Message(_, MessageFault::Deliver) => return None,
        FaultOrRepair::Message(index, MessageFault::Duplicate) => second_copy(run, index)?,
        FaultOrRepair::Message(index, _) => missing_message(run, index)?,
        _ => return None,
    };
    Some(text.to_string())
}

fn is_replicated_primary(run: &Run, node: NodeId) -> bool {
    node > ENGINE && run.settings.replicas > 1 && run.settings.replica_of(node) == 0
}

/// Explains a cut between the manager and the engine, whose smaller side is `side`.
fn manager_cut_off(run: &Run, side: &[NodeId]) -> String {
    let timeout = short_duration(run.settings.manager_timeout());
    let text = format!(
        "While the cut lasts, the manager's queries and their results are lost. Her laptop sends a \
         query again only after {timeout}."
    );
    if !side.contains(&ENGINE) {
        return text;
    }
    let engine = run.trace.name(ENGINE).to_ascii_lowercase();
    format!(
        "{text} Sources across the cut are out of reach for the {engine} too. A sale does not pass \
         through it."
    )
}

/// Says how the federation deals with a message that is lost or late.
fn missing_message(run: &Run, index: usize) -> Option<&'static str> {
    let name = run.trace.messages.get(index)?.name;
    let machine = if name.from == ENGINE { name.to } else { name.from };
    let has_next =
        || run.settings.replica_of(machine) > 0 && run.settings.is_enabled(Line::NextReplica);
    Some(match run.end.payloads.get(index)? {
        Message::Ask { .. } | Message::Answer(_) => {
            "If no result comes before its timeout, the laptop sends the query again, up to three \
             times. Until then, her screen gets nothing new from it."
        }
        Message::Replicate { .. } => {
            "Nobody resends an update, but each one carries all changes so far. The replica keeps \
             its older data until any newer update arrives."
        }
        Message::Sell { .. } => {
            "The manager sends a sell order only once. Her shares are sold only if it arrives, at \
             the price of that moment."
        }
        Message::Sold { .. } => {
            "The shares are already sold. Nobody repeats this confirmation, so the manager learns \
             the price only if it arrives."
        }
        _ if has_next() => {
            "If the replica's reply does not come before the timeout, the engine asks the next \
             machine of that source, and the primary last."
        }
        Message::Query { id, .. } | Message::Rows { id, .. } if id.query == 0 => {
            "If the table misses the timeout, this copy lacks it. Only queries that need this \
             table notice: they read an earlier copy, or else ask its source."
        }
        _ => {
            "No further machine of this source is asked. If no rows come before the timeout, the \
             result goes without that source."
        }
    })
}

/// Says how the federation deals with a duplicate.
fn second_copy(run: &Run, index: usize) -> Option<&'static str> {
    Some(match run.end.payloads.get(index)? {
        Message::Ask { .. } | Message::Answer(_) => {
            "Queries are numbered, so the laptop takes the first result for this one, and ignores \
             any other."
        }
        Message::Query { .. } => {
            "A machine that gets both copies handles both, but only its first reply counts."
        }
        Message::Rows { .. } | Message::TooOld { .. } => {
            "Each reply names the request that it answers, so the second copy is recognized and \
             ignored."
        }
        Message::Replicate { .. } => {
            "An update carries the data itself, so getting the same one twice adds nothing to the \
             replica."
        }
        Message::Sell { .. } if !run.settings.is_enabled(Line::SellOnce) => return None,
        Message::Sell { .. } | Message::Sold { .. } => {
            "The order has a number, so the feed sells the shares only once, and the manager \
             counts only one confirmation."
        }
    })
}
