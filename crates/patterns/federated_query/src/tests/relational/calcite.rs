//! Test cases from the `.iq` files of Apache Calcite (2012–2026): outer joins over NULL keys,
//! conditions, aggregates and unions (`outer`, `conditions`, `agg`, `set-op`).

use super::sqlite::{assert_agrees, database};
use crate::engine::plan::{Plan, Query};
use crate::engine::relation::{
    Relation, Schema, Snapshot, Type, col, count, count_distinct, count_rows, lit, when,
};

fn table(columns: &[(&str, Type)], rows: &str) -> Relation {
    Relation::read(Schema::new(columns), rows).expect("rows that fit")
}

fn tables() -> Snapshot {
    use Type::{Boolean, Integer, Text};
    let emp = "Jane|10|F\nBob|10|M\nEric|20|M\nSusan|30|F\nAlice|30|F\nAdam|50|M\nEve|50|F
        Grace|60|F\nWilma|NULL|F";
    let bits = "1|1\n1|0\n1|NULL\n0|1\n0|0\n0|NULL\nNULL|1\nNULL|0\nNULL|NULL";
    let pairs = |rows| table(&[("x", Integer), ("y", Text)], rows);
    Snapshot::new()
        .with("emp", table(&[("ename", Text), ("deptno", Integer), ("gender", Text)], emp))
        .with(
            "dept",
            table(
                &[("deptno", Integer), ("dname", Text)],
                "10|Sales\n20|Marketing\n30|Engineering\n40|Empty",
            ),
        )
        .with("bits", table(&[("a", Integer), ("b", Integer)], bits))
        .with("truths", table(&[("s", Boolean)], "TRUE\nFALSE\nNULL"))
        .with("one", pairs("1|a\n1|a\n1|a\n2|b\n3|c"))
        .with("other", pairs("1|a\n2|c\n4|x"))
        .with("nothing", pairs("NULL|NULL\nNULL|NULL\nNULL|NULL"))
        .with("keys", table(&[("x", Integer), ("y", Integer)], "1|10\n2|20\nNULL|30"))
        .with("found", table(&[("x", Integer), ("y", Integer)], "1|100\nNULL|200"))
}

fn scan(name: &str) -> Query {
    Query::scan(&tables(), name)
}

/// Asserts the rows in our engine and in SQLite. Order matters only if the query specifies one.
#[track_caller]
fn check(query: Query, expected: &str) {
    let (plan, tables) = (query.build().expect("a plan"), tables());
    let answer = assert_agrees(&database(&tables), &tables, &plan).to_string();
    let mut found: Vec<&str> = answer.lines().collect();
    let mut expected: Vec<&str> = expected.split_whitespace().collect();
    if !matches!(plan, Plan::Sort(..)) {
        found.sort();
        expected.sort();
    }
    assert_eq!(found, expected);
}

#[test]
fn outer_joins() {
    let on = || col("emp.deptno").eq(col("dept.deptno"));
    let women = || col("gender").eq("F");
    let names = |query: Query| query.select(["ename", "dname"]);
    let found = "Jane|Sales Susan|Engineering Alice|Engineering ";
    let unmatched = "Eve|NULL Grace|NULL Wilma|NULL ";
    let men = "Adam|NULL Bob|NULL Eric|NULL ";
    let empty = "NULL|Marketing NULL|Empty";
    let [emp, dept] = [|| scan("emp"), || scan("dept")];
    check(names(emp().join(dept(), on().and(women()))), found);
    check(names(emp().left_join(dept(), on().and(women()))), &format!("{found}{unmatched}{men}"));
    check(names(emp().left_join(dept(), on()).filter(women())), &format!("{found}{unmatched}"));
    check(names(emp().right_join(dept(), on().and(women()))), &format!("{found}{empty}"));
    check(names(emp().right_join(dept(), on()).filter(women())), found);
    check(
        names(emp().full_join(dept(), on().and(women()))),
        &format!("{found}{unmatched}{men}{empty}"),
    );
    check(names(emp().full_join(dept(), on()).filter(women())), &format!("{found}{unmatched}"));
    let only = || emp().filter(women());
    check(names(only().full_join(dept(), on())), &format!("{found}{unmatched}{empty}"));
    // The same condition, in a form from which no join key can be extracted.
    let non_equi = (col("emp.deptno") - col("dept.deptno")).eq(0);
    check(names(only().full_join(dept(), non_equi)), &format!("{found}{unmatched}{empty}"));
    // A condition on one side alone.
    check(
        names(emp().right_join(dept(), col("emp.deptno").lt(0))),
        "NULL|Sales NULL|Marketing NULL|Engineering NULL|Empty",
    );
}

/// NULL does not match NULL (CALCITE-554).
#[test]
fn outer_joins_over_null_keys() {
    let on = || col("keys.x").eq(col("found.x"));
    check(
        scan("keys").left_join(scan("found"), on()),
        "1|10|1|100 2|20|NULL|NULL NULL|30|NULL|NULL",
    );
    check(
        scan("keys").full_join(scan("found"), on()),
        "1|10|1|100 2|20|NULL|NULL NULL|30|NULL|NULL NULL|NULL|NULL|200",
    );
}

#[test]
fn conditions() {
    let (a, b) = (|| col("a").eq(1), || col("b").eq(1));
    let sorted = |predicate| {
        scan("bits")
            .filter(predicate)
            .order_by([col("a").asc().nulls_last(), col("b").asc().nulls_last()])
    };
    check(sorted(a().or(b())), "0|1 1|0 1|1 1|NULL NULL|1");
    check(sorted(a().or(b()).not()), "0|0");
    check(sorted(a().and(b())), "1|1");
    check(sorted(a().and(b()).not()), "0|0 0|1 0|NULL 1|0 NULL|0");
    let s = || col("s");
    let known =
        [s().named("s"), s().or(s().is_null()).named("x"), s().and(s().is_not_null()).named("y")];
    check(scan("truths").select(known), "FALSE|FALSE|FALSE TRUE|TRUE|TRUE NULL|TRUE|FALSE");
    // A CASE branch that is not taken is not evaluated.
    let share = when(col("a").eq(0), false).otherwise((lit(100) / col("a")).gt(0));
    let rows = scan("bits").filter(col("b").eq(1).and(col("a").is_not_null()));
    check(rows.select([share.named("v")]), "FALSE TRUE");
}

#[test]
fn groups() {
    let by = |aggregates| scan("emp").group_by(["deptno"], aggregates);
    check(by([count_rows().named("c")]), "10|2 20|1 30|2 50|2 60|1 NULL|1");
    check(scan("emp").aggregate([count(col("ename")), count(col("deptno"))]), "9|8");
    check(by([count_rows().named("c")]).select(["c"]).distinct(), "1 2");
    check(by([count_rows().named("c")]).filter(col("c").gt(1)).select(["c"]).distinct(), "2");
    check(
        by([count_rows().named("c")]).select(["c"]).distinct().order_by([col("c").desc()]),
        "2 1",
    );
    let odd = (col("deptno") % 20).named("m");
    check(scan("emp").select([odd, "gender".into()]).distinct(), "10|F 10|M 0|M 0|F NULL|F");
    check(scan("emp").aggregate([count_distinct(col("deptno"))]), "5");
    let first = scan("bits").group_by([col("a").eq(1).named("x")], [count_rows()]);
    check(first, "TRUE|3 FALSE|3 NULL|3");
}

#[test]
fn unions() {
    let [one, other, nothing] = [|| scan("one"), || scan("other"), || scan("nothing")];
    check(one().union_all(other()), "1|a 1|a 1|a 1|a 2|b 3|c 2|c 4|x");
    check(one().union(other()), "1|a 2|b 2|c 3|c 4|x");
    check(one().intersect(other()), "1|a");
    check(one().except(other()), "2|b 3|c");
    check(nothing().union_all(nothing()).aggregate([count_rows()]), "6");
    for both in [nothing().union(nothing()), nothing().intersect(nothing())] {
        check(both, "NULL|NULL");
    }
    check(nothing().except(nothing()), "");
    // A branch without rows (CALCITE-6955).
    check(one().union(other().filter(col("x").gt(30))), "1|a 2|b 3|c");
    check(one().except(other().filter(col("x").gt(30))), "1|a 2|b 3|c");
}
