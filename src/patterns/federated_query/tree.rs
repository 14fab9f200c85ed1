//! Builds the view that shows the query plan as a tree. For each operator, the view shows its
//! progress, the node that runs it, the size of its output, its latency and the age of its data.

mod detail;
mod memo;

use super::answer::Answer;
use super::cast::ENGINE;
use super::engine::{Branch, Engine, Got, Stage};
use super::plan::{Node, Plan, Rule, Site};
use super::text::{self, plan as words, short};
use super::{Federation, evaluation};
use crate::lesson::Tone;
use crate::lesson::tree::{Operator, Progress, Reading, Tree};
use crate::sim::{LocalTime, NodeId, Span, Time, World};
use memo::Operators;
use std::rc::Rc;

pub(super) use detail::operator;

/// The state from which the tree is computed.
struct View<'w> {
    protocol: &'w Federation,
    world: &'w World<Federation>,
    now: LocalTime,
    /// The displayed query's number and the moment at which a worker took it; `None` if there is no
    /// such query yet.
    question: Option<(u32, LocalTime)>,
    branches: &'w [Branch],
    answer: Option<&'w Answer>,
    /// The output of each of the engine's operators.
    engine: Operators,
}

/// An operator with its position in the flattened tree.
struct Place {
    depth: u16,
    node: Node,
    /// Indices of the sub-queries in the operator's subtree.
    parts: Vec<u32>,
}

pub(super) fn tree(protocol: &Federation, world: &World<Federation>, now: Time) -> Tree {
    let view = View::new(protocol, world, now);
    let drawn = memo::drawn(protocol);
    let number = view.question.map(|(number, _)| number);
    let result = |answer: &Answer| {
        let missing = answer.named(&answer.missing);
        words::result(answer.rows.rows().len(), answer.total, &missing)
    };
    Tree {
        title: words::title(number, &text::asks(&protocol.question)),
        result: view.answer.map(result),
        remarks: remarks(protocol),
        columns: words::COLUMNS.to_vec(),
        operators: drawn.places.iter().map(|place| view.operator(place)).collect(),
        alternatives: drawn.alternatives.clone(),
    }
}

/// Returns the planner's explanations. Its replica choices are omitted, because the engine selects
/// replicas itself.
fn remarks(protocol: &Federation) -> Vec<String> {
    let decisions = protocol.split.plan.decisions.iter().filter(|it| it.rule != Rule::Replica);
    let turns = (protocol.replicas > 1).then(|| words::REPLICAS_TAKE_TURNS.to_string());
    decisions.map(|it| it.text.to_string()).chain(turns).collect()
}

impl<'w> View<'w> {
    fn new(protocol: &'w Federation, world: &'w World<Federation>, now: Time) -> View<'w> {
        let seat = world.slot(ENGINE);
        let engine: Option<&Engine> = seat.node.engine();
        let now = seat.clock.local(now);
        let running = engine.and_then(|it| it.running.iter().find(|(number, _)| **number > 0));
        let last = engine.and_then(|it| it.last.as_ref());
        let (question, branches, answer) = match (running, last) {
            (Some((number, running)), _) => {
                (Some((*number, running.begun)), &running.branches[..], None)
            }
            (None, Some(last)) => {
                let (answer, running) = (&*last.answer, &last.running);
                (Some((answer.number, running.begun)), &running.branches[..], Some(answer))
            }
            (None, None) => (None, &[][..], None),
        };
        let engine = match branches {
            [] => Rc::new([]),
            branches => {
                let rows = |it: &Branch| it.all().map(|got| got.rows.clone()).collect();
                memo::handed_on(&protocol.split, branches.iter().map(rows).collect())
            }
        };
        // For a finished query, freeze ages at the time of the result.
        let now = answer.map_or(now, |answer| answer.done);
        View { protocol, world, now, question, branches, answer, engine }
    }

    fn branch(&self, part: u32) -> Option<&'w Branch> {
        self.branches.get(part as usize)
    }

    fn source(&self, part: u32) -> u8 {
        self.protocol.split.parts[part as usize].query.source
    }

    fn operator(&self, place: &Place) -> Operator {
        let (protocol, node) = (self.protocol, &place.node);
        let (label, depth) = (words::operator(&node.plan), place.depth);
        match node.site {
            Site::Engine => {
                let all = self.rows(place);
                let rows = all.as_ref().and_then(|all| all.get(node.operator as usize));
                let age = self.oldest(place);
                let time = self.answer.map(|answer| answer.done);
                Operator {
                    label,
                    depth,
                    // Operators without a location label run in the engine, so only the root states
                    // it.
                    place: if depth == 0 { words::AT_ENGINE.to_string() } else { String::new() },
                    node: Some(ENGINE),
                    progress: self.progress(place),
                    tone: Tone::Plain,
                    weight: rows.map_or(0, |rows| rows.bytes),
                    readings: self.readings(rows, time, age),
                }
            }
            Site::Part(part) => {
                let branch = self.branch(part);
                let got = branch.and_then(Branch::got);
                let top = node.operator == 0;
                let all = self.rows(place);
                let rows = all.as_ref().and_then(|all| all.get(node.operator as usize));
                let since = got.map(|got| got.as_of);
                let came = got.map(|got| if top { got.came } else { got.done });
                let old = protocol
                    .freshness
                    .is_some_and(|bound| got.is_some_and(|got| self.now.since(got.as_of) > bound));
                Operator {
                    label,
                    depth,
                    place: self.origin_label(part, got),
                    node: self.asked(part),
                    progress: self.progress(place),
                    tone: match branch.map(|branch| &branch.stage) {
                        Some(Stage::Missing) => Tone::Bad,
                        _ if old && top => Tone::Warn,
                        _ => Tone::Plain,
                    },
                    weight: rows.map_or(0, |rows| rows.bytes),
                    readings: self.readings(rows, came, since),
                }
            }
        }
    }

    /// Returns the node that served a sub-query, or else the node that was tried last.
    fn asked(&self, part: u32) -> Option<NodeId> {
        let branch = self.branch(part)?;
        let got = branch.got().map(|got| got.from);
        got.or_else(|| branch.attempts.last().map(|attempt| attempt.to))
    }

    fn origin_label(&self, part: u32, got: Option<&Got>) -> String {
        let name = self.protocol.source_name(self.source(part));
        match (got.is_some_and(|got| got.remembered), self.asked(part)) {
            (true, _) => words::cached(&name),
            (false, None) => name,
            (false, Some(id)) => self.protocol.node_name(id),
        }
    }

    fn progress(&self, place: &Place) -> Progress {
        let stage = |part: &u32| self.branch(*part).map(|branch| &branch.stage);
        match place.node.site {
            Site::Part(part) => match stage(&part) {
                None | Some(Stage::Waiting) => Progress::Waiting,
                Some(Stage::Asked) => Progress::Running,
                Some(Stage::Done(_)) => Progress::Done,
                Some(Stage::Missing) => Progress::Failed,
                Some(Stage::Needless) => Progress::Skipped,
            },
            Site::Engine if self.closed(place) => Progress::Done,
            Site::Engine => {
                let begun = |part: &u32| !matches!(stage(part), None | Some(Stage::Waiting));
                match place.parts.iter().any(begun) {
                    true => Progress::Running,
                    false => Progress::Waiting,
                }
            }
        }
    }

    /// Returns whether all sub-queries in an operator's subtree are in a final state.
    fn closed(&self, place: &Place) -> bool {
        place.parts.iter().all(|part| self.branch(*part).is_some_and(Branch::is_closed))
    }

    /// Returns the timestamp of the oldest data in an operator's subtree.
    fn oldest(&self, place: &Place) -> Option<LocalTime> {
        let got = place.parts.iter().filter_map(|part| self.branch(*part)?.got());
        got.map(|got| got.as_of).min().filter(|_| self.closed(place))
    }

    /// Returns the output of all operators in the same plan as `op`. That plan is either the
    /// engine's final step or one sub-query. Returns `None` if `op` has no output yet.
    fn rows(&self, place: &Place) -> Option<Operators> {
        match place.node.site {
            Site::Engine => self.closed(place).then(|| self.engine.clone()),
            Site::Part(part) => {
                let branch = self.branch(part)?;
                let got = branch.got()?;
                Some(memo::source_outputs(&got.rows, || {
                    let (source, plan) = (branch.query.source, &branch.query.plan);
                    let ticks = self.world.history().version(source, got.version);
                    evaluation::handed_on(plan, &self.protocol.tables(source, &ticks, plan))
                }))
            }
        }
    }

    fn readings(
        &self,
        rows: Option<&memo::Rows>,
        came: Option<LocalTime>,
        as_of: Option<LocalTime>,
    ) -> Vec<Reading> {
        let Some(rows) = rows else { return Vec::new() };
        let begun = self.question.map_or(LocalTime(0), |(_, begun)| begun);
        let span =
            |span: Option<Span>| span.map_or(Reading::default(), |it| Reading::new(short(it)));
        let mut old = span(as_of.map(|as_of| self.now.since(as_of)));
        let bound = self.protocol.freshness;
        if bound.zip(as_of).is_some_and(|(bound, as_of)| self.now.since(as_of) > bound) {
            old.tone = Tone::Warn;
        }
        let time = span(came.map(|came| came.since(begun)));
        vec![Reading::new(rows.all.len()), Reading::new(rows.bytes), time, old]
    }
}

/// Appends a subtree's operators to `all` in preorder, and returns the indices of its sub-queries.
/// Omits engine operators that only pass on the rows of a single input, because the edge to that
/// input already represents them.
fn place(node: Node, depth: u16, all: &mut Vec<Place>) -> Vec<u32> {
    let hands_on = node.site == Site::Engine
        && node.inputs.len() == 1
        && matches!(node.plan, Plan::Scan(_) | Plan::Union(_));
    let mut node = node;
    if hands_on && let Some(input) = node.inputs.pop() {
        return place(input, depth, all);
    }
    let here = all.len();
    let inputs = std::mem::take(&mut node.inputs);
    let mut parts = match node.site {
        Site::Part(part) => vec![part],
        Site::Engine => Vec::new(),
    };
    all.push(Place { depth, node, parts: Vec::new() });
    for input in inputs {
        parts.extend(place(input, depth + 1, all));
    }
    parts.dedup();
    all[here].parts = parts.clone();
    parts
}
