//! The effects of an outage: an input that is lost, a new leader, a commit without the missing
//! node, and a request that has to wait.

use super::{Case, request_noun};
use crate::engine::machine::Action;
use crate::engine::message::Note;
use crate::story::elections::takeover;
use crate::story::facts::cluster::{Step, holders, next_win, nodes_where, steps};
use crate::story::facts::requests::{Order, Request, action_of, requests};
use crate::story::wording::{LOGS, MACHINE_AND_LOGS, name, share};
use crate::text;
use lesson::kit::words::capitalize;
use lesson::telling::Telling;
use pieces::causes::noun_for_node;
use sim::NodeId;

/// Returns the range of entries in words, such as "entries 3 to 5".
pub(super) fn entries(first: u32, last: u32) -> String {
    match last.saturating_sub(first) {
        0 => format!("entry {last}"),
        1 => format!("entries {first} and {last}"),
        _ => format!("entries {first} to {last}"),
    }
}

impl Case<'_> {
    pub(super) fn tell_effects(&self, story: &mut Telling) {
        self.unsent_input(story);
        if !self.is_replicated() {
            self.lost_input(story);
            return;
        }
        self.new_leader(story);
        // Chapter 3 tells the alert that waits behind its own partition.
        let is_told = story.event_of("minority-stuck").is_some();
        if is_told || self.stuck_entry(story).or_else(|| self.retry(story)).is_none() {
            self.commit_without_node(story);
        }
    }

    fn client(&self, id: NodeId) -> String {
        capitalize(&noun_for_node(self.run, id))
    }

    /// Tells the most important request that a crashed client does not send.
    fn unsent_input(&self, story: &mut Telling) -> Option<()> {
        let missed = self.run.orders().into_iter().filter_map(|order| {
            let event = order.event.filter(|it| self.outage.missed_commands.contains(it))?;
            Some((event, order.node, action_of(&order)?))
        });
        let (event, client, action) = missed.min_by_key(|(.., it)| *it != Action::Alert)?;
        let part = story.outage_part("unsent-input", event, "A request is due").focus(&["machine"]);
        if action == Action::Alert {
            part.say("The machine [[overheats]].");
        }
        part.say(format!(
            "{} is down, so it does not send its {}. No node hears of it, and a restart does not \
             make up for it.",
            self.client(client),
            request_noun(action)
        ));
        Some(())
    }

    /// Tells the most important request that is lost, and not repeated.
    fn lost_input(&self, story: &mut Telling) -> Option<()> {
        let lost = requests(self.run).into_iter().filter_map(|request| {
            Some((
                request,
                request.loss(self.run).filter(|it| self.outage.losses.contains(&it.at))?,
            ))
        });
        let (request, loss) = lost.min_by_key(|(it, _)| it.ask != Action::Alert)?;
        story.untold_part("lost-input", loss.at, "A request on its way")?.focus(LOGS).say(format!(
            "The {} from {} does not reach {}. It is sent only once, and no other node passes it \
             on.",
            request_noun(request.ask),
            noun_for_node(self.run, request.op.node),
            name(loss.node)
        ));
        Some(())
    }

    fn new_leader(&self, story: &mut Telling) -> Option<()> {
        let old = self.node.filter(|_| self.was_leader)?;
        let win = next_win(self.run, self.outage.start)?;
        let is_told = story.written_events().contains(&win.at)
            || story.event_of("two-leaders").is_some_and(|at| at >= win.at);
        (self.outage.lasts(win.at) && win.node != old && !is_told).then_some(())?;
        let part = takeover(self.run, story, ["replaced-leader", "An early election"], &win);
        part.say(format!("It replaces {}, whose heartbeats no longer arrive.", name(old)));
        part.is_about_outage = true;
        Some(())
    }

    /// Tells the most important request that a leader appends without a majority.
    fn stuck_entry(&self, story: &mut Telling) -> Option<()> {
        let run = self.run;
        let stuck = requests(run).into_iter().filter_map(|request| {
            let append = *request.appends(run, u32::MAX).first()?;
            let mut copies = request.copies(run);
            copies.retain(|it| self.outage.lasts(it.at) && !self.has_majority(it.at));
            let at = copies.last().map_or(append.at, |it| it.at);
            let is_stored = |id| self.log_end(id, at) >= append.index;
            let count = nodes_where(run, &is_stored).count();
            let is_stuck = self.outage.lasts(at) && !self.has_majority(at);
            (is_stuck && count < run.settings.initial_voters().majority())
                .then_some((request, at, count))
        });
        let (request, at, count) = stuck.min_by_key(|(it, ..)| it.ask != Action::Alert)?;
        let part = story.untold_part("stuck-entry", at, "An entry waits")?.focus(MACHINE_AND_LOGS);
        let (copies, noun) = (share(run, part, count), request_noun(request.ask));
        part.say(format!(
            "Only {copies} nodes have the {noun}, and no other node can be reached. That is no \
             majority, so it is not committed, and no node acts on it."
        ));
        Some(())
    }

    /// Tells the first retry that only a repair can help.
    fn retry(&self, story: &mut Telling) -> Option<()> {
        let run = self.run;
        let all = requests(run);
        let (at, request) = run.notes(self.outage.start).iter().find_map(|it| {
            let (at, client, Note::AsksAgain { op, .. }) = it else { return None };
            let is_stuck = self.outage.lasts(*at)
                && (self.outage.nodes.contains(client) || !self.has_majority(*at));
            Some((*at, *all.iter().find(|request| is_stuck && request.op == *op)?))
        })?;
        let (client, noun) = (self.client(request.op.node), request_noun(request.ask));
        let part = story.untold_part("waiting-request", at, "A request waits for its reply")?;
        part.focus(MACHINE_AND_LOGS)
            .say(format!("{client} gets no reply to its {noun}, and retries."));
        if self.outage.nodes.contains(&request.op.node) {
            part.say("But no try crosses the cut.");
        } else {
            let group = share(run, part, run.at(at, |now| run.settings.largest_group(now.world)));
            part.say(format!(
                "Only {group} nodes can work together, which is too few for any commit."
            ));
        }
        if request.ask == Action::Alert && request.applications(run).iter().all(|it| it.at > at) {
            part.say("Meanwhile, the machine [[overheats]].");
        }
        Some(())
    }

    /// Tells the first commit of a request after the written parts that the missing node lacks.
    fn commit_without_node(&self, story: &mut Telling) -> Option<()> {
        let (run, node) = (self.run, self.node?);
        let told = story.last_written_event();
        let (commit, index, request) = requests(run).into_iter().find_map(|request| {
            let (commit, index) = (*request.commits(run).first()?, request.index(run)?);
            let is_missed = self.outage.lasts(commit.at) && self.log_end(node, commit.at) < index;
            (commit.at > told && is_missed).then_some((commit, index, request))
        })?;
        self.tell_commit(story, ["commit-without", "The cluster carries on"], commit, &request)?;
        story
            .parts
            .last_mut()?
            .say(format!("{} is not needed, and lacks entry {index}.", name(node)));
        Some(())
    }

    /// Adds a part about the leader's `commit` of `request`.
    pub(super) fn tell_commit(
        &self,
        story: &mut Telling,
        [id, title]: [&'static str; 2],
        commit: Step,
        request: &Request,
    ) -> Option<()> {
        let count = holders(self.run, commit, request.index(self.run)?)?.count();
        let part = story.outage_part(id, commit.at, title).focus(MACHINE_AND_LOGS);
        let (copies, noun) = (share(self.run, part, count), request_noun(request.ask));
        let effect = if request.ask == Action::Alert { " and shuts the machine down" } else { "" };
        part.say(format!(
            "{copies} nodes store the {noun}. That is a majority, so {} commits it{effect}.",
            name(commit.node)
        ));
        Some(())
    }

    pub(super) fn log_end(&self, node: NodeId, event: u32) -> u32 {
        self.run.at(event, |now| now.world.node(node).server().map_or(0, |it| it.log.last().index))
    }

    /// Returns the highest index that any node has committed by `event`.
    pub(super) fn committed(&self, event: u32) -> u32 {
        let notes = self.run.notes(0).iter().take_while(|(at, ..)| *at <= event);
        let indexes = notes.filter_map(|(.., note)| match note {
            Note::Committed { index, .. } => Some(*index),
            _ => None,
        });
        indexes.max().unwrap_or(0)
    }

    /// Says what waits for the repair at `event`.
    pub(super) fn backlog(&self, event: u32) -> Option<String> {
        let is_due = |it: &Order| action_of(it) == Some(Action::Alert) && it.due_event < event;
        if self.run.orders().iter().any(is_due) && super::shutdown(self.run).is_none() {
            return Some("The machine [[overheats]], and no node acts on an alert.".to_string());
        }
        let node = self.node.filter(|_| self.is_replicated())?;
        if !self.has_majority(event) {
            return Some("Without a majority, the nodes can commit nothing.".to_string());
        }
        let (own, committed) = (self.log_end(node, event), self.committed(event));
        let has_missed = steps(self.run, &|it| matches!(it, Note::Committed { .. }))
            .iter()
            .any(|it| self.outage.lasts(it.at) && it.at <= event);
        Some(if has_missed && own < committed {
            let missed = entries(own + 1, committed);
            format!("The other nodes have committed {missed}, which {} lacks.", text::node(node))
        } else {
            format!("The other nodes have a majority without {}.", text::node(node))
        })
    }
}
