//! Tests the default story: its parts, its length, and its outcome under each versioning scheme and
//! each conflict resolution rule.

use super::{A, C, events, narration, run, shown, stocks};
use crate::checks::guarantees::LAWS;
use crate::engine::message::{Note, ShownStock};
use crate::text::cards::wording as words;
use crate::{VersionVectors, text};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::Message;
use lesson::{Durability, Lesson};
use sim::NodeId;
use testing::support::stories;
use testing::{assert_no_violations, badges, check_alternative_answers, metric, notes, promised};

#[test]
fn the_default_story_is_the_scenario() {
    let trace = run("seed=1");
    assert!(trace.records.len() <= 30, "{} events", trace.records.len());
    assert!(trace.record(trace.last()).time.0 < 250_000, "nothing is left for a later round");
    let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    let ids: Vec<&str> = occurred.map(|part| part.name).collect();
    assert_eq!(
        ids,
        [
            "record",
            "write",
            "apart",
            "builds-on",
            "sends",
            "conflict",
            "stock",
            "newer",
            "known",
            "agree",
            "replaces-all",
            "ending",
        ]
    );
    let badge = |at: u32| -> Vec<String> {
        trace.state_queries().cards(at).into_iter().map(|card| card.badge).collect()
    };
    assert_eq!(badge(0), ["[0, 0, 0]"; 3]);
    assert_eq!(badge(1), ["[1, 0, 0]", "[0, 0, 0]", "[0, 0, 0]"]);
    assert_eq!(badge(3), ["[2, 0, 0]", "[0, 1, 0]", "[0, 0, 0]"]);
    assert_eq!(stocks(&trace, 3), ["130", "60", "100"]);
    assert_no_violations(&trace);
    // All warehouses have the same stock, and a vector that dominates both siblings.
    let agreed =
        trace.parts.iter().find(|part| part.name == "agree").and_then(|part| part.trigger_event);
    let agreed = agreed.expect("they agree");
    assert_eq!(badge(agreed), ["[2, 1, 0]"; 3]);
    assert_eq!(stocks(&trace, agreed), ["90"; 3]);
    assert_eq!(
        (badges(&trace), shown(&trace)),
        (vec!["[2, 1, 1]".into(); 3], vec!["65".into(); 3])
    );
}

/// Warehouse A receives 20 items and then writes again. The new version replaces the old one, but
/// its stock still includes the 20 items, and the narration says so.
#[test]
fn a_write_on_top_of_another_keeps_its_movement() {
    for scheme in ["version-vector", "dotted", "last-writer-wins"] {
        let trace = run(&format!("scheme={scheme}"));
        let narration = narration(&trace, "builds-on");
        assert!(narration.contains("+20"), "{scheme}: {narration}");
    }
}

/// A message on screen has room for only the first words of its label, so the label must begin with
/// the stocks of all versions in the message.
#[test]
fn a_message_names_the_stocks_of_all_its_versions_first() {
    for scheme in ["version-vector", "dotted"] {
        let trace = run(&format!("scheme={scheme}"));
        let both = |message: &&Message| message.label.starts_with("RECORD 130 | 60 ");
        assert_eq!(trace.messages.iter().filter(both).count(), 2, "{scheme}: to B and to C");
    }
}

/// Returns the questions asked in a run, each as the id of its story part and the index of the
/// correct option.
fn questions_asked(trace: &Trace) -> Vec<(&'static str, Option<usize>)> {
    let parts = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    let questions = parts.filter_map(|part| Some((part.name, part.question.as_ref()?)));
    questions.map(|(part, it)| (part, it.revealed_answer.map(|(option, _)| option))).collect()
}

#[test]
fn predictions_are_settled_by_the_run() {
    for (query, expected) in [
        ("", &[1, 0, 0][..]),
        ("scheme=dotted", &[1, 0, 0]),
        ("scheme=last-writer-wins", &[2, 1]),
        ("resolve=priority", &[1, 1, 0]),
        ("resolve=keep-siblings", &[1, 2, 1]),
        ("mistake=sum-stocks", &[1, 1, 0]),
        ("mistake=compare-by-sum", &[0, 1]),
    ] {
        let answers: Vec<usize> =
            questions_asked(&run(query)).into_iter().filter_map(|(_, option)| option).collect();
        assert_eq!(answers, expected, "{query}");
    }
    let two = |scheme: &str| {
        let trace = run(&format!(
            "scheme={scheme}&warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~\
             12ms.look.K2.A~30ms.in.K1.A.20~44ms.out.K2.A.40"
        ));
        questions_asked(&trace)
    };
    assert_eq!(two("dotted"), [("two-clerks", Some(0))]);
    assert_eq!(two("version-vector"), [("two-clerks", Some(1))]);
    assert_eq!(two("last-writer-wins"), [("two-clerks", Some(1))]);
}

/// An experiment must not ask a question whose answer its run never reveals.
#[test]
fn experiments_settle_every_question_they_ask() {
    let mut open = Vec::new();
    for experiment in VersionVectors::TABLES.experiments {
        let unanswered =
            questions_asked(&run(experiment.query)).into_iter().filter(|one| one.1.is_none());
        open.extend(unanswered.map(|(question, _)| (experiment.title, question)));
    }
    assert!(open.is_empty(), "{open:?}");
}

/// A learner who predicted wrongly can open a run in which that prediction is correct.
#[test]
fn every_other_answer_is_correct_in_some_run() {
    check_alternative_answers::<VersionVectors>();
}

/// With the same seed, both vector schemes and all resolution rules give the same sequence of
/// events. A learner can therefore change one setting and see its effect on the final stock alone.
#[test]
fn schemes_and_rules_see_the_same_events_for_a_seed() {
    for seed in 1..=20 {
        let of = |query: &str| run(&format!("{query}&seed={seed}"));
        let rules = ["merge-movements", "priority", "keep-highest", "keep-siblings"];
        let traces = rules.map(|rule| of(&format!("resolve={rule}")));
        let times = |trace: &Trace| -> Vec<_> {
            trace.records.iter().map(|record| (record.time, record.kind, record.node)).collect()
        };
        for trace in &traces[1..] {
            assert_eq!(times(&traces[0]), times(trace), "seed {seed}");
        }
        assert_eq!(times(&traces[0]), times(&of("scheme=dotted")), "seed {seed}");
        let ends = traces.map(|trace| shown(&trace)[0].clone());
        assert_eq!(ends, ["65", "105", "105", "130 or 60 or 75"]);
        assert_eq!(shown(&of("scheme=last-writer-wins")), ["105"; 3]);
    }
}

#[test]
fn a_card_shows_versions_as_tables() {
    let trace = run("skip=6~7~8");
    let card = &trace.state_queries().cards(trace.last())[1];
    let row = |name: &str| card.rows.iter().find(|row| row.name == name).expect("a row");
    assert_eq!(row(words::STOCK).value, words::stock(&ShownStock::One(90), 2));
    assert!(row("version A.2").value.ends_with("at [2, 0, 0]"), "{}", row("version A.2").value);
    let cells = |name: &str| -> Vec<(String, String)> {
        row(name).cells.iter().map(|cell| (cell.label.clone(), cell.value.clone())).collect()
    };
    let pairs = |all: &[(&str, &str)]| -> Vec<(String, String)> {
        all.iter().map(|(label, value)| (label.to_string(), value.to_string())).collect()
    };
    assert_eq!(cells(words::VECTOR), pairs(&[("A", "2"), ("B", "1"), ("C", "0")]));
    let b1 = pairs(&[("A", "0"), ("B", "1"), ("C", "0"), (words::STOCK, "60")]);
    assert_eq!(cells("version B.1"), b1);
    assert_eq!(row(words::MOVEMENTS).value, "A.1 +20, A.2 +10, B.1 −40");
    let dotted = run("scheme=dotted&skip=6~7~8");
    let card = &dotted.state_queries().cards(dotted.last())[1];
    let row = card.rows.iter().find(|row| row.name == "version B.1").expect("a row");
    assert_eq!(row.value, "60, by Warehouse B");
}

#[test]
fn a_local_write_costs_no_message_delay_and_a_clerk_write_costs_two() {
    let trace = run("");
    assert_eq!((trace.costs.operations, trace.costs.message_delays), (4, 0));
    let clerk = run("clerks=1&sync=off&skip=all&do=10ms.look.K1.A~40ms.in.K1.B.5");
    assert_eq!((clerk.costs.operations, clerk.costs.message_delays), (1, 2));
    assert_eq!(clerk.costs.messages, 4);
    // A duplicate of a clerk's write is not recorded again.
    let twice = run("clerks=1&sync=off&skip=all&do=0.dup.K1-B.1~40ms.in.K1.B.5");
    assert_eq!(metric(&twice, "movements"), Some(1.0));
    assert_eq!(shown(&twice), ["100", "105", "100"]);
    assert_eq!(events(&twice, "has-it-already").len(), 1);
}

#[test]
fn theoretical_values_match_the_measurements() {
    let entry = crate::tests::lesson();
    for scheme in ["last-writer-wins", "version-vector", "dotted"] {
        for warehouses in [2, 4, 7] {
            let query = format!("scheme={scheme}&warehouses={warehouses}&workload=busy&sync=200ms");
            let link = Link::parse(&format!("version-vector?{query}"));
            let (values, _) = entry.params().resolve(&link.params);
            let theory = entry.theory(&values);
            let [expected] = theory.as_slice() else { panic!("{query}") };
            assert_eq!(metric(&run(&query), expected.metric), Some(expected.mean), "{query}");
        }
    }
    let (values, _) = entry.params().resolve(&[]);
    assert!(entry.theory(&values).is_empty(), "the story is no measurement");
}

/// A clerk's cached read is volatile, and a warehouse's record is durable.
#[test]
fn a_crashed_node_shows_only_durable_state() {
    let read = "clerks=2&sync=off&skip=all&do=5ms.receive.A.20~10ms.look.K1.A";
    let up = run(read);
    let down = run(&format!("{read}~40ms.crash.K1~41ms.crash.A"));
    let clerk = |trace: &Trace| trace.state_queries().cards(trace.last()).swap_remove(3);
    assert_eq!(clerk(&up).line, words::has_read("120"));
    let card = clerk(&down);
    assert_eq!((card.badge.as_str(), card.line.as_str()), (words::UNREAD, words::HAS_READ_NOTHING));
    assert!(card.rows.is_empty() && card.cells.is_empty(), "{card:?}");
    let warehouse = |trace: &Trace| trace.state_queries().cards(trace.last()).swap_remove(0);
    let (before, after) = (warehouse(&up), warehouse(&down));
    assert_eq!((before.badge, before.line), (after.badge, after.line));
    assert!(after.rows.iter().all(|row| row.keep == Durability::Durable));
    // The story part "two-clerks" needs two clerks that have read the same record. It does not
    // occur if the first clerk has lost its read in a crash.
    let share = |interventions: &str| {
        let trace = run(&format!("{read}{interventions}~60ms.look.K2.A"));
        trace.parts.iter().any(|it| it.name == "two-clerks" && it.trigger_event.is_some())
    };
    assert_eq!((share(""), share("~40ms.crash.K1")), (true, false));
}

#[test]
fn waiting_for_a_person_is_not_reported_as_a_wrong_stock() {
    let trace = run("resolve=keep-siblings&skip=6~7~8&do=100ms.merge.C~120ms.sync.C");
    let ending = narration(&trace, "ending");
    assert!(ending.contains("did not show their total") && !ending.contains("wrong"), "{ending}");
}

/// Agreement does not imply correctness, so the narration must point out a wrong stock.
#[test]
fn agreement_on_a_wrong_stock_is_not_reported_as_a_success() {
    for (query, stock, is_right) in [
        ("", "90", true),
        ("mistake=compare-by-sum", "130", false),
        ("resolve=priority", "130", false),
    ] {
        let trace = run(query);
        let narration = narration(&trace, "agree");
        assert!(narration.contains(&format!("and show {stock}")), "{query}: {narration}");
        assert_eq!(!narration.contains("But"), is_right, "{query}: {narration}");
        assert!(narration.ends_with("90."), "what is right is said: {narration}");
    }
    // The `LAWS` guarantee, that the order of syncs does not matter, is promised only without
    // pruning.
    let any_order = |query: &str| promised(&run(query), LAWS).is_ok();
    let busy = "workload=busy&warehouses=4&sync=200ms";
    assert_eq!((any_order(busy), any_order(&format!("prune=2&{busy}"))), (true, false));
}

/// The narration describes a command as done only if the warehouse carried it out.
#[test]
fn a_rejected_command_is_not_reported_as_done() {
    let text = |query: &str| {
        let trace = run(query);
        trace.record(1).text.clone()
    };
    let ships = text("skip=all&do=10ms.ship.A.40");
    assert_eq!(ships, "Warehouse A ships 40 items.");
    for query in ["skip=all&do=10ms.ship.A.400", "skip=all&do=10ms.merge.A"] {
        assert!(text(query).starts_with("Warehouse A is asked to"), "{query}: {}", text(query));
    }
    // With a negative stock, every shipment is rejected.
    let query = "opening=10&warehouses=2&skip=all&do=10ms.ship.A.10~10ms.ship.B.10~20ms.sync.A~\
                 50ms.ship.B.2";
    let all = notes::<VersionVectors>(query);
    let rejection =
        all.iter().find(|(.., note)| matches!(note, Note::TooFew { .. })).expect("rejected");
    assert_eq!(rejection.2, Note::TooFew { asked: 2, known: -10 });
}

/// With `number-once` off, a warehouse resets its write counter in a crash. Its next write then
/// reuses the id `A.1`, so the other warehouse mistakes it for the old write.
#[test]
fn a_reused_write_number_hides_a_write() {
    let query = "warehouses=2&skip=all&do=10ms.receive.A.20~20ms.sync.A~40ms.crash.A~\
                 50ms.restart.A~60ms.receive.A.10";
    let (kept, lost) = (run(query), run(&format!("{query}&off=number-once")));
    assert_eq!((badges(&kept), shown(&kept)), (vec!["[2, 0]".into(); 2], vec!["130".into(); 2]));
    assert_eq!(badges(&lost), ["[1, 0]"; 2], "the same vector");
    assert_eq!(shown(&lost), ["130", "120"], "and another stock");
}

/// Every text stays within the length that fits on the page.
#[test]
fn no_text_is_too_long() {
    let mut lengths = testing::lengths::Lengths::of::<VersionVectors>(text::SETTINGS, 60);
    let entry = crate::tests::lesson();
    for link in stories(entry) {
        let trace = entry.run(&link);
        lengths.check_story(&trace);
        // Skip runs with five or more nodes. They have more versions, so their captions may be
        // longer.
        if trace.cast.len() < 5 {
            for record in &trace.records {
                let notes = record.notes.iter().map(|note| format!(" {}", note.text));
                lengths.check(
                    "event",
                    &format!("{}{}", record.text, notes.collect::<String>()),
                    190,
                );
            }
        }
    }
    lengths.assert_all_fit();
}

/// Warehouses are named by letter, and clerks by number from 1.
#[test]
fn clerks_and_warehouses_have_their_names() {
    let lesson = VersionVectors::new(&VersionVectors::params().resolve(&[]).0);
    let names = [A, C, NodeId(3), NodeId(4)].map(|id| lesson.writer(id).to_string());
    assert_eq!(names, ["Warehouse A", "Warehouse C", "Clerk 1", "Clerk 2"]);
}
