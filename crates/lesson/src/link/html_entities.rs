//! Repairs a link that has passed through HTML. Decodes entities such as `&amp;`. Also restores
//! parameters that were mistaken for an entity: `¢er=1` becomes `&center=1` again.

/// The HTML entities for characters that occur in links, as (name, decoded text) pairs.
const ENTITIES: &[(&str, &str)] = &[
    ("amp", "&"),
    ("#38", "&"),
    ("#038", "&"),
    ("#x26", "&"),
    ("lt", "<"),
    ("gt", ">"),
    ("quot", "\""),
    ("#34", "\""),
    ("apos", "'"),
    ("#39", "'"),
    ("#039", "'"),
    ("#x27", "'"),
    ("nbsp", " "),
    ("#160", " "),
    ("#61", "="),
    ("#x3d", "="),
    ("equals", "="),
    ("#126", "~"),
    ("#x7e", "~"),
    ("#37", "%"),
    ("percnt", "%"),
    ("num", "#"),
    ("#35", "#"),
    ("quest", "?"),
    ("#63", "?"),
    ("period", "."),
    ("comma", ","),
    ("shy", ""),
    ("zerowidthspace", ""),
];

/// Legacy entities that browsers decode even without a semicolon. This corrupts a parameter whose
/// name starts with one of them: `&center=1` becomes `¢er=1`.
const LEGACY_ENTITIES: &[(char, &str)] = &[
    ('¢', "&cent"),
    ('©', "&copy"),
    ('®', "&reg"),
    ('¬', "&not"),
    ('§', "&sect"),
    ('¶', "&para"),
    ('×', "&times"),
    ('£', "&pound"),
    ('¤', "&curren"),
];

/// Decodes the HTML entities in `text`. Also restores parameter names that were mistaken for an
/// entity, as in `¢er=1`.
pub(super) fn repair_entities(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    let is_legacy = |c: char| !c.is_ascii() && LEGACY_ENTITIES.iter().any(|it| it.0 == c);
    while let Some(at) = rest.find(|c| c == '&' || is_legacy(c)) {
        out.push_str(&rest[..at]);
        let first = rest[at..].chars().next().unwrap_or('&');
        rest = &rest[at + first.len_utf8()..];
        if first != '&' {
            // Turn a character such as `¢` back into `&cent` only if lowercase letters and `=`
            // follow, as in a parameter name. Elsewhere the character is literal.
            let end = rest.find(|c: char| !c.is_ascii_lowercase() && c != '_');
            let is_param_name = end.is_some_and(|end| end > 0 && rest[end..].starts_with('='));
            let decoded =
                LEGACY_ENTITIES.iter().find(|(decoded, _)| is_param_name && *decoded == first);
            match decoded {
                Some((_, text)) => out.push_str(text),
                None => out.push(first),
            }
            continue;
        }
        let mut decoded = "&";
        // Keep decoding while the result is `&`, because text that was escaped twice has
        // `&amp;amp;`.
        while let Some((value, after)) = entity(rest).filter(|_| decoded == "&") {
            (decoded, rest) = (value, after);
        }
        out.push_str(decoded);
    }
    out + rest
}

/// Parses the entity in `text`, which starts just after the `&`. Returns its value and the rest.
fn entity(text: &str) -> Option<(&'static str, &str)> {
    let end = text.bytes().take(16).position(|byte| byte == b';')?;
    let (name, after) = (text.get(..end)?, text.get(end + 1..)?);
    let found = ENTITIES.iter().find(|(known, _)| name.eq_ignore_ascii_case(known))?;
    Some((found.1, after))
}
