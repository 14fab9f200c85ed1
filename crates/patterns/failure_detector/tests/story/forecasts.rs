//! Tests the row about the next crash, by crashing the process of every running service.

use lesson::link::Link;
use lesson::run::trace::FaultIntervalKind;
use sim::{NodeId, Span};
use testing::stories::{Forecast, Sequel};

pub const ALL: &[Forecast] = &[Forecast { key: "next-crash", check: next_crash }];

fn next_crash(sequel: &Sequel) -> Result<(), String> {
    let before = sequel.trace;
    let is_running = |id: NodeId| {
        let outages = [FaultIntervalKind::Down(id), FaultIntervalKind::Paused(id)];
        before
            .fault_intervals
            .iter()
            .all(|it| it.end_event.is_some() || !outages.contains(&it.kind))
    };
    let mut stops = Vec::new();
    for (id, info) in (0..).map(NodeId).zip(&before.cast) {
        if info.name.starts_with("Service") && is_running(id) {
            stops.push(format!("stop.{}", info.code));
        }
    }
    let trace = sequel.with(&Vec::from_iter(stops.iter().map(String::as_str)), Span(1));
    let later = trace.records.iter().filter(|record| record.time >= sequel.start());
    let facts: Vec<&str> =
        later.flat_map(|record| &record.notes).map(|note| note.fact_id).collect();
    let counts = ["suspects", "failover", "starts"]
        .map(|wanted| facts.iter().filter(|fact| **fact == wanted).count());
    let [noticed, failovers, restarts] = counts;
    let holds = match sequel.row.cell_text.as_str() {
        "Goes unnoticed" => noticed == 0,
        "May go unnoticed" => noticed < stops.len(),
        "Gets no failover" => failovers == 0,
        "Gets no restart" => noticed > 0 && restarts == 0,
        "May get no restart" => noticed > 0 && restarts < stops.len(),
        "Is handled" | "Meets a raised limit" => counts.iter().all(|count| *count >= stops.len()),
        other => panic!("no test for “{other}”"),
    };
    let got = format!("{noticed} noticed, {failovers} failovers and {restarts} restarts");
    if holds { Ok(()) } else { Err(format!("of {} crashes, {got}", stops.len())) }
}

#[test]
fn the_next_crash_meets_the_raised_limit_that_the_row_names() {
    let lesson = failure_detector::guide::lesson();
    let run = |query: &str| lesson.run(&Link::parse(&format!("failure-detector?{query}")));
    let [usual, raised] = ["do=16s.stop.S3", "off=skip-outage&do=16s.stop.S3"].map(|query| {
        let trace = run(query);
        let mut records = trace.records.iter();
        let alarm = records.rfind(|it| it.notes.iter().any(|note| note.fact_id == "suspects"));
        let alarm = alarm.expect("an alarm");
        (alarm.time, alarm.text.replace('\u{a0}', " "))
    });
    assert!(raised.0.since(usual.0) > Span::seconds(1));
    let forecast = raised.1.replace("has been", "may now be");
    let outcomes = lesson.story().expect("a story").outcomes(&run("off=skip-outage"));
    let mut causes = outcomes.iter().map(|it| it.cause.replace('\u{a0}', " "));
    assert!(causes.any(|cause| cause.contains(&forecast)), "{forecast}");
}
