//! Tests data age and answer completeness for every freshness bound, kind of source and replica
//! state.

use lesson::link::Link;
use lesson::run::trace::{Trace, VerdictStatus};

fn run(query: &str) -> Trace {
    let lesson = crate::tests::lesson();
    let trace = lesson.run(&Link::parse(&format!("federated-query?{query}")));
    assert_eq!(trace.complaints, [], "{query}");
    trace
}

fn metric_value(trace: &Trace, name: &str) -> f64 {
    let metric = trace.metrics.iter().find(|metric| metric.name == name);
    metric.expect("a metric").value.unwrap_or_default()
}

fn is_complete(trace: &Trace) -> bool {
    let found = trace.verdicts.iter().find(|it| it.name == "whole");
    matches!(found.expect("the guarantee").status, VerdictStatus::Reached(_))
}

/// Returns the notes that the engine emits when it receives rows from node `code`. Each note states
/// the age of the rows.
fn rows_from(trace: &Trace, code: &str) -> Vec<String> {
    let of = |message_index: &u32| {
        let name = trace.messages[*message_index as usize].name;
        trace.cast[name.from.index()].code == code
    };
    let records = trace.records.iter().filter(|record| record.message.as_ref().is_some_and(of));
    let notes = records.flat_map(|record| &record.notes);
    notes.filter(|it| it.fact_id == "gets-rows").map(|it| it.text.clone()).collect()
}

/// A primary's current data is never too old, however long ago it last changed.
#[test]
fn a_reachable_primary_is_never_too_old() {
    let states = [
        "",
        "replicas=1&",
        "replicas=3&lag=5s&",
        "query=sectors&",
        "query=movers&",
        "query=limits&sources=5&",
        "query=largest&sources=2&",
    ];
    for state in states {
        for bound in ["0", "1ms", "500ms", "1s", "3s", "60s", "off"] {
            for query_time in ["2.7s", "3.1s"] {
                let query = format!(
                    "{state}freshness={bound}&latency=constant&skip=all&do={query_time}.ask.M"
                );
                let trace = run(&query);
                assert_eq!(metric_value(&trace, "answered"), 1.0, "{query}");
                assert_eq!(metric_value(&trace, "partial"), 0.0, "{query}");
            }
        }
    }
    // Replicas that are cut off, down or restarted.
    for fault in ["0.cut.FB1-FB2", "1s.crash.FA2", "1s.crash.FB2~5.6s.restart.FB2"] {
        for bound in ["1ms", "1s", "3s"] {
            let query =
                format!("freshness={bound}&latency=constant&skip=all&do=5.7s.ask.M~{fault}");
            assert_eq!(metric_value(&run(&query), "partial"), 0.0, "{query}");
        }
    }
}

/// The rule is the same for feeds and databases: a primary's rows are as old as their transit time,
/// and a replica's rows date from the last update from its primary.
#[test]
fn age_is_the_time_since_data_was_known_to_be_true() {
    let primaries = run("replicas=1&latency=constant&skip=all&do=2.7s.ask.M");
    for code in ["P1", "FA1", "FB1", "R1"] {
        let rows = rows_from(&primaries, code);
        assert!(rows.len() == 1 && rows[0].ends_with(" 20\u{a0}ms old."), "{code}: {rows:?}");
    }
    // Primaries update their replicas at 0.4, 0.8, 1.2 and 1.6 s. The rows arrive at 2.74 s.
    let replicas = run("latency=constant&skip=all&do=2.7s.ask.M");
    for (code, age) in [("P2", "340 ms"), ("FA2", "1.9 s"), ("FB2", "1.5 s"), ("R2", "1.1 s")] {
        let rows = rows_from(&replicas, code);
        let old = format!(" {} old.", age.replace(' ', "\u{a0}"));
        assert!(rows.len() == 1 && rows[0].ends_with(&old), "{code}: {rows:?}");
    }
}

/// The common snapshot time may precede the start of the run, so prices must exist for that time
/// too.
#[test]
fn a_moment_before_the_run_has_prices() {
    for query_time in ["0.1s", "1s", "2s", "2.7s"] {
        let query = format!("moment=common&latency=constant&skip=all&do={query_time}.ask.M");
        let trace = run(&query);
        assert_eq!(metric_value(&trace, "partial"), 0.0, "{query}");
        assert_eq!(metric_value(&trace, "one_moment"), 1.0, "{query}");
        assert!(is_complete(&trace), "{query}");
    }
}

/// An answer is complete only if it includes every source that the plan needs, even if the engine
/// reports it as complete.
#[test]
fn an_answer_without_a_source_is_incomplete() {
    for mistake in ["none", "silent", "double", "moments", "age-of-request"] {
        for query in ["holdings", "sectors", "limits", "movers"] {
            for more in ["", "&join=bind", "&join=hash", "&pushdown=off", "&execution=sequential"] {
                for (down, whole) in [("FB1", false), ("", true)] {
                    let crash =
                        if down.is_empty() { String::new() } else { format!("1.9s.crash.{down}~") };
                    // A parameter that does not apply to these settings is harmless here: it only
                    // causes a complaint about the link.
                    let replicas = if mistake == "double" { "1&cache=off" } else { "1" };
                    let link = format!(
                        "federated-query?mistake={mistake}&query={query}{more}&replicas={replicas}\
                         &latency=constant&skip=all&do={crash}2s.ask.M"
                    );
                    let lesson = crate::tests::lesson();
                    let trace = lesson.run(&Link::parse(&link));
                    assert_eq!(is_complete(&trace), whole, "{link}");
                }
            }
        }
    }
    // A source that was pruned because of a stale catalog also counts as missing.
    let pruned = "catalog=stale&client=3&join=bind&latency=constant&skip=all&do=2s.ask.M";
    assert!(!is_complete(&run(&format!("mistake=prune&{pruned}"))));
    assert!(is_complete(&run(pruned)));
    // Data older than the bound is not fresh just because it arrived recently.
    for mistake in ["none", "age-of-request"] {
        let query =
            format!("mistake={mistake}&freshness=10ms&latency=constant&skip=all&do=2s.ask.M");
        assert!(!is_complete(&run(&query)), "{query}");
    }
}

/// Rows that arrive after the query has ended are reported as late, not as duplicates.
#[test]
fn late_rows_are_reported_as_late() {
    let late = run("replicas=1&timeout=50ms&latency=constant&skip=all&do=1s.slow.FB1.5~2s.ask.M");
    let notes = late.records.iter().flat_map(|record| &record.notes);
    let ignored: Vec<_> = notes.filter(|note| note.fact_id == "ignores-rows").collect();
    // Duplicates have the same fact, so only the text tells the two apart.
    assert!(ignored.len() == 1 && ignored[0].text.contains("has given up"), "{ignored:?}");
}
