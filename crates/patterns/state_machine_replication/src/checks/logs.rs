//! The checks that compare the nodes' logs and disks with each other and with the committed
//! entries. `guarantees.rs` has their wording.
//!
//! While the rules that protect committed entries are on, one entry vouches for all before it. With
//! one of them off, every entry is compared. The random tests compare every entry in any case.

use super::guarantees::{Outcome, no_violation, servers};
use super::history::Violation;
use super::violations::broken;
use crate::engine::algorithm::Line;
use crate::engine::log::{Entry, Log};
use crate::engine::state::{Health, Server};
use crate::engine::voters::Voters;
use crate::{Raft, Replication};
use sim::World;

/// Whether `log` has `entry` at `index`. A snapshot reveals only the term of its last entry.
pub(super) fn has_entry(log: &Log, index: u32, entry: Entry) -> bool {
    match log.get(index) {
        Some(own) => *own == entry,
        None => index < log.base().index || log.term(index) == Some(entry.term),
    }
}

/// Returns the committed entries from `last` down to `first` that need a check, with their indexes.
fn entries_to_check<'w>(
    raft: &Raft,
    world: &'w World<Raft>,
    first: u32,
    last: u32,
) -> impl Iterator<Item = (u32, Entry)> + use<'w> {
    let committed = world.history().committed();
    let first = if raft.preserves_committed_entries() { last } else { first };
    let indexes = (first.max(1)..=last).rev();
    indexes.filter_map(|index| Some((index, *committed.get(index as usize - 1)?)))
}

/// Returns the index of the last committed entry up to `last` that `log` lacks.
fn missing_entry(raft: &Raft, world: &World<Raft>, log: &Log, last: u32) -> Option<u32> {
    let mut entries = entries_to_check(raft, world, log.base().index, last);
    entries.find(|(index, entry)| !has_entry(log, *index, *entry)).map(|(index, _)| index)
}

/// Checks Leader Completeness.
pub(super) fn complete(raft: &Raft, world: &World<Raft>) -> Outcome {
    for (id, server) in raft.leaders(world) {
        let mut earlier = world.history().frontier.iter().filter(|(term, _)| **term < server.term);
        let Some((_, last)) = earlier.clone().next_back() else { continue };
        if let Some(index) = missing_entry(raft, world, &server.log, last.index)
            && let Some((commit_term, _)) = earlier.find(|(_, last)| last.index >= index)
        {
            return Err(broken::complete(id, server.term, index, *commit_term));
        }
    }
    Ok(())
}

/// Checks Log Matching, but only for the most recently modified log and from the modified index on.
/// Earlier entries were checked when they were written.
pub(super) fn matching(raft: &Raft, world: &World<Raft>) -> Outcome {
    // Without replication, entries have no terms to compare.
    if raft.replication == Replication::None {
        return Ok(());
    }
    let Some((modified, from)) = world.history().touched else { return Ok(()) };
    let Some(server) = world.node(modified).server() else { return Ok(()) };
    // Without the consistency check, an entry may land before the index that it was sent for.
    let from = if raft.is_enabled(Line::EntryBefore) { from } else { 1 };
    for (id, other, _) in servers(raft, world).filter(|(id, ..)| *id != modified) {
        if let Some(index) = first_divergence(&server.log, &other.log, from) {
            return Err(broken::matching([modified, id], index));
        }
    }
    Ok(())
}

/// Returns the first index at which two logs violate Log Matching. The entries at that index
/// differ, although the logs have the same term at that index or at a later one. Only indexes from
/// `from - 1` on are examined.
fn first_divergence(a: &Log, b: &Log, from: u32) -> Option<u32> {
    let last = a.last().index.min(b.last().index);
    let first = from.max(a.first()).max(b.first());
    let common = (first..=last).rev().find(|index| a.term(*index) == b.term(*index))?;
    let before = first - 1;
    if a.term(before) != b.term(before) {
        return Some(before);
    }
    (first..=common).find(|index| a.get(*index) != b.get(*index))
}

/// Checks State Machine Safety. The history compares commits and applied requests, which leaves the
/// no-ops and configurations that a node applies without committing them.
pub(crate) fn same(raft: &Raft, world: &World<Raft>) -> Outcome {
    no_violation(world, Violation::Applied)?;
    let history = world.history();
    // With this rule off, a leader applies each entry as it appends it.
    if let Some(index) = history.appends.contested
        && !raft.is_enabled(Line::CommittedOnly)
    {
        return Err(broken::two_applied(index, history.applied_at(index).map(|it| it.ask)));
    }
    no_misplaced_entry(raft, world)
}

/// Checks that no follower has applied another entry in the place of a committed one. Only the
/// consistency check ties a follower's entries to the commit index that it is told.
fn no_misplaced_entry(raft: &Raft, world: &World<Raft>) -> Outcome {
    if raft.is_enabled(Line::EntryBefore) {
        return Ok(());
    }
    for (id, server, _) in servers(raft, world) {
        let last = server.applied.min(server.log.last().index);
        if let Some(index) = missing_entry(raft, world, &server.log, last) {
            return Err(broken::misplaced(id, index));
        }
    }
    Ok(())
}

pub(super) fn in_order(raft: &Raft, world: &World<Raft>) -> Outcome {
    for (id, server, _) in servers(raft, world) {
        let (applied, commit, last) = (server.applied, server.commit, server.log.last().index);
        if applied > commit || commit > last {
            return Err(broken::in_order(id, applied, commit, last));
        }
    }
    no_misplaced_entry(raft, world)
}

/// A committed entry that is on too few disks.
#[derive(Copy, Clone)]
pub(super) struct UnderReplicated {
    pub(crate) index: u32,
    pub(crate) entry: Entry,
    pub(crate) voters: Voters,
    /// Number of voters that have the entry on disk.
    pub(crate) have: usize,
    /// Number of voters that must have it.
    pub(crate) needed: usize,
}

/// Whether `server` could read `entry` back from its disk.
pub(super) fn has_on_disk(server: &Server, index: u32, entry: Entry) -> bool {
    server.disk.health == Health::Sound && has_entry(&server.disk.log, index, entry)
}

/// Returns the last committed entry that is on too few disks.
pub(super) fn under_replicated(raft: &Raft, world: &World<Raft>) -> Option<UnderReplicated> {
    let history = world.history();
    let voters = history.voters.unwrap_or(raft.initial_voters());
    // During a membership change, the leader may commit an entry under the new configuration. So
    // require only enough copies that every majority of `voters` includes one.
    let needed = if history.appends.open_change.is_some() {
        voters.count() + 1 - voters.majority()
    } else {
        voters.majority()
    };
    let voting = || voters.iter().filter_map(|id| world.node(id).server());
    let first = voting().map(|server| server.disk.log.base().index).min()?;
    let last = history.committed().len() as u32;
    entries_to_check(raft, world, first.min(last), last).find_map(|(index, entry)| {
        let have = voting().filter(|server| has_on_disk(server, index, entry)).count();
        (have < needed).then_some(UnderReplicated { index, entry, voters, have, needed })
    })
}

pub(super) fn durable(raft: &Raft, world: &World<Raft>) -> Outcome {
    let Some(UnderReplicated { index, voters, have, .. }) = under_replicated(raft, world) else {
        return Ok(());
    };
    Err(broken::durable(index, (have, voters.count()), voters.majority()))
}
