//! Cuts a log with too many events down to its earliest ones, so that all lanes end at the same
//! time. Every host keeps its lane, and the user gets a note.
//!
//! Without times, vector clocks give the order. Without those too, each file keeps the same share.

use super::EVENTS_MAX;
use super::draft::Draft;
use super::edge::Edge;
use super::entry::{Entry, excerpt};
use super::hosts::Hosts;
use super::notes::{Files, Notes, count_of};
use super::time_slices::{checkpoint, yield_now};
use super::times::missing::{fill_gaps, read_times};
use super::times::skew::is_newest_first;
use lesson::with_thousands_separators;
use sim::sorted::sort_by;

/// The events that are not shown.
#[derive(Default)]
pub(super) struct LeftOut {
    /// Their sorted message IDs, which include the empty one if any lacks an ID.
    ids: Vec<String>,
    /// Whether some were not even read.
    has_unread: bool,
}

impl LeftOut {
    /// Whether the other end of the message at `entry` may be among them.
    pub(super) fn may_pair_with(&self, entry: &Entry) -> bool {
        let is_paired_by_content = entry.message_id.is_empty() && !self.ids.is_empty();
        self.has_unread || is_paired_by_content || self.ids.binary_search(&entry.message_id).is_ok()
    }
}

/// Cuts `draft` to the event limit. The error is a message for the user.
pub(super) async fn truncate(draft: &mut Draft, files: &Files) -> Result<LeftOut, String> {
    let mut left_out = LeftOut { has_unread: draft.omitted > 0, ..LeftOut::default() };
    let count = draft.omitted + draft.entries.len().saturating_sub(EVENTS_MAX);
    let mut remarks = String::new();
    if draft.entries.len() > EVENTS_MAX {
        let mut times = read_times(&draft.entries, &mut Notes::default()).await;
        if let Some(times) = times.as_mut().filter(|it| is_newest_first(it)) {
            draft.reverse();
            times.reverse();
        }
        yield_now().await;
        let hosts = Hosts::of(&draft.entries)?;
        yield_now().await;
        let selection =
            Selection::new(&ranks(&draft.entries, &hosts, times.as_deref(), files), &hosts);
        if times.is_some_and(|it| it[selection.last].is_some()) {
            let end = excerpt(&draft.entries[selection.last].timestamp);
            remarks += &format!(" All lanes are cut at the time “{end}”.");
        }
        if selection.late_hosts > 0 {
            let hosts = count_of(selection.late_hosts, "host");
            remarks += &format!(" A host that starts later shows only its first event ({hosts}).");
        }
        left_out.ids = remove(draft, &selection.is_kept).await;
    }
    if count > 0 {
        let limit = with_thousands_separators(EVENTS_MAX);
        let count = count_of(count, "event");
        draft.notes.add_general(format!(
            "The log is too long, so only the first {limit} events are shown. Left out: \
             {count}.{remarks}"
        ));
    }
    Ok(left_out)
}

/// An entry's place in the order in which entries are kept. No two are equal.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    /// The time, or else the sum of the vector clock, which is greater than that of any cause.
    moment: i64,
    /// The position in the entry's section, as a fraction of 2³².
    progress: u64,
    index: usize,
}

fn ranks(
    entries: &[Entry],
    hosts: &Hosts,
    times: Option<&[Option<i64>]>,
    files: &Files,
) -> Vec<Rank> {
    let mut lanes = vec![Vec::new(); hosts.count];
    for (at, host) in (0..).zip(&hosts.of_entry) {
        lanes[*host as usize].push(at);
    }
    let clock_sums: Vec<Option<i64>> = entries.iter().map(clock_sum).collect();
    let moments = fill_gaps(times.unwrap_or(&clock_sums), &lanes);
    let mut ranks = Vec::with_capacity(entries.len());
    for section in sections(entries, hosts, files).chunk_by(|a, b| a == b) {
        for position in 1..=section.len() as u64 {
            let index = ranks.len();
            let progress = (position << 32) / section.len() as u64;
            ranks.push(Rank { moment: moments[index], progress, index });
        }
    }
    ranks
}

fn clock_sum(entry: &Entry) -> Option<i64> {
    let counts = entry.clock.as_ref()?.iter().map(|(_, count)| *count);
    i64::try_from(counts.fold(0, u64::saturating_add)).ok()
}

/// Returns the section of each entry. Sections are stretches of the log that cover the same time:
/// the hosts if the log lists them one after the other, and otherwise the files.
fn sections(entries: &[Entry], hosts: &Hosts, files: &Files) -> Vec<usize> {
    if hosts.of_entry.chunk_by(|a, b| a == b).count() == hosts.count {
        hosts.of_entry.iter().map(|host| *host as usize).collect()
    } else {
        entries.iter().map(|entry| files.index(entry.line)).collect()
    }
}

/// The `EVENTS_MAX` entries to keep: each host's first, and the earliest of the others.
struct Selection {
    is_kept: Vec<bool>,
    /// The index of the last entry before the cut.
    last: usize,
    /// Number of hosts whose first entry comes after the cut.
    late_hosts: usize,
}

impl Selection {
    fn new(ranks: &[Rank], hosts: &Hosts) -> Selection {
        let mut firsts: Vec<Option<Rank>> = vec![None; hosts.count];
        for (rank, host) in ranks.iter().zip(&hosts.of_entry) {
            let first = firsts[*host as usize].get_or_insert(*rank);
            *first = (*rank).min(*first);
        }
        let is_first = |rank: &Rank| firsts[hosts.of_entry[rank.index] as usize] == Some(*rank);
        let mut others: Vec<Rank> = ranks.iter().copied().filter(|it| !is_first(it)).collect();
        let last = *others.select_nth_unstable(EVENTS_MAX - hosts.count - 1).1;
        Selection {
            is_kept: ranks.iter().map(|rank| *rank <= last || is_first(rank)).collect(),
            last: last.index,
            late_hosts: firsts.iter().filter(|first| **first > Some(last)).count(),
        }
    }
}

/// Removes the entries that are not kept, with their edges, and returns their sorted message IDs.
async fn remove(draft: &mut Draft, is_kept: &[bool]) -> Vec<String> {
    let mut new_indexes = Vec::with_capacity(is_kept.len());
    let mut ids = Vec::new();
    for (at, entry) in std::mem::take(&mut draft.entries).into_iter().enumerate() {
        checkpoint(at).await;
        new_indexes.push(is_kept[at].then_some(draft.entries.len() as u32));
        if is_kept[at] {
            draft.entries.push(entry);
        } else {
            ids.push(entry.message_id);
        }
    }
    let renumbered = |edge: &Edge| {
        let (from, to) = new_indexes[edge.from as usize].zip(new_indexes[edge.to as usize])?;
        Some(Edge { from, to, ..*edge })
    };
    draft.edges = draft.edges.iter().filter_map(renumbered).collect();
    yield_now().await;
    sort_by(&mut ids, Ord::cmp);
    ids
}
