//! Formats numbers for display, such as a metric's value. Rounds the numbers and adds thousands
//! separators.

/// Formats a number with at most three decimals, and a narrow space between thousands. `None`
/// becomes a dash.
pub fn format_number(value: Option<f64>) -> String {
    value.map_or_else(|| "–".to_string(), |value| format_grouped(value, '\u{202f}'))
}

/// Formats a number with at most three decimals, and `separator` between thousands.
pub(crate) fn format_grouped(value: f64, separator: char) -> String {
    let text = format!("{value:.3}");
    let text = text.trim_end_matches('0').trim_end_matches('.');
    let (whole, rest) = text.split_at(text.find('.').unwrap_or(text.len()));
    let (sign, digits) = match whole.strip_prefix('-') {
        // A small negative number rounds to "-0". Show it without the sign.
        Some("0") if rest.is_empty() => ("", "0"),
        Some(digits) => ("−", digits),
        None => ("", whole),
    };
    format!("{sign}{}{rest}", group_digits(digits, separator))
}

/// Inserts `separator` between the thousands of `digits`.
pub fn group_digits(digits: &str, separator: char) -> String {
    let mut out = String::with_capacity(digits.len() + 4);
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            out.push(separator);
        }
        out.push(digit);
    }
    out
}

/// Formats a mean over many runs with about three significant digits. It keeps all digits before
/// the decimal point, and at most three after it.
pub fn format_rounded(value: f64) -> String {
    let scale = match value.abs() {
        size if size >= 100.0 => 1.0,
        size if size >= 10.0 => 10.0,
        size if size >= 1.0 => 100.0,
        _ => 1_000.0,
    };
    format_number(Some((value * scale).round() / scale))
}

/// Formats a number with commas between thousands: "1,234,567".
pub fn with_thousands_separators(number: usize) -> String {
    group_digits(&number.to_string(), ',')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn means_have_about_three_digits() {
        for (value, text) in [
            (1_679.61, "1\u{202f}680"),
            (83.226, "83.2"),
            (2.0149, "2.01"),
            (0.12345, "0.123"),
            (-12.37, "−12.4"),
            (0.0, "0"),
        ] {
            assert_eq!(format_rounded(value), text);
        }
    }

    #[test]
    fn numbers_are_rounded_and_grouped_by_thousands() {
        for (value, text) in [
            (Some(0.0), "0"),
            (Some(0.12345), "0.123"),
            (Some(12.5), "12.5"),
            (Some(-3.0), "−3"),
            (Some(-0.0), "0"),
            (Some(-0.0004), "0"),
            (Some(-0.5), "−0.5"),
            (Some(999.0), "999"),
            (Some(1_234_567.25), "1\u{202f}234\u{202f}567.25"),
            (None, "–"),
        ] {
            assert_eq!(format_number(value), text, "{value:?}");
        }
    }
}
