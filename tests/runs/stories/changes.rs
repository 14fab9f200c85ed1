//! Checks what the session adds to a chapter for the reader's faults, requests and settings from
//! the drawer, and that a chapter's script follows its settings.

use super::open;
use super::walk::{set, values_to_try};
use patternscope::link::Link;
use patternscope::session::{Action, Session};
use test_catalog::catalog;

fn at(link: &str) -> Session {
    open(Link::parse(link))
}

fn ids(session: &Session) -> Vec<&'static str> {
    session.chapter().unwrap().1.parts.iter().map(|part| part.id).collect()
}

fn text<'s>(session: &'s Session, id: &str) -> &'s str {
    let part = session.trace.beats.iter().find(|part| part.name == id);
    &part.unwrap_or_else(|| panic!("no {id} in {}", session.printed_story())).text
}

/// Returns the texts of the ending, which must be the chapter's last parts.
fn ending(session: &Session) -> String {
    let all = ids(session);
    let first = all.iter().position(|id| *id == "other-course").expect("an ending");
    let ending: Vec<&str> = all[first..].iter().map(|id| text(session, id)).collect();
    assert!(ending.len() <= 3 && all[first..].iter().all(|id| id.starts_with("other-course")));
    ending.join(" ")
}

#[test]
fn a_harmless_fault_gets_one_part_and_changes_no_other() {
    let crashed = at("caching?do=9s.crash.B&note=chapter.2");
    let others = crashed.trace.beats.iter().filter(|part| part.name != "fault-added");
    let own = at("caching");
    assert!(others.map(|it| &it.text).eq(own.trace.beats.iter().map(|it| &it.text)));
    let expected =
        "Server B crashes and stays down. The outcome is the same as without this fault.";
    assert_eq!(text(&crashed, "fault-added"), expected);
}

#[test]
fn a_fault_that_only_breaks_a_guarantee_is_not_called_harmless() {
    for message in ["D-E.2", "D-E.1", "E-D.1"] {
        let story = at(&format!("quorum?do=0.drop.{message}&note=chapter.2")).printed_story();
        assert!(story.contains("the run breaks the guarantee “All live copies"), "{story}");
        assert!(!story.contains("outcome"), "{story}");
    }
}

#[test]
fn a_harmful_fault_is_named_once_with_what_the_people_got() {
    let crashed = at("caching?do=520ms.crash.A&note=chapter.2");
    let ending = ending(&crashed);
    assert_eq!(text(&crashed, "fault-added"), "Server A crashes and stays down.");
    assert_eq!(ending.matches("With the added fault, this run takes another course").count(), 1);
    assert!(ending.contains("Ana gets no page") && ending.contains("Without your change, Ana"));
    let last = crashed.chapter().unwrap().1.parts.last().unwrap();
    assert_eq!(last.runs, [("Play the original run", "")]);
}

#[test]
fn an_ending_joins_a_result_to_its_cause_and_names_roles_with_an_article() {
    let crashed = at("caching?do=520ms.crash.A&note=chapter.2");
    assert!(ending(&crashed).contains("Ana gets no page, because Server A is down."));
    let crashed = at("caching?do=520001us.crash.C&note=chapter.2");
    assert_eq!(text(&crashed, "fault-added"), "The cache crashes and stays down.");
}

#[test]
fn an_ending_keeps_what_has_changed_apart_from_what_has_not() {
    let ending = ending(&at("caching?do=520001us.crash.C&note=chapter.2")).replace('\u{a0}', " ");
    let order = ["after 420 ms", "Without your change", "140 ms", "In both runs, the price"];
    let positions = order.map(|words| ending.find(words));
    assert!(positions[0].is_some() && positions.is_sorted(), "{ending}");
}

#[test]
fn a_longer_form_of_the_same_result_is_no_contrast() {
    let script = "10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1~50ms.sync.S2~11ms.crash.S2";
    let settings = "merge=last-writer-wins&gossip=off&skip=all";
    let crashed = at(&format!("vector-clock?{settings}&do={script}&note=chapter.1"));
    assert!(!ending(&crashed).contains("Without your change"), "{}", ending(&crashed));
}

#[test]
fn the_part_about_a_setting_comes_last_and_prefers_a_difference_in_kind() {
    let script = "100ms.read.A~400ms.write.B.30~1s.read.B~7s.rush.A.8";
    let uncached = at(&format!("caching?cache=off&skip=all&do={script}&note=chapter.3"));
    assert_eq!(ids(&uncached).last(), Some(&"other-settings"));
    assert!(text(&uncached, "other-settings").contains("Ben gets the stale price"));
}

#[test]
fn an_added_request_or_a_removed_action_ends_the_chapter_there() {
    let added = at("quorum?do=18ms.write.B.latex&note=chapter.2");
    assert_eq!(ids(&added)[..2], ["three-of-five", "to-every-clinic"]);
    assert!(ending(&added).contains("the added request"));
    assert!(!ids(&added).contains(&"quorums-overlap"));
    assert!(!ending(&added).contains("your change"), "other requests are not comparable");
    let removed = at("quorum?skip=2&note=chapter.2");
    assert!(ending(&removed).contains("your change to its script"));
    assert!(!ids(&removed).contains(&"to-every-clinic"));
}

#[test]
fn a_setting_from_the_drawer_is_named_if_it_changes_the_outcome() {
    let busy = at("quorum?workload=busy&note=chapter.2");
    assert!(text(&busy, "own-run").contains("set to busy"), "{}", busy.printed_story());
    assert!(!ending(&busy).contains("another course"));
    assert_eq!(ids(&at("quorum?seed=1&loss=0&note=chapter.2")), ids(&at("quorum")));
}

#[test]
fn no_chapter_of_a_written_story_has_an_adaptive_part() {
    let session = at("quorum?do=7ms.crash.A&note=chapter.2");
    let adaptive = at("quorum?do=7ms.crash.A");
    for part in &session.trace.beats {
        assert!(adaptive.trace.beats.iter().all(|other| other.text != part.text), "{}", part.text);
    }
}

#[test]
fn the_script_follows_the_settings_beside_the_readers_own_faults() {
    let fault = "1s.crash.B".to_string();
    let own = at(&format!("quorum?do={fault}&note=chapter.2"));
    let unsafe_run = set(&own, "r", "1");
    let delays = set(&at("quorum"), "r", "1").link.acts;
    assert!(!delays.is_empty());
    assert_eq!(unsafe_run.link.acts, [delays, vec![fault.clone()]].concat());
    assert_eq!(set(&unsafe_run, "r", "3").link.acts, [fault]);
}

/// Returns the chapter with this number, with `faults` after its script.
fn with_faults(pattern: &str, number: usize, faults: &[&str]) -> Session {
    let chapters = catalog().get(pattern).unwrap().storyboard().unwrap().chapters;
    let mut link = chapters[number - 1].link(pattern);
    link.acts.extend(faults.iter().map(|fault| fault.to_string()));
    open(link.with_origin(Some(format!("chapter.{number}"))))
}

#[test]
fn an_adapted_line_of_the_script_does_not_become_the_readers() {
    let likes = set(&with_faults("vector-clock", 1, &["0.dup.S1-S2.1"]), "users", "2");
    assert_eq!(likes.link.acts.iter().filter(|act| act.contains(".like.")).count(), 1);
    assert!(!likes.printed_story().contains("added request"), "{}", likes.printed_story());

    let pause = ["1s.pause.S1", "1100ms.resume.S1"];
    let adapted = vec!["1s.pause.M1".to_string(), "1.1s.resume.M1".to_string()];
    let swim =
        |faults: &[&str]| set(&with_faults("failure-detector", 3, faults), "detector", "swim");
    assert_eq!(swim(&pause).link.acts, [swim(&[]).link.acts, adapted].concat());
}

#[test]
fn every_setting_adapts_the_script_as_it_does_without_a_fault() {
    for lesson in catalog().iter().filter(|lesson| lesson.story().is_some()) {
        let pattern = lesson.about().name;
        for number in 1..=lesson.storyboard().unwrap().chapters.len() {
            let plain = with_faults(pattern, number, &[]);
            let fault = format!("777ms.crash.{}", plain.trace.cast[0].code);
            let faulty = with_faults(pattern, number, &[&fault]);
            let values = &plain.declared.values;
            let mut actions = Vec::new();
            for param in plain.declared.params.applying(values) {
                let texts = values_to_try(param, values).into_iter();
                actions.extend(texts.map(|text| Action::SetParam(param.name, Some(text))));
            }
            for action in effort::sample(200, actions) {
                let expected = plain.leads_to(&action).unwrap();
                let mut link = faulty.leads_to(&action).unwrap();
                link.acts.retain(|act| !act.starts_with("777ms."));
                assert!(link.same_experiment(&expected), "{link} is not {expected}");
            }
        }
    }
}

#[test]
fn a_stored_link_keeps_its_script_until_a_setting_changes() {
    let stored = at("quorum?w=2&note=chapter.2");
    assert!(stored.link.acts.is_empty() && stored.chapter().unwrap().1.fits);
    assert_eq!(stored.trace.digest(), at("quorum?w=2").trace.digest());
    assert!(!set(&stored, "w", "1").link.acts.is_empty());
}

#[test]
fn a_rule_that_the_chapter_had_off_is_named_when_it_is_switched_on() {
    let own = open(at("sharding").storyboard().unwrap().chapters[0].link("sharding"));
    let story = set(&own, "off", "wait-for-cart").printed_story();
    let both = "the rule “wait-for-cart” switched off and the rule “hand-off” switched on";
    assert!(story.contains(both), "{story}");
}

#[test]
fn a_fault_gives_a_role_an_article_and_a_person_none() {
    let cast = at("leader-follower").trace.cast.clone();
    for (actor, start) in
        [(&cast[0], "Ana's phone crashes"), (&cast[5], "The failover manager crashes")]
    {
        let crashed = at(&format!("leader-follower?do=1ms.crash.{}&note=chapter.2", actor.code));
        assert!(text(&crashed, "fault-added").starts_with(start), "{}", crashed.printed_story());
    }
}
