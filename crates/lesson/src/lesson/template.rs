//! The one expander of placeholders, such as `{node}`, in the tables and listings of patterns.

use super::text::capitalize;

/// Splits `template` into literal texts, each with the name of the placeholder that follows it. The
/// last text has none. A `{` that is never closed is literal.
pub fn segments(template: &str) -> impl Iterator<Item = (&str, Option<&str>)> {
    let mut rest = Some(template);
    std::iter::from_fn(move || {
        let text = rest.take()?;
        let opened = text.split_once('{');
        let Some((literal, (name, after))) =
            opened.and_then(|(literal, after)| Some((literal, after.split_once('}')?)))
        else {
            return Some((text, None));
        };
        rest = Some(after);
        Some((literal, Some(name)))
    })
}

/// Returns the names of the placeholders in `template`.
pub fn placeholders(template: &str) -> impl Iterator<Item = &str> {
    segments(template).filter_map(|(_, name)| name)
}

/// Replaces each placeholder by its `value`, which is capitalized if it starts a sentence. Returns
/// `None` if a placeholder has no value.
pub fn expand(template: &str, value: &dyn Fn(&str) -> Option<String>) -> Option<String> {
    let mut text = String::new();
    for (literal, name) in segments(template) {
        text.push_str(literal);
        if let Some(name) = name {
            let value = value(name)?;
            let starts_sentence = text.is_empty() || text.ends_with(". ");
            text.push_str(&if starts_sentence { capitalize(&value) } else { value });
        }
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_capitalized_only_at_the_start_of_a_sentence() {
        let value = |name: &str| (name == "node").then(|| "the cache".to_string());
        for (template, expected) in [
            ("{node} waits. {node} asks {node}", Some("The cache waits. The cache asks the cache")),
            ("", Some("")),
            ("An open { stays.", Some("An open { stays.")),
            ("{nod} waits.", None),
        ] {
            assert_eq!(expand(template, &value).as_deref(), expected);
        }
    }
}
