//! The outcomes of any run: the count on each phone, the likes that the servers accept, and the
//! final state. They also end the first chapter, so they do not mention clocks.

mod copies;
mod phones;
mod taps;

use super::facts::Run;
use crate::checks::guarantees::is_same_post;
use crate::checks::history::expected_likes;
use crate::engine::message::Note;
use crate::engine::slot::likes;
use lesson::kit::words::capitalize;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes;
use sim::sorted::sort_by_key;
use sim::{NodeId, Span, Status};

/// The shortest delay that a user notices.
const NOTICED: Span = Span::ms(100);

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let taps = taps::find(run);
    let mut ids = Vec::from_iter(run.settings.ids());
    // A wrong count says more than the phone of a stopped server, so it comes first.
    sort_by_key(&mut ids, |id| u32::from(run.end.status(*id) != Status::Up));
    let mut all = Vec::from_iter(ids.into_iter().map(|id| phones::outcome(run, &taps, id)));
    all.extend(taps::outcome(run, &taps));
    all.push(servers(run, &taps));
    all.extend(comments(run));
    all.push(network(run));
    all
}

fn network(run: &Run) -> Outcome {
    let last = run.trace.last();
    let row = |cell, result: &str| Outcome::new(last, result).row("network", "The network", cell);
    let pairs = run.settings.ids().flat_map(|from| run.settings.ids().map(move |to| (from, to)));
    let cuts = pairs.filter(|(from, to)| run.is_cut_off(*from, *to, last));
    let Some((from, to)) = cuts.min_by_key(|(from, to)| !run.is_cut_off(*to, *from, last)) else {
        return row("Connected", "In the end, no connection is blocked.")
            .because("Every connection is open in both directions.")
            .lasting();
    };
    let (cell, comfort) = if run.is_cut_off(to, from, last) {
        ("Cut both ways", "a running server needs no other to accept a like")
    } else {
        ("Cut one way", "the other direction is open")
    };
    let cut = capitalize(&causes::obstacle_clause(run, DeliveryObstacle::Cut(from, to), last));
    row(cell, "The network stays cut.").because(format!("{cut}, but {comfort}.")).failed().lasting()
}

fn servers(run: &Run, taps: &[taps::Tap]) -> Outcome {
    let last = run.trace.last();
    let row = |cell: &str, result: &str, cause: &str| {
        Outcome::new(last, result)
            .because(cause)
            .row("servers", "The servers’ copies", cell)
            .lasting()
    };
    let ids = || run.settings.ids();
    let post = |id: NodeId| &run.end.world.node(id).feed.post;
    let count = post(NodeId(0)).likes.count();
    let right = expected_likes(run.settings, run.end.world);
    let counts_match = ids().all(|id| post(id).likes.count() == count);
    if ids().all(|id| is_same_post(post(id), post(NodeId(0)))) {
        if count != right {
            let cause = "All servers have the same wrong count, so no exchange can correct it.";
            let cause = phones::broken_rule(run).unwrap_or_else(|| cause.to_string());
            return row("Equal, but wrong", "The servers agree, but they are wrong.", &cause)
                .failed();
        }
        let cause = taps::why_uncounted(taps).map(|it| it + " Each server has every counted like.");
        let cause = cause.as_deref().unwrap_or("No server has a like that another one lacks.");
        return row("In sync", "All servers end with the same copy.", cause);
    }
    let lag = |id| copies::why_behind(run, id);
    let hindered = ids().filter(|id| copies::is_kept_behind(run, *id));
    let cause = phones::broken_rule(run).or_else(|| hindered.chain(ids()).find_map(lag));
    let result = if counts_match && cause.is_some() {
        "The counts match, but the servers know of different likes."
    } else {
        "The servers end with different copies."
    };
    let row = |result: &str| {
        row("Out of sync", result, cause.as_deref().unwrap_or("Their counts differ."))
    };
    if counts_match && count != right {
        let error = format!("Every server has {}, but should have {right}.", likes(count));
        return row(&error).with_remark(result).failed();
    }
    row(result).failed()
}

fn comments(run: &Run) -> Option<Outcome> {
    let written = *run.events_with_note(|note| matches!(note, Note::Commented { .. })).last()?;
    if let Some(event) = run.events_with_note(|note| note.describe().fact == "shows-early").first()
    {
        let outcome = Outcome::new(*event, "A reply appears before the comment that it answers.")
            .because("Causal delivery is off, so the reply does not wait.");
        return Some(outcome.row("comments", "The comments", "Out of order").failed());
    }
    let shown =
        run.events_with_note(|note| matches!(note, Note::Shown { .. })).pop().unwrap_or(written);
    let outcome =
        Outcome::new(shown.max(written), "No reply appears before the comment that it answers.");
    Some(outcome.row("comments", "The comments", "In order"))
}
