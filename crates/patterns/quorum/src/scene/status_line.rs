//! Builds the status line, which is the live verdict above the scene. The line says whether the
//! read quorum and the write quorum overlap.

use crate::{Handoff, Line, Quorum};
use lesson::draw::Color;

pub(super) fn verdict(lesson: &Quorum) -> (String, Color) {
    let Quorum { r, w, n, .. } = lesson;
    let counting_rules = [Line::WaitForW, Line::WaitForR, Line::CountOnce];
    if !lesson.quorums_overlap() {
        (format!("{r} + {w} ≤ {n}: a read can miss a write"), Color::Bad)
    } else if !counting_rules.into_iter().all(|rule| lesson.is_enabled(rule)) {
        (format!("{r} + {w} > {n}, but a rule is off"), Color::Bad)
    } else if lesson.handoff == Handoff::Sloppy {
        (format!("{r} + {w} > {n}, but hints count too"), Color::Warn)
    } else {
        (format!("{r} + {w} > {n}: quorums overlap"), Color::Answer)
    }
}
