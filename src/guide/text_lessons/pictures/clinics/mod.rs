//! Reads the doctors' operations from a quorum run. An add becomes a read and a write.

mod scene;
mod words;

use super::history::{History, Kind, Operation};
use super::people::Person;
use super::value::Value;
use lesson::draw::Color;
use lesson::draw::things::Outfit;
use lesson::kit::names::{letter, named};
use lesson::{Shot, pluralize};
use quorum::message::Note;
use quorum::record::Copy;
use quorum::{Quorum, guide};
pub(super) use scene::scene;
use sim::NodeId;
pub(super) use words::rows;

const CLINICS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];

fn doctor(node: NodeId) -> Person {
    let color = Color::Id([1, 4, 3][node.index()]);
    Person { node, name: named("Doctor", node), appearance: (color, Outfit::Doctor) }
}

fn chart(copy: &Copy) -> Value {
    Value::Chart(guide::entries_in(copy))
}

pub(super) fn history(_: &Quorum, shot: &Shot<'_, Quorum>) -> Option<History> {
    if shot.trace.cast.len() != CLINICS.len() {
        return None;
    }
    let mut history = History { stop: shot.event, ..History::default() };
    for (event, node, note) in shot.notes() {
        if let Some(open) = history.open(*node).filter(|it| it.note.is_empty()) {
            open.note = remark(note);
            open.source = source(*node, note);
        }
        record(&mut history, *event, *node, note);
    }
    // Adds take two bars each, which leaves no room for remarks.
    if history.operations.iter().any(|it| it.is_in_add) {
        history.operations.iter_mut().for_each(|it| it.note.clear());
    }
    history.has_loss = !lost(shot, &history).is_empty();
    Some(history)
}

fn record(history: &mut History, event: u32, node: NodeId, note: &Note) {
    let read = Operation::read(doctor(node), event);
    match note {
        Note::Reading { .. } => history.operations.push(read),
        Note::Asking { value, .. } if guide::is_add(value) => {
            history.operations.push(Operation { is_in_add: true, ..read });
        }
        Note::Asking { value, .. } | Note::Writing { value, .. } => {
            let open = history.open(node).map(|it| it.kind);
            // A write that first asks for the highest version is reported twice.
            if open != Some(Kind::Write) {
                let value = Value::Chart(guide::entries_of(value));
                let write = Operation::write(doctor(node), event, value);
                history.operations.push(Operation { is_in_add: open.is_some(), ..write });
            }
        }
        Note::WritingBack { copy, needs: 0, .. } | Note::Answered { copy, .. } => {
            history.end(node, event, Some(chart(copy)));
        }
        Note::Saved { .. } => {
            let value = history.open(node).and_then(|it| it.value.take());
            history.end(node, event, value);
        }
        Note::Refused { .. } => history.end(node, event, None),
        _ => {}
    }
}

/// Returns the text that explains an operation's result, if `note` has one.
fn remark(note: &Note) -> String {
    match note {
        Note::Saved { needs, .. } => format!(", {}", pluralize(*needs, "ACK")),
        Note::Refused { had, needs, .. } => format!(", {had} of {needs} replies"),
        Note::WritingBack { .. } => ", write back".to_string(),
        Note::Answered { heard, .. } => {
            let asked = CLINICS.iter().filter(|id| heard.iter().any(|it| it.0 == **id));
            let letters: Vec<String> = asked.map(|id| letter(id.0).to_string()).collect();
            format!(" from {}", letters.join(", "))
        }
        _ => String::new(),
    }
}

/// Returns the clinic that supplied a read's result, if `reader` itself replied with another copy.
fn source(reader: NodeId, note: &Note) -> Option<char> {
    let Note::Answered { copy, heard, .. } = note else { return None };
    let (supplier, _) = heard.iter().find(|(_, it)| it == copy)?;
    heard.iter().any(|(id, it)| *id == reader && it != copy).then(|| letter(supplier.0))
}

/// Returns the entries whose add is confirmed, but which no clinic has.
fn lost(shot: &Shot<'_, Quorum>, history: &History) -> Vec<String> {
    let kept = CLINICS.map(|id| guide::entries_in(&shot.world.node(id).copy)).concat();
    let adds = history.operations.iter().filter(|it| it.is_in_add && it.kind == Kind::Write);
    let added = adds.filter_map(|it| it.result(shot.event)?.entries().last());
    added.filter(|entry| !kept.contains(entry)).cloned().collect()
}
