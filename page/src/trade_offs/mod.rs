//! What a setting buys and costs: the card, **Show me** and **All values**. They are one chunk,
//! together with every pattern's declarations.

mod all_values;
mod card;
mod measurements;
mod show_me;

use crate::panel::Panel;
use all_values::{AllValues, Place};
use patternscope::session::Session;
use patternscope::session::trade_offs::TradeOffs;
use patternscope::split_point;
use yew::prelude::*;

/// The chunk's name in static/boot.js.
pub const CHUNK: &str = "trade-offs";

/// A view of this chunk.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Part {
    Card,
    ShowMe,
    AllValues,
    /// **All values** in the Measure panel.
    Measure,
}

fn declared(session: &Session) -> TradeOffs {
    patternscope::patterns::trade_offs(&session.link.pattern)
}

fn render((part, panel): &(Part, &Panel)) -> Html {
    let panel = (*panel).clone();
    measurements::open_pattern(&panel.session.link.pattern);
    match part {
        Part::Card => html! { <card::Card ..panel /> },
        Part::ShowMe => html! { <show_me::ShowMe ..panel /> },
        Part::AllValues => html! { <AllValues {panel} place={Place::BesideScene} /> },
        Part::Measure => html! { <AllValues {panel} place={Place::Measure} /> },
    }
}

split_point!("trade_offs", pub fn draw(view: &(Part, &Panel)) -> Html = render);
