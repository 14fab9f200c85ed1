//! A trace whose events come from another system's log instead of a simulation. It is drawn like
//! any other trace. In links, `your-log` takes the place of a pattern's name and opens the log
//! viewer.
//!
//! A log provides only events and messages, so an imported trace has no node states to show.

use super::cache::Cache;
use super::clocks::ClockHistory;
use super::countdowns::CountdownHistory;
use super::lane_labels::abbreviations;
use super::records::Records;
use super::titles::Titles;
use super::trace::{FaultInterval, Message, NodeInfo, Record, StateQueries, Trace};
use crate::lesson::algorithm::Algorithm;
use crate::lesson::chart::{Chart, Distribution, ReplayCursor};
use crate::lesson::inspect::{Card, NodeState};
use crate::lesson::metric::Costs;
use crate::lesson::outline::NodeGroupOutline;
use crate::lesson::statement::Statements;
use crate::lesson::tree::{OperatorDetail, Tree};
use sim::simulation::RunEndReason;
use sim::sorted::SortedSet;
use sim::time::{LocalTime, NodeId, Span, Time};
use sim::world::Status;
use std::rc::Rc;

/// The placeholder pattern name of an imported trace.
pub const IMPORTED_PATTERN_NAME: &str = "your-log";

/// The contents of a run that a log provides.
#[derive(Clone, Debug, Default)]
pub struct ImportedRun {
    /// The nodes, in order of ids.
    pub cast: Vec<NodeInfo>,
    /// Every event, beginning with the start event. Causes precede their effects.
    pub records: Vec<Record>,
    /// Every message, in order of sending.
    pub messages: Vec<Message>,
    /// Crashes, pauses and partitions.
    pub fault_intervals: Vec<FaultInterval>,
    /// Extra causal edges, sorted by their first element. `(7, 3)` means that event 7 depends on
    /// event 3. The dependencies in `Record::cause` and `Record::previous_at_node` need no edge.
    pub extra_causal_edges: Vec<(u32, u32)>,
    /// The nodes that have an entry in the vector clocks.
    pub clock_nodes: Vec<NodeId>,
    /// Whether the log has timestamps.
    pub is_timed: bool,
}

/// The data that only an imported trace has.
#[derive(Clone)]
pub(crate) struct ImportedData {
    merges: Vec<(u32, u32)>,
    is_timed: bool,
    /// Two shortened names for each node, the longer first, such as `checkout…aaaaa` and `…aaaaa`.
    labels: Vec<[String; 2]>,
}

impl ImportedRun {
    /// Extracts the parts of `trace` that a log could also provide.
    pub fn from_trace(trace: &Trace) -> ImportedRun {
        let imported = trace.imported.as_ref();
        let titled =
            |it: &Message| Message { label: trace.message_title(it).to_string(), ..it.clone() };
        ImportedRun {
            cast: trace.cast.clone(),
            records: trace.records.to_vec(),
            messages: trace.messages.iter().map(titled).collect(),
            fault_intervals: trace.fault_intervals.clone(),
            extra_causal_edges: imported.map_or_else(Vec::new, |imported| imported.merges.clone()),
            clock_nodes: trace.clock_nodes().to_vec(),
            is_timed: trace.is_timed(),
        }
    }

    /// Builds the trace.
    ///
    /// # Panics
    ///
    /// If there are no events: every run has a start event.
    pub fn into_trace(self) -> Trace {
        assert!(!self.records.is_empty(), "a run begins with its start");
        let nodes = self.cast.len();
        let labels = abbreviations(self.cast.iter().map(|info| info.name.as_str()));
        let imported =
            ImportedData { merges: self.extra_causal_edges, is_timed: self.is_timed, labels };
        Trace {
            pattern: IMPORTED_PATTERN_NAME,
            cast: self.cast,
            links: Vec::new(),
            records: Records(Rc::new(self.records)),
            messages: self.messages,
            titles: Titles::none(),
            fault_intervals: self.fault_intervals,
            clocks: ClockHistory::default(),
            state_intervals: Vec::new(),
            parts: Vec::new(),
            verdicts: Vec::new(),
            interventions: Vec::new(),
            complaints: Vec::new(),
            algorithm: Algorithm::default(),
            charts: Vec::new(),
            tree_name: None,
            estimated_metrics: &[],
            costs: Costs::default(),
            metrics: Vec::new(),
            end_reason: RunEndReason::NothingPending,
            opening_event: 0,
            devices: &[],
            statements: Statements::default(),
            story: Default::default(),
            entrances: vec![0; nodes],
            stage: Rc::new(EmptyStage(nodes)),
            cache: Cache::new(self.clock_nodes),
            countdowns: CountdownHistory::new(nodes),
            corrections: Default::default(),
            symbols: Vec::new(),
            fault_kinds: Vec::new(),
            imported: Some(imported),
            live: None,
        }
    }
}

impl Trace {
    /// Returns shortened names of an imported host that still distinguish it, the longest first.
    pub fn short_host_names(&self, node: NodeId) -> &[String] {
        self.imported.as_ref().map_or(&[], |imported| &imported.labels[node.index()])
    }

    /// Whether the trace was imported from a log. Such a trace can be viewed, but takes no
    /// interventions.
    pub fn is_imported(&self) -> bool {
        self.imported.is_some()
    }

    /// Whether the events have timestamps.
    pub fn is_timed(&self) -> bool {
        self.imported.as_ref().is_none_or(|imported| imported.is_timed)
    }

    /// Returns an imported event's dependencies, other than `Record::cause` and
    /// `Record::previous_at_node`. Each is a pair (this event, earlier event).
    pub fn extra_causal_edges(&self, event: u32) -> &[(u32, u32)] {
        let all = self.imported.as_ref().map_or(&[][..], |imported| &imported.merges);
        let from = all.partition_point(|(at, _)| *at < event);
        let to = all.partition_point(|(at, _)| *at <= event);
        &all[from..to]
    }
}

/// The stage of an imported trace: the given number of nodes, without any state.
struct EmptyStage(usize);

impl StateQueries for EmptyStage {
    fn cards(&self, _: u32) -> Vec<Card> {
        vec![Card::default(); self.0]
    }

    fn brief_cards(&self, at: u32) -> Vec<Card> {
        self.cards(at)
    }

    fn card(&self, _: u32, _: NodeId) -> Card {
        Card::default()
    }

    fn node_states(&self, _: u32, _: NodeId) -> Vec<NodeState> {
        Vec::new()
    }

    fn statuses(&self, _: u32) -> Vec<Status> {
        vec![Status::Up; self.0]
    }

    fn clocks(&self, _: u32) -> Vec<LocalTime> {
        vec![LocalTime::default(); self.0]
    }

    fn fsync_latencies(&self, _: u32) -> Vec<Option<Span>> {
        vec![None; self.0]
    }

    fn cut_connections(&self, _: u32) -> SortedSet<(NodeId, NodeId)> {
        SortedSet::new()
    }

    fn node_group_outlines(&self, _: u32) -> Vec<NodeGroupOutline> {
        Vec::new()
    }

    fn digest(&self, _: u32) -> u64 {
        0
    }

    fn chart_values(&self, _: &Chart, _: u32, _: Time) -> Vec<Option<f64>> {
        Vec::new()
    }

    fn distribution(&self, _: (&str, usize), _: u32, _: Time) -> Option<Distribution> {
        None
    }

    fn tree(&self, _: u32) -> Tree {
        Tree::default()
    }

    fn operator_detail(&self, _: u32, _: usize) -> OperatorDetail {
        OperatorDetail::default()
    }

    fn replay_cursor(&self, _: u32) -> Box<dyn ReplayCursor + '_> {
        Box::new(EmptyWalk)
    }
}

/// A `ReplayCursor` that has no events and no samples.
struct EmptyWalk;

impl ReplayCursor for EmptyWalk {
    fn step(&mut self) -> bool {
        false
    }

    fn sample(&self, _: &str, _: usize, _: Time) -> Option<f64> {
        None
    }

    fn may_jump_next(&self, _: &str, _: usize) -> bool {
        false
    }

    fn next_tick_line(&self, _: &str) -> Option<usize> {
        None
    }
}
