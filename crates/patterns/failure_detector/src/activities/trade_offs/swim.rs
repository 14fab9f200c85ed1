//! The trade-offs of SWIM compared with a monitor, and the effects of its own settings.

use super::{STEADY, Silence, found, is, is_off, last_fault, missed, time};
use crate::engine::algorithm::Line;
use lesson::kit::trade_offs::{
    Change, Effect, Effects, Figure, FigureUnit, Outcome, Played, has_fact,
};
use lesson::run::Trace;
use lesson::{Value, Values};

/// Maximum number of members that the narrow scene draws.
pub(super) const GROUP_MAX: i64 = 10;
/// The facts with which a SWIM member gives up on another one, and those with which it notices it.
const DECLARED: &[&str] = &["declares-dead"];
pub(super) const NOTICED: &[&str] = &["suspects", "declares-dead"];
pub(super) const TWO_CRASHES: &str =
    "The monitor or Member 1 crashes, and then Service 1 or Member 2.";

/// Returns the query of a SWIM group that fits the scene, and stops after `periods`.
pub(super) fn group(values: &Values, periods: i64) -> String {
    format!("members={}&periods={periods}", values.number("members").min(GROUP_MAX))
}

/// Returns the query in which Service 1 or Member 2 crashes, and the time of that crash. It is the
/// same for both detectors, unless that would take SWIM very many periods.
pub(super) fn one_crash(values: &Values) -> (String, u64) {
    let (silence, period) = (Silence::of(values), values.span("period").0);
    if is(values, "detector", "phi") {
        return (silence.crash, silence.fault);
    }
    let fault = silence.fault.min(30 * period);
    let group = group(values, (fault / period).cast_signed() + 2 * GROUP_MAX);
    (format!("{STEADY}&{group}&do={}.crash.M2", time(fault)), fault)
}

/// Like `one_crash`, but the monitor or Member 1 crashes just before.
pub(super) fn two_crashes(values: &Values) -> String {
    let ((query, fault), is_monitor) = (one_crash(values), is(values, "detector", "phi"));
    format!("{query}~{}.crash.{}", time(fault / 25 * 24), if is_monitor { "M" } else { "M1" })
}

fn time_to_find(trace: &Trace) -> Option<f64> {
    let [crash, found] = [last_fault(trace), found(trace, DECLARED)?].map(|it| trace.record(it));
    Some(found.time.since(crash.time).as_ms())
}

pub(super) fn tell_found(played: &Played<'_>, facts: &[&str]) -> Outcome {
    let Some(at) = found(played.trace, facts) else { return missed(played) };
    let name = if played.trace.node_by_code("S1").is_some() { "Service 1" } else { "Member 2" };
    let (mark, deed) = if has_fact(played.trace, at, "suspects") {
        ("suspected", format!("Suspecting {name}"))
    } else {
        ("declared dead", format!("Declaring {name} dead"))
    };
    Outcome::new(at, mark, format!("{deed} takes {}.", played.wait_text(at)))
}

pub(super) fn detector(change: &Change<'_>) -> Effects {
    let sides = |query: fn(&Values) -> String| [change.before, change.now].map(query);
    let is_found = Figure::from_trace_fn(|it| found(it, NOTICED).map(|_| 1.0), FigureUnit::Number);
    let watcher = Effect::new("watcher", TWO_CRASHES, "", is_found, |it| tell_found(it, NOTICED))
        .queries_per_side(sides(two_crashes))
        .better("Members watch each other, so finding a crash **depends on no single node**.")
        .worse("While **the one monitor** is down, no crash is detected.");
    let (title, wait) =
        ("Service 1 or Member 2 crashes.", Figure::from_trace_fn(time_to_find, FigureUnit::Millis));
    let speed = Effect::new("speed", title, "", wait, |it| tell_found(it, DECLARED))
        .queries_per_side(sides(|it| one_crash(it).0))
        .better("A crashed node **counts as dead sooner**.")
        .worse("It **takes longer** until a crashed node counts as dead.")
        .spoiling_parts(&["crash"]);
    let figure = Figure::metric("messages", FigureUnit::Number);
    let load = Effect::new("load", "No node crashes.", "", figure, |it| {
        Outcome::new(last_message(it), "", format!("Messages per node and round: {}.", it.text()))
    })
    .queries_per_side(sides(quiet))
    .either("Messages per node and round go from {before} to **{now}**.");
    Effects::of([watcher, speed, load])
}

/// Returns the query of a short run without faults.
pub(super) fn quiet(values: &Values) -> String {
    if is(values, "detector", "swim") {
        format!("{STEADY}&{}", group(values, 2))
    } else {
        STEADY.into()
    }
}

fn last_message(played: &Played<'_>) -> u32 {
    (0..=played.end()).rfind(|at| played.trace.record(*at).message.is_some()).unwrap_or(0)
}

pub(super) fn members(change: &Change<'_>) -> Effects {
    let ([before, now], values) = (change.numeric_values("members"), change.now);
    let (counts, share) = match values.get("probe") {
        Value::Choice("everybody") => {
            ([before, now].map(|it| it * (it - 1)), (now - 1).to_string())
        }
        _ => ([before, now].map(|it| it * 2), "still 2".to_string()),
    };
    let [all_before, all_now] = counts.map(|it| FigureUnit::Number.text(Some(it as f64)));
    let text = format!(
        "A quiet period takes **{all_now} messages**, not {all_before}: {share} for each member."
    );
    let title = "For one period, no member fails and no message is late.";
    let delay = values.span("delay").0.min(values.span("period").0 / 9);
    let query = format!("{STEADY}&periods=1&delay={}", time(delay));
    let load = Effect::new("load", title, query, Figure::messages(), |it| {
        let text = format!("{} members send {}.", it.values.number("members"), it.text());
        Outcome::new(last_message(it), it.text(), text)
    });
    Effects::of((before.max(now) <= GROUP_MAX).then(|| load.either(&text))).or_gain(text)
}

/// Returns the metric and the fact with which a member gives up on another, and the words for it.
pub(super) fn accusation(values: &Values) -> [&'static str; 3] {
    let is_strict = values.number("suspicion") == 0 || is_off(values, Line::TimeToRefute);
    if is_strict || is(values, "probe", "everybody") {
        return ["false_deaths", "declares-dead", "declared dead"];
    }
    ["suspicions", "suspects", "suspected"]
}

fn tell_accusations(played: &Played<'_>) -> Outcome {
    let [_, fact, fate] = accusation(played.values);
    let Some(at) = played.last_with_fact(fact) else {
        return Outcome::new(last_message(played), "trusted", format!("No member is {fate}."));
    };
    let text = match played.figure_value() {
        Some(1.0) => format!("A live member is {fate}."),
        _ => format!("Live members are {fate} {} times.", played.text()),
    };
    Outcome::new(at, fate, text)
}

pub(super) fn asks_others(values: &Values) -> bool {
    !is(values, "probe", "everybody") && !is_off(values, Line::AskOthers)
}

pub(super) fn indirect_pings(change: &Change<'_>) -> Effects {
    let (values, (low, _), is_raised) = (change.now, change.range("k"), change.is_raised("k"));
    let (members, [metric, _, fate]) = (values.number("members"), accusation(values));
    let (size, query) = (members.min(GROUP_MAX), format!("{STEADY}&{}", group(values, 1)));
    if low >= members - 2 || !asks_others(values) {
        let text = if asks_others(values) {
            format!("Nothing: with {members} members, only {} can be asked.", members - 2)
        } else if is(values, "probe", "everybody") {
            "Nothing while members send **heartbeats instead of pings**.".to_string()
        } else {
            "Nothing while a **broken rule** keeps members from asking others.".to_string()
        };
        return Effects::default().or_gain(&text).or_price(text);
    }
    let [often, many] = if is_raised { ["less", "more"] } else { ["more", "fewer"] };
    let trust = format!("When connections fail, live members are **{fate} {often} often**.");
    if low >= size - 2 {
        // No group that fits the scene has so many helpers.
        let load = format!("An unanswered ping causes **{many} messages**.");
        let [gain, price] = if is_raised { [trust, load] } else { [load, trust] };
        return Effects::default().or_gain(gain).or_price(price);
    }
    let title = format!("In a group of {size}, Member 1 is cut off for one period.");
    let figure = Figure { unit: FigureUnit::Number, ..Figure::messages() };
    let load = Effect::new("load", title, format!("{query}&do=0.split.M1"), figure, |it| {
        let at = it.first_with_fact("asks-others");
        let asked = at.map_or(0, |at| it.trace.record(at).sent.len());
        let helpers = FigureUnit::Count("helper", "helpers").text(Some(asked as f64));
        let text =
            format!("With {helpers} for each unanswered ping, {} messages are sent.", it.text());
        Outcome::new(at.or(it.first_with_fact("pings")).unwrap_or(0), helpers, text)
    });
    let text = "With one member cut off, a period takes **{now} messages**, not {before}.";
    let load = if is_raised { load.worse(text) } else { load.better(text) };
    // The helpers are chosen at random, so only some of these scripts need the additional ones.
    let detours = (2..=size).map(|other| {
        let rest = (2..=size).filter(|it| (*it == other) == (low == 0)).map(|it| format!("M{it}"));
        let query = format!("{query}&do=0.cut.M1-{}", rest.collect::<Vec<_>>().join(","));
        let reach = if low == 0 { "cannot reach" } else { "can reach only" };
        let title = format!("In a group of {size}, Member 1 {reach} Member {other}.");
        let figure = Figure::metric(metric, FigureUnit::Number);
        let effect = Effect::new("detour", title, query, figure, tell_accusations);
        if is_raised { effect.better(&trust) } else { effect.worse(&trust) }
    });
    Effects::of([load].into_iter().chain(detours))
}
