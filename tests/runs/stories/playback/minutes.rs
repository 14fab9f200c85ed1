//! Checks the minutes on the home page's cards against the pace at which the page plays.

use super::*;
use patternscope::guide::{home, text_lessons};
use session::Play;

/// The time that a reader takes for a question.
const QUESTION_MS: f64 = 10_000.0;

fn minutes(ms: f64) -> u32 {
    (ms / 60_000.0).round() as u32
}

/// Returns the time for which **Play** would rest at `text`.
fn reading_ms(text: &str) -> f64 {
    1_000.0 + 250.0 * text.split(' ').count() as f64
}

/// Returns the time in which **Play** leads through a chapter, with that for the texts and the
/// questions at which it stops.
fn chapter_ms(link: Link) -> f64 {
    let stop_ms = |session: &Session| {
        let text_ms: f64 =
            session.story().panel_content().parts.iter().map(|part| reading_ms(&part.text)).sum();
        text_ms + if session.story().question().is_some() { QUESTION_MS } else { 0.0 }
    };
    let mut session = open(link);
    let mut ms = stop_ms(&session);
    while !session.story().ends_chapter() {
        let (clips, stopped) = watch(&session, Action::Play(Play::Toggle));
        ms += total_ms(&clips) + stop_ms(&stopped);
        session = stopped;
    }
    ms
}

#[test]
fn a_card_has_the_minutes_that_its_story_takes() {
    check_patterns(|lesson| {
        let name = lesson.about().name;
        let entry = home::entries().into_iter().find(|entry| entry.pattern == name).unwrap();
        let real = minutes(chapters(lesson).into_iter().map(chapter_ms).sum());
        let fault = format!("{name} takes {real} minutes: correct its guide/home.txt");
        Vec::from_iter((real != entry.minutes).then_some(fault))
    });
}

#[test]
fn a_card_has_the_minutes_that_its_text_lesson_takes() {
    for lesson in text_lessons::all() {
        let part_ms = |part: &'static text_lessons::Part| {
            let question_ms = if part.prediction.is_some() { QUESTION_MS } else { 0.0 };
            let played_ms = super::side_by_side::lesson_part(part).end_position;
            reading_ms(part.setup) + question_ms + played_ms + reading_ms(part.text)
        };
        let real = minutes(lesson.parts.iter().map(part_ms).sum());
        assert_eq!(lesson.card("minutes"), real.to_string(), "{}", lesson.name);
    }
}
