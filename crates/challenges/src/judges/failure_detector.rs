//! Failure detector: a server suspects those that have been down for a while, and no others that
//! have been running as long.

use super::Ruling;
use crate::guarantees::{ACCURATE, COMPLETE};
use crate::history::{Exhibit, History, Violation};
use crate::kit::words::listed;
use crate::sim::{NodeId, Status, Time};
use crate::texts::phrases::clock;

pub(super) fn suspicions(history: &History) -> Ruling {
    let (challenge, faults) = (history.challenge, &history.faults);
    let grace = challenge.spec().grace;
    let is_old = |since: Time| since.after(grace) < history.now;
    for (observer, (suspects, _)) in history.watch.named.iter() {
        let has_run_long = is_old(faults.changed(*observer).unwrap_or_default());
        for subject in challenge.servers() {
            let (status, since) = (faults.status(subject), faults.changed(subject));
            let is_suspect = suspects.contains(&subject);
            let names = || (challenge.name_of(*observer), challenge.name_of(subject));
            let violation = if is_suspect && status == Status::Up && since.is_none_or(is_old) {
                let text = format!("{} accuses {}, which is running.", names().0, names().1);
                Violation::new(ACCURATE, "A running server is suspected", &text)
            } else if !is_suspect
                && status == Status::Down
                && since.is_some_and(is_old)
                && has_run_long
            {
                let text = format!("{} had {grace} to suspect {}.", names().0, names().1);
                Violation::new(COMPLETE, "A crash went unnoticed", &text)
            } else {
                continue;
            };
            let exhibits = [status_of(history, subject), list_of(history, *observer, suspects)];
            return Err(violation.showing(exhibits).at(*observer));
        }
    }
    Ok(())
}

fn status_of(history: &History, server: NodeId) -> Exhibit {
    let since = history.faults.changed(server).map_or("the start".to_string(), clock);
    let label = format!("Since {since}, {} was", history.challenge.name_of(server));
    let value = if history.faults.status(server) == Status::Up { "running" } else { "down" };
    Exhibit { label, value: value.to_string(), request: None }
}

fn list_of(history: &History, observer: NodeId, suspects: &[NodeId]) -> Exhibit {
    let challenge = history.challenge;
    let label = format!("At {}, {} suspected", clock(history.now), challenge.name_of(observer));
    let names: Vec<&str> = suspects.iter().map(|node| challenge.name_of(*node)).collect();
    let value = if names.is_empty() { "no server".to_string() } else { listed(&names) };
    Exhibit { label, value, request: None }
}
