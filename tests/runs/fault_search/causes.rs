//! Checks the stories that **Break it** gives to runs of a known cause.

use super::without_each_rule;
use lesson::link::Link;
use lesson::run::trace::{RecordKind, StoryPart, VerdictStatus};
use session::Session;
use session::evidence::section;
use test_catalog::catalog;

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
}

fn named<'s>(session: &'s Session, id: &str) -> Vec<&'s StoryPart> {
    session.trace.parts.iter().filter(|part| part.name == id).collect()
}

#[test]
fn a_forgotten_promise_is_told_at_the_restart_and_at_the_accept_that_breaks_it() {
    let session = open(
        "paxos?off=save-promise&skip=all&note=breaks.agreement&do=40ms.propose.M.purple~\
         40ms.propose.T.gold~50ms.crash.A~52ms.restart.A~55.802ms.crash.C~58ms.restart.C",
    );
    let fact =
        |part: &&StoryPart| session.trace.record(part.trigger_event.unwrap()).notes[0].fact_id;
    let causes = named(&session, "found-cause");
    assert_eq!(causes.iter().map(fact).collect::<Vec<_>>(), ["forgot", "forgot", "accepted"]);
    assert!(causes[0].text.starts_with("Acceptor A restarts, and has forgotten"), "{causes:?}");
    assert!(named(&session, "fault-restart").is_empty());
}

#[test]
fn a_lost_like_is_explained_with_the_clocks_of_the_scene() {
    let session = open(
        "vector-clock?merge=last-writer-wins&do=105ms.like.S1.C~105ms.like.S2.D&skip=all\
         &note=breaks.complete",
    );
    let text = &named(&session, "found-failure")[0].text;
    assert!(text.contains("later timestamp") && text.contains("[1, 1]"), "{text}");
    assert!(!text.contains("[2, 2]"), "{text}");
}

#[test]
fn a_stale_hit_is_blamed_on_what_kept_the_delete_away() {
    for (fault, cause) in [("", "overtakes"), ("~0.drop.B-C.1", "never reaches")] {
        let late = if fault.is_empty() { "289ms" } else { "400ms" };
        let session = open(&format!(
            "caching?skip=all&note=breaks.fresh\
             &do=72ms.read.A~278ms.write.B.30~{late}.read.A{fault}"
        ));
        let causes = named(&session, "found-cause");
        let told: Vec<String> = causes.iter().map(|it| [it.title, &it.text].concat()).collect();
        assert!(told.len() == 1 && told[0].contains(cause), "{told:?}");
    }
}

#[test]
fn a_rule_that_the_failure_does_not_need_is_not_blamed() {
    let interventions =
        "do=3ms.split.A~5ms.write.A.penicillin~21ms.read.E&skip=all&note=breaks.fresh";
    let texts = |off: &str| {
        let session = open(&format!("quorum?r=1&w=1{off}&{interventions}"));
        session.trace.parts.iter().map(|part| part.text.clone()).collect::<Vec<_>>()
    };
    assert_eq!(texts("&off=count-once"), texts(""));
    assert!(texts("").concat().contains("R + W = 2"));
}

#[test]
fn a_story_about_a_first_misstep_plays_on_to_the_harm() {
    let session = open(
        "two-phase-commit?force=30ms&off=log-then-vote&skip=all&note=breaks.logged\
         &do=3ms.collect.C.N1.1000~16.719ms.crash.N1",
    );
    let last = session.trace.parts.last().unwrap();
    let broken = &session.trace.record(last.trigger_event.unwrap()).violated_guarantees;
    let names: Vec<_> = broken.iter().map(|it| session.trace.verdicts[*it as usize].name).collect();
    assert_eq!((last.name, names), ("found-harm", vec!["money"]));
}

#[test]
fn a_later_violation_with_another_cause_is_not_told_as_the_harm() {
    let session = open(
        "failure-detector?off=two-thresholds&do=10.579203s.split.S2&skip=all&note=breaks.founded",
    );
    let failure = session.trace.parts.last().unwrap();
    let later = &session.trace.records[failure.trigger_event.unwrap() as usize + 1..];
    assert_eq!(failure.name, "found-failure");
    assert!(later.iter().any(|record| !record.violated_guarantees.is_empty()));
}

#[test]
fn each_request_is_titled_with_its_own_sentence() {
    let session = open(
        "isolation?skip=all&note=breaks.serializable\
         &do=2ms.sell.B.cats.2~5ms.sell.A.adults.2~5ms.commit.A~7ms.commit.B",
    );
    let requests = session.trace.records.iter().filter(|it| it.kind == RecordKind::Command);
    let captions: Vec<_> = requests.map(|record| record.text.trim_end_matches('.')).collect();
    let titles: Vec<_> = named(&session, "found-request").iter().map(|part| part.title).collect();
    assert_eq!((titles.len(), titles), (4, captions));
}

/// The story falls back on a rule's general text if no line of its section fits the run.
#[test]
fn the_example_of_every_rule_is_told_with_a_cause_of_its_own() {
    let mut problems = Vec::new();
    for lesson in catalog().iter() {
        for (rule, link) in without_each_rule(lesson) {
            if lesson.story().and_then(|it| it.rule_off_text(rule.line)).is_none() {
                continue;
            }
            let query =
                format!("{}&off={}&note=breaks.{}", rule.run, rule.line, rule.protected_guarantee);
            let link = Link::parse(&format!("{}?{query}", link.pattern));
            let session = Session::open(&catalog(), link).unwrap();
            let verdict = session.story().found_verdict().expect(rule.line);
            let causes = session::found::causes(lesson, &session.link, &session.trace, verdict);
            let own: Vec<&str> = section(session.trace.causes_text(), rule.line).collect();
            let is_quoted = causes.iter().any(|it| it.template.is_none());
            if is_quoted || !causes.iter().filter_map(|it| it.template).any(|it| own.contains(&it))
            {
                problems.push(session.story().printed_story());
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn cause_texts(session: &Session) -> String {
    let lesson = catalog().get(&session.link.pattern).unwrap();
    let verdict = session.story().found_verdict().unwrap();
    let causes = session::found::causes(lesson, &session.link, &session.trace, verdict);
    causes.iter().map(|cause| cause.text.as_str()).collect::<Vec<_>>().join(" ")
}

#[test]
fn the_blamed_voter_has_voted_for_the_winner() {
    let session = open(
        "state-machine-replication?off=compare-logs&do=1.618s.remove.B.B~1.67s.remove.B.C&skip=all\
         &note=breaks.complete",
    );
    let (trace, causes) = (&session.trace, named(&session, "found-cause"));
    let vote = trace.record(causes.last().unwrap().trigger_event.unwrap());
    let winner = trace.record(named(&session, "found-failure")[0].trigger_event.unwrap()).node;
    let mut sent = vote.sent.iter().map(|id| &trace.messages[*id as usize]);
    assert!(sent.any(|it| Some(it.name.to) == winner && it.label.ends_with("yes")), "{vote:?}");
    assert!(causes.last().unwrap().text.starts_with(trace.name(vote.node.unwrap())));
}

#[test]
fn a_false_alarm_is_blamed_on_the_pause_or_the_clock_that_caused_it() {
    for (faults, told, untrue) in [
        ("10s.pause.S2~20s.resume.S2", "Service 2 was paused", "lost"),
        ("10s.clock.M.0ms,1000%25", "its own clock", "has not arrived"),
    ] {
        let text = cause_texts(&open(&format!(
            "failure-detector?skip=all&latency=constant&do={faults}&note=breaks.accurate"
        )));
        assert!(text.contains(told) && !text.contains(untrue), "{text}");
    }
}

#[test]
fn a_setting_that_switches_off_several_rules_blames_only_those_with_an_effect() {
    let session = open(
        "leader-follower?reads=any&skip=all&note=breaks.own_writes\
         &do=0.delay.A-C.1.500ms~100ms.save.Ben.elm~200ms.reload.Ben.C",
    );
    let text = cause_texts(&session);
    assert!(text.contains("does not keep its position") && !text.contains("asks for a"), "{text}");
}

#[test]
fn a_disagreement_that_the_scene_does_not_show_plays_on_to_the_lost_money() {
    let link = Link::parse("two-phase-commit?off=commit-point");
    let lesson = catalog().get(&link.pattern).unwrap();
    let found = super::search(&link, fault_search::DEFAULT_RUNS).unwrap();
    let story = session::found_run::story_link(lesson, &found.link).unwrap();
    let session = Session::open(&catalog(), story).unwrap();
    let last = session.trace.record(session.trace.parts.last().unwrap().trigger_event.unwrap());
    let name = |index: &u32| session.trace.verdicts[*index as usize].name;
    assert!(last.violated_guarantees.iter().any(|it| name(it) == "money"), "{}", session.link);
}

#[test]
fn a_rule_that_changes_only_the_timing_is_not_blamed_for_a_known_limit() {
    let session = open(
        "two-phase-commit?protocol=saga&off=log-then-step&skip=all&note=breaks.isolated\
         &do=801ms.pause.C~832ms.share.C.N2.1045~935ms.share.C.N2.1000~1.041s.audit.C\
         ~3.445s.resume.C",
    );
    let lesson = catalog().get(&session.link.pattern).unwrap();
    let with_rule = lesson.run(&session.link.clone().with_param("off", None));
    let isolated = with_rule.verdicts.iter().find(|it| it.name == "isolated").unwrap();
    assert!(!matches!(isolated.status, VerdictStatus::Broken(..)), "the rule must seem to help");
    let text = cause_texts(&session);
    assert!(text.contains("locks no account") && !text.contains("plan"), "{text}");
}

#[test]
fn a_grant_that_waited_through_a_pause_is_blamed_where_it_is_read() {
    let session = open(
        "lease?off=count-from-request&skip=all&note=breaks.one\
         &do=6.035044s.pause.A~12.953s.resume.A",
    );
    assert!(named(&session, "found-cause").is_empty());
    assert!(cause_texts(&session).starts_with("Node A reads this grant only after it has expired"));
}

#[test]
fn a_lost_item_is_not_blamed_on_the_repeated_handoff_of_another_cart() {
    // Node C has handed over the cart, but the last repeated handoff is that of Node B.
    let text = cause_texts(&open(
        "sharding?off=import-once&seed=9189&latency=exponential&skip=all&note=breaks.kept\
         &do=3ms.join.K.D~5ms.add.R.63.lamp~7ms.pause.D~793ms.resume.D",
    ));
    assert!(text.contains("a second time") && !text.contains("Node B"), "{text}");
}
