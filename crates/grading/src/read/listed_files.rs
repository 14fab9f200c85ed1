//! Ties a file with links to the student of the class list whom its name means, as `s1001_v2.txt`
//! does. The words beside its links then name nobody.

use super::paths::split_extension;
use super::{File, Reading};
use crate::links::find_all;
use crate::list::roster::{Roster, Sender};

impl Reading {
    /// Finds owners for the `files` that have none. The first `shared` folders are around all work.
    pub(super) fn find_listed_files(&self, files: &mut [File], roster: &Roster, shared: usize) {
        let students = |name: &str| roster.students_of(&Sender::called(name, &[]));
        let is_open = |it: &&mut File| {
            it.owner.is_none() && !it.is_class_list && !it.content.links().is_empty()
        };
        for file in files.iter_mut().filter(is_open) {
            // Such a file is read as one row of a list, under its name.
            let has_only_links = file.text.split_whitespace().all(|it| !find_all(it).is_empty());
            if has_only_links && !students(split_extension(file.path).0).is_empty() {
                continue;
            }
            let named = self.named(file, shared).into_iter();
            let mut named =
                named.map(|it| (roster.students_of(&it), it)).filter(|it| !it.0.is_empty());
            let Some((own, sender)) = named.next() else { continue };
            let mut labels = self.labels_in(file).into_iter().map(|name| students(&name));
            // The lab names a hand-in's file after its student, who may be a namesake.
            let is_stranger =
                sender.id.is_none() && file.claims().any(|id| students(&id).is_empty());
            if own.len() == 1
                && !is_stranger
                && named.all(|it| it.0 == own)
                && labels.all(|it| it.is_empty() || it == own)
            {
                file.owner = Some(sender);
            }
        }
    }
}
