//! Finds where the chapter's own faults and repairs interfere with the reader's: they end one, they
//! have no effect because of one, or they no longer happen.

use super::fault_texts::FaultTexts;
use super::impact::usual_act;
use crate::edits::Edits;
use crate::edits::additions::Addition;
use crate::live::duration;
use crate::run::Trace;
use crate::run::fault_kinds::FaultKind;
use crate::run::trace::{Ending, Message, PlannedIntervention, Stretch, StretchKind};
use crate::sim::simulation::Loss;
use crate::sim::time::{NodeId, Span};
use std::cell::OnceCell;
use std::mem::discriminant;

#[derive(Clone)]
pub struct Clash {
    pub event: u32,
    pub title: &'static str,
    pub text: String,
}

pub struct Clashes<'t> {
    texts: FaultTexts<'t>,
    trace: &'t Trace,
    baseline: &'t Trace,
    edits: &'t Edits,
    /// The intervals of the faults that are not the reader's.
    scripted: Vec<&'t Stretch>,
    preempted: OnceCell<Vec<Clash>>,
}

impl<'t> Clashes<'t> {
    /// Returns `None` unless the reader has added a fault.
    pub fn new(texts: FaultTexts<'t>, edits: &'t Edits) -> Option<Clashes<'t>> {
        let baseline = edits.baseline.as_deref().filter(|_| !edits.faults.is_empty())?;
        let trace = texts.trace;
        let mut scripted: Vec<&Stretch> = trace.stretches.iter().collect();
        for own in edits.faults.iter().filter_map(|fault| fault.stretch(trace)) {
            scripted.retain(|it| *it != own);
        }
        Some(Clashes { texts, trace, baseline, edits, scripted, preempted: OnceCell::new() })
    }

    /// Returns the steps of the script that end a fault of the reader.
    pub fn endings(&self) -> Vec<Clash> {
        let mut all: Vec<_> = self.edits.faults.iter().filter_map(|it| self.ending(it)).collect();
        all.dedup_by_key(|clash| clash.event);
        all
    }

    /// Returns the script's crashes and pauses of nodes that the reader has stopped already.
    pub fn preempted(&self) -> &[Clash] {
        let find = || self.trace.acts.iter().filter_map(|act| self.preemption(act)).collect();
        self.preempted.get_or_init(find)
    }

    /// Returns the script's repairs that come before their faults.
    pub fn early_repairs(&self) -> Vec<Clash> {
        self.trace.acts.iter().filter_map(|act| self.early_repair(act)).collect()
    }

    /// Says so if the reader's `repair` also ends a fault of the script.
    pub fn overreach(&self, repair: &Addition) -> Option<String> {
        let is_ended = |it: &&Stretch| repair.is_repair() && it.to == Some(repair.event);
        let own =
            self.edits.faults.iter().filter_map(|it| it.stretch(self.trace)).find(is_ended)?;
        let is_covered = |clash: &Clash| {
            let node = self.trace.record(clash.event).node;
            (own.from..repair.event).contains(&clash.event)
                && node == self.trace.record(repair.event).node
        };
        let effect = if self.scripted().any(|it| is_ended(&it)) {
            "reconnects the whole network, so it also ends the chapter’s own cut"
        } else if self.preempted().iter().any(is_covered) {
            "brings back a node that the chapter would have stopped too"
        } else {
            return None;
        };
        Some(format!("Your repair {effect}. That alone can change later results."))
    }

    /// Returns the first fault of the script that no longer happens.
    pub fn omission(&self) -> Option<Clash> {
        if self.edits.departure.is_some() || !self.trace.end.is_final() {
            return None;
        }
        let (usual_event, action) = self.omitted_fault().or_else(|| self.omitted_loss())?;
        let time = self.baseline.record(usual_event).time;
        let event = self.trace.event_at(time);
        let text = format!(
            "Without your fault, the chapter {action} at {}. It does so only after the steps \
             that lead there, and your run takes another course.",
            duration(Span(time.0))
        );
        let title = "The chapter leaves out a fault";
        Some(Clash { event: event.max(self.edits.onset()), title, text })
    }

    fn ending(&self, fault: &Addition) -> Option<Clash> {
        let stretch = fault.stretch(self.trace)?;
        let event = stretch.to.filter(|end| !self.is_by_reader(*end))?;
        // A protocol may restart a node by itself.
        self.trace.record(event).act?;
        let action = self.action(self.trace, event)?;
        let span = self.trace.record(event).time.since(self.trace.record(stretch.from).time);
        let when = if span.0 == 0 { "at once".into() } else { format!("after {}", duration(span)) };
        let own = fault.noun();
        let text = format!("The chapter itself {action} here, which ends your {own} {when}.");
        Some(Clash { event, title: "The chapter ends your fault", text })
    }

    fn preemption(&self, act: &PlannedIntervention) -> Option<Clash> {
        let event = self.newly_void(act)?;
        let verb = match self.trace.fault_kind(event)? {
            FaultKind::Crash => "crash",
            FaultKind::Pause => "pause",
            _ => return None,
        };
        let node = self.trace.record(event).node?;
        let own = self.stoppage(node, event)?.noun();
        let text = format!(
            "The chapter would {verb} {} at this point, but your {own} has stopped it already.",
            self.texts.noun(node)
        );
        Some(Clash { event, title: "Your fault came first", text })
    }

    fn early_repair(&self, act: &PlannedIntervention) -> Option<Clash> {
        let event = self.newly_void(act)?;
        let usual_event = usual_act(self.baseline, act)?.event;
        let usual = self.baseline.stretches.iter().find(|it| it.to == usual_event)?;
        let mut same = self.scripted().filter(|it| it.kind == usual.kind);
        same.next().filter(|first| first.from > event)?;
        let (fault, repair) = match usual.kind {
            StretchKind::Down(node) => (format!("crash of {}", self.texts.noun(node)), "restart"),
            StretchKind::Paused(node) => (format!("pause of {}", self.texts.noun(node)), "repair"),
            StretchKind::Cut(_) => ("cut".to_string(), "repair"),
            _ => return None,
        };
        let text = format!(
            "Your fault delays the chapter’s own {fault}, but not the {repair} that should follow \
             it. So that {repair} comes too early, and has no effect."
        );
        Some(Clash { event, title: "The chapter’s repair comes too early", text })
    }

    /// Compares the numbers of faults of each kind, because a script may choose its node by role.
    fn omitted_fault(&self) -> Option<(u32, String)> {
        let preempted = self.preempted().len();
        let is_omitted = |usual: &&Stretch| {
            let is_alike = |it: &&Stretch| discriminant(&it.kind) == discriminant(&usual.kind);
            let expected = self.baseline.stretches.iter().filter(is_alike).count();
            self.scripted().filter(is_alike).count() + preempted < expected
                && self.scripted().all(|it| it.kind != usual.kind)
        };
        let usual = self.baseline.stretches.iter().rfind(is_omitted)?;
        let action = match usual.kind {
            StretchKind::Down(node) => format!("crashes {}", self.texts.noun(node)),
            _ => self.action(self.baseline, usual.from)?,
        };
        Some((usual.from, action))
    }

    fn omitted_loss(&self) -> Option<(u32, String)> {
        let is_dropped = |it: &&Message| matches!(it.ending, Ending::Lost(_, Loss::Dropped));
        let usual = self.baseline.letters.iter().find(is_dropped)?;
        let is_sent = |it: &Message| it.name.to == usual.name.to && it.label == usual.label;
        if self.trace.letters.iter().any(|it| is_dropped(&it) || is_sent(it)) {
            return None;
        }
        let texts = FaultTexts { trace: self.baseline, ..self.texts };
        Some((usual.sent_by, format!("drops {}", texts.message(usual))))
    }

    /// Words the fault or repair at `event` of either run, as in "restarts Node A".
    fn action(&self, trace: &Trace, event: u32) -> Option<String> {
        let kind = trace.fault_kind(event)?;
        let Some(node) = trace.record(event).node else {
            let verb = if kind == FaultKind::Repair { "repairs" } else { "cuts" };
            return Some(format!("{verb} the network"));
        };
        let verb = match kind {
            FaultKind::Crash => "crashes",
            FaultKind::Restart => "restarts",
            FaultKind::Pause => "pauses",
            FaultKind::Resume => "resumes",
            FaultKind::Clock => "sets the clock of",
            _ => "sets the disk speed of",
        };
        Some(format!("{verb} {}", self.texts.noun(node)))
    }

    /// Returns the event of a step of the script that has an effect only in the baseline.
    fn newly_void(&self, act: &PlannedIntervention) -> Option<u32> {
        let event = act.event.filter(|event| act.void.is_some() && !self.is_by_reader(*event))?;
        usual_act(self.baseline, act)?.void.is_none().then_some(event)
    }

    /// Returns the reader's crash or pause that has stopped `node` at `event`.
    fn stoppage(&self, node: NodeId, event: u32) -> Option<&Addition> {
        let stops = |it: &Stretch| {
            [StretchKind::Down(node), StretchKind::Paused(node)].contains(&it.kind)
                && (it.from..it.to.unwrap_or(u32::MAX)).contains(&event)
        };
        self.edits.faults.iter().find(|fault| fault.stretch(self.trace).is_some_and(stops))
    }

    fn scripted(&self) -> impl Iterator<Item = &Stretch> {
        self.scripted.iter().copied()
    }

    fn is_by_reader(&self, event: u32) -> bool {
        self.edits.faults.iter().chain(&self.edits.idle).any(|fault| fault.injected == event)
    }
}
