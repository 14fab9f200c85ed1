//! Convenience methods on expressions: SQL functions such as `ABS` and `NULLIF`, which are built
//! from the basic expressions, and evaluation without a query plan.

use super::error::Error;
use super::expr::{Expr, lit, null, when};
use super::schema::Schema;
use super::value::Value;

impl Expr {
    /// `self IS TRUE`, which is never NULL. For `IS NOT TRUE`, use `is_true().not()`. For `IS
    /// UNKNOWN`, use [`is_null`](Expr::is_null).
    pub fn is_true(self) -> Expr {
        self.or_else(false)
    }

    /// `self IS FALSE`: never NULL.
    pub fn is_false(self) -> Expr {
        self.not().is_true()
    }

    /// `self IS NOT DISTINCT FROM other`: NULL-safe equality, which is never NULL and treats two
    /// NULLs as equal.
    pub fn is_same(self, other: impl Into<Expr>) -> Expr {
        let other = other.into();
        let neither = self.clone().is_null().and(other.clone().is_null());
        self.eq(other).or_else(neither)
    }

    /// `ABS(self)`
    pub fn abs(self) -> Expr {
        when(self.clone().lt(0), -self.clone()).otherwise(self)
    }

    /// `NULLIF(self, other)`: NULL if both are equal, and `self` otherwise.
    pub fn null_if(self, other: impl Into<Expr>) -> Expr {
        when(self.clone().eq(other), null()).otherwise(self)
    }

    /// Evaluates the expression for one `row`, whose schema is `columns`.
    ///
    /// ```
    /// # testing::facade!(federated_query);
    /// use patternscope::patterns::federated_query::relation::{Schema, Type, Value, col};
    /// let columns = Schema::new(&[("n", Type::Integer)]);
    /// let odd = (col("n") % 2).eq(1);
    /// assert_eq!(odd.over(&columns, &[7.into()]), Ok(true.into()));
    /// assert_eq!(odd.over(&columns, &[Value::Null]), Ok(Value::Null));
    /// ```
    pub fn over(&self, columns: &Schema, row: &[Value]) -> Result<Value, Error> {
        if columns.len() != row.len() {
            return Err(Error::Width(row.len() as u32, columns.len() as u32));
        }
        self.bind(columns)?.0.eval(row)
    }

    /// Evaluates an expression that references no columns: `SELECT self`.
    ///
    /// ```
    /// # testing::facade!(federated_query);
    /// use patternscope::patterns::federated_query::relation::{Value, lit, null};
    /// assert_eq!(null().and(lit(false)).constant(), Ok(false.into()));
    /// assert_eq!(lit(2).not_in([lit(1), null()]).constant(), Ok(Value::Null));
    /// ```
    pub fn constant(&self) -> Result<Value, Error> {
        self.over(&Schema::new(&[]), &[])
    }
}

/// `-self`
impl std::ops::Neg for Expr {
    type Output = Expr;

    fn neg(self) -> Expr {
        lit(0) - self
    }
}
