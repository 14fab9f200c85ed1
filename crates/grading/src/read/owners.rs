//! Decides whose each file is, by its path.

use super::content::Content;
use super::paths::{
    self, common_length, folders, in_file_name, in_folder_name, is_plain_id, without_challenges,
};
use super::upload::{File, has_rows, is_table};
use super::{Reading, count_distinct};
use crate::list::roster::Sender;
use sim::sorted::SortedMap;

impl Reading {
    /// Ties each file to a student, unless it is a list or its path is not clear.
    pub(super) fn find_owners(&self, files: &mut [File], shared: usize) {
        let on_platform = self.platform_owners(files, shared);
        let has_platform =
            files.iter().zip(&on_platform).any(|(file, it)| it.is_some() && !is_table(file.path));
        for (file, on_platform) in files.iter_mut().zip(on_platform) {
            let own = folders(file.path).split_off(shared.min(folders(file.path).len()));
            file.own_part = format!("{}/{}", own.join("/"), paths::split_extension(file.path).0);
            if let Some((owner, own)) = on_platform.filter(|_| has_platform) {
                (file.owner, file.own_part) = (Some(owner), own);
            }
        }
        let has_code = files.iter().any(|file| file.content.is_code());
        let has_sheets = files.iter().any(|it| !it.is_class_list && it.claims().next().is_some());
        let mut by_folder: SortedMap<Vec<&str>, Vec<usize>> = SortedMap::new();
        for (at, file) in files.iter().enumerate() {
            if file.owner.is_none() && !file.is_class_list {
                let own = folders(file.path).into_iter().skip(shared).collect();
                by_folder.entry(own).or_default().push(at);
            }
        }
        let all: Vec<&[&str]> = by_folder.keys().map(Vec::as_slice).collect();
        let owners: Vec<Option<Option<Sender>>> =
            all.iter().map(|own| self.folder_owner(own, &all)).collect();
        let has_layout = has_platform || owners.iter().any(|it| matches!(it, Some(Some(_))));
        for ((own, indexes), owner) in by_folder.iter().zip(owners) {
            let group = || indexes.iter().map(|at| &files[*at]);
            let names = group().filter(|it| it.content.has_work());
            let ids = names.filter_map(|it| in_file_name(it.path, self.expected.challenges));
            let holds_class = count_distinct(ids.filter(|it| is_plain_id(it))) > 1;
            let claims = count_distinct(group().flat_map(File::claims));
            let is_folder_id = owner.iter().flatten().any(|it| it.id.is_some());
            let is_personal = has_code || has_sheets && (claims <= 1 || is_folder_id);
            for at in indexes {
                let file = &mut files[*at];
                let named = in_file_name(file.path, self.expected.challenges);
                let plain_id = named.as_ref().is_some_and(|it| is_plain_id(it));
                file.owner = match &owner {
                    Some(Some(owner)) if !holds_class => {
                        (is_personal || file.is_html()).then(|| owner.clone())
                    }
                    _ if !file.needs_owner() => None,
                    Some(None) | Some(Some(_)) if !plain_id => None,
                    None if has_layout && !plain_id => None,
                    _ => named.map(|name| Sender::called(&name, &self.without_tasks(own))),
                };
            }
        }
        self.find_only_student(files);
        self.find_personal_folders(files, shared);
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
            Content::Text(_) if has_rows(file.path, file.text) => is_usual && !is_table(file.path),
            _ => is_usual || !folders(file.path).get(shared).is_some_and(is_named),
        };
        all.map(|(file, owner)| owner.filter(|_| is_trusted(file))).collect()
    }

    /// Returns `None` if none of the `folders` is named after anybody, and `Some(None)` if it is
    /// not clear which is the student's. `all` has the folders of all files.
    pub(super) fn folder_owner(&self, folders: &[&str], all: &[&[&str]]) -> Option<Option<Sender>> {
        let name = |folder: &str| in_folder_name(folder, self.expected.challenges);
        let named: Vec<(usize, String)> =
            folders.iter().enumerate().filter_map(|(at, it)| Some((at, name(it)?))).collect();
        let (at, text) = named.iter().rfind(|it| is_plain_id(&it.1)).or(named.first())?;
        // A folder with several named folders in it may be a group's.
        let is_group = named.last().is_some_and(|last| last.0 > *at) && !is_plain_id(text) && {
            let inside = all.iter().filter_map(|it| it.strip_prefix(&folders[..=*at]));
            count_distinct(inside.filter_map(|rest| rest.iter().find_map(|it| name(it)))) > 1
        };
        let is_clear = !is_group && (named.len() <= 2 || is_plain_id(text));
        Some(is_clear.then(|| Sender::called(text, &self.without_tasks(&folders[..*at]))))
    }

    fn without_tasks<'p>(&self, folders: &[&'p str]) -> Vec<&'p str> {
        let is_kept = |folder: &&str| {
            !folder.is_empty() && without_challenges(folder, self.expected.challenges).1.is_empty()
        };
        folders.iter().copied().filter(is_kept).collect()
    }

    /// Handles the work of one student alone, whose folder is shared by all files.
    fn find_only_student(&self, files: &mut [File]) {
        let work: Vec<&File> = files.iter().filter(|it| it.content.has_work()).collect();
        let is_open = |file: &&File| file.owner.is_none() && file.needs_owner();
        if self.has_text() || work.is_empty() || !work.iter().all(is_open) {
            return;
        }
        let folder = folders(work[0].path);
        let name = folder.last().and_then(|it| in_folder_name(it, self.expected.challenges));
        let name =
            name.filter(|it| is_plain_id(it) && work.iter().all(|it| folders(it.path) == folder));
        let is_alone = work.len() == 1 && !files.iter().any(|it| it.is_class_list);
        if let Some(name) = name.or(is_alone.then(String::new)) {
            let is_beside =
                |it: &File| it.has_unread_part() && folders(it.path).starts_with(&folder);
            let is_own = |it: &&mut File| {
                it.needs_owner() || it.owner.is_none() && !it.is_class_list && is_beside(it)
            };
            for file in files.iter_mut().filter(is_own) {
                file.owner = Some(Sender::called(&name, &[]));
            }
        }
    }
}

/// Returns the number of folders that are around the whole class's files. Lists and other files
/// above the students' work do not count.
pub(super) fn shared_folders(files: &[File]) -> usize {
    let work = files.iter().filter(|it| it.content.has_work() && !it.is_class_list);
    let depth = work.map(|it| folders(it.path).len()).min().unwrap_or_default();
    common_length(files.iter().map(|it| folders(it.path)).filter(|it| it.len() >= depth))
}
