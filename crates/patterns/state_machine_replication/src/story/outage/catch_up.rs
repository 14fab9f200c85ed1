//! The catch-up after a repair: a waiting request is committed, the node gets the entries that it
//! has missed and applies them, and the event stream delivers its news.

use super::Case;
use super::effects::entries;
use crate::engine::machine::Action;
use crate::engine::message::Note;
use crate::story::facts::cluster::Crash;
use crate::story::facts::requests::{Request, requests};
use crate::story::wording::{LOGS, keys, name, term};
use crate::text::names;
use lesson::kit::words::capitalize;
use lesson::telling::{Question, Telling, intern_label};
use pieces::causes::noun_for_node;
use sim::NodeId;
use std::ops::RangeInclusive;

const REPLAYS: &str = "It gets the missing entries and applies them";
const WAYS_BACK: &[&str] =
    &[REPLAYS, "It copies the leader's current state", "The sensors send everything again"];

impl Case<'_> {
    pub(super) fn tell_catch_up(&self, story: &mut Telling, end: u32) {
        if !self.is_replicated() {
            return;
        }
        self.waiting_commit(story, end);
        match self.node {
            Some(node) => self.replay(story, node, end),
            None => self.news(story, end),
        };
    }

    /// Tells the commit of the most important request that has waited for the repair.
    fn waiting_commit(&self, story: &mut Telling, end: u32) -> Option<()> {
        let told = story.last_written_event().max(end);
        let committed = requests(self.run).into_iter().filter_map(|request| {
            let commit = *request.commits(self.run).first().filter(|it| it.at > told)?;
            let is_held =
                self.outage.nodes.contains(&request.op.node) || self.has_lost_majority(end);
            (is_held && request.ordered(self.run) < end).then_some((request, commit))
        });
        let (request, commit) = committed.min_by_key(|(it, _)| it.ask != Action::Alert)?;
        self.tell_commit(story, ["waiting-commit", "The copies are counted"], commit, &request)
    }

    /// Returns the first leader that `node` follows after `end`, with its term.
    pub(super) fn follows_again(&self, node: NodeId, end: u32) -> Option<(NodeId, u32)> {
        self.run.notes(end).iter().find_map(|(_, by, note)| match *note {
            Note::Follows { term, leader } if *by == node => Some((leader, term)),
            _ => None,
        })
    }

    /// Tells how `node` gets and applies the entries that were committed by `end`.
    fn replay(&self, story: &mut Telling, node: NodeId, end: u32) -> Option<()> {
        let run = self.run;
        let alert = Request::first(run, Action::Alert);
        let scripted = alert.and_then(|it| Crash::of_last_voter(run, it.sent));
        let is_told = story.event_of("same-state") >= Some(end);
        let state = |event| run.at(event, |now| now.world.node(node).server().cloned());
        let (before, committed) = (state(end)?, self.committed(end));
        if before.applied >= committed || is_told && scripted.is_some_and(|it| it.node == node) {
            return None;
        }
        let (at, ..) = *run.notes(end + 1).iter().find(|(_, by, note)| match note {
            Note::Committed { index, .. } => *by == node && *index >= committed,
            Note::Installed { last } => *by == node && last.index >= committed,
            _ => false,
        })?;
        let after = state(at)?;
        let own = run.notes(end + 1).iter().filter(|(event, by, _)| *event <= at && *by == node);
        let has_snapshot = own.clone().any(|(.., note)| matches!(note, Note::Installed { .. }));
        if !has_snapshot {
            self.missing_entries(story, node, end..=at);
        }
        let part = story.untold_part("replay", at, "The log is applied")?.focus(keys(&[node]));
        let mut who = name(node);
        if let Some(leader) =
            after.leader(node).filter(|id| *id != node && after.term > before.term)
        {
            let term = term(part, after.term);
            part.say(format!("{who} now follows {} in {term}.", name(leader)));
            who = "It".to_string();
        }
        let applied = entries(before.applied + 1, after.applied);
        part.say(if has_snapshot {
            format!("{who} gets a snapshot of the leader's state, and any later entries.")
        } else if after.applied == before.applied + 1 {
            format!("{who} learns that {applied} is committed, and applies it.")
        } else {
            format!("{who} learns that {applied} are committed, and applies them in order.")
        });
        let status = after.machine.view.status;
        part.say(if status == before.machine.view.status {
            "Its state is now the same as on every node with those entries.".to_string()
        } else {
            let status = names::status(status);
            format!("So it says that the machine is {status}, like every node with those entries.")
        });
        Some(())
    }

    /// Tells the entries that `node` appends during `events`, as the last of them are sent.
    fn missing_entries(
        &self,
        story: &mut Telling,
        node: NodeId,
        events: RangeInclusive<u32>,
    ) -> Option<()> {
        let (run, end) = (self.run, *events.start());
        let own =
            run.notes(end + 1).iter().filter(|(at, by, _)| events.contains(at) && *by == node);
        let mut batches = own.clone().filter_map(|(at, _, note)| match note {
            Note::Logged { prev, .. } => Some((*at, prev.index + 1)),
            _ => None,
        });
        let (_, first) = batches.clone().next().filter(|(_, it)| *it <= self.committed(end))?;
        let (arrival, _) = batches.next_back()?;
        let message = &run.trace.messages[run.trace.record(arrival).message? as usize];
        let is_overwritten = own.into_iter().any(|(.., note)| matches!(note, Note::Cut { .. }));
        let event = if is_overwritten { arrival } else { message.send_event.max(end) };
        let part = story.untold_part("missing-entries", event, "The logs are compared")?;
        part.focus(LOGS).say(format!(
            "{} leads, and keeps track of each follower's log. So it sends {} what that log lacks: \
             {}.",
            name(message.name.from),
            name(node),
            entries(first, self.log_end(node, arrival))
        ));
        if is_overwritten {
            part.say("That overwrites an entry which was [[never committed]].");
        }
        let reason = "Nodes that apply the same entries in the same order have the same state.";
        let text = intern_label(format!(
            "The log of {} is behind. How does that node reach the same state as the others?",
            names::node(node)
        ));
        part.answer_question(Question { text, options: WAYS_BACK }, REPLAYS, reason);
        Some(())
    }

    /// Tells the first news that a subscriber gets after `end`, if it dates from the outage.
    fn news(&self, story: &mut Telling, end: u32) -> Option<()> {
        let run = self.run;
        let missing = *self.outage.nodes.iter().find(|id| **id >= run.settings.stream())?;
        let (stopped, _) = super::shutdown(run)?;
        let (at, by, _) = run.notes(end).iter().find(|(_, by, note)| {
            matches!(note, Note::Took { .. })
                && (*by == missing || missing == run.settings.stream())
        })?;
        let keeper = if missing == run.settings.stream() { "leader" } else { "event stream" };
        (stopped < end).then_some(())?;
        story.untold_part("late-news", *at, "The news is sent again")?.say(format!(
            "{} now learns that the machine is [[shut down]]. The {keeper} has kept that news, and \
             repeats it until it is acknowledged.",
            capitalize(&noun_for_node(run, *by))
        ));
        Some(())
    }
}
