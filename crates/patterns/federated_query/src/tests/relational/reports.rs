//! Runs three reports on an orchard's harvests: centralized, federated and in SQLite. They combine
//! decimal arithmetic with groups, joins and ranges.

use super::random::Rng;
use super::sqlite::{assert_agrees, database};
use crate::engine::plan::{
    Abilities, Catalog, Fragment, Options, Plan, Query, Replica, Source, SourceId, Sources,
    Statistics, Table, federate,
};
use crate::engine::relation::{
    Expr, Relation, Schema, Snapshot, Tables, Type, avg, col, count_rows, dec, lit, sum,
};

const HARVESTS: &str = "10|2024-09-03|apple|hand|6.50|1840.25|0.12|0.03
    10|2024-09-17|apple|machine|2.25|5210.40|0.21|0.01
    11|2024-08-28|pear|hand|7.00|1325.75|0.08|0.04
    11|2024-09-01|pear|hand|4.75|990.10|0.15|0.00
    12|2024-09-09|apple|hand|8.00|2204.60|0.10|0.02
    12|2024-10-01|apple|machine|3.50|7433.85|0.14|0.05
    13|2024-09-12|pear|hand|5.00|NULL|0.11|0.02
    14|2024-09-21|apple|hand|5.25|1518.35|0.00|0.06
    14|2024-10-19|pear|machine|1.50|2760.00|0.25|0.01
    15|2024-09-26|apple|machine|4.00|8127.55|0.10|0.03
    16|2024-09-30|pear|hand|3.25|702.90|0.09|0.07";
const PLOTS: &str = "10|1|2009|40
    11|1|2015|25
    12|2|2011|60
    13|3|2004|18
    14|2|2017|32
    15|4|2021|75
    16|4|2012|12";
const FARMS: &str = "1|north\n2|north\n3|south\n4|north\n5|north";

fn tables() -> Snapshot {
    use Type::{Decimal, Integer, Text};
    let table = |columns: &[(&str, Type)], rows| {
        Relation::read(Schema::new(columns), rows).expect("rows that fit")
    };
    let harvest = [
        ("plot", Integer),
        ("picked", Text),
        ("fruit", Text),
        ("method", Text),
        ("hours", Decimal),
        ("kilos", Decimal),
        ("bruised", Decimal),
        ("packaging", Decimal),
    ];
    let plot = [("plot", Integer), ("farm", Integer), ("planted", Integer), ("trees", Integer)];
    Snapshot::new()
        .with("harvests", table(&harvest, HARVESTS))
        .with("plots", table(&plot, PLOTS))
        .with("farms", table(&[("farm", Integer), ("valley", Text)], FARMS))
}

/// Three fully capable sources, each with a third of every table.
struct ThreeSources(Vec<Snapshot>);

impl Sources for ThreeSources {
    fn tables(&self, source: SourceId) -> &dyn Tables {
        &self.0[source.0 as usize]
    }
}

fn partition(tables: &Snapshot, rng: &mut Rng) -> (Catalog, ThreeSources) {
    let source = |name: &str| Source {
        name: name.into(),
        replicas: vec![Replica { latency_us: 1_000, lag_us: 0 }],
        row_us: 1,
        bytes_per_ms: 1_000,
    };
    let sources = ["S0", "S1", "S2"].map(source).to_vec();
    let mut catalog = Catalog { version: 1, newest: 1, sources, tables: Vec::new() };
    let mut held = vec![Snapshot::new(); 3];
    for (name, relation) in tables.iter() {
        let mut pieces = vec![Vec::new(); 3];
        for row in relation.rows() {
            pieces[rng.below(3) as usize].push(row.to_vec());
        }
        let mut fragments = Vec::new();
        for (at, rows) in (0..).zip(pieces) {
            let piece = Relation::new(relation.schema().clone(), rows).expect("rows that fit");
            let (abilities, statistics) = (Abilities::all(), Statistics::of(&piece));
            fragments.push(Fragment { source: SourceId(at), abilities, range: None, statistics });
            held[at as usize].set(name, piece);
        }
        let (name, schema) = (name.clone(), relation.schema().clone());
        catalog.tables.push(Table { name, schema, fragments });
    }
    (catalog, ThreeSources(held))
}

/// Asserts the answer in our engine, in SQLite and over the three sources.
#[track_caller]
fn check(plan: &Plan, expected: &str) {
    let tables = tables();
    let answer = assert_agrees(&database(&tables), &tables, plan);
    assert_eq!(answer.to_string(), expected);
    for seed in 0..effort::cases(20) {
        let (catalog, sources) = partition(&tables, &mut Rng(seed));
        let physical = federate(plan, &catalog, &Options::default()).expect("a plan");
        assert_eq!(physical.execute(&sources).expect("rows").to_string(), expected);
    }
}

/// The weight without the share that is bruised.
fn sound_kilos() -> Expr {
    col("kilos") * (lit(1) - col("bruised"))
}

#[test]
fn sums_and_averages_by_two_keys_skip_a_missing_weight() {
    let aggregates = [
        count_rows(),
        sum(col("hours")),
        avg(col("hours")),
        sum(col("kilos")),
        avg(col("kilos")),
        avg(col("bruised")),
        sum(sound_kilos()).named("sound"),
        sum(sound_kilos() * (lit(1) + col("packaging"))).named("packed"),
    ];
    let plan = Query::scan(&tables(), "harvests")
        .filter(col("picked").le("2024-10-01"))
        .group_by(["fruit", "method"], aggregates)
        .order_by(["fruit", "method"])
        .build()
        .expect("a plan");
    check(
        &plan,
        "apple|hand|3|19.75|6.583333|5563.20|1854.40|0.073333|5121.91|5301.2764\n\
         apple|machine|3|9.75|3.25|20771.80|6923.933333|0.15|17824.122|18404.38356\n\
         pear|hand|4|20.00|5.00|3018.75|1006.25|0.1075|2700.914|2794.47633\n",
    );
}

#[test]
fn three_filtered_tables_are_joined_and_ranked_by_a_sum() {
    let tables = tables();
    let plan = Query::scan(&tables, "farms")
        .join(Query::scan(&tables, "plots"), col("farms.farm").eq(col("plots.farm")))
        .join(Query::scan(&tables, "harvests"), col("harvests.plot").eq(col("plots.plot")))
        .filter(col("valley").eq("north"))
        .filter(col("planted").lt(2021).and(col("picked").gt("2024-08-28")))
        .group_by(["harvests.plot", "planted", "trees"], [sum(sound_kilos()).named("sound")])
        .select(["harvests.plot", "planted", "sound", "trees"])
        .order_by([col("sound").desc(), col("planted").asc()])
        .limit(4)
        .build()
        .expect("a plan");
    check(
        &plan,
        "12|2011|8377.251|60\n10|2009|5735.636|40\n14|2017|3588.35|32\n11|2015|841.585|25\n",
    );
}

#[test]
fn a_total_counts_a_row_at_a_bound_only_if_the_range_includes_it() {
    let september = col("picked").ge("2024-09-01").and(col("picked").lt("2024-10-01"));
    let usual_loss = col("bruised").between(dec("0.10"), dec("0.15"));
    let plan = Query::scan(&tables(), "harvests")
        .filter(september.and(usual_loss.and(col("hours").lt(8))))
        .aggregate([sum(col("kilos") * col("bruised")).named("lost")])
        .build()
        .expect("a plan");
    check(&plan, "1182.10\n");
}
