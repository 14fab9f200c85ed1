//! Tests how a cut is parsed, and the sentence that judges it.

use lesson::link::Link;
use lesson::run::{Cut, Trace};

/// Returns a run with these numbered events: A sends a write (1). B (2), A (3) and C (4) apply
/// it. The ACKs of C (5), B (6) and A (7) arrive at A.
fn run() -> Trace {
    let link = Link::parse("quorum?n=3&r=2&w=2&skip=all&do=6ms.write.A.x");
    test_catalog::catalog().get("quorum").expect("a pattern").run(&link)
}

fn check(text: &str, sentence: &str) {
    let trace = run();
    let cut = Cut::read(&trace, text).expect("a cut");
    assert_eq!(cut.check_consistency(&trace).sentence(&trace), sentence, "{text}");
    assert_eq!(cut.text(), text);
}

#[test]
fn a_cut_reports_its_consistency_with_a_reason() {
    let fine = "Consistent: no message arrives before it is sent.";
    for (text, channels) in [
        ("0", "No message is in a channel."),
        ("1", "3 messages are in the channels."),
        ("7", "No message is in a channel."),
        ("1,0,0", "3 messages are in the channels."),
        ("3,2,0", "3 messages are in the channels."),
        ("6,2,4", "1 message is in a channel."),
    ] {
        check(text, &format!("{fine} {channels}"));
    }
    check(
        "0,2,0",
        "Not consistent: “Write: X” has arrived at Clinic B (event 2), but Clinic A \
         has not sent it yet (event 1 lies after the cut).",
    );
    check(
        "6,0,4",
        "Not consistent: ACK has arrived at Clinic A (event 6), but Clinic B has not \
         sent it yet (event 2 lies after the cut).",
    );
    check(
        "0,2,4",
        "Not consistent: “Write: X” has arrived at Clinic B (event 2), but Clinic A \
         has not sent it yet (event 1 lies after the cut). 1 more message arrives before it \
         is sent.",
    );
}

#[test]
fn malformed_cuts_are_rejected() {
    let trace = run();
    for text in ["", "x", "1,2", "1,2,3,4", "1,,2", "-1", "1,2,99999999999", " 1"] {
        assert_eq!(Cut::read(&trace, text), None, "{text:?}");
    }
    // The run may have become shorter since the link was made.
    assert_eq!(Cut::read(&trace, "99"), Some(Cut::at(&trace, 7)));
}
