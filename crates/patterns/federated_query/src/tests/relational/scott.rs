//! Tests known queries on the classic tables EMP and DEPT.
//!
//! The rows come from Oracle's demonstration schema. Most queries also appear in the `.iq` files of
//! Apache Calcite (2012–2026). Every result is also compared with SQLite's.

use super::sqlite::{assert_agrees, database, rows};
use crate::engine::plan::{Plan, Query};
use crate::engine::relation::{
    Decimal, Relation, Schema, Snapshot, Type, Value, avg, col, count, count_rows, max, min, null,
    sum, when,
};

type Employee = (i64, &'static str, &'static str, i64, &'static str, i64, i64, i64);

/// Number, name, job, manager, date, salary, commission, department; −1 is NULL.
#[rustfmt::skip]
const EMP: [Employee; 14] = [
    (7369, "SMITH",  "CLERK",     7902, "1980-12-17",  800,   -1, 20),
    (7499, "ALLEN",  "SALESMAN",  7698, "1981-02-20", 1600,  300, 30),
    (7521, "WARD",   "SALESMAN",  7698, "1981-02-22", 1250,  500, 30),
    (7566, "JONES",  "MANAGER",   7839, "1981-02-04", 2975,   -1, 20),
    (7654, "MARTIN", "SALESMAN",  7698, "1981-09-28", 1250, 1400, 30),
    (7698, "BLAKE",  "MANAGER",   7839, "1981-01-05", 2850,   -1, 30),
    (7782, "CLARK",  "MANAGER",   7839, "1981-06-09", 2450,   -1, 10),
    (7788, "SCOTT",  "ANALYST",   7566, "1987-04-19", 3000,   -1, 20),
    (7839, "KING",   "PRESIDENT",   -1, "1981-11-17", 5000,   -1, 10),
    (7844, "TURNER", "SALESMAN",  7698, "1981-09-08", 1500,    0, 30),
    (7876, "ADAMS",  "CLERK",     7788, "1987-05-23", 1100,   -1, 20),
    (7900, "JAMES",  "CLERK",     7698, "1981-12-03",  950,   -1, 30),
    (7902, "FORD",   "ANALYST",   7566, "1981-12-03", 3000,   -1, 20),
    (7934, "MILLER", "CLERK",     7782, "1982-01-23", 1300,   -1, 10),
];
const DEPT: [(i64, &str, &str); 4] = [
    (10, "ACCOUNTING", "NEW YORK"),
    (20, "RESEARCH", "DALLAS"),
    (30, "SALES", "CHICAGO"),
    (40, "OPERATIONS", "BOSTON"),
];

/// Returns the tables EMP and DEPT.
pub(crate) fn scott() -> Snapshot {
    use Type::{Integer, Text};
    let nullable = |number: i64| Value::from(Some(number).filter(|number| *number >= 0));
    let emp = [("empno", Integer), ("ename", Text), ("job", Text), ("mgr", Integer)];
    let more = [("hiredate", Text), ("sal", Integer), ("comm", Integer), ("deptno", Integer)];
    let emp = Schema::new(&[emp, more].concat());
    let employees = EMP.map(|(empno, ename, job, mgr, hired, sal, comm, deptno)| {
        let person = [empno.into(), ename.into(), job.into(), nullable(mgr)];
        [person, [hired.into(), sal.into(), nullable(comm), deptno.into()]].concat()
    });
    let dept = Schema::new(&[("deptno", Integer), ("dname", Text), ("loc", Text)]);
    let departments =
        DEPT.map(|(deptno, dname, loc)| vec![deptno.into(), dname.into(), loc.into()]);
    Snapshot::new()
        .with("emp", Relation::new(emp, employees).expect("employees"))
        .with("dept", Relation::new(dept, departments).expect("departments"))
}

fn emp() -> Query {
    Query::scan_as(&scott(), "emp", "e")
}

fn dept() -> Query {
    Query::scan_as(&scott(), "dept", "d")
}

fn same_department() -> crate::engine::relation::Expr {
    col("e.deptno").eq(col("d.deptno"))
}

/// Formats a row as `10|3|8750`.
fn text(row: &[Value]) -> String {
    row.iter().map(Value::to_string).collect::<Vec<_>>().join("|")
}

/// Asserts that a query returns `expected`, in our engine and in SQLite.
#[track_caller]
fn check(query: Query, expected: &[&str]) {
    let plan: Plan = query.build().expect("a plan that makes sense");
    let tables = scott();
    let answer = assert_agrees(&database(&tables), &tables, &plan);
    let mut found: Vec<String> = rows(&answer).iter().map(|row| text(row)).collect();
    let mut expected: Vec<String> = expected.iter().map(ToString::to_string).collect();
    if !matches!(plan, Plan::Sort(..) | Plan::Limit(..)) {
        found.sort();
        expected.sort();
    }
    assert_eq!(found, expected);
}

#[test]
fn groups_and_sums() {
    check(emp().group_by(["deptno"], [count_rows()]), &["10|3", "20|5", "30|6"]);
    check(emp().aggregate([sum(col("sal"))]), &["29025"]);
    check(emp().filter(col("deptno").eq(10)).aggregate([sum(col("sal"))]), &["8750"]);
    let aggregates = [sum(col("sal")), avg(col("sal")), min(col("sal")), max(col("sal"))];
    check(
        emp().group_by(["deptno"], aggregates).order_by([col("sum_sal").desc()]),
        &[
            "20|10875|2175.00|800|3000",
            "30|9400|1566.666667|950|2850",
            "10|8750|2916.666667|1300|5000",
        ],
    );
    check(emp().aggregate([avg(col("sal"))]), &["2073.214286"]);
    check(
        emp().group_by(["deptno"], [count_rows().named("n")]).filter(col("n").gt(3)),
        &["20|5", "30|6"],
    );
    check(
        emp().group_by(["job"], [count_rows(), max(col("hiredate"))]).order_by(["e.job"]),
        &[
            "ANALYST|2|1987-04-19",
            "CLERK|4|1987-05-23",
            "MANAGER|3|1981-06-09",
            "PRESIDENT|1|1981-11-17",
            "SALESMAN|4|1981-09-28",
        ],
    );
}

#[test]
fn joins() {
    check(dept().join(emp(), same_department()).aggregate([count_rows()]), &["14"]);
    check(
        dept()
            .left_join(emp(), same_department())
            .group_by(["dname"], [count_rows(), count(col("empno"))]),
        &["ACCOUNTING|3|3", "OPERATIONS|1|0", "RESEARCH|5|5", "SALES|6|6"],
    );
    check(
        dept()
            .left_join(emp(), same_department())
            .filter(col("empno").is_null())
            .select(["dname", "ename"]),
        &["OPERATIONS|NULL"],
    );
    // A condition on the right side means different things in ON and in WHERE.
    let clerks = || col("job").eq("CLERK");
    check(
        dept().left_join(emp(), same_department().and(clerks())).select(["d.deptno", "ename"]),
        &["10|MILLER", "20|ADAMS", "20|SMITH", "30|JAMES", "40|NULL"],
    );
    check(
        dept().left_join(emp(), same_department()).filter(clerks()).select(["d.deptno", "ename"]),
        &["10|MILLER", "20|ADAMS", "20|SMITH", "30|JAMES"],
    );
    // A condition on the left side in ON removes no left row.
    check(
        dept()
            .left_join(emp(), same_department().and(col("loc").eq("NEW YORK")))
            .group_by(["d.deptno"], [count(col("ename"))]),
        &["10|3", "20|0", "30|0", "40|0"],
    );
    let boss = Query::scan_as(&scott(), "emp", "m");
    check(
        emp()
            .left_join(boss, col("e.mgr").eq(col("m.empno")))
            .filter(col("m.sal").is_null().or(col("m.sal").lt(col("e.sal"))))
            .select(["e.ename", "m.ename"]),
        &["KING|NULL", "FORD|JONES", "SCOTT|JONES"],
    );
    check(emp().cross_join(dept()).aggregate([count_rows()]), &["56"]);
}

#[test]
fn null_is_neither_true_nor_false() {
    let aggregates =
        [count_rows(), count(col("comm")), sum(col("comm")), avg(col("comm")), min(col("comm"))];
    check(emp().aggregate(aggregates), &["14|4|2200|550.00|0"]);
    check(emp().filter(col("comm").eq(col("comm"))).aggregate([count_rows()]), &["4"]);
    check(emp().filter(col("comm").is_null()).aggregate([count_rows()]), &["10"]);
    let names = |query: Query| query.select(["ename"]);
    check(names(emp().filter(col("comm").gt(400))), &["WARD", "MARTIN"]);
    check(names(emp().filter(col("comm").gt(400).not())), &["ALLEN", "TURNER"]);
    check(names(emp().filter(col("mgr").is_in([7902, 7788]))), &["SMITH", "ADAMS"]);
    check(
        emp().filter(col("mgr").not_in([7698, 7566, 7839])).select(["ename"]),
        &["SMITH", "ADAMS", "MILLER"],
    );
    let with_null = || [7698.into(), null()];
    check(emp().filter(col("mgr").not_in(with_null())).aggregate([count_rows()]), &["0"]);
    check(emp().filter(col("mgr").is_in(with_null())).aggregate([count_rows()]), &["5"]);
    check(
        emp().filter(col("sal").gt(2900)).select([col("ename"), col("sal") + col("comm")]),
        &["JONES|NULL", "SCOTT|NULL", "KING|NULL", "FORD|NULL"],
    );
    check(
        emp().group_by(["comm"], [count_rows()]).order_by(["comm"]),
        &["NULL|10", "0|1", "300|1", "500|1", "1400|1"],
    );
    check(emp().aggregate([sum(col("sal") + col("comm").or_else(0))]), &["31225"]);
    check(names(emp().filter(col("comm").between(0, 300))), &["ALLEN", "TURNER"]);
}

#[test]
fn aggregates_and_unions_over_no_rows() {
    let nobody = || emp().filter(col("sal").gt(9_999));
    let aggregates =
        || [count_rows(), count(col("sal")), sum(col("sal")), avg(col("sal")), max(col("sal"))];
    check(nobody().aggregate(aggregates()), &["0|0|NULL|NULL|NULL"]);
    check(nobody().group_by(["deptno"], aggregates()), &[]);
    check(nobody().union_all(nobody()).distinct(), &[]);
}

#[test]
fn order_and_limit() {
    let two = |query: Query| query.select(["ename", "comm"]);
    check(
        two(emp()).order_by([col("comm").asc(), col("ename").asc()]).limit_after(4, 9),
        &["SMITH|NULL", "TURNER|0", "ALLEN|300", "WARD|500"],
    );
    check(
        emp().order_by([col("sal").desc(), col("ename").asc()]).limit(3).select(["ename", "sal"]),
        &["KING|5000", "FORD|3000", "SCOTT|3000"],
    );
    let keys = [col("comm").desc().nulls_first(), col("ename").desc()];
    check(two(emp()).order_by(keys).limit(2), &["SMITH|NULL", "SCOTT|NULL"]);
    check(
        two(emp()).order_by([col("comm").asc().nulls_last(), col("ename").asc()]).limit(5),
        &["TURNER|0", "ALLEN|300", "WARD|500", "MARTIN|1400", "ADAMS|NULL"],
    );
    check(
        emp().select(["deptno"]).distinct().order_by([col("deptno").desc()]),
        &["30", "20", "10"],
    );
    check(
        emp().order_by(["deptno", "ename"]).select(["ename"]).limit_after(3, 12),
        &["TURNER", "WARD"],
    );
    check(emp().limit(0), &[]);
}

#[test]
fn unions_and_cases() {
    let part = |number: i64| emp().filter(col("deptno").eq(number)).select(["ename"]);
    check(part(10).union_all(part(10)).aggregate([count_rows()]), &["6"]);
    check(part(10).union_all(part(10)).distinct().aggregate([count_rows()]), &["3"]);
    check(
        dept()
            .select(["deptno"])
            .union_all(emp().select(["deptno"]))
            .group_by(["d.deptno"], [count_rows()]),
        &["10|4", "20|6", "30|7", "40|1"],
    );
    let level = when(col("sal").ge(3_000), "high").when(col("sal").ge(1_500), "middle");
    check(
        emp()
            .select([level.otherwise("low").named("level"), col("sal").named("sal")])
            .group_by(["level"], [count_rows(), sum(col("sal"))]),
        &["high|3|11000", "low|6|6650", "middle|5|11375"],
    );
}

#[test]
fn decimals_are_exact() {
    let tables = scott();
    let plan = emp().aggregate([avg(col("sal")).named("mean")]).build().expect("a plan");
    let mean = crate::engine::plan::evaluate(&plan, &tables);
    assert_eq!(mean.unwrap().single("mean"), Some(&Value::Decimal(Decimal(2_073_214_286))));
}
