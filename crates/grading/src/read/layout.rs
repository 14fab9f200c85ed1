//! Finds the owners of the files whose paths name nobody from a platform or the class list, and
//! tells those files from lists.
//!
//! A folder is a student's, as in `Ada/answer.txt`, unless it has files with several names, as in
//! `Red/Ada.txt` and `Red/Cy.txt`. A file that looks like a list is one, unless it lies where the
//! students' files do.

use super::paths::{
    common_length, folders, in_file_name, in_folder_name, is_plain_id, is_student_id,
    split_extension,
};
use super::upload::File;
use super::{Reading, count_distinct};
use crate::links::{LINKS_MAX, find_all, wrapped};
use crate::list::List;
use crate::list::names::Name;
use crate::list::roster::Sender;
use sim::sorted::{SortedMap, SortedSet};

/// Number of bytes at the start of a file that show whether it has rows.
const SAMPLE: usize = 256 << 10;

/// The student whom the layout suggests for a file.
#[derive(Clone)]
struct Guess {
    owner: Sender,
    /// The folders above the one that has the student's name, or above the file that has it.
    parent: String,
    is_folder: bool,
}

/// The places and the IDs of the files that are plainly students' work.
struct KnownWork {
    /// Each [`Guess::parent`], with its [`Guess::is_folder`].
    places: SortedSet<(String, bool)>,
    keys: SortedSet<String>,
    shapes: SortedSet<(String, usize)>,
}

impl KnownWork {
    fn has_place_of(&self, guess: &Guess) -> bool {
        self.places.contains(&(guess.parent.clone(), guess.is_folder))
    }

    fn has_shape_of(&self, owner: &Sender) -> bool {
        shape(owner).is_some_and(|(letters, length)| {
            (length - 1..=length + 1).any(|it| self.shapes.contains(&(letters.clone(), it)))
        })
    }
}

/// The files without an owner in one folder.
struct Folder<'f> {
    /// The folders below those of the whole class.
    path: &'f [&'f str],
    indexes: &'f [usize],
    /// The result of [`Reading::folder_owner`].
    owner: Option<Option<Guess>>,
    has_work: bool,
    /// Whether it is named after a student number or an address.
    is_personal: bool,
    /// Whether its files are named after several students.
    is_section: bool,
}

impl Reading {
    /// Handles the `files` that have no owner yet. `list` is the class list, and the first `shared`
    /// folders are around all work.
    pub(super) fn find_unlisted_owners(&mut self, files: &mut [File], list: &List, shared: usize) {
        let (has_class_list, is_alone) = (list.has_class_list(), files.len() == 1);
        let has_owners = files.iter().any(|it| it.owner.is_some());
        let tables: Vec<bool> = files.iter().map(|it| it.is_list).collect();
        for file in files.iter_mut().filter(|it| it.owner.is_none() && !it.is_list) {
            file.is_list = self.has_students(file, is_alone);
        }
        let is_plain =
            |(at, _): &(usize, Guess)| !files[*at].is_list && files[*at].content.has_work();
        let (plain, others): (Vec<_>, Vec<_>) =
            self.guesses(files, shared).into_iter().partition(is_plain);
        let known = give_out(files, plain);
        for (at, guess) in others {
            let (file, owner) = (&mut files[at], &guess.owner);
            let (has_work, has_place) =
                (known.keys.contains(&owner.key), known.has_place_of(&guess));
            let is_own = if !file.is_list {
                guess.is_folder && (has_work || has_place && file.has_unread_part())
            } else if tables[at] {
                known.has_shape_of(owner) || has_work && !has_owners
            } else if known.has_shape_of(owner) || owner.id.as_deref().is_some_and(is_student_id) {
                true
            } else {
                let is_own = has_work || has_place && !has_class_list;
                self.result.reports.extend(doubt_about_rows(file).filter(|_| is_own));
                is_own
            };
            if is_own {
                file.give_to(guess.owner);
            }
        }
        self.find_only_student(files);
        for file in files.iter_mut().filter(|it| it.owner.is_none() && it.has_plain_links()) {
            // Without a class list, only the ID in it can say whose a nameless file is.
            if file.saved_for().is_none() && (has_class_list || file.claims().next().is_none()) {
                let own = folders(file.path).into_iter().skip(shared).collect::<Vec<_>>();
                file.give_to(Sender::called(split_extension(file.path).0, &own));
            }
        }
    }

    /// Returns the index and the guess of each file without an owner for which there is one.
    fn guesses(&self, files: &[File], shared: usize) -> Vec<(usize, Guess)> {
        let mut by_path: SortedMap<Vec<&str>, Vec<usize>> = SortedMap::new();
        for (at, file) in files.iter().enumerate().filter(|(_, it)| it.owner.is_none()) {
            let own = folders(file.path).into_iter().skip(shared);
            // An empty name is nobody's, and keeps the other folders at their depth.
            let own = own.map(|it| if self.names_exercise(it) { "" } else { it });
            by_path.entry(own.collect()).or_default().push(at);
        }
        let paths: Vec<&[&str]> = by_path.keys().map(Vec::as_slice).collect();
        let all: Vec<Folder> = by_path
            .iter()
            .map(|(path, indexes)| self.folder(files, path, indexes, &paths))
            .collect();
        let has_sections = all.iter().any(|it| it.is_section && it.owner.is_some());
        let has_layout = files.iter().flat_map(|it| &it.owner).any(|it| it.platform.is_some())
            || all.iter().any(|it| it.has_work && matches!(it.owner, Some(Some(_))));
        let guess = |folder: &Folder, file: &File| {
            let name = self.name_of(file);
            let names_itself =
                has_sections && !folder.is_personal && name.is_some() && !file.needs_owner();
            // Beside the students' folders, code that is called `helpful.js` may be anybody's.
            let is_clear = |name: &String| {
                is_plain_id(name) || !file.needs_owner() || folder.owner.is_none() && !has_layout
            };
            match &folder.owner {
                Some(Some(guess)) if !folder.is_section && !names_itself => Some(guess.clone()),
                _ => name.filter(is_clear).map(|name| Guess {
                    owner: Sender::called(&name, &self.without_tasks(folder.path)),
                    parent: folder.path.join("/"),
                    is_folder: false,
                }),
            }
        };
        let placed =
            all.iter().flat_map(|folder| folder.indexes.iter().map(move |at| (folder, *at)));
        placed.filter_map(|(folder, at)| Some((at, guess(folder, &files[at])?))).collect()
    }

    /// Describes the folder at `path`, which has the files with these `indexes`.
    fn folder<'f>(
        &self,
        files: &[File],
        path: &'f [&'f str],
        indexes: &'f [usize],
        paths: &[&[&str]],
    ) -> Folder<'f> {
        let owner = self.folder_owner(path, paths);
        let id = owner.iter().flatten().find_map(|it| it.owner.id.as_deref());
        let is_personal = id.is_some_and(is_student_id);
        let work = indexes.iter().map(|at| &files[*at]);
        let work = work.filter(|it| it.content.has_work() && !it.is_list);
        let name = |file: &File| file.saved_for().or_else(|| self.name_of(file));
        let ids = work.clone().filter_map(name).filter(|it| is_plain_id(it));
        // The files of one program have names of their own too.
        let names = work.clone().filter(|it| !it.needs_owner()).filter_map(name);
        let is_section = !is_personal && (count_distinct(ids) > 1 || count_distinct(names) > 1);
        Folder { path, indexes, owner, has_work: work.count() > 0, is_personal, is_section }
    }

    /// Returns the student whom the name of `file` suggests, unless the lab has chosen that name.
    fn name_of(&self, file: &File) -> Option<String> {
        let name = in_file_name(file.path, self.expected.challenges)?;
        (!self.names_exercise(&name) && file.saved_for().is_none()).then_some(name)
    }

    /// Returns `None` if none of the `folders` is named after anybody, and `Some(None)` if it is
    /// not clear which is the student's. `all` has the folders of all files.
    fn folder_owner(&self, folders: &[&str], all: &[&[&str]]) -> Option<Option<Guess>> {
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
        Some(is_clear.then(|| Guess {
            owner: Sender::called(text, &self.without_tasks(&folders[..*at])),
            parent: folders[..*at].join("/"),
            is_folder: true,
        }))
    }

    /// Handles the work of one student alone, whose folder is shared by all files.
    fn find_only_student(&self, files: &mut [File]) {
        let work: Vec<&File> = files.iter().filter(|it| it.content.has_work()).collect();
        let is_open = |file: &&File| file.owner.is_none() && !file.is_list;
        let ids = count_distinct(work.iter().flat_map(|it| it.claims()));
        if self.has_text() || work.is_empty() || !work.iter().all(is_open) || ids > 1 {
            return;
        }
        let folder = folders(work[0].path);
        let name = folder.last().and_then(|it| in_folder_name(it, self.expected.challenges));
        let is_id =
            |name: &String| is_plain_id(name) && work.iter().all(|it| it.saved_for().is_none());
        let name = name.filter(|it| is_id(it) && work.iter().all(|it| folders(it.path) == folder));
        let is_alone =
            work.len() == 1 && work[0].needs_owner() && !files.iter().any(|it| it.is_list);
        if let Some(name) = name.or(is_alone.then(String::new)) {
            let is_beside =
                |it: &File| it.has_unread_part() && folders(it.path).starts_with(&folder);
            let is_own = |it: &&mut File| {
                it.owner.is_none() && !it.is_list && (it.content.has_work() || is_beside(it))
            };
            files.iter_mut().filter(is_own).for_each(|it| it.give_to(Sender::called(&name, &[])));
        }
    }

    /// Whether `file` looks like a list without a header. `is_alone` says that it is the only file.
    fn has_students(&self, file: &File, is_alone: bool) -> bool {
        if !file.has_plain_links() || file.saved_for().is_some() {
            return false;
        }
        let labels = self.labels_in(file);
        let is_row = labels.len() == file.text.lines().filter(|it| !it.trim().is_empty()).count();
        let is_long = file.content.links().len() >= LINKS_MAX;
        count_distinct(labels.iter()) > 1
            || count_distinct(file.claims()) > 1
            || (is_row || is_long) && (is_alone || self.name_of(file).is_none())
    }

    /// Returns the texts beside the links in `file` that may name students.
    pub(super) fn labels_in(&self, file: &File) -> Vec<String> {
        let label = |line: &str| {
            let links = find_all(line);
            let around = [&line[..links.first()?.start], &line[links.last()?.end..]];
            let texts = around.map(|it| it.trim_matches(|c: char| !c.is_alphanumeric()));
            // A short number counts the answers.
            let is_count = |text: &str| text.len() < 3 && text.parse::<u8>().is_ok();
            let mut texts =
                texts.into_iter().filter(|it| !is_count(it) && !self.names_exercise(it));
            texts.find_map(|it| in_folder_name(it, self.expected.challenges))
        };
        let text = wrapped::rejoin(&file.text[..file.text.floor_char_boundary(SAMPLE)]);
        text.split(['\n', '\r']).filter_map(label).take(LINKS_MAX).collect()
    }

    /// Whether `text` is the name of an exercise that is being graded, or of its known.
    pub(super) fn names_exercise(&self, text: &str) -> bool {
        let name = Name::new(text);
        self.expected.exercise_names.iter().any(|it| it.is_same(&name))
    }
}

/// Gives the files with these indexes to the students of their `guesses`.
fn give_out(files: &mut [File], guesses: Vec<(usize, Guess)>) -> KnownWork {
    let mut places = SortedSet::new();
    for (at, guess) in guesses {
        places.insert((guess.parent, guess.is_folder));
        files[at].give_to(guess.owner);
    }
    let owners = || files.iter().filter_map(|it| it.owner.as_ref());
    let shapes = owners().filter(|it| it.platform.is_none()).filter_map(shape).collect();
    KnownWork { places, keys: owners().map(|it| it.key.clone()).collect(), shapes }
}

/// Returns the warning for a student's file that may have the work of several.
fn doubt_about_rows(file: &File) -> Option<String> {
    (file.content.links().len() > 1).then(|| {
        format!(
            "The file {} lies among the students' files, so it counts as one student's. If it is a \
             list, save it as a .csv file.",
            file.path
        )
    })
}

/// Returns the letters and the length of an ID, which those of one class mostly share.
fn shape(owner: &Sender) -> Option<(String, usize)> {
    let id = owner.id.as_ref()?.to_lowercase();
    let letters =
        id.split_once('@').map_or(id.replace(char::is_numeric, ""), |it| format!("@{}", it.1));
    Some((letters, if id.contains('@') { 1 } else { id.len() }))
}

/// Returns the number of folders that are around the whole class's files. Lists and other files
/// above the students' work do not count.
pub(super) fn shared_folders(files: &[File]) -> usize {
    let work = files.iter().filter(|it| it.content.has_work() && !it.is_list);
    let depth = work.map(|it| folders(it.path).len()).min().unwrap_or_default();
    common_length(files.iter().map(|it| folders(it.path)).filter(|it| it.len() >= depth))
}
