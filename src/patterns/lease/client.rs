//! The lease client: acquires, renews and releases the lease. A client is a node that serves the
//! stock price to traders. Only the client that holds the lease may set the price.
//!
//! The client sends `Acquire` to the coordinator, the server that grants the lease. It receives a
//! `Grant` with a fencing token, a number that grows with each new lease. It may then use the lease
//! for the duration in the `deadline` setting, counted from just before it sent the request. When a
//! `Renew` is granted, that period starts again, counted from just before the client sent the
//! `Renew`.
//!
//! With three coordinators (the replicated setup), acquiring a lease takes two rounds. In the first
//! round, a majority of the coordinators promise the lease to the client, and each reports the
//! highest token that it knows. The client takes the maximum plus one as its token. In the second
//! round, a majority confirms that token, and only then does the client use it. Any two majorities
//! intersect, so the next holder learns of this token and picks a higher one.

use super::algorithm::Line;
use super::coordinator::next_token;
use super::message::{Loss, Message, Note, Tenure, Timer, Why};
use super::roles::{A, Boot, FIRST_TOKEN};
use super::timing::Window;
use super::{Coordination, Keeping, Lease, Workload};
use crate::sim::sorted::{SortedMap, SortedSet};
use crate::sim::{Context, Input, LocalTime, NodeId, OpId, Span};

#[doc(hidden)]
pub use super::compat::renamed::client::*;

/// A request to acquire or renew the lease that has not yet been granted or rejected by enough
/// coordinators.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingRequest {
    /// The reading of the node's monotonic clock just before it sent the request.
    pub sent: LocalTime,
    /// The token of the lease to renew; `None` for a new lease.
    pub renews: Option<u32>,
    /// With replicated coordinators only: those that have promised the lease, each with its highest
    /// known token.
    pub promised: SortedMap<NodeId, u32>,
    /// With replicated coordinators only: the token that is being confirmed in the second round.
    pub confirming: Option<u32>,
    /// The coordinators that granted the request.
    pub granted: SortedSet<NodeId>,
    /// The coordinators that rejected the request.
    pub refused: SortedSet<NodeId>,
}

/// A lease from its holder's point of view.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct Holding {
    /// The fencing token.
    pub token: u32,
    /// The interval during which the holder uses the lease.
    pub window: Window,
}

/// A node's cached copy of the price.
///
/// With leases, the node drops the copy when it steps down, gets a new lease or crashes. With
/// `coordination=none`, the node always has a copy, and the copy survives a crash.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct CachedPrice {
    /// The price.
    pub price: i64,
    /// The number of the node's latest update that the copy includes; 0 if it was loaded from the
    /// store.
    pub update: u32,
}

/// An update in progress.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingWrite {
    /// The price to be set.
    pub price: i64,
    /// The token of the lease under which the update started.
    pub token: u32,
    /// The update's progress.
    pub stage: Stage,
}

/// The progress of an update.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    /// The lease check has passed, and the node is preparing the write.
    Working,
    /// The write has been sent, and the store's reply is pending.
    Sent,
    /// The node has stopped retrying. The write may still reach the store, so the node can no
    /// longer trust its cached price under this token.
    Unknown,
}

/// Whether a holder was asked to release its lease and is finishing its updates first.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Leaving {
    /// No release was requested.
    #[default]
    No,
    /// A release was requested, so the node no longer renews.
    Yes,
}

/// The state of a client: a node that serves the price.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    /// Whether the node has restarted after a crash.
    pub boot: Boot,
    /// The sequence number of the last lease request. It survives a crash, because otherwise an old
    /// reply could match a new request. Numbers are assumed to be reserved on disk in advance, so
    /// no disk write is simulated for them.
    pub requests: u32,
    /// The sequence number of the last price update. Like `requests`, it survives a crash.
    pub updates: u32,
    /// Pending requests, by number.
    pub asking: SortedMap<u32, PendingRequest>,
    /// The lease that the node believes it holds.
    pub holding: Option<Holding>,
    /// Whether the node will release the lease once no update is pending.
    pub leaving: Leaving,
    /// The cached price.
    pub copied: Option<CachedPrice>,
    /// Updates in progress, by number.
    pub writing: SortedMap<u32, PendingWrite>,
}

impl Client {
    /// Whether an update under the current lease is pending: it is being prepared, or the node does
    /// not yet know whether the store accepted it.
    pub fn is_writing(&self) -> bool {
        self.holding.is_some_and(|held| self.writes_with(held.token))
    }

    /// Whether an update under `token` is pending.
    pub(super) fn writes_with(&self, token: u32) -> bool {
        self.writing.values().any(|write| write.token == token)
    }

    /// Whether the node holds the lease with `token`.
    pub(super) fn holds_with(&self, token: u32) -> bool {
        self.holding.is_some_and(|held| held.token == token)
    }
}

impl Lease {
    /// Handles one input at a client.
    pub(super) fn client_step(
        &self,
        client: &mut Client,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot if self.coordination == Coordination::None => {}
            Input::Boot => self.first_request(client, io),
            Input::Message { from, message } => match message {
                Message::Promise { request, highest } => {
                    self.on_promise(client, from, (request, highest), io);
                }
                Message::Grant { request, token, until } => {
                    self.on_grant(client, from, (request, token, until), io);
                }
                Message::Refuse { request, why } => {
                    self.on_refuse(client, from, (request, why), io)
                }
                Message::Free => self.on_free(client, from, io),
                message => self.on_price_message(client, from, message, io),
            },
            Input::Timer(Timer::Ask) if self.is_split_vote(client, io) => self.back_off(client, io),
            Input::Timer(Timer::Ask) => self.request_lease(client, io),
            Input::Timer(Timer::Deadline) => self.step_down(client, Loss::Expired, io),
            Input::Timer(Timer::Fail) => io.note(Note::Fails),
            Input::Timer(timer) => self.on_update_timer(client, timer, io),
            Input::Command(command) => self.on_command(client, command, io),
            Input::Forced(_) => {}
        }
    }

    /// Sends or schedules the first request. Nodes are staggered so that Node A gets the lease
    /// first.
    fn first_request(&self, client: &mut Client, io: &mut Context<'_, Self>) {
        match (client.boot, io.me()) {
            (Boot::First, A) => self.request_lease(client, io),
            (Boot::First, me) => io.arm(Timer::Ask, Span(self.retry.0 * u64::from(me.0) / 5)),
            (Boot::Again, _) => self.request_lease(client, io),
        }
    }

    /// Returns how long a holder uses its lease: `deadline`, or the full `lease` if the `Margin`
    /// rule is off.
    pub fn term(&self) -> Span {
        if self.is_enabled(Line::Margin) { self.deadline } else { self.lease }
    }

    /// Whether a holder stops using its lease when it expires, which is true unless the `StepDown`
    /// rule is off.
    pub(super) fn steps_down(&self) -> bool {
        self.is_enabled(Line::StepDown)
    }

    /// Whether a holder still uses this lease at monotonic time `now`.
    pub(super) fn uses(&self, holding: &Holding, now: LocalTime) -> bool {
        holding.window.is_open(now) || !self.steps_down()
    }

    /// Returns the client's lease if it is valid at monotonic time `now`.
    pub(super) fn valid_lease(&self, client: &Client, now: LocalTime) -> Option<Holding> {
        client.holding.filter(|holding| self.uses(holding, now))
    }

    /// Requests or renews the lease. If the request is granted, the holder's time is counted from
    /// this moment.
    fn request_lease(&self, client: &mut Client, io: &mut Context<'_, Self>) {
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

    /// Handles a promise. Once a majority has promised, picks the token and asks for its
    /// confirmation.
    fn on_promise(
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

    /// Returns the token for the next grant, which is `highest` plus one. With the `GrowingToken`
    /// rule off, every grant gets the same token as the first.
    pub(super) fn token_after(&self, highest: u32, io: &mut Context<'_, Self>) -> u32 {
        match io.line(Line::GrowingToken) {
            true => next_token(highest),
            false => highest.max(next_token(FIRST_TOKEN)),
        }
    }

    fn on_grant(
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
        let (sent, renews) = (pending.sent, pending.renews);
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
        let tenure = match renews == Some(token) {
            true => Tenure::Renewed,
            false => Tenure::New,
        };
        self.hold(client, Holding { token, window }, (sent, tenure), io);
    }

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
    fn on_refuse(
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
        let renewed = pending.and_then(|entry| entry.renews);
        let held = client.holding.map(|holding| holding.token);
        // Release the promises that the failed request collected. Skip this if the node holds the
        // lease through an earlier request, because `Release` would give that up as well.
        if has_promises && held.is_none() {
            self.abandon_requests(client, request, io);
        }
        match (renewed, held) {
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

    /// Whether the last request ended in a split vote: some coordinators promised, and others
    /// rejected it.
    fn is_split_vote(&self, client: &Client, io: &Context<'_, Self>) -> bool {
        let split = |pending: &PendingRequest| {
            let is_mixed = !pending.promised.is_empty() && !pending.refused.is_empty();
            is_mixed && pending.confirming.is_none()
        };
        let last = client.asking.get(&client.requests);
        self.valid_lease(client, io.monotonic_now()).is_none() && last.is_some_and(split)
    }

    /// Releases the promises and retries after a random backoff, so that competing nodes do not
    /// collide again.
    fn back_off(&self, client: &mut Client, io: &mut Context<'_, Self>) {
        let last = client.requests;
        self.abandon_requests(client, last, io);
        io.arm_between(Timer::Ask, Span(0), self.retry);
    }

    /// Abandons all requests up to `request`. A late grant for one of them must not make this node
    /// a holder, because another node may have the lease by then.
    fn abandon_requests(&self, client: &mut Client, request: u32, io: &mut Context<'_, Self>) {
        client.asking.retain(|number, _| *number > request);
        for coordinator in self.coordinator_ids() {
            io.send(coordinator, Message::Release { request });
        }
    }

    /// Handles `Free` from a coordinator by asking for the lease again. Does nothing in two cases:
    /// the node already holds the lease, or its last request is still pending and this coordinator
    /// has not rejected it.
    fn on_free(&self, client: &mut Client, from: NodeId, io: &mut Context<'_, Self>) {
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

    /// Handles a command to release the lease. The node first finishes its pending updates, so that
    /// none of its writes reaches the store after the release. If the store never replies, the
    /// lease simply expires, because the node has stopped renewing it.
    ///
    /// A write can still outlast its lease because of a pause, but not because of a voluntary
    /// release.
    pub(super) fn request_release(&self, client: &mut Client, io: &mut Context<'_, Self>) {
        if self.valid_lease(client, io.monotonic_now()).is_none() {
            io.note(Note::NothingToRelease);
            return;
        }
        io.line(Line::GiveBack);
        if client.is_writing() {
            io.note(Note::Finishes);
            io.disarm(Timer::Ask);
        }
        client.leaving = Leaving::Yes;
        self.release_if_idle(client, io);
    }

    /// Releases the lease if a release was requested and no update is pending.
    pub(super) fn release_if_idle(&self, client: &mut Client, io: &mut Context<'_, Self>) {
        if client.leaving == Leaving::Yes && !client.is_writing() {
            io.line(Line::GiveBack);
            self.step_down(client, Loss::Released, io);
        }
    }

    /// Stops using the lease. Drops the writes that are not sent yet, and stops retrying those that
    /// are.
    pub(super) fn step_down(&self, client: &mut Client, why: Loss, io: &mut Context<'_, Self>) {
        let Some(Holding { token, .. }) = client.holding else { return };
        if why != Loss::Released && !io.line(Line::StepDown) {
            return;
        }
        client.holding = None;
        let leaving = std::mem::take(&mut client.leaving);
        client.copied = None;
        io.note(Note::Lost { token, why });
        io.disarm(Timer::Deadline);
        let prepared = client.writing.iter().filter(|(_, one)| one.stage == Stage::Working);
        let prepared: Vec<(u32, i64)> =
            prepared.map(|(number, one)| (*number, one.price)).collect();
        for (number, price) in prepared {
            client.writing.remove(&number);
            io.disarm(Timer::Work(number));
            io.note(Note::Dropped { op: OpId { at: io.me(), number }, price });
        }
        match (why, leaving) {
            // Wait one full lease duration before asking again, to give another node a chance.
            (Loss::Released, _) => {
                let last = client.requests;
                self.abandon_requests(client, last, io);
                io.arm(Timer::Ask, self.lease);
            }
            // The lease was lost while a release was waiting for pending writes. One of them may
            // still reach the store, so do not send `Release`. The coordinator must keep the lease
            // reserved until it expires.
            (_, Leaving::Yes) => {
                client.asking = SortedMap::new();
                io.arm(Timer::Ask, self.lease);
            }
            (Loss::Expired | Loss::Refused | Loss::Fenced, Leaving::No) => {
                self.request_lease(client, io)
            }
        }
    }
}
