//! The deliveries, shipments and syncs that happen without the learner, with their times and
//! amounts. There is one script for the default story and one for the busy workload.

use super::adaptive::{A, B, Now, compared, stored_write};
use crate::checks::guarantees::have_same_record;
use crate::engine::message::Command;
use crate::engine::version::letter;
use crate::{VersionVectors, Workload};
use lesson::Cue;
use sim::{Intervention, NodeId, Span, Time};

/// Returns the script for the selected workload.
pub(crate) fn script(lesson: &VersionVectors) -> Vec<Cue<VersionVectors>> {
    match lesson.workload {
        Workload::Scenario => scenario(lesson),
        Workload::Busy => busy(lesson),
        Workload::Empty => Vec::new(),
    }
}

/// Returns the script's lines that wait for a condition, each with its text in a link.
pub(super) fn conditional_lines(lesson: &VersionVectors) -> Vec<(u32, String)> {
    let mut lines: Vec<(u32, String)> = Vec::new();
    for (line, cue) in (1..).zip(script(lesson)) {
        let Cue::AfterCondition(.., Intervention::Command(id, command)) = cue else { continue };
        let text = match command {
            Command::Receive(amount) => format!("receive.{}.{amount}", letter(id)),
            Command::Ship(amount) => format!("ship.{}.{amount}", letter(id)),
            Command::Sync => format!("sync.{}", letter(id)),
            _ => continue,
        };
        // A's closing sync changes no record, and a link could not tell it from the earlier one.
        if lines.iter().all(|(_, earlier)| *earlier != text) {
            lines.push((line, text));
        }
    }
    lines
}

fn command_at(at: NodeId, command: Command) -> Intervention<VersionVectors> {
    Intervention::Command(at, command)
}

/// Number of writes that the default script makes before the conflict is detected.
const INITIAL_WRITES: usize = 3;

/// The default script. A receives two deliveries while B ships. A syncs, B detects the conflict and
/// replies with the merged record, and A forwards it to the others. After all converge, the last
/// warehouse ships some items. After that write has spread, A syncs once more.
fn scenario(lesson: &VersionVectors) -> Vec<Cue<VersionVectors>> {
    let last = NodeId(lesson.warehouses - 1);
    let at = |ms: u64| Time(ms * 1_000);
    vec![
        Cue::at(at(10), command_at(A, Command::Receive(20))),
        Cue::at(at(14), command_at(B, Command::Ship(40))),
        Cue::at(at(18), command_at(A, Command::Receive(10))),
        Cue::at(at(40), command_at(A, Command::Sync)),
        Cue::after_condition(got_merged_reply, Span::ms(16), command_at(A, Command::Sync)),
        Cue::after_condition(settled, Span::ms(24), command_at(last, Command::Ship(25))),
        Cue::after_condition(
            move |now| wrote_after_conflict(now, last),
            Span::ms(16),
            command_at(last, Command::Sync),
        ),
        // From this last sync, the warehouses learn that their peers are up to date, so no periodic
        // sync round is needed afterward.
        Cue::after_condition(
            |now| settled(now) && write_count(now) > INITIAL_WRITES,
            Span::ms(20),
            command_at(A, Command::Sync),
        ),
    ]
}

/// The script for `workload=busy`. In three rounds, the warehouses take turns to record a delivery
/// or a shipment. After all converge, the first warehouse records one more delivery.
fn busy(lesson: &VersionVectors) -> Vec<Cue<VersionVectors>> {
    const TURNS: u64 = 3;
    let mut cues = Vec::new();
    for turn in 0..TURNS {
        for id in lesson.ids() {
            let time = Time(10_000 + 300_000 * turn + 20_000 * u64::from(id.0));
            let command = match (turn + u64::from(id.0)) % 3 {
                2 => Command::Ship(3),
                _ => Command::Receive(5),
            };
            cues.push(Cue::at(time, command_at(id, command)));
        }
    }
    let expected = TURNS as usize * usize::from(lesson.warehouses);
    let all = move |now: &Now| settled(now) && write_count(now) >= expected;
    cues.push(Cue::after_condition(all, Span::ms(50), command_at(A, Command::Receive(5))));
    cues
}

/// Whether A has just received a record from B that changed A's versions.
fn got_merged_reply(now: &Now) -> bool {
    compared(now).is_some_and(|(node, comparison)| {
        node == A && comparison.from == B && comparison.held.dots != comparison.had
    })
}

/// Whether this step merged a received record, all warehouses now hold the same record, and at
/// least one write exists.
fn settled(now: &Now) -> bool {
    compared(now).is_some()
        && now.world.history().last_write_at().is_some()
        && have_same_record(now.protocol, now.world)
}

/// Returns the number of acknowledged writes.
fn write_count(now: &Now) -> usize {
    now.world.history().acknowledged().count()
}

/// Whether `node` has just written, after the initial writes that cause the conflict.
fn wrote_after_conflict(now: &Now, node: NodeId) -> bool {
    stored_write(now).is_some_and(|(at, _)| at == node) && write_count(now) > INITIAL_WRITES
}
