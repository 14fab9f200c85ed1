//! Handles AppendEntries and InstallSnapshot messages on a follower. Rejects such a message if it
//! is from an earlier term. `rules/log_matching.rs` checks whether the new entries fit the
//! follower's log, and decides where the log is truncated after a conflict.
//!
//! See Ongaro 2014, 3.5 and 5.

use super::algorithm::Line;
use super::log::{Entry, Position};
use super::message::{Message, Note, Snapshot};
use super::rules::{self, AppendCheck};
use super::state::Server;
use crate::Raft;
use sim::{Context, NodeId};
use std::rc::Rc;

impl Raft {
    /// Handles AppendEntries, which may come from a stale leader.
    pub(crate) fn handle_append_entries(
        &self,
        s: &mut Server,
        from: NodeId,
        (term, round): (u32, u32),
        (prev, entries, leader_commit): (Position, &[Entry], u32),
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnAppend);
        if term < s.term {
            return self.reject_stale(s, from, prev.index, io);
        }
        self.follow_leader(s, from, io);
        let check = rules::append_entries(&s.log, s.commit, prev, entries, leader_commit);
        let (replace_from, matched, commit) = match check {
            AppendCheck::Matches { replace_from, matched, commit } => {
                (replace_from, matched, commit)
            }
            AppendCheck::Mismatch(hint) if io.line(Line::EntryBefore) => {
                io.note(Note::Mismatch { at: prev, hint });
                let at = prev.index;
                return self.send_when_durable(
                    s,
                    from,
                    Message::Rejected { term, at, hint, round },
                    io,
                );
            }
            // With the consistency check disabled, entries are accepted whatever precedes them.
            AppendCheck::Mismatch(_) => {
                let matched = prev.index + entries.len() as u32;
                let first = (!entries.is_empty()).then_some(prev.index + 1);
                (first, matched, s.commit.max(leader_commit.min(matched)))
            }
        };
        if let Some(from) = replace_from {
            self.replace_entries(s, from, &entries[(from - prev.index) as usize - 1..], io);
        }
        // With the `CutOnConflict` rule off, drop everything after the message's last entry, even
        // if there is no conflict.
        if s.log.last().index > matched && !self.is_enabled(Line::CutOnConflict) {
            self.replace_entries(s, matched + 1, &[], io);
        }
        self.commit_to(s, commit, io);
        self.send_when_durable(s, from, Message::Accepted { term, matched, round }, io);
    }

    /// Rejects a message from an earlier term. The rejection carries round 0 instead of the
    /// message's heartbeat round.
    ///
    /// Round numbers restart in every term. If the sender has become leader again, it could mistake
    /// an echoed old number for a round of its new term. It would then answer reads that no
    /// majority has confirmed.
    fn reject_stale(&self, s: &mut Server, to: NodeId, at: u32, io: &mut Context<'_, Self>) {
        let (term, hint) = (s.term, s.log.last());
        self.send_when_durable(s, to, Message::Rejected { term, at, hint, round: 0 }, io);
    }

    /// Truncates the log from index `from` on and appends `entries`.
    fn replace_entries(
        &self,
        s: &mut Server,
        from: u32,
        entries: &[Entry],
        io: &mut Context<'_, Self>,
    ) {
        let (last, voters) = (s.log.last().index, self.voters(s));
        if from <= last {
            io.line(Line::CutOnConflict);
            let entries = s.log.slice(from, u32::MAX).to_vec();
            io.note(Note::Cut { from, entries });
        }
        let prev = Position::new(s.log.term(from - 1).unwrap_or(0), from - 1);
        s.log.replace(from, entries);
        s.mark_dirty(Some(from.min(last + 1)));
        if !entries.is_empty() {
            io.line(Line::AppendNew);
            io.note(Note::Logged { prev, entries: entries.to_vec() });
        }
        self.switch_to_config(s, voters, io);
    }

    /// Raises commitIndex to `index`. Never lowers it.
    pub(crate) fn commit_to(&self, s: &mut Server, index: u32, io: &mut Context<'_, Self>) {
        if index > s.commit {
            // Without the consistency check, the log may end before `index`.
            let count = if index <= s.log.last().index { index - s.commit } else { 0 };
            let entries = s.log.slice(s.commit + 1, count).to_vec();
            s.commit = index;
            io.note(Note::Committed { index, term: s.term, entries });
        }
    }

    /// Handles InstallSnapshot, which a leader sends when it has compacted entries that this node
    /// needs.
    pub(crate) fn handle_install_snapshot(
        &self,
        s: &mut Server,
        from: NodeId,
        (term, round): (u32, u32),
        snapshot: Rc<Snapshot>,
        io: &mut Context<'_, Self>,
    ) {
        let last = snapshot.last;
        if term < s.term {
            return self.reject_stale(s, from, last.index, io);
        }
        self.follow_leader(s, from, io);
        let matched = s.commit.max(last.index);
        if last.index > s.commit {
            io.line(Line::Snapshot);
            let voters = self.voters(s);
            s.log.compact(last);
            s.mark_dirty(Some(last.index + 1));
            s.commit = s.commit.max(s.log.base().index);
            s.machine = snapshot.machine.clone();
            s.snapshot = snapshot;
            s.applied = last.index;
            io.note(Note::Installed { last });
            self.switch_to_config(s, voters, io);
            self.commit_to(s, last.index, io);
        }
        self.send_when_durable(s, from, Message::Accepted { term, matched, round }, io);
    }
}
