//! The trade-offs of each setting: the sentences of the card, the runs that demonstrate them, and
//! the pictures of **All values**. In these runs, warehouses sync at fixed times and not on a
//! timer, so nothing is random.

use crate::checks::guarantees::KEEPS;
use lesson::kit::names::letter;
use lesson::kit::trade_offs::{
    BadEvent, Change, Column, Effect, Effects, Figure, FigureUnit, Outcome, Picture, Played,
    Setting, TradeOffs, first_breaks_at, has_fact,
};
use lesson::{Value, Values, pluralize};

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("scheme", scheme, scheme_picture),
        Setting::new("resolve", resolve, resolve_picture),
        Setting::new("warehouses", warehouses, warehouses_picture),
        Setting::new("opening", opening, opening_picture).as_environmental(),
        Setting::new("clerks", clerks, clerks_picture).as_environmental(),
    ],
    happenings: &[
        BadEvent {
            occurs_at: |trace, event| first_breaks_at(trace, event, KEEPS),
            occurred_text: "a write is lost",
            absent_text: "no write is lost",
        },
        BadEvent {
            occurs_at: |trace, event| has_fact(trace, event, "rejects"),
            occurred_text: "a shipment is rejected",
            absent_text: "no shipment is rejected",
        },
    ],
};

const ITEMS: FigureUnit = FigureUnit::Count("item", "items");
const WRITES: FigureUnit = FigureUnit::Count("write", "writes");
/// The story parts that ask what becomes of two concurrent writes.
const CONFLICT_QUESTIONS: &[&str] = &["trucks", "sends-record", "apart", "sends"];
const CLERKS: &str = "The clerks read at Warehouse A, and then each records a delivery there.";
const TWO_CLERKS: &str = "Two clerks read at Warehouse A, and then each records a delivery there.";

/// Returns the query that plays `rounds`, which are separated by spaces. Each begins when the
/// replies to the last have arrived. Commas separate the interventions of one round.
fn script(values: &Values, rounds: &str) -> String {
    let gap = (3 * values.span("delay").0).div_ceil(1_000).max(10);
    let timed = (1..).zip(rounds.split_whitespace()).flat_map(|(round, interventions)| {
        interventions
            .split(',')
            .map(move |intervention| format!("{}ms.{intervention}", round * gap))
    });
    format!("skip=all&latency=constant&sync=off&do={}", timed.collect::<Vec<_>>().join("~"))
}

/// Returns the query in which A and B make `writes`, and every warehouse learns of both.
fn conflict(values: &Values, writes: &str) -> String {
    let forward = if values.count("warehouses") > 2 { "sync.A" } else { "" };
    script(values, &format!("{writes} sync.A {forward}"))
}

/// Returns the title and the query of a conflict between a shipment and a delivery. An opening
/// stock that is too low for the shipment is raised. `then` has any further rounds before the sync.
fn movements(values: &Values, [out, into]: [i64; 2], then: &str) -> (String, String) {
    let stock = Some(values.number("opening")).filter(|stock| *stock >= out).unwrap_or(100);
    let query = conflict(values, &format!("ship.A.{out} receive.B.{into} {then}"));
    let title = format!("With {stock} in stock, A ships {out} while B receives {into}. They sync.");
    (title, format!("opening={stock}&{query}"))
}

/// Returns the title and the query of two stock counts, which find this many more items.
fn counts(values: &Values, found: [i64; 2]) -> (String, String) {
    let [first, later] = found.map(|more| values.number("opening") + more);
    let title = format!("A counts {first} items, and then B counts {later}. They sync.");
    (title, conflict(values, &format!("count.A.{first} count.B.{later}")))
}

/// Returns the query in which `count` clerks read at A and then write through it.
fn clerk_writes(values: &Values, count: u32, last: &str) -> String {
    let looks: Vec<_> = (1..=count).map(|clerk| format!("look.K{clerk}.A")).collect();
    let writes: Vec<_> = (1..=count).map(|clerk| format!("in.K{clerk}.A.{clerk}0")).collect();
    let rounds = format!("{} {} {last}", looks.join(","), writes.join(" "));
    format!("clerks={count}&{}", script(values, &rounds))
}

/// Returns the query in which a delivery spreads, and then the first `count` warehouses crash.
fn crashes(values: &Values, count: u16) -> String {
    let all: Vec<_> = (0..count).map(|index| format!("crash.{}", letter(index))).collect();
    script(values, &format!("receive.A.20 sync.A {}", all.join(",")))
}

fn error() -> Figure {
    Figure::metric("stock_off", ITEMS)
}

fn lost() -> Figure {
    Figure::metric("writes_lost", WRITES)
}

/// Says which stock the warehouses show at the end, and whether it is right.
fn tell_stock(run: &Played<'_>) -> Outcome {
    let [least, most, due] = ["stock_least", "stock_most", "stock_due"]
        .map(|it| FigureUnit::Number.text(run.metric(it)));
    let (mark, text) = if least != most {
        ("two figures", format!("Staff see both {least} and {most}; the true stock is {due}."))
    } else if least == due {
        ("right", format!("Staff see the true stock, {due}."))
    } else {
        ("wrong", format!("Staff see {least}, but the true stock is {due}."))
    };
    Outcome::new(run.end(), mark, text)
}

fn tell_lost(run: &Played<'_>) -> Outcome {
    let [lost, all] = ["writes_lost", "movements"].map(|it| run.metric(it).unwrap_or(0.0) as u32);
    let (mark, text) = match (lost, all) {
        (_, 0) => ("no write", "Without a clerk, nothing is written.".to_string()),
        (0, 1) => ("kept", "The only write is kept.".to_string()),
        (0, 2) => ("kept", "Both writes are kept.".to_string()),
        (0, _) => ("kept", format!("All {all} writes are kept.")),
        (1, _) => ("lost", format!("1 of the {all} confirmed writes is lost.")),
        _ => ("lost", format!("{lost} of the {all} confirmed writes are lost.")),
    };
    Outcome::new(run.end(), mark, text)
}

fn tell_versions(run: &Played<'_>) -> Outcome {
    let versions = pluralize(run.figure_value().unwrap_or(0.0) as u32, "version");
    Outcome::new(run.end(), &versions, format!("The record holds {versions}."))
}

fn scheme(change: &Change<'_>) -> Effects {
    let versions = || Figure::metric("versions_most", FigureUnit::Number);
    if change.either_side_is("scheme", "last-writer-wins") {
        let (title, query) = movements(change.now, [40, 10], "");
        return Effects::of([
            Effect::new("lost", &title, &query, lost(), tell_lost)
                .better("When two warehouses write at once, **both writes are kept**.")
                .worse("When two warehouses write at once, **one write is silently lost**.")
                .spoiling_parts(CONFLICT_QUESTIONS),
            Effect::new("versions", title, query, versions(), tell_versions)
                .better("A record holds **only one version**, so no conflict needs resolving.")
                .worse("Warehouses must **keep conflicting versions** and resolve them.")
                .spoiling_parts(CONFLICT_QUESTIONS),
        ]);
    }
    let query = clerk_writes(change.now, 2, "read.A");
    Effects::of([
        Effect::new("clerks", TWO_CLERKS, &query, lost(), tell_lost)
            .better("When two clerks write through the same warehouse, **both writes are kept**.")
            .worse("When two clerks write through the same warehouse, **one write can be lost**.")
            .spoiling_parts(&["two-clerks"]),
        Effect::new("versions", TWO_CLERKS, query, versions(), tell_versions)
            .better("Clerks at one warehouse leave **only one version** to store and send.")
            .worse("The warehouse must **keep both clerks’ versions** and resolve them.")
            .spoiling_parts(&["two-clerks"]),
    ])
}

fn scheme_picture(_: &Values) -> Picture {
    let columns =
        |values: &Values| {
            let (title, apart) = movements(values, [40, 10], "");
            let together = clerk_writes(values, 2, "sync.A");
            let versions = Figure::metric("versions_most", FigureUnit::Number);
            let bytes = Figure::metric("sync_bytes", FigureUnit::Count("byte", "bytes"));
            vec![
                Column::new("lost", "Lost by two warehouses", &apart, 1, lost()).with_failure_demo(
                    |lost| lost > 0.0,
                    title,
                    tell_lost,
                ),
                Column::new("versions", "Versions they keep", apart, 1, versions),
                Column::new("clerks", "Lost by two clerks", &together, 1, lost())
                    .with_failure_demo(|lost| lost > 0.0, TWO_CLERKS, tell_lost),
                Column::new("bytes", "Their sync takes", together, 1, bytes),
            ]
        };
    let assumes = "two writes that do not know of each other, and then a sync. Both clerks write \
                   through Warehouse A.";
    Picture::new(columns, assumes)
}

fn resolve(change: &Change<'_>) -> Effects {
    let values = change.now;
    let effect = |id, (title, query): (String, String), figure| {
        Effect::new(id, title, query, figure, tell_stock).spoiling_parts(CONFLICT_QUESTIONS)
    };
    let shipment = movements(values, [40, 10], "");
    Effects::of(if change.either_side_is("resolve", "keep-siblings") {
        let lowest = Figure::metric("stock_least", ITEMS);
        let spread = |trace: &_| {
            let read = |name| Figure::metric(name, ITEMS).read(trace);
            Some(read("stock_most")? - read("stock_least")?)
        };
        [
            effect("choose", counts(values, [20, 10]), lowest)
                .better("Staff **see both versions** of a conflict, and can choose the right one.")
                .worse("A rule decides each conflict, and it **can show the wrong stock**."),
            effect("undecided", shipment, Figure::from_trace_fn(spread, ITEMS))
                .better(
                    "After a conflict, staff see **one stock figure** without having to decide.",
                )
                .worse("After a conflict, staff see **two stock figures** until a person decides."),
        ]
    } else if change.either_side_is("resolve", "merge-movements") {
        [
            effect("movements", shipment, error())
                .better("In a conflict, **every delivery and shipment counts**.")
                .worse("A conflict **can hide a delivery or shipment**, leaving the stock wrong."),
            effect("counts", counts(values, [10, 10]), error())
                .better(
                    "When two warehouses enter the same count, the **correction applies once**.",
                )
                .worse(
                    "When two warehouses enter the same count, the **correction applies twice**.",
                ),
        ]
    } else {
        [
            effect("shipment", shipment, error())
                .better("In a conflict, **A’s shipment counts**, even if B shows more stock.")
                .worse(
                    "B’s higher stock **hides A’s shipment**, so staff see items that are gone.",
                ),
            effect("delivery", movements(values, [10, 40], ""), error())
                .better("In a conflict, **B’s delivery counts** if it leaves more stock.")
                .worse("In a conflict, A’s write **hides B’s delivery**, however large it is."),
        ]
    })
}

fn resolve_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let is_asked = values.get("resolve") == Value::Choice("keep-siblings");
        let moved =
            |items| movements(values, items, if is_asked { "sync.A merge.A sync.A" } else { "" });
        let wrong = |id, label, (title, query): (String, String)| {
            let figure = Figure::metric("stock_off", FigureUnit::Count("item off", "items off"));
            Column::new(id, label, query, 1, figure).with_failure_demo(
                |off| off > 0.0,
                title,
                tell_stock,
            )
        };
        let decisions = Figure::facts("merges-versions", FigureUnit::Number);
        vec![
            wrong("shipment", "A ships 40, B receives 10", moved([40, 10])),
            wrong("delivery", "A ships 10, B receives 40", moved([10, 40])),
            wrong("counts", "Both count 10 more", counts(values, [10, 10])),
            Column::new("decisions", "Decisions by staff", moved([40, 10]).1, 1, decisions),
        ]
    };
    let assumes = "that A and B both write before they sync. Staff who are asked merge the \
                   movements correctly.";
    Picture::new(columns, assumes)
}

fn warehouses(change: &Change<'_>) -> Effects {
    let [before, now] = change.numeric_values("warehouses");
    let down = before.min(now) as u16;
    let title = format!("A delivery spreads, and then {down} warehouses crash.");
    let stock = Figure::metric("stock_most", ITEMS).more_is_better();
    let online = Effect::new("online", title, crashes(change.now, down), stock, |run| {
        let (mark, text) = match run.figure_value() {
            Some(_) => ("online", "A warehouse is still up and shows the stock."),
            None => ("offline", "Every warehouse is down, so staff cannot see the stock."),
        };
        Outcome::new(run.end(), mark, text)
    });
    let title = "Warehouse A receives 20 items and syncs.";
    let sent = Figure::metric("sync_messages", FigureUnit::Count("message", "messages"));
    let messages = Effect::new("messages", title, crashes(change.now, 0), sent, |run| {
        Outcome::new(run.end(), run.text(), format!("The sync takes {}.", run.text()))
    });
    let messages = if change.either_side_is("scheme", "last-writer-wins") {
        messages.either("Syncing a delivery to all warehouses takes **{now}**, not {before}.")
    } else {
        let sizes = format!("{now} entries, not {before}. A sync takes {{now}}, not {{before}}.");
        (messages.better(format!("**Shorter vectors**: {sizes}")))
            .worse(format!("**Longer vectors**: {sizes}"))
    };
    Effects::of([
        online
            .better(format!(
                "The stock goes offline only after **{now} warehouses crash**, not {down}."
            ))
            .worse(format!(
                "The stock goes offline once **{now} warehouses crash**, not {before}."
            )),
        messages,
    ])
}

fn warehouses_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let series = (1..=values.count("warehouses") as u16).map(|count| crashes(values, count));
        let [stock, sent] =
            ["stock_most", "sync_messages"].map(|it| Figure::metric(it, FigureUnit::Number));
        vec![
            Column::new("online", "Crashed warehouses that the record survives", "", 1, stock)
                .passing_streak(series.collect(), |_| true),
            Column::new("messages", "Messages to sync a delivery", crashes(values, 0), 1, sent),
        ]
    };
    Picture::new(columns, "one delivery, which one sync takes to every warehouse before a crash.")
}

fn tell_left(run: &Played<'_>) -> Outcome {
    let left = run.metric("stock_due").unwrap_or(0.0);
    let (mark, text) = match run.first_with_fact("rejects") {
        Some(_) => ("rejected", "The shipment is rejected, because the stock is too low.".into()),
        None if left < 0.0 => {
            ("oversold", format!("They oversell by {}.", ITEMS.text(Some(-left))))
        }
        None => ("shipped", format!("The stock is enough, with {} left.", ITEMS.text(Some(left)))),
    };
    Outcome::new(run.end(), mark, text)
}

fn opening(change: &Change<'_>) -> Effects {
    let (low, _) = change.range("opening");
    if low == 0 {
        let shipped = Figure::metric("movements", WRITES).more_is_better();
        let (title, query) = ("Warehouse A tries to ship 1 item.", script(change.now, "ship.A.1"));
        return Effects::of([Effect::new("empty", title, query, shipped, tell_left)
            .better("Warehouses **can ship at once**, without waiting for a delivery.")
            .worse("Warehouses **reject every shipment** until a delivery arrives.")]);
    }
    let (first, second) = (low / 2 + 1, low - low / 2);
    let title = format!("A ships {first} and B ships {second} before they sync.");
    let query = conflict(change.now, &format!("ship.A.{first} ship.B.{second}"));
    let left = Figure::metric("stock_due", ITEMS).more_is_better();
    let all = ITEMS.text(Some((low + 1) as f64));
    Effects::of([Effect::new("oversold", title, query, left, tell_left)
        .better(format!(
            "At the start, two warehouses can ship {all} in all **without overselling**."
        ))
        .worse(format!("At the start, two warehouses that ship {all} in all **now oversell**."))
        .spoiling_parts(&["first-sale"])])
}

fn opening_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let query = conflict(values, "ship.A.300 ship.B.300");
        let (shipped, title) =
            (Figure::metric("movements", FigureUnit::Number), "A and B each ship 300.");
        let label = "Runs with a stock below zero";
        vec![
            Column::new("shipped", "Shipments accepted", &query, 1, shipped),
            Column::new("oversold", label, query, 1, Figure::guarantee_broken("not_oversold"))
                .with_failure_demo(|broken| broken > 0.0, title, tell_left),
        ]
    };
    Picture::new(columns, "that A and B each try to ship 300 items before they sync.")
        .setting_values("0 100 200 300 400 500 600 800 1000")
}

fn clerks(change: &Change<'_>) -> Effects {
    let now = change.now.count("clerks");
    let queries =
        [change.before, change.now].map(|it| clerk_writes(it, it.count("clerks"), "read.A"));
    let (some_lost, none_lost) = match now {
        0 => ["Without clerks, **only the warehouses** record deliveries and shipments."; 2].into(),
        1 => ["**One clerk** can write, and has no other clerk’s write to overwrite."; 2].into(),
        _ => (
            "When all clerks write through one warehouse at once, it **loses {now}**.",
            "When all clerks write through one warehouse at once, it **keeps every write**.",
        ),
    };
    let all =
        [("lost", lost(), some_lost), ("kept", Figure::metric("movements", WRITES), none_lost)];
    Effects::of(all.map(|(id, figure, text)| {
        let effect =
            Effect::new(id, CLERKS, "", figure, tell_lost).queries_per_side(queries.clone());
        effect.either(text).spoiling_parts(&["two-clerks"])
    }))
}

fn clerks_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let query = clerk_writes(values, values.count("clerks"), "read.A");
        let [all, lost] =
            ["movements", "writes_lost"].map(|it| Figure::metric(it, FigureUnit::Number));
        vec![
            Column::new("writes", "Writes confirmed", &query, 1, all),
            Column::new("lost", "Writes lost", query, 1, lost).with_failure_demo(
                |lost| lost > 0.0,
                CLERKS,
                tell_lost,
            ),
        ]
    };
    Picture::new(columns, "that all clerks read at Warehouse A, and then each writes through it.")
}
