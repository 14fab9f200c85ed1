//! Tests that switching off a rule of the algorithm violates the guarantee that the rule protects.

use super::{A, B, dot, expected_stock, link, narration, run, shown};
use crate::checks::guarantees::{COUNTED, KEEPS, LAWS, SAME, STOCK};
use crate::checks::violations::broken;
use crate::engine::message::ShownStock;
use crate::engine::version::Vector;
use crate::story::adaptive::wording::{self, Resolution};
use sim::VectorClock;
use testing::{assert_holds, assert_violated};

#[test]
fn stocks_that_are_added_up_hold_the_opening_stock_twice() {
    let trace = run(link("movements-once"));
    let shows = ShownStock::One(190);
    assert_eq!(assert_violated(&trace, COUNTED), broken::counted(B, &shows, &expected_stock(90)));
    assert_eq!(
        assert_violated(&trace, STOCK),
        broken::stock(A, &ShownStock::One(165), &expected_stock(65))
    );
    let both = Vector::new(3, VectorClock::from(&[2, 1][..]));
    let expected_text = wording::stock(B, &[130, 60], Resolution::AddsStocks, &shows, 100, &both);
    assert_eq!(narration(&trace, "stock"), expected_text);
    assert_holds(&trace, KEEPS);
    for scheme in ["version-vector", "dotted"] {
        assert_violated(&run(&format!("mistake=sum-stocks&scheme={scheme}")), COUNTED);
    }
}

#[test]
fn a_write_that_replaces_everything_loses_what_was_not_read() {
    let trace = run(link("replace-what-was-read"));
    assert_eq!(assert_violated(&trace, KEEPS), broken::lost_update(A, dot("A.1")));
    assert_eq!(shown(&trace), ["60"; 2]);
}

#[test]
fn warehouses_that_prefer_their_own_version_do_not_agree() {
    let trace = run(link("same-for-all"));
    let (a, b) = (ShownStock::One(130), ShownStock::One(60));
    let expected_text = broken::same(&[dot("A.2"), dot("B.1")], (A, &a), (B, &b));
    assert_eq!(assert_violated(&trace, SAME), expected_text);
    for scheme in ["version-vector", "dotted"] {
        assert_violated(&run(&format!("mistake=prefer-own&scheme={scheme}&skip=6~7~8")), SAME);
    }
}

#[test]
fn sums_of_vectors_find_no_conflict() {
    let trace = run(link("by-entry"));
    assert_eq!(assert_violated(&trace, KEEPS), broken::lost_update(B, dot("B.1")));
    assert_violated(&trace, LAWS);
    assert_eq!(shown(&trace), ["105"; 3]);
    // The dotted scheme does not compare vectors, so this mistake has no effect on it.
    let dotted = run("mistake=compare-by-sum&scheme=dotted");
    assert_holds(&dotted, KEEPS);
}

/// With `book-once` off, a clerk's delivery is added to the stock each time its message arrives.
/// The `COUNTED` guarantee notices this, because it computes the correct stock from the requests
/// that users made, not from the writes that warehouses stored.
#[test]
fn a_request_counts_once_however_often_it_arrives() {
    let query = "scheme=dotted&warehouses=2&clerks=1&skip=all&do=0.dup.K1-A.1~30ms.in.K1.A.20";
    assert_eq!(shown(&run(query)), ["120"; 2]);
    let twice = run(&format!("{query}&off=book-once"));
    assert_eq!(shown(&twice), ["140"; 2]);
    assert_eq!(
        assert_violated(&twice, COUNTED),
        broken::counted(A, &ShownStock::One(140), &expected_stock(120))
    );
}
