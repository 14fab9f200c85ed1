//! The words for nodes and settings that several chapters share, and two ways to place a part.

use super::Run;
use super::facts::{is_on, leader_waits};
use crate::engine::algorithm::Line;
use crate::engine::cast::{FIRST_LEADER, letter, name, replica};
use crate::settings::{Reads, Replication};
use lesson::Latency;
use lesson::kit::words::english_list;
use lesson::telling::{Telling, ToldPart, intern_all};
use sim::NodeId;

/// Appends a part at `event`, or at the previous part if a fault has delayed that one.
pub(super) fn next_part<'t>(
    story: &'t mut Telling,
    id: &'static str,
    event: u32,
    title: &'static str,
) -> &'t mut ToldPart {
    let previous = story.parts.last().map_or(0, |part| part.event);
    story.part(id, event.max(previous), title)
}

/// Inserts a part whose place among the others depends on the settings.
pub(super) fn insert_part<'t>(
    story: &'t mut Telling,
    id: &'static str,
    event: u32,
    title: &'static str,
) -> &'t mut ToldPart {
    let index = story.parts.partition_point(|part| part.event <= event);
    story.parts.insert(index, ToldPart::new(id, event, title));
    &mut story.parts[index]
}

/// Returns the scene's key for a user's phone or a replica.
pub(super) fn key(id: NodeId) -> String {
    if id < FIRST_LEADER { format!("phone-{}", name(id)) } else { format!("node-{}", letter(id)) }
}

pub(super) fn keys(ids: &[NodeId]) -> &'static [&'static str] {
    intern_all(ids.iter().copied().map(key))
}

/// Names a replica as the scene does while `leader` leads. Marks it if the story has its color.
pub(super) fn role_under(leader: NodeId, id: NodeId) -> String {
    let (role, last_marked) =
        if id == leader { ("Leader", replica(1)) } else { ("Follower", replica(2)) };
    let text = format!("{role} {}", letter(id));
    if id <= last_marked { format!("[[{text}]]") } else { text }
}

/// Names a replica before any failover.
pub(super) fn role(id: NodeId) -> String {
    role_under(FIRST_LEADER, id)
}

pub(super) fn letters(ids: &[NodeId]) -> String {
    english_list(&ids.iter().map(|id| letter(*id).to_string()).collect::<Vec<_>>())
}

/// Returns the lag, which single copies keep to only if it is constant.
pub(super) fn usual_lag(run: &Run) -> String {
    let varies = if run.settings.latency == Latency::Constant { "" } else { " on average" };
    format!("{}{varies}", run.settings.lag)
}

/// Names the setting that decides when the leader confirms.
pub(super) fn replication(run: &Run) -> &'static str {
    match run.settings.replication {
        Replication::Async => "asynchronous replication",
        _ if !leader_waits(run) => "waiting switched off",
        Replication::Semi => "semi-synchronous replication",
        Replication::Sync => "synchronous replication",
    }
}

/// Says when the leader confirms.
pub(super) fn confirmation_rule(run: &Run) -> String {
    let awaited = match run.settings.replication {
        _ if !leader_waits(run) => "no follower",
        Replication::Sync => "every follower",
        Replication::Async | Replication::Semi => "one follower",
    };
    format!("With {}, “Saved” waits for {awaited}.", replication(run))
}

/// Names the setting that keeps a session from enforcing what the rule `remember` records.
pub(super) fn session_gap(run: &Run, remember: Line) -> Option<&'static str> {
    match remember {
        _ if run.settings.reads == Reads::Any => Some("reads at any node"),
        _ if !is_on(run, Line::WaitForPosition) => Some("nodes that ignore sessions"),
        _ if is_on(run, remember) => None,
        Line::RememberWrite => Some("sessions that ignore saves"),
        _ => Some("sessions that ignore reloads"),
    }
}
