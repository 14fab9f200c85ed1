//! Builds the status line, which is the live verdict above the scene. The line says whether the
//! read quorum and the write quorum overlap. That protects only a confirmed write, so it also says
//! if the latest one has failed.

use crate::engine::message::{Note, OpKind};
use crate::{Handoff, Line, Quorum};
use lesson::Shot;
use lesson::draw::Color;

pub(super) fn verdict(lesson: &Quorum, shot: &Shot<'_, Quorum>) -> (String, Color) {
    let Quorum { r, w, n, .. } = lesson;
    let counting_rules = [Line::WaitForW, Line::WaitForR, Line::CountOnce];
    let has_failed = shot.latest_note(|_, note| match note {
        Note::Refused { ask: OpKind::Write, sent: true, .. } => Some(true),
        Note::Saved { .. } => Some(false),
        _ => None,
    });
    if !lesson.quorums_overlap() {
        (format!("{r} + {w} ≤ {n}: a read can miss a write"), Color::Bad)
    } else if !counting_rules.into_iter().all(|rule| lesson.is_enabled(rule)) {
        (format!("{r} + {w} > {n}, but a rule is off"), Color::Bad)
    } else if lesson.handoff == Handoff::Sloppy {
        (format!("{r} + {w} > {n}, but hints count too"), Color::Warn)
    } else if has_failed == Some(true) {
        (format!("{r} + {w} > {n}, but the write failed"), Color::Warn)
    } else {
        (format!("{r} + {w} > {n}: quorums overlap"), Color::Answer)
    }
}
