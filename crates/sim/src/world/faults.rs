//! The effects of faults on a cluster: crashes, restarts, pauses, cut connections, and clock and
//! disk changes. This includes which pending writes survive a crash, where a crash interrupts a
//! step, and the text for a fault without effect ("it is down already").

use super::{AppliedEvent, NodeSlot, Outcome, Status, World};
use crate::fault::Fault;
use crate::protocol::{Context, Effect, Input, Protocol};
use crate::random::Random;
use crate::time::{NodeId, Time};

impl<P: Protocol> World<P> {
    pub(super) fn apply_fault(
        &mut self,
        protocol: &P,
        fault: &Fault,
        now: Time,
        random: &mut Random,
    ) -> AppliedEvent<P> {
        let status = |id: &NodeId| self.slots[id.index()].status;
        let mut applied = AppliedEvent::without_effects(Outcome::TookEffect);
        match fault {
            Fault::Crash(id) if status(id) == Status::Down => {
                applied.outcome = Outcome::NoEffect("it is down already");
            }
            Fault::Crash(id) => applied.rolls = self.crash(protocol, *id, now, random),
            Fault::CrashAfter(id, _) if status(id) == Status::Down => {
                applied.outcome = Outcome::NoEffect("it is down already");
            }
            Fault::CrashAfter(id, sends) => self.slot_mut(*id).sends_until_crash = Some(*sends),
            Fault::Restart(id) if status(id) != Status::Down => {
                applied.outcome = Outcome::NoEffect("it is not down");
            }
            Fault::Restart(id) => {
                let slot = self.slot_mut(*id);
                slot.node = protocol.boot(*id, Some(&slot.node));
                slot.status = Status::Up;
                applied = self.step(protocol, *id, Input::Boot, now, random);
            }
            Fault::Pause(id) if status(id) != Status::Up => {
                applied.outcome = Outcome::NoEffect("it is not running");
            }
            Fault::Pause(id) => self.slot_mut(*id).status = Status::Paused,
            Fault::Resume(id) if status(id) != Status::Paused => {
                applied.outcome = Outcome::NoEffect("it is not paused");
            }
            Fault::Resume(id) => self.slot_mut(*id).status = Status::Up,
            Fault::Cut(pairs) => self.cuts.extend(pairs),
            Fault::Heal if self.cuts.is_empty() => {
                applied.outcome = Outcome::NoEffect("no connection is cut");
            }
            Fault::Heal => self.cuts.clear(),
            Fault::Clock(id, offset_us, rate_ppm) => {
                self.slot_mut(*id).clock.set(now, *offset_us, *rate_ppm);
            }
            Fault::Disk(id, None) if self.slots[id.index()].fsync_latency.is_none() => {
                applied.outcome = Outcome::NoEffect("it is so already");
            }
            Fault::Disk(id, span) => self.slot_mut(*id).fsync_latency = *span,
        }
        applied
    }

    /// Crashes a node, and returns the random values that were drawn.
    ///
    /// A random number of the node's oldest pending fsyncs still reach the disk. The node
    /// handles `Input::Fsynced` for each of them, so that its state records the write as durable.
    /// The effects of those steps are discarded.
    pub(super) fn crash(
        &mut self,
        protocol: &P,
        id: NodeId,
        now: Time,
        random: &mut Random,
    ) -> Vec<u32> {
        let slot = self.slot_mut(id);
        let forcing = std::mem::take(&mut slot.pending_fsyncs);
        let mut rolls = Vec::new();
        if !forcing.is_empty() {
            let kept = random.roll(u32::try_from(forcing.len()).unwrap_or(u32::MAX - 1) + 1);
            rolls.push(kept);
            for token in forcing.into_iter().take(kept as usize) {
                let mut io = Context::at(protocol, id, &slot.clock, now, random);
                protocol.step(&mut slot.node, Input::Fsynced(token), &mut io);
                rolls.extend(io.into_effects().1);
            }
        }
        slot.timers.clear();
        slot.sends_until_crash = None;
        slot.status = Status::Down;
        rolls
    }
}

impl<P: Protocol> NodeSlot<P> {
    /// Counts down to a `Fault::CrashAfter`. `sends_until_crash` is the number of messages that the
    /// node may still send. If the sends in `effects` use it up, drops the other sends and returns
    /// true.
    ///
    /// A handler changes its node's state as a whole, so all its notes stay too. Otherwise the
    /// history would disagree with the state. The crash comes while the messages are being sent.
    pub(super) fn count_down_fuse(&mut self, effects: &mut Vec<(NodeId, Effect<P>)>) -> bool {
        let Some(left) = self.sends_until_crash else { return false };
        let mut sent = 0;
        for at in 0..effects.len() {
            if !matches!(effects[at].1, Effect::Send { .. }) {
                continue;
            }
            sent += 1;
            if sent >= left {
                let later = effects.split_off(at + usize::from(left > 0));
                effects.extend(later.into_iter().filter(|it| matches!(it.1, Effect::Note(_))));
                return true;
            }
        }
        self.sends_until_crash = Some(left - sent);
        false
    }
}
