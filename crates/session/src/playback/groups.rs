//! Divides a range into groups of events that speak, play silently, or are fast-forwarded.
//!
//! A key row speaks up to three times and a plain row once, and the last event always does, unless
//! it is quiet. An event that the scene hides never does. Events join if one subtitle is true of
//! each.

use super::plan::EventRange;
use lesson::draw::Room;
use lesson::run::trace::RecordKind;
use view::narration::{Importance, Row, is_intervention, reading_ms};

/// The most subtitles of one key row in a range.
const KEY_TELLINGS_MAX: usize = 3;
/// The most events that one move shows, and the most silent ones that a join may span.
const TOGETHER_MAX: usize = 16;
/// Events that are further apart than this on the screen do not join.
const JOINED_WAIT_MAX_MS: f64 = 1_000.0;
/// After this many hidden events of one row, the scenes of its later ones are not even drawn.
const HIDDEN_MAX: usize = 24;
/// The most events of a short range.
const SHORT_RANGE: u32 = 12;
/// The most moves under one subtitle.
const MOVES_MAX: usize = 2;
/// Number of key events before the last one that count as its causes, even if they are repeats.
const CAUSES: usize = 3;

/// The events after `from`, up to and including `to`.
pub(super) struct StepGroup {
    pub from: u32,
    pub to: u32,
    pub kind: GroupKind,
}

pub(super) enum GroupKind {
    /// Moves under one subtitle.
    Spoken(Speech),
    /// Events without words.
    Silent,
    /// A fast-forward that the story declares, with its label.
    Declared(&'static str),
}

pub(super) struct Speech {
    /// The row of the table, as it is written.
    row: &'static str,
    /// The events that the words are about.
    told: Vec<u32>,
    /// The events of each move: those, and the visible ones between them.
    pub events_by_move: Vec<Vec<u32>>,
    /// The subtitle. Only a last event may lack one.
    pub subtitle: Option<String>,
    pub is_key: bool,
    pub priority: Priority,
}

/// The order in which groups lose their subtitles, from first to last.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Priority {
    Plain,
    /// A key row that has spoken before.
    Repeat,
    /// A plain row that the run beside this one lacks, or an example of what a fast-forward
    /// repeats.
    DistinctPlain,
    Key,
    /// A request or a fault.
    Intervention,
    /// A key row that the run beside this one lacks.
    DistinctKey,
    Last,
}

impl GroupKind {
    fn continues_with(&self, next: &GroupKind) -> bool {
        match (self, next) {
            (GroupKind::Silent, GroupKind::Silent) => true,
            (GroupKind::Declared(label), GroupKind::Declared(other)) => label == other,
            _ => false,
        }
    }
}

impl StepGroup {
    fn speech(&self) -> Option<&Speech> {
        match &self.kind {
            GroupKind::Spoken(speech) => Some(speech),
            _ => None,
        }
    }

    pub fn reading_ms(&self) -> f64 {
        self.speech().and_then(|speech| speech.subtitle.as_deref()).map_or(0.0, reading_ms)
    }
}

impl EventRange<'_> {
    /// Returns the groups of this range, in order. `rows` has the row of each of its events. The
    /// events in `silenced` do not speak, and no repeat takes their place.
    pub(super) fn groups(&self, rows: &[&Row], silenced: &[u32]) -> Vec<StepGroup> {
        let trace = self.run.trace;
        let mut groups = Vec::new();
        let mut hidden: Vec<&Row> = Vec::new();
        for (event, &row) in (self.start + 1..).zip(rows) {
            let is_like = |it: &u32| {
                rows[(it - self.start - 1) as usize] == row && row.is_repeat(trace, *it, event)
            };
            let muted = silenced.iter().filter(|it| **it < event && is_like(it)).count();
            let kind = if let Some(label) = self.declared_label(event) {
                GroupKind::Declared(label)
            } else if self.join(&mut groups, row, event) {
                continue;
            } else if event == self.end && self.destination.is_some() {
                GroupKind::Spoken(self.last_speech(row))
            } else if silenced.contains(&event)
                || self.tellings(&groups, row, event) + muted >= self.tellings_max(row, event)
                || hidden.iter().filter(|it| **it == row).count() >= HIDDEN_MAX
            {
                GroupKind::Silent
            } else if self.is_shown(row, event) {
                GroupKind::Spoken(self.speech(row, event, self.priority(&groups, row, event)))
            } else {
                hidden.push(row);
                GroupKind::Silent
            };
            match groups.last_mut() {
                Some(last) if last.kind.continues_with(&kind) => last.to = event,
                _ => groups.push(StepGroup { from: event - 1, to: event, kind }),
            }
        }
        keep_causes(&mut groups);
        if self.other_run_rows.is_some() {
            keep_first_difference(&mut groups);
        }
        groups
    }

    /// Returns the label of the declared fast-forward that covers `event`, if there is one.
    pub(super) fn declared_label(&self, event: u32) -> Option<&'static str> {
        let mut declared = self.destination.iter().flat_map(|it| &it.repetitions);
        let (_, _, label) = declared.find(|(_, it, _)| it.start < event && event <= it.end)?;
        (event < self.end).then_some(label)
    }

    /// Returns the number of groups that have spoken about an event like this one.
    fn tellings(&self, groups: &[StepGroup], row: &Row, event: u32) -> usize {
        let is_like = |speech: &&Speech| {
            speech.row == row.source && row.is_repeat(self.run.trace, speech.told[0], event)
        };
        groups.iter().filter_map(StepGroup::speech).filter(is_like).count()
    }

    fn needs_examples(&self) -> bool {
        self.destination.as_ref().is_some_and(|it| it.narrates_repeats)
    }

    fn tellings_max(&self, row: &Row, event: u32) -> usize {
        let is_loss = self.run.trace.record(event).kind == RecordKind::Lost;
        match row.importance {
            Importance::Quiet => 0,
            Importance::Plain => 1 + usize::from(self.needs_examples() && is_loss),
            Importance::Key => KEY_TELLINGS_MAX,
        }
    }

    fn priority(&self, groups: &[StepGroup], row: &Row, event: u32) -> Priority {
        let is_new = self.tellings(groups, row, event) == 0;
        let is_distinct =
            is_new && self.other_run_rows.as_ref().is_some_and(|rows| !rows.contains(&row.source));
        match row.importance {
            Importance::Key if is_distinct => Priority::DistinctKey,
            Importance::Key if is_intervention(self.run.trace.record(event)) => {
                Priority::Intervention
            }
            Importance::Key if is_new => Priority::Key,
            Importance::Key => Priority::Repeat,
            _ if is_distinct || self.needs_examples() => Priority::DistinctPlain,
            _ => Priority::Plain,
        }
    }

    fn speech(&self, row: &Row, event: u32, priority: Priority) -> Speech {
        Speech {
            row: row.source,
            told: vec![event],
            events_by_move: vec![vec![event]],
            subtitle: Some(row.subtitle(self.run.trace, &[event])),
            is_key: row.importance == Importance::Key,
            priority,
        }
    }

    /// Returns the group of the last event, which has the destination's title if it is silent.
    fn last_speech(&self, row: &Row) -> Speech {
        let own = self.speech(row, self.end, Priority::Last);
        let Some(destination) = &self.destination else { return own };
        let speaks = row.importance != Importance::Quiet && self.is_shown(row, self.end);
        let words = match &destination.subtitle {
            Some(subtitle) => Some(subtitle.clone()),
            None if speaks => return own,
            None => destination.title.clone(),
        };
        Speech { subtitle: words, is_key: speaks && own.is_key, ..own }
    }

    /// Adds `event` to the latest spoken group, if its subtitle can be true of both. Any silent
    /// events between them then play under that subtitle. Returns whether it did.
    fn join(&self, groups: &mut Vec<StepGroup>, row: &Row, event: u32) -> bool {
        let is_last = event == self.end && self.destination.is_some();
        let stands_alone = is_last && self.destination.iter().any(|it| it.subtitle.is_some());
        let has_silence = groups.last().is_some_and(|it| matches!(it.kind, GroupKind::Silent));
        let Some(index) = groups.len().checked_sub(1 + usize::from(has_silence)) else {
            return false;
        };
        let StepGroup { to, kind: GroupKind::Spoken(speech), .. } = &mut groups[index] else {
            return false;
        };
        if stands_alone
            || speech.row != row.source
            || (event - *to) as usize > TOGETHER_MAX
            || !row.can_join(self.run.trace, &speech.told, event)
            || !self.is_shown(row, event)
        {
            return false;
        }
        let Some(moves) = self.extended(&speech.events_by_move, event) else { return false };
        speech.events_by_move = moves;
        speech.told.push(event);
        speech.subtitle = Some(row.subtitle(self.run.trace, &speech.told));
        if is_last {
            speech.priority = Priority::Last;
        }
        *to = event;
        groups.truncate(index + 1);
        true
    }

    /// Returns `moves` with the visible events up to `last`, unless that is too much for a
    /// subtitle.
    fn extended(&self, moves: &[Vec<u32>], last: u32) -> Option<Vec<Vec<u32>>> {
        let added = moves.last()?.last()? + 1..=last;
        let wait_ms: f64 = added.clone().map(|event| self.run.wait_ms(event)).sum();
        if wait_ms > JOINED_WAIT_MAX_MS {
            return None;
        }
        let mut all = moves.to_vec();
        for event in added.filter(|event| *event == last || self.has_move(*event)) {
            match all.last_mut().filter(|events| self.fits_into_move(events, event)) {
                Some(events) => events.push(event),
                None => all.push(vec![event]),
            }
        }
        (all.len() <= MOVES_MAX).then_some(all)
    }

    /// Whether `event` can play together with `events`. A message that is sent among them cannot.
    pub(super) fn fits_into_move(&self, events: &[u32], event: u32) -> bool {
        let record = self.run.trace.record(event);
        let is_message = matches!(record.kind, RecordKind::Deliver | RecordKind::Lost);
        let is_new = |cause: u32| {
            events.contains(&cause)
                || cause > events[0] && self.run.scene_change(event).moves_labeled_message
        };
        let is_their_message = is_message && record.cause.is_some_and(is_new);
        !is_their_message && events.len() < TOGETHER_MAX && self.run.view_options.room.is_some()
    }

    /// Whether the scene shows what the subtitle of `event` says.
    fn is_shown(&self, row: &Row, event: u32) -> bool {
        let change = self.run.scene_change(event);
        let is_crowded_out = change.is_significant() && !self.has_move(event);
        row.is_shown(self.run.trace, event, change) && !is_crowded_out
    }

    /// Whether `event` changes the picture. A phone's scene may have no room for a message. Finding
    /// that out takes two more scenes, so it is done only in a short range.
    pub(super) fn has_move(&self, event: u32) -> bool {
        let change = self.run.scene_change(event);
        let is_narrow = self.run.view_options.room == Some(Room::Narrow);
        if is_narrow && self.end - self.start <= SHORT_RANGE && !change.changes_items {
            return change.moves_labeled_message
                && self.run.message_items(event - 1) != self.run.message_items(event);
        }
        change.is_significant()
    }
}

/// Raises the priority of the key events that lead straight to the last one.
fn keep_causes(groups: &mut [StepGroup]) {
    let speeches = groups.iter_mut().rev().skip(1).filter_map(|group| match &mut group.kind {
        GroupKind::Spoken(speech) if speech.is_key => Some(speech),
        _ => None,
    });
    for speech in speeches.take(CAUSES) {
        speech.priority = speech.priority.max(Priority::Key);
    }
}

/// Raises the priority of the first key event after two runs have parted. The other run may have
/// such an event too, but only later.
fn keep_first_difference(groups: &mut [StepGroup]) {
    for group in groups {
        if let GroupKind::Spoken(speech) = &mut group.kind
            && speech.is_key
        {
            speech.priority = speech.priority.max(Priority::DistinctKey);
            return;
        }
    }
}

/// Returns the events of the earliest group with the lowest priority, if that is lower than
/// `kept`.
pub(super) fn least_important(groups: &[StepGroup], kept: Priority) -> Option<&[u32]> {
    let speech = groups.iter().filter_map(StepGroup::speech).min_by_key(|it| it.priority)?;
    (speech.priority < kept).then_some(&speech.told)
}
