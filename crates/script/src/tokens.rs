//! Strips comments and white space, to find submissions with equal code.

/// Returns `source` without comments and white space, except inside strings.
///
/// This is no parser: it takes a regular expression for ordinary code. Different programs can
/// therefore give the same text, so use it to point out copies, never to share a verdict.
pub fn without_layout(source: &str) -> String {
    let mut kept = String::new();
    let mut rest = source;
    while let Some(first) = rest.chars().next() {
        let length = if rest.starts_with("//") {
            rest.find('\n').unwrap_or(rest.len())
        } else if let Some(comment) = rest.strip_prefix("/*") {
            comment.find("*/").map_or(rest.len(), |end| end + "/**/".len())
        } else {
            let length = match first {
                '"' | '\'' | '`' => string_length(rest, first),
                _ => first.len_utf8(),
            };
            if !first.is_whitespace() {
                kept.push_str(&rest[..length]);
            }
            length
        };
        rest = &rest[length..];
    }
    kept
}

/// Returns the length of the string at the start of `text`, with both of its quotes.
fn string_length(text: &str, quote: char) -> usize {
    let mut chars = text.char_indices().skip(1);
    while let Some((at, c)) = chars.next() {
        if c == '\\' {
            chars.next();
        } else if c == quote {
            return at + 1;
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::without_layout;

    #[test]
    fn comments_and_spaces_are_dropped_outside_strings() {
        let source = "// Ada's\nlog( \"a // \\\" b\" , /* é */ 1 );\n/* open";
        assert_eq!(without_layout(source), "log(\"a // \\\" b\",1);");
    }
}
