//! Adds files to a marking. A fresh file takes the place of the earlier versions with its path.

use super::MarkingInputs;
use crate::read::{are_of_different_students, is_binary};
use sim::sorted::{SortedMap, sort_by_key};
use std::rc::Rc;

/// A file of hand-ins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attachment {
    /// The file's name, after its folders if a folder was chosen.
    pub path: String,
    /// The text, or a clause that says why there is none.
    pub text: Result<Rc<str>, String>,
}

/// The effect of [`MarkingInputs::attach`] on an earlier file with the same path. Of several
/// effects, the greatest is reported.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Earlier {
    /// There was none, or it had the same content or none that could be read.
    Absent,
    /// It stays, because the new file is empty or unreadable, or is another student's.
    Kept,
    Replaced,
}

impl Attachment {
    fn readable_text(&self) -> Option<&str> {
        self.text.as_deref().ok().filter(|it| !it.trim().is_empty() && !is_binary(it))
    }
}

impl MarkingInputs {
    /// Adds `files` one after the other, and returns the effect of each.
    pub fn attach(&mut self, files: Vec<Attachment>) -> Vec<Earlier> {
        let first_new = self.files.len();
        let mut effects = vec![Earlier::Absent; files.len()];
        let mut all = std::mem::take(&mut self.files);
        all.extend(files);
        // A file that is replaced loses its place.
        let mut places = places_by_folder(&all, first_new);
        let mut by_path: Vec<usize> = (0..all.len()).collect();
        sort_by_key(&mut by_path, |at| &all[*at].path);
        for versions in by_path.chunk_by(|one, other| all[*one].path == all[*other].path) {
            for &new in versions.iter().filter(|at| **at >= first_new) {
                for &old in versions.iter().take_while(|at| **at < new) {
                    if places[old].is_none() {
                        continue;
                    }
                    let effect = effect_on(&all[old], &all[new]);
                    effects[new - first_new] = effects[new - first_new].max(effect);
                    if effect != Earlier::Kept {
                        places[new] = places[new].min(places[old].take());
                    }
                }
            }
        }
        let placed = places.into_iter().zip(all).filter_map(|(place, file)| Some((place?, file)));
        let mut placed: Vec<(Place, Attachment)> = placed.collect();
        sort_by_key(&mut placed, |(place, _)| *place);
        self.files = placed.into_iter().map(|(_, file)| file).collect();
        effects
    }

    /// Adds `files` again, except where a newer file has taken the path since.
    pub fn restore(&mut self, mut files: Vec<Attachment>) {
        let mut taken: Vec<&str> = self.files.iter().map(|it| it.path.as_str()).collect();
        sort_by_key(&mut taken, |path| *path);
        files.retain(|file| taken.binary_search(&file.path.as_str()).is_err());
        self.attach(files);
    }
}

/// The key by which the files are ordered.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    /// The index of the file that this one follows, or its own.
    after: usize,
    index: usize,
}

/// Returns the place of each file if none is replaced. Those from the index `first_new` on join
/// the earlier files of their folder.
fn places_by_folder(files: &[Attachment], first_new: usize) -> Vec<Option<Place>> {
    let mut folder_ends: SortedMap<&str, usize> = SortedMap::new();
    let mut places = Vec::new();
    for (index, file) in files.iter().enumerate() {
        let mut after = index;
        if let Some((folder, _)) = file.path.split_once('/') {
            if index < first_new {
                folder_ends.insert(folder, index);
            }
            after = *folder_ends.entry(folder).or_insert(index);
        }
        places.push(Some(Place { after, index }));
    }
    places
}

/// Returns what becomes of `old` when `new` is attached, which has the same path.
fn effect_on(old: &Attachment, new: &Attachment) -> Earlier {
    match (old.readable_text(), new.readable_text()) {
        (None, _) => Earlier::Absent,
        (Some(one), Some(other)) if one == other => Earlier::Absent,
        (Some(one), Some(other)) if !are_of_different_students(&new.path, [one, other]) => {
            Earlier::Replaced
        }
        (Some(_), _) => Earlier::Kept,
    }
}
