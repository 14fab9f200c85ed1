//! Tests that the federated answer equals the centralized answer, for any partitioning, source
//! capabilities and plan.

use super::builtin_queries::questions;
use super::partitioning::Federation;
use super::random::{PlanGenerator, Rng, tables};
use super::sqlite::{assert_same, database, rows, run_sql};
use crate::engine::data::{Data, Setup};
use crate::engine::plan::{
    Execution, Federated, Filters, JoinChoice, Options, Plan, Query, Site, alternatives, evaluate,
    federate,
};
use crate::engine::queries::Question;
use crate::engine::relation::{Relation, Snapshot, Tables};
use crate::engine::sql::sql;
use lesson::Switch;

pub(crate) fn options(rng: &mut Rng) -> Options {
    Options {
        pushdown: if rng.one_in(4) { Switch::Off } else { Switch::On },
        join: rng.choose(&[JoinChoice::Cheapest, JoinChoice::Bind, JoinChoice::Hash]),
        execution: rng.choose(&[Execution::Parallel, Execution::Sequential]),
        ..Options::default()
    }
}

/// Asserts that the centralized and federated results have the same rows. Order matters only if the
/// query ends with a sort or a limit.
#[track_caller]
pub(crate) fn assert_same_result(
    query: &Plan,
    central: &Relation,
    federated: &Relation,
    physical: &Federated,
) {
    let ordered = matches!(query, Plan::Sort(..) | Plan::Limit(..));
    let pair = if ordered {
        (central.clone(), federated.clone())
    } else {
        (central.sorted(), federated.sorted())
    };
    assert_eq!(pair.0.schema(), pair.1.schema(), "{}", sql(query));
    assert_eq!(pair.0.rows(), pair.1.rows(), "{}\n{}", sql(query), describe_plan(physical));
}

/// Describes the plan's sub-queries, for failure messages.
pub(crate) fn describe_plan(physical: &Federated) -> String {
    let mut text = String::new();
    for part in &physical.parts {
        let keys = part.bind.as_ref().map_or(String::new(), |bind| sql(&bind.keys));
        let part_sql = sql(&part.plan);
        text.push_str(&format!("part {} at {:?} {keys}\n{part_sql}\n", part.number, part.source));
    }
    text.push_str(&format!("finish\n{}\n", sql(&physical.finish)));
    for decision in &physical.decisions {
        text.push_str(&format!("{}: {}\n", decision.rule, decision.text));
    }
    text
}

/// Whether an operator in the engine's `plan` repeats the last operator of the sub-queries whose
/// union it reads. `is_same` compares the two operators.
fn repeats(physical: &Federated, plan: &Plan, is_same: fn(&Plan, &Plan) -> bool) -> bool {
    let is_repeated = |branch: &Plan| {
        let Plan::Scan(scan) = branch else { return false };
        physical.parts.iter().any(|part| part.table() == *scan.table && is_same(plan, &part.plan))
    };
    plan.inputs().into_iter().any(|input| {
        let unsorted = if let Plan::Sort(below, _) = input { &**below } else { input };
        matches!(unsorted, Plan::Union(branches) if branches.iter().all(is_repeated))
            || repeats(physical, input, is_same)
    })
}

fn is_same_grouping(one: &Plan, other: &Plan) -> bool {
    let (Plan::Aggregate(_, one, _), Plan::Aggregate(_, other, _)) = (one, other) else {
        return false;
    };
    one.iter().map(|key| &key.name).eq(other.iter().map(|key| &key.name))
}

fn are_limits(one: &Plan, other: &Plan) -> bool {
    matches!((one, other), (Plan::Limit(..), Plan::Limit(..)))
}

#[test]
fn any_split_leaves_every_answer_unchanged() {
    let (mut plans_with_rows, mut binds, mut parts, mut colocated) = (0, 0, 0, 0);
    let (mut two_phase, mut limited) = (0, 0);
    for seed in 0..effort::cases(300) {
        let mut rng = Rng(1_000_000 + seed);
        let max_rows = rng.choose(&[4, 20, 60]);
        let tables = tables(&mut rng, max_rows);
        for _ in 0..10 {
            let size = 1 + rng.below(7);
            let mut plans = PlanGenerator { rng: &mut rng, name_count: 0 };
            let query =
                if plans.rng.one_in(3) { plans.single_table_query() } else { plans.query(size) };
            let query = if plans.rng.one_in(3) { plans.ordered(query) } else { query };
            let query = query.build().expect("a plan");
            let central = evaluate(&query, &tables).expect("rows");
            let mut federation = Federation::partition(&tables, &mut rng);
            if rng.one_in(4) {
                federation = federation.stale();
            }
            let physical = federate(&query, &federation.catalog, &options(&mut rng));
            let physical = physical.unwrap_or_else(|why| panic!("{why}: {}", sql(&query)));
            let answer = physical.execute(&federation);
            let answer = answer.unwrap_or_else(|why| panic!("{why}\n{}", describe_plan(&physical)));
            assert_same_result(&query, &central, &answer, &physical);
            plans_with_rows += usize::from(!answer.rows().is_empty());
            binds += physical.parts.iter().filter(|part| part.bind.is_some()).count();
            parts += physical.parts.len();
            two_phase += usize::from(repeats(&physical, &physical.finish, is_same_grouping));
            limited += usize::from(repeats(&physical, &physical.finish, are_limits));
            colocated += physical.parts.iter().filter(|part| part.fragments.len() > 1).count();
        }
    }
    let coverage = (plans_with_rows, binds, parts, colocated, two_phase, limited);
    assert!(
        plans_with_rows > effort::minimum(1_500)
            && binds > effort::minimum(100)
            && parts > effort::minimum(6_000),
        "{coverage:?} tell too little"
    );
    assert!(
        colocated > effort::minimum(50)
            && two_phase > effort::minimum(50)
            && limited > effort::minimum(10),
        "{coverage:?} tell too little"
    );
}

#[test]
fn every_question_and_every_alternative_has_one_answer() {
    for (seed, rows, sources) in [(5, 10, 2), (6, 50, 3), (7, 300, 4), (8, 600, 5), (9, 1_000, 8)] {
        let data = Data::generate(&Setup { seed, rows, sources, ..Setup::default() });
        let tables = data.centralised();
        for question in questions() {
            let query = question.plan().expect("a plan");
            let central = evaluate(&query, &tables).expect("rows");
            let all = alternatives(&query, &data.catalog, &Options::default()).expect("plans");
            for (_, physical) in &all {
                assert_same_result(
                    &query,
                    &central,
                    &physical.execute(&data).expect("rows"),
                    physical,
                );
            }
        }
    }
}

/// SQLite gives the same rows as our engine for the SQL of every sub-query and of the final merge.
#[test]
fn sqlite_agrees_on_every_sub_query_and_the_final_merge() {
    for (seed, row_count, sources) in effort::thin(1, [(15, 40, 3), (16, 200, 4), (17, 400, 6)]) {
        let setup = Setup { seed, rows: row_count, sources, ..Setup::default() };
        let data = Data::generate(&setup);
        for question in questions() {
            let query = question.plan().expect("a plan");
            for (_, physical) in
                alternatives(&query, &data.catalog, &Options::default()).expect("plans")
            {
                check_parts(&physical, &data);
            }
        }
    }
}

fn check_parts(physical: &Federated, data: &Data) {
    let mut answers = Snapshot::new();
    for part in &physical.parts {
        let plan = match &part.bind {
            Some(bind) => part.bound(&evaluate(&bind.keys, &answers).expect("keys")),
            None => part.plan.clone(),
        };
        let source = &data.sources[part.source.0 as usize];
        let answer = assert_matches_sqlite(&plan, source);
        answers.set(&part.table(), answer);
    }
    assert_matches_sqlite(&physical.finish, &answers);
}

fn assert_matches_sqlite(plan: &Plan, tables: &Snapshot) -> Relation {
    let answer = evaluate(plan, tables).expect("rows");
    let needed = plan.tables();
    let mut used = Snapshot::new();
    for name in &needed {
        used.set(name, tables.table(name).expect("a table").clone());
    }
    let text = sql(plan);
    let (mut ours, mut theirs) = (rows(&answer), run_sql(&database(&used), &text, answer.schema()));
    if !matches!(plan, Plan::Sort(..) | Plan::Limit(..)) {
        ours.sort();
        theirs.sort();
    }
    assert_same(&ours, &theirs, &text);
    answer
}

/// Including all rows of a pruned source would not change the answer.
#[test]
fn pruned_sources_do_not_affect_the_answer() {
    let mut left_out = 0;
    for client in 1..60 {
        let setup = Setup { seed: client as u64, rows: 200, sources: 8, ..Setup::default() };
        let data = Data::generate(&setup);
        let question = Question::Holdings { client };
        let query = question.plan().expect("a plan");
        let physical = federate(&query, &data.catalog, &Options::default()).expect("a plan");
        left_out += data.sources.len() - physical.sources().len();
        let mut emptied = data.clone();
        for (at, source) in (0..).zip(&mut emptied.sources) {
            if !physical.sources().iter().any(|id| id.0 == at) {
                let empty = |r: &Relation| Relation::new(r.schema().clone(), []).expect("no rows");
                let tables: Vec<_> = source.iter().map(|(n, r)| (n.clone(), empty(r))).collect();
                tables.into_iter().for_each(|(name, table)| source.set(&name, table));
            }
        }
        let (all, few) = (data.centralised(), emptied.centralised());
        assert_eq!(evaluate(&query, &all).expect("rows"), evaluate(&query, &few).expect("rows"));
    }
    assert!(left_out >= 4 * 59, "of eight sources {left_out} in all were left out");
}

/// The displayed tree has each operator of each sub-query once, below the engine's operators.
#[test]
fn the_tree_has_every_operator_once() {
    let data = Data::generate(&Setup { sources: 6, ..Setup::default() });
    for question in questions() {
        let query = question.plan().expect("a plan");
        for (_, physical) in
            alternatives(&query, &data.catalog, &Options::default()).expect("plans")
        {
            let tree = physical.tree(&data.catalog).expect("a tree");
            let mut sites = Vec::new();
            let mut open = vec![&tree];
            while let Some(node) = open.pop() {
                sites.push((node.site, node.operator));
                open.extend(&node.inputs);
            }
            let mut expected: Vec<_> =
                (0..physical.finish.size()).map(|at| (Site::Engine, at)).collect();
            for part in &physical.parts {
                expected.extend((0..part.plan.size()).map(|at| (Site::Part(part.number), at)));
            }
            sites.sort();
            expected.sort();
            assert_eq!(sites, expected, "{}", describe_plan(&physical));
        }
    }
}

/// The cost model chooses another plan for larger tables, with the same result.
#[test]
fn a_plan_changes_with_statistics() {
    let binds = |rows: u32| {
        let data = Data::generate(&Setup { rows, ..Setup::default() });
        let query = Question::Holdings { client: 3 }.plan().expect("a plan");
        let physical = federate(&query, &data.catalog, &Options::default()).expect("a plan");
        let central = evaluate(&query, &data.centralised()).expect("rows");
        assert_same_result(&query, &central, &physical.execute(&data).expect("rows"), &physical);
        physical.parts.iter().filter(|part| part.bind.is_some()).count()
    };
    assert_eq!((binds(10), binds(10_000)), (0, 2));
}

/// A source that supports only key lookups gets a bind join, or planning fails with an error.
#[test]
fn a_key_only_source_gets_a_bind_join() {
    let mut data = Data::generate(&Setup::default());
    for table in &mut data.catalog.tables {
        for fragment in table.fragments.iter_mut().filter(|_| *table.name == *"quotes") {
            fragment.abilities.filters = Filters::KeyOnly("symbol".into());
        }
    }
    let query = Question::Exposure { sector: None }.plan().expect("a plan");
    for join in [JoinChoice::Cheapest, JoinChoice::Bind, JoinChoice::Hash] {
        let options = Options { join, ..Options::default() };
        let physical = federate(&query, &data.catalog, &options).expect("a plan");
        let central = evaluate(&query, &data.centralised()).expect("rows");
        assert_same_result(&query, &central, &physical.execute(&data).expect("rows"), &physical);
        assert!(physical.parts.iter().any(|part| part.bind.is_some()));
    }
    let all = Query::scan(&data.catalog, "quotes").build().expect("a plan");
    let why = federate(&all, &data.catalog, &Options::default()).expect_err("a refusal");
    assert_eq!(why.to_string(), "Feed A must be asked for rows of quotes by their keys");
}
