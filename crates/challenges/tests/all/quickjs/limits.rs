//! Faulty and hostile code ends in an error, both in a test and in a link.

use crate::{failure_of, install_engine};
use challenges::Challenge::{LikeCounter, OrderNumbers};
use challenges::guarantees::NO_ERROR;
use challenges::{first_failure, lesson, new_run_link};
use lesson::link::Link;

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn an_exception_is_reported_with_its_line_in_a_run_with_one_request() {
    let failed = failure_of(OrderNumbers, "\non('take', (msg) => replay(msg));");
    assert_eq!((&*failed.guarantee, failed.seed, failed.requests), (NO_ERROR, None, 1));
    assert_eq!(first_failure(&lesson().run(&failed.link)).unwrap().violation.line, Some(2));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_syntax_error_needs_no_request() {
    let failed = failure_of(OrderNumbers, "on('take', (msg) => {");
    assert_eq!((&*failed.guarantee, failed.requests), (NO_ERROR, 0));
    assert_eq!(first_failure(&lesson().run(&failed.link)).unwrap().detection_event, 0);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn floods_and_busy_timers_stop_the_code_early() {
    install_engine();
    check_floods_and_busy_timers();
}

/// Runs them with the installed engine.
pub fn check_floods_and_busy_timers() {
    for source in [
        "on('start', () => send(nodes, 'x')); on('x', () => send(nodes, 'x'));",
        "every(1, () => { for (let i = 0; i < 20000; i++); });",
        "every(1, () => { for (;;); });",
    ] {
        let link =
            Link { cursor_event: Some("60s".to_string()), ..new_run_link(LikeCounter, source) };
        let trace = lesson().run(&link);
        let violation = first_failure(&trace).expect(source).violation;
        assert_eq!(violation.guarantee, NO_ERROR, "{source}");
        assert!(violation.time.0 < 200_000 && !trace.live().unwrap().reached_limit, "{violation}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn damaged_code_in_a_link_is_an_error_of_the_run() {
    install_engine();
    let trace = lesson().run(&Link::parse("write?challenge=register&code=1!!&live=on"));
    assert_eq!(trace.complaints, []);
    assert_eq!(
        first_failure(&trace).map(|it| (it.violation.guarantee, it.detection_event)),
        Some((NO_ERROR, 0))
    );
}
