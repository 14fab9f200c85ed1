//! Tests the full truth tables of three-valued logic, and numeric edge cases.
//!
//! The tables are those of SQL-92 (8.12) and SQL:1999 (6.30).

use std::assert_matches;

use crate::engine::relation::{Comparison, Error, Expr, Schema, Type, Value, col, dec, lit, null};

/// Maps `T`, `F` and `?` to TRUE, FALSE and NULL.
fn truth(letter: char) -> Expr {
    match letter {
        'T' => lit(true),
        'F' => lit(false),
        _ => null(),
    }
}

fn letter(expr: &Expr) -> char {
    match expr.constant() {
        Ok(Value::Boolean(true)) => 'T',
        Ok(Value::Boolean(false)) => 'F',
        Ok(Value::Null) => '?',
        other => panic!("{expr} is {other:?}"),
    }
}

type BinaryOp = fn(Expr, Expr) -> Expr;
type UnaryOp = fn(Expr) -> Expr;

#[test]
fn every_row_of_every_truth_table() {
    let sides = ["TT", "TF", "T?", "FT", "FF", "F?", "?T", "?F", "??"];
    let two: [(&str, BinaryOp, &str); 6] = [
        ("AND", |a, b| a.and(b), "TF?FFF?F?"),
        ("OR", |a, b| a.or(b), "TTTTF?T??"),
        ("=", |a, b| a.eq(b), "TF?FT????"),
        ("<>", |a, b| a.ne(b), "FT?TF????"),
        ("IS NOT DISTINCT FROM", |a, b| a.is_same(b), "TFFFTFFFT"),
        ("COALESCE", |a, b| a.or_else(b), "TTTFFFTF?"),
    ];
    for (name, connect, expected) in two {
        let of = |pair: &&str| {
            let mut both = pair.chars().map(truth);
            letter(&connect(both.next().expect("left"), both.next().expect("right")))
        };
        assert_eq!(sides.iter().map(of).collect::<String>(), expected, "{name}");
    }
    let one: [(&str, UnaryOp, &str); 7] = [
        ("NOT", |a| a.not(), "FT?"),
        ("IS TRUE", |a| a.is_true(), "TFF"),
        ("IS FALSE", |a| a.is_false(), "FTF"),
        ("IS UNKNOWN", |a| a.is_null(), "FFT"),
        ("IS NOT TRUE", |a| a.is_true().not(), "FTT"),
        ("IS NOT FALSE", |a| a.is_false().not(), "TFT"),
        ("IS NOT UNKNOWN", |a| a.is_not_null(), "TTF"),
    ];
    for (name, apply, expected) in one {
        let found: String = "TF?".chars().map(|side| letter(&apply(truth(side)))).collect();
        assert_eq!(found, expected, "{name}");
    }
}

#[test]
fn numeric_edge_cases() {
    let number = |text: &str| dec(text).constant();
    for (expr, expected) in [
        (-lit(7) / 2, Ok((-3).into())),
        (lit(-7).abs(), Ok(7.into())),
        (null().abs(), Ok(Value::Null)),
        (lit(5).null_if(5), Ok(Value::Null)),
        (lit(5).null_if(null()), Ok(5.into())),
        (lit(1) / 0, Ok(Value::Null)),
        (lit(1) % 0, Ok(Value::Null)),
        (dec("1") / dec("0"), Ok(Value::Null)),
        (dec("1") / 3, number("0.333333")),
        (dec("2") / 3, number("0.666667")),
        (dec("-2") / 3, number("-0.666667")),
        (dec("0.1") + dec("0.2"), number("0.3")),
        (dec("1.15") * 100, number("115")),
        (dec("901") * (lit(1) - dec("0.06")) * (lit(1) + dec("0.02")), number("863.8788")),
        (lit(3).cast(Type::Decimal) / 2, number("1.5")),
        (dec("-3.7").cast(Type::Integer), Ok((-3).into())),
        (-lit(i64::MIN), Err(Error::Overflow)),
        (lit(i64::MAX) + 1, Err(Error::Overflow)),
        (lit(i64::MAX) * 2, Err(Error::Overflow)),
    ] {
        assert_eq!(expr.constant(), expected, "{expr}");
    }
}

/// Evaluating an expression reports errors in the expression or in the row.
#[test]
fn an_expression_over_a_row() {
    let columns = Schema::new(&[("n", Type::Integer), ("word", Type::Text)]);
    let row = [7.into(), "x".into()];
    assert_eq!((col("n") * 2).over(&columns, &row), Ok(14.into()));
    assert_eq!(col("m").over(&columns, &row), Err(Error::NoColumn("m".into(), "n, word".into())));
    assert_eq!(col("n").over(&columns, &row[..1]), Err(Error::Width(1, 2)));
    let wrong = col("n").eq(col("word")).over(&columns, &row);
    assert_matches!(wrong, Err(Error::Types(Type::Integer, Type::Text, _)));
    assert_eq!(Comparison::Less.flipped(), Comparison::Greater);
}
