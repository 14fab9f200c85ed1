//! Splits a lane that several processes share: the instances of an OpenTelemetry service, or
//! processes that all log the name of one machine. The user is told about each split.

use super::columns::leaf;
use super::entry::{Entry, excerpt};
use super::file_lanes::lane_names;
use super::notes::Notes;
use super::words::{is_in, prefix};
use sim::sorted::sort_by;

/// The attributes that tell the instances of a service apart, with the more readable ones first.
pub(super) const ATTRIBUTES: [&str; 7] = [
    "k8s.pod.name",
    "host.name",
    "hostname",
    "service.instance.id",
    "ip",
    "container.id",
    "process.pid",
];
/// The prefix of these attributes among the fields of a log record.
pub(super) const RESOURCE: &str = "resource.";
/// Maximum number of processes that get a lane each. More are probably short-lived jobs.
const PROCESSES_MAX: usize = 20;

/// Returns the new lane, such as `raft (n1)`, for the index of each item whose service has several
/// instances. `attribute` returns an attribute of an item. Of the `ATTRIBUTES` that all items of a
/// service have, the one with the most values is used.
pub(super) fn instance_lanes<'a>(
    services: &[&str],
    attribute: impl Fn(usize, &str) -> Option<&'a str>,
    notes: &mut Notes,
) -> Vec<(usize, String)> {
    let mut items: Vec<usize> = (0..services.len()).collect();
    sort_by(&mut items, |a, b| services[*a].cmp(services[*b]));
    let mut lanes = Vec::new();
    for group in items.chunk_by(|a, b| services[*a] == services[*b]) {
        let candidates = ATTRIBUTES.into_iter().rev().filter_map(|name| {
            let values: Option<Vec<&str>> = group.iter().map(|at| attribute(*at, name)).collect();
            values.map(|values| (count_distinct(&values), name, values))
        });
        let Some((count @ 2.., name, values)) = candidates.max_by_key(|it| it.0) else { continue };
        let service = services[group[0]];
        notes.add_remark("instances", 0, || {
            format!("“{}” has {count} instances, so each “{name}” has a lane.", excerpt(service))
        });
        lanes.extend(group.iter().zip(values).map(|(at, it)| (*at, lane(service, it))));
    }
    lanes
}

/// Gives each instance or process in a log without clocks its own lane. `times` holds the time of
/// each entry, if the log has times.
pub(super) fn split_lanes(entries: &mut [Entry], times: Option<&[Option<i64>]>, notes: &mut Notes) {
    let attribute = |at: usize, name: &str| {
        let mut fields = entries[at].fields.iter();
        fields.find(|it| it.0.strip_prefix(RESOURCE) == Some(name)).map(|it| it.1.as_str())
    };
    let mut lanes = Vec::new();
    if entries.iter().flat_map(|it| &it.fields).any(|it| it.0.starts_with(RESOURCE)) {
        let hosts: Vec<&str> = entries.iter().map(|it| it.host.as_str()).collect();
        lanes = instance_lanes(&hosts, attribute, notes);
    }
    if lanes.is_empty() && entries.iter().all(|it| it.host == entries[0].host) {
        lanes = process_lanes(entries, times.unwrap_or_default(), notes);
    }
    for (at, lane) in lanes {
        entries[at].host = lane;
    }
}

/// Returns the new lane of each entry, for entries that all name the same host. Files get a lane
/// each if they overlap in time or have different process IDs. Otherwise each process ID does.
fn process_lanes(
    entries: &[Entry],
    times: &[Option<i64>],
    notes: &mut Notes,
) -> Vec<(usize, String)> {
    let (files, host) = (notes.files.clone(), &entries[0].host);
    let pids: Vec<&str> = entries.iter().filter_map(pid).collect();
    let processes = count_distinct(&pids);
    let paths: Vec<&str> = files.starts.iter().map(|(_, path)| path.as_str()).collect();
    let names = lane_names(&paths);
    let name = |entry: &Entry| names.get(files.index(entry.line)).map_or("", String::as_str);
    let of_entry: Vec<&str> = entries.iter().map(name).collect();
    let file_count = count_distinct(&of_entry);
    let start = format!("All events name the host “{}”", excerpt(host));
    if file_count > 1 && (processes > 1 || overlap(&of_entry, times)) {
        notes.add_general(format!("{start}, so each file has a lane instead."));
        return of_entry.into_iter().map(str::to_string).enumerate().collect();
    }
    if (2..=PROCESSES_MAX).contains(&processes) && pids.len() == entries.len() {
        notes.add_general(format!("{start}, so each process ID has a lane."));
        return pids.into_iter().map(|pid| lane(host, pid)).enumerate().collect();
    }
    if processes > 1 {
        notes.add_general(format!("{start}, so {processes} processes share one lane."));
    } else if file_count > 1 {
        notes.add_general(format!("{start}, so {file_count} files share one lane."));
    }
    Vec::new()
}

/// Whether a field with this name holds a process ID.
pub(super) fn is_pid(name: &str) -> bool {
    name.ends_with(['d', 'D']) && is_in(&leaf(name), "pid procid")
}

fn pid(entry: &Entry) -> Option<&str> {
    entry.fields.iter().find(|(name, _)| is_pid(name)).map(|(_, value)| value.as_str())
}

/// Whether a file starts before another one has ended. `files` has the file of each entry.
fn overlap(files: &[&str], times: &[Option<i64>]) -> bool {
    let mut timed: Vec<(&str, i64)> =
        files.iter().zip(times).filter_map(|(file, time)| Some((*file, (*time)?))).collect();
    sort_by(&mut timed, Ord::cmp);
    let mut ranges: Vec<(i64, i64)> =
        timed.chunk_by(|a, b| a.0 == b.0).map(|it| (it[0].1, it[it.len() - 1].1)).collect();
    sort_by(&mut ranges, Ord::cmp);
    ranges.windows(2).any(|two| two[1].0 < two[0].1)
}

fn lane(host: &str, instance: &str) -> String {
    format!("{} ({})", prefix(host), prefix(instance))
}

fn count_distinct(values: &[&str]) -> usize {
    let mut values = values.to_vec();
    values.dedup();
    sort_by(&mut values, Ord::cmp);
    values.dedup();
    values.len()
}
