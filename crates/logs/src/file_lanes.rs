//! Names the lane of each log file, for events that name no host. The name is as short as the other
//! files allow, so that it matches a host that another file mentions.

use super::words::is_in;
use sim::sorted::sort_by;

/// Returns a lane name for each path: the file's name without folder and extension. If that does
/// not tell the files apart, the name is the part of the path in which they differ, such as `n1`
/// for `logs/n1/app.log`.
pub(super) fn lane_names(paths: &[&str]) -> Vec<String> {
    let paths: Vec<Vec<&str>> = paths.iter().map(|path| components(path)).collect();
    let distinct = |names: &[String]| {
        let mut names = names.to_vec();
        sort_by(&mut names, Ord::cmp);
        names.dedup();
        names.len()
    };
    let join = |start: usize, end: usize| -> Vec<String> {
        paths.iter().map(|it| it[start..it.len() - end].join("/")).collect()
    };
    let stems: Vec<String> = paths.iter().map(|it| it[it.len() - 1].to_string()).collect();
    if distinct(&stems) == distinct(&join(0, 0)) {
        return stems;
    }
    let (first, spare) = (&paths[0], paths.iter().map(Vec::len).min().unwrap_or(1) - 1);
    let is_common_start = |at: &usize| paths.iter().all(|it| it[*at] == first[*at]);
    let start = (0..spare).take_while(is_common_start).count();
    let is_common_end =
        |back: &usize| paths.iter().all(|it| it[it.len() - back] == first[first.len() - back]);
    join(start, (1..=spare - start).take_while(is_common_end).count())
}

/// Splits a path into its folders and the file's stem. The result is never empty.
fn components(path: &str) -> Vec<&str> {
    let (folders, name) = path.rsplit_once(['/', '\\']).unwrap_or(("", path));
    let folders = folders.split(['/', '\\']).filter(|it| !matches!(*it, "" | "."));
    folders.chain([stem(name)]).collect()
}

/// Removes the extension, and the number of a rotated file such as `app.log.1`. Any other number,
/// as in `node.1`, is part of the name.
fn stem(name: &str) -> &str {
    let split = |name| str::rsplit_once(name, '.').filter(|(stem, _)| !stem.is_empty());
    match split(name) {
        Some((rest, end)) if end.starts_with(|c: char| c.is_ascii_digit()) => split(rest)
            .filter(|(_, extension)| is_in(extension, "log txt out err json jsonl csv"))
            .map_or(name, |(stem, _)| stem),
        Some((stem, _)) => stem,
        None => name,
    }
}
