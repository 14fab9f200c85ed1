//! The stops of a live run that is presented. After an action, the clock runs to its consequence.
//! From there, a clicker moves from one piece of news in the feed to the next, and back over the
//! same stops.
//!
//! The consequence is the first news that the run would lack without the action. Near news of any
//! kind comes before later news, so that the scene still shows the action.

use super::free_play::time_text;
use crate::{ActingView, SPEEDS};
use lesson::link::Link;
use lesson::live::{FeedItem, LOOKAHEAD_S, Outcome};
use lesson::run::trace::{RecordKind, Trace};
use sim::sorted::{SortedMap, SortedSet};
use sim::time::Time;
use std::rc::Rc;

/// The clock speeds up if it would take longer than this to reach a stop, in ms on the screen.
const WAIT_MS: u64 = 5_000;
/// Number of the feed's newest entries in which news is looked for.
const ENTRIES: usize = 12;
/// Without news in the trace, the search goes on for this many screen seconds beyond its end.
const FURTHER_S: u64 = 3 * LOOKAHEAD_S;
/// A run with more events is not simulated again for the search, which would freeze the page.
const SEARCHED_MAX: u32 = 5_000;

/// The clicker's state in a live run that is presented.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Clicker {
    /// The times at which it has stopped.
    visited: SortedMap<Time, Cause>,
    /// The moment at which the running clock stops.
    next_stop: Option<Stop>,
}

impl Clicker {
    /// Returns the time at which the running clock stops.
    pub(crate) fn next_stop(&self) -> Option<Time> {
        self.next_stop.map(|stop| stop.time)
    }

    /// Returns the first visited stop after `now`, if the reader is retracing them.
    pub(crate) fn retraced_stop(&self, now: Time) -> Option<Time> {
        let later = self.visited.keys().copied().find(|it| *it > now);
        later.filter(|_| self.visited.keys().any(|it| *it <= now))
    }

    /// Heads from `now` for `stop`, unless the clock is there already.
    pub(crate) fn head_for(&mut self, now: Time, stop: Stop) {
        if stop.cause == Cause::Quiet {
            self.visited.insert(stop.time, Cause::Quiet);
        }
        for time in [now, stop.time] {
            self.visited.entry(time).or_insert(Cause::News);
        }
        self.next_stop = (stop.time > now).then_some(stop);
    }

    /// Lets the learner's `speed` replace the one that was chosen for the way.
    pub(crate) fn set_speed(&mut self, speed: u16) {
        self.next_stop = self.next_stop.map(|stop| Stop { speed, ..stop });
    }

    pub(crate) fn cancel(&mut self) {
        self.next_stop = None;
    }

    /// Forgets the stops from `time` on.
    pub(crate) fn forget_from(&mut self, time: Time) {
        self.visited.retain(|visited, _| *visited < time);
    }
}

/// The moment to which the clock is running.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct Stop {
    time: Time,
    cause: Cause,
    /// The least speed on the way, in percent.
    speed: u16,
}

/// The reason for which the clock stops.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Cause {
    News,
    /// No further news was found.
    Quiet,
}

/// Returns the sentence of one kind that an event adds, if any.
type Reader = fn(&Trace, u32) -> Option<Rc<str>>;

/// The kinds of news, the most telling first.
const READERS: [Reader; 3] = [feed_news, announcement, message_news];

/// Returns the title or the outcome that `event` adds to the feed.
fn feed_news(trace: &Trace, event: u32) -> Option<Rc<str>> {
    let journal = &trace.live()?.journal;
    let feed = |event, most| journal.feed_at(event, trace.record(event).time, most);
    let before = feed(event.checked_sub(1)?, ENTRIES + 1);
    let news = |item: &FeedItem| {
        let old = before.iter().find(|old| old.id == item.id);
        let told = item.lines.iter().rev().find_map(|outcome| match outcome {
            Outcome::Sentence(text) if old.is_none_or(|it| !it.lines.contains(outcome)) => {
                Some(text.clone())
            }
            _ => None,
        });
        told.or_else(|| old.is_none().then(|| item.title.clone()))
    };
    feed(event, ENTRIES).iter().filter(|item| item.id > 0).find_map(news)
}

fn announcement(trace: &Trace, event: u32) -> Option<Rc<str>> {
    let record = trace.record(event);
    Some(format!("{} {}", record.text, record.notes.first()?.text).into())
}

/// Returns the caption of an event in which a message arrives or is lost, unless that is routine.
fn message_news(trace: &Trace, event: u32) -> Option<Rc<str>> {
    let record = trace.record(event);
    let is_routine = trace.messages[record.message? as usize].is_routine;
    (!is_routine || record.kind == RecordKind::Lost).then(|| record.text.as_str().into())
}

/// Whether a clicker stops at `event`.
fn is_step(trace: &Trace, event: u32) -> bool {
    feed_news(trace, event).is_some()
}

impl ActingView<'_> {
    /// Whether the clock of a live run goes on until it is paused.
    pub fn runs_until_paused(self) -> bool {
        self.live().is_some() && self.is_playing() && self.free_play().clicker.next_stop.is_none()
    }

    /// Returns the speed of a live run's clock, in percent.
    pub fn clock_speed(self) -> u16 {
        self.free_play()
            .clicker
            .next_stop
            .map_or(self.transport().speed(), |stop| stop.speed.max(self.transport().speed()))
    }

    /// Returns the news at the moment at which a live run is paused.
    pub fn pause_summary(self) -> Option<Rc<str>> {
        let now = self.live().filter(|_| !self.is_playing())?.now;
        if self.free_play().clicker.visited.get(&now) == Some(&Cause::Quiet) {
            return Some("There is no further consequence so far.".into());
        }
        let here = (1..=self.cursor()).rev().take_while(|at| self.trace().record(*at).time == now);
        let feed = self.feed(ENTRIES);
        // A mere message says less than the outcome of the latest action.
        let has_outcome = feed.first().is_some_and(|item| !item.lines.is_empty());
        let readers = &READERS[..READERS.len() - usize::from(has_outcome)];
        let news =
            readers.iter().find_map(|read| here.clone().find_map(|at| read(self.trace(), at)))?;
        // The outcome of an earlier entry needs that entry's title.
        let entry =
            feed.iter().position(|item| item.lines.contains(&Outcome::Sentence(news.clone())));
        let earlier = entry.filter(|index| *index > 0);
        Some(earlier.map_or(news.clone(), |index| format!("{} {news}", feed[index].title).into()))
    }

    /// Returns the time of the stop before the present one. A branch has none before its first
    /// action, because the story's part comes before that.
    pub fn previous_stop(self) -> Option<Time> {
        let time = |event| self.trace().record(event).time;
        let feed = if self.free_play().is_branch() { self.feed(usize::MAX) } else { Vec::new() };
        let first = feed.iter().rfind(|item| item.is_learner_action());
        let start = first.map_or(self.live_start(), |item| item.time);
        let now = self.intervention_time();
        let visited = self.free_play().clicker.visited.keys().copied().rfind(|it| *it < now);
        let earliest = visited.unwrap_or(start).max(start);
        // Between two stops, the clock has passed only news that was no consequence.
        let is_retracing =
            visited.is_some() && self.free_play().clicker.visited.keys().any(|it| *it >= now);
        let past = (1..=self.cursor()).rev().skip_while(|at| time(*at) >= now);
        let mut past = past.take_while(|at| !is_retracing && time(*at) > earliest);
        let step = past.find(|at| is_step(self.trace(), *at));
        (start < now).then(|| step.map_or(earliest, time))
    }

    /// Returns the stop at the consequence of the link's last action, unless the run is too long to
    /// search. If the action causes no later news, it is its own consequence.
    pub(crate) fn consequence(self) -> Option<Stop> {
        if self.trace().last() > SEARCHED_MAX {
            return None;
        }
        let mut stem = self.link().clone();
        stem.interventions.pop();
        let within = |trace: &Trace, further_s| {
            let without = self.run_ahead(&stem, further_s)?;
            READERS.iter().find_map(|read| {
                let anyway = self.later_events(&without).filter_map(|at| read(&without, at));
                let anyway: SortedSet<Rc<str>> = anyway.collect();
                let is_caused = |at: &u32| read(trace, *at).is_some_and(|it| !anyway.contains(&it));
                Some(trace.record(self.later_events(trace).find(is_caused)?).time)
            })
        };
        let further = || within(&self.run_ahead(self.link(), FURTHER_S)?, FURTHER_S);
        let time = within(self.trace(), 0).or_else(further).unwrap_or(self.intervention_time());
        Some(self.stop_at(time))
    }

    /// Returns the stop at the next news in the run of `link`, which continues this one. Without
    /// any, it is at the last message that is not routine, or else at the end of the trace.
    pub(crate) fn next_news(self, link: &Link) -> Stop {
        let step = |trace: &Trace| {
            Some(trace.record(self.later_events(trace).find(|at| is_step(trace, *at))?).time)
        };
        let trace = self.trace();
        let message = || self.later_events(trace).rfind(|at| message_news(trace, *at).is_some());
        if let Some(time) = step(trace).or_else(|| step(&self.run_ahead(link, FURTHER_S)?)) {
            return self.stop_at(time);
        }
        let end = message()
            .map(|at| trace.record(at).time)
            .or_else(|| Some(trace.live()?.simulated_until));
        Stop { cause: Cause::Quiet, ..self.stop_at(end.unwrap_or(self.intervention_time())) }
    }

    /// Returns the run of `link`, reaching `further_s` screen seconds further than it would now.
    fn run_ahead(self, link: &Link, further_s: u64) -> Option<Trace> {
        let run = self.trace().live().filter(|_| self.trace().last() <= SEARCHED_MAX)?;
        let time = self.intervention_time().after(run.setup.span_of_screen_ms(further_s * 1_000));
        Some(self.lesson()?.run(&Link { cursor_event: Some(time_text(time)), ..link.clone() }))
    }

    fn later_events(self, trace: &Trace) -> std::ops::RangeInclusive<u32> {
        trace.event_at(self.intervention_time()) + 1..=trace.last()
    }

    /// Returns a stop at `time`, with a speed at which the clock soon gets there.
    pub(crate) fn stop_at(self, time: Time) -> Stop {
        let wait = time.since(self.intervention_time());
        let is_quick = |speed: &u16| {
            let screen_ms = WAIT_MS * u64::from(*speed) / 100;
            self.trace().live().is_none_or(|run| run.setup.span_of_screen_ms(screen_ms) >= wait)
        };
        let speed = [self.transport().speed()]
            .into_iter()
            .chain(SPEEDS)
            .find(is_quick)
            .unwrap_or(self.transport().speed());
        Stop { time, cause: Cause::News, speed }
    }
}
