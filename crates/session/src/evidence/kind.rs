//! The kinds of evidence, and how each is read from the records of a run.

use super::Evidence;
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{FaultIntervalKind, MessageOutcome, RecordKind};

/// A kind of evidence. Except for a fact, a clause asks for it by its name in lower case.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A note or a derived fact with this id.
    Fact,
    /// A message of this type leaves.
    Sent,
    /// A message of this type arrives.
    Got,
    /// A message of this type is lost.
    Lost,
    /// A message of this type arrives or is lost.
    Ended,
    /// An event of one of the `EVENT_KINDS`.
    Event,
    /// A step reaches this line of the pseudocode, even if it is off.
    Line,
    /// This rule is off.
    Off,
    /// An event breaks this guarantee.
    Breaks,
    /// The adaptive story has a part with this id.
    Part,
    /// The run opens.
    Start,
    /// The run's last event.
    End,
    /// A setting. The text is its value.
    Set,
    /// The violation that is being explained, of this guarantee.
    Failure,
    /// The settings do not promise that guarantee. The text is the reason.
    Unpromised,
    /// The first event that would be different with the blamed rule on.
    Differs,
    /// The learner intervenes with this verb. The text is its first argument, or its message.
    My,
    /// Like `My`, for an intervention of the exercise.
    Given,
    /// The learner chose a message that is never sent.
    Unsent,
    /// This metric is above the task's bound.
    Over,
    /// This metric is below the task's bound.
    Under,
    /// The goals are met, but not in the way that the task asks for.
    Unintended,
}

const KEYWORDS: [(&str, Kind); 21] = [
    ("sent", Kind::Sent),
    ("got", Kind::Got),
    ("lost", Kind::Lost),
    ("ended", Kind::Ended),
    ("event", Kind::Event),
    ("line", Kind::Line),
    ("off", Kind::Off),
    ("breaks", Kind::Breaks),
    ("part", Kind::Part),
    ("start", Kind::Start),
    ("end", Kind::End),
    ("set", Kind::Set),
    ("failure", Kind::Failure),
    ("unpromised", Kind::Unpromised),
    ("differs", Kind::Differs),
    ("my", Kind::My),
    ("given", Kind::Given),
    ("unsent", Kind::Unsent),
    ("over", Kind::Over),
    ("under", Kind::Under),
    ("unintended", Kind::Unintended),
];

/// The names that may follow `event`.
pub(super) const EVENT_KINDS: [&str; 12] = [
    "crash", "restart", "pause", "resume", "split", "repair", "clock", "disk", "request", "loss",
    "timer", "fsync",
];

impl Kind {
    /// Returns the kind with this keyword. Any other word is the id of a fact.
    pub fn named(word: &str) -> Kind {
        KEYWORDS.iter().find(|(keyword, _)| *keyword == word).map_or(Kind::Fact, |(_, kind)| *kind)
    }

    /// Returns the evidence of this kind that `trace` shows by itself.
    pub(super) fn recorded_in(self, trace: &Trace) -> Vec<Evidence> {
        let at = |name: &str, event: u32| Evidence::at(trace, self, name, event);
        let records = (0..).zip(&trace.records);
        let mut all = Vec::new();
        match self {
            Kind::Fact => records.for_each(|(event, record)| {
                for note in &record.notes {
                    all.push(Evidence { node: Some(note.node), ..at(note.fact_id, event) });
                }
            }),
            Kind::Sent | Kind::Got | Kind::Lost | Kind::Ended => all.extend(self.messages(trace)),
            Kind::Event => all.extend(events(trace)),
            Kind::Line => {
                for line in trace.algorithm.lines() {
                    let steps =
                        records.clone().filter(|it| it.1.pseudocode_lines.intersects(line.bit));
                    all.extend(steps.map(|(event, _)| at(line.id, event)));
                }
            }
            Kind::Off => {
                let off = trace.algorithm.lines().filter(|line| trace.algorithm.is_off(line));
                all.extend(off.map(|line| Evidence::new(self, line.id)));
            }
            Kind::Breaks => records.for_each(|(event, record)| {
                let broken = record.violated_guarantees.iter();
                all.extend(broken.map(|it| at(trace.verdicts[*it as usize].name, event)));
            }),
            Kind::Part => {
                all.extend(
                    trace.parts.iter().filter_map(|it| Some(at(it.name, it.trigger_event?))),
                );
            }
            Kind::Start => all.push(at("", trace.opening_event)),
            Kind::End => all.push(at("", trace.last())),
            _ => {}
        }
        all
    }

    fn messages(self, trace: &Trace) -> impl Iterator<Item = Evidence> {
        (0..).zip(&trace.messages).filter_map(move |(id, message)| {
            let event = match (self, message.outcome) {
                (Kind::Sent, _) => message.send_event,
                (Kind::Got | Kind::Ended, MessageOutcome::Arrived(event)) => event,
                (Kind::Lost | Kind::Ended, MessageOutcome::Lost(event, _)) => event,
                _ => return None,
            };
            Some(Evidence::about_message(trace, self, event, id))
        })
    }
}

/// Returns the events of each of the [`EVENT_KINDS`]. A fault without effect is none of them.
fn events(trace: &Trace) -> Vec<Evidence> {
    let mut all = Vec::new();
    for event in 0..=trace.last() {
        all.extend(event_kind(trace, event).map(|it| Evidence::at(trace, Kind::Event, it, event)));
    }
    // A node can also crash in the middle of a step.
    for interval in &trace.fault_intervals {
        if let FaultIntervalKind::Down(node) = interval.kind {
            let crash = Evidence::at(trace, Kind::Event, "crash", interval.start_event);
            all.push(Evidence { node: Some(node), ..crash });
        }
    }
    all
}

fn event_kind(trace: &Trace, event: u32) -> Option<&'static str> {
    Some(match (trace.record(event).kind, trace.fault_kind(event)) {
        (RecordKind::Command, _) => "request",
        (RecordKind::Lost, _) => "loss",
        (RecordKind::Timer, _) => "timer",
        (RecordKind::Fsynced, _) => "fsync",
        _ if trace.has_no_effect(event) => return None,
        (_, Some(FaultKind::Restart)) => "restart",
        (_, Some(FaultKind::Pause)) => "pause",
        (_, Some(FaultKind::Resume)) => "resume",
        (_, Some(FaultKind::Partition | FaultKind::CutConnections)) => "split",
        (_, Some(FaultKind::Repair)) => "repair",
        (_, Some(FaultKind::Clock)) => "clock",
        (_, Some(FaultKind::Disk)) => "disk",
        _ => return None,
    })
}
