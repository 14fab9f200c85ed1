//! Checks the narration rows of the text lessons' own pictures against the facts of their runs.

use super::side_by_side::{lesson_part, steps_of};
use crate::selectors::Layout;
use lesson::Shot;
use lesson::run::Trace;
use lesson::run::trace::RecordKind;
use patternscope::guide::text_lessons::{self, pictures::Pictures};
use quorum::Quorum;
use quorum::message::{Message, Note};
use sim::OpId;
use std::path::Path;
use std::rc::Rc;
use view::narration::{PictureRows, Table};

/// A side that has a picture of its own.
struct Side {
    part: usize,
    trace: Rc<Trace>,
    /// The event of its outcome.
    end: u32,
    rows: PictureRows,
}

impl Side {
    fn table(&self) -> Table {
        Table::of(&self.trace).with_picture(self.rows, &self.trace)
    }
}

fn sides() -> Vec<Side> {
    let mut all = Vec::new();
    for part in text_lessons::all().iter().flat_map(|lesson| &lesson.parts) {
        let playback = super::side_by_side::excerpts(&part.excerpts());
        for run in &playback.demonstration.runs {
            all.extend(Pictures::of(run, part).map(|pictures| Side {
                part: part.number,
                trace: run.trace.clone(),
                end: run.outcome.event,
                rows: pictures.played().rows,
            }));
        }
    }
    all
}

#[test]
fn every_row_of_a_picture_is_well_formed_and_applies_to_an_event() {
    let (mut unused, mut used) = (Vec::new(), Vec::new());
    for side in sides() {
        assert_eq!(Table::picture_errors(side.rows, &side.trace), [""; 0]);
        let table = side.table();
        let own_count = table.rows().len() - Table::of(&side.trace).rows().len();
        unused.extend(table.rows()[..own_count].iter().map(|row| row.source));
        used.extend((1..=side.end).map(|event| table.row(&side.trace, event).source));
    }
    assert!(!unused.is_empty());
    unused.retain(|row| !used.contains(row));
    assert_eq!(unused, [""; 0]);
}

#[test]
fn the_rows_of_the_clinics_use_the_names_of_their_pattern() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/guide/text_lessons/pictures");
    let catalog = test_catalog::catalog();
    for table in ["clinics/narration.txt", "clinics/write_back.txt"] {
        let (lesson, path) = (catalog.get("quorum").unwrap(), folder.join(table));
        assert!(path.is_file(), "{table}");
        assert_eq!(Layout::Narration.errors(lesson, &path, Vec::new()), [""; 0]);
    }
}

#[test]
fn the_first_ack_of_a_write_back_counts() {
    let playback = lesson_part(text_lessons::named("consistency").unwrap().part(13).unwrap());
    let (step, _, end) = steps_of(&playback)
        .into_iter()
        .find(|(step, _, end)| {
            step.acting_side(*end) == Some(1) && step.event_and_time(1, *end).0 == 23
        })
        .expect("a step to that ACK");
    let words = step.subtitle(end).unwrap();
    assert!(words.contains("ACK counts, but the read at Clinic B needs another"), "{words}");
}

/// Whether `op` has reported, before this event, a note for which `is_end` holds.
fn has_noted(shot: &Shot<'_, Quorum>, op: OpId, ended: fn(&Note) -> Option<OpId>) -> bool {
    shot.notes().iter().any(|(event, _, note)| *event < shot.event && ended(note) == Some(op))
}

fn ended_request(note: &Note) -> Option<OpId> {
    match note {
        Note::Saved { op, .. } | Note::Answered { op, .. } | Note::Refused { op, .. } => Some(*op),
        _ => None,
    }
}

fn ended_query(note: &Note) -> Option<OpId> {
    match note {
        Note::Writing { op, .. } | Note::WritingBack { op, .. } => Some(*op),
        _ => ended_request(note),
    }
}

/// Whether the message of this event changes a chart, or reaches a request that waits for it.
fn has_effect(shot: &Shot<'_, Quorum>) -> Option<bool> {
    let record = shot.trace.record(shot.event);
    let node = record.node.filter(|_| record.kind == RecordKind::Deliver)?;
    Some(match &shot.payloads[record.message? as usize] {
        Message::Read { .. } => true,
        Message::Ack { op, .. } => !has_noted(shot, *op, ended_request),
        Message::Has { op, .. } => !has_noted(shot, *op, ended_query) || !record.sent.is_empty(),
        _ => shot.before.node(node).copy != shot.world.node(node).copy,
    })
}

#[test]
fn a_step_denies_the_effect_of_a_message_exactly_if_it_has_none() {
    let denials = ["no longer needed", "too late", "keeps its chart", "already has"];
    let mut counts = [0, 0];
    for side in sides() {
        let table = side.table();
        for event in 1..=side.end {
            let effect = side.trace.with_shot(event, |_, shot| has_effect(shot));
            let Some(has_effect) = effect.flatten() else { continue };
            let words = table.row(&side.trace, event).step_words(&side.trace, event);
            let words = words.unwrap_or_else(|| panic!("part {}, event {event}", side.part));
            let denies = denials.iter().any(|it| words.contains(it));
            assert_ne!(denies, has_effect, "part {}, event {event}: {words}", side.part);
            counts[usize::from(has_effect)] += 1;
        }
    }
    assert!(counts.iter().all(|count| *count > 0), "{counts:?}");
}
