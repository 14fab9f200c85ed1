//! The status lines below the table of logs in the Raft scene, and their order. Most lines show a
//! count: of votes, copies of an entry, confirmations for a read, voters or running nodes. The
//! others report a removed entry, a missing leader, or the time left on a lease. `table.rs` draws
//! them.

use super::cue::{APPENDING, ODD_SIZE};
use super::factory_state::Condition;
use super::node::has_successor;
use super::{SceneContext, observers};
use crate::engine::log::{Entry, Payload};
use crate::engine::machine::Action;
use crate::engine::message::Note;
use crate::engine::rules::Answer;
use crate::engine::state::{Role, Server};
use crate::engine::voters::Voters;
use crate::text::{self, letter, names};
use lesson::draw::{Color, Sign};
use lesson::kit::words::english_list;
use sim::{NodeId, Span};

/// The time for which free play, whose clock does not stop at an event, reports a truncation.
const TRUNCATION_SHOWN: Span = Span::ms(60);

/// A leader's count of the copies of one entry.
pub(super) struct ReplicaCount {
    pub(crate) leader: NodeId,
    pub(crate) index: u32,
    /// The voters that the leader knows to have the entry on disk.
    pub(crate) stored: Vec<NodeId>,
    pub(crate) is_committed: bool,
    /// Whether the entry is still uncommitted, or was committed by the current event.
    pub(crate) is_current: bool,
}

/// One status line below the log table: a short `figure` such as "3 of 5", and an explanation.
pub(super) struct StatusLine {
    pub(crate) key: String,
    pub(crate) figure: String,
    /// Alternative wordings of the explanation, longest first. The first that fits is shown.
    pub(crate) wordings: Vec<String>,
    pub(crate) color: Color,
    pub(crate) sign: Sign,
}

fn line<const N: usize>(
    key: &str,
    figure: String,
    wordings: [&str; N],
    (color, sign): (Color, Sign),
) -> StatusLine {
    StatusLine {
        key: key.to_string(),
        figure,
        wordings: wordings.map(String::from).into(),
        color,
        sign,
    }
}

const GOOD: (Color, Sign) = (Color::Answer, Sign::Check);
const PENDING: (Color, Sign) = (Color::Warn, Sign::Wait);
const BAD: (Color, Sign) = (Color::Bad, Sign::Cross);

fn share(count: usize, voters: Voters) -> String {
    format!("{count} of {}", voters.count())
}

/// Returns each leader's replica count for one entry. If the leader has just committed an entry,
/// that entry is counted. Otherwise it is the entry that it awaits, or the last entry if all are
/// committed.
pub(super) fn replica_counts(ctx: &SceneContext<'_>) -> Vec<ReplicaCount> {
    let count = |(leader, server): (NodeId, &Server)| {
        let before = ctx.shot.before.node(leader).server()?.commit;
        let has_just_committed = before < server.commit;
        let is_committed = has_just_committed || server.commit >= server.log.last().index;
        let index =
            if is_committed { server.commit } else { ctx.raft.awaited_entry(leader, server) };
        let stored = ctx.raft.known_copies(leader, server, index);
        let is_current = has_just_committed || !is_committed;
        (index > 0).then_some(ReplicaCount { leader, index, stored, is_committed, is_current })
    };
    ctx.leaders().filter_map(count).collect()
}

/// Returns the number of votes that a candidate has received. A leader no longer stores its votes,
/// so for a new leader this returns the size of a majority. A leader counts as new until it appends
/// anything after its no-op or commits an entry of its term.
fn votes(ctx: &SceneContext<'_>, server: &Server) -> Option<usize> {
    let voters = ctx.raft.voters(server);
    match &server.role {
        Role::Candidate(votes) => {
            Some(voters.iter().filter(|id| votes.get(id) == Some(&Answer::Yes)).count())
        }
        Role::Leader(_) => {
            let previous = server.log.term(server.log.last().index.saturating_sub(1));
            let is_new = server.read_index().is_none() && previous != Some(server.term);
            is_new.then_some(voters.majority())
        }
        Role::Follower(_) | Role::PreCandidate(_) | Role::Halted => None,
    }
}

/// Returns what remains of a leader's lease by its own clock.
pub(super) fn lease_left(ctx: &SceneContext<'_>, id: NodeId, server: &Server) -> Option<Span> {
    server.lead()?.lease.0.left(ctx.shot.world.slot(id).clock.monotonic(ctx.shot.now()))
}

/// Returns the log truncations that have just happened, each as (node, index of the first removed
/// entry, removed entries).
pub(super) fn truncations<'s>(ctx: &SceneContext<'s>) -> Vec<(NodeId, u32, &'s [Entry])> {
    let recent = ctx.shot.notes().iter().rev();
    let shown_for = if ctx.is_live() { TRUNCATION_SHOWN } else { Span(0) };
    let recent =
        recent.take_while(|it| ctx.shot.now().since(ctx.shot.trace.record(it.0).time) <= shown_for);
    let cuts = recent.filter_map(|(_, who, note)| match note {
        Note::Cut { from, entries } => Some((*who, *from, entries.as_slice())),
        _ => None,
    });
    cuts.collect()
}

/// Returns the lines to show, the most important first.
pub(super) fn lines(ctx: &SceneContext<'_>, counts: &[ReplicaCount]) -> Vec<StatusLine> {
    let copies = counts.iter().filter_map(|count| copies(ctx, count, counts.len()));
    let (mut lines, mut settled) = (Vec::from_iter(overwritten(ctx)), Vec::new());
    lines.extend(uncommitted(ctx));
    if counts.len() < 2 {
        lines.extend(elections(ctx));
    }
    // If any leader's count is current, the counts of all leaders go near the top, so that rival
    // leaders appear together. Otherwise they go last.
    let is_current = counts.iter().any(|count| count.is_current);
    if is_current { &mut lines } else { &mut settled }.extend(copies);
    for (id, server) in ctx.leaders() {
        lines.extend(read(ctx, id, server).or_else(|| lease(ctx, id, server)));
    }
    if lines.is_empty() && ctx.leaders().next().is_none() {
        let wording = ["new inputs must wait", "inputs wait"];
        lines.push(line("no-leader", "no leader".to_string(), wording, PENDING));
    }
    lines.extend(doubtful_alert(ctx));
    lines.extend(membership(ctx));
    lines.extend(failures(ctx));
    // The part about odd sizes counts in another way, which "5 of 5" would seem to contradict.
    if !ctx.shot.has_cue(ODD_SIZE) {
        lines.extend(settled);
    }
    lines
}

fn overwritten(ctx: &SceneContext<'_>) -> Option<StatusLine> {
    let removed = truncations(ctx);
    let (_, index, entries) = removed.first()?;
    let is_same = |it: &&(NodeId, u32, &[Entry])| it.1 == *index && it.2.first() == entries.first();
    let nodes: Vec<String> =
        removed.iter().rev().filter(is_same).map(|it| letter(it.0).to_string()).collect();
    let wording = format!("removed from {}", english_list(&nodes));
    Some(line("removed", names::entry(entries.first()?), [&wording, "removed"], BAD))
}

/// Returns the line that replaces the count of copies in the story part about appending.
fn uncommitted(ctx: &SceneContext<'_>) -> Option<StatusLine> {
    let (_, leader) = ctx.leaders().next().filter(|_| ctx.shot.has_cue(APPENDING))?;
    let name = names::entry(leader.log.get(leader.commit + 1)?);
    Some(line("uncommitted", name, ["is not committed yet"], PENDING))
}

/// Returns the line about an alert that no node can hear, or that another sensor contradicts.
fn doubtful_alert(ctx: &SceneContext<'_>) -> Option<StatusLine> {
    let alert = names::request(Action::Alert);
    if ctx.raft.unheard_sensor(ctx.shot.world).is_some() {
        return Some(line("unheard", alert, ["is in no node's log"], BAD));
    }
    let reading =
        ctx.factory.contradiction.filter(|_| ctx.factory.condition() == Condition::ShutDown)?;
    let wording = format!("not checked against {} °C", reading.degrees);
    Some(line("unchecked", alert, [&wording, "not checked"], (Color::Warn, Sign::Alert)))
}

/// Returns the votes of each new leader, and of each candidate for a term that has no leader.
fn elections(ctx: &SceneContext<'_>) -> Vec<StatusLine> {
    let election = |(id, server): (NodeId, &Server)| {
        let (count, name, term) = (votes(ctx, server)?, letter(id), server.term);
        let (key, figure) = (format!("votes-{}", id.0), share(count, ctx.raft.voters(server)));
        Some(if server.lead().is_some() {
            line(&key, figure, [&format!("votes: {name} leads term {term}"), "votes"], GOOD)
        } else if ctx.leaders().any(|(_, leader)| leader.term >= term) {
            return None;
        } else if count == 0 {
            line(&key, format!("term {term}"), [&format!("{name} starts an election")], PENDING)
        } else {
            line(&key, figure, [&format!("votes for {name} in term {term}"), "votes"], PENDING)
        })
    };
    ctx.servers().filter(|(id, _)| !ctx.is_down(*id)).filter_map(election).collect()
}

fn copies(ctx: &SceneContext<'_>, count: &ReplicaCount, leader_count: usize) -> Option<StatusLine> {
    let server = ctx.shot.world.node(count.leader).server()?;
    let (voters, entry) = (ctx.raft.voters(server), server.log.get(count.index));
    let is_elected = count.stored.is_empty() && votes(ctx, server).is_some();
    if is_elected && leader_count == 1 {
        // Until the new leader has its no-op on disk, show its votes instead of a replica count.
        return None;
    }
    let is_old = entry.is_some_and(|entry| entry.term < server.term);
    let (verb, ending, state, style) = match count.stored.len() {
        _ if count.is_committed => ("stored", ": committed", "committed", GOOD),
        stored if stored >= voters.majority() && is_old => {
            ("stored", ", from an older term", "from an older term", PENDING)
        }
        _ if !ctx.reaches_majority(count.leader, voters) => {
            ("stored", ": too few", "stuck", PENDING)
        }
        // Say "known to have", because the table may show copies that the leader has not heard of
        // yet.
        _ => ("known to have", "", "waiting", PENDING),
    };
    let named = entry.filter(|entry| !matches!(entry.what, Payload::Voters(_)));
    let name = named.map_or_else(|| format!("entry {}", count.index), names::entry);
    let (mut figure, wording, style) = match count.stored.len() {
        _ if count.is_committed && !count.is_current && has_successor(ctx, server) => {
            let wording = format!("{} has a successor", letter(count.leader));
            let figure = if leader_count > 1 { "old" } else { "old leader" };
            (figure.to_string(), wording, PENDING)
        }
        0 if is_elected => {
            let votes = share(voters.majority(), voters);
            ("won".to_string(), format!("with {votes} votes"), GOOD)
        }
        0 => ("saving".to_string(), format!("{name} to disk"), PENDING),
        stored => (share(stored, voters), format!("{verb} {name}{ending}"), style),
    };
    if leader_count > 1 {
        // Identify the leader by its term. From term 10 on, use its letter instead, because the
        // narrow layout has no room for two digits.
        figure = match server.term {
            term @ ..10 => format!("term {term}: {figure}"),
            _ => format!("{}: {figure}", letter(count.leader)),
        };
    }
    let key = format!("copies-{}-{}", count.leader.0, count.index);
    let short = format!("{name} is {state}");
    Some(line(&key, figure, [&wording, &short, state], style))
}

/// Returns the confirmations for a pending read, unless the operator who sent it is hidden.
fn read(ctx: &SceneContext<'_>, id: NodeId, server: &Server) -> Option<StatusLine> {
    if !observers::is_shown(ctx, ctx.raft.operators()) {
        return None;
    }
    let (lead, voters) = (server.lead()?, ctx.raft.voters(server));
    let round = lead.reads.first()?.round;
    let confirms = |it: &NodeId| lead.peers.get(it).map_or(*it == id, |peer| peer.round >= round);
    let figure = share(voters.iter().filter(confirms).count(), voters);
    let wording = format!("confirm {} for a read", letter(id));
    Some(line(&format!("read-{}", id.0), figure, [&wording, "for a read"], PENDING))
}

fn lease(ctx: &SceneContext<'_>, id: NodeId, server: &Server) -> Option<StatusLine> {
    server.lead()?.lease.0.until?;
    let (key, owner) = (format!("lease-{}", id.0), text::node(id));
    Some(match lease_left(ctx, id, server) {
        Some(left) => {
            let figure = format!("{} ms", left.0.div_ceil(1_000));
            line(&key, figure, [&format!("left of {owner}'s lease"), "lease"], GOOD)
        }
        None => line(&key, "expired".to_string(), [&format!("{owner}'s lease"), "lease"], PENDING),
    })
}

fn membership(ctx: &SceneContext<'_>) -> Option<StatusLine> {
    let count = ctx.voters.count();
    let figure = format!("{count} {}", if count == 1 { "voter" } else { "voters" });
    let style = (Color::Ink, Sign::Check);
    let has_non_voters = count < usize::from(ctx.raft.nodes);
    has_non_voters.then(|| line("voters", figure, [&text::letters(ctx.voters), ""], style))
}

fn failures(ctx: &SceneContext<'_>) -> Option<StatusLine> {
    let working = ctx.voters.iter().filter(|id| ctx.is_working(*id)).count();
    let (wording, style) = if ctx.raft.has_majority(ctx.shot.world) {
        ("nodes up: a majority", GOOD)
    } else if working >= ctx.voters.majority() {
        ("nodes up, but split", BAD)
    } else {
        ("nodes up: no majority", BAD)
    };
    let figure = share(working, ctx.voters);
    (working < ctx.voters.count()).then(|| line("running", figure, [wording, "nodes up"], style))
}
