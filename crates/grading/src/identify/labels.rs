//! Interprets the label of a hand-in that has no ID: it may be a user name from the class list, or
//! another spelling of a name. A spelling without accents joins an accented one, unless the class
//! has that name with different accents too.

use super::people::COMPARED_MAX;
use crate::list::names::Name;
use crate::list::{HandIn, List};
use sim::sorted::{SortedMap, SortedSet};

impl List {
    /// Turns each label that is a listed ID without digits into its hand-in's ID. It would
    /// otherwise be compared with the student's name.
    pub(super) fn recognize_user_names(&mut self, id_column: Option<usize>) {
        let Some(id_column) = id_column else { return };
        let user_names = self.user_names();
        for at in self.preamble..self.hand_ins.len() {
            let row = &self.hand_ins[at];
            let has_id_cell = row.table.is_some_and(|it| self.tables[it].contains(&id_column));
            if row.id.is_some() || has_id_cell || row.links.is_empty() {
                continue;
            }
            let sender = self.sender(at);
            if user_names.contains(&sender.key) {
                let row = &mut self.hand_ins[at];
                row.id = Some(sender.key.clone());
                row.sender = Some(sender);
                row.label.clear();
            }
        }
    }

    /// Returns the IDs that look like names, except those that are another student's name.
    fn user_names(&self) -> SortedSet<String> {
        let id_and_name =
            |row: &HandIn| Some((row.id.as_ref()?.to_lowercase(), row.label.to_lowercase()));
        let students = self.hand_ins.iter().filter_map(id_and_name);
        let names: SortedSet<String> =
            students.clone().filter(|(id, name)| id != name).map(|(_, name)| name).collect();
        students.map(|(id, _)| id).filter(|id| may_be_name(id) && !names.contains(id)).collect()
    }

    /// Gives the hand-ins that have only a name the first spelling of that name. The order of the
    /// words counts here, because nothing else tells “Wei Li” from “Li Wei”.
    pub(super) fn unify_spellings(&mut self) {
        let listed = self.listed_labels();
        let contested = self.keys_with_several_accents();
        let mut spellings: SortedMap<String, Vec<(Name, String)>> = SortedMap::new();
        let mut kept_apart = Vec::new();
        for row in self.hand_ins.iter_mut().filter(|row| row.id.is_none()) {
            let identity = row.identity();
            let is_claimed = identity.id.is_some() && identity.id == row.claim();
            if is_claimed || !may_be_name(&identity.key) || listed.contains(&identity.key) {
                continue;
            }
            let name = Name::new(&identity.key);
            let is_contested = contested.contains(&name.key());
            let fits = |other: &Name| {
                name.is_same(other) && (!is_contested || name.has_accents() == other.has_accents())
            };
            let known = spellings.entry(name.key()).or_default();
            if let Some((_, first)) = known.iter().take(COMPARED_MAX).find(|it| fits(&it.0)) {
                row.label.clone_from(first);
            } else {
                kept_apart.extend(is_contested.then(|| row.label.clone()));
                known.push((name, identity.key));
            }
        }
        self.warn_of(&kept_apart, "Names that differ in their accents count as different students");
    }

    /// Returns the names and IDs by which the class list knows its students, in lower case.
    fn listed_labels(&self) -> SortedSet<String> {
        let mut labels = Vec::new();
        for row in self.hand_ins.iter().filter(|row| row.links.is_empty()) {
            labels.push(row.identity().key);
            let ids = row.cells.iter().zip(&self.columns).filter(|it| it.1.id_kind.is_some());
            labels.extend(ids.map(|(id, _)| id.to_lowercase()));
        }
        labels.into_iter().collect()
    }

    /// Returns the [`Name::keys`] of the names that the list has with different accents.
    fn keys_with_several_accents(&self) -> SortedSet<String> {
        let mut firsts: SortedMap<String, Name> = SortedMap::new();
        let mut keys = Vec::new();
        for row in self.hand_ins.iter().filter(|row| !row.label.is_ascii()) {
            let text = if row.id.is_some() { row.label.clone() } else { row.identity().key };
            let name = Name::new(&text);
            let Some(key) = name.keys().min().filter(|_| name.has_accents()) else { continue };
            if firsts.entry(key).or_insert_with(|| name.clone()).differs_in_accents(&name) {
                keys.extend(name.keys());
            }
        }
        keys.into_iter().collect()
    }
}

fn may_be_name(label: &str) -> bool {
    !label.contains(|c: char| c == '@' || c.is_numeric())
}
