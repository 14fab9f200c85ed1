//! Changes N, R and W as the page does, and checks the runs and the advice that follow.

use crate::SUBJECT;
use crate::oracles::{answers, is_confirmed};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::telling::ToldPart;
use session::{Session, Set};
use sim::NodeId;

type Sizes = (u16, u16, u16);

fn catalog() -> Catalog {
    Catalog::new(vec![(SUBJECT.entry)()])
}

fn open(query: &str) -> Session {
    Session::open(&catalog(), Link::parse(&format!("quorum?{query}"))).expect("the pattern")
}

fn set(session: &Session, name: &'static str, value: u16) -> Session {
    session.update(&catalog(), Set::Param(name, Some(value.to_string())))
}

fn chapter(number: usize) -> Session {
    open(open("").storyboard().expect("a storyboard").chapters[number - 1].query)
}

fn part<'s>(session: &'s Session, id: &str) -> &'s ToldPart {
    let parts = &session.chapter().expect("a chapter").1.parts;
    parts.iter().find(|part| part.id == id).unwrap_or_else(|| panic!("{}: {id}", session.link))
}

/// Returns `start` with each combination of N, R and W, reached by one change at a time.
fn with_all_sizes(start: &Session) -> Vec<(Sizes, Session)> {
    let mut all = Vec::new();
    for n in 1..=9 {
        let with_n = set(start, "n", n);
        for r in 1..=n {
            let with_r = set(&with_n, "r", r);
            all.extend((1..=n).map(|w| ((n, r, w), set(&with_r, "w", w))));
        }
    }
    assert_eq!(all.len(), 285);
    all
}

/// Returns the changes that `part` advises, as in "raise R to 3 or W to 4".
fn advice(part: &ToldPart) -> Vec<(&'static str, u16)> {
    let value = |(name, words): (&'static str, &str)| {
        let (_, rest) = part.text.split_once(words)?;
        Some((name, rest[..1].parse().expect("a digit")))
    };
    [("r", " R to "), ("w", " W to ")].into_iter().filter_map(value).collect()
}

#[test]
fn the_read_misses_a_confirmed_write_exactly_when_the_quorums_need_not_overlap() {
    for ((n, r, w), session) in with_all_sizes(&chapter(2)) {
        let (trace, link) = (&session.trace, &session.link);
        let misses = is_confirmed(trace) && answers(trace) == [false];
        assert_eq!(misses, r + w <= n, "{link}");
        assert_eq!(is_confirmed(trace), w < n || n < 3, "{link}");
        assert_eq!(link.interventions.is_empty(), r + w > n, "{link}");
        assert_eq!(session.complaints().count(), 0, "{link}");
        if misses {
            assert!(part(&session, "quorums-overlap").cues.contains(&"apart"), "{link}");
            let changes = advice(part(&session, "choose-quorums"));
            assert!(!changes.is_empty(), "{link}");
            for (name, value) in changes {
                let safer = set(&session, name, value);
                assert!(is_confirmed(&safer.trace), "{}", safer.link);
                assert_eq!(answers(&safer.trace), [true], "{}", safer.link);
            }
        }
    }
}

#[test]
fn the_delays_go_when_r_is_raised_again() {
    let lowered = set(&chapter(2), "r", 2);
    assert_eq!(lowered.link.interventions.len(), 3);
    let raised = set(&lowered, "r", 3);
    assert!(
        raised.link.interventions.is_empty() && !raised.story().is_changed(),
        "{}",
        raised.link
    );
    assert_eq!(raised.trace.digest(), chapter(2).trace.digest());
}

#[test]
fn a_stored_link_without_delays_keeps_its_run_and_calls_its_fresh_read_luck() {
    let stored = open("w=2&note=chapter.2");
    assert!(stored.link.interventions.is_empty());
    let lesson = catalog().get("quorum").expect("the pattern");
    assert_eq!(stored.trace.digest(), lesson.run(&Link::parse("quorum?w=2")).digest());
    assert_eq!(answers(&stored.trace), [true]);
    let (index, telling) = stored.chapter().expect("a chapter");
    assert!(index == 1 && telling.fits);
    assert!(
        telling.parts.iter().all(|part| part.original_index.is_some() && part.question.is_none())
    );
    let compared = part(&stored, "quorums-overlap");
    assert!(compared.text.contains("by luck"));
    assert_eq!(answers(&open(compared.run_buttons[0].1).trace), [false]);
}

#[test]
fn the_remedies_of_the_last_chapter_keep_the_allergy_visible() {
    for ((n, r, w), session) in with_all_sizes(&chapter(3)) {
        if answers(&session.trace) != [true, false] {
            continue;
        }
        let remedy = part(&session, "write-back-first");
        let safer = match advice(remedy)[..] {
            [(name, value)] => set(&session, name, value),
            _ => open(remedy.run_buttons[0].1),
        };
        assert_eq!(answers(&safer.trace), [true, true], "{n} {r} {w}: {}", safer.link);
        assert!(safer.chapter().is_some_and(|(_, telling)| telling.fits), "{}", safer.link);
    }
}

#[test]
fn write_back_keeps_the_allergy_visible_exactly_when_the_quorums_overlap() {
    let start = open(part(&chapter(3), "write-back-first").run_buttons[0].1);
    for ((n, r, w), session) in with_all_sizes(&start) {
        assert_eq!(answers(&session.trace), [true, r + w > n], "{}", session.link);
    }
}

#[test]
fn the_advice_after_a_crash_lets_the_write_succeed() {
    let start = open(part(&chapter(2), "choose-quorums").run_buttons[0].1);
    for ((n, _, w), session) in with_all_sizes(&start) {
        assert_eq!(is_confirmed(&session.trace), w < n, "{}", session.link);
        for (name, value) in advice(part(&session, "choose-quorums")) {
            assert!(is_confirmed(&set(&session, name, value).trace), "{}", session.link);
        }
    }
}

#[test]
fn no_quorums_keep_both_writes_but_siblings_do() {
    let start = open(part(&chapter(3), "two-writers").run_buttons[0].1);
    let keeps_penicillin = |session: &Session| {
        let card = session.trace.state_queries().card(session.trace.last(), NodeId(0));
        card.rows.iter().any(|row| row.value.contains("penicillin"))
    };
    for (_, session) in with_all_sizes(&start) {
        assert!(!keeps_penicillin(&session), "{}", session.link);
        let siblings = Set::Param("conflict", Some("siblings".into()));
        assert!(keeps_penicillin(&session.update(&catalog(), siblings)), "{}", session.link);
    }
}

/// Returns `start` with each of many faults, at each of `times`.
fn with_faults(start: &Session, times: [&str; 3]) -> Vec<Session> {
    let mut all = Vec::new();
    for time in times {
        for clinic in ["A", "B", "C", "D", "E"] {
            for fault in ["crash.?", "split.?", "pause.?", "cut.?-D", "cut.A-?", "drop.?-D.1"] {
                let mut link = start.link.clone();
                link.interventions.push(format!("{time}.{}", fault.replace('?', clinic)));
                all.push(Session::open(&catalog(), link).expect("the pattern"));
            }
        }
    }
    all
}

#[test]
fn following_the_advice_under_a_fault_shows_the_allergy() {
    let mut followed = 0;
    for (number, times) in [(2, ["0", "15ms", "45ms"]), (3, ["0", "125ms", "170ms"])] {
        for (r, w) in [(3, 2), (2, 3), (2, 2), (3, 1)] {
            for session in with_faults(&set(&set(&chapter(number), "r", r), "w", w), times) {
                let parts = &session.chapter().expect("a chapter").1.parts;
                for (name, value) in parts.iter().flat_map(advice) {
                    let safer = set(&session, name, value);
                    assert!(is_confirmed(&safer.trace), "{}", safer.link);
                    assert_eq!(answers(&safer.trace), vec![true; number - 1], "{}", safer.link);
                    followed += 1;
                }
            }
        }
    }
    assert!(followed > 100, "{followed}");
}

#[test]
fn no_larger_quorum_is_advised_while_the_writer_is_cut_off() {
    let session = set(&open("do=0.split.A&note=chapter.2"), "w", 2);
    assert!(advice(part(&session, "choose-quorums")).is_empty());
}

#[test]
fn the_story_and_the_card_say_that_another_n_has_moved_the_reader() {
    const MOVED: &str = "has moved from Clinic D to Clinic B";
    let cut_off = open("do=20.411ms.split.D&note=chapter.2");
    assert!(!cut_off.story().printed_story().contains("has moved"));
    let smaller = set(&cut_off, "n", 4);
    assert!(part(&smaller, "asks-every-clinic").text.contains(MOVED));
    assert!(
        smaller.story().what_if().expect("a card").rows.iter().any(|row| row.cause.contains(MOVED))
    );
}
