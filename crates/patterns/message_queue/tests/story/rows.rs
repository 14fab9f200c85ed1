//! Tests the rows and causes of runs with faults.

use lesson::link::Link;

/// A query, the subject of a row, its cell, and a piece of its cause.
const CASES: &[[&str; 4]] = &[
    ["do=0.crash.B", "Ana’s orders", "2 stuck", "at the shop"],
    ["do=650ms.split.D", "Ben’s orders", "1 stuck", "cut off from the dock"],
    ["do=650ms.crash.D", "Ben’s orders", "1 stuck", "at its packer"],
    ["do=0.drop.P2-B.1", "Ben’s orders", "1 shipped", "“Poll” from Packer 2 is lost"],
    ["do=300ms.crash.S", "Ana’s orders", "1 shipped, 1 missed", "shop is down"],
    ["do=0.crash.D~3s.restart.D", "Ben’s orders", "1 shipped", "dock restarts"],
    ["do=650ms.crash.D", "Ana’s orders", "2 stuck", "must finish Ben 1 first"],
    ["do=250ms.crash.B", "Ana’s orders", "2 stuck", "Ana 2 is still at the shop"],
    ["do=650ms.split.P2", "Ben’s orders", "1 stuck", "Packer 2’s copy cannot reach the dock"],
    ["do=2s.crash.D", "Ana’s orders", "2 stuck", "given it to Packer 2"],
    ["do=0.cut.B-S", "New orders", "Would ship", "is open"],
    ["do=0.cut.B-P2", "New orders", "Would pile up", "from the broker to Packer 2"],
    ["off=rebalance", "New orders", "Would partly pile up", "never replaces it"],
    ["do=210ms.crash.P2~2200ms.split.B", "Ben’s orders", "1 stuck", "Packer 2 is down"],
    ["do=5s.crash.B", "New orders", "Would wait", "broker is down"],
    ["do=5s.restart.P1~6s.crash.P2", "New orders", "Would ship", "on to the dock"],
    ["packers=3&do=1s.split.P2", "Ana’s orders", "2 shipped", "Packer 2 is cut off"],
    ["off=rebalance", "Ana’s orders", "2 stuck", "never replaces it"],
    [
        "off=dedup&skip=all&do=0.split.P1~100ms.order.S.Ana",
        "Ana’s orders",
        "1 shipped",
        "never gets an order",
    ],
    [
        "off=dedup&skip=all&do=0.split.P2~100ms.order.S.Ana~600ms.pause.P1~5s.resume.P1",
        "Ana’s orders",
        "2 shipped, 1 extra",
        "paused and times out",
    ],
    [
        "queue=off&skip=all&do=0.pause.S~100ms.crash.P1~200ms.order.S.Ana\
         ~1s.restart.P1~1s.resume.S",
        "Ana’s orders",
        "1 shipped",
        "By luck",
    ],
    ["do=650ms.split.S", "Ben’s orders", "1 shipped", "without the shop"],
    ["do=650ms.crash.B", "Ben’s orders", "1 shipped", "without the broker"],
    [
        "off=dedup&skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1\
         ~3.45s.drop.B-P2.2",
        "Ana’s orders",
        "4 shipped, 2 extra",
        "from the broker is lost",
    ],
    ["do=200ms.drop.S-B.1", "Ben’s orders", "1 shipped", "Later orders wait"],
];

#[test]
fn a_row_has_the_result_and_the_cause_of_its_run() {
    let lesson = message_queue::guide::lesson();
    for [query, subject, cell, cause] in CASES {
        let trace = lesson.run(&Link::parse(&format!("message-queue?{query}")));
        let outcomes = lesson.story().expect("a story").outcomes(&trace);
        let mut rows = outcomes.into_iter().filter_map(|it| Some((it.row?, it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == *subject).expect(query);
        assert_eq!(row.cell_text, *cell, "{query}");
        assert!(told.contains(cause), "{query}: {told}");
    }
}
