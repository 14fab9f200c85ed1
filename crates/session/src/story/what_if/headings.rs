//! The heading lines of the **What if** card: one for each fault, request or switched-off rule.

use crate::Session;
use lesson::link::intervention::AnyIntervention;
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use sim::fault::MessageFault;
use what_if::{Addition, Edits, FaultTexts};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heading {
    pub mark: Mark,
    pub text: String,
    pub repaired: Option<Repaired>,
}

/// The kind of a change, for its icon.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Mark {
    Fault(FaultKind),
    /// One of the pattern's commands that are faults.
    FaultCommand,
    Request,
    Rule,
}

/// The end of a fault.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Repaired {
    pub event: u32,
    pub label: &'static str,
}

impl Session {
    pub(super) fn headings(&self, edits: &Edits, texts: FaultTexts) -> Vec<Heading> {
        let trace = &self.trace;
        let ends: Vec<u32> = edits.faults.iter().filter_map(|it| it.end(trace)).collect();
        let mut all = Vec::new();
        for fault in &edits.faults {
            // The repair of the reader's own fault is a mark on that fault's line.
            if is_remedy(fault) && ends.contains(&fault.injected) {
                continue;
            }
            let repaired = fault.end(trace).and_then(|event| repaired(trace, edits, event));
            all.push(match trace.fault_kind(fault.injected) {
                Some(kind) => {
                    Heading { mark: Mark::Fault(kind), text: texts.title(fault), repaired }
                }
                None => plain(Mark::FaultCommand, fault.description.clone()),
            });
        }
        all.extend(edits.requests.iter().map(|it| plain(Mark::Request, it.description.clone())));
        for line in edits.rules.iter().filter_map(|rule| trace.algorithm.line(rule.line)) {
            if let Some(own) = texts.story.rule_off(line.id) {
                all.push(plain(Mark::Rule, own.title.to_string()));
                continue;
            }
            let text = line.text(&self.declared.params, &self.declared.values);
            let code = text.split("//").next().unwrap_or_default();
            all.push(plain(Mark::Rule, format!("Off: {}", code.trim_end())));
        }
        all
    }
}

fn plain(mark: Mark, text: String) -> Heading {
    Heading { mark, text, repaired: None }
}

fn is_remedy(fault: &Addition) -> bool {
    fault.is_repair()
        || matches!(fault.intervention, AnyIntervention::Message(_, MessageFault::Deliver))
}

/// Says who ends a fault at `event`. Returns `None` if another fault of the reader replaces it.
fn repaired(trace: &Trace, edits: &Edits, event: u32) -> Option<Repaired> {
    let is_by_reader = edits.faults.iter().any(|fault| fault.injected == event);
    if trace.fault_intervals.iter().any(|interval| interval.from == event) {
        return (!is_by_reader).then_some(Repaired { event, label: "Ended by the chapter" });
    }
    let label = if is_by_reader {
        "Repaired"
    } else if trace.fault_kind(event).is_some() {
        "Repaired by the chapter"
    } else {
        "Repaired by the system"
    };
    Some(Repaired { event, label })
}
