//! Lessons that are one file in `texts/lessons`, and play runs of the patterns side by side.
//!
//! `reading.rs` has the reader's state, and `markup.rs` the closing page and the card's picture.
//! `pictures/` draws the runs.
//!
//! # Adding a text lesson
//!
//! Copy `texts/lessons/consistency.txt`, and add its name to `lessons!` below. Its route, card,
//! search entries, static page and tests follow from that. Fields are separated by ` | `, and each
//! `# part` has these lines:
//!
//! - `setup`, `text` and `detail`: the text before the runs, at their stop, and under **More
//!   detail**.
//! - `side`: a label, an outcome, and `bad` if it is bad news. The outcome can quote a metric, as
//!   in `{save_latency_ms}`, or `{wait_ms}` since the last request. A `>` line follows, with the
//!   link and its facts. A part has one or two sides.
//! - `predict`: a question, and the side that it is about, `a` or `b`.
//! - `option`: an answer, and the facts that would make it right. `*` marks the right one.
//! - `from`: the time at which its runs start to play, such as `260ms`, if an earlier part has
//!   shown what comes before.
//! - `show`: details for the pictures. These are `durations` in the bars, the log `positions` of
//!   sessions, and `scale 280ms` to draw both sides on one time axis of that length. `write-back`
//!   lets the subtitles use that term.
//! - `further`: the text and the link of a pattern that goes deeper.
//! - `teaches`: words that find the part. A glossary term among them links to it.
//!
//! A row of `# table` ends with the number of its part, and a sentence of `# ask` with a side, such
//! as `7b`.
//!
//! A run of three clinics, or of a leader with one follower, gets a plain scene and its operations
//! as bars, so give each person one request at a time. Any other run shows its pattern's scene. A
//! message that a new part delivers to a clinic needs a row in `pictures/clinics/narration.txt`.

pub mod markup;
pub mod pictures;
pub mod reading;
pub mod worksheet;

use super::read::{ExampleRun, Item, Section, sections};
use lesson::link::Link;
use session::trade_offs::Excerpt;
use sim::time::{Span, Time, parse_us};
use std::sync::LazyLock;

/// Declares the names apart from the texts, so that the page's router does not load the texts.
macro_rules! lessons {
    ($($name:literal),*) => {
        /// The lessons' names in links, which are also the names of their files.
        pub const NAMES: &[&str] = &[$($name),*];
        const TEXTS: &[&str] = &[$(include_str!(concat!("../texts/lessons/", $name, ".txt"))),*];
    };
}

lessons!["consistency"];

/// A parsed lesson.
#[derive(Debug, PartialEq)]
pub struct TextLesson {
    pub name: &'static str,
    pub title: &'static str,
    pub text: &'static str,
    pub chapters: Vec<&'static str>,
    pub parts: Vec<Part>,
    sections: Vec<Section<'static>>,
}

/// One part, with one or two runs.
#[derive(Debug, PartialEq)]
pub struct Part {
    /// Counted from 1 through all chapters.
    pub number: usize,
    /// The index of its chapter.
    pub chapter: usize,
    pub title: &'static str,
    /// The text from before the runs play.
    pub setup: &'static str,
    pub prediction: Option<Prediction>,
    /// The text that appears at the stop.
    pub text: &'static str,
    pub detail: &'static str,
    /// The text and the link of a pattern that goes deeper.
    pub further: Option<(&'static str, &'static str)>,
    /// The words for which the search and the glossary lead here.
    pub teaches: Vec<&'static str>,
    /// The details that its pictures add, separated by commas.
    show: &'static str,
    pub sides: Vec<(Excerpt, ExampleRun<'static>)>,
}

/// A question that precedes a part's runs.
#[derive(Debug, PartialEq)]
pub struct Prediction {
    pub question: &'static str,
    /// The index of the side that it is about.
    pub side: usize,
    /// Each option, with the facts that would make it the right one.
    pub options: Vec<(&'static str, &'static str)>,
    /// The index of the right option.
    pub answer: usize,
}

/// Returns every lesson.
pub fn all() -> &'static [TextLesson] {
    static ALL: LazyLock<Vec<TextLesson>> = LazyLock::new(|| {
        NAMES.iter().zip(TEXTS).map(|(name, text)| TextLesson::parse(name, text)).collect()
    });
    &ALL
}

/// Returns the lesson with this name in links.
pub fn named(name: &str) -> Option<&'static TextLesson> {
    all().iter().find(|lesson| lesson.name == name)
}

/// Returns the link to the part that teaches `term`, if one does.
pub fn teaching(term: &str) -> Option<Link> {
    all().iter().find_map(|lesson| {
        let part = lesson.parts.iter().find(|part| part.teaches.contains(&term))?;
        Some(lesson.link(part.number))
    })
}

/// Returns the lines of `section` that begin with `key`.
fn lines<'s>(
    section: &'s Section<'static>,
    key: &'static str,
) -> impl Iterator<Item = &'s Item<'static>> {
    section.items.iter().filter(move |item| item.part(0) == key)
}

/// Returns the text after `key`, or `""`.
fn field(section: &Section<'static>, key: &'static str) -> &'static str {
    lines(section, key).next().map_or("", |item| item.part(1))
}

/// Returns the index of the side that a reference such as `7b` ends with.
fn side_index(reference: &str) -> usize {
    usize::from(reference.ends_with('b'))
}

impl TextLesson {
    fn parse(name: &'static str, text: &'static str) -> TextLesson {
        let sections = sections(text);
        let (mut chapters, mut parts) = (Vec::new(), Vec::new());
        for section in &sections {
            match section.kind {
                "chapter" => chapters.push(section.title),
                "part" => parts.push(Part::parse(section, parts.len() + 1, chapters.len() - 1)),
                _ => {}
            }
        }
        TextLesson { name, title: sections[0].title, text, chapters, parts, sections }
    }

    /// Returns a line of the home page's card: `question`, `hook` or `minutes`.
    pub fn card(&self, key: &'static str) -> &'static str {
        field(&self.sections[0], key)
    }

    pub fn part(&self, number: usize) -> Option<&Part> {
        self.parts.get(number.checked_sub(1)?)
    }

    /// Returns the parts of the chapter with this index.
    pub fn chapter(&self, index: usize) -> impl DoubleEndedIterator<Item = &Part> {
        self.parts.iter().filter(move |part| part.chapter == index)
    }

    /// Returns the link to a part. The number after the last part stands for the closing page.
    pub fn link(&self, number: usize) -> Link {
        let part = if number > self.parts.len() { END.to_string() } else { number.to_string() };
        Link::of(self.name).with_param("part", (number > 1).then_some(&part))
    }

    /// The inverse of [`link`](Self::link). The error is a sentence for the reader.
    pub fn number_in(&self, link: &Link) -> Result<usize, String> {
        let count = self.parts.len();
        match link.param("part") {
            None => Ok(1),
            Some(END) => Ok(count + 1),
            Some(text) => (text.parse().ok().filter(|number| (1..=count).contains(number)))
                .ok_or_else(|| format!("part={text}: the part must be between 1 and {count}")),
        }
    }

    fn of_kind(&self, kind: &'static str) -> impl Iterator<Item = &Section<'static>> {
        self.sections.iter().filter(move |section| section.kind == kind)
    }

    /// Returns the part that a reference such as `7` or `7b` names.
    fn referred(&self, reference: &str) -> Option<&Part> {
        self.part(reference.trim_end_matches(['a', 'b']).parse().ok()?)
    }

    /// Returns the interview questions. Each sentence has the run of the side that it refers to.
    pub fn questions(&self) -> Vec<Section<'static>> {
        let with_run = |item: &Item<'static>| {
            let part = self.referred(item.part(1));
            let side = part.and_then(|part| part.sides.get(side_index(item.part(1))));
            let shown = side.iter().map(|side| side.1).collect();
            Item { parts: vec![item.part(0)], shown, chart: None }
        };
        let question = |section: &Section<'static>| Section {
            items: section.items.iter().map(with_run).collect(),
            ..*section
        };
        self.of_kind("ask").map(question).collect()
    }
}

/// The value of `part` for the closing page.
const END: &str = "end";

impl Part {
    /// Returns the length of the time axis, if both sides are drawn to that scale.
    fn scale(&self) -> Option<Span> {
        let text = self.show.split(", ").find_map(|it| it.strip_prefix("scale "))?;
        parse_us(text).map(Span)
    }

    fn parse(section: &Section<'static>, number: usize, chapter: usize) -> Part {
        let start = Time(parse_us(field(section, "from")).unwrap_or(0));
        let side = |item: &Item<'static>| {
            let run = *item.shown.first()?;
            let (label, outcome_text) = (item.part(1), item.part(2));
            let is_bad_outcome = item.part(3) == "bad";
            Some((
                Excerpt { link: Link::parse(run.link), start, label, outcome_text, is_bad_outcome },
                run,
            ))
        };
        let options = || lines(section, "option");
        let prediction = lines(section, "predict").next().map(|item| Prediction {
            question: item.part(1),
            side: side_index(item.part(2)),
            options: options().map(|it| (it.part(1).trim_start_matches('*'), it.part(2))).collect(),
            answer: options().position(|it| it.part(1).starts_with('*')).expect("a starred option"),
        });
        Part {
            number,
            chapter,
            title: section.title,
            setup: field(section, "setup"),
            prediction,
            text: field(section, "text"),
            detail: field(section, "detail"),
            further: lines(section, "further").next().map(|it| (it.part(1), it.part(2))),
            teaches: field(section, "teaches").split(", ").filter(|it| !it.is_empty()).collect(),
            show: field(section, "show"),
            sides: lines(section, "side").filter_map(side).collect(),
        }
    }

    fn shows(&self, detail: &str) -> bool {
        self.show.split(", ").any(|it| it == detail)
    }

    pub fn excerpts(&self) -> Vec<Excerpt> {
        self.sides.iter().map(|(excerpt, _)| excerpt.clone()).collect()
    }
}

#[cfg(test)]
mod tests;
