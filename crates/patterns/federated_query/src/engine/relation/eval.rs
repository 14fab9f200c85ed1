//! Evaluates an expression for one row: comparisons, arithmetic, casts and three-valued logic,
//! including NULL operands, overflow and division by zero.
//!
//! The rules for NULL are listed in [`relation`](super).

use super::decimal::Decimal;
use super::error::Error;
use super::expr::{Arithmetic, Comparison, Expr, Nullable};
use super::value::{Type, Value};

impl Expr {
    /// Evaluates the expression for this row. The expression must have been bound to the row's
    /// schema, which replaces column names with indices.
    pub(crate) fn eval(&self, row: &[Value]) -> Result<Value, Error> {
        match self {
            Expr::Place(at) => Ok(row[*at as usize].clone()),
            Expr::Literal(value) => Ok(value.clone()),
            Expr::Column(name) => Err(Error::NoColumn(name.clone(), "".into())),
            Expr::Parameter(number) => Err(Error::Unbound(*number)),
            Expr::Compare(comparison, a, b) => compare(*comparison, a, b, row),
            Expr::Arithmetic(operation, a, b) => {
                arithmetic(*operation, &a.eval(row)?, &b.eval(row)?)
            }
            Expr::And(parts) => and_or(parts, false, row),
            Expr::Or(parts) => and_or(parts, true, row),
            Expr::Not(part) => Ok(match part.eval(row)? {
                Value::Boolean(truth) => Value::Boolean(!truth),
                other => other,
            }),
            Expr::IsNull(part) => Ok(Value::Boolean(part.eval(row)?.is_null())),
            Expr::In(operand, members) => in_list(&operand.eval(row)?, members, row),
            Expr::Among(operand, set, null) => Ok(in_sorted_set(&operand.eval(row)?, set, *null)),
            Expr::Coalesce(parts) => {
                for part in parts.iter() {
                    let value = part.eval(row)?;
                    if !value.is_null() {
                        return Ok(value);
                    }
                }
                Ok(Value::Null)
            }
            Expr::Case(cases, last) => {
                for (condition, result) in cases.iter() {
                    if condition.eval(row)?.is_true() {
                        return result.eval(row);
                    }
                }
                last.eval(row)
            }
            Expr::Cast(part, kind) => cast(&part.eval(row)?, *kind),
        }
    }

    /// Returns whether the expression is TRUE for this row.
    pub(crate) fn holds(&self, row: &[Value]) -> Result<bool, Error> {
        Ok(self.eval(row)?.is_true())
    }
}

/// Evaluates AND or OR. `decisive` is the operand value that short-circuits: false for AND, true
/// for OR.
fn and_or(parts: &[Expr], decisive: bool, row: &[Value]) -> Result<Value, Error> {
    let mut result = Value::Boolean(!decisive);
    for part in parts {
        match part.eval(row)? {
            Value::Boolean(truth) if truth == decisive => return Ok(Value::Boolean(decisive)),
            Value::Boolean(_) => {}
            _ => result = Value::Null,
        }
    }
    Ok(result)
}

fn compare(c: Comparison, a: &Expr, b: &Expr, row: &[Value]) -> Result<Value, Error> {
    // Borrow columns and literals to avoid cloning them.
    let (left, right);
    let a = match a {
        Expr::Place(at) => &row[*at as usize],
        Expr::Literal(value) => value,
        other => {
            left = other.eval(row)?;
            &left
        }
    };
    let b = match b {
        Expr::Place(at) => &row[*at as usize],
        Expr::Literal(value) => value,
        other => {
            right = other.eval(row)?;
            &right
        }
    };
    if a.is_null() || b.is_null() {
        return Ok(Value::Null);
    }
    Ok(Value::Boolean(match c {
        Comparison::Equal => a == b,
        Comparison::Unequal => a != b,
        Comparison::Less => a < b,
        Comparison::AtMost => a <= b,
        Comparison::Greater => a > b,
        Comparison::AtLeast => a >= b,
    }))
}

fn in_list(operand: &Value, members: &[Expr], row: &[Value]) -> Result<Value, Error> {
    let mut result = Value::Boolean(false);
    for member in members {
        let member = member.eval(row)?;
        if member.is_null() || operand.is_null() {
            result = Value::Null;
        } else if member == *operand {
            return Ok(Value::Boolean(true));
        }
    }
    Ok(result)
}

fn in_sorted_set(operand: &Value, set: &[Value], null: Nullable) -> Value {
    if set.is_empty() && null == Nullable::WithoutNull {
        return Value::Boolean(false);
    }
    if operand.is_null() {
        return Value::Null;
    }
    match set.binary_search(operand) {
        Ok(_) => Value::Boolean(true),
        Err(_) if null == Nullable::WithNull => Value::Null,
        Err(_) => Value::Boolean(false),
    }
}

/// Casts a number to another numeric type.
pub(crate) fn cast(value: &Value, kind: Type) -> Result<Value, Error> {
    match (value, kind) {
        (Value::Integer(number), Type::Decimal) => {
            Decimal::whole(*number).map(Value::Decimal).ok_or(Error::Overflow)
        }
        (Value::Decimal(number), Type::Integer) => Ok(Value::Integer(number.truncated())),
        (other, _) => Ok(other.clone()),
    }
}

/// Adds two non-NULL values.
pub(crate) fn add(a: &Value, b: &Value) -> Result<Value, Error> {
    arithmetic(Arithmetic::Add, a, b)
}

/// Returns `sum / count` as a decimal.
pub(crate) fn average(sum: &Value, count: i64) -> Result<Value, Error> {
    let sum = cast(sum, Type::Decimal)?;
    arithmetic(Arithmetic::Divide, &sum, &Value::Integer(count))
}

fn arithmetic(operation: Arithmetic, a: &Value, b: &Value) -> Result<Value, Error> {
    let result = match (a, b) {
        (Value::Null, _) | (_, Value::Null) => return Ok(Value::Null),
        (Value::Integer(a), Value::Integer(b)) => return integer_arithmetic(operation, *a, *b),
        (Value::Time(a), Value::Time(b)) => a.checked_sub(*b).map(Value::Integer),
        (Value::Time(a), Value::Integer(b)) if operation == Arithmetic::Add => {
            a.checked_add(*b).map(Value::Time)
        }
        (Value::Time(a), Value::Integer(b)) => a.checked_sub(*b).map(Value::Time),
        // A decimal times an integer is exact, so the integer needs no conversion.
        (Value::Decimal(a), Value::Integer(b)) | (Value::Integer(b), Value::Decimal(a))
            if operation == Arithmetic::Multiply =>
        {
            a.0.checked_mul(*b).map(|product| Value::Decimal(Decimal(product)))
        }
        _ => return decimal_arithmetic(operation, a, b),
    };
    result.ok_or(Error::Overflow)
}

fn integer_arithmetic(operation: Arithmetic, a: i64, b: i64) -> Result<Value, Error> {
    let result = match operation {
        Arithmetic::Add => a.checked_add(b),
        Arithmetic::Subtract => a.checked_sub(b),
        Arithmetic::Multiply => a.checked_mul(b),
        Arithmetic::Divide | Arithmetic::Remainder if b == 0 => return Ok(Value::Null),
        Arithmetic::Divide => a.checked_div(b),
        Arithmetic::Remainder => Some(a.checked_rem(b).unwrap_or(0)),
    };
    result.map(Value::Integer).ok_or(Error::Overflow)
}

fn decimal_arithmetic(operation: Arithmetic, a: &Value, b: &Value) -> Result<Value, Error> {
    let (a, b) = (cast(a, Type::Decimal)?, cast(b, Type::Decimal)?);
    let (Value::Decimal(a), Value::Decimal(b)) = (a, b) else { return Ok(Value::Null) };
    let result = match operation {
        Arithmetic::Add => a.0.checked_add(b.0).map(Decimal),
        Arithmetic::Subtract => a.0.checked_sub(b.0).map(Decimal),
        Arithmetic::Multiply => a.times(b),
        Arithmetic::Divide if b.0 == 0 => return Ok(Value::Null),
        Arithmetic::Divide => a.over(b),
        Arithmetic::Remainder => a.0.checked_rem(b.0).map(Decimal),
    };
    result.map(Value::Decimal).ok_or(Error::Overflow)
}
