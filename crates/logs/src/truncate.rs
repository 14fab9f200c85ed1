//! Cuts a log with too many events down to its earliest ones, so that all lanes end at the same
//! time. Every host keeps its lane, and the user gets a note.
//!
//! Without times, vector clocks give the order. Without those too, each file keeps the same share.

use super::draft::Draft;
use super::edge::Edge;
use super::entry::{Entry, excerpt};
use super::hosts::check_count;
use super::notes::{Files, count_of};
use super::packed_entries::{HOST, MESSAGE_ID, TIME, clock};
use super::rows::{Row, Rows};
use super::time_slices::{checkpoint, yield_now};
use super::times::missing::{fill_gaps, read_many_times};
use super::times::skew::is_newest_first;
use super::{EVENTS_MAX, HOSTS_MAX};
use lesson::with_thousands_separators;
use sim::sorted::{SortedMap, SortedSet, sort_by};

/// The events that are not shown.
#[derive(Default)]
pub(super) struct LeftOut {
    /// Whether there are any.
    has_cut: bool,
    /// The message IDs that they share with events that are shown.
    ids: SortedSet<String>,
    /// Whether some were not even read.
    has_unread: bool,
}

impl LeftOut {
    /// Whether the other end of the message at `entry` may be among them.
    pub(super) fn may_pair_with(&self, entry: &Entry) -> bool {
        let is_paired_by_content = entry.message_id.is_empty() && self.has_cut;
        self.has_unread || is_paired_by_content || self.ids.contains(&entry.message_id)
    }
}

/// Cuts `draft` to the event limit. The error is a message for the user.
pub(super) async fn truncate(draft: &mut Draft, files: &Files) -> Result<LeftOut, String> {
    let mut left_out = LeftOut { has_unread: draft.omitted > 0, ..LeftOut::default() };
    let count = draft.omitted + draft.entries.len().saturating_sub(EVENTS_MAX);
    let mut remarks = String::new();
    if draft.entries.len() > EVENTS_MAX {
        let rows = &draft.entries.rows;
        let mut times = read_many_times(rows.len(), |at| rows.get(at).cell(TIME)).await;
        if let Some(times) = times.as_mut().filter(|it| is_newest_first(it)) {
            draft.reverse();
            times.reverse();
        }
        yield_now().await;
        let rows = &draft.entries.rows;
        let hosts = HostNumbers::of(rows).await?;
        let moments = moments(rows, &hosts, times.as_deref()).await;
        let selection = Selection::new(ranks(rows, &hosts, &moments, files), &hosts).await;
        if times.is_some_and(|it| it[selection.last].is_some()) {
            let end = excerpt(rows.get(selection.last).cell(TIME));
            remarks += &format!(" All lanes are cut at the time “{end}”.");
        }
        if selection.late_hosts > 0 {
            let hosts = count_of(selection.late_hosts, "host");
            remarks += &format!(" A host that starts later shows only its first event ({hosts}).");
        }
        left_out.has_cut = true;
        left_out.ids = remove(draft, &selection.kept).await;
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

/// The hosts of the entries, numbered in order of first appearance.
struct HostNumbers {
    of_entry: Vec<u32>,
    count: usize,
}

impl HostNumbers {
    async fn of(rows: &Rows) -> Result<HostNumbers, String> {
        let (mut numbers, mut of_entry) = (SortedMap::new(), Vec::with_capacity(rows.len()));
        for (at, row) in rows.iter().enumerate() {
            checkpoint(at).await;
            let next = numbers.len() as u32;
            of_entry.push(*numbers.entry(row.cell(HOST)).or_insert(next));
            if numbers.len() > HOSTS_MAX {
                let mut names: Vec<&str> = rows.iter().map(|row| row.cell(HOST)).collect();
                sort_by(&mut names, Ord::cmp);
                names.dedup();
                check_count(names.len())?;
            }
        }
        Ok(HostNumbers { of_entry, count: numbers.len() })
    }
}

/// Returns [`Rank::moment`] for each entry, or nothing if the log has neither times nor clocks.
async fn moments(rows: &Rows, hosts: &HostNumbers, times: Option<&[Option<i64>]>) -> Vec<i64> {
    let mut clock_sums = Vec::new();
    for (at, row) in rows.iter().enumerate().take_while(|_| times.is_none()) {
        checkpoint(at).await;
        if let Some(sum) = clock_sum(row) {
            clock_sums.resize(rows.len(), None);
            clock_sums[at] = Some(sum);
        }
    }
    let known = times.unwrap_or(&clock_sums);
    let mut lanes = vec![Vec::new(); hosts.count];
    for (at, host) in (0..).zip(&hosts.of_entry).take(known.len()) {
        lanes[*host as usize].push(at);
    }
    fill_gaps(known, &lanes)
}

fn clock_sum(row: Row<'_>) -> Option<i64> {
    i64::try_from(clock(row)?.map(|(_, count)| count).fold(0, u64::saturating_add)).ok()
}

/// Returns the rank of each entry. Sections are stretches of the log that cover the same time: the
/// hosts if the log lists them one after the other, and otherwise the files.
fn ranks(
    rows: &Rows,
    hosts: &HostNumbers,
    moments: &[i64],
    files: &Files,
) -> impl Iterator<Item = Rank> {
    let is_by_host = hosts.of_entry.chunk_by(|a, b| a == b).count() == hosts.count;
    let section_of = move |at: usize| {
        if is_by_host { hosts.of_entry[at] as usize } else { files.index(rows.get(at).line) }
    };
    let mut section = 0..0;
    (0..rows.len()).map(move |index| {
        if index == section.end {
            let own = section_of(index);
            let end = (index..rows.len()).find(|at| section_of(*at) != own);
            section = index..end.unwrap_or(rows.len());
        }
        let progress = (((index + 1 - section.start) as u64) << 32) / section.len() as u64;
        Rank { moment: moments.get(index).copied().unwrap_or(0), progress, index }
    })
}

/// The `EVENTS_MAX` entries to keep: each host's first, and the earliest of the others.
struct Selection {
    /// Their sorted indexes.
    kept: Vec<usize>,
    /// The index of the last entry before the cut.
    last: usize,
    /// Number of hosts whose first entry comes after the cut.
    late_hosts: usize,
}

impl Selection {
    async fn new(ranks: impl Iterator<Item = Rank>, hosts: &HostNumbers) -> Selection {
        let room = EVENTS_MAX - hosts.count;
        let keep_earliest = |others: &mut Vec<Rank>| {
            let last = *others.select_nth_unstable(room - 1).1;
            others.truncate(room);
            last
        };
        let (mut firsts, mut others) = (Vec::<Rank>::new(), Vec::new());
        for rank in ranks {
            checkpoint(rank.index).await;
            match firsts.get_mut(hosts.of_entry[rank.index] as usize) {
                Some(first) => others.push(std::mem::replace(first, rank.min(*first)).max(rank)),
                None => firsts.push(rank),
            }
            if others.len() == 2 * room {
                keep_earliest(&mut others);
            }
        }
        let last = keep_earliest(&mut others);
        let mut kept: Vec<usize> = firsts.iter().chain(&others).map(|rank| rank.index).collect();
        sort_by(&mut kept, Ord::cmp);
        let late_hosts = firsts.iter().filter(|first| **first > last).count();
        Selection { kept, last: last.index, late_hosts }
    }
}

/// Removes the entries that are not `kept`, with their edges. Returns those of their message IDs
/// that a kept entry has too.
async fn remove(draft: &mut Draft, kept: &[usize]) -> SortedSet<String> {
    let all = std::mem::take(&mut draft.entries.rows);
    let mut ids = Vec::with_capacity(kept.len());
    for at in kept {
        checkpoint(ids.len()).await;
        let row = all.get(*at);
        draft.entries.rows.push(row.line, row.cells());
        ids.push(row.cell(MESSAGE_ID));
    }
    sort_by(&mut ids, Ord::cmp);
    ids.dedup();
    let mut is_shared = vec![false; ids.len()];
    for (at, row) in all.iter().enumerate() {
        checkpoint(at).await;
        if let Ok(id) = ids.binary_search(&row.cell(MESSAGE_ID)) {
            is_shared[id] = is_shared[id] || kept.binary_search(&at).is_err();
        }
    }
    let new_index = |old: u32| kept.binary_search(&(old as usize)).ok().map(|at| at as u32);
    let renumbered =
        |edge: &Edge| Some(Edge { from: new_index(edge.from)?, to: new_index(edge.to)?, ..*edge });
    draft.edges = draft.edges.iter().filter_map(renumbered).collect();
    ids.into_iter().zip(is_shared).filter(|it| it.1).map(|(id, _)| id.to_string()).collect()
}
