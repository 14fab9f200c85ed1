//! Tests the chapters of a text lesson as items of a worksheet, from a pasted link to the grades.

use crate::grading::{LAB, book, totals};
use course::worksheet::{Answer, Item, Kind, Submission, Worksheet};
use lesson::link::Link;
use patternscope::guide::text_lessons::named;
use patternscope::guide::text_lessons::worksheet::{Position, item_from_link, unknown_target};
use patternscope::patterns::catalog;

const LESSON: &str = "consistency";

fn sheet() -> Worksheet {
    let items = named(LESSON).expect("a lesson").items().collect();
    Worksheet { title: "Week 6".to_string(), items, ..Worksheet::default() }
}

#[test]
fn a_pasted_part_adds_its_chapter_from_the_start() {
    let pasted = |part: &str| {
        item_from_link(&catalog(), Link::parse(&format!("{LAB}/{LESSON}?part={part}")))
    };
    for (part, chapter) in [("1", 0), ("5", 0), ("6", 1), ("7", 1), ("14", 2), ("end", 2)] {
        assert_eq!(pasted(part).as_ref(), Ok(&sheet().items[chapter]), "{part}");
    }
    assert_eq!(sheet().items[1].link(), Some(&Link::parse("consistency?part=6")));
    assert!(pasted("0").is_err() && pasted("15").is_err());
}

#[test]
fn a_file_cannot_name_a_missing_part_or_an_exercise() {
    for link in ["consistency?part=15", "consistency?exercise=cap", "consistence"] {
        let item = Item::new("", Kind::of_link(Link::parse(link)));
        assert!(unknown_target(&catalog(), &item).is_some(), "{link}");
    }
    assert!(sheet().items.iter().all(|item| unknown_target(&catalog(), item).is_none()));
}

#[test]
fn a_chapter_is_seen_only_at_the_stop_of_its_last_part() {
    let at = |number| Position { lesson: LESSON, number, is_told: true };
    let ends: Vec<usize> = (1..=15).filter(|number| at(*number).completes_item()).collect();
    assert_eq!(ends, [5, 10, 14]);
    assert!(!Position { is_told: false, ..at(5) }.completes_item());

    let mut sheet = sheet();
    sheet.items[0] = Item::new("Quorum", Kind::Chapter(Link::of("quorum")));
    sheet.items.push(sheet.items[1].clone());
    let shown = [5, 6, 10, 11, 15].map(|number| at(number).worksheet_item(&sheet, Some(0)));
    assert_eq!(shown, [None, Some(1), Some(1), Some(2), Some(2)]);
    assert_eq!(at(6).worksheet_item(&sheet, Some(3)), Some(3));
}

#[test]
fn a_worksheet_with_the_chapters_is_sent_out_and_graded() {
    let mut sheet = sheet();
    let options = vec!["CP".into(), "AP".into()];
    sheet.items.push(Item::new("Which one answers?", Kind::Choice { options, key: Some(1) }));
    let sent = Worksheet::from_link(&sheet.to_link()).expect("a worksheet");
    assert_eq!(sent, sheet.without_keys());
    let answers = vec![Answer::Seen, Answer::Blank, Answer::Seen, Answer::Choice(1)];
    let work = Submission { student_id: "s1".to_string(), answers, ..Submission::new(&sent) };
    assert_eq!(totals(&book(&sheet.to_file(), &format!("s1 {LAB}{}", work.to_link()))), [1.0]);
}
