//! Traces imported from the log of another system.
//!
//! A log has only events and messages, so the stage of such a trace is empty.

use super::cache::Cache;
use super::clocks::Dials;
use super::timers::Waits;
use super::trace::{Actor, Message, Record, Stage, Stretch, Trace};
use crate::lesson::algorithm::Algorithm;
use crate::lesson::chart::{Chart, Distribution, Walk};
use crate::lesson::inspect::{Card, Lasting};
use crate::lesson::metric::Costs;
use crate::lesson::outline::Outline;
use crate::lesson::statement::Statements;
use crate::lesson::tree::{Detail, Tree};
use crate::sim::simulation::End;
use crate::sim::sorted::SortedSet;
use crate::sim::time::{LocalTime, NodeId, Span, Time};
use crate::sim::world::Status;

/// The pattern name of an imported trace.
pub const NAME: &str = "your-log";

/// The parts of a trace that a log can provide.
#[derive(Clone, Debug, Default)]
pub struct Recorded {
    /// The hosts, indexed by node id.
    pub cast: Vec<Actor>,
    /// All events in causal order, beginning with the start event.
    pub records: Vec<Record>,
    /// All messages, in order of sending.
    pub letters: Vec<Message>,
    /// Crashes, pauses and partitions.
    pub stretches: Vec<Stretch>,
    /// Causal edges other than an event's `cause` and `before`, as sorted (event, predecessor)
    /// pairs.
    pub merges: Vec<(u32, u32)>,
    /// The nodes that have a component in the vector clocks.
    pub keepers: Vec<NodeId>,
    /// Whether the events have times.
    pub is_timed: bool,
}

/// The data that only an imported trace has.
pub(crate) struct Kept {
    merges: Vec<(u32, u32)>,
    is_timed: bool,
}

impl Recorded {
    /// Extracts the parts of `trace` that a log could provide.
    pub fn of(trace: &Trace) -> Recorded {
        let kept = trace.recorded.as_ref();
        let titled =
            |it: &Message| Message { label: trace.message_title(it).to_string(), ..it.clone() };
        Recorded {
            cast: trace.cast.clone(),
            records: trace.records.clone(),
            letters: trace.letters.iter().map(titled).collect(),
            stretches: trace.stretches.clone(),
            merges: kept.map_or_else(Vec::new, |kept| kept.merges.clone()),
            keepers: trace.counters().to_vec(),
            is_timed: trace.is_timed(),
        }
    }

    /// Builds the trace.
    ///
    /// # Panics
    ///
    /// If there are no records. Every trace needs a start event.
    pub fn trace(self) -> Trace {
        assert!(!self.records.is_empty(), "a run begins with its start");
        let nodes = self.cast.len();
        let kept = Kept { merges: self.merges, is_timed: self.is_timed };
        Trace {
            pattern: NAME,
            cast: self.cast,
            links: Vec::new(),
            records: self.records,
            letters: self.letters,
            titles: Vec::new(),
            stretches: self.stretches,
            dials: Dials::default(),
            bars: Vec::new(),
            beats: Vec::new(),
            verdicts: Vec::new(),
            acts: Vec::new(),
            complaints: Vec::new(),
            algorithm: Algorithm::default(),
            charts: Vec::new(),
            tree: None,
            estimated: &[],
            costs: Costs::default(),
            metrics: Vec::new(),
            end: End::Quiet,
            opening: 0,
            statements: Statements::default(),
            entrances: vec![0; nodes],
            stage: Box::new(Unseen(nodes)),
            cache: Cache::new(self.keepers),
            waits: Waits::new(nodes),
            corrected: None,
            recorded: Some(kept),
        }
    }
}

impl Trace {
    /// Whether the trace was imported from a log, and is therefore read-only.
    pub fn is_recorded(&self) -> bool {
        self.recorded.is_some()
    }

    /// Whether the events have times.
    pub fn is_timed(&self) -> bool {
        self.recorded.as_ref().is_none_or(|kept| kept.is_timed)
    }

    /// Returns the causal edges into `event` other than its `cause` and `before`.
    pub fn merged(&self, event: u32) -> &[(u32, u32)] {
        let all = self.recorded.as_ref().map_or(&[][..], |kept| &kept.merges);
        let from = all.partition_point(|(at, _)| *at < event);
        let to = all.partition_point(|(at, _)| *at <= event);
        &all[from..to]
    }
}

/// A stage with this many nodes and no state.
struct Unseen(usize);

impl Stage for Unseen {
    fn cards(&self, _: u32) -> Vec<Card> {
        vec![Card::default(); self.0]
    }

    fn glances(&self, at: u32) -> Vec<Card> {
        self.cards(at)
    }

    fn card(&self, _: u32, _: NodeId) -> Card {
        Card::default()
    }

    fn lasting(&self, _: u32, _: NodeId) -> Vec<Lasting> {
        Vec::new()
    }

    fn statuses(&self, _: u32) -> Vec<Status> {
        vec![Status::Up; self.0]
    }

    fn clocks(&self, _: u32) -> Vec<LocalTime> {
        vec![LocalTime::default(); self.0]
    }

    fn disks(&self, _: u32) -> Vec<Option<Span>> {
        vec![None; self.0]
    }

    fn cuts(&self, _: u32) -> SortedSet<(NodeId, NodeId)> {
        SortedSet::new()
    }

    fn outlines(&self, _: u32) -> Vec<Outline> {
        Vec::new()
    }

    fn digest(&self, _: u32) -> u64 {
        0
    }

    fn values(&self, _: &Chart, _: u32, _: Time) -> Vec<Option<f64>> {
        Vec::new()
    }

    fn distribution(&self, _: (&str, usize), _: u32, _: Time) -> Option<Distribution> {
        None
    }

    fn tree(&self, _: u32) -> Tree {
        Tree::default()
    }

    fn operator(&self, _: u32, _: usize) -> Detail {
        Detail::default()
    }

    fn walk(&self, _: u32) -> Box<dyn Walk + '_> {
        Box::new(Still)
    }
}

/// A walk without samples.
struct Still;

impl Walk for Still {
    fn step(&mut self) -> bool {
        false
    }

    fn sample(&self, _: &str, _: usize, _: Time) -> Option<f64> {
        None
    }

    fn jumps(&self, _: &str, _: usize) -> bool {
        false
    }

    fn tick(&self, _: &str) -> Option<usize> {
        None
    }
}
