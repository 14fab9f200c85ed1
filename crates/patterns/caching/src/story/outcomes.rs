//! Tells what the shoppers got in any run, and whether each price change was saved.

use super::Run;
use super::facts::requests::{
    self, Page, Read, ReadFailure, Visit, Write, WriteFailure, first_crash, first_event,
};
use crate::engine::commands::Command;
use crate::engine::message::{Message, Note, Source};
use crate::engine::protocol::{CACHE, DATABASE, SERVER_A, SERVER_B, shopper};
use crate::engine::server::READ_TIMEOUT;
use crate::lesson::telling::Outcome;
use crate::live::duration;
use crate::run::trace::{Ending, PlannedIntervention};
use crate::scene::SLOW;
use crate::settings::OnWrite;
use crate::sim::simulation::Loss;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Status};

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let writes = requests::writes(run.end);
    let mut all: Vec<Outcome> = writes.iter().map(|write| price_change(run, write)).collect();
    for visit in requests::visits(run.end) {
        all.extend(visit_outcomes(run, &writes, &visit));
    }
    all.extend(run.trace.acts.iter().filter_map(|request| ignored_request(run, request)));
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

/// Tells the shoppers without a page and those with a stale one, or else that all were served.
fn visit_outcomes(run: &Run, writes: &[Write], visit: &Visit) -> Vec<Outcome> {
    let pages = |is_wanted: fn(&Page) -> bool| -> Vec<(Read, Page)> {
        let shown = visit.reads.iter().filter_map(|read| Some((*read, read.result.ok()?)));
        shown.filter(|(_, page)| is_wanted(page)).collect()
    };
    let mut all = Vec::new();
    all.extend(served(run, writes, visit, &pages(|page| page.is_stale)));
    all.extend(unserved(run, visit));
    if all.is_empty() {
        all.extend(served(run, writes, visit, &pages(|_| true)));
    }
    all
}

/// Returns the subject and the verb for `count` of the shoppers of `visit`.
fn shoppers_get(visit: &Visit, count: usize) -> String {
    match (count, visit.size()) {
        (_, 1) => format!("{} gets", shopper(visit.server)),
        (1, all) => format!("1 of {all} shoppers gets"),
        (_, all) if count == all => format!("All {all} shoppers get"),
        (_, all) => format!("{count} of {all} shoppers get"),
    }
}

/// Tells `pages`, which are either all stale or all up to date.
fn served(run: &Run, writes: &[Write], visit: &Visit, pages: &[(Read, Page)]) -> Option<Outcome> {
    let (read, slowest) = pages.iter().max_by_key(|(_, page)| page.wait)?;
    let who_gets = shoppers_get(visit, pages.len());
    let is_one_price = pages.iter().all(|(_, page)| page.price == slowest.price);
    let price = match (is_one_price, slowest.is_stale) {
        (true, true) => format!("the stale price ${}", slowest.price),
        (true, false) => format!("${}", slowest.price),
        (false, true) => "stale prices".to_string(),
        (false, false) => "their pages".to_string(),
    };
    // Only a wait that a shopper complains about makes a difference.
    let is_slow = slowest.wait >= SLOW;
    let wait = format!("{}{}", if pages.len() > 1 { "up to " } else { "" }, duration(slowest.wait));
    let delay = if is_slow { format!(" after {wait}") } else { String::new() };
    let result = match pages.iter().filter(|(_, page)| page.source == Source::Cache).count() {
        0 => format!("{who_gets} {price} from the database{delay}."),
        hits if hits == pages.len() => format!("{who_gets} {price} from the cache{delay}."),
        hits => format!("{who_gets} {price}{delay}, {hits} of them from the cache."),
    };
    let cause = if slowest.is_stale {
        why_stale(run, writes, read, slowest)
    } else if is_slow {
        why_slow(run, read)
    } else if writes.iter().any(|write| is_overdue(run, write, read)) {
        Some("The database has not saved the new price.".to_string())
    } else {
        Some(format!("That takes {wait}."))
    };
    let event = pages.iter().map(|(read, _)| read.ended).max()?;
    Some(Outcome::new(event, result).because(cause.unwrap_or_default()))
}

/// Whether `write` was sent before `read` began, and is not saved when that ends.
fn is_overdue(run: &Run, write: &Write, read: &Read) -> bool {
    let mut messages = run.trace.letters.iter().zip(run.end.payloads);
    let sent = messages.find(|(_, it)| matches!(it, Message::Write(id, _) if *id == write.id));
    sent.is_some_and(|(it, _)| it.sent_by < read.began)
        && write.saved.is_none_or(|saved| saved > read.ended)
}

/// Tells the reads that failed, together with those that a stopped server never started.
fn unserved(run: &Run, visit: &Visit) -> Option<Outcome> {
    let failed = visit.reads.iter().filter(|read| read.result.is_err());
    let count = failed.clone().count() + visit.unstarted as usize;
    let last = visit.reads.last().filter(|_| count > 0)?;
    let (event, cause) = match failed.max_by_key(|read| read.ended) {
        Some(read) if read.result.err() == Some(ReadFailure::TimedOut) => {
            (read.ended, Some(why_timed_out(run, read)))
        }
        read => match first_crash(run.end, visit.server, read.unwrap_or(last).began) {
            Some(crash) => (
                crash,
                Some(format!("{} crashes before it answers.", run.trace.name(visit.server))),
            ),
            None => (run.trace.last(), lasting_pause(run, visit.server)),
        },
    };
    let result = format!("{} no page.", shoppers_get(visit, count));
    Some(Outcome::new(event, result).because(cause.unwrap_or_default()))
}

fn why_timed_out(run: &Run, read: &Read) -> String {
    let is_theirs = |it| matches!(it, Message::Query(id) | Message::Row(id, _) if id == read.id);
    if let Some((_, loss)) = loss(run, &is_theirs) {
        return loss;
    }
    let is_queued = |note| matches!(note, Note::Queued(id, _) if id == read.id);
    let queued = first_event(run.end, read.began, &is_queued);
    let crash = queued.and_then(|queued| first_crash(run.end, DATABASE, queued));
    if crash.is_some_and(|crash| crash < read.ended) {
        return "The database crashes and loses the queries in its line.".to_string();
    }
    format!("No price arrives within {READ_TIMEOUT}, so the server gives up.")
}

fn why_stale(run: &Run, writes: &[Write], read: &Read, page: &Page) -> Option<String> {
    if run.settings.on_write == OnWrite::Nothing {
        return Some("The servers tell the cache nothing about a write.".to_string());
    }
    let saved = writes.iter().filter(|write| write.saved.is_some_and(|at| at < read.began));
    let write = saved.max_by_key(|write| write.saved)?;
    let is_store =
        |it| matches!(it, Note::Stored(old) | Note::Updated(_, old) if old == page.price);
    let stored_again = write.told.and_then(|told| first_event(run.end, told, &is_store));
    if stored_again.is_some_and(|event| event < read.ended) {
        return Some(format!("The cache hears of the change, but then stores ${}.", page.price));
    }
    let is_notice =
        |it| matches!(it, Message::Delete(id) | Message::Update(id, _) if id == write.id);
    let fallback = || "The cache does not hear of the change in time.".to_string();
    Some(loss(run, &is_notice).map_or_else(fallback, |(_, loss)| loss))
}

fn why_slow(run: &Run, read: &Read) -> Option<String> {
    let has_note = |is_wanted: &dyn Fn(Note) -> bool| {
        first_event(run.end, read.began, is_wanted).is_some_and(|event| event < read.ended)
    };
    let cause = if has_note(&|note| note == Note::Bypasses(read.id)) {
        "The server first waits for the cache until a timeout."
    } else if has_note(&|note| matches!(note, Note::Queued(id, 2..) if id == read.id)) {
        "The queries have to wait in line."
    } else {
        return None;
    };
    Some(cause.to_string())
}

fn price_change(run: &Run, write: &Write) -> Outcome {
    let dollars = write.dollars;
    let result = match write.failure {
        None => format!("The price changes to ${dollars}."),
        Some(WriteFailure::Unconfirmed) => {
            format!("The price changes to ${dollars}, but that is never confirmed.")
        }
        Some(WriteFailure::Lost) => format!("The change to ${dollars} is never saved."),
        Some(WriteFailure::InTransit) => format!("The change to ${dollars} is still on its way."),
    };
    let is_theirs =
        |it| matches!(it, Message::Write(id, _) | Message::Saved(id, _) if id == write.id);
    let loss = write.failure.and_then(|_| loss(run, &is_theirs));
    let (ended, cause) = loss.unwrap_or((run.trace.last(), String::new()));
    Outcome::new(write.saved.unwrap_or(ended), result).because(cause)
}

/// Tells a request that its server never began, because it was down or stayed paused.
fn ignored_request(run: &Run, request: &PlannedIntervention) -> Option<Outcome> {
    // No node has seen the command, so the run has only its description.
    let (addressee, command) = request.text.split_once(": ")?;
    let is_named = |server: &NodeId| addressee.starts_with(run.trace.name(*server));
    let server = [SERVER_A, SERVER_B].into_iter().find(is_named)?;
    let is_due = request.time.is_some() && !request.skipped;
    let (event, cause) = match request.event {
        Some(event) if request.void.is_some() => {
            (event, format!("{} is down.", run.trace.name(server)))
        }
        None if is_due => (run.trace.last(), lasting_pause(run, server)?),
        _ => return None,
    };
    let result = match command.strip_prefix(&Command::Read.to_string()) {
        Some("") => format!("{} gets no page.", shopper(server)),
        Some(_) => "A group of shoppers gets no page.".to_string(),
        None => "A price change is never made.".to_string(),
    };
    Some(Outcome::new(event, result).because(cause))
}

fn lasting_pause(run: &Run, server: NodeId) -> Option<String> {
    let is_paused = run.end.status(server) == Status::Paused;
    is_paused.then(|| format!("{} is still paused.", run.trace.name(server)))
}

/// Returns the first wanted message that was lost, as its event and a sentence.
fn loss(run: &Run, is_wanted: &dyn Fn(Message) -> bool) -> Option<(u32, String)> {
    let mut messages = run.trace.letters.iter().zip(run.end.payloads);
    let (event, message, reason) =
        messages.find_map(|(message, payload)| match message.ending {
            Ending::Lost(event, reason) if is_wanted(*payload) => Some((event, message, reason)),
            _ => None,
        })?;
    let receiver = match message.name.to {
        CACHE => "the cache",
        DATABASE => "the database",
        server => run.trace.name(server),
    };
    let reason = match reason {
        Loss::Down => format!(", because {receiver} is down"),
        Loss::Cut => format!(", because the connection to {receiver} is cut"),
        Loss::Weather | Loss::Dropped => format!(" on the way to {receiver}"),
    };
    Some((event, format!("The message {} is lost{reason}.", message.label)))
}
