//! The sentence of each note. It follows the event's caption, which `captions.rs` writes.

use super::actors::doctor;
use super::events::chart_is_full;
use super::names::{brief_contents, copy_label, read_result, reply_count, version_label};
use crate::Quorum;
use crate::engine::algorithm::Line;
use crate::engine::chart::is_chart;
use crate::engine::message::{Note, OpKind};
use crate::engine::record::{Copy, Version, clinic};
use lesson::kit::words::pluralize;
use sim::World;
use std::fmt;

/// Returns the sentence of a note, with the name that the scene gives its doctor.
pub(crate) fn note_sentence(quorum: &Quorum, world: &World<Quorum>, note: &Note) -> String {
    match note {
        Note::Saved { op, version, needs, .. } => saved(&doctor(world, *op), *version, *needs),
        Note::Answered { op, copy, heard, .. } => {
            let reason = if quorum.is_enabled(Line::WriteBack) {
                "That completes the write-back, so "
            } else if copy.items().len() > 1 || heard.iter().all(|(_, it)| it == copy) {
                ""
            } else if quorum.is_enabled(Line::NewestCopy) {
                "The newest wins: "
            } else {
                "The first wins: "
            };
            reason.to_string() + &answered(&doctor(world, *op), copy)
        }
        _ => note.to_string(),
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            Note::Reading { needs, .. } => asking("The read", "the clinics' charts", *needs),
            Note::Asking { value, needs, .. } => {
                let wanted = if is_chart(value) { "the chart" } else { "the highest version" };
                asking("First, the write", wanted, *needs)
            }
            Note::Writing { version, value, to, needs, .. } => {
                writing(value, *version, *to, *needs)
            }
            Note::WritingBack { copy, needs: 0, .. } => format!("It read {}.", copy_label(copy)),
            Note::WritingBack { copy, needs, .. } => format!(
                "Before it answers, the read coordinator writes {} back and waits for {}.",
                brief_contents(copy),
                pluralize(*needs, "ACK")
            ),
            Note::Saved { version, needs, .. } => saved("the doctor", *version, *needs),
            Note::Answered { copy, .. } => answered("The doctor", copy),
            _ if self.is_full_chart() => chart_is_full(),
            Note::Refused { ask, had, needs, sent, .. } => {
                let needs = if *sent { pluralize(*needs, "ACK") } else { reply_count(*needs) };
                let had = if *had == 0 { "none" } else { &format!("only {had}") };
                let fails = match (ask, sent) {
                    (OpKind::Read, _) => "read fails",
                    (OpKind::Write, true) => "write fails. Nothing is undone",
                    (OpKind::Write, false) => "write fails before it is sent",
                };
                format!("It needs {needs}, but {had} came in time, so the {fails}.")
            }
            Note::Stale { owner, .. } => clinic(*owner) + " is sent a repair.",
            Note::Hinted { owner, version } => {
                format!("It keeps {} as a hint for {}.", version_label(*version), clinic(*owner))
            }
            Note::HandedOver { version, .. } => {
                format!("It has delivered {}, so it deletes that hint.", version_label(*version))
            }
        })
    }
}

fn asking(opening: &str, wanted: &str, needs: u16) -> String {
    format!("{opening} coordinator asks for {wanted} and waits for {}.", reply_count(needs))
}

fn writing(value: &str, version: Version, to: u16, needs: u16) -> String {
    let content = if is_chart(value) { "a new chart" } else { &format!("“{value}”") };
    let acks = pluralize(needs, "acknowledgment");
    let wait = if needs == 0 { "" } else { &format!(" and waits for {acks}") };
    let to = pluralize(to, "clinic");
    format!("The write coordinator sends {content} ({}) to {to}{wait}.", version_label(version))
}

fn saved(doctor: &str, version: Version, needs: u16) -> String {
    let version = version_label(version);
    let reason = match needs {
        0 => return format!("It reports {version} as saved without any ACK."),
        1 => "One is enough",
        _ => &format!("That makes {needs}"),
    };
    format!("{reason}, so {doctor} is told that {version} is saved.")
}

fn answered(doctor: &str, copy: &Copy) -> String {
    format!("{doctor} sees {}.", read_result(copy))
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Reading { .. } | Note::Asking { .. } => &["asks"],
        Note::Writing { .. } => &["sends"],
        Note::WritingBack { needs: 1.., .. } => &["writes"],
        Note::Stale { .. } => &["is sent"],
        _ => &[],
    }
}
