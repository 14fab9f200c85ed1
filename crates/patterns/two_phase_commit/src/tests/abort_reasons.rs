//! Tests the check that every abort has a valid reason. Each test feeds the history a scripted
//! sequence of notes, such as votes and decisions, and checks whether an abort is flagged.

use super::{N1, N2, T1};
use crate::checks::abort_reasons::{ReasonFlaw, UnjustifiedAbort};
use crate::checks::history::History;
use crate::engine::message::{Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Changes, Decision, Task};
use sim::{NodeId, Span, Time};

/// Replays `notes` for a transfer from Node 1 to Node 2, and returns the first abort without a
/// valid reason.
fn first_unjustified_abort(notes: &[(NodeId, Note)]) -> Option<UnjustifiedAbort> {
    let mut history = History::default();
    let changes = Changes::from_iter([(N1, -1), (N2, 1)]);
    let begun = Note::Begun { tx: T1, task: Task::Transfer, changes };
    history.record(Time(0), COORDINATOR, &begun);
    for (who, note) in notes {
        history.record(Time(1), *who, note);
    }
    history.unjustified_abort().copied()
}

fn yes(who: NodeId) -> (NodeId, Note) {
    (who, Note::Voted { tx: T1, vote: Vote::Yes })
}

fn no(who: NodeId) -> (NodeId, Note) {
    (who, Note::Voted { tx: T1, vote: Vote::No })
}

fn restarts(who: NodeId) -> (NodeId, Note) {
    (who, Note::Recovered { open: 0 })
}

fn verdict(decision: Decision, why: Why) -> (NodeId, Note) {
    (COORDINATOR, Note::Verdict { tx: T1, decision, why })
}

fn aborts(who: NodeId, why: Why) -> (NodeId, Note) {
    (who, Note::Applied { tx: T1, decision: Decision::Abort, why, balance: 0 })
}

#[test]
fn an_abort_with_a_valid_reason_is_accepted() {
    use Decision::{Abort, Commit};
    let late = Why::TimedOut { had: 1, of: 2, waited: Span(1) };
    let takes_over = (N2, Note::TakesOver { tx: T1 });
    for notes in [
        vec![no(N1), verdict(Abort, Why::Refused(N1)), aborts(N2, Why::Told(COORDINATOR))],
        vec![no(N1), aborts(N1, Why::OwnWill)],
        vec![yes(N1), verdict(Abort, late), aborts(N1, Why::Told(COORDINATOR))],
        vec![yes(N1), restarts(COORDINATOR), verdict(Abort, Why::Recovered)],
        // The restarted coordinator presumes abort, for which it emits no `Verdict` note.
        vec![yes(N1), restarts(COORDINATOR), aborts(N1, Why::Told(COORDINATOR))],
        vec![verdict(Abort, late), restarts(COORDINATOR), verdict(Abort, Why::Logged)],
        // Node 1 crashed with its refusal on disk but not yet reported.
        vec![yes(N2), restarts(N1), aborts(N2, Why::Told(N1))],
        vec![yes(N2), takes_over, aborts(N2, Why::Terminated)],
        // A commit needs no justification.
        vec![yes(N1), yes(N2), verdict(Commit, Why::AllYes)],
    ] {
        assert_eq!(first_unjustified_abort(&notes), None, "{notes:?}");
    }
}

#[test]
fn an_abort_without_a_valid_reason_is_reported() {
    use Decision::{Abort, Commit};
    let in_time = Why::TimedOut { had: 2, of: 2, waited: Span(1) };
    let by_coordinator = Why::Told(COORDINATOR);
    let ready = (N2, Note::Precommitted { tx: T1 });
    let takes_over = (N2, Note::TakesOver { tx: T1 });
    for (notes, who, lack) in [
        (
            vec![yes(N1), yes(N2), verdict(Abort, Why::Refused(N1))],
            COORDINATOR,
            ReasonFlaw::NoRefusal(N1),
        ),
        (vec![yes(N1), yes(N2), verdict(Abort, in_time)], COORDINATOR, ReasonFlaw::AllInTime),
        (vec![yes(N1), yes(N2), verdict(Abort, Why::Recovered)], COORDINATOR, ReasonFlaw::NoCrash),
        // Recovery is no reason to abort, because the coordinator had committed before it crashed.
        (
            vec![
                verdict(Commit, Why::AllYes),
                restarts(COORDINATOR),
                verdict(Abort, Why::Recovered),
            ],
            COORDINATOR,
            ReasonFlaw::NoCrash,
        ),
        (
            vec![verdict(Commit, Why::AllYes), restarts(COORDINATOR), aborts(N2, by_coordinator)],
            N2,
            ReasonFlaw::HasCommitted(COORDINATOR),
        ),
        (vec![yes(N2), aborts(N2, Why::Told(N1))], N2, ReasonFlaw::HasNotAborted(N1)),
        (vec![yes(N1), restarts(N1), aborts(N2, Why::Told(N1))], N2, ReasonFlaw::HasNotAborted(N1)),
        (vec![yes(N2), aborts(N2, Why::OwnWill)], N2, ReasonFlaw::NotRefused),
        (vec![yes(N2), aborts(N2, Why::Impatience)], N2, ReasonFlaw::Impatience),
        (vec![yes(N2), aborts(N2, Why::Terminated)], N2, ReasonFlaw::NotTakenOver),
        (vec![yes(N2), ready, takes_over, aborts(N2, Why::Terminated)], N2, ReasonFlaw::WasReady),
    ] {
        assert_eq!(
            first_unjustified_abort(&notes),
            Some(UnjustifiedAbort { who, tx: T1, lack }),
            "{notes:?}"
        );
    }
}
