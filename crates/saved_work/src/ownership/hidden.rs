//! Finds the work that is stored but hidden by the answer about the computer, and saves or deletes
//! it. Neither gives more access than a change of the answer would: work under a student's ID is
//! left alone until that ID is entered.

use super::belongings::{Belongings, Listed};
use super::history::suffix_of;
use super::work::{DERIVED, is_content, name_in};
use super::{Area, MoveError, Tab, Work};
use serde::{Deserialize, Serialize};

const AREAS: [Area; 2] = [Area::Browser, Area::Tab];

/// The hidden work in one store.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct HiddenWork {
    pub area: Area,
    /// Whether some of it can be saved and deleted here.
    pub is_available: bool,
    /// Whether some of it has an ID that was not entered in this tab.
    pub needs_id: bool,
}

/// The file of hidden work.
#[derive(Serialize, Deserialize)]
pub(super) struct WorkFile {
    #[serde(rename = "patternscope-work-1")]
    work: Belongings,
}

impl Tab {
    /// Returns the hidden keys and students in `area` that this tab may save and delete.
    fn available(&self, area: Area) -> (Vec<String>, Vec<Listed>) {
        let present = self.signed_in_students();
        let is_open = |it: &Listed| {
            area != self.home()
                && (it.has_id_of(&present) || it.work().is_some() && it.id().is_none())
        };
        let (mut keys, students) = self.select(area, &is_open, &|_| true);
        keys.retain(|key| self.area_of(key) != area);
        (keys, students)
    }

    /// Returns the hidden work of each store that has any.
    pub fn hidden_work(&self) -> Vec<HiddenWork> {
        let describe = |area| {
            let (keys, students) = self.available(area);
            let is_available = keys.iter().any(|key| is_content(key))
                || students.iter().any(|it| it.has_answers() || it.id().is_some());
            let needs_id = area != self.home() && self.students_in(area).len() > students.len();
            (is_available || needs_id).then_some(HiddenWork { area, is_available, needs_id })
        };
        AREAS.into_iter().filter_map(describe).collect()
    }

    /// Returns the available hidden work in `area` as a file for [`Tab::import_progress`].
    pub fn hidden_work_file(&self, area: Area) -> String {
        let (mut keys, students) = self.available(area);
        keys.retain(|key| name_in(key) != Some(DERIVED));
        let work = self.belongings(area, keys, students);
        serde_json::to_string(&WorkFile { work }).unwrap_or_default()
    }

    /// Deletes the available hidden work in `area`.
    pub fn delete_hidden_work(&self, area: Area) {
        let (keys, students) = self.available(area);
        if area == Area::Tab {
            let answers = students.iter().map(|it| format!("answers{}", suffix_of(&it.token)));
            for name in keys.iter().filter_map(|it| name_in(it).map(String::from)).chain(answers) {
                self.report_exported(&Work::Named(name));
            }
        }
        self.remove(area, &self.belongings(area, keys, students));
    }

    /// Adds the work in a file to this person's.
    pub(super) fn import_work(&self, WorkFile { mut work }: WorkFile) -> Result<(), MoveError> {
        work.values.retain(|(key, _)| name_in(key).is_some());
        let is_secret =
            |it: &mut (String, String)| name_in(&it.0).is_some_and(|name| self.is_withheld(name));
        let values: Vec<_> = work.values.extract_if(.., is_secret).collect();
        if !values.iter().filter_map(|it| name_in(&it.0)).all(|name| self.withhold(name)) {
            return Err(MoveError::NoRoom);
        }
        let secret = Belongings { values, students: Vec::new() };
        for (area, part) in [(Area::Tab, secret), (self.home(), work)] {
            self.add(area, &part)?;
            self.report_arrival(&part);
        }
        Ok(())
    }
}
