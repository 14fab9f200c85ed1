//! The status line above the scene (`Scene::verdict_line`), such as "Servers show 1 of 2 likes".
//! Its color says whether the running servers' counts are right.

use super::{Accuracy, SceneContext, cells};
use crate::engine::message::Note;
use lesson::draw::Color;

/// Maximum length of the status line, in characters.
pub(super) const VERDICT_MAX: usize = 32;

impl SceneContext<'_> {
    pub(super) fn verdict(&self) -> (String, Color) {
        let up = || self.lesson.ids().filter(|id| !self.is_down(*id));
        let counts = || up().map(|id| self.shown_count(id));
        let (Some(least), Some(most)) = (counts().min(), counts().max()) else {
            return ("No server is running".to_string(), Color::MutedText);
        };
        let text = if self.is_about_comments {
            let notes = self.shot.notes().iter();
            let written = notes.filter(|(.., note)| matches!(note, Note::Commented { .. }));
            sentence([least, most], written.count() as i128, "comment")
        } else {
            sentence([least, most], self.expected_count(), "like")
        };
        let color = if up().any(|id| self.accuracy(id) == Accuracy::Wrong) {
            Color::Bad
        } else if !self.clicks.is_empty() && up().all(|id| self.accuracy(id) == Accuracy::Right) {
            Color::Answer
        } else {
            Color::MutedText
        };
        (text, color)
    }
}

/// Compares the range of the servers' counts with the `right` count of `noun`.
fn sentence([least, most]: [i128; 2], right: i128, noun: &str) -> String {
    let short = |count: i128| cells::fit_number(count, 40.0);
    let (shown, plural) = (short(most), |count| if count == 1 { "" } else { "s" });
    let text = if least < most {
        format!("A server has {} {noun}{}, another {shown}", short(least), plural(least))
    } else if most == right {
        format!("Servers show {shown} {noun}{}", plural(right))
    } else if (0..right).contains(&most) {
        format!("Servers show {shown} of {} {noun}{}", short(right), plural(right))
    } else {
        format!("Servers show {shown} {noun}{}, not {}", plural(most), short(right))
    };
    if text.chars().count() <= VERDICT_MAX {
        return text;
    }
    if least < most {
        return format!("From {} to {shown} {noun}s", short(least));
    }
    format!("{shown} of {} {noun}{}", short(right), plural(right))
}
