//! Prints the **What if** card as text, for `--story`.

use super::{ChangeHeading, WhatIfCard};

impl WhatIfCard {
    pub(crate) fn printed(&self) -> Vec<String> {
        let mut lines: Vec<String> = self.headings.iter().map(printed_heading).collect();
        if self.is_fault_late {
            lines.push(format!("  {}", WhatIfCard::LATE_FAULT_REMARK));
        }
        if let Some(luck) = &self.harmless_rule_remark {
            lines.push(format!("  {}", luck.text));
        }
        lines.extend(self.remarks.iter().map(|it| format!("  {} {}", it.prefix, it.text)));
        if let Some(broken) = &self.broken_guarantee {
            lines.push(format!("  Now broken: {}", broken.title));
            lines.extend(broken.remark.iter().map(|remark| format!("  {remark}")));
        }
        for row in &self.rows {
            let cells =
                format!("{}: {}. Now: {}.", self.usual_column_label, row.usual_result, row.now);
            let change = if row.is_changed { "changed" } else { "unchanged" };
            let line =
                format!("  {} (event {}, {change}). {cells} {}", row.subject, row.event, row.cause);
            lines.push(line.trim_end().to_string());
        }
        lines
    }
}

fn printed_heading(ChangeHeading { text, repair, .. }: &ChangeHeading) -> String {
    let repair = repair.map(|it| format!(" ({})", it.label)).unwrap_or_default();
    format!("What if: {text}{repair}")
}
