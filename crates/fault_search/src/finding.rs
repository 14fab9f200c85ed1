//! A failing run that the search found.

use super::scenario::Scenario;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::link::intervention::AnyIntervention;
use lesson::live::LIVE_MODE_PARAM;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use lesson::run::trial::Breach;
use serde::{Deserialize, Serialize};
use sim::time::Time;

/// The start of the `note=` that marks a link as a finding. The guarantee's name follows.
pub const FINDING_NOTE_PREFIX: &str = "breaks.";

/// A shortened run that breaks a guarantee.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Finding {
    /// The run, at the moment of the violation. It is a run of free play, unless the guarantee is
    /// judged at the end of a run or the run follows the story's script.
    pub link: Link,
    /// The guarantee's name.
    pub guarantee: String,
    /// The description of the violation.
    pub why: String,
    /// Number of faults in the run, without those of the story's script.
    pub faults: usize,
}

impl Finding {
    pub(super) fn new(lesson: &dyn AnyLesson, run: &Scenario, breach: &Breach) -> Finding {
        if breach.is_judged_at_end {
            return Finding::recorded(lesson, run, breach);
        }
        Finding::of(lesson, &retimed(lesson, live_at(run, breach), breach), breach)
    }

    /// Returns a finding that opens as a recorded run, at the event of the violation.
    pub(super) fn recorded(lesson: &dyn AnyLesson, run: &Scenario, breach: &Breach) -> Finding {
        let mut finding = Finding::of(lesson, run, breach);
        let trace = lesson.run(&finding.link);
        let verdict = trace.verdicts.iter().find(|it| it.name == breach.guarantee);
        let event = match verdict.map(|it| &it.status) {
            Some(VerdictStatus::Broken(event, _)) => *event,
            _ => trace.last(),
        };
        (finding.link.cursor_event, finding.link.notes) = (Some(event.to_string()), notes(breach));
        finding.link.origin = None;
        finding
    }

    fn of(lesson: &dyn AnyLesson, run: &Scenario, breach: &Breach) -> Finding {
        let (guarantee, why) = (breach.guarantee.to_string(), breach.why.clone());
        Finding { link: run.link(), guarantee, why, faults: run.fault_kinds(lesson).len() }
    }

    /// Returns a key that is lower for a run that is easier to follow.
    pub(super) fn size(&self) -> (usize, usize) {
        (self.link.interventions.len() + 2 * self.faults, self.faults)
    }

    /// Whether the run is so short that looking for a simpler one is not worth the wait.
    pub(super) fn is_simple(&self) -> bool {
        self.faults <= 1 && self.link.interventions.len() <= 3
    }
}

/// Returns `run` as free play, at the moment of `breach`.
pub(super) fn live_at(run: &Scenario, breach: &Breach) -> Scenario {
    let mut run = run.clone();
    run.base = run.base.with_param(LIVE_MODE_PARAM.0, Some(LIVE_MODE_PARAM.1));
    // A later intervention only kept the run going, which free play does anyway.
    run.interventions.retain(|(time, _)| *time <= breach.time);
    run.base.cursor_event = Some(breach.time.max(Time(1)).exact().to_string());
    (run.base.notes, run.base.origin) = (notes(breach), None);
    run
}

/// Moves each fault of a message that is not yet sent to the time of sending, where it takes
/// effect. Returns `run` itself if that would change the violation.
fn retimed(lesson: &dyn AnyLesson, run: Scenario, breach: &Breach) -> Scenario {
    if !run
        .interventions
        .iter()
        .any(|(_, intervention)| matches!(intervention, AnyIntervention::MessageFault(..)))
    {
        return run;
    }
    let trace = lesson.run(&run.link());
    let moved = run.with_faults_at_send_time(|name| {
        let message = trace.messages.iter().find(|it| it.name == name)?;
        Some(message.sent_at.min(breach.time))
    });
    let trace = lesson.run(&moved.link());
    if trace.complaints.is_empty() && has_breach(&trace, breach) { moved } else { run }
}

fn has_breach(trace: &Trace, breach: &Breach) -> bool {
    let verdict = trace.verdicts.iter().find(|it| it.name == breach.guarantee);
    match verdict.map(|it| &it.status) {
        Some(VerdictStatus::Broken(event, _)) => trace.record(*event).time == breach.time,
        _ => false,
    }
}

fn notes(breach: &Breach) -> Vec<String> {
    vec![format!("{FINDING_NOTE_PREFIX}{}", breach.guarantee)]
}
