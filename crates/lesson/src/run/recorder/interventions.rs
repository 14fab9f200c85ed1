//! Schedules a run's commands and faults: those in the link, and those in the story's script. A
//! script line either has a fixed time or waits for a trigger. `skip=3` leaves out line 3, and
//! `skip=all` the whole script. `skip=3.40ms` leaves out only the line's trigger, so that it
//! happens at 40 ms.

use super::Recorder;
use crate::lesson::Lesson;
use crate::lesson::intervention;
use crate::lesson::story::{Cue, Moment};
use crate::lesson::text::describe_intervention;
use crate::link::Link;
use crate::link::complaint::Complaint;
use crate::run::limits::INTERVENTIONS_MAX;
use crate::run::trace::InterventionSource;
use sim::fault::Intervention;
use sim::simulation::{SameTimePriority, Simulation, Step};
use sim::time::{Span, Time, parse_us};
use std::ops::RangeInclusive;
use std::rc::Rc;

/// A script line that waits for its trigger.
#[derive(Clone)]
pub(super) struct PendingCue<L: Lesson> {
    pub(super) number: u32,
    pub(super) cue: Rc<Cue<L>>,
}

/// A triggered script line: its intervention, the delay before it applies, and its index in
/// `Trace::interventions`.
pub(super) type TriggeredCue<L> = (Intervention<L>, Span, u32);

/// Removes and returns the script lines that `moment` triggers.
pub(super) fn take_triggered<L: Lesson>(
    waiting: &mut Vec<PendingCue<L>>,
    moment: &Moment<'_, L>,
) -> Vec<TriggeredCue<L>> {
    let mut due = Vec::new();
    waiting.retain(|waiting| match waiting.cue.triggered_by(moment) {
        Some((intervention, delay)) => {
            due.push((intervention, delay, waiting.number));
            false
        }
        None => true,
    });
    due
}

/// Returns the numbers of the lines that `skip=text` leaves out of a script of `count` lines.
/// Returns `None` unless `text` is "all" or a valid line number, with or without a time.
pub(super) fn skipped_lines(text: &str, count: u32) -> Option<RangeInclusive<u32>> {
    match text.parse::<u32>() {
        Ok(line) if (1..=count).contains(&line) => Some(line..=line),
        _ if text == "all" => Some(1..=count),
        _ => fixed_time(text).filter(|(line, _)| (1..=count).contains(line)).map(|_| NO_LINES),
    }
}

const NO_LINES: RangeInclusive<u32> = RangeInclusive::new(1, 0);

/// Returns the line and the time of `skip=3.40ms`.
fn fixed_time(text: &str) -> Option<(u32, Time)> {
    let (line, time) = text.split_once('.').filter(|(_, time)| time.ends_with('s'))?;
    Some((line.parse().ok()?, Time(parse_us(time)?)))
}

/// Returns the script of `lesson`, with the fixed times that `link` gives to its lines.
pub(super) fn timed_script<L: Lesson>(lesson: &L, link: &Link) -> Vec<Cue<L>> {
    let mut script = lesson.script();
    for (line, time) in link.skipped_lines.iter().filter_map(|text| fixed_time(text)) {
        if let Some(cue) = script.get_mut((line as usize).wrapping_sub(1))
            && let Cue::At(_, intervention) | Cue::AfterCondition(_, _, intervention) = cue
        {
            *cue = Cue::At(time, intervention.clone());
        }
    }
    script
}

impl<L: Lesson> Recorder<'_, L> {
    fn plan(
        &mut self,
        source: InterventionSource,
        intervention: &Intervention<L>,
        time: Option<Time>,
    ) -> u32 {
        let text = describe_intervention(intervention, &self.builder.cast);
        let index = self.builder.add_intervention(source, text, time);
        self.replay.plan(index, intervention);
        index
    }

    pub(super) fn plan_link(&mut self, link: &Link, simulation: &mut Simulation<'_, L>) {
        let given = (0..).map(InterventionSource::Given).zip(&link.given_interventions);
        let all: Vec<_> =
            given.chain((0..).map(InterventionSource::Link).zip(&link.interventions)).collect();
        for (source, text) in all.iter().copied().take(INTERVENTIONS_MAX) {
            match intervention::parse_with_warning(self.lesson, &self.builder.cast, text) {
                Ok((time, intervention, warning)) => {
                    let warning = warning.map(|warning| Complaint::new(text, &warning));
                    self.builder.complaints.extend(warning);
                    let number = self.plan(source, &intervention, Some(time));
                    simulation.schedule_intervention(
                        (time, SameTimePriority::User),
                        intervention,
                        number,
                        None,
                    );
                }
                Err(why) => self.builder.add_invalid(source, text, why),
            }
        }
        self.builder.report_excess(&all);
    }

    pub(super) fn plan_script(&mut self, link: &Link, simulation: &mut Simulation<'_, L>) {
        let script = timed_script(self.lesson, link);
        let skipped = self.builder.skipped(&link.skipped_lines, script.len() as u32);
        for (line, cue) in (1..).zip(script) {
            let source = InterventionSource::Script(line);
            let number = match &cue {
                Cue::At(time, intervention) => self.plan(source, intervention, Some(*time)),
                Cue::AfterCondition(_, _, intervention) => self.plan(source, intervention, None),
                Cue::Sent(_, _, description) => {
                    self.builder.add_intervention(source, description.clone(), None)
                }
            };
            match cue {
                _ if skipped.contains(&line) => {
                    self.builder.interventions[number as usize].skipped = true
                }
                Cue::At(time, intervention) => simulation.schedule_intervention(
                    (time, SameTimePriority::Script),
                    intervention,
                    number,
                    None,
                ),
                cue => self.waiting.push(PendingCue { number, cue: Rc::new(cue) }),
            }
        }
    }

    /// Schedules the script lines that `step` triggered.
    pub(super) fn schedule_triggered(
        &mut self,
        due: Vec<TriggeredCue<L>>,
        step: &Step<L>,
        simulation: &mut Simulation<'_, L>,
    ) {
        for (intervention, delay, number) in due {
            let time = step.time.after(delay);
            self.builder.interventions[number as usize].time = Some(time);
            simulation.schedule_intervention(
                (time, SameTimePriority::Script),
                intervention,
                number,
                Some(step.index),
            );
        }
    }
}
