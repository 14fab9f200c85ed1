//! The page's labels for the card's columns and buttons. They name the kind of the reader's change.

use super::WhatIf;

impl WhatIf {
    /// Returns the headings of the columns for the run without the changes, and the one with them.
    pub fn column_labels(&self) -> [&'static str; 2] {
        match (self.edits.rules.len(), self.headings.len()) {
            (1, _) => ["With the rule", "Without the rule"],
            (2.., _) => ["With the rules", "Without the rules"],
            _ if !self.has_only_faults() => ["Without your change", "With your change"],
            (_, 1) => ["Without your fault", "With your fault"],
            _ => ["Without your faults", "With your faults"],
        }
    }

    /// Returns the label of the button that [takes back](WhatIf::undo) the latest change.
    pub fn undo_label(&self) -> &'static str {
        let edits = &self.edits;
        let Some(latest) = edits.additions().max_by_key(|addition| addition.index) else {
            return "Restore rule";
        };
        if edits.requests.iter().any(|request| request.index == latest.index) {
            "Remove request"
        } else if latest.is_repair() {
            "Remove repair"
        } else if edits.faults.len() > 1 {
            "Remove last fault"
        } else {
            "Remove fault"
        }
    }

    fn has_only_faults(&self) -> bool {
        self.edits.requests.is_empty() && self.edits.faults.iter().any(|it| !it.is_repair())
    }
}
