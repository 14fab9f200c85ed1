//! The unchanged chapters of a story, as a [`Story`](telling::Story) derives them. A chapter has a
//! link, a narration and questions.
//!
//! A chapter is one fixed link, so its run is always the same. Each step of its narration, called a
//! part, can therefore be tied to an event number.
//!
//! All other runs are narrated by [`Lesson::beats`](super::Lesson::beats). There, a part appears
//! when its trigger condition is met, not at a fixed event.

use super::direction::SceneOptions;
use super::telling::{self, Telling};
use crate::draw::Color;
use crate::link::Link;

/// The chapters of a pattern, and the settings that are shown above its scene.
#[derive(Copy, Clone, Debug)]
pub struct Storyboard {
    /// The chapters, in order.
    pub chapters: &'static [Chapter],
    /// The settings that are shown above the scene, as (parameter name, short label) pairs. A
    /// parameter is left out while it does not [apply](super::Param::applies).
    pub shown_settings: &'static [(&'static str, &'static str)],
    /// Display names for the values of settings, as (value in a link, display name) pairs. A value
    /// that is written as `setting=value` gets the name only in that setting.
    pub value_names: &'static [(&'static str, &'static str)],
    /// The colored words. The text of a part refers to one as `[[word]]`.
    pub colored_words: &'static [ColoredWord],
    /// The ids of the three experiments to try first.
    pub suggested_experiments: &'static [&'static str],
}

impl Storyboard {
    /// The storyboard of a lesson that has a scene but no story.
    pub(crate) const EMPTY: Storyboard = Storyboard {
        chapters: &[],
        shown_settings: &[],
        value_names: &[],
        colored_words: &[],
        suggested_experiments: &[],
    };
}

/// A word in the story's text that is shown in the same color as the thing that it names in the
/// scene.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct ColoredWord {
    /// The text between the brackets.
    pub text: &'static str,
    /// The word's color.
    pub color: Color,
    /// The code of the node that it names, or `""`.
    pub node: &'static str,
}

impl ColoredWord {
    /// Creates a word that names no node.
    pub const fn new(text: &'static str, color: Color) -> ColoredWord {
        ColoredWord { text, color, node: "" }
    }

    /// Creates a word that names the node with this code.
    pub const fn for_node(text: &'static str, color: Color, node: &'static str) -> ColoredWord {
        ColoredWord { text, color, node }
    }
}

/// One run of a pattern, narrated in parts.
#[derive(Copy, Clone, Debug)]
pub struct Chapter {
    /// The title, such as "The problem".
    pub title: &'static str,
    /// The chapter's link, without the pattern's name: `r=1&w=1`.
    pub query: &'static str,
    /// The cues that are set throughout the chapter. A cue is a named flag that changes what the
    /// scene draws.
    pub cues: &'static [&'static str],
    /// Settings that are not shown above the scene, because they have not been introduced yet.
    pub hidden_settings: &'static [&'static str],
    /// Whether to hide the labels in the diagram, because they would show a mechanism that the
    /// story has not introduced yet.
    pub hides_mechanism: bool,
    /// The parts, in order. The first is at the event where the link opens.
    pub parts: &'static [Part],
}

/// One step of a chapter's narration. Two parts may share an event and differ in their cues.
#[derive(Copy, Clone, Debug)]
pub struct Part {
    /// An id that is unique in the storyboard.
    pub id: &'static str,
    /// The event at which the part is shown, or `u32::MAX` if only its [further
    /// run](Part::run_buttons) shows it.
    pub event: u32,
    /// The title.
    pub title: &'static str,
    /// The text, with `[[words]]` marked.
    pub text: &'static str,
    /// The keys of the scene's items to highlight, for as long as the text is shown.
    pub focus: &'static [&'static str],
    /// The cues that are set at this part's event, in addition to the chapter's cues. If the next
    /// part has the same cue, that cue also stays set at the events between the two parts.
    pub cues: &'static [&'static str],
    /// Whether all of the part's cues stay set for as long as the text is shown.
    pub has_lasting_cues: bool,
    /// A question that the next part answers.
    pub question: Option<ChapterQuestion>,
    /// The text behind "More detail", or `""`.
    pub detail: &'static str,
    /// Other runs that the part offers as buttons: (label, link without the pattern's name).
    ///
    /// If the first link has `at=` with an event number, it is the part's further run: **Next
    /// part** plays that run up to that event, in place of the chapter's run.
    pub run_buttons: &'static [(&'static str, &'static str)],
}

/// A question with its answer.
#[derive(Copy, Clone, Debug)]
pub struct ChapterQuestion {
    /// The question.
    pub question: &'static str,
    /// The answers to choose from.
    pub options: &'static [&'static str],
    /// The index of the correct option.
    pub answer: usize,
    /// The explanation of the answer.
    pub reason: &'static str,
}

impl Part {
    /// Whether the chapter's own run shows the part. Numbers in links count only these parts.
    pub fn is_in_chapter_run(&self) -> bool {
        self.event != telling::OTHER_RUN_EVENT
    }

    /// Returns the link of the part's [further run](Part::run_buttons), and the event that it
    /// shows.
    pub fn further_run(&self, pattern: &str) -> Option<(Link, u32)> {
        further_run(self.run_buttons, pattern)
    }

    /// Splits the text into pieces, each with whether it is a marked word.
    pub fn text_segments(&self) -> impl Iterator<Item = (&'static str, bool)> + use<> {
        telling::pieces(self.text)
    }
}

/// Returns the link and the event of the first of `runs`, if it is a [further
/// run](Part::run_buttons).
pub(super) fn further_run(runs: &[(&str, &str)], pattern: &str) -> Option<(Link, u32)> {
    let link = Link::parse(&format!("{pattern}?{}", runs.first()?.1));
    let event = link.cursor_event.as_ref()?.parse().ok()?;
    Some((link, event))
}

impl Storyboard {
    /// Returns the index of the chapter that has the same run as `link`. The order of the link's
    /// parameters does not matter.
    pub fn chapter_of(&self, link: &Link) -> Option<usize> {
        let is_same = |chapter: &Chapter| chapter.link(&link.pattern).same_run_in_any_order(link);
        self.chapters.iter().position(is_same)
    }

    /// Returns the [scene's display options](Telling::scene_options) in an unchanged chapter.
    pub fn scene_options(&self, chapter: &Chapter, event: u32, part: &str) -> SceneOptions {
        Telling::from(chapter).scene_options(self, event, part)
    }

    /// Returns the marked word with this text.
    pub fn colored_word(&self, text: &str) -> Option<&'static ColoredWord> {
        self.colored_words.iter().find(|word| word.text == text)
    }
}

impl Chapter {
    /// Returns the chapter's link.
    pub fn link(&self, pattern: &str) -> Link {
        Link::parse(&format!("{pattern}?{}", self.query))
    }

    /// Returns the link to the part with this index, in the chapter's own run if it has a place
    /// there.
    pub fn part_link(&self, pattern: &str, index: usize) -> Link {
        let part = &self.parts[index];
        match part.further_run(pattern).filter(|_| !part.is_in_chapter_run()) {
            Some((link, _)) => link,
            None if self.ends_multi_part_run(index) => {
                let number =
                    self.parts[..=index].iter().filter(|it| it.event == part.event).count();
                Link {
                    cursor_event: Some(format!("{}.{number}", part.event)),
                    ..self.link(pattern)
                }
            }
            None => Link {
                cursor_event: Some(Telling::from(self).at_value_for_part(index)),
                ..self.link(pattern)
            },
        }
    }

    /// Whether the part with this index ends a further run of several parts. It makes no sense
    /// without the others, so a link to the chapter's own run must name it by its number.
    pub fn ends_multi_part_run(&self, index: usize) -> bool {
        index > 0 && self.last_part_of_run(index - 1) == index
    }

    /// Returns the index of the last part of the further run that has the part with this index.
    pub fn last_part_of_run(&self, index: usize) -> usize {
        let run = |part: &Part| {
            part.run_buttons.first().and_then(|(_, query)| query.split("&at=").next())
        };
        let continues =
            |pair: &&[Part]| !pair[0].is_in_chapter_run() && run(&pair[0]) == run(&pair[1]);
        index + self.parts[index..].windows(2).take_while(continues).count()
    }
}
