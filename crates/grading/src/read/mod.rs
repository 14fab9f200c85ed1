//! The first stage: turns pasted text and files into [`Submissions`], which are the rows of all
//! lists and the students' own files. A file that cannot be tied to one student, or code that
//! cannot be tied to one challenge, is reported.

mod content;
mod gradescope;
mod layout;
mod owners;
mod paths;
mod strays;
mod student_files;
#[cfg(test)]
pub(crate) mod tests;
mod upload;
mod yaml;

use crate::BYTES_MAX;
use crate::hand_in::LINES_MAX;
use crate::identify::joining::Strays;
use crate::identify::places::Source;
use crate::identify::uploaded::Uploaded;
use crate::links::{FoundLink, wrapped};
use crate::list::List;
use crate::list::names::Name;
use crate::list::roster::{Roster, Sender};
use content::{Content, is_web_page};
use gradescope::is_metadata;
use layout::shared_folders;
use lesson::run::trace::NodeInfo;
use paths::Challenges;
use sim::sorted::{SortedMap, sort_by_key};
use std::collections::VecDeque;
use upload::{File, skipped, without_litter};

pub(crate) use content::is_binary;
pub(crate) use upload::are_of_different_students;
pub use upload::{ExaminedUpload, Upload, check_is_plain_text};

/// Number of CSV records that are read in one step.
const RECORDS_PER_STEP: usize = 50;

pub(crate) const UNREAD_FILE: &str = "A file that may hold this answer could not be graded.";

/// Returns code as links hold it, or `None` if it is too long.
pub(crate) type Pack = fn(&str) -> Option<String>;

/// The kind of work that answers a task.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Wanted {
    Run,
    /// Code for the challenge with this name.
    Code(String),
    Text,
    /// Only a worksheet's hand-in can answer the task.
    Other,
}

/// The facts about the assignment that reading needs.
#[derive(Default)]
pub(crate) struct Expected {
    /// One item for each task.
    pub(crate) tasks: Vec<Wanted>,
    /// The names of the exercises and their patterns. A folder with such a name is nobody's.
    pub(crate) exercise_names: Vec<Name>,
    /// All challenges, if any is graded.
    pub(crate) challenges: Challenges,
    /// Whether everything is the work of one student or group.
    pub(crate) is_one_student: bool,
}

/// Everything that was handed in.
#[derive(Default)]
pub(crate) struct Submissions {
    pub(crate) list: List,
    /// The origin of each part of `list`, in order.
    pub(crate) sources: Vec<Source>,
    /// The students' own files.
    pub(crate) files: Vec<Uploaded>,
    pub(crate) strays: Strays,
    /// A sentence for each file that is not graded.
    pub(crate) reports: Vec<String>,
}

/// A hand-in whose file names nobody, or only the ID for which the lab saved it. It is matched as a
/// pasted link is.
struct LooseFile {
    path: String,
    links: Vec<FoundLink>,
    has_unread_part: bool,
}

/// The state of this stage. Give it all input before [`Reading::advance`].
#[derive(Default)]
pub(crate) struct Reading {
    expected: Expected,
    /// The lists that are still to be read.
    lists: VecDeque<String>,
    /// The list that is being read.
    text: Option<String>,
    /// The files that follow the lists as rows.
    loose: Vec<LooseFile>,
    pub(crate) result: Submissions,
}

impl Reading {
    pub(crate) fn new(expected: Expected) -> Reading {
        Reading { expected, ..Reading::default() }
    }

    /// Appends to the last list.
    pub(crate) fn load(&mut self, list: String) {
        match self.lists.back_mut() {
            Some(text) if text.trim().is_empty() => *text = list,
            Some(text) => {
                if !text.ends_with(['\n', '\r']) {
                    text.push('\n');
                }
                text.push_str(&list);
            }
            None => self.lists.push_back(list),
        }
        self.result.sources.resize(self.lists.len(), Source::default());
    }

    /// Whether any list has been loaded.
    fn has_text(&self) -> bool {
        self.lists.iter().any(|text| !text.trim().is_empty())
    }

    /// Reads some rows, and returns whether there are more. `cast` has the nodes that links may
    /// name. The error is a message for the user.
    pub(crate) fn advance(&mut self, cast: &[NodeInfo]) -> Result<bool, String> {
        if self.text.is_none() && self.lists.iter().map(String::len).sum::<usize>() > BYTES_MAX {
            return Err(format!("the list is larger than {} MB", BYTES_MAX >> 20));
        }
        if self.lists.front().is_some_and(|text| is_web_page(text)) {
            return Err("the list is a web page. Export it as CSV, or give it as a file that is \
                        named after its student"
                .to_string());
        }
        let text = self.text.take().unwrap_or_else(|| {
            self.result.list.start_file();
            let at = self.result.sources.len() - self.lists.len();
            if let Some(source) = self.result.sources.get_mut(at) {
                source.offset = self.result.list.lines_read;
            }
            wrapped::rejoin(&self.lists.pop_front().unwrap_or_default())
        });
        self.text = self.result.list.read(&text, cast, RECORDS_PER_STEP).then_some(text);
        let has_more = self.text.is_some() || !self.lists.is_empty();
        for LooseFile { path, links, has_unread_part } in self.loose.extract_if(.., |_| !has_more) {
            let Submissions { list, sources, .. } = &mut self.result;
            let (sequence, offset) = (paths::sequence(&path), list.lines_read);
            sources.push(Source { path: Some(path), sequence, offset });
            list.push_links(links, has_unread_part.then_some(UNREAD_FILE));
        }
        if self.result.list.hand_ins.len() + self.result.files.len() > LINES_MAX {
            return Err(format!("the list has more than {LINES_MAX} hand-ins"));
        }
        Ok(has_more)
    }

    /// Sorts `uploads` into lists and the students' own files, and reports all others.
    pub(crate) fn load_files(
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
        let list = if self.expected.is_one_student {
            for file in files.iter_mut() {
                file.is_list = false;
                if file.content.has_work() {
                    let serial = paths::on_platform(file.path, 0).map_or(0, |it| it.0.serial);
                    file.give_to(Sender { serial, ..Sender::default() });
                    file.own_part = file.path.to_string();
                }
            }
            List::default()
        } else {
            self.find_owners(&mut files, &metadata, shared)
        };
        // Beside nothing but lists, a text without links may have the students' names.
        let has_only_lists = !self.expected.is_one_student
            && !list.has_class_list()
            && files.iter().all(|it| it.owner.is_none() && (it.is_list || !it.content.has_work()));
        let (mut owned, mut loose, mut strays) = (Vec::new(), Vec::new(), Vec::new());
        for file in files {
            let is_text = matches!(file.content, Content::Text(_)) && !file.is_html();
            if file.owner.is_some() {
                owned.push(file);
            } else if (file.is_list || has_only_lists && is_text) && !file.text.trim().is_empty() {
                self.lists.push_back(file.text.to_string());
                self.result.sources.push(Source::of_file(file.path));
            } else if file.has_plain_links() {
                loose.push(file);
            } else {
                strays.push(file);
            }
        }
        sort_by_key(&mut loose, |file| paths::order(file.path));
        self.loose.extend(loose.iter().map(|file| LooseFile {
            path: file.path.to_string(),
            links: file.content.links().to_vec(),
            has_unread_part: file.has_unread_part(),
        }));
        sort_by_key(&mut owned, |file| {
            let owner = file.owner.as_ref().map(|it| (it.key.clone(), it.serial));
            (owner, paths::order(file.path))
        });
        let key = |file: &File| file.owner.as_ref().map(|it| it.key.clone());
        for files in owned.chunk_by(|one, other| key(one) == key(other)) {
            self.load_student(files, pack);
        }
        self.load_strays(&strays, &Roster::of(&list), shared);
        Ok(self.result.reports.clone())
    }
}

fn count_distinct<T: Ord>(items: impl Iterator<Item = T>) -> usize {
    let mut seen = SortedMap::new();
    for item in items {
        seen.insert(item, ());
    }
    seen.len()
}
