//! Tests that a warehouse with a negative stock still accepts deliveries. Only a shipment may be
//! rejected for lack of stock.

use super::{events, run, shown};
use lesson::run::digest::{DigestMatch, compare};

/// A link query in which both warehouses ship the same last 10 items, and show −10 after a sync.
const OVERSOLD: &str =
    "opening=10&warehouses=2&skip=all&do=10ms.ship.A.10~10ms.ship.B.10~20ms.sync.A";

#[test]
fn a_delivery_is_recorded_while_the_stock_is_below_zero() {
    let trace = run(&format!("{OVERSOLD}~50ms.receive.B.2"));
    assert_eq!(shown(&trace), ["−8"; 2]);
    // This digest is from a release in which the run had a bug. A link that carries it must be
    // reported as coming from an earlier release.
    assert_eq!(compare("f8-0tyAxURnUXgH", &trace), DigestMatch::FromEarlierRelease(8));
    let by_clerk = run(&format!("clerks=1&{OVERSOLD}~60ms.look.K1.B~100ms.in.K1.B.2"));
    assert_eq!(events(&by_clerk, "rejects"), [0; 0]);
    assert_eq!(shown(&by_clerk), ["−8"; 2]);
}
