//! How a client acquires and renews the lease: when it first asks, how long it waits to retry, and
//! from which moment it counts the lease's duration. With `workload=crash`, the holder's failure is
//! scheduled here too.
//!
//! By default, a single coordinator grants the lease. With `coordinator=replicated`, there are
//! three. A majority must first promise the lease to the client, and then confirm its fencing
//! token. If some promise and others reject, the client may get no majority. That is a split vote.

use super::{Client, Holding, Leaving, PendingRequest, Stage};
use crate::engine::algorithm::Line;
use crate::engine::message::{Loss, Message, Note, Tenure, Timer, Why};
use crate::engine::roles::{A, Boot};
use crate::engine::safety_margin::Window;
use crate::{Keeping, Lease, Workload};
use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, LocalTime, NodeId, Span};

impl Lease {
    /// Sends or schedules the first request. Nodes are staggered so that Node A gets the lease
    /// first.
    pub(super) fn first_request(&self, client: &mut Client, io: &mut Context<'_, Self>) {
        match (client.boot, io.me()) {
            (Boot::First, A) => self.request_lease(client, io),
            (Boot::First, me) => io.arm(Timer::Ask, Span(self.retry.0 * u64::from(me.0) / 5)),
            (Boot::Again, _) => self.request_lease(client, io),
        }
    }

    /// Requests or renews the lease. If the request is granted, the holder's time is counted from
    /// this moment.
    pub(super) fn request_lease(&self, client: &mut Client, io: &mut Context<'_, Self>) {
        let now = io.monotonic_now();
        // This call only highlights the pseudocode line. `on_grant` checks whether the rule is on.
        io.line(Line::CountFromRequest);
        let term = self.term();
        client.asking.retain(|_, pending| now.since(pending.sent) < term);
        client.requests += 1;
        let request = client.requests;
        let renews = self.valid_lease(client, now).map(|holding| holding.token);
        let message = match renews {
            Some(token) => {
                io.line(Line::Renew);
                io.note(Note::Renewing { token });
                Message::Renew { request, token }
            }
            None => {
                io.line(Line::Ask);
                Message::Acquire { request }
            }
        };
        let pending = PendingRequest {
            sent: now,
            renews,
            promised: SortedMap::new(),
            confirming: None,
            granted: SortedSet::new(),
            refused: SortedSet::new(),
        };
        client.asking.insert(request, pending);
        for coordinator in self.coordinator_ids() {
            io.send(coordinator, message.clone());
        }
        io.arm(Timer::Ask, self.retry);
    }

    /// Handles a promise. Once a majority has promised, picks the token and asks those coordinators
    /// to confirm it.
    pub(super) fn on_promise(
        &self,
        client: &mut Client,
        from: NodeId,
        (request, highest): (u32, u32),
        io: &mut Context<'_, Self>,
    ) {
        let Some(pending) = client.asking.get_mut(&request) else { return };
        io.line(Line::OnPromise);
        pending.promised.insert(from, highest);
        let confirm = |token| Message::Confirm { request, token };
        match pending.confirming {
            Some(token) => {
                io.line(Line::SendConfirm);
                io.send(from, confirm(token));
            }
            None if pending.promised.len() >= self.majority() => {
                let highest = pending.promised.values().copied().max().unwrap_or(0);
                let token = self.token_after(highest, io);
                pending.confirming = Some(token);
                io.line(Line::SendConfirm);
                let all: Vec<NodeId> = pending.promised.keys().copied().collect();
                for coordinator in all {
                    io.send(coordinator, confirm(token));
                }
            }
            None => {}
        }
    }

    pub(super) fn on_grant(
        &self,
        client: &mut Client,
        from: NodeId,
        (request, token, until): (u32, u32, Option<LocalTime>),
        io: &mut Context<'_, Self>,
    ) {
        let Some(pending) = client.asking.get_mut(&request) else { return };
        io.line(Line::OnGrant);
        pending.granted.insert(from);
        if pending.granted.len() < self.majority() {
            return;
        }
        let (now, term) = (io.monotonic_now(), self.term());
        let (sent, renews, lowest) = (pending.sent, pending.renews, pending.confirming);
        io.line(Line::OwnClock);
        io.line(Line::Margin);
        let window = match until {
            // A grant carries an expiry time only if the `OwnClock` rule is off. The holder then
            // compares the coordinator's wall clock with its own.
            Some(until) => Window { since: now, span: until.since(io.now()) },
            None if self.is_enabled(Line::CountFromRequest) => Window::for_holder(sent, term),
            None => Window::for_holder(now, term),
        };
        client.asking.retain(|number, _| *number > request);
        if !window.is_open(now) {
            io.note(Note::TooLate { request });
            if client.holding.is_none() {
                io.arm(Timer::Ask, self.retry);
            }
            return;
        }
        // A restarted coordinator has forgotten the request numbers, so it may have given an
        // earlier request the higher token.
        if client.has_newer_than(token) || lowest > Some(token) {
            return;
        }
        let tenure = if renews == Some(token) { Tenure::Renewed } else { Tenure::New };
        self.hold(client, Holding { token, window }, (sent, tenure), io);
    }

    /// Starts using a granted lease and schedules its renewal. A holder without a cached price also
    /// asks the store for the price. That request carries the fencing token, so the store learns of
    /// the new token before the holder's first write.
    fn hold(
        &self,
        client: &mut Client,
        new: Holding,
        (sent, tenure): (LocalTime, Tenure),
        io: &mut Context<'_, Self>,
    ) {
        let (now, token) = (io.monotonic_now(), new.token);
        client.holding = Some(new);
        let left = new.window.left(now);
        io.note(Note::Holds { token, tenure, left });
        io.arm(Timer::Deadline, left);
        if tenure == Tenure::New {
            client.leaving = Leaving::No;
            // Only a request that is pending now can still yield a lower token, possibly after this
            // lease has ended. Replicated coordinators rule that out: they confirm only a node's
            // latest request, and outwait all earlier ones after a restart.
            if self.keeping != Keeping::Replicated {
                client.asking.values_mut().for_each(|pending| pending.confirming = Some(token));
            }
        }
        if client.leaving == Leaving::No {
            io.arm(Timer::Ask, Span(self.renew.0.saturating_sub(now.since(sent).0)));
        }
        if tenure == Tenure::New {
            client.copied = None;
            client.writing.retain(|_, write| write.stage != Stage::Unknown);
            if self.workload == Workload::Crash && io.me() == A {
                io.arm_between(Timer::Fail, self.renew.times(3), self.renew.times(4));
            }
        }
        if client.copied.is_none() {
            let shown = if io.line(Line::ShowNewToken) { token } else { 0 };
            io.send(self.store(), Message::Load { token: shown });
        }
    }

    /// Handles a rejection from one coordinator. The request fails once so many have rejected it
    /// that the rest cannot form a majority.
    pub(super) fn on_refuse(
        &self,
        client: &mut Client,
        from: NodeId,
        (request, why): (u32, Why),
        io: &mut Context<'_, Self>,
    ) {
        let coordinator_count = usize::from(self.coordinators());
        let Some(entry) = client.asking.get_mut(&request) else { return };
        entry.refused.insert(from);
        if coordinator_count - entry.refused.len() >= self.majority() {
            return;
        }
        let (pending, is_latest) = (client.asking.remove(&request), request == client.requests);
        let has_promises = pending.as_ref().is_some_and(|entry| !entry.promised.is_empty());
        let token_to_renew = pending.and_then(|entry| entry.renews);
        let held = client.holding.map(|holding| holding.token);
        // Release the promises that the failed request collected. Skip this if the node holds the
        // lease through an earlier request, because `Release` would give that up as well.
        if has_promises && held.is_none() {
            self.abandon_requests(client, request, io);
        }
        match (token_to_renew, held) {
            (Some(token), Some(held)) if token == held => {
                self.step_down(client, Loss::Refused, io);
                return;
            }
            // Do not emit `Denied`, because the node holds the lease through another request.
            (_, Some(_)) => return,
            _ => io.note(Note::Denied { why }),
        }
        if is_latest {
            // Schedule a retry. The coordinator sends `Free` when the lease becomes free, but that
            // message may be lost.
            let wait = if has_promises { self.retry } else { self.lease };
            io.arm_between(Timer::Ask, wait, Span(wait.0.saturating_add(self.retry.0 / 5)));
        }
    }

    /// Whether the latest request is stuck in a split vote: it has both promises and rejections,
    /// but no majority. Always false while the client holds the lease.
    pub(super) fn is_split_vote(&self, client: &Client, io: &Context<'_, Self>) -> bool {
        let split = |pending: &PendingRequest| {
            let is_mixed = !pending.promised.is_empty() && !pending.refused.is_empty();
            is_mixed && pending.confirming.is_none()
        };
        let last = client.asking.get(&client.requests);
        self.valid_lease(client, io.monotonic_now()).is_none() && last.is_some_and(split)
    }

    /// Releases the promises and retries after a random backoff, so that competing nodes do not
    /// collide again.
    pub(super) fn back_off(&self, client: &mut Client, io: &mut Context<'_, Self>) {
        let last = client.requests;
        self.abandon_requests(client, last, io);
        io.arm_between(Timer::Ask, Span(0), self.retry);
    }

    /// Abandons all requests up to `request`. A late grant for one of them must not make this node
    /// a holder, because another node may have the lease by then.
    pub(super) fn abandon_requests(
        &self,
        client: &mut Client,
        request: u32,
        io: &mut Context<'_, Self>,
    ) {
        client.asking.retain(|number, _| *number > request);
        for coordinator in self.coordinator_ids() {
            io.send(coordinator, Message::Release { request });
        }
    }

    /// Handles `Free` from a coordinator by asking for the lease again. The holder ignores it. So
    /// does a client whose latest request this coordinator may still grant.
    pub(super) fn on_free(&self, client: &mut Client, from: NodeId, io: &mut Context<'_, Self>) {
        if self.valid_lease(client, io.monotonic_now()).is_some() {
            return;
        }
        let last = client.asking.get(&client.requests);
        if last.is_some_and(|pending| !pending.refused.contains(&from)) {
            return;
        }
        match self.keeping {
            // Add jitter: nodes that all ask at the same moment would split the vote.
            Keeping::Replicated => io.arm_between(Timer::Ask, Span(0), Span(self.retry.0 / 2)),
            Keeping::Single | Keeping::Durable => self.request_lease(client, io),
        }
    }
}
