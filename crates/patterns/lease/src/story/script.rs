//! The lease pattern's scripted commands and faults: which prices are set, when the traders buy,
//! and when Node A crashes.

use super::Run;
use super::adaptive::{Now, new_holder};
use crate::engine::message::{Command, Note};
use crate::engine::roles::{A, B};
use crate::{Lease, Workload};
use lesson::Cue;
use sim::{Fault, Intervention, NodeId, Span, Time};

/// Returns the scripted interventions, whose schedule scales with the lease duration. Node A sets
/// the price and renews its lease, and traders read the price at Nodes A and B. Node B is asked to
/// set the price. Then Node A crashes, and the next holder sets the price.
///
/// With `workload=crash`, the script only crashes Node A when it reports a fatal error.
/// `engine/client/acquire_and_renew.rs` picks that moment at random.
pub(crate) fn script(lease: &Lease) -> Vec<Cue<Lease>> {
    if lease.workload == Workload::Crash && lease.is_leased() {
        let fails = |now: &Now| now.notes().any(|note| *note.1 == Note::Fails);
        return vec![Cue::after_condition(fails, Span(0), Intervention::Fault(Fault::Crash(A)))];
    }
    let at = |twentieths: u64, intervention| {
        Cue::at(Time(lease.lease.0 * twentieths / 20), intervention)
    };
    let later = Span(lease.lease.0 / 10);
    let update = |node, price| Intervention::Command(node, Command::Update(price));
    let read = |trader, node| Intervention::Command(lease.trader_id(trader), Command::Read(node));
    let mut script = vec![
        at(4, update(A, 95)),
        at(6, read(1, A)),
        at(7, read(2, B)),
        at(10, update(B, 97)),
        at(20, Intervention::Fault(Fault::Crash(A))),
        at(26, read(2, B)),
    ];
    let others = lease.clients().filter(|id| *id != A);
    let takes_over = |id| move |now: &Now| new_holder(now).is_some_and(|(who, _)| who == id);
    script.extend(others.map(|id| Cue::after_condition(takes_over(id), later, update(id, 96))));
    script.push(Cue::after_condition(has_new_writer, later, read(1, B)));
    script
}

/// Returns the requests that wait for a takeover, each with its line and its text in a link.
pub(super) fn conditional_lines(run: &Run) -> Vec<(u32, String)> {
    let code = |id: NodeId| &run.trace.cast[id.index()].code;
    let mut lines = Vec::new();
    for (line, cue) in (1..).zip(script(run.settings)) {
        let Cue::AfterCondition(.., Intervention::Command(id, command)) = cue else { continue };
        match command {
            Command::Update(price) => lines.push((line, format!("update.{}.{price}", code(id)))),
            Command::Read(at) => lines.push((line, format!("read.{}.{}", code(id), code(at)))),
            Command::Release => {}
        }
    }
    lines
}

/// Whether the store has just accepted a price from a node other than Node A.
fn has_new_writer(now: &Now) -> bool {
    now.notes().any(|(_, note)| matches!(note, Note::Accepted { op, .. } if op.node != A))
}
