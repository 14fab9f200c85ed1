//! Builds the link for a learner's attempt at an exercise, in two forms. The full form includes the
//! exercise's own settings and interventions, and is used to run the attempt. The short form leaves
//! those out, and is handed in.

use super::Exercise;
use lesson::link::Link;

impl Exercise {
    /// Returns the link to run: the exercise's start, plus the learner's changes from `link`.
    /// Changes to locked settings are kept, so that they can be reported.
    pub fn attempt_link(&self, link: &Link) -> Link {
        let mut run = self.start.clone();
        // An attempt is a finished run, so it cannot be live.
        for (name, value) in
            link.params.iter().filter(|(name, _)| name != lesson::live::LIVE_MODE_PARAM.0)
        {
            run = run.with_param(name, Some(value));
        }
        if !link.skipped_lines.is_empty() {
            run.skipped_lines.clone_from(&link.skipped_lines);
        }
        run.interventions.clone_from(&link.interventions);
        // Do not apply the exercise's own interventions twice. A link made outside the exercise has
        // them in its `do=` list.
        if link.exercise.is_none() && link.given_interventions.is_empty() {
            for given in &self.start.given_interventions {
                if let Some(at) =
                    run.interventions.iter().position(|intervention| intervention == given)
                {
                    run.interventions.remove(at);
                }
            }
        }
        // A built-in exercise needs only its id. The `goal` field is reused to record which parts
        // of its definition the link has altered.
        let (exercise, goal, budget, task) = if self.is_custom() {
            (None, link.goal.clone(), link.budget.clone(), link.task.clone())
        } else {
            (Some(self.id.clone()), self.altered_by(link).record(), None, None)
        };
        Link {
            exercise,
            goal,
            budget,
            task,
            notes: link.notes.clone(),
            origin: link.origin.clone(),
            cursor_event: link.cursor_event.clone(),
            select: link.select.clone(),
            with: link.with.clone(),
            diagram_cut: link.diagram_cut.clone(),
            show_clocks: link.show_clocks.clone(),
            embed: link.embed.clone(),
            run: link.run.clone(),
            ..run
        }
    }

    /// Returns `link` without the parts that the exercise implies: the shortest form of a hand-in.
    pub fn hand_in_link(&self, link: &Link) -> Link {
        if self.is_custom() {
            return link.clone();
        }
        let mut brief = link.clone();
        brief.params.retain(|pair| !self.start.params.contains(pair));
        brief.given_interventions.clear();
        if brief.skipped_lines == self.start.skipped_lines {
            brief.skipped_lines.clear();
        }
        brief
    }
}
