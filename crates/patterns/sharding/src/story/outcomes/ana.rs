//! Tells each request that Ana makes for a cart.

use super::{stopped, with_row};
use crate::engine::algorithm::Line;
use crate::engine::message::{Note, contents};
use crate::engine::placement::{APP, COORDINATOR, name};
use crate::story::Run;
use crate::story::causes::{last_asked, why_missing, why_old_map, why_slow, why_unanswered};
use crate::story::facts::join::{Move, Progress};
use crate::story::facts::order::Order;
use crate::story::facts::visits::{Answer, Visit, anas_visits};
use crate::story::obstacles::reasons;
use crate::story::phrases::the_items;
use lesson::kit::words::{capitalize, pluralize};
use lesson::telling::Outcome;
use pieces::causes::{connection_obstacle, message_obstacles, outage};

pub(super) const APPS_ROLE: &str = "every request has to go through it";
/// The most characters that a cell or a subject has for the names of items.
const ITEMS_MAX: usize = 10;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let visits = anas_visits(run);
    let orders = Order::all(run, APP);
    let mut looks = ["first", "second", "third"].into_iter();
    let mut all = Vec::new();
    for (index, order) in orders.iter().enumerate() {
        let visit = visits.iter().find(|visit| order.is_taken && visit.began == order.event);
        all.push(match order.item() {
            Some(item) => add(run, order, visit, item),
            None => view(run, &orders[..index], order, visit, looks.next().unwrap_or("next")),
        });
    }
    all
}

fn unanswered(run: &Run, order: &Order, visit: Option<&Visit>, result: String) -> Outcome {
    let Some(visit) = visit else {
        return Outcome::new(order.event, result).failed().because(stopped(
            run,
            APP,
            order.event,
            APPS_ROLE,
        ));
    };
    let cart = visit.request.key;
    let asked = last_asked(run, visit);
    let mut cause = why_unanswered(run, visit, visit.ended);
    if let Some(Move { from, to, .. }) = Move::of(run, cart) {
        let has_left = asked == from && Progress::after(run, visit.began).sent.contains(&cart);
        let is_owner_out = connection_obstacle(run, APP, to, visit.ended).is_some();
        if asked == to && is_owner_out && run.crash_or_pause(APP, visit.ended).is_none() {
            cause = format!("The new list of nodes makes {} her cart’s owner. {cause}", name(to));
        } else if has_left && connection_obstacle(run, APP, to, visit.ended).is_none() {
            cause = format!("The old map still points to {}. {cause}", name(asked));
        } else if asked == from && connection_obstacle(run, APP, from, visit.began).is_some() {
            cause = format!("Her request is sent to {}. {cause}", name(asked));
        }
    }
    if let Some(item) = order.item() {
        cause = match visit.served(run) {
            Some((_, node)) => format!("{cause} {} still adds the {item}.", name(node)),
            None => format!("{cause} The {item} is never added."),
        };
    }
    Outcome::new(visit.ended, result).failed().because(cause)
}

fn add(run: &Run, order: &Order, visit: Option<&Visit>, item: &str) -> Outcome {
    let subject = format!("Adding {}", if item.len() <= ITEMS_MAX { item } else { "an item" });
    let Some((visit, answer)) = visit.and_then(|visit| Some((visit, visit.answer?))) else {
        let result = format!("Ana gets no confirmation for her {item}.");
        return unanswered(run, order, visit, result).row(&order.key, &subject, "No answer");
    };
    let outcome = Outcome::new(visit.ended, format!("Ana gets a confirmation for her {item}."));
    with_row(
        run,
        outcome.because(why_answered(run, order, visit, answer)),
        order,
        &subject,
        "Confirmed",
    )
}

fn view(run: &Run, earlier: &[Order], order: &Order, visit: Option<&Visit>, nth: &str) -> Outcome {
    let subject = format!("Ana’s {nth} look");
    let Some((visit, answer)) = visit.and_then(|visit| Some((visit, visit.answer?))) else {
        let result = format!("Ana gets no answer on her {nth} look.");
        return unanswered(run, order, visit, result).row(&order.key, &subject, "No answer");
    };
    let mut added = earlier.iter().filter(|it| it.cart() == order.cart()).filter_map(Order::item);
    let absent = added.find(|item| !answer.items.contains(*item));
    let names = contents(answer.items);
    let only = if answer.missing.or(absent).is_some() { "only " } else { "" };
    let items = format!("{only}{}", the_items(answer.items));
    let (items, cell) = match answer.items.len() {
        0 => ("an empty cart".to_string(), "Empty cart".to_string()),
        count if only.len() + names.len() > ITEMS_MAX => (items, pluralize(count as u64, "item")),
        _ => (items, capitalize(&format!("{only}{names}"))),
    };
    let cause = match absent.filter(|_| answer.missing.is_none()) {
        Some(item) => {
            let mut hits = message_obstacles(run, visit.ended, &|_, sent| {
                sent.request().is_some_and(|it| it.item.as_deref() == Some(item))
            });
            let add = earlier.iter().find(|it| it.item() == Some(item)).unwrap_or(order);
            let stop = |node| outage(run.trace, node, add.event, visit.ended);
            hits.extend(stop(APP).or(stop(answer.by)));
            let why = reasons(run, "because", &hits, visit.ended);
            format!("Her request to add {item} has not taken effect on {}{why}.", name(answer.by))
        }
        None => why_answered(run, order, visit, answer),
    };
    let cart = visit.request.key;
    let is_unused = !run.settings.hashing.carts.contains(&cart) && answer.items.is_empty();
    let outcome = if is_unused && answer.missing.or(absent).is_none() {
        Outcome::new(visit.ended, format!("Ana opens cart {cart} on her {nth} look."))
            .with_remark("It is new, so it is empty.")
    } else {
        Outcome::new(visit.ended, format!("Ana sees {items} on her {nth} look."))
    };
    with_row(run, outcome.because(cause), order, &subject, &cell)
        .failed_results(usize::from(answer.missing.or(absent).is_some()))
}

fn why_answered(run: &Run, order: &Order, visit: &Visit, answer: Answer) -> String {
    let node = name(answer.by);
    let is_old_owner = Move::of(run, visit.request.key).is_some_and(|it| it.from == answer.by)
        && Order::all(run, COORDINATOR).iter().any(|change| change.due < order.due);
    let mut causes = Vec::new();
    if order.wait_until(run, visit.began).0 > 0 {
        causes.push("The request waits until the app server resumes.".to_string());
    } else {
        causes.extend(why_slow(run, visit));
    }
    if answer.missing.is_some() {
        let changes = run.events_with_note(|note| matches!(note, Note::Published(_)));
        let arrival = visit.arrival(run, visit.asked).unwrap_or(visit.began);
        if visit.asked != answer.by && changes.iter().any(|at| (visit.began..arrival).contains(at))
        {
            causes.push("Her request arrives only after the cart’s owner has changed.".into());
        }
        causes.extend(why_missing(run, visit));
    } else if is_old_owner && !run.settings.is_on(Line::HandOff) {
        let why = why_old_map(run, APP, visit.began);
        causes.push(format!("By luck, the app server still asks the old owner, {node}{why}."));
    } else if is_old_owner && run.settings.is_on(Line::CheckOwner) {
        let why = why_old_map(run, answer.by, visit.ended);
        causes.push(format!("{node} still has the cart and the old map{why}."));
    }
    if causes.is_empty() {
        return format!("{node} has the cart, so it can answer without any other node.");
    }
    causes.join(" ")
}
