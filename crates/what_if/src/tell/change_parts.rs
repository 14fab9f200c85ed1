//! Gives a part to each of the reader's faults and switched-off rules, and to a limit that cuts the
//! run off.

use super::length::shorten;
use super::outcome_parts::OUTCOME;
use super::{Teller, first_event_using_rule, numbered_part_id};
use crate::compare::{first_difference, limit};
use crate::edits::additions::AddedIntervention;
use crate::explain::fault_texts::FaultTexts;
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::telling::{FAULT_PART_PREFIX, Telling, ToldPart, intern_label};

// These ids begin with `FAULT_PART_PREFIX`, so their parts may follow a question.
const NO_EFFECT: &str = "fault-added-void";
const LIMIT: &str = "fault-added-limit";
const WHY_A_RULE: &str = "This run goes without it. Here is why the rule exists:";

impl Teller<'_> {
    pub(super) fn tell_changes(&self, telling: &mut Telling) {
        if !self.trace.end_reason.is_final() {
            // A part at the last event would take it for the run's end.
            telling.truncate_parts(
                telling.parts.partition_point(|it| it.event < self.trace.last()).max(1),
            );
        }
        self.tell_faults(telling);
        self.tell_results(telling);
        self.tell_ineffective_faults(telling);
        self.tell_rules(telling);
        telling.parts.iter_mut().filter(|it| it.is_about_fault()).for_each(shorten);
        self.tell_limit(telling);
    }

    pub(super) fn tell_limit(&self, telling: &mut Telling) {
        if let Some(notice) = limit::cutoff_notice(self.trace, self.edits) {
            let part = ToldPart::new(LIMIT, self.trace.last(), "The run hits its limit");
            shorten(self.insert(telling, telling.parts.len(), part).say(notice));
        }
    }

    pub(super) fn tell_faults(&self, telling: &mut Telling) {
        let texts = FaultTexts { story: self.story, trace: self.trace };
        for (number, fault) in self.edits.faults.iter().enumerate() {
            let is_written = telling.parts.iter().any(|part| self.tells_crash(part, fault));
            if is_written || self.edits.is_first_direction(fault) {
                continue;
            }
            let id = numbered_part_id(FAULT_PART_PREFIX, number);
            let part = ToldPart::new(id, fault.effect_event, intern_label(texts.title(fault)));
            let instant = self.instant_repair(fault).filter(|_| !telling.tells_outage);
            let text = instant.unwrap_or_else(|| texts.explanation(fault));
            self.insert_cause(telling, part).say(text);
        }
    }

    /// Whether `part` usually tells a crash of the script, and now tells `fault` in its place.
    fn tells_crash(&self, part: &ToldPart, fault: &AddedIntervention) -> bool {
        let victim = |trace: &Trace, event: u32| {
            trace.record(event).node.filter(|_| trace.fault_kind(event) == Some(FaultKind::Crash))
        };
        if part.event != fault.effect_event {
            return false;
        }
        let usual = self.edits.baseline.as_deref().zip(self.usual_event_of(part));
        let usual_victim = usual.and_then(|(baseline, event)| victim(baseline, event));
        usual_victim.is_some() && usual_victim == victim(self.trace, fault.effect_event)
    }

    fn usual_event_of(&self, part: &ToldPart) -> Option<u32> {
        Some(self.usual_parts.iter().find(|usual| usual.id == part.id)?.event)
    }

    /// Explains a repair that comes at the time of all the faults that it ends.
    fn instant_repair(&self, repair: &AddedIntervention) -> Option<String> {
        let now = self.trace.record(repair.effect_event).time;
        let mut ended = self
            .trace
            .fault_intervals
            .iter()
            .filter(|it| it.end_event == Some(repair.effect_event));
        if !repair.is_repair() || ended.any(|it| self.trace.record(it.start_event).time < now) {
            return None;
        }
        let fault = self
            .edits
            .faults
            .iter()
            .find(|it| it.end_event(self.trace) == Some(repair.effect_event))?;
        let noun = fault.noun();
        Some(format!(
            "No time has passed in the run since your {noun}, so it is over in the same instant. \
             To see what a longer {noun} does, undo this repair and make it at a later part."
        ))
    }

    pub(super) fn tell_ineffective_faults(&self, telling: &mut Telling) {
        for (number, fault) in self.edits.ineffective_faults.iter().enumerate() {
            let Some(why) =
                fault.planned(self.trace).and_then(|intervention| intervention.no_effect)
            else {
                continue;
            };
            // The story has told the repair that came first.
            if telling.tells_outage && fault.is_repair() {
                continue;
            }
            let title = intern_label(format!("Your {} has no effect", fault.noun()));
            let part =
                ToldPart::new(numbered_part_id(NO_EFFECT, number), fault.injection_event, title);
            let text = format!("“{}” changes nothing here, because {why}.", fault.description);
            self.insert_cause(telling, part).say(text);
        }
    }

    /// Explains each rule before the run first needs it, and before a question about its effect.
    fn tell_rules(&self, telling: &mut Telling) {
        let baseline = self.edits.baseline.as_ref().filter(|_| !self.edits.rules_off.is_empty());
        let difference = baseline.and_then(|usual| first_difference(self.trace, usual));
        let outcome = telling.parts.iter().find(|part| part.id == OUTCOME).map(|part| part.event);
        let effect = difference.into_iter().chain(outcome).min();
        for (number, rule) in self.edits.rules_off.iter().enumerate() {
            let needed = first_event_using_rule(self.trace, rule).unwrap_or(0);
            let mut event = needed.min(effect.unwrap_or(needed)).saturating_sub(1);
            let mut index = telling.parts.partition_point(|other| other.event <= event).max(1);
            while index > 1 && telling.parts[index - 1].question.is_some() {
                index -= 1;
                event = telling.parts[index - 1].event;
            }
            let own = self.story.rule_off_text(rule.line);
            let title = own.map_or("A rule is switched off", |own| own.title);
            let part = ToldPart::new(numbered_part_id(FAULT_PART_PREFIX, number), event, title);
            let part = self.insert(telling, index, part);
            match own {
                Some(own) => part.say(own.text),
                None => part.say(WHY_A_RULE).say(rule.purpose),
            };
        }
    }

    /// Inserts a part about a change before those that show its effect, but not as the first.
    pub(super) fn insert_cause<'p>(
        &self,
        telling: &'p mut Telling,
        mut part: ToldPart,
    ) -> &'p mut ToldPart {
        part.event = part.event.max(telling.parts[0].event);
        // A part about the state at some time moves to a fault that is added at that time.
        let has_moved = |other: &ToldPart| {
            self.usual_event_of(other).is_some_and(|usual| self.counterpart_of(usual) < part.event)
        };
        let is_before = |other: &&ToldPart| {
            let stays_ahead = || other.is_about_fault() || has_moved(other);
            other.event < part.event || (other.event == part.event && stays_ahead())
        };
        let index = telling.parts.iter().skip(1).take_while(is_before).count() + 1;
        self.insert(telling, index, part)
    }
}
