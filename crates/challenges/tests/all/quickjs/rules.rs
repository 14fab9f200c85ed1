//! The judges' rules at their edges, in runs that are written by hand.

use crate::{install_engine, solution};
use challenges::Challenge::{self, *};
use challenges::guarantees::*;
use challenges::{first_failure, handler_report_at, lesson, new_run_link};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;

/// Plays `source` for 3.5 s with the interventions in `interventions`, which spaces separate.
pub(super) fn play(challenge: Challenge, source: &str, interventions: &str) -> Trace {
    install_engine();
    let interventions = interventions.split_whitespace().map(String::from).collect();
    let link = Link {
        interventions,
        cursor_event: Some("3.5s".to_string()),
        ..new_run_link(challenge, source)
    };
    let trace = lesson().run(&link);
    assert_eq!(trace.complaints, []);
    trace
}

fn broken(challenge: Challenge, source: &str, interventions: &str) -> Option<&'static str> {
    first_failure(&play(challenge, source, interventions))
        .map(|failure| failure.violation.guarantee)
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_prompt_answer_may_take_exactly_100_ms() {
    let slow = |ms: u32| {
        format!(
            "on('take', (msg) => {{ memory.msg = msg; after({ms}, 'go'); }});
             on('go', () => reply(memory.msg, {{ number: 1 }}));"
        )
    };
    assert_eq!(broken(OrderNumbers, &slow(80), "5ms.take.c1.A"), None);
    assert_eq!(broken(OrderNumbers, &slow(81), "5ms.take.c1.A"), Some(ANSWERS));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_server_is_not_blamed_for_its_crash_or_a_lost_client_message() {
    let code = solution(OrderNumbers, "reference");
    for fault in ["9ms.crash.A 30ms.restart.A", "6ms.drop.c1-A.1", "1ms.drop.A-c1.1"] {
        assert_eq!(broken(OrderNumbers, &code, &format!("5ms.take.c1.A {fault}")), None, "{fault}");
    }
    assert_eq!(broken(OrderNumbers, &code, "1ms.split.A 5ms.take.c1.A"), None);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn progress_is_required_only_after_a_calm_period() {
    let silent = "on('read', () => {}); on('write', () => {});";
    for (interventions, expected) in [
        ("100ms.split.B 200ms.heal 690ms.read.c1.A", None),
        ("100ms.split.B 200ms.heal 710ms.read.c1.A", Some(ANSWERS)),
        ("100ms.read.c1.A 900ms.pause.C", None),
        ("100ms.crash.B 710ms.read.c1.A", Some(ANSWERS)),
        ("100ms.crash.B 100ms.crash.C 710ms.read.c1.A", None),
        ("100ms.crash.B 710ms.read.c1.B", None),
    ] {
        assert_eq!(broken(Register, silent, interventions), expected, "{interventions}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_late_message_is_a_fault_until_it_arrives() {
    let code = "on('like', (msg) => { send('B', 'note'); reply(msg); }); on('note', () => {});
                on('count', (msg) => reply(msg, { count: 0 }));";
    for (fault, expected) in
        [("delay.A-B.1.100ms", Some(CONVERGES)), ("delay.A-B.1.900ms", None), ("hold.A-B.1", None)]
    {
        let interventions = format!("5ms.like.c1.A 16ms.{fault} 1.5s.count.c1.B");
        assert_eq!(broken(LikeCounter, code, &interventions), expected, "{fault}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_refusal_after_an_effect_has_been_seen_is_a_violation() {
    let code = "disk = { value: null };
        on('write', (msg) => { disk.value = msg.value; memory.msg = msg; after(200, 'no'); });
        on('no', () => refuse(memory.msg));
        on('read', (msg) => reply(msg, disk));";
    let interventions = "1ms.split.C 5ms.write.c1.A.soy";
    assert_eq!(broken(Register, code, interventions), None);
    assert_eq!(
        broken(Register, code, &format!("{interventions} 50ms.read.c2.A")),
        Some(LINEARIZABLE)
    );
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_total_between_the_bounds_must_be_a_sum_of_payments() {
    let code = |total: u32| {
        format!(
            "on('pay', (msg) => {{ if (msg.amount === 10) reply(msg, {{ receipt: 1 }}); }});
             on('total', (msg) => reply(msg, {{ total: {total} }}));"
        )
    };
    let interventions = "5ms.pay.c1.k1.10 6ms.pay.c2.k2.25 50ms.total.c1 90ms.crash.A";
    let expected = [(0, Some(CHARGE_KEPT)), (10, None), (20, Some(CHARGED_ONCE)), (35, None)];
    for (total, expected) in expected {
        assert_eq!(broken(ChargeOnce, &code(total), interventions), expected, "{total}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_detector_is_judged_even_if_no_handler_runs_at_the_deadline() {
    let suspects_after = |ms: u32| {
        format!(
            "memory = {{ suspects: [] }}; on('start', () => after({ms}, 'go'));
             on('go', () => {{ memory.suspects = ['C']; }});"
        )
    };
    assert_eq!(broken(FailureDetector, &suspects_after(1_519), "20ms.crash.C"), None);
    assert_eq!(broken(FailureDetector, &suspects_after(1_530), "20ms.crash.C"), Some(COMPLETE));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn an_election_has_its_full_two_seconds_and_must_then_keep_its_leader() {
    let names = |leader_ms: u32, end_ms: u32| {
        format!(
            "disk = {{ term: 1 }}; memory = {{ leader: null }};
             on('start', () => {{ after({leader_ms}, 'lead'); after({end_ms}, 'end'); }});
             on('lead', () => {{ memory.leader = 'A'; }});
             on('end', () => {{ memory.leader = null; }});"
        )
    };
    assert_eq!(broken(Election, &names(1_999, 9_000), ""), None);
    assert_eq!(broken(Election, &names(2_001, 9_000), ""), Some(ELECTS));
    assert_eq!(broken(Election, &names(100, 3_000), ""), Some(ELECTS));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_run_beyond_the_assumptions_is_not_judged() {
    let code = "memory = { suspects: [] }; on('beat', () => {});
        on('go', () => { memory.suspects = ['A']; });
        on('start', () => { after(900, 'go'); if (me === 'A') send(['B', 'B', 'B'], 'beat'); });";
    for (interventions, is_judged) in [
        ("1ms.drop.A-B.1 1ms.drop.A-B.3", true),
        ("2ms.drop.A-B.1 2ms.drop.A-B.3 2ms.drop.A-B.2", false),
        ("2ms.delay.A-B.1.309ms", true),
        ("2ms.delay.A-B.1.310ms", false),
        ("2ms.split.A", false),
    ] {
        let trace = play(FailureDetector, code, interventions);
        let accuracy = trace.verdicts.iter().find(|it| it.name == ACCURATE).unwrap();
        assert_eq!(
            !matches!(accuracy.status, VerdictStatus::Unjudged(_)),
            is_judged,
            "{interventions}"
        );
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn only_workers_reach_the_store_and_it_refuses_old_tokens() {
    let from = |node: &str| {
        format!(
            "on('start', () => {{ if (me === '{node}') send('store', 'get'); }});
             on('get_ok', () => {{}});"
        )
    };
    assert_eq!(broken(FencedLease, &from("A"), ""), None);
    assert_eq!(broken(FencedLease, &from("C"), ""), Some(NO_ERROR));
    let code = "on('get_ok', () => {}); on('refused', (msg) => log(msg.id));
        const token = me === 'A' ? 2 : 1;
        on('start', () => { if (me !== 'C') send('store', 'get', { token, id: me }); });";
    let trace = play(FencedLease, code, "");
    let last = handler_report_at(&trace, trace.last()).unwrap();
    assert_eq!((last.server_name, last.handler_name.as_str()), ("Worker B", "refused"));
    assert_eq!(last.effects, [(1, challenges::Effect::Logged("B".to_string()))]);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_failure_points_at_the_line_that_sent_the_wrong_answer() {
    let code = "on('take', (msg) => {\n  reply(msg, { number: 7 });\n});";
    let trace = play(OrderNumbers, code, "5ms.take.c1.A 9ms.take.c2.B");
    let failure = first_failure(&trace).unwrap();
    let requests: Vec<_> = failure.violation.exhibits.iter().map(|it| it.request).collect();
    assert_eq!((failure.violation.guarantee, requests), (UNIQUE, vec![Some(1), Some(2)]));
    let step = handler_report_at(&trace, failure.decisive_event).unwrap();
    assert_eq!(
        (step.server_name, step.line_range, step.effects[0].0),
        ("Checkout B", Some((1, 3)), 2)
    );
}
