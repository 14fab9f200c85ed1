//! The gain and the price of each main setting, and the pictures of **All values**. The lab runs
//! each scenario before and after a change, and states only the effects that it finds.

use crate::Isolation;
use crate::settings::Settings;
use lesson::Values;
use lesson::kit::trade_offs::{
    Change, Column, Effect, Effects, Figure, Outcome, Picture, Played, Setting, TradeOffs,
};
use pieces::trade_offs::{Scenario, outcome_at_last_note};

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("level", level, level_picture),
        Setting::new("for_update", for_update, for_update_picture),
        Setting::new("retry", retry, retry_picture),
    ],
    happenings: &[],
};

/// Returns a run in which `commands` follow each other every 100 ms.
fn scenario(title: &str, commands: &str) -> Scenario<Isolation> {
    let timed = (1..).zip(commands.split(' ')).map(|(step, it)| format!("{step}00ms.{it}"));
    let clerks = if commands.contains(".C") { "clerks=3&" } else { "" };
    Scenario::new(title, format!("{clerks}skip=all&do={}", timed.collect::<Vec<_>>().join("~")))
}

fn two_sales(anas_row: &str, bens_row: &str) -> Scenario<Isolation> {
    scenario(
        &format!("Ana sells the last 2 seats to {anas_row}, and Ben sells them to {bens_row}."),
        &format!("read.A.all read.B.all sell.A.{anas_row}.2 sell.B.{bens_row}.2 commit.A commit.B"),
    )
}

fn undone_sale() -> Scenario<Isolation> {
    let title = "Ben counts during a sale that Ana then rolls back.";
    scenario(title, "sell.A.kids.2 sell.B.adults.2 commit.B rollback.A")
}

fn early_count() -> Scenario<Isolation> {
    scenario("Ben counts before Ana commits a sale.", "sell.A.kids.2 read.B.all commit.A commit.B")
}

fn repeated_count() -> Scenario<Isolation> {
    let title = "Ana counts the dogs twice, and Ben adds 2 in between.";
    scenario(title, "read.A.dogs add.B.dogs.2 commit.B read.A.dogs commit.A")
}

fn two_additions() -> Scenario<Isolation> {
    scenario("Both clerks add 1 adult.", "add.A.adults.1 add.B.adults.1 commit.A commit.B")
        .with_outcome_fn(at_abort)
}

/// The rows are absent, so that locked reads change nothing.
fn harmless_chain() -> Scenario<Isolation> {
    let title = "Ana misses Ben's write, and Ben misses Cy's, but there is no cycle.";
    scenario(title, "read.A.dogs read.B.cats add.C.cats.1 commit.C add.B.dogs.1 commit.B commit.A")
        .with_outcome_fn(at_abort)
}

/// Returns a deadlock, unless the commands in `opening` prevent it.
fn opposite_orders(opening: &str) -> Scenario<Isolation> {
    let writes = "add.A.adults.1 add.B.kids.1 add.A.kids.-1 add.B.adults.-1 commit.A commit.B";
    scenario("The clerks change two rows in opposite orders.", &format!("{opening}{writes}"))
}

fn at_abort(run: &Played<'_>) -> Outcome {
    outcome_at_last_note::<Isolation>(run, "failed")
}

/// Gives `effect` an id of its own, because several compare the same metric.
fn named(id: &'static str, effect: Effect) -> Effect {
    Effect { id, ..effect }
}

fn more_is_better(effect: Effect) -> Effect {
    Effect { figure: effect.figure.more_is_better(), ..effect }
}

fn write_skew() -> Effect {
    named("write-skew", two_sales("kids", "adults").metric("overbooked"))
        .better("Two sales in different rows **no longer overbook** the boat.")
        .worse("Two sales in different rows **can overbook** the boat.")
        .spoiling_parts(&["different-rows"])
}

fn level(change: &Change<'_>) -> Effects {
    let effects = Effects::of([
        named("dirty-read", undone_sale().metric("turned_away"))
            .better("No dirty reads: a sale that is rolled back **costs no customers**.")
            .worse("Dirty reads: a sale that is rolled back **can turn customers away**.")
            .spoiling_parts(&["last-seats"]),
        write_skew(),
        named("lost-update", two_sales("adults", "adults").metric("overbooked"))
            .better("No lost updates: two sales in one row **no longer overbook** the boat.")
            .worse("Lost updates: two sales in one row **can overbook** the boat.")
            .spoiling_parts(&["two-writers"]),
        named("phantom", two_sales("dogs", "cats").metric("overbooked"))
            .better("Two sales in new rows **no longer overbook** the boat.")
            .worse("Two sales in new rows, which no lock covers, **can overbook** the boat."),
        named("repeatable", repeated_count().metric("read_sum"))
            .better("A repeated read finds **the same rows**.")
            .worse("A repeated read can find **new rows**."),
        (two_additions().metric("aborts"))
            .better("The second writer of a row **goes on** without an abort.")
            .worse("The second writer of a row **is aborted** when the first commits.")
            .spoiling_parts(&["two-writers"]),
        named("needless", harmless_chain().metric("aborts"))
            .better("Missed writes cause **no needless aborts**.")
            .worse("Some harmless transactions **are aborted** as a precaution."),
        named("early", more_is_better(early_count().metric("read_sum")))
            .better("A read sees a sale **at once**, even before its commit.")
            .worse("A read sees a sale **only after its commit**.")
            .spoiling_parts(&["last-seats"]),
    ]);
    let settings = [change.before, change.now].map(Settings::set);
    if settings.iter().all(|it| it.for_update && !it.level.has_snapshots()) {
        const SAME: &str = "Nothing here: at both levels, a locked read gets only committed rows.";
        return effects.or_gain(SAME).or_price(SAME);
    }
    unless_rule_is_off(change, effects)
}

fn for_update(change: &Change<'_>) -> Effects {
    let effects = Effects::of([
        write_skew(),
        (opposite_orders("read.A.all read.B.all ").with_outcome_fn(at_abort).metric("deadlocks"))
            .better("Clerks who first count all rows take turns, so they **avoid a deadlock**.")
            .worse("Clerks who first count all rows **can still deadlock** when they write."),
        (early_count().metric("wait_ms"))
            .better("A read **never waits** for another transaction.")
            .worse("A read **has to wait** for other readers and writers of its rows."),
    ]);
    unless_rule_is_off(change, effects)
}

fn retry(change: &Change<'_>) -> Effects {
    let commits = opposite_orders("").metric("commits");
    let messages = Effect {
        id: "messages",
        figure: Figure::messages(),
        tell: tell_messages,
        ..commits.clone()
    };
    let effects = Effects::of([
        more_is_better(commits)
            .better("An aborted transaction runs again, and **can still commit**.")
            .worse("An aborted transaction **ends with an error**, and its work is not done."),
        messages.either("A test run with one abort takes **{now}**, not {before}."),
    ]);
    unless_rule_is_off(change, effects)
}

fn tell_messages(run: &Played<'_>) -> Outcome {
    Outcome::new(run.end(), run.text(), format!("The run takes {}.", run.text()))
}

/// Explains a missing gain or price, if the learner may have switched off its mechanism.
fn unless_rule_is_off(change: &Change<'_>, effects: Effects) -> Effects {
    const NONE: &str = "Nothing in the test runs, while a rule is switched off.";
    if Settings::set(change.now).off.is_empty() {
        return effects;
    }
    effects.or_gain(NONE).or_price(NONE)
}

fn overbooked(id: &'static str, label: &'static str, rows: [&str; 2]) -> Column {
    Column { id, ..two_sales(rows[0], rows[1]).column("overbooked", label) }
}

fn level_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        vec![
            undone_sale().column("turned_away", "Wrongly turned away"),
            overbooked("one_row", "Overbooked, one row", ["adults", "adults"]),
            overbooked("two_rows", "Overbooked, two rows", ["kids", "adults"]),
            two_additions().column("aborts", "Aborts of atomic adds"),
            Column { id: "needless", ..harmless_chain().column("aborts", "Needless aborts") },
        ]
    };
    Picture::new(columns, "overlapping transactions on a boat with 2 free seats.")
}

fn for_update_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        vec![
            overbooked("two_rows", "Overbooked, two rows", ["kids", "adults"]),
            overbooked("new_rows", "Overbooked, new rows", ["dogs", "cats"]),
            early_count().column("wait_ms", "Wait of a reader"),
        ]
    };
    Picture::new(columns, "two sales of the last 2 seats, or a count during one sale.")
}

fn retry_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        let commits = opposite_orders("").column("commits", "Commits");
        vec![
            Column { figure: commits.figure.clone().more_is_better(), ..commits.clone() },
            Column { id: "messages", label: "Messages", figure: Figure::messages(), ..commits },
        ]
    };
    Picture::new(columns, "two transactions that deadlock.")
}
