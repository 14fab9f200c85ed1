//! The scripted requests and faults of the quorum workloads: the story, the probe and the busy
//! doctors. Sets their timing, the allergies that doctors write, and which clinics are slow or
//! crash.

use super::adaptive::{A, Now};
use crate::engine::message::{Command, Message, Note, OpKind};
use crate::engine::record::letter;
use crate::{Quorum, Workload, text};
use lesson::Cue;
use sim::{Fault, Intervention, MessageFault, NodeId, Span, Time};

/// Returns the scripted interventions of the selected workload.
pub(crate) fn script(quorum: &Quorum) -> Vec<Cue<Quorum>> {
    match quorum.workload {
        Workload::Scenario => scenario(quorum),
        Workload::Probe => probe(quorum),
        Workload::Busy => busy(quorum),
        Workload::Empty => Vec::new(),
    }
}

/// Returns the scenario's lines that wait for the end of a request, each with its text in a link.
pub(super) fn conditional_lines(quorum: &Quorum) -> Vec<(u32, String)> {
    let mut lines = Vec::new();
    for (line, cue) in (1..).zip(script(quorum)) {
        let (verb, clinic) = match cue {
            Cue::AfterCondition(.., Intervention::Command(clinic, Command::Read)) => {
                ("read", clinic)
            }
            Cue::AfterCondition(.., Intervention::Fault(Fault::Restart(clinic))) => {
                ("restart", clinic)
            }
            _ => continue,
        };
        lines.push((line, format!("{verb}.{}", letter(clinic.0))));
    }
    lines
}

/// Returns the value for a scripted write. Values may repeat, since versions distinguish the
/// copies.
fn allergy(number: u64) -> &'static str {
    const ALL: [&str; 7] =
        ["penicillin", "latex", "peanuts", "aspirin", "pollen", "bee stings", "iodine"];
    ALL[(number % 7) as usize]
}

fn write(at: NodeId, value: &str) -> Intervention<Quorum> {
    Intervention::Command(at, Command::Write(value.to_string()))
}

fn read(at: NodeId) -> Intervention<Quorum> {
    Intervention::Command(at, Command::Read)
}

/// The default scenario. A doctor writes. With N ≥ 3, one clinic has crashed. With N ≥ 5, another
/// is slow. Once the write has succeeded or failed, the crashed clinic restarts and the other
/// doctors read.
fn scenario(quorum: &Quorum) -> Vec<Cue<Quorum>> {
    let n = quorum.n;
    let last = NodeId(n - 1);
    let mut cues = Vec::new();
    let slow = (n >= 5).then(|| NodeId(n - 2));
    if let Some(to) = slow {
        let delay = quorum.delay.times(12);
        let is_slow_write = move |from, receiver, message: &Message| {
            (from, receiver) == (A, to) && matches!(message, Message::Write { .. })
        };
        cues.push(Cue::sent(
            is_slow_write,
            MessageFault::Delay(delay),
            text::slow_write(to, delay),
        ));
    }
    if n >= 3 {
        cues.push(Cue::at(Time(3_000), Intervention::Fault(Fault::Crash(last))));
    }
    cues.push(Cue::at(Time(6_000), write(A, "penicillin")));
    if n >= 3 {
        let restart = Intervention::Fault(Fault::Restart(last));
        cues.push(Cue::after_condition(ended(OpKind::Write, 1), Span::ms(2), restart));
    }
    let first_reader = match (quorum.clients, slow) {
        (1, _) => A,
        (_, Some(slow)) => slow,
        (_, None) => NodeId(1 % n),
    };
    cues.push(Cue::after_condition(ended(OpKind::Write, 1), Span::ms(6), read(first_reader)));
    for doctor in 3..=quorum.clients {
        let at = NodeId((doctor - 2) % n);
        let earlier = usize::from(doctor - 2);
        cues.push(Cue::after_condition(ended(OpKind::Read, earlier), Span::ms(6), read(at)));
    }
    cues
}

/// The probe workload: sequential writes, then one read. The setting `after` is the time from the
/// end of the last write to the start of the read. This is the experiment of Probabilistically
/// Bounded Staleness (Bailis and others 2012).
fn probe(quorum: &Quorum) -> Vec<Cue<Quorum>> {
    let Quorum { writes, after, .. } = *quorum;
    let reader = NodeId(1 % quorum.n);
    let mut cues = vec![Cue::at(Time(0), write(A, allergy(0)))];
    for number in 1..writes {
        let earlier = number as usize;
        let next = write(A, allergy(number.into()));
        cues.push(Cue::after_condition(ended(OpKind::Write, earlier), Span(0), next));
    }
    cues.push(Cue::after_condition(ended(OpKind::Write, writes as usize), after, read(reader)));
    cues
}

/// The busy workload. Each doctor alternates between writes and reads, with one request every four
/// mean message delays. The doctors start one delay apart, and are assigned to the clinics
/// round-robin.
fn busy(quorum: &Quorum) -> Vec<Cue<Quorum>> {
    const TURNS: u64 = 6;
    let mut cues = Vec::new();
    for turn in 0..TURNS {
        for doctor in 0..u64::from(quorum.clients) {
            let at = NodeId((doctor % u64::from(quorum.n)) as u16);
            let time = Time(quorum.delay.0 * (turn * 4 + doctor) + 1_000);
            let request = match (turn + doctor) % 2 {
                0 => write(at, allergy(turn * u64::from(quorum.clients) + doctor)),
                _ => read(at),
            };
            cues.push(Cue::at(time, request));
        }
    }
    cues
}

/// Returns a trigger that fires once `count` operations of this kind have succeeded or failed.
fn ended(kind: OpKind, count: usize) -> impl Fn(&Now) -> bool {
    move |now| {
        let has_ended = now.notes().any(|(_, note)| match note {
            Note::Saved { .. } => kind == OpKind::Write,
            Note::Answered { .. } => kind == OpKind::Read,
            Note::Refused { ask: failed, .. } => kind == *failed,
            _ => false,
        });
        let ended = || {
            let entries = now.world.history().entries();
            entries.filter(|(_, entry)| entry.ask == kind && entry.ended.is_some()).count()
        };
        has_ended && ended() >= count
    }
}
