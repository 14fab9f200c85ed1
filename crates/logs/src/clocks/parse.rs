//! Parses the text of one vector clock, in any of the notations that logs use, such as `{"a": 1}`,
//! `a:1 b:2` or `[1, 2]`.

use serde_json::Value;

/// Parses `{"a": 1, "b": 2}`, `{'a': 1}`, `a:1 b:2`, `a=1; b=2`, `map[a:1]` or `[1, 2]`. Returns
/// (host, count) pairs. A plain list gives empty host names.
pub(crate) fn parse_clock(text: &str) -> Option<Vec<(String, u64)>> {
    // A clock ends with a count. This spares a long text the searches below.
    if text.trim_end_matches(|c: char| !c.is_alphanumeric()).ends_with(char::is_alphabetic) {
        return None;
    }
    // The TLA+ model checker prints a clock as a quoted string. So retry with `\"` unescaped, as
    // ShiViz does.
    let json = serde_json::from_str(text).ok().filter(Value::is_object).or_else(|| {
        let unescaped = text.contains("\\\"").then(|| text.replace("\\\"", "\""))?;
        serde_json::from_str(unescaped.trim_matches('"')).ok()
    });
    if let Some(Value::Object(entries)) = json {
        let count = |(host, count): (String, Value)| Some((host, count.as_u64()?));
        return entries.into_iter().map(count).collect();
    }
    let text = text.trim();
    let inside = text.strip_prefix("map[").unwrap_or(text);
    let inside = inside.trim_matches(['{', '}', '[', ']', '(', ')', '<', '>']);
    let is_list = !inside.contains([':', '=']) && text.starts_with(['[', '(', '<']);
    let is_quote = |c: char| matches!(c, '"' | '\'') || c.is_whitespace();
    let entry = |part: &str| {
        if is_list {
            return Some((String::new(), part.parse().ok()?));
        }
        let (host, count) = part.rsplit_once([':', '='])?;
        let host = host.trim_matches(is_quote);
        let count = count.trim_matches(is_quote).parse().ok()?;
        // A time of day such as 10:15 is not a clock.
        let is_time = inside == text && host.bytes().all(|it| it.is_ascii_digit() || it == b':');
        let is_time_of_day = is_time && part == text && host.len() > 1;
        (!host.is_empty() && !is_time_of_day).then(|| (host.to_string(), count))
    };
    let parts = |separators: &[char]| -> Option<Vec<(String, u64)>> {
        let parts = inside.split(separators).map(str::trim).filter(|part| !part.is_empty());
        let all: Option<Vec<(String, u64)>> = parts.map(entry).collect();
        all.filter(|all| !all.is_empty())
    };
    let list_separators: &[char] = &[',', ';', '|'];
    if inside.contains(list_separators) {
        return parts(list_separators);
    }
    parts(&[' ', '\t']).or_else(|| parts(list_separators))
}

/// Whether `text` is a vector clock in braces that counts one of the other `cells` of its row.
pub(crate) fn is_own_clock<'c>(text: &str, mut cells: impl Iterator<Item = &'c str>) -> bool {
    let text = text.trim();
    let clock = (text.starts_with('{') && text.ends_with('}')).then(|| parse_clock(text)).flatten();
    clock.is_some_and(|clock| cells.any(|cell| clock.iter().any(|(host, _)| host == cell.trim())))
}
