//! Adds the students' own files to the list, each as one line. The file's path says whose it is.
//!
//! A platform's number is rarely the ID that students enter in the lab. Unless most hand-ins agree
//! with their paths, the ID in a hand-in is trusted, and an ID that two students state is flagged.

use super::headings::{IdKind, words};
use super::identity::{ClaimFn, Identity, comparable_id, is_same_id};
use super::links::FoundLink;
use super::list::{Column, HandIn, List};
use crate::exercise::assignment::normalize_id;
use crate::sim::sorted::SortedMap;

/// A task that is left to the lecturer unless the student has another answer to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Held {
    pub(crate) task: usize,
    pub(crate) reason: &'static str,
}

/// A student's file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Uploaded {
    /// The student's `Identity::key`.
    pub(crate) key: String,
    pub(crate) name: String,
    pub(crate) id: Option<String>,
    pub(crate) path: String,
    pub(crate) links: Vec<FoundLink>,
    /// Sentences about the student's files that are not graded.
    pub(crate) remarks: Vec<String>,
    pub(crate) held: Vec<Held>,
    /// The ID in the hand-in, if it is trusted.
    pub(crate) entered_id: Option<String>,
}

impl Uploaded {
    fn own_id(&self) -> Option<String> {
        normalize_id(self.id.as_ref().unwrap_or(&self.name)).ok()
    }

    fn claim(&self, claim: ClaimFn<'_>) -> Option<String> {
        self.links.iter().find_map(|link| claim(&link.text))
    }

    pub(super) fn identity(&self) -> Identity {
        let id = self.entered_id.clone().or_else(|| self.own_id());
        Identity { key: self.key.clone(), id, is_claimed: false }
    }
}

/// Finds an entry by a text, unless several students share the text.
#[derive(Default)]
struct Index(SortedMap<String, (String, Option<usize>)>);

impl Index {
    fn add(&mut self, text: String, student: &str, at: usize) {
        let (first, entry) = self.0.entry(text).or_insert((student.to_string(), Some(at)));
        entry.take_if(|_| first != student);
    }

    fn get(&self, text: &str) -> Option<usize> {
        self.0.get(text)?.1
    }
}

impl List {
    /// Appends `files`. `id_column` is the list's own column of IDs.
    pub(crate) fn add_files(
        &mut self,
        mut files: Vec<Uploaded>,
        id_column: Option<usize>,
        claim: ClaimFn<'_>,
    ) {
        if files.is_empty() {
            return;
        }
        let rows = self.rows_of(&files, claim);
        for (file, row) in files.iter_mut().zip(&rows) {
            if let Some(row) = row.map(|at| &self.hand_ins[at]) {
                file.key = row.identity(claim).key;
                file.id = row.id.clone().or(file.id.take());
            }
        }
        let agreements = files.iter().filter_map(|file| {
            let claim = file.claim(claim)?;
            Some(file.own_id().is_some_and(|id| is_same_id(&id, &claim)))
        });
        let balance: isize = agreements.map(|agrees| if agrees { 1 } else { -1 }).sum();
        let mut claimants: SortedMap<String, Vec<(String, String)>> = SortedMap::new();
        for file in files.iter_mut().filter(|_| balance <= 0) {
            file.entered_id = file.claim(claim);
            if let Some(id) = &file.entered_id {
                let all = claimants.entry(comparable_id(id).to_string()).or_default();
                all.push((file.key.clone(), file.path.clone()));
            }
        }
        let name_column = self.columns.iter().position(Column::is_name);
        let entered_column = (!claimants.is_empty()).then(|| self.add_column("entered_id"));
        let file_column = Some(self.add_column("file"));
        for (file, row) in files.into_iter().zip(rows) {
            let mut cells = vec![String::new(); self.columns.len()];
            for (column, text) in [
                (name_column, Some(&file.name).filter(|_| row.is_none())),
                (id_column, file.id.as_ref().filter(|_| row.is_none())),
                (entered_column, file.entered_id.as_ref()),
                (file_column, Some(&file.path)),
            ] {
                if let Some((column, text)) = column.zip(text) {
                    cells[column].clone_from(text);
                }
            }
            let flag = file.entered_id.as_ref().and_then(|id| {
                let (_, path) =
                    claimants.get(comparable_id(id))?.iter().find(|it| it.0 != file.key)?;
                Some(format!("The hand-in was made for the ID “{id}”, as was that in {path}."))
            });
            self.push_file(file);
            if let Some(hand_in) = self.hand_ins.last_mut() {
                (hand_in.cells, hand_in.is_id_contested) = (cells, flag.is_some());
                hand_in.flags.extend(flag);
            }
        }
    }

    /// Returns the row of each file's student, if the list has one and only one such student.
    fn rows_of(&self, files: &[Uploaded], claim: ClaimFn<'_>) -> Vec<Option<usize>> {
        let (mut by_key, mut by_number, mut by_name) = <(Index, Index, Index)>::default();
        let numbered = self.columns.iter().position(|it| it.id_kind == Some(IdKind::Plain));
        for (at, row) in self.hand_ins.iter().enumerate().skip(self.preamble) {
            let key = row.identity(claim).key;
            by_key.add(key.clone(), &key, at);
            // Moodle writes “Participant 123”.
            if let Some(number) = numbered.and_then(|column| words(row.cell(column)).last()) {
                by_number.add(number, &key, at);
            }
            // Either the given name or the family name may come first.
            let name: Vec<String> = words(&row.name).collect();
            for split in 0..name.len().min(8) {
                by_name.add(name[split..].concat() + &name[..split].concat(), &key, at);
            }
        }
        let mut namesakes = Index::default();
        files.iter().for_each(|it| namesakes.add(words(&it.name).collect(), &it.key, 0));
        let row = |file: &Uploaded| {
            let name: String = words(&file.name).collect();
            let is_similar = |at: &usize| {
                let mut listed = words(&self.hand_ins[*at].name).peekable();
                listed.peek().is_none() || listed.any(|it| it.len() > 1 && name.contains(&it))
            };
            match &file.id {
                Some(id) if numbered.is_some() && !name.is_empty() => {
                    by_number.get(id).filter(is_similar)
                }
                _ => by_key.get(&file.key).or_else(|| namesakes.get(&name).and(by_name.get(&name))),
            }
        };
        files.iter().map(row).collect()
    }

    pub(crate) fn push_file(&mut self, mut file: Uploaded) {
        let line = self.hand_ins.last().map_or(0, |last| last.line) + 1;
        let name = Some(&file.name).filter(|it| !it.is_empty()).or(file.id.as_ref());
        let name = name.cloned().unwrap_or_default();
        let hand_in = HandIn::new(line, name, std::mem::take(&mut file.links));
        self.hand_ins.push(HandIn { id: file.id.clone(), file: Some(Box::new(file)), ..hand_in });
    }

    fn add_column(&mut self, heading: &str) -> usize {
        let mut column = Column::headed(heading);
        column.is_added = true;
        self.columns.push(column);
        self.columns.len() - 1
    }
}
