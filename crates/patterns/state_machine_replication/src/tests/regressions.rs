//! Regression tests for bugs in released versions: reads were stale, runs ended too early, and
//! requests were lost without notice.

use std::assert_matches;

use super::harness::TestNode;
use super::{Observed, run};
use crate::checks::guarantees::{LINEARIZABLE, STOPPED};
use crate::engine::log::Position;
use crate::engine::machine::{Action, Status};
use crate::engine::message::{ChangeStatus, Message, Note};
use crate::engine::rules::{Answer, Round};
use crate::engine::voters::Change;
use crate::text::Forgotten;
use lesson::run::Trace;
use lesson::run::digest::{DigestMatch, compare};
use lesson::run::trace::VerdictStatus;
use sim::simulation::RunEndReason;
use sim::{NodeId, Span, Time};
use testing::{assert_holds, assert_no_violations, metric, verdict_status};

const BASE_QUERY: &str = "latency=constant&skip=all";
const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

/// Node B sends a heartbeat in term 1. The heartbeat is delayed until B has restarted and leads
/// term 2, so it is rejected. Afterward, B and the operators are partitioned from the other nodes.
const LATE_HEARTBEAT: &str = "nodes=3&seed=2&do=0.delay.B-C.28.600ms~500ms.read.OP~1.6s.crash.B~\
    1.601s.restart.B~2.2s.split.B,OP.A,C,S1~2.45s.alert.S1~2.6s.read.OP";

fn play(more: &str) -> Observed {
    Observed::new(&format!("{BASE_QUERY}&{more}"))
}

fn caption(trace: &Trace, ms: u64) -> &str {
    &trace.record(trace.event_at(Time(ms * 1_000))).text
}

#[test]
fn a_rejected_heartbeat_of_an_earlier_term_confirms_no_read() {
    let played = play(LATE_HEARTBEAT);
    assert_eq!(played.times("B", |note| matches!(note, Note::Leads { .. })).len(), 2);
    let answers = played.times("B", |note| matches!(note, Note::ReadReplies { .. }));
    assert_matches!(answers[..], [first] if first < 1_600_000);
    let reads_running = |note: &Note| match note {
        Note::Answered { ask: Action::Read, view, .. } => view.status == Status::Running,
        _ => false,
    };
    assert_eq!(played.all_times(reads_running).len(), 1);
    assert_holds(&played.trace, LINEARIZABLE);
    assert_no_violations(&played.trace);
}

#[test]
fn the_digest_of_the_stale_read_is_from_an_earlier_version() {
    let shared = "f437-B3QpdSxAHyBFfgnPYt7TTE3NK7Zfq08XhrsPWi2Na2CUizh7oPjbaPEWv1IGqv8pT_dl";
    assert_matches!(
        compare(shared, &play(LATE_HEARTBEAT).trace),
        DigestMatch::FromEarlierRelease(_)
    );
    let other = run(&format!("{BASE_QUERY}&nodes=3&seed=2"));
    assert_matches!(compare(shared, &other), DigestMatch::DiffersBetween(..));
}

/// By acknowledging a heartbeat, a follower promises not to vote for one election timeout (150 ms).
/// The leader's lease relies on that promise. It must hold even if a delayed vote response has
/// moved the follower into a candidate's term.
#[test]
fn a_follower_protects_a_lease_in_the_term_of_the_candidate() {
    let mut follower = TestNode::new("nodes=3&force=off&prevote=off&reads=lease", 1, &[]);
    let prev = Position::default();
    follower
        .receive(B, Message::Append { term: 1, prev, entries: Vec::new(), commit: 0, round: 1 });
    follower.receive(C, Message::Voted { term: 2, answer: Answer::No, round: Round::Real });
    assert_eq!(follower.server().term, 2);
    let request = Message::Vote { term: 2, last: prev, round: Round::Real };
    follower.advance_clock(Span::ms(149));
    assert_eq!(follower.receive(C, request.clone()).server().vote, None);
    follower.advance_clock(Span::ms(1));
    assert_eq!(follower.receive(C, request).server().vote, Some(C));
}

#[test]
fn a_run_goes_on_until_the_shutdown_is_published_and_delivered() {
    for more in [
        "nodes=2&do=400ms.crash.A~450ms.remove.B.A~1.4s.alert.S1",
        // The sensor tries four crashed nodes before it finds the leader.
        "nodes=9&do=0.crash.A~0.crash.B~0.crash.C~0.crash.D~1s.alert.S1",
        "do=0.drop.ES-DB.1~0.drop.ES-DB.2~400ms.alert.S1",
        // The partition outlasts many retries. By then, retries alone no longer keep the run going.
        "do=400ms.split.S1~410ms.alert.S1~9.15s.heal",
    ] {
        let played = play(more);
        assert_eq!(metric(&played.trace, "events"), Some(1.0), "{more}");
        assert_eq!(metric(&played.trace, "answered"), Some(1.0), "{more}");
        assert_eq!(played.all_times(|note| matches!(note, Note::Took { .. })).len(), 2, "{more}");
    }
}

#[test]
fn a_run_goes_on_until_a_restarted_node_has_caught_up() {
    let more = "workload=steady&sensors=4&nodes=3&batch=1&force=off&snapshot=off&\
                heartbeat=140ms&do=300ms.crash.A~6s.alert.S1~7s.restart.A";
    let trace = play(more).trace;
    assert_matches!(verdict_status(&trace, STOPPED), VerdictStatus::Reached(_));
}

#[test]
fn a_run_does_not_wait_for_work_that_is_blocked() {
    for fault in ["crash.ES", "pause.DB", "cut.ES-C", "cut.ES-OP", "crash.A", "split.C,S1"] {
        let trace = play(&format!("do=400ms.{fault}~410ms.alert.S1")).trace;
        let usual = if fault.starts_with("split") { 7_000_000 } else { 1_500_000 };
        assert_eq!(trace.end_reason, RunEndReason::Settled, "{fault}");
        assert!(trace.record(trace.last()).time.0 < usual, "{fault}");
    }
}

/// An earlier release ended this run too early. The run now has more events, but the same
/// beginning, so the digest in an old link must still match.
#[test]
fn a_run_that_ended_early_only_grows() {
    let trace = play("nodes=2&do=400ms.crash.A~450ms.remove.B.A~1.4s.alert.S1").trace;
    let shared = "f59-vWFtqmCcukEslgq4RMgu55v0Q14vZqUW7rRJ5vIe-T9Ujeka5DMmKmdz2BqnJLE";
    assert_eq!(compare(shared, &trace), DigestMatch::Same);
}

#[test]
fn a_leader_that_steps_down_reports_each_queued_change() {
    for more in [
        "do=400ms.remove.C.C~401ms.remove.C.A",
        "do=399ms.split.C~400ms.remove.C.B~401ms.remove.C.A",
        "check_quorum=off&do=399ms.split.C~400ms.remove.C.B~401ms.remove.C.A~1s.heal",
    ] {
        let played = play(more);
        let dropped =
            Note::Reconfigures { change: Change::Remove(A), course: ChangeStatus::Dropped };
        let steps_down = played.first_time("C", |note| matches!(note, Note::StepsDown { .. }));
        assert_eq!(played.times("C", |note| *note == dropped), [steps_down], "{more}");
        assert!(dropped.to_string().contains("must be requested again"));
    }
}

#[test]
fn a_crash_reports_the_requests_that_were_only_in_memory() {
    let queued = "do=400ms.remove.C.B~401ms.remove.C.A";
    let trace = play(&format!("{queued}~402ms.crash.C")).trace;
    assert!(caption(&trace, 402).contains(&Forgotten::Changes(&[Change::Remove(A)]).to_string()));
    let trace = play(&format!("{queued}~402ms.crash.C.0~403ms.add.C.B~404ms.cut.A,D,E-C")).trace;
    let both = Forgotten::Changes(&[Change::Remove(A), Change::Add(B)]).to_string();
    assert!(trace.records.iter().any(|record| record.text.contains(&both)));
    let trace = play("do=400ms.alert.S1~401ms.alert.S1~402ms.crash.S1").trace;
    assert!(caption(&trace, 402).contains(&Forgotten::Requests { open: 1, queued: 1 }.to_string()));
}

/// Node A is the only voter, so it can be removed only after Node B is added. Node B is down and
/// never catches up, so the removal of Node A must be reported as refused.
#[test]
fn a_change_queued_behind_an_aborted_change_is_reported() {
    let played = play("nodes=2&standby=1&do=0.crash.B~400ms.add.A.B~401ms.remove.A.A");
    let stays = Note::Reconfigures { change: Change::Remove(A), course: ChangeStatus::LastVoter };
    assert!(played.has(|note| *note == stays));
}

#[test]
fn a_node_that_waits_for_repair_reports_a_forwarded_change() {
    let played = play("do=390ms.damage.C~400ms.crash.C~401ms.restart.C~402ms.remove.A.B");
    let refused = Note::Reconfigures { change: Change::Remove(B), course: ChangeStatus::NoLeader };
    assert_eq!(played.times("C", |note| *note == refused).len(), 1);
}
