//! Checks what the session adds to a chapter for the reader's faults, requests and settings from
//! the drawer, and that a chapter's script follows its settings.

use super::open;
use super::walk::{set, values_to_try};
use lesson::link::Link;
use lesson::run::trace::FaultIntervalKind;
use session::{Action, Edit, Session, Set};
use test_catalog::catalog;

pub(super) fn at(link: &str) -> Session {
    open(Link::parse(link))
}

pub(super) fn ids(session: &Session) -> Vec<&'static str> {
    session.chapter().unwrap().1.parts.iter().map(|part| part.id).collect()
}

pub(super) fn text<'s>(session: &'s Session, id: &str) -> &'s str {
    let part = session.trace.parts.iter().find(|part| part.name == id);
    &part.unwrap_or_else(|| panic!("no {id} in {}", session.story().printed_story())).text
}

/// Returns the texts of the parts about outcomes.
fn outcomes(session: &Session) -> String {
    let all = ids(session).into_iter().filter(|id| id.starts_with("other-"));
    all.map(|id| text(session, id)).collect::<Vec<_>>().join(" ")
}

fn fault_title(session: &Session) -> &'static str {
    session.trace.parts.iter().find(|part| part.name == "fault-added").unwrap().title
}

#[test]
fn a_harmless_fault_gets_one_part_and_changes_no_other() {
    let slowed = at("caching?do=9s.disk.B.5ms&note=chapter.2");
    let others = slowed.trace.parts.iter().filter(|part| part.name != "fault-added");
    let own = at("caching");
    assert!(others.map(|it| &it.text).eq(own.trace.parts.iter().map(|it| &it.text)));
    let crashed = at("caching?do=9s.crash.B&note=chapter.2");
    assert!(ids(&own).iter().all(|id| text(&own, id) == text(&crashed, id)));
    assert_eq!(fault_title(&crashed), "Server B crashes");
    assert!(crashed.story().what_if().unwrap().is_fault_late);
}

#[test]
fn a_fault_that_only_breaks_a_guarantee_is_not_called_harmless() {
    for message in ["D-E.2", "D-E.1", "E-D.1"] {
        let card =
            at(&format!("quorum?do=0.drop.{message}&note=chapter.2")).story().what_if().unwrap();
        assert!(card.broken_guarantee.unwrap().title.starts_with("All live copies"));
        assert!(card.rows.iter().any(|row| row.is_changed && row.now == "4 of 5"), "{message}");
    }
}

#[test]
fn a_harmful_fault_is_named_once_with_what_the_people_got() {
    let crashed = at("caching?do=520ms.crash.A&note=chapter.2");
    assert_eq!(ids(&crashed).iter().filter(|id| id.starts_with("fault-")).count(), 1);
    assert_eq!(fault_title(&crashed), "Server A crashes");
    assert_eq!(crashed.story().printed_story().matches("Ana gets no page").count(), 1);
}

#[test]
fn an_outcome_is_told_as_its_pattern_wrote_it() {
    let crashed = at("caching?do=520ms.crash.A&note=chapter.2");
    let written = catalog().get("caching").unwrap().story().unwrap().outcomes(&crashed.trace);
    let failure = written.iter().find(|it| it.result.starts_with("Ana gets no page")).unwrap();
    assert!(failure.cause.contains("Server A"));
    let text = format!("{} {}", failure.result, failure.cause);
    assert!(crashed.trace.parts.iter().any(|part| part.text.ends_with(&text)));
    assert!(crashed.story().what_if().unwrap().rows.iter().any(|row| row.cause == failure.cause));
}

#[test]
fn the_card_keeps_what_has_changed_apart_from_what_has_not() {
    let crashed = at("caching?do=520001us.crash.C&note=chapter.2");
    assert_eq!(fault_title(&crashed), "The cache crashes");
    assert!(crashed.story().what_if().unwrap().rows.iter().any(|row| row.is_changed));
    let rows = at("quorum?do=20.411ms.crash.B&note=chapter.2").story().what_if().unwrap().rows;
    assert_eq!((&*rows[0].now, rows[0].is_changed), ("Sees the allergy", false));
}

#[test]
fn another_wording_of_the_same_result_is_no_change() {
    let script = "10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1~50ms.sync.S2~11ms.crash.S2";
    let settings = "merge=last-writer-wins&gossip=off&skip=all";
    let crashed = at(&format!("vector-clock?{settings}&do={script}&note=chapter.1"));
    let rows = crashed.story().what_if().unwrap().rows;
    assert!(
        !rows.is_empty() && rows.iter().all(|row| row.is_changed == (row.now != row.usual_result))
    );
}

#[test]
fn a_setting_from_the_drawer_gets_parts_for_untold_harm_and_no_card() {
    let script = "100ms.read.A~400ms.write.B.30~1s.read.B~7s.rush.A.8";
    let uncached = at(&format!("caching?cache=off&skip=all&do={script}&note=chapter.3"));
    assert!(!uncached.story().has_what_if());
    assert_eq!(outcomes(&uncached), "", "the written parts tell them all");
    assert_eq!(outcomes(&at("isolation?clerks=3&note=chapter.2")), "");
    let unrepaired = at("quorum?read_repair=off&note=chapter.2");
    assert!(text(&unrepaired, "other-settings").contains("four of five"));
}

#[test]
fn an_added_request_or_a_removed_action_ends_the_chapter_there() {
    let added = at("quorum?do=18ms.write.B.latex&note=chapter.2");
    assert_eq!(ids(&added)[..2], ["three-of-five", "to-every-clinic"]);
    assert!(!ids(&added).contains(&"quorums-overlap"));
    assert_eq!(
        added
            .story()
            .what_if()
            .unwrap()
            .rows
            .iter()
            .filter(|it| it.usual_result == "Not made")
            .count(),
        1
    );
    let removed = at("quorum?skip=2&note=chapter.2");
    assert!(!ids(&removed).contains(&"to-every-clinic"));
    let last = removed.chapter().unwrap().1.parts.last().unwrap();
    assert_eq!(last.run_buttons, [("Play the original run", "")]);
}

#[test]
fn another_workload_is_the_readers_own_run() {
    let busy = at("quorum?workload=busy&note=chapter.2");
    assert_eq!(ids(&busy)[..2], ["own-run", "other-course"]);
    assert_eq!(ids(&at("quorum?seed=1&loss=0&note=chapter.2")), ids(&at("quorum")));
}

#[test]
fn no_chapter_of_a_written_story_has_an_adaptive_part() {
    let session = at("quorum?do=7ms.crash.A&note=chapter.2");
    let adaptive = super::adaptive(Link::parse("quorum?do=7ms.crash.A"));
    for part in &session.trace.parts {
        assert!(adaptive.trace.parts.iter().all(|other| other.text != part.text), "{}", part.text);
    }
}

#[test]
fn the_script_follows_the_settings_beside_the_readers_own_faults() {
    let fault = "1s.crash.B".to_string();
    let own = at(&format!("quorum?do={fault}&note=chapter.2"));
    let unsafe_run = set(&own, "r", "1");
    let delays = set(&at("quorum"), "r", "1").link.interventions;
    assert!(!delays.is_empty());
    assert_eq!(unsafe_run.link.interventions, [delays, vec![fault.clone()]].concat());
    assert_eq!(set(&unsafe_run, "r", "3").link.interventions, [fault]);
}

/// Returns the chapter with this number, with `faults` after its script.
pub(super) fn with_faults(pattern: &str, number: usize, faults: &[&str]) -> Session {
    let chapters = catalog().get(pattern).unwrap().storyboard().unwrap().chapters;
    let mut link = chapters[number - 1].link(pattern);
    link.interventions.extend(faults.iter().map(|fault| fault.to_string()));
    open(link.with_origin(Some(format!("chapter.{number}"))))
}

#[test]
fn an_adapted_line_of_the_script_does_not_become_the_readers() {
    let likes = set(&with_faults("vector-clock", 1, &["0.dup.S1-S2.1"]), "users", "2");
    assert_eq!(
        likes
            .link
            .interventions
            .iter()
            .filter(|intervention| intervention.contains(".like."))
            .count(),
        1
    );
    assert!(
        likes.story().what_if().is_none_or(|card| card.headings.len() == 1),
        "{}",
        likes.story().printed_story()
    );

    let pause = ["1s.pause.S1", "1100ms.resume.S1"];
    let adapted = vec!["1s.pause.M1".to_string(), "1.1s.resume.M1".to_string()];
    let swim =
        |faults: &[&str]| set(&with_faults("failure-detector", 3, faults), "detector", "swim");
    assert_eq!(swim(&pause).link.interventions, [swim(&[]).link.interventions, adapted].concat());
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
            for param in plain.declared.params.applicable(values) {
                let texts = values_to_try(param, values).into_iter();
                actions.extend(texts.map(|text| Action::Set(Set::Param(param.name, Some(text)))));
            }
            for action in effort::sample(200, actions) {
                let expected = plain.rerun_link(&action).unwrap();
                let mut link = faulty.rerun_link(&action).unwrap();
                link.interventions.retain(|intervention| !intervention.starts_with("777ms."));
                // The fault may stall requests, which the link then makes last.
                let added = link.skipped_lines.split_off(expected.skipped_lines.len());
                // A kept fault is only a skip with a time.
                let kept = added.iter().filter(|skip| !skip.ends_with('s')).count();
                link.interventions.truncate(link.interventions.len() - kept);
                assert!(link.same_run(&expected), "{link} is not {expected}");
            }
        }
    }
}

#[test]
fn a_stored_link_keeps_its_script_until_a_setting_changes() {
    let stored = at("quorum?w=2&note=chapter.2");
    assert!(stored.link.interventions.is_empty() && stored.chapter().unwrap().1.fits);
    assert_eq!(stored.trace.digest(), at("quorum?w=2").trace.digest());
    assert!(!set(&stored, "w", "1").link.interventions.is_empty());
}

#[test]
fn a_rule_that_the_chapter_had_off_counts_as_a_setting_when_it_is_switched_on() {
    let own = open(at("sharding").storyboard().unwrap().chapters[0].link("sharding"));
    let changed = set(&own, "off", "wait-for-cart");
    let card = changed.story().what_if().unwrap();
    assert_eq!((card.headings.len(), card.usual_column_label), (1, "With the rule"));
    assert_eq!(
        card.undo_action(&changed),
        Some(Action::Edit(Edit::SwitchLine("wait-for-cart", true)))
    );
}

#[test]
fn a_fault_gives_a_role_an_article_and_a_person_none() {
    let cast = at("leader-follower").trace.cast.clone();
    for (info, start) in
        [(&cast[0], "Ana's phone crashes"), (&cast[5], "The failover manager crashes")]
    {
        let crashed = at(&format!("leader-follower?do=1ms.crash.{}&note=chapter.2", info.code));
        assert!(fault_title(&crashed) == start, "{}", crashed.story().printed_story());
    }
}

#[test]
fn a_changed_setting_hides_no_fault_of_the_chapter() {
    let mut untold = Vec::new();
    let mut checked = 0;
    for lesson in catalog().iter().filter(|lesson| lesson.story().is_some()) {
        for chapter in lesson.storyboard().unwrap().chapters {
            let start = open(chapter.link(lesson.about().name));
            let values = &start.declared.values;
            let mut changes = Vec::new();
            for param in start.declared.params.applicable(values).filter(|it| it.name != "workload")
            {
                changes.extend(values_to_try(param, values).into_iter().map(|it| (param.name, it)));
            }
            changes.retain(|_| !start.trace.fault_intervals.is_empty());
            for (name, value) in effort::thin(6, changes) {
                let changed = set(&start, name, &value);
                let told = changed.trace.parts.iter().filter(|part| part.trigger_event.is_some());
                let told: String = told.map(|it| format!("{} {} ", it.title, it.text)).collect();
                for interval in &changed.trace.fault_intervals {
                    let words: &[&str] = match interval.kind {
                        FaultIntervalKind::Down(_) => &["crash", " down"],
                        FaultIntervalKind::Paused(_) => &["pause"],
                        FaultIntervalKind::Cut(_) => {
                            &["cut", "split", "connection", "network", "misses its updates"]
                        }
                        _ => continue,
                    };
                    checked += 1;
                    if !words.iter().any(|word| told.to_lowercase().contains(word)) {
                        untold.push(format!("{}: {words:?}", changed.link));
                    }
                }
            }
        }
    }
    assert!(untold.is_empty() && checked >= 100, "of {checked}:\n{}", untold.join("\n"));
}

#[test]
fn a_lease_that_lapses_and_a_pause_that_misses_the_write_are_told() {
    let lapsed = at("lease?chapter=2&renew=4s");
    assert!(text(&lapsed, "lapses").contains("token 34"), "{}", lapsed.story().printed_story());
    assert!(!ids(&at("lease?chapter=2")).contains(&"lapses"));
    assert!(text(&at("lease?chapter=3&work=0"), "worst-pause").contains("no late write"));
}

#[test]
fn a_chapters_own_fault_gets_a_part_once_its_written_part_is_gone() {
    let session = at("2pc?chapter=1&do=0.pause.N2");
    let parts = &session.trace.parts;
    let restart = parts.iter().find(|part| part.title == "The coordinator restarts").unwrap();
    assert_eq!(restart.trigger_event, session.trace.fault_intervals[1].end_event);
    assert!(!session.story().printed_story().contains("Earlier, "));
}
