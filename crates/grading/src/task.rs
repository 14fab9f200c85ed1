//! The items that earn points, each with its judge. Rejects a plan that cannot be graded, and warns
//! of missing answer keys, the weaker test of a challenge, and exercises that are only for
//! practice.

use crate::Plan;
use crate::judge::code::check_name;
use crate::judge::exercise::Judge;
use course::catalog::Catalog;
use course::challenge::{self, Tested};
use course::exercise::assignment::{base_name, is_assignment, practice_reason};
use course::worksheet::{Item, Kind};
use sim::sorted::SortedMap;

/// A worksheet item that can earn points: an exercise or a question.
pub(crate) struct Task {
    /// The item's number in the worksheet, from 1.
    pub(crate) number: usize,
    pub(crate) item: Item,
    /// The judge, if the item is an exercise.
    pub(crate) judge: Option<Judge>,
    /// A sentence that says why the worksheet's item cannot be graded for anybody.
    pub(crate) defect: Option<String>,
    /// The result for each packed code, if the item is a challenge.
    pub(crate) tests: SortedMap<String, Tested>,
}

impl Task {
    /// Returns the tasks of `plan`. The error is a message for the user.
    pub(crate) fn all(catalog: &Catalog, plan: &Plan) -> Result<Vec<Task>, String> {
        let mut tasks = Vec::new();
        for (number, item) in (1..).zip(&plan.sheet.items).filter(|(_, it)| it.kind.is_graded()) {
            let exercise = item.link().filter(|link| challenge::name(link).is_none());
            let checked = item.link().map_or(Ok(()), |link| check_name(catalog, link));
            let judge =
                checked.and_then(|()| exercise.map(|it| Judge::new(catalog, it)).transpose());
            let (judge, defect) = match judge {
                Ok(judge) => (judge, None),
                Err(why) if plan.is_single() => return Err(why),
                Err(why) if plan.fingerprint.is_none() => {
                    return Err(format!("item {number}: {why}"));
                }
                // Correcting the link would make another worksheet, which no hand-in answers.
                Err(why) => (None, Some(format!("Item {number} cannot be graded: {why}."))),
            };
            let mut task =
                Task { number, item: item.clone(), judge, defect, tests: SortedMap::new() };
            if let Some(name) = task.challenge().filter(|_| item.title.is_empty()) {
                task.item.title = challenge::title(name);
            }
            if let Some(exercise) =
                task.judge.as_ref().map(|it| &it.exercise).filter(|_| item.title.is_empty())
            {
                task.item.title =
                    if exercise.is_custom() { "Your exercise" } else { &exercise.title }
                        .to_string();
            }
            tasks.push(task);
        }
        if tasks.is_empty() {
            return Err("the worksheet has no exercise or question to grade".to_string());
        }
        Ok(tasks)
    }

    /// Returns a warning for the lecturer, if the task may not be graded as they expect.
    pub(crate) fn warning(&self, catalog: &Catalog) -> Option<String> {
        let number = self.number;
        if let Kind::Choice { key: None, .. } = self.item.kind {
            return Some(format!(
                "Item {number} has no answer key, so it is left to you. The worksheet's file has \
                 the keys, but its link does not."
            ));
        }
        if self.challenge().is_some() && self.item.link().is_some_and(challenge::lacks_test) {
            return Some(format!(
                "Item {number} is graded with the weaker test 1, because its link has no &test=2. \
                 Adding that makes a new worksheet, so do it before you hand one out."
            ));
        }
        let exercise = &self.judge.as_ref()?.exercise;
        let text = catalog.get(&exercise.start.pattern)?.tables().exercises;
        let why = practice_reason(text, base_name(&exercise.id))
            .filter(|_| is_assignment(&exercise.id))?;
        Some(format!("Item {number} is meant for practice only. {why}"))
    }
}
