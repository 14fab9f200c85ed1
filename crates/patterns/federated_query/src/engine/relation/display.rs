//! Formats expressions as SQL, including operator symbols, parentheses and quoted text. The code
//! that formats whole statements is in `sql.rs`.

use super::expr::{Arithmetic, Comparison, Expr, Nullable};
use super::value::Value;
use std::fmt;

/// Operator precedence. Listed from lowest to highest. An operand is parenthesized if its
/// precedence is lower than its position requires.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Precedence {
    Or,
    And,
    Not,
    Compare,
    Sum,
    Product,
    Atom,
}

impl Expr {
    fn precedence(&self) -> Precedence {
        match self {
            Expr::Or(_) => Precedence::Or,
            Expr::And(_) => Precedence::And,
            Expr::Not(part) => match **part {
                Expr::IsNull(_) | Expr::In(..) | Expr::Among(..) => Precedence::Compare,
                _ => Precedence::Not,
            },
            Expr::Compare(..) | Expr::IsNull(_) | Expr::In(..) | Expr::Among(..) => {
                Precedence::Compare
            }
            Expr::Arithmetic(Arithmetic::Add | Arithmetic::Subtract, ..) => Precedence::Sum,
            Expr::Arithmetic(..) => Precedence::Product,
            _ => Precedence::Atom,
        }
    }

    /// Appends the expression to `text` as SQL. `column` formats a column label.
    pub(crate) fn write(&self, text: &mut String, column: &dyn Fn(&str) -> String) {
        let comma = |text: &mut String, parts: &[Expr]| {
            for (at, part) in parts.iter().enumerate() {
                text.push_str(if at == 0 { "" } else { ", " });
                part.write(text, column);
            }
        };
        match self {
            Expr::Column(label) => text.push_str(&column(label)),
            Expr::Place(at) => text.push_str(&format!("?{}", at + 1)),
            Expr::Literal(value) => write_value(text, value),
            Expr::Parameter(number) => text.push_str(&format!(":keys_{number}")),
            Expr::Compare(comparison, a, b) => {
                a.write_operand(Precedence::Sum, text, column);
                text.push_str(comparison.symbol());
                b.write_operand(Precedence::Sum, text, column);
            }
            Expr::Arithmetic(operation, a, b) => {
                let precedence = self.precedence();
                a.write_operand(precedence, text, column);
                text.push_str(operation.symbol());
                let right_precedence = if precedence == Precedence::Sum {
                    Precedence::Product
                } else {
                    Precedence::Atom
                };
                b.write_operand(right_precedence, text, column);
            }
            Expr::And(parts) => write_joined(parts, " AND ", Precedence::Not, text, column),
            Expr::Or(parts) => write_joined(parts, " OR ", Precedence::And, text, column),
            Expr::Not(part) => write_not(part, text, column),
            Expr::IsNull(part) => {
                part.write_operand(Precedence::Sum, text, column);
                text.push_str(" IS NULL");
            }
            Expr::In(..) | Expr::Among(..) => self.write_in(" IN (", text, column),
            Expr::Coalesce(parts) => {
                text.push_str("COALESCE(");
                comma(text, parts);
                text.push(')');
            }
            Expr::Case(cases, last) => {
                text.push_str("CASE");
                for (condition, result) in cases.iter() {
                    text.push_str(" WHEN ");
                    condition.write(text, column);
                    text.push_str(" THEN ");
                    result.write(text, column);
                }
                text.push_str(" ELSE ");
                last.write(text, column);
                text.push_str(" END");
            }
            Expr::Cast(part, kind) => {
                text.push_str("CAST(");
                part.write(text, column);
                let decimal = *kind == super::value::Type::Decimal;
                text.push_str(if decimal { " AS REAL)" } else { " AS INTEGER)" });
            }
        }
    }

    fn write_operand(
        &self,
        min_precedence: Precedence,
        text: &mut String,
        column: &dyn Fn(&str) -> String,
    ) {
        let needs_parens = self.precedence() < min_precedence;
        text.push_str(if needs_parens { "(" } else { "" });
        self.write(text, column);
        text.push_str(if needs_parens { ")" } else { "" });
    }

    fn write_in(&self, keyword: &str, text: &mut String, column: &dyn Fn(&str) -> String) {
        let literals: Vec<Expr>;
        let (operand, members) = match self {
            Expr::In(operand, members) => (operand, &**members),
            Expr::Among(operand, set, null) => {
                let null = (*null == Nullable::WithNull).then_some(Value::Null);
                literals = set.iter().cloned().chain(null).map(Expr::Literal).collect();
                (operand, &*literals)
            }
            other => return other.write(text, column),
        };
        operand.write_operand(Precedence::Sum, text, column);
        text.push_str(keyword);
        for (at, member) in members.iter().enumerate() {
            text.push_str(if at == 0 { "" } else { ", " });
            member.write(text, column);
        }
        text.push(')');
    }
}

fn write_not(part: &Expr, text: &mut String, column: &dyn Fn(&str) -> String) {
    match part {
        Expr::IsNull(inner) => {
            inner.write_operand(Precedence::Sum, text, column);
            text.push_str(" IS NOT NULL");
        }
        Expr::In(..) | Expr::Among(..) => part.write_in(" NOT IN (", text, column),
        other => {
            text.push_str("NOT ");
            other.write_operand(Precedence::Atom, text, column);
        }
    }
}

fn write_joined(
    parts: &[Expr],
    keyword: &str,
    min_precedence: Precedence,
    text: &mut String,
    column: &dyn Fn(&str) -> String,
) {
    for (at, part) in parts.iter().enumerate() {
        text.push_str(if at == 0 { "" } else { keyword });
        part.write_operand(min_precedence, text, column);
    }
}

/// Appends a value as an SQL literal. Text is quoted, and a time is written in microseconds.
fn write_value(text: &mut String, value: &Value) {
    match value {
        Value::Text(characters) => {
            text.push('\'');
            text.push_str(&characters.replace('\'', "''"));
            text.push('\'');
        }
        Value::Time(us) => text.push_str(&us.to_string()),
        other => text.push_str(&other.to_string()),
    }
}

impl Comparison {
    fn symbol(self) -> &'static str {
        match self {
            Comparison::Equal => " = ",
            Comparison::Unequal => " <> ",
            Comparison::Less => " < ",
            Comparison::AtMost => " <= ",
            Comparison::Greater => " > ",
            Comparison::AtLeast => " >= ",
        }
    }
}

impl Arithmetic {
    fn symbol(self) -> &'static str {
        match self {
            Arithmetic::Add => " + ",
            Arithmetic::Subtract => " - ",
            Arithmetic::Multiply => " * ",
            Arithmetic::Divide => " / ",
            Arithmetic::Remainder => " % ",
        }
    }
}

/// Formats the expression as SQL, with columns under their labels.
impl fmt::Display for Expr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = String::new();
        self.write(&mut text, &str::to_string);
        f.pad(&text)
    }
}
