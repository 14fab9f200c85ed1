//! Checks that the links and bookmarks of release 0.7.0 keep their run, event and part in the
//! stories whose further runs have gained parts, and that a change keeps the place in such a run.

use super::open;
use super::walk::set;
use lesson::link::Link;
use lesson::storyboard::Chapter;
use saved_work::progress::Progress;
use session::{Action, Move, Play, Session};
use test_catalog::catalog;

/// The event and the id of each released part of a chapter.
type Parts = &'static [(u32, &'static str)];

const RELEASED: [(&str, [Parts; 3]); 2] = [
    (
        "isolation",
        [
            &[
                (0, "boat-trip"),
                (5, "last-seats"),
                (8, "ben-counts"),
                (14, "card-declined"),
                (14, "one-level-up"),
            ],
            &[
                (0, "two-clerks"),
                (6, "same-sales"),
                (11, "two-writers"),
                (15, "ana-commits"),
                (17, "next-step"),
                (17, "one-moment"),
            ],
            &[
                (0, "one-limit"),
                (12, "different-rows"),
                (18, "both-finish"),
                (18, "strictest-level"),
                (18, "locks-instead"),
                (18, "new-rows"),
            ],
        ],
    ),
    (
        "paxos",
        [
            &[(0, "one-car"), (6, "mia-asks"), (13, "tom-asks"), (13, "keep-first")],
            &[
                (0, "numbered-attempts"),
                (6, "prepare"),
                (8, "accept"),
                (11, "accepts-arrive"),
                (13, "replies-return"),
                (17, "tom-starts"),
                (18, "late-accept"),
                (21, "tom-reads"),
                (21, "overlap"),
                (26, "second-half"),
            ],
            &[
                (0, "almost-together"),
                (14, "between-phases"),
                (38, "next-ballots"),
                (145, "duel-ends"),
                (145, "with-backoff"),
            ],
        ],
    ),
];

/// The released parts that now continue an earlier part of their further run. In the chapter's own
/// run, their event without a part's number shows the part about that run instead.
const SEQUELS: [&str; 2] = ["one-level-up", "one-moment"];

fn chapters(pattern: &str) -> &'static [Chapter] {
    catalog().get(pattern).unwrap().storyboard().unwrap().chapters
}

fn place(session: &Session) -> (u32, &'static str) {
    assert_eq!(session.complaints().count(), 0, "{}", session.link);
    (session.cursor(), session.story().part().unwrap().id)
}

fn at(link: &Link, moment: impl ToString) -> Link {
    Link { cursor_event: Some(moment.to_string()), ..link.clone() }
}

#[test]
fn every_event_of_a_chapter_keeps_its_part() {
    for (pattern, released) in RELEASED {
        for (chapter, parts) in chapters(pattern).iter().zip(released) {
            let start = open(chapter.link(pattern));
            for event in 0..=start.trace.last() {
                let is_shown = |(own, id): &&(u32, &str)| {
                    *own < event || *own == event && !SEQUELS.contains(id)
                };
                let (_, id) = parts.iter().rfind(is_shown).unwrap();
                let session = start.update(&catalog(), Action::Open(at(&start.link, event).into()));
                // Between two parts, the page shows the one that it is heading for.
                let next = chapter.parts.iter().find(|part| part.event >= event);
                let next = next.filter(|part| part.further_run(pattern).is_none());
                let coming = next.filter(|part| part.event > event).map(|part| part.id);
                assert_eq!(place(&session), (event, coming.unwrap_or(id)));
            }
        }
    }
}

#[test]
fn a_further_run_keeps_its_number_and_its_part_with_or_without_an_event() {
    for (pattern, released) in RELEASED {
        for (number, (chapter, parts)) in (1..).zip(chapters(pattern).iter().zip(released)) {
            for (position, (_, id)) in (1..).zip(parts) {
                let part = chapter.parts.iter().find(|part| part.id == *id).unwrap();
                let Some((own, last)) = part.further_run(pattern) else { continue };
                let named = own.clone().with_origin(Some(format!("chapter.{number}.{position}")));
                let changed = named.clone().with_param("seed", Some("2"));
                for link in [own.with_origin(None), named, changed] {
                    assert_eq!(place(&open(Link { cursor_event: None, ..link.clone() })), (0, *id));
                    for event in [9, 12, last] {
                        assert_eq!(place(&open(at(&link, event))), (event, *id));
                    }
                }
            }
        }
    }
}

#[test]
fn a_bookmark_keeps_its_part_and_advances_with_the_next() {
    for (pattern, released) in RELEASED {
        let count = released.concat().len();
        let mut number = 0;
        for (chapter, parts) in chapters(pattern).iter().zip(released) {
            for (index, &(event, id)) in parts.iter().enumerate() {
                number += 1;
                let rank = parts[..=index].iter().filter(|(own, _)| *own == event).count();
                let link = at(&chapter.link(pattern), format!("{event}.{rank}"));
                let saved = serde_json::json!({"version": 1, "bookmarks": [
                    {"pattern": pattern, "part": number, "of": count, "link": link.to_string()}
                ]});
                let mut progress = Progress::read(&saved.to_string()).unwrap();
                let resumed = open(Link::parse(&progress.bookmark(pattern).unwrap().link));
                assert_eq!(place(&resumed), (event, id));
                let forward = if resumed.story().ends_chapter() {
                    Action::Play(Play::NextPart)
                } else {
                    Action::Move(Move::Part(1))
                };
                let next = resumed.update(&catalog(), forward);
                for session in [resumed, next] {
                    session.record_position(&mut progress);
                    let bookmark = progress.bookmark(pattern).unwrap();
                    let numbers = (bookmark.part as usize, bookmark.of as usize);
                    assert_eq!(Some(numbers), session.story().place_in_story(), "{id}");
                }
            }
        }
    }
}

#[test]
fn a_chapter_with_a_teachers_note_still_ends_in_its_own_run() {
    assert!(open(Link::parse("isolation?note=6.Look&at=17")).story().ends_chapter());
}

#[test]
fn a_change_keeps_the_part_of_a_further_run_and_corrects_its_answer() {
    let answer = |session: &Session| {
        let (_, question) = session.story().question().unwrap();
        question.options[question.revealed_answer.unwrap().0]
    };
    let asking = open(chapters("isolation")[1].part_link("isolation", 5));
    let weaker = set(&asking, "level", "read-committed");
    let restored = set(&weaker, "level", "snapshot");
    assert_eq!([&asking, &weaker, &restored].map(place), [(12, "between-reads"); 3]);
    assert_eq!([&asking, &weaker, &restored].map(answer), ["1 kid", "3 kids", "1 kid"]);
    let answered = asking.update(&catalog(), Move::Part(1));
    assert_eq!(place(&set(&answered, "level", "read-committed")), (15, "one-moment"));
    assert_eq!(place(&set(&asking, "for_update", "on")).1, "one-moment");
}
