//! Type-checks expressions and binds them to a schema. Binding prepares an expression for
//! evaluation, for example by replacing column names with indices.
//!
//! All static errors in an expression are detected here, before any row is processed.

use super::error::Error;
use super::expr::{Arithmetic, Expr, Nullable};
use super::schema::Schema;
use super::value::{Type, Value};
use sim::sorted::sort_by_key;
use std::rc::Rc;

impl Expr {
    /// Returns the expression's type under this schema.
    pub fn kind(&self, schema: &Schema) -> Result<Type, Error> {
        self.bind(schema).map(|(_, kind)| kind)
    }

    /// Returns the expression with each column reference replaced by the column's label in
    /// `schema`. For example, `name` can become `table.name`.
    pub fn resolved(&self, schema: &Schema) -> Result<Expr, Error> {
        match self {
            Expr::Column(name) => {
                Ok(Expr::Column(schema.columns()[schema.find(name)?].label.clone()))
            }
            other => other.map(&mut |part| part.resolved(schema)),
        }
    }

    /// Binds the expression to a schema, and returns it with its type. Binding replaces column
    /// names by indices, coerces numeric operands to a common type, and sorts constant IN lists.
    pub(crate) fn bind(&self, schema: &Schema) -> Result<(Expr, Type), Error> {
        match self {
            Expr::Column(name) => {
                let at = schema.find(name)?;
                Ok((Expr::Place(at as u32), schema.columns()[at].kind))
            }
            Expr::Place(at) => Ok((self.clone(), schema.columns()[*at as usize].kind)),
            Expr::Literal(value) => Ok((self.clone(), value.kind())),
            Expr::Parameter(_) => Ok((self.clone(), Type::Unknown)),
            Expr::Compare(comparison, a, b) => {
                let (mut sides, _) = self.bind_common(&[&**a, &**b], schema)?;
                let (b, a) = (sides.pop().map(Rc::new), sides.pop().map(Rc::new));
                let (Some(a), Some(b)) = (a, b) else { return Err(Error::Empty) };
                Ok((Expr::Compare(*comparison, a, b), Type::Boolean))
            }
            Expr::Arithmetic(operation, a, b) => self.bind_arithmetic(*operation, a, b, schema),
            Expr::And(parts) => {
                Ok((Expr::And(self.bind_predicates(parts, schema)?), Type::Boolean))
            }
            Expr::Or(parts) => Ok((Expr::Or(self.bind_predicates(parts, schema)?), Type::Boolean)),
            Expr::Not(part) => {
                Ok((Expr::Not(Rc::new(self.bind_predicate(part, schema)?)), Type::Boolean))
            }
            Expr::IsNull(part) => Ok((Expr::IsNull(Rc::new(part.bind(schema)?.0)), Type::Boolean)),
            Expr::In(operand, members) => {
                Ok((self.bind_in(operand, members, schema)?, Type::Boolean))
            }
            Expr::Among(operand, set, null) => {
                let operand = Rc::new(operand.bind(schema)?.0);
                Ok((Expr::Among(operand, set.clone(), *null), Type::Boolean))
            }
            Expr::Coalesce(parts) => {
                let (parts, kind) = self.bind_common(&parts.iter().collect::<Vec<_>>(), schema)?;
                Ok((Expr::Coalesce(parts.into()), kind))
            }
            Expr::Case(cases, last) => self.bind_case(cases, last, schema),
            Expr::Cast(part, kind) => {
                let (part, found) = part.bind(schema)?;
                if !kind.is_number() || !found.is_number() {
                    return Err(Error::Types(found, *kind, self.to_string().into()));
                }
                Ok((Expr::Cast(Rc::new(part), *kind), *kind))
            }
        }
    }

    /// Binds these subexpressions and coerces them to their common type.
    fn bind_common(&self, parts: &[&Expr], schema: &Schema) -> Result<(Vec<Expr>, Type), Error> {
        let mut kind = Type::Unknown;
        let mut bound = Vec::new();
        for part in parts {
            let (part, found) = part.bind(schema)?;
            let common = kind.common(found);
            kind = common.ok_or_else(|| Error::Types(kind, found, self.to_string().into()))?;
            bound.push((part, found));
        }
        let coerce = |(part, found): (Expr, Type)| part.widened(found, kind);
        Ok((bound.into_iter().map(coerce).collect(), kind))
    }

    /// Coerces a bound expression from type `from` to the wider type `to`.
    pub(crate) fn widened(self, from: Type, to: Type) -> Expr {
        match (from, to) {
            (Type::Integer, Type::Decimal) => Expr::Cast(Rc::new(self), to),
            _ => self,
        }
    }

    /// Binds a subexpression that must be boolean.
    fn bind_predicate(&self, part: &Expr, schema: &Schema) -> Result<Expr, Error> {
        let (bound, kind) = part.bind(schema)?;
        match kind.common(Type::Boolean) {
            Some(_) => Ok(bound),
            None => Err(Error::Expected(Type::Boolean, kind, part.to_string().into())),
        }
    }

    fn bind_predicates(&self, parts: &[Expr], schema: &Schema) -> Result<Rc<[Expr]>, Error> {
        parts.iter().map(|part| self.bind_predicate(part, schema)).collect()
    }

    fn bind_arithmetic(
        &self,
        operation: Arithmetic,
        a: &Expr,
        b: &Expr,
        schema: &Schema,
    ) -> Result<(Expr, Type), Error> {
        let ((a, left), (b, right)) = (a.bind(schema)?, b.bind(schema)?);
        let kind = match (operation, left, right) {
            (Arithmetic::Subtract, Type::Time, Type::Time) => Type::Integer,
            (Arithmetic::Add | Arithmetic::Subtract, Type::Time, Type::Integer) => Type::Time,
            (Arithmetic::Remainder, Type::Decimal, _)
            | (Arithmetic::Remainder, _, Type::Decimal) => {
                return Err(Error::Types(left, right, self.to_string().into()));
            }
            _ if left.is_number() && right.is_number() => {
                left.common(right).unwrap_or(Type::Decimal)
            }
            _ => return Err(Error::Types(left, right, self.to_string().into())),
        };
        Ok((Expr::Arithmetic(operation, Rc::new(a), Rc::new(b)), kind))
    }

    fn bind_in(&self, operand: &Expr, members: &[Expr], schema: &Schema) -> Result<Expr, Error> {
        let all: Vec<&Expr> = std::iter::once(operand).chain(members).collect();
        let (mut bound, kind) = self.bind_common(&all, schema)?;
        let operand = Rc::new(bound.remove(0));
        let constant = |member: &Expr| match member {
            Expr::Literal(value) => Some(value.clone()),
            Expr::Cast(inner, to) => match &**inner {
                Expr::Literal(value) if *to == kind => super::eval::cast(value, *to).ok(),
                _ => None,
            },
            _ => None,
        };
        let Some(mut set) = bound.iter().map(constant).collect::<Option<Vec<Value>>>() else {
            return Ok(Expr::In(operand, bound.into()));
        };
        let all = set.len();
        set.retain(|value| !value.is_null());
        let null = if set.len() < all { Nullable::WithNull } else { Nullable::WithoutNull };
        sort_by_key(&mut set, Value::clone);
        Ok(Expr::Among(operand, set.into(), null))
    }

    fn bind_case(
        &self,
        cases: &[(Expr, Expr)],
        last: &Expr,
        schema: &Schema,
    ) -> Result<(Expr, Type), Error> {
        let results: Vec<&Expr> = cases.iter().map(|(_, value)| value).chain([last]).collect();
        let (mut results, kind) = self.bind_common(&results, schema)?;
        let last = results.pop().ok_or(Error::Empty)?;
        let mut bound = Vec::new();
        for ((condition, _), result) in cases.iter().zip(results) {
            bound.push((self.bind_predicate(condition, schema)?, result));
        }
        Ok((Expr::Case(bound.into(), Rc::new(last)), kind))
    }
}
