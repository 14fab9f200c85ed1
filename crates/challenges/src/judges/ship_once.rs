//! Ship once: the parcels are the orders, in order. An order that was not confirmed may be left
//! out.

use super::{Ruling, array, confirmed, got, items};
use crate::guarantees::{IN_ORDER, PARCEL_KEPT, SHIPS};
use crate::history::{Exhibit, History, Request, Violation};
use crate::json::show;
use crate::sim::SortedSet;
use serde_json::Value;

pub(super) fn safety(history: &History, shipped: &Request) -> Ruling {
    let parcels = array(history, shipped, "items")?;
    let (orders, shown) = (orders_for(history, shipped), |it| got(history, it, "items"));
    let mut earlier = history.of_kind("shipped").filter(|it| it.precedes(shipped));
    if let Some(earlier) = earlier.find(|it| !parcels.starts_with(items(it, "items"))) {
        let text = "A later list of parcels must begin with every earlier list.";
        let violation = Violation::new(PARCEL_KEPT, "A shipped parcel was forgotten", text);
        return Err(violation.showing([shown(earlier), shown(shipped)]));
    }
    if orders_covered(&orders, parcels).is_some() {
        return Ok(());
    }
    let value = show(&orders.iter().map(|order| order.fields["item"].clone()).collect());
    let ordered = Exhibit { label: "The orders were".to_string(), value, request: None };
    let text = "The warehouse must ship each order once and in order, and may skip only an order \
                that was not confirmed.";
    let violation = Violation::new(IN_ORDER, "The parcels do not match the orders", text);
    Err(violation.showing([ordered, shown(shipped)]))
}

pub(super) fn convergence(history: &History, shipped: &Request) -> Ruling {
    let (orders, grace) = (orders_for(history, shipped), history.challenge.spec().grace);
    let covered = orders_covered(&orders, items(shipped, "items")).unwrap_or_default();
    let Some(order) = orders[covered..].iter().find(|it| it.precedes_by(grace, shipped)) else {
        return Ok(());
    };
    let text = format!("Everything had worked for {grace}, so the order had to be shipped.");
    let violation = Violation::new(SHIPS, "A confirmed order was not shipped", &text);
    Err(violation.showing([confirmed(history, order), got(history, shipped, "items")]))
}

fn orders_for<'h>(history: &'h History, shipped: &Request) -> Vec<&'h Request> {
    history.of_kind("order").filter(|order| order.may_affect(shipped)).collect()
}

/// Returns the length of the longest prefix of `orders` that `parcels` can stand for, if any.
fn orders_covered(orders: &[&Request], parcels: &[Value]) -> Option<usize> {
    // The numbers of parcels that the orders so far can account for.
    let mut counts = SortedSet::from([0]);
    let mut longest = parcels.is_empty().then_some(0);
    for (length, order) in (1..).zip(orders) {
        let is_next = |count: &&usize| parcels.get(**count) == Some(&order.fields["item"]);
        let shipped = counts.iter().filter(is_next).map(|count| count + 1);
        let skipped = counts.iter().copied().filter(|_| !order.is_confirmed());
        counts = shipped.chain(skipped).collect();
        if counts.contains(&parcels.len()) {
            longest = Some(length);
        }
    }
    longest
}
