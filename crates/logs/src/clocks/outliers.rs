//! Repairs a count that is too high in one of a log's vector clocks, for example because of a typo.
//! The count is lowered, and the error is reported as a contradiction.

use super::arrows::WORK_MAX;
use super::{EdgeFinder, count_of};
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::time_slices::checkpoint;
use lesson::pluralize;

impl EdgeFinder<'_> {
    /// Repairs counts in the clocks of `host` that are too high. A count is suspect if the host's
    /// next clock has a lower count for the same sender. If `is_outlier` confirms the error, the
    /// lower count replaces the suspect one.
    ///
    /// Arrows are drawn only where a count reaches a new maximum, so without this repair one wrong
    /// digit would hide the later messages from that sender.
    pub(super) async fn lower_outliers(&mut self, host: usize, notes: &mut Notes) {
        let mut lane = self.lanes[host].clone();
        lane.retain(|at| self.entries[*at as usize].own_count().is_some());
        for (step, pair) in lane.windows(2).rev().enumerate() {
            checkpoint(step).await;
            let [at, next] = [pair[0], pair[1]];
            for index in 0..self.clocks[at as usize].len() {
                let (other, count) = self.clocks[at as usize][index];
                let lower = count_of(&self.clocks[next as usize], other);
                if lower < count && self.is_outlier(at, (other, count), lower) {
                    notes.add_contradiction(self.line(at), || {
                        format!(
                            "{} cannot know {} of {} yet, and in {} it knows {lower}. The \
                             diagram takes {lower} here, too.",
                            excerpt(self.name(host)),
                            pluralize(count, "event"),
                            excerpt(self.name(other as usize)),
                            self.location(next),
                        )
                    });
                    self.clocks[at as usize][index].1 = lower;
                }
            }
            self.clocks[at as usize].retain(|(_, count)| *count > 0);
        }
    }

    /// Whether a count in the clock of entry `at` is too high. That clock has `count` for host
    /// `other`, but the next clock in the same lane has only `lower`.
    fn is_outlier(&mut self, at: u32, (other, count): (u32, u64), lower: u64) -> bool {
        // A count of 0 is no evidence, because the next clock may simply omit that host.
        let is_contradicted = lower > 0;
        let Ok(index) = self.counts[other as usize].binary_search(&count) else {
            return is_contradicted;
        };
        let theirs = &self.clocks[self.lanes[other as usize][index] as usize];
        let (host, ours) = (self.hosts.of_entry[at as usize], &self.clocks[at as usize]);
        // The claim is impossible if the claimed event has itself already seen entry `at`.
        let comes_later = count_of(theirs, host) >= count_of(ours, host).max(1);
        if comes_later || !is_contradicted || self.work > WORK_MAX {
            return comes_later;
        }
        self.work += theirs.len();
        // An entry that has seen an event has also seen everything that the event had seen.
        theirs.iter().any(|(third, count)| *count > count_of(ours, *third))
    }
}
