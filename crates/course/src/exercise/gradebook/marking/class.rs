//! Finds the student to whom a mark was given, after the class list was added, changed or removed.

use crate::challenge;
use crate::exercise::gradebook::{Grade, Gradebook, Grader, Status, Student};
use crate::exercise::hand_in::names::Name;
use crate::exercise::hand_in::roster::Sender;
use crate::link::Link;
use crate::run::digest::{CHAIN_START, chain};
use crate::sim::sorted::SortedMap;

/// A student, in terms that do not depend on the order of the list.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Owner {
    pub(super) id: String,
    pub(super) name: String,
    /// A hash of the student's cells and answers, which tells namesakes apart.
    pub(super) work: String,
    /// Whether the ID and the name are enough to identify the student.
    pub(super) is_unique: bool,
    /// The `Sender::key` of the student's own files, which no class list changes. Empty if there are
    /// none, and in marks from version 0.5.
    pub(super) sender: String,
}

/// The students of a gradebook, indexed by ID and by name.
pub(super) struct Class<'b> {
    students: &'b [Student],
    pub(super) owners: Vec<Owner>,
    /// Whom each student's hand-ins named, before they were joined to the class list.
    senders: Vec<Vec<&'b Sender>>,
    by_sender: SortedMap<&'b str, Vec<usize>>,
    by_id: SortedMap<&'b str, Vec<usize>>,
    by_name: SortedMap<&'b str, Vec<usize>>,
}

impl<'b> Class<'b> {
    pub(super) fn new(grader: &'b Grader, Gradebook { students, .. }: &'b Gradebook) -> Class<'b> {
        let sender = |at: &usize| grader.list.hand_ins[*at].sender.as_ref();
        let entries = grader.entries_by_student();
        let senders = entries.iter().map(|all| all.iter().filter_map(sender).collect()).collect();
        let (owners, by_sender, by_id, by_name) = Default::default();
        let mut class = Class { students, owners, senders, by_sender, by_id, by_name };
        let mut counts: SortedMap<(&str, &str), usize> = SortedMap::new();
        for (at, student) in students.iter().enumerate() {
            class.by_id.entry(&student.id).or_default().push(at);
            class.by_name.entry(&student.name).or_default().push(at);
            for sender in &class.senders[at] {
                let all = class.by_sender.entry(&sender.key).or_default();
                all.extend(Some(at).filter(|at| all.last() != Some(at)));
            }
            *counts.entry((&student.id, &student.name)).or_default() += 1;
        }
        // Rows that are equal in every respect are numbered.
        let mut equals: SortedMap<String, usize> = SortedMap::new();
        for (Student { id, name, cells, grades, .. }, senders) in
            students.iter().zip(&class.senders)
        {
            let cells = [id, name].into_iter().chain(cells).filter(|it| !it.is_empty()).cloned();
            let work = hash(cells.chain(grades.iter().map(answer_hash)));
            let count = equals.entry(work.clone()).or_default();
            *count += 1;
            let is_named = !id.is_empty() || !name.is_empty();
            let is_own = |key: &&str| class.by_sender.get(key).is_some_and(|all| all.len() == 1);
            let sender = senders.iter().map(|it| it.key.as_str()).find(is_own);
            class.owners.push(Owner {
                sender: sender.unwrap_or_default().to_string(),
                id: id.clone(),
                name: name.clone(),
                work: format!("{work}.{count}"),
                is_unique: is_named && counts.get(&(id.as_str(), name.as_str())) == Some(&1),
            });
        }
        class
    }

    /// Returns the index of the student whom `owner` means, or those of a group's members. The mark
    /// is for the `item` with this index, and for the `answer` with this hash.
    pub(super) fn find(&self, owner: &Owner, item: usize, answer: &str) -> Vec<usize> {
        if let Some(students) = self.by_sender.get(owner.sender.as_str()) {
            return students.clone();
        }
        let has_answer = |at: &usize| answer_hash(&self.students[*at].grades[item]) == answer;
        let listed = self.find_listed(owner);
        if listed.as_ref().is_some_and(has_answer) || !owner.is_unique || !owner.sender.is_empty() {
            return listed.into_iter().collect();
        }
        let all = || 0..self.students.len();
        let was_owner = |it: &&Sender| match &it.id {
            Some(id) => *id == owner.id && (it.name.is_empty() || it.name == owner.name),
            None => !it.name.is_empty() && it.name == owner.name,
        };
        let joined: Vec<usize> =
            all().filter(|at| self.senders[*at].iter().any(was_owner)).collect();
        let is_one_sender = |first: &usize| {
            let is_theirs = |it: &&Sender| self.by_sender.get(it.key.as_str()) == Some(&joined);
            self.senders[*first].iter().any(is_theirs)
        };
        if joined.first().is_some_and(is_one_sender) {
            return joined;
        }
        // The mark was given under another list, so only the name and the answer are left.
        let name = Name::new(&owner.name);
        let is_named = |at: &usize| {
            self.senders[*at].iter().any(|sender| name.is_same(&Name::new(&sender.name)))
        };
        match all()
            .filter(|at| !is_blank(answer) && has_answer(at) && is_named(at))
            .collect::<Vec<_>>()[..]
        {
            [student] => vec![student],
            _ => listed.into_iter().collect(),
        }
    }

    /// Returns the student with the ID and name of `owner`, unless none or several could be meant.
    fn find_listed(&self, owner: &Owner) -> Option<usize> {
        let with_id = self.by_id.get(owner.id.as_str()).map_or(&[][..], Vec::as_slice);
        let with_name = self.by_name.get(owner.name.as_str()).map_or(&[][..], Vec::as_slice);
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
            let Student { id, cells, .. } = &self.students[at];
            owner.id.is_empty()
                || id.is_empty()
                || cells.iter().any(|cell| cell.trim().eq_ignore_ascii_case(&owner.id))
        };
        match (with_id, with_name) {
            ([at], _) if !owner.id.is_empty() => Some(*at),
            (_, [at]) if !owner.name.is_empty() && has_id(*at) => Some(*at),
            _ => None,
        }
    }
}

fn hash(texts: impl Iterator<Item = String>) -> String {
    format!("{:016x}", texts.fold(CHAIN_START, |hash, text| chain(hash, &text)))
}

/// Hashes what was handed in. The rest of a challenge's link depends on the test.
pub(super) fn answer_hash(Grade { answer, link, status, .. }: &Grade) -> String {
    if *status == Status::Missing {
        return String::new();
    }
    let parsed = Link::parse(link);
    let code = challenge::name(&parsed).and(challenge::code(&parsed));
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
