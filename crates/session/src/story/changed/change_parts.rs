//! Gives a part to each of the reader's faults and switched-off rules, and to the chapter's repair
//! of such a fault.

use super::fault_texts::FaultTexts;
use super::outcome_parts::OUTCOME;
use super::{Teller, first_use, numbered};
use crate::first_difference;
use crate::lesson::telling::{ADDED_FAULTS, Telling, ToldPart, label};

/// The id of a part about the chapter's repair. It begins with [`ADDED_FAULTS`].
const SCRIPTED_REPAIR: &str = "fault-added-ended";
const ENDS_YOUR_FAULT: &str = "The chapter always does this at this point, which ends your fault.";
const WHY_A_RULE: &str = "This run goes without it. Here is why the rule exists:";

impl Teller<'_> {
    pub(super) fn tell_faults(&self, telling: &mut Telling) {
        let texts = FaultTexts { story: self.story, trace: self.trace };
        for (number, fault) in self.edits.faults.iter().enumerate() {
            let id = numbered(ADDED_FAULTS, number);
            let part = ToldPart::new(id, fault.event, label(texts.title(fault)));
            let part = self.insert_cause(telling, part);
            for sentence in texts.meaning(fault) {
                part.say(sentence);
            }
        }
    }

    /// Tells where the script ends a fault of the reader, unless a part is there already.
    pub(super) fn tell_scripted_repairs(&self, telling: &mut Telling) {
        let texts = FaultTexts { story: self.story, trace: self.trace };
        for (number, fault) in self.edits.faults.iter().enumerate() {
            let Some(repair) = fault.injected_repair(self.trace) else { continue };
            if telling.parts.iter().all(|part| part.event != repair.event) {
                let id = numbered(SCRIPTED_REPAIR, number);
                let part = ToldPart::new(id, repair.event, label(texts.title(&repair)));
                self.insert_cause(telling, part).say(ENDS_YOUR_FAULT);
            }
        }
    }

    /// Explains each rule before the run first needs it, and before a question about its effect.
    pub(super) fn tell_rules(&self, telling: &mut Telling) {
        let baseline = self.edits.baseline.as_ref().filter(|_| !self.edits.rules.is_empty());
        let difference = baseline.and_then(|usual| first_difference(self.trace, usual));
        let outcome = telling.parts.iter().find(|part| part.id == OUTCOME).map(|part| part.event);
        let effect = difference.into_iter().chain(outcome).min();
        for (number, rule) in self.edits.rules.iter().enumerate() {
            let needed = first_use(self.trace, rule).unwrap_or(0);
            let mut event = needed.min(effect.unwrap_or(needed)).saturating_sub(1);
            let mut index = telling.parts.partition_point(|other| other.event <= event).max(1);
            while index > 1 && telling.parts[index - 1].quiz.is_some() {
                index -= 1;
                event = telling.parts[index - 1].event;
            }
            let own = self.story.rule_off(rule.line);
            let title = own.map_or("A rule is switched off", |own| own.title);
            let part = ToldPart::new(numbered(ADDED_FAULTS, number), event, title);
            let part = self.insert(telling, index, part);
            match own {
                Some(own) => part.say(own.text),
                None => part.say(WHY_A_RULE).say(rule.why),
            };
        }
    }

    /// Inserts a part about a change before those that show its effect, but not as the first.
    fn insert_cause<'p>(&self, telling: &'p mut Telling, mut part: ToldPart) -> &'p mut ToldPart {
        part.event = part.event.max(telling.parts[0].event);
        let is_before = |other: &&ToldPart| {
            other.event < part.event
                || (other.event == part.event && other.id.starts_with(ADDED_FAULTS))
        };
        let index = telling.parts.iter().skip(1).take_while(is_before).count() + 1;
        self.insert(telling, index, part)
    }
}
