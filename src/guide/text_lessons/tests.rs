//! Tests the structure of every text lesson, its links, and the reader's way through it.

use super::reading::Reading;
use super::*;
use crate::guide::reasons::explanation;
use saved_work::progress::Progress;
use session::Guess;
use session::trade_offs::FirstPlayPhase;

fn consistency() -> &'static TextLesson {
    named("consistency").expect("a lesson")
}

#[test]
fn the_last_part_of_consistency_leads_to_the_start_of_isolation() {
    let (_, link) = consistency().parts.last().and_then(|part| part.further).expect("a link");
    let entry = crate::guide::home::entries().into_iter().find(|it| it.pattern == "isolation");
    assert_eq!(Link::parse(link), entry.expect("a card").start());
}

#[test]
fn every_line_of_a_lesson_is_understood() {
    let keys = [
        "setup", "predict", "option", "text", "detail", "further", "teaches", "show", "side",
        "from",
    ];
    let shows = ["", "durations", "positions", "write-back"];
    for lesson in all() {
        assert!(lesson.card("minutes").parse::<u32>().is_ok(), "{}", lesson.name);
        assert!((0..lesson.chapters.len()).all(|it| lesson.chapter(it).count() > 0));
        for (part, section) in lesson.parts.iter().zip(lesson.of_kind("part")) {
            assert!(section.items.iter().all(|it| keys.contains(&it.part(0))), "{}", part.title);
            let is_scale = |it: &str| it.starts_with("scale ") && part.scale().is_some();
            let is_known = |it: &str| shows.contains(&it) || is_scale(it);
            assert!(part.show.split(", ").all(is_known));
            assert_eq!(part.sides.len(), lines(section, "side").count(), "{}", part.title);
            assert!((1..=2).contains(&part.sides.len()) && !part.text.is_empty(), "{part:?}");
        }
        for sentence in lesson.questions().iter().flat_map(|question| &question.items) {
            assert_eq!(sentence.shown.len(), 1, "{sentence:?}");
        }
        for row in lesson.of_kind("table").flat_map(|table| &table.items[1..]) {
            assert!(lesson.referred(row.part(row.parts.len() - 1)).is_some(), "{row:?}");
        }
    }
}

#[test]
fn every_part_and_the_closing_page_have_a_link() {
    for lesson in all() {
        for number in 1..=lesson.parts.len() + 1 {
            assert_eq!(
                lesson.number_in(&Link::parse(&lesson.link(number).to_url_safe())),
                Ok(number)
            );
        }
    }
    for part in ["0", "15", "-1", "x", "2.5"] {
        let number = consistency().number_in(&Link::parse(&format!("consistency?part={part}")));
        assert!(number.is_err_and(|why| why.contains(part)), "{part}");
    }
}

#[test]
fn the_glossary_leads_to_the_part_that_teaches_a_term() {
    for (id, part) in
        [("cap-theorem", 7), ("linearizable", 5), ("pacelc", 12), ("serializable", 14)]
    {
        let links: Vec<String> = explanation(id).expect(id).runs().collect();
        assert_eq!(links, [consistency().link(part).to_string()]);
    }
}

#[test]
fn a_question_holds_its_part_back_and_keeps_its_answer() {
    let (lesson, reading) = (consistency(), Reading::default());
    let [plain, asked] = [&lesson.parts[3], &lesson.parts[4]];
    assert_eq!(
        [plain, asked].map(|it| reading.phase(it)),
        [FirstPlayPhase::Playing, FirstPlayPhase::Waiting]
    );
    let returned = reading.returned(asked.number);
    assert_eq!(returned.phase(asked), FirstPlayPhase::Waiting);
    let answered = returned.guessed(asked, Guess::Chose(1)).guessed(asked, Guess::Chose(0));
    assert_eq!((answered.phase(asked), answered.choice(asked)), (FirstPlayPhase::Playing, Some(1)));
    let skipped = answered.advanced(&lesson.parts[5], FirstPlayPhase::Stopped);
    assert_eq!(skipped.phase(&lesson.parts[5]), FirstPlayPhase::Stopped);
    assert_eq!(skipped.results(lesson), [true]);
    assert_eq!(Reading::read(&skipped.text(), lesson), skipped);
    assert_eq!(Reading::read("x 4=0 5=9 99=1 =", lesson).results(lesson), [false; 0]);
}

#[test]
fn progress_follows_the_reader_but_not_a_link_into_a_chapter() {
    let (lesson, mut progress) = (consistency(), Progress::default());
    lesson.record(&mut progress, 10);
    assert_eq!(progress, Progress::default());
    (6..=10).for_each(|number| lesson.record(&mut progress, number));
    let read = [0, 1, 2].map(|it| Progress::lists_chapter(&progress.text(), lesson.name, it));
    assert_eq!(read, [false, true, false]);
    assert_eq!(progress.story(lesson.name).map(|it| (it.part, it.done)), Some((10, false)));
    for last in [lesson.parts.len(), lesson.parts.len() + 1] {
        let mut progress = progress.clone();
        lesson.record(&mut progress, last);
        assert!(progress.story(lesson.name).is_some_and(|story| story.done));
    }
}
