//! Formats a setting's value as text for links and forms, such as `12.5%`, `off` or `none`.
//! `parse.rs` converts that text back to a value.

use super::{Kind, Param, Value};

/// The text for an empty set of options.
pub(super) const EMPTY_SET: &str = "none";

impl Param {
    /// Formats `value` as links, forms and golden files show it.
    pub fn text(&self, value: Value) -> String {
        match (value, self.kind) {
            (Value::Number(amount), Kind::Number { decimals, unit }) => {
                let scale = 10_u64.pow(u32::from(decimals));
                // Format the sign separately, because the integer part of a value between −1 and 0
                // has none.
                let sign = if amount < 0 { "-" } else { "" };
                let (whole, rest) = (amount.unsigned_abs() / scale, amount.unsigned_abs() % scale);
                if rest == 0 {
                    return format!("{sign}{whole}{unit}");
                }
                let rest = format!("{rest:0width$}", width = usize::from(decimals));
                format!("{sign}{whole}.{}{unit}", rest.trim_end_matches('0'))
            }
            (Value::Number(amount), _) => amount.to_string(),
            (Value::Span(span), _) => span.exact().to_string(),
            (Value::Choice(word), _) => word.to_string(),
            (Value::Off, _) => "off".to_string(),
            (Value::Subset(bits), Kind::Subset(options)) if bits != 0 => {
                let chosen = options.iter().enumerate().filter(|(at, _)| bits >> at & 1 == 1);
                chosen.map(|(_, (word, _))| *word).collect::<Vec<&str>>().join("~")
            }
            (Value::Subset(_), _) => EMPTY_SET.to_string(),
        }
    }
}
