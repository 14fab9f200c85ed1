//! Fixed-point decimals with six places, and how they are rounded, parsed and printed.
//!
//! A decimal is stored as an integer number of millionths: 2073.214286 is 2,073,214,286.
//!
//! All decimals have the same scale, so addition and comparison are integer operations. Inexact
//! products, quotients and averages are rounded to the nearest millionth. Ties are rounded away
//! from zero.

use std::fmt;

/// The scale factor: the number of millionths in 1.
pub const ONE: i64 = 1_000_000;

/// An exact decimal number with six places, between about −9.2 and 9.2 trillion.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Decimal(
    /// The value in millionths.
    pub i64,
);

impl Decimal {
    /// Creates a decimal from a number of cents.
    ///
    /// # Panics
    /// With overflow checks on, as in debug builds, panics if the amount exceeds 922 trillion
    /// cents.
    pub const fn cents(cents: i64) -> Decimal {
        Decimal(cents * (ONE / 100))
    }

    /// Converts an integer. Returns `None` on overflow.
    pub fn whole(number: i64) -> Option<Decimal> {
        number.checked_mul(ONE).map(Decimal)
    }

    /// Parses a number such as `1250`, `-3.5` or `0.000001`. Returns `None` for any other format,
    /// and for more than six places.
    pub fn parse(text: &str) -> Option<Decimal> {
        let (negative, digits) = match text.strip_prefix('-') {
            Some(rest) => (true, rest),
            None => (false, text),
        };
        let (whole, places) = digits.split_once('.').unwrap_or((digits, "0"));
        let plain = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
        if !plain(whole) || !plain(places) || places.len() > 6 {
            return None;
        }
        let mut fraction: i64 = places.parse().ok()?;
        for _ in places.len()..6 {
            fraction *= 10;
        }
        let size = whole.parse::<i64>().ok()?.checked_mul(ONE)?.checked_add(fraction)?;
        Some(Decimal(if negative { -size } else { size }))
    }

    /// Returns the rounded product, or `None` on overflow.
    pub fn times(self, other: Decimal) -> Option<Decimal> {
        // Split the factors into whole parts (a, b) and fractions (f, g). Then (a + f)(b + g) =
        // ab + ag + fb + fg, where only fg has more than six places. All four terms have the same
        // sign, so rounding fg gives the same result as rounding the sum.
        let (a, f) = (self.0 / ONE, self.0 % ONE);
        let (b, g) = (other.0 / ONE, other.0 % ONE);
        let exact = a.checked_mul(b)?.checked_mul(ONE)?;
        let crossed = a.checked_mul(g)?.checked_add(f.checked_mul(b)?)?;
        exact.checked_add(crossed)?.checked_add(rounded(f * g, ONE)).map(Decimal)
    }

    /// Returns the rounded quotient, or `None` on overflow or if the divisor is zero. A divisor
    /// above 922 billion can also give `None`, because the long division may overflow.
    pub fn over(self, divisor: Decimal) -> Option<Decimal> {
        let whole = self.0.checked_div(divisor.0)?;
        let rest = self.0.checked_rem(divisor.0)?;
        long_division(whole, rest, divisor.0)
    }

    /// Returns the integer part, truncated toward zero: −3.7 becomes −3.
    pub fn truncated(self) -> i64 {
        self.0 / ONE
    }
}

/// Computes `whole + rest / divisor` as a decimal by long division.
fn long_division(whole: i64, mut rest: i64, divisor: i64) -> Option<Decimal> {
    let mut quotient = whole;
    for _ in 0..6 {
        rest = rest.checked_mul(10)?;
        quotient = quotient.checked_mul(10)?.checked_add(rest / divisor)?;
        rest %= divisor;
    }
    let up = rest.unsigned_abs() >= divisor.unsigned_abs() - rest.unsigned_abs();
    let away = if (rest < 0) == (divisor < 0) { 1 } else { -1 };
    quotient.checked_add(if up { away } else { 0 }).map(Decimal)
}

/// Returns `number / divisor` for a positive divisor, rounded half away from zero.
fn rounded(number: i64, divisor: i64) -> i64 {
    (number + number.signum() * (divisor / 2)) / divisor
}

/// Formats with at least two places and no further trailing zeros: `800.00`, `2073.214286`.
impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = if self.0 < 0 { "-" } else { "" };
        let (whole, mut fraction) =
            (self.0.unsigned_abs() / ONE as u64, self.0.unsigned_abs() % ONE as u64);
        let mut digits = 6;
        while digits > 2 && fraction % 10 == 0 {
            fraction /= 10;
            digits -= 1;
        }
        write!(f, "{sign}{whole}.{fraction:0digits$}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn decimal(text: &str) -> Decimal {
        Decimal::parse(text).expect("a decimal")
    }

    #[test]
    fn parsing_and_formatting_round_trip() {
        for (text, shown) in [
            ("0", "0.00"),
            ("800", "800.00"),
            ("-0.5", "-0.50"),
            ("2073.214286", "2073.214286"),
            ("0.000001", "0.000001"),
            ("-12.340", "-12.34"),
        ] {
            assert_eq!(decimal(text).to_string(), shown);
        }
        for wrong in ["", ".5", "5.", "1e3", "--1", "0.0000001", "9999999999999", "+1"] {
            assert_eq!(Decimal::parse(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn products_and_quotients_are_rounded_half_away_from_zero() {
        for (a, b, product, quotient) in [
            ("2", "3", "6", "0.666667"),
            ("-2", "3", "-6", "-0.666667"),
            ("1", "-3", "-3", "-0.333333"),
            ("0.000001", "0.5", "0.000001", "0.000002"),
            ("0.000001", "-0.5", "-0.000001", "-0.000002"),
            ("0.000001", "0.4", "0", "0.000003"),
            ("29025", "14", "406350", "2073.214286"),
            ("1.5", "1.5", "2.25", "1"),
            ("-1234567.891", "-1000", "1234567891", "1234.567891"),
            ("1", "2000000", "2000000", "0.000001"),
            ("-1", "2000000", "-2000000", "-0.000001"),
            ("1", "2000001", "2000001", "0"),
        ] {
            assert_eq!(decimal(a).times(decimal(b)), Some(decimal(product)), "{a} × {b}");
            assert_eq!(decimal(a).over(decimal(b)), Some(decimal(quotient)), "{a} / {b}");
        }
    }

    #[test]
    fn overflow_and_division_by_zero_return_none() {
        let large = decimal("9000000000000");
        assert_eq!(large.times(large), None);
        assert_eq!(large.over(decimal("0.1")), None);
        assert_eq!(large.over(decimal("0")), None);
        assert_eq!(Decimal(i64::MIN).over(Decimal(-1)), None);
        assert_eq!(Decimal::whole(10_000_000_000_000), None);
    }
}
