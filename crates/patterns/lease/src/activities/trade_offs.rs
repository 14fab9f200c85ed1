//! The trade-offs of each setting of the lease: the sentences of the card, the runs that
//! demonstrate them, and the pictures of **All values**.

use lesson::kit::trade_offs::{
    BadEvent, Change, Column, Effect, Effects, Figure, FigureUnit, Outcome, Picture, Played,
    Setting, TradeOffs, has_fact,
};
use lesson::{Value, Values};
use sim::Span;

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("lease", lease_effects, lease_picture),
        Setting::new("deadline", deadline_effects, deadline_picture),
        Setting::new("skew", drift_effects, drift_picture).as_environmental(),
        Setting::new("fencing", fencing_effects, fencing_picture),
    ],
    happenings: &[BadEvent {
        occurs_at: |trace, at| {
            ["has-no-lease", "drops-update", "write-fails"].iter().any(|it| has_fact(trace, at, it))
        },
        occurred_text: "a price change is rejected",
        absent_text: "no price change is rejected",
    }],
};

const QUIET: &str = "skip=all&latency=constant";
const CUT_OFF: &str = "Node A gets the lease, then loses contact with the coordinator.";
const PAUSED: &str = "Node A pauses before it sends $95. The next holder sets $96, then A resumes.";

fn is_replicated(values: &Values) -> bool {
    values.get("coordinator") == Value::Choice("replicated")
}

/// Returns a time in microseconds just after Node A has got the lease.
fn granted_us(values: &Values, delay: Span) -> u64 {
    let is_durable = values.get("coordinator") == Value::Choice("durable");
    let force = if is_durable { values.span("force").0 } else { 0 };
    delay.0 * if is_replicated(values) { 4 } else { 2 } + force + 1_000
}

fn cut_off(values: &Values, delay: Span) -> String {
    let coordinators = if is_replicated(values) { "L1,L2,L3" } else { "L" };
    format!("{}us.cut.A-{coordinators}", granted_us(values, delay))
}

fn cut_query(values: &Values) -> String {
    format!("{QUIET}&do={}", cut_off(values, values.span("delay")))
}

/// Like [`cut_query`]. If a clock in `all` is slow, a late repair keeps the run going until it has
/// stopped Node A.
fn outage_query(values: &Values, all: &[&Values]) -> String {
    let slow = all.iter().filter(|it| it.number("skew") < 0).map(|it| it.span("lease").0).max();
    let end = |lease| 2 * lease + granted_us(values, values.span("delay"));
    cut_query(values) + &slow.map(|it| format!("~{}us.heal", end(it))).unwrap_or_default()
}

fn crash_query(values: &Values) -> String {
    format!("{QUIET}&do={}us.crash.A", granted_us(values, values.span("delay")))
}

/// Declares an effect whose script depends on the delay. A change can move the delay, so both sides
/// get the shorter one.
fn with_same_delay(change: &Change<'_>, effect: impl Fn(&Values) -> Effect) -> Effect {
    let side = if change.is_raised("delay") { change.before } else { change.now };
    let (mut effect, delay) = (effect(side), side.span("delay"));
    if change.before.get("delay") != change.now.get("delay") {
        effect.title +=
            &format!(" Messages take {}.", FigureUnit::Millis.text(Some(delay.as_ms())));
        effect.queries = effect.queries.map(|it| format!("delay={}us&{it}", delay.0));
    }
    effect
}

/// The time for which a holder can work without a renewal.
fn outage(change: &Change<'_>) -> Effect {
    let tell = |run: &Played<'_>| match run.first_with_fact("stops") {
        Some(event) => {
            Outcome::new(event, "stops", format!("Node A may set prices for {}.", run.text()))
        }
        None => Outcome::new(run.end(), "no stop", "Node A never gives up a lease."),
    };
    let figure = || Figure::wait_for("stops").more_is_better();
    let query = |it: &Values| outage_query(it, &[change.before, change.now]);
    with_same_delay(change, |it| Effect::new("outage", CUT_OFF, query(it), figure(), tell))
        .better(
            "Cut off right after a grant, the holder **keeps working for {now}**, not {before}.",
        )
        .worse("Cut off right after a grant, the holder **must stop after {now}**, not {before}.")
}

fn outage_column(values: &Values) -> Column {
    let figure = Figure::wait_for("stops").more_is_better();
    let query = outage_query(values, &[values]);
    Column::new("outage", "Time that a cut-off holder can set prices", query, 1, figure)
}

fn takeover(change: &Change<'_>) -> Effect {
    let text =
        "If the holder crashes right after a grant, prices resume after **{now}**, not {before}.";
    let tell = |run: &Played<'_>| match run
        .last_with_fact("holds")
        .filter(|_| run.figure_value().is_some())
    {
        Some(event) => {
            Outcome::new(event, "new holder", format!("The next holder takes {}.", run.text()))
        }
        None => Outcome::new(run.end(), "no holder", "No node takes over."),
    };
    let title = "Node A gets the lease, then crashes.";
    let figure = || Figure::metric("unavailable_ms", FigureUnit::Millis);
    with_same_delay(change, |it| Effect::new("takeover", title, crash_query(it), figure(), tell))
        .either(text)
        .spoiling_parts(&["crash", "holder-crashes"])
}

/// Returns a run without faults. Its late repair keeps it going for two renewals.
fn renewal_query(values: &Values) -> String {
    let end = granted_us(values, values.span("delay")) + 5 * values.span("renew").0 / 2;
    format!("{QUIET}&do={end}us.heal")
}

fn renewal_rate() -> Figure {
    Figure::metric("renewals_per_min", FigureUnit::Number)
}

fn renewals(change: &Change<'_>) -> Effect {
    let title = "Node A gets the lease and keeps renewing it.";
    let effect = Effect::new("renewals", title, "", renewal_rate(), |run| {
        let Some(event) = run.first_with_fact("is-renewed") else {
            return Outcome::new(run.end(), "no renewal", "No renewal succeeds.");
        };
        Outcome::new(event, "renewed", format!("Node A renews {} times a minute.", run.text()))
    });
    let effect = effect.queries_per_side([change.before, change.now].map(renewal_query));
    match change.numeric_values("renew") {
        [before, now] if now > before => {
            effect.better("**Fewer renewals** load the coordinator: {now} a minute, not {before}.")
        }
        [before, now] if now < before => {
            effect.worse("**More renewals** load the coordinator: {now} a minute, not {before}.")
        }
        _ => effect,
    }
}

/// Returns the share of the lease that its holder uses. A clock at that rate is the slowest that is
/// safe.
fn used_share(values: &Values) -> f64 {
    values.span("deadline").as_ms() / values.span("lease").as_ms()
}

/// The clock drift that the safety margin covers. Node A's clock runs between both limits.
fn margin(change: &Change<'_>) -> Option<Effect> {
    let sides = [change.before, change.now];
    // In tenths of a percent, rounded down.
    let [was, is] = sides.map(|it| {
        let (lease, deadline) = (it.span("lease").0, it.span("deadline").0);
        ((lease - deadline) * 1_000 / lease) as f64 / 10.0
    });
    let slow = ((was + is) * 5.0).round().min(900.0) / 10.0;
    // Slow messages would delay the second holder until the first has stopped.
    let delay = Span((change.range("lease").0.cast_unsigned() / 10_000).max(100));
    let clock = format!("0.clock.A.0,{:.1}%", 100.0 - slow);
    let query = format!("{QUIET}&delay={}us&do={clock}~{}", delay.0, cut_off(change.now, delay));
    let title = format!("On a fast network, Node A is cut off while its clock runs {slow}% slow.");
    let effect = Effect::new("margin", title, query, Figure::guarantee_broken("one"), tell_holders)
        .better(format!("A clock can run **{is}% slow** without two holders, up from {was}%."))
        .worse(format!("A clock over **{is}% slow** risks two holders; it took {was}% before."));
    (was != is).then_some(effect)
}

fn tell_holders(run: &Played<'_>) -> Outcome {
    match run.violation_event("one") {
        Some(event) => {
            Outcome::new(event, "two holders", "Node A still uses the lease when another gets it.")
        }
        None => {
            let event =
                run.last_with_fact("holds").max(run.first_with_fact("stops")).unwrap_or(run.end());
            Outcome::new(event, "one holder", "Node A stops before another node gets the lease.")
        }
    }
}

/// Explains a step of the duration `name` that is too small to show in rounded figures.
fn or_slight(effects: Effects, change: &Change<'_>, name: &str) -> Effects {
    let (least, most) = change.range(name);
    let step = FigureUnit::Millis.text(Some((most - least) as f64 / 1_000.0));
    let text = format!("Almost nothing: the two values are only {step} apart.");
    if (most - least) * 10 < most { effects.or_gain(&text).or_price(text) } else { effects }
}

/// Describes a change with a side whose grants are too slow to be used, so its runs have no holder.
fn late_grants(change: &Change<'_>) -> Option<Effects> {
    let is_late = |it: &Values| granted_us(it, it.span("delay")) > it.span("deadline").0 + 1_000;
    let (none, same) = (Effects::default(), "Nothing: grants still arrive too late to be used.");
    Some(match [change.before, change.now].map(is_late) {
        [false, false] => return None,
        [true, false] => none.or_gain("Grants now **arrive in time** for a node to use the lease."),
        [false, true] => none.or_price("Grants **arrive too late** for a node to use the lease."),
        [true, true] => none.or_gain(same).or_price(same),
    })
}

fn lease_effects(change: &Change<'_>) -> Effects {
    if change.now.get("coordination") != Value::Choice("lease") {
        let text = "Nothing: these nodes do not use a lease.";
        return Effects::default().or_gain(text).or_price(text);
    }
    // The margin changes only if the holder's time does not follow the lease.
    let is_proportional = (used_share(change.before) - used_share(change.now)).abs() < 0.001;
    let margin = margin(change).filter(|_| !is_proportional);
    let effects =
        Effects::of([takeover(change), renewals(change), outage(change)].into_iter().chain(margin));
    late_grants(change).unwrap_or_else(|| or_slight(effects, change, "lease"))
}

fn lease_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let wait = Figure::metric("unavailable_ms", FigureUnit::Millis);
        let label = "Wait for the next holder after a crash";
        vec![
            Column::new("renewals", "Renewals a minute", renewal_query(values), 1, renewal_rate()),
            Column::new("takeover", label, crash_query(values), 1, wait),
        ]
    };
    Picture::new(columns, "constant delays. A crash comes right after Node A gets the lease.")
        .setting_values("500ms 1s 2s 5s 10s 20s 30s 45s 60s")
        .base_query("coordination=lease")
}

fn deadline_effects(change: &Change<'_>) -> Effects {
    if let Some(effects) = late_grants(change) {
        return effects;
    }
    let effects = Effects::of([outage(change)].into_iter().chain(margin(change)));
    let effects = or_slight(effects, change, "deadline");
    let text = "Nothing in practice: only a clock over 89% slow could cause two holders.";
    match used_share(change.before).max(used_share(change.now)) {
        0.11.. => effects,
        _ if change.is_raised("deadline") => effects.or_price(text),
        _ => effects.or_gain(text),
    }
}

fn deadline_picture(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let margin = Figure::metric("margin_ms", FigureUnit::Millis).more_is_better();
        let label = "Safety margin against two holders";
        vec![outage_column(values), Column::new("margin", label, cut_query(values), 1, margin)]
    };
    let lease = values.span("lease");
    let all =
        [2, 10, 20, 30, 40, 50, 66, 80, 90, 100].map(|it| format!("{}us", lease.0 * it / 100));
    let lease = FigureUnit::Millis.text(Some(lease.as_ms()));
    let assumes = format!("your lease of {lease}. Node A is cut off right after it gets it.");
    Picture::new(columns, assumes).setting_values(&all.join(" "))
}

fn drift_effects(change: &Change<'_>) -> Effects {
    let holders = |it: &Values| {
        Effect::new(
            "holders",
            CUT_OFF,
            cut_query(it),
            Figure::guarantee_broken("one"),
            tell_holders,
        )
    };
    let holders = with_same_delay(change, holders)
        .better("When it is cut off, Node A now **stops before the next holder starts**.")
        .worse("When it is cut off, Node A stops too late: **two nodes hold the lease**.");
    let text = "Cut off right after a grant, Node A stops after **{now}**, not {before}.";
    let effects = Effects::of([holders, outage(change).either(text)]);
    let (least_ppm, most_ppm) = change.range("skew");
    let slight = "Almost nothing: Node A's clock runs at nearly the same speed.";
    if most_ppm - least_ppm <= 50_000 { effects.or_gain(slight) } else { effects }
}

fn drift_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let (query, broken) = (cut_query(values), Figure::guarantee_broken("one"));
        let holders = Column::new("holders", "Runs with two holders at once", query, 1, broken);
        // The next node's request may come too late to hit a short overlap.
        let holders =
            holders.possible_if(1.0 + values.number("skew") as f64 / 1e6 < used_share(values));
        vec![outage_column(values), holders.with_failure_demo(|it| it > 0.0, CUT_OFF, tell_holders)]
    };
    Picture::new(columns, "constant delays. Node A is cut off right after it gets the lease.")
        .setting_values("-50% -40% -35% -30% -20% -10% 0% 10% 30% 50%")
}

/// Returns a run in which Node A pauses between its check and its write, until the next holder has
/// written. Every other node is asked to write, because any of them may be that holder.
fn pause_query(values: &Values) -> String {
    let (delay, work) = (values.span("delay"), values.span("work").0.max(1_000));
    let start = granted_us(values, delay) + 2 * delay.0;
    let next = start + values.span("lease").0 + values.span("retry").0 + start;
    let others = ('B'..).take(values.count("nodes") as usize - 1);
    let writes: String = others.map(|node| format!("{next}us.update.{node}.96~")).collect();
    format!(
        "{QUIET}&work={work}us&do={start}us.update.A.95~{}us.pause.A~{writes}{}us.resume.A",
        start + work / 2,
        next + work + 3 * delay.0 + 1_000
    )
}

fn tell_late_write(run: &Played<'_>) -> Outcome {
    match (run.violation_event("order"), run.first_with_fact("rejects-write")) {
        (Some(event), _) => Outcome::new(event, "overwritten", "The old $95 overwrites $96."),
        (_, Some(event)) => {
            Outcome::new(event, "rejected", "The store rejects the old token and keeps $96.")
        }
        _ => Outcome::new(run.end(), "safe", "No old price overwrites a newer one."),
    }
}

fn fencing_effects(change: &Change<'_>) -> Effects {
    let (query, broken) = (pause_query(change.now), Figure::guarantee_broken("order"));
    let effects = Effects::of([Effect::new("overwrite", PAUSED, query, broken, tell_late_write)
        .better("A paused former holder **cannot overwrite a newer price** when it resumes.")
        .worse("A paused former holder can resume and **overwrite a newer price**.")
        .spoiling_parts(&["old-token", "old-holder"])]);
    if change.now.is_on("fencing") {
        effects
            .or_price("Only complexity: the store must check a token on every write.")
            .spoiler_free()
    } else {
        effects
            .or_gain("Only simplicity: the store accepts prices without checking tokens.")
            .spoiler_free()
    }
}

fn fencing_picture(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let column = |id, label, figure| Column::new(id, label, pause_query(values), 1, figure);
        let rejected = Figure::metric("rejected", FigureUnit::Number).more_is_better();
        vec![
            column("overwrite", "Newer price overwritten", Figure::guarantee_broken("order"))
                .with_failure_demo(|it| it > 0.0, PAUSED, tell_late_write),
            column("rejected", "Late writes rejected", rejected),
        ]
    };
    // If retries overtake the grants, no node holds the lease in time, and nothing is at risk.
    let delay = values.span("delay").min(Span(values.span("retry").0 / 10));
    let assumes = format!(
        "a holder that pauses just before it writes, until another has written. Messages take {}.",
        FigureUnit::Millis.text(Some(delay.as_ms()))
    );
    Picture::new(columns, assumes).base_query(format!("delay={}us", delay.0))
}
