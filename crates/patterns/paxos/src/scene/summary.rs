//! Describes the scene for screen readers: the key fact, and then one sentence for each node.

use super::{View, headline};
use crate::engine::ballot::for_car;
use crate::engine::cast::{ROBOTS, codes};
use crate::engine::protocol::{attempt, slot};
use crate::text::cards::activity;
use sim::NodeId;

pub(super) fn text(view: &View<'_>) -> String {
    let mut text = format!("So far{}, {}.", for_car(view.car), headline::choice(view).words);
    if view.history.is_ruined() {
        text += " The car is ruined.";
    }
    if let Some(overlap) = headline::overlap(view) {
        text += &format!(" {} quorums.", overlap.words);
    }
    for id in ROBOTS {
        text += &format!(" {} {}.", view.shot.trace.name(id), robot(view, id));
    }
    for id in view.acceptors() {
        text += &format!(" {} {}.", view.shot.trace.name(id), acceptor(view, id));
    }
    text
}

fn robot(view: &View<'_>, id: NodeId) -> String {
    if let Some(color) = view.half(id) {
        return format!("has painted its half {color}");
    }
    let Some(round) = view.round(id) else { return "has no proposal".into() };
    let Some(attempt) = attempt(view.shot.world, id, view.car) else {
        return "has given up".into();
    };
    let verb = if round.adopted.is_some() { "has adopted" } else { "proposes" };
    let mut text = format!("{verb} {}", round.color());
    if view.settings.is_paxos() {
        text += &format!(" in ballot {}", round.ballot.number);
    }
    if !round.promises.is_empty() {
        text += &format!(", which {} promised,", codes(&round.heard()));
    }
    format!("{text} and is {}", activity(attempt.phase))
}

fn acceptor(view: &View<'_>, id: NodeId) -> String {
    let slot = slot(view.shot.world, id, view.car);
    let accepted = match slot.accepted {
        Some(vote) if view.settings.is_paxos() => format!("accepted {vote}"),
        Some(vote) => format!("holds {}", vote.color),
        None => "holds no color".to_string(),
    };
    match slot.promised {
        0 => accepted,
        promised => format!("{accepted} and has promised ballot {promised}"),
    }
}
