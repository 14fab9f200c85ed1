//! The facts for the story's last part: which requests failed, which reads broke a guarantee, and
//! what the copies hold at the end. The wording is in `wording/ending.rs`.

use super::wording::adds::lost_entries;
use super::wording::ending as text;
use super::{common_copy, copy_at, newer_result_before};
use crate::checks::completeness;
use crate::checks::guarantees::{COMPLETE, CONVERGED, FRESH, LINEARIZABLE};
use crate::checks::history::{Entry, Outcome};
use crate::text::chart_is_full;
use crate::text::names::change_text;
use crate::{Handoff, Quorum};
use lesson::narration::{Epilogue, FinishedRun};
use sim::NodeId;

type End<'r> = FinishedRun<'r, Quorum>;

pub(crate) fn ending(run: &End) -> Epilogue {
    let mut ending = Epilogue::default();
    failures(run).into_iter().for_each(|sentence| ending.add_failed_requests(sentence));
    if run.notes.iter().any(|(.., note)| note.is_full_chart()) {
        ending.add_failed_requests(chart_is_full());
    }
    let (history, conflict) = (run.world.history(), run.protocol.conflict);
    let reads = history.all_reads();
    let stale = reads.iter().find_map(|read| {
        let missed = history.write_of(*history.missed_by(read, conflict).first()?)?;
        Some((read, missed))
    });
    let went_back = history.reads().iter().find_map(|(_, read, copy, _)| {
        Some(text::went_back(newer_result_before(history, read, copy, conflict)?, copy))
    });
    let incomplete = reads.iter().find_map(|read| {
        let missing = history.missing(read.copy, read.request.began, conflict);
        Some((read, missing.first()?.request))
    });
    for (guarantee, finding) in [(FRESH, stale), (COMPLETE, incomplete)] {
        if let Some((read, write)) = finding {
            ending.set_violation_text(
                &[guarantee],
                &text::stale_read(read, &change_text(&write.value)),
            );
        }
    }
    let lost = completeness::lost(run.protocol, run.world);
    if let Some((add, _)) = lost.first() {
        ending.add_final_state(lost_entries(add.entry, lost.len()));
    }
    ending.set_violation_text(&[LINEARIZABLE], went_back.as_deref().unwrap_or(text::NOT_ONE_CHART));
    if let Some(sentence) = final_copies(run) {
        ending.set_violation_text(&[CONVERGED], &sentence);
        ending.add_final_state(sentence);
    }
    if let Some(sentence) = unavailability(run) {
        ending.add_final_state(sentence);
    }
    ending
}

/// Names the requests for which too few clinics are running. Stand-ins could make up for them.
fn unavailability(run: &End) -> Option<String> {
    let quorum = Some(run.protocol).filter(|it| it.handoff != Handoff::Sloppy)?;
    let running = quorum.replicas().filter(|id| run.world.is_up(*id)).count();
    let kinds = [("reads", quorum.replies_needed()), ("writes", quorum.acks_needed())];
    let blocked = kinds.into_iter().filter(|(_, needs)| running < usize::from(*needs));
    text::unavailable(&blocked.map(|(kind, _)| kind).collect::<Vec<_>>())
}

fn failures(run: &End) -> Vec<String> {
    let has_failed = |(_, request): &(NodeId, &Entry)| match &request.ended {
        Some((.., outcome)) => *outcome == Outcome::Refused,
        None => run.is_complete,
    };
    let requests = run.world.history().entries().map(|(op, request)| (op.node, request));
    let failed: Vec<_> = requests.filter(has_failed).collect();
    let each: Vec<String> = failed.iter().map(|(at, it)| text::failure(*at, it)).collect();
    match &each[..] {
        [] | [_] => each,
        [first, second] if first != second => each,
        _ => vec![text::failures(&failed)],
    }
}

fn final_copies(run: &End) -> Option<String> {
    let quorum = run.protocol;
    if let Some(copy) = common_copy(quorum, run.world) {
        return Some(text::same_copies(quorum.n, &copy));
    }
    let copies = || quorum.replicas().map(|id| copy_at(quorum, run.world, id));
    let newest = copies().max_by_key(|copy| (copy.newest(), copy.items().len()))?;
    let values =
        copies().map(|copy| Vec::from_iter(copy.items().iter().map(|it| it.value.clone())));
    if Vec::from_iter(values).array_windows().all(|[one, next]| one == next) {
        return Some(text::different_versions(&newest));
    }
    let holders = copies().filter(|copy| *copy == newest).count();
    Some(text::different_copies(holders, quorum.n, &newest))
}
