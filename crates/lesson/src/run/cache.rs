//! Values that are derived from a whole trace on first use and then cached, such as each node's
//! longest badge, the mean latency of messages, and the list of faults and violations. A chart's
//! maximum is cached here, but computed in `charts.rs`.

use super::trace::{Message, MessageOutcome, RecordKind, Trace};
use crate::lesson::inspect::Card;
use sim::lines::Lines;
use sim::sorted::SortedSet;
use sim::time::{NodeId, Span};
use std::cell::OnceCell;
use std::ops::Range;

/// Number of messages in a `MessageBlock`.
const BLOCK_SIZE: usize = 64;

/// A block of consecutive messages, with the range of events that they span. A view can skip the
/// whole block if it does not show that range.
#[derive(Clone)]
pub struct MessageBlock {
    pub ids: Range<u32>,
    /// The first event that sends one of them.
    pub first_event: u32,
    /// The last event at which one of them is sent, arrives or is lost. `None` if one of them is
    /// still in flight when the run ends.
    pub last_event: Option<u32>,
}

/// The memoized values of one trace.
#[derive(Clone)]
pub(crate) struct Cache {
    pub(super) vector_clock_nodes: Vec<NodeId>,
    pub(super) clock_entry_nodes: OnceCell<Vec<NodeId>>,
    first_and_last_cards: OnceCell<[Vec<Card>; 2]>,
    pub(super) chart_maxima: OnceCell<Vec<f64>>,
    longest_badges: OnceCell<Vec<String>>,
    faults_and_violations: OnceCell<Vec<u32>>,
    /// Each distinct set of pseudocode lines that some event reached, with the first such event.
    /// Sorted by event.
    distinct_lines: OnceCell<Vec<(u32, Lines)>>,
    message_blocks: OnceCell<Vec<MessageBlock>>,
    mean_latency: OnceCell<Span>,
}

impl Cache {
    /// Creates an empty cache. `vector_clock_nodes` are the nodes that keep a vector clock.
    pub(crate) fn new(vector_clock_nodes: Vec<NodeId>) -> Cache {
        Cache {
            vector_clock_nodes,
            clock_entry_nodes: OnceCell::new(),
            first_and_last_cards: OnceCell::new(),
            chart_maxima: OnceCell::new(),
            longest_badges: OnceCell::new(),
            faults_and_violations: OnceCell::new(),
            distinct_lines: OnceCell::new(),
            message_blocks: OnceCell::new(),
            mean_latency: OnceCell::new(),
        }
    }
}

impl Trace {
    /// Returns each node's longest badge in this run, in node id order. A badge is the short text
    /// that sums up a node's state.
    pub fn longest_badges(&self) -> &[String] {
        self.cache.longest_badges.get_or_init(|| {
            let first = self.stage.brief_cards(0).into_iter().map(|card| card.badge);
            let mut longest: Vec<String> = first.collect();
            for record in &self.records {
                let (Some(node), Some((badge, _))) = (record.node, &record.badge) else { continue };
                let known = &mut longest[node.index()];
                if badge.chars().count() > known.chars().count() {
                    known.clone_from(badge);
                }
            }
            longest
        })
    }

    /// Returns, in order, the events at which a fault is injected or repaired, or a guarantee is
    /// first violated.
    pub fn faults_and_violations(&self) -> &[u32] {
        self.cache.faults_and_violations.get_or_init(|| {
            let is_notable = |at: &u32| {
                self.record(*at).kind == RecordKind::Fault
                    || !self.record(*at).violated_guarantees.is_empty()
            };
            (0..=self.last()).filter(is_notable).collect()
        })
    }

    /// Returns the sets of pseudocode lines that the events up to `until` reached: one set per
    /// event, without duplicates.
    pub fn distinct_pseudocode_lines(&self, until: u32) -> impl Iterator<Item = Lines> {
        let all = self.cache.distinct_lines.get_or_init(|| {
            let mut seen = SortedSet::new();
            let steps = (0..).zip(self.records.iter().map(|record| record.pseudocode_lines));
            steps.filter(|(_, lines)| seen.insert(*lines)).collect()
        });
        all.iter().take_while(move |(first, _)| *first <= until).map(|(_, lines)| *lines)
    }

    /// Returns the mean latency of the first 1,000 messages that arrived without being held.
    ///
    /// The trace does not record when a message reaches a paused receiver and starts to wait there.
    /// Views use this latency to estimate that time.
    pub fn mean_latency(&self) -> Span {
        let latency = |message: &Message| match (message.outcome, message.held_at) {
            (MessageOutcome::Arrived(event), None) => {
                Some(self.record(event).time.since(message.sent_at).0)
            }
            _ => None,
        };
        *self.cache.mean_latency.get_or_init(|| {
            let (mut sum, mut count) = (0_u64, 0_u64);
            for one in self.messages.iter().filter_map(latency).take(1_000) {
                sum = sum.saturating_add(one);
                count += 1;
            }
            Span(sum / count.max(1))
        })
    }

    /// Returns all messages in blocks, in order of ids.
    pub fn message_blocks(&self) -> &[MessageBlock] {
        let extended = |last: u32, message: &Message| match message.outcome {
            MessageOutcome::Arrived(end) | MessageOutcome::Lost(end, _) => {
                Some(last.max(end).max(message.send_event))
            }
            MessageOutcome::InFlight(_) => None,
        };
        let block = |(start, messages): (u32, &[Message])| MessageBlock {
            ids: start..start + messages.len() as u32,
            first_event: messages.iter().map(|message| message.send_event).min().unwrap_or(0),
            last_event: messages.iter().try_fold(0, extended),
        };
        let all =
            || (0..).step_by(BLOCK_SIZE).zip(self.messages.chunks(BLOCK_SIZE)).map(block).collect();
        self.cache.message_blocks.get_or_init(all)
    }

    /// Returns every node's card at the start and at the end of the run. Layouts use them to
    /// reserve space.
    pub fn first_and_last_cards(&self) -> &[Vec<Card>; 2] {
        let cards = |at: u32| self.stage.brief_cards(at);
        self.cache.first_and_last_cards.get_or_init(|| [cards(0), cards(self.last())])
    }
}
