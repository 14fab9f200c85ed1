//! Tells what the shoppers get in any run: a row for each command, and one for the shop in the end.

mod obstacles;
mod page_causes;
mod pages;
mod sale;
mod shop;

use super::Run;
use super::facts::order::Order;
use lesson::telling::Outcome;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let orders = Order::all(run);
    let mut all = Vec::new();
    for order in &orders {
        let is_write = order.size == 0;
        all.push(if is_write {
            sale::outcome(run, order)
        } else {
            pages::outcome(run, &orders, order)
        });
    }
    all.push(shop::outcome(run));
    all
}
