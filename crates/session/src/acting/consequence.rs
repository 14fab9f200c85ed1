//! The stops of a live run that is presented. After an action, the clock runs to its consequence.
//! From there, a clicker moves from one piece of news in the feed to the next, and back over the
//! same stops.
//!
//! The consequence is the first news that the run would lack without the action. Near news of any
//! kind comes before later news, so that the scene still shows the action.

use super::free_play::time_text;
use crate::reducer::on_demand;
use crate::{Action, SPEEDS, Session};
use lesson::link::Link;
use lesson::live::{FeedItem, LOOKAHEAD_S, Outcome};
use lesson::run::trace::{RecordKind, Trace};
use sim::sorted::{SortedMap, SortedSet};
use sim::time::Time;
use std::rc::Rc;
use view::Target;

/// The clock speeds up if it would take longer than this to reach a stop, in ms on the screen.
const WAIT_MS: u64 = 5_000;
/// Number of the feed's newest entries in which news is looked for.
const ENTRIES: usize = 12;
/// Without news in the trace, the search goes on for this many screen seconds beyond its end.
const FURTHER_S: u64 = 3 * LOOKAHEAD_S;
/// A run with more events is not simulated again for the search, which would freeze the page.
const SEARCHED_MAX: u32 = 5_000;

/// The clicker's state in a live run that is presented.
#[derive(Clone, Default)]
pub(crate) struct Clicker {
    /// The times at which it has stopped.
    visited: SortedMap<Time, Cause>,
    /// The moment at which the running clock stops.
    pub next_stop: Option<Stop>,
}

/// The moment to which the clock is running.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct Stop {
    pub(crate) time: Time,
    /// The least speed on the way, in percent.
    speed: u16,
}

/// The reason for which the clock stops.
#[derive(Copy, Clone, PartialEq, Eq)]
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

impl Session {
    /// Whether the run is shown in presentation mode.
    pub fn is_in_presentation_mode(&self) -> bool {
        self.is_presented
    }

    /// Whether the clock of a live run goes on until it is paused.
    pub fn runs_until_paused(&self) -> bool {
        self.live.is_some() && self.playing && self.clicker.next_stop.is_none()
    }

    /// Returns the speed of a live run's clock, in percent.
    pub fn clock_speed(&self) -> u16 {
        self.clicker.next_stop.map_or(self.speed, |stop| stop.speed.max(self.speed))
    }

    /// Returns the news at the moment at which a live run is paused.
    pub fn pause_summary(&self) -> Option<Rc<str>> {
        let now = self.live.filter(|_| !self.playing)?.now;
        if self.clicker.visited.get(&now) == Some(&Cause::Quiet) {
            return Some("There is no further consequence so far.".into());
        }
        let here = (1..=self.cursor).rev().take_while(|at| self.trace.record(*at).time == now);
        let feed = self.feed(ENTRIES);
        // A mere message says less than the outcome of the latest action.
        let has_outcome = feed.first().is_some_and(|item| !item.lines.is_empty());
        let readers = &READERS[..READERS.len() - usize::from(has_outcome)];
        let news =
            readers.iter().find_map(|read| here.clone().find_map(|at| read(&self.trace, at)))?;
        // The outcome of an earlier entry needs that entry's title.
        let entry =
            feed.iter().position(|item| item.lines.contains(&Outcome::Sentence(news.clone())));
        let earlier = entry.filter(|index| *index > 0);
        Some(earlier.map_or(news.clone(), |index| format!("{} {news}", feed[index].title).into()))
    }

    /// Returns the time of the stop before the present one. A branch has none before its first
    /// action, because the story's part comes before that.
    pub fn previous_stop(&self) -> Option<Time> {
        let time = |event| self.trace.record(event).time;
        let feed = if self.is_branch() { self.feed(usize::MAX) } else { Vec::new() };
        let first = feed.iter().rfind(|item| item.is_learner_action());
        let start = first.map_or(self.live_start(), |item| item.time);
        let now = self.intervention_time();
        let visited = self.clicker.visited.keys().copied().rfind(|it| *it < now);
        let earliest = visited.unwrap_or(start).max(start);
        // Between two stops, the clock has passed only news that was no consequence.
        let is_retracing = visited.is_some() && self.clicker.visited.keys().any(|it| *it >= now);
        let past = (1..=self.cursor).rev().skip_while(|at| time(*at) >= now);
        let mut past = past.take_while(|at| !is_retracing && time(*at) > earliest);
        let step = past.find(|at| is_step(&self.trace, *at));
        (start < now).then(|| step.map_or(earliest, time))
    }

    /// Returns the presented live run after `action`, or `None` if presenting makes no difference.
    pub(crate) fn update_presented(&self, action: &Action) -> Option<Session> {
        let paused_at = |time| Session { playing: false, ..self.clone() }.at_time(time);
        let next = match (action, self.clicker.next_stop) {
            (Action::AdvanceLiveClock(time), Some(stop)) if *time >= stop.time => {
                return Some(paused_at(stop.time));
            }
            (Action::Speed(speed), Some(stop)) => {
                let stop = Some(Stop { speed: *speed, ..stop });
                return Some(Session { speed: *speed, ..self.clone() }.with_stop(stop));
            }
            (Action::NextPart | Action::Part(1..), Some(stop)) => paused_at(stop.time),
            (Action::NextPart, None) => self.clone().running_to_next_stop(),
            (Action::Part(1..), None) => {
                let next = self.clone().running_to_next_stop();
                let time =
                    next.clicker.next_stop.map_or(next.intervention_time(), |stop| stop.time);
                Session { playing: false, ..next }.at_time(time)
            }
            (Action::Part(_), _) => {
                paused_at(self.previous_stop().unwrap_or(self.intervention_time()))
            }
            _ => return None,
        };
        // An open menu would hold the clock.
        let has_menu = matches!(next.selected, Some(Target::Node(_) | Target::Message(_)));
        Some(if has_menu { next.with_selection(None) } else { next })
    }

    /// Returns this session, which `action` made of `before`, with the stop that its clock runs to.
    pub(crate) fn with_stop_after(mut self, before: &Session, action: &Action) -> Session {
        self.is_presented =
            if let Action::SetPresentationMode(it) = action { *it } else { before.is_presented };
        if !self.is_presented || self.live.is_none() {
            return self.with_stop(None);
        }
        (on_demand::later().with_live_stop)(self, before, action)
    }

    /// Like [`Session::with_stop_after`], for a live run that is presented.
    pub(crate) fn with_live_stop(mut self, before: &Session, action: &Action) -> Session {
        if !self.link.same_run(&before.link) {
            // An action keeps the past, but any other change replays it.
            let (is_action, now) =
                (matches!(action, Action::AddIntervention(_)), self.intervention_time());
            self.clicker.visited.retain(|time, _| is_action && *time < now);
        }
        // Free play that runs by itself goes on, as it does outside a presentation.
        let is_stepped = self.is_branch() || !before.runs_until_paused();
        let is_same_moment = self.intervention_time() == before.intervention_time();
        match action {
            Action::AddIntervention(text)
                if text.starts_with("traffic.") || text.starts_with("chaos.") =>
            {
                let is_on = !text.ends_with(".off");
                Session { playing: is_on || before.runs_until_paused(), ..self }.with_stop(None)
            }
            Action::AddIntervention(_) if is_stepped => self.running_to_consequence(),
            Action::Open(_) if before.live.is_none() && self.is_branch() && is_same_moment => {
                self.running_to_consequence()
            }
            _ if !self.playing => self.with_stop(None),
            _ if is_stepped && !self.link.same_run(&before.link) => self.running_to_next_stop(),
            _ => self,
        }
    }

    /// Starts the clock towards the consequence of the link's last action. If the action causes no
    /// later news, it is its own consequence.
    fn running_to_consequence(self) -> Session {
        if self.trace.last() > SEARCHED_MAX {
            return self.running_to_next_stop();
        }
        let mut stem = self.link.clone();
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
        let further = || within(&self.run_ahead(&self.link, FURTHER_S)?, FURTHER_S);
        let time = within(&self.trace, 0).or_else(further).unwrap_or(self.intervention_time());
        self.running_to(time)
    }

    /// Starts the clock towards the next visited stop, or else the next news. Without any, it runs
    /// to the last message that is not routine, or else as far as the trace reaches.
    fn running_to_next_stop(mut self) -> Session {
        let now = self.intervention_time();
        let visited = self.clicker.visited.keys().copied().find(|it| *it > now);
        if let Some(time) = visited.filter(|_| self.clicker.visited.keys().any(|it| *it <= now)) {
            return self.running_to(time);
        }
        let link =
            Link { cursor_event: Some(time_text(self.intervention_time())), ..self.link.clone() };
        if let Some(trace) = self.trace.extend_live_run(&link) {
            self = self.with_trace(trace);
        }
        let step = |trace: &Trace| {
            Some(trace.record(self.later_events(trace).find(|at| is_step(trace, *at))?).time)
        };
        let trace = &self.trace;
        let message = || self.later_events(trace).rfind(|at| message_news(trace, *at).is_some());
        if let Some(time) = step(trace).or_else(|| step(&self.run_ahead(&link, FURTHER_S)?)) {
            return self.running_to(time);
        }
        let end = message()
            .map(|at| trace.record(at).time)
            .or_else(|| Some(trace.live()?.simulated_until));
        let end = end.unwrap_or(now);
        self.clicker.visited.insert(end, Cause::Quiet);
        self.running_to(end)
    }

    /// Returns the run of `link`, reaching `further_s` screen seconds further than it would now.
    fn run_ahead(&self, link: &Link, further_s: u64) -> Option<Trace> {
        let run = self.trace.live().filter(|_| self.trace.last() <= SEARCHED_MAX)?;
        let time = self.intervention_time().after(run.setup.span_of_screen_ms(further_s * 1_000));
        Some(self.lesson?.run(&Link { cursor_event: Some(time_text(time)), ..link.clone() }))
    }

    fn later_events(&self, trace: &Trace) -> std::ops::RangeInclusive<u32> {
        trace.event_at(self.intervention_time()) + 1..=trace.last()
    }

    fn running_to(mut self, time: Time) -> Session {
        for time in [self.intervention_time(), time] {
            self.clicker.visited.entry(time).or_insert(Cause::News);
        }
        let (Some(run), wait) = (self.trace.live(), time.since(self.intervention_time())) else {
            return self;
        };
        let is_quick =
            |speed: &u16| run.setup.span_of_screen_ms(WAIT_MS * u64::from(*speed) / 100) >= wait;
        let speeds = [self.speed].into_iter().chain(SPEEDS);
        let speed = speeds.into_iter().find(is_quick).unwrap_or(self.speed);
        let stop = (wait.0 > 0).then_some(Stop { time, speed });
        Session { playing: stop.is_some(), ..self }.with_stop(stop)
    }

    fn with_stop(mut self, stop: Option<Stop>) -> Session {
        self.clicker.next_stop = stop;
        self
    }
}
