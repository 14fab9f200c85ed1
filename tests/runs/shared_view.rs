//! Tests the parts of a shared address that only the page reads: the open tab and the latest
//! change.

use lesson::link::{Link, PREVIOUS_SETTINGS_PARAM, TAB_PARAM};
use lesson::{Kind, Value};
use session::{Session, Set, SharedView};
use test_catalog::catalog;

fn open(text: &str) -> Session {
    Session::open(&catalog(), Link::parse(text)).expect("a pattern")
}

fn changed(session: &Session, name: &'static str, value: &str) -> Session {
    session.update(&catalog(), Set::Param(name, Some(value.to_string())))
}

/// Shares `session`, opens the address as the page does, and checks that the change is the same.
#[track_caller]
fn assert_shares_its_change(session: &Session) {
    let view = SharedView::of(session, Some("measure.values-r".to_string()));
    let address = format!("https://lab.example/#{}", view.address(&session.share()));
    let (text, read) = SharedView::split(&address);
    assert_eq!((Link::parse(&text), &read), (session.share(), &view), "{address}");
    let opened = open(&text)
        .with_earlier_settings(&read.earlier_settings.expect("a change"))
        .expect(&address);
    let [before, after] =
        [session, &opened].map(|it| it.settings().settings_change().expect("a change"));
    assert_eq!(
        (before.settings, before.side_effect_settings),
        (after.settings, after.side_effect_settings),
        "{address}"
    );
    assert_eq!((opened.cursor(), opened.complaints().count()), (session.cursor(), 0), "{address}");
    assert_eq!(opened.settings().scores_before(), session.settings().scores_before(), "{address}");
}

#[test]
fn the_change_of_every_main_setting_is_shared() {
    let mut count = 0;
    for listed in catalog().listed() {
        let story = open(listed.about.name);
        let (params, values) = (&story.declared.params, &story.declared.values);
        for (name, _) in story.storyboard().expect("a story").shown_settings {
            let param = params.get(name).expect("a setting");
            let texts = match param.kind {
                Kind::Choice(words) => words.iter().map(|word| word.0.to_string()).collect(),
                _ => vec![param.text(Value::Number(param.range_for(values).0))],
            };
            let mut others = texts.iter().map(|text| changed(&story, name, text));
            if let Some(session) = others.find(|it| {
                it.settings().settings_change().is_some_and(|it| !it.settings.is_empty())
            }) {
                assert_shares_its_change(&session);
                count += 1;
            }
        }
    }
    assert!(count >= 25, "{count}");
}

#[test]
fn moved_settings_lists_of_rules_and_changes_in_free_play_are_shared() {
    for (link, name, value) in [
        ("quorum?at=13", "n", "2"),
        ("quorum?loss=10%", "loss", "20%"),
        ("quorum?off=read-repair~newest-copy", "off", "read-repair"),
        ("quorum?live=on&skip=all&do=1s.crash.E~20s.write.A.latex&at=21s", "w", "5"),
    ] {
        assert_shares_its_change(&changed(&open(link), name, value));
    }
}

#[test]
fn other_programs_open_a_shared_address_as_the_same_run() {
    let session = changed(&open("quorum?r=1&at=4"), "w", "5");
    let view = SharedView::of(&session, Some("measure.values-w".to_string()));
    let address = view.address(&session.share());
    assert!(address.ends_with("&was=w:3&tab=measure.values-w"), "{address}");
    assert_eq!(Link::parse(&address), session.share());
    assert_eq!(open(&address).complaints().count(), 0);
}

#[test]
fn no_setting_has_the_name_of_a_part_of_the_view() {
    for listed in catalog().listed() {
        let params = catalog().get(listed.about.name).expect("a pattern").params();
        assert!(
            params.get(TAB_PARAM).or(params.get(PREVIOUS_SETTINGS_PARAM)).is_none(),
            "{}",
            listed.about.name
        );
    }
}

#[test]
fn an_impossible_change_is_ignored() {
    let session = open("quorum?w=5");
    for was in ["", "w", "w:5", "w:99", "x:3", "soon~w:3", "w:3~~", "~"] {
        assert!(session.with_earlier_settings(was).is_none(), "{was}");
    }
    assert!(open("raft?exercise=majority").with_earlier_settings("seed:3").is_none());
}

#[test]
fn the_view_is_found_anywhere_in_a_damaged_address() {
    let view =
        SharedView { tab: Some("state".to_string()), earlier_settings: Some("w:3".to_string()) };
    for address in [
        "#/quorum?tab=state&w=5&was=w:3&at=4",
        "#/quorum?w=5&amp;at=4&amp;was=w%3A3&amp;tab=state.",
        "#/quorum%3Fw%3D5%26at%3D4%26was%3Dw%3A3%26tab%3Dstate",
    ] {
        let (text, read) = SharedView::split(address);
        assert_eq!((Link::parse(&text), read), (Link::parse("quorum?w=5&at=4"), view.clone()));
    }
    let plain = "#/quorum?note=3.a+tab=b.";
    assert_eq!(SharedView::split(plain), (plain.to_string(), SharedView::default()));
}
