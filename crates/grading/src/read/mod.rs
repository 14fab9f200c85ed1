//! Sorts the files that a lecturer chooses into class lists and the students' own files. A file
//! that cannot be tied to one student, or code that cannot be tied to one challenge, is reported.

mod content;
mod gradescope;
mod listed_files;
mod paths;
mod personal_folders;
mod strays;
mod student_files;
mod yaml;

use crate::grader::check_is_plain_text;
use crate::links::find_all;
use crate::list::List;
use crate::list::roster::{Roster, Sender};
use crate::{Grader, Ids, Plan};
use content::{Content, Rest, is_html};
pub(crate) use content::{is_binary, is_web_page};
use gradescope::{Submitter, is_metadata};
pub(crate) use paths::Challenges;
use paths::{folders, in_file_name, in_folder_name, is_plain_id, without_challenges};
use sim::sorted::{SortedMap, SortedSet, sort_by_key};

/// Names of files and folders that systems and tools leave behind, besides those with a dot first.
const IGNORED: [&str; 5] = ["__MACOSX", "Thumbs.db", "desktop.ini", "node_modules", "Icon\r"];

pub(crate) const UNREAD_FILE: &str = "A file that may hold this answer could not be graded.";

/// Returns code as links hold it, or `None` if it is too long.
type Pack = fn(&str) -> Option<String>;

/// A file with hand-ins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Upload {
    /// The folders and the name, separated by `/`.
    pub path: String,
    /// The decoded content, or a clause that says why there is none.
    pub text: Result<String, String>,
}

impl Upload {
    /// Whether `path` is in or among the files that systems and tools leave in a folder.
    pub fn is_ignored(path: &str) -> bool {
        path.split('/').any(Upload::is_litter)
    }

    fn is_litter(name: &str) -> bool {
        name.starts_with('.') && !matches!(name, "." | "..")
            || name.starts_with("~$")
            || IGNORED.iter().any(|it| it.eq_ignore_ascii_case(name))
            // Moodle's folder for the lecturer's own feedback.
            || name.contains("_assignfeedback_")
    }

    /// Whether the file is neither code, a web page, nor a student's file from a learning platform.
    pub fn is_list(&self) -> bool {
        let (content, _) = Content::of(&self.path, self.text.as_deref().map_err(String::as_str));
        let is_own = paths::on_platform(&self.path, !0).is_some()
            && !is_table(&self.path)
            && !has_rows(&self.path, self.text.as_deref().unwrap_or_default());
        let is_html = is_html(&self.path, self.text.as_deref().unwrap_or_default());
        !content.is_code() && !is_html && !is_own
    }

    /// Whether the file was read, and is not binary.
    pub fn is_text(&self) -> bool {
        self.text.as_ref().is_ok_and(|text| !is_binary(text))
    }

    /// Frees the memory of a file that is not text.
    pub fn discard_if_binary(&mut self) {
        if self.text.as_ref().is_ok_and(|text| is_binary(text)) {
            self.text = Ok("\0".to_string());
        }
    }

    /// Finds out what the file holds. This is most of the work of loading a class, and the page
    /// can pause between two files.
    pub fn examine(self) -> ExaminedUpload {
        let (path, text) = (&self.path, self.text.as_deref().map_err(String::as_str));
        let (content, rest) = Content::of(path, text);
        let text = text.unwrap_or_default();
        let is_class_list = matches!(content, Content::Text(_))
            && !is_html(path, text)
            && (is_table(path) || Plan::is_class_list(text));
        ExaminedUpload { upload: self, content, rest, is_class_list }
    }
}

/// A file with hand-ins, and what can be known about it without the other files.
pub struct ExaminedUpload {
    upload: Upload,
    content: Content,
    rest: Option<Rest>,
    is_class_list: bool,
}

fn is_table(path: &str) -> bool {
    ["csv", "tsv"].iter().any(|it| paths::split_extension(path).1.eq_ignore_ascii_case(it))
}

/// Whether several lines have a link after other text, as in a list of students.
fn has_rows(path: &str, text: &str) -> bool {
    let is_row = |line: &&str| {
        find_all(line).first().is_some_and(|link| line[..link.start].contains(char::is_alphabetic))
    };
    !is_html(path, text) && text.split(['\n', '\r']).filter(is_row).nth(1).is_some()
}

struct File<'u> {
    path: &'u str,
    text: &'u str,
    content: &'u Content,
    rest: Option<Rest>,
    is_class_list: bool,
    owner: Option<Sender>,
    /// All its students, if it is from Gradescope. The first is `owner`.
    submitters: Vec<Submitter>,
    /// The part of the path that may name a challenge.
    own_part: String,
}

impl<'u> File<'u> {
    fn new(examined: &'u ExaminedUpload) -> File<'u> {
        File {
            path: &examined.upload.path,
            text: examined.upload.text.as_deref().unwrap_or_default(),
            content: &examined.content,
            rest: examined.rest,
            is_class_list: examined.is_class_list,
            owner: None,
            submitters: Vec::new(),
            own_part: String::new(),
        }
    }

    /// Whether the file, or a part of it, may hold work that cannot be judged.
    fn has_unread_part(&self) -> bool {
        self.rest.is_some() || matches!(self.content, Content::Unread(_) | Content::Binary)
    }

    fn claims(&self) -> impl Iterator<Item = String> {
        let sheets = self.content.links().iter().filter(|link| link.is_submission);
        sheets.filter_map(|link| link.claim.clone())
    }

    fn is_html(&self) -> bool {
        is_html(self.path, self.text)
    }

    /// Whether the file has work that cannot be read as a list, so its path must say whose it is.
    fn needs_owner(&self) -> bool {
        self.content.is_code() || self.is_html() && self.content.has_work()
    }
}

impl Grader {
    /// Appends the hand-ins in `uploads`, and returns a sentence for each file that is not graded.
    /// The gradebook has those among its warnings. Call this once, after [`Grader::load`].
    pub fn load_files(
        &mut self,
        uploads: &[ExaminedUpload],
        pack: Pack,
    ) -> Result<Vec<String>, String> {
        if let [ExaminedUpload { upload: Upload { path, text: Ok(text) }, .. }] = uploads
            && !path.contains('/')
        {
            check_is_plain_text(path, text)?;
        }
        let (metadata, uploads): (Vec<&ExaminedUpload>, Vec<&ExaminedUpload>) =
            without_litter(uploads).partition(|it| is_metadata(&it.upload.path));
        let mut files: Vec<File> = uploads.into_iter().map(File::new).collect();
        let shared = shared_folders(&files);
        if matches!(self.ids, Ids::Student(_)) {
            for file in files.iter_mut().filter(|file| file.needs_owner()) {
                let serial = paths::on_platform(file.path, 0).map_or(0, |it| it.0.serial);
                file.owner = Some(Sender { serial, ..Sender::default() });
                file.own_part = file.path.to_string();
            }
        } else {
            self.find_owners(&mut files, shared);
            let submissions = self.read_metadata(&metadata);
            self.find_submitters(&mut files, submissions);
        }
        let has_loose_files = files.iter().any(|it| it.owner.is_none() && !it.is_class_list);
        let list = if has_loose_files { self.class_list(files.iter()) } else { List::default() };
        let rows: Vec<usize> = (list.preamble..list.hand_ins.len()).collect();
        let roster = Roster::new(&list, &rows);
        if !matches!(self.ids, Ids::Student(_)) {
            self.find_listed_files(&mut files, &roster, shared);
        }
        let has_own_files = files.iter().any(|it| it.owner.is_some() || it.content.is_code());
        let has_roster = list.hand_ins.iter().any(|it| it.table.is_some() && it.links.is_empty());
        let (mut owned, others): (Vec<File>, Vec<File>) =
            files.into_iter().partition(|file| file.owner.is_some());
        let (mut lists, mut strays) = (Vec::new(), Vec::new());
        for file in &others {
            // A long text without links would count against the limit on a list's rows.
            let is_stray = match self.ids {
                Ids::Student(_) => file.text.lines().nth(1_000).is_some(),
                _ => (has_own_files || has_roster) && !file.is_class_list,
            };
            let may_be_list = !file.is_html() && !file.text.trim().is_empty();
            match file.content {
                Content::Text(links) if may_be_list && (!links.is_empty() || !is_stray) => {
                    lists.push(file);
                }
                _ => strays.push(file),
            }
        }
        self.load_lists(&lists)?;
        sort_by_key(&mut owned, |file| {
            let owner = file.owner.as_ref().map(|it| (it.key.clone(), it.serial));
            (owner, paths::order(file.path))
        });
        let key = |file: &File| file.owner.as_ref().map(|it| it.key.clone());
        for files in owned.chunk_by(|one, other| key(one) == key(other)) {
            self.load_student(files, pack);
        }
        self.load_strays(&lists, &strays, &roster, shared);
        Ok(self.reports.clone())
    }

    fn load_lists(&mut self, lists: &[&File]) -> Result<(), String> {
        let mut stems: Vec<&str> =
            lists.iter().map(|it| paths::split_extension(it.path).0).collect();
        sort_by_key(&mut stems, |stem| *stem);
        // Learning platforms give each student a folder, in which the files may have equal names.
        let needs_folders = stems.windows(2).any(|pair| pair[0] == pair[1]);
        for file in lists {
            let mut parts: Vec<&str> =
                file.path.rsplit('/').take(if needs_folders { 2 } else { 1 }).collect();
            parts.reverse();
            self.load_file(&parts.join(" "), file.text)?;
            if let Some(source) = self.sources.last_mut() {
                source.path = Some(file.path.to_string());
            }
        }
        Ok(())
    }

    /// Ties each file to a student, unless it is a list or its path is not clear.
    fn find_owners(&self, files: &mut [File], shared: usize) {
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
            let ids = names.filter_map(|it| in_file_name(it.path, self.challenges));
            let holds_class = count_distinct(ids.filter(|it| is_plain_id(it))) > 1;
            let claims = count_distinct(group().flat_map(File::claims));
            let is_folder_id = owner.iter().flatten().any(|it| it.id.is_some());
            let is_personal = has_code || has_sheets && (claims <= 1 || is_folder_id);
            for at in indexes {
                let file = &mut files[*at];
                let named = in_file_name(file.path, self.challenges);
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
                && in_folder_name(folder, self.challenges).is_some()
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
    fn folder_owner(&self, folders: &[&str], all: &[&[&str]]) -> Option<Option<Sender>> {
        let name = |folder: &str| in_folder_name(folder, self.challenges);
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
            !folder.is_empty() && without_challenges(folder, self.challenges).1.is_empty()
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
        let name = folder.last().and_then(|it| in_folder_name(it, self.challenges));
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

/// Returns the files that are not ignored. A folder that all of them share is never ignored.
fn without_litter(uploads: &[ExaminedUpload]) -> impl Iterator<Item = &ExaminedUpload> {
    let shared = common_length(uploads.iter().map(|it| folders(&it.upload.path)));
    uploads.iter().filter(move |ExaminedUpload { upload, .. }| {
        let name = upload.path.rsplit('/').next();
        !folders(&upload.path).into_iter().skip(shared).chain(name).any(Upload::is_litter)
    })
}

/// Whether two files with the same `path` are different students' work. They are if the path names
/// nobody, as a loose `hand-in.txt` does, and their links were made for different IDs.
pub(crate) fn are_of_different_students(path: &str, texts: [&str; 2]) -> bool {
    if path.contains('/') || in_file_name(path, &[]).is_some() {
        return false;
    }
    let [one, other]: [SortedSet<String>; 2] = texts.map(|text| {
        let (content, _) = Content::of(path, Ok(text));
        content.links().iter().filter_map(|link| link.claim.clone()).collect()
    });
    !one.is_empty() && !other.is_empty() && !one.iter().any(|id| other.contains(id))
}

/// Returns the number of folders that are around the whole class's files. Lists and other files
/// above the students' work do not count.
fn shared_folders(files: &[File]) -> usize {
    let work = files.iter().filter(|it| it.content.has_work() && !it.is_class_list);
    let depth = work.map(|it| folders(it.path).len()).min().unwrap_or_default();
    common_length(files.iter().map(|it| folders(it.path)).filter(|it| it.len() >= depth))
}

fn common_length<'p>(mut paths: impl Iterator<Item = Vec<&'p str>>) -> usize {
    let first = paths.next().unwrap_or_default();
    let lengths = paths.map(|it| it.iter().zip(&first).take_while(|(a, b)| a == b).count());
    lengths.min().unwrap_or(first.len())
}

fn count_distinct<T: Ord>(items: impl Iterator<Item = T>) -> usize {
    let mut seen = SortedMap::new();
    for item in items {
        seen.insert(item, ());
    }
    seen.len()
}

/// Returns the report on a file without work.
fn skipped(File { path, content, .. }: &File) -> String {
    match content {
        Content::Unread(why) => format!("The file {path} was skipped: {why}."),
        Content::Lecturers => {
            format!("The file {path} was skipped: it is a worksheet or a marking, not a hand-in.")
        }
        Content::Binary if path.ends_with(".txt") || is_table(path) => format!(
            "The file {path} could not be read as text, so it was skipped. It is {}.",
            export::encoding::NOT_TEXT
        ),
        Content::Binary => format!("The file {path} could not be read as text, so it was skipped."),
        _ => format!("The file {path} was skipped: no code or hand-in was found in it."),
    }
}
