//! Tells the reader's crash or cut: the query that waits, fails over or gets old data, and the
//! update or the result that ends that.

use super::chapters::SCREEN;
use super::durations::age;
use super::facts::query::Query;
use super::facts::{first_note, is_central};
use super::{Run, first_query};
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::message::{Message, Note, Why};
use crate::scene::cue::RESULT;
use crate::text::short_duration;
use lesson::kit::words::{capitalize, english_list};
use lesson::telling::{Offer, Outage, Outcome, Recovery, Telling};
use pieces::causes::{because_clause, message_obstacle, noun_for_node};

struct Case<'c> {
    run: &'c Run<'c>,
    outage: &'c Outage<'c>,
    /// The queries that get their results after the outage has begun, in order.
    queries: Vec<Query<'c>>,
}

pub(super) fn outage<'r>(run: &Run<'r>, outage: &Outage, story: &mut Telling) -> Option<Recovery> {
    let received = run.notes(outage.start).iter().filter_map(|(.., note)| match note {
        Note::Received { op, .. } => Query::find(run, op.number),
        _ => None,
    });
    let case = Case { run, outage, queries: received.collect() };
    // A story that waits for a repair stops while the laptop still retries.
    let stop = case.lost_query(story).filter(|_| outage.end.is_none());
    case.second_attempt(story);
    let is_final = |&Outcome { event, .. }: &Outcome| {
        let has_ended = |note: &Note| {
            matches!(note, Note::Received { .. } | Note::Sold { .. } | Note::NothingToSell)
        };
        let is_over = first_note(run, event, &has_ended).is_some_and(|(at, _)| at == event);
        let message = run.trace.record(event).message.map(|it| &run.end.payloads[it as usize]);
        // An order to sell is sent only once.
        let is_unsold = matches!(message, Some(Message::Sell { .. }));
        stop.is_none_or(|stop| event < stop)
            && (is_over || is_unsold || outage.missed_commands.contains(&event))
    };
    outage.tell_results(story, &is_final);
    let Some(end) = outage.end else {
        let waiting = case.waiting(story.last_told_event().max(outage.start));
        return Some(Recovery::Pending { effects: &[], waiting });
    };
    case.refresh(story, end);
    if case.has_spoiled_query() {
        let mut later = case.queries.iter().filter(|query| query.received > end);
        match later.next() {
            Some(query) => _ = case.next_result(story, query),
            None if outage.requests.is_empty() => {
                let (label, request) = ("Send the query again".into(), "ask.M".into());
                return Some(Recovery::Request(Offer::request(label, "Skip the query", request)));
            }
            None => {}
        }
    }
    let requests = outage.changed_results.iter().filter(|it| it.event < run.trace.last());
    let settled = requests.map(|it| it.event).max().unwrap_or(end);
    Some(outage.recovery(story, settled, &case.cost(), case.lesson()))
}

impl Case<'_> {
    /// Tells the first loss that leaves the manager without a result, and returns its event.
    fn lost_query(&self, story: &mut Telling) -> Option<u32> {
        let run = self.run;
        let (event, index, lost) = self.outage.losses.iter().find_map(|event| {
            let index = run.trace.record(*event).message? as usize;
            let lost = match &run.end.payloads[index] {
                Message::Ask { .. } => "Her query is lost",
                Message::Answer(_) if !self.outage.has_crashed(MANAGER) => "Her result is lost",
                Message::Rows { id, .. } if id.query > 0 && self.outage.has_crashed(ENGINE) => {
                    "The rows for her query are lost"
                }
                _ => return None,
            };
            Some((*event, index, lost))
        })?;
        let why =
            because_clause(run, message_obstacle(run, &run.trace.messages[index], event), event);
        story.untold_part("lost-query", event, "The manager waits")?.focus(SCREEN).say(format!(
            "{lost}{why}. Nothing tells the [[manager]], so her laptop sends the query again only \
             after {}.",
            short_duration(run.settings.manager_timeout())
        ));
        Some(event).filter(|at| *at > story.last_written_event())
    }

    /// Tells the first timeout at a missing replica, unless the chapter does.
    fn second_attempt(&self, story: &mut Telling) -> Option<()> {
        story.event_of("second-attempt").is_none().then_some(())?;
        let has_timeout = |query: &&Query| {
            let retry = query.sub_queries.iter().find_map(|it| it.retry);
            retry.is_some_and(|it| it.why == Why::TimedOut && it.at > self.outage.start)
        };
        let mut part = first_query::retry_part(self.run, self.queries.iter().find(has_timeout)?)?;
        (part.id, part.is_about_outage) = ("failover", true);
        story.parts.push(part);
        Some(())
    }

    /// Says what the missing machine means for queries after the event `told`.
    fn waiting(&self, told: u32) -> Option<String> {
        let (run, it) = (self.run, self.run.settings);
        let node = *self.outage.nodes.first()?;
        if node <= ENGINE {
            return Some("No query gets a result.".to_string());
        }
        (!is_central(run) && it.replicas > 1 && it.replica_of(node) == 0).then_some(())?;
        let replica = it.replica(it.source_of(node), 1);
        let as_of = run.at(told, |shot| Some(shot.world.node(replica).source()?.as_of))?;
        let seconds =
            run.trace.record(told).time.0.saturating_sub(as_of.0.try_into().ok()?) / 1_000_000;
        (seconds > 1).then(|| {
            format!("Its replica gets no updates, so that data is now over {seconds} seconds old.")
        })
    }

    /// Whether the outage has kept a result from the manager, or a source from a result.
    fn has_spoiled_query(&self) -> bool {
        let is_partial =
            |query: &Query| self.outage.lasts(query.answered) && !query.answer.absent.is_empty();
        let is_on_the_way = self.outage.nodes.iter().any(|node| *node <= ENGINE);
        let has_changed = !self.outage.changed_results.is_empty();
        has_changed && (is_on_the_way || self.queries.iter().any(is_partial))
    }

    /// Tells the first update or central copy after `end` that makes up for a missed one.
    fn refresh(&self, story: &mut Telling, end: u32) -> Option<()> {
        let run = self.run;
        let lacks = |id| self.outage.nodes.contains(&id);
        if is_central(run) {
            self.outage.has_crashed(ENGINE).then_some(())?;
            let is_copy =
                |note: &Note| matches!(note, Note::Copied { missing, .. } if missing.is_empty());
            let (event, _) = first_note(run, end, &is_copy)?;
            story.untold_part("refresh", event, "The sources are copied")?.say(
                "The [[central database]] has copied every source again, so it can answer queries.",
            );
            return Some(());
        }
        (run.time_between(self.outage.start, end) >= run.settings.tick).then_some(())?;
        let (event, update) = run.end.deliveries().find(|(at, it)| {
            let is_update = matches!(it.message, Message::Replicate { .. });
            *at > end && is_update && (lacks(it.from) || lacks(it.to))
        })?;
        story.untold_part("refresh", event, "The next update")?.say(format!(
            "{} gets an update from its primary. Each update carries all changes so far, so this \
             one makes up for those that are missing.",
            capitalize(&noun_for_node(run, update.to))
        ));
        Some(())
    }

    /// Tells the first result after the repair.
    fn next_result(&self, story: &mut Telling, query: &Query) -> Option<()> {
        query.is_sound(self.run).then_some(())?;
        story.parts.retain(|part| !part.is_about_outage || part.event != query.received);
        let part = story.untold_part("next-result", query.received, "The next result")?;
        part.focus(SCREEN).cues(&[RESULT]).say("A query of the [[manager]] gets through.");
        part.say(format!(
            "It has the rows of every source, and the oldest are {} old.",
            age(self.run, query.answer.age())
        ));
        Some(())
    }

    fn cost(&self) -> String {
        // The offered query has no counterpart in the baseline.
        let offered = self.outage.requests.first().map_or(u32::MAX, |event| *event);
        let changed = self.outage.changed_results.iter().filter(|it| it.event < offered);
        let rows = changed.filter_map(|it| it.row.as_ref()).filter(|row| !row.is_final_state);
        let subjects: Vec<String> = rows.map(|row| row.subject.to_lowercase()).collect();
        match subjects.len() {
            0 => format!("Your {} has changed no result.", self.outage.noun),
            _ => format!("Your {} has affected {}.", self.outage.noun, english_list(&subjects)),
        }
    }

    fn lesson(&self) -> &'static str {
        let it = self.run.settings;
        match self.outage.nodes.first().copied() {
            Some(MANAGER) => "A query changes no data, so it is safe to send it again.",
            Some(ENGINE) if is_central(self.run) => "Every query depends on the one central copy.",
            Some(ENGINE) => "Every query needs the engine, but the data is safe at the sources.",
            _ if is_central(self.run) => {
                "A central copy answers without its sources, but a sale has to reach one."
            }
            Some(id) if it.replica_of(id) > 0 => {
                "Another machine can answer for a replica, but only after a timeout."
            }
            _ if it.replicas == 1 => {
                "Without a replica, a missing source leaves a gap in the result."
            }
            _ => "A replica hides the loss of its primary, but its data ages.",
        }
    }
}
