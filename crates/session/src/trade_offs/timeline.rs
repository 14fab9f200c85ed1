//! The marks on the timeline of a demonstration, and the places of their labels.

use super::staging::interventions;
use super::{DemonstrationRun, Playback};
use lesson::CommandSpec;
use lesson::link::intervention::split_time;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::InterventionSource;
use lesson::text::capitalize;
use sim::sorted::sort_by_key;

/// The names of the two sides.
pub const SIDE_LABELS: [&str; 2] = ["Before", "Now"];
/// Interventions that are closer than this share a mark, in pixels.
const MARK_PX: f64 = 22.0;
/// A generous width of a label's character, and the space between labels, in pixels.
const CHARACTER_PX: f64 = 7.2;
const GAP_PX: f64 = 10.0;
/// Labels may reach this far beyond the ends of the timeline, in pixels.
const OVERHANG_PX: f64 = 12.0;
/// A shorter timeline has no labels for the outcomes, in pixels.
const SHORT_PX: f64 = 300.0;
/// A longer description is no label.
const LABEL_CHARACTERS: usize = 24;

/// The faults that have a label, with that for one and that for several.
const FAULTS: [(FaultKind, MarkKind, &str, &str); 12] = [
    (FaultKind::Restart, MarkKind::Repair, "Restart", "restarts"),
    (FaultKind::Resume, MarkKind::Repair, "Resume", "resume"),
    (FaultKind::Repair, MarkKind::Repair, "Repair", "repairs"),
    (FaultKind::Crash, MarkKind::Fault, "Crash", "crashes"),
    (FaultKind::Pause, MarkKind::Fault, "Pause", "pauses"),
    (FaultKind::Clock, MarkKind::Fault, "Clock", "clocks"),
    (FaultKind::Disk, MarkKind::Fault, "Disk", "disks"),
    (FaultKind::Loss, MarkKind::Fault, "Loss", "losses"),
    (FaultKind::Duplicate, MarkKind::Fault, "Duplicate", "duplicates"),
    (FaultKind::Delay, MarkKind::Fault, "Delay", "delays"),
    (FaultKind::Partition, MarkKind::Fault, "Split", "splits"),
    (FaultKind::CutConnections, MarkKind::Fault, "Cut", "cuts"),
];

#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum MarkKind {
    Request,
    Fault,
    Repair,
    Outcome,
    /// The outcome of the side that ends worse.
    WorseOutcome,
}

/// A mark on the timeline. Places are in pixels from its start.
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineMark {
    pub kind: MarkKind,
    pub x: f64,
    /// It is empty if there is no room for it.
    pub label: String,
    /// The place of the label's center.
    pub label_x: f64,
    /// The label to use where `label` does not fit.
    short: String,
}

impl TimelineMark {
    fn new(kind: MarkKind, x: f64, label: String, short: String) -> TimelineMark {
        TimelineMark { kind, x, label, label_x: x, short }
    }

    pub fn is_outcome(&self) -> bool {
        matches!(self.kind, MarkKind::Outcome | MarkKind::WorseOutcome)
    }

    /// Returns half the width that the label needs.
    pub(crate) fn reach(&self) -> f64 {
        (self.label.chars().count() as f64 * CHARACTER_PX + GAP_PX) / 2.0
    }
}

impl Playback {
    /// Returns the marks of a timeline that is `width` pixels long, from left to right.
    pub fn marks(&self, commands: &[CommandSpec], width: f64) -> Vec<TimelineMark> {
        let sides = &self.demonstration.runs;
        let place = |position: f64| position / self.end_position * width;
        let mut given: Vec<TimelineMark> = Vec::new();
        for (index, side) in sides.iter().enumerate() {
            for event in interventions(&side.trace) {
                let Some((position, is_own)) = self.position(index, event) else { continue };
                if is_own || index == 0 {
                    let x = place(position);
                    given.push(intervention((side, event), commands, &self.demonstration.title, x));
                }
            }
        }
        sort_by_key(&mut given, |mark| mark.x as u64);
        let mut groups: Vec<Vec<TimelineMark>> = Vec::new();
        for mark in given {
            match groups.last_mut().filter(|group| mark.x - group[0].x < MARK_PX) {
                Some(group) => group.push(mark),
                None => groups.push(vec![mark]),
            }
        }
        let mut marks: Vec<TimelineMark> = groups.iter().map(|group| merged(group)).collect();
        let ends = sides.iter().zip(SIDE_LABELS).zip(0..);
        for ((side, name), index) in
            ends.filter(|((side, _), _)| !side.outcome.timeline_label.is_empty())
        {
            let label = match side.outcome.timeline_label.as_str() {
                _ if width < SHORT_PX => String::new(),
                words if sides.len() == 1 => capitalize(words),
                words => format!("{name}: {words}"),
            };
            let kind = if side.is_worse { MarkKind::WorseOutcome } else { MarkKind::Outcome };
            if let Some((position, _)) = self.position(index, side.outcome.event) {
                marks.push(TimelineMark::new(kind, place(position), label.clone(), label));
            }
        }
        sort_by_key(&mut marks, |mark| mark.x as u64);
        while let Some(index) = spread(&mut marks, width) {
            let mark = &mut marks[index];
            mark.label = if mark.label == mark.short { String::new() } else { mark.short.clone() };
        }
        marks
    }
}

/// Returns the mark of an event. A request is named by its verb if `title` uses that word.
fn intervention(
    (side, event): (&DemonstrationRun, u32),
    commands: &[CommandSpec],
    title: &str,
    x: f64,
) -> TimelineMark {
    let (trace, record) = (&side.trace, side.trace.record(event));
    let (text, lowercase) = (record.text.trim_end_matches('.'), record.text.to_lowercase());
    let fitting = |text: &str| (text.chars().count() <= LABEL_CHARACTERS).then(|| text.to_string());
    let words = || lowercase.split(' ').chain(record.notes.iter().map(|note| note.fact_id));
    let mentions = |stem: &str| words().any(|word| word.starts_with(stem));
    if let Some(injected) = trace.fault_kind(event) {
        let known = FAULTS.iter().find(|fault| fault.0 == injected);
        let (kind, short) = known.map_or((MarkKind::Fault, ""), |fault| (fault.1, fault.2));
        return TimelineMark::new(kind, x, fitting(text).unwrap_or(short.into()), short.into());
    }
    let typed = record.intervention.and_then(|intervention| {
        match trace.interventions[intervention as usize].source {
            InterventionSource::Link(index) => {
                split_time(side.link.interventions.get(index as usize)?)?.1.split('.').next()
            }
            _ => None,
        }
    });
    // A line of a script has no verb, but its description usually has.
    let is_meant =
        |it: &&CommandSpec| typed.map_or_else(|| mentions(it.verb), |own| own == it.verb);
    let command = commands.iter().find(is_meant);
    let node = record.node.map_or("", |node| trace.name(node));
    let short = command.map_or_else(|| node.to_string(), |it| capitalize(it.verb));
    let label = command
        .filter(|it| typed.is_some() && !title.contains(it.verb))
        .and_then(|it| fitting(it.label));
    TimelineMark::new(MarkKind::Request, x, label.unwrap_or_else(|| short.clone()), short)
}

/// Returns one mark for `group`: "3 crashes" or "Crash, Write".
fn merged(group: &[TimelineMark]) -> TimelineMark {
    let mut names: Vec<String> = Vec::new();
    for TimelineMark { short, .. } in group.iter().filter(|mark| !mark.short.is_empty()) {
        let count = group.iter().filter(|other| other.short == *short).count();
        let name = match FAULTS.iter().find(|fault| fault.2 == short) {
            _ if count == 1 => short.clone(),
            Some(fault) => format!("{count} {}", fault.3),
            None => format!("{short} ×{count}"),
        };
        if !names.contains(&name) {
            names.push(name);
        }
    }
    match (group, names.first()) {
        ([_, _, ..], Some(first)) => {
            let short = if names.len() > 1 { format!("{first}, …") } else { first.clone() };
            TimelineMark::new(group[0].kind, group[0].x, names.join(", "), short)
        }
        _ => group[0].clone(),
    }
}

/// Moves the labels apart. If one of them then leaves its mark, returns the one to shorten.
fn spread(marks: &mut [TimelineMark], width: f64) -> Option<usize> {
    let margin = OVERHANG_PX + GAP_PX / 2.0;
    let mut edge = -margin;
    for mark in marks.iter_mut().filter(|mark| !mark.label.is_empty()) {
        mark.label_x = mark.x.max(edge + mark.reach());
        edge = mark.label_x + mark.reach();
    }
    edge = width + margin;
    for mark in marks.iter_mut().rev().filter(|mark| !mark.label.is_empty()) {
        mark.label_x = mark.label_x.min(edge - mark.reach());
        edge = mark.label_x - mark.reach();
    }
    let labeled = || (0..marks.len()).filter(|index| !marks[*index].label.is_empty());
    // An outcome's label names its side, so it may stand beside its mark.
    let is_astray =
        |it: &TimelineMark| !it.is_outcome() && (it.label_x - it.x).abs() > it.reach() - GAP_PX;
    let astray = labeled().find(|index| is_astray(&marks[*index]));
    let astray = astray.or(labeled().next().filter(|_| edge < -margin - 0.5))?;
    let is_long = |index: &usize| marks[*index].label != marks[*index].short;
    Some(labeled().filter(is_long).find(|index| index.abs_diff(astray) <= 1).unwrap_or(astray))
}
