//! Checks that the groups which a split lists are those of the network after it.

use super::Text;
use lesson::run::Trace;
use sim::NodeId;

pub(super) fn check(trace: &Trace, text: &Text<'_>) -> Result<(), String> {
    let Some(list) = text.words.strip_prefix("The network splits: ") else { return Ok(()) };
    let list = list.trim_end_matches('.');
    let whole = list.strip_suffix(", and earlier cuts remain");
    let groups: Vec<String> =
        whole.unwrap_or(list).split(" | ").map(|it| format!(", {it}, ")).collect();
    let mut group_of = Vec::new();
    for info in &trace.cast {
        let group = groups.iter().position(|it| it.contains(&format!(", {}, ", info.name)));
        group_of.push(group.ok_or_else(|| format!("{} is in no group", info.name))?);
    }
    let cuts = trace.state_queries().cut_connections(text.at);
    let nodes = || (0..).map(NodeId).zip(&group_of);
    let mut is_cut_inside = false;
    for ((from, one), (to, other)) in nodes().flat_map(|a| nodes().map(move |b| (a, b))) {
        let is_cut = cuts.contains(&(from, to));
        if one != other && !is_cut {
            return Err(format!("{} still reaches {}", trace.name(from), trace.name(to)));
        }
        is_cut_inside |= one == other && is_cut;
    }
    match (is_cut_inside, whole) {
        (true, None) => Err("a connection within a group is cut".to_string()),
        (false, Some(_)) => Err("no connection within a group is cut".to_string()),
        _ => Ok(()),
    }
}
