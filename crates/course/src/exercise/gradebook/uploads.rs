//! Sorts the files that a lecturer chooses into class lists and the students' own files. A file
//! that cannot be tied to one student, or code that cannot be tied to one challenge, is reported.

mod content;
mod paths;
mod personal_folders;

use super::entry::{Task, claimed_student_id};
use super::grader::check_is_plain_text;
use super::{Grader, Ids, Plan};
use crate::challenge;
use crate::exercise::hand_in::links::{FoundLink, find_all};
use crate::exercise::hand_in::roster::Sender;
use crate::exercise::hand_in::uploaded::{Held, Uploaded};
use crate::worksheet::Submission;
pub(super) use content::is_web_page;
use content::{Content, FILE_MAX, has_handler, is_binary, is_html};
pub(super) use paths::Challenges;
use paths::{folders, in_file_name, in_folder_name, is_plain_id, without_challenges};
use sim::sorted::{SortedMap, sort_by_key};

/// Names of files and folders that systems and tools leave behind, besides those with a dot first.
const IGNORED: [&str; 5] = ["__MACOSX", "Thumbs.db", "desktop.ini", "node_modules", "Icon\r"];

pub(super) const UNREAD_FILE: &str = "A file that may hold this answer could not be graded.";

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
            || IGNORED.contains(&name)
            // Moodle's folder for the lecturer's own feedback.
            || name.contains("_assignfeedback_")
    }

    /// Whether the file is neither code, a web page, nor a student's file from a learning platform.
    pub fn is_list(&self) -> bool {
        let content = Content::of(&self.path, &self.text);
        let is_own = paths::on_platform(&self.path, !0).is_some()
            && !is_table(&self.path)
            && !has_rows(&self.path, self.text.as_deref().unwrap_or_default());
        let is_html = is_html(&self.path, self.text.as_deref().unwrap_or_default());
        !content.is_code() && !is_html && !is_own
    }

    /// Frees the memory of a file that is not text.
    pub fn discard_if_binary(&mut self) {
        if self.text.as_ref().is_ok_and(|text| is_binary(text)) {
            self.text = Ok("\0".to_string());
        }
    }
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
    content: Content,
    owner: Option<Sender>,
    /// The part of the path that may name a challenge.
    own_part: String,
}

impl File<'_> {
    fn claims(&self) -> impl Iterator<Item = String> {
        let sheets = self.content.links().iter().filter(|link| Submission::is_link(&link.text));
        sheets.filter_map(|link| claimed_student_id(&link.text))
    }

    fn is_class_list(&self) -> bool {
        matches!(self.content, Content::Text(_))
            && !self.is_html()
            && (is_table(self.path) || Plan::is_class_list(self.text))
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
    pub fn load_files(&mut self, uploads: &[Upload], pack: Pack) -> Result<Vec<String>, String> {
        if let [Upload { path, text: Ok(text) }] = uploads
            && !path.contains('/')
        {
            check_is_plain_text(path, text)?;
        }
        let mut files = read(uploads);
        if matches!(self.ids, Ids::Student(_)) {
            for file in files.iter_mut().filter(|file| file.needs_owner()) {
                let serial = paths::on_platform(file.path, 0).map_or(0, |it| it.0.serial);
                file.owner = Some(Sender { serial, ..Sender::default() });
                file.own_part = file.path.to_string();
            }
        } else {
            self.find_owners(&mut files);
        }
        let has_own_files = files.iter().any(|it| it.owner.is_some() || it.content.is_code());
        let (mut owned, others): (Vec<File>, Vec<File>) =
            files.into_iter().partition(|file| file.owner.is_some());
        let mut lists = Vec::new();
        for file in &others {
            // A long text without links would count against the limit on a list's rows.
            let is_stray = match self.ids {
                Ids::Student(_) => file.text.lines().nth(1_000).is_some(),
                _ => has_own_files && !file.is_class_list(),
            };
            let may_be_list = !file.is_html() && !file.text.trim().is_empty();
            match &file.content {
                Content::Text(links) if may_be_list && (!links.is_empty() || !is_stray) => {
                    lists.push(file);
                }
                _ => self.skip(file),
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
        Ok(self.reports.clone())
    }

    /// Reports a file that is neither a list nor tied to a student.
    fn skip(&mut self, file: &File) {
        self.reports.push(if file.needs_owner() {
            format!(
                "The file {} was not graded: it is not clear whose it is. Name it after the \
                 student's ID, or put it into a folder with that name.",
                file.path
            )
        } else {
            skipped(file)
        });
        let folder = folders(file.path).pop().and_then(|it| in_folder_name(it, self.challenges));
        let names = folder.into_iter().chain(in_file_name(file.path, self.challenges));
        self.strays.senders.extend(names.map(|name| Sender::called(&name, &[])));
        self.strays.have_work |= file.needs_owner();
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
    fn find_owners(&self, files: &mut [File]) {
        let shared = shared_folders(files);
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
        let has_sheets = files.iter().any(|it| !it.is_class_list() && it.claims().next().is_some());
        let mut by_folder: SortedMap<Vec<&str>, Vec<usize>> = SortedMap::new();
        for (at, file) in files.iter().enumerate() {
            if file.owner.is_none() && !file.is_class_list() {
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
        let is_alone = work.len() == 1 && !files.iter().any(File::is_class_list);
        if let Some(name) = name.or(is_alone.then(String::new)) {
            for file in files.iter_mut().filter(|it| it.needs_owner()) {
                file.owner = Some(Sender::called(&name, &[]));
            }
        }
    }

    /// Adds an entry for each of a student's `files` that has work, or else one without links.
    fn load_student(&mut self, files: &[File], pack: Pack) {
        let Some(owner) = &files[0].owner else { return };
        let entry = |file: &File, links| Uploaded {
            sender: owner.clone(),
            key: owner.key.clone(),
            id: owner.id.clone(),
            path: file.path.to_string(),
            links,
            ..Uploaded::default()
        };
        let (mut entries, mut remarks, mut held) = (Vec::new(), Vec::new(), Vec::new());
        // Tests and notes must not count as a later hand-in.
        let is_program = |file: &File| {
            matches!(&file.content, Content::Code(code) if has_handler(code))
                && !paths::split_extension(file.path).0.to_lowercase().contains("readme")
        };
        let program = files.iter().rfind(|it| is_program(it));
        for file in files {
            let is_extra = matches!(file.content, Content::Code(_)) && !is_program(file);
            if let Some(File { path, .. }) = program.filter(|_| is_extra) {
                let extra = file.path;
                remarks.push(format!("The file {extra} was skipped in favor of {path}."));
                continue;
            }
            match self.work_in(file, pack) {
                Ok(links) => entries.push(entry(file, links)),
                Err((report, tasks)) => {
                    remarks.push(report);
                    held.extend(tasks);
                }
            }
        }
        if entries.is_empty() {
            entries.push(entry(&files[0], Vec::new()));
            if held.is_empty() {
                held.extend(0..self.tasks.len());
            }
        }
        let held = held.into_iter().map(|task| Held { task, reason: UNREAD_FILE }).collect();
        self.reports.extend(remarks.iter().cloned());
        (entries[0].remarks, entries[0].held) = (remarks, held);
        self.uploaded.append(&mut entries);
    }

    /// Returns the links for a student's file. The error has a report, and the indexes of the
    /// tasks that the file may answer.
    fn work_in(&self, file: &File, pack: Pack) -> Result<Vec<FoundLink>, (String, Vec<usize>)> {
        let report = |why: &str| format!("The file {} was not graded: {why}.", file.path);
        let tasks = |may_answer: &dyn Fn(&Task) -> bool| -> Vec<usize> {
            (0..self.tasks.len()).filter(|at| may_answer(&self.tasks[*at])).collect()
        };
        let code = match &file.content {
            Content::Text(_) if file.text.len() > FILE_MAX => {
                return Err((report("it is larger than 1 MB"), tasks(&|_| true)));
            }
            Content::Text(links) if links.is_empty() => return Err((skipped(file), Vec::new())),
            Content::Text(links) => return Ok(links.clone()),
            Content::Unread(_) | Content::Binary => return Err((skipped(file), tasks(&|_| true))),
            Content::BadCode(why) => Err(*why),
            Content::Code(code) => Ok(code),
        };
        // The file's name counts before that of its folder.
        let mut named =
            file.own_part.rsplit('/').map(|it| without_challenges(it, self.challenges).1);
        let named = named.find(|names| !names.is_empty()).unwrap_or_default();
        let fitting = tasks(&|task| {
            task.challenge().is_some_and(|name| named.is_empty() || named.contains(&name))
        });
        let names = || fitting.iter().filter_map(|at| self.tasks[*at].challenge());
        let why = match (names().next(), code) {
            (None, _) if named.is_empty() => "it is code, but no challenge is being graded".into(),
            (None, _) => format!("the challenge “{}” is not being graded", named[0]),
            (_, Err(why)) => why.to_string(),
            (Some(name), _) if named.len() > 1 || count_distinct(names()) > 1 => format!(
                "it is not clear which challenge it is for. Put one challenge's name into the \
                 file's, as in {name}.js"
            ),
            (Some(name), Ok(code)) => match pack(code) {
                Some(code) => {
                    return Ok(vec![FoundLink::new(&challenge::address(name, &code), "", None)]);
                }
                None => "the code is longer than 16 KB".to_string(),
            },
        };
        Err((report(&why), fitting))
    }
}

/// Returns the files that are not ignored. A folder that all of them share is never ignored.
fn read(uploads: &[Upload]) -> Vec<File<'_>> {
    let shared = common_length(uploads.iter().map(|it| folders(&it.path)));
    let is_kept = |upload: &&Upload| {
        let name = upload.path.rsplit('/').next();
        !folders(&upload.path).into_iter().skip(shared).chain(name).any(Upload::is_litter)
    };
    let files = uploads.iter().filter(is_kept).map(|Upload { path, text }| File {
        path,
        text: text.as_deref().unwrap_or_default(),
        content: Content::of(path, text),
        owner: None,
        own_part: String::new(),
    });
    files.collect()
}

/// Returns the number of folders that are around the whole class's files. Lists and other files
/// above the students' work do not count.
fn shared_folders(files: &[File]) -> usize {
    let work = files.iter().filter(|it| it.content.has_work() && !it.is_class_list());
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
        Content::Binary => format!("The file {path} could not be read as text, so it was skipped."),
        _ => format!("The file {path} was skipped: no code or hand-in was found in it."),
    }
}
