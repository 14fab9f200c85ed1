//! The loop of free play, which leads from the latest fault to its outcome in the feed. The time
//! since then, in which the reader looked for **Share**, is left out.

use super::text_stops::TextStop;
use super::{LOOP_MAX_MS, LOOP_MIN_MS, Segment, total_ms, with_balanced_end};
use crate::PlaybackView;
use crate::playback::plan::{EventRange, Limit};
use sim::time::Time;
use view::narration::{is_intervention, reading_ms};

/// Maximum number of ends that are tried, because each needs a plan.
const ENDS_MAX: usize = 4;
/// Without news, the loop goes on for this long after the fault, in ms on the screen of free play.
const QUIET_MS: u64 = 4_000;

impl PlaybackView<'_> {
    /// Returns the loop about the latest fault up to `now`, or `None` if there is no such fault.
    pub(super) fn loop_from_last_fault(self, now: Time) -> Option<Vec<Segment>> {
        let (trace, run) = (self.trace(), self.trace().live()?);
        let found = run.journal.last_fault(self.cursor(), now)?;
        let fault = (found.event.max(1)..=self.cursor()).find(|event| {
            trace.record(*event).time >= found.time && is_intervention(trace.record(*event))
        })?;
        let to_news = |(event, text): &(u32, String)| {
            self.loop_between(fault, TextStop { text: text.clone(), ..self.event_rest(*event) })
        };
        let is_later = |(event, _): &&(u32, String)| *event > fault;
        let mut best =
            found.outcomes.iter().rev().filter(is_later).take(ENDS_MAX).find_map(to_news);
        // A short loop has time for what the fault did to the next requests.
        let reached = best.as_ref().and_then(|it| it.last()).map_or(fault, |it| it.clip.to);
        for news in found.other_news.iter().filter(|it| it.0 > reached).take(ENDS_MAX) {
            if best.as_deref().is_some_and(|it| total_ms(it) >= LOOP_MIN_MS) {
                break;
            }
            let Some(longer) = to_news(news) else { break };
            best = Some(longer);
        }
        let quiet = trace.event_at(found.time.after(run.setup.span_of_screen_ms(QUIET_MS)));
        let to_event = |end: u32| self.loop_between(fault, self.event_rest(end));
        best.or_else(|| to_event(quiet.clamp(fault, self.cursor()))).or_else(|| to_event(fault))
    }

    /// Returns the loop that plays from `fault` to `end`, unless it would be too long.
    fn loop_between(self, fault: u32, end: TextStop) -> Option<Vec<Segment>> {
        let rest = end.reading(&end.text, reading_ms(&end.text));
        let max_ms = LOOP_MAX_MS - rest.clip.ms();
        let start = self.event_rest(fault - 1).session;
        let range = start.playback().range_to(&end.session);
        let limit = Limit { aim_ms: range.limit.aim_ms.min(max_ms), max_ms, ..range.limit };
        let clips = EventRange { limit, ..range }.plan();
        let all: Vec<Segment> = clips.into_iter().map(|it| end.segment(it)).chain([rest]).collect();
        with_balanced_end(all).filter(|all| total_ms(all) <= LOOP_MAX_MS)
    }
}
