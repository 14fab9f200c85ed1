//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::Paxos;
use crate::engine::ballot::Ballot;
use crate::engine::cast::{ROBOTS, acceptors};
use crate::engine::message::{Message, Note};
use crate::engine::protocol::Node;
use lesson::{Conditions, DerivedFact, Shot};
use sim::{NodeId, World};

pub(crate) const CONDITIONS: Conditions<Paxos> = Conditions {
    names: &[
        "retry",
        "overtaken-accept",
        "other-car",
        "no-quorum",
        "lost-quorum",
        "color",
        "color-to-report",
    ],
    holds,
    derived_facts,
};

fn holds(paxos: &Paxos, shot: &Shot<'_, Paxos>, name: &str) -> bool {
    let record = shot.trace.record(shot.event);
    let id = match name {
        "retry" => return is_retry(shot),
        "overtaken-accept" => return overtakes_accept(shot),
        "other-car" => {
            let car = record.message.map(|id| shot.payloads[id as usize].ballot().car);
            return car.is_some_and(|car| car != shot.world.history().current_car());
        }
        "no-quorum" => return record.node.is_some_and(|id| lacks_quorum(paxos, shot.world, id)),
        "lost-quorum" => {
            let is_stuck = |world| ROBOTS.into_iter().all(|id| lacks_quorum(paxos, world, id));
            return is_stuck(shot.world) && !is_stuck(shot.before);
        }
        "color" => record.message,
        "color-to-report" => record.sent.first().copied(),
        _ => None,
    };
    id.is_some_and(|id| matches!(shot.payloads[id as usize], Message::Promise(_, Some(_))))
}

/// Whether too few acceptors are running and connected to `robot` for it to paint.
fn lacks_quorum(paxos: &Paxos, world: &World<Paxos>, robot: NodeId) -> bool {
    let can_answer = |id: &NodeId| {
        world.is_up(*id) && world.is_link_intact(robot, *id) && world.is_link_intact(*id, robot)
    };
    acceptors(paxos.0.n).filter(can_answer).count() < paxos.0.largest_quorum().into()
}

/// Whether the robot that acts, or whose message arrives, is past its first try.
fn is_retry(shot: &Shot<'_, Paxos>) -> bool {
    let record = shot.trace.record(shot.event);
    let sender = record.message.map(|id| shot.trace.messages[id as usize].name.from);
    record.node.into_iter().chain(sender).any(|node| match shot.world.node(node) {
        Node::Proposer(proposer) => proposer.attempts.values().any(|attempt| attempt.tries > 1),
        _ => false,
    })
}

/// Whether a Prepare arrives while an Accept of a lower ballot is on its way to the same acceptor.
fn overtakes_accept(shot: &Shot<'_, Paxos>) -> bool {
    let record = shot.trace.record(shot.event);
    let Some(Message::Prepare(ballot)) = record.message.map(|id| shot.payloads[id as usize]) else {
        return false;
    };
    shot.visible_messages().iter().any(|(flight, sent)| {
        let Message::Accept(vote) = sent.message else { return false };
        let is_lower = vote.ballot.car == ballot.car && vote.ballot.number < ballot.number;
        is_lower && flight.is_in_transit() && Some(sent.to) == record.node
    })
}

/// Returns these facts:
///
/// - `forgets-promise`, `forgets-color`: An acceptor restarts without that.
/// - `breaks-promise`: It accepts a lower ballot than one that it has promised.
/// - `lowers-ballot`: It accepts a lower ballot than one that it has accepted.
fn derived_facts(_: &Paxos, shot: &Shot<'_, Paxos>) -> Vec<DerivedFact> {
    let mut facts = Vec::new();
    for (index, &(event, node, ref note)) in shot.notes().iter().enumerate() {
        let mut add = |id| facts.push(DerivedFact::new(id, event, node));
        match note {
            Note::ForgotPromises => add("forgets-promise"),
            Note::ForgotVotes => add("forgets-color"),
            Note::Accepted(vote) => {
                let is_higher =
                    |it: Ballot| it.car == vote.ballot.car && it.number > vote.ballot.number;
                for (.., earlier) in shot.notes()[..index].iter().filter(|it| it.1 == node) {
                    match *earlier {
                        Note::Promised(ballot) if is_higher(ballot) => add("breaks-promise"),
                        Note::Accepted(other) if is_higher(other.ballot) => add("lowers-ballot"),
                        _ => {}
                    }
                }
            }
            _ => {}
        }
    }
    facts
}
