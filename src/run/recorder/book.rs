//! What is written down about a run. Nothing here knows the pattern's types.

use super::bars::Bars;
use super::links;
use super::plan;
use super::step_summary::StepSummary;
use crate::lesson::algorithm::Algorithm;
use crate::lesson::chart::Chart;
use crate::lesson::inspect::Tone;
use crate::lesson::lesson::ACTS_MAX;
use crate::lesson::metric::{Costs, Metric};
use crate::lesson::statement::Statements;
use crate::link::complaint::Complaint;
use crate::run::cache::Cache;
use crate::run::clocks::Dials;
use crate::run::digest::after;
use crate::run::timers::Waits;
use crate::run::trace::{
    Actor, Announcement, Ending, Message, NarratedPart, Planned, Record, RecordKind, Source, Stage,
    Standing, Stretch, Trace, Verdict,
};
use crate::sim::fault::MessageName;
use crate::sim::simulation::End;
use crate::sim::sorted::{SortedSet, sort_by_key};
use crate::sim::time::{NodeId, Time};
use crate::sim::vector::VectorClock;
use crate::sim::world::Outcome;

pub(super) struct Book {
    pub(super) cast: Vec<Actor>,
    pub(super) records: Vec<Record>,
    pub(super) acts: Vec<Planned>,
    /// One for each beat.
    pub(super) told: Vec<NarratedPart>,
    pub(super) stretches: Vec<Stretch>,
    pub(super) dials: Dials,
    pub(super) bars: Bars,
    pub(super) waits: Waits,
    pub(super) complaints: Vec<Complaint>,
    pub(super) corrected: Option<u32>,
    last_at: Vec<Option<u32>>,
    last_nowhere: Option<u32>,
    pub(super) badges: Vec<String>,
}

/// What only the pattern can say of a step.
#[derive(Default)]
pub(super) struct Said {
    pub(super) text: String,
    pub(super) notes: Vec<Announcement>,
    pub(super) chip: Option<(String, Tone)>,
    pub(super) clock: Option<VectorClock>,
    /// A fingerprint of the nodes that may have changed.
    pub(super) states: u64,
}

/// What only the pattern can say at the end.
pub(super) struct Closed {
    pub(super) pattern: &'static str,
    pub(super) letters: Vec<Message>,
    pub(super) titles: Vec<(MessageName, String)>,
    pub(super) allowed: Vec<(NodeId, NodeId)>,
    /// One for each property.
    pub(super) verdicts: Vec<Verdict>,
    pub(super) costs: Costs,
    pub(super) metrics: Vec<Metric>,
    pub(super) algorithm: Algorithm,
    pub(super) charts: Vec<Chart>,
    pub(super) tree: Option<&'static str>,
    pub(super) estimated: &'static [&'static str],
    pub(super) end: End,
    pub(super) keepers: Vec<NodeId>,
    /// Whether a story can begin without each node.
    pub(super) later: Vec<bool>,
    /// Whether the page opens at the first part of the story.
    pub(super) with_story: bool,
    pub(super) statements: Statements,
}

impl Book {
    pub(super) fn new(cast: Vec<Actor>, told: Vec<NarratedPart>) -> Book {
        Book {
            records: Vec::new(),
            acts: Vec::new(),
            told,
            stretches: Vec::new(),
            dials: Dials::default(),
            bars: Bars::default(),
            waits: Waits::new(cast.len()),
            complaints: Vec::new(),
            corrected: None,
            last_at: vec![None; cast.len()],
            last_nowhere: None,
            badges: vec![String::new(); cast.len()],
            cast,
        }
    }

    /// Lists an act; its number.
    pub(super) fn list(&mut self, source: Source, text: String, time: Option<Time>) -> u32 {
        let planned =
            Planned { source, text, time, event: None, void: None, skipped: false, unread: None };
        self.acts.push(planned);
        self.acts.len() as u32 - 1
    }

    /// Lists an intervention that cannot be read, and why.
    pub(super) fn list_unread(&mut self, source: Source, text: &str, why: String) {
        self.complaints.push(Complaint::new(text, &format!("{why}; it is left out")));
        let number = self.list(source, text.to_string(), None);
        self.acts[number as usize].unread = Some(why);
    }

    /// Complains of the interventions that are too many.
    pub(super) fn complain_of_more(&mut self, acts: &[(Source, &String)]) {
        if let Some((_, first)) = acts.get(ACTS_MAX) {
            let more = acts.len() - ACTS_MAX;
            let why = format!(
                "a run takes at most {ACTS_MAX} interventions; this and {} more are left out",
                more - 1
            );
            self.complaints.push(Complaint::new(first, &why));
        }
    }

    /// The lines of a script of `count` lines that a link leaves out.
    pub(super) fn skipped(&mut self, skips: &[String], count: u32) -> SortedSet<u32> {
        let mut skipped = SortedSet::new();
        for text in skips {
            match plan::skipped(text, count) {
                Some(lines) => skipped.extend(lines),
                None => {
                    let why = format!("the script has lines 1 to {count}");
                    self.complaints.push(Complaint::new(&format!("skip={text}"), &why));
                }
            }
        }
        skipped
    }

    /// Writes a step down.
    pub(super) fn write(&mut self, step: &StepSummary<'_>, said: Said) {
        self.stretch(step);
        let (kind, node) = step.place();
        let before = match node {
            // What concerns no single node is in an order of its own; the start is its first.
            None => self.last_nowhere.replace(step.index),
            // A message that is lost happens to nobody: nobody knows of it afterwards.
            Some(_) if kind == RecordKind::Lost => None,
            Some(node) => self.last_at[node.index()].replace(step.index).or(Some(0)),
        };
        if let Some(act) = step.act {
            let act = &mut self.acts[act as usize];
            act.event = Some(step.index);
            if let Outcome::Void(why) | Outcome::Lost(why) = step.outcome {
                act.void = Some(why);
            }
        }
        let chained = self.records.last().map_or(0, |record| record.chain);
        self.records.push(Record {
            time: step.time,
            kind,
            node,
            text: said.text,
            cause: step.cause,
            before,
            message: step.flight,
            sent: step.sent.to_vec(),
            notes: said.notes,
            chip: said.chip,
            clock: said.clock,
            act: step.act,
            lines: step.lines,
            breaks: Vec::new(),
            chain: after(chained, &step.facts(said.states)),
        });
    }

    fn stretch(&mut self, step: &StepSummary<'_>) {
        for stretch in self.stretches.iter_mut().filter(|stretch| stretch.to.is_none()) {
            if step.ends(&stretch.kind) {
                stretch.to = Some(step.index);
            }
        }
        if let Some(kind) = step.begins() {
            self.stretches.push(Stretch { from: step.index, to: None, kind });
        }
    }

    /// The badge of the node that made this step, when the step changed it.
    pub(super) fn chip(
        &mut self,
        node: NodeId,
        (badge, tone): (String, Tone),
    ) -> Option<(String, Tone)> {
        let old = std::mem::replace(&mut self.badges[node.index()], badge.clone());
        (old != badge).then_some((badge, tone))
    }

    /// Marks the events that broke a property, and puts the beats into the order of events.
    pub(super) fn close(mut self, closed: Closed, stage: Box<dyn Stage>) -> Trace {
        for (number, verdict) in (0..).zip(&closed.verdicts) {
            if let Standing::Broken(event, _) = verdict.standing {
                self.records[event as usize].breaks.push(number);
            }
        }
        self.told.retain(|told| told.at.is_some() || !told.text.is_empty());
        for (place, told) in (0..).zip(&mut self.told) {
            told.place = place;
        }
        sort_by_key(&mut self.told, |told| told.at.unwrap_or(u32::MAX));
        let Closed { letters, allowed, .. } = closed;
        let lost = letters.iter().filter(|letter| matches!(letter.ending, Ending::Lost(..)));
        let costs = Costs { lost: lost.count() as u64, ..closed.costs };
        let links = links::links(&allowed, self.cast.len(), &letters);
        let first = self.told.iter().find_map(|told| told.at);
        let opening = first.filter(|_| closed.with_story).unwrap_or(0);
        let entrances = entrances(&closed.later, &self.records, &letters);
        Trace {
            pattern: closed.pattern,
            cast: self.cast,
            links,
            records: self.records,
            letters,
            titles: closed.titles,
            stretches: self.stretches,
            dials: self.dials,
            bars: self.bars.all,
            beats: self.told,
            verdicts: closed.verdicts,
            acts: self.acts,
            complaints: shortened(self.complaints),
            algorithm: closed.algorithm,
            charts: closed.charts,
            tree: closed.tree,
            estimated: closed.estimated,
            costs,
            metrics: closed.metrics,
            end: closed.end,
            opening,
            entrances,
            corrected: self.corrected,
            stage,
            cache: Cache::new(closed.keepers),
            waits: self.waits,
            statements: closed.statements,
            recorded: None,
        }
    }
}

/// The event from which a story needs each node: the start, or for those that are needed `later`
/// their first step or the first message to them.
fn entrances(later: &[bool], records: &[Record], letters: &[Message]) -> Vec<u32> {
    let mut all: Vec<u32> = later.iter().map(|later| if *later { u32::MAX } else { 0 }).collect();
    let steps = (0..).zip(records).skip(1).filter_map(|(at, record)| Some((record.node?, at)));
    let sent = letters.iter().map(|letter| (letter.name.to, letter.sent_by.max(1)));
    for (node, at) in steps.chain(sent) {
        let from = &mut all[node.index()];
        *from = at.min(*from);
    }
    all
}

/// No more complaints than somebody may want to read.
fn shortened(mut complaints: Vec<Complaint>) -> Vec<Complaint> {
    const MOST: usize = 100;
    if complaints.len() > MOST {
        let more = complaints.len() - MOST;
        complaints.truncate(MOST);
        complaints.push(Complaint::new("…", &format!("{more} further parts cannot be used")));
    }
    complaints
}
