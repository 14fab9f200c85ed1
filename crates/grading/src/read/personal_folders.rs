//! Tells a student's folder, as in `Ada Lovelace/answer.txt`, from a folder of several students, as
//! in `Tutorial B/Ada Lovelace.txt`. The class list decides if it has either name. Otherwise, a
//! folder is a student's unless the files have names of their own.

use super::paths::{folders, in_file_name, in_folder_name, is_plain_id};
use super::{File, Reading, count_distinct};
use crate::hand_in::LINES_MAX;
use crate::links::{LINKS_MAX, find_all, wrapped};
use crate::list::List;
use crate::list::names::Name;
use crate::list::roster::{Roster, Sender};
use sim::sorted::SortedMap;

/// A folder with work that has no owner yet.
struct Folder {
    /// The indexes of its files.
    files: Vec<usize>,
    /// The student whom the layout suggests.
    owner: Option<Sender>,
    /// The last name in its path. That folder may be around all files, if only one student has any.
    innermost: Sender,
    /// The names of its files and the texts beside their links, as far as they may name students.
    names: Vec<String>,
    /// Whether its work consists of links to exercises, made for at most one ID.
    has_plain_links: bool,
}

impl Folder {
    /// Returns the student in the class list whose folder this is.
    fn listed_owner(&self, roster: &Roster) -> Option<&Sender> {
        self.owner.iter().chain([&self.innermost]).find(|owner| {
            let own = roster.students_of(owner);
            !own.is_empty() && self.named_students(roster).all(|students| students == own)
        })
    }

    fn named_students(&self, roster: &Roster) -> impl Iterator<Item = Vec<usize>> {
        let all = self.names.iter().map(|name| roster.students_of(&Sender::called(name, &[])));
        all.filter(|students| !students.is_empty())
    }

    /// Whether the files seem to name their students themselves.
    fn holds_students(&self, roster: &Roster) -> bool {
        let has_id = self.innermost.id.is_none() && self.names.iter().any(|it| is_plain_id(it));
        let is_personal = self.innermost.id.as_deref().is_some_and(is_student_id);
        let may_be_student = |name: &&String| !is_personal || is_plain_id(name);
        has_id
            || count_distinct(self.names.iter().filter(may_be_student)) > 1
            || self.named_students(roster).next().is_some()
    }

    fn guessed_owner(&self) -> Option<&Sender> {
        let is_id = self.names.is_empty() && self.innermost.id.as_deref().is_some_and(is_plain_id);
        self.owner.as_ref().or(is_id.then_some(&self.innermost)).filter(|_| self.has_plain_links)
    }
}

/// Whether `id` is an address or a student number, as opposed to `cs3410`, a year or a date.
fn is_student_id(id: &str) -> bool {
    let digits = id.strip_prefix(char::is_alphabetic).unwrap_or(id);
    let is_number = digits.len() >= 4 && digits.chars().all(char::is_numeric);
    id.contains('@') || is_number && !digits.starts_with("20")
}

impl Reading {
    /// Ties the files that have no owner yet to the student whose folder they are in. The first
    /// `shared` folders are around all work.
    pub(super) fn find_personal_folders(&self, files: &mut [File], shared: usize) {
        let open = self.open_folders(files, shared);
        if open.is_empty() {
            return;
        }
        let list = self.class_list(files.iter());
        let rows: Vec<usize> = (list.preamble..list.hand_ins.len()).collect();
        let roster = Roster::new(&list, &rows);
        let mut unlisted = open.iter().filter(|it| it.listed_owner(&roster).is_none());
        let has_sections = unlisted.any(|it| it.owner.is_some() && it.holds_students(&roster));
        for folder in &open {
            let guess = folder.guessed_owner().filter(|_| folder.names.is_empty() || !has_sections);
            let Some(owner) = folder.listed_owner(&roster).or(guess) else { continue };
            if folder.files.iter().flat_map(|at| &files[*at].owner).all(|it| it == owner) {
                folder.files.iter().for_each(|at| files[*at].owner = Some(owner.clone()));
            }
        }
    }

    fn open_folders(&self, files: &[File], shared: usize) -> Vec<Folder> {
        let mut by_path: SortedMap<Vec<&str>, Vec<usize>> = SortedMap::new();
        for (at, file) in files.iter().enumerate().filter(|(_, it)| !it.is_class_list) {
            let mut path = folders(file.path);
            // An empty name is nobody's, and keeps the other folders at their depth.
            path.iter_mut().filter(|it| self.names_exercise(it)).for_each(|it| *it = "");
            by_path.entry(path).or_default().push(at);
        }
        let all: Vec<&[&str]> = by_path.keys().map(|it| &it[shared.min(it.len())..]).collect();
        let mut open = Vec::new();
        for ((path, indexes), own) in by_path.iter().zip(&all) {
            let work = || indexes.iter().map(|at| &files[*at]).filter(|it| it.content.has_work());
            let name =
                path.iter().rev().find_map(|it| in_folder_name(it, self.expected.challenges));
            let Some(name) = name.filter(|_| work().any(|it| it.owner.is_none())) else { continue };
            let links = work().flat_map(|it| it.content.links());
            let claims = count_distinct(links.filter_map(|it| it.claim.clone()));
            let owner = self.folder_owner(own, &all).flatten();
            let is_plain = |file: &File| !file.needs_owner() && file.claims().next().is_none();
            if claims <= 1 || owner.is_some() {
                open.push(Folder {
                    files: indexes.clone(),
                    owner,
                    innermost: Sender::called(&name, &[]),
                    names: work().flat_map(|file| self.names_in(file)).collect(),
                    has_plain_links: claims <= 1 && work().all(is_plain),
                });
            }
        }
        open
    }

    /// Returns the texts beside the links in `file` that may name students.
    pub(super) fn labels_in(&self, file: &File) -> Vec<String> {
        let label = |line: &str| {
            let links = find_all(line);
            let around = [&line[..links.first()?.start], &line[links.last()?.end..]];
            let texts = around.map(|it| it.trim_matches(|c: char| !c.is_alphanumeric()));
            // A short number counts the answers.
            let is_count = |text: &str| text.len() < 3 && text.parse::<u8>().is_ok();
            let mut texts = texts.into_iter().filter(|it| !is_count(it));
            texts.find_map(|it| in_folder_name(it, self.expected.challenges))
        };
        wrapped::rejoin(file.text).split(['\n', '\r']).filter_map(label).take(LINKS_MAX).collect()
    }

    /// Returns the texts by which `file` may name its students if it is read as a list.
    fn names_in(&self, file: &File) -> Vec<String> {
        let mut names: Vec<String> = file.claims().collect();
        if !file.needs_owner() {
            names.extend(self.labels_in(file));
        }
        if names.is_empty() {
            names.extend(in_file_name(file.path, self.expected.challenges));
        }
        names.retain(|name| !self.names_exercise(name));
        names
    }

    /// Whether `text` is the name of an exercise that is being graded, or of its pattern.
    fn names_exercise(&self, text: &str) -> bool {
        let name = Name::new(text);
        self.expected.exercise_names.iter().any(|it| Name::new(it).is_same(&name))
    }

    /// Reads the pasted list and the class lists among `files`, ahead of the grading.
    pub(super) fn class_list<'f>(&self, files: impl Iterator<Item = &'f File<'f>>) -> List {
        let lists = files.filter(|it| it.owner.is_none() && it.is_class_list);
        let mut list = List::default();
        for text in self.lists.iter().map(String::as_str).chain(lists.map(|it| it.text)) {
            list.start_file();
            list.read(text, &[], LINES_MAX.saturating_sub(list.hand_ins.len()));
        }
        list.take_ids(None);
        list
    }
}
