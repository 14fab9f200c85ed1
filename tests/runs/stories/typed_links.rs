//! Checks that a typed link gets the lesson that clicks would give, and keeps its run.

use super::walk::{set, values_to_try};
use course::worksheet::{Item, Kind, Worksheet};
use lesson::link::Link;
use lesson::{Kind as ParamKind, Value};
use patternscope::guide::text_lessons::worksheet::item_from_link;
use saved_work::progress::Progress;
use session::change::value_name;
use session::shortcut::SettingsShortcut;
use session::{Action, Edit, Play, Session};
use test_catalog::{catalog, is_complete};
use testing::page::send;
use what_if::first_difference;

fn open(text: &str) -> Session {
    super::open(Link::parse(text))
}

fn retold(text: &str) -> Option<Session> {
    Some(open(text)).filter(|it| it.is_retold(&Link::parse(text)))
}

fn complaints(session: &Session) -> Vec<String> {
    session.complaints().map(ToString::to_string).collect()
}

fn parts(session: &Session) -> Vec<(&'static str, u32, String)> {
    let (_, chapter) = session.chapter().expect("a chapter");
    chapter.parts.iter().map(|part| (part.id, part.event, part.text.to_string())).collect()
}

fn assert_same_lesson(text: &str, clicked: &Session) {
    let typed = open(text);
    assert_eq!(complaints(&typed), [""; 0], "{text}");
    assert_eq!(first_difference(&typed.trace, &clicked.trace), None, "{text}");
    assert_eq!(parts(&typed), parts(clicked), "{text}");
    assert_eq!(typed.address().param("chapter"), None, "{text}");
}

/// Returns values of the main settings that `session` shows.
fn main_values(session: &Session) -> Vec<(&'static str, String)> {
    let values = &session.declared.values;
    let mut all = Vec::new();
    for (name, _) in session.settings().key_settings() {
        if let Some(param) = session.declared.params.get(name).filter(|it| it.applies(values)) {
            all.extend(values_to_try(param, values).into_iter().map(|text| (name, text)));
        }
    }
    all
}

#[test]
fn a_short_link_opens_what_its_clicks_would_in_any_order() {
    let mut pairs = 0;
    for lesson in catalog().iter() {
        let pattern = lesson.about().name;
        for (number, chapter) in (1..).zip(lesson.storyboard().unwrap().chapters) {
            let short = format!("{pattern}?chapter={number}");
            let start = super::open(chapter.link(pattern));
            assert_eq!(open(&short).link, start.link);
            for (turn, (name, text)) in effort::thin(3, main_values(&start)).into_iter().enumerate()
            {
                let once = set(&start, name, &text);
                let typed = format!("{short}&{name}={text}");
                assert_same_lesson(&typed, &once);
                let title =
                    |it: &Session| it.settings().settings_change().map(|change| change.title);
                assert_eq!(title(&open(&typed)), title(&once), "{typed}");

                let others = main_values(&once).into_iter().filter(|it| it.0 != name);
                let Some((other, value)) = others.cycle().nth(3 * turn) else { continue };
                let twice = set(&once, other, &value);
                // The second click may move the first setting, while a link keeps both.
                if twice.declared.values.get(name) == once.declared.values.get(name) {
                    assert_same_lesson(&format!("{typed}&{other}={value}"), &twice);
                    assert_same_lesson(&format!("{short}&{other}={value}&{name}={text}"), &twice);
                    pairs += 1;
                }
            }
        }
    }
    assert!(pairs >= 60, "{pairs}");
}

#[test]
fn seven_clinics_miss_the_allergy_and_undo_leads_to_the_chapter() {
    let clicked = set(&set(&set(&open("quorum"), "n", "7"), "r", "2"), "w", "2");
    assert_same_lesson("quorum?w=2&r=2&n=7&chapter=2", &clicked);
    let typed = open("quorum?chapter=2&n=7&r=2&w=2");
    assert!(typed.trace.records.iter().any(|record| !record.violated_guarantees.is_empty()));
    assert_eq!(typed.settings().settings_change().unwrap().undo, Link::of("quorum"));
}

#[test]
fn a_short_link_keeps_its_faults_its_notes_and_its_view() {
    let action = Action::Edit(Edit::AddTimed("0.crash.A".into()));
    let clicked = send(&catalog(), &open("quorum"), action);
    assert_same_lesson("quorum?chapter=2&do=0.crash.A", &clicked);

    let session = open("2pc?Chapter=3&at=4&embed=story&note=4.Look");
    assert_eq!(session.chapter().unwrap().0, 2);
    assert_eq!((session.cursor(), session.embedded(), session.reading.notes().len()), (4, true, 1));
    assert_eq!(complaints(&open("quorum?chapter=1&n=7&note=no-story")), [""; 0]);
}

#[test]
fn a_numbered_part_opens_the_part_that_the_page_counts_so() {
    for lesson in catalog().iter() {
        let pattern = lesson.about().name;
        for (chapter, written) in (1..).zip(lesson.storyboard().unwrap().chapters) {
            for (number, part) in effort::thin(3, (1..).zip(written.parts).collect::<Vec<_>>()) {
                let text = format!("{pattern}?chapter={chapter}&part={number}");
                let session = open(&text);
                assert_eq!(complaints(&session), [""; 0], "{text}");
                assert_eq!(session.story().panel_content().stop_number, number, "{text}");
                assert_eq!(session.story().part().map(|it| it.id), Some(part.id), "{text}");
                assert_eq!(session.share().param("part"), None, "{text}");
                let full = super::open(session::full_link(&catalog(), Link::parse(&text)));
                assert_eq!(full.link, session.link, "{text}");
            }
        }
    }
}

#[test]
fn a_part_is_counted_in_the_run_as_it_is_told() {
    assert_eq!(open("2pc?part=6").share().cursor_event, open("2pc?at=8").share().cursor_event);
    for text in ["quorum?chapter=2&r=2&part=4", "quorum?chapter=2&do=6ms.crash.B&Part=4"] {
        assert_eq!(open(text).story().panel_content().stop_number, 4, "{text}");
    }
    let typed = retold("quorum?r=2&part=4").expect("chapter 2");
    assert_eq!(
        (typed.chapter().map(|it| it.0), typed.story().panel_content().stop_number),
        (Some(1), 4)
    );
    assert_eq!(open("quorum?part=4&at=2").cursor(), 2);
}

#[test]
fn a_first_chapter_leads_to_the_main_settings_that_it_lacks() {
    let names = |session: &Session| Vec::from_iter(main_values(session).iter().map(|it| it.0));
    for lesson in catalog().iter() {
        let (pattern, chapters) = (lesson.about().name, lesson.storyboard().unwrap().chapters);
        let first = open(&format!("{pattern}?chapter=1"));
        let second = super::open(chapters.get(1).unwrap_or(&chapters[0]).link(pattern));
        let (own, mut lacking) = (names(&first), names(&second));
        lacking.retain(|name| !own.contains(name));
        match SettingsShortcut::of(&first) {
            Some(shortcut) => {
                assert_eq!(super::open(shortcut.link).link, second.link);
                assert!(lacking.contains(&shortcut.setting), "{pattern}: {}", shortcut.setting);
            }
            None => assert!(lacking.is_empty() && !own.is_empty(), "{pattern}: {lacking:?}"),
        }
        assert_eq!(SettingsShortcut::of(&second), None, "{pattern}");
    }
}

#[test]
fn the_way_to_the_main_settings_names_them() {
    for (text, label, setting) in [
        ("quorum?chapter=1&r=3&w=3", "Set N, R and W", "n"),
        ("failure-detector?chapter=1", "Set φ", "phi"),
        ("paxos?chapter=1", "Set Q1 and Q2", "q1"),
        ("caching?chapter=1", "Set the lifetime (TTL)", "ttl"),
        ("version-vector?chapter=1", "Set the versions", "scheme"),
    ] {
        let shortcut = SettingsShortcut::of(&open(text)).expect(text);
        assert_eq!((shortcut.label.as_str(), shortcut.setting), (label, setting));
    }
}

#[test]
fn a_mistake_or_a_guess_is_reported() {
    for (text, expected) in [
        ("quorum?chapter=4", "chapter=4: this story has chapters 1 to 3"),
        ("quorum?chapter=0", "chapters 1 to 3"),
        ("quorum?chapter=2?n=7", "joined by &, as in chapter=2&n=7; this part is ignored"),
        ("quorum?chapter=2,n=7", "joined by &, as in chapter=2&n=7"),
        ("quorum?n=7,r=2,w=2", "joined by &, as in n=7&r=2; 5 is used"),
        ("quorum?chapter=two", "chapters 1 to 3"),
        ("quorum?chapter=1&live=on", "only the story has chapters"),
        ("quorum?chapter=1&exercise=stale-read", "only the story has chapters"),
        ("2pc?chapter=2&part=9", "part=9: this chapter has 8 parts"),
        ("2pc?part=0", "this chapter has 8 parts"),
        ("2pc?part=six", "this chapter has 8 parts"),
        ("quorum?part=4&at=2", "also has at="),
        ("quorum?exercise=stale-read&part=2", "only a story or an experiment has parts"),
        ("quorum?chaptr=1", "did you mean chapter?"),
        ("quorum?chapter=1&r=9", "r=9: it must be between 1 and 5"),
        ("quorum?chapter=1&read=2", "read=2: read as r=2"),
        ("quorum?chapter=3&size=2", "no such parameter; its main settings are n, r and w"),
        ("quorum?write_quorum=2", "read as w=2"),
        ("quorum?clinics=7", "read as n=7"),
        ("failure-detector?threshold=3", "read as phi=3"),
        ("paxos?acceptors=5", "read as n=5"),
        ("caching?lifetime=2s", "read as ttl=2s"),
        ("lease?of=2", "no such parameter"),
    ] {
        let all = complaints(&open(text));
        assert!(all.len() == 1 && all[0].contains(expected), "{text}: {all:?}");
    }
    assert_eq!(parts(&open("quorum?chapter=1&read=2")), parts(&open("quorum?chapter=1&r=2")));
}

#[test]
fn every_label_above_a_scene_names_its_setting() {
    for lesson in catalog().iter() {
        let params = lesson.params();
        for (name, label) in lesson.storyboard().unwrap().shown_settings {
            let named = params.named_by(&[(label.to_string(), String::new())]).flatten().next();
            assert_eq!(named.map(|it| it.name), Some(*name), "{label}");
        }
    }
}

#[test]
fn every_word_of_a_menu_names_its_value() {
    for lesson in catalog().iter() {
        let params = lesson.params();
        for param in params.iter() {
            let ParamKind::Choice(options) = param.kind else { continue };
            for value in options.iter().map(|(word, _)| Value::Choice(word)) {
                let shown = value_name(lesson.storyboard(), param, value);
                let text = format!("{}?{}={shown}", lesson.about().name, param.name);
                let (values, complaints) = params.resolve(&Link::parse(&text).params);
                assert_eq!((values.get(param.name), complaints), (value, vec![]), "{text}");
            }
        }
    }
}

#[test]
fn another_name_of_a_value_opens_the_same_lesson() {
    for (start, name, keyword) in [
        ("leader-follower?chapter=2&replication", "synchronous", "sync"),
        ("2pc?chapter=2&protocol", "3pc", "three-phase"),
        ("2pc?chapter=1&protocol", "2PC", "basic"),
        ("isolation?chapter=2&level", "repeatable-read", "snapshot"),
        ("quorum?chapter=2&handoff", "hinted-handoff", "hints"),
    ] {
        assert_same_lesson(&format!("{start}={name}"), &open(&format!("{start}={keyword}")));
    }
}

/// Returns what the page lists under **How your link was read**.
fn notices(text: &str) -> Vec<String> {
    let session = open(text);
    session.complaints().chain(session.report.notices()).map(ToString::to_string).collect()
}

#[test]
fn a_setting_without_effect_names_the_one_that_it_needs() {
    for (text, expected) in [
        (
            "quorum?chapter=2&writes=1",
            "writes=1: it has no effect without workload=probe (did you mean w?)",
        ),
        ("phi?chapter=2&timeout=3s", "timeout=3s: it has no effect without model=timeout"),
        ("phi?detector=swim&timeout=3s", "without detector=phi and model=timeout"),
        ("phi?mistake=same-life", "without detector=swim"),
        ("lease?force=20ms", "without coordinator=durable"),
        ("sharding?hot=50%", "without another value of traffic"),
        ("phi?timeout=soon", "not a length of time"),
    ] {
        let all = notices(text);
        assert!(all.len() == 1 && all[0].contains(expected), "{text}: {all:?}");
    }
    let stored = open("quorum?chapter=2&reads=1&writes=1");
    assert_eq!(stored.declared.values.count("w"), 3);
    assert_eq!(open("phi?timeout=3s").trace.complaints, [], "a hand-in with it is still graded");
    assert_eq!(notices("phi?model=timeout&timeout=3s"), [""; 0]);
    assert_eq!(notices("phi?workload=empty&period=3s&live=on"), [""; 0], "free play");
    assert_eq!(notices(&open("phi?timeout=3s").share().to_string()), [""; 0]);
}

#[test]
fn every_setting_without_effect_has_a_remedy_and_prepared_runs_have_no_notice() {
    for lesson in catalog().iter() {
        let (pattern, params) = (lesson.about().name, lesson.params());
        for chapter in lesson.storyboard().unwrap().chapters {
            let link = chapter.link(pattern);
            assert_eq!(notices(&link.to_string()), [""; 0], "{link}");
            let values = params.resolve(&link.params).0;
            for param in params.iter().filter(|param| !param.applies(&values)) {
                let typed = [(param.name.to_string(), param.text(values.get(param.name)))];
                let all = params.no_effect_complaints(&typed, &values);
                assert!(all.len() == 1 && all[0].why.contains("without"), "{link}: {all:?}");
            }
        }
    }
}

#[test]
fn the_end_of_a_named_chapter_is_its_last_part() {
    for number in 1..=3 {
        let session = open(&format!("quorum?chapter={number}&at=end"));
        assert!(!session.story().shows_closing_page() && session.cursor() == session.trace.last());
        assert_eq!(session.chapter().unwrap().0, number - 1);
    }
    assert!(open("quorum?at=end").story().shows_closing_page());
}

#[test]
fn a_worksheet_takes_a_short_link() {
    let item = item_from_link(&catalog(), Link::parse("quorum?chapter=1")).unwrap();
    assert_eq!(item.kind, Kind::Chapter(open("quorum?chapter=1").link));
    let error = item_from_link(&catalog(), Link::parse("quorum?chapter=7")).unwrap_err();
    assert!(error.contains("chapters 1 to 3"), "{error}");

    let short = "quorum?chapter=2&n=7&r=2&w=2";
    let mut sheet = Worksheet::default();
    sheet.items.push(Item::new("From a file", Kind::Run(Link::parse(short))));
    assert_eq!(open(short).teaching().worksheet_item_index(&sheet, "ada", None), Some(0));
    assert_eq!(open("quorum?chapter=1").teaching().worksheet_item_index(&sheet, "ada", None), None);
}

#[test]
fn a_link_with_the_default_script_is_told_as_chapter_2() {
    let lucky = retold("quorum?n=7&r=2&w=2").unwrap();
    assert_eq!(parts(&lucky), parts(&open("quorum?n=7&r=2&w=2&note=chapter.2")));
    assert!(lucky.story().printed_story().contains("See them miss each other"));
    assert_eq!(lucky.settings().settings_change().unwrap().settings.len(), 3);
    assert!(super::adaptive(Link::parse("quorum?n=7&r=2&w=2")).chapter().is_none());

    let crashed = retold("quorum?do=12ms.crash.B").unwrap();
    assert!(crashed.story().has_what_if() && !crashed.settings().has_changed_setting());
    let guessed = retold("failure-detector?threshold=3.5").unwrap();
    assert_eq!(complaints(&guessed), ["threshold=3.5: read as phi=3.5"]);
}

#[test]
fn other_links_keep_their_stories() {
    for text in [
        "quorum",
        "quorum?exercise=stale-read",
        "quorum?n=7&note=4.Look",
        "quorum?n=7&note=no-story",
        "quorum?n=7&live=on",
        "quorum?workload=busy",
        "quorum?skip=all&do=5ms.crash.A",
        "quorum?do=5ms.read.B",
    ] {
        assert!(retold(text).is_none(), "{text}");
    }
    for lesson in catalog().iter() {
        for experiment in effort::thin(2, lesson.tables().experiments.iter().collect::<Vec<_>>()) {
            let text = experiment.opening_link(lesson.about().name).to_string();
            assert!(retold(&text).is_none(), "{text}");
        }
    }
}

#[test]
fn a_retold_link_keeps_its_run_its_moment_and_the_saved_progress() {
    for lesson in catalog().iter() {
        let pattern = lesson.about().name;
        let start = open(pattern);
        let values = effort::thin(2, main_values(&start));
        let mut queries: Vec<_> = values.iter().map(|(name, it)| format!("{name}={it}")).collect();
        queries.push(format!("do=11ms.crash.{}", start.trace.cast[1].code));
        let mut count = 0;
        for query in queries {
            for at in ["", "&at=3", "&at=setup", "&at=3.next", "&at=99999"] {
                let text = format!("{pattern}?{query}{at}");
                let stored = start.update(&catalog(), Action::Open(Link::parse(&text).into()));
                let Some(told) = retold(&text) else { continue };
                assert_eq!(first_difference(&told.trace, &stored.trace), None, "{text}");
                assert_eq!(told.cursor(), stored.cursor(), "{text}");
                let mut progress = Progress::default();
                told.record_position(&mut progress);
                assert_eq!(progress, Progress::default(), "{text}");
                count += 1;
            }
        }
        assert!(count >= 5 || !is_complete(pattern), "{pattern}");
    }
}

#[test]
fn only_a_reader_who_begins_with_chapter_2_is_sent_to_the_problem() {
    let first = open("quorum?chapter=1");
    assert_eq!(open("quorum").story().first_chapter_link(), Some(first.link.clone()));
    for text in ["quorum?chapter=1", "quorum?chapter=3", "quorum?at=12", "quorum?note=4.Look"] {
        assert_eq!(open(text).story().first_chapter_link(), None, "{text}");
    }
    let mut reader = first;
    while reader.chapter().unwrap().0 == 0 {
        reader = reader.update(&catalog(), Play::NextPart);
    }
    assert_eq!(reader.story().first_chapter_link(), None);
}
