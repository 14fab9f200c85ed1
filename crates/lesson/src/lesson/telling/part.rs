//! One part of a [`Telling`](super::Telling), and the methods with which a chapter writes it.

use super::label::intern_label;
use crate::draw::Color;
use crate::lesson::storyboard::{ChapterQuestion, Part};
use crate::link::Link;
use std::borrow::Cow;

/// A [`Part`] that owns its texts.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ToldPart {
    pub id: &'static str,
    pub event: u32,
    pub title: &'static str,
    pub text: Cow<'static, str>,
    /// The result with which the text begins, if it is shown as the heading.
    pub result_heading: Option<String>,
    pub focus: &'static [&'static str],
    pub cues: &'static [&'static str],
    pub has_lasting_cues: bool,
    /// The question that this part asks.
    pub question: Option<ToldQuestion>,
    pub detail: Cow<'static, str>,
    pub run_buttons: Vec<(&'static str, &'static str)>,
    /// The colors of the marked words that the storyboard does not list.
    pub word_colors: Vec<(String, Color)>,
    /// The index of the part of the unchanged chapter that this one stands for.
    pub original_index: Option<usize>,
    /// The keys of the **What if** card's rows whose results it tells.
    pub outcome_row_keys: Vec<String>,
    /// Whether it tells an [outage](super::Outage). Unless it answers a question of its own, it may
    /// stand between a question and its answer.
    pub is_about_outage: bool,
    /// The question that this part answers. A written part hands it to the part before it.
    pub answered: Option<ToldQuestion>,
}

/// A question without its answer, which depends on the run.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub text: &'static str,
    pub options: &'static [&'static str],
}

/// A [`ChapterQuestion`] that owns its reason.
#[derive(Clone, Debug, PartialEq)]
pub struct ToldQuestion {
    pub question: &'static str,
    pub options: &'static [&'static str],
    pub answer: usize,
    pub reason: Cow<'static, str>,
}

impl From<&Part> for ToldPart {
    fn from(part: &Part) -> ToldPart {
        let asked = |ChapterQuestion { question, options, answer, reason }| ToldQuestion {
            question,
            options,
            answer,
            reason: reason.into(),
        };
        ToldPart {
            text: part.text.into(),
            focus: part.focus,
            cues: part.cues,
            has_lasting_cues: part.has_lasting_cues,
            question: part.question.map(asked),
            detail: part.detail.into(),
            run_buttons: part.run_buttons.to_vec(),
            ..ToldPart::new(part.id, part.event, part.title)
        }
    }
}

// A story calls these hundreds of times. Inlined, each call would have its own code to drop a text.
impl ToldPart {
    /// Creates a part without a text.
    pub fn new(id: &'static str, event: u32, title: &'static str) -> ToldPart {
        ToldPart { id, event, title, ..ToldPart::default() }
    }

    /// Appends sentences to the text. `[[word]]` marks a colored word. The name of a node
    /// needs no declaration.
    #[inline(never)]
    pub fn say(&mut self, sentences: impl AsRef<str>) -> &mut Self {
        append(&mut self.text, sentences.as_ref());
        self
    }

    /// Appends sentences to the text behind "More detail".
    #[inline(never)]
    pub fn detail(&mut self, sentences: impl AsRef<str>) -> &mut Self {
        append(&mut self.detail, sentences.as_ref());
        self
    }

    /// Sets the keys of the scene's items to highlight.
    pub fn focus(&mut self, keys: &'static [&'static str]) -> &mut Self {
        self.focus = keys;
        self
    }

    /// Sets the part's [cues](Part::cues).
    pub fn cues(&mut self, cues: &'static [&'static str]) -> &mut Self {
        self.cues = cues;
        self
    }

    /// Keeps the part's cues set until the next part.
    pub fn keep_cues(&mut self) -> &mut Self {
        self.has_lasting_cues = true;
        self
    }

    /// Offers another run as a button. `query` is its link without the pattern's name.
    pub fn button(&mut self, text: &'static str, query: &'static str) -> &mut Self {
        self.run_buttons.push((text, query));
        self
    }

    /// Colors a marked word of this part, such as an amount.
    #[inline(never)]
    pub fn color_word(&mut self, text: impl Into<String>, color: Color) -> &mut Self {
        self.word_colors.push((text.into(), color));
        self
    }

    /// Lets the part before this one ask `question`, whose right answer in this run is `option`.
    #[inline(never)]
    pub fn answer_question(
        &mut self,
        question: Question,
        option: &str,
        reason: impl Into<String>,
    ) -> &mut Self {
        let Question { text: question, options } = question;
        let answer = options.iter().position(|it| *it == option).expect("one of the options");
        self.answered =
            Some(ToldQuestion { question, options, answer, reason: reason.into().into() });
        self
    }

    /// Splits the text into pieces, each with whether it is a marked word.
    pub fn text_segments(&self) -> impl Iterator<Item = (&str, bool)> {
        pieces(&self.text)
    }

    /// Returns the link of the part's [further run](Part::run_buttons), and the event that it
    /// shows.
    pub fn further_run(&self, pattern: &str) -> Option<(Link, u32)> {
        crate::lesson::storyboard::further_run(&self.run_buttons, pattern)
    }

    /// Returns this part for a storyboard. Its memory is never freed.
    pub(super) fn into_static(self) -> Part {
        let asked = |ToldQuestion { question, options, answer, reason }| ChapterQuestion {
            question,
            options,
            answer,
            reason: intern_label(reason),
        };
        Part {
            id: self.id,
            event: self.event,
            title: self.title,
            text: intern_label(self.text),
            focus: self.focus,
            cues: self.cues,
            has_lasting_cues: self.has_lasting_cues,
            question: self.question.map(asked),
            detail: intern_label(self.detail),
            run_buttons: self.run_buttons.leak(),
        }
    }
}

fn append(text: &mut Cow<'static, str>, sentences: &str) {
    if !text.is_empty() && !sentences.is_empty() {
        text.to_mut().push(' ');
    }
    text.to_mut().push_str(sentences);
}

/// Splits `text` at its `[[word]]` marks. Each piece comes with whether it is a marked word.
pub(in crate::lesson) fn pieces(text: &str) -> impl Iterator<Item = (&str, bool)> {
    let pieces = text.split("[[").flat_map(|piece| match piece.split_once("]]") {
        Some((word, rest)) => [(word, true), (rest, false)],
        None => [(piece, false), ("", false)],
    });
    pieces.filter(|(piece, _)| !piece.is_empty())
}
