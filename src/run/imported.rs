//! A run that nobody plays: it was read from the log of some system, and is drawn like any other.
//!
//! Of such a run nothing is known but its events and messages, so its stage has nothing to show.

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

/// What stands where other runs have the name of their pattern.
pub const NAME: &str = "your-log";

/// What a log says of a run.
#[derive(Clone, Debug, Default)]
pub struct Recorded {
    /// Who is in it, in order of ids.
    pub cast: Vec<Actor>,
    /// Every event, the start first. What an event follows from is earlier.
    pub records: Vec<Record>,
    /// Every message, in order of sending.
    pub letters: Vec<Message>,
    /// Crashes, pauses and partitions.
    pub stretches: Vec<Stretch>,
    /// What events follow from besides their cause and what was before them at their node: the
    /// event and the earlier one, in order of events.
    pub merges: Vec<(u32, u32)>,
    /// Who has an entry in the logical clocks.
    pub keepers: Vec<NodeId>,
    /// Whether the log says when its events were.
    pub is_timed: bool,
}

/// What a trace keeps of it.
pub(crate) struct Kept {
    merges: Vec<(u32, u32)>,
    is_timed: bool,
}

impl Recorded {
    /// What `trace` says that a log could say too.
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

    /// The run.
    ///
    /// # Panics
    /// When it has no event: a run begins with its start.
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
    /// Whether it was read from a log: it can be looked at, and nothing can be done to it.
    pub fn is_recorded(&self) -> bool {
        self.recorded.is_some()
    }

    /// Whether it is known when its events were.
    pub fn is_timed(&self) -> bool {
        self.recorded.as_ref().is_none_or(|kept| kept.is_timed)
    }

    /// What `event` follows from besides its cause and what was before it at its node.
    pub fn merged(&self, event: u32) -> &[(u32, u32)] {
        let all = self.recorded.as_ref().map_or(&[][..], |kept| &kept.merges);
        let from = all.partition_point(|(at, _)| *at < event);
        let to = all.partition_point(|(at, _)| *at <= event);
        &all[from..to]
    }
}

/// The stage of so many nodes of which nothing is known.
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

/// Nothing is sampled of it.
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
