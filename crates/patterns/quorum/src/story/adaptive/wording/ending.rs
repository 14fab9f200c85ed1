//! The wording of the story's last part: failed requests, harmful reads and the final copies.

use crate::checks::history::{Entry, Read};
use crate::engine::chart::is_chart;
use crate::engine::message::OpKind;
use crate::engine::record::{Copy, clinic};
use crate::text::names::{change_text, read_result};
use lesson::kit::words::{english_list, pluralize};
use sim::NodeId;

/// Describes a request that timed out, or that never ended.
pub(crate) fn failure(at: NodeId, request: &Entry) -> String {
    let outcome = if request.ended.is_some() { "failed" } else { "got no answer" };
    match request.ask {
        OpKind::Write if is_chart(&request.value) => {
            format!("The write that adds “{}” {outcome}.", change_text(&request.value))
        }
        OpKind::Write => format!("The write of “{}” at {} {outcome}.", request.value, clinic(at)),
        OpKind::Read => format!("A read at {} {outcome}.", clinic(at)),
    }
}

/// Counts the requests that timed out or never ended.
pub(crate) fn failures(requests: &[(NodeId, &Entry)]) -> String {
    let count = |(kind, noun)| {
        let count = requests.iter().filter(|(_, it)| it.ask == kind).count() as u64;
        (count > 0).then(|| pluralize(count, noun))
    };
    let kinds = [(OpKind::Write, "write"), (OpKind::Read, "read")];
    let counts: Vec<String> = kinds.into_iter().filter_map(count).collect();
    let have_ended = requests.iter().all(|(_, it)| it.ended.is_some());
    format!(
        "{} failed{}.",
        english_list(&counts),
        if have_ended { "" } else { " or got no answer" }
    )
}

pub(crate) fn stale_read(read: &Read<'_>, missed: &str) -> String {
    let reader = if read.is_in_add() { "An add" } else { "Doctor 2" };
    format!(
        "{reader} at {} did not see “{missed}”, although it was confirmed.",
        clinic(read.op.node)
    )
}

pub(crate) const NOT_ONE_CHART: &str = "A single chart could not have given these results.";

pub(crate) fn went_back(earlier: &Copy, later: &Copy) -> String {
    let (earlier, later) = (read_result(earlier), read_result(later));
    format!("One read returned {earlier}, but a later one {later}.")
}

pub(crate) fn same_copies(n: u16, copy: &Copy) -> String {
    match n {
        1 => format!("The only copy ends with {}.", read_result(copy)),
        _ => format!("All {n} copies end with {}.", read_result(copy)),
    }
}

pub(crate) fn different_versions(newest: &Copy) -> String {
    format!("All copies have the same value, but only some have {}.", read_result(newest))
}

pub(crate) fn different_copies(holders: usize, n: u16, newest: &Copy) -> String {
    let have = if holders == 1 { "has" } else { "have" };
    format!("The copies still differ: {holders} of {n} {have} {}.", read_result(newest))
}

/// `kinds` has "reads", "writes", both or neither.
pub(crate) fn unavailable(kinds: &[&str]) -> Option<String> {
    (!kinds.is_empty()).then(|| format!("Too few clinics are running for {}.", english_list(kinds)))
}
