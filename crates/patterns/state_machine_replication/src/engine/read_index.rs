//! Serves reads with Raft's ReadIndex protocol, which avoids stale results (Ongaro 2014, 6.4).
//!
//! Before it serves a read, the leader must have committed an entry of its own term. The leader
//! confirms with a majority that it still leads. It replies once it has applied everything that was
//! committed when the read arrived. A leader that holds a lease skips the confirmation (see
//! `lease`).

use super::algorithm::Line;
use super::message::{Message, Note};
use super::state::{PendingRead, Role, Server};
use crate::Raft;
use sim::{Context, NodeId};

impl Raft {
    pub(crate) fn start_read_index(
        &self,
        s: &mut Server,
        client: NodeId,
        sequence: u32,
        io: &mut Context<'_, Self>,
    ) {
        let known = |read: &PendingRead| read.client == client && read.sequence == sequence;
        if s.lead().is_some_and(|lead| lead.reads.iter().any(known)) {
            return;
        }
        let index = s.read_index();
        io.note(Note::Reads { client, index: s.commit });
        let round = self.broadcast_heartbeat(s, io);
        if let Role::Leader(lead) = &mut s.role {
            lead.reads.push(PendingRead { client, sequence, index, round });
        }
    }

    /// Replies to each pending read that is ready. A majority must have acknowledged a heartbeat
    /// that was sent after the read arrived. The leader must also have applied the log up to the
    /// read index.
    pub(crate) fn answer_reads(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let (index, voters) = (s.read_index(), self.voters(s));
        let Server { role: Role::Leader(lead), machine, applied, .. } = s else { return };
        let Some(index) = index.filter(|_| !lead.reads.is_empty()) else { return };
        let (peers, me) = (&lead.peers, io.me());
        lead.reads.retain_mut(|read| {
            let index = *read.index.get_or_insert(index);
            let follows = |id: &NodeId| match peers.get(id) {
                Some(peer) => peer.round >= read.round,
                None => *id == me,
            };
            let answered = voters.iter().filter(follows).count();
            let done = answered >= voters.majority() && *applied >= index;
            if done {
                io.line(Line::AskBeforeRead);
                io.note(Note::ReadReplies { client: read.client, index });
                let (sequence, view) = (read.sequence, machine.view);
                io.send(read.client, Message::Reply { sequence, view });
            }
            !done
        });
    }
}

impl Server {
    /// Returns the read index: commitIndex, once an entry of the current term is committed. Until
    /// then the leader may not know what is committed.
    pub(crate) fn read_index(&self) -> Option<u32> {
        (self.log.term(self.commit) == Some(self.term)).then_some(self.commit)
    }
}
