//! The trade-offs of each setting: the sentences of the card, the runs that demonstrate them, and
//! the pictures of **All values**.

use lesson::kit::trade_offs::{
    BadEvent, Change, Column, Effect, Effects, Figure, FigureUnit, Outcome, Picture, Played,
    Setting, Statistic, TradeOffs, has_fact,
};
use lesson::kit::words::pluralize;
use lesson::{Value, Values};
use sim::Time;

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("keys", keys, keys_picture),
        Setting::new("attempts", attempts, attempts_picture),
        Setting::new("backoff", backoff, backoff_picture),
    ],
    happenings: &[
        // A guarantee reports this too, but only after the entry below.
        BadEvent {
            occurs_at: |trace, at| {
                let mut broken = trace.record(at).violated_guarantees.iter();
                broken.any(|index| trace.verdicts[*index as usize].name == "once")
            },
            occurred_text: "a purchase is charged twice",
            absent_text: "no purchase is charged twice",
        },
        BadEvent {
            occurs_at: |trace, at| has_fact(trace, at, "gives-up"),
            occurred_text: "a phone gives up",
            absent_text: "no phone gives up",
        },
    ],
};

/// The time of Ana's purchase and of the faults around it.
const START: Time = Time(100_000);
/// The price of a purchase, in dollars.
const PRICE: f64 = 40.0;
const OUTAGE: &str = "~100ms.crash.S";
const LOSSES: &[(&str, &str)] = &[("5%", "5%"), ("20%", "20%"), ("50%", "50%")];

/// Returns the query in which Ana is the only customer and pays once, followed by `interventions`.
fn purchase(interventions: &str) -> String {
    format!("customers=1&skip=all&do={}.pay.Ana{interventions}", START.exact())
}

/// Returns the query of a purchase whose first `count` requests are lost.
fn losing(count: i64) -> String {
    purchase(&(1..=count).map(|nth| format!("~100ms.drop.Ana-S.{nth}")).collect::<String>())
}

/// Returns the title of a [purchase], which says so if it leaves out the learner's crowd.
fn title(change: &Change<'_>, fault: &str) -> String {
    let who = if change.now.number("customers") > 1 { "Only Ana" } else { "Ana" };
    format!("{who} pays $40, and {fault}.")
}

/// Returns the number of customers in a rush, which is the learner's if they outnumber the
/// service's 4 workers, and its query.
fn rush(values: &Values) -> (i64, String) {
    let customers = Some(values.number("customers")).filter(|count| *count > 4).unwrap_or(40);
    (customers, format!("customers={customers}&workload=probe"))
}

/// Returns the longest time from the first attempt to the last, in microseconds.
fn retry_window(values: &Values, backoff: &str) -> u64 {
    let sleep =
        |attempt: i64| if backoff == "none" { 0 } else { 1_000_000 << (attempt - 1).min(3) };
    (1..values.number("attempts")).map(|attempt| values.span("timeout").0 + sleep(attempt)).sum()
}

fn paid() -> Figure {
    Figure::metric("paid", FigureUnit::Number).more_is_better()
}

fn requests() -> Figure {
    Figure::metric("requests", FigureUnit::Number)
}

fn charges(change: &Change<'_>, id: &'static str, fault: &str, interventions: &str) -> Effect {
    let figure = Figure::metric("charges", FigureUnit::Dollars).scaled_by(PRICE);
    Effect::new(id, title(change, fault), purchase(interventions), figure, tell_charges)
}

fn keys(change: &Change<'_>) -> Effects {
    let lost = charges(change, "lost-reply", "the first reply is lost", "~100ms.drop.S-Ana.1");
    let copy = charges(change, "copy", "her request arrives twice", "~100ms.dup.Ana-S.1");
    let texts = ["If a reply is lost", "If the network repeats a request"]
        .map(|cause| format!("{cause}, Ana is **charged {{now}}**, not {{before}}."));
    let all = [lost.spoiling_parts(&["lost-again", "retry"]), copy].into_iter().zip(texts);
    if change.now.is_on("keys") {
        Effects::of(all.map(|(effect, text)| effect.better(text)))
            .or_price("Only storage: the service has to save a key with each charge.")
            .spoiler_free()
    } else {
        Effects::of(all.map(|(effect, text)| effect.worse(text)))
            .or_gain("Only simplicity: the service does not have to save any keys.")
            .spoiler_free()
    }
}

fn attempts(change: &Change<'_>) -> Effects {
    let ([before, now], is_raised) =
        (change.numeric_values("attempts"), change.is_raised("attempts"));
    let count = if is_raised { now - 1 } else { now };
    let (lost, verb) = (
        pluralize(count.unsigned_abs(), "lost request"),
        if count == 1 { "fails" } else { "fail" },
    );
    let fault = format!("the network loses {}", pluralize(count.unsigned_abs(), "request"));
    let survives = Effect::new("survives", title(change, &fault), losing(count), paid(), tell_paid)
        .better(match before - 1 {
            0 => format!("Ana's purchase **survives {lost}**; it survived none before."),
            fewer => format!("Ana's purchase **survives {lost}**; it survived {fewer} before."),
        })
        .worse(format!("**{lost}** {verb} Ana's purchase; it took {before} before."));
    let mut all = vec![survives];
    // With keys, their lifetime grows with the attempts, so no further retry is charged.
    if !change.now.is_on("keys") {
        let again = charges(change, "charges", "every reply is lost", "~100ms.cut.S-Ana");
        let bound = if is_raised { "up to" } else { "at most" };
        let text =
            format!("Without keys, lost replies **cost Ana {bound} {{now}}**, not {{before}}.");
        all.push(again.either(text));
    }
    let (title, sent) =
        (title(change, "the service crashes"), pluralize(now.unsigned_abs(), "request"));
    let load = Effect::new("load", title, purchase(OUTAGE), requests(), tell_paid);
    all.push(load.either(format!("In an outage, each phone sends **{sent}**, not {{before}}.")));
    Effects::of(all)
}

fn backoff(change: &Change<'_>) -> Effects {
    let [before, now] = change.choice_keywords("backoff");
    let has_jitter = change.either_side_is("backoff", "jitter");
    let mut all = if has_jitter { in_a_rush(change.now, now) } else { Vec::new() };
    let (figure, fault) =
        (Figure::metric("finish_ms", FigureUnit::Millis), "her first request is lost");
    let wait = Effect::new("wait", title(change, fault), losing(1), figure, tell_paid);
    let time = if has_jitter { "up to 1\u{a0}s" } else { "1\u{a0}s" };
    // The outage ends between the last attempts of the two sides.
    let outage = if change.either_side_is("backoff", "doubling") {
        retry_window(change.now, "doubling")
    } else {
        retry_window(change.now, "none") + START.0
    };
    let length = FigureUnit::Millis.text(Some(outage as f64 / 1_000.0));
    let query = purchase(&format!("{OUTAGE}~{}.restart.S", Time(START.0 + outage).exact()));
    let title = title(change, &format!("the service is down for {length}"));
    let outlasts = Effect::new("outlasts", title, query, paid(), tell_paid);
    all.extend(if now == "doubling" || before == "none" {
        [
            wait.worse(format!("After a lost request, Ana sees “Paid” **{time} later**.")),
            outlasts.better(format!("Ana's attempts can **outlast an outage of {length}**.")),
        ]
    } else {
        [
            wait.better(format!("After a lost request, Ana sees “Paid” **{time} sooner**.")),
            outlasts.worse(format!("Ana's attempts can **run out in an outage of {length}**.")),
        ]
    });
    Effects::of(all)
}

/// Returns the effects of adding or removing jitter.
fn in_a_rush(values: &Values, backoff: &str) -> Vec<Effect> {
    let (customers, query) = rush(values);
    let title = format!("{customers} customers pay at the same moment.");
    let served = Effect::new("rush", &title, &query, paid(), tell_rush);
    let load = Effect::new("rush-load", title, query, requests(), tell_rush);
    let how = if backoff == "jitter" { "Retries spread out" } else { "Phones retry in waves" };
    if backoff == "jitter" {
        vec![
            served.better(format!("{how}, so **more customers get through** a rush.")),
            load.better(format!("{how}, so a rush takes **fewer requests**.")),
        ]
    } else {
        vec![
            served.worse(format!("{how}, so **fewer customers get through** a rush.")),
            load.worse(format!("{how}, so a rush takes **more requests**.")),
        ]
    }
}

fn count(run: &Played<'_>, metric: &'static str) -> i64 {
    run.metric(metric).unwrap_or_default() as i64
}

/// Returns the event at which the last phone sees “Paid” or gives up.
fn last_answer(run: &Played<'_>) -> u32 {
    run.last_with_fact("confirmed").max(run.last_with_fact("gives-up")).unwrap_or(run.end())
}

fn tell_charges(run: &Played<'_>) -> Outcome {
    let (last, charges) =
        (run.last_with_fact("charged").unwrap_or(run.end()), count(run, "charges"));
    let total = FigureUnit::Dollars.text(Some(charges as f64 * PRICE));
    let text = match charges {
        ..=1 => return Outcome::new(last_answer(run), total, "Ana is charged once."),
        _ if run.first_with_fact("expires").is_some_and(|expiry| expiry < last) => {
            format!("A retry comes after its key has expired: {charges} charges.")
        }
        2 => "Ana is charged twice for one purchase.".to_string(),
        _ => format!("Ana is charged {charges} times for one purchase."),
    };
    Outcome::new(last, total, text)
}

fn tell_paid(run: &Played<'_>) -> Outcome {
    let sent = pluralize(count(run, "requests").unsigned_abs(), "request");
    let Some(event) = run.first_with_fact("confirmed") else {
        return Outcome::new(
            last_answer(run),
            "gives up",
            format!("The phone gives up after {sent}."),
        );
    };
    let wait = FigureUnit::Millis.text(run.metric("finish_ms"));
    Outcome::new(event, "paid", format!("Ana sees “Paid” after {sent} and {wait}."))
}

fn tell_rush(run: &Played<'_>) -> Outcome {
    let [paid, all, sent] = ["paid", "purchases", "requests"].map(|name| count(run, name));
    let text = format!("{paid} of {all} customers see “Paid”, after {sent} requests.");
    Outcome::new(last_answer(run), format!("{paid} paid"), text)
}

fn lossy(columns: fn(&Values) -> Vec<Column>) -> Picture {
    Picture::new(columns, "one purchase by Ana alone, on a network that loses messages.")
        .base_query("loss=20%")
        .with_assumption("loss", "Loss", LOSSES)
}

/// The title of a run of a [lossy] picture.
const LOSSY: &str = "Ana pays $40, and the network loses messages.";

fn keys_picture(_: &Values) -> Picture {
    lossy(|_| {
        let saved = Figure::facts("saves-key", FigureUnit::Number);
        vec![
            Column::new(
                "twice",
                "Charged more than once",
                purchase(""),
                300,
                Figure::guarantee_broken("once"),
            )
            .with_failure_demo(|broken| broken > 0.0, LOSSY, tell_charges),
            Column::new(
                "keys",
                "Keys saved per charge",
                format!("loss=0%&{}", purchase("")),
                1,
                saved,
            ),
        ]
    })
}

fn attempts_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        let load = Column::new("load", "Requests in an outage", purchase(OUTAGE), 1, requests());
        let paid = Figure::metric("paid", FigureUnit::Share);
        let failed = Column::new("failed", "Purchases without “Paid”", purchase(""), 300, paid)
            .statistic(Statistic::Share(|paid| paid == 0.0))
            .with_failure_demo(|paid| paid == 0.0, LOSSY, tell_paid);
        vec![failed, load]
    };
    lossy(columns).setting_values("1 2 3 4 5 7 10 15 20")
}

fn backoff_picture(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let (customers, query) = rush(values);
        let runs = if values.get("backoff") == Value::Choice("jitter") { 40 } else { 1 };
        let title = format!("{customers} customers pay at the same moment.");
        let (wait, end) =
            (Figure::metric("finish_ms", FigureUnit::Millis), Figure::wait_for("gives-up"));
        vec![
            Column::new("paid", "Paid in a rush", &query, runs, paid()),
            Column::new(
                "failed",
                "Rushes with a failure",
                query,
                runs,
                Figure::guarantee_broken("paid"),
            )
            .with_failure_demo(|broken| broken > 0.0, title, tell_rush),
            Column::new("wait", "“Paid” after a lost request", losing(1), runs, wait),
            Column::new("outage", "Keeps trying for", purchase(OUTAGE), runs, end.more_is_better()),
        ]
    };
    let customers = rush(values).0;
    let assumes =
        format!("a rush of {customers} customers. In the last two columns, only Ana pays.");
    Picture::new(columns, assumes)
}
