//! Each node's state for its highest car as text, for the inspector and the diagram.

use crate::Paxos;
use crate::engine::acceptor::Slot;
use crate::engine::ballot::{Car, FIRST_CAR};
use crate::engine::cast::code;
use crate::engine::proposer::{Phase, Proposer};
use crate::engine::protocol::{Node, slot};
use crate::settings::Settings;
use lesson::{Card, Row, Tone};
use pieces::cards::{self, recent};
use sim::{NodeId, World};
use std::fmt::Display;

pub(crate) fn card(settings: &Settings, world: &World<Paxos>, node: NodeId) -> Card {
    let car = highest_car(world.node(node));
    let mut rows = match world.node(node) {
        Node::Proposer(proposer) => proposer_rows(settings, proposer, car),
        Node::Acceptor(_) => acceptor_rows(settings, slot(world, node, car)),
    };
    rows.extend((car != FIRST_CAR).then(|| Row::durable("car", car)));
    cards::card(rows, world.slot(node).status)
}

pub(crate) fn badge(world: &World<Paxos>, node: NodeId) -> (String, Tone) {
    let car = highest_car(world.node(node));
    let color = match world.node(node) {
        Node::Proposer(proposer) => proposer.painted.get(&car).copied(),
        Node::Acceptor(_) => slot(world, node, car).accepted.map(|vote| vote.color),
    };
    (color.map_or_else(String::new, |color| color.to_string()), Tone::Plain)
}

fn highest_car(node: &Node) -> Car {
    let car = match node {
        Node::Proposer(it) => it.ballots.keys().next_back().max(it.painted.keys().next_back()),
        Node::Acceptor(it) => it.cars.keys().next_back(),
    };
    car.copied().unwrap_or(FIRST_CAR)
}

fn proposer_rows(settings: &Settings, proposer: &Proposer, car: Car) -> Vec<Row> {
    let mut rows = vec![Row::durable("painted", or_none(proposer.painted.get(&car)))];
    if settings.is_paxos() {
        rows.push(Row::durable("ballot", proposer.ballots.get(&car).copied().unwrap_or(0)));
    }
    if let Some(attempt) = proposer.attempts.get(&car) {
        let senders = attempt.replies.iter().map(|reply| code(reply.from).to_string());
        rows.extend([
            Row::volatile("own color", attempt.own_color),
            Row::volatile("phase", activity(attempt.phase)),
            Row::volatile("tries", attempt.tries),
            Row::volatile("replies", recent(senders)),
        ]);
    }
    rows
}

fn acceptor_rows(settings: &Settings, slot: Slot) -> Vec<Row> {
    if !settings.is_paxos() {
        return vec![Row::durable("accepted", or_none(slot.accepted.map(|vote| vote.color)))];
    }
    vec![Row::durable("accepted", or_none(slot.accepted)), Row::durable("promised", slot.promised)]
}

pub(crate) fn activity(phase: Phase) -> &'static str {
    match phase {
        Phase::Preparing => "waiting for promises",
        Phase::Accepting => "waiting for accepts",
        Phase::BackingOff(_) => "backing off",
    }
}

fn or_none(value: Option<impl Display>) -> String {
    value.map_or_else(|| "none".to_string(), |value| value.to_string())
}
