//! Finds the student to whom a mark was given, after the class list was added, changed or removed.

use crate::identify::Class;
use crate::list::HandIn;
use crate::list::names::Name;
use crate::list::roster::Sender;
use crate::{Grade, Gradebook, Status, Student};
use course::challenge;
use lesson::link::Link;
use lesson::run::digest::{HASH_START, extend_hash};
use sim::sorted::SortedMap;

/// A student, in terms that do not depend on the order of the list.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Owner {
    pub(super) id: String,
    pub(super) name: String,
    /// A hash of the student's cells and answers, which tells namesakes apart.
    pub(super) work: String,
    /// Whether the ID and the name are enough to identify the student.
    pub(super) is_unique: bool,
    /// The `Sender::key` of the student's own files, which no class list changes. Empty if there
    /// are none, and in marks from version 0.5.
    pub(super) sender: String,
}

/// The students of a gradebook, indexed by ID and by name.
pub(super) struct Students<'b> {
    students: &'b [Student],
    pub(super) owners: Vec<Owner>,
    /// The hash of each student's answer to each item.
    pub(super) answers: Vec<Vec<String>>,
    /// Each student's entries that have a sender.
    sent: Vec<Vec<(&'b Sender, &'b HandIn)>>,
    by_sender: SortedMap<&'b str, Vec<usize>>,
    by_id: SortedMap<&'b str, Vec<usize>>,
    /// The key is the name [`without_addresses`].
    by_name: SortedMap<String, Vec<usize>>,
}

impl<'b> Students<'b> {
    pub(super) fn new(class: &'b Class, Gradebook { students, .. }: &'b Gradebook) -> Students<'b> {
        let with_sender = |at: &usize| {
            let hand_in = &class.list.hand_ins[*at];
            Some((hand_in.sender.as_ref().filter(|it| !it.key.is_empty())?, hand_in))
        };
        let entries = class.entries_by_student();
        let sent = entries.iter().map(|all| all.iter().filter_map(with_sender).collect()).collect();
        let answers =
            students.iter().map(|it| it.grades.iter().map(answer_hash).collect()).collect();
        let (owners, by_sender, by_id, by_name) = Default::default();
        let mut index = Students { students, owners, answers, sent, by_sender, by_id, by_name };
        let mut counts: SortedMap<(&str, &str), usize> = SortedMap::new();
        for (at, student) in students.iter().enumerate() {
            index.by_id.entry(&student.id).or_default().push(at);
            index.by_name.entry(without_addresses(&student.name)).or_default().push(at);
            for (sender, _) in &index.sent[at] {
                let all = index.by_sender.entry(&sender.key).or_default();
                all.extend(Some(at).filter(|at| all.last() != Some(at)));
            }
            *counts.entry((&student.id, &student.name)).or_default() += 1;
        }
        // Rows that are equal in every respect are numbered.
        let mut equals: SortedMap<String, usize> = SortedMap::new();
        for (at, Student { id, name, class_list_cells, .. }) in students.iter().enumerate() {
            let class_list_cells =
                [id, name].into_iter().chain(class_list_cells).filter(|it| !it.is_empty()).cloned();
            let work = hash(class_list_cells.chain(index.answers[at].iter().cloned()));
            let count = equals.entry(work.clone()).or_default();
            *count += 1;
            let is_named = !id.is_empty() || !name.is_empty();
            let is_own = |key: &&str| index.by_sender.get(key).is_some_and(|all| all.len() == 1);
            let sender = index.sent[at].iter().map(|it| it.0.key.as_str()).find(is_own);
            index.owners.push(Owner {
                sender: sender.unwrap_or_default().to_string(),
                id: id.clone(),
                name: name.clone(),
                work: format!("{work}.{count}"),
                is_unique: is_named && counts.get(&(id.as_str(), name.as_str())) == Some(&1),
            });
        }
        index
    }

    /// Returns the index of the student whom `owner` means, or those of a group's members. The mark
    /// is for the `item` with this index, and for the `answer` with this hash.
    pub(super) fn find(&self, owner: &Owner, item: usize, answer: &str) -> Vec<usize> {
        if let Some(students) = self.by_sender.get(owner.sender.as_str()) {
            return students.clone();
        }
        let has_answer = |at: &usize| self.answers[*at][item] == answer;
        let listed = self.find_listed(owner);
        if listed.as_ref().is_some_and(has_answer) || !owner.is_unique || !owner.sender.is_empty() {
            return listed.into_iter().collect();
        }
        if let Some(students) = self.find_unjoined(owner) {
            return students.clone();
        }
        // The mark was given under another list, so only the name and the answer are left.
        let all = (0..self.students.len()).filter(has_answer);
        let named: Vec<usize> = all.filter(|at| self.is_named(*at, owner)).collect();
        if named.len() == 1 && !is_blank(answer) { named } else { listed.into_iter().collect() }
    }

    /// Returns the students of the one sender who was shown as `owner` without a class list.
    fn find_unjoined(&self, owner: &Owner) -> Option<&Vec<usize>> {
        let was_owner = |it: &&Sender| match &it.id {
            Some(id) => *id == owner.id && (it.name.is_empty() || it.name == owner.name),
            None => !it.name.is_empty() && it.name == owner.name,
        };
        let mut senders = self.sent.iter().flatten().map(|it| it.0).filter(was_owner);
        let key = senders.next()?.key.as_str();
        self.by_sender.get(key).filter(|_| senders.all(|other| other.key == key))
    }

    /// Whether the student, or one of their files, has the name of `owner`.
    fn is_named(&self, student: usize, owner: &Owner) -> bool {
        let name = Name::new(&owner.name);
        let listed = &self.students[student];
        if listed.id == owner.id && name.is_same(&Name::new(&listed.name)) {
            return true;
        }
        // Version 0.5 named a student after a part of a platform's path that it did not recognize.
        let part = [&owner.name, &owner.id].into_iter().find(|it| it.contains('_'));
        self.sent[student].iter().any(|(sender, hand_in)| {
            let path = hand_in.file.as_ref().map_or("", |it| &it.path);
            // Version 0.6 named a student after the end of the path of a file with links.
            let stem = Name::new(path.rsplit_once('.').map_or(path, |it| it.0));
            let ends_path = !name.words().is_empty() && stem.words().ends_with(name.words());
            // Up to version 0.12, a file that names no listed student counted for the ID in it.
            let is_unlisted = hand_in.file.as_ref().is_some_and(|it| !it.is_listed);
            ends_path
                || is_unlisted
                    && hand_in.claim().is_some_and(|id| id.eq_ignore_ascii_case(&owner.id))
                || name.is_same(&Name::new(&sender.name))
                || part.is_some_and(|it| path.contains(it))
        })
    }

    /// Returns the student with the ID and name of `owner`, unless none or several could be meant.
    fn find_listed(&self, owner: &Owner) -> Option<usize> {
        let with_id = self.by_id.get(owner.id.as_str()).map_or(&[][..], Vec::as_slice);
        let name = without_addresses(&owner.name);
        let with_name = self.by_name.get(&name).map_or(&[][..], Vec::as_slice);
        let is_same = |at: &usize| {
            let other = &self.owners[*at];
            let is_certain = owner.is_unique && other.is_unique || owner.work == other.work;
            other.id == owner.id && other.name == owner.name && is_certain
        };
        let fewer = if with_id.len() < with_name.len() { with_id } else { with_name };
        let same = fewer.iter().copied().find(is_same);
        if same.is_some() || !owner.is_unique {
            return same;
        }
        // The name may be spelled differently now, or the ID may come from another column.
        let has_id = |at: usize| {
            let Student { id, class_list_cells, .. } = &self.students[at];
            owner.id.is_empty()
                || id.is_empty()
                || class_list_cells.iter().any(|cell| cell.trim().eq_ignore_ascii_case(&owner.id))
        };
        match (with_id, with_name) {
            ([at], _) if !owner.id.is_empty() => Some(*at),
            (_, [at]) if !owner.name.is_empty() && has_id(*at) => Some(*at),
            _ => None,
        }
    }
}

/// Returns `name` without the web addresses in it, unless it has nothing else. A student whose
/// first row has a shortened link is shown with that address.
fn without_addresses(name: &str) -> String {
    let words: Vec<&str> = name.split(' ').filter(|word| !word.contains("://")).collect();
    if words.is_empty() { name.to_string() } else { words.join(" ") }
}

pub(super) fn hash(texts: impl Iterator<Item = String>) -> String {
    format!("{:016x}", texts.fold(HASH_START, |hash, text| extend_hash(hash, &text)))
}

/// Hashes what was handed in. The rest of a challenge's link depends on the test.
fn answer_hash(Grade { answer, link, status, .. }: &Grade) -> String {
    if *status == Status::Missing {
        return String::new();
    }
    // The page cannot yield here, and parsing a whole class's links would block it.
    let parsed = link.contains(challenge::PATTERN_NAME).then(|| Link::parse(link));
    let code = parsed.as_ref().and_then(|it| challenge::name(it).and(challenge::code(it)));
    hash([code.unwrap_or(link).to_string(), answer.clone()].into_iter())
}

/// Whether two results of [`answer_hash`] are for the same answer. Having none is the same, whether
/// that gives 0 or is left ungraded.
pub(super) fn is_same_answer(one: &str, other: &str) -> bool {
    one == other || is_blank(one) && is_blank(other)
}

fn is_blank(answer: &str) -> bool {
    answer.is_empty() || answer == hash([String::new(), String::new()].into_iter())
}
