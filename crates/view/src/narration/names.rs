//! The names of nodes inside a sentence, alone and in a list.

use lesson::kit::words::english_list;
use lesson::run::Trace;
use lesson::run::trace::RecordKind;
use sim::time::NodeId;

/// More nodes of one kind than this are counted instead of listed.
const LISTED_MAX: usize = 4;

/// Returns the name of `node` at `event`. A fault strikes a person's device, and not the person.
pub(super) fn name(trace: &Trace, event: u32, node: NodeId) -> String {
    let machine = trace.name_in_fault_text(node);
    if trace.record(event).kind == RecordKind::Fault && machine != trace.name(node) {
        return machine;
    }
    trace
        .state_queries()
        .node_name(trace, event, node)
        .unwrap_or_else(|| trace.name(node).to_string())
}

/// Lists different `names`, as in "Clinics A, B and C" or "7 members".
pub(super) fn list(names: &[String]) -> String {
    let kind = names.first().and_then(|name| name.split_once(' ')).map_or("", |(kind, _)| kind);
    let mut codes = Vec::new();
    for name in names {
        match name.split_once(' ') {
            Some((own, code)) if own == kind && is_code(code) => codes.push(code),
            _ => return english_list(names),
        }
    }
    match codes.len() {
        0 | 1 => english_list(names),
        2..=LISTED_MAX => format!("{kind}s {}", english_list(&codes)),
        count => format!("{count} {}s", kind.to_ascii_lowercase()),
    }
}

/// Whether `word` is a letter or a number that tells nodes of one kind apart.
fn is_code(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|it| it.is_ascii_uppercase() || it.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_names_a_kind_once_and_counts_a_crowd() {
        for (names, expected) in [
            ("Clinic A", "Clinic A"),
            ("Clinic A;Clinic B;Clinic E", "Clinics A, B and E"),
            ("Leader A;Follower B", "Leader A and Follower B"),
            ("the cache;the database", "the cache and the database"),
            ("Feed A's replica;Feed B's replica", "Feed A's replica and Feed B's replica"),
            ("Member 1;Member 2;Member 3;Member 4;Member 5;Member 12", "6 members"),
        ] {
            let names: Vec<String> = names.split(';').map(String::from).collect();
            assert_eq!(list(&names), expected);
        }
    }
}
