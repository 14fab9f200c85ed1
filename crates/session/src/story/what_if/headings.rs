//! The heading lines of the **What if** card: one for each fault, request or switched-off rule.

use crate::StoryView;
use lesson::link::intervention::AnyIntervention;
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use sim::fault::MessageFault;
use what_if::{AddedIntervention, Edits, FaultTexts};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeHeading {
    pub icon: ChangeIcon,
    pub text: String,
    pub repair: Option<FaultRepair>,
}

/// The kind of a change, for its icon.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ChangeIcon {
    Fault(FaultKind),
    /// One of the pattern's commands that are faults.
    FaultCommand,
    Request,
    RuleOff,
}

/// The end of a fault.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct FaultRepair {
    pub event: u32,
    pub label: &'static str,
}

impl StoryView<'_> {
    pub(super) fn headings(self, edits: &Edits, texts: FaultTexts) -> Vec<ChangeHeading> {
        let trace = self.trace();
        let ends: Vec<u32> = edits.faults.iter().filter_map(|it| it.end_event(trace)).collect();
        let mut all = Vec::new();
        for fault in &edits.faults {
            // The repair of the reader's own fault is a mark on that fault's line.
            let is_mark = is_remedy(fault) && ends.contains(&fault.injection_event);
            if is_mark || edits.is_first_direction(fault) {
                continue;
            }
            let repaired = fault.end_event(trace).and_then(|event| repaired(trace, edits, event));
            all.push(match trace.fault_kind(fault.injection_event) {
                Some(kind) => ChangeHeading {
                    icon: ChangeIcon::Fault(kind),
                    text: texts.title(fault),
                    repair: repaired,
                },
                None => plain(ChangeIcon::FaultCommand, fault.description.clone()),
            });
        }
        // A request that the story has offered belongs to the repair.
        let is_offered = self.chapter().is_some_and(|(_, told)| told.tells_outage);
        let requests = edits.requests.iter().filter(|_| !is_offered);
        all.extend(requests.map(|it| plain(ChangeIcon::Request, it.description.clone())));
        for line in edits.rules_off.iter().filter_map(|rule| trace.algorithm.line(rule.line)) {
            if let Some(own) = texts.story.rule_off_text(line.id) {
                all.push(plain(ChangeIcon::RuleOff, own.title.to_string()));
                continue;
            }
            let text = line.text(&self.declared().params, &self.declared().values);
            let code = text.split("//").next().unwrap_or_default();
            all.push(plain(ChangeIcon::RuleOff, format!("Off: {}", code.trim_end())));
        }
        all
    }
}

fn plain(icon: ChangeIcon, text: String) -> ChangeHeading {
    ChangeHeading { icon, text, repair: None }
}

fn is_remedy(fault: &AddedIntervention) -> bool {
    fault.is_repair()
        || matches!(fault.intervention, AnyIntervention::MessageFault(_, MessageFault::Deliver))
}

/// Says who ends a fault at `event`. Returns `None` if another fault of the reader replaces it.
fn repaired(trace: &Trace, edits: &Edits, event: u32) -> Option<FaultRepair> {
    let is_by_reader = edits.faults.iter().any(|fault| fault.injection_event == event);
    if trace.fault_intervals.iter().any(|interval| interval.start_event == event) {
        return (!is_by_reader).then_some(FaultRepair { event, label: "Ended by the chapter" });
    }
    let label = if is_by_reader {
        "Repaired"
    } else if trace.fault_kind(event).is_some() {
        "Repaired by the chapter"
    } else {
        "Repaired by the system"
    };
    Some(FaultRepair { event, label })
}
