//! Plays the runs of ordinary links, each up to its own `at`.

use super::playback::PlaybackKind;
use super::{Demonstration, DemonstrationRun, DrawingOptions, FigureUnit, Outcome, Playback};
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::RecordKind;
use sim::time::Time;
use std::rc::Rc;

/// How far excerpts have been played for the first time.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FirstPlayPhase {
    /// They rest before their first event.
    Waiting,
    Playing,
    /// They have reached their stops.
    Stopped,
}

/// A run to play, with the texts around its scene.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Excerpt {
    /// The run. It stops at the link's `at`, or else at its end.
    pub link: Link,
    /// The time before which nothing is played.
    pub start: Time,
    pub label: &'static str,
    /// The line that appears at the stop. It can quote a metric of the run, as in
    /// `{save_latency_ms}`, and `{wait_ms}`, the time from the latest request to the stop.
    pub outcome_text: &'static str,
    /// Whether that line is bad news.
    pub is_bad_outcome: bool,
}

impl Excerpt {
    /// Returns the side that plays `trace`, which is the run of the link in `lesson`.
    pub fn demonstration_run(
        &self,
        lesson: &'static dyn AnyLesson,
        trace: Trace,
    ) -> DemonstrationRun {
        let at =
            self.link.cursor_event.as_deref().and_then(|at| at.split('.').next()?.parse().ok());
        let event = at.unwrap_or(u32::MAX).min(trace.last());
        let metrics = trace.metrics.iter().map(|metric| (metric.name, metric.value));
        let mut text = self.outcome_text.to_string();
        for (name, value) in metrics.chain([("wait_ms", wait_ms(&trace, event))]) {
            let unit = if name.ends_with("_ms") { FigureUnit::Millis } else { FigureUnit::Number };
            text = text.replace(&format!("{{{name}}}"), &unit.text(value));
        }
        DemonstrationRun {
            label: self.label.to_string(),
            lesson,
            link: self.link.clone(),
            trace: Rc::new(trace),
            start: self.start,
            outcome: Outcome::new(event, "", text),
            is_worse: self.is_bad_outcome,
        }
    }
}

fn wait_ms(trace: &Trace, event: u32) -> Option<f64> {
    let request = (0..=event).rfind(|at| trace.record(*at).kind == RecordKind::Command)?;
    Some(trace.record(event).time.since(trace.record(request).time).as_ms())
}

impl Playback {
    /// Lays out the sides of excerpts. It stops when the last of them has reached its event.
    pub fn of_excerpts(runs: Vec<DemonstrationRun>) -> Playback {
        let stop_time = runs.iter().map(DemonstrationRun::time).max().unwrap_or_default();
        let title = String::new();
        let shown = Demonstration {
            title,
            runs,
            stop_time,
            is_same_script: false,
            card_quotes_own_run: false,
        };
        Playback::of(Rc::new(shown), PlaybackKind::Excerpts, &DrawingOptions::default())
    }
}
