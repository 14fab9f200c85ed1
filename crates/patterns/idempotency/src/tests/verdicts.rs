//! Tests which faults excuse an unpaid purchase or a missing parcel, when a run leaves the
//! parcel open, and the metrics with a rule off.

use crate::Idempotency;
use crate::checks::guarantees::{GUARANTEES, PAID, SHIPPED};
use crate::engine::algorithm::RULES;
use crate::engine::message::Note;
use testing::{excuse, metric, moments, rules, run};

#[test]
fn an_outage_after_the_damage_is_done_excuses_no_broken_rule() {
    for outage in ["50s.crash.Ana", "50s.crash.W", "50s.crash.S", "50s.cut.S-W"] {
        rules::no_rule_is_excused_by::<Idempotency>(&RULES, outage);
    }
}

#[test]
fn the_excuse_says_why_the_phone_stopped_trying() {
    let why = |crash: &str| {
        let query = format!("attempts=2&skip=all&do=0.cut.Ana-S~100ms.pay.Ana~{crash}.crash.Ana");
        excuse::<Idempotency>(&query, PAID).expect("an excuse")
    };
    assert!(why("50s").contains("2 attempts"));
    assert!(why("200ms").contains("not running"));
}

#[test]
fn an_order_that_is_still_being_resent_is_not_judged() {
    // A run that reaches its time limit can end at any of these moments.
    let shipped = GUARANTEES
        .guarantee_checks()
        .into_iter()
        .find(|it| it.name == SHIPPED)
        .expect("a guarantee");
    let mut resends = 0;
    moments::<Idempotency>("skip=all&do=0.drop.S-W.1~0.drop.S-W.2~100ms.pay.Ana", |now| {
        if now.notes().any(|(_, note)| matches!(note, Note::Relays)) {
            assert_eq!((shipped.holds)(now.protocol, now.world), Ok(()));
            assert!((shipped.check_limit)(now.protocol, now.world).is_err());
            resends += 1;
        }
    });
    assert_eq!(resends, 2);
}

#[test]
fn a_phone_that_never_retries_has_no_retry_window() {
    let trace = run::<Idempotency>("off=retry");
    assert_eq!(metric(&trace, "requests"), Some(1.0));
    assert_eq!(metric(&trace, "retry_window_ms"), Some(0.0));
}
