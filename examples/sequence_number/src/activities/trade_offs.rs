//! What the number of screens buys and costs.

use lesson::Values;
use lesson::kit::trade_offs::{
    Change, Column, Effect, Effects, Figure, Outcome, Picture, Played, Setting, TradeOffs,
};

pub const TRADE_OFFS: TradeOffs =
    TradeOffs { settings: &[Setting::new("screens", effects, picture)], happenings: &[] };

const ONE_UPDATE: &str = "skip=all&do=5ms.publish.S";

fn effects(change: &Change<'_>) -> Effects {
    let title = "The server publishes an update.";
    let cost = Effect::new("messages", title, ONE_UPDATE, Figure::messages(), sent)
        .either("An update takes **{now}**, not {before}.");
    let all = Effects::of([cost]);
    if change.is_raised("screens") {
        all.or_gain("Travelers find a screen in **more places**.")
    } else {
        all.or_price("Travelers find a screen in **fewer places**.")
    }
}

fn sent(run: &Played<'_>) -> Outcome {
    Outcome::new(run.end(), "done", format!("The update took {}.", run.text()))
}

fn picture(_: &Values) -> Picture {
    let columns =
        |_: &Values| vec![Column::new("messages", "Messages", ONE_UPDATE, 1, Figure::messages())];
    Picture::new(columns, "one update and no faults.")
}
