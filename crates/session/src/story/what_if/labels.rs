//! The page's labels for the card's columns and buttons. They name the kind of the reader's change.

use super::{ChangeIcon, WhatIfCard};
use lesson::link::intervention::AnyIntervention;
use sim::fault::MessageFault;
use what_if::AddedIntervention;

impl WhatIfCard {
    /// Returns the headings of the columns for the run without the changes, and the one with them.
    pub fn column_labels(&self) -> [String; 2] {
        let labels = |change: &str| [format!("Without {change}"), format!("With {change}")];
        let has_request = self.headings.iter().any(|it| it.icon == ChangeIcon::Request);
        let fault = self.edits.faults.iter().find(|it| !it.is_repair() && !has_request);
        match (self.edits.rules_off.len(), fault) {
            (1, _) => ["With the rule", "Without the rule"].map(String::from),
            (2.., _) => ["With the rules", "Without the rules"].map(String::from),
            (_, None) => labels("your change"),
            (_, Some(only)) if self.headings.len() == 1 => labels(&format!("the {}", kind(only))),
            _ => labels("the faults"),
        }
    }

    /// Returns the label of the button that [takes back](WhatIfCard::undo_action) the latest
    /// change.
    pub fn undo_label(&self) -> &'static str {
        if self.edits.rules_off.is_empty() { "Undo" } else { "Restore rule" }
    }
}

fn kind(fault: &AddedIntervention) -> &'static str {
    match fault.intervention {
        AnyIntervention::MessageFault(_, MessageFault::Drop) => "loss",
        AnyIntervention::MessageFault(_, MessageFault::Duplicate) => "duplicate",
        AnyIntervention::MessageFault(_, MessageFault::Delay(_) | MessageFault::Hold) => "delay",
        _ => fault.noun(),
    }
}
