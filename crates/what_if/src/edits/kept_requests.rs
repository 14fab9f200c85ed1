//! Keeps the requests of a script that a fault would stall, or trigger early.
//!
//! The link skips such a line of the script, and makes its request at the usual time, as in
//! `skip=5&do=0.crash.A~26ms.read.D`. That pair counts as the chapter's, and not as the reader's.
//!
//! A later fault of the script is kept too, while the system can survive it. Only the pattern knows
//! that, and which node it should hit. So it lists the fault with a time, such as `1.1s.crash.C`,
//! for each run that can have it. The link then gives that line this time, as in `skip=9.1.1s`.

use super::scripts::{ScriptLocation, longest_matching_script};
use crate::runs;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::link::intervention::split_time;
use lesson::run::Trace;
use lesson::run::trace::InterventionSource;
use sim::sorted::sort_by_key;
use sim::time::{Span, Time, parse_us};

/// The time from a fault to a request that was already overdue when that fault stalled it.
const OVERDUE_WAIT: Span = Span(1_000);

/// A conditional line of the script.
struct Request {
    line: u32,
    /// Its text in a link, without a time.
    text: String,
    /// Its time in the run without the reader's interventions.
    usual: Time,
}

/// A request that a link makes in place of its line.
pub(crate) struct Kept {
    pub script_line: u32,
    /// The index in the link's interventions.
    pub intervention_index: usize,
    time: Time,
}

/// The conditional lines of a chapter under some settings.
#[derive(Default)]
pub struct ConditionalRequests {
    /// The requests, in order.
    all: Vec<Request>,
    /// The usual time of the script's later fault, if it has one.
    later_fault: Option<Time>,
}

impl ConditionalRequests {
    /// Reads the requests from `scripted`, the run without the reader's interventions.
    pub(crate) fn read(lesson: &dyn AnyLesson, scripted: &Trace) -> ConditionalRequests {
        let mut declared = declared_lines(lesson, scripted);
        let later_fault = later_fault(&declared).and_then(|(line, _)| time_of(scripted, line));
        declared.retain(|(_, text)| split_time(text).is_none());
        let timed = |(line, text)| Some(Request { line, text, usual: time_of(scripted, line)? });
        let mut all: Vec<Request> = declared.into_iter().filter_map(timed).collect();
        sort_by_key(&mut all, |request| request.usual);
        ConditionalRequests { all, later_fault }
    }

    /// Returns the requests of the chapter at `place`, or none unless `link` adds to its script.
    pub fn of(
        lesson: &dyn AnyLesson,
        place: Option<ScriptLocation>,
        link: &Link,
    ) -> ConditionalRequests {
        let Some(place) = place else { return ConditionalRequests::default() };
        if link.interventions.is_empty() || link.skipped_lines.iter().any(|skip| skip == "all") {
            return ConditionalRequests::default();
        }
        match longest_matching_script(lesson, place, link) {
            Some(script) if script.interventions.len() < link.interventions.len() => {
                let unedited = Link { params: link.params.clone(), ..script };
                ConditionalRequests::read(lesson, &runs::baseline(lesson, &unedited))
            }
            _ => ConditionalRequests::default(),
        }
    }

    /// Returns `edited`, an edit of `link`, with the requests that it must keep from `since` on.
    pub fn keep_after(
        lesson: &dyn AnyLesson,
        place: Option<ScriptLocation>,
        (link, edited): (&Link, Link),
        since: Time,
    ) -> Link {
        let released = Self::of(lesson, place, link).unpin_requests_after(lesson, edited, since);
        Self::of(lesson, place, &released).pin_requests_after(lesson, released, since)
    }

    pub(crate) fn kept_in(&self, link: &Link) -> Vec<Kept> {
        self.all.iter().filter_map(|request| request.kept_in(link)).collect()
    }

    /// Returns `link` with the script's own lines in place of the requests kept after `since`. A
    /// request stays if its line would be due before that, and so change the past.
    pub fn unpin_requests_after(
        &self,
        lesson: &dyn AnyLesson,
        mut link: Link,
        since: Time,
    ) -> Link {
        for request in self.all.iter().rev() {
            if let Some(kept) = request.kept_in(&link).filter(|kept| kept.time > since) {
                let mut next = link.clone();
                next.interventions.remove(kept.intervention_index);
                next.skipped_lines.retain(|skip| *skip != kept.script_line.to_string());
                let due = || time_of(&runs::trial(lesson, &next), request.line);
                if since == Time(0) || due().is_none_or(|time| time >= since) {
                    link = next;
                }
            }
        }
        link.skipped_lines
            .retain(|skip| self.time_of_kept_fault(skip).is_none_or(|time| time <= since));
        link
    }

    /// Returns `link` with the requests that it needs to keep. Nothing changes before `since`.
    pub fn pin_requests_after(&self, lesson: &dyn AnyLesson, link: Link, since: Time) -> Link {
        let mut link = self.unpin_requests_after(lesson, link, since);
        // A kept line may trigger the later ones, so they are judged in a new run.
        while let Some(next) = self.keep_next(lesson, &link, since) {
            link = next;
        }
        link
    }

    /// Returns `link` with the first line that its run displaces, if there is one.
    fn keep_next(&self, lesson: &dyn AnyLesson, link: &Link, since: Time) -> Option<Link> {
        let is_open = |request: &&Request| !link.skipped_lines.contains(&request.line.to_string());
        let mut open = self.all.iter().filter(is_open).peekable();
        if open.peek().is_none() && self.later_fault.is_none() {
            return None;
        }
        let trace = runs::trial(lesson, link);
        let displaced = open.find(|request| request.is_displaced(&trace, since));
        let mut next = link.clone();
        if self.later_fault.is_some_and(|usual| displaced.is_none_or(|it| usual < it.usual))
            && let Some(skip) = self.stalled_fault(lesson, link, &trace, since)
        {
            next.skipped_lines.push(skip);
            return Some(next);
        }
        let request = displaced?;
        let is_overdue = request.usual < since;
        let time = if is_overdue { since.after(OVERDUE_WAIT) } else { request.usual };
        next.interventions.push(format!("{}.{}", time.exact(), request.text));
        next.skipped_lines.push(request.line.to_string());
        Some(next)
    }

    /// Returns the skip that keeps the later fault, if `trace`, the run of `link`, needs one.
    fn stalled_fault(
        &self,
        lesson: &dyn AnyLesson,
        link: &Link,
        trace: &Trace,
        since: Time,
    ) -> Option<String> {
        let (line, time) = later_fault(&declared_lines(lesson, trace))?;
        let planned = trace
            .interventions
            .iter()
            .find(|intervention| intervention.source == InterventionSource::Script(line))?;
        let is_stalled = planned.time.is_none() && !planned.skipped;
        let is_kept = link.skipped_lines.iter().any(|skip| self.time_of_kept_fault(skip).is_some());
        (is_stalled && !is_kept && time > since).then(|| format!("{line}.{}", time.exact()))
    }

    fn time_of_kept_fault(&self, skip: &str) -> Option<Time> {
        let (line, time) = parse_timed_skip(skip).filter(|_| self.later_fault.is_some())?;
        self.all.iter().all(|request| request.line != line).then_some(time)
    }
}

impl Request {
    /// Whether `trace` never makes it, or makes it early at `since` or later.
    fn is_displaced(&self, trace: &Trace, since: Time) -> bool {
        time_of(trace, self.line).is_none_or(|time| since <= time && time < self.usual)
    }

    fn kept_in(&self, link: &Link) -> Option<Kept> {
        if !link.skipped_lines.contains(&self.line.to_string()) {
            return None;
        }
        let follows_a_fault = |time: Time| {
            let mut all =
                link.interventions.iter().filter_map(|intervention| split_time(intervention));
            time > self.usual && all.any(|(other, _)| other.after(OVERDUE_WAIT) == time)
        };
        link.interventions.iter().enumerate().find_map(|(intervention_index, intervention)| {
            let (time, text) = split_time(intervention)?;
            let is_kept = text == self.text && (time == self.usual || follows_a_fault(time));
            is_kept.then_some(Kept { script_line: self.line, intervention_index, time })
        })
    }
}

fn declared_lines(lesson: &dyn AnyLesson, trace: &Trace) -> Vec<(u32, String)> {
    lesson.story().map(|story| story.conditional_requests(trace)).unwrap_or_default()
}

/// Returns the line and the time of the later fault among the `declared` lines.
fn later_fault(declared: &[(u32, String)]) -> Option<(u32, Time)> {
    declared.iter().find_map(|(line, text)| Some((*line, split_time(text)?.0)))
}

/// Returns the line and the time of a skip such as `9.1.1s`.
pub fn parse_timed_skip(skip: &str) -> Option<(u32, Time)> {
    let (line, time) = skip.split_once('.').filter(|_| skip.ends_with('s'))?;
    Some((line.parse().ok()?, Time(parse_us(time)?)))
}

/// Returns the time at which this line of the script is due, if it is ever triggered.
fn time_of(trace: &Trace, line: u32) -> Option<Time> {
    trace
        .interventions
        .iter()
        .find(|intervention| {
            intervention.source == InterventionSource::Script(line) && !intervention.skipped
        })?
        .time
}
