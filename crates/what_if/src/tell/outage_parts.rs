//! Merges the parts that a pattern writes about an outage into its chapter. Adds those that all
//! patterns share: the one that waits for a repair, and the ending if nothing was missed.

use super::earlier::Earlier;
use super::length::{drop_repeats, shorten};
use super::script_parts::is_scripted_after;
use super::{Teller, numbered_part_id};
use crate::edits::additions::AddedIntervention;
use crate::explain::fault_texts::FaultTexts;
use lesson::SceneOptions;
use lesson::draw::Room;
use lesson::kit::words::capitalize;
use lesson::run::trace::RecordKind;
use lesson::telling::{AWAY_PART, Outage, Recovery, Telling, ToldPart, intern_all, intern_label};
use sim::time::NodeId;

/// The state of a node that the reader has crashed.
const DOWN: &str = "down";

/// The only node that an outage concerns, in words.
struct Absent {
    node: NodeId,
    noun: String,
    /// "down" or "cut off".
    state: &'static str,
    /// The verb of its repair.
    repair: &'static str,
}

/// Whether `part` has `id`, with or without a number.
fn is_numbered(part: &ToldPart, id: &str) -> bool {
    let is_number = |rest: &str| rest.strip_prefix('-').is_some_and(|it| it.parse::<u8>().is_ok());
    part.id.strip_prefix(id).is_some_and(|rest| rest.is_empty() || is_number(rest))
}

impl Teller<'_> {
    /// Returns `written` with the parts about the reader's outage, if the pattern tells it.
    pub(super) fn tell_outage(
        &self,
        written: &Telling,
        earlier: Option<&Earlier>,
    ) -> Option<Telling> {
        let is_chapter = self.run.place.1.is_none();
        (is_chapter && self.story.tells_outages() && self.edits.rules_off.is_empty())
            .then_some(())?;
        let faults = self.outage_faults(earlier)?;
        let outage = self.outage(&faults)?;
        let earlier = earlier.filter(|it| it.telling.tells_outage);
        let since = earlier.map_or(0, |it| it.since);

        let mut telling = written.clone();
        telling.tells_outage = true;
        if !self.edits.requests.is_empty() {
            // The chapter's function has taken the reader's request for one of its own.
            telling.offered_run_ids.clear();
        }
        let untold = self.untold_scripted_events(&telling);
        self.tell_faults(&mut telling);
        self.tell_ineffective_faults(&mut telling);
        self.add_scripted_parts(&mut telling, &untold);
        earlier.iter().for_each(|it| it.restore_outage(&mut telling, self));

        let read: Vec<ToldPart> =
            telling.parts.iter().filter(|it| it.event < since).cloned().collect();
        let recovery = self.story.tell_outage(self.trace, &outage, &mut telling)?;
        let all = std::mem::replace(&mut telling.parts, read);
        let (new, others): (Vec<_>, Vec<_>) = all.into_iter().partition(|it| it.is_about_outage);
        // The function has appended its parts to those about the outage that were read.
        let new = new[telling.parts.iter().filter(|it| it.is_about_outage).count()..].to_vec();
        telling.parts.extend(others.into_iter().filter(|part| part.event >= since));
        self.merge(&mut telling, new, outage.start, since);
        self.conclude(&mut telling, recovery, &outage, &faults);
        settle_questions(&mut telling, since);
        drop_repeats(&mut telling.parts, since);
        let added = telling.parts.iter_mut().filter(|it| it.is_about_fault() || it.is_about_outage);
        added.for_each(shorten);
        Some(telling)
    }

    /// Inserts the `new` parts from `since` on, except those that the story has told of this
    /// outage, which begins at `start`.
    fn merge(&self, telling: &mut Telling, new: Vec<ToldPart>, start: u32, since: u32) {
        let read = telling.parts[..telling.parts.partition_point(|it| it.event < since)].to_vec();
        let ids: Vec<&str> = new.iter().map(|part| part.id).collect();
        for (index, part) in new.into_iter().enumerate() {
            let repeats = ids[..index].iter().filter(|id| **id == part.id).count();
            let told = read.iter().filter(|it| it.event >= start && is_numbered(it, part.id));
            if part.event < since || told.count() > repeats {
                continue;
            }
            let is_before = |it: &ToldPart| {
                it.event < part.event
                    || it.event == part.event && (it.is_about_fault() || it.is_about_outage)
            };
            let position = telling.parts.iter().rposition(is_before).map_or(1, |at| at + 1);
            self.insert_numbered(telling, position, part);
        }
    }

    /// Inserts a part about the outage with an id of its own. Without cues, it keeps the layout.
    fn insert_numbered(&self, telling: &mut Telling, position: usize, mut part: ToldPart) {
        let count = telling.parts.iter().filter(|it| is_numbered(it, part.id)).count();
        (part.id, part.is_about_outage) = (numbered_part_id(part.id, count), true);
        let (cues, has_lasting_cues) = (part.cues, part.has_lasting_cues);
        let part = self.insert(telling, position, part);
        if !cues.is_empty() {
            (part.cues, part.has_lasting_cues) = (cues, has_lasting_cues);
        }
    }

    /// Ends the story as `recovery` says.
    fn conclude(
        &self,
        telling: &mut Telling,
        recovery: Recovery,
        outage: &Outage,
        faults: &[&AddedIntervention],
    ) {
        let end = outage.end.unwrap_or(0);
        let mut told = telling.parts.iter().filter(|it| !is_scripted_after(it, end));
        let Some(last) = told.next_back() else { return };
        let part = match recovery {
            Recovery::Pending { effects, .. }
                if last.is_about_outage && effects.iter().any(|id| is_numbered(last, id)) =>
            {
                None
            }
            Recovery::Pending { waiting, .. } => {
                Some(self.focused(self.away(last.event, waiting, faults), outage))
            }
            Recovery::Request(offer) => {
                telling.offer = Some(self.with_restored_guarantees(offer, last.event));
                None
            }
            Recovery::Complete(ending) => Some(*ending),
            Recovery::Unneeded => Some(self.focused(Self::nothing_missed(outage), outage)),
        };
        let end = part.as_ref().map_or(end, |it| it.event.max(end));
        while telling.parts.pop_if(|it| is_scripted_after(it, end)).is_some() {}
        if let Some(part) = part {
            self.insert_numbered(telling, telling.parts.len(), part);
        }
    }

    /// Lets `part` highlight the nodes of `outage`, and not the one that acts at its event.
    fn focused(&self, mut part: ToldPart, outage: &Outage) -> ToldPart {
        let options = SceneOptions::default();
        let scene = self.trace.state_queries().scene(self.trace, part.event, Room::Wide, &options);
        let items = outage.nodes.iter().filter_map(|node| scene.as_ref()?.node(*node));
        part.focus(intern_all(items.map(|item| &item.key)));
        part
    }

    fn nothing_missed(outage: &Outage) -> ToldPart {
        let mut ending = *outage.ending(outage.end.unwrap_or(0));
        ending.say(format!(
            "The run ends as it would without your {}, which has cost nothing.",
            outage.noun
        ));
        ending
    }

    /// Returns the part that waits for the repair, once only retries would follow the event `told`.
    fn away(&self, told: u32, waiting: Option<String>, faults: &[&AddedIntervention]) -> ToldPart {
        let is_timer = |event: &u32| self.trace.record(*event).kind == RecordKind::Timer;
        let last = self.trace.last();
        let event = (told + 1..=last).find(is_timer).map_or(last, |timer| timer - 1);
        let mut lasting = faults.to_vec();
        lasting.retain(|fault| fault.end_event(self.trace).is_none());
        let has_gone_on = lasting.iter().any(|fault| fault.effect_event < event);
        let Some(Absent { node, noun, state, repair }) = self.absent(&lasting) else {
            let mut part = ToldPart::new(AWAY_PART, event, "The outage goes on");
            part.say(waiting.unwrap_or_default());
            part.say("Nothing in this run ends the outage. Repair it to see what has been missed.");
            return part;
        };
        let title = intern_label(format!("{} is still {state}", capitalize(&noun)));
        let mut part = ToldPart::new(AWAY_PART, event, title);
        let aim = match waiting {
            Some(_) => "the recovery",
            None => "whether it has anything to catch up on",
        };
        part.say(match waiting {
            Some(sentence) => sentence,
            None if has_gone_on => format!("The run has gone on without {noun}."),
            None => format!("Nothing has happened without {noun} yet."),
        });
        let texts = FaultTexts { story: self.story, trace: self.trace };
        let has_crashed = texts.is_down(node, event) && texts.is_down(node, last);
        part.say(if has_crashed && state != DOWN {
            "It has also crashed, so reconnecting it is not enough.".to_string()
        } else {
            format!("{repair} it to see {aim}.")
        });
        part
    }

    fn absent(&self, faults: &[&AddedIntervention]) -> Option<Absent> {
        let [fault] = faults else { return None };
        let [node] = self.nodes_of(fault)[..] else { return None };
        let noun = FaultTexts { story: self.story, trace: self.trace }.noun_for_node(node);
        let is_crash = fault.smaller_partition_side(self.trace).is_none();
        let (state, repair) = if is_crash { (DOWN, "Restart") } else { ("cut off", "Reconnect") };
        Some(Absent { node, noun, state, repair })
    }
}

/// Lets the part before each new answer ask its question, unless that part has been read or another
/// question is open. Drops a written question whose answer the pattern has removed.
fn settle_questions(telling: &mut Telling, since: u32) {
    for index in 1..telling.parts.len() {
        let (before, rest) = telling.parts.split_at_mut(index);
        let (Some(asker), answer) = (before.last(), &mut rest[0]) else { continue };
        if answer.event < since || answer.answered.is_none() {
            continue;
        }
        let is_settled =
            |it: &ToldPart| !it.is_about_fault() && (!it.is_about_outage || it.answered.is_some());
        let open = before.iter().rposition(is_settled).unwrap_or(0);
        if (since..answer.event).contains(&asker.event)
            && before[open..].iter().all(|it| it.question.is_none())
        {
            before[index - 1].question = answer.answered.clone();
        } else {
            answer.answered = None;
        }
    }
    for index in 0..telling.parts.len() {
        if telling.answer_part_index(index).is_none() {
            telling.parts[index].question = None;
        }
    }
}
