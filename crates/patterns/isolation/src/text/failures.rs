//! Tells the shared narrator of the transactions that did not end as their clerk asked, and of the
//! tickets without a seat.

use crate::Isolation;
use crate::checks::requests::{self, Progress, Request};
use crate::engine::protocol::{CLERKS, name};
use lesson::{Shot, pluralize};

/// Returns at most one sentence for each clerk and one for the boat, each with its event.
pub(crate) fn sentences(end: &Shot<'_, Isolation>) -> Vec<(u32, String)> {
    let mut all = Vec::new();
    for clerk in CLERKS.into_iter().filter(|it| it.index() < end.trace.cast.len()) {
        let requests = requests::all_of(end, clerk);
        let mut failed = requests.iter().filter_map(|it| Some((it.event, failure(it)?)));
        let Some((event, fate)) = failed.next_back() else { continue };
        let name = name(clerk);
        let sentence = match failed.count() + 1 {
            1 if requests.len() == 1 => format!("{name}'s transaction {fate}."),
            1 => format!("One of {name}'s transactions {fate}."),
            count => format!("{count} of {name}'s transactions failed or were not confirmed."),
        };
        all.push((event, sentence));
    }
    let overbooked = end.world.history().boat.overbooked();
    if overbooked > 0 {
        all.push((end.event, format!("{} had no seat.", pluralize(overbooked, "ticket"))));
    }
    all
}

fn failure(request: &Request) -> Option<&'static str> {
    Some(match request.progress {
        Progress::Committed | Progress::RolledBack => return None,
        _ if request.is_committed => "was committed, but not confirmed",
        Progress::Failed => "ended with an error",
        Progress::TimedOut => "timed out",
        Progress::Forgotten => "was lost in a crash",
        Progress::Open | Progress::Retrying => "was never committed",
    })
}
