//! Finds the events that two runs share before they first differ. An event that one run has and
//! its picture does not show is no difference.

use super::PlayedRun;
use lesson::run::trace::Record;
use view::narration::{describe_event, first_caption_sentence};

/// The most unseen events that are passed over. Finding out that one is unseen takes three scenes.
const UNSEEN_MAX: usize = 60;

/// The shared events, each as its numbers in both runs. The first pair is where they start.
pub(super) struct SharedEvents(Vec<[u32; 2]>);

impl SharedEvents {
    pub fn of(pair: [&PlayedRun; 2]) -> SharedEvents {
        let mut reached = pair.map(|played| played.start);
        let mut events = vec![reached];
        let mut unseen = 0;
        while reached[0] < pair[0].first_stop_event
            && reached[1] < pair[1].first_stop_event
            && unseen < UNSEEN_MAX
        {
            let next = reached.map(|event| event + 1);
            if are_same(pair, next) {
                reached = next;
                events.push(next);
                continue;
            }
            let is_unseen = |side: &usize| {
                let PlayedRun { run, first_stop_event, .. } = pair[*side];
                next[*side] < *first_stop_event && !run.scene_change(next[*side]).is_significant()
            };
            let Some(side) = (0..2).find(is_unseen) else { break };
            reached[side] += 1;
            unseen += 1;
        }
        // The two runs part after a subtitle, so that no silence grows too long.
        while events.len() > 1 && pair[0].run.subtitle(events[events.len() - 1][0]).is_none() {
            events.pop();
        }
        SharedEvents(events)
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
}

/// Whether one subtitle fits both events. A report may quote a setting, so its words count only at
/// a run's stop.
fn are_same(pair: [&PlayedRun; 2], events: [u32; 2]) -> bool {
    let [one, other] = [0, 1].map(|side| pair[side].run.trace.record(events[side]));
    // An outcome has words of its own.
    let is_outcome = events[0] == pair[0].end || events[1] == pair[1].end;
    if is_outcome && pair[0].outcome_sentence != pair[1].outcome_sentence {
        return false;
    }
    let is_stop = events[0] == pair[0].first_stop_event || events[1] == pair[1].first_stop_event;
    let reports = |record: &Record| -> Vec<_> {
        record.notes.iter().map(|note| (note.fact_id, note.flag_label.clone())).collect()
    };
    let subtitle = |side: usize| {
        let run = &pair[side].run;
        run.narration_table().row(run.trace, events[side]).subtitle(run.trace, &[events[side]])
    };
    one.time == other.time
        && one.sent.len() == other.sent.len()
        && first_caption_sentence(one) == first_caption_sentence(other)
        && reports(one) == reports(other)
        && subtitle(0) == subtitle(1)
        && (!is_stop || describe_event(one) == describe_event(other))
}
