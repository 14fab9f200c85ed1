//! The trade-offs of each setting of the federated query: the sentences of the card, the runs
//! that demonstrate them, and the pictures of **All values**.

use crate::text::{PARTIAL_FLAG, STALE_FLAG};
use lesson::kit::trade_offs::{
    BadEvent, Change, Column, Effect, Effects, Figure, FigureUnit, Outcome, Picture, Played,
    Setting, TradeOffs,
};
use lesson::run::Trace;
use lesson::{Value, Values};
use sim::Span;

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("freshness", freshness_effects, freshness_picture),
        Setting::new("centralised", copy_effects, copy_picture),
        Setting::new("execution", execution_effects, execution_picture),
        Setting::new("formats", format_effects, format_picture).as_environmental(),
    ],
    happenings: &[
        BadEvent {
            occurs_at: |trace, at| flag(trace, at, "sold").is_some_and(|it| it.starts_with('−')),
            occurred_text: "a sale brings less than expected",
            absent_text: "no sale brings less than expected",
        },
        BadEvent {
            occurs_at: |trace, at| has_result(trace, at, PARTIAL_FLAG),
            occurred_text: "a result lacks a source",
            absent_text: "no result lacks a source",
        },
        BadEvent {
            occurs_at: |trace, at| has_result(trace, at, STALE_FLAG),
            occurred_text: "a complete result is marked stale",
            absent_text: "no complete result is marked stale",
        },
    ],
};

const QUIET: &str = "skip=all&latency=constant";
/// A query shortly before the central copy is refreshed.
const LATE_QUERY: &str = "skip=all&latency=constant&do=9s.ask.M";
const ASKS: &str = "The manager sends her query.";
const OUTAGE: &str = "All nodes of one source crash, then the manager asks.";
const BYTES: FigureUnit = FigureUnit::Count("byte", "bytes");
/// Number of queries in a run of the freshness bound's picture. They are spread over a minute.
const QUERIES: u32 = 20;

/// Returns the diagram's label for `fact` at the event `at`.
fn flag<'t>(trace: &'t Trace, at: u32, fact: &str) -> Option<&'t str> {
    trace.record(at).notes.iter().find(|note| note.fact_id == fact)?.flag_label.as_deref()
}

fn has_result(trace: &Trace, at: u32, kind: &str) -> bool {
    flag(trace, at, "has-result") == Some(kind)
}

fn duration(us: u64) -> String {
    FigureUnit::Millis.text(Some(Span(us).as_ms()))
}

fn wait() -> Figure {
    Figure::metric("latency_ms", FigureUnit::Millis)
}

fn age() -> Figure {
    Figure::metric("age_ms", FigureUnit::Millis)
}

fn partial() -> Figure {
    Figure::metric("partial", FigureUnit::Share)
}

/// Returns the outcome at which the manager receives her first result.
fn received(run: &Played<'_>, mark: &str, text: impl Into<String>) -> Outcome {
    match run.first_with_fact("receives-result") {
        Some(event) => Outcome::new(event, mark, text),
        None => Outcome::new(run.end(), "no result", "The manager gets no result."),
    }
}

fn tell_wait(run: &Played<'_>) -> Outcome {
    received(run, "result", format!("The result arrives after {}.", run.text()))
}

fn tell_age(run: &Played<'_>) -> Outcome {
    received(run, "result", format!("The oldest data in the result is {} old.", run.text()))
}

fn tell_partial(run: &Played<'_>) -> Outcome {
    if run.figure_value() == Some(0.0) {
        return received(run, "complete", "The result is complete.");
    }
    if run.first_with_fact("has-result").is_some_and(|at| !has_result(run.trace, at, PARTIAL_FLAG))
    {
        return received(run, "partial", "The result is partial, but does not say so.");
    }
    received(run, "partial", "The result is partial, and says what is missing.")
}

fn outage_query(values: &Values) -> String {
    let crash = |node| format!("6s.crash.{}{node}~", needed_source(values));
    let crashes: String = (1..=values.count("replicas")).map(crash).collect();
    format!("{QUIET}&do={crashes}6.1s.ask.M")
}

/// Describes a change under which the engine gives up on every node of a source before it answers.
fn timed_out(values: &Values) -> Option<Effects> {
    let answer_us = 2 * values.span("delay").0 + values.span("work").0;
    let text = "Nothing while the sources are slower than the engine's **timeout**.";
    (answer_us >= values.span("timeout").0 * u64::from(values.count("replicas")))
        .then(|| Effects::default().or_gain(text).or_price(text))
}

fn copy_effects(change: &Change<'_>) -> Effects {
    if let Some(effects) = timed_out(change.now) {
        return effects;
    }
    let title = "The manager asks 9\u{a0}s after the latest copy was made.";
    let outage = Effect::new("outage", OUTAGE, outage_query(change.now), partial(), tell_partial)
        .spoiling_parts(&["primary-down"]);
    let age =
        Effect::new("age", title, LATE_QUERY, age(), tell_age).spoiling_parts(&["market-drops"]);
    let wait = Effect::new("wait", ASKS, LATE_QUERY, wait(), tell_wait)
        .either("In a test run, the manager waits **{now}** for a result, not {before}.");
    if change.now.is_on("centralised") {
        Effects::of([
            outage.better("The manager gets **a complete result** even while a source is down."),
            age.worse("Data **ages between two copies**: to {now} in a test run, not {before}."),
            wait,
        ])
        .or_price("Every table is copied again every 10\u{a0}s, even if no query needs it.")
    } else {
        Effects::of([
            age.better("The manager's data is **fresher**: {now} old in a test run, not {before}."),
            outage.worse("While a source is down, the manager gets **only a partial result**."),
            wait,
        ])
        .or_gain("The engine no longer copies every table every 10\u{a0}s.")
    }
}

fn copy_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        vec![
            Column::new("wait", "Wait for a result", LATE_QUERY, 1, wait()),
            Column::new("age", "Age of the data", LATE_QUERY, 1, age()),
            Column::new(
                "outage",
                "Partial results in an outage",
                outage_query(values),
                1,
                partial(),
            )
            .with_failure_demo(|it| it > 0.0, OUTAGE, tell_partial),
        ]
    };
    Picture::new(columns, "constant delays, and a query 9\u{a0}s after the copy was made.")
}

fn execution_effects(change: &Change<'_>) -> Effects {
    if change.now.is_on("centralised") {
        let text = "Nothing: with the central copy, the manager's query asks no source.";
        return Effects::default().or_gain(text).or_price(text);
    }
    if let Some(effects) = timed_out(change.now) {
        return effects;
    }
    let wait = Effect::new("wait", ASKS, LATE_QUERY, wait(), tell_wait)
        .either("In a test run, the manager waits **{now}** for a result, not {before}.")
        .spoiling_parts(&["split", "rows-return"]);
    let rows = Effect::new("rows", ASKS, LATE_QUERY, Figure::metric("bytes", BYTES), tell_bytes);
    if change.choice_keywords("execution")[1] == "sequential" {
        let text = "Early rows narrow later sub-queries: a test run sends **{now}**, not {before}.";
        Effects::of([wait, rows.better(text)])
            .or_gain("Only simplicity: the engine waits for one source at a time.")
            .spoiler_free()
    } else {
        let text = "Sub-queries use fewer earlier rows: a test run sends **{now}**, not {before}.";
        Effects::of([wait, rows.worse(text)])
            .or_price("Only complexity: the engine keeps track of several sources at once.")
            .spoiler_free()
    }
}

fn execution_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        vec![
            Column::new("wait", "Wait for a result", LATE_QUERY, 1, wait()),
            Column::new("rows", "Sent by sources", LATE_QUERY, 1, Figure::metric("bytes", BYTES)),
        ]
    };
    Picture::new(columns, "your query, constant delays and no central copy.")
        .base_query("centralised=off")
}

fn tell_bytes(run: &Played<'_>) -> Outcome {
    received(run, "result", format!("The sources sent {}.", run.text()))
}

fn tell_wrong(run: &Played<'_>) -> Outcome {
    if run.figure_value() == Some(0.0) {
        return received(run, "right", "The result equals that of a single database.");
    }
    received(run, "wrong", "The result is wrong, and carries no warning.")
}

fn format_effects(change: &Change<'_>) -> Effects {
    let wrong =
        Effect::new("wrong", ASKS, LATE_QUERY, Figure::guarantee_broken("equal"), tell_wrong)
            .worse("The engine takes one feed's cents for dollars, so **the result is wrong**.")
            .better("The engine reads every price in its true unit, so **the result is right**.");
    let rows = Effect::new("rows", ASKS, LATE_QUERY, Figure::metric("bytes", BYTES), tell_bytes)
        .worse("A CSV file cannot filter: a test run sends **{now}**, not {before}.")
        .better("A SQL database can filter: a test run sends **{now}**, not {before}.");
    // A broken rule can make a result wrong under one plan only, whatever the unit.
    let wrong =
        change.either_side_is("formats", "changed").then(|| wrong.spoiling_parts(&["cents"]));
    Effects::of(wrong.into_iter().chain([rows.spoiling_parts(&["file"])]))
}

fn format_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        vec![
            Column::new("rows", "Sent by sources", LATE_QUERY, 1, Figure::metric("bytes", BYTES)),
            Column::new("wrong", "Wrong results", LATE_QUERY, 1, Figure::guarantee_broken("equal"))
                .with_failure_demo(|it| it > 0.0, ASKS, tell_wrong),
        ]
    };
    Picture::new(columns, "your query, constant delays and no central copy.")
        .base_query("centralised=off")
}

/// Returns the code of a source that the query reads from. Its primary is node 1.
fn needed_source(values: &Values) -> &'static str {
    match (values.get("query"), values.count("sources")) {
        (Value::Choice("largest" | "crowded"), ..=4) => "P",
        (Value::Choice("largest" | "crowded"), _) => "PA",
        _ => "FA",
    }
}

fn freshness_effects(change: &Change<'_>) -> Effects {
    let (low, high) = change.range("freshness");
    let (values, is_raised) = (change.now, change.is_raised("freshness"));
    // The data is as old as the run until its first update, and this age is between the bounds.
    let age_us = (low + ((high - low) / 2).min(2_000_000)).cast_unsigned();
    let delay = values.span("delay").0;
    let stale = Figure::metric("stale", FigureUnit::Number).more_is_better();
    let tell = |run: &Played<'_>| {
        if run.figure_value() == Some(0.0) {
            return received(run, "no warning", "The result carries no warning.");
        }
        received(run, "stale", "The result is marked stale.")
    };
    let bound = duration(low.cast_unsigned());
    let marked = |title: String, query: String| {
        Effect::new("marked", title, query, stale, tell)
            .better(format!("A result with data over {bound} old is **marked stale**."))
            .worse(format!("Data over {bound} old can reach the manager **without a warning**."))
    };
    if values.is_on("centralised") {
        // Later copies start from a replica's data, so they get older than the first.
        let ask = if low < 9_800_000 { age_us.min(9_900_000) } else { 19_900_000 };
        let title = "The manager asks between two copies.".to_string();
        let mut effects = Effects::of([marked(title, format!("{QUIET}&do={ask}us.ask.M"))]);
        let idle = "Nothing: the bound only marks the central copy, and never refreshes it.";
        let oldest = 10_000_000 + values.span("tick").0 + values.span("lag").0 + 4 * delay;
        if low.cast_unsigned() > oldest {
            let met = "Nothing while sources are up: the central copy always meets the bound.";
            effects = effects.or_gain(met).or_price(met);
        }
        return if is_raised { effects.or_gain(idle) } else { effects.or_price(idle) };
    }
    let ask = age_us.saturating_sub(2 * delay);
    let lag = age_us.min(60_000_000);
    let (start, behind) = (format!("{QUIET}&lag={lag}us&do="), duration(lag));
    let title = if values.count("replicas") > 1 {
        format!("The replicas lag {behind} behind their primaries. The manager asks.")
    } else {
        ASKS.to_string()
    };
    let query = format!("{start}{ask}us.ask.M");
    let age = Effect::new("age", &title, &query, age(), tell_age);
    let wait = Effect::new("wait", &title, &query, wait(), tell_wait);
    let outage = Effect::new(
        "outage",
        format!("The replicas lag {behind} behind, and a primary crashes. The manager asks."),
        format!("{start}{ask}us.crash.{}1~{ask}us.ask.M", needed_source(values)),
        partial(),
        tell_partial,
    );
    let loose = match high {
        i64::MAX => "of any age".to_string(),
        _ => format!("up to {} old", duration(high.cast_unsigned())),
    };
    let [age, outage, wait] = if is_raised {
        [
            age.worse(format!("Replicas may send data **{loose}**; the limit was {bound}.")),
            outage.better(format!(
                "With a primary down, a replica over {bound} behind can **complete the result**."
            )),
            wait.better(
                "Lagging replicas may answer, so a test query waits **{now}**, not {before}.",
            ),
        ]
    } else {
        [
            age.better(format!("Replicas send only data **up to {bound} old**, not data {loose}.")),
            outage.worse(format!(
                "If a primary is down and its replicas lag over {bound}, **results are partial**."
            )),
            wait.worse(
                "If replicas lag, a test query waits **{now}** for primaries, not {before}.",
            ),
        ]
    };
    let all = [age, outage, wait, marked(title, query)];
    let asked = &["update-lost", "falls-behind", "primary-down"];
    let effects = Effects::of(all.map(|it| it.spoiling_parts(asked)));
    let text = "Nothing: both bounds are shorter than a query takes.";
    if high.cast_unsigned() < 4 * delay { effects.or_gain(text).or_price(text) } else { effects }
}

fn freshness_picture(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let asks = (0..QUERIES).map(|index| format!("{}ms.ask.M", 1_500 + index * 3_000));
        let asks = asks.collect::<Vec<_>>().join("~");
        let outage = format!("{QUIET}&do=1500ms.crash.{}1~{asks}", needed_source(values));
        let share = partial().scaled_by(1.0 / f64::from(QUERIES));
        let tell = |run: &Played<'_>| {
            let event = (0..run.end()).find(|at| has_result(run.trace, *at, PARTIAL_FLAG));
            let text = "The replica is too stale, so the result is partial.";
            Outcome::new(event.unwrap_or(run.end()), "partial", text)
        };
        let title = "A primary is down, and the replicas get no updates.";
        let label = "Partial results while a primary is down";
        vec![
            Column::new("age", "Average age of the data", format!("{QUIET}&do={asks}"), 1, age()),
            Column::new("outage", label, outage, 1, share).with_failure_demo(
                |it| it > 0.0,
                title,
                tell,
            ),
        ]
    };
    let (replicas, rows) = (values.count("replicas").max(2), values.count("rows").min(200));
    let assumes = "no central copy, and replicas that get no updates for a minute. The manager \
                   asks every 3\u{a0}s.";
    Picture::new(columns, assumes)
        .setting_values("0 3s 6s 12s 20s 30s 45s 60s off")
        .base_query(format!("centralised=off&lag=60s&replicas={replicas}&rows={rows}"))
}
