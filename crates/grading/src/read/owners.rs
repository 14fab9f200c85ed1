//! Decides once, by where each file lies, whether it is a list or whose work it is. The first of
//! these counts:
//!
//! 1. The student whom a platform has put into the path.
//! 2. The student of the class list whom a folder names, or else the file's name.
//! 3. The layout of the files, which `layout.rs` reads.
//!
//! An ID in a file can confirm an owner but moves no work, and a student's file is never read as a
//! list.

use super::content::Content;
use super::gradescope::is_submitted;
use super::paths::{
    self, folders, in_file_name, in_folder_name, in_parts_of_file_name, is_plain_id,
    split_extension, without_challenges,
};
use super::upload::{File, has_rows, is_table};
use super::{ExaminedUpload, Reading, count_distinct};
use crate::hand_in::LINES_MAX;
use crate::list::List;
use crate::list::names::Name;
use crate::list::roster::{Roster, Sender};

impl Reading {
    /// Gives each student's file its owner, and settles [`File::is_list`]. The first `shared`
    /// folders are around all work. Returns the class list, as far as it was needed.
    pub(super) fn find_owners(
        &mut self,
        files: &mut [File],
        metadata: &[&ExaminedUpload],
        shared: usize,
    ) -> List {
        self.find_platform_owners(files, shared);
        let submissions = self.read_metadata(metadata);
        let open: Vec<&File> = files.iter().filter(|it| it.owner.is_none()).collect();
        if open.iter().all(|it| it.is_list && !is_submitted(it.path))
            && open.len() + usize::from(self.has_text()) <= 1
            && submissions.is_empty()
        {
            return List::default();
        }
        let mut list = self.class_list(files);
        if self.find_listed_owners(files, &Roster::of(&list), shared, |it| it.is_list) {
            list = self.class_list(files);
        }
        self.find_submitters(files, submissions, &list);
        let roster = Roster::of(&list);
        let around = shared - usize::from(self.is_in_own_folder(files, &roster, shared));
        self.find_listed_owners(files, &roster, around, |it| !it.is_list);
        self.find_unlisted_owners(files, &list, shared);
        list
    }

    fn find_platform_owners(&self, files: &mut [File], shared: usize) {
        let on_platform = self.platform_owners(files, shared);
        let has_platform = files.iter().zip(&on_platform).any(|(file, it)| {
            it.is_some() && (!is_table(file.path) || file.path.contains(paths::MOODLE))
        });
        for (file, on_platform) in files.iter_mut().zip(on_platform) {
            let own = folders(file.path).split_off(shared.min(folders(file.path).len()));
            file.own_part = format!("{}/{}", own.join("/"), split_extension(file.path).0);
            if let Some((owner, own)) = on_platform.filter(|_| has_platform) {
                file.give_to(owner);
                file.own_part = own;
            }
        }
    }

    /// Returns [`paths::on_platform`] for each file. A list, or a file in a student's folder, may
    /// have a name like Canvas's by chance. That counts only if most of the work has such names.
    fn platform_owners(&self, files: &[File], shared: usize) -> Vec<Option<(Sender, String)>> {
        let all = files.iter().map(|file| (file, paths::on_platform(file.path, shared)));
        let work: Vec<_> = all.clone().filter(|it| it.0.content.has_work()).collect();
        let names = work.iter().filter_map(|it| Some(&it.1.as_ref()?.0.name));
        let is_usual = 2 * names.clone().count() > work.len() && count_distinct(names) > 1;
        let is_named = |folder: &&str| {
            paths::on_platform(folder, 0).is_none()
                && in_folder_name(folder, self.expected.challenges).is_some()
        };
        let is_trusted = |file: &File| match file.content {
            _ if file.path.contains(paths::MOODLE) => true,
            Content::Text(_) if has_rows(file.path, file.text) => is_usual,
            _ => is_usual || !folders(file.path).get(shared).is_some_and(is_named),
        };
        all.map(|(file, owner)| owner.filter(|_| is_trusted(file))).collect()
    }

    /// Reads the pasted list and the tables among `files`, ahead of the grading.
    fn class_list(&self, files: &[File]) -> List {
        let tables = files.iter().filter(|it| it.is_list && !is_submitted(it.path));
        let mut list = List::default();
        for text in self.lists.iter().map(String::as_str).chain(tables.map(|it| it.text)) {
            // One student's long table must leave room for the class list.
            let room = (2 * LINES_MAX).saturating_sub(list.hand_ins.len());
            list.start_file();
            list.read(text, &[], room.min(LINES_MAX));
        }
        list.take_ids(None);
        list
    }

    /// Ties each file that `is_chosen` to the student in `roster` whom its path names. Returns
    /// whether there was any.
    fn find_listed_owners(
        &self,
        files: &mut [File],
        roster: &Roster,
        shared: usize,
        is_chosen: fn(&File) -> bool,
    ) -> bool {
        let mut has_found = false;
        for file in files.iter_mut().filter(|it| it.owner.is_none() && is_chosen(it)) {
            if let Some(owner) = self.listed_owner(file, roster, shared) {
                file.give_to(owner);
                has_found = true;
            }
        }
        has_found
    }

    fn listed_owner(&self, file: &File, roster: &Roster, shared: usize) -> Option<Sender> {
        let (all, challenges) = (folders(file.path), self.expected.challenges);
        let own = &all[shared.min(all.len())..];
        let listed = |sender: Sender| {
            let students = roster.students_of(&sender);
            // A group or a section may have its own class list.
            (students.len() == 1 || !students.is_empty() && !file.is_list)
                .then_some((students, sender))
        };
        let in_folder = |at: usize| {
            let name = in_folder_name(own[at], challenges)?;
            listed(Sender::called(&name, &self.without_tasks(&own[..at])))
        };
        let in_name = || match file.saved_for() {
            Some(id) => listed(Sender { id: Some(id.clone()), ..Sender::called(&id, &[]) }),
            None => {
                let outer = if file.needs_owner() { self.without_tasks(own) } else { Vec::new() };
                let stem = in_folder_name(split_extension(file.path).0, challenges);
                let mut names = in_file_name(file.path, challenges).into_iter().chain(stem);
                let whole = names.find_map(|it| listed(Sender::called(&it, &outer)));
                whole.or_else(|| self.in_part_of_name(file, roster))
            }
        };
        // A file without work that only has a student's name is a stray.
        let in_name = (file.content.has_work() || file.is_list).then(in_name).flatten();
        let named = (0..own.len()).filter_map(in_folder).chain(in_name).reduce(|outer, inner| {
            let is_member = inner.0.iter().all(|it| outer.0.contains(it)) && outer.0.len() > 1;
            // Such a number may be a section's or a week's.
            let is_count = |id: &str| id.parse::<u8>().is_ok() && !is_plain_id(id);
            if is_member || outer.1.id.as_deref().is_some_and(is_count) { inner } else { outer }
        });
        named.map(|it| it.1).or_else(|| Reading::confirmed_owner(file, own, roster))
    }

    /// Whether the last of the `shared` folders is that of the only student who has work.
    fn is_in_own_folder(&self, files: &[File], roster: &Roster, shared: usize) -> bool {
        let mut work = files.iter().filter(|it| it.content.has_work() && !it.is_list).peekable();
        let folder =
            work.peek().and_then(|it| folders(it.path).get(shared.checked_sub(1)?).copied());
        let name = folder.and_then(|it| in_folder_name(it, self.expected.challenges));
        let own = name.map(|it| roster.students_of(&Sender::called(&it, &[]))).unwrap_or_default();
        let named = work.filter_map(|it| self.listed_owner(it, roster, shared));
        let others = named.map(|it| roster.students_of(&it)).filter(|it| *it != own);
        own.len() == 1 && count_distinct(others) <= 1
    }

    /// Returns the student whom one word of the path suggests, as in `ada.txt`, if the ID in `file`
    /// confirms that. `own` has the folders below those of the whole class.
    fn confirmed_owner(file: &File, own: &[&str], roster: &Roster) -> Option<Sender> {
        let id = file.claims().next().filter(|_| !file.is_list)?;
        let sender = Sender { id: Some(id.clone()), ..Sender::called(&id, &[]) };
        let name = Name::new(own.first().unwrap_or(&split_extension(file.path).0));
        let mut named = name.words().iter().map(|word| roster.with_word(word));
        let student = named.find(|students| students.len() == 1)?;
        (student == roster.students_of(&sender) && file.claims().all(|it| it == id))
            .then_some(sender)
    }

    /// Returns the one student whom some words in the name of `file` mean, as in `s1001_b.txt`.
    /// Their tutor may have put such words into the name of a list.
    fn in_part_of_name(&self, file: &File, roster: &Roster) -> Option<(Vec<usize>, Sender)> {
        let listed = |name: String| {
            let sender = Sender::called(&name, &[]);
            Some((roster.students_of(&sender), sender)).filter(|it| !it.0.is_empty())
        };
        let parts = in_parts_of_file_name(file.path, self.expected.challenges);
        let mut named = parts.into_iter().filter_map(listed);
        let first = named.next().filter(|it| it.0.len() == 1 && !file.is_list)?;
        let mut others = named.chain(self.labels_in(file).into_iter().filter_map(listed));
        others.all(|it| it.0 == first.0).then_some(first)
    }

    pub(super) fn without_tasks<'p>(&self, folders: &[&'p str]) -> Vec<&'p str> {
        let is_kept = |folder: &&str| {
            !folder.is_empty()
                && without_challenges(folder, self.expected.challenges).1.is_empty()
                && !self.names_exercise(folder)
        };
        folders.iter().copied().filter(is_kept).collect()
    }
}
