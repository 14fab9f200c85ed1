//! Explains why a read fails, shows a stale price, or gets its price where and when it does.

use super::obstacles::{
    NOTICEABLE, because_of_slow_fill, delay, outage, stopped_server, undelivered,
};
use super::sale;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Source};
use crate::engine::protocol::{CACHE, DATABASE, cache, database};
use crate::engine::server::READ_TIMEOUT;
use crate::settings::OnWrite;
use crate::story::Run;
use crate::story::facts::order::Order;
use crate::story::facts::requests::{Page, Read, first_crash, first_event};
use lesson::kit::words::capitalize;
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::DeliveryObstacle;

/// Whether `message` is a Get of `read`, or the reply to one.
fn is_lookup(read: &Read, message: Message) -> bool {
    use Message::{Get, Hit, Miss, Wait};
    matches!(message, Get(id) | Hit(id, _) | Miss(id, _) | Wait(id) if id == read.id)
}

/// Whether `message` is the Query of `read`, or the reply to it.
fn is_query(read: &Read, message: Message) -> bool {
    matches!(message, Message::Query(id) | Message::Row(id, _) if id == read.id)
}

/// Returns the first event with a wanted note while `read` is open.
fn during(run: &Run, read: &Read, is_wanted: &dyn Fn(Note) -> bool) -> Option<u32> {
    first_event(run.end, read.began, is_wanted).filter(|event| *event < read.ended)
}

/// Says as a clause why the query of `read` has no result by `event`.
fn stuck_query(run: &Run, read: &Read, event: u32) -> Option<String> {
    if let Some(obstacle) = undelivered(run, event, &|it| is_query(read, it)) {
        return Some(obstacle);
    }
    let queued = during(run, read, &|it| matches!(it, Note::Queued(id, _) if id == read.id))?;
    if first_crash(run.end, DATABASE, queued).is_some_and(|crash| crash < event) {
        return Some("the database crashes and loses its queries".to_string());
    }
    outage(run, read.id.node, DATABASE, event)
}

pub(super) fn why_timed_out(run: &Run, read: &Read) -> String {
    let began = run.trace.record(read.began).time;
    let is_own = |it| is_lookup(read, it) || is_query(read, it);
    let obstacle = stuck_query(run, read, read.ended);
    let obstacle = obstacle.or_else(|| delay(run, began, read.ended, &is_own));
    let bypass = during(run, read, &|it| it == Note::Bypasses(read.id));
    let miss = during(run, read, &|it| it == Note::Missed(read.id)).filter(|_| bypass.is_none());
    let has_waited = during(run, read, &|it| it == Note::Waits(read.id)).is_some();
    let obstacle = match obstacle.or_else(|| outage(run, read.id.node, DATABASE, read.ended)) {
        Some(obstacle) if miss.is_some() || has_waited => {
            format!("the read finds no copy and {obstacle}")
        }
        Some(obstacle) => obstacle,
        None if has_waited => "the read with the lease never fills the cache".to_string(),
        None => "the line at the database is too long".to_string(),
    };
    let cause = capitalize(&format!("{obstacle}, so the server gives up after {READ_TIMEOUT}."));
    match (bypass, miss.map(|miss| last_removal(run, miss))) {
        (Some(at), _) if run.is_cut_off(read.id.node, CACHE, at) => {
            format!("The cut blocks the way to the cache. {cause}")
        }
        (Some(_), _) => format!("No reply comes from the cache. {cause}"),
        (None, Some((1.., removal))) => format!("{removal} {cause}"),
        (None, _) => {
            let is_set = |it| matches!(it, Message::Set(..));
            match miss.and_then(|miss| undelivered(run, miss, &is_set)) {
                Some(obstacle) => {
                    format!("An earlier Set has not arrived, because {obstacle}. {cause}")
                }
                None => cause,
            }
        }
    }
}

/// Whether the cache's copy at `event` is stale, and was stored after the latest write.
pub(super) fn has_late_copy(run: &Run, event: u32) -> bool {
    let mut earlier = run.notes(0).iter().filter(|(at, ..)| *at <= event);
    let latest = earlier.rfind(|(.., note)| matches!(note, Note::Saved(..) | Note::Stored(..)));
    matches!(latest, Some((.., Note::Stored(..)))) && has_stale_copy(run, event)
}

pub(super) fn why_stale(run: &Run, orders: &[Order], read: &Read, page: &Page) -> String {
    let cause = why_uninformed(run, orders, read, page);
    let cause = cause.unwrap_or_else(|| "The cache does not hear of the sale in time.".to_string());
    if run.settings.is_on(Line::Expire) {
        return cause;
    }
    format!("{cause} That copy now never expires.")
}

fn why_uninformed(run: &Run, orders: &[Order], read: &Read, page: &Page) -> Option<String> {
    if run.settings.on_write == OnWrite::Nothing {
        return Some("The servers tell the cache nothing about a write.".to_string());
    }
    let order = orders.iter().max_by_key(|it| saved_before(it, read.began))?;
    let write = order.write?;
    let price = page.price;
    let is_store = |it| matches!(it, Note::Stored(old, _) | Note::Updated(_, old) if old == price);
    let stored_again = write.told.and_then(|told| first_event(run.end, told, &is_store));
    if let Some(event) = stored_again.filter(|event| *event < read.ended) {
        let opening = if run.settings.leases && !run.settings.is_on(Line::CheckToken) {
            "The cache checks no lease, so"
        } else if run.settings.leases && !run.settings.is_on(Line::Revoke) {
            "The sale revokes no lease, so"
        } else {
            "The cache hears of the sale, but"
        };
        let why = because_of_slow_fill(run, event);
        return Some(format!("{opening} a late message puts ${price} back{why}."));
    }
    let saved = write.saved?;
    let stored = first_event(run.end, saved, &is_store).filter(|event| *event < read.ended);
    if !run.settings.leases
        && stored.is_some_and(|event| run.time_between(saved, event) >= NOTICEABLE)
    {
        return Some(format!(
            "A late message stores ${price} well after the sale, so telling the cache on time \
             would not have helped."
        ));
    }
    let obstacle =
        undelivered(run, read.ended, &|it| sale::is_notice(order, it) || sale::is_of(order, it))?;
    Some(format!("The cache has not heard of the sale, because {obstacle}."))
}

fn saved_before(order: &Order, event: u32) -> Option<u32> {
    order.write?.saved.filter(|saved| *saved < event)
}

/// Explains an up-to-date page: its route, and a sale that it overlaps or lacks.
pub(super) fn why_served(run: &Run, orders: &[Order], order: &Order, read: &Read) -> String {
    let route = route(run, orders, order, read);
    let is_shown = |sale: &Order| {
        sale.write.zip(read.result.ok()).is_some_and(|(it, page)| it.dollars == page.price.dollars)
    };
    let now = run.trace.record(read.ended).time;
    match orders.iter().rfind(|it| it.size == 0 && it.due < now) {
        Some(sale) if sale.due > order.due && is_shown(sale) => {
            format!("{route} Meanwhile, the sale changes the price.")
        }
        Some(sale)
            if sale.due < order.due
                && !is_shown(sale)
                && saved_before(sale, read.began).is_none() =>
        {
            let why = sale::why_stuck(run, sale, read.began).map(|it| format!(", because {it}"));
            format!("{route} The sale has not taken effect{}.", why.unwrap_or_default())
        }
        _ => route,
    }
}

fn route(run: &Run, orders: &[Order], order: &Order, read: &Read) -> String {
    let event_of = |wanted: Note| during(run, read, &|note| note == wanted);
    let line = during(run, read, &|it| matches!(it, Note::Queued(id, 3..) if id == read.id));
    let bypass = event_of(Note::Bypasses(read.id));
    if let Some(obstacle) = bypass.and_then(|at| undelivered(run, at, &|it| is_lookup(read, it))) {
        let sequel = if has_stale_copy(run, read.began) {
            " By luck, that avoids a stale copy."
        } else if line.is_some() {
            " The queries wait in line."
        } else {
            ""
        };
        return capitalize(&format!(
            "{obstacle}, so the server asks the database after a timeout.{sequel}"
        ));
    }
    let is_own = |it| is_lookup(read, it) || is_query(read, it);
    if let Some(delay) = delay(run, order.due, read.ended, &is_own) {
        if line.is_some() {
            return capitalize(&format!("{delay}. The queries also wait in line."));
        }
        let read = if order.size > 1 { "slowest read" } else { "read" };
        return format!("The {read} waits, because {delay}.");
    }
    let wait = event_of(Note::Waits(read.id));
    if let Some(obstacle) = wait.and_then(|wait| stuck_holder(run, orders, read, wait)) {
        return format!(
            "Reads wait behind a lease that does not fill the cache, because {obstacle}."
        );
    }
    let is_hit = read.result.is_ok_and(|page| page.source == Source::Cache);
    let is_new = read.result.is_ok_and(|page| page.price.version > 0);
    let misses = run.notes(read.began).iter().filter(|(.., it)| *it == Note::Missed(read.id));
    let sentence = if wait.is_some() {
        "The cache is empty at first, so reads wait while one with a lease fetches the price."
    } else if is_hit && is_new && run.settings.on_write != OnWrite::Update {
        "An earlier read has already put the new price into the cache."
    } else if is_hit {
        "The cache has a copy, so the database is not needed."
    } else if !run.settings.leases && misses.count() > 1 {
        "Both copies of the Get miss, as if two readers had asked. The server queries only once."
    } else if let Some(miss) = event_of(Note::Missed(read.id)) {
        &why_empty(run, orders, order, miss)
    } else {
        &format!("The page needs only {} and the database.", run.trace.name(order.server))
    };
    let is_stampede = order.size > 1 && event_of(Note::Missed(read.id)).is_some();
    match line {
        Some(_) if is_stampede && !run.settings.leases => {
            format!("{sentence} The misses cause a stampede, so the queries wait in line.")
        }
        Some(_) if is_stampede && !run.settings.is_on(Line::Wait) => {
            format!("{sentence} No reader is told to wait, so their queries line up.")
        }
        Some(_) => format!("{sentence} The queries wait in line."),
        None => sentence.to_string(),
    }
}

fn has_stale_copy(run: &Run, event: u32) -> bool {
    let copy = run
        .at(event, |shot| cache(shot.world)?.entry.filter(|it| *it != database(shot.world).price));
    copy.is_some() && run.crash_or_pause(CACHE, event) != Some(DeliveryObstacle::Down(CACHE))
}

/// Explains why a read of `order` finds no copy at the event `miss`.
fn why_empty(run: &Run, orders: &[Order], order: &Order, miss: u32) -> String {
    let (emptied, cause) = last_removal(run, miss);
    let since = run.trace.record(emptied).time;
    let earlier = orders.iter().rfind(|it| it.size > 0 && (since..order.due).contains(&it.due));
    let Some((earlier, obstacle)) = earlier.and_then(|it| Some((it, why_unfilled(run, it, miss)?)))
    else {
        return cause.to_string();
    };
    if orders.iter().any(|it| it.due > earlier.due && saved_before(it, miss).is_some()) {
        return format!("By luck, the old price has not reached the cache, because {obstacle}.");
    }
    format!("No earlier read had filled the cache, because {obstacle}.")
}

/// Returns the last event before `miss` that leaves the cache empty, and a sentence about it.
fn last_removal(run: &Run, miss: u32) -> (u32, &'static str) {
    let mut last = (0, "The cache has no copy yet.");
    for (event, _, note) in run.notes(0).iter().take_while(|(event, ..)| *event < miss) {
        let sentence = match note {
            Note::Deleted(_, Some(_)) => "The sale's Delete has removed the cache's old copy.",
            Note::Expired(_) => "The cache's copy has expired.",
            Note::Rejected(_) => "The cache is empty, because it has rejected a late Set.",
            _ => continue,
        };
        last = (*event, sentence);
    }
    let crashes =
        run.trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(CACHE));
    let restart =
        crashes.filter_map(|it| it.end_event).rfind(|event| (last.0..miss).contains(event));
    restart.map_or(last, |event| (event, "The cache answers again, but has restarted empty."))
}

/// Says as a clause why `order` has not filled the cache by `event`.
fn why_unfilled(run: &Run, order: &Order, event: u32) -> Option<String> {
    let read = order.visit.as_ref().and_then(|visit| visit.reads.first());
    let Some(read) = read.filter(|read| read.began < event) else {
        return Some(stopped_server(run, order, event));
    };
    stuck_fill(run, read, event)
}

/// Says as a clause what stops the read whose lease makes `read` wait from the event `wait` on.
fn stuck_holder(run: &Run, orders: &[Order], read: &Read, wait: u32) -> Option<String> {
    let holder = run.notes(0).iter().rev().find_map(|(event, _, note)| match note {
        Note::Leased(id, _) if *event < wait => Some(*id),
        _ => None,
    })?;
    let mut reads = orders.iter().flat_map(|order| &order.visit).flat_map(|visit| &visit.reads);
    stuck_fill(run, reads.find(|it| it.id == holder)?, read.ended)
}

fn stuck_fill(run: &Run, read: &Read, event: u32) -> Option<String> {
    let is_fill = |it| is_lookup(read, it) || matches!(it, Message::Set(..));
    match read.result {
        Ok(_) if read.ended <= event => {
            let obstacle = undelivered(run, event, &is_fill)?;
            let began = run.trace.record(read.began).time;
            let delay = delay(run, began, read.ended, &|it| is_query(read, it));
            Some(delay.map(|it| format!("{it}, and ")).unwrap_or_default() + &obstacle)
        }
        _ => stuck_query(run, read, event).or_else(|| undelivered(run, event, &is_fill)),
    }
}
