//! Explains why the reader's faults change no result: what each has met, and how long the requests
//! have waited for that. Every sentence is read from the two runs.

use super::fault_texts::FaultTexts;
use super::impact::{Hit, arrival, hits, is_during};
use super::substitutes::substitute;
use crate::compare::{Comparison, is_about_final_state};
use crate::edits::Edits;
use crate::edits::additions::AddedIntervention;
use lesson::kit::words::{capitalize, count_in_words};
use lesson::link::intervention::AnyIntervention;
use lesson::live::duration;
use lesson::run::Trace;
use lesson::run::trace::{FaultInterval, FaultIntervalKind, Message, MessageOutcome, RecordKind};
use sim::fault::MessageFault;
use sim::time::{NodeId, Span};

/// Any fault shifts the random delays of later messages, by about this much.
const SHORTEST_TOLD_WAIT: Span = Span::ms(1);

pub struct NoChangeExplainer<'t> {
    pub texts: FaultTexts<'t>,
    pub baseline: &'t Trace,
}

/// Whether a message on these `connections` fails to arrive during `cut`, for any reason.
fn is_forestalled(trace: &Trace, cut: &FaultInterval, connections: &[(NodeId, NodeId)]) -> bool {
    let sent =
        trace.messages.iter().filter(|it| cut.end_event.is_none_or(|end| it.send_event < end));
    let mut crossing = sent.filter(|it| connections.contains(&(it.name.from, it.name.to)));
    crossing.any(|message| match message.outcome {
        MessageOutcome::Lost(event, _) => event > cut.start_event,
        MessageOutcome::InFlight(arrival) => {
            arrival.is_none() && message.send_event > cut.start_event
        }
        MessageOutcome::Arrived(_) => false,
    })
}

impl NoChangeExplainer<'_> {
    pub fn explain(&self, edits: &Edits, comparison: &Comparison) -> Option<String> {
        let mut sentences = Vec::new();
        let mut may_delay = false;
        let mut losses = Vec::new();
        for fault in edits.faults.iter().filter(|fault| !fault.is_repair()) {
            let all = hits(fault, self.texts.trace, self.baseline);
            let mut own = all.clone();
            own.retain(|(_, hit)| !hit.is_lost_in_baseline(self.baseline));
            may_delay |= own.iter().any(|(_, hit)| !matches!(hit, Hit::Repeated(_)));
            may_delay |= matches!(fault.intervention, AnyIntervention::Command(..));
            may_delay |=
                matches!(fault.intervention, AnyIntervention::MessageFault(_, MessageFault::Hold))
                    && fault.message(self.texts.trace).is_some();
            sentences.extend(self.head_start(fault));
            if all.is_empty() {
                sentences.extend(self.without_hits(fault));
            } else if own.is_empty() {
                sentences.push(self.lost_anyway(fault, &all));
            } else if matches!(own[0], (_, Hit::Lost(_))) {
                losses.push((fault, own));
            } else {
                sentences.extend(self.with_hits(fault, &own));
            }
        }
        sentences.extend(self.losses(&losses));
        if may_delay {
            sentences.extend(self.waits(comparison, edits.first_effect_event()));
        }
        sentences.dedup();
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Says so if the run without `fault` has the same crash, only later.
    fn head_start(&self, fault: &AddedIntervention) -> Option<String> {
        let trace = self.texts.trace;
        let own = fault
            .fault_interval(trace)
            .filter(|it| matches!(it.kind, FaultIntervalKind::Down(_)))?;
        let same = self.baseline.fault_intervals.iter().filter(|it| it.kind == own.kind);
        let mut starts = same.map(|it| self.baseline.record(it.start_event).time);
        let usual = starts.find(|time| is_during(trace, own, *time))?;
        let lead = duration(usual.since(trace.record(own.start_event).time));
        Some(format!("Without your crash, the chapter crashes the same node {lead} later."))
    }

    /// Compares the messages of both runs, for a fault that only its pattern understands.
    fn traffic(&self) -> String {
        let trace = self.texts.trace;
        let is_kept = |usual: &Message| {
            let own = trace.messages.iter().find(|it| it.name == usual.name);
            own.is_some_and(|own| {
                trace.message_end_time(own) == self.baseline.message_end_time(usual)
            })
        };
        let Some(first) = self.baseline.messages.iter().find(|it| !is_kept(it)) else {
            return "Your fault neither stops nor delays any message.".to_string();
        };
        let it = FaultTexts { trace: self.baseline, ..self.texts }.message_with_sender(first);
        format!("Your fault first affects {it}, but not in a way that alters a result.")
    }

    /// Returns a clause that begins with ", but", or nothing if `missed` has no substitute.
    fn substitute(&self, missed: &Message) -> String {
        let clause = substitute(self.texts, self.baseline, missed);
        clause.map(|clause| format!(", but {clause}")).unwrap_or_default()
    }

    fn without_hits(&self, fault: &AddedIntervention) -> Option<String> {
        let trace = self.texts.trace;
        let Some(interval) = fault.fault_interval(trace) else {
            return self.without_interval(fault);
        };
        let mut noun = fault.noun().to_string();
        let is_cut = |it: &&FaultInterval| matches!(it.kind, FaultIntervalKind::Cut(_));
        if is_cut(&interval) && trace.fault_intervals.iter().filter(is_cut).count() > 1 {
            noun = format!("cut at {}", duration(Span(trace.record(interval.start_event).time.0)));
        }
        let (node, subject) = match interval.kind {
            FaultIntervalKind::ClockSkewed(node) => return Some(self.clock(node)),
            FaultIntervalKind::SlowDisk(node) => return Some(self.idle_disk(interval, node)),
            FaultIntervalKind::Cut(ref pairs) if is_forestalled(trace, interval, pairs) => {
                return Some(format!(
                    "Each message across your {noun} is stopped by another fault anyway."
                ));
            }
            FaultIntervalKind::Cut(_)
                if matches!(fault.intervention, AnyIntervention::CutConnections(..)) =>
            {
                (None, "message travels in the blocked direction".to_string())
            }
            FaultIntervalKind::Cut(_) => (None, "message has to cross it".to_string()),
            FaultIntervalKind::Down(node) | FaultIntervalKind::Paused(node) => (
                Some(node),
                format!("message or request reaches {}", self.texts.noun_for_node(node)),
            ),
        };
        let first = if interval.end_event.is_some() {
            format!("While your {noun} lasts, no {subject}.")
        } else {
            format!("After your {noun}, no {subject}.")
        };
        Some(first + &node.map(|node| self.silence(interval, node)).unwrap_or_default())
    }

    /// Says what a stopped node would have sent.
    fn silence(&self, interval: &FaultInterval, node: NodeId) -> String {
        let count_in = |run: &Trace| {
            let own = run.messages.iter().filter(|it| it.name.from == node);
            own.filter(|it| is_during(self.texts.trace, interval, it.sent_at)).count()
        };
        match count_in(self.baseline).saturating_sub(count_in(self.texts.trace)) {
            0 => " It has nothing to send in that time either.".to_string(),
            count => format!(
                " No result needs the {} that it would have sent in that time.",
                count_in_words(count, "message")
            ),
        }
    }

    fn without_interval(&self, fault: &AddedIntervention) -> Option<String> {
        let kind = match fault.intervention {
            AnyIntervention::MessageFault(_, kind) => kind,
            AnyIntervention::Command(..) => return Some(self.traffic()),
            AnyIntervention::CrashAfter(ref target, _) => {
                let node = capitalize(&self.texts.noun_for_node(target.node()?));
                return Some(format!("{node} never sends the message that would crash it."));
            }
            _ => return None,
        };
        let Some(message) = fault.message(self.texts.trace) else {
            return Some("The message that you chose is never sent.".to_string());
        };
        let it = self.texts.message_with_sender(message);
        let mut copies = self.texts.trace.messages.iter().filter(|it| it.name == message.name);
        let has_arrived = copies.any(|copy| arrival(copy).is_some());
        Some(match kind {
            MessageFault::Duplicate | MessageFault::Hold if has_arrived => {
                format!("Only one copy of {it} arrives.")
            }
            MessageFault::Duplicate if matches!(message.outcome, MessageOutcome::Lost(..)) => {
                format!("Neither copy arrives. {}", self.texts.loss(message))
            }
            MessageFault::Duplicate => format!("Neither copy of {it} arrives."),
            MessageFault::Deliver => format!("Only the time at which {it} arrives is different."),
            _ => format!("{it} never arrives{}.", self.substitute(message)),
        })
    }

    fn idle_disk(&self, interval: &FaultInterval, node: NodeId) -> String {
        let name = self.texts.noun_for_node(node);
        let writes = self.baseline.records.iter().filter(|it| it.kind == RecordKind::Fsynced);
        let mut own = writes.filter(|it| it.node == Some(node));
        if own.clone().next().is_none() {
            format!("No step of {name} waits for a disk in this simulated run.")
        } else if own.any(|write| is_during(self.texts.trace, interval, write.time)) {
            format!("{} uses its disk during your fault, but no result changes.", capitalize(&name))
        } else {
            format!("{} has no disk write to wait for while your fault lasts.", capitalize(&name))
        }
    }

    fn clock(&self, node: NodeId) -> String {
        let timers = |run: &Trace| -> Vec<_> {
            let own = run.records.iter().filter(|it| it.node == Some(node));
            own.filter(|it| it.kind == RecordKind::Timer).map(|it| it.time).collect()
        };
        let now = timers(self.texts.trace);
        let usual = timers(self.baseline);
        let name = self.texts.noun_for_node(node);
        if now.is_empty() && usual.is_empty() {
            format!("No timer of {name} fires in this run, and the time it reads alters no result.")
        } else if now == usual {
            format!("The timers of {name} fire as before, and the time it reads alters no result.")
        } else if now.starts_with(&usual) {
            format!("Neither the timers of {name} nor the time it reads alter a result.")
        } else {
            format!("The timers of {name} fire at other times, but that shift alters no result.")
        }
    }

    fn lost_anyway(&self, fault: &AddedIntervention, hits: &[(u32, Hit)]) -> String {
        let noun = fault.noun();
        let [(_, Hit::Lost(message) | Hit::Queued(message))] = hits else {
            return format!("Everything that your {noun} stops is lost without it too.");
        };
        let it = self.texts.message_with_sender(message);
        format!("Your {noun} hits only {it}, which is lost without it too.")
    }

    /// Tells the lost messages of all faults at once, because they often share their substitute.
    fn losses(&self, faults: &[(&AddedIntervention, Vec<(u32, Hit)>)]) -> Option<String> {
        let hits = faults.iter().flat_map(|(_, hits)| hits);
        let lost = hits.filter_map(|(event, hit)| match hit {
            Hit::Lost(message) => Some((event, message)),
            _ => None,
        });
        let (_, first) = lost.clone().min_by_key(|(event, _)| *event)?;
        let receiver = self.texts.noun_for_node(first.name.to);
        let it = self.texts.message_with_sender(first);
        let substitute = self.substitute(first);
        let messages = match lost.count() {
            1 => return Some(format!("{it} does not reach {receiver}{substitute}.")),
            count => count_in_words(count, "message"),
        };
        let stop = match faults {
            [(only, _)] => format!("Your {} stops", only.noun()),
            _ => "Your faults stop".to_string(),
        };
        Some(format!("{stop} {messages}. The first is {it} to {receiver}{substitute}."))
    }

    fn with_hits(&self, fault: &AddedIntervention, hits: &[(u32, Hit)]) -> Option<String> {
        let texts = self.texts;
        let noun = fault.noun();
        let (event, first) = *hits.first()?;
        Some(match first {
            Hit::Lost(_) => return None,
            Hit::Queued(message) => {
                let receiver = texts.noun_for_node(message.name.to);
                if arrival(message).is_some() {
                    let queued = hits.iter().filter(|(_, hit)| matches!(hit, Hit::Queued(_)));
                    let messages = count_in_words(queued.count(), "message");
                    format!("Your pause holds up {messages}, which {receiver} handles afterwards.")
                } else {
                    let it = texts.message_with_sender(message);
                    format!("{it} stays unread at {receiver}{}.", self.substitute(message))
                }
            }
            Hit::Delayed(message) => {
                let wait = duration(texts.trace.record(event).time.since(message.sent_at));
                let it = texts.message_with_sender(message);
                match substitute(texts, self.baseline, message) {
                    Some(clause) => format!("{it} still arrives after {wait}, and {clause}."),
                    None => format!("{it} is not lost, and arrives after {wait}."),
                }
            }
            Hit::Repeated(message) => texts.repetition(event, message),
            Hit::Postponed(node, intervention)
                if intervention.event.is_some() && intervention.no_effect.is_none() =>
            {
                format!(
                    "The step {} only waits until your pause ends.",
                    texts.quoted_command(node, intervention)
                )
            }
            Hit::Refused(node, intervention) | Hit::Postponed(node, intervention) => {
                format!(
                    "Your {noun} stops {}, but no result needs it.",
                    texts.quoted_command(node, intervention)
                )
            }
            Hit::Written(node) => {
                let writes = count_in_words(hits.len(), "write");
                format!("The disk of {} still completes {writes}.", texts.noun_for_node(node))
            }
        })
    }

    /// Compares the times of the results. One that is read at a run's end has no time of its own.
    fn waits(&self, comparison: &Comparison, onset: u32) -> Option<String> {
        let trace = self.texts.trace;
        let mut longest = None;
        for outcome in comparison
            .edited_outcomes
            .iter()
            .filter(|it| !is_about_final_state(it) && it.event >= onset)
        {
            let Some(usual) = comparison.baseline_outcome_of(outcome) else { continue };
            let wait =
                trace.record(outcome.event).time.since(self.baseline.record(usual.event).time);
            if wait.0 == 0 || outcome.event < trace.last() || usual.event < self.baseline.last() {
                longest = longest.max(Some((wait, &outcome.row.as_ref()?.subject)));
            } else {
                return None;
            }
        }
        let (wait, subject) = longest.filter(|(wait, _)| *wait >= SHORTEST_TOLD_WAIT)?;
        Some(format!("The result of “{subject}” is the same, but comes {} later.", duration(wait)))
    }
}
