//! Scalar expressions, which compute one value from a row, and the Rust API for building them.
//!
//! ```
//! # testing::facade!(federated_query);
//! use patternscope::patterns::federated_query::relation::{col, lit};
//! let rich = col("sal").gt(2000).and(col("job").ne("MANAGER"));
//! assert_eq!(rich.to_string(), "sal > 2000 AND job <> 'MANAGER'");
//! let pay = col("sal") * 12 + col("comm").or_else(0);
//! assert_eq!(pay.to_string(), "sal * 12 + COALESCE(comm, 0)");
//! assert_eq!(lit(1).is_in([1, 2]).not().to_string(), "1 NOT IN (1, 2)");
//! ```

use super::decimal::Decimal;
use super::value::{Name, Type, Value};
use std::rc::Rc;

/// A scalar expression over a row. Cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Expr {
    /// A column, referenced by its full label or by an unambiguous name.
    Column(Name),
    /// A column, referenced by index. Binding an expression to a schema turns `Column` into this
    /// variant.
    Place(u32),
    /// A constant.
    Literal(Value),
    /// A placeholder that is valid only in an IN list. A bind join fills in the keys to look up.
    Parameter(u32),
    /// A comparison; NULL if either operand is NULL.
    Compare(Comparison, Rc<Expr>, Rc<Expr>),
    /// An arithmetic operation; NULL if either operand is NULL.
    Arithmetic(Arithmetic, Rc<Expr>, Rc<Expr>),
    /// `AND`: FALSE if any operand is FALSE, else NULL if any is NULL, else TRUE.
    And(Rc<[Expr]>),
    /// `OR`: TRUE if any operand is TRUE, else NULL if any is NULL, else FALSE.
    Or(Rc<[Expr]>),
    /// `NOT`; NULL if the operand is NULL.
    Not(Rc<Expr>),
    /// `IS NULL`: TRUE or FALSE, never NULL.
    IsNull(Rc<Expr>),
    /// `IN`: TRUE if a member equals the operand, else NULL if the operand or a member is NULL,
    /// else FALSE. An empty list always gives FALSE.
    In(Rc<Expr>, Rc<[Expr]>),
    /// An `IN` over constants, prepared for binary search: the operand, the sorted non-NULL
    /// members, and whether NULL is a member.
    Among(Rc<Expr>, Rc<[Value]>, Nullable),
    /// `COALESCE`: the first operand that is not NULL.
    Coalesce(Rc<[Expr]>),
    /// `CASE`: the result of the first pair whose condition is TRUE, or else the final expression.
    Case(Rc<[(Expr, Expr)]>, Rc<Expr>),
    /// `CAST` from integer to decimal, or from decimal to integer by truncation.
    Cast(Rc<Expr>, Type),
}

/// Whether a set of values may contain NULL.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Nullable {
    /// The set may contain NULL.
    WithNull,
    /// The set does not contain NULL.
    WithoutNull,
}

/// An SQL comparison operator.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Comparison {
    /// `=`
    Equal,
    /// `<>`
    Unequal,
    /// `<`
    Less,
    /// `<=`
    AtMost,
    /// `>`
    Greater,
    /// `>=`
    AtLeast,
}

impl Comparison {
    /// Returns the operator for swapped operands: `a < b` is `b > a`.
    pub fn flipped(self) -> Comparison {
        match self {
            Comparison::Less => Comparison::Greater,
            Comparison::AtMost => Comparison::AtLeast,
            Comparison::Greater => Comparison::Less,
            Comparison::AtLeast => Comparison::AtMost,
            Comparison::Equal | Comparison::Unequal => self,
        }
    }
}

/// An arithmetic operator.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Arithmetic {
    /// `+`
    Add,
    /// `-`. The difference of two timestamps is in microseconds.
    Subtract,
    /// `*`
    Multiply,
    /// `/`. Integer division truncates. NULL if the divisor is 0, as in SQLite.
    Divide,
    /// `%` of two integers, with the sign of the dividend. NULL if the divisor is 0.
    Remainder,
}

/// Returns a reference to the column with this label or name.
pub fn col(name: &str) -> Expr {
    Expr::Column(name.into())
}

/// Returns a literal. `lit(None::<i64>)` or [`null()`] is NULL.
pub fn lit(value: impl Into<Value>) -> Expr {
    Expr::Literal(value.into())
}

/// Returns the literal NULL.
pub fn null() -> Expr {
    Expr::Literal(Value::Null)
}

/// Parses a decimal literal: `dec("2.50")`.
///
/// # Panics
/// Panics if `text` is not a decimal with at most six places.
pub fn dec(text: &str) -> Expr {
    lit(Decimal::parse(text).expect("a decimal of at most six places"))
}

/// Starts a CASE with its first branch. [`otherwise`](Cases::otherwise) completes it.
pub fn when(condition: Expr, then: impl Into<Expr>) -> Cases {
    Cases(vec![(condition, then.into())])
}

/// A builder for a CASE expression.
pub struct Cases(Vec<(Expr, Expr)>);

impl Cases {
    /// Adds a branch, which is tried if no earlier branch applies.
    pub fn when(mut self, condition: Expr, then: impl Into<Expr>) -> Cases {
        self.0.push((condition, then.into()));
        self
    }

    /// Completes the CASE with its ELSE value.
    pub fn otherwise(self, value: impl Into<Expr>) -> Expr {
        Expr::Case(self.0.into(), Rc::new(value.into()))
    }
}

/// The method names follow SQL builder libraries: `a.eq(b)` is the expression `a = b`. To compare
/// two expressions in Rust, use `==`.
#[allow(clippy::should_implement_trait)]
impl Expr {
    fn compare(self, comparison: Comparison, other: Expr) -> Expr {
        Expr::Compare(comparison, Rc::new(self), Rc::new(other))
    }

    pub(super) fn arithmetic(self, operation: Arithmetic, other: Expr) -> Expr {
        Expr::Arithmetic(operation, Rc::new(self), Rc::new(other))
    }

    /// `self = other`
    pub fn eq(self, other: impl Into<Expr>) -> Expr {
        self.compare(Comparison::Equal, other.into())
    }

    /// `self <> other`
    pub fn ne(self, other: impl Into<Expr>) -> Expr {
        self.compare(Comparison::Unequal, other.into())
    }

    /// `self < other`
    pub fn lt(self, other: impl Into<Expr>) -> Expr {
        self.compare(Comparison::Less, other.into())
    }

    /// `self <= other`
    pub fn le(self, other: impl Into<Expr>) -> Expr {
        self.compare(Comparison::AtMost, other.into())
    }

    /// `self > other`
    pub fn gt(self, other: impl Into<Expr>) -> Expr {
        self.compare(Comparison::Greater, other.into())
    }

    /// `self >= other`
    pub fn ge(self, other: impl Into<Expr>) -> Expr {
        self.compare(Comparison::AtLeast, other.into())
    }

    /// `self BETWEEN low AND high`, which is `self >= low AND self <= high`.
    pub fn between(self, low: impl Into<Expr>, high: impl Into<Expr>) -> Expr {
        self.clone().ge(low).and(self.le(high))
    }

    /// `self AND other`
    pub fn and(self, other: Expr) -> Expr {
        Expr::all(vec![self, other])
    }

    /// `self OR other`
    pub fn or(self, other: Expr) -> Expr {
        Expr::Or([self, other].into())
    }

    /// `NOT self`
    pub fn not(self) -> Expr {
        Expr::Not(Rc::new(self))
    }

    /// `self IS NULL`
    pub fn is_null(self) -> Expr {
        Expr::IsNull(Rc::new(self))
    }

    /// `self IS NOT NULL`
    pub fn is_not_null(self) -> Expr {
        self.is_null().not()
    }

    /// `self IN (…)`. NULL is written as [`null()`].
    pub fn is_in<T: Into<Expr>>(self, members: impl IntoIterator<Item = T>) -> Expr {
        Expr::In(Rc::new(self), members.into_iter().map(Into::into).collect())
    }

    /// `self NOT IN (…)`: never TRUE when a member is NULL.
    pub fn not_in<T: Into<Expr>>(self, members: impl IntoIterator<Item = T>) -> Expr {
        self.is_in(members).not()
    }

    /// `COALESCE(self, other)`
    pub fn or_else(self, other: impl Into<Expr>) -> Expr {
        Expr::Coalesce([self, other.into()].into())
    }

    /// `CAST(self AS …)`: between integer and decimal.
    pub fn cast(self, kind: Type) -> Expr {
        Expr::Cast(Rc::new(self), kind)
    }

    /// `self AS name`, an output column.
    pub fn named(self, name: &str) -> Named {
        Named { name: name.into(), expr: self }
    }

    /// Returns the conjunction of `parts`, or TRUE if there are none. Nested ANDs are flattened.
    pub fn all(parts: Vec<Expr>) -> Expr {
        let mut flat = Vec::new();
        for part in parts {
            match part {
                Expr::And(inner) => flat.extend(inner.iter().cloned()),
                Expr::Literal(Value::Boolean(true)) => {}
                other => flat.push(other),
            }
        }
        match flat.len() {
            0 => lit(true),
            1 => flat.remove(0),
            _ => Expr::And(flat.into()),
        }
    }

    /// Splits the expression into its conjuncts.
    pub fn conjuncts(&self) -> Vec<Expr> {
        match self {
            Expr::And(parts) => parts.iter().flat_map(Expr::conjuncts).collect(),
            Expr::Literal(Value::Boolean(true)) => Vec::new(),
            other => vec![other.clone()],
        }
    }

    /// Returns the direct subexpressions.
    pub fn parts(&self) -> Vec<&Expr> {
        match self {
            Expr::Column(_) | Expr::Place(_) | Expr::Literal(_) | Expr::Parameter(_) => Vec::new(),
            Expr::Compare(_, a, b) | Expr::Arithmetic(_, a, b) => vec![a, b],
            Expr::And(parts) | Expr::Or(parts) | Expr::Coalesce(parts) => parts.iter().collect(),
            Expr::Not(a) | Expr::IsNull(a) | Expr::Among(a, ..) | Expr::Cast(a, _) => vec![a],
            Expr::In(a, members) => std::iter::once(&**a).chain(&**members).collect(),
            Expr::Case(cases, last) => {
                let mut parts: Vec<&Expr> = cases.iter().flat_map(|(a, b)| [a, b]).collect();
                parts.push(last);
                parts
            }
        }
    }

    /// Returns the expression with `change` applied to each direct subexpression.
    pub fn map<E>(&self, change: &mut dyn FnMut(&Expr) -> Result<Expr, E>) -> Result<Expr, E> {
        let all = |parts: &Rc<[Expr]>, change: &mut dyn FnMut(&Expr) -> Result<Expr, E>| {
            parts.iter().map(change).collect::<Result<Rc<[Expr]>, E>>()
        };
        Ok(match self {
            Expr::Column(_) | Expr::Place(_) | Expr::Literal(_) | Expr::Parameter(_) => {
                self.clone()
            }
            Expr::Compare(c, a, b) => Expr::Compare(*c, change(a)?.into(), change(b)?.into()),
            Expr::Arithmetic(o, a, b) => Expr::Arithmetic(*o, change(a)?.into(), change(b)?.into()),
            Expr::And(parts) => Expr::And(all(parts, change)?),
            Expr::Or(parts) => Expr::Or(all(parts, change)?),
            Expr::Coalesce(parts) => Expr::Coalesce(all(parts, change)?),
            Expr::Not(a) => Expr::Not(change(a)?.into()),
            Expr::IsNull(a) => Expr::IsNull(change(a)?.into()),
            Expr::Cast(a, kind) => Expr::Cast(change(a)?.into(), *kind),
            Expr::Among(a, set, null) => Expr::Among(change(a)?.into(), set.clone(), *null),
            Expr::In(a, members) => Expr::In(change(a)?.into(), all(members, change)?),
            Expr::Case(cases, last) => {
                let mut changed = Vec::new();
                for (condition, value) in cases.iter() {
                    changed.push((change(condition)?, change(value)?));
                }
                Expr::Case(changed.into(), change(last)?.into())
            }
        })
    }

    /// Returns the distinct labels of the referenced columns, in order of first appearance.
    pub fn columns(&self) -> Vec<Name> {
        let mut found = Vec::new();
        self.collect(&mut found);
        found
    }

    fn collect(&self, found: &mut Vec<Name>) {
        if let Expr::Column(name) = self
            && !found.contains(name)
        {
            found.push(name.clone());
        }
        for part in self.parts() {
            part.collect(found);
        }
    }
}

/// An output column: an expression and its name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Named {
    /// The column's name; empty for the expression's default name.
    pub name: Name,
    /// The expression that computes the column.
    pub expr: Expr,
}

impl From<Expr> for Named {
    fn from(expr: Expr) -> Named {
        expr.named("")
    }
}

/// Selects the column with this name.
impl From<&str> for Named {
    fn from(name: &str) -> Named {
        col(name).named("")
    }
}

impl<T: Into<Value>> From<T> for Expr {
    fn from(value: T) -> Expr {
        lit(value)
    }
}
