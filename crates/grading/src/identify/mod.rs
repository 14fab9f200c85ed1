//! The second stage: gives each row and each file its student, which makes a [`Class`]. Warns of a
//! list whose IDs match no hand-in.

pub(crate) mod id_owners;
pub(crate) mod joining;
mod labels;
pub(crate) mod people;
pub(crate) mod places;
#[cfg(test)]
mod tests;
pub(crate) mod uploaded;

use crate::list::identity::is_same_id;
use crate::list::{HandIn, List};
use crate::read::{Submissions, UNREAD_FILE};
use course::exercise::assignment::normalize_id;
use course::worksheet::Item;
use id_owners::Owners;
use places::Source;
use uploaded::Uploaded;

/// Number of hand-ins to sample when testing whether the list's student IDs match the IDs in the
/// links.
const SAMPLE: usize = 200;

/// The source of the student IDs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Ids {
    /// Detect the column that holds the IDs. If there is none, take them from the text around each
    /// link.
    #[default]
    Detect,
    /// The column with this heading.
    Column(String),
    /// The whole list is the work of the student with this ID. For a group, separate the members'
    /// IDs by commas.
    Student(String),
}

impl Ids {
    /// Returns the column of `list` that the lecturer has named. The error is a message for the
    /// user.
    pub(crate) fn column_in(&self, list: &List) -> Result<Option<usize>, String> {
        match self {
            Ids::Column(heading) => list.column_named(heading).map(Some),
            Ids::Detect | Ids::Student(_) => Ok(None),
        }
    }
}

/// The hand-ins, each with its student. It is complete once [`Class::advance`] has finished.
#[derive(Default)]
pub(crate) struct Class {
    /// The rows, followed by one entry for each of the students' own files.
    pub(crate) list: List,
    pub(crate) ids: Ids,
    pub(crate) id_column: Option<usize>,
    /// The columns of the list that may be meant for totals or feedback.
    pub(crate) result_columns: Vec<usize>,
    /// Whether the student ID in a worksheet hand-in must match the ID that the list has for that
    /// row.
    pub(crate) checks_ids: bool,
    pub(crate) owners: Owners,
    pub(crate) warnings: Vec<String>,
    /// A sentence for each file that is not graded.
    pub(crate) reports: Vec<String>,
    /// The paths of the skipped files that may have the work of any student.
    pub(crate) stray_work: Vec<String>,
    /// Whether sentences are worded for the page.
    pub(crate) is_for_page: bool,
    sources: Vec<Source>,
}

impl Class {
    /// Gives each entry its student ID. `id_column` is the column that `ids` names, if any.
    pub(crate) fn new(submissions: Submissions, ids: Ids, id_column: Option<usize>) -> Class {
        let Submissions { mut list, sources, files, strays, reports } = submissions;
        list.drop_lecturers_links();
        let id_column = if let Ids::Student(members) = &ids {
            list.assign_to(author(members, &list, &files), files);
            if let [only] = list.hand_ins.as_mut_slice()
                && only.links.is_empty()
                && !reports.is_empty()
            {
                only.doubt = Some(UNREAD_FILE);
            }
            None
        } else {
            let id_column = list.take_ids(id_column);
            list.separate_people(id_column);
            list.read_standings();
            let files = list.join(files, &strays);
            list.add_files(files, id_column);
            id_column
        };
        let stray_work = strays.with_work;
        let warnings = std::mem::take(&mut list.warnings);
        let mut class = Class {
            list,
            ids,
            id_column,
            warnings,
            reports,
            stray_work,
            sources,
            ..Class::default()
        };
        class.result_columns = class.find_result_columns();
        class
    }

    /// Decides whether the IDs in the hand-ins are checked. They always are for `tasks` that give
    /// each student a variant.
    pub(crate) fn with_id_checks<'t>(mut self, mut tasks: impl Iterator<Item = &'t Item>) -> Class {
        let agrees = |hand_in: &HandIn| {
            let (identity, claim) = (hand_in.identity(), hand_in.claim()?);
            let is_listed = hand_in.file.as_ref().is_some_and(|file| file.is_id_listed);
            Some(is_listed || identity.id.is_some_and(|id| is_same_id(&id, &claim)))
        };
        let sample: Vec<bool> = self.list.hand_ins.iter().take(SAMPLE).filter_map(agrees).collect();
        let has_variants = tasks.any(Item::is_per_student);
        self.checks_ids = has_variants || sample.contains(&true) || self.ids != Ids::Detect;
        let mut files = self.list.hand_ins.iter().filter_map(|it| it.file.as_ref());
        if has_variants && files.any(|file| file.entered_id.is_some()) {
            self.warnings.push(
                "The files' names do not have the IDs that the students entered, so those were \
                 trusted. Check the column “entered_id”."
                    .to_string(),
            );
        }
        if self.checks_ids && sample.len() > 1 && !sample.contains(&true) {
            self.warnings.push(
                "No hand-in was made for the ID in its row. The list needs a column with the IDs \
                 that the students entered."
                    .to_string(),
            );
        }
        self
    }

    /// Notes whose the IDs in one more entry are, and returns whether there is more to do.
    pub(crate) fn advance(&mut self) -> bool {
        self.owners.advance(&self.list)
    }

    /// Returns the indexes of the entries of each student in the gradebook.
    pub(crate) fn entries_by_student(&self) -> Vec<Vec<usize>> {
        let is_first = |at: &usize| self.owners.entries_beside(*at)[0] == *at;
        let own = |at: usize| -> Vec<usize> {
            let all = self.owners.entries_beside(at).iter().copied();
            all.filter(|at| *at >= self.list.preamble).collect()
        };
        let all = (0..self.list.hand_ins.len()).filter(is_first).map(own);
        all.filter(|indexes| !indexes.is_empty()).collect()
    }
}

/// Returns the ID among `members` for which the last hand-in was made, or else the first.
fn author<'m>(members: &'m str, list: &List, files: &[Uploaded]) -> &'m str {
    let links = list.hand_ins.iter().flat_map(|it| &it.links);
    let links = links.chain(files.iter().flat_map(|it| &it.links));
    let member = |claim: String| {
        members.split(',').find(|it| normalize_id(it).is_ok_and(|id| is_same_id(&id, &claim)))
    };
    let author = links.rev().filter_map(|it| it.claim.clone()).find_map(member);
    author.or(members.split(',').next()).unwrap_or(members)
}
