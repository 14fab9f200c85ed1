//! A client: a node that serves the stock price to traders, and competes for the lease that allows
//! it to set that price. This file has its state, how long it may use a lease, and the check that a
//! lease is still valid.
//!
//! The client sends `Acquire` to the coordinator, the server that grants the lease. The coordinator
//! replies with a `Grant` that carries a fencing token, a number that grows with each new lease.
//! The client may then use the lease for the duration in the `deadline` setting. That period counts
//! from just before the client sent `Acquire`. When a `Renew` is granted, the period starts again,
//! counted from just before the client sent the `Renew`.
//!
//! With `coordinator=replicated`, there are three coordinators, and acquiring takes two rounds:
//!
//! 1. A majority promises the lease to the client. Each reports the highest token that it knows.
//! 2. The client picks the next higher token, and waits for a majority to confirm it.
//!
//! Any two majorities intersect, so the next holder learns of this token and picks a higher one.
//!
//! The input handlers are in `acquire_and_renew.rs`, `step_down.rs` and the pattern's `price.rs`.

mod acquire_and_renew;
mod step_down;

use super::algorithm::Line;
use super::message::{Loss, Message, Note, Timer};
use super::roles::Boot;
use super::safety_margin::Window;
use crate::{Coordination, Lease};
use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, Input, LocalTime, NodeId, Span};

/// A request to acquire or renew the lease that has not yet been granted or rejected by enough
/// coordinators.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PendingRequest {
    /// The reading of the node's monotonic clock just before it sent the request.
    pub(crate) sent: LocalTime,
    /// The token of the lease to renew; `None` for a new lease.
    pub(crate) renews: Option<u32>,
    /// With replicated coordinators only: those that have promised the lease, each with its highest
    /// known token.
    pub(crate) promised: SortedMap<NodeId, u32>,
    /// The lowest token that a grant of this request may carry. With replicated coordinators, it is
    /// the token that is being confirmed in the second round. Otherwise, it is the latest token
    /// that the node took while this request was pending.
    pub(crate) confirming: Option<u32>,
    /// The coordinators that granted the request.
    pub(crate) granted: SortedSet<NodeId>,
    /// The coordinators that rejected the request.
    pub(crate) refused: SortedSet<NodeId>,
}

/// A lease from its holder's point of view.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Holding {
    /// The fencing token.
    pub(crate) token: u32,
    /// The interval during which the holder uses the lease.
    pub(crate) window: Window,
}

/// A node's cached copy of the price.
///
/// With leases, the node drops the copy when it steps down, gets a new lease or crashes. With
/// `coordination=none`, the node always has a copy, and the copy survives a crash.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct CachedPrice {
    /// The price.
    pub(crate) price: i64,
    /// The number of the node's latest update that the copy includes; 0 if it was loaded from the
    /// store.
    pub(crate) update: u32,
}

/// An update in progress.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PendingWrite {
    /// The price to be set.
    pub(crate) price: i64,
    /// The token of the lease under which the update started.
    pub(crate) token: u32,
    /// The update's progress.
    pub(crate) stage: Stage,
}

/// The progress of an update.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Stage {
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
pub(crate) enum Leaving {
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
    pub(crate) boot: Boot,
    /// The sequence number of the last lease request. It survives a crash, because otherwise an old
    /// reply could match a new request. Numbers are assumed to be reserved on disk in advance, so
    /// no disk write is simulated for them.
    pub(crate) requests: u32,
    /// The sequence number of the last price update. Like `requests`, it survives a crash.
    pub(crate) updates: u32,
    /// Pending requests, by number.
    pub(crate) asking: SortedMap<u32, PendingRequest>,
    /// The lease that the node believes it holds.
    pub(crate) holding: Option<Holding>,
    /// Whether the node will release the lease once no update is pending.
    pub(crate) leaving: Leaving,
    /// The cached price.
    pub(crate) copied: Option<CachedPrice>,
    /// Updates in progress, by number.
    pub(crate) writing: SortedMap<u32, PendingWrite>,
}

impl Client {
    /// Whether an update under the current lease is pending: it is being prepared, or the node does
    /// not yet know whether the store accepted it.
    pub(crate) fn is_writing(&self) -> bool {
        self.holding.is_some_and(|held| self.writes_with(held.token))
    }

    /// Whether an update under `token` is pending.
    pub(crate) fn writes_with(&self, token: u32) -> bool {
        self.writing.values().any(|write| write.token == token)
    }

    /// Whether update `number` is resent when it times out, because its lease is still held.
    pub(crate) fn will_resend(&self, number: u32) -> bool {
        self.writing.get(&number).is_some_and(|write| self.holds_with(write.token))
    }

    /// Whether the node holds a lease with a higher token than `token`, or has asked to renew one.
    pub(crate) fn has_newer_than(&self, token: u32) -> bool {
        let renewals = self.asking.values().filter_map(|pending| pending.renews);
        renewals.chain(self.holding.map(|held| held.token)).any(|known| known > token)
    }

    /// Whether the node holds the lease with `token`.
    pub(crate) fn holds_with(&self, token: u32) -> bool {
        self.holding.is_some_and(|held| held.token == token)
    }
}

impl Lease {
    /// Handles one input at a client.
    pub(crate) fn client_step(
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
            Input::Fsynced(_) => {}
        }
    }

    /// Returns how long a holder uses its lease: `deadline`, or the full `lease` if the `Margin`
    /// rule is off.
    pub(crate) fn term(&self) -> Span {
        if self.is_enabled(Line::Margin) { self.deadline } else { self.lease }
    }

    /// Whether a holder stops using its lease when it expires, which is true unless the `StepDown`
    /// rule is off.
    pub(crate) fn steps_down(&self) -> bool {
        self.is_enabled(Line::StepDown)
    }

    /// Whether a holder still uses this lease at monotonic time `now`.
    pub(crate) fn uses(&self, holding: &Holding, now: LocalTime) -> bool {
        holding.window.is_open(now) || !self.steps_down()
    }

    /// Returns the client's lease if it is valid at monotonic time `now`.
    pub(crate) fn valid_lease(&self, client: &Client, now: LocalTime) -> Option<Holding> {
        client.holding.filter(|holding| self.uses(holding, now))
    }
}
