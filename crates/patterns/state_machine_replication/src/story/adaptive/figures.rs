//! The story parts for Figures 7 and 8 of the Raft paper. The runs that reproduce the figures are
//! in `checks/paper.rs`, and the wording is in `wording/figures.rs`.
//!
//! A panel is one lettered part of a figure, such as Figure 8 (a). It is narrated when the nodes'
//! logs match it. This also works in the user's own runs, with the idle workload and five nodes
//! (Figure 8) or seven (Figure 7).

use super::Now;
use super::wording as text;
use crate::engine::algorithm::disabled_rule_names;
use crate::engine::log::{Entry, Position};
use crate::engine::message::{Message, Note};
use crate::engine::rules::{Refusal, majority};
use crate::engine::state::Server;
use crate::{Raft, Workload};
use lesson::Beat;
use lesson::kit::faults::crashed_node;
use lesson::kit::story::part;
use sim::NodeId;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);
const E: NodeId = NodeId(4);
const F: NodeId = NodeId(5);
const G: NodeId = NodeId(6);

/// The terms of the logs (a) to (f) of Figure 7.
const FIGURE_7_LOGS: [(NodeId, &[u32]); 6] = [
    (A, &[1, 1, 1, 4, 4, 5, 5, 6, 6]),
    (B, &[1, 1, 1, 4]),
    (C, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
    (D, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
    (E, &[1, 1, 1, 4, 4, 4, 4]),
    (F, &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
];

/// Returns the story parts for the figure panels that a run with these settings can reach.
pub(super) fn panels(raft: &Raft) -> Vec<Beat<Raft>> {
    // The panels' statements about votes and logs assume that every rule is on. Only `own-term` may
    // be off, because Figure 8 shows why that rule is needed.
    let panels_hold = disabled_rule_names(raft).all(|line| line == "own-term");
    match (raft.workload, raft.nodes) {
        (Workload::Idle, 5) if panels_hold => vec![
            part("figure-8-a", |now| figure_8_a(now).then(|| text::FIGURE_8_A.to_string())),
            part("figure-8-b", |now| figure_8_b(now).then(|| text::FIGURE_8_B.to_string())),
            part("figure-8-c", figure_8_c),
            part("figure-8-d", figure_8_d),
            part("figure-8-e", figure_8_e),
            part("figure-8-e-vote", figure_8_e_vote),
        ],
        (Workload::Idle, 7) if panels_hold => vec![
            part("term-2", |now| left_behind(now, F, 2)),
            part("term-3", |now| left_behind(now, F, 3)),
            part("term-4", |now| left_behind(now, E, 4)),
            part("term-5", |now| left_behind(now, G, 5)),
            part("term-6", |now| left_behind(now, C, 6)),
            part("term-7", |now| left_behind(now, D, 7)),
            part("figure-7", |now| figure_7(now).then(|| text::FIGURE_7.to_string())),
            part("figure-7-a", |now| repaired(now, 0)),
            part("figure-7-b", |now| repaired(now, 1)),
            part("figure-7-c", |now| repaired(now, 2)),
            part("figure-7-d", |now| repaired(now, 3)),
            part("figure-7-e", |now| repaired(now, 4)),
            part("figure-7-f", |now| repaired(now, 5)),
            part("figure-7-all", |now| all_equal(now).then(|| text::FIGURE_7_ALL.to_string())),
        ],
        _ => Vec::new(),
    }
}

fn server<'n>(now: &Now<'n>, id: NodeId) -> Option<&'n Server> {
    now.world.node(id).server()
}

/// Whether the log on disk of each node in `ids` consists of exactly these terms.
fn disks_have_terms(now: &Now<'_>, ids: &[NodeId], terms: &[u32]) -> bool {
    let same = |id: &NodeId| {
        let log = server(now, *id).map(|it| &it.disk.log).filter(|log| log.base().index == 0);
        log.is_some_and(|log| log.entries().iter().map(|it| &it.term).eq(terms))
    };
    ids.iter().all(same)
}

/// Returns the number of disks with an entry of `term` at `index`.
fn copies(now: &Now<'_>, index: u32, term: u32) -> usize {
    let has =
        |id: &NodeId| server(now, *id).is_some_and(|it| it.disk.log.term(index) == Some(term));
    now.protocol.servers().filter(has).count()
}

/// Returns the number of disks with an entry of `term` at `index`. Returns `None` if this step
/// completed no disk write, or if the number is less than a majority.
fn reaches_majority(now: &Now<'_>, index: u32, term: u32) -> Option<usize> {
    now.notes().find(|(_, note)| matches!(note, Note::Saved { .. }))?;
    let have = copies(now, index, term);
    (have >= majority(usize::from(now.protocol.nodes))).then_some(have)
}

/// Whether `who` is the most recently elected leader, and was elected for `term`.
fn led_last(now: &Now<'_>, who: NodeId, term: u32) -> bool {
    now.world.history().leaders.last_key_value() == Some((&term, &who))
}

// Figure 8.

fn figure_8_a(now: &Now<'_>) -> bool {
    crashed_node(now) == Some(A)
        && led_last(now, A, 2)
        && disks_have_terms(now, &[A, B], &[1, 2])
        && disks_have_terms(now, &[C, D, E], &[1])
}

fn figure_8_b(now: &Now<'_>) -> bool {
    crashed_node(now) == Some(E)
        && led_last(now, E, 3)
        && disks_have_terms(now, &[A, B], &[1, 2])
        && disks_have_terms(now, &[C, D], &[1])
        && disks_have_terms(now, &[E], &[1, 3])
}

fn figure_8_c(now: &Now<'_>) -> Option<String> {
    let have = reaches_majority(now, 2, 2).filter(|_| led_last(now, A, 4))?;
    let is_match = disks_have_terms(now, &[A], &[1, 2, 4]) && disks_have_terms(now, &[E], &[1, 3]);
    is_match.then(|| text::figure_8_c(have))
}

fn figure_8_d(now: &Now<'_>) -> Option<String> {
    let have = reaches_majority(now, 2, 3).filter(|_| led_last(now, E, 5))?;
    let committed = now.world.history().committed().get(1).map(|entry| entry.term);
    Some(text::figure_8_d(have, committed == Some(2)))
}

fn figure_8_e(now: &Now<'_>) -> Option<String> {
    let have = reaches_majority(now, 3, 4).filter(|_| led_last(now, A, 4))?;
    disks_have_terms(now, &[E], &[1, 3]).then(|| text::figure_8_e(have))
}

fn figure_8_e_vote(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Refuses { term, candidate: E, why: Refusal::LogBehind } => {
            let is_later = server(now, who)?.log.term(3) == Some(4);
            (is_later && disks_have_terms(now, &[E], &[1, 3]))
                .then(|| text::figure_8_e_vote(who, *term))
        }
        _ => None,
    })
}

// Figure 7.

/// Describes the entries that `who` leaves behind when it crashes as leader of `term`.
fn left_behind(now: &Now<'_>, who: NodeId, term: u32) -> Option<String> {
    if crashed_node(now) != Some(who) || !led_last(now, who, term) {
        return None;
    }
    let log = &server(now, who)?.disk.log;
    let own = (log.first()..=log.last().index).filter(|index| log.term(*index) == Some(term));
    let copies: Vec<usize> = own.map(|index| copies(now, index, term)).collect();
    let (appended, alone) = (copies.len(), copies.iter().filter(|copies| **copies == 1).count());
    let committed = now.world.history().committed().iter().filter(|it| it.term == term).count();
    (appended > 0).then(|| text::figure_7_crash(who, term, appended, committed, alone))
}

fn figure_7(now: &Now<'_>) -> bool {
    let leads = |(who, note): (NodeId, &Note)| (who, note) == (G, &Note::Leads { term: 8 });
    now.notes().any(leads)
        && FIGURE_7_LOGS.iter().all(|(id, terms)| disks_have_terms(now, &[*id], terms))
}

/// Describes how this step repaired a follower's log to match the new leader, Node G. `at` is the
/// follower's index in `FIGURE_7_LOGS`. Returns `None` for any other step.
fn repaired(now: &Now<'_>, at: usize) -> Option<String> {
    let (id, terms) = FIGURE_7_LOGS[at];
    let log = &server(now, id)?.log;
    if !led_last(now, G, 8) || log.term(11) != Some(8) {
        return None;
    }
    let (prev, appended) = now.notes().find_map(|(who, note)| match note {
        Note::Logged { prev, entries } if who == id => Some((prev.index, entries.len() as u32)),
        _ => None,
    })?;
    let cut = now.notes().find_map(|(who, note)| match note {
        Note::Cut { entries, .. } if who == id => Some(entries.as_slice()),
        _ => None,
    });
    let cut: &[Entry] = cut.unwrap_or_default();
    let kept = log.entries().iter().take(prev as usize);
    if !kept.chain(cut).map(|entry| &entry.term).eq(terms) {
        return None;
    }
    let rejects = |message: &Message| matches!(message, Message::Rejected { term: 8, .. });
    let rejected = now.envelopes.iter().filter(|it| it.name.from == id && rejects(&it.message));
    let mut cut_terms: Vec<u32> = cut.iter().map(|entry| entry.term).collect();
    cut_terms.dedup();
    let appended_range = [prev + 1, prev + appended];
    Some(text::figure_7_repair(id, rejected.count(), (cut.len(), &cut_terms), appended_range))
}

fn all_equal(now: &Now<'_>) -> bool {
    let end = Position::new(8, 11);
    reaches_majority(now, end.index, end.term) == Some(7) && led_last(now, G, 8)
}
