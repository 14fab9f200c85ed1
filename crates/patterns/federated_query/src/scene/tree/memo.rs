//! Memoizes the tree in the **Plan** panel and the output of its operators. For the operators that
//! run at a source, it keeps the output for up to 16 sub-query replies.
//!
//! The page redraws the tree at every event, although most of the tree is unchanged. Each cached
//! value depends only on its key, so the cache never changes a result.

use super::{FlatOperator, alternatives, flatten};
use crate::Federation;
use crate::engine::relation::{Relation, Row, Value};
use crate::engine::split::SplitQuery;
use lesson::tree::Alternative;
use std::cell::RefCell;
use std::rc::Rc;

/// The plan tree's operators and alternative plans. They depend only on how the query is split, so
/// they do not change during a run.
pub(super) struct TreeLayout {
    split: Rc<SplitQuery>,
    pub(super) operators: Vec<FlatOperator>,
    pub(super) alternatives: Vec<Alternative>,
}

/// The output of the engine's operators, and the sub-query results that it was computed from.
struct EngineOutputs {
    split: Rc<SplitQuery>,
    inputs: Vec<Vec<Relation>>,
    rows: OperatorOutputs,
}

/// The output of an operator.
pub(super) struct Rows {
    pub(super) all: Vec<Row>,
    pub(super) bytes: u64,
}

/// The output of every operator of a plan, indexed by operator number.
pub(super) type OperatorOutputs = Rc<[Rows]>;

/// Maximum number of sub-query replies whose operator outputs are cached.
const SOURCE_OUTPUTS_MAX: usize = 16;

/// A source's reply, and the output of every operator that produced it.
type SourceOutputs = (Relation, OperatorOutputs);

thread_local! {
    static TREE_LAYOUT: RefCell<Option<Rc<TreeLayout>>> = const { RefCell::new(None) };
    static ENGINE_OUTPUTS: RefCell<Option<EngineOutputs>> = const { RefCell::new(None) };
    static SOURCE_OUTPUTS: RefCell<Vec<SourceOutputs>> = const { RefCell::new(Vec::new()) };
}

/// Returns the flattened operators and the alternative plans for the pattern's query.
pub(super) fn tree_layout(protocol: &Federation) -> Rc<TreeLayout> {
    let cached = TREE_LAYOUT.with_borrow(|last| last.clone());
    if let Some(cached) = cached.filter(|cached| Rc::ptr_eq(&cached.split, &protocol.split)) {
        return cached;
    }
    let mut operators = Vec::new();
    if let Ok(root) = protocol.split.plan.tree(&protocol.known)
        && !protocol.split.parts.is_empty()
    {
        flatten(root, 0, &mut operators);
    }
    let split = protocol.split.clone();
    let layout = Rc::new(TreeLayout { split, operators, alternatives: alternatives(protocol) });
    TREE_LAYOUT.set(Some(layout.clone()));
    layout
}

/// Returns the output of each of the engine's operators for these sub-query results.
pub(super) fn engine_outputs(
    split: &Rc<SplitQuery>,
    inputs: Vec<Vec<Relation>>,
) -> OperatorOutputs {
    let same = |a: &Vec<Relation>, b: &Vec<Relation>| {
        a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.shares_rows_with(b))
    };
    let cached = ENGINE_OUTPUTS.with_borrow(|last| {
        let last = last.as_ref().filter(|last| Rc::ptr_eq(&last.split, split))?;
        let pairs = last.inputs.iter().zip(&inputs);
        let all = last.inputs.len() == inputs.len() && pairs.into_iter().all(|(a, b)| same(a, b));
        all.then(|| last.rows.clone())
    });
    cached.unwrap_or_else(|| {
        let rows = with_sizes(split.operator_outputs(&inputs));
        ENGINE_OUTPUTS.set(Some(EngineOutputs {
            split: split.clone(),
            inputs,
            rows: rows.clone(),
        }));
        rows
    })
}

/// Returns the output of the operators that produced a source's reply. On a cache miss, it calls
/// `compute`.
pub(super) fn source_outputs(
    reply: &Relation,
    compute: impl FnOnce() -> Vec<Vec<Row>>,
) -> OperatorOutputs {
    let find = |all: &Vec<SourceOutputs>| {
        all.iter().find(|it| it.0.shares_rows_with(reply)).map(|it| it.1.clone())
    };
    SOURCE_OUTPUTS.with_borrow(find).unwrap_or_else(|| {
        let mut rows = compute();
        if let Some(root) = rows.first_mut() {
            *root = reply.rows().to_vec();
        }
        let rows = with_sizes(rows);
        SOURCE_OUTPUTS.with_borrow_mut(|all| {
            all.truncate(SOURCE_OUTPUTS_MAX - 1);
            all.insert(0, (reply.clone(), rows.clone()));
        });
        rows
    })
}

fn with_sizes(rows: Vec<Vec<Row>>) -> OperatorOutputs {
    let bytes = |all: &[Row]| all.iter().flat_map(|row| row.iter()).map(Value::bytes).sum();
    rows.into_iter().map(|all| Rows { bytes: bytes(&all), all }).collect()
}
