//! Schedules the likes and syncs of the default run.

use super::adaptive::{Now, S1, compared};
use crate::VectorClocks;
use crate::engine::message::Command;
use crate::lesson::Cue;
use crate::settings::USERS;
use crate::sim::{Intervention, NodeId, Span, Time};

const S2: NodeId = NodeId(1);

/// Returns the script. Every user except the author likes the post. The likes go to the servers in
/// round-robin order. Then Server 1 syncs, Server 2 syncs back, and Server 1 syncs again.
pub(crate) fn script(lesson: &VectorClocks) -> Vec<Cue<VectorClocks>> {
    let sync = |at| Intervention::Command(at, Command::Sync);
    let mut cues = Vec::new();
    for (number, user) in (0..).zip(&USERS[1..usize::from(lesson.users)]) {
        let at = NodeId(number % lesson.servers);
        let like = Intervention::Command(at, Command::Like(user.to_string()));
        cues.push(Cue::at(Time(10_000 + 2_000 * u64::from(number)), like));
    }
    cues.push(Cue::at(Time(40_000), sync(S1)));
    cues.push(Cue::once(|now| has_just_received(now, S1, S2), Span::ms(10), sync(S2)));
    cues.push(Cue::once(|now| has_just_received(now, S2, S1), Span::ms(20), sync(S1)));
    cues
}

/// Whether the server `to` has just received a copy of the post from the server `from`.
fn has_just_received(now: &Now, from: NodeId, to: NodeId) -> bool {
    compared(now).is_some_and(|(node, comparison)| node == to && comparison.from == from)
}
