//! The gains, prices, pictures and needs of two-phase commit.

use super::subject;
use testing::trade_offs::claim_faults;

const PATTERN: &str = "two-phase-commit";

#[test]
fn what_a_change_gains_is_the_price_of_the_way_back() {
    for (name, from, to, gain, price) in [
        ("protocol", "none", "saga", "lost", "messages"),
        ("protocol", "basic", "cooperative", "peer", "asking"),
        ("protocol", "presumed-abort", "cooperative", "peer", "aborts"),
        ("protocol", "basic", "three-phase", "blocked", "split"),
        ("protocol", "three-phase", "saga", "locks", "audit"),
        ("protocol", "three-phase", "none", "locks", "lost"),
        ("participants", "2", "3", "paid", "messages"),
        ("participants", "5", "6", "paid", "messages"),
    ] {
        assert_eq!(subject(PATTERN).rows("", name, from, to), [gain, price], "{from} → {to}");
        assert_eq!(subject(PATTERN).rows("", name, to, from), [price, gain], "{to} → {from}");
    }
    let rows = |name, from, to| subject(PATTERN).rows("", name, from, to);
    assert_eq!(rows("protocol", "none", "basic"), ["lost", "blocked"]);
    assert_eq!(rows("protocol", "basic", "presumed-abort")[0], "aborts");
    let slow = "delay=40ms&force=20ms&vote_timeout=300ms";
    assert_eq!(subject(PATTERN).rows(slow, "protocol", "three-phase", "saga"), ["locks", "audit"]);
    assert_eq!(rows("amount", "2499", "2500"), ["balance"]);
    assert_eq!(rows("amount", "2500", "2501"), ["rejected"]);
}

#[test]
fn the_audit_of_a_saga_misses_the_amount_that_can_be_paid() {
    for (query, found) in [
        ("", "$4,000"),
        ("amount=1&delay=1s&force=0", "$4,999"),
        ("amount=1000000&participants=6&delay=100us&force=1s", "$12,500"),
    ] {
        let pair = subject(PATTERN).pair(query, "protocol", "basic", "saga");
        let price = &pair.claims()[1];
        assert!(price.text.contains(&format!("**{found}**")), "{query}: {}", price.text);
        let shown = pair.demonstration(price).unwrap();
        assert_eq!(shown.runs[1].outcome.timeline_label, found, "{query}");
        assert!(shown.stop_time == shown.runs[1].time() && shown.stop_time < shown.runs[0].time());
        assert_eq!(claim_faults(&pair), [""; 0], "{query}");
    }
}

#[test]
fn an_empty_account_cancels_the_price_of_a_saga() {
    let rows = subject(PATTERN).rows("balance=0", "protocol", "basic", "saga");
    assert!(rows[1].starts_with("Nothing while **Balance"), "{rows:?}");
}

#[test]
fn the_protocol_of_each_need_meets_it() {
    let (sheet, all) = subject(PATTERN).measured("", "protocol", 8);
    let figures = |settings: &str| {
        let is_chosen = |it: &[(String, String)]| settings == format!("protocol={}", it[0].1);
        let cell = sheet.cells.iter().position(|cell| is_chosen(&cell.settings)).unwrap();
        ["locked", "audits", "crash", "split"]
            .map(|id| sheet.measured_figure(cell, id, &all).unwrap().value.unwrap())
    };
    let [safe, unlocked, short] =
        [0, 1, 2].map(|at| figures(&sheet.picture.use_cases[at].settings_query));
    assert!(safe[0] > 1_900.0 && safe[1..] == [0.0; 3], "{safe:?}");
    assert!(unlocked[0] == 0.0 && unlocked[1] > 0.0 && unlocked[2..] == [0.0; 2], "{unlocked:?}");
    assert!(short[0] < 500.0 && short[1..3] == [0.0; 2] && short[3] > 0.0, "{short:?}");
    assert!(figures("protocol=none")[2] > 0.0);
}

#[test]
fn each_variant_of_two_phase_commit_wins_a_column() {
    let (sheet, all) = subject(PATTERN).measured("", "protocol", 1);
    let figure = |protocol: &str, column| {
        let cell = sheet.cells.iter().position(|cell| cell.settings[0].1 == protocol).unwrap();
        sheet.measured_figure(cell, column, &all).unwrap().value.unwrap()
    };
    assert!(figure("presumed-abort", "aborts") < figure("basic", "aborts"));
    assert!(figure("cooperative", "peer") * 2.0 < figure("basic", "peer"));
}
