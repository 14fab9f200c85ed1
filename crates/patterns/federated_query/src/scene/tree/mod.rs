//! Builds the **Plan** panel, which shows a query as a tree of operators. Each operator shows its
//! progress, node, output size, time and data age. Stale data is marked, and pass-through operators
//! are hidden. The panel also lists the planner's remarks and estimates for alternative plans.

mod detail;
mod memo;

use crate::Federation;
use crate::engine::answer::Answer;
use crate::engine::cast::ENGINE;
use crate::engine::evaluation_cache;
use crate::engine::formats::Format;
use crate::engine::plan::{Node, Plan, Rule, Site};
use crate::engine::query_engine::{Engine, Reply, Stage, SubQueryRun};
use crate::text::{self, plan as words, short_duration};
use lesson::tree::{Alternative, Operator, OperatorState, OperatorStatistic, Tree};
use lesson::{QueryPlan, Tone, format_number};
use memo::OperatorOutputs;
use sim::{LocalTime, NodeId, Span, Time, World};
use std::rc::Rc;

pub(crate) use detail::operator;

pub(crate) const QUERY_PLAN: QueryPlan<Federation> =
    QueryPlan { title: Some(text::PLAN), tree, operator, cost_metrics: &["latency_ms", "bytes"] };

/// The state from which the tree is computed.
struct View<'w> {
    protocol: &'w Federation,
    world: &'w World<Federation>,
    now: LocalTime,
    /// The displayed query's number and the moment at which a worker took it; `None` if there is no
    /// such query yet.
    query: Option<(u32, LocalTime)>,
    sub_queries: &'w [SubQueryRun],
    answer: Option<&'w Answer>,
    /// The output of each of the engine's operators.
    engine: OperatorOutputs,
}

/// An operator with its position in the flattened tree.
struct FlatOperator {
    depth: u16,
    node: Node,
    /// Indices of the sub-queries in the operator's subtree.
    parts: Vec<u32>,
}

pub(crate) fn tree(protocol: &Federation, world: &World<Federation>, now: Time) -> Tree {
    let view = View::new(protocol, world, now);
    let layout = memo::tree_layout(protocol);
    let number = view.query.map(|(number, _)| number);
    let result = |answer: &Answer| {
        let missing = answer.names_of(&answer.missing);
        words::result(answer.rows.rows().len(), answer.total, &missing)
    };
    Tree {
        title: words::title(number, &text::question_text(&protocol.question)),
        result_summary: view.answer.map(result),
        remarks: remarks(protocol),
        statistic_names: words::COLUMNS.to_vec(),
        operators: layout.operators.iter().map(|op| view.operator(op)).collect(),
        alternatives: layout.alternatives.clone(),
    }
}

/// Returns the index of the operator that the scene draws as `step`: the result ("sum"), the first
/// operator with several inputs ("join"), or the first sub-query of a source ("scan-2", "copy-2").
pub(crate) fn operator_of_step(protocol: &Federation, step: &str) -> Option<usize> {
    let operators = &memo::tree_layout(protocol).operators;
    match step.split_once('-') {
        None if step == "sum" => (!operators.is_empty()).then_some(0),
        None if step == "join" => {
            let has_inputs =
                |it: &FlatOperator| matches!(it.node.plan, Plan::Join(_) | Plan::Union(_));
            operators.iter().position(has_inputs).or_else(|| operator_of_step(protocol, "sum"))
        }
        Some(("scan" | "copy", source)) => {
            let source: u8 = source.parse().ok()?;
            let is_own = |part: u32| protocol.split.parts[part as usize].query.source == source;
            operators.iter().position(|it| matches!(it.node.site, Site::Part(part) if is_own(part)))
        }
        _ => None,
    }
}

/// Returns the planner's explanations. Its replica choices are omitted, because the engine selects
/// replicas itself.
fn remarks(protocol: &Federation) -> Vec<String> {
    let decisions = protocol.split.plan.decisions.iter().filter(|it| it.rule != Rule::Replica);
    let turns = (protocol.replicas > 1).then(|| words::REPLICAS_TAKE_TURNS.to_string());
    let mut files = protocol.split.queried.clone();
    files.retain(|source| protocol.format(*source) == Format::Csv);
    let files = (!files.is_empty()).then(|| text::formats::files_in_plan(&protocol.names(&files)));
    let formats = files.into_iter().chain(adapter_remark(protocol));
    formats.chain(decisions.map(|it| it.text.to_string())).chain(turns).collect()
}

fn adapter_remark(protocol: &Federation) -> Option<String> {
    let feed = protocol.source_name(protocol.queried_json_feed()?);
    Some(text::formats::adapter_in_plan(&feed, protocol.formats))
}

/// Returns the plans that the user can compare, each with its estimated time and bytes.
fn alternatives(protocol: &Federation) -> Vec<Alternative> {
    let alternative = |(label, options, settings_query)| {
        let plan = protocol.federated(&options)?;
        // Add the round trip between the manager and the engine, so that the estimate is comparable
        // to the measured latency.
        let total_us = plan.estimate.time_us + 2 * protocol.delay.0;
        let time = format_number(Some((total_us / 100) as f64 / 10.0));
        let bytes = format_number(Some(plan.estimate.bytes as f64));
        let chosen = plan == *protocol.split.plan;
        let estimates = vec![OperatorStatistic::new(time), OperatorStatistic::new(bytes)];
        Some(Alternative { label, estimates, chosen, settings_query })
    };
    let mut all: Vec<Alternative> =
        protocol.alternative_plans().into_iter().filter_map(alternative).collect();
    // If two choices yield the same plan, mark only the first as chosen.
    let mut seen = false;
    for one in &mut all {
        one.chosen &= !seen;
        seen |= one.chosen;
    }
    all
}

impl<'w> View<'w> {
    fn new(protocol: &'w Federation, world: &'w World<Federation>, now: Time) -> View<'w> {
        let slot = world.slot(ENGINE);
        let engine: Option<&Engine> = slot.node.engine();
        let now = slot.clock.local(now);
        let running = engine.and_then(|it| it.running.iter().find(|(number, _)| **number > 0));
        let last = engine.and_then(|it| it.last.as_ref());
        let (query, sub_queries, answer) = match (running, last) {
            (Some((number, running)), _) => {
                (Some((*number, running.started_at)), &running.sub_queries[..], None)
            }
            (None, Some(last)) => {
                let (answer, running) = (&*last.answer, &last.running);
                (Some((answer.number, running.started_at)), &running.sub_queries[..], Some(answer))
            }
            (None, None) => (None, &[][..], None),
        };
        let engine = match sub_queries {
            [] => Rc::new([]),
            sub_queries => {
                let rows = |it: &SubQueryRun| {
                    it.counted_replies().map(|reply| reply.rows.clone()).collect()
                };
                memo::engine_outputs(&protocol.split, sub_queries.iter().map(rows).collect())
            }
        };
        // For a finished query, freeze ages at the time of the result.
        let now = answer.map_or(now, |answer| answer.finished_at);
        View { protocol, world, now, query, sub_queries, answer, engine }
    }

    fn sub_query(&self, part: u32) -> Option<&'w SubQueryRun> {
        self.sub_queries.get(part as usize)
    }

    fn source(&self, part: u32) -> u8 {
        self.protocol.split.parts[part as usize].query.source
    }

    fn operator(&self, op: &FlatOperator) -> Operator {
        let (protocol, node) = (self.protocol, &op.node);
        let (label, depth) = (words::operator(&node.plan), op.depth);
        match node.site {
            Site::Engine => {
                let all = self.rows(op);
                let rows = all.as_ref().and_then(|all| all.get(node.operator as usize));
                let age = self.oldest(op);
                let time = self.answer.map(|answer| answer.finished_at);
                Operator {
                    label,
                    depth,
                    // Label only the root as running in the engine. An operator without a label is
                    // understood to run there too.
                    location: if depth == 0 { words::AT_ENGINE.to_string() } else { String::new() },
                    node: Some(ENGINE),
                    state: self.progress(op),
                    tone: Tone::Plain,
                    output_volume: rows.map_or(0, |rows| rows.bytes),
                    statistics: self.readings(rows, time, age),
                }
            }
            Site::Part(part) => {
                let sub = self.sub_query(part);
                let reply = sub.and_then(SubQueryRun::reply);
                let is_root = node.operator == 0;
                let is_misread = protocol.misread_feed() == Some(self.source(part));
                let all = self.rows(op);
                let rows = all.as_ref().and_then(|all| all.get(node.operator as usize));
                let as_of = reply.map(|reply| reply.as_of);
                let received_at =
                    reply.map(|reply| if is_root { reply.received_at } else { reply.served_at });
                let is_stale = protocol.freshness.is_some_and(|bound| {
                    reply.is_some_and(|reply| self.now.since(reply.as_of) > bound)
                });
                Operator {
                    label,
                    depth,
                    location: self.origin_label(part, reply),
                    node: self.serving_node(part),
                    state: self.progress(op),
                    tone: match sub.map(|sub| &sub.stage) {
                        Some(Stage::Missing) => Tone::Bad,
                        Some(Stage::Done(_)) if is_root && is_misread => Tone::Bad,
                        _ if is_stale && is_root => Tone::Warn,
                        _ => Tone::Plain,
                    },
                    output_volume: rows.map_or(0, |rows| rows.bytes),
                    statistics: self.readings(rows, received_at, as_of),
                }
            }
        }
    }

    /// Returns the node that served a sub-query, or else the node that was tried last.
    fn serving_node(&self, part: u32) -> Option<NodeId> {
        let sub = self.sub_query(part)?;
        let reply = sub.reply().map(|reply| reply.from);
        reply.or_else(|| sub.attempts.last().map(|attempt| attempt.to))
    }

    fn origin_label(&self, part: u32, reply: Option<&Reply>) -> String {
        let name = self.protocol.source_name(self.source(part));
        match (reply.is_some_and(|reply| reply.is_cached), self.serving_node(part)) {
            (true, _) => words::cached(&name),
            (false, None) => name,
            (false, Some(id)) => self.protocol.node_name(id),
        }
    }

    fn progress(&self, op: &FlatOperator) -> OperatorState {
        let stage = |part: &u32| self.sub_query(*part).map(|sub| &sub.stage);
        match op.node.site {
            Site::Part(part) => match stage(&part) {
                None | Some(Stage::Waiting) => OperatorState::Waiting,
                Some(Stage::Sent) => OperatorState::Running,
                Some(Stage::Done(_)) => OperatorState::Done,
                Some(Stage::Missing) => OperatorState::Failed,
                Some(Stage::Skipped) => OperatorState::Skipped,
            },
            Site::Engine if self.is_closed(op) => OperatorState::Done,
            Site::Engine => {
                let has_started = |part: &u32| !matches!(stage(part), None | Some(Stage::Waiting));
                if op.parts.iter().any(has_started) {
                    OperatorState::Running
                } else {
                    OperatorState::Waiting
                }
            }
        }
    }

    /// Returns whether all sub-queries in an operator's subtree are in a final state.
    fn is_closed(&self, op: &FlatOperator) -> bool {
        op.parts.iter().all(|part| self.sub_query(*part).is_some_and(SubQueryRun::is_closed))
    }

    /// Returns the timestamp of the oldest data in an operator's subtree.
    fn oldest(&self, op: &FlatOperator) -> Option<LocalTime> {
        let reply = op.parts.iter().filter_map(|part| self.sub_query(*part)?.reply());
        reply.map(|reply| reply.as_of).min().filter(|_| self.is_closed(op))
    }

    /// Returns the output of all operators in the same plan as `op`. That plan is either the
    /// engine's final step or one sub-query. Returns `None` if `op` has no output yet.
    fn rows(&self, op: &FlatOperator) -> Option<OperatorOutputs> {
        match op.node.site {
            Site::Engine => self.is_closed(op).then(|| self.engine.clone()),
            Site::Part(part) => {
                let sub = self.sub_query(part)?;
                let reply = sub.reply()?;
                Some(memo::source_outputs(&reply.rows, || {
                    let (source, plan) = (sub.query.source, &sub.query.plan);
                    let ticks = self.world.history().version(source, reply.version);
                    evaluation_cache::operator_outputs(
                        plan,
                        &self.protocol.tables(source, &ticks, plan),
                    )
                }))
            }
        }
    }

    fn readings(
        &self,
        rows: Option<&memo::Rows>,
        received_at: Option<LocalTime>,
        as_of: Option<LocalTime>,
    ) -> Vec<OperatorStatistic> {
        let Some(rows) = rows else { return Vec::new() };
        let started_at = self.query.map_or(LocalTime(0), |(_, started_at)| started_at);
        let span = |span: Option<Span>| {
            span.map_or(OperatorStatistic::default(), |it| {
                OperatorStatistic::new(short_duration(it))
            })
        };
        let mut age = span(as_of.map(|as_of| self.now.since(as_of)));
        let bound = self.protocol.freshness;
        if bound.zip(as_of).is_some_and(|(bound, as_of)| self.now.since(as_of) > bound) {
            age.tone = Tone::Warn;
        }
        let time = span(received_at.map(|received_at| received_at.since(started_at)));
        vec![OperatorStatistic::new(rows.all.len()), OperatorStatistic::new(rows.bytes), time, age]
    }
}

/// Appends a subtree's operators to `all` in preorder, and returns the indices of its sub-queries.
/// Omits engine operators that only pass on the rows of a single input, because the edge to that
/// input already represents them.
fn flatten(node: Node, depth: u16, all: &mut Vec<FlatOperator>) -> Vec<u32> {
    let is_passthrough = node.site == Site::Engine
        && node.inputs.len() == 1
        && matches!(node.plan, Plan::Scan(_) | Plan::Union(_));
    let mut node = node;
    if is_passthrough && let Some(input) = node.inputs.pop() {
        return flatten(input, depth, all);
    }
    let here = all.len();
    let inputs = std::mem::take(&mut node.inputs);
    let mut parts = match node.site {
        Site::Part(part) => vec![part],
        Site::Engine => Vec::new(),
    };
    all.push(FlatOperator { depth, node, parts: Vec::new() });
    for input in inputs {
        parts.extend(flatten(input, depth + 1, all));
    }
    parts.dedup();
    all[here].parts = parts.clone();
    parts
}
