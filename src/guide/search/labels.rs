//! Collects the labels that a pattern's scenes draw, such as "Event stream", each with the first
//! moment at which it is visible in the story or in an experiment.

use course::catalog::Catalog;
use lesson::draw::{Item, Room};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::{AnyLesson, ExperimentPurpose, SceneOptions};
use session::Session;
use view::stage::scene;

/// Number of an experiment's first events that are simulated.
const EVENTS: u32 = 120;
/// Number of scenes that are drawn from those events.
const SAMPLES: u32 = 4;
/// A longer text is a remark, not a name.
const WORDS_MAX: usize = 3;
/// A text with one of these words is a piece of a sentence.
const FUNCTION_WORDS: &str = "after and any are at before but by can cannot each every for from \
    has have if in is it its no none not nothing of one only our own than the this to until was we \
    what which who why will with without you";

/// A name in a scene.
pub(super) struct Label {
    pub(super) text: String,
    /// The moment at which the scene shows it.
    pub(super) link: Link,
    /// The title of the story part or the experiment.
    pub(super) moment: &'static str,
}

/// Returns the labels of the scenes of `lesson`.
pub(super) fn of(catalog: &Catalog, lesson: &dyn AnyLesson) -> Vec<Label> {
    let Some(storyboard) = lesson.storyboard() else { return Vec::new() };
    let (pattern, mut all) = (lesson.about().name, Vec::<Label>::new());
    let mut add = |names: Vec<String>, link: &Link, moment| {
        for text in names {
            if !all.iter().any(|known| known.text.eq_ignore_ascii_case(&text)) {
                all.push(Label { text, link: link.clone(), moment });
            }
        }
    };
    let opened = |link: &Link| {
        let session = Session::open(catalog, link.clone());
        session
            .map(|it| names(&it.trace, it.cursor(), &it.story().scene_options()))
            .unwrap_or_default()
    };
    for chapter in storyboard.chapters {
        let trace = lesson.run(&chapter.link(pattern));
        for (index, part) in chapter.parts.iter().enumerate() {
            if let Some((link, _)) = part.further_run(pattern) {
                add(opened(&link), &link, part.title);
            } else {
                let names = names(
                    &trace,
                    part.event,
                    &storyboard.scene_options(chapter, part.event, part.id),
                );
                add(names, &chapter.part_link(pattern, index), part.title);
            }
        }
    }
    let mut known_settings = Vec::new();
    for experiment in lesson
        .tables()
        .experiments
        .iter()
        .filter(|it| matches!(it.purpose, ExperimentPurpose::Claim(_)))
    {
        let link = experiment.opening_link(pattern);
        // Only a setting that no earlier experiment has is likely to draw something new.
        let mut settings = kinds_of_settings(&link);
        settings.retain(|setting| !known_settings.contains(setting));
        if settings.is_empty() || storyboard.chapter_of(&link).is_some() {
            continue;
        }
        known_settings.extend(settings);
        let trace = lesson.run_within(&link, EVENTS);
        // The last scene of a run that was cut short is not that of the whole run.
        for event in (1..=SAMPLES).map(|sample| trace.last() * sample / (SAMPLES + 1)) {
            let link = Link { cursor_event: Some(event.to_string()), ..link.clone() };
            add(names(&trace, event, &SceneOptions::default()), &link, experiment.title);
        }
    }
    all
}

/// Returns the settings of `link` without their amounts.
fn kinds_of_settings(link: &Link) -> Vec<String> {
    let kind = |(name, value): &(String, String)| {
        let is_amount = value.starts_with(|c: char| c.is_ascii_digit());
        format!("{name}={}", if is_amount { "" } else { value })
    };
    link.params.iter().map(kind).collect()
}

/// Returns the names in the scene after `event`.
pub(super) fn names(trace: &Trace, event: u32, direction: &SceneOptions) -> Vec<String> {
    let mut all = Vec::new();
    if let Some(scene) = scene(trace, event, Room::Wide, direction) {
        collect(&scene.items_back_to_front(), &mut all);
    }
    all
}

fn collect(items: &[Item], all: &mut Vec<String>) {
    for item in items.iter().filter(|item| item.opacity > 0.0) {
        all.extend(item.shapes.iter().filter_map(|shape| name(&shape.as_text()?.content)));
        collect(&item.children, all);
    }
}

/// Returns the words at the start of `text`, without the code or value that follows them.
fn name(text: &str) -> Option<String> {
    let is_word = |word: &&str| {
        word.chars().count() > 1 && word.chars().all(|c| c.is_alphabetic() || "-'’".contains(c))
    };
    let heading = text.split([':', ',', '·']).next()?;
    let words: Vec<&str> = heading.split_whitespace().take_while(is_word).collect();
    let is_name = words.len() <= WORDS_MAX && words.last().is_some_and(|last| last.len() > 2);
    let is_function_word =
        |word: &&str| FUNCTION_WORDS.split(' ').any(|it| it.eq_ignore_ascii_case(word));
    (is_name && !words.iter().any(is_function_word)).then(|| words.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_has_no_code_or_value_and_is_no_sentence() {
        for (text, expected) in [
            ("Event stream", Some("Event stream")),
            ("Clinic A", Some("Clinic")),
            ("token 34", Some("token")),
            ("lease: 3.2 s", Some("lease")),
            ("$1,000", None),
            ("Excited for the", None),
            ("four long words here", None),
        ] {
            assert_eq!(name(text).as_deref(), expected, "{text}");
        }
    }
}
