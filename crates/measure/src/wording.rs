//! The numbers and sentences that the tables and charts of **Measure** share on the page.

use lesson::statement::Statements;
use lesson::{Kind, Params, Value, Values, format_number};

/// The text of a figure that no run has.
pub const MISSING: &str = "–";

/// Formats a figure with three significant digits. A whole number stays exact, because it is a
/// count or a sum of money. A figure never rounds to none or all: 0, 1 or 100.
pub fn format_significant(value: f64) -> String {
    const SMALLEST: f64 = 0.001;
    let size = value.abs();
    if value.round() == value || !value.is_finite() {
        return format_number(Some(value));
    }
    if size < SMALLEST {
        return "almost 0".to_string();
    }
    let mut step = SMALLEST;
    while size >= 1_000.0 * step {
        step *= 10.0;
    }
    let rounded = format_number(Some((value / step).round() * step));
    match rounded.as_str() {
        "1" if size < 1.0 => "almost 1".to_string(),
        "100" if size < 100.0 => {
            format_number(Some((value * 1_000.0).round().min(99_999.0) / 1_000.0))
        }
        _ => rounded,
    }
}

/// Returns the reason why a run has no value for `metric`, in lowercase and without a period.
pub fn missing_reason(statements: &Statements, metric: &str) -> &'static str {
    statements.missing_reason(metric).unwrap_or("there was nothing to measure")
}

/// Returns the heading of a chart whose runs break a rule on purpose. Every chart of the learner's
/// settings keeps such a rule broken.
pub fn broken_rules(params: &Params, values: &Values) -> Option<String> {
    let applicable = |name| params.get(name).filter(|param| param.applies(values));
    let off = applicable("off").filter(|_| values.subset_mask("off") != 0).map(|param| {
        let many = values.subset_mask("off").count_ones() > 1;
        let names = param.text(values.get(param.name)).replace('~', ", ");
        format!("{} off: {names}", if many { "these rules" } else { "this rule" })
    });
    let mistake = applicable("mistake").and_then(|param| {
        let Kind::Choice(options) = param.kind else { return None };
        let mut broken = options.iter().skip(1);
        let (_, about) = broken.find(|(word, _)| values.get(param.name) == Value::Choice(word))?;
        Some(format!("a broken rule: {about}"))
    });
    let all: Vec<String> = off.into_iter().chain(mistake).collect();
    (!all.is_empty()).then(|| format!("Measured with {}.", all.join(", and with ")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use lesson::link::Link;

    #[test]
    fn a_figure_has_three_digits_and_never_rounds_to_none_or_all() {
        for (value, text) in [
            (1_720.401, "1 720"),
            (17_566.2, "17 600"),
            (4_999.0, "4 999"),
            (11.849, "11.8"),
            (-2.0149, "−2.01"),
            (0.12345, "0.123"),
            (0.0, "0"),
            (0.000_2, "almost 0"),
            (0.999_9, "almost 1"),
            (99.97, "99.97"),
            (99.999_9, "99.999"),
            (100.04, "100"),
        ] {
            assert_eq!(format_significant(value).replace('\u{202f}', " "), text);
        }
    }

    #[test]
    fn the_heading_names_every_broken_rule() {
        let params = catalog().get("two-phase-commit").expect("a pattern").params();
        for (query, names) in [
            ("", &[][..]),
            ("mistake=none&off=none", &[]),
            ("off=lock~never-guess", &["lock", "never-guess"]),
            ("off=lock&mistake=send-early", &["lock", "COMMIT is sent before"]),
        ] {
            let values = params.resolve(&Link::parse(&format!("?{query}")).params).0;
            let heading = broken_rules(&params, &values);
            assert_eq!(heading.is_some(), !names.is_empty(), "{query}");
            assert!(names.iter().all(|name| heading.as_ref().unwrap().contains(name)), "{query}");
        }
    }
}
