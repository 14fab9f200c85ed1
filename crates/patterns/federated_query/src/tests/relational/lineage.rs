//! Tests row lineage: tracking it changes no row, and it names the expected tables.

use super::random::{PlanGenerator, Rng, tables};
use super::scott::scott;
use crate::engine::plan::{Lineage, Query, evaluate};
use crate::engine::relation::{Relation, Snapshot, Tables, col, count_rows};

#[test]
fn lineage_markers_change_no_row() {
    let mut marked = 0;
    for seed in 0..effort::cases(400) {
        let mut rng = Rng(40_000 + seed);
        let tables = tables(&mut rng, 20);
        let size = 1 + rng.below(8);
        let mut plans = PlanGenerator { rng: &mut rng, name_count: 0 };
        let plan = plans.query(size).build().expect("a plan");
        let lineage = Lineage::of(&plan).expect("a plan");
        assert_eq!(lineage.tables(), plan.tables());
        let (rows, marks) = lineage.evaluate(&tables).expect("rows");
        assert_eq!(rows, evaluate(&plan, &tables).expect("rows"));
        assert_eq!(marks.len(), rows.rows().len());
        marked += marks.iter().flatten().filter(|mark| **mark).count();
    }
    assert!(marked > effort::minimum(2_000), "{marked} marks tell too little");
}

/// In a plan of scans, filters and joins, a result row survives when the tables outside its lineage
/// are emptied.
#[test]
fn a_row_needs_only_the_tables_in_its_lineage() {
    let tables = scott();
    let emp = || Query::scan_as(&tables, "emp", "e");
    let dept = || Query::scan_as(&tables, "dept", "d");
    let on = || col("e.deptno").eq(col("d.deptno"));
    let all = dept().left_join(emp(), on()).select(["dname", "ename"]);
    let names = emp().select(["job", "ename"]).union_all(all);
    let plan = names.build().expect("a plan");
    let (rows, marks) = Lineage::of(&plan).and_then(|it| it.evaluate(&tables)).expect("rows");
    assert_eq!(rows.rows().len(), 14 + 15);
    let without = |name: &str| -> Snapshot {
        let schema = tables.table(name).expect("a table").schema().clone();
        tables.clone().with(name, Relation::empty(schema))
    };
    for (table, indices) in [("emp", vec![0, 2]), ("dept", vec![1])] {
        let left = evaluate(&plan, &without(table)).expect("rows");
        for (row, marks) in rows.rows().iter().zip(&marks) {
            let took_part = indices.iter().any(|index| marks[*index]);
            // A department without employees appears with NULL either way.
            assert_eq!(left.rows().contains(row), !took_part, "{row:?} without {table}");
        }
    }
}

#[test]
fn a_group_is_made_from_all_its_rows() {
    let tables = scott();
    let joined = Query::scan_as(&tables, "dept", "d")
        .left_join(Query::scan_as(&tables, "emp", "e"), col("e.deptno").eq(col("d.deptno")));
    let plan = joined.group_by(["dname"], [count_rows()]).build().expect("a plan");
    let (rows, marks) = Lineage::of(&plan).and_then(|it| it.evaluate(&tables)).expect("rows");
    assert_eq!(rows.to_string(), "ACCOUNTING|3\nRESEARCH|5\nSALES|6\nOPERATIONS|1\n");
    assert_eq!(marks, [[true, true], [true, true], [true, true], [true, false]]);
}
