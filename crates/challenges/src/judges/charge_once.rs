//! Charge once: each key has one receipt of its own, and the total counts each payment once.

use super::{Ruling, asked, confirmed, got, required, whole_number};
use crate::guarantees::{CHARGE_KEPT, CHARGED_ONCE, ONE_RECEIPT};
use crate::history::{History, Request, Violation};
use crate::json::show;
use crate::kit::words::dollars;
use crate::sim::SortedSet;

/// Maximum number of unconfirmed payments whose possible sums are listed.
const UNCONFIRMED_MAX: usize = 12;

pub(super) fn receipt(history: &History, pay: &Request) -> Ruling {
    let form = ("receipt", "a value other than null");
    let receipt = required(history, pay, form, |value| (!value.is_null()).then_some(value))?;
    let key = &pay.fields["key"];
    for other in history.of_kind("pay").filter(|it| it.is_confirmed()) {
        if other.fields["key"] == *key {
            repeated(history, other, pay)?;
        } else if other.answer("receipt") == Some(receipt) {
            let keys = (show(&other.fields["key"]), show(key));
            let text = format!("The keys {} and {} each need their own receipt.", keys.0, keys.1);
            let violation = Violation::new(ONE_RECEIPT, "Two payments got the same receipt", &text);
            return Err(violation.showing([other, pay].map(|it| got(history, it, "receipt"))));
        }
    }
    Ok(())
}

/// Judges two outcomes of the same payment.
pub(super) fn repeated(history: &History, first: &Request, again: &Request) -> Ruling {
    if first.kind != "pay" || first.answer("receipt") == again.answer("receipt") {
        return Ok(());
    }
    let key = show(&first.fields["key"]);
    let text = format!("Both answers are for the key {key}, so they must have the same receipt.");
    let violation = Violation::new(ONE_RECEIPT, "One payment got two different answers", &text);
    Err(violation.showing([first, again].map(|it| got(history, it, "receipt"))))
}

pub(super) fn total(history: &History, request: &Request) -> Ruling {
    let total = whole_number(history, request, "total")?;
    let (certain, possible) = payments(history, request);
    let least: i64 = certain.iter().map(|pay| amount(pay)).sum();
    let most = least + possible.iter().map(|pay| amount(pay)).sum::<i64>();
    let shown = got(history, request, "total");
    if total < least {
        let text = format!("The confirmed payments add up to {}.", dollars(least));
        let violation = Violation::new(CHARGE_KEPT, "A confirmed payment is missing", &text);
        let latest = certain.last().map(|pay| confirmed(history, pay));
        return Err(violation.showing(latest).showing([shown]));
    }
    let text = if total > most {
        format!("All payments together, each counted once, add up to {}.", dollars(most))
    } else if is_sum_of_some(total - least, &possible) {
        return Ok(());
    } else {
        "No choice of payments adds up to this total if each counts once, and every confirmed one \
         is included."
            .to_string()
    };
    let latest = certain.iter().chain(&possible).last().map(|pay| asked(history, pay));
    let violation = Violation::new(CHARGED_ONCE, "The total is higher than the payments", &text);
    Err(violation.showing(latest).showing([shown]))
}

fn amount(pay: &Request) -> i64 {
    pay.fields["amount"].as_i64().unwrap_or_default()
}

/// Returns one request for each key that `total` must include, and for each that it may include.
fn payments<'h>(history: &'h History, total: &Request) -> (Vec<&'h Request>, Vec<&'h Request>) {
    let pays = || history.of_kind("pay").filter(|pay| pay.may_affect(total));
    let mut all: Vec<&Request> = Vec::new();
    for pay in pays().filter(|pay| pay.precedes(total)).chain(pays()) {
        if all.iter().all(|other| other.fields["key"] != pay.fields["key"]) {
            all.push(pay);
        }
    }
    all.into_iter().partition(|pay| pay.precedes(total))
}

fn is_sum_of_some(wanted: i64, pays: &[&Request]) -> bool {
    if pays.len() > UNCONFIRMED_MAX {
        return true;
    }
    let mut sums = SortedSet::from([0]);
    for pay in pays {
        let with_it: Vec<i64> = sums.iter().map(|sum| sum + amount(pay)).collect();
        sums.extend(with_it);
    }
    sums.contains(&wanted)
}
