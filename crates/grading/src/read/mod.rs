//! The first stage: turns pasted text and files into [`Submissions`], which are the rows of all
//! lists and the students' own files. A file that cannot be tied to one student, or code that
//! cannot be tied to one challenge, is reported.

mod content;
mod gradescope;
mod listed_files;
mod owners;
mod paths;
mod personal_folders;
mod strays;
mod student_files;
mod upload;
mod yaml;

use crate::BYTES_MAX;
use crate::hand_in::LINES_MAX;
use crate::identify::joining::Strays;
use crate::identify::places::Source;
use crate::identify::uploaded::Uploaded;
use crate::links::{LINKS_MAX, wrapped};
use crate::list::List;
use crate::list::roster::{Roster, Sender};
use content::{Content, is_web_page};
use course::worksheet::Submission;
use gradescope::is_metadata;
use lesson::run::trace::NodeInfo;
use owners::shared_folders;
use paths::Challenges;
use sim::sorted::{SortedMap, sort_by_key};
use std::collections::VecDeque;
use upload::{File, has_rows, skipped, without_litter};

pub(crate) use content::is_binary;
pub(crate) use upload::are_of_different_students;
pub use upload::{ExaminedUpload, Upload, check_is_plain_text};

/// Number of CSV records that are read in one step.
const RECORDS_PER_STEP: usize = 50;
/// Maximum size of a file that is named after its student, in bytes.
const NAMELESS_MAX: usize = 1 << 20;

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
    pub(crate) exercise_names: Vec<String>,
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

/// The state of this stage. Give it all input before [`Reading::advance`].
#[derive(Default)]
pub(crate) struct Reading {
    expected: Expected,
    /// The lists that are still to be read.
    lists: VecDeque<String>,
    /// The list that is being read.
    text: Option<String>,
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

    /// Appends `text`, the content of the file called `name`, to the list of hand-ins. If the file
    /// holds nothing but links to exercises, its name without the extension is taken as the
    /// student's name. The error is a message for the user.
    fn load_file(&mut self, name: &str, text: &str) -> Result<(), String> {
        check_is_plain_text(name, text)?;
        if self.lists.back().is_some_and(|it| !it.trim().is_empty()) {
            self.lists.push_back(String::new());
        }
        let joined = wrapped::rejoin(&text[..text.floor_char_boundary(NAMELESS_MAX)]);
        let words: Vec<&str> = joined.split_whitespace().take(LINKS_MAX + 1).collect();
        // `--challenge` prints a link without a site.
        let starts = ["http", "write?"];
        let is_link = |word: &&str| {
            starts.iter().any(|start| word.starts_with(start)) && !Submission::is_link(word)
        };
        let is_nameless = text.len() <= NAMELESS_MAX
            && (1..=LINKS_MAX).contains(&words.len())
            && words.iter().all(is_link);
        let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
        self.load(if is_nameless {
            format!("{stem} {}", words.join(" "))
        } else {
            text.to_string()
        });
        Ok(())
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
        if self.result.list.hand_ins.len() + self.result.files.len() > LINES_MAX {
            return Err(format!("the list has more than {LINES_MAX} hand-ins"));
        }
        Ok(self.text.is_some() || !self.lists.is_empty())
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
        if self.expected.is_one_student {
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
        if !self.expected.is_one_student {
            self.find_listed_files(&mut files, &roster, shared);
        }
        let has_own_files = files.iter().any(|it| it.owner.is_some() || it.content.is_code());
        let has_roster = list.hand_ins.iter().any(|it| it.table.is_some() && it.links.is_empty());
        let (mut owned, others): (Vec<File>, Vec<File>) =
            files.into_iter().partition(|file| file.owner.is_some());
        let (mut lists, mut strays) = (Vec::new(), Vec::new());
        for file in &others {
            // A long text without links would count against the limit on a list's rows.
            let is_stray = if self.expected.is_one_student {
                file.text.lines().nth(1_000).is_some()
            } else {
                (has_own_files || has_roster) && !file.is_class_list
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
        Ok(self.result.reports.clone())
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
            if let Some(source) = self.result.sources.last_mut() {
                source.path = Some(file.path.to_string());
            }
        }
        Ok(())
    }
}

fn count_distinct<T: Ord>(items: impl Iterator<Item = T>) -> usize {
    let mut seen = SortedMap::new();
    for item in items {
        seen.insert(item, ());
    }
    seen.len()
}
