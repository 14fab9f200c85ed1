//! Checks that `--story` prints the parts that a reader of the page sees, at the same events.

use super::command::command;
use super::stories::walk::values_to_try;
use lesson::AnyLesson;
use lesson::link::Link;
use patternscope::patterns::catalog;
use session::found_run::story_link;
use session::{Action, Move, Session};
use testing::page::send;

/// More presses than any story has parts.
const PRESSES_MAX: usize = 200;

/// The id and the event of each part.
type Parts = Vec<(String, u32)>;

fn printed_parts(link: &Link) -> Parts {
    let output = command(&["--story", &link.to_url_safe()]);
    assert!(output.status.success(), "{link}");
    let part = |line: &str| {
        let (id, rest) = line.strip_prefix('[')?.split_once("] event ")?;
        Some((id.to_string(), rest.split_once(':')?.0.parse().ok()?))
    };
    String::from_utf8(output.stdout).unwrap().lines().filter_map(part).collect()
}

/// Enters `link` in the address bar of an open pattern, and pages through the parts of its run.
fn shown_parts(link: &Link) -> Parts {
    let catalog = catalog();
    let open = Session::open(&catalog, Link::of(&link.pattern)).unwrap();
    let start = send(&catalog, &open, Action::Visit(link.clone().into()));
    let mut session = send(&catalog, &send(&catalog, &start, Move::Home), Move::Part(-1));
    let mut parts = Parts::new();
    for _ in 0..PRESSES_MAX {
        if session.link.same_run(&start.link) {
            for part in session.story().panel_content().parts {
                let shown = part.trigger_event.map(|event| (part.name.to_string(), event));
                parts.extend(shown.filter(|it| !parts.contains(it)));
            }
        }
        let next = send(&catalog, &session, Move::Part(1));
        if next.link == session.link {
            break;
        }
        session = next;
    }
    parts
}

fn assert_same(printed_link: &Link, shown_link: &Link) {
    let mut printed = printed_parts(printed_link);
    printed.dedup();
    assert!(!printed.is_empty(), "{printed_link}");
    assert_eq!(printed, shown_parts(shown_link), "{printed_link}");
}

/// Returns the default link with one changed main setting, as a reader would type it.
fn typed_links(lesson: &dyn AnyLesson) -> Vec<Link> {
    let (default, params) = (Link::of(lesson.about().name), lesson.params());
    let values = params.resolve(&[]).0;
    let mut links = Vec::new();
    for (name, _) in lesson.storyboard().unwrap().shown_settings {
        let texts = params.get(name).map(|it| values_to_try(it, &values)).unwrap_or_default();
        links.extend(texts.iter().map(|text| default.clone().with_param(name, Some(text))));
    }
    links
}

#[test]
fn a_typed_setting_gets_the_chapter() {
    let parts = printed_parts(&Link::parse("quorum?n=3"));
    assert!(parts.iter().any(|(id, _)| id == "asks-every-clinic"), "{parts:?}");
    for lesson in catalog().iter() {
        effort::sample(20, typed_links(lesson)).iter().for_each(|link| assert_same(link, link));
    }
}

#[test]
fn a_stored_link_has_the_parts_of_the_page() {
    let stored = include_str!("../released/158ba08.jsonl").lines().map(|line| {
        let stored: serde_json::Value = serde_json::from_str(line).unwrap();
        Link::parse(stored["link"].as_str().unwrap())
    });
    let has_story = |link: &Link| {
        let session = Session::open(&catalog(), link.clone()).unwrap();
        session.follows_story()
            && !session.story().is_further_run()
            && !session.story().stops().is_empty()
    };
    let told: Vec<Link> = effort::sample(300, stored).into_iter().filter(has_story).collect();
    assert!(told.len() >= 10, "{}", told.len());
    told.iter().for_each(|link| assert_same(link, link));
}

#[test]
fn a_link_from_break_gets_the_story_that_the_page_offers() {
    for settings in ["quorum?w=2", "two-phase-commit?off=commit-point", "lease?fencing=off"] {
        let output = command(&["--break", settings]);
        let found = Link::parse(String::from_utf8(output.stdout).unwrap().trim());
        let offered = story_link(catalog().get(&found.pattern).unwrap(), &found).expect(settings);
        assert!(printed_parts(&found).iter().any(|(id, _)| id == "found-failure"), "{found}");
        assert_same(&found, &offered);
    }
}

#[test]
fn free_play_says_that_it_has_no_story() {
    let output = command(&["--story", "quorum?live=on"]);
    assert!(String::from_utf8_lossy(&output.stderr).contains("free play, which has no story"));
}
