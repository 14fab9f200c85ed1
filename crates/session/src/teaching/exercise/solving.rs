//! The page's reducer in an exercise. It turns down an intervention without effect, so that the
//! budget stays as it is, and holds the run while the task needs a further intervention. Grading
//! does not depend on any of this.

use super::controls::can_affect;
use crate::{Action, Session};
use course::catalog::Catalog;
use lesson::link::intervention::Act;
use lesson::run::trace::{Message, Source, StretchKind};
use sim::Time;
use sim::fault::{MessageFault, MessageName};

impl Session {
    pub(crate) fn update_solving(&self, catalog: &Catalog, action: Action) -> Session {
        match action {
            Action::AddAct(_) | Action::Insert(_) => {
                let next = self.update(catalog, action.clone()).with_messages_of(self, catalog);
                next.with_playback_after(self, &action).added_to(self)
            }
            Action::RemoveAct(index) => {
                let next = self.taken_back(catalog, index).with_messages_of(self, catalog);
                next.with_playback_after(self, &action)
            }
            Action::SetClock(node, offset_us, rate_ppm) if !self.has_room_for("clock") => {
                let adjustment =
                    self.clock_adjustment(&Act::Clock(node.into(), offset_us, rate_ppm));
                self.update(catalog, adjustment.unwrap_or(action))
            }
            _ => self.update(catalog, action),
        }
    }

    /// Whether the learner has interventions left that the task calls for.
    pub fn needs_further_action(&self) -> bool {
        let Some((exercise, attempt)) = self.exercise.as_ref().zip(self.attempt()) else {
            return false;
        };
        // Playing on by itself would give away how few are enough.
        if attempt.is_solved() && !exercise.asks_for_fewest() {
            return false;
        }
        let has_room =
            exercise.may.iter().any(|it| it.verb != "set" && self.has_room_for(&it.verb));
        has_room || self.needs_repair()
    }

    /// Whether the learner has yet to end a pause, or a fault whose repair the task names.
    pub fn needs_repair(&self) -> bool {
        let task = self.exercise.as_ref().map_or("", |it| it.task.as_str());
        let is_named = |verb: &str| task.split(' ').any(|word| word.eq_ignore_ascii_case(verb));
        let own = self.own_acts();
        own.iter().filter_map(|(_, act)| repair_of(act)).any(|repair| {
            let is_wanted = matches!(repair, Act::Resume(_)) || is_named(repair.verb());
            is_wanted && own.iter().all(|(_, act)| *act != repair)
        })
    }

    /// Returns the link's interventions, without those that cannot be read.
    pub(crate) fn own_acts(&self) -> Vec<(Time, Act)> {
        (0..self.link.acts.len()).filter_map(|index| self.own_act(index)).collect()
    }

    fn own_act(&self, index: usize) -> Option<(Time, Act)> {
        Act::parse(&self.declared.commands, &self.trace.cast, self.link.acts.get(index)?).ok()
    }

    /// Keeps each fault on the message that it had in `before`. A link names a message by its
    /// number on its connection, which an earlier intervention can change.
    fn with_messages_of(self, before: &Session, catalog: &Catalog) -> Session {
        let mut link = self.link.clone();
        for (index, text) in link.acts.iter_mut().enumerate() {
            if let Some((time, Act::Message(name, fault))) = self.own_act(index)
                && let Some(renamed) = self.new_name(before, name)
            {
                *text = Act::Message(renamed, fault).text_at(time, &self.trace.cast);
            }
        }
        if link == self.link { self } else { self.rerun(catalog, link) }
    }

    /// Returns the name in this run of the message `name` of `before`, if it has changed.
    fn new_name(&self, before: &Session, name: MessageName) -> Option<MessageName> {
        let old = before.trace.letters.iter().find(|it| it.name == name)?;
        let identity = |it: &Message| (it.name.from, it.name.to, it.sent, it.look);
        let alike = self.trace.letters.iter().filter(|it| identity(it) == identity(old));
        let names: Vec<MessageName> = alike.map(|it| it.name).collect();
        names.first().copied().filter(|_| !names.contains(&name))
    }

    /// Returns the session to show, given that this one adds an intervention to `before`.
    fn added_to(self, before: &Session) -> Session {
        let Some((_, act)) = self.own_act(before.link.acts.len()) else { return self };
        if let Some(why) = self.futility(before, &act) {
            let refused = Some(format!("that would have no effect, because {why}"));
            return Session { refused, playing: false, ..before.clone() };
        }
        if !self.needs_further_action() {
            return self;
        }
        let event = self.crash_in_step(&act).unwrap_or(self.cursor);
        Session { awaits_result: event < self.trace.last(), ..self.seek(event) }
    }

    /// Returns the reason why `act`, which this session adds to `before`, changes nothing.
    fn futility(&self, before: &Session, act: &Act) -> Option<&'static str> {
        let source = Source::Link(before.link.acts.len() as u32);
        let planned = self.trace.acts.iter().find(|it| it.source == source)?;
        planned.void.or_else(|| match act {
            Act::Message(name, fault) => {
                let message = before.trace.letters.iter().find(|it| it.name == *name)?;
                (!can_affect(message, *fault)).then_some("the message is already held or lost")
            }
            Act::Split(_) | Act::Cut(..) => {
                let event = planned.event?;
                let stage = self.trace.stage();
                let is_same = stage.cuts(event) == stage.cuts(event.saturating_sub(1));
                is_same.then_some("those connections are already cut")
            }
            _ => None,
        })
    }

    /// Returns the step in which `act` crashes its node. Only then can the node be restarted.
    fn crash_in_step(&self, act: &Act) -> Option<u32> {
        let Act::CrashAfter(target, _) = act else { return None };
        let down = StretchKind::Down(target.node()?);
        let crashes = self.trace.stretches.iter().filter(|it| it.kind == down);
        crashes.map(|it| it.from).find(|event| *event >= self.cursor)
    }

    /// Removes an intervention together with its repairs, which are not allowed without it.
    fn taken_back(&self, catalog: &Catalog, index: u32) -> Session {
        let repair = self.own_act(index as usize).and_then(|(_, act)| repair_of(&act));
        let faults = self.own_acts().iter().filter(|(_, act)| repair_of(act) == repair).count();
        let position = self.position_of(&|_, act| Some(act) == repair.as_ref()) as u32;
        if faults == 1 && (position as usize) < self.link.acts.len() {
            let next = self.update(catalog, Action::RemoveAct(position));
            if next.link.acts.len() < self.link.acts.len() {
                return next.taken_back(catalog, index - u32::from(position < index));
            }
        }
        self.update(catalog, Action::RemoveAct(index))
    }

    /// Returns the action that puts `act` in place of the learner's change of the same clock. It
    /// keeps the earlier time, because the run has usually been played past the moment that counts.
    fn clock_adjustment(&self, act: &Act) -> Option<Action> {
        let Act::Clock(node, ..) = act else { return None };
        let index = self.position_of(&|_, it| matches!(it, Act::Clock(other, ..) if other == node));
        let time = self.own_act(index)?.0.min(self.act_time());
        Some(Action::EditAct(index as u32, act.text_at(time, &self.trace.cast)))
    }
}

fn repair_of(act: &Act) -> Option<Act> {
    match act {
        Act::Message(name, MessageFault::Hold) => Some(Act::Message(*name, MessageFault::Deliver)),
        _ => Some(act.undo()).filter(|repair| *repair != Act::Repair),
    }
}
