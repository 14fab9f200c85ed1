//! What HTML makes of the signs of a link: `&amp;` for `&`, and `¢` for the beginning of `&cent…`.

/// What HTML makes of characters that stand in links; `&` comes first, and may come again.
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

/// What HTML makes of `&` and the beginning of a name, even without a semicolon.
const SIGNS: &[(char, &str)] = &[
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

/// `text` with the signs that were meant.
pub(super) fn without_entities(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find(|c| c == '&' || SIGNS.iter().any(|(sign, _)| *sign == c)) {
        out.push_str(&rest[..at]);
        let first = rest[at..].chars().next().unwrap_or('&');
        rest = &rest[at + first.len_utf8()..];
        if first != '&' {
            // In a word such a sign means itself; before the rest of a name it was a separator.
            let end = rest.find(|c: char| !c.is_ascii_lowercase() && c != '_');
            let names = end.is_some_and(|end| end > 0 && rest[end..].starts_with('='));
            let sign = SIGNS.iter().find(|(sign, _)| names && *sign == first);
            match sign {
                Some((_, text)) => out.push_str(text),
                None => out.push(first),
            }
            continue;
        }
        let mut sign = "&";
        // What was made HTML twice is `&amp;amp;`.
        while let Some((name, after)) = entity(rest).filter(|_| sign == "&") {
            (sign, rest) = (name, after);
        }
        out.push_str(sign);
    }
    out + rest
}

/// The character of the entity that `text` goes on with after its `&`, and the rest.
fn entity(text: &str) -> Option<(&'static str, &str)> {
    let end = text.bytes().take(16).position(|byte| byte == b';')?;
    let (name, after) = (text.get(..end)?, text.get(end + 1..)?);
    let found = ENTITIES.iter().find(|(known, _)| name.eq_ignore_ascii_case(known))?;
    Some((found.1, after))
}
