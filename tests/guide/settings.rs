//! Checks the places, names and examples of the settings in the tab Settings.

use lesson::link::Link;
use lesson::{Param, Value};
use patternscope::guide::settings::{Places, entries, example, places, tuned_guarantee};
use patternscope::patterns::catalog;
use session::change::value_name;
use session::{Action, Move, Session, Set, experiment_link};

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
}

fn names(params: &[&Param]) -> Vec<&'static str> {
    params.iter().map(|param| param.name).collect()
}

#[test]
fn every_example_opens_as_an_experiment_that_uses_its_setting_and_leads_back() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let story = open(&format!("{}?at=3", lesson.about().name));
        for entry in entries(lesson.about().name) {
            let param = story.declared.params.get(entry.setting).expect(entry.setting);
            for id in entry.examples {
                let experiment = lesson.experiment(id).expect(id);
                let visit = Action::Open(experiment_link(lesson, experiment).into());
                let opened = story.update(&catalog, visit).opened_as_example(&story);
                assert_eq!(
                    opened.story().experiment().map(|it| it.id),
                    Some(experiment.id),
                    "{id}"
                );
                assert!(param.applies(&opened.declared.values), "{id} ignores {}", param.name);
                let played = opened.update(&catalog, Move::To(opened.trace.last()));
                assert_eq!(played.story().detour_origin(), Some(&story.link), "{id}");
            }
        }
    }
}

#[test]
fn the_example_has_the_current_value_or_is_the_first() {
    let lesson = catalog().get("quorum").expect("quorum");
    for (link, id) in [
        ("quorum", Some("hint")),
        ("quorum?handoff=sloppy", Some("sloppy")),
        ("quorum?exercise=stale-read", None),
    ] {
        let expected = id.map(|id| lesson.experiment(id).expect(id).title);
        assert_eq!(example(lesson, &open(link), "handoff").map(|it| it.title), expected, "{link}");
    }
}

#[test]
fn main_settings_and_broken_rules_are_listed_only_where_they_are_needed() {
    let story = open("quorum");
    let usual = places(&story);
    let choices = ["read_repair", "handoff", "anti_entropy", "conflict", "write_back", "contact"];
    let knobs = ["loss", "dup", "delay", "latency", "clients", "timeout", "workload", "seed"];
    assert_eq!(names(&usual.above), ["n", "r", "w"]);
    assert_eq!(names(&usual.listed), choices);
    assert_eq!(names(&usual.folded), knobs);
    for (link, name) in
        [("quorum?exercise=stale-read", "r"), ("quorum?mistake=forgetful", "mistake")]
    {
        assert!(names(&places(&open(link)).listed).contains(&name), "{link}");
    }
}

#[test]
fn a_setting_without_effect_has_no_control_although_the_link_sets_it() {
    let free_play = open("failure-detector").settings().free_play_link().expect("free play");
    for (link, name) in [
        (free_play.to_string().as_str(), "period"),
        ("failure-detector?detector=swim&phi=4", "phi"),
        ("failure-detector?timeout=2s", "timeout"),
    ] {
        let session = open(link);
        let Places { above, listed, folded } = places(&session);
        assert!(session.link.param(name).is_some(), "{link}");
        assert!(!names(&[above, listed, folded].concat()).contains(&name), "{link}");
    }
}

#[test]
fn reset_returns_to_the_value_with_which_the_mode_opens() {
    let free_play = open("quorum").settings().free_play_link().expect("free play").to_string();
    for (link, name, text) in [("quorum", "handoff", "hints"), (&*free_play, "workload", "busy")] {
        let start = open(link);
        let param = start.declared.params.get(name).expect(name);
        assert!(start.settings().reset_action(param).is_none(), "{link}");
        let changed = start.update(&catalog(), Set::Param(name, Some(text.to_string())));
        let reset =
            changed.update(&catalog(), changed.settings().reset_action(param).expect("a change"));
        assert_eq!(reset.declared.values.get(name), start.declared.values.get(name), "{link}");
        assert!(reset.settings().reset_action(param).is_none(), "{link}");
    }
}

#[test]
fn a_live_run_with_the_settings_of_the_story_has_nothing_to_reset() {
    let session = open("quorum?live=on&skip=all");
    assert!(
        session
            .declared
            .params
            .iter()
            .all(|param| session.settings().reset_action(param).is_none())
    );
}

#[test]
fn one_word_has_its_own_name_in_each_setting() {
    let session = open("failure-detector");
    let shown = ["latency", "model"].map(|name| {
        let param = session.declared.params.get(name).expect(name);
        value_name(session.storyboard(), param, Value::Choice("exponential"))
    });
    assert_eq!(shown, ["a lot (exponential)", "φ, exponential"]);
}

#[test]
fn every_named_option_exists() {
    for lesson in catalog().iter() {
        let params = lesson.params();
        let defaults = params.resolve(&[]).0;
        let keys = lesson.storyboard().into_iter().flat_map(|it| it.value_names);
        for (name, word) in keys.filter_map(|(key, _)| key.split_once('=')) {
            assert!(params.get(name).expect(name).parse(word, &defaults).is_ok(), "{name}={word}");
        }
    }
}

#[test]
fn a_former_label_still_names_its_setting_in_a_link() {
    for (pattern, label, name, text) in [
        ("two-phase-commit", "forced-write", "force", "7ms"),
        ("failure-detector", "minimum-σ", "sigma_min", "70ms"),
        ("failure-detector", "gossip-λ", "gossip", "1"),
        ("failure-detector", "pings", "probe", "random"),
        ("version-vector", "entries-kept", "prune", "2"),
        ("federated-query", "service-time", "service", "tail"),
        ("federated-query", "mean-service-time", "work", "7ms"),
    ] {
        let params = catalog().get(pattern).expect(pattern).params();
        let values = params.resolve(&[(label.to_string(), text.to_string())]).0;
        assert_eq!(params.get(name).expect(name).text(values.get(name)), text, "{label}");
    }
}

#[test]
fn the_help_of_an_amount_with_a_switch_also_explains_the_switch() {
    for lesson in catalog().iter() {
        for param in lesson.params().iter().filter(|param| param.can_be_off) {
            assert!(param.about.starts_with("Whether "), "{}: {}", param.name, param.about);
        }
    }
}

#[test]
fn a_setting_that_tunes_false_alarms_leads_to_its_detectors_accuracy() {
    for (link, setting, expected) in [
        ("failure-detector?phi=3", "phi", Some("accurate")),
        ("failure-detector?model=timeout", "timeout", Some("accurate")),
        ("failure-detector?detector=swim", "detector", Some("live")),
        ("failure-detector?detector=swim&k=0", "k", Some("live")),
        ("failure-detector?alert=1", "alert", None),
        ("quorum?timeout=50ms", "timeout", None),
    ] {
        assert_eq!(tuned_guarantee(&open(link), setting).map(|it| it.name), expected, "{link}");
    }
}
