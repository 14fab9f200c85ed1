//! Causal broadcast of users' comments. Servers post and forward comments. If a reply arrives
//! before the comment that it answers, the server holds it back. `feed.rs` picks which comment a
//! reply answers.
//!
//! Each comment carries a vector clock, which records the comments that came before it. For
//! example:
//!
//! 1. Server S1 broadcasts comment `a`. It reaches S2 quickly, but is slow to reach S3.
//! 2. S2 broadcasts `b`, a reply to `a`.
//! 3. S3 receives `b` first. The clock of `b` includes `a`, so S3 holds `b` back.
//! 4. When `a` arrives, S3 shows `a` and then `b`.
//!
//! This is the causal broadcast of Birman, Schiper and Stephenson (1991), with a clock that counts
//! comments.

use super::algorithm::Line;
use super::crdt::Dot;
use super::feed::{Comment, Thread};
use super::message::{Body, Early, Note};
use super::server::Server;
use super::slot::Slot;
use crate::text::named;
use crate::{Topology, VectorClocks};
use sim::sorted::SortedMap;
use sim::{Context, LexicographicClock, NodeId};

/// The hold-back queue: comments that have been received but are not shown yet.
pub(crate) type HoldBackQueue = SortedMap<Dot<Slot>, Comment>;

impl VectorClocks {
    /// Posts a user's comment and sends it to the neighbors. It is a reply to the newest comment
    /// that this server shows, or to the post if there is none.
    pub(crate) fn comment(
        &self,
        server: &mut Server,
        author: String,
        text: String,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnComment);
        let thread = &server.feed.thread;
        let after = LexicographicClock(thread.clock());
        let dot = Dot { participant: server.slot, sequence_number: after.0.get(server.slot) + 1 };
        let parent = thread.newest();
        let (to, answers) = (parent.map(named), parent.map(|comment| comment.dot));
        let comment = Comment { dot, author, text, answers, after };
        server.feed.thread.show(comment.clone());
        server.changes += 1;
        io.note(Note::Commented { comment: comment.clone(), to });
        for id in self.neighbours(io.me()) {
            server.send(id, Body::Comment(comment.clone()), io);
        }
    }

    /// Handles a received comment: shows it, or holds it back until its dependencies arrive.
    /// Duplicates are ignored. Unless the topology is a full mesh, the comment is also forwarded.
    pub(crate) fn receive_comment(
        &self,
        server: &mut Server,
        from: NodeId,
        comment: Comment,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::ShowInOrder);
        if server.feed.thread.shows(&comment.dot) || server.held.contains_key(&comment.dot) {
            return;
        }
        server.held.insert(comment.dot, comment.clone());
        self.deliver_ready(server, io);
        if server.held.contains_key(&comment.dot) {
            let lacks = server.feed.thread.lacks(&comment).collect();
            io.note(Note::HeldBack { comment: comment.clone(), lacks });
        }
        if self.topology != Topology::Full {
            for id in self.neighbours(io.me()).into_iter().filter(|id| *id != from) {
                server.send(id, Body::Comment(comment.clone()), io);
            }
        }
    }

    /// Shows all held-back comments whose dependencies are now satisfied.
    pub(crate) fn deliver_ready(&self, server: &mut Server, io: &mut Context<'_, Self>) {
        let in_order = self.is_enabled(Line::ShowInOrder);
        let ready = |comment: &Comment, thread: &Thread| !in_order || thread.is_ready_for(comment);
        server.held.retain(|dot, _| !server.feed.thread.shows(dot));
        loop {
            let thread = &mut server.feed.thread;
            let next = server.held.values().find(|comment| ready(comment, thread));
            let Some(dot) = next.map(|comment| comment.dot) else { return };
            let comment = server.held.remove(&dot).expect("just found");
            let early = if comment.answers.is_none_or(|dot| thread.shows(&dot)) {
                Early::No
            } else {
                Early::Yes
            };
            thread.show(comment.clone());
            server.changes += 1;
            io.note(Note::Shown { comment, early });
        }
    }
}

impl Server {
    /// Adds the comments of another server's thread and returns the number of new ones.
    pub(crate) fn merge_thread(&mut self, theirs: &Thread) -> u32 {
        let new = theirs.comments().filter(|comment| !self.feed.thread.shows(&comment.dot));
        let new: Vec<Comment> = new.cloned().collect();
        let count = new.len() as u32;
        for comment in new {
            self.feed.thread.show(comment);
        }
        count
    }
}
