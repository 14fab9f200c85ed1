//! Compares the derived operators, such as FULL JOIN and EXISTS, with SQLite's native
//! implementations. Our engine builds them from its basic operators.

use super::federated_plans::{assert_same_result, options};
use super::random::{Rng, tables};
use super::sqlite::{assert_same, database, rows, run_sql};
use crate::engine::plan::{Query, evaluate, federate};
use crate::engine::relation::{Snapshot, Value, col, count_distinct, lit};

/// Returns queries, each paired with its idiomatic SQL equivalent.
fn pairs(tables: &Snapshot) -> Vec<(Query, &'static str)> {
    let red = || Query::scan_as(tables, "red", "r");
    let green = || Query::scan_as(tables, "green", "g");
    let on = || col("r.k").eq(col("g.k"));
    let keys = || green().select(["g.k"]);
    let words = || (red().select(["r.k", "r.word"]), green().select(["g.k", "g.word"]));
    vec![
        (red().right_join(green(), on()), "SELECT * FROM red r RIGHT JOIN green g ON r.k = g.k"),
        (red().full_join(green(), on()), "SELECT * FROM red r FULL JOIN green g ON r.k = g.k"),
        (
            red().full_join(green(), on().and(col("g.n").gt(col("r.id")))),
            "SELECT * FROM red r FULL JOIN green g ON r.k = g.k AND g.n > r.id",
        ),
        (
            red().where_in(col("r.k"), keys()),
            "SELECT * FROM red r WHERE r.k IN (SELECT k FROM green)",
        ),
        (
            red().where_not_in(col("r.k"), keys()),
            "SELECT * FROM red r WHERE r.k NOT IN (SELECT k FROM green)",
        ),
        (
            red().where_not_in(col("r.k"), keys().filter(col("g.k").is_not_null())),
            "SELECT * FROM red r WHERE r.k NOT IN (SELECT k FROM green WHERE k IS NOT NULL)",
        ),
        (
            red().where_not_in(lit(1), keys().filter(col("g.k").gt(2))),
            "SELECT * FROM red r WHERE 1 NOT IN (SELECT k FROM green WHERE k > 2)",
        ),
        (
            red().where_not_exists(green(), on()),
            "SELECT * FROM red r WHERE NOT EXISTS (SELECT 1 FROM green g WHERE r.k = g.k)",
        ),
        (
            red().where_exists(green(), on()),
            "SELECT * FROM red r WHERE EXISTS (SELECT 1 FROM green g WHERE r.k = g.k)",
        ),
        (
            red().where_exists(green(), col("g.n").gt(col("r.id"))),
            "SELECT * FROM red r WHERE EXISTS (SELECT 1 FROM green g WHERE g.n > r.id)",
        ),
        (words().0.union(words().1), "SELECT k, word FROM red UNION SELECT k, word FROM green"),
        (
            words().0.intersect(words().1),
            "SELECT k, word FROM red INTERSECT SELECT k, word FROM green",
        ),
        (words().0.except(words().1), "SELECT k, word FROM red EXCEPT SELECT k, word FROM green"),
        (
            green().group_by(["g.k"], [count_distinct(col("g.word")), count_distinct(col("g.n"))]),
            "SELECT k, COUNT(DISTINCT word), COUNT(DISTINCT n) FROM green GROUP BY k",
        ),
        (
            green().aggregate([count_distinct(col("g.word"))]),
            "SELECT COUNT(DISTINCT word) FROM green",
        ),
    ]
}

#[test]
fn derived_operators_match_native_sqlite() {
    let mut found = 0;
    for seed in 0..effort::cases(60) {
        let mut rng = Rng(7_000 + seed);
        let max_rows = rng.choose(&[1, 6, 25]);
        let tables = tables(&mut rng, max_rows);
        let database = database(&tables);
        let federation = super::partitioning::Federation::partition(&tables, &mut rng);
        for (query, native_sql) in pairs(&tables) {
            let plan = query.build().expect("a plan");
            let answer = evaluate(&plan, &tables).expect("rows");
            let sorted = |mut rows: Vec<Vec<Value>>| {
                rows.sort();
                rows
            };
            let text = crate::engine::sql::sql(&plan);
            let ours = sorted(rows(&answer));
            assert_same(&ours, &sorted(run_sql(&database, &text, answer.schema())), &text);
            let theirs = super::sqlite::run_sql_any_names(&database, native_sql, answer.schema());
            assert_same(&ours, &sorted(theirs), native_sql);
            let physical =
                federate(&plan, &federation.catalog, &options(&mut rng)).expect("a plan");
            assert_same_result(
                &plan,
                &answer,
                &physical.execute(&federation).expect("rows"),
                &physical,
            );
            found += answer.rows().len();
        }
    }
    assert!(found > effort::minimum(2_000), "{found} rows tell too little");
}
