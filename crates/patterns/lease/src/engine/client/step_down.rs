//! How a client stops using the lease, and how long it waits before asking again. A client that
//! releases the lease first waits for its pending writes. One that loses it drops its unsent
//! writes.

use super::{Client, Holding, Leaving, Stage};
use crate::Lease;
use crate::engine::algorithm::Line;
use crate::engine::message::{Loss, Note, Timer};
use sim::sorted::SortedMap;
use sim::{Context, OpId};

impl Lease {
    /// Handles a command to release the lease. The node first finishes its pending updates, so that
    /// none of its writes reaches the store after the release. If the store never replies, the
    /// lease simply expires, because the node has stopped renewing it.
    ///
    /// A pause can still delay a write until after the lease has expired.
    pub(crate) fn request_release(&self, client: &mut Client, io: &mut Context<'_, Self>) {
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
    pub(crate) fn release_if_idle(&self, client: &mut Client, io: &mut Context<'_, Self>) {
        if client.leaving == Leaving::Yes && !client.is_writing() {
            io.line(Line::GiveBack);
            self.step_down(client, Loss::Released, io);
        }
    }

    /// Stops using the lease. Drops the writes that are not sent yet, and stops retrying the sent
    /// ones. With the `StepDown` rule off, only a release has this effect.
    pub(crate) fn step_down(&self, client: &mut Client, why: Loss, io: &mut Context<'_, Self>) {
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
            io.note(Note::Dropped { op: OpId { node: io.me(), number }, price });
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
