//! Logs: what is appended, committed, applied, repaired, and kept in a snapshot.

use super::elections::voters_of;
use super::{Now, cluster, name};
use crate::lesson::Beat;
use crate::patterns::kit::story::part;
use crate::patterns::state_machine_replication::guarantees::voters_before;
use crate::patterns::state_machine_replication::history::Wrong;
use crate::patterns::state_machine_replication::log::{Entry, Position, What};
use crate::patterns::state_machine_replication::message::{Message, Note, Why};
use crate::patterns::state_machine_replication::state::Server;
use crate::patterns::state_machine_replication::text::story::{self as text, Commits, Fresh, Lost};
use crate::patterns::state_machine_replication::voters::Voters;
use crate::patterns::state_machine_replication::{Line, Raft};
use crate::sim::{Event, Journey, NodeId};

pub(super) fn parts(raft: &Raft) -> Vec<Beat<Raft>> {
    let mut all = vec![
        part("appends", appends).asking(text::WHEN_WILL_IT_ACT, waits_for_others, when_it_acts),
        part("commits", commits),
    ];
    if raft.nodes > 1 {
        all.push(part("applied", applied));
    }
    all
}

/// Logs that part, and what is no longer in a log.
pub(super) fn trouble(raft: &Raft) -> Vec<Beat<Raft>> {
    let mut all = Vec::new();
    if raft.nodes > 1 {
        all.extend([part("lacks", lacks), part("cut", cut)]);
    }
    if raft.nodes > 1 && raft.keeps(Line::OwnTerm) {
        all.push(part("old-term", old_term));
    }
    if raft.snapshot.is_some() {
        all.push(part("snapshot", snapshot));
    }
    // A node that has lost its log is sent what the leader has, and that may be a snapshot.
    if raft.snapshot.is_some() && raft.nodes > 1 {
        all.push(part("installed", installed));
    }
    all
}

/// On so many disks of these voters is the entry of `term` at `index`, or a snapshot that stands
/// for it.
fn copies(now: &Now<'_>, voters: Voters, index: u32, term: u32) -> usize {
    let has = |server: &Server| {
        let log = &server.disk.log;
        log.base().index >= index || log.term(index) == Some(term)
    };
    voters.iter().filter(|id| now.world.node(*id).server().is_some_and(has)).count()
}

fn appends(now: &Now<'_>) -> Option<String> {
    let (who, ask, index) = now.notes().find_map(|(who, note)| match note {
        Note::TakesUp { request, index } => Some((who, request.ask, *index)),
        _ => None,
    })?;
    let carries = |message: &Message| match message {
        Message::Append { prev, entries, .. } => prev.index + entries.len() as u32 >= index,
        _ => false,
    };
    let gets_it = |to: &NodeId| {
        let mut sent = now.step.sent.iter().map(|id| &now.flights[*id as usize]);
        sent.any(|flight| flight.name.to == *to && carries(&flight.message))
    };
    let receivers: Vec<NodeId> = now.protocol.others(who).filter(gets_it).collect();
    let server = now.world.node(who).server()?;
    let fresh = match (server.applied >= index, server.commit >= index) {
        (false, _) => Fresh::NotApplied,
        (true, true) => Fresh::Alone,
        (true, false) => Fresh::AtOnce,
    };
    let others = now.protocol.others(who).count();
    Some(text::appends(who, (ask, index), (&receivers, others), fresh))
}

/// Whether the entry waits for a majority that is not all: with two nodes it would be.
fn waits_for_others(now: &Now<'_>) -> bool {
    let is_applied = now.notes().any(|(_, note)| matches!(note, Note::Applied { .. }));
    now.protocol.electorate(now.world).count() > 2 && !is_applied
}

/// How many disks of voters hold entry `index` as far as this leader knows, its own among them.
fn known(now: &Now<'_>, leader: NodeId, index: u32) -> Option<usize> {
    let server = now.world.node(leader).server()?;
    let peers = &server.lead()?.peers;
    let has = |id: &NodeId| match *id == leader {
        true => server.saved >= index,
        false => peers.get(id).is_some_and(|peer| peer.matched >= Some(index)),
    };
    Some(now.protocol.voters(server).iter().filter(has).count())
}

fn when_it_acts(now: &Now<'_>) -> Option<usize> {
    const AT_ONCE: usize = 0;
    const WITH_A_MAJORITY: usize = 1;
    let (who, index) = now.notes().find_map(|(who, note)| match note {
        Note::Applied { index, .. } => Some((who, *index)),
        _ => None,
    })?;
    // What the leader knows when it applies it.
    let known = known(now, who, index)?;
    let is_majority = known >= voters_of(now, who)?.majority();
    Some(if is_majority { WITH_A_MAJORITY } else { AT_ONCE })
}

/// Why there is a leader at all: somebody has to say what comes first.
pub(super) fn order(now: &Now<'_>) -> Option<String> {
    let (who, request, index) = now.notes().find_map(|(who, note)| match note {
        Note::TakesUp { request, index } => Some((who, request, *index)),
        _ => None,
    })?;
    let server = now.world.node(who).server()?;
    let entry = server.log.get(index - 1)?;
    let What::Apply(before) = entry.what else { return None };
    // A new leader may not know yet that an earlier one has committed it.
    let is_committed = server.commit >= index - 1
        || now.world.history().committed().get(index as usize - 2) == Some(entry);
    let together = !is_committed && before.client != request.client;
    together.then(|| {
        let [first, other] = [before, *request].map(|it| (it.ask, name(now, it.client)));
        text::order(who, (first.0, &first.1), (other.0, &other.1), index)
    })
}

fn has_request(entries: &[Entry]) -> bool {
    entries.iter().any(|entry| matches!(entry.what, What::Apply(_)))
}

fn commits(now: &Now<'_>) -> Option<String> {
    let (who, index) = now.notes().find_map(|(who, note)| match note {
        Note::Committed { index, entries, .. } if has_request(entries) => Some((who, *index)),
        _ => None,
    })?;
    let server = now.world.node(who).server()?;
    // The commit may have let the leader append the next membership change, or remove itself.
    let has_changed = now.notes().any(|(_, note)| matches!(note, Note::Counts { .. }));
    let has_left =
        now.notes().any(|(_, note)| matches!(note, Note::StepsDown { why: Why::Removed, .. }));
    if server.lead().is_none() && !has_left {
        return None;
    }
    let (voters, known) = match server.log.voters().filter(|_| has_changed) {
        Some((change, _)) => (voters_before(now.protocol, server, change), None),
        None => (now.protocol.voters(server), known(now, who, index)),
    };
    let have = copies(now, voters, index, server.log.term(index)?);
    let known = known.unwrap_or(voters.majority()).min(have);
    let commits = match now.protocol.nodes {
        1 => Commits::Alone,
        _ if voters.iter().eq([who]) => Commits::OnlyVoter,
        _ if have < voters.majority() => Commits::TooEarly(have),
        _ if now.protocol.keeps_what_is_committed() => Commits::ForGood(known),
        _ => Commits::Perhaps(known),
    };
    Some(text::commits(who, index, cluster(now, voters), commits))
}

/// Two or more nodes are up, and all of them have applied the same request.
fn applied(now: &Now<'_>) -> Option<String> {
    let up = now.protocol.servers().filter(|id| now.world.is_up(*id));
    let servers: Vec<&Server> = up.filter_map(|id| now.world.node(id).server()).collect();
    let least = servers.iter().map(|server| server.applied).min()?;
    if servers.len() < 2 {
        return None;
    }
    // The last request of a client that this node has applied is the first to look at: the others
    // have applied it, or an earlier one, or none.
    let all = |client: &NodeId| {
        let last = |it: &&Server| it.machine.sessions.get(client).map(|it| it.sequence);
        servers.iter().map(last).min().flatten()
    };
    let sessions = &servers.first()?.machine.sessions;
    let (client, number) = sessions.keys().find_map(|client| Some((client, all(client)?)))?;
    let told = servers.iter().all(|server| server.commit >= least);
    let same = servers.iter().all(|server| server.machine == servers[0].machine);
    Some(text::applied(servers.len(), &name(now, *client), number, told, same))
}

fn lacks(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Mismatch { at, hint } => {
            Some(text::lacks(who, *at, hint.index, is_on_its_way(now, who, *at)))
        }
        _ => None,
    })
}

/// Whether a message that has not arrived yet brings this entry.
fn is_on_its_way(now: &Now<'_>, to: NodeId, at: Position) -> bool {
    let brings = |message: &Message| match message {
        Message::Append { prev, entries, .. } => {
            let place = at.index.checked_sub(prev.index + 1);
            let entry = place.and_then(|place| entries.get(place as usize));
            entry.is_some_and(|entry| entry.term == at.term)
        }
        _ => false,
    };
    now.flights.iter().any(|flight| {
        let has_ended = matches!(flight.journey, Journey::Arrived(_) | Journey::Lost(..));
        flight.name.to == to && !has_ended && brings(&flight.message)
    })
}

/// What losing these entries means, which were at `from`.
fn lost(now: &Now<'_>, from: u32, entries: &[Entry]) -> Lost {
    let committed = now.world.history().committed();
    let mut both = entries.iter().zip(committed.get(from as usize - 1..).unwrap_or_default());
    match (both.any(|(cut, kept)| cut == kept), now.protocol.keeps(Line::CommittedOnly)) {
        (true, _) => Lost::Committed,
        (false, true) if now.world.history().wrong.contains_key(&Wrong::Applied) => Lost::Disputed,
        // Who waits for the commit index has applied none of them.
        (false, true) => Lost::Uncommitted,
        (false, false) => Lost::Applied,
    }
}

fn cut(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Cut { from, entries } => {
            let is_replaced = now.world.node(who).server()?.log.last().index >= *from;
            Some(text::cut(who, entries.len(), *from, is_replaced, lost(now, *from, entries)))
        }
        _ => None,
    })
}

/// An entry of an earlier term that a majority has, and that is not committed by that (Figure 8).
fn old_term(now: &Now<'_>) -> Option<String> {
    // A leader counts when a follower answers and when its own disk has written.
    let leader = match &now.step.event {
        Some(Event::Deliver { to, .. }) => *to,
        Some(Event::Forced { node, .. }) => *node,
        _ => return None,
    };
    let server = now.world.node(leader).server()?;
    server.lead()?;
    let voters = now.protocol.voters(server);
    let have = |index: &u32| known(now, leader, *index).unwrap_or(0);
    let mut open = (server.commit + 1..=server.log.last().index).rev();
    let index = open.find(|index| have(index) >= voters.majority())?;
    let term = server.log.term(index).filter(|term| *term < server.term)?;
    let entry = Position::new(term, index);
    Some(text::old_term(leader, server.term, entry, (have(&index), cluster(now, voters))))
}

fn snapshot(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Snapshot { last } => {
            Some(text::snapshot(who, last.index, now.protocol.keeps(Line::ApplyOnce)))
        }
        _ => None,
    })
}

fn installed(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Installed { last } => Some(text::installed(who, last.index)),
        _ => None,
    })
}
