//! Recalls the chapter's own faults whose parts a change has removed. A later result may depend on
//! them. Each becomes a sentence of the next part, so that no part changes its number.

use super::Teller;
use super::length::shorten;
use super::script_parts::SCRIPTED_FAULT;
use crate::explain::fault_texts::FaultTexts;
use lesson::kit::words::english_list;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{FaultInterval, FaultIntervalKind};
use lesson::telling::{FAULT_PART_PREFIX, Telling, ToldPart};

/// The id and the event of a part that the chapter's function has written.
pub(super) type Written = (&'static str, u32);

pub(super) fn written_parts(telling: &Telling) -> Vec<Written> {
    telling.parts.iter().map(|part| (part.id, part.event)).collect()
}

/// Joins clauses, each a subject and a predicate, whose predicates are the same.
fn joined_clause(alike: &[(String, String)]) -> String {
    let subjects: Vec<&String> = alike.iter().map(|(subject, _)| subject).collect();
    format!("{} {}", english_list(&subjects), alike[0].1)
}

impl Teller<'_> {
    /// Adds each fault and repair of the script that no part tells to the next part.
    pub(super) fn recall_skipped_faults(&self, telling: &mut Telling, written: &[Written]) {
        let own_parts = telling.parts.iter().filter(|part| part.id.starts_with(SCRIPTED_FAULT));
        let mut with_part: Vec<u32> = own_parts.map(|part| part.event).collect();
        with_part.extend(self.edits.faults.iter().map(|fault| fault.effect_event));
        let is_skipped = |event: u32| !with_part.contains(&event) && !self.is_told(event, written);
        let ends = self.trace.fault_intervals.iter().map(|it| [Some(it.start_event), it.end_event]);
        let skipped: Vec<u32> = ends.flatten().flatten().filter(|it| is_skipped(*it)).collect();
        let mut from = self.trace.opening_event;
        for part in telling.parts.iter_mut().filter(|part| !self.is_about_rule(part)) {
            let events = from + 1..=part.event;
            from = from.max(part.event);
            let is_due = |it: &u32| events.contains(it) && !self.is_evident(*it, part, written);
            let recalled: Vec<u32> = skipped.iter().copied().filter(is_due).collect();
            // Each of the reader's faults adds a part and an interval, but nothing to recall.
            if recalled.is_empty() {
                continue;
            }
            let is_recalled = |event: u32| recalled.contains(&event);
            let mut intervals: Vec<&FaultInterval> = self.trace.fault_intervals.iter().collect();
            sim::sorted::sort_by_key(&mut intervals, |it| {
                it.end_event.filter(|_| !is_recalled(it.start_event)).unwrap_or(it.start_event)
            });
            // Once the written parts have ended, the one that names the crash may be missing too.
            let is_written = written.iter().any(|(id, _)| *id == part.id);
            let restart = if is_written { "restarted" } else { "restarted after a crash" };
            let mut told: Vec<(String, String)> =
                intervals.iter().filter_map(|it| self.clause(it, &is_recalled, restart)).collect();
            told.dedup();
            let clauses: Vec<String> =
                told.chunk_by(|one, next| one.1 == next.1).map(joined_clause).collect();
            if !clauses.is_empty() {
                shorten(part.say(format!("Earlier, {}.", english_list(&clauses))));
            }
        }
    }

    /// Whether a written part tells the script's fault at `event`. In the baseline, the first part
    /// from that fault on does. If the baseline lacks the fault, any later part is trusted to.
    fn is_told(&self, event: u32, written: &[Written]) -> bool {
        let usual = self.usual_event_of_fault(event);
        let teller = usual.and_then(|at| self.usual_parts.iter().find(|part| part.event >= at));
        written.iter().any(|&(id, at)| at >= event && teller.is_none_or(|part| part.id == id))
    }

    /// Whether `part` is about the fault at `event` itself, or is written about a node that acts
    /// again after its restart there. A part at the run's last event may be about anything.
    fn is_evident(&self, event: u32, part: &ToldPart, written: &[Written]) -> bool {
        let is_restart = self.trace.fault_kind(event) == Some(FaultKind::Restart);
        let is_same_node = || {
            part.event <= self.trace.last()
                && self.trace.record(event).node == self.trace.record(part.event).node
        };
        event == part.event && event < self.trace.last()
            || is_restart && written.contains(&(part.id, part.event)) && is_same_node()
    }

    fn usual_event_of_fault(&self, event: u32) -> Option<u32> {
        let own = &self.trace.interventions[self.trace.record(event).intervention? as usize];
        let mut same = self.edits.baseline.as_ref()?.interventions.iter();
        same.find(|usual| usual.text == own.text && usual.event.is_some())?.event
    }

    fn is_about_rule(&self, part: &ToldPart) -> bool {
        !self.edits.rules_off.is_empty() && part.id.starts_with(FAULT_PART_PREFIX)
    }

    /// Returns the subject and the predicate for the start and the end of `interval`, as far as
    /// they are recalled. `restart` is the predicate for a restart whose crash is not.
    fn clause(
        &self,
        interval: &FaultInterval,
        is_recalled: &dyn Fn(u32) -> bool,
        restart: &str,
    ) -> Option<(String, String)> {
        let noun = |node| FaultTexts { story: self.story, trace: self.trace }.noun_for_node(node);
        let (subject, start, end) = match interval.kind {
            FaultIntervalKind::Down(node) => (noun(node), "crashed", "restarted"),
            FaultIntervalKind::Paused(node) => (noun(node), "paused", "resumed"),
            FaultIntervalKind::Cut(_) => ("connections were".to_string(), "cut", "repaired"),
            FaultIntervalKind::ClockSkewed(_) | FaultIntervalKind::SlowDisk(_) => return None,
        };
        // A further cut ends the interval of the first one too.
        let is_replaced =
            |event: u32| self.trace.fault_intervals.iter().any(|other| other.start_event == event);
        let repair = interval.end_event.filter(|event| !is_replaced(*event));
        match (is_recalled(interval.start_event), repair.is_some_and(is_recalled)) {
            (true, true) => Some((subject, format!("{start} and then {end}"))),
            (true, false) => Some((subject, start.to_string())),
            (false, true) if matches!(interval.kind, FaultIntervalKind::Down(_)) => {
                Some((subject, restart.to_string()))
            }
            (false, true) => Some((subject, end.to_string())),
            (false, false) => None,
        }
    }
}
