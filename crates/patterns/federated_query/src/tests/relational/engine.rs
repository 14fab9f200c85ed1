//! Tests time-sliced evaluation, its limits, and the errors reported when a plan is built.

use super::random::{PlanGenerator, Rng, tables};
use crate::engine::data::{Data, Setup};
use crate::engine::plan::{Cursor, Plan, Progress, Query, evaluate};
use crate::engine::queries::Question;
use crate::engine::relation::{
    Decimal, Error, Expr, Named, Relation, Schema, Snapshot, Type, Value, avg, col, count_rows,
    dec, lit, null, sum,
};

fn numbers(values: &[i64]) -> Snapshot {
    let rows = values.iter().map(|number| vec![(*number).into()]);
    let schema = Schema::new(&[("n", Type::Integer)]);
    Snapshot::new().with("t", Relation::new(schema, rows).expect("rows"))
}

#[test]
fn slices_of_any_size_give_the_same_rows() {
    for seed in 0..effort::cases(200) {
        let mut rng = Rng(seed);
        let tables = tables(&mut rng, 30);
        let query =
            PlanGenerator { rng: &mut rng, name_count: 0 }.query(7).build().expect("a plan");
        let whole = evaluate(&query, &tables).expect("rows");
        for budget in [1, 7, 100] {
            let mut cursor = Cursor::new(&query, &tables).expect("a cursor");
            let mut slices = 0;
            while cursor.advance(budget).expect("rows") == Progress::Working {
                assert_eq!(cursor.result(), None);
                slices += 1;
                assert!(slices < 1_000_000, "no end");
            }
            assert_eq!(cursor.result(), Some(whole.clone()));
            assert_eq!(cursor.rows(0), whole.rows());
            assert_eq!(cursor.finished(), (query.size(), query.size()));
        }
    }
}

/// A slice processes only a few rows more than its budget, so it fits in a frame.
#[test]
fn a_slice_is_as_long_as_its_budget() {
    let data = Data::generate(&Setup { rows: 10_000, ..Setup::default() });
    let query = Question::Exposure { sector: None }.plan().expect("a plan");
    let tables = data.centralised();
    let mut cursor = Cursor::new(&query, &tables).expect("a cursor");
    let mut slices = 1;
    while cursor.advance(1_000).expect("rows") == Progress::Working {
        slices += 1;
    }
    assert!((20..200).contains(&slices), "{slices}");
    let operators = query.operators();
    let join = operators.iter().position(|plan| matches!(plan, Plan::Join(_))).expect("a join");
    assert_eq!(cursor.rows(join as u32).len(), 10_000);
}

#[test]
fn invalid_queries_fail_when_built() {
    let tables = numbers(&[1]);
    let t = || Query::scan(&tables, "t");
    let text = |query: Query| query.build().expect_err("an error").to_string();
    for (query, expected) in [
        (Query::scan(&tables, "u"), "there is no table u"),
        (t().filter(col("m").eq(1)), "there is no column m; the columns are t.n"),
        (t().filter(col("n")), "t.n should be of type boolean and is of type integer"),
        (t().filter(col("n").eq("x")), "integer and text do not go together in t.n = 'x'"),
        (
            t().select([(col("n") + "x").named("y")]),
            "integer and text do not go together in t.n + 'x'",
        ),
        (t().aggregate([sum(lit("x"))]), "SUM('x') should be of type decimal and is of type text"),
        (t().join(t(), col("t.n").eq(1)), "two columns are called t.n"),
        (
            t().join(Query::scan_as(&tables, "t", "s"), col("n").eq(1)),
            "t.n or s.n? Write the table, too",
        ),
        (
            t().union_all(t().select([col("n").into(), col("n").named("m")] as [Named; 2])),
            "the numbers of columns differ: 1 and 2",
        ),
        (t().select([] as [&str; 0]), "there is nothing to take rows or columns from"),
        (t().order_by(["x"]), "there is no column x; the columns are t.n"),
    ] {
        assert_eq!(text(query), expected);
    }
    let row = Relation::new(Schema::new(&[("n", Type::Integer)]), [vec!["x".into()]]);
    assert_eq!(row, Err(Error::Expected(Type::Integer, Type::Text, "n".into())));
}

fn value(expr: Expr) -> Result<Value, Error> {
    let tables = numbers(&[0]);
    let plan = Query::scan(&tables, "t").select([expr.named("x")]).build()?;
    Ok(evaluate(&plan, &tables)?.single("x").cloned().expect("one row"))
}

#[test]
fn numbers_at_their_bounds() {
    assert_eq!(value(lit(i64::MAX) + 1), Err(Error::Overflow));
    assert_eq!(value(lit(i64::MIN) / -1), Err(Error::Overflow));
    assert_eq!(value(lit(i64::MIN) % lit(-1)), Ok(0.into()));
    assert_eq!(value(lit(i64::MAX) * dec("0.5")), Err(Error::Overflow));
    assert_eq!(value(lit(7) / 0), Ok(Value::Null));
    assert_eq!(value(lit(-7) / 2), Ok((-3).into()));
    assert_eq!(value(lit(-7) % 2), Ok((-1).into()));
    assert_eq!(value(lit(7) / dec("2")), Ok(Decimal::cents(350).into()));
    assert_eq!(value(lit(1).eq(dec("1.00"))), Ok(true.into()));
    assert_eq!(value(lit(1) + null()), Ok(Value::Null));
    let tables = numbers(&[i64::MAX, 1]);
    let plan = |call| Query::scan(&tables, "t").aggregate([call]).build().expect("a plan");
    assert_eq!(evaluate(&plan(sum(col("n"))), &tables), Err(Error::Overflow));
    let tables = numbers(&[1, 2, 2]);
    let mean = evaluate(&plan(avg(col("n"))), &tables).expect("rows");
    assert_eq!(mean.single("avg_n"), Some(&Value::Decimal(Decimal(1_666_667))));
    assert_eq!(
        evaluate(&plan(count_rows()), &tables).expect("rows").single("count"),
        Some(&3.into())
    );
}

#[test]
fn three_valued_logic() {
    let (t, f, n) = (|| lit(true), || lit(false), null);
    for (expr, expected) in [
        (n().and(f()), Value::Boolean(false)),
        (n().and(t()), Value::Null),
        (n().or(t()), Value::Boolean(true)),
        (n().or(f()), Value::Null),
        (n().not(), Value::Null),
        (n().eq(n()), Value::Null),
        (n().is_null(), Value::Boolean(true)),
        (lit(1).is_in([lit(1), n()]), Value::Boolean(true)),
        (lit(2).is_in([lit(1), n()]), Value::Null),
        (lit(2).not_in([lit(1), n()]), Value::Null),
        (n().is_in([lit(1)]), Value::Null),
        (n().is_in([] as [Expr; 0]), Value::Boolean(false)),
        (lit(2).between(1, n()), Value::Null),
        (lit(0).between(1, n()), Value::Boolean(false)),
    ] {
        assert_eq!(value(expr.clone()), Ok(expected), "{expr}");
    }
}
