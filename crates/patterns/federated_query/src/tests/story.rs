//! Tests of the story, its questions, and the effects of switching off a rule.

use super::{metric, narrated, part_event, results, run, run_experiment};
use crate::checks::guarantees::{BOUND, EQUAL, MISSING_REPORTED, MOMENT, ONCE};
use crate::checks::violations::broken;
use crate::engine::message::{Command, Note};
use crate::story::adaptive::wording;
use crate::text::plan::{SubQueryStatus, status_text};
use crate::{Federation, text};
use lesson::run::trace::{Trace, VerdictStatus};
use lesson::text::command_issued;
use lesson::{ArgKind, ExperimentPurpose, Lesson, Picture, Tone};
use sim::NodeId;
use testing::wording::common_prefix;
use testing::{assert_no_violations, assert_violated, notes, verdict_status};

#[test]
fn the_default_story_is_the_scenario() {
    let trace = run("");
    let ids: Vec<&str> = narrated(&trace).into_iter().map(|(id, _)| id).collect();
    assert_eq!(
        ids,
        [
            "query",
            "split",
            "result",
            "update-lost",
            "jump",
            "old-prices",
            "sells",
            "pays",
            "catches-up",
            "again",
            "ending",
        ]
    );
    let first = part_event(&trace, "query").expect("the part occurs");
    assert_eq!(trace.record(first).notes[0].fact_id, "asks", "the story begins with the query");
    assert!(metric(&trace, "lost_dollars") > 2_000.0);
    assert_no_violations(&trace);
}

#[test]
fn questions_are_answered_by_the_run() {
    let answers = |query: &str| -> Vec<(&str, Option<usize>)> {
        let trace = run(query);
        let asked =
            trace.parts.iter().filter_map(|part| Some((part.name, part.question.as_ref()?)));
        asked
            .map(|(id, question)| (id, question.revealed_answer.map(|(answer, _)| answer)))
            .collect()
    };
    let all = |split, lost, sells| {
        vec![("split", Some(split)), ("update-lost", Some(lost)), ("sells", Some(sells))]
    };
    assert_eq!(answers(""), all(0, 0, 1));
    assert_eq!(answers("execution=sequential"), all(1, 0, 1));
    assert_eq!(answers("freshness=3s"), all(0, 1, 0));
}

/// The question "whose rows count?" is only about the hedged sub-query, which Feed B's primary
/// answers. Feed A is missing from the same result, but was not hedged, so it must not affect the
/// answer.
#[test]
fn the_hedge_question_ignores_other_missing_sources() {
    let query = "hedge=p95&freshness=1s&skip=all&do=1.9s.crash.FB2~1.9s.crash.FA1~2s.ask.M";
    assert_eq!(results(query)[0].1.absent.len(), 1);
    let trace = run(query);
    let hedge = trace.parts.iter().find(|part| part.name == "hedge").expect("the part occurs");
    let answer = hedge.question.as_ref().and_then(|question| question.revealed_answer);
    assert_eq!(answer.map(|(option, _)| option), Some(0));
}

#[test]
fn a_sub_query_waits_for_keys_only_while_they_are_unknown() {
    let shows = |query: &str, status: SubQueryStatus<'_>| {
        let trace = run(query);
        let at = part_event(&trace, "split").expect("the part occurs");
        let remark = status_text("Feed B", status);
        (0..trace.tree(at).operators.len())
            .any(|op| trace.operator_detail(at, op).remarks.contains(&remark))
    };
    assert!(shows("execution=sequential&join=hash", SubQueryStatus::WaitingForTurn));
    assert!(shows("execution=sequential&join=bind", SubQueryStatus::WaitingForKeys));
}

/// The story asks whether parallel sub-queries are faster, and reveals the answer at the `result`
/// story part. That part's caption must state the latency that a sequential run really has.
#[test]
fn the_result_caption_states_the_sequential_latency() {
    let parallel = run("latency=constant");
    let sequential = run("latency=constant&execution=sequential");
    for trace in [&parallel, &sequential] {
        let split = trace.parts.iter().find(|part| part.name == "split").expect("the part occurs");
        let answer = split.question.as_ref().and_then(|question| question.revealed_answer);
        assert_eq!(answer.map(|(_, event)| event), part_event(trace, "result"));
    }
    let time =
        |id: &str| sequential.record(part_event(&sequential, id).expect("the part occurs")).time;
    let latency = text::short_duration(time("result").since(time("query")));
    let narrated = narrated(&parallel);
    assert!(
        narrated.iter().any(|(id, text)| *id == "result" && text.contains(&latency)),
        "{narrated:?}"
    );
}

/// A learner who chose a wrong option of a prediction question can open another run in which that
/// option is correct.
#[test]
fn each_other_answer_is_correct_in_some_run() {
    testing::check_alternative_answers::<Federation>();
}

/// A source's card shows its data. If the source lags behind, the card also shows the data's age.
#[test]
fn a_stale_replica_shows_the_age_of_its_prices() {
    let trace = run("latency=constant");
    let at = part_event(&trace, "old-prices").expect("the part occurs");
    let cards = trace.state_queries().cards(at);
    let card_of = |code: &str| &cards[trace.node_by_code(code).expect("a node").index()];
    let about = |code: &str| match &card_of(code).picture {
        Some(Picture::Data { value, about }) => (value.clone(), about.clone()),
        other => panic!("{code}: {other:?}"),
    };
    assert_eq!(about("P1"), ("positions".to_string(), "up to date".to_string()));
    assert_eq!(about("R2"), ("profiles".to_string(), "up to date".to_string()));
    let ((live_price, fresh), (stale_price, stale)) = (about("FB1"), about("FB2"));
    assert_eq!((fresh.as_str(), stale.as_str()), ("up to date", "5.2\u{a0}s old"));
    assert!(live_price.starts_with('$') && live_price != stale_price, "{live_price} {stale_price}");
    assert_eq!((card_of("FB1").tone, card_of("FB2").tone), (Tone::Plain, Tone::Warn));
    assert_eq!([card_of("M"), card_of("E")].map(|card| card.picture.clone()), [None, None]);
    // The manager expects the price that the stale replica's card shows.
    let expected = notes::<Federation>("latency=constant").into_iter().find_map(|it| match it.2 {
        Note::Sells { expected: expected_price, .. } => Some(text::money(expected_price)),
        _ => None,
    });
    assert_eq!(Some(stale_price), expected);
}

/// A replica shows the age of its data as soon as it misses one update.
#[test]
fn a_replica_that_misses_one_update_is_not_up_to_date() {
    let trace = run("latency=constant");
    let cards =
        trace.state_queries().cards(part_event(&trace, "update-lost").expect("the part occurs"));
    let about = |code: &str| match &cards[trace.node_by_code(code).expect("a node").index()].picture
    {
        Some(Picture::Data { about, .. }) => about.clone(),
        other => panic!("{code}: {other:?}"),
    };
    assert_eq!([about("FB1"), about("FB2")], ["up to date", "2\u{a0}s old"]);
}

/// A replica's rejection of a sub-query must give the right reason. If the freshness bound is
/// exceeded, it cites the age of the data. If the replica has not reached the requested snapshot,
/// it must not cite the age.
#[test]
fn a_replica_says_why_it_rejects_a_sub_query() {
    let why = |query: &str| {
        let trace = run(query);
        let mut notes = trace.records.iter().flat_map(|record| &record.notes);
        notes.find(|note| note.fact_id == "rejects").expect("it is rejected").text.clone()
    };
    let age = "5.2\u{a0}s old";
    assert!(why("freshness=3s&latency=constant").contains(age));
    assert!(!why("moment=common&latency=constant").contains(age));
}

/// Every text stays within the length that fits the page.
#[test]
fn no_text_is_too_long() {
    let mut lengths = testing::lengths::Lengths::of::<Federation>(text::SETTINGS, 60);
    let others = ["query=limits", "query=sectors&freshness=1s", "centralised=on&query=movers"];
    for link in
        Federation::TABLES.experiments.iter().map(|experiment| experiment.query).chain(others)
    {
        lengths.check_story(&run(link));
    }
    lengths.assert_all_fit();
}

#[test]
fn a_replica_is_counted_twice() {
    let trace = run_experiment("count-once");
    assert_violated(&trace, ONCE);
    assert_violated(&trace, EQUAL);
    assert!(metric(&trace, "hedged") > 0.0);
}

/// The result summary above the plan tree names the missing sources, so that a partial total does
/// not look complete.
#[test]
fn the_plan_names_what_its_result_lacks() {
    let result = |id: &str| {
        let trace = run_experiment(id);
        trace.tree(trace.last()).result_summary.expect("there is a result")
    };
    assert!(result("partial").contains("Feed B"));
    assert!(!result("say-missing").contains("Feed B"), "that rule is off");
}

#[test]
fn a_source_is_dropped_silently() {
    let trace = run_experiment("say-missing");
    assert_eq!(assert_violated(&trace, MISSING_REPORTED), broken::unreported_missing(1, "Feed B"));
    assert_eq!(metric(&trace, "partial"), 1.0);
}

/// In a burst of queries, one step of the engine can finish one query and start the next. The check
/// for unreported missing sources must therefore examine all notes of a step.
#[test]
fn every_result_of_a_burst_is_checked() {
    let link = "workload=burst&latency=constant&join=hash&workers=1&mistake=silent&replicas=1&\
                do=1.9s.crash.FB1";
    assert_eq!(
        assert_violated(&run(link), MISSING_REPORTED),
        broken::unreported_missing(1, "Feed B")
    );
}

#[test]
fn a_stale_catalog_leaves_rows_out() {
    assert_violated(&run_experiment("prove-first"), EQUAL);
}

#[test]
fn counting_age_from_arrival_breaks_the_bound() {
    assert_violated(&run_experiment("age-of-data"), BOUND);
}

#[test]
fn applying_a_limit_only_at_the_sources_returns_too_many_rows() {
    assert_eq!(
        assert_violated(&run_experiment("limit-again"), EQUAL),
        broken::equal(1, (10, None), (5, None))
    );
}

#[test]
fn averaging_averages_gives_a_wrong_result() {
    assert_violated(&run_experiment("sum-and-count"), EQUAL);
}

#[test]
fn a_false_snapshot_claim_is_detected() {
    // The first result really is a consistent snapshot, so the violation is in the second.
    assert_eq!(assert_violated(&run_experiment("one-moment"), MOMENT), broken::moment(2));
}

/// The story reports the event at which a disabled rule breaks a guarantee.
#[test]
fn the_story_says_when_a_missing_rule_does_harm() {
    let broken =
        Federation::TABLES.experiments.iter().filter(|it| it.purpose == ExperimentPurpose::Mistake);
    for it in broken {
        let trace = run(it.query);
        let at =
            part_event(&trace, "rule-off").unwrap_or_else(|| panic!("{}: no such part", it.title));
        let breaks = trace.verdicts.iter().any(|verdict| match &verdict.status {
            VerdictStatus::Broken(event, _) => *event == at,
            _ => false,
        });
        assert!(breaks, "{}: no guarantee breaks there", it.title);
    }
}

/// The narration matches the run under any settings.
#[test]
fn the_story_parts_follow_the_settings() {
    let ids = |query: &str| -> Vec<&'static str> {
        run(query).parts.iter().map(|part| part.name).collect()
    };
    let central = ids("centralised=on");
    assert!(central.contains(&"copied") && central.contains(&"from-copy"), "{central:?}");
    assert!(!central.contains(&"split") && !central.contains(&"next-replica"), "{central:?}");
    for query in ["crowded", "largest"] {
        let all = ids(&format!("query={query}"));
        let market = ["update-lost", "jump", "old-prices", "sells", "pays", "again"];
        assert!(market.iter().all(|id| !all.contains(id)), "{all:?}");
    }
    let missing = |query: &str, is_reported| {
        let trace = run(query);
        narrated(&trace).contains(&("missing", wording::missing("Feed B", is_reported).as_str()))
    };
    assert!(missing("replicas=1&do=1.9s.crash.FB1", true));
    assert!(missing("mistake=silent&replicas=1&do=1.9s.crash.FB1", false));
    assert!(!ids("").contains(&"next-replica"), "parts that did not occur are not listed");
}

/// Duplicated, lost or reordered messages break no guarantee. All replicas are still tried before a
/// source counts as missing, and replicas only move forward. No sell order is executed twice, and
/// every row is traced to its source.
#[test]
fn updates_and_orders_may_come_late_and_twice() {
    for seed in 0..effort::cases(12) {
        let trace = run(&format!("dup=50%&loss=10%&latency=exponential&replicas=3&seed={seed}"));
        assert_no_violations(&trace);
        let holds = |id| *verdict_status(&trace, id) == VerdictStatus::Held;
        assert!(["tried", "forward", "order", "traced"].into_iter().all(holds), "seed {seed}");
    }
}

fn text_of(trace: &Trace, event: u32) -> &str {
    &trace.record(event).text
}

/// A command's caption describes its effect, or says that it has none.
#[test]
fn command_captions_describe_their_effect() {
    let trace =
        run("skip=all&do=1s.tick.FB1.-8~1.1s.tick.FB2.5~1.2s.ask.M~1.3s.crash.M~1.4s.ask.M");
    let caption = |id: &str| {
        let has_note = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == id);
        text_of(&trace, (0..=trace.last()).find(has_note).expect("the note is emitted"))
    };
    assert_eq!(caption("no-own-prices"), "Feed B's replica is asked for new prices.");
    assert_eq!(caption("asks"), "The manager sends her query.");
    let all: Vec<&str> = trace.records.iter().map(|record| record.text.as_str()).collect();
    assert!(all.contains(&"All prices on Feed B fall by 8%."), "{all:?}");
    let manager = trace.name(trace.node_by_code("M").expect("the manager"));
    let issued = |why| command_issued(manager.to_string().into(), &Command::Ask, Some(why)).text();
    let [one, other] = ["a", "b"].map(issued);
    let has_no_effect = |text: &&&str| text.starts_with(common_prefix(&one, &other));
    assert_eq!(all.iter().filter(has_no_effect).count(), 1, "{all:?}");
}

/// Nodes have the expected names, both as labels and within sentences, and the commands declare the
/// expected arguments.
#[test]
fn nodes_have_display_names_and_sentence_names() {
    let trace = run("replicas=3");
    let names: Vec<&str> = trace.cast.iter().take(5).map(|info| info.name.as_str()).collect();
    assert_eq!(names[2..], ["Portfolio DB", "Portfolio DB replica 1", "Portfolio DB replica 2"]);
    let (values, _) = Federation::params().resolve(&[]);
    let it = Federation::new(&values);
    assert_eq!(it.node_in_sentence(NodeId(7)), "the replica of Feed B");
    let args = it.commands().into_iter().flat_map(|spec| spec.args);
    assert!(
        args.clone().count() == 4 && args.into_iter().any(|it| it.kind == ArgKind::Node("feed"))
    );
}
