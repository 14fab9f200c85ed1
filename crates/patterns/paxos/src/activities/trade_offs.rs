//! The gain and the price of each main setting, and the pictures of **All values**. The lab runs
//! each scenario before and after a change, and states only the effects that it finds.

use crate::Paxos;
use crate::checks::guarantees::{AGREEMENT, PROGRESS};
use crate::engine::algorithm::both;
use crate::engine::cast::{acceptors, code};
use crate::settings::Settings;
use crate::story::script::{DUEL, split_vote};
use lesson::kit::trade_offs::{
    Change, Column, Effect, Effects, Figure, FigureUnit, Outcome, Picture, Played, Setting,
    TradeOffs,
};
use lesson::{Values, pluralize};
use pieces::trade_offs::{Scenario, outcome_at_last_note};

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("q1", q1, quorum_picture),
        Setting::new("q2", q2, quorum_picture),
        Setting::new("n", n, n_picture),
        Setting::new("backoff", backoff, backoff_picture),
        Setting::new("protocol", protocol, protocol_picture),
    ],
    happenings: &[],
};

const MIA_ALONE: &str = "skip=all&do=100ms.propose.M.gold";
const MIA_ALONE_TITLE: &str = "Mia proposes gold, and nothing fails.";

/// Returns the settings before and after a change.
fn sides(change: &Change<'_>) -> [Settings; 2] {
    [change.before, change.now].map(Settings::set)
}

/// Returns Mia's run, in which `count` acceptors crash at `time`.
fn with_crashes(count: u16, time: &str) -> String {
    acceptors(count)
        .fold(MIA_ALONE.into(), |query, id| format!("{query}~{time}.crash.{}", code(id)))
}

/// Returns Mia's run, in which `count` acceptors crash while her Accept is on its way.
fn with_late_crashes(settings: &Settings, count: u16) -> String {
    with_crashes(count, if settings.is_paxos() { "145ms" } else { "105ms" })
}

/// Returns the run in which Tom's first message avoids the acceptors of gold as far as it can.
fn least_overlap(settings: &Settings) -> String {
    let accept = if settings.is_paxos() { 2 } else { 1 };
    let toms_quorum = if settings.is_paxos() { settings.q1 } else { settings.q2 };
    let mut query = both!().to_string();
    for id in acceptors(settings.n).skip(settings.q2.into()) {
        query += &format!("~0.drop.M-{}.{accept}", code(id));
    }
    for id in acceptors(settings.n - toms_quorum) {
        query += &format!("~0.drop.T-{}.1", code(id));
    }
    query
}

/// Returns a run whose scenes stop when the last robot paints.
fn scenario(title: &str, query: &str) -> Scenario<Paxos> {
    Scenario::new(title, query).with_outcome_fn(|run| outcome_at_last_note::<Paxos>(run, "painted"))
}

fn duel() -> Scenario<Paxos> {
    scenario("Tom proposes 30\u{a0}ms after Mia.", DUEL)
}

fn lost_try(values: &Values) -> Scenario<Paxos> {
    let drops = acceptors(Settings::set(values).n).map(|id| format!("~0.drop.M-{}.1", code(id)));
    let query = format!("{MIA_ALONE}{}", drops.collect::<String>());
    scenario("Mia's first messages are lost, so she has to try again.", &query)
}

fn agreement(change: &Change<'_>) -> Effect {
    let title = "Mia paints gold. Then Tom reaches as few of her acceptors as possible.";
    Effect::new(AGREEMENT, title, "", Figure::guarantee_broken(AGREEMENT), tell_agreement)
        .queries_per_side(sides(change).each_ref().map(least_overlap))
        .better("Tom can no longer get purple chosen after gold, so the car **keeps one color**.")
        .worse("Tom can get purple chosen after gold, so the car **can get two colors**.")
        .spoiling_parts(&["mia-asks", "tom-starts", "late-accept"])
}

fn tell_agreement(run: &Played<'_>) -> Outcome {
    let event = run.last_with_fact("painted").unwrap_or(run.end());
    match run.violation_event(AGREEMENT) {
        Some(_) => Outcome::new(event, "two colors", "Tom paints purple, so the car is ruined."),
        None => Outcome::new(event, "one color", "Tom hears of gold, and paints that too."),
    }
}

/// Compares whether the robots get to paint.
fn progress(title: &str, query: &str) -> Effect {
    Effect::new(PROGRESS, title, query, Figure::guarantee_broken(PROGRESS), |run| {
        let painted = run.last_with_fact("painted").unwrap_or(run.end());
        match run.violation_event(PROGRESS) {
            Some(event) => {
                Outcome::new(event, "gives up", "No try gets a quorum, so Mia gives up.")
            }
            None => Outcome::new(painted, "paints", "Mia gets her quorum, and paints."),
        }
    })
}

fn n(change: &Change<'_>) -> Effects {
    let [spare_before, spare_now] = sides(change).map(|it| it.n - it.largest_quorum());
    let count = spare_before.max(spare_now);
    let crashes = if count == 1 { "1 crash".to_string() } else { format!("{count} crashes") };
    let outage = progress(&format!("Mia proposes after up to {crashes}."), "")
        .queries_per_side(sides(change).map(|it| with_crashes(count.min(it.n), "0")))
        .better(format!("A robot **still paints** after {crashes} among the acceptors."))
        .worse(format!("A robot **cannot paint** after {crashes} among the acceptors."));
    let tell = |run: &Played<'_>| {
        Outcome::new(run.end(), run.text(), format!("The proposal takes {}.", run.text()))
    };
    let messages = Effect::new("messages", MIA_ALONE_TITLE, MIA_ALONE, Figure::messages(), tell)
        .either("A proposal takes **{now}**, not {before}.");
    let effects = Effects::of([agreement(change), outage, messages]);
    if spare_before != spare_now {
        effects
    } else if count == 0 {
        effects
            .or_gain(
                "Nothing yet: a quorum needs every acceptor, so one crash still stops the robots.",
            )
            .or_price("Nothing new: a single crash stops the robots, as it did before.")
    } else if change.is_raised("n") {
        effects.or_gain("Nothing: the quorum grows too, so no more acceptors may crash.")
    } else {
        effects.or_price("Nothing: the quorum shrinks too, so as many acceptors may crash.")
    }
}

fn q1(change: &Change<'_>) -> Effects {
    let [before, now] = sides(change);
    let running = before.q1.min(now.q1);
    let few = pluralize(running, "acceptor");
    let title = format!("Mia's Prepare finds only {few} running.");
    let query = with_crashes(now.n.saturating_sub(running), "0");
    let tell = |run: &Played<'_>| match run.first_with_fact("asked") {
        Some(event) => Outcome::new(event, "phase 2", "Mia has enough promises, and sends Accept."),
        None => Outcome::new(run.end(), "gives up", "Mia never has enough promises."),
    };
    let phase_1 = Effect::new("phase-1", title, query, Figure::wait_for("asked"), tell)
        .better(format!("Phase 1 **still finishes** with only {few} running."))
        .worse(format!("Phase 1 **cannot finish** with only {few} running."))
        .stop_at_first_outcome();
    quorum_effects(change, "q1", phase_1)
}

fn q2(change: &Change<'_>) -> Effects {
    let [before, now] = sides(change);
    let running = before.q2.min(now.q2);
    let few = pluralize(running, "acceptor");
    let query = with_late_crashes(&now, now.n.saturating_sub(running));
    let phase_2 = progress(&format!("Mia's Accept finds only {few} running."), &query)
        .better(format!("A robot **still paints** if its Accept reaches only {few}."))
        .worse(format!("A robot **cannot paint** if its Accept reaches only {few}."));
    quorum_effects(change, "q2", phase_2)
}

/// Returns the effects of changing the quorum `name`, and explains it if the overlap is unchanged.
fn quorum_effects(change: &Change<'_>, name: &str, availability: Effect) -> Effects {
    let effects = Effects::of([agreement(change), availability]);
    let [before, now] = sides(change);
    if !now.is_paxos() || before.quorums_overlap() != now.quorums_overlap() {
        return effects;
    }
    if change.is_raised(name) {
        return effects.or_gain(if now.quorums_overlap() {
            "Only room to lower the other quorum: they already overlapped."
        } else {
            "Nothing yet: the quorums can miss each other until Q1 + Q2 > N."
        });
    }
    effects.or_price(if now.quorums_overlap() {
        "Only less room for the other quorum to shrink: they still overlap."
    } else {
        "Nothing new: the quorums could already miss each other."
    })
}

fn backoff(change: &Change<'_>) -> Effects {
    Effects::of([
        (duel().metric("ballots"))
            .either("In a test run, two competing robots start **{now}**, not {before}.")
            .spoiling_parts(&["between-phases"]),
        (lost_try(change.now).metric("painted_ms"))
            .either("If her first messages are lost, Mia paints at **{now}**, not {before}."),
    ])
}

fn protocol(change: &Change<'_>) -> Effects {
    let title = "Both robots propose, and Mia's first messages do not reach every acceptor.";
    Effects::of([
        agreement(change),
        progress(title, split_vote(&Settings::set(change.now)))
            .better(
                "A robot **still paints** after a split vote, because acceptors can change color.",
            )
            .worse("After a split vote, a robot **cannot paint**, however often it tries."),
        (scenario(MIA_ALONE_TITLE, MIA_ALONE).metric("painted_ms"))
            .either("In a test run, Mia paints at **{now}**, not {before}."),
    ])
}

fn ruined_column(settings: &Settings) -> Column {
    Column::new(
        "ruined",
        "Ruined cars",
        least_overlap(settings),
        1,
        Figure::guarantee_broken(AGREEMENT),
    )
}

/// Returns a column with the number of crashes despite which a node reports `fact`. `query` returns
/// the run with a given number of crashes.
fn survived(
    fact: &'static str,
    label: &'static str,
    n: u16,
    query: &dyn Fn(u16) -> String,
) -> Column {
    let figure = Figure::facts(fact, FigureUnit::Number).more_is_better();
    Column::new(fact, label, "", 1, figure)
        .passing_streak((1..=n).map(query).collect(), |it| it > 0.0)
}

fn quorum_columns(values: &Values) -> Vec<Column> {
    let settings = Settings::set(values);
    let early = |count| with_crashes(count, "0");
    let late = |count| with_late_crashes(&settings, count);
    let phase_1 = survived("asked", "Crashes survived", settings.n, &early);
    let phase_2 = survived("painted", "Crashes survived", settings.n, &late);
    if !settings.is_paxos() {
        return vec![ruined_column(&settings), phase_2];
    }
    vec![ruined_column(&settings), phase_1.depending_only_on("q1"), phase_2.depending_only_on("q2")]
}

fn quorum_picture(values: &Values) -> Picture {
    let assumes = "the worst case, in which Tom reaches as few of Mia's acceptors as possible.";
    let picture = Picture::new(quorum_columns, assumes).setting_values("1 2 3 4 5");
    if !Settings::set(values).is_paxos() {
        return picture;
    }
    let caption = "Above the line, Q1\u{a0}+\u{a0}Q2\u{a0}>\u{a0}N";
    picture
        .with_grid_axes("q1", "q2")
        .with_grid_boundary(|it| Settings::set(it).quorums_overlap(), caption)
}

fn n_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let n = Settings::set(values).n;
        vec![
            survived("painted", "Crashes survived", n, &|count| with_crashes(count, "0")),
            Column::new("messages", "Messages", MIA_ALONE, 1, Figure::messages()),
        ]
    };
    Picture::new(columns, "one proposal by Mia, and acceptors that crash before it.")
}

fn backoff_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        vec![
            duel().column("ballots", "Ballots in a duel"),
            lost_try(values).column("painted_ms", "Done after a lost try"),
        ]
    };
    Picture::new(columns, "two proposals 30\u{a0}ms apart, or one whose first messages are lost.")
}

fn protocol_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let settings = Settings::set(values);
        // Of five acceptors, a second one has to miss Mia's message, or she still has a majority.
        let more = if settings.n == 5 { "~0.drop.M-E.1" } else { "" };
        let tie = format!("{}{more}", split_vote(&settings));
        vec![
            ruined_column(&settings),
            Column::new("stuck", "Blocked votes", tie, 1, Figure::guarantee_broken(PROGRESS)),
            scenario(MIA_ALONE_TITLE, MIA_ALONE).column("painted_ms", "Mia paints at"),
        ]
    };
    Picture::new(columns, "one run each: quorums that barely meet, a split vote, and Mia alone.")
}
