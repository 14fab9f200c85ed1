//! The status line above the scene (`Scene::verdict`), such as "Likes given 2 · shown 1, 1". Its
//! color says whether the running servers' counts are right. A long list of counts is shortened to
//! a range.

use super::{Accuracy, SceneContext, cells};
use crate::draw::Color;
use crate::engine::message::Note;

/// Maximum length of the status line, in characters.
pub(super) const VERDICT_MAX: usize = 32;

impl SceneContext<'_> {
    pub(super) fn verdict(&self) -> (String, Color) {
        let up = || self.lesson.ids().filter(|id| !self.is_down(*id));
        let counts = || up().map(|id| self.shown_count(id));
        let short = |count: i128| cells::fit_number(count, 40.0);
        let given = if self.is_about_comments {
            let notes = self.shot.notes().iter();
            let written = notes.filter(|(.., note)| matches!(note, Note::Commented { .. }));
            format!("Comments {}", short(written.count() as i128))
        } else {
            format!("{} {}", self.expected_label(), short(self.expected_count()))
        };
        let (Some(least), Some(most)) = (counts().min(), counts().max()) else {
            return (format!("{given} · no server up"), Color::Soft);
        };
        let each: Vec<String> = counts().map(short).collect();
        let mut text = format!("{given} · shown {}", each.join(", "));
        if text.chars().count() > VERDICT_MAX {
            let upto = if least < most { format!(" to {}", short(most)) } else { String::new() };
            text = format!("{given} · shown {}{upto}", short(least));
        }
        let color = if up().any(|id| self.accuracy(id) == Accuracy::Wrong) {
            Color::Bad
        } else if !self.clicks.is_empty() && up().all(|id| self.accuracy(id) == Accuracy::Right) {
            Color::Answer
        } else {
            Color::Soft
        };
        (text, color)
    }
}
