//! Joins hand-ins to the students of a class list, and warns of each one that does not join. A
//! student who may be behind such a hand-in is left ungraded.

use super::uploaded::Uploaded;
use crate::list::identity::is_same_id;
use crate::list::roster::{Match, Platform, Roster, Sender};
use crate::list::standing::Standing;
use crate::list::table::Table;
use crate::list::{HandIn, List};
use sim::sorted::SortedSet;

const DOUBT: &str = "A hand-in that was not matched to the class list may be this student's.";

/// The files that were skipped without being tied to a student.
#[derive(Default)]
pub(crate) struct Strays {
    /// The names and IDs in their paths.
    pub(crate) senders: Vec<Sender>,
    /// The paths of those that may have the work of any student.
    pub(crate) with_work: Vec<String>,
}

impl List {
    /// Joins `files` and the entries with links to the class list. Returns the files that are to be
    /// graded, and a group's file once for each member.
    pub(crate) fn join(&mut self, files: Vec<Uploaded>, strays: &Strays) -> Vec<Uploaded> {
        self.has_unknown_work = !strays.with_work.is_empty();
        self.join_entries();
        let files = self.join_files(files, strays);
        self.drop_moodles_copies(&files);
        self.hold_missing_work(&files);
        files
    }

    /// Removes the links of Moodle's worksheet that are no hand-ins. Its “Online text” is a copy
    /// of `onlinetext.html` without the tags. In a reopened row, it shows the earlier attempt, and
    /// the download lacks that file. A status in an unknown language may be such a row's.
    fn drop_moodles_copies(&mut self, files: &[Uploaded]) {
        let has_download = files.iter().any(|it| it.sender.platform == Some(Platform::Moodle));
        let texts = files.iter().filter(|it| it.path.contains("_assignsubmission_onlinetext"));
        let with_text: SortedSet<&str> = texts.map(|it| it.key.as_str()).collect();
        let tables =
            Table::all(self).into_iter().filter(|it| it.platform == Some(Platform::Moodle));
        let tables: Vec<_> = tables.map(|it| (it.columns.to_vec(), it.comment_column())).collect();
        for row in &mut self.hand_ins {
            let columns = row.table.map(|at| &self.tables[at]);
            let Some((_, comments)) = tables.iter().find(|it| Some(&it.0) == columns) else {
                continue;
            };
            row.links.retain(|link| link.column != *comments);
            if row.standing == Standing::Reopened
                || row.standing == Standing::Dated && has_download
                || with_text.contains(&row.identity().key.as_str())
            {
                (row.links, row.has_other_url) = (Vec::new(), false);
            }
        }
    }

    /// Leaves the students without work ungraded, if it may be among the work that did not join.
    fn hold_missing_work(&mut self, files: &[Uploaded]) {
        if !self.has_unknown_work {
            return;
        }
        let key = |row: &HandIn| row.identity().key;
        let with_links = self.hand_ins.iter().filter(|it| !it.links.is_empty()).map(key);
        let active: SortedSet<String> =
            with_links.chain(files.iter().map(|it| it.key.clone())).collect();
        for row in self.hand_ins.iter_mut().filter(|row| !active.contains(&key(row))) {
            row.doubt = Some(DOUBT);
        }
    }

    fn join_files(&mut self, files: Vec<Uploaded>, strays: &Strays) -> Vec<Uploaded> {
        if files.is_empty() && strays.senders.is_empty() {
            return files;
        }
        let is_class_list =
            self.hand_ins.iter().any(|it| it.table.is_some() || it.links.is_empty());
        let roster = Roster::of(self);
        let matches = roster.find_all(&files.iter().map(|it| &it.sender).collect::<Vec<_>>());
        for found in roster.find_all(&strays.senders.iter().collect::<Vec<_>>()) {
            self.doubt(found);
        }
        let mut joined = Vec::new();
        for (file, found) in files.into_iter().zip(matches) {
            let path = &file.path;
            match found {
                Match::Id(student) => joined.extend(self.copies_for(&[student], &file)),
                Match::Name(students) => joined.extend(self.copies_for(&students, &file)),
                Match::NumberOnly(student) => {
                    self.warnings.push(format!(
                        "The file {path} counts for “{}”, who has its number but another name. If \
                         it is a group's, the list does not say who else is in the group. Add a \
                         column “Group”.",
                        self.hand_ins[student].name
                    ));
                    self.has_unknown_work = true;
                    joined.extend(self.copies_for(&[student], &file));
                }
                Match::Unclear(_, why) => {
                    self.warnings.push(format!(
                        "The file {path} was not graded: {why}. Correct the list, or name the file \
                         after the student's ID."
                    ));
                    self.doubt(found);
                }
                Match::Unknown | Match::Outsider => {
                    if is_class_list {
                        self.warnings.push(format!(
                            "The file {path} matches no student in the class list, so it has a \
                             row of its own. Add the student, or a column “Group” that says who is \
                             in each group."
                        ));
                    }
                    self.has_unknown_work |= matches!(found, Match::Unknown);
                    joined.push(Uploaded { is_outsider: matches!(found, Match::Outsider), ..file });
                }
            }
        }
        joined
    }

    fn copies_for(&self, students: &[usize], file: &Uploaded) -> Vec<Uploaded> {
        let rows = || students.iter().map(|at| &self.hand_ins[*at]);
        let is_member = |id: &String| {
            rows().filter_map(|row| row.identity().id).any(|own| is_same_id(&own, id))
        };
        let author = file.claim().filter(is_member);
        let copy = |row: &HandIn| Uploaded {
            key: row.identity().key,
            id: row.id.clone().or(file.id.clone()),
            is_listed: true,
            author: author.clone(),
            ..file.clone()
        };
        rows().map(copy).collect()
    }

    /// Joins the other entries to the tables that list the class.
    fn join_entries(&mut self) {
        let class_lists = self.class_lists();
        let all = self.preamble..self.hand_ins.len();
        let is_listed = |at: &usize| self.hand_ins[*at].table.is_some_and(|it| class_lists[it]);
        let rows: Vec<usize> = all.clone().filter(is_listed).collect();
        if rows.is_empty() {
            return;
        }
        let key = |at: &usize| self.hand_ins[*at].identity().key;
        let keys: SortedSet<String> = rows.iter().map(key).collect();
        let is_loose =
            |at: &usize| !self.hand_ins[*at].links.is_empty() && !keys.contains(&key(at));
        let loose: Vec<usize> = all.filter(is_loose).collect();
        let senders: Vec<Sender> = loose.iter().map(|at| self.sender(*at)).collect();
        let roster = Roster::new(self, &rows);
        let matches = roster.find_all(&senders.iter().collect::<Vec<_>>());
        let students: Vec<Option<usize>> = (loose.iter().zip(&matches))
            .map(|(at, found)| self.student_of(&self.hand_ins[*at], found, &roster))
            .collect();
        for ((at, sender), student) in loose.into_iter().zip(senders).zip(students) {
            if let Some(student) = student {
                let HandIn { id, label, namesake, .. } = self.hand_ins[student].clone();
                let row = &mut self.hand_ins[at];
                (row.id, row.label, row.namesake) = (id, label, namesake);
                row.sender = Some(sender);
                continue;
            }
            let name = Some(sender.name).filter(|it| !it.is_empty()).or(sender.id);
            let origin = name.map(|name| format!("of “{name}”"));
            self.warnings.push(format!(
                "The hand-in {} could not be matched to the class list, so it has its own row.",
                origin.unwrap_or_else(|| format!("in line {}", self.hand_ins[at].line))
            ));
            self.has_unknown_work = true;
        }
    }

    pub(crate) fn sender(&self, at: usize) -> Sender {
        let row = &self.hand_ins[at];
        let identity = row.identity();
        let id = row.id.clone().or(identity.id);
        Sender { key: identity.key, name: self.name_of(row), id, ..Sender::default() }
    }

    /// Returns the student whom `found` names, unless something in the entry `row` says otherwise.
    fn student_of(&self, row: &HandIn, found: &Match, roster: &Roster<'_>) -> Option<usize> {
        let student = match found {
            Match::Id(student) => *student,
            Match::Name(students) if students.len() == 1 && row.id.is_none() => students[0],
            _ => return None,
        };
        let listed_id = self.hand_ins[student].identity().id.unwrap_or_default();
        let is_own = |id: String| is_same_id(&id, &listed_id) || roster.with_id(&id) == [student];
        (row.double.is_none() && row.claim().is_none_or(is_own)).then_some(student)
    }

    /// Leaves the students whom `found` names ungraded, unless they have full marks.
    fn doubt(&mut self, found: Match) {
        for student in found.students() {
            self.hand_ins[student].doubt = Some(DOUBT);
        }
    }
}
