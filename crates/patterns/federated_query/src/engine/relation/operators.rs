//! Overloads Rust's `+ - * / %` operators for expressions.

use super::expr::{Arithmetic, Expr};
use std::ops;

impl<T: Into<Expr>> ops::Add<T> for Expr {
    type Output = Expr;

    fn add(self, other: T) -> Expr {
        self.arithmetic(Arithmetic::Add, other.into())
    }
}

impl<T: Into<Expr>> ops::Sub<T> for Expr {
    type Output = Expr;

    fn sub(self, other: T) -> Expr {
        self.arithmetic(Arithmetic::Subtract, other.into())
    }
}

impl<T: Into<Expr>> ops::Mul<T> for Expr {
    type Output = Expr;

    fn mul(self, other: T) -> Expr {
        self.arithmetic(Arithmetic::Multiply, other.into())
    }
}

impl<T: Into<Expr>> ops::Div<T> for Expr {
    type Output = Expr;

    fn div(self, other: T) -> Expr {
        self.arithmetic(Arithmetic::Divide, other.into())
    }
}

impl<T: Into<Expr>> ops::Rem<T> for Expr {
    type Output = Expr;

    fn rem(self, other: T) -> Expr {
        self.arithmetic(Arithmetic::Remainder, other.into())
    }
}
