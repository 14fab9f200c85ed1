//! Adds the students' own files to the list, each as one line. The file's path says whose it is.
//!
//! A platform's number is rarely the ID that students enter in the lab. Unless most hand-ins agree
//! with their paths, the ID in a hand-in is trusted, and an ID that two students state is flagged.

use super::identity::{ClaimFn, Identity, comparable_id, is_same_id};
use super::links::FoundLink;
use super::list::{Column, HandIn, List};
use super::roster::Sender;
use crate::exercise::assignment::normalize_id;
use sim::sorted::SortedMap;

/// A task that is left to the lecturer unless the student has another answer to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Held {
    pub(crate) task: usize,
    pub(crate) reason: &'static str,
}

/// A student's file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Uploaded {
    pub(crate) sender: Sender,
    /// Whether the file has joined a row of the class list.
    pub(crate) is_listed: bool,
    /// The student's `Identity::key`.
    pub(crate) key: String,
    pub(crate) id: Option<String>,
    pub(crate) path: String,
    pub(crate) links: Vec<FoundLink>,
    /// Sentences about the student's files that are not graded.
    pub(crate) remarks: Vec<String>,
    pub(crate) held: Vec<Held>,
    /// The ID in the hand-in, if it is trusted.
    pub(crate) entered_id: Option<String>,
    /// The ID in the hand-in, if it is that of the student or of a member of their group.
    pub(crate) author: Option<String>,
}

impl Uploaded {
    fn own_id(&self) -> Option<String> {
        normalize_id(self.author.as_ref().or(self.id.as_ref()).unwrap_or(&self.sender.name)).ok()
    }

    pub(super) fn claim(&self, claim: ClaimFn<'_>) -> Option<String> {
        self.links.iter().find_map(|link| claim(&link.text))
    }

    pub(super) fn identity(&self) -> Identity {
        let id = self.entered_id.clone().or_else(|| self.own_id());
        Identity { key: self.key.clone(), id, is_claimed: false }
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
        for file in files {
            let mut cells = vec![String::new(); self.columns.len()];
            for (column, text) in [
                (name_column, Some(&file.sender.name).filter(|_| !file.is_listed)),
                (id_column, file.id.as_ref().filter(|_| !file.is_listed)),
                (entered_column, file.entered_id.as_ref()),
                (file_column, Some(&file.path)),
            ] {
                if let Some((column, text)) = column.zip(text) {
                    cells[column].clone_from(text);
                }
            }
            let flag = file.entered_id.as_ref().and_then(|id| {
                let mut others = claimants.get(comparable_id(id))?.iter();
                let (_, path) = others.find(|it| it.0 != file.key && it.1 != file.path)?;
                Some(format!("The hand-in was made for the ID “{id}”, as was that in {path}."))
            });
            self.push_file(file);
            if let Some(hand_in) = self.hand_ins.last_mut() {
                (hand_in.cells, hand_in.is_id_contested) = (cells, flag.is_some());
                hand_in.flags.extend(flag);
            }
        }
    }

    pub(crate) fn push_file(&mut self, mut file: Uploaded) {
        let line = self.hand_ins.last().map_or(0, |last| last.line) + 1;
        let name = Some(&file.sender.name).filter(|it| !it.is_empty()).or(file.id.as_ref());
        let name = name.cloned().unwrap_or_default();
        let hand_in = HandIn::new(line, name, std::mem::take(&mut file.links));
        let (id, sender) = (file.id.clone(), Some(file.sender.clone()));
        self.hand_ins.push(HandIn { id, sender, file: Some(Box::new(file)), ..hand_in });
    }

    fn add_column(&mut self, heading: &str) -> usize {
        let mut column = Column::headed(heading);
        column.is_added = true;
        self.columns.push(column);
        self.columns.len() - 1
    }
}
