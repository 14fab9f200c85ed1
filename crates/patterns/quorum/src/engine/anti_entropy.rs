//! Anti-entropy: at jittered intervals, each replica sends its copy to a random other replica, so
//! that the copies converge without any reads. `replica.rs` handles the receiving side (`Sync`).

use super::algorithm::Line;
use super::message::{Message, Timer};
use super::replica::Clinic;
use crate::Quorum;
use sim::{Context, NodeId, Span};

impl Quorum {
    pub(crate) fn arm_anti_entropy(&self, io: &mut Context<'_, Self>) {
        if let (Some(period), true) = (self.anti_entropy, self.is_replica(io.me())) {
            io.arm_between(Timer::AntiEntropy, Span(period.0 / 2), Span(period.0 * 3 / 2));
        }
    }

    /// Sends the copy held by `clinic` (a replica) to a random other replica. The receiver replies
    /// with its own copy if the two differ.
    pub(crate) fn run_anti_entropy(&self, clinic: &Clinic, io: &mut Context<'_, Self>) {
        if io.line(Line::Compare) && self.n > 1 {
            let other = io.roll(u32::from(self.n) - 1) as u16;
            let other = NodeId(if other < io.me().0 { other } else { other + 1 });
            io.send(other, Message::Sync { copy: clinic.copy.clone(), answer: false });
        }
        self.arm_anti_entropy(io);
    }
}
