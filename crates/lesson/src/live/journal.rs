//! The journal of a live run: actions, their outcomes, incidents, figures and completed tasks, each
//! with its event. It only grows, so it can be read for any earlier moment. This file has the feed
//! and the tasks, and `scoreboard.rs` has the figures.

use super::buttons::ActionStyle;
use super::scoreboard::{Score, ScoredRequest};
use crate::link::intervention::AnyIntervention;
use sim::sorted::sort_by_key;
use sim::time::{Span, Time};
use std::rc::Rc;

/// The origin of an action.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ActionSource {
    /// The learner.
    Learner,
    /// Traffic, whose requests have no entries in the feed.
    Traffic,
    /// Chaos.
    Chaos,
}

/// A task of **Try this**.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct TryThisTask {
    /// A stable id, under which progress is saved.
    pub id: &'static str,
    /// The goal, such as "Make a transfer abort".
    pub title: &'static str,
    /// A sentence or two about a way to reach it.
    pub hint: &'static str,
}

/// Identifies an entry of the feed.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct EntryId(pub(crate) u32);

/// A line under the title of a feed entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A finished sentence.
    Sentence(Rc<str>),
    /// A state that has lasted since the given time, such as "No leader".
    Pending(Rc<str>, Time),
}

#[derive(Clone)]
struct Entry {
    /// The last event before the entry, or the event that caused it.
    event: u32,
    time: Time,
    style: ActionStyle,
    title: Rc<str>,
    own_action: Option<Rc<str>>,
    /// Each change with its event. `None` ends a pending state without a sentence.
    changes: Vec<(u32, Option<Outcome>)>,
    /// Whether the timeline has a mark for it.
    is_marked: bool,
}

/// An entry of the feed at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedItem {
    /// Its id.
    pub id: u32,
    /// Its time.
    pub time: Time,
    /// Its look.
    pub style: ActionStyle,
    /// Its title.
    pub title: Rc<str>,
    /// The lines under the title.
    pub lines: Vec<Outcome>,
    /// For an incident, the number of earlier ones with the same title. They are not listed.
    pub earlier_repeats: usize,
    /// For an action of the learner, its title without a subject: "crashed Node C".
    pub learner_action: Option<Rc<str>>,
}

impl FeedItem {
    /// Whether this is an action of the learner.
    pub fn is_learner_action(&self) -> bool {
        self.learner_action.is_some()
    }

    /// Makes `author`, such as "The story", the subject of the learner's action.
    pub fn attribute_to(&mut self, author: &str) {
        if let Some(action) = self.learner_action.take() {
            self.title = action_title(author, &action).into();
        }
    }
}

/// A fault, and the feed's sentences since then. Each has its event and its entry's title.
pub struct FaultNews {
    /// The fault's event, or the last one before it.
    pub event: u32,
    /// The fault's time.
    pub time: Time,
    /// The sentences in the fault's own entry, in order.
    pub outcomes: Vec<(u32, String)>,
    /// The incidents and the sentences of later entries, in order.
    pub other_news: Vec<(u32, String)>,
}

fn action_title(author: &str, action: &str) -> String {
    format!("{author} {action}.")
}

/// The record that a pattern's [observer](super::Play::observe) writes.
#[derive(Clone, Default)]
pub struct Journal {
    entries: Vec<Entry>,
    /// The id of each completed task, and the event that completed it.
    tasks: Vec<(&'static str, u32)>,
    /// The id of each figure, and its changes with their events.
    pub(super) scores: Vec<(&'static str, Vec<(u32, Score)>)>,
    pub(super) requests: Vec<(u32, ScoredRequest)>,
    /// The changes of the switches: the time, and whether Traffic and Chaos are on from then.
    pub(crate) switches: Vec<(Time, [bool; 2])>,
    /// The time until which the latest episode of Chaos may still have effects.
    pub(crate) chaos_until: Time,
    /// The step that is being observed.
    pub(super) event: u32,
    time: Time,
    action: Option<EntryId>,
    /// The requests that Traffic should make because of this step, with their delays.
    pub(crate) follow_ups: Vec<(Span, AnyIntervention)>,
}

impl Journal {
    /// The feed's first entry, which greets the learner.
    pub const GREETING: EntryId = EntryId(0);

    /// Moves on to a step. `action` is the entry of the action that the step carries out.
    pub(crate) fn begin_step(&mut self, event: u32, time: Time, action: Option<EntryId>) {
        (self.event, self.time, self.action) = (event, time, action);
    }

    pub(crate) fn add(&mut self, time: Time, style: ActionStyle, title: &str) -> EntryId {
        let (event, title) = (self.event, title.into());
        self.entries.push(Entry {
            event,
            time,
            style,
            title,
            own_action: None,
            changes: Vec::new(),
            is_marked: true,
        });
        EntryId(self.entries.len() as u32 - 1)
    }

    /// Adds the entry of an action, whose title has no subject yet. Traffic gets no entries.
    pub(crate) fn add_action(
        &mut self,
        by: ActionSource,
        time: Time,
        style: ActionStyle,
        action: &str,
    ) -> Option<EntryId> {
        let author = match by {
            ActionSource::Learner => "You",
            ActionSource::Chaos => "Chaos",
            ActionSource::Traffic => return None,
        };
        self.time = time;
        let entry = self.add(time, style, &action_title(author, action));
        self.entries[entry.0 as usize].own_action =
            (by == ActionSource::Learner).then(|| action.into());
        Some(entry)
    }

    pub(crate) fn has_outcome(&self, entry: EntryId) -> bool {
        !self.entries[entry.0 as usize].outcomes_at(self.event).is_empty()
    }

    /// Whether an incident was reported for the current step.
    pub(crate) fn has_incident(&self) -> bool {
        self.entries
            .last()
            .is_some_and(|it| it.style == ActionStyle::Incident && it.event == self.event)
    }

    /// Returns the entry of the action that this step carries out. It is `None` for Traffic, and
    /// for steps of the protocol.
    pub fn action_entry(&self) -> Option<EntryId> {
        self.action
    }

    /// Adds a sentence to `entry`, and ends its pending state.
    pub fn add_sentence(&mut self, entry: impl Into<Option<EntryId>>, text: &str) {
        self.change(entry.into(), Some(Outcome::Sentence(text.into())));
    }

    /// Shows a running time under `entry` until its next sentence. `state` is followed by the time:
    /// "No leader" gives "No leader for 115 ms so far". A renewed state keeps its time.
    pub fn set_pending(&mut self, entry: impl Into<Option<EntryId>>, state: &str) {
        let entry = entry.into();
        let changes = entry.map_or(&[][..], |EntryId(index)| &self.entries[index as usize].changes);
        let before = changes.iter().rfind(|(event, _)| *event < self.event);
        let since = match before {
            Some((_, Some(Outcome::Pending(old, since)))) if **old == *state => *since,
            _ => self.time,
        };
        self.set_pending_since(entry, state, since);
    }

    /// Like [`set_pending`](Self::set_pending), for a state that began at the time `since`.
    pub fn set_pending_since(
        &mut self,
        entry: impl Into<Option<EntryId>>,
        state: &str,
        since: Time,
    ) {
        self.change(entry.into(), Some(Outcome::Pending(state.into(), since)));
    }

    /// Ends the pending state of `entry` without a sentence.
    pub fn clear_pending(&mut self, entry: impl Into<Option<EntryId>>) {
        self.change(entry.into(), None);
    }

    fn change(&mut self, entry: Option<EntryId>, change: Option<Outcome>) {
        if let Some(EntryId(index)) = entry {
            self.entries[index as usize].changes.push((self.event, change));
        }
    }

    /// Adds an entry for a step of the protocol. It gets no mark on the timeline.
    pub fn add_protocol_step(&mut self, style: ActionStyle, title: &str) -> EntryId {
        let entry = self.add(self.time, style, title);
        self.entries[entry.0 as usize].is_marked = false;
        entry
    }

    /// Adds an entry for something that went wrong. Incidents with the same title are counted.
    pub fn add_incident(&mut self, title: &str, reason: &str) {
        let entry = self.add(self.time, ActionStyle::Incident, title);
        self.add_sentence(entry, reason);
    }

    /// Completes `task` if `is_done`, unless Chaos may be the cause. `is_done` must be about this
    /// step, not about the run so far, or the task would be completed once Chaos has ended.
    pub fn complete_task_if(&mut self, task: TryThisTask, is_done: bool) {
        let is_calm = || self.time >= self.chaos_until && !self.traffic_and_chaos_at(self.time)[1];
        if is_done && is_calm() && self.completion_event(task).is_none() {
            self.tasks.push((task.id, self.event));
        }
    }

    /// Lets Traffic make a request after `delay`. Does nothing while Traffic is off.
    pub fn schedule_follow_up(&mut self, delay: Span, action: AnyIntervention) {
        self.follow_ups.push((delay, action));
    }

    /// Returns the event that completes `task`, if the run has one.
    pub fn completion_event(&self, task: TryThisTask) -> Option<u32> {
        self.tasks.iter().find(|(id, _)| *id == task.id).map(|(_, event)| *event)
    }

    /// Returns whether Traffic and Chaos are on at `now`.
    pub fn traffic_and_chaos_at(&self, now: Time) -> [bool; 2] {
        let past = self.switches.iter().rfind(|(time, _)| *time <= now);
        past.map_or([false; 2], |(_, switches)| *switches)
    }

    /// Returns the time and the look of every entry up to `until`, for the timeline.
    pub fn timeline_marks(
        &self,
        until: Time,
    ) -> impl DoubleEndedIterator<Item = (Time, ActionStyle)> {
        let shown = self.entries.iter().skip(1).filter(move |entry| entry.time <= until);
        shown.filter(|entry| entry.is_marked).map(|entry| (entry.time, entry.style))
    }

    /// Returns at most `most` entries of the feed after `event` and at `now`, newest first.
    pub fn feed_at(&self, event: u32, now: Time, most: usize) -> Vec<FeedItem> {
        let mut items: Vec<FeedItem> = Vec::new();
        for (id, entry) in self.entries.iter().enumerate().rev() {
            if entry.time > now || entry.event > event {
                continue;
            }
            let is_repeat = |item: &&mut FeedItem| {
                entry.style == ActionStyle::Incident && item.title == entry.title
            };
            if let Some(newest) = items.iter_mut().find(is_repeat) {
                newest.earlier_repeats += 1;
            } else if items.len() < most {
                items.push(FeedItem {
                    id: id as u32,
                    time: entry.time,
                    style: entry.style,
                    title: entry.title.clone(),
                    lines: entry.outcomes_at(event),
                    earlier_repeats: 0,
                    learner_action: entry.own_action.clone(),
                });
            }
        }
        items
    }

    /// Returns the latest fault in the feed after `event` and at `now`.
    pub fn last_fault(&self, event: u32, now: Time) -> Option<FaultNews> {
        let is_past = |entry: &Entry| entry.time <= now && entry.event <= event;
        let index = self.entries.iter().rposition(|entry| {
            use ActionStyle::{Crash, NetworkFault, Pause};
            is_past(entry) && matches!(entry.style, Crash | Pause | NetworkFault)
        })?;
        let later = self.entries[index + 1..].iter().filter(|entry| is_past(entry));
        let mut other_news: Vec<_> = later.flat_map(|entry| entry.news_until(event)).collect();
        sort_by_key(&mut other_news, |(event, _)| *event);
        let fault = &self.entries[index];
        let outcomes = fault.news_until(event);
        Some(FaultNews { event: fault.event, time: fault.time, outcomes, other_news })
    }
}

impl Entry {
    fn news_until(&self, event: u32) -> Vec<(u32, String)> {
        let is_incident = self.style == ActionStyle::Incident;
        let mut all = Vec::from_iter(is_incident.then(|| (self.event, self.title.to_string())));
        for (at, change) in self.changes.iter().take_while(|(at, _)| *at <= event) {
            if let Some(Outcome::Sentence(text)) = change {
                all.retain(|(earlier, _)| earlier != at);
                all.push((*at, format!("{} {text}", self.title)));
            }
        }
        all
    }

    fn outcomes_at(&self, event: u32) -> Vec<Outcome> {
        let mut outcomes = Vec::new();
        for (_, change) in self.changes.iter().take_while(|(at, _)| *at <= event) {
            outcomes.retain(|outcome| matches!(outcome, Outcome::Sentence(_)));
            outcomes.extend(change.clone());
        }
        outcomes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TASK: TryThisTask =
        TryThisTask { id: "elect", title: "Elect a leader", hint: "Crash it." };

    #[test]
    fn the_feed_shows_only_what_has_happened() {
        let mut journal = Journal::default();
        let crash = journal.add(Time(10), ActionStyle::Crash, "You crashed Node C.");
        journal.begin_step(1, Time(10), Some(crash));
        journal.set_pending(crash, "No leader");
        journal.begin_step(2, Time(30), None);
        journal.add_sentence(crash, "Node A leads.");
        journal.complete_task_if(TASK, true);
        assert_eq!(journal.feed_at(0, Time(9), 5), []);
        let outcomes = |event, now| journal.feed_at(event, Time(now), 5).remove(0).lines;
        assert_eq!(outcomes(1, 20), [Outcome::Pending("No leader".into(), Time(10))]);
        assert_eq!(outcomes(2, 30), [Outcome::Sentence("Node A leads.".into())]);
        assert_eq!(journal.completion_event(TASK), Some(2));
    }

    #[test]
    fn a_state_that_outlasts_a_sentence_keeps_its_time() {
        let mut journal = Journal::default();
        let crash = journal.add(Time(10), ActionStyle::Crash, "You crashed Service 1.");
        for (event, time) in [(1, Time(10)), (2, Time(30))] {
            journal.begin_step(event, time, None);
            journal.add_sentence(crash, "The monitor waits.");
            journal.set_pending(crash, "No answers");
        }
        let last = journal.feed_at(2, Time(40), 1).remove(0).lines.pop();
        assert_eq!(last, Some(Outcome::Pending("No answers".into(), Time(10))));
    }

    #[test]
    fn repeated_incidents_are_counted() {
        let mut journal = Journal::default();
        for event in 1..=4 {
            journal.begin_step(event, Time(event.into()), None);
            journal.add_incident("An outdated read.", "The write was late.");
        }
        let feed = journal.feed_at(3, Time(3), 5);
        assert_eq!((feed.len(), feed[0].time, feed[0].earlier_repeats), (1, Time(3), 2));
    }
}
