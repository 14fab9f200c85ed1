//! The pictures of **All values** for both detectors, and the needs that they mark.

use super::pause::{self, with_pause};
use super::swim::{
    GROUP_MAX, NOTICED, TWO_CRASHES, accusation, asks_others, group, one_crash, quiet, tell_found,
    two_crashes,
};
use super::{STEADY, Silence, WARM_UP, is, is_off, limit, subject_of, time};
use crate::engine::algorithm::Line;
use lesson::Values;
use lesson::kit::trade_offs::{
    Column, Figure, FigureUnit, Outcome, OutcomeFn, Picture, Played, Statistic,
};
use sim::Span;

/// Number of runs for each value, and of heartbeats in a run with jitter.
const RUNS: u32 = 60;
const BEATS: u64 = 60;
/// Tenths of a second are as much as these runs can tell.
const SECONDS: FigureUnit = FigureUnit::Count("s", "s");
/// Services are watched independently, so one is enough.
pub(super) const ALONE: &str = "services=1&action=alert";
const JITTERY: &str = "The service is healthy, but its connection has jitter.";
const THRESHOLDS: &str = "0.5 1 2 3 4 6 8 12 16";
const DELAYS: &[(&str, &str)] = &[("20ms", "20 ms"), ("100ms", "100 ms"), ("400ms", "400 ms")];
const JITTERS: &[(&str, &str)] = &[("100ms", "100 ms"), ("300ms", "300 ms"), ("1s", "1 s")];
const LOSSES: &[(&str, &str)] = &[("5%", "5%"), ("10%", "10%"), ("20%", "20%")];

/// Returns fewer runs than usual if a very long limit makes each of them long.
fn runs(values: &Values) -> u32 {
    let parts = BEATS + 2 * limit(values, "phi") / values.span("heartbeat").0;
    (20_000 / parts).clamp(1, RUNS.into()) as u32
}

/// A reaction of the monitor that a healthy service does not deserve.
pub(super) struct Mishap {
    pub(super) metric: &'static str,
    /// The headings of its columns under jitter and under a pause.
    jitter_label: &'static str,
    pub(super) pause_label: &'static str,
    pub(super) tell: OutcomeFn,
}

const FALSE_ALARM: Mishap = Mishap {
    metric: "false_alarms",
    jitter_label: "False alarms a minute",
    pause_label: "Pauses that cause a false alarm",
    tell: |it| tell_first(it, "suspects", "suspected", "the monitor suspects it"),
};

const ALERT: Mishap = Mishap {
    metric: "alerts",
    jitter_label: "Needless alerts a minute",
    pause_label: "Pauses that cause an alert",
    tell: |it| tell_first(it, "alerts", "alert", "the on-call team is alerted"),
};

/// Counts `mishap` for each minute in which Service 1 has jitter.
fn under_jitter(mishap: &Mishap, values: &Values) -> Column {
    let length = values.span("heartbeat").0 * BEATS;
    // The crash of the monitor ends the count.
    let query = format!("{ALONE}&workload=empty&do=0.jitter.S1~{}.crash.M", time(length));
    let figure = Figure::metric(mishap.metric, FigureUnit::Number).scaled_by(60e6 / length as f64);
    Column::new(mishap.metric, mishap.jitter_label, query, runs(values), figure).with_failure_demo(
        |count| count > 0.0,
        JITTERY,
        mishap.tell,
    )
}

/// Tells of the first note `fact`, which is about a live node.
fn tell_first(played: &Played<'_>, fact: &str, mark: &str, fate: &str) -> Outcome {
    let at = played.first_with_fact(fact).unwrap_or(played.end());
    let name = subject_of(played.trace, at, fact).map_or("A node", |it| played.trace.name(it));
    Outcome::new(at, mark, format!("{name} is alive, yet {fate}."))
}

fn detection(values: &Values) -> Column {
    // Restoring the service lets the run end at once.
    let after = time(values.span("heartbeat").0 * WARM_UP);
    let query = format!("{ALONE}&workload=probe&after={after}&do=3600s.restore.S1");
    let figure = Figure::metric("detection_ms", SECONDS).scaled_by(0.001);
    Column::new("detection", "Average seconds to detect a crash", query, runs(values), figure)
}

fn with_jitter(columns: fn(&Values) -> Vec<Column>, values: &Values) -> Picture {
    let assumes = format!(
        "one service with your {} heartbeat. It either crashes after {WARM_UP} heartbeats, or \
         stays healthy and has jitter. Times count from the crash, and alarms restart nothing.",
        values.span("heartbeat")
    );
    Picture::new(columns, assumes)
        .with_assumption("delay", "Delay", DELAYS)
        .with_assumption("jitter", "Jitter", JITTERS)
}

pub(super) fn model(values: &Values) -> Picture {
    fn columns(values: &Values) -> Vec<Column> {
        vec![detection(values), under_jitter(&FALSE_ALARM, values)]
    }
    with_pause(with_jitter(columns, values), |values, pause| {
        pause::add_column(columns(values), &FALSE_ALARM, values, pause)
    })
}

/// Adds (title, settings, reason) needs, unless the learner's settings may make a reason untrue.
/// They take back an acceptable pause, so that they stay on offer. The need for pauses is last.
fn with_needs(picture: Picture, values: &Values, all: &[[&'static str; 3]]) -> Picture {
    let is_usual = values.span("heartbeat") == Span::seconds(1)
        && values.count("window") >= 100
        && (Span::ms(100)..=Span::ms(200)).contains(&values.span("sigma_min"))
        && values.span("delay") <= Span::ms(400)
        && (is(values, "latency", "uniform") || is(values, "latency", "constant"))
        && !is_off(values, Line::SigmaFloor);
    let mut picture = pause::with_need(picture);
    if !is_usual {
        picture.missing_needs = "The needs about jitter are left out, because they hold only for \
                                 the usual heartbeat, delays and statistics."
            .to_string();
        return picture;
    }
    let no_pause = if values.span("pause") == Span(0) { "" } else { "&pause=0" };
    all.iter().fold(picture, |picture, [title, settings, reason]| {
        picture.need(title, format!("{settings}{no_pause}"), *reason)
    })
}

const FAST: &str = "Fast failover, cheap restarts";
const CALM: &str = "Hardly any false alarms from jitter";
const AT_A_PRICE: &str = "Crashes are found early, but 300\u{a0}ms of jitter causes false alarms.";
const RARE: &str = "With 300\u{a0}ms of jitter, a service causes less than one in 5 minutes.";

pub(super) fn phi(values: &Values) -> Picture {
    let needs: &[_] = if is(values, "model", "exponential") {
        &[[FAST, "phi=0.5", AT_A_PRICE], [CALM, "phi=2", RARE]]
    } else {
        let reason = "A heartbeat may be 0.7\u{a0}s late, but crashes take the longest to find.";
        &[
            [FAST, "phi=2", AT_A_PRICE],
            [CALM, "phi=8", RARE],
            ["Sudden slowdowns", "phi=16", reason],
        ]
    };
    with_needs(model(values).setting_values(THRESHOLDS), values, needs)
}

pub(super) fn timeout(values: &Values) -> Picture {
    let needs = [[FAST, "timeout=1.5s", AT_A_PRICE]];
    with_needs(model(values).setting_values("500ms 1s 1.5s 2s 3s 5s 10s 30s"), values, &needs)
}

pub(super) fn margin(values: &Values) -> Picture {
    let needs = [[FAST, "margin=10%", AT_A_PRICE], [CALM, "margin=100%", RARE]];
    with_needs(model(values).setting_values("0 10 25 50 100 200 500 1000 2000"), values, &needs)
}

pub(super) fn alert(values: &Values) -> Picture {
    fn columns(values: &Values) -> Vec<Column> {
        // Without jitter, a crash halfway between two heartbeats takes the average time.
        let (query, wait) = (Silence::of(values).crash, Figure::wait_for("alerts"));
        let warning = Column::new("warning", "Time from a crash to its alert", query, 1, wait);
        vec![warning, under_jitter(&ALERT, values)]
    }
    let picture = with_jitter(columns, values).setting_values(THRESHOLDS);
    with_pause(picture, |values, pause| pause::add_column(columns(values), &ALERT, values, pause))
}

pub(super) fn detector(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let is_swim = is(values, "detector", "swim");
        let (fact, runs) = if is_swim { ("declares-dead", 20) } else { ("suspects", 1) };
        let (figure, is_missed): (_, fn(f64) -> bool) = if is_swim {
            (Figure::guarantee_broken("learn"), |it| it > 0.0)
        } else {
            (Figure::metric("detected", FigureUnit::Share), |it| it == 0.0)
        };
        let wait = Figure { unit: SECONDS, ..Figure::wait_for(fact).scaled_by(0.001) };
        let load = Figure::metric("messages", FigureUnit::Number);
        vec![
            Column::new("detection", "Time to detect a crash", one_crash(values).0, runs, wait),
            Column::new("missed", "Missed if a watcher is down", two_crashes(values), runs, figure)
                .statistic(Statistic::Share(is_missed))
                .with_failure_demo(is_missed, TWO_CRASHES, |it| tell_found(it, NOTICED)),
            Column::new("load", "Messages per node and round", quiet(values), 1, load),
        ]
    };
    let size = values.number("members").min(GROUP_MAX);
    let assumes =
        format!("{size} members and constant delays. A watcher is the monitor or a member.");
    Picture::new(columns, assumes)
}

/// Returns the length of a run in which all members should learn of a crash.
fn periods(values: &Values) -> u32 {
    14 + 3 * values.count("suspicion")
}

pub(super) fn members(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let query = format!("workload=probe&periods={}", periods(values));
        let runs = (200 / values.count("members")).clamp(1, 20);
        let known = Figure::metric("known", FigureUnit::Count("period", "periods"));
        let (short, load) =
            (format!("{STEADY}&periods=1"), Figure::metric("messages", FigureUnit::Number));
        vec![
            Column::new("load", "Messages per member in a quiet period", short, 1, load),
            Column::new("known", "Time until all know of a crash", query, runs, known),
        ]
    };
    let assumes =
        format!("one crash, no lost messages, and probes for {} periods.", periods(values));
    Picture::new(columns, assumes).setting_values("3 5 8 12 20 50 100")
}

pub(super) fn indirect_pings(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let (query, [metric, ..]) = (group(values, 20), accusation(values));
        let [wrong, load] =
            [metric, "messages"].map(|name| Figure::metric(name, FigureUnit::Number));
        let title = "No member crashes, but messages are lost.";
        vec![
            Column::new("false_alarms", "False alarms in 20 periods", &query, 20, wrong)
                .with_failure_demo(
                    |count| count > 0.0,
                    title,
                    |it| {
                        let [_, fact, fate] = accusation(it.values);
                        tell_first(it, fact, fate, &format!("it is {fate}"))
                    },
                ),
            Column::new("load", "Messages per member and period", query, 20, load),
        ]
    };
    let size = values.number("members").min(GROUP_MAX);
    let assumes = format!("{size} healthy members on a network that loses messages.");
    let picture = Picture::new(columns, assumes)
        .base_query("workload=empty&loss=10%")
        .setting_values("0 1 2 3 4 6 8 10")
        .with_assumption("loss", "Loss", LOSSES);
    let can_help = size >= 5
        && values.span("delay").times(7) <= values.span("period")
        && accusation(values)[1] == "suspects"
        && asks_others(values);
    if !can_help {
        return picture;
    }
    picture
        .need("Fewest messages", "k=0", "Every lost ping or ack then causes a false alarm.")
        .need("A network that loses messages", "k=3", "With 10% loss, most false alarms vanish.")
}
