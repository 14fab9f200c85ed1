//! Describes how a handler changed `disk` or `memory`, with whole values.

use crate::scene::values::{Row, literal, members};

/// Two lists of at most this many bytes together are shown whole.
const SHORT_BYTES: usize = 48;

/// Returns the differences between two JSON values at `path`: "disk.total 40 → 80".
pub(crate) fn changes(path: &str, old: &str, new: &str) -> Vec<String> {
    let are_both = |bracket| old.starts_with(bracket) && new.starts_with(bracket);
    let are_long_lists = are_both('[') && old.len() + new.len() > SHORT_BYTES;
    if old == new {
        return Vec::new();
    }
    if !are_both('{') && !are_long_lists {
        return vec![format!("{path} {} → {}", literal(old), literal(new))];
    }
    let (mut old, new, mut all) = (members(old), members(new), Vec::new());
    if are_long_lists && old.len() != new.len() {
        return resized(path, &old, &new);
    }
    let below = |row: &Row<'_>| {
        if are_long_lists {
            format!("{path}[{}]", row.path)
        } else {
            format!("{path}.{}", row.path)
        }
    };
    for row in new {
        match old.iter().position(|it| it.path == row.path) {
            Some(index) => all.extend(changes(&below(&row), old.remove(index).json, row.json)),
            None => all.push(format!("{} = {}", below(&row), literal(row.json))),
        }
    }
    all.extend(old.iter().map(|row| format!("{} deleted", below(row))));
    all
}

/// Names the elements between the common start and the common end of two lists.
fn resized(path: &str, old: &[Row<'_>], new: &[Row<'_>]) -> Vec<String> {
    let is_same = |(a, b): &(&Row<'_>, &Row<'_>)| a.json == b.json;
    let start = old.iter().zip(new).take_while(is_same).count();
    let end = old[start..].iter().rev().zip(new[start..].iter().rev()).take_while(is_same).count();
    let describe = |(verb, list): (&str, &[Row<'_>])| {
        let all: Vec<_> = list[start..list.len() - end].iter().map(|it| literal(it.json)).collect();
        (!all.is_empty()).then(|| format!("{path}: {verb} {}", all.join(", ")))
    };
    [("removed", old), ("added", new)].into_iter().filter_map(describe).collect()
}

#[cfg(test)]
mod tests {
    use super::changes;

    #[test]
    fn only_the_part_that_changed_is_named() {
        let old =
            r#"{"n":1,"gone":0,"few":[1],"log":[{"item":"scarf"},{"item":"lamp","z":1,"a":2}]}"#;
        let new = r#"{"n":2,"few":[1,1],"log":[{"item":"scarf"}],"new":{}}"#;
        let expected = [
            "disk.n 1 → 2",
            "disk.few [1] → [1, 1]",
            r#"disk.log: removed {item: "lamp", z: 1, a: 2}"#,
            "disk.new = {}",
            "disk.gone deleted",
        ];
        assert_eq!(changes("disk", old, new), expected);
        let edited = old.replace("scarf", "mug");
        assert_eq!(changes("disk", old, &edited), [r#"disk.log[0].item "scarf" → "mug""#]);
    }
}
