//! The id, flag and sentence of each note. The sentence follows the event's caption, which
//! `captions.rs` writes.

use super::actors::{clinic, doctor};
use super::events::{chart_is_full, quorum_flag, shortfall_flag};
use super::names::{brief_contents, copy_label, read_result, reply_count, version_label};
use crate::Quorum;
use crate::engine::algorithm::Line;
use crate::engine::chart::is_chart;
use crate::engine::message::{Note, OpKind};
use crate::engine::record::{Copy, Version};
use lesson::kit::words::pluralize;
use lesson::{Caption, Tone, caption};
use pieces::{NoteKind, describe, fact};
use sim::World;

/// Returns the sentence of a note, with the name that the scene gives its doctor.
pub(crate) fn note_sentence(quorum: &Quorum, world: &World<Quorum>, note: &Note) -> Caption {
    match note {
        Note::Saved { op, version, needs, .. } => saved(doctor(world, *op), *version, *needs),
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
            caption!("{reason}{}", answered(doctor(world, *op), copy))
        }
        _ => note.caption(),
    }
}

describe! {
    impl Note as NoteKind with captions, quorum: &Quorum {
        Note::Reading { op, needs } => fact("reads").begins(op).sending(&["asks"]),
            "{}", asking("The read", "the clinics' charts", needs);
        Note::Asking { op, ref value, needs } if is_chart(value) =>
            fact("adds").begins(op).sending(&["asks"]),
            "{}", asking("First, the write", "the chart", needs);
        Note::Asking { op, needs, .. } => fact("asks-first").begins(op).sending(&["asks"]),
            "{}", asking("First, the write", "the highest version", needs);
        Note::Writing { op, version, ref value, to, needs } =>
            fact(if is_chart(value) { "writes-chart" } else { "writes" }).begins(op)
                .sending(&["sends"]), "{}", writing(value, version, to, needs);
        Note::WritingBack { ref copy, needs: 0, .. } => fact("has-read-chart"),
            "It read {}.", copy_label(copy);
        Note::WritingBack { ref copy, needs, .. } => fact("writes-back").sending(&["writes"]),
            "Before it answers, the read coordinator writes {} back and waits for {}.",
            brief_contents(copy), pluralize(needs, "ACK");
        Note::Saved { op, version, needs, .. } =>
            fact("confirmed").completes(op).flag(quorum_flag('W', needs, quorum.w), Tone::Plain),
            "{}", saved("the doctor".into(), version, needs);
        Note::Answered { op, ref copy, needs, .. } =>
            fact("answered").completes(op).flag(read_flag(quorum, needs), Tone::Plain),
            "{}", answered("The doctor".into(), copy);
        ref note @ Note::Refused { .. } if note.is_full_chart() =>
            fact("chart-full").flag("full", Tone::Plain), "{}", chart_is_full();
        Note::Refused { ask: OpKind::Read, had, needs, sent, .. } =>
            fact("read-fails").flag(shortfall_flag(had, needs), Tone::Plain),
            "{}, so the read fails.",
            shortfall(had, if sent { pluralize(needs, "ACK") } else { reply_count(needs) });
        Note::Refused { ask: OpKind::Write, had, needs, sent: true, .. } =>
            fact("write-fails").flag(shortfall_flag(had, needs), Tone::Plain),
            "{}, so the write fails. Nothing is undone.", shortfall(had, pluralize(needs, "ACK"));
        Note::Refused { ask: OpKind::Write, had, needs, sent: false, .. } =>
            fact("write-fails").flag(shortfall_flag(had, needs), Tone::Plain),
            "{}, so the write fails before it is sent.", shortfall(had, reply_count(needs));
        Note::Stale { owner, .. } => fact("repairs").sending(&["is sent"]),
            "{} is sent a repair.", clinic(owner);
        Note::Hinted { owner, version } => fact("keeps-hint"),
            "It keeps {} as a hint for {}.", version_label(version), clinic(owner);
        Note::HandedOver { version, .. } => fact("hint-delivered"),
            "It has delivered {}, so it deletes that hint.", version_label(version);
    }
}

/// Returns the flag of an answered read, which with write-back ends at a write quorum.
fn read_flag(quorum: &Quorum, received: u16) -> String {
    let (letter, size) = if quorum.write_back { ('W', quorum.w) } else { ('R', quorum.r) };
    quorum_flag(letter, received, size)
}

fn shortfall(had: u16, needs: String) -> Caption {
    let had = if had == 0 { caption!("none") } else { caption!("only {had}") };
    caption!("It needs {needs}, but {had} came in time")
}

fn asking(opening: &'static str, wanted: &'static str, needs: u16) -> Caption {
    caption!("{opening} coordinator asks for {wanted} and waits for {}.", reply_count(needs))
}

fn writing(value: &str, version: Version, to: u16, needs: u16) -> Caption {
    let content = if is_chart(value) {
        caption!("a new chart")
    } else {
        caption!("“{}”", Caption::value(&value))
    };
    let acks = pluralize(needs, "acknowledgment");
    let wait = if needs == 0 { Caption::EMPTY } else { caption!(" and waits for {acks}") };
    let to = pluralize(to, "clinic");
    caption!("The write coordinator sends {content} ({}) to {to}{wait}.", version_label(version))
}

fn saved(doctor: Caption, version: Version, needs: u16) -> Caption {
    let version = version_label(version);
    let reason = match needs {
        0 => return caption!("It reports {version} as saved without any ACK."),
        1 => caption!("One is enough"),
        _ => caption!("That makes {needs}"),
    };
    caption!("{reason}, so {doctor} is told that {version} is saved.")
}

fn answered(doctor: Caption, copy: &Copy) -> Caption {
    caption!("{doctor} sees {}.", read_result(copy))
}
