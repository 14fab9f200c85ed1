//! The repairs of the reader's lasting faults, their time, and the label of the button that makes
//! them.

use super::Edits;
use super::additions::AddedIntervention;
use crate::explain::fault_texts::FaultTexts;
use lesson::link::intervention::AnyIntervention;
use lesson::link::intervention::Target::Node;
use lesson::run::Trace;
use sim::time::{Span, Time};

/// The time to an offered request, and the least time from a fault to its repair.
pub(crate) const MOMENT: Span = Span::ms(1);

impl Edits {
    /// Returns the faults that are in effect right after `event`, and can be repaired.
    pub fn lasting_faults(&self, trace: &Trace, event: u32) -> Vec<&AddedIntervention> {
        let lasts = |fault: &&AddedIntervention| {
            fault.effect_event <= event
                && fault.repair(trace).is_some()
                && fault.end_event(trace).is_none_or(|end| end > event)
        };
        self.faults.iter().filter(lasts).collect()
    }

    /// Returns the distinct repairs of those faults.
    pub fn repairs(&self, trace: &Trace, event: u32) -> Vec<AnyIntervention> {
        let mut all = Vec::new();
        for repair in self.lasting_faults(trace, event).iter().filter_map(|it| it.repair(trace)) {
            if !all.contains(&repair) {
                all.push(repair);
            }
        }
        all
    }
}

/// Returns the time of a repair or an offered request that the reader makes at `event`. A repair
/// follows at once, unless the reader has made another change in that instant.
pub fn repair_time(edits: &Edits, trace: &Trace, event: u32) -> Time {
    let now = trace.record(event).time;
    let mut made = edits.additions().filter(|it| it.effect_event <= event);
    let is_taken = made.any(|it| trace.record(it.effect_event).time == now);
    if is_taken || edits.lasting_faults(trace, event).is_empty() { now.after(MOMENT) } else { now }
}

/// Returns the label of the button that repairs the faults in effect after `event`, if there are
/// any.
pub fn repair_label(edits: &Edits, texts: FaultTexts, event: u32) -> Option<String> {
    let trace = texts.trace;
    let noun = |node| texts.noun_for_node(node);
    Some(match edits.repairs(trace, event)[..] {
        [] => return None,
        [AnyIntervention::Restart(Node(node))] => format!("Restart {}", noun(node)),
        [AnyIntervention::Resume(Node(node))] => format!("Resume {}", noun(node)),
        [AnyIntervention::SetClock(..)] => "Repair the clock".to_string(),
        [AnyIntervention::SetFsyncLatency(..)] => "Repair the disk".to_string(),
        [AnyIntervention::MessageFault(..)] => "Deliver the message".to_string(),
        [AnyIntervention::Heal] => {
            let cuts = edits.lasting_faults(trace, event);
            match cuts[0].smaller_partition_side(trace).as_deref() {
                Some([node]) if cuts.len() == 1 => format!("Reconnect {}", noun(*node)),
                _ => "Repair the network".to_string(),
            }
        }
        _ => "Repair all".to_string(),
    })
}
