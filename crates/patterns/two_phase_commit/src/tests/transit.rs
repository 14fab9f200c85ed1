//! Tests that money in an undelivered message still counts toward the bank's total. The money goes
//! missing only if the message is lost.

use super::{TRANSFER, part_text, run};
use crate::TwoPhaseCommit;
use crate::checks::guarantees::{ATOMIC, MONEY};
use crate::checks::violations::{broken, open};
use crate::story::adaptive::wording::saga::{self, SagaEnding};
use lesson::run::Trace;
use lesson::run::trace::{RecordKind, VerdictStatus};
use testing::{assert_holds, assert_violated, badges, measure, metric, verdict_status};

const SAGA: &str = "protocol=saga&latency=constant";

/// Runs in which $1,000 has left one account, and reaches an account again only if one particular
/// message arrives. Each pair is the run's query and that message's name. For example, `C-N1.2` is
/// the second message from C to N1.
const MONEY_IN_ONE_MESSAGE: [(&str, &str); 4] = [
    ("protocol=saga&off=repeat-undo&do=5ms.crash.N2", "C-N1.2"),
    ("protocol=saga&off=log-then-step&do=40ms.crash.C", "C-N2.1"),
    ("protocol=saga&off=turn-back&vote_timeout=50ms&retry=1s&do=0.delay.C-N2.1.80ms", "C-N2.1"),
    ("protocol=none&do=40ms.crash.C", "C-N2.1"),
];

fn with(query: &str, intervention: &str) -> Trace {
    run(&format!("latency=constant&{query}{intervention}"))
}

#[test]
fn money_is_not_missing_if_its_message_arrives() {
    for (query, _) in MONEY_IN_ONE_MESSAGE {
        let trace = with(query, "");
        assert_holds(&trace, MONEY);
        if query.contains("saga") {
            assert_holds(&trace, ATOMIC);
        }
    }
    let early = run("latency=constant&off=all-votes&do=0.delay.C-N2.1.80ms");
    assert_eq!(badges(&early)[1..], ["$1,500", "$3,500"]);
    assert_holds(&early, MONEY);
}

#[test]
fn money_is_missing_from_the_event_at_which_its_message_is_lost() {
    for (query, message) in MONEY_IN_ONE_MESSAGE {
        let intervention = format!("~0.drop.{message}");
        let trace = with(query, &intervention);
        assert_eq!(assert_violated(&trace, MONEY), broken::wrong_total(4_000, 5_000), "{query}");
        let VerdictStatus::Broken(event, _) = *verdict_status(&trace, MONEY) else {
            unreachable!()
        };
        assert_eq!(trace.record(event).kind, RecordKind::Lost, "{query}");
        let measured =
            measure::<TwoPhaseCommit>(&format!("latency=constant&{query}{intervention}"));
        let verdict = measured.verdicts.iter().find(|verdict| verdict.name == MONEY);
        assert_eq!(verdict.map(|it| &it.status), Some(verdict_status(&trace, MONEY)), "{query}");
    }
}

#[test]
fn money_in_a_message_that_is_held_is_not_judged() {
    let trace = with("protocol=none&do=40ms.crash.C", "~0.hold.C-N2.1");
    assert_eq!(
        *verdict_status(&trace, MONEY),
        VerdictStatus::Unjudged(open::IN_A_MESSAGE.to_string())
    );
    assert_eq!(metric(&trace, "money"), Some(5_000.0));
}

#[test]
fn the_story_counts_money_in_flight() {
    let closed = run(&format!("{SAGA}&off=repeat-undo&do=5ms.crash.N2"));
    let text = saga::end(TRANSFER, SagaEnding::Unacknowledged, (5_000, 5_000), 1_000);
    assert_eq!(part_text(&closed, "end"), Some(text));
    let crashed = run(&format!("{SAGA}&do=50ms.crash.C"));
    let text = part_text(&crashed, "crash").expect("the coordinator crashes");
    assert!(text.ends_with(&saga::in_transit(TRANSFER, 1_000, 1_000)), "{text}");
    assert_eq!(badges(&crashed)[1..], ["$1,500", "$3,500"]);
}
