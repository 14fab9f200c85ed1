//! The narration of the clinics' scene: its rows, and the values of their placeholders.

use super::doctor;
use crate::guide::text_lessons::Part;
use crate::guide::text_lessons::pictures::PARTITION_ROW;
use lesson::kit::words::english_list;
use lesson::run::Trace;
use quorum::message::Note;
use quorum::record::Copy;
use quorum::{Quorum, guide};
use view::narration::{PictureRows, PlaceholderValue};

const ROWS: &str = include_str!("narration.txt");
/// The rows for the part that teaches write-back. The others do without that term.
const WRITE_BACK_ROWS: &str = include_str!("write_back.txt");

const PLACEHOLDERS: &[(&str, PlaceholderValue)] =
    &[("doctor", doctor_name), ("entry", entry), ("chart", stored_chart), ("result", result)];

pub(in crate::guide::text_lessons::pictures) fn rows(part: &Part) -> PictureRows {
    let texts: &[&str] = if part.shows("write-back") {
        &[PARTITION_ROW, WRITE_BACK_ROWS, ROWS]
    } else {
        &[PARTITION_ROW, ROWS]
    };
    PictureRows { texts, placeholders: PLACEHOLDERS }
}

/// Names the doctor at the event's clinic.
fn doctor_name(trace: &Trace, event: u32) -> String {
    trace.record(event).node.map(|node| doctor(node).name).unwrap_or_default()
}

/// Quotes the entry of the write that the event starts.
fn entry(trace: &Trace, event: u32) -> String {
    from_note(trace, event, |note| match note {
        Note::Asking { value, .. } | Note::Writing { value, .. } => {
            Some(format!("“{}”", guide::change_text(value)))
        }
        _ => None,
    })
}

/// Lists the chart that the event's clinic has afterward.
fn stored_chart(trace: &Trace, event: u32) -> String {
    let chart = trace.with_shot(event, |_: &Quorum, shot| {
        Some(entries(&shot.world.node(trace.record(event).node?).copy))
    });
    chart.flatten().unwrap_or_default()
}

/// Lists the chart with which the event answers a read.
fn result(trace: &Trace, event: u32) -> String {
    from_note(trace, event, |note| match note {
        Note::Answered { copy, .. } => Some(entries(copy)),
        _ => None,
    })
}

fn from_note(trace: &Trace, event: u32, text: fn(&Note) -> Option<String>) -> String {
    let found =
        trace.with_shot(event, |_: &Quorum, shot| shot.find_current_note(|_, note| text(note)));
    found.flatten().unwrap_or_default()
}

fn entries(copy: &Copy) -> String {
    let quoted: Vec<String> = guide::entries_in(copy).iter().map(|it| format!("“{it}”")).collect();
    if quoted.is_empty() { "no allergies".to_string() } else { english_list(&quoted) }
}
