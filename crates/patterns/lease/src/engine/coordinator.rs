//! The coordinator: the server that grants, renews and expires the lease, and issues fencing
//! tokens. It rejects competing requests and late renewals, tells waiting nodes when the lease is
//! free, and recovers after a restart.
//!
//! A crash can erase the coordinator's record while the holder is still using the lease. A
//! restarted coordinator therefore grants nothing for one full lease duration, unless it keeps the
//! holder's id on disk.
//!
//! The coordinator and the holder each keep their own timer for the lease. The coordinator's timer
//! runs longer than the holder's. It also starts later: the coordinator counts from the grant,
//! while the holder counts from the request. So, unless the clocks drift too much, the reservation
//! ends after the holder has stopped using the lease.

use super::algorithm::Line;
use super::message::{Message, Note, Timer, Why};
use super::roles::{Boot, FIRST_TOKEN};
use super::safety_margin::Window;
use crate::{Keeping, Lease};
use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, Input, LocalTime, NodeId};

/// A coordinator's record of the lease.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum LeaseRecord {
    /// No node has the lease.
    #[default]
    Free,
    /// The coordinator lost its record in a crash and waits until any earlier lease has expired.
    Waiting(Window),
    /// The lease is reserved for a node.
    Kept(Reservation),
}

impl LeaseRecord {
    /// Checks whether `asker` may get a new lease at monotonic time `now`. That requires that no
    /// other node holds the lease, and that the coordinator is not waiting after a crash. The
    /// current holder may get a new lease, because its request shows that it no longer uses the old
    /// one.
    ///
    /// # Errors
    ///
    /// Returns the reason for the rejection.
    pub(crate) fn grants(&self, asker: NodeId, now: LocalTime) -> Result<(), Why> {
        match self {
            LeaseRecord::Waiting(window) if window.is_open(now) => Err(Why::Waiting),
            LeaseRecord::Kept(reservation)
                if reservation.window.is_open(now) && reservation.holder != asker =>
            {
                Err(Why::Held(reservation.holder))
            }
            LeaseRecord::Waiting(_) | LeaseRecord::Kept(_) | LeaseRecord::Free => Ok(()),
        }
    }

    /// Checks whether `holder` may renew the lease with `token` at monotonic time `now`. An expired
    /// lease is not renewed, even if no other node has held it since.
    ///
    /// # Errors
    ///
    /// Returns the reason for the rejection.
    pub(crate) fn renews(&self, holder: NodeId, token: u32, now: LocalTime) -> Result<(), Why> {
        self.grants(holder, now)?;
        match self {
            LeaseRecord::Kept(reservation) if reservation.window.is_open(now) => {
                match reservation.token {
                    Some(reserved_token) if reserved_token != token => Err(Why::Over),
                    _ => Ok(()),
                }
            }
            LeaseRecord::Waiting(_) | LeaseRecord::Kept(_) | LeaseRecord::Free => Err(Why::Over),
        }
    }
}

/// A lease from a coordinator's point of view.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Reservation {
    /// The node that the lease is reserved for.
    pub(crate) holder: NodeId,
    /// The sequence number of the holder's latest request that this coordinator granted or
    /// promised.
    pub(crate) request: u32,
    /// The fencing token. It is `None` after a replicated coordinator has promised the lease and
    /// before the holder confirms its token.
    pub(crate) token: Option<u32>,
    /// The interval during which the lease is reserved.
    pub(crate) window: Window,
}

/// Whether a coordinator has accepted a `Confirm` or a `Renew` since it booted. Until then, a
/// replicated coordinator may adopt a lease that was granted while it was down; see `on_renew`.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum LeaseSeen {
    /// The coordinator has accepted neither message.
    #[default]
    Nothing,
    /// The coordinator has accepted at least one.
    Lease,
}

/// The state of a coordinator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Coordinator {
    /// Whether the coordinator has restarted after a crash.
    pub(crate) boot: Boot,
    /// The highest token issued or seen. It survives a crash even if `table` does not. Tokens are
    /// assumed to be reserved on disk in advance, so those fsyncs are neither simulated nor counted
    /// in the costs.
    pub(crate) highest: u32,
    /// The record of the lease.
    pub(crate) table: LeaseRecord,
    /// Whether the coordinator has accepted a `Confirm` or a `Renew` since it booted.
    pub(crate) known: LeaseSeen,
    /// The holder and token of the last lease written to disk, if any.
    pub(crate) disk: Option<(NodeId, u32)>,
    /// Leases that await their fsync, by token, each with its holder and request number.
    pub(crate) forcing: SortedMap<u32, (NodeId, u32)>,
    /// The highest request number seen from each node. A request whose number is not higher is a
    /// duplicate or outdated, and is ignored.
    pub(crate) seen: SortedMap<NodeId, u32>,
    /// Rejected nodes, to be notified when the lease is free.
    pub(crate) waiters: SortedSet<NodeId>,
}

/// Returns the token that follows `highest`.
pub(crate) fn next_token(highest: u32) -> u32 {
    highest.saturating_add(1)
}

/// A request number and the fencing token that goes with it.
type RequestAndToken = (u32, u32);

impl Lease {
    /// Handles one input at a coordinator.
    pub(crate) fn coordinator_step(
        &self,
        coordinator: &mut Coordinator,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot if coordinator.boot == Boot::Again => self.recover(coordinator, io),
            Input::Message { from, message } => {
                self.expire_overdue(coordinator, io);
                match message {
                    Message::Acquire { request } => self.acquire(coordinator, from, request, io),
                    Message::Renew { request, token } => {
                        self.on_renew(coordinator, from, (request, token), io);
                    }
                    Message::Confirm { request, token } => {
                        self.confirm(coordinator, from, (request, token), io);
                    }
                    Message::Release { request } => self.release(coordinator, from, request, io),
                    _ => {}
                }
            }
            Input::Timer(Timer::Expiry) => self.expire(coordinator, io),
            Input::Timer(Timer::Waited) if matches!(coordinator.table, LeaseRecord::Waiting(_)) => {
                io.line(Line::WaitAfterCrash);
                coordinator.table = LeaseRecord::Free;
                self.notify_waiters(coordinator, io);
            }
            Input::Fsynced(token) => self.on_durable(coordinator, token, io),
            Input::Boot | Input::Timer(_) | Input::Command(_) => {}
        }
    }

    /// Recovers from a crash. A lease that is found on disk is reserved again for its full
    /// duration. A coordinator that keeps no leases on disk instead grants nothing for that long.
    fn recover(&self, coordinator: &mut Coordinator, io: &mut Context<'_, Self>) {
        io.line(Line::TokenSurvives);
        let window = self.full_lease_window(io);
        match (self.keeping, coordinator.disk) {
            (Keeping::Durable, Some((holder, token))) => {
                io.line(Line::KeepAfterCrash);
                coordinator.table = LeaseRecord::Kept(Reservation {
                    holder,
                    request: 0,
                    token: Some(token),
                    window,
                });
                io.arm(Timer::Expiry, self.lease);
                io.note(Note::Back { holder: Some(holder), waits: None });
            }
            (Keeping::Durable, None) => io.note(Note::Back { holder: None, waits: None }),
            (Keeping::Single | Keeping::Replicated, _) if !io.line(Line::WaitAfterCrash) => {
                io.note(Note::Back { holder: None, waits: None });
            }
            (Keeping::Single | Keeping::Replicated, _) => {
                coordinator.table = LeaseRecord::Waiting(window);
                io.arm(Timer::Waited, self.lease);
                io.note(Note::Back { holder: None, waits: Some(self.lease) });
            }
        }
    }

    /// Returns the token for the next grant, which is `highest` plus one. With the `GrowingToken`
    /// rule off, every grant gets the same token as the first.
    pub(crate) fn token_after(&self, highest: u32, io: &mut Context<'_, Self>) -> u32 {
        if io.line(Line::GrowingToken) {
            next_token(highest)
        } else {
            highest.max(next_token(FIRST_TOKEN))
        }
    }

    /// Returns a window of one full lease, starting now.
    fn full_lease_window(&self, io: &Context<'_, Self>) -> Window {
        Window::for_coordinator(io.monotonic_now(), self.lease)
    }

    fn acquire(
        &self,
        coordinator: &mut Coordinator,
        from: NodeId,
        request: u32,
        io: &mut Context<'_, Self>,
    ) {
        if !coordinator.record_if_new(from, request) {
            return;
        }
        io.line(Line::OnAcquire);
        match coordinator.table.grants(from, io.monotonic_now()) {
            Err(Why::Held(_)) if !io.line(Line::OneAtATime) => {
                self.grant(coordinator, from, request, io);
            }
            Err(why) => self.refuse(coordinator, from, (request, why), io),
            Ok(()) => self.grant(coordinator, from, request, io),
        }
    }

    fn grant(
        &self,
        coordinator: &mut Coordinator,
        to: NodeId,
        request: u32,
        io: &mut Context<'_, Self>,
    ) {
        let window = self.full_lease_window(io);
        coordinator.waiters.remove(&to);
        io.arm(Timer::Expiry, self.lease);
        let mut reservation = Reservation { holder: to, request, token: None, window };
        if self.keeping == Keeping::Replicated {
            io.line(Line::Grant);
            coordinator.table = LeaseRecord::Kept(reservation);
            io.note(Note::Promised { to });
            io.send(to, Message::Promise { request, highest: coordinator.highest });
            return;
        }
        let token = self.token_after(coordinator.highest, io);
        io.line(Line::Grant);
        coordinator.highest = token;
        reservation.token = Some(token);
        coordinator.table = LeaseRecord::Kept(reservation);
        match self.keeping {
            Keeping::Durable if !coordinator.forcing.contains_key(&token) => {
                coordinator.forcing.insert(token, (to, request));
                io.force(u64::from(token));
            }
            _ => self.announce_grant(to, (request, token), io),
        }
    }

    /// Sends the grant after its fsync, if the lease is still reserved with that token.
    fn on_durable(&self, coordinator: &mut Coordinator, token: u64, io: &mut Context<'_, Self>) {
        let written = coordinator.forcing.keys().copied().find(|one| u64::from(*one) == token);
        let Some(token) = written else { return };
        let Some((to, request)) = coordinator.forcing.remove(&token) else { return };
        coordinator.disk = Some((to, token));
        let window = self.full_lease_window(io);
        if let LeaseRecord::Kept(reservation) = &mut coordinator.table
            && reservation.token == Some(token)
        {
            reservation.window = window;
            io.line(Line::Grant);
            io.arm(Timer::Expiry, self.lease);
            self.announce_grant(to, (request, token), io);
        }
    }

    fn announce_grant(
        &self,
        to: NodeId,
        (request, token): RequestAndToken,
        io: &mut Context<'_, Self>,
    ) {
        io.note(Note::Granted { to, token });
        self.send_grant(to, (request, token), io);
    }

    /// Sends a grant. It includes the wall-clock expiry time only if the `OwnClock` rule is off, in
    /// which case the holder compares that time with its own clock.
    fn send_grant(
        &self,
        to: NodeId,
        (request, token): RequestAndToken,
        io: &mut Context<'_, Self>,
    ) {
        let ends = LocalTime(io.now().0.saturating_add_unsigned(self.lease.0));
        let until = (!self.is_enabled(Line::OwnClock)).then_some(ends);
        io.send(to, Message::Grant { request, token, until });
    }

    /// Handles a renewal, which must match the reserved holder and token. An expired lease is not
    /// renewed.
    fn on_renew(
        &self,
        coordinator: &mut Coordinator,
        from: NodeId,
        (request, token): RequestAndToken,
        io: &mut Context<'_, Self>,
    ) {
        if !coordinator.record_if_new(from, request) {
            return;
        }
        io.line(Line::OnRenew);
        // A replicated coordinator has no record of a lease that was granted while it was down, so
        // it adopts that lease now. A single coordinator must not do that, because it could not
        // tell a running lease from an expired one.
        let adopts = self.keeping == Keeping::Replicated
            && coordinator.table == LeaseRecord::Free
            && coordinator.known == LeaseSeen::Nothing;
        let renews = match coordinator.table.renews(from, token, io.monotonic_now()) {
            Err(why) if !adopts => Err(why),
            _ if token < coordinator.highest => Err(Why::Over),
            _ => Ok(()),
        };
        if let Err(why) = renews
            && io.line(Line::NoLateRenewal)
        {
            self.refuse(coordinator, from, (request, why), io);
            return;
        }
        self.reserve(coordinator, from, (request, token), io);
        io.note(Note::Extended { to: from, token });
        self.send_grant(from, (request, token), io);
    }

    /// Handles `Confirm`, which only replicated coordinators receive. They grant a lease in two
    /// rounds. First, each answers `Acquire` with a `Promise`. Then the node that has a majority of
    /// promises announces its token in `Confirm`.
    fn confirm(
        &self,
        coordinator: &mut Coordinator,
        from: NodeId,
        (request, token): RequestAndToken,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnConfirm);
        let promised = matches!(
            &coordinator.table,
            LeaseRecord::Kept(reservation)
                if reservation.holder == from && reservation.request == request
        );
        if !promised {
            self.refuse(coordinator, from, (request, Why::Over), io);
            return;
        }
        self.reserve(coordinator, from, (request, token), io);
        self.announce_grant(from, (request, token), io);
    }

    fn reserve(
        &self,
        coordinator: &mut Coordinator,
        holder: NodeId,
        (request, token): RequestAndToken,
        io: &mut Context<'_, Self>,
    ) {
        let window = self.full_lease_window(io);
        coordinator.highest = coordinator.highest.max(token);
        coordinator.known = LeaseSeen::Lease;
        coordinator.table =
            LeaseRecord::Kept(Reservation { holder, request, token: Some(token), window });
        io.arm(Timer::Expiry, self.lease);
    }

    fn refuse(
        &self,
        coordinator: &mut Coordinator,
        to: NodeId,
        (request, why): (u32, Why),
        io: &mut Context<'_, Self>,
    ) {
        match why {
            Why::Over => {
                coordinator.waiters.remove(&to);
            }
            Why::Held(_) => {
                coordinator.waiters.insert(to);
            }
            Why::Waiting => {
                io.line(Line::WaitAfterCrash);
                coordinator.waiters.insert(to);
            }
        }
        io.note(Note::Refused { to, why });
        io.send(to, Message::Refuse { request, why });
    }

    fn release(
        &self,
        coordinator: &mut Coordinator,
        from: NodeId,
        request: u32,
        io: &mut Context<'_, Self>,
    ) {
        // Mark the released request as seen, so that it is ignored if it arrives late.
        coordinator.record_if_new(from, request);
        if let LeaseRecord::Kept(reservation) = &coordinator.table
            && reservation.holder == from
            && reservation.request <= request
            && !self.distrusts_releases(coordinator)
        {
            io.line(Line::Expire);
            coordinator.table = LeaseRecord::Free;
            io.disarm(Timer::Expiry);
            io.note(Note::Freed { by: from });
            self.notify_waiters(coordinator, io);
        }
    }

    /// Whether a `Release` may belong to an earlier lease of the holder. A durable coordinator
    /// recovers the lease but not the request numbers, and only a renewal tells it a recent one.
    pub(crate) fn distrusts_releases(&self, coordinator: &Coordinator) -> bool {
        self.keeping == Keeping::Durable
            && coordinator.boot == Boot::Again
            && coordinator.known == LeaseSeen::Nothing
    }

    /// Ends a lease, or the wait after a crash, if its time is already up. This runs before each
    /// message is handled, because after a pause the expiry timer may be queued behind the message.
    fn expire_overdue(&self, coordinator: &mut Coordinator, io: &mut Context<'_, Self>) {
        match &coordinator.table {
            LeaseRecord::Kept(reservation) if !reservation.window.is_open(io.monotonic_now()) => {
                io.disarm(Timer::Expiry);
                self.expire(coordinator, io);
            }
            LeaseRecord::Waiting(window) if !window.is_open(io.monotonic_now()) => {
                io.disarm(Timer::Waited);
                coordinator.table = LeaseRecord::Free;
                self.notify_waiters(coordinator, io);
            }
            _ => {}
        }
    }

    fn expire(&self, coordinator: &mut Coordinator, io: &mut Context<'_, Self>) {
        let LeaseRecord::Kept(reservation) = &coordinator.table else { return };
        io.line(Line::Expire);
        io.note(Note::RanOut { of: reservation.holder });
        coordinator.table = LeaseRecord::Free;
        self.notify_waiters(coordinator, io);
    }

    /// Notifies the rejected nodes that they may ask again.
    fn notify_waiters(&self, coordinator: &mut Coordinator, io: &mut Context<'_, Self>) {
        for waiter in std::mem::take(&mut coordinator.waiters) {
            io.send(waiter, Message::Free);
        }
    }
}

impl Coordinator {
    /// Records `request`, and returns whether it is newer than every earlier request from this
    /// node.
    fn record_if_new(&mut self, from: NodeId, request: u32) -> bool {
        let seen = self.seen.entry(from).or_insert(0);
        let new = *seen < request;
        *seen = request.max(*seen);
        new
    }
}
