//! The scripts that a chapter needs under other settings. A change of a setting writes them into
//! the link, so a stored link always keeps its run.

use super::origin::Origin;
use crate::StoryView;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::setting_change::{self, AppliedChange};
use what_if::scripts::{
    ScriptLocation, longest_matching_script, script_links, unfiltered_script_links,
};

/// Returns `interventions` without one occurrence of each of `others`.
pub(crate) fn without(interventions: &[String], others: &[String]) -> Vec<String> {
    let mut rest = interventions.to_vec();
    for other in others {
        if let Some(index) = rest.iter().position(|intervention| intervention == other) {
            rest.remove(index);
        }
    }
    rest
}

impl StoryView<'_> {
    /// Gives `applied`, which resulted from `changes` to the story `old`, the script that its
    /// chapter needs under the new settings. The reader's own interventions stay, and so does a
    /// script from which they have removed something.
    pub(crate) fn adapt_chapter_script(
        self,
        old: &Link,
        changes: &[(&str, Option<&str>)],
        applied: &mut AppliedChange,
    ) {
        let Some(lesson) = self.lesson() else { return };
        let Some((place, before)) = self.replaceable_script(lesson, old) else { return };
        let values = self.declared().params.resolve(&applied.link.params).0;
        let Some(mut script) = script_links(lesson, place, &values).into_iter().next() else {
            return;
        };
        // An adapted intervention no longer shows whose it was, so adapt the reader's separately.
        let own = Link {
            interventions: without(&old.interventions, &before.interventions),
            skipped_lines: Vec::new(),
            ..old.clone()
        };
        let Ok(own) = setting_change::apply(lesson, (&own, &applied.requested_settings), changes)
        else {
            return;
        };
        if before.interventions == script.interventions
            && applied.link.interventions == old.interventions
        {
            // Interventions at the same time happen in the link's order.
            script.interventions.clone_from(&old.interventions);
        } else {
            let gained = without(&script.interventions, &before.interventions);
            script.interventions.extend(without(&own.link.interventions, &gained));
        }
        applied.adapted_interventions = own.adapted_interventions;
        applied
            .removed_indexes
            .retain(|index| !before.interventions.contains(&old.interventions[*index]));
        (applied.link.interventions, applied.link.skipped_lines) =
            (script.interventions, script.skipped_lines);
    }

    /// Returns the chapter whose script `old` has, and that script.
    pub(crate) fn replaceable_script(
        self,
        lesson: &dyn AnyLesson,
        old: &Link,
    ) -> Option<(ScriptLocation, Link)> {
        match Origin::of(lesson, old) {
            Some(Origin::Chapter(index, part)) => {
                let script = longest_matching_script(lesson, (index, part), old);
                if let Some(script) = script.filter(|it| it.skipped_lines == old.skipped_lines) {
                    return Some(((index, part), script));
                }
            }
            Some(Origin::Experiment(_)) if old.interventions.is_empty() => return None,
            _ => {}
        }
        Some(((self.chapter_behind(old)?, None), old.clone()))
    }

    /// Returns the last chapter from which `link` differs only in settings above the scene.
    pub(crate) fn chapter_behind(self, link: &Link) -> Option<usize> {
        let (lesson, storyboard) = (self.lesson()?, self.storyboard()?);
        let values = self.declared().params.resolve(&link.params).0;
        let other_settings = |link: Link| {
            storyboard
                .shown_settings
                .iter()
                .fold(link, |link, (name, _)| link.with_param(name, None))
        };
        let own = other_settings(link.clone());
        (0..storyboard.chapters.len()).rfind(|index| {
            let chapter =
                unfiltered_script_links(lesson, (*index, None), &values).into_iter().next();
            chapter.is_some_and(|chapter| other_settings(chapter).same_run_in_any_order(&own))
        })
    }
}
