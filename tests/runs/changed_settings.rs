//! Tests the card that follows a changed setting, and the explanation of a run that **Break it**
//! found.

use fault_search::{DEFAULT_RUNS, Search};
use lesson::link::Link;
use lesson::run::fault_kinds::FaultKind;
use lesson::{Kind, Param, Value, Values};
use session::{Action, Move, Session, Set, Show};
use test_catalog::{catalog, trade_offs};

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).unwrap()
}

fn set(session: &Session, name: &'static str, text: &str) -> Session {
    session.update(&catalog(), Set::Param(name, Some(text.into())))
}

/// Returns what the card says about the learner's run.
fn own_run(session: &Session) -> Option<String> {
    session.trade_offs().compare_own_run(trade_offs(&session.link.pattern))?.sentence(session)
}

/// Returns a value of `param` next to the current one, if it has another.
fn neighbor(param: &Param, values: &Values) -> Option<String> {
    let (value, (least, most)) = (values.get(param.name), param.range_for(values));
    let amounts = match (param.kind, value) {
        (Kind::Choice(words), _) => {
            let others = words.iter().map(|it| it.0).filter(|word| *word != param.text(value));
            return others.map(String::from).next();
        }
        (_, Value::Number(number)) => [number - 1, number + 1],
        (_, Value::Span(span)) => [span.0 as i64 / 2, span.0 as i64 * 2],
        _ => [least, most],
    };
    let amount = amounts.into_iter().find(|amount| (least..=most).contains(amount))?;
    Some(param.text(param.value_from_amount(amount)))
}

/// Changes each setting above the scene.
fn change_each_setting(session: &Session) {
    let declared = &session.declared;
    for (name, label) in session.storyboard().unwrap().shown_settings {
        let param = declared.params.get(name).filter(|it| it.applies(&declared.values));
        let Some(text) = param.and_then(|it| neighbor(it, &declared.values)) else { continue };
        let next = set(session, name, &text);
        let what = format!("{name}={text} in {}", session.link);
        if next.declared.values == declared.values {
            continue;
        }
        let change = next
            .settings()
            .settings_change()
            .unwrap_or_else(|| panic!("no comparison after {what}"));
        assert!(change.title.contains(label.trim_end_matches(", $")), "{what}: {}", change.title);
        let lesson = catalog().get(&next.link.pattern).unwrap();
        let chapter = session.chapter().map(|(index, _)| index);
        let script = |index| {
            lesson
                .story()?
                .scripts_for_settings((index, None), &next.declared.values)
                .into_iter()
                .next()?
        };
        if chapter.and_then(script).is_none() {
            assert_eq!(next.link.interventions, session.link.interventions, "{what}");
        }
        assert_eq!(open(change.undo).declared.values, declared.values, "{what}");
        for other in declared.params.applicable(&declared.values) {
            let has_moved = next.declared.values.get(other.name) != declared.values.get(other.name);
            if has_moved && other.name != *name && other.applies(&next.declared.values) {
                assert!(change.title.matches(" to ").count() > 1 || change.title.contains(" and "));
            }
        }
        if session.live().is_some() {
            assert_eq!(next.intervention_time(), session.intervention_time(), "{what}");
        } else {
            let chapter = |it: &Session| it.chapter().map(|it| it.0);
            assert_eq!(chapter(&next), chapter(session), "{what}");
        }
        assert!(own_run(&next).is_none_or(|it| it.ends_with('.')), "{what}");
    }
}

#[test]
fn every_setting_above_the_scene_keeps_the_place_and_says_what_it_changed() {
    for lesson in catalog().iter() {
        let story = open(Link::of(lesson.about().name));
        let story = story.update(&catalog(), Move::To(story.trace.last() / 2));
        let (setup, mut live) = (lesson.play_setup(), lesson.free_play());
        if setup.traffic_interval_and_text.is_some() {
            live.interventions.push(format!("{}.traffic.on", setup.opens_at.exact()));
        }
        live.cursor_event =
            Some(setup.opens_at.after(setup.span_of_screen_ms(30_000)).exact().to_string());
        change_each_setting(&story);
        change_each_setting(&open(live));
    }
}

#[test]
fn a_change_at_a_question_does_not_answer_it() {
    for lesson in catalog().iter() {
        let (pattern, storyboard) = (lesson.about().name, lesson.storyboard().unwrap());
        for start in [Link::of(pattern), Link::parse(&format!("{pattern}?seed=2"))].map(open) {
            let asked = start.trace.parts.iter().filter(|part| part.question.is_some());
            let Some(event) = asked.filter_map(|part| part.trigger_event).min() else { continue };
            let session = start.update(&catalog(), Move::To(event));
            let (params, values) = (&session.declared.params, &session.declared.values);
            for (name, _) in
                storyboard.shown_settings.iter().filter(|_| session.story().has_open_question())
            {
                let param = params.get(name).filter(|it| it.applies(values));
                let Some(text) = param.and_then(|it| neighbor(it, values)) else { continue };
                let next = set(&session, name, &text);
                if !next.settings().has_changed_setting() || next.cursor() == next.trace.last() {
                    continue;
                }
                assert!(
                    next.settings().withholds_outcome() && own_run(&next).is_none(),
                    "{}",
                    next.link
                );
                assert_eq!(
                    next.story().last_revealed_event(),
                    Some(next.cursor()),
                    "{}",
                    next.link
                );
                assert!(!next.update(&catalog(), Move::End).settings().withholds_outcome());
            }
        }
    }
}

#[test]
fn only_a_sentence_that_is_declared_spoiler_free_is_shown_at_a_question() {
    let waiting = |link: &str, name: &'static str, text: &str| -> Vec<bool> {
        let start = open(Link::parse(link));
        let asked = start.trace.parts.iter().filter(|part| part.question.is_some());
        let event = asked.filter_map(|part| part.trigger_event).min().unwrap();
        let next = set(&start.update(&catalog(), Move::To(event)), name, text);
        let claims = next
            .trade_offs()
            .latest_settings_change(trade_offs(&next.link.pattern))
            .unwrap()
            .claims();
        let without_runs = claims.iter().filter(|claim| claim.demonstrated_effect.is_none());
        without_runs.map(|claim| claim.answers_question_of(&next)).collect()
    };
    assert_eq!(waiting("lease?seed=2&fencing=on", "fencing", "off"), [false]);
    assert_eq!(waiting("quorum?seed=2", "r", "4"), [true]);
}

#[test]
fn a_fault_has_its_kind_whatever_its_caption_says() {
    use FaultKind::{Crash, CutConnections, Duplicate, Partition, Repair, Restart};
    let interventions = "1ms.crash.E~2ms.restart.E~3ms.split.E~4ms.heal~5ms.cut.D-E~\
                6ms.write.A.latex~7ms.dup.A-B.1";
    let trace =
        open(Link::parse(&format!("quorum?skip=all&latency=constant&do={interventions}"))).trace;
    assert_eq!(trace.complaints, []);
    let kinds: Vec<_> = (0..=trace.last()).filter_map(|event| trace.fault_kind(event)).collect();
    assert_eq!(kinds, [Crash, Restart, Partition, Repair, CutConnections, Duplicate]);
}

#[test]
fn a_change_keeps_the_part_although_its_time_moves() {
    let part = |session: &Session| session.story().part_now().map(|part| part.name);
    let start = testing::page::by_button(&catalog(), Link::parse("quorum?seed=2"));
    for name in ["confirmed", "read", "answer"] {
        let event =
            start.trace.parts.iter().find(|part| part.name == name).unwrap().trigger_event.unwrap();
        let session = start.update(&catalog(), Move::To(event));
        for (setting, text) in [("r", "1"), ("r", "5"), ("w", "4"), ("w", "2")] {
            let next = set(&session, setting, text);
            let mut here =
                next.trace.parts.iter().filter(|part| part.trigger_event == Some(next.cursor()));
            assert!(here.any(|part| part.name == name), "{}: {:?}", next.link, part(&next));
        }
    }
    let from_chapter = set(&open(Link::parse("quorum?at=19")), "r", "1");
    assert_eq!(part(&from_chapter), Some("asks-every-clinic"));
    assert!(
        from_chapter.story().question().is_none() && !from_chapter.settings().withholds_outcome()
    );
}

#[test]
fn consecutive_steps_of_one_setting_are_one_change() {
    let stepped = set(&set(&open(Link::parse("quorum?at=19")), "w", "2"), "w", "1");
    let change = stepped.settings().settings_change().unwrap();
    assert_eq!((&*change.title, &*change.side_effects_text), ("You changed W from 3 to 1.", ""));
    assert_eq!(change.undo.params, []);
    assert!(stepped.settings().lacks_earlier_guarantee());
    assert_eq!(set(&stepped, "w", "1").settings().settings_change().unwrap().title, change.title);
    let other = set(&stepped, "r", "2").settings().settings_change().unwrap();
    assert_eq!((&*other.title, &*other.side_effects_text), ("You changed R from 3 to 2.", ""));
    assert_eq!(
        stepped.update(&catalog(), Show::DiscardPreviousRun).settings().settings_change(),
        None
    );
}

#[test]
fn steps_that_pass_the_starting_value_are_still_compared_with_it() {
    let mut session = open(Link::parse("quorum?at=20"));
    for (to, from) in [("4", "5"), ("3", "5"), ("4", "5"), ("5", "4"), ("6", "5"), ("7", "5")] {
        session = set(&session, "n", to);
        let changed = session.settings().settings_change().unwrap().settings.remove(0);
        assert_eq!((changed.name, &*changed.from, &*changed.to), ("n", from, to));
    }
    assert_eq!(session.settings().settings_change().unwrap().undo.params, []);
}

#[test]
fn an_alert_that_only_comes_sooner_is_not_called_new() {
    let told = own_run(&set(&open(Link::parse("failure-detector?at=41")), "phi", "1.6")).unwrap();
    assert!(told.contains("suspected a live service"), "{told}");
}

/// Checks what the card of `next` calls new or gone against both whole runs, at each event.
fn check_news(earlier: &Session, next: &Session) {
    let declared = trade_offs(&next.link.pattern);
    let Some(run) = next.trade_offs().compare_own_run(declared) else { return };
    let moments = (0..=next.trace.last()).map(|event| next.update(&catalog(), Move::To(event)));
    let told: Vec<String> = moments.filter_map(|moment| run.sentence(&moment)).collect();
    for happening in declared.happenings {
        let occurs =
            |it: &Session| (0..=it.trace.last()).any(|at| (happening.occurs_at)(&it.trace, at));
        let found = [earlier, next].map(occurs);
        for (words, claimed) in
            [(happening.occurred_text, [false, true]), (happening.absent_text, [true, false])]
        {
            if told.iter().any(|sentence| sentence.starts_with(&format!("now {words}"))) {
                assert_eq!(found, claimed, "{words}: {}", next.link);
            }
        }
    }
}

#[test]
fn only_what_one_run_lacks_is_called_new_or_gone() {
    for lesson in catalog().iter() {
        let storyboard = lesson.storyboard().unwrap();
        for chapter in storyboard.chapters {
            let session = open(chapter.link(lesson.about().name));
            let (params, values) = (&session.declared.params, &session.declared.values);
            for (name, _) in effort::thin(2, storyboard.shown_settings.to_vec()) {
                let param = params.get(name).filter(|it| it.applies(values));
                let Some(text) = param.and_then(|it| neighbor(it, values)) else { continue };
                check_news(&session, &set(&session, name, &text));
            }
        }
    }
}

#[test]
fn a_change_lasts_while_the_run_plays_and_returns_with_redo() {
    let visit =
        |from: &Session, to: &Link| from.update(&catalog(), Action::Open(to.clone().into()));
    for link in ["quorum?at=19", "quorum?workload=empty&live=on"] {
        let changed = set(&open(Link::parse(link)), "w", "4");
        assert!(
            changed.update(&catalog(), Move::End).settings().has_same_change(&changed),
            "{link}"
        );
        let undone = visit(&changed, &changed.settings().settings_change().unwrap().undo);
        assert_eq!(undone.settings().settings_change(), None, "{link}");
        assert_eq!(
            visit(&undone, &changed.link).settings().settings_change(),
            changed.settings().settings_change(),
            "{link}"
        );
    }
}

#[test]
fn the_own_run_is_mentioned_only_once_its_outcome_differs() {
    assert_eq!(own_run(&set(&open(Link::parse("quorum?skip=all")), "r", "4")), None);
    let failing = set(&open(Link::parse("quorum?at=end")), "w", "5");
    let at_end = failing.update(&catalog(), Move::End);
    assert_eq!(own_run(&at_end).as_deref(), Some("now a write fails."));
    assert_eq!(own_run(&failing.update(&catalog(), Move::Home)), None);
}

#[test]
fn a_found_run_is_explained_and_holds_with_its_remedy() {
    let (link, quorum) = (Link::parse("quorum?w=2"), catalog().get("quorum").unwrap());
    let session = open(Search::new(quorum, &link, &[], DEFAULT_RUNS).finish().found.unwrap().link);
    assert!(session.story().is_at_found_violation() && session.complaints().next().is_none());
    assert!(session.story().found_run(quorum).unwrap().text.ends_with("saw an outdated chart."));
    assert!(session.acting().feed(30).iter().any(|item| item.title.starts_with("A user recorded")));
    let (settings, remedy) = session.story().fix_by_resetting(quorum).unwrap();
    assert_eq!(settings, "W = 3");
    assert_eq!(open(remedy).story().found_run(quorum).unwrap().title, "Now it holds");
}

#[test]
fn both_settings_are_compared_on_an_adapted_script() {
    let chapter =
        open(Link::parse("two-phase-commit?latency=constant&do=30ms.crash.C~400ms.restart.C"));
    let adapted = set(&chapter, "protocol", "three-phase");
    assert_ne!(adapted.link.interventions, chapter.link.interventions);
    let change = adapted.settings().settings_change().unwrap();
    assert_eq!(change.undo.interventions, chapter.link.interventions);
    let same_faults =
        open(Link { interventions: adapted.link.interventions.clone(), ..chapter.link.clone() });
    let fair = set(&same_faults, "protocol", "three-phase");
    let at_end = |it: &Session| own_run(&it.update(&catalog(), Move::End));
    assert_eq!(at_end(&adapted), at_end(&fair));
}
