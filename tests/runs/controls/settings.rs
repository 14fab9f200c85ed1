//! Checks the function that applies a change of settings, and what the session makes of it.

use super::walk::any_text;
use lesson::link::Link;
use lesson::live::Dice;
use lesson::{Kind, Param, setting_change};
use session::{Action, Edit, Read, Session, Set};
use test_catalog::catalog;
use testing::page::send;

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a pattern")
}

fn set(session: Session, changes: &[(&'static str, &str)]) -> Session {
    changes.iter().fold(session, |session, (name, text)| {
        let next = session.update(&catalog(), Set::Param(name, Some(text.to_string())));
        assert_eq!(next.complaints().count(), 0, "{}", next.link);
        next
    })
}

fn switch(session: &Session) -> Session {
    let free_play = || Action::Open(session.settings().free_play_link().expect("a link").into());
    session.update(
        &catalog(),
        if session.live().is_some() { Action::Read(Read::BackToStory) } else { free_play() },
    )
}

fn numbers<const N: usize>(session: &Session, names: [&str; N]) -> [i64; N] {
    names.map(|name| session.declared.values.number(name))
}

#[test]
fn no_change_in_the_panel_makes_a_setting_invalid() {
    for lesson in catalog().iter() {
        let (params, mut dice) = (lesson.params(), Dice::new(1, 0, 0));
        let all: Vec<&Param> = params.iter().collect();
        for _ in 0..effort::by_level(10, 40, 400) {
            let (mut link, mut wanted) = (lesson.free_play(), lesson.free_play());
            for _ in 0..20 {
                let (param, values) = (dice.pick(&all).unwrap(), params.resolve(&link.params).0);
                let text = any_text(param, param.range_for(&values), &mut dice);
                let change = [(param.name, text.as_deref())];
                if let Ok(applied) = setting_change::apply(lesson, (&link, &wanted), &change) {
                    (link, wanted) = (applied.link, applied.requested_settings);
                }
                assert_eq!(params.resolve(&link.params).1, [], "{change:?} gives {link}");
            }
        }
    }
}

#[test]
fn no_setting_moves_when_nothing_has_changed() {
    for lesson in catalog().iter() {
        let chapters = lesson.storyboard().into_iter().flat_map(|it| it.chapters);
        for link in chapters.map(|it| it.link(lesson.about().name)).chain([lesson.free_play()]) {
            let applied = setting_change::apply(lesson, (&link, &link), &[]).unwrap();
            assert_eq!(applied.link, link);
        }
    }
}

#[test]
fn a_value_beyond_the_range_becomes_its_end() {
    for (text, tenths) in [("100", 160), ("1e30", 160), ("2.449", 24)] {
        let session = set(open("failure-detector?phi=1"), &[("phi", text)]);
        assert_eq!(numbers(&session, ["phi"]), [tenths], "{text}");
        assert!(session.changes.rejected_value_reason().is_some(), "{text}");
    }
    assert_eq!(numbers(&set(open("quorum"), &[("r", "-4")]), ["r"]), [1]);
}

#[test]
fn text_that_is_no_value_changes_nothing() {
    let before = open("quorum?r=2");
    let after = set(before.clone(), &[("r", "many")]);
    assert_eq!(after.link, before.link);
    assert!(after.changes.rejected_value_reason().is_some());
}

#[test]
fn a_setting_that_had_to_move_returns() {
    let lowered = set(open("quorum"), &[("r", "5"), ("n", "2")]);
    assert_eq!(numbers(&lowered, ["n", "r"]), [2, 2]);
    assert!(lowered.settings().settings_change().expect("a change").title.contains("That moved"));
    assert_eq!(numbers(&set(lowered, &[("n", "7")]), ["n", "r", "w"]), [7, 5, 4]);
}

#[test]
fn a_chosen_majority_stays_when_n_changes() {
    let session = set(open("quorum"), &[("r", "2"), ("r", "3"), ("n", "6")]);
    assert_eq!(numbers(&session, ["r", "w"]), [3, 4]);
}

#[test]
fn actions_on_a_removed_node_are_dropped_and_named() {
    let played = open("quorum?live=on&skip=all&do=1ms.crash.E~2ms.split.B,E~3ms.crash.A&at=5ms");
    let session = set(played, &[("n", "3")]);
    assert_eq!(session.link.interventions, ["2ms.split.B", "3ms.crash.A"]);
    assert!(session.settings().settings_change().expect("a change").title.contains("Clinic E"));
}

#[test]
fn a_mistyped_link_keeps_its_text_when_another_setting_changes() {
    let change = Action::Set(Set::Param("w", Some("2".to_string())));
    let link = open("quorum?r=99&do=1ms.crash.Z").update(&catalog(), change).link;
    assert_eq!(link.param("r"), Some("99"));
    assert!(link.interventions.contains(&"1ms.crash.Z".to_string()), "{link}");
}

#[test]
fn settings_survive_a_switch_between_the_story_and_free_play() {
    for story in [set(open("quorum"), &[("r", "1")]), open("quorum?r=1")] {
        let live = switch(&story);
        assert_eq!((live.live().is_some(), numbers(&live, ["r"])), (true, [1]));
        let back = switch(&set(live, &[("w", "5")]));
        assert_eq!((back.live(), numbers(&back, ["r", "w"])), (None, [1, 5]));
        let again = switch(&set(back, &[("r", "3")]));
        assert_eq!(numbers(&again, ["r", "w"]), [3, 5]);
    }
}

#[test]
fn the_settings_of_a_chapter_or_of_free_play_stay_in_their_mode() {
    for lesson in catalog().iter() {
        for chapter in lesson.storyboard().into_iter().flat_map(|it| it.chapters) {
            let story = open(&chapter.link(lesson.about().name).to_string());
            let live = switch(&story);
            assert_eq!(live.link, lesson.free_play());
            assert!(switch(&live).link.same_run(&story.link), "{}", story.link);
        }
    }
}

#[test]
fn a_setting_that_was_put_back_does_not_follow() {
    let (story, live) = (open("failure-detector"), switch(&open("failure-detector")));
    let undo = Action::Open(live.link.clone().into());
    let undone = set(live, &[("delay", "100ms")]).update(&catalog(), undo);
    assert!(switch(&undone).link.same_run(&story.link));
}

#[test]
fn a_switch_names_the_actions_that_it_removes() {
    let story = switch(&switch(&open("quorum")).update(&catalog(), Edit::Add("crash.E".into())));
    let live = switch(&set(story, &[("n", "3")]));
    assert!(live.link.interventions.is_empty());
    assert!(live.settings().settings_change().expect("a change").title.contains("Clinic E"));
}

#[test]
fn a_live_link_in_another_spelling_is_changed_like_any_other() {
    let session = set(open("quorum?live=on&skip=all&N=7&r=6"), &[("w", "6")]);
    assert_eq!(numbers(&session, ["n", "r", "w"]), [7, 6, 6]);
}

/// Returns every value that differs between two sessions, as "r: 3 → 2".
fn moved(before: &Session, after: &Session) -> Vec<String> {
    let texts =
        |param: &Param| [before, after].map(|it| param.text(it.declared.values.get(param.name)));
    let all = before.declared.params.iter().map(|param| (param.name, texts(param)));
    all.filter(|(_, [was, is])| was != is)
        .map(|(name, [was, is])| format!("{name}: {was} → {is}"))
        .collect()
}

fn set_in_page(session: &Session, name: &'static str, text: &str) -> Session {
    send(&catalog(), session, Set::Param(name, Some(text.to_string())))
}

#[test]
fn the_alert_returns_whenever_the_failover_threshold_leaves_it_room() {
    for link in ["failure-detector", "failure-detector?at=41", "failure-detector?chapter=3"] {
        let mut session = open(link);
        for (phi, alert) in [("1.1", 11), ("16", 30), ("0.5", 5), ("2", 20), ("8", 30)] {
            session = set_in_page(&session, "phi", phi);
            assert_eq!(numbers(&session, ["alert"]), [alert], "{link}: {}", session.link);
        }
    }
}

#[test]
fn every_setting_returns_after_another_has_gone_to_its_ends_and_back() {
    let mut faults = Vec::new();
    for lesson in catalog().iter() {
        let Some(storyboard) = lesson.storyboard() else { continue };
        let chapters = storyboard.chapters.iter().map(|it| it.link(lesson.about().name));
        for link in chapters.chain([lesson.free_play()]) {
            let start = open(&link.to_string());
            let (params, values) = (&start.declared.params, &start.declared.values);
            let shown = storyboard.shown_settings.iter().filter_map(|(name, _)| params.get(name));
            for param in shown.filter(|it| it.applies(values)) {
                let texts: Vec<String> = match param.kind {
                    Kind::Choice(words) => words.iter().map(|(word, _)| word.to_string()).collect(),
                    _ => {
                        let (least, most) = param.range_for(values);
                        [least, most].map(|it| param.text(param.value_from_amount(it))).into()
                    }
                };
                let way = texts.into_iter().chain([param.text(values.get(param.name))]);
                let end = way.fold(start.clone(), |now, text| set_in_page(&now, param.name, &text));
                let moved = moved(&start, &end).into_iter();
                faults.extend(moved.map(|it| format!("{link}, after {}: {it}", param.name)));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
