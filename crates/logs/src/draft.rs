//! `Draft`, the parsed but unordered events of one execution (one run of the logged system).
//! Several files become one execution unless they look like separate runs. The user gets a note
//! when files are merged or split.
//!
//! `merge_files.rs` collects the drafts of the files, and `truncate.rs` cuts a long one.

use super::EVENTS_MAX;
use super::edge::{self, Edge};
use super::notes::Notes;
use super::packed_entries::{HOST, PackedEntries, TIME, clock};
use super::time_slices::checkpoint;
use sim::sorted::sort_by;

/// An execution as a format's parser produces it, with its entries not yet ordered.
#[derive(Debug, Default)]
pub(super) struct Draft {
    pub(super) name: String,
    pub(super) entries: PackedEntries,
    /// The arrows that the log states explicitly, such as the calls between the spans of a trace.
    pub(super) edges: Vec<Edge>,
    /// Whether `edges` is complete, so that sends and receipts must not be paired by their content.
    pub(super) has_all_edges: bool,
    /// Number of records that were skipped because of a size limit.
    pub(super) omitted: usize,
    pub(super) notes: Notes,
}

impl Draft {
    /// Appends another part of the same execution.
    pub(super) async fn append(&mut self, other: Draft) {
        let shift = self.entries.len() as u32;
        let shifted = |it: Edge| Edge { from: it.from + shift, to: it.to + shift, ..it };
        self.edges.extend(other.edges.into_iter().map(shifted));
        for (at, entry) in other.entries.iter().enumerate() {
            checkpoint(at).await;
            self.entries.push(entry);
        }
        self.has_all_edges &= other.has_all_edges;
        self.omitted += other.omitted;
        self.notes.append(other.notes, 0);
    }

    /// Splits a merged draft into one draft per file if the files seem to be different runs of the
    /// same hosts. Otherwise returns the draft whole.
    ///
    /// Two files count as different runs if either is true:
    /// - Both contain the same event of a host, judging by the host's own vector clock entry.
    /// - They share a host, and there are no times or clocks to order its events.
    pub(super) async fn split_conflicting(mut self, notes: &mut Notes) -> Vec<Draft> {
        let files = notes.files.clone();
        if files.starts.len() < 2 {
            return vec![self];
        }
        let (mut keys, mut is_timed, mut has_clocks) = (Vec::new(), false, false);
        for (at, row) in self.entries.rows.iter().enumerate() {
            checkpoint(at).await;
            let (host, clock, has_time) = (row.cell(HOST), clock(row), !row.cell(TIME).is_empty());
            (is_timed, has_clocks) = (is_timed || has_time, has_clocks || clock.is_some());
            if clock.is_some() || !has_time {
                let own = clock.and_then(|mut it| it.find(|it| it.0 == host)).map(|it| it.1);
                keys.push((host, own, files.index(row.line)));
            }
            // Without clocks, the keys repeat.
            if !has_clocks && at.is_multiple_of(EVENTS_MAX) {
                sort_by(&mut keys, Ord::cmp);
                keys.dedup();
            }
        }
        sort_by(&mut keys, Ord::cmp);
        let conflicts = keys.windows(2).any(|two| {
            let [(host, own, file), (other_host, other_own, other_file)] = [two[0], two[1]];
            (host, own) == (other_host, other_own)
                && file != other_file
                && (own.is_some() || !is_timed)
        });
        let count = files.starts.len();
        if !conflicts {
            let is_ordered = is_timed || has_clocks;
            let caveat =
                " They have no times or clocks, so only arrows show the order between them.";
            let caveat = if is_ordered { "" } else { caveat };
            notes.add_general(format!("{count} files are merged into one execution.{caveat}"));
            self.name = String::new();
            return vec![self];
        }
        notes.add_general(format!(
            "The {count} files seem to be different runs, so each is a separate execution."
        ));
        notes.append(self.notes, 0);
        let named = |(_, name): &(u32, String)| Draft { name: name.clone(), ..Draft::default() };
        let mut drafts: Vec<Draft> = files.starts.iter().map(named).collect();
        let mut new_indexes = Vec::with_capacity(self.entries.len());
        for (at, entry) in self.entries.iter().enumerate() {
            checkpoint(at).await;
            let file = files.index(entry.line);
            new_indexes.push((file, drafts[file].entries.len() as u32));
            drafts[file].entries.push(entry);
        }
        for edge in self.edges {
            let ((file, from), (other, to)) =
                (new_indexes[edge.from as usize], new_indexes[edge.to as usize]);
            drafts[file].edges.extend((file == other).then_some(Edge { from, to, ..edge }));
        }
        drafts.retain(|draft| !draft.entries.is_empty());
        drafts.last_mut().into_iter().for_each(|last| last.omitted = self.omitted);
        drafts
    }

    /// Reverses the entries of a log that starts with its newest event.
    pub(super) fn reverse(&mut self) {
        self.entries.rows.reverse_from(0);
        edge::reverse(&mut self.edges, self.entries.len());
    }
}
