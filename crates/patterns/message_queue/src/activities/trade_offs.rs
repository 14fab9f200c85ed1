//! The gain and the price of each setting above the scene, the runs that demonstrate them, and the
//! pictures of **All values**.

use super::free_play::loses_order;
use crate::MessageQueue;
use lesson::kit::trade_offs::{
    BadEvent, Change, Effect, Effects, Picture, Setting, TradeOffs, has_fact,
};
use lesson::{Value, Values};
use sim::Time;

type Scenario = pieces::trade_offs::Scenario<MessageQueue>;

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("commit", commit, commit_picture),
        Setting::new("partitions", partitions, partitions_picture),
        Setting::new("packers", packers, packers_picture),
    ],
    happenings: &[
        BadEvent {
            occurs_at: loses_order,
            occurred_text: "an order is lost",
            absent_text: "no order is lost",
        },
        BadEvent {
            occurs_at: |trace, at| has_fact(trace, at, "repeat"),
            occurred_text: "an order reaches the dock again",
            absent_text: "the dock skips no repeat",
        },
    ],
};

fn early_crash() -> Scenario {
    let query = "skip=all&do=100ms.order.S.Ana~320ms.crash.P1~1s.restart.P1";
    Scenario::new("Packer 1 crashes with Ana's order in its hands.", query)
}

/// Returns the query in which Packer 1 crashes 25 ms after the dock has shipped.
fn after_shipping(values: &Values) -> String {
    let ms = if values.get("commit") == Value::Choice("before") { 375 } else { 275 };
    let crash = Time(ms * 1_000).after(values.span("work"));
    format!("skip=all&do=100ms.order.S.Ana~{}.crash.P1~4s.restart.P1", crash.exact())
}

fn late_crash(values: &Values) -> Scenario {
    Scenario::new("Packer 1 crashes right after Ana's parcel has shipped.", after_shipping(values))
}

fn rush() -> Scenario {
    Scenario::new("Ana, Ben and Cy place 6 orders at once.", "skip=all&do=100ms.rush.S.6")
}

fn burst() -> Scenario {
    let query =
        "skip=all&do=100ms.order.S.Ana~110ms.order.S.Ana~120ms.order.S.Ben~130ms.order.S.Cy";
    Scenario::new("Ana orders twice, then Ben orders, then Cy.", query)
}

fn outage() -> Scenario {
    let query = "skip=all&do=100ms.crash.P1~200ms.order.S.Ana";
    Scenario::new("Packer 1 crashes for good, and Ana orders.", query)
}

fn speed() -> Effect {
    rush().metric("finish_ms").either("A rush of 6 orders is **done at {now}**, not {before}.")
}

fn commit(change: &Change<'_>) -> Effects {
    let lost = early_crash()
        .metric("missing")
        .better("An order **survives a crash** of its packer, because it is handed out again.")
        .worse("A crash while packing **loses the order**, because it is already committed.");
    let repeated = late_crash(change.now)
        .metric("repeats")
        .queries_per_side([change.before, change.now].map(after_shipping))
        .better("After a crash, **no order is packed again** once it has shipped.")
        .worse("A crash before the commit sends a shipped order **to the dock again**.");
    Effects::of([lost, repeated])
}

fn partitions(change: &Change<'_>) -> Effects {
    let sequence = burst()
        .metric("overtakes")
        .better("**Fewer orders overtake**, so service is closer to first come, first served.")
        .worse("**More orders overtake**: the first customer may not be served first.");
    let effects = Effects::of([speed(), sequence]);
    if change.is_raised("partitions") {
        effects
            .or_gain("Nothing yet: it takes more packers to use more partitions.")
            .or_price("Only complexity: the broker keeps more logs, offsets and owners.")
    } else {
        effects
            .or_gain("Only simplicity: the broker keeps fewer logs, offsets and owners.")
            .or_price("Nothing yet: but fewer packers could work at the same time.")
    }
}

fn packers(change: &Change<'_>) -> Effects {
    let takeover = outage()
        .metric("missing")
        .better("If a packer crashes, **another one takes over** its partitions.")
        .worse("If the packer crashes, **orders wait** until it restarts.");
    let idle = rush()
        .metric("idle_packers")
        .better("In a rush, **fewer packers stand idle** without a partition.")
        .worse("In a rush, **more packers stand idle**, because a partition has one owner.");
    if change.is_raised("packers") {
        Effects::of([speed(), takeover, idle])
            .or_gain("Nothing yet: without a partition of its own, a packer is only a spare.")
            .or_price("Only cost: more machines have to run.")
    } else {
        Effects::of([takeover, speed(), idle])
            .or_gain("Only savings: fewer machines have to run.")
            .or_price("Nothing yet: but the group has fewer spare packers.")
    }
}

fn commit_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        vec![
            early_crash().column("missing", "Lost"),
            late_crash(values).column("repeats", "Packed twice"),
        ]
    };
    Picture::new(columns, "one order, and a crash of its packer at the worst moment.")
}

fn partitions_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        vec![rush().column("finish_ms", "Rush done at"), burst().column("overtakes", "Overtakes")]
    };
    Picture::new(columns, "a rush of 6 orders. For overtakes, Ana orders twice before Ben and Cy.")
}

fn packers_picture(_: &Values) -> Picture {
    let columns = |_: &Values| {
        vec![
            rush().column("finish_ms", "Rush done at"),
            rush().column("idle_packers", "Idle packers"),
        ]
    };
    Picture::new(columns, "a rush of 6 orders.")
}
