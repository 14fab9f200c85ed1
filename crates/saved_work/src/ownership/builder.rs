//! Saves the worksheet builder's draft, and the ways back from a change: the previous draft, and
//! the items that were removed.
//!
//! An empty draft or an unedited ready worksheet is no work, so it never takes the previous draft's
//! place.

use super::{Area, Saved, StorageKey, Tab, Work};
use course::worksheet::limits::ITEMS_MAX;
use course::worksheet::{Item, Kind, Worksheet};

/// In the tab: the removals, each as its index and a worksheet's file with its items.
const REMOVALS: &str = "patternscope-worksheet-removals";

/// The removal of an item, or of one of its options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Removal {
    pub at: usize,
    /// The item as it was before.
    pub item: Item,
    /// The item without the option, if only that was removed.
    pub rest: Option<Item>,
}

impl Removal {
    /// Makes `removals` follow an edit of an item, so that its options return into the edited one.
    pub fn follow_edit(removals: &mut [Removal], old: &Item, new: &Item) {
        let (mut old, mut new) = (old.clone(), new.clone());
        for removal in removals.iter_mut().rev() {
            if removal.rest.as_ref().is_some_and(|rest| is_same_item(rest, &old))
                && let Some(whole) = removal.with_option(&new)
            {
                removal.rest = Some(std::mem::replace(&mut new, whole.clone()));
                old = std::mem::replace(&mut removal.item, whole);
            }
        }
    }

    /// Returns `edited` with the removed option, which is right again unless another one is now.
    fn with_option(&self, edited: &Item) -> Option<Item> {
        let mut whole = edited.clone();
        let (
            Kind::Choice { options: before, key: key_before },
            Kind::Choice { options: after, key: key_after },
            Kind::Choice { options, key },
        ) = (&self.item.kind, &self.rest.as_ref()?.kind, &mut whole.kind)
        else {
            return None;
        };
        let removed = (0..before.len()).find(|at| after.get(*at) != before.get(*at))?;
        let at = removed.min(options.len());
        options.insert(at, before[removed].clone());
        let was_right = key_before.is_some() && key_after.is_none();
        *key = key.map(|key| key + usize::from(key >= at)).or(was_right.then_some(at));
        Some(whole)
    }

    /// Puts the item or its option back, and returns its index, or `None` if `sheet` is full.
    pub fn restore(&self, sheet: &mut Worksheet) -> Option<usize> {
        let is_rest = |item: &Item| self.rest.as_ref().is_some_and(|it| is_same_item(it, item));
        // Another tab may have edited the question.
        let is_namesake = |item: &Item| item.title == self.item.title;
        let items = &mut sheet.items;
        let found = items.iter().position(is_rest).or_else(|| items.iter().position(is_namesake));
        if let Some(at) = found
            && let Some(whole) = self.with_option(&items[at])
        {
            items[at] = whole;
            return Some(at);
        }
        let at = self.at.min(sheet.items.len());
        (sheet.items.len() < ITEMS_MAX).then(|| {
            sheet.items.insert(at, self.item.clone());
            at
        })
    }
}

fn file_with<'i>(items: impl IntoIterator<Item = &'i Item>) -> String {
    Worksheet { items: items.into_iter().cloned().collect(), ..Worksheet::default() }.to_file()
}

/// Compares items as they are stored, which ignores the spaces around a text.
fn is_same_item(one: &Item, other: &Item) -> bool {
    file_with([one]) == file_with([other])
}

/// Returns the text that is stored for `sheet`. An empty worksheet needs none.
fn draft_file(sheet: &Worksheet) -> String {
    if *sheet == Worksheet::default() { String::new() } else { sheet.to_file() }
}

fn is_work(file: &str, ready: &[Worksheet]) -> bool {
    !file.is_empty() && ready.iter().all(|it| it.to_file() != file)
}

impl Tab {
    /// Returns the builder's worksheet.
    pub fn builder_draft(&self) -> Worksheet {
        let file = self.get(StorageKey::BuilderDraft);
        file.and_then(|file| Worksheet::from_draft(&file).ok()).unwrap_or_default()
    }

    /// Returns the stored draft if it is damaged or from a newer version.
    pub fn unreadable_builder_draft(&self) -> Option<String> {
        self.stored(StorageKey::BuilderDraft).filter(|file| Worksheet::from_draft(file).is_err())
    }

    /// Saves `sheet` as the draft, and the file `backup`, if any, as the previous draft. Both stay
    /// in this tab if either is refused, or if the stored draft is unreadable.
    pub fn save_builder_draft(&self, sheet: &Worksheet, backup: Option<String>) {
        let backup =
            backup.or_else(|| self.get(StorageKey::BuilderDraftBackup)).unwrap_or_default();
        let mut values = [
            (StorageKey::BuilderDraftBackup, backup),
            (StorageKey::BuilderDraft, draft_file(sheet)),
        ];
        // Restoring the backup over an empty draft clears it, which has to come last.
        if values[0].1.is_empty() {
            values.reverse();
        }
        let is_unreadable = self.unreadable_builder_draft().is_some();
        if is_unreadable {
            values.iter().for_each(|(slot, text)| self.keep_unsaved(*slot, text));
        } else {
            self.set_all(&values);
        }
        let results = values.map(|(slot, _)| self.saved(slot));
        let worst_first = [Saved::InMemory, Saved::InTab, Saved::Stored];
        let saved = worst_first.into_iter().find(|it| results.contains(it));
        let saved = saved.unwrap_or(Saved::Nothing);
        if is_unreadable {
            self.report_in_tab(&Work::Builder, saved);
        } else {
            self.report(&Work::Builder, saved);
        }
    }

    /// Stores `sheet` in the place of a draft that is unreadable.
    pub fn overwrite_builder_draft(&self, sheet: &Worksheet) {
        self.remove_stored(StorageKey::BuilderDraft);
        self.save_builder_draft(sheet, None);
    }

    /// Returns the previous draft's file, if replacing the draft with `opened` would destroy it.
    pub fn endangered_draft(&self, opened: &Worksheet, ready: &[Worksheet]) -> Option<String> {
        let displacing = self.displaced_draft(opened, ready)?;
        let backup = self.get(StorageKey::BuilderDraftBackup)?;
        let file = Worksheet::from_draft(&backup).map_or(backup, |it| draft_file(&it));
        (is_work(&file, ready) && file != displacing && file != draft_file(opened)).then_some(file)
    }

    /// Returns the draft's file, if it becomes the previous draft when `opened` replaces it.
    fn displaced_draft(&self, opened: &Worksheet, ready: &[Worksheet]) -> Option<String> {
        let file = draft_file(&self.builder_draft());
        (is_work(&file, ready) && file != draft_file(opened)).then_some(file)
    }

    /// Replaces the draft with `opened`. Ask first about [`Tab::endangered_draft`].
    pub fn replace_builder_draft(&self, opened: &Worksheet, ready: &[Worksheet]) {
        self.save_builder_draft(opened, self.displaced_draft(opened, ready));
        self.set(StorageKey::HandedOutFingerprint, "");
    }

    pub fn previous_builder_draft(&self) -> Option<Worksheet> {
        Worksheet::from_draft(&self.get(StorageKey::BuilderDraftBackup)?).ok()
    }

    /// Swaps the draft with the previous one.
    pub fn restore_builder_draft(&self, ready: &[Worksheet]) {
        let Some(previous) = self.previous_builder_draft() else { return };
        let backup = self.displaced_draft(&previous, ready).unwrap_or_default();
        self.save_builder_draft(&previous, Some(backup));
        self.set(StorageKey::HandedOutFingerprint, "");
    }

    /// Deletes the draft, and every way back to it.
    pub fn delete_builder_draft(&self) {
        self.set(StorageKey::BuilderDraft, "");
        self.set(StorageKey::BuilderDraftBackup, "");
        self.set(StorageKey::HandedOutFingerprint, "");
        self.save_removals(&[]);
        self.report(&Work::Builder, Saved::Nothing);
    }

    /// Returns the removals in this tab that can be undone, the latest last.
    pub fn removals(&self) -> Vec<Removal> {
        let text = self.storage.get(Area::Tab, REMOVALS).unwrap_or_default();
        let stored: Vec<(usize, String)> = serde_json::from_str(&text).unwrap_or_default();
        let parse = |(at, file): (usize, String)| {
            let mut items = Worksheet::from_draft(&file).ok()?.items.into_iter();
            Some(Removal { at, item: items.next()?, rest: items.next() })
        };
        stored.into_iter().filter_map(parse).collect()
    }

    pub fn save_removals(&self, removals: &[Removal]) {
        let file = |it: &Removal| (it.at, file_with([&it.item].into_iter().chain(&it.rest)));
        let stored: Vec<_> = removals.iter().map(file).collect();
        let text = serde_json::to_string(&stored).ok().filter(|_| !stored.is_empty());
        self.storage.set(Area::Tab, REMOVALS, &text.unwrap_or_default());
    }
}
