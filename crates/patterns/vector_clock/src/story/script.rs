//! Schedules the likes and syncs of the default run.

use super::adaptive::{Now, S1, compared};
use crate::VectorClocks;
use crate::engine::message::Command;
use crate::engine::slot::code;
use crate::settings::USERS;
use lesson::Cue;
use sim::{Intervention, NodeId, Span, Time};

const S2: NodeId = NodeId(1);

/// The syncs that end the script, as (sender of the awaited copy, server that then syncs, delay).
const REPLIES: [(NodeId, NodeId, Span); 2] = [(S1, S2, Span::ms(10)), (S2, S1, Span::ms(20))];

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
    for (from, to, delay) in REPLIES {
        cues.push(Cue::after_condition(
            move |now| has_just_received(now, from, to),
            delay,
            sync(to),
        ));
    }
    cues
}

/// Returns the line and the link text of each sync that waits for a copy.
pub(super) fn conditional_syncs(lesson: &VectorClocks) -> Vec<(u32, String)> {
    let first = (script(lesson).len() - REPLIES.len()) as u32 + 1;
    (first..).zip(REPLIES.map(|(_, id, _)| format!("sync.{}", code(id)))).collect()
}

/// Whether the server `to` has just received a copy of the post from the server `from`.
fn has_just_received(now: &Now, from: NodeId, to: NodeId) -> bool {
    compared(now).is_some_and(|(node, comparison)| node == to && comparison.from == from)
}
