//! Keeps the parts that the reader has read before their latest change. They come from the story of
//! the link without that change, so a repair cannot rewrite them.

use super::{ChangedRun, Teller, numbered_part_id, tell};
use crate::edits::Edits;
use crate::edits::additions::AddedIntervention;
use crate::edits::kept_requests::ConditionalRequests;
use lesson::link::Link;
use lesson::telling::{OTHER_RUN_EVENT, Telling, ToldPart};

/// Maximum number of additions for which the earlier stories are told. Each costs a run.
const ADDITIONS_MAX: usize = 10;

/// The story before the reader's latest change. The additions at one time count as one change.
pub(super) struct Earlier {
    /// The first event of that change. Both runs are the same until then.
    pub since: u32,
    pub telling: Telling,
    /// The last event of the earlier run.
    last_event: u32,
}

impl Teller<'_> {
    pub(super) fn has_few_additions(&self) -> bool {
        self.edits.additions().count() <= ADDITIONS_MAX
    }

    /// Returns the earlier story, if it has changes of its own, and may differ from this one's
    /// beginning.
    pub(super) fn earlier(&self) -> Option<Earlier> {
        let ChangedRun { lesson, place, link, .. } = self.run;
        let time_of = |it: &AddedIntervention| self.trace.record(it.injection_event).time;
        let now = self.edits.additions().map(time_of).max()?;
        let (latest, older): (Vec<_>, Vec<_>) =
            self.edits.additions().partition(|it| time_of(it) == now);
        let may_differ = self.story.tells_outages() || latest.iter().all(|it| it.is_repair());
        if older.is_empty() || !may_differ || !self.has_few_additions() {
            return None;
        }
        let mut undone = link.clone();
        let kept =
            (0..link.interventions.len()).filter(|at| latest.iter().all(|it| it.index != *at));
        undone.interventions = kept.map(|at| link.interventions[at].clone()).collect();
        let link: Link = ConditionalRequests::keep_after(lesson, Some(place), (link, undone), now);
        let trace = crate::runs::run(lesson, &link);
        let edits = Edits::find(lesson, place, &link, &trace)?;
        // A request that was kept for the change may count as the reader's without it.
        if edits.additions().count() > older.len() {
            return None;
        }
        let run = ChangedRun { link: &link, trace: &trace, edits: &edits, ..self.run };
        let mut telling = tell(self.story, run, self.writers);
        telling.parts.retain(|part| part.event != OTHER_RUN_EVENT);
        let since = latest.iter().map(|it| it.injection_event).min()?;
        Some(Earlier { since, telling, last_event: trace.last() })
    }
}

impl Earlier {
    /// Replaces the parts before the change by those that were read, if they tell an outage. Later
    /// parts that repeat one of them are dropped, unless they tell another fault.
    pub fn restore_outage(&self, telling: &mut Telling, teller: &Teller<'_>) {
        if !self.telling.tells_outage {
            return;
        }
        let count = self.telling.parts.partition_point(|part| part.event < self.since);
        let mut parts = self.telling.parts[..count].to_vec();
        // A written part may have told the reader's fault, and now tell that of the script.
        let is_added = |event| teller.edits.faults.iter().any(|it| it.effect_event == event);
        let begins_fault =
            |event| teller.trace.fault_intervals.iter().any(|it| it.start_event == event);
        for part in telling.parts.iter_mut().filter(|it| it.event >= self.since) {
            let was_told = parts.iter().any(|it| it.id == part.id && is_added(it.event));
            if was_told && begins_fault(part.event) && !is_added(part.event) {
                part.id = numbered_part_id(part.id, 1);
            }
        }
        let is_new = |part: &ToldPart| {
            part.event >= self.since
                && self.telling.parts[..count].iter().all(|it| it.id != part.id)
        };
        for (index, read) in parts.iter_mut().enumerate() {
            if self.telling.answer_part_index(index).is_none_or(|answer| answer >= count) {
                // The question is still open, so this run has to answer it.
                let text = read.question.take().map(|it| it.question);
                let asker = telling.parts.iter().position(|it| {
                    it.id == read.id && it.question.as_ref().map(|it| it.question) == text
                });
                let is_answered = |asker: &usize| {
                    telling.answer_part_index(*asker).is_some_and(|it| is_new(&telling.parts[it]))
                };
                read.question =
                    asker.filter(is_answered).and_then(|it| telling.parts[it].question.clone());
            }
        }
        for index in 0..telling.parts.len() {
            if telling.answer_part_index(index).is_none_or(|it| !is_new(&telling.parts[it])) {
                telling.parts[index].question = None;
            }
        }
        parts.extend(telling.parts.drain(..).filter(is_new));
        telling.parts = parts;
    }

    /// Puts back the written parts that the chapter's function has left out because of the change.
    /// One at the earlier run's last event may sum that run up, so it stays out.
    pub fn restore_written_parts(&self, telling: &mut Telling) {
        let limit = self.since.min(self.last_event);
        let read = self.telling.parts.iter().filter(|it| it.event < limit);
        for part in read.filter(|it| it.original_index.is_some()) {
            if telling.event_of(part.id).is_none() {
                insert_read_part(telling, part.clone());
            }
        }
    }
}

/// Inserts a part of another telling of the same events.
pub(super) fn insert_read_part(telling: &mut Telling, mut part: ToldPart) {
    let position = telling.parts.partition_point(|other| other.event <= part.event);
    // A question stays directly before its answer, or lapses if this part never asked one.
    let open = telling.parts[..position].last_mut().and_then(|it| it.question.take());
    part.question = part.question.and(open);
    telling.parts.insert(position, part);
}
