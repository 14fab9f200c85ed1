//! Runs queries 1, 3 and 6 of TPC-H (2021) on a few rows: centralized, federated and in SQLite.

use super::random::Rng;
use super::sqlite::{assert_agrees, database};
use crate::engine::plan::{
    Abilities, Catalog, Fragment, Options, Plan, Query, Replica, Source, SourceId, Sources,
    Statistics, Table, federate,
};
use crate::engine::relation::{
    Expr, Relation, Schema, Snapshot, Tables, Type, avg, col, count_rows, dec, lit, sum,
};

const LINES: &str = "1|17.00|21168.23|0.04|0.02|N|O|1996-03-13
    1|36.00|45983.16|0.09|0.06|N|O|1996-04-12
    2|38.00|44694.46|0.00|0.05|N|O|1997-01-28
    3|45.00|54058.05|0.06|0.00|R|F|1994-02-02
    3|49.00|46796.47|0.10|0.00|R|F|1993-11-09
    3|27.00|39890.88|0.06|0.07|A|F|1994-01-16
    3|2.00|2618.76|0.01|0.06|A|F|1993-12-04
    4|30.00|30690.90|0.03|0.08|N|O|1996-01-10
    5|15.00|23678.55|0.02|0.04|R|F|1994-10-31
    5|26.00|50723.92|0.07|0.08|R|F|1994-10-16
    6|37.00|NULL|0.08|0.03|A|F|1992-04-27";
const ORDERS: &str = "1|370|1996-01-02|0\n2|781|1996-12-01|0\n3|1234|1993-10-14|0
    4|1369|1995-10-11|0\n5|445|1994-07-30|0\n6|557|1992-02-21|0";
const CUSTOMERS: &str = "370|BUILDING\n781|BUILDING\n1234|BUILDING\n1369|MACHINERY
    445|BUILDING\n557|AUTOMOBILE";

fn tables() -> Snapshot {
    use Type::{Decimal, Integer, Text};
    let table = |columns: &[(&str, Type)], rows| {
        Relation::read(Schema::new(columns), rows).expect("rows that fit")
    };
    let line = [("orderkey", Integer), ("quantity", Decimal), ("price", Decimal)];
    let more = [("discount", Decimal), ("tax", Decimal), ("returned", Text), ("status", Text)];
    let line = [&line[..], &more, &[("shipdate", Text)]].concat();
    let order =
        [("orderkey", Integer), ("custkey", Integer), ("orderdate", Text), ("priority", Integer)];
    Snapshot::new()
        .with("lineitem", table(&line, LINES))
        .with("orders", table(&order, ORDERS))
        .with("customer", table(&[("custkey", Integer), ("segment", Text)], CUSTOMERS))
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

fn net() -> Expr {
    col("price") * (lit(1) - col("discount"))
}

#[test]
fn q1_pricing_summary() {
    let aggregates = [
        sum(col("quantity")),
        sum(col("price")),
        sum(net()).named("net"),
        sum(net() * (lit(1) + col("tax"))).named("charge"),
        avg(col("quantity")),
        avg(col("price")),
        avg(col("discount")),
        count_rows(),
    ];
    let plan = Query::scan(&tables(), "lineitem")
        .filter(col("shipdate").le("1996-12-01"))
        .group_by(["returned", "status"], aggregates)
        .order_by(["returned", "status"])
        .build()
        .expect("a plan");
    check(
        &plan,
        "A|F|66.00|42509.64|40089.9996|42870.373848|22.00|21254.82|0.05|3\n\
         N|O|83.00|97842.29|91936.3494|97235.073792|27.666667|32614.096667|0.053333|3\n\
         R|F|135.00|175256.99|163309.6146|168011.673408|33.75|43814.2475|0.0625|4\n",
    );
}

#[test]
fn q3_shipping_priority() {
    let tables = tables();
    let plan = Query::scan(&tables, "customer")
        .join(Query::scan(&tables, "orders"), col("customer.custkey").eq(col("orders.custkey")))
        .join(Query::scan(&tables, "lineitem"), col("lineitem.orderkey").eq(col("orders.orderkey")))
        .filter(col("segment").eq("BUILDING"))
        .filter(col("orderdate").lt("1996-03-15").and(col("shipdate").gt("1994-01-10")))
        .group_by(["lineitem.orderkey", "orderdate", "priority"], [sum(net()).named("revenue")])
        .select(["lineitem.orderkey", "revenue", "orderdate", "priority"])
        .order_by([col("revenue").desc(), col("orderdate").asc()])
        .limit(10)
        .build()
        .expect("a plan");
    check(
        &plan,
        "3|88311.9942|1993-10-14|0\n5|70378.2246|1994-07-30|0\n1|62166.1764|1996-01-02|0\n",
    );
}

#[test]
fn q6_forecasting_revenue_change() {
    let year = col("shipdate").ge("1994-01-01").and(col("shipdate").lt("1995-01-01"));
    let few = col("discount").between(dec("0.05"), dec("0.07")).and(col("quantity").lt(30));
    let plan = Query::scan(&tables(), "lineitem")
        .filter(year.and(few))
        .aggregate([sum(col("price") * col("discount")).named("revenue")])
        .build()
        .expect("a plan");
    check(&plan, "5944.1272\n");
}
