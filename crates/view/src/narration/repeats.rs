//! Tells whether an event repeats another, by the ids and the values of their captions and notes.

use lesson::run::Trace;
use lesson::{Caption, Comparison};

/// Whether two events have the same captions and notes, except that one node may stand in for
/// another of its kind.
pub fn have_same_values(trace: &Trace, one: u32, other: u32) -> bool {
    match compare(trace, one, other) {
        Comparison::Same => true,
        Comparison::OtherNode(swap) => {
            trace.cast[swap.own.index()].kind == trace.cast[swap.other.index()].kind
        }
        Comparison::Different => false,
    }
}

/// Returns the names of the nodes that the earlier of `events` have in place of the last one's.
pub(super) fn other_nodes(trace: &Trace, events: &[u32]) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    let Some((last, earlier)) = events.split_last() else { return names };
    for event in earlier {
        if let Comparison::OtherNode(swap) = compare(trace, *last, *event)
            && names.iter().all(|name| name != swap.other_name)
        {
            names.push(swap.other_name.to_string());
        }
    }
    names
}

fn compare(trace: &Trace, one: u32, other: u32) -> Comparison<'_> {
    let (one, other) = (trace.record(one), trace.record(other));
    if one.notes.len() != other.notes.len() {
        return Comparison::Different;
    }
    let captions = compare_texts((&one.caption, &one.text), (&other.caption, &other.text));
    one.notes.iter().zip(&other.notes).fold(captions, |all, (own, other)| {
        all.and(compare_texts((&own.caption, &own.text), (&other.caption, &other.text)))
    })
}

/// Compares two captions, or for an imported log, which has none, the texts as a whole.
fn compare_texts<'t>(
    (own, own_text): (&Option<Caption>, &str),
    (other, other_text): (&'t Option<Caption>, &str),
) -> Comparison<'t> {
    match (own, other) {
        (Some(own), Some(other)) => own.compare(other),
        _ if own_text == other_text => Comparison::Same,
        _ => Comparison::Different,
    }
}
