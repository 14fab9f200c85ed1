//! A chart of entries, as the command `add` builds it, and its encoding in a record's value.
//!
//! The released types hold a value as a string. A chart is such a string in which [`MARK`] precedes
//! each entry, the latest one last. No command accepts that character, so no text can forge an
//! entry. Any other value is a plain allergy. A `Command::Write` whose value is a chart is an add.

use super::record::{Copy, INITIAL_VALUE};

const MARK: char = '\u{1f}';
/// The kinds of entry. A plain value counts as the first.
pub(crate) const KINDS: [&str; 4] = ["allergy", "history", "lab", "prescription"];
/// An add is rejected if its chart would have more entries than this.
pub(crate) const ENTRIES_MAX: usize = 32;

/// One entry of a chart. Entries with the same kind and text are the same entry.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct ChartEntry<'v> {
    pub(crate) kind: &'v str,
    pub(crate) text: &'v str,
}

/// Whether a doctor may enter `text`.
pub(crate) fn is_text(text: &str) -> bool {
    !text.contains(MARK)
}

pub(crate) fn is_chart(value: &str) -> bool {
    value.starts_with(MARK)
}

/// Whether an add has written one of the versions in `copy`.
pub(crate) fn has_chart(copy: &Copy) -> bool {
    copy.items().iter().any(|item| is_chart(&item.value))
}

pub(crate) fn encode(entries: &[ChartEntry<'_>]) -> String {
    entries.iter().flat_map(|it| [format!("{MARK}{}:", it.kind), it.text.to_string()]).collect()
}

/// Returns the entries in `value`, the latest one last.
pub(crate) fn entries(value: &str) -> impl DoubleEndedIterator<Item = ChartEntry<'_>> {
    let plain = (!is_chart(value) && value != INITIAL_VALUE).then_some((KINDS[0], value));
    let listed = value.strip_prefix(MARK).unwrap_or_default().split(MARK);
    let pairs = listed.filter_map(|entry| entry.split_once(':')).chain(plain);
    pairs.map(|(kind, text)| ChartEntry { kind, text })
}

/// Returns the entry that an add of `value` brings, or `None` for a plain write.
pub(crate) fn added(value: &str) -> Option<ChartEntry<'_>> {
    entries(value).next_back().filter(|_| is_chart(value))
}

pub(crate) fn contains(value: &str, entry: ChartEntry<'_>) -> bool {
    entries(value).any(|it| it == entry)
}

/// Returns the entries of all siblings in `copy`, each once.
pub(crate) fn union(copy: &Copy) -> Vec<ChartEntry<'_>> {
    let mut all = Vec::new();
    for entry in copy.items().iter().flat_map(|item| entries(&item.value)) {
        if !all.contains(&entry) {
            all.push(entry);
        }
    }
    all
}

/// Returns the chart with the entries of `base` and then `entry`, unless that is too large.
pub(crate) fn extended(base: &Copy, entry: ChartEntry<'_>) -> Option<String> {
    let mut all = union(base);
    all.retain(|it| *it != entry);
    all.push(entry);
    (all.len() <= ENTRIES_MAX).then(|| encode(&all))
}
