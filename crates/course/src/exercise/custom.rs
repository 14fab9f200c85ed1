//! Parses a custom exercise. Such an exercise is defined in the link itself, by the parameters
//! `goal=`, `may=` and `task=`. The `run` line of a built-in exercise is parsed in the same way.

use super::{BudgetEntry, Exercise, Goal, altered};
use lesson::link::Link;

impl Exercise {
    /// Parses the custom exercise that `link` defines inline.
    pub fn from_link(link: &Link) -> Exercise {
        let read = |text: &Option<String>| -> Vec<String> {
            let parts = text.iter().flat_map(|text| text.split('~'));
            parts.map(str::trim).filter(|part| !part.is_empty()).map(str::to_string).collect()
        };
        let (mut goals, mut budget, mut definition_errors) = (Vec::new(), Vec::new(), Vec::new());
        for text in read(&altered::goal_without_change_record(link)) {
            match Goal::read(&text) {
                Ok(goal) => goals.push(goal),
                Err(why) => definition_errors.push(why),
            }
        }
        for text in read(&link.budget) {
            match BudgetEntry::read(&text) {
                Ok(allowed) => budget.push(allowed),
                Err(why) => definition_errors.push(why),
            }
        }
        if goals.is_empty() && definition_errors.is_empty() {
            definition_errors.push("it has no goal".to_string());
        }
        let mut start = Link {
            pattern: link.pattern.clone(),
            params: link.params.clone(),
            given_interventions: link.given_interventions.clone(),
            skipped_lines: link.skipped_lines.clone(),
            ..Link::default()
        };
        // The learner may have changed these settings in the link, so restore the starting values
        // that `may=` records.
        for (name, original) in budget.iter().flat_map(BudgetEntry::settings) {
            if let Some(original) = original {
                start = start.with_param(name, Some(original));
            }
        }
        Exercise {
            id: String::new(),
            title: String::new(),
            task: link.task.clone().unwrap_or_default(),
            hints: Vec::new(),
            solution_explanation: String::new(),
            standard_term: String::new(),
            par: None,
            start,
            goals,
            budget,
            definition_errors,
            solution: None,
            conditions: Vec::new(),
        }
    }
}
