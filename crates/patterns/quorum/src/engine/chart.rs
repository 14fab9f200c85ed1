//! The [`Value`] of a record: a plain allergy, or a chart of entries that the command `add` builds.
//!
//! Replicas and messages hold a value in serialized form. In a serialized chart, [`MARK`] precedes
//! each entry. No command accepts that character, so no text can forge an entry. A `Command::Write`
//! whose value is a chart is an add, unless one more [`MARK`] precedes it. Then it is a *whole*
//! chart, which a doctor sends from memory, and which is written without a read.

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

impl<'v> ChartEntry<'v> {
    fn parse(encoded: &'v str) -> Option<Self> {
        encoded.split_once(':').map(|(kind, text)| ChartEntry { kind, text })
    }
}

/// The content of one version of the record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Value<'v> {
    /// One allergy, or the initial value.
    Plain(&'v str),
    /// The entries of a chart, the latest one last.
    Chart(Vec<ChartEntry<'v>>),
}

impl<'v> Value<'v> {
    pub(crate) fn parse(encoded: &'v str) -> Self {
        match encoded.strip_prefix(MARK) {
            Some(list) => Value::Chart(list.split(MARK).filter_map(ChartEntry::parse).collect()),
            None => Value::Plain(encoded),
        }
    }

    /// Returns the serialized form, which digests hash and message sizes count.
    pub(crate) fn encode(&self) -> String {
        let encode = |entry: &ChartEntry| format!("{MARK}{}:{}", entry.kind, entry.text);
        match self {
            Value::Plain(allergy) => allergy.to_string(),
            Value::Chart(entries) => entries.iter().map(encode).collect(),
        }
    }
}

/// Whether a doctor may enter `text`.
pub(crate) fn is_text(text: &str) -> bool {
    !text.contains(MARK)
}

/// Whether the serialized `value` is a [`Value::Chart`].
pub(crate) fn is_chart(value: &str) -> bool {
    value.starts_with(MARK)
}

/// Whether the serialized `value` is a whole chart that a doctor has sent.
pub(crate) fn is_whole(value: &str) -> bool {
    value.strip_prefix(MARK).is_some_and(is_chart)
}

/// Whether a write of the serialized `value` reads the chart first.
pub fn is_add(value: &str) -> bool {
    is_chart(value) && !is_whole(value)
}

/// Whether an add has written one of the versions in `copy`.
pub(crate) fn has_chart(copy: &Copy) -> bool {
    copy.items().iter().any(|item| is_chart(&item.value))
}

/// Returns the entries in `value`, the latest one last.
pub(crate) fn entries(value: &str) -> impl DoubleEndedIterator<Item = ChartEntry<'_>> {
    let entries = match Value::parse(value) {
        Value::Plain(INITIAL_VALUE) => Vec::new(),
        Value::Plain(text) => vec![ChartEntry { kind: KINDS[0], text }],
        Value::Chart(entries) => entries,
    };
    entries.into_iter()
}

/// Returns the entry that an add of `value` brings, or `None` for a plain write. Parses only that
/// entry, because the judges call this for every request of a run.
pub(crate) fn added(value: &str) -> Option<ChartEntry<'_>> {
    ChartEntry::parse(value.strip_prefix(MARK)?.rsplit(MARK).next()?)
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
    with_entry(union(base), entry)
}

/// Returns the whole chart with the entries of `seen` and then `entry`, unless that is too large.
pub(crate) fn whole(seen: &str, entry: ChartEntry<'_>) -> Option<String> {
    Some(format!("{MARK}{}", with_entry(entries(seen).collect(), entry)?))
}

fn with_entry<'v>(mut all: Vec<ChartEntry<'v>>, entry: ChartEntry<'v>) -> Option<String> {
    all.retain(|it| *it != entry);
    all.push(entry);
    (all.len() <= ENTRIES_MAX).then(|| Value::Chart(all).encode())
}
