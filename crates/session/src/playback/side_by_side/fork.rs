//! Finds the events that two runs share before they first differ. An event that one run has and
//! its picture does not show is no difference.

use super::Stretch;
use crate::playback::kinds::is_routine;
use crate::playback::sentences::{described, first_sentence};
use crate::playback::viewed::Viewed;
use crate::run::trace::Record;

/// The most unseen events that are passed over. Finding out that one is unseen takes three scenes.
const UNSEEN_MAX: usize = 60;

/// The shared events, each as its numbers in both runs. The first pair is where they start.
pub(super) struct Shared(Vec<[u32; 2]>);

impl Shared {
    pub fn of(pair: [&Stretch; 2]) -> Shared {
        let mut reached = pair.map(|stretch| stretch.start);
        let mut events = vec![reached];
        let mut unseen = 0;
        while reached[0] < pair[0].stop && reached[1] < pair[1].stop && unseen < UNSEEN_MAX {
            let next = reached.map(|event| event + 1);
            if are_same(pair, next) {
                reached = next;
                events.push(next);
                continue;
            }
            let is_unseen = |side: &usize| {
                let Stretch { run, stop, .. } = pair[*side];
                next[*side] < *stop && !run.change(next[*side]).is_step()
            };
            let Some(side) = (0..2).find(is_unseen) else { break };
            reached[side] += 1;
            unseen += 1;
        }
        Shared(events)
    }

    /// Returns the last shared event of the first run.
    pub fn end(&self) -> u32 {
        self.0[self.0.len() - 1][0]
    }

    /// Returns the event that the second run has reached when the first is at `event`.
    pub fn counterpart(&self, event: u32) -> u32 {
        let index = self.0.partition_point(|pair| pair[0] <= event);
        self.0[index.saturating_sub(1)][1]
    }

    /// Whether the shared events of `first`, the first run, are more than routine.
    pub fn has_step(&self, first: &Viewed) -> bool {
        let mut events = self.0[1..].iter().map(|pair| pair[0]);
        events.any(|event| !is_routine(first.trace, event) && first.change(event).is_step())
    }
}

/// Whether one subtitle fits both events. A report may quote a setting, so its words count only at
/// a run's stop.
fn are_same(pair: [&Stretch; 2], events: [u32; 2]) -> bool {
    let [one, other] = [0, 1].map(|side| pair[side].run.trace.record(events[side]));
    let is_stop = events[0] == pair[0].stop || events[1] == pair[1].stop;
    let reports = |record: &Record| -> Vec<_> {
        record.notes.iter().map(|note| (note.fact, note.flag.clone())).collect()
    };
    one.time == other.time
        && one.sent.len() == other.sent.len()
        && first_sentence(&one.text) == first_sentence(&other.text)
        && reports(one) == reports(other)
        && (!is_stop || described(one) == described(other))
}
