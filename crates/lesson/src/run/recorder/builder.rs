//! Collects the events of a run and builds the `Trace`. Finds the event at which the story opens,
//! and the event at which each node first appears. Warns about invalid interventions, too many
//! interventions and invalid `skip=` values. The number of warnings is limited.
//!
//! This is the half of the recorder that does not depend on the pattern's types.

use super::intervals::StateIntervals;
use super::step_summary::{StepKind, StepSummary};
use super::story::Story;
use super::{interventions, topology};
use crate::caption;
use crate::lesson::Caption;
use crate::lesson::algorithm::Algorithm;
use crate::lesson::chart::Chart;
use crate::lesson::cuts::describe_cut;
use crate::lesson::inspect::{LegendSymbol, Tone};
use crate::lesson::metric::{Costs, Metric};
use crate::lesson::narration::ENDING_PART_ID;
use crate::lesson::statement::Statements;
use crate::link::complaint::COMPLAINTS_MAX;
use crate::link::complaint::Complaint;
use crate::run::cache::Cache;
use crate::run::clocks::ClockHistory;
use crate::run::countdowns::CountdownHistory;
use crate::run::digest::{Corrections, extend_chain};
use crate::run::fault_kinds::FaultKind;
use crate::run::limits::INTERVENTIONS_MAX;
use crate::run::records::Records;
use crate::run::titles::Titles;
use crate::run::trace::{
    EventNote, FaultInterval, InterventionSource, Message, MessageOutcome, NodeInfo,
    PlannedIntervention, Record, RecordKind, StateQueries, Trace, Verdict, VerdictStatus,
};
use sim::fault::Fault;
use sim::machines::DevicesByNodeKind;
use sim::simulation::RunEndReason;
use sim::sorted::SortedSet;
use sim::time::{NodeId, Time};
use sim::vector::VectorClock;
use sim::world::Outcome;
use std::rc::Rc;

#[derive(Clone)]
pub(super) struct TraceBuilder {
    pub(super) cast: Vec<NodeInfo>,
    pub(super) records: Vec<Record>,
    pub(super) interventions: Vec<PlannedIntervention>,
    pub(super) fault_intervals: Vec<FaultInterval>,
    pub(super) clock_history: ClockHistory,
    pub(super) state_intervals: StateIntervals,
    pub(super) countdowns: CountdownHistory,
    pub(super) complaints: Vec<Complaint>,
    pub(super) corrections: Corrections,
    /// The symbols for the legend, each once.
    pub(super) symbols: Vec<LegendSymbol>,
    fault_kinds: Vec<(u32, FaultKind)>,
    last_event_by_node: Vec<Option<u32>>,
    last_global: Option<u32>,
    pub(super) badges: Vec<String>,
    /// The event that begins the story, if the pattern has named one.
    pub(super) opening: Option<u32>,
}

/// The pattern-specific details of a step.
#[derive(Default)]
pub(super) struct StepDetails {
    pub(super) caption: Caption,
    /// The sentence about a crash in the middle of the step.
    pub(super) crash: Option<Caption>,
    pub(super) notes: Vec<EventNote>,
    pub(super) badge: Option<(String, Tone)>,
    pub(super) clock: Option<VectorClock>,
    /// A hash of the states of the nodes that the step may have changed.
    pub(super) states: u64,
}

impl StepDetails {
    /// If a crash interrupted the step, returns all its sentences in the order of what happened.
    pub(super) fn interruption(&self) -> Option<String> {
        let crash = self.crash.as_ref()?;
        let mut all = vec![self.caption.text()];
        all.extend(self.notes.iter().map(|note| note.text.clone()));
        all.push(crash.text());
        Some(all.join(" "))
    }
}

/// The pattern-specific details that are collected when a run ends.
pub(super) struct FinalDetails {
    pub(super) pattern: &'static str,
    pub(super) messages: Vec<Message>,
    pub(super) titles: Titles,
    pub(super) allowed_connections: Vec<(NodeId, NodeId)>,
    /// One verdict for each guarantee.
    pub(super) verdicts: Vec<Verdict>,
    pub(super) costs: Costs,
    pub(super) metrics: Vec<Metric>,
    pub(super) algorithm: Algorithm,
    pub(super) charts: Vec<Chart>,
    pub(super) tree: Option<&'static str>,
    pub(super) estimated: &'static [&'static str],
    pub(super) end: RunEndReason,
    pub(super) vector_clock_nodes: Vec<NodeId>,
    /// For each node, whether the story can begin without it.
    pub(super) joins_later: Vec<bool>,
    /// Whether the page opens at the first part of the story instead of at event 0.
    pub(super) opens_with_story: bool,
    pub(super) devices: DevicesByNodeKind,
    pub(super) statements: Statements,
    pub(super) story: Story,
}

impl TraceBuilder {
    pub(super) fn new(cast: Vec<NodeInfo>) -> TraceBuilder {
        TraceBuilder {
            records: Vec::new(),
            interventions: Vec::new(),
            fault_intervals: Vec::new(),
            clock_history: ClockHistory::default(),
            state_intervals: StateIntervals::default(),
            countdowns: CountdownHistory::new(cast.len()),
            complaints: Vec::new(),
            corrections: Corrections::default(),
            symbols: Vec::new(),
            fault_kinds: Vec::new(),
            last_event_by_node: vec![None; cast.len()],
            last_global: None,
            badges: vec![String::new(); cast.len()],
            opening: None,
            cast,
        }
    }

    /// Returns a copy, which reuses `past`: copies of the first records.
    pub(super) fn fork(&mut self, mut past: Vec<Record>) -> TraceBuilder {
        past.extend_from_slice(&self.records[past.len()..]);
        let records = std::mem::take(&mut self.records);
        let copy = TraceBuilder { records: past, ..self.clone() };
        self.records = records;
        copy
    }

    /// Adds an intervention and returns its index.
    pub(super) fn add_intervention(
        &mut self,
        source: InterventionSource,
        text: String,
        time: Option<Time>,
    ) -> u32 {
        let planned = PlannedIntervention {
            source,
            text,
            time,
            event: None,
            no_effect: None,
            skipped: false,
            parse_error: None,
        };
        self.interventions.push(planned);
        self.interventions.len() as u32 - 1
    }

    /// Adds an intervention whose `text` cannot be parsed, and a complaint that says `why`.
    pub(super) fn add_invalid(&mut self, source: InterventionSource, text: &str, why: String) {
        self.complaints.push(Complaint::new(text, &format!("{why}; it is left out")));
        let number = self.add_intervention(source, text.to_string(), None);
        self.interventions[number as usize].parse_error = Some(why);
    }

    /// Adds a complaint if there are more than `INTERVENTIONS_MAX` interventions.
    pub(super) fn report_excess(&mut self, interventions: &[(InterventionSource, &String)]) {
        if let Some((_, first)) = interventions.get(INTERVENTIONS_MAX) {
            let excess = match interventions.len() - INTERVENTIONS_MAX - 1 {
                0 => "this one is".to_string(),
                more => format!("this and {more} more are"),
            };
            let why =
                format!("a run takes at most {INTERVENTIONS_MAX} interventions; {excess} left out");
            self.complaints.push(Complaint::new(first, &why));
        }
    }

    /// Returns the numbers of the script lines that the link's `skip` values leave out, and adds a
    /// complaint for each invalid value. The script has `count` lines.
    pub(super) fn skipped(&mut self, skips: &[String], count: u32) -> SortedSet<u32> {
        let mut skipped = SortedSet::new();
        for text in skips {
            match interventions::skipped_lines(text, count) {
                Some(lines) => skipped.extend(lines),
                None => {
                    let why = format!("the script has lines 1 to {count}");
                    self.complaints.push(Complaint::new(&format!("skip={text}"), &why));
                }
            }
        }
        skipped
    }

    /// Records a step.
    pub(super) fn record_step(&mut self, step: &StepSummary<'_>, details: StepDetails) {
        self.update_fault_intervals(step);
        let fault_kind = match step.kind {
            StepKind::Fault(fault) => Some(FaultKind::of(fault, &self.cast)),
            StepKind::MessageFault(_, fault) => Some(FaultKind::of_message(fault)),
            _ => None,
        };
        self.fault_kinds.extend(fault_kind.map(|kind| (step.index, kind)));
        let (kind, node) = step.kind_and_node();
        let previous_at_node = match node {
            // Events that belong to no node, such as a partition, form their own sequence. It
            // begins with the start event.
            None => self.last_global.replace(step.index),
            // No node observes a lost message, so it is not part of any node's history.
            Some(_) if kind == RecordKind::Lost => None,
            Some(node) => self.last_event_by_node[node.index()].replace(step.index).or(Some(0)),
        };
        if let Some(intervention) = step.intervention {
            let intervention = &mut self.interventions[intervention as usize];
            intervention.event = Some(step.index);
            if let Outcome::NoEffect(why) | Outcome::Lost(why) = step.outcome {
                intervention.no_effect = Some(why);
            }
        }
        let changed_badge =
            node.zip(details.badge).and_then(|(id, badge)| self.update_badge(id, badge));
        let chained = self.records.last().map_or(0, |record| record.running_digest);
        let caption = match details.crash {
            Some(crash) => caption!("{} {crash}", details.caption),
            None => details.caption,
        };
        self.records.push(Record {
            time: step.time,
            kind,
            node,
            text: caption.text(),
            caption: Some(caption),
            cause: step.cause,
            previous_at_node,
            message: step.message,
            sent: step.sent.to_vec(),
            notes: details.notes,
            badge: changed_badge,
            clock: details.clock,
            intervention: step.intervention,
            pseudocode_lines: step.lines,
            violated_guarantees: Vec::new(),
            running_digest: extend_chain(chained, &step.facts(details.states)),
        });
    }

    /// Rewrites a cut in the list of interventions once it has happened, because the groups that it
    /// leaves depend on earlier cuts. `cuts` are the connections that are cut after the step.
    pub(super) fn update_planned_cut(&mut self, step: &StepSummary<'_>, cuts: &[(NodeId, NodeId)]) {
        if let (StepKind::Fault(Fault::Cut(pairs)), Some(at)) = (&step.kind, step.intervention) {
            self.interventions[at as usize].text = describe_cut(pairs, cuts, &self.cast).text();
        }
    }

    fn update_fault_intervals(&mut self, step: &StepSummary<'_>) {
        for interval in
            self.fault_intervals.iter_mut().filter(|interval| interval.end_event.is_none())
        {
            if step.ends(&interval.kind) {
                interval.end_event = Some(step.index);
            }
        }
        if let Some(kind) = step.started_fault() {
            self.fault_intervals.push(FaultInterval {
                start_event: step.index,
                end_event: None,
                kind,
            });
        }
    }

    /// Updates a node's badge, the short summary of its state. Returns the badge if its text
    /// changed.
    fn update_badge(
        &mut self,
        node: NodeId,
        (badge, tone): (String, Tone),
    ) -> Option<(String, Tone)> {
        let old = std::mem::replace(&mut self.badges[node.index()], badge.clone());
        (old != badge).then_some((badge, tone))
    }

    /// Builds the trace. Marks the events that violated a guarantee.
    pub(super) fn build(mut self, details: FinalDetails, stage: Rc<dyn StateQueries>) -> Trace {
        for (number, verdict) in (0..).zip(&details.verdicts) {
            if let VerdictStatus::Broken(event, _) = verdict.status {
                self.records[event as usize].violated_guarantees.push(number);
            }
        }
        let (parts, story) = details.story.into_parts();
        let FinalDetails { messages, allowed_connections: allowed, .. } = details;
        let lost =
            messages.iter().filter(|message| matches!(message.outcome, MessageOutcome::Lost(..)));
        let costs = Costs { lost: lost.count() as u64, ..details.costs };
        let links = topology::connections(&allowed, self.cast.len(), &messages);
        let first = parts
            .iter()
            .filter(|part| part.name != ENDING_PART_ID)
            .find_map(|part| part.trigger_event);
        let opening_event =
            self.opening.or(first).filter(|_| details.opens_with_story).unwrap_or(0);
        let entrances = entrances(&details.joins_later, &self.records, &messages);
        Trace {
            pattern: details.pattern,
            cast: self.cast,
            links,
            records: Records(Rc::new(self.records)),
            messages,
            titles: details.titles,
            fault_intervals: self.fault_intervals,
            clocks: self.clock_history,
            state_intervals: self.state_intervals.all,
            parts,
            verdicts: details.verdicts,
            interventions: self.interventions,
            complaints: truncate_complaints(self.complaints),
            algorithm: details.algorithm,
            charts: details.charts,
            tree_name: details.tree,
            estimated_metrics: details.estimated,
            costs,
            metrics: details.metrics,
            end_reason: details.end,
            opening_event,
            entrances,
            corrections: self.corrections,
            symbols: self.symbols,
            fault_kinds: self.fault_kinds,
            stage,
            cache: Cache::new(details.vector_clock_nodes),
            countdowns: self.countdowns,
            devices: details.devices,
            statements: details.statements,
            story,
            imported: None,
            live: None,
        }
    }
}

/// Returns, for each node, the first event at which the story needs that node.
///
/// Most nodes are needed from event 0. A node that joins later is needed once it takes a step or is
/// sent a message. If that never happens, its entry is `u32::MAX`.
fn entrances(joins_later: &[bool], records: &[Record], messages: &[Message]) -> Vec<u32> {
    let mut all: Vec<u32> =
        joins_later.iter().map(|joins_later| if *joins_later { u32::MAX } else { 0 }).collect();
    let steps = (0..).zip(records).skip(1).filter_map(|(at, record)| Some((record.node?, at)));
    let sent = messages.iter().map(|message| (message.name.to, message.send_event.max(1)));
    for (node, at) in steps.chain(sent) {
        let from = &mut all[node.index()];
        *from = at.min(*from);
    }
    all
}

/// Truncates a long list of complaints, and says how many were omitted.
fn truncate_complaints(mut complaints: Vec<Complaint>) -> Vec<Complaint> {
    if complaints.len() > COMPLAINTS_MAX {
        let more = complaints.len() - COMPLAINTS_MAX;
        complaints.truncate(COMPLAINTS_MAX);
        complaints.push(Complaint::new("…", &format!("{more} further parts cannot be used")));
    }
    complaints
}
