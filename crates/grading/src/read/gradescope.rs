//! Finds the students of each folder in Gradescope's export. A folder is called `submission_N`, and
//! `submission_metadata.yml` lists its students:
//!
//! ```text
//! submission_2001001:
//!   :submitters:
//!   - :name: Ada Quill
//!     :sid: '2000001'
//!     :email: ada@example.edu
//! ```
//!
//! The class list may also have `N` in its column "Submission ID" or "Assignment Submission ID".

use super::yaml::Node;
use super::{ExaminedUpload, File, Reading};
use crate::list::List;
use crate::list::roster::{Roster, Sender};
use sim::sorted::SortedMap;

const METADATA: &str = "submission_metadata.yml";
const FOLDER_PREFIX: &str = "submission_";
/// The heading of the submissions' numbers in the list of an assignment, and in that of a question.
const NUMBER_HEADINGS: [&str; 2] = ["submissionid", "assignmentsubmissionid"];

/// A student who has handed in, alone or in a group.
#[derive(Clone)]
pub(super) struct Submitter {
    /// Has the first of `ids` that is in the class list, or else the first.
    pub(crate) sender: Sender,
    /// The student number and the email address, as far as they are known.
    pub(crate) ids: Vec<String>,
}

impl Submitter {
    fn new(name: &str, ids: Vec<String>) -> Submitter {
        let sender =
            Sender { name: name.to_string(), id: ids.first().cloned(), ..Sender::default() };
        Submitter { sender, ids }
    }

    /// Returns the student's rows in the class list, and chooses the ID that finds them.
    fn join(&mut self, roster: &Roster) -> Vec<usize> {
        for id in &self.ids {
            let rows = roster.students_of(&Sender { id: Some(id.clone()), ..Sender::default() });
            if rows.len() == 1 {
                self.sender.id = Some(id.clone());
                return rows;
            }
        }
        roster.students_of(&self.sender)
    }
}

/// The students of each submission, by the name of its folder.
pub(super) type Submissions = SortedMap<String, Vec<Submitter>>;

/// Whether `path` is that of an export's metadata. A student's own upload never is.
pub(super) fn is_metadata(path: &str) -> bool {
    path.rsplit('/').next() == Some(METADATA) && !is_submitted(path)
}

/// Whether `path` is in a submission's folder.
pub(super) fn is_submitted(path: &str) -> bool {
    path.split('/').any(|it| number(it).is_some())
}

fn number(folder: &str) -> Option<u64> {
    folder.strip_prefix(FOLDER_PREFIX)?.parse().ok()
}

/// Returns each submission in the metadata `text`. The error is a clause for the user.
fn parse(text: &str) -> Result<Vec<(String, Vec<Submitter>)>, String> {
    let root = Node::parse(text).map_err(|why| format!("it is not valid YAML ({why})"))?;
    let submitter = |node: &Node| {
        let text = |key| node.get(key).map(|it| it.text().trim()).filter(|it| !it.is_empty());
        let ids: Vec<String> =
            ["sid", "email"].into_iter().filter_map(text).map(Into::into).collect();
        let name = text("name").unwrap_or_default();
        (!name.is_empty() || !ids.is_empty()).then(|| Submitter::new(name, ids))
    };
    let submission = |(folder, node): (&str, &Node)| {
        let all: Vec<Submitter> = node.get("submitters")?.items().filter_map(submitter).collect();
        (!all.is_empty()).then(|| (folder.to_string(), all))
    };
    let all: Vec<_> = root.entries().filter_map(submission).collect();
    if all.is_empty() { Err("it names no students".to_string()) } else { Ok(all) }
}

/// Returns the indexes of the rows that have each submission's number, by the name of its folder.
fn numbered_rows(list: &List) -> SortedMap<String, Vec<usize>> {
    let is_number =
        |heading: &str| NUMBER_HEADINGS.contains(&&*heading.replace([' ', '_'], "").to_lowercase());
    let mut rows: SortedMap<String, Vec<usize>> = SortedMap::new();
    if let Some(column) = list.columns.iter().position(|it| is_number(&it.heading)) {
        for (at, row) in list.hand_ins.iter().enumerate() {
            let folder = format!("{FOLDER_PREFIX}{}", row.cell(column));
            if number(&folder).is_some() {
                rows.entry(folder).or_default().push(at);
            }
        }
    }
    rows
}

impl Reading {
    /// Reads the `metadata` files, and reports those that cannot be used.
    pub(super) fn read_metadata(&mut self, metadata: &[&ExaminedUpload]) -> Submissions {
        let mut submissions = Submissions::new();
        for ExaminedUpload { upload, .. } in metadata {
            match upload.text.as_deref().map_err(String::clone).and_then(parse) {
                Ok(all) => {
                    for (folder, submitters) in all {
                        submissions.insert(folder, submitters);
                    }
                }
                Err(why) => self
                    .result
                    .reports
                    .push(format!("The file {} was skipped: {why}.", upload.path)),
            }
        }
        submissions
    }

    /// Ties each file in a submission's folder to the students of that submission.
    pub(super) fn find_submitters(
        &mut self,
        files: &mut [File],
        mut submissions: Submissions,
        list: &List,
    ) {
        if submissions.is_empty() && !files.iter().any(|it| is_submitted(it.path)) {
            return;
        }
        join(&mut submissions, list);
        let mut missing = submissions.clone();
        for file in files {
            let mut parts = file.path.split('/');
            let Some((folder, all)) = parts.find_map(|it| Some((it, submissions.get(it)?))) else {
                continue;
            };
            missing.remove(folder);
            file.own_part = parts.collect::<Vec<_>>().join("/");
            file.give_to(all[0].sender.clone());
            file.submitters.clone_from(all);
        }
        // These students have handed in, but their folders were not given.
        self.result.strays.senders.extend(missing.into_values().flatten().map(|it| it.sender));
    }
}

/// Names each submitter as `list` does, and adds the submissions that only `list` has.
fn join(submissions: &mut Submissions, list: &List) {
    let roster = Roster::of(list);
    let listed = |at: &usize| {
        let row = &list.hand_ins[*at];
        Submitter::new(&list.name_of(row), row.id.iter().cloned().collect())
    };
    let numbered = numbered_rows(list);
    for (folder, rows) in numbered.iter() {
        submissions.entry(folder.clone()).or_insert_with(|| rows.iter().map(listed).collect());
    }
    for (folder, submitters) in submissions.iter_mut() {
        let (mut spare, mut unknown) = (numbered.get(folder).cloned().unwrap_or_default(), vec![]);
        for (at, submitter) in submitters.iter_mut().enumerate() {
            match submitter.join(&roster)[..] {
                [row] => spare.retain(|it| *it != row),
                _ => unknown.push(at),
            }
        }
        if let ([at], [row]) = (&unknown[..], &spare[..]) {
            submitters[*at].sender = listed(row).sender;
        }
        for (at, Submitter { sender, .. }) in submitters.iter_mut().enumerate() {
            // Marks follow this key, so neither the metadata nor the list may change it.
            sender.key = if at == 0 { folder.clone() } else { format!("{folder}\t{at}") };
            sender.serial = number(folder).unwrap_or_default();
        }
    }
}
