//! Adds the students' own files to the list, each as one line. The file's path says whose it is.
//!
//! A platform's number is rarely the ID that students enter in the lab. If most hand-ins have IDs
//! that neither their paths nor the class list has, an ID that is nobody else's is trusted.

use crate::links::FoundLink;
use crate::list::identity::{Identity, comparable_id, is_same_id};
use crate::list::names::Name;
use crate::list::roster::Sender;
use crate::list::{Column, HandIn, List};
use course::exercise::assignment::normalize_id;
use sim::sorted::SortedSet;

/// A task that is left to the lecturer unless the student already has its full points.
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
    /// Whether the platform's number shows that the sender is not in the class list.
    pub(crate) is_outsider: bool,
    /// Whether any cell of the class list has the ID in the hand-in.
    pub(crate) is_id_listed: bool,
    /// The student's `Identity::key`.
    pub(crate) key: String,
    pub(crate) id: Option<String>,
    pub(crate) path: String,
    /// The same for those of the student's files that are in a known order.
    pub(crate) sequence: String,
    pub(crate) links: Vec<FoundLink>,
    /// Sentences about the student's files that are not graded.
    pub(crate) remarks: Vec<String>,
    pub(crate) held: Vec<Held>,
    /// The ID in the hand-in, if it is trusted.
    pub(crate) entered_id: Option<String>,
    /// The ID in the hand-in, if it is that of the student or of a member of their group.
    pub(crate) author: Option<String>,
    /// All IDs that the platform has for the student and the members of their group.
    pub(crate) known_ids: Vec<String>,
}

/// The IDs and names of senders, in any spelling.
pub(crate) struct SenderSet(SortedSet<String>);

impl SenderSet {
    pub(crate) fn new(senders: &[Sender]) -> SenderSet {
        let keys = |it: &Sender| Name::new(&it.name).keys().chain(id_key(it)).collect::<Vec<_>>();
        SenderSet(senders.iter().flat_map(keys).filter(|it| !it.is_empty()).collect())
    }

    pub(crate) fn contains(&self, sender: &Sender) -> bool {
        id_key(sender)
            .into_iter()
            .chain([Name::new(&sender.name).key()])
            .any(|it| self.0.contains(&it))
    }
}

fn id_key(sender: &Sender) -> Option<String> {
    Some(comparable_id(&normalize_id(sender.id.as_ref()?).ok()?).to_string())
}

impl Uploaded {
    /// Returns this file as that of `sender`, whose group has the `known_ids`.
    pub(crate) fn of_member(&self, sender: &Sender, known_ids: &[String]) -> Uploaded {
        Uploaded {
            key: id_key(sender).unwrap_or_else(|| sender.key.clone()),
            id: sender.id.clone(),
            sender: sender.clone(),
            known_ids: known_ids.iter().filter_map(|id| normalize_id(id).ok()).collect(),
            ..self.clone()
        }
    }

    pub(crate) fn own_id(&self) -> Option<String> {
        normalize_id(self.author.as_ref().or(self.id.as_ref()).unwrap_or(&self.sender.name)).ok()
    }

    pub(crate) fn claim(&self) -> Option<String> {
        self.links.iter().find_map(|link| link.claim.clone())
    }

    pub(crate) fn identity(&self) -> Identity {
        let id = self.entered_id.clone().or_else(|| self.own_id());
        Identity { key: self.key.clone(), id, is_claimed: false }
    }
}

impl List {
    /// Appends `files`. `id_column` is the list's own column of IDs.
    pub(crate) fn add_files(&mut self, mut files: Vec<Uploaded>, id_column: Option<usize>) {
        if files.is_empty() {
            return;
        }
        for file in files.iter_mut().filter(|it| it.author.is_none() && !it.known_ids.is_empty()) {
            let is_known = |id: &String| file.known_ids.iter().any(|it| is_same_id(it, id));
            file.author = file.claim().filter(is_known);
        }
        let known = files.iter().flat_map(|file| &file.known_ids);
        let known: SortedSet<String> = known.map(|id| comparable_id(id).to_string()).collect();
        let cells = self.hand_ins.iter().flat_map(|row| &row.cells);
        let listed: SortedSet<String> = (cells.filter_map(|cell| normalize_id(cell).ok()))
            .map(|id| comparable_id(&id).to_string())
            .collect();
        for file in &mut files {
            let claimed = file.claim();
            file.is_id_listed = claimed.is_some_and(|id| listed.contains(comparable_id(&id)));
        }
        let agreements = files.iter().filter_map(|file| {
            let claim = file.claim()?;
            Some(file.is_id_listed || file.own_id().is_some_and(|id| is_same_id(&id, &claim)))
        });
        let balance: isize = agreements.map(|agrees| if agrees { 1 } else { -1 }).sum();
        for file in files.iter_mut().filter(|_| balance < 0) {
            // The platform says whose a known ID is.
            file.entered_id = file.claim().filter(|id| !known.contains(comparable_id(id)));
        }
        let name_column = self.columns.iter().position(Column::is_name);
        let has_entered_ids = files.iter().any(|file| file.entered_id.is_some());
        let entered_column = has_entered_ids.then(|| self.add_column("entered_id"));
        let file_column = Some(self.add_column("file"));
        for file in files {
            let mut cells = vec![String::new(); self.columns.len()];
            for (column, text) in [
                (name_column, (!file.is_listed).then_some(&file.sender.name)),
                (id_column, file.id.as_ref().filter(|_| !file.is_listed)),
                (entered_column, file.entered_id.as_ref()),
                (file_column, Some(&file.path)),
            ] {
                if let Some((column, text)) = column.zip(text) {
                    cells[column].clone_from(text);
                }
            }
            self.push_file(file);
            if let Some(hand_in) = self.hand_ins.last_mut() {
                hand_in.cells = cells;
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
