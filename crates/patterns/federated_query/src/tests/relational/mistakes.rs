//! Tests that disabling a planner rule gives a wrong answer, and that the plan's explanations
//! report the disabled rule.

use super::federated_plans::describe_plan;
use super::random::{PlanGenerator, Rng, tables};
use crate::engine::data::{Data, Setup};
use crate::engine::plan::{
    Catalog, Federated, Mistake, Options, Plan, Query, Range, Rule, evaluate, federate,
};
use crate::engine::queries::Question;
use crate::engine::relation::{Relation, Value, col};

fn data() -> Data {
    Data::generate(&Setup { seed: 3, rows: 200, sources: 6, ..Setup::default() })
}

/// Returns the correct answer, the answer with the mistake, and the plan that produced it.
fn run_with(mistake: Mistake, query: &Plan, data: &Data) -> (Relation, Relation, Federated) {
    let options = Options { mistake, ..Options::default() };
    let right = evaluate(query, &data.centralised()).expect("rows");
    let physical = federate(query, &data.catalog, &options).expect("a plan");
    let wrong = physical.execute(data).expect("rows");
    let correct_plan = federate(query, &data.catalog, &Options::default()).expect("a plan");
    assert_eq!(correct_plan.execute(data).expect("rows").sorted(), right.sorted(), "without it");
    (right, wrong, physical)
}

#[track_caller]
fn assert_names_rule(physical: &Federated, rule: Rule) {
    let is_off = |text: &str| text.contains("that rule is off");
    let found = physical.decisions.iter().any(|d| d.rule == rule && is_off(&d.text));
    assert!(found, "{}", describe_plan(physical));
}

#[test]
fn a_limit_below_a_union_must_be_applied_again() {
    let query = Question::Movers { since_us: -20_000_000, limit: 5 }.plan().expect("a plan");
    let (right, wrong, physical) = run_with(Mistake::LimitOnce, &query, &data());
    assert_eq!((right.rows().len(), wrong.rows().len()), (5, 10));
    assert_names_rule(&physical, Rule::Limit);
}

#[test]
fn averages_of_averages_weigh_wrongly() {
    let query = Question::Crowded { limit: 40 }.plan().expect("a plan");
    let (right, wrong, physical) = run_with(Mistake::AverageOfAverages, &query, &data());
    let pairs = || right.rows().iter().zip(wrong.rows());
    assert!(pairs().all(|(right, wrong)| right[..2] == wrong[..2]), "symbols and counts agree");
    assert!(pairs().filter(|(right, wrong)| right[2] != wrong[2]).count() > 20);
    assert_names_rule(&physical, Rule::Aggregate);
}

#[test]
fn a_filter_below_a_left_join_keeps_extra_rows() {
    let query = Question::Exposure { sector: Some("Energy".into()) }.plan().expect("a plan");
    let (right, wrong, physical) = run_with(Mistake::OuterFilter, &query, &data());
    let sectors = |answer: &Relation| answer.rows().iter().map(|row| row[0].clone()).collect();
    let found: [Vec<Value>; 2] = [sectors(&right), sectors(&wrong)];
    assert_eq!(found[0], ["Energy".into()]);
    assert!(found[1].contains(&Value::Null), "{found:?}");
    assert_names_rule(&physical, Rule::Filter);
}

/// Rows have moved since the catalog was built: a client that it lists at the second source is now
/// at the first.
#[test]
fn a_stale_catalog_proves_nothing() {
    let mut data = data();
    let catalog: &mut Catalog = &mut data.catalog;
    catalog.newest = 2;
    for table in &mut catalog.tables {
        if let [one, two, three] = &mut *table.fragments {
            one.range = Some(Range::new("client_id", 1, 5));
            two.range = Some(Range::new("client_id", 6, 50));
            three.range = Some(Range::new("client_id", 51, 75));
        }
    }
    let query = Question::Holdings { client: 7 }.plan().expect("a plan");
    let (right, wrong, physical) = run_with(Mistake::StaleCatalog, &query, &data);
    assert_eq!((right.rows().len(), wrong.rows().len()), (1, 0));
    assert_names_rule(&physical, Rule::Sources);
    let correct_plan = federate(&query, &data.catalog, &Options::default()).expect("a plan");
    let why = correct_plan.decisions.iter().find(|decision| decision.rule == Rule::Sources);
    let why = why.expect("a reason").text.to_string();
    assert_eq!(
        why,
        "The catalog has layout 1, but there is a layout 2. Its ranges prove nothing, so every \
         source of positions is queried."
    );
}

/// Two rules can be off at once, and each causes its own error.
#[test]
fn several_rules_can_be_left_out() {
    let both = Mistake::LimitOnce.and(Mistake::AverageOfAverages);
    assert!(both.has(Mistake::LimitOnce) && !both.has(Mistake::OuterFilter));
    let movers = Question::Movers { since_us: -20_000_000, limit: 5 }.plan().expect("a plan");
    assert_names_rule(&run_with(both, &movers, &data()).2, Rule::Limit);
    let crowded = Question::Crowded { limit: 40 }.plan().expect("a plan");
    assert_names_rule(&run_with(both, &crowded, &data()).2, Rule::Aggregate);
}

/// Checks that the random plans are varied enough to detect each mistake.
#[test]
fn random_plans_find_every_mistake() {
    for mistake in [Mistake::LimitOnce, Mistake::AverageOfAverages, Mistake::OuterFilter] {
        let mut found = 0;
        effort::cover(2_000, |seed| {
            let mut rng = Rng(seed);
            let tables = tables(&mut rng, 60);
            let federation = super::partitioning::Federation::partition(&tables, &mut rng);
            let mut plans = PlanGenerator { rng: &mut rng, name_count: 0 };
            let query = match mistake {
                Mistake::OuterFilter => plans.query(4),
                _ => plans.single_table_query(),
            };
            let query = query.build().expect("a plan");
            let options = Options { mistake, ..Options::default() };
            let physical = federate(&query, &federation.catalog, &options).expect("a plan");
            let right = evaluate(&query, &tables).expect("rows");
            let wrong = physical.execute(&federation).expect("rows");
            found += usize::from(right.sorted() != wrong.sorted());
            found > 2
        });
        assert!(found > 2, "{mistake:?} was found {found} times");
    }
}

#[test]
fn an_is_null_filter_must_stay_above_the_left_join() {
    let data = data();
    let query = Query::scan_as(&data.catalog, "clients", "c")
        .left_join(
            Query::scan_as(&data.catalog, "profiles", "r"),
            col("c.client_id").eq(col("r.client_id")),
        )
        .filter(col("r.client_id").is_null())
        .select(["c.client_id"])
        .build()
        .expect("a plan");
    let (right, wrong, _) = run_with(Mistake::OuterFilter, &query, &data);
    assert!(right.rows().len() < 10 && wrong.rows().len() == 75);
}
