//! Failover between the nodes of a source: the query engine tries the replicas in turn, and the
//! primary last. It moves on after a timeout, or when a replica rejects the sub-query because its
//! data is too old. When no node is left, the source is marked as missing.
//!
//! If a replica is merely slow, the engine can hedge instead: it asks a second replica too (see
//! `hedging.rs`).

use super::algorithm::Line;
use super::message::{Message, Note, SubId, Timer, Why};
use super::query_engine::{Attempt, Engine, Stage};
use crate::{Federation, Hedge};
use sim::{Context, NodeId};

impl Federation {
    /// Returns the nodes of a source in the order in which the engine tries them for query
    /// `number`. The replicas take turns at being tried first, from one query to the next. The
    /// primary comes last, to keep load off it.
    fn replica_order(&self, source: u8, number: u32) -> Vec<NodeId> {
        let replicas = self.replicas - 1;
        let turn =
            |at: u16| 1 + (at + (number.saturating_sub(1) % 60_000) as u16) % replicas.max(1);
        let all = (0..replicas).map(turn).chain([0]);
        all.map(|replica| self.replica(source, replica)).collect()
    }

    /// Sends a sub-query to the next node of its source that has not been tried. If there is none
    /// and no attempt is outstanding, marks the sub-query as missing. `number` identifies the
    /// query, and `at` is the sub-query's index in it.
    pub(crate) fn send_next(
        &self,
        node: &mut Engine,
        number: u32,
        at: u8,
        why: Why,
        io: &mut Context<'_, Self>,
    ) {
        let hedge_after = {
            let Some(running) = node.running.get(&number) else { return };
            self.hedge_delay(node, running.sub_queries[at as usize].query.source)
        };
        let Some(running) = node.running.get_mut(&number) else { return };
        let bound = running.bound;
        let sub = &mut running.sub_queries[at as usize];
        let source = sub.query.source;
        let replica_order = self.replica_order(source, number);
        let is_eligible =
            |to: &NodeId| sub.query.replicas.contains(&u32::from(self.replica_of(*to)));
        let was_tried = |to: &NodeId| sub.attempts.iter().any(|attempt| attempt.to == *to);
        let mut untried = replica_order.into_iter().filter(|to| is_eligible(to) && !was_tried(to));
        let next = untried.next().filter(|_| match why {
            Why::First => io.line(Line::SendQuery),
            Why::Hedged => io.line(Line::AskOneMore),
            Why::Rejected | Why::TimedOut => io.line(Line::NextReplica),
        });
        let Some(to) = next else {
            if sub.attempts.iter().all(|attempt| attempt.is_closed) {
                let id = SubId { query: number, sub_query: at, attempt: 1 };
                io.line(Line::IsMissing);
                io.note(Note::Missing { id, source });
                sub.stage = Stage::Missing;
            }
            return;
        };
        let has_more = untried.next().is_some();
        let attempt = sub.attempts.len() as u8 + 1;
        let id = SubId { query: number, sub_query: at, attempt };
        sub.stage = Stage::Sent;
        sub.attempts.push(Attempt { to, sent: io.monotonic_now(), is_closed: false });
        let query = sub.query.clone();
        io.note(Note::Sent { id, source, to, why });
        io.send(to, Message::Query { id, query, bound });
        io.arm(Timer::Timeout(id), self.timeout);
        if self.hedge == Hedge::P95 && has_more && hedge_after < self.timeout {
            io.arm(Timer::Hedge(id), hedge_after);
        }
    }

    /// Abandons an attempt and tries the next replica. If no replica is left, the sub-query keeps
    /// waiting as long as another attempt is outstanding, which can happen with hedged requests.
    fn give_up(&self, node: &mut Engine, id: SubId, why: Why, io: &mut Context<'_, Self>) {
        let Some(running) = node.running.get_mut(&id.query) else { return };
        let Some(sub) = running.sub_queries.get_mut(id.sub_query as usize) else { return };
        let Some(attempt) = sub.attempts.get_mut(id.attempt_index()) else { return };
        if attempt.is_closed || sub.stage != Stage::Sent {
            return;
        }
        io.line(Line::NoRows);
        attempt.is_closed = true;
        io.disarm(Timer::Hedge(id));
        self.send_next(node, id.query, id.sub_query, why, io);
        self.advance(node, id.query, io);
    }

    pub(crate) fn on_timeout(&self, node: &mut Engine, id: SubId, io: &mut Context<'_, Self>) {
        self.give_up(node, id, Why::TimedOut, io);
    }

    pub(crate) fn on_rejection(
        &self,
        node: &mut Engine,
        id: SubId,
        from: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let sub =
            node.running.get(&id.query).and_then(|it| it.sub_queries.get(id.sub_query as usize));
        let attempt = sub.and_then(|it| it.attempts.get(id.attempt_index()));
        if attempt.is_some_and(|attempt| attempt.to == from) {
            io.disarm(Timer::Timeout(id));
            self.give_up(node, id, Why::Rejected, io);
        }
    }
}
