//! The log lines and warnings of a run's handlers.

use crate::{failure_of, install_engine, solution};
use challenges::protocol::{diagnosis, warnings_of, warnings_until};
use challenges::{Challenge, first_failure, lesson, new_run_link};

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_handler_that_threw_keeps_its_log_lines_and_its_warnings() {
    let source = "on('start', () => after(2, 'draw'));
        on('draw', () => { memory.drawn = random(1000); log(memory.drawn, now()); });
        on('take', (msg) => {
          log(memory.drawn, msg.nmber);
          if (msg.optional) send(me, 'draw', { optional: true });
          throw new Error('stop');
        });";
    let failed = failure_of(Challenge::OrderNumbers, source);
    let trace = lesson().run(&failed.link);
    let event = first_failure(&trace).unwrap().detection_event;
    let thrown = diagnosis(&trace, event).unwrap();
    let lines: Vec<_> = thrown.warnings.iter().map(|it| (it.line, it.is_routine)).collect();
    assert_eq!(lines, [(4, false), (5, true)]);
    assert_eq!(warnings_until(&trace, event), [(event, thrown.warnings[0].clone())]);
    assert_eq!(warnings_of(&failed.link), thrown.warnings[..1]);

    // The timer's handler runs again with the random number and the time that it had in the run.
    let [(4, text)] = &thrown.logs[..] else { panic!("{thrown:?}") };
    let drawn = (2, text.replace("undefined", "3").into());
    let mut earlier = (0..event).filter_map(|event| diagnosis(&trace, event));
    assert!(earlier.any(|it| it.logs.contains(&drawn)), "{text}");
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_diagnosis_leaves_the_run_as_it_is() {
    install_engine();
    let link = new_run_link(Challenge::Election, &solution(Challenge::Election, "reference"));
    let trace = lesson().run(&link);
    assert_eq!(warnings_until(&trace, trace.last()), []);
    assert_eq!(lesson().run(&link).digest(), trace.digest());
}
