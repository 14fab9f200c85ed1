//! The gain and the price of each main setting, and the pictures of **All values**. The lab runs
//! each scenario before and after a change, and states only the effects that it finds.

use crate::Caching;
use crate::settings::OnWrite;
use lesson::Values;
use lesson::kit::trade_offs::{
    Change, Column, Effect, Effects, Figure, Outcome, Picture, Played, Setting, TradeOffs,
};
use pieces::trade_offs::{Scenario, outcome_at_last_note};
use sim::{Lines, Span};

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("ttl", ttl, ttl_picture),
        Setting::new("on_write", on_write, on_write_picture),
        Setting::new("leases", leases, leases_picture),
    ],
    happenings: &[],
};

/// Returns a run that has only `interventions`, and whose scenes stop at its last read.
fn scenario(title: &str, interventions: &str) -> Scenario<Caching> {
    Scenario::new(title, format!("skip=all&do={interventions}"))
        .with_outcome_fn(|run| outcome_at_last_note::<Caching>(run, "shown"))
}

fn browsing() -> Scenario<Caching> {
    let title = "Shoppers read 40 times in 10\u{a0}s, and the cache never hears of a sale.";
    scenario(title, "0.drop.B-C.1~100ms.browse.A.40~300ms.write.B.30")
}

fn sale() -> Scenario<Caching> {
    let title = "Ana reads the price before and after a sale.";
    scenario(title, "100ms.read.A~300ms.write.B.30~500ms.read.A")
}

fn crossed_writes() -> Scenario<Caching> {
    let title = "Two writes reach the cache in the wrong order, then Ben reads.";
    scenario(title, "0.delay.A-C.1.500ms~100ms.write.A.35~300ms.write.B.30~1s.read.B")
}

fn crowd() -> Scenario<Caching> {
    scenario("A crowd of 8 shoppers finds the cache empty.", "100ms.rush.A.8")
}

fn crash() -> Scenario<Caching> {
    let title = "Server A crashes after a miss, then Ben reads.";
    scenario(title, "100ms.read.A~150ms.crash.A~200ms.read.B")
}

fn ttl(change: &Change<'_>) -> Effects {
    // Browsing cannot tell close or long lifetimes apart, but one read between their ends can.
    let (shorter, longer) = change.range("ttl");
    let age = Span((shorter + (longer - shorter).min(2_000_000) / 2).cast_unsigned());
    let first_fill = Span::ms(240);
    let second_read = Span(first_fill.0 + age.0).exact();
    let later = scenario(
        &format!("The cache never hears of a sale, and Ana reads {age} after the last fill."),
        &format!("0.drop.B-C.1~100ms.read.A~300ms.write.B.30~{second_read}.read.A"),
    );
    let endless = (later.metric("stale_reads"))
        .better(format!("After a lost Delete, a stale copy **is gone** within {age}."))
        .worse("After a lost Delete, a stale price **stays until the next write**.");
    let finite = [
        (browsing().metric("db_queries"))
            .either("In a test run, 40 reads take **{now}**, not {before}."),
        (browsing().metric("stale_reads"))
            .either("After a lost Delete, a test run has **{now}**, not {before}."),
        (later.metric("db_queries"))
            .better(format!("A read {age} after a fill **still hits**."))
            .worse(format!("A read {age} after a fill **has to query** the database.")),
        (later.metric("stale_reads"))
            .better(format!("A stale copy **is gone** after {age}."))
            .worse(format!("A stale copy **is still shown** after {age}.")),
    ];
    Effects::of((longer == i64::MAX).then_some(endless).into_iter().chain(finite))
}

fn on_write(change: &Change<'_>) -> Effects {
    if change.either_side_is("on_write", "nothing") {
        let (title, query) = ("Server B changes the price.", "skip=all&do=100ms.write.B.30");
        return Effects::of([
            (sale().metric("stale_reads"))
                .better(
                    "After a sale, shoppers **can see the new price** without waiting for expiry.",
                )
                .worse("After a sale, shoppers **see a stale price** while the copy lives."),
            Effect::new("messages", title, query, Figure::messages(), tell_messages)
                .either("A write takes **{now}**, not {before}."),
        ]);
    }
    Effects::of([
        (crossed_writes().metric("stale_reads"))
            .better("Two deletes may arrive in any order, and **neither hides the new price**.")
            .worse("If two updates cross, shoppers **see a stale price**."),
        (sale().metric("db_queries"))
            .better("The next read after a write **still hits**.")
            .worse("The next read after a write **has to query** the database."),
    ])
}

fn tell_messages(run: &Played<'_>) -> Outcome {
    Outcome::new(run.end(), run.text(), format!("The write takes {}.", run.text()))
}

fn leases(change: &Change<'_>) -> Effects {
    const CROWD: &str = "A crowd of 8 causes **{now}**, not {before}.";
    let settings = Caching::set(change.now);
    let mut stampede = crowd().metric("db_queries").either(CROWD);
    if settings.on_write == OnWrite::Delete && settings.off == Lines::NONE {
        stampede = stampede
            .better(format!("{CROWD} No late Set can undo a Delete."))
            .worse(format!("{CROWD} A late Set can undo a Delete."));
    }
    Effects::of([
        stampede,
        (crash().metric("slowest_ms"))
            .either("If a server crashes after a miss, Ben waits **{now}**, not {before}."),
    ])
}

fn ttl_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        vec![
            browsing().column("db_queries", "Database queries"),
            browsing().column("stale_reads", "Stale reads"),
        ]
    };
    Picture::new(columns, "40 reads in 10\u{a0}s, and a sale that the cache never hears of.")
        .setting_values("500ms 1s 2s 3s 5s 7s 10s")
}

fn on_write_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        let crossed = crossed_writes().column("stale_reads", "Stale after crossed writes");
        vec![
            sale().column("db_queries", "Queries around a sale"),
            sale().column("stale_reads", "Stale after a sale"),
            Column { id: "crossed", ..crossed },
        ]
    };
    Picture::new(columns, "one read before a sale and one after, or one after two crossed writes.")
}

fn leases_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        vec![
            crowd().column("db_queries", "Queries for a crowd"),
            crash().column("slowest_ms", "Wait after a crash"),
        ]
    };
    Picture::new(columns, "an empty cache, and 8 reads at once or a crash after a miss.")
}
