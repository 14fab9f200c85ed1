//! Keeps the requests of a script that a fault would stall, or trigger early.
//!
//! The link skips such a line of the script, and makes its request at the usual time, as in
//! `skip=5&do=0.crash.A~26ms.read.D`. That pair counts as the chapter's, and not as the reader's.

use super::baselines::Baselines;
use crate::lesson::AnyLesson;
use crate::link::Link;
use crate::link::intervention::split_time;
use crate::run::Trace;
use crate::run::trace::Source;
use crate::sim::sorted::sort_by_key;
use crate::sim::time::{Span, Time};
use crate::story::origin::Origin;
use crate::story::scripts::script_in;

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
    pub line: u32,
    /// The index in the link's interventions.
    pub index: usize,
    time: Time,
}

/// The conditional requests of a chapter under some settings, in order.
#[derive(Default)]
pub(crate) struct Requests(Vec<Request>);

impl Requests {
    /// Reads the requests from `scripted`, the run without the reader's interventions.
    pub fn read(lesson: &dyn AnyLesson, scripted: &Trace) -> Requests {
        let declared = lesson.story().map(|story| story.requests_of(scripted)).unwrap_or_default();
        let timed = |(line, text)| Some(Request { line, text, usual: time_of(scripted, line)? });
        let mut all: Vec<Request> = declared.into_iter().filter_map(timed).collect();
        sort_by_key(&mut all, |request| request.usual);
        Requests(all)
    }

    /// Returns the requests of the chapter `origin`, or none unless `link` adds to its script.
    pub fn of(
        lesson: &dyn AnyLesson,
        origin: Option<Origin>,
        link: &Link,
        baselines: &Baselines,
    ) -> Requests {
        let Some(Origin::Chapter(index, part)) = origin else { return Requests::default() };
        if link.acts.is_empty() || link.skips.iter().any(|skip| skip == "all") {
            return Requests::default();
        }
        match script_in(lesson, (index, part), link) {
            Some(script) if script.acts.len() < link.acts.len() => {
                let unedited = Link { params: link.params.clone(), ..script };
                Requests::read(lesson, &baselines.run(lesson, &unedited))
            }
            _ => Requests::default(),
        }
    }

    pub fn kept_in(&self, link: &Link) -> Vec<Kept> {
        self.0.iter().filter_map(|request| request.kept_in(link)).collect()
    }

    /// Returns `link` with the script's own lines in place of the requests kept after `since`.
    pub fn release(&self, mut link: Link, since: Time) -> Link {
        for request in self.0.iter().rev() {
            if let Some(kept) = request.kept_in(&link).filter(|kept| kept.time > since) {
                link.acts.remove(kept.index);
                link.skips.retain(|skip| *skip != kept.line.to_string());
            }
        }
        link
    }

    /// Returns `link` with the requests that it needs to keep. Nothing changes before `since`.
    pub fn keep(&self, lesson: &dyn AnyLesson, link: Link, since: Time) -> Link {
        let mut link = self.release(link, since);
        // A kept request may trigger the later lines, so they are judged in a new run.
        while let Some(request) = self.first_displaced(lesson, &link, since) {
            let is_overdue = request.usual < since;
            let time = if is_overdue { since.after(OVERDUE_WAIT) } else { request.usual };
            link.acts.push(format!("{}.{}", time.exact(), request.text));
            link.skips.push(request.line.to_string());
        }
        link
    }

    fn first_displaced(
        &self,
        lesson: &dyn AnyLesson,
        link: &Link,
        since: Time,
    ) -> Option<&Request> {
        let is_open = |request: &&Request| !link.skips.contains(&request.line.to_string());
        let mut open = self.0.iter().filter(is_open).peekable();
        open.peek()?;
        let trace = lesson.run(link);
        open.find(|request| {
            time_of(&trace, request.line).is_none_or(|time| since <= time && time < request.usual)
        })
    }
}

impl Request {
    fn kept_in(&self, link: &Link) -> Option<Kept> {
        if !link.skips.contains(&self.line.to_string()) {
            return None;
        }
        let follows_a_fault = |time: Time| {
            let mut all = link.acts.iter().filter_map(|act| split_time(act));
            time > self.usual && all.any(|(other, _)| other.after(OVERDUE_WAIT) == time)
        };
        link.acts.iter().enumerate().find_map(|(index, act)| {
            let (time, text) = split_time(act)?;
            let is_kept = text == self.text && (time == self.usual || follows_a_fault(time));
            is_kept.then_some(Kept { line: self.line, index, time })
        })
    }
}

/// Returns the time at which this line of the script is due, if it is ever triggered.
fn time_of(trace: &Trace, line: u32) -> Option<Time> {
    trace.acts.iter().find(|act| act.source == Source::Script(line) && !act.skipped)?.time
}
