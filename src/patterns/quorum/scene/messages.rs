//! The tracks of the active coordinator, and the messages on them.

use super::chart::{allergies, capitalized, contents, short_version, version};
use super::clinic::is_current;
use super::{NO_QUORUMS, NO_REPAIR, SceneContext, WRITE, color};
use crate::draw::{Cargo, Color, Flight, Progress, Scene, Track};
use crate::lesson::Sent;
use crate::patterns::quorum::Quorum;
use crate::patterns::quorum::message::{Ask, Message};
use crate::patterns::quorum::record::{Copy, letter};
use crate::sim::{NodeId, OpId};

pub(super) fn add_tracks(set: &SceneContext<'_>, scene: &mut Scene) {
    let ask = set.requests.active();
    let Some(request) = set.requests.latest(ask) else { return };
    for id in set.nodes() {
        let (key, track) = (format!("track-{ask:?}-{}", id.0), set.layout.to_clinic(ask, id));
        if set.shot.is_cut(request.op.at, id) {
            scene.add_cut(&key, &track);
        } else if request.counts(id) {
            scene.add(track.used(key, color(ask)));
        } else if set.lesson.is_replica(id) {
            scene.add(track.idle(key));
        }
    }
}

pub(super) fn add_messages(set: &SceneContext<'_>, scene: &mut Scene) {
    for (flight, sent) in set.shot.flights() {
        if set.shot.has_cue(NO_REPAIR) && matches!(sent.message, Message::Repair { .. }) {
            continue;
        }
        let (track, mut cargo) = (track(set, &sent), cargo(set, sent.message));
        if set.layout.clinic(NodeId(0)).width < 100.0 {
            // A full label would cover the neighboring tracks.
            cargo.label.clone_from(&cargo.short);
        }
        if flight.progress == Progress::Arrived && cargo.color == Some(Color::Bad) {
            scene.send(flight, track, cargo);
        } else if is_obsolete(set, flight, sent.message) {
            let label = obsolete_label(set, &sent);
            scene.deliver(flight, track, Cargo { color: cargo.color, ..label });
        } else {
            scene.deliver(flight, track, cargo);
        }
    }
}

/// Returns the label of an obsolete message. The label is empty unless the message explains a stale
/// chart: the latest write, or a reply that would have changed the answer.
fn obsolete_label(set: &SceneContext<'_>, sent: &Sent<'_, Quorum>) -> Cargo {
    let latest = |ask: Ask, op: &OpId| set.requests.latest(ask).filter(|it| it.op == *op);
    match sent.message {
        Message::Write { op, .. } if latest(Ask::Write, op).is_some() => {
            Cargo::new(format!("slow write to {}", letter(sent.to.0)), "slow")
        }
        Message::Has { op, copy, .. } if set.layout.is_wide() => {
            let answer = latest(Ask::Read, op).and_then(|read| read.answer());
            if answer.is_some_and(|it| !it.covers(copy.newest(), set.lesson.conflict)) {
                Cargo::new(format!("{}, too late", short_version(copy)), "late")
            } else {
                Cargo::default()
            }
        }
        _ => Cargo::default(),
    }
}

/// Returns whether a message is obsolete: a reply that comes too late to count, or part of a
/// request that a newer request has replaced.
fn is_obsolete(set: &SceneContext<'_>, flight: Flight, message: &Message) -> bool {
    let active = set.requests.latest(set.requests.active());
    let is_open = |op: &OpId| {
        let mut entries = set.shot.world.history().entries();
        entries.any(|(id, entry)| id == *op && entry.ended.is_none())
    };
    let is_moot = match message {
        Message::Ack { op, .. } | Message::Has { op, .. } => !is_open(op),
        Message::Write { op, .. } | Message::Read { op, .. } => {
            !is_open(op) && active.is_some_and(|request| request.op != *op)
        }
        _ => false,
    };
    is_moot && matches!(flight.progress, Progress::Moving(_))
}

/// Returns a message's track. Messages of a request whose coordinator is drawn run between that
/// coordinator and a clinic. All others run from clinic to clinic.
fn track(set: &SceneContext<'_>, sent: &Sent<'_, Quorum>) -> Track {
    let is_shown = |ask: Ask| set.layout.is_wide() || ask == set.requests.active();
    let at_home = |ask: Ask, home: NodeId| {
        is_shown(ask) && set.requests.latest(ask).is_some_and(|request| request.op.at == home)
    };
    let seat = |op: &OpId| {
        let entry = set.shot.world.history().entries().find(|(id, _)| id == op);
        entry.map(|(_, entry)| entry.ask).filter(|ask| at_home(*ask, op.at))
    };
    let write = set.requests.write.as_ref().filter(|_| !is_shown(Ask::Write));
    let track = match sent.message {
        Message::Write { op, .. } if write.is_some_and(|write| write.op == *op) => {
            Some(set.layout.bypass(sent.to))
        }
        Message::Write { op, .. } | Message::Hint { op, .. } | Message::Read { op, .. } => {
            seat(op).map(|ask| set.layout.to_clinic(ask, sent.to))
        }
        Message::Ack { op, .. } | Message::Has { op, .. } => {
            seat(op).map(|ask| set.layout.to_clinic(ask, sent.from).reversed())
        }
        Message::Repair { .. } => {
            at_home(Ask::Read, sent.from).then(|| set.layout.to_clinic(Ask::Read, sent.to))
        }
        Message::Replay { .. } | Message::Replayed { .. } | Message::Sync { .. } => None,
    };
    track.unwrap_or_else(|| set.layout.between(sent.from, sent.to))
}

fn cargo(set: &SceneContext<'_>, message: &Message) -> Cargo {
    let carrying = |verb: &str, copy: &Copy| {
        Cargo::new(format!("{verb}: {}", capitalized(&allergies(copy))), short_version(copy))
    };
    match message {
        Message::Write { copy, .. } => {
            Cargo::new(format!("Write {}", version(copy)), short_version(copy)).colored(WRITE)
        }
        Message::Hint { copy, owner, .. } => carrying(&format!("For {}", letter(owner.0)), copy),
        Message::Ack { .. } | Message::Replayed { .. } => Cargo::new("ACK", "ACK").colored(WRITE),
        Message::Read { .. } => Cargo::new("Read", "Read").colored(color(Ask::Read)),
        Message::Has { copy, .. } => {
            let is_harmful = set.shot.has_cue(NO_QUORUMS) && !is_current(set, copy);
            let color = if is_harmful { Color::Bad } else { color(Ask::Read) };
            Cargo::new(contents(copy), short_version(copy)).colored(color)
        }
        Message::Repair { copy } => carrying("Repair", copy),
        Message::Replay { copy } => carrying("Hint", copy),
        Message::Sync { .. } => Cargo::default(),
    }
}
