//! How a client node updates the stock price and serves it to traders. It checks its lease before a
//! write, and resends an unanswered write after the timeout in `settings/mod.rs`.
//!
//! Only the node that holds the lease may update the price. The node checks its lease, works for a
//! while, and then sends the write to the store, together with the lease's fencing token. The node
//! may be paused between the check and the write.
//!
//! The holder answers reads from its cached copy of the price, as long as its lease is valid and
//! none of its writes is pending. This is safe because no other node can have set the price during
//! the lease. A node without the lease reads from the store.

use super::algorithm::Line;
use super::client::{CachedPrice, Client, PendingWrite, Stage};
use super::message::{Command, Loss, Message, Note, Timer};
use crate::{Coordination, Lease};
use sim::{Context, LocalTime, NodeId, OpId};

impl Lease {
    /// Handles a user command.
    pub(crate) fn on_command(
        &self,
        client: &mut Client,
        command: Command,
        io: &mut Context<'_, Self>,
    ) {
        match command {
            Command::Update(price) => self.update(client, price, io),
            Command::Release => self.request_release(client, io),
            Command::Read(_) => {}
        }
    }

    fn update(&self, client: &mut Client, price: i64, io: &mut Context<'_, Self>) {
        client.updates += 1;
        let number = client.updates;
        let op = OpId { node: io.me(), number };
        if self.coordination == Coordination::None {
            io.line(Line::ChangeCopy);
            client.copied = Some(CachedPrice { price, update: number });
            io.note(Note::Changed { op, price });
            io.line(Line::TellStore);
            io.send(self.store(), Message::Write { number, token: 0, price });
            return;
        }
        io.line(Line::OnUpdate);
        let token = if io.line(Line::CheckFirst) {
            let Some(holding) = self.valid_lease(client, io.monotonic_now()) else {
                // The node may not have noticed the expiry yet: after a pause, this command can
                // be handled before the deadline timer. Step down now if that is so.
                self.step_down(client, Loss::Expired, io);
                io.note(Note::NotHolder { op, price });
                return;
            };
            io.note(Note::Checked { op, price, token: holding.token });
            holding.token
        } else {
            let token = client.holding.map_or(0, |holding| holding.token);
            io.note(Note::Unchecked { op, price, token });
            token
        };
        io.line(Line::SendWrite);
        client.writing.insert(number, PendingWrite { price, token, stage: Stage::Working });
        io.arm(Timer::Work(number), self.work);
    }

    /// Sends a write when its work is done, or resends it when the store has not replied in time.
    /// If the node no longer holds the lease under which it sent the write, it stops resending and
    /// reports the outcome as unknown.
    pub(crate) fn on_update_timer(
        &self,
        client: &mut Client,
        timer: Timer,
        io: &mut Context<'_, Self>,
    ) {
        let (Timer::Work(number) | Timer::Patience(number)) = timer else { return };
        let has_same_lease = client.will_resend(number);
        let Some(write) = client.writing.get_mut(&number) else { return };
        let PendingWrite { price, token, stage } = *write;
        let op = OpId { node: io.me(), number };
        if stage == Stage::Sent && !has_same_lease {
            write.stage = Stage::Unknown;
            io.note(Note::Unknown { op, price });
            return;
        }
        // Do not check the lease again before sending. That would not help, because the node could
        // be paused right after any check. If the node had noticed the expiry while it worked,
        // `step_down` would already have dropped this update.
        write.stage = Stage::Sent;
        io.line(Line::SendWrite);
        if stage == Stage::Working {
            io.note(Note::Writing { op, price, token });
        }
        io.send(self.store(), Message::Write { number, token, price });
        io.arm(Timer::Patience(number), self.reply_timeout());
    }

    /// Handles replies from the store and requests from traders.
    pub(crate) fn on_price_message(
        &self,
        client: &mut Client,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Loaded { token, price } if self.is_for_current_lease(client, token) => {
                client.cache(CachedPrice { price, update: 0 });
            }
            Message::Wrote { number } => {
                let Some(write) = client.writing.remove(&number) else { return };
                io.disarm(Timer::Patience(number));
                // Forget earlier writes whose outcome is unknown. They can no longer take effect:
                // once the store has applied a node's write, it never applies an earlier one from
                // that node.
                client.writing.retain(|one, old| *one > number || old.stage != Stage::Unknown);
                if client.holds_with(write.token) {
                    client.cache(CachedPrice { price: write.price, update: number });
                }
                io.note(Note::Updated { op: OpId { node: io.me(), number }, price: write.price });
                self.release_if_idle(client, io);
            }
            Message::Reject { number, token, .. } => {
                let Some(write) = client.writing.remove(&number) else { return };
                io.disarm(Timer::Patience(number));
                io.note(Note::Failed { op: OpId { node: io.me(), number }, price: write.price });
                if client.holds_with(token) {
                    self.step_down(client, Loss::Fenced, io);
                }
                self.release_if_idle(client, io);
            }
            Message::Ask { number } => match self.servable_price(client, io.monotonic_now()) {
                Some(price) => {
                    let is_uncoordinated = self.coordination == Coordination::None;
                    io.line(if is_uncoordinated { Line::ShowOwnCopy } else { Line::ShowCopy });
                    io.note(Note::Shown { price });
                    io.send(from, Message::Price { number, price });
                }
                None => {
                    io.line(Line::Fetch);
                    io.send(self.store(), Message::Fetch { trader: from, number });
                }
            },
            Message::Fetched { trader, number, price } => {
                io.line(Line::Fetch);
                io.send(trader, Message::Price { number, price });
            }
            _ => {}
        }
    }

    /// Whether the store's `Loaded` reply belongs to the node's current lease. With the
    /// `ShowNewToken` rule off, there is no token to compare, so a lease holder accepts any reply.
    fn is_for_current_lease(&self, client: &Client, token: u32) -> bool {
        if self.is_enabled(Line::ShowNewToken) {
            client.holds_with(token)
        } else {
            client.holding.is_some()
        }
    }

    /// Returns the price that this node may serve from its cache at monotonic time `now`.
    pub(crate) fn servable_price(&self, client: &Client, now: LocalTime) -> Option<i64> {
        let is_valid = self.valid_lease(client, now).is_some();
        self.cached_price(client).filter(|_| is_valid || self.coordination == Coordination::None)
    }

    /// Returns the cached price if the node has a lease and no write under that lease is pending.
    /// Does not check whether the lease has expired. With `coordination=none`, always returns the
    /// cached price.
    fn cached_price(&self, client: &Client) -> Option<i64> {
        let cached = client.copied?;
        let is_usable = match (self.coordination, client.holding) {
            (Coordination::None, _) => true,
            (Coordination::Lease, Some(held)) => !client.writes_with(held.token),
            (Coordination::Lease, None) => false,
        };
        is_usable.then_some(cached.price)
    }
}

impl Client {
    /// Caches `new`, unless the cache already includes the same or a later update from this node.
    fn cache(&mut self, new: CachedPrice) {
        if self.copied.is_none_or(|cached| cached.update < new.update) {
            self.copied = Some(new);
        }
    }
}
