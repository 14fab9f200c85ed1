//! Tests of the pattern's claims, which are numbered statements about its behavior. Each claim has
//! one test. Most tests run the same experiments that the page offers for that claim.

use super::{emitters, experiment_link, metric, results, run, run_experiment};
use crate::Federation;
use crate::checks::guarantees::{BOUND, EQUAL, FRESH, MISSING_REPORTED, MOMENT, NEEDED};
use crate::engine::answer::Consistency;
use crate::engine::message::Note;
use lesson::Lesson;
use lesson::link::Link;
use lesson::run::Trace;
use sim::{Span, Time};
use testing::{assert_holds, assert_no_violations, mean, notes};

/// Returns the rows of the last result, without the source and age columns.
fn rows(trace: &Trace) -> Vec<Vec<String>> {
    let table = trace.operator_detail(trace.last(), 0).output;
    if table.rows.is_empty() {
        return Vec::new();
    }
    let data_columns = table.column_names.len() - 2;
    assert_eq!(table.column_names[data_columns..], ["from", "age"]);
    table.rows.into_iter().map(|row| row[..data_columns].to_vec()).collect()
}

/// Rows from Feed A are up to date, while rows from Feed B, whose replica is cut off, are stale.
#[test]
fn every_row_reports_its_source_and_age() {
    let trace = run_experiment("stale-replica");
    let (answered_at, _) = results(experiment_link("stale-replica"))[1];
    let table = trace.operator_detail(trace.event_at(answered_at), 0).output;
    let ages = |feed: &str| -> Vec<String> {
        let is_from_feed = |row: &&Vec<String>| row[row.len() - 2].contains(feed);
        table.rows.iter().filter(is_from_feed).map(|row| row[row.len() - 1].clone()).collect()
    };
    let (fresh, stale) = (ages("Feed A"), ages("Feed B"));
    assert_eq!(fresh.len() + stale.len(), table.rows.len());
    assert!(!fresh.is_empty() && fresh.iter().all(|age| age == "2\u{a0}s"), "{table:?}");
    assert!(!stale.is_empty() && stale.iter().all(|age| age == "5.2\u{a0}s"), "{table:?}");
}

#[test]
fn claim_1_a_stale_feed_costs_money_and_a_bound_rejects_it() {
    let stale = run_experiment("stale-replica");
    let age = results(experiment_link("stale-replica"))[1].1.age();
    assert!((Span::ms(5_200)..Span::ms(5_250)).contains(&age), "{age}");
    assert!(metric(&stale, "lost_dollars") > 1_000.0);
    assert_no_violations(&stale);

    let bounded = run_experiment("bound");
    let rejected =
        notes::<Federation>(experiment_link("bound")).into_iter().filter_map(|(_, who, note)| {
            let Note::TooOld { age, .. } = note else { return None };
            Some((bounded.cast[who.index()].code.clone(), age.0 / 100_000))
        });
    assert_eq!(rejected.collect::<Vec<_>>(), [("FB2".to_string(), 52)]);
    assert_eq!(metric(&bounded, "lost_dollars"), 0.0, "the original knows the price");
    assert_eq!((metric(&bounded, "partial"), metric(&bounded, "stale")), (0.0, 0.0));
    assert_holds(&bounded, BOUND);
    assert_holds(&bounded, FRESH);

    let none = run_experiment("bound-missing");
    assert_eq!(results(experiment_link("bound-missing"))[1].1.missing.len(), 1);
    let nothing =
        emitters(experiment_link("bound-missing"), |note| matches!(note, Note::NothingToSell));
    assert_eq!(nothing.len(), 1);
    assert_holds(&none, BOUND);
    assert_holds(&none, MISSING_REPORTED);
}

#[test]
fn claim_2_data_stays_where_it_is() {
    let (federated, central) = (run_experiment("in-place"), run_experiment("central-copy"));
    assert_eq!(metric(&federated, "copied_bytes"), 0.0);
    let copied = metric(&central, "copied_bytes");
    assert!(copied > 10.0 * metric(&federated, "bytes"), "{copied}");
    assert!(metric(&central, "latency_ms") <= 20.001, "two delays");
    assert!(metric(&federated, "latency_ms") >= 50.0);
    let older = metric(&central, "age_ms") - metric(&federated, "age_ms");
    assert!(older > 3_000.0, "{older}");
    for trace in [&federated, &central] {
        assert_holds(trace, EQUAL);
        assert_no_violations(trace);
    }
}

/// The query has four sub-queries. Their service times are exponential, with a mean of m = 10 ms.
///
/// - In parallel, the query waits for the slowest. That takes m · (1 + 1/2 + 1/3 + 1/4) = 25/12 · m
///   on average, plus 40 ms of network delays.
/// - Sequentially, it waits for their sum. That takes 4 · m on average, plus 100 ms of network
///   delays.
#[test]
fn claim_3_parallel_takes_the_longest_sequential_the_sum() {
    let query = "join=hash&latency=constant&service=exponential&rows=40&workload=probe&asks=100";
    let parallel = mean::<Federation>(query, "latency_ms", 10);
    let sequential = mean::<Federation>(&format!("{query}&execution=sequential"), "latency_ms", 10);
    let (longest, sum) = (10.0 * 25.0 / 12.0 + 40.0, 10.0 * 4.0 + 100.0);
    assert!((parallel - longest).abs() < 0.03 * longest, "{parallel}, expected {longest}");
    assert!((sequential - sum).abs() < 0.03 * sum, "{sequential}, expected {sum}");
}

#[test]
fn claim_4_pushdown_moves_fewer_bytes() {
    let (on, off) = (run_experiment("pushdown"), run_experiment("whole-tables"));
    assert_eq!(rows(&on), rows(&off));
    let (few, many) = (metric(&on, "bytes"), metric(&off, "bytes"));
    assert!(few * 5.0 < many, "{few} and {many}");
    assert!(metric(&on, "latency_ms") < metric(&off, "latency_ms"));
}

#[test]
fn claim_5_cached_rows_are_faster_and_staler_and_the_bound_limits_how_stale() {
    assert_eq!(
        metric(&run_experiment("cache"), "remembered"),
        4.0,
        "the second query goes to no source"
    );
    let (time, result) = &results(experiment_link("cache"))[1];
    assert_eq!(*time, Time(7_010_000), "as soon as it has the query");
    assert!((Span::ms(6_600)..Span::ms(6_650)).contains(&result.age()), "{}", result.age());
    let bounded = run_experiment("cache-bound");
    assert_eq!(metric(&bounded, "remembered"), 0.0);
    assert!(results(experiment_link("cache-bound"))[1].0 > Time(7_040_000));
    assert_holds(&bounded, BOUND);
}

#[test]
fn claim_6_a_replica_takes_over_or_the_result_says_what_is_missing() {
    let replica = run_experiment("fail-over");
    assert_eq!((metric(&replica, "failed_over"), metric(&replica, "partial")), (1.0, 0.0));
    let latency = metric(&replica, "latency_ms");
    assert!((550.0..560.0).contains(&latency), "the timeout, and then 30 ms: {latency}");
    assert_no_violations(&replica);
    let none = run_experiment("partial");
    assert_eq!(metric(&none, "partial"), 1.0);
    let result = &results(experiment_link("partial"))[0].1;
    assert_eq!(result.names_of(&result.missing), ["Feed B"]);
    assert_no_violations(&none);
    assert_holds(&none, EQUAL);
}

#[test]
fn claim_7_only_relevant_sources_are_queried() {
    let fresh = run_experiment("only-needed");
    assert_eq!(metric(&fresh, "sub_queries"), 4.0);
    let skips_two = |note: &Note| matches!(note, Note::Planned { pruned, .. } if pruned.len() == 2);
    assert_eq!(emitters(experiment_link("only-needed"), skips_two).len(), 1);
    assert_holds(&fresh, NEEDED);
    let stale = run_experiment("stale-catalog");
    assert_eq!(metric(&stale, "sub_queries"), 6.0);
    assert_eq!(rows(&fresh).len(), rows(&stale).len());
    assert_no_violations(&stale);
}

#[test]
fn claim_8_hedging_cuts_the_tail() {
    let query = "join=hash&service=tail&latency=constant&rows=40&workload=probe&asks=100";
    let mut tails = [0.0; 2];
    let mut sent = [0.0; 2];
    for (at, hedge) in ["off", "p95"].into_iter().enumerate() {
        let query = format!("{query}&hedge={hedge}");
        tails[at] = mean::<Federation>(&query, "latency_p99_ms", 8);
        sent[at] = mean::<Federation>(&query, "sub_queries", 8);
    }
    assert!(tails[1] < 0.8 * tails[0], "{tails:?}");
    assert!(sent[1] < 1.1 * sent[0], "{sent:?}");
}

#[test]
fn claim_9_workers_help_until_a_source_saturates() {
    let rate = |id| metric(&run_experiment(id), "per_second");
    let [one, four, eight] = ["one-worker", "four-workers", "eight-workers"].map(rate);
    assert!(four > 2.5 * one, "{one} {four}");
    // A replica takes 10 ms per sub-query, so it serves at most 100 per second.
    assert!(eight < 1.1 * four && eight < 100.0, "{four} {eight}");
}

#[test]
fn claim_10_the_plan_changes_with_statistics_the_rows_do_not() {
    let sends_keys = |id: &str| {
        let link = Link::parse(&format!("federated-query?{}", experiment_link(id)));
        let it = Federation::new(&Federation::params().resolve(&link.params).0);
        it.split.parts.iter().any(|part| !part.depends_on.is_empty())
    };
    assert_eq!((sends_keys("few-rows"), sends_keys("many-rows")), (false, true));
    // A bind join, which sends keys to a source, returns the same rows as a hash join.
    let link = |join: &str, rows: u32| {
        format!("query=limits&rows={rows}&join={join}&latency=constant&skip=all&do=2s.ask.M")
    };
    for count in [50, 1_000] {
        let [bind, hash] = ["bind", "hash"].map(|join| rows(&run(&link(join, count))));
        assert_eq!(bind, hash);
        assert!(!bind.is_empty() || count < 100);
    }
    assert_no_violations(&run_experiment("few-rows"));
    assert_no_violations(&run_experiment("many-rows"));
}

#[test]
fn claim_11_prices_are_of_one_moment_or_the_result_says_they_are_not() {
    let first_result = |id: &str| results(experiment_link(id))[0].1.clone();
    let (latest, common) = (first_result("apart"), first_result("common-moment"));
    assert_eq!(latest.consistency, Consistency::Skewed(Span::ms(400)));
    assert_eq!(common.consistency, Consistency::Consistent);
    assert_eq!(metric(&run_experiment("common-moment"), "one_moment"), 1.0);
    assert_ne!(latest.total, common.total);
    for id in ["apart", "common-moment"] {
        assert_holds(&run_experiment(id), MOMENT);
        assert_holds(&run_experiment(id), EQUAL);
    }
}

/// Ten thousand rows do not block the page: long work is suspended and resumed, and the results
/// equal those of a single database.
#[test]
fn large_tables_are_evaluated_in_slices() {
    let lesson = crate::tests::lesson();
    let derived = |link: &str| {
        let (mut run, mut slices) = (lesson.derive(&Link::parse(link)), 1);
        loop {
            if let Some(trace) = run.advance(|| false) {
                return (trace, slices);
            }
            slices += 1;
        }
    };
    let run_with_rows = |rows: u32| derived(&format!("federated-query?query=sectors&rows={rows}"));
    let ((small, few), (large, many)) = (run_with_rows(1_000), run_with_rows(10_000));
    assert_eq!(large.records.len(), small.records.len(), "the same events");
    assert!(many > few + 50, "{many} slices instead of {few}");
    assert_holds(&large, EQUAL);
    assert_eq!(metric(&large, "answered"), 3.0);
}
