//! The trade-offs of each setting of the monitor, and the events for **Your run**. The folder
//! `trade_offs` has the effects of SWIM, and the pictures of **All values**.
//!
//! Every setting of the monitor moves a *limit*: the silence after which it acts. So they share two
//! demonstrations. One is a crash, and the other a silence that ends between the two limits.

mod pause;
mod pictures;
mod swim;

use crate::engine::algorithm::{Line, RULES};
use crate::engine::gaps::Gaps;
use crate::engine::phi;
use crate::{FailureDetector, Model, scene};
use lesson::algorithm::off;
use lesson::kit::trade_offs::{
    BadEvent, Change, Effect, Effects, Figure, FigureUnit, Outcome, Played, SceneAfterChange,
    Setting, TradeOffs, has_fact,
};
use lesson::run::Trace;
use lesson::run::trace::FaultIntervalKind;
use lesson::{Lesson, Value, Values};
use sim::{NodeId, Time};

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("phi", patience, pictures::phi),
        Setting::new("timeout", timeout, pictures::timeout),
        Setting::new("margin", patience, pictures::margin),
        Setting::new("k", swim::indirect_pings, pictures::indirect_pings),
        Setting::new("detector", swim::detector, pictures::detector),
        Setting::new("model", model, pictures::model),
        Setting::new("alert", alert, pictures::alert),
        Setting::new("members", swim::members, pictures::members).as_environmental(),
    ],
    happenings: &[
        BadEvent {
            occurs_at: replaces_healthy,
            occurred_text: "a healthy service is replaced",
            absent_text: "no healthy service is replaced",
        },
        BadEvent {
            occurs_at: alerts_needlessly,
            occurred_text: "a live service causes an alert",
            absent_text: "no live service causes an alert",
        },
    ],
};

/// Number of heartbeats before a fault. By then, σ has fallen to its default minimum.
const WARM_UP: u64 = 12;
/// Maximum number of heartbeats in a silence that is simulated. More would be slow.
const SILENCE_MAX: u64 = 1_200;
const STEADY: &str = "workload=empty&latency=constant";
/// The parts that ask what the monitor will do about a late heartbeat.
const LATE: &[&str] = &["slows", "slow-network", "slow-again", "crash-and-pause"];

fn is(values: &Values, name: &str, word: &'static str) -> bool {
    values.get(name) == Value::Choice(word)
}

fn is_off(values: &Values, line: Line) -> bool {
    off::<Line>(&RULES, values).intersects(line.into())
}

/// Writes microseconds for a link.
fn time(us: u64) -> String {
    Time(us).exact().to_string()
}

/// Returns the silence, in microseconds, at which a service reaches the threshold `name` after the
/// warm-up.
fn limit(values: &Values, name: &str) -> u64 {
    let (beat, level) = (values.span("heartbeat"), values.number(name) as f64 / 10.0);
    let mut gaps = Gaps::around(beat);
    (1..WARM_UP).for_each(|_| gaps.push(beat, values.count("window")));
    let floor = if is_off(values, Line::SigmaFloor) { 1_000 } else { values.span("sigma_min").0 };
    let sigma = libm::sqrt(gaps.variance_us2()).max(floor as f64);
    let bell = |y: f64| (gaps.mean_us() + y * sigma) as u64 + values.span("pause").0;
    match values.choice::<Model>("model") {
        Model::Normal => bell(phi::normal_at(level)),
        Model::Logistic => bell(phi::logistic_at(level)),
        Model::Exponential => (phi::exponential_at(level) * gaps.mean_us()) as u64,
        Model::Timeout => values.span("timeout").0,
        Model::Adaptive => {
            gaps.iter().max().unwrap_or(beat).0 * u64::from(100 + values.count("margin")) / 100
        }
    }
}

/// The runs in which Service 1 falls silent, for two limits. Times are in microseconds.
struct Silence {
    low: u64,
    high: u64,
    is_raised: bool,
    beat: u64,
    /// The time of the fault, halfway between two heartbeats.
    fault: u64,
    query: String,
    /// The query in which the fault is a crash.
    crash: String,
    /// The name of Service 1 in a title.
    name: &'static str,
}

impl Silence {
    fn new(change: &Change<'_>, threshold: &str) -> Silence {
        let [before, now] = [change.before, change.now].map(|values| limit(values, threshold));
        let (low, high, beat) = (before.min(now), before.max(now), change.now.span("heartbeat").0);
        // Other services would fill a long silence with heartbeats, and a short one with restarts.
        let (services, name) = match change.now.count("services") {
            services if low > beat && high <= 20 * beat => (u64::from(services), "Service 1"),
            _ => (1, "The only service"),
        };
        let (first, delay) = (beat / (2 * services), change.now.span("delay").0);
        // A limit that even regular heartbeats reach allows no warm-up.
        let fault = first + if low <= beat { delay + low / 4 } else { WARM_UP * beat - beat / 2 };
        let query = format!("{STEADY}&services={services}");
        let mut crash = format!("{query}&do={}.stop.S1", time(fault));
        if is(change.now, "action", "alert") {
            // Otherwise the engine looks far ahead for a repair that never comes.
            crash += &format!("~{}.restore.S1", time(fault + 2 * (high + beat + delay)));
        }
        Silence { low, high, is_raised: now > before, beat, fault, query, crash, name }
    }

    fn of(values: &Values) -> Silence {
        Silence::new(&Change { before: values, now: values }, "phi")
    }

    /// Returns the title and the query of a silence that ends between the two limits.
    fn between(&self) -> (String, String) {
        let Silence { low, high, beat, name, query, .. } = self;
        if low <= beat {
            let title = "No service crashes, and every heartbeat is on time.".to_string();
            return (title, query.clone());
        }
        let (beyond, at) = (((high - low) / 2).min(beat / 2), time(self.fault));
        if *low > 3 * beat {
            let silence = round_near(low + beyond, beyond / 2);
            let (pause, silence) = ((silence - beat / 2) / 1_000, precise(silence as f64 / 1e3));
            return (
                format!("{name} pauses to free memory, and is silent for {silence}."),
                format!("{query}&do={at}.gc.S1.{pause}"),
            );
        }
        let late = round_near(low + beyond - beat, beyond / 2);
        let (slow, late) = (time(late), precise(late as f64 / 1e3));
        (
            format!("{name} is healthy, but its messages suddenly take {late} longer."),
            format!("{query}&slow={slow}&do={at}.slow.S1"),
        )
    }
}

/// Returns the roundest duration within `slack` of `us`.
fn round_near(us: u64, slack: u64) -> u64 {
    let mut rounded =
        (0..8).rev().map(|digits| 10_u64.pow(digits)).map(|it| (us + it / 2) / it * it);
    rounded.find(|it| it.abs_diff(us) <= slack).unwrap_or(us)
}

/// Writes milliseconds precisely enough to tell neighboring thresholds apart.
fn precise(ms: f64) -> String {
    match ms.round() {
        ms if ms < 1_000.0 => format!("{ms}\u{a0}ms"),
        ms => format!("{}\u{a0}s", ms / 1_000.0),
    }
}

/// Returns the event at which the heartbeat arrives that ends the silence of Service 1.
fn late_heartbeat(played: &Played<'_>) -> u32 {
    let (trace, fault) = (played.trace, last_fault(played.trace));
    let is_heard = |at: &u32| {
        let sender = trace.record(*at).message.map(|it| trace.messages[it as usize].send_event);
        sender.is_some_and(|it| it > fault && trace.record(it).node == trace.node_by_code("S1"))
    };
    let mut heard = (fault..=played.end()).filter(is_heard);
    // Without a fault, the second heartbeat ends the first silence.
    heard.nth(usize::from(fault == 0)).unwrap_or(played.end())
}

/// Returns the event at which the process of Service 1 crashes, or else that of the last fault.
fn last_fault(trace: &Trace) -> u32 {
    let crash = (0..=trace.last()).find(|at| has_fact(trace, *at, "crashes"));
    crash
        .or(trace.interventions.iter().filter_map(|intervention| intervention.event).max())
        .unwrap_or(0)
}

const SOONER: &str = "The monitor **detects a crash sooner**";
const SLOWER: &str = "The monitor **detects a crash later**";
const ALERTS_SOONER: &str = "The on-call team **is alerted sooner**";
const ALERTS_LATER: &str = "The on-call team **is alerted later**";
const AFTER_STEADY: &str = "once heartbeats have been steady";

/// Completes the claim about a lower or a higher limit with the silences that the scene's service
/// is allowed. Returns `None` if its gaps move the limit in another way than steady ones do.
fn with_limits(
    screen: &SceneAfterChange<'_>,
    threshold: &str,
    [lower, higher]: [&str; 2],
) -> Option<String> {
    let sides = [screen.change.before, screen.change.now];
    let gaps = screen.read(|_: &FailureDetector, shot| scene::shown_gaps(shot))??;
    let [before, now] = sides.map(|values| {
        let detector = FailureDetector::new(values);
        let alert = detector.alert_threshold().filter(|_| threshold == "alert");
        detector.crossing(&gaps, alert.unwrap_or(detector.threshold()))
    });
    let is_raised = limit(sides[1], threshold) > limit(sides[0], threshold);
    let claim = if is_raised { higher } else { lower };
    let [was, is] = [before, now].map(scene::seconds);
    (was != is && (now > before) == is_raised)
        .then(|| format!("{claim}: here after {is} of silence, not {was}."))
}

fn crash(silence: &Silence) -> Effect {
    let title = format!("{} crashes between two heartbeats.", silence.name);
    let figure = Figure::metric("detection_ms", FigureUnit::Number);
    Effect::new("crash", title, &silence.crash, figure, |it| {
        let Some((at, ms)) = found(it.trace, &[]).zip(it.figure_value()) else { return missed(it) };
        Outcome::new(at, "detected", format!("Detecting the crash takes {}.", precise(ms)))
    })
    .better(format!("{SOONER} {AFTER_STEADY}."))
    .worse(format!("{SLOWER} {AFTER_STEADY}."))
    .on_screen(|screen| with_limits(screen, "phi", [SOONER, SLOWER]))
    .spoiling_parts(&["crash"])
}

fn false_alarm(change: &Change<'_>, silence: &Silence) -> Effect {
    let (title, query) = silence.between();
    let (metric, fate) = match change.now.get("action") {
        Value::Choice("alert") => ("false_alarms", "suspected"),
        _ => ("needless", "replaced"),
    };
    // Two models can rank uneven gaps the other way round.
    let is_same_model = change.before.get("model") == change.now.get("model");
    let kind = if is_same_model { "healthy" } else { "steady" };
    Effect::new(
        "false-alarm",
        title,
        query,
        Figure::metric(metric, FigureUnit::Number),
        |it| match (it.first_with_fact("starts"), it.first_with_fact("suspects")) {
            (Some(at), _) => {
                Outcome::new(at, "replaced", "Service 1 is alive, yet it is replaced.")
            }
            (_, Some(at)) => Outcome::new(at, "suspected", "Service 1 is alive, yet suspected."),
            _ => Outcome::new(late_heartbeat(it), "in time", "The heartbeat arrives in time."),
        },
    )
    .better(format!(
        "**Fewer false alarms**: a {kind} service can be silent for longer before it is {fate}."
    ))
    .worse(format!("**More false alarms**: a {kind} service is {fate} after a shorter silence."))
    .spoiling_parts(LATE)
}

/// The effects of any setting that moves the limit for a failover.
fn patience(change: &Change<'_>) -> Effects {
    let silence = Silence::new(change, "phi");
    if silence.high > SILENCE_MAX * silence.beat {
        let [gain, price] = if silence.is_raised {
            ["A service may be **silent for longer** before it is suspected", SLOWER]
        } else {
            [SOONER, "A **shorter silence** gets a live service suspected"]
        };
        return Effects::default().or_gain(format!("{gain}.")).or_price(format!("{price}."));
    }
    let differs = silence.high > silence.beat && silence.high > silence.low;
    Effects::of([crash(&silence)].into_iter().chain(differs.then(|| false_alarm(change, &silence))))
}

fn timeout(change: &Change<'_>) -> Effects {
    let (effects, beat) = (patience(change), change.now.span("heartbeat"));
    let reason = format!("any timeout up to the {beat} heartbeat gets healthy services suspected.");
    match change.range("timeout") {
        (_, high) if high > beat.0.cast_signed() => effects,
        _ if change.is_raised("timeout") => effects.or_gain(format!("Nothing yet: {reason}")),
        _ => effects.or_price(format!("Nothing more: {reason}")),
    }
}

fn model(change: &Change<'_>) -> Effects {
    if !(change.either_side_is("model", "normal") && change.either_side_is("model", "logistic")) {
        return patience(change);
    }
    // The approximation is not a way to detect crashes sooner, so only its error counts.
    let (silence, is_exact) = (Silence::new(change, "phi"), is(change.now, "model", "normal"));
    let error = (silence.is_raised == is_exact).then(|| false_alarm(change, &silence));
    let effects = Effects::of(error).spoiler_free();
    if is_exact {
        (effects.or_gain("Only precision: φ follows the bell curve exactly."))
            .or_price("Only complexity: the exact φ takes a longer formula.")
    } else {
        (effects.or_gain("Only simplicity: a shorter formula gives a similar φ."))
            .or_price("Only precision: φ follows the bell curve approximately.")
    }
}

fn alert(change: &Change<'_>) -> Effects {
    let silence = Silence::new(change, "alert");
    let (title, query) = silence.between();
    let needless =
        Effect::new("alerts", title, query, Figure::metric("alerts", FigureUnit::Number), |it| {
            match it.first_with_fact("alerts") {
                Some(at) => Outcome::new(at, "alert", "The on-call team is alerted needlessly."),
                None => {
                    Outcome::new(late_heartbeat(it), "in time", "The heartbeat arrives in time.")
                }
            }
        })
        .better(
            "**Fewer needless alerts**: a healthy service can be silent for longer without one.",
        )
        .worse("**More needless alerts**: a healthy service causes one after a shorter silence.")
        .spoiling_parts(LATE);
    let title = format!("{} crashes between two heartbeats.", silence.name);
    let figure = Figure { unit: FigureUnit::Number, ..Figure::wait_for("alerts") };
    let warning = Effect::new("warning", title, &silence.crash, figure, |it| {
        let text = format!(
            "Alerting the on-call team takes {}.",
            precise(it.figure_value().unwrap_or(0.0))
        );
        Outcome::new(it.first_with_fact("alerts").unwrap_or(it.end()), "alert", text)
    })
    .better(format!("{ALERTS_SOONER} {AFTER_STEADY}."))
    .worse(format!("{ALERTS_LATER} {AFTER_STEADY}."))
    .on_screen(|screen| with_limits(screen, "alert", [ALERTS_SOONER, ALERTS_LATER]));
    Effects::of([needless, warning])
}

/// Returns the node that the note `fact` at `event` is about.
fn subject_of(trace: &Trace, event: u32, fact: &str) -> Option<NodeId> {
    let flag =
        trace.record(event).notes.iter().find(|it| it.fact_id == fact)?.flag_label.as_ref()?;
    // "Service 12" contains "Service 1", so the last match counts.
    trace.cast.iter().rposition(|it| flag.contains(&it.name)).map(|index| NodeId(index as u16))
}

/// Returns the first event after the crash of Service 1 or Member 2 at which the monitor suspects
/// it, or a member reports one of `facts` about it.
fn found(trace: &Trace, facts: &[&str]) -> Option<u32> {
    let (node, facts) = match trace.node_by_code("S1") {
        Some(service) => (service, &["suspects"][..]),
        None => (trace.node_by_code("M2")?, facts),
    };
    let is_found = |at: &u32| facts.iter().any(|it| subject_of(trace, *at, it) == Some(node));
    (last_fault(trace)..=trace.last()).find(is_found)
}

fn missed(played: &Played<'_>) -> Outcome {
    // Give the scene time to show the silence.
    let (trace, beat) = (played.trace, played.values.span("heartbeat"));
    let at = trace.event_at(trace.record(last_fault(trace)).time.after(beat));
    Outcome::new(at, "missed", "The crash goes undetected.")
}

/// Whether the process of `service` is running or paused, just before `event`.
fn is_alive(trace: &Trace, service: NodeId, event: u32) -> bool {
    let notes = trace.records[..event as usize].iter().rev().flat_map(|it| it.notes.iter().rev());
    let mut facts = notes.filter(|it| it.node == service).map(|it| it.fact_id);
    let is_down = trace.fault_intervals.iter().any(|it| {
        it.kind == FaultIntervalKind::Down(service)
            && it.start_event < event
            && it.end_event.is_none_or(|to| event <= to)
    });
    !is_down
        && facts.find(|it| ["crashes", "starts", "runs"].contains(it)).is_none_or(|it| it == "runs")
}

fn replaces_healthy(trace: &Trace, event: u32) -> bool {
    let record = trace.record(event);
    has_fact(trace, event, "starts")
        && record.message.is_some()
        && record.node.is_some_and(|it| is_alive(trace, it, event))
}

fn alerts_needlessly(trace: &Trace, event: u32) -> bool {
    subject_of(trace, event, "alerts").is_some_and(|it| is_alive(trace, it, event))
}
