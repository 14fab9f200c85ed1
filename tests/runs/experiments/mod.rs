//! Checks the stops of every experiment, its stored links, and the way back from a detour.

use lesson::link::Link;
use lesson::{AnyLesson, Experiment};
use session::{Action, Edit, Move, Play, Session, experiment_link, stops};
use test_catalog::{catalog, is_example};

const PARTS_MAX: usize = 8;
const WORDS_MAX: usize = 40;
const TITLE_MAX: usize = 45;
/// The ids of the shared narrator's parts that only repeat an event line.
const EVENT_LINES: [&str; 3] = ["flagged-note", "violation", "last-request"];

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).unwrap()
}

fn opened(pattern: &str, id: &str) -> Session {
    let lesson = catalog().get(pattern).unwrap();
    open(experiment_link(lesson, lesson.experiment(id).unwrap()))
}

/// Presses **Next part**, and skips the wait.
fn next(session: &Session) -> Session {
    let pressed = session.update(&catalog(), Play::NextPart);
    let is_moving = pressed.transport.can_pause();
    if is_moving { pressed.update(&catalog(), Play::NextPart) } else { pressed }
}

fn faults(lesson: &dyn AnyLesson, experiment: &Experiment) -> Vec<String> {
    let (id, link) = (experiment.id, experiment_link(lesson, experiment));
    let trace = lesson.run(&link);
    let declared = match stops::parse_declared_stops(trace.experiment_stops_text(), &trace, id) {
        Ok(declared) => declared,
        Err(why) => return vec![why],
    };
    let session = open(link);
    assert_eq!(session.story().experiment().map(|it| it.id), Some(id), "{id}");
    assert_eq!(session.complaints().count(), 0, "{id}");
    let shown: Vec<_> = session.story().stops().into_iter().flat_map(|stop| stop.parts).collect();
    let mut faults = Vec::new();
    if !declared.is_empty() {
        assert!(
            shown.iter().map(|it| it.trigger_event).eq(declared.iter().map(|it| it.trigger_event)),
            "{id}"
        );
        assert!(
            Some(session.cursor()) <= declared[0].trigger_event,
            "{id} opens after its first stop"
        );
        if !(2..=5).contains(&declared.len()) {
            faults.push(format!("{id} declares {} stops", declared.len()));
        }
    }
    if shown.len() > PARTS_MAX {
        faults.push(format!("{id} has {} parts", shown.len()));
    }
    if shown.iter().all(|part| part.name == "ending" || part.name.starts_with("fault-")) {
        faults.push(format!("{id} has only faults and an ending"));
    }
    for part in shown {
        if EVENT_LINES.contains(&part.name)
            || part.text == trace.record(part.trigger_event.unwrap()).text
        {
            faults.push(format!("{id} has an event line: {}", part.text));
        }
        let is_long =
            part.text.split(' ').count() > WORDS_MAX || part.title.chars().count() > TITLE_MAX;
        if part.name.starts_with("stop-") && is_long {
            faults.push(format!("{id} has a long stop: {}", part.title));
        }
    }
    faults
}

#[test]
fn every_experiment_has_a_few_stops_that_its_run_reaches_in_order() {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().filter(|it| !is_example(it.about().name)).collect();
    let faults = crate::parallel_map(&lessons, |lesson| {
        let name = lesson.about().name;
        let path = test_catalog::folder(name).join("src/activities/stops.txt");
        let mistyped = crate::selectors::Layout::Stops.errors(*lesson, &path, Vec::new());
        if !mistyped.is_empty() {
            return mistyped;
        }
        let text = lesson.run(&Link::of(name)).experiment_stops_text();
        for heading in text.lines().filter(|line| line.starts_with('[')) {
            assert!(
                lesson.experiment(heading.trim_matches(['[', ']'])).is_some(),
                "{name}: {heading}"
            );
            assert_eq!(
                text.lines().filter(|line| *line == heading).count(),
                1,
                "{name}: {heading}"
            );
        }
        let all =
            lesson.tables().experiments.iter().flat_map(|experiment| faults(*lesson, experiment));
        all.map(|fault| format!("{name}: {fault}")).collect::<Vec<_>>()
    });
    let faults = faults.concat();
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

#[test]
fn a_stored_link_to_a_setup_keeps_its_event() {
    let lines = include_str!("setups.txt").lines().filter(|line| !line.starts_with('#'));
    let mut moved = Vec::new();
    for line in effort::thin(60, lines) {
        let (event, link) = line.split_once(' ').unwrap();
        let session = open(Link { cursor_event: Some("setup".to_string()), ..Link::parse(link) });
        if session.cursor() != event.parse().unwrap_or(session.trace.opening_event) {
            moved.push(format!("{line} opens at {}", session.cursor()));
        }
    }
    assert!(moved.is_empty(), "{moved:#?}");
}

#[test]
fn a_moment_is_named_by_a_fact_and_its_occurrence() {
    // Clinic E crashes at event 1, and the write is requested at event 2.
    let trace = catalog().run(&Link::of("quorum")).unwrap();
    let events = |text| {
        let found = stops::parse_declared_stops(text, &trace, "x")?;
        Ok::<Vec<u32>, String>(found.iter().filter_map(|stop| stop.trigger_event).collect())
    };
    let text = "[w]\nend | A | B\n[x]\ncrashes at=E | A | B\nkind=command #2 | A | B\n[y]\nstart";
    assert_eq!(events(text), Ok(vec![1, 12]));
    assert_eq!(events("[x]\r\nkind=command | A | B\r\nlast kind=command | A | B"), Ok(vec![2, 12]));
    for (text, why) in [
        ("[x]\ncrashes at=A | A | B", "no such moment"),
        ("[x]\ncrashes #0 | A | B", "not a moment"),
        ("[x]\ncrashes", "are missing"),
        ("[x]\nend | A | {height}", "no such metric"),
        ("[x]\nend | A | B\nstart | A | B", "not later"),
    ] {
        assert!(events(text).unwrap_err().contains(why), "{text}");
    }
    let counted =
        stops::parse_declared_stops("[x]\nend | A | {operations completed} requests", &trace, "x");
    assert_eq!(counted.unwrap()[0].text, "2 requests");
}

#[test]
fn the_last_stop_ends_an_experiment_and_a_change_brings_back_the_adaptive_story() {
    let start = opened("paxos", "majority-holds");
    let mut session = start.clone();
    for stop in start.story().stops().iter().filter(|stop| stop.event > start.cursor()) {
        assert!(!session.story().is_at_story_end());
        session = next(&session);
        assert_eq!(session.cursor(), stop.event);
    }
    assert!(session.story().is_at_story_end() && next(&session).story().shows_closing_page());
    let changed = start.update(&catalog(), Edit::Add("crash.A".to_string()));
    assert!(changed.trace.parts.iter().all(|part| !part.name.starts_with("stop-")));
}

#[test]
fn a_run_that_a_part_opens_leads_back_to_that_part_from_both_ends() {
    let catalog = catalog();
    let mut buttons = Vec::new();
    for lesson in catalog.iter() {
        for chapter in lesson.storyboard().unwrap().chapters {
            for (index, part) in chapter.parts.iter().enumerate() {
                let link = chapter.part_link(lesson.about().name, index);
                buttons.extend(part.run_buttons.iter().map(|(_, query)| (link.clone(), *query)));
            }
        }
    }
    let mut detours = 0;
    for (link, query) in effort::thin(40, buttons) {
        let from = open(link);
        let mut away =
            from.update(&catalog, Action::Open(Box::new(from.story().part_button_link(query))));
        if away.chapter().is_some() || !away.follows_story() {
            continue;
        }
        detours += 1;
        let back = away.update(&catalog, Move::Home).story().previous_chapter_link().expect(query);
        assert_eq!(open(back).story().part(), from.story().part(), "{query}");
        while !away.story().is_at_story_end() {
            away = next(&away);
        }
        assert_eq!(next(&away).story().part(), from.story().part(), "{query}");
    }
    assert!(detours >= 10, "{detours}");
    assert_eq!(opened("paxos", "majority-holds").story().detour_origin(), None);
}
