//! A server's disk writes (fsync): changes are batched, and each message is held back until the
//! state that it depends on is durable. The command that damages the log disk is here too.
//! `recovery.rs` restarts a server from its disk.
//!
//! A change to the term, the vote or the log starts a write. Responses are held until the fsync of
//! that write completes. Only one write runs at a time, so later changes are batched into the next
//! write.
//!
//! The term, vote and log must be durable before any message that depends on them is sent (Figure 2
//! of the Raft paper). They must also be durable before a node counts its own vote or its own
//! matchIndex. A leader does, however, replicate entries while it is still writing them (Ongaro
//! 2014, 10.2.1).

use super::algorithm::Line;
use super::message::{Message, Note};
use super::rules::{Answer, Round};
use super::state::{Disk, Health, Server, Write};
use crate::Raft;
use sim::{Context, NodeId};
use std::rc::Rc;

/// Value of `Server::unsaved` when the term, vote or snapshot changed but no log entry did.
const NO_ENTRY: u32 = u32::MAX;

impl Server {
    /// Marks the log as dirty from index `from` on. With `None`, no entry has changed, and only the
    /// term, vote and snapshot need to be written.
    pub(crate) fn mark_dirty(&mut self, from: Option<u32>) {
        let from = from.unwrap_or(NO_ENTRY);
        self.unsaved = Some(self.unsaved.unwrap_or(NO_ENTRY).min(from));
        self.saved = self.saved.min(from.saturating_sub(1));
    }

    /// Moves all dirty state into a new write, or returns `None` if nothing is dirty. `vote` is the
    /// vote to persist. The messages that waited for the next write now wait for this one.
    fn take_write(&mut self, vote: Option<NodeId>) -> Option<Write> {
        let from = self.unsaved.take()?;
        let from = from.clamp(self.log.first(), self.log.last().index + 1);
        self.waiting.append(&mut self.later);
        Some(Write {
            term: self.term,
            vote,
            snapshot: Rc::clone(&self.snapshot),
            from,
            entries: self.log.slice(from, u32::MAX).to_vec(),
        })
    }
}

impl Disk {
    fn apply_write(&mut self, write: &Write) {
        self.term = write.term;
        self.vote = write.vote;
        self.log.compact(write.snapshot.last);
        self.snapshot = Rc::clone(&write.snapshot);
        self.log.replace(write.from, &write.entries);
    }
}

impl Raft {
    /// Sends `message` once all earlier changes are durable. With the `disk-first` rule off, sends
    /// it at once. A node's vote for itself is counted instead of being sent.
    pub(crate) fn send_when_durable(
        &self,
        s: &mut Server,
        to: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        match (&s.unsaved, &s.writing) {
            (None, None) => self.release(s, to, message, io),
            _ if !self.is_enabled(Line::DiskFirst) => self.release(s, to, message, io),
            (Some(_), _) => s.later.push((to, message)),
            (None, Some(_)) => s.waiting.push((to, message)),
        }
    }

    /// Starts a write if the state is dirty and no write is in progress. Returns `true` if the
    /// write completed immediately, which may enable further progress.
    pub(crate) fn start_write(&self, s: &mut Server, io: &mut Context<'_, Self>) -> bool {
        if s.writing.is_some() {
            return false;
        }
        let vote = s.vote.filter(|_| self.is_enabled(Line::VoteOnDisk));
        s.writing = s.take_write(vote);
        match (&s.writing, self.force) {
            (None, _) => false,
            (Some(write), Some(_)) => {
                io.force(u64::from(write.from) + write.entries.len() as u64 - 1);
                false
            }
            (Some(_), None) => {
                self.finish_write(s, io);
                true
            }
        }
    }

    /// Completes the current write and releases the messages that waited for it.
    pub(crate) fn finish_write(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let Some(write) = s.writing.take() else { return };
        s.disk.apply_write(&write);
        // Entries that changed again during the write are not durable yet.
        let last = write.from + write.entries.len() as u32 - 1;
        s.saved = last.min(s.unsaved.unwrap_or(NO_ENTRY).saturating_sub(1));
        let Disk { term, health, .. } = s.disk;
        io.note(Note::Saved { term, last: s.disk.log.last(), health });
        self.maybe_finish_recovery(s, io);
        for (to, message) in std::mem::take(&mut s.waiting) {
            self.release(s, to, message, io);
        }
    }

    /// Sends a message that no longer has to wait for the disk. Drops it if the node has moved to a
    /// later term in the meantime.
    fn release(&self, s: &mut Server, to: NodeId, message: Message, io: &mut Context<'_, Self>) {
        let term = match &message {
            Message::Vote { term, round: Round::Real, .. }
            | Message::Voted { term, round: Round::Real, .. }
            | Message::Accepted { term, .. }
            | Message::Rejected { term, .. } => *term,
            _ => s.term,
        };
        if term != s.term {
            return;
        }
        match message {
            Message::Voted { answer: Answer::Yes, round: Round::Real, .. } => {
                io.line(Line::VoteOnDisk);
                io.note(Note::Votes { term, candidate: to });
            }
            Message::Accepted { .. } => {
                io.line(Line::DiskFirst);
            }
            _ => {}
        }
        match message {
            Message::Voted { term, answer, round } if to == io.me() => {
                self.handle_vote_response(s, to, (term, answer, round), io);
            }
            message => io.send(to, message),
        }
    }

    /// Corrupts the log disk. The damage goes unnoticed until the log is read at the next start.
    pub(crate) fn damage(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        s.disk.health = Health::Damaged;
        io.note(Note::Damaged);
    }
}
