//! The fields of relations and expressions that go into a run's digest (the hash of its events and
//! node states).
//!
//! Shared links carry the digest, so that the lab can verify that they still produce the same run.
//! To keep these digests valid, add no field to the lists below, and add an enum variant only at
//! the end of its list.

use super::aggregate::{Aggregate, Function};
use super::decimal::Decimal;
use super::expr::{Arithmetic, Comparison, Expr, Named, Nullable};
use super::rows::Relation;
use super::schema::{Column, Schema};
use super::value::{Type, Value};
use sim::fingerprint::fingerprints;

fingerprints! {
    struct Schema { 0 }
    enum Expr {
        Column(name),
        Place(index),
        Literal(value),
        Parameter(index),
        Compare(comparison, left, right),
        Arithmetic(operator, left, right),
        And(operands),
        Or(operands),
        Not(expr),
        IsNull(expr),
        In(expr, list),
        Among(expr, values, nullable),
        Coalesce(operands),
        Case(cases, otherwise),
        Cast(expr, to),
    }
    struct Named { name, expr }
    struct Aggregate { name, function, argument }
    struct Relation { schema, rows }
    struct Column { label, kind }
    enum Value { Null, Boolean(value), Integer(value), Decimal(value), Time(value), Text(value) }
    enum Comparison { Equal, Unequal, Less, AtMost, Greater, AtLeast }
    enum Arithmetic { Add, Subtract, Multiply, Divide, Remainder }
    enum Nullable { WithNull, WithoutNull }
    enum Type { Unknown, Boolean, Integer, Decimal, Time, Text }
    enum Function { Count, Different, Sum, Average, Least, Greatest }
    struct Decimal { 0 }
}
