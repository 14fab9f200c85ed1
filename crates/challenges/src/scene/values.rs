//! Turns the compact JSON of a state or a message into short text: table rows with dotted paths,
//! and values that are shortened to a number of characters.

use lesson::draw::text;
use serde::de::IgnoredAny;
use serde_json::Deserializer;

/// One line of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Row<'j> {
    pub(crate) path: String,
    /// The value, as JSON.
    pub(crate) json: &'j str,
}

/// Returns the members of an object or the elements of an array. Other values have none.
pub(crate) fn members(json: &str) -> Vec<Row<'_>> {
    let mut rest = json.strip_prefix(['{', '[']).unwrap_or_default();
    // Takes the next key or value as it was written, and the separator after it.
    let mut take = || {
        let mut values = Deserializer::from_str(rest).into_iter::<IgnoredAny>();
        values.next()?.ok()?;
        let (text, after) = rest.split_at(values.byte_offset());
        rest = after.get(1..)?;
        Some(text)
    };
    let row = |index: usize| {
        let path = if json.starts_with('{') { unquoted(take()?).into() } else { index.to_string() };
        Some(Row { path, json: take()? })
    };
    (0..).map_while(row).collect()
}

/// Returns the value of the member `name`.
pub(crate) fn member<'j>(json: &'j str, name: &str) -> Option<&'j str> {
    members(json).into_iter().find(|row| row.path == name).map(|row| row.json)
}

/// Returns a string's text without its quotes, and any other value as it is.
pub(crate) fn unquoted(json: &str) -> &str {
    json.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(json)
}

/// Returns the value at a dotted `path`, as [`rows`] writes it.
pub(super) fn lookup<'j>(json: &'j str, path: &str) -> Option<&'j str> {
    members(json).into_iter().find_map(|row| match path.strip_prefix(&row.path)? {
        "" => Some(row.json),
        rest => lookup(row.json, rest.strip_prefix('.')?),
    })
}

/// Returns the rows of a state. A value that is too wide for a row of `columns` characters gets a
/// row for each member, as long as there are at most `capacity` rows and their paths stay short.
pub(super) fn rows(json: &str, capacity: usize, columns: usize) -> Vec<Row<'_>> {
    let mut rows = match json.as_bytes().first() {
        Some(b'{') => members(json),
        _ => vec![Row { path: String::new(), json }],
    };
    let mut index = 0;
    while let Some(row) = rows.get(index).filter(|_| rows.len() <= capacity) {
        let mut parts = members(row.json);
        for part in &mut parts {
            part.path = [&row.path, ".", &part.path].concat();
        }
        let is_wide = length(&row.path) + 1 + length(&inline(row.json)) > columns;
        let is_readable = parts.iter().all(|part| length(&part.path) + 5 <= columns);
        if is_wide && is_readable && !parts.is_empty() && rows.len() + parts.len() <= capacity + 1 {
            rows.splice(index..=index, parts);
        } else {
            index += 1;
        }
    }
    rows
}

/// Returns the number of characters in `text`.
pub(super) fn length(text: &str) -> usize {
    text.chars().count()
}

/// Writes a whole value as it would appear in code, with plain keys in their own order.
pub(crate) fn literal(json: &str) -> String {
    let all = |show: fn(&Row<'_>) -> String| members(json).iter().map(show).collect::<Vec<_>>();
    match json.as_bytes().first() {
        Some(b'{') => {
            format!("{{{}}}", all(|it| format!("{}: {}", it.path, literal(it.json))).join(", "))
        }
        Some(b'[') => format!("[{}]", all(|it| literal(it.json)).join(", ")),
        _ => json.to_string(),
    }
}

/// Writes a value as it would appear in code, with plain keys. A value that no row could hold is
/// only cut, so that a large state is cheap to draw.
fn inline(json: &str) -> String {
    const BYTES_MAX: usize = 200;
    const COLUMNS_MAX: usize = 60;
    if json.len() > BYTES_MAX {
        return json.chars().take(COLUMNS_MAX).chain(['…']).collect();
    }
    let parts = members(json).into_iter();
    match json.as_bytes().first() {
        Some(b'{') => {
            let parts: Vec<_> =
                parts.map(|it| format!("{}: {}", it.path, inline(it.json))).collect();
            format!("{{{}}}", parts.join(", "))
        }
        Some(b'[') => {
            format!("[{}]", parts.map(|it| inline(it.json)).collect::<Vec<_>>().join(","))
        }
        _ => json.to_string(),
    }
}

/// Returns `text`, or its start and an ellipsis, in at most `columns` characters.
pub(crate) fn cut(text: &str, columns: usize) -> String {
    if length(text) <= columns {
        return text.to_string();
    }
    text.chars().take(columns.saturating_sub(1)).chain(['…']).collect()
}

/// Returns `text`, or its start and an ellipsis, in at most `max_width` at this font size.
pub(super) fn cut_to_width(text: &str, size: f64, max_width: f64) -> String {
    // No character is narrower than a quarter of the font size.
    let mut shown = cut(text, (4.0 * max_width / size) as usize);
    while length(&shown) > 1 && text::width(&shown, size) > max_width {
        shown.pop();
        shown.pop();
        shown.push('…');
    }
    shown
}

/// The ways to write a value, from the whole to the shortest. A long list keeps its end, where it
/// grows.
pub(super) struct Wordings(Vec<String>);

impl Wordings {
    pub(super) fn of(json: &str) -> Wordings {
        let parts = members(json);
        let count = parts.len();
        let plural = if count == 1 { "" } else { "s" };
        let mut all = vec![inline(json)];
        if json.starts_with('[') {
            let last = &parts[count - count.saturating_sub(1).min(5)..];
            let last: Vec<_> = last.iter().map(|part| inline(part.json)).collect();
            all.extend((0..last.len()).map(|first| format!("[…,{}]", last[first..].join(","))));
            all.extend([format!("[{count} item{plural}]"), "[…]".to_string()]);
        } else if json.starts_with('{') {
            all.extend([format!("{{{count} key{plural}}}"), "{…}".to_string()]);
        }
        Wordings(all)
    }

    /// Returns the first wording of at most `columns` characters, or else the start of the value.
    pub(super) fn within(&self, columns: usize) -> String {
        let fitting = self.0.iter().find(|wording| length(wording) <= columns);
        fitting.cloned().unwrap_or_else(|| cut(&self.0[0], columns))
    }
}

/// Writes a value in at most `columns` characters.
pub(crate) fn shortened(json: &str, columns: usize) -> String {
    Wordings::of(json).within(columns)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wide_value_is_spread_over_rows_only_while_they_last() {
        let state = r#"{"copy":{"value":"a,\"b:}","number":1},"jobs":{}}"#;
        let paths = |capacity| -> Vec<String> {
            rows(state, capacity, 20).into_iter().map(|row| row.path).collect()
        };
        assert_eq!(paths(3), ["copy.value", "copy.number", "jobs"]);
        assert_eq!(paths(2), ["copy", "jobs"]);
        assert_eq!(lookup(state, "copy.value"), Some(r#""a,\"b:}""#));
        assert_eq!(lookup(state, "copy.num"), None);
        assert_eq!(rows("7", 3, 20), [Row { path: String::new(), json: "7" }]);
    }

    #[test]
    fn members_keep_their_order_and_their_spelling() {
        let all = members(r#"{"z":1e+21,"a\"":[true,{"b":"]"}],"":"\ud800","n":null}"#);
        let all: Vec<_> = all.iter().map(|it| format!("{}={}", it.path, it.json)).collect();
        assert_eq!(all, ["z=1e+21", r#"a\"=[true,{"b":"]"}]"#, r#"="\ud800""#, "n=null"]);
        assert_eq!(["[]", "{}", "7", "[1,-2]"].map(|it| members(it).len()), [0, 0, 0, 2]);
    }

    #[test]
    fn a_shortened_value_never_exceeds_its_columns() {
        let list = r#"["tea","mug","épée"]"#;
        assert_eq!(
            [20, 16, 10, 9, 3].map(|columns| shortened(list, columns)),
            [list, r#"[…,"mug","épée"]"#, r#"[…,"épée"]"#, "[3 items]", "[…]"]
        );
        assert_eq!(shortened(r#"{"A":1,"B":2}"#, 12), "{A: 1, B: 2}");
        assert_eq!(shortened(r#""ééééé""#, 4), "\"éé…");
    }
}
