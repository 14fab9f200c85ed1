//! The released `Beat::predict` of the story's parts, frozen for programs that call it. The lab
//! asks the questions of `story/adaptive/questions.rs` instead.

use crate::VersionVectors;
use crate::engine::message::{CompareBy, Comparison, Note, ShownStock};
use crate::engine::vectors::CausalOrder;
use crate::engine::version::Writer;
use crate::kit::story::{Question, add_predictions};
use crate::lesson::Beat;
use crate::sim::{Dot, NodeId};
use crate::story::adaptive::{A, Now, compared, expected_at, stored_write, warehouse_at};

pub(crate) fn with_predictions(beats: Vec<Beat<VersionVectors>>) -> Vec<Beat<VersionVectors>> {
    add_predictions(beats, |beat| match beat.title {
        "apart" => beat.asking(COMPARISON_QUESTION, |_| true, comparison_answer),
        "sends" => beat.asking(WHICH_MOVEMENTS, sends_to_diverged_peer, movements_answer),
        "agree" => beat.asking(WHAT_WILL_A_WRITE_DO, has_siblings, write_answer),
        "two-clerks" => beat.asking(WHICH_WRITE, |_| true, which_write_stays),
        _ => beat,
    })
}

const COMPARISON_QUESTION: Question = (
    "What will a warehouse find when two such records meet?",
    &[
        "One is newer and replaces the other",
        "A conflict: neither is newer",
        "The one with the later time wins",
    ],
);

fn comparison_answer(now: &Now) -> Option<usize> {
    const ONE_IS_NEWER: usize = 0;
    const A_CONFLICT: usize = 1;
    const THE_LATER_TIME: usize = 2;
    let (_, comparison) = concurrent_comparison(now)?;
    Some(match (comparison.by, comparison.found) {
        (CompareBy::Time, _) => THE_LATER_TIME,
        (_, CausalOrder::Concurrent) => A_CONFLICT,
        _ => ONE_IS_NEWER,
    })
}

/// Returns this step's comparison if the received and local records are truly concurrent. Judges by
/// the run's history, because the vectors may be wrong.
fn concurrent_comparison<'m>(now: &Now<'m>) -> Option<(NodeId, &'m Comparison)> {
    let history = now.world.history();
    compared(now).filter(|(_, it)| {
        let (received, local) = (history.union(&it.came), history.union(&it.had));
        received.iter().any(|dot| !local.contains(dot))
            && local.iter().any(|dot| !received.contains(dot))
    })
}

const WHICH_MOVEMENTS: Question = (
    "When two different records meet, will the stock count the movements of both?",
    &[
        "Yes, each of them once",
        "No, one is missing or counts twice",
        "Not before a person decides",
    ],
);

fn sends_to_diverged_peer(now: &Now) -> bool {
    now.notes().any(|(node, note)| match note {
        Note::Pushed { to, .. } => to.iter().any(|id| {
            now.world.is_up(*id) && now.world.reaches(node, *id) && have_diverged(now, node, *id)
        }),
        _ => false,
    })
}

fn movements_answer(now: &Now) -> Option<usize> {
    const ALL_ONCE: usize = 0;
    const NOT_ALL_OR_TWICE: usize = 1;
    const NONE_YET: usize = 2;
    let (node, comparison) = concurrent_comparison(now)?;
    Some(match comparison.held.shows {
        ShownStock::Open(_) => NONE_YET,
        ShownStock::One(stock) if stock == expected_at(now, node).stock => ALL_ONCE,
        ShownStock::One(_) => NOT_ALL_OR_TWICE,
    })
}

/// Whether `a` and `b` have each seen a write that the other has not.
fn have_diverged(now: &Now, a: NodeId, b: NodeId) -> bool {
    let (seen_a, seen_b) = (now.world.history().seen_by(a), now.world.history().seen_by(b));
    seen_a.iter().any(|dot| !seen_b.contains(dot)) && seen_b.iter().any(|dot| !seen_a.contains(dot))
}

const WHAT_WILL_A_WRITE_DO: Question = (
    "The record holds several versions. What will the next write do to them?",
    &["Replace them all", "Become one more version", "Replace some of them"],
);

fn has_siblings(now: &Now) -> bool {
    warehouse_at(now, A).record.versions().len() > 1
}

fn write_answer(now: &Now) -> Option<usize> {
    const REPLACED_ALL: usize = 0;
    const ONE_MORE: usize = 1;
    const REPLACED_SOME: usize = 2;
    let (_, stored) = stored_write(now)?;
    Some(match (stored.held.dots.len(), stored.gone.is_empty()) {
        (1, _) => REPLACED_ALL,
        (_, true) => ONE_MORE,
        (_, false) => REPLACED_SOME,
    })
}

const WHICH_WRITE: Question = (
    "If both clerks write through the same warehouse, which write will it keep?",
    &["Both", "Only the later one", "Only the earlier one"],
);

/// Answers the question of which of two writes survives, as an option index. Applies when a
/// warehouse stores a clerk's write, and the clerk had not read an earlier write made there.
fn which_write_stays(now: &Now) -> Option<usize> {
    const BOTH: usize = 0;
    const THE_LATER: usize = 1;
    const THE_EARLIER: usize = 2;
    let (node, stored) = stored_write(now)?;
    let Writer::Clerk(_) = stored.by else { return None };
    let history = now.world.history();
    let mut earlier = history
        .acknowledged()
        .filter(|dot| dot.who == node && *dot != stored.dot && !history.is_past(*dot, stored.dot));
    let other = earlier.next_back()?;
    let held = |dot: &Dot| stored.held.dots.contains(dot);
    Some(match (held(&other), held(&stored.dot)) {
        (true, true) => BOTH,
        (false, _) => THE_LATER,
        (true, false) => THE_EARLIER,
    })
}
