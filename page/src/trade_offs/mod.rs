//! The trade-offs of a setting: the card and **Show me**. They are one chunk, together with Measure
//! and every pattern's declarations.

mod card;
mod show_me;

use crate::measure::{Measure, Presented};
use crate::panel::Panel;
use session::Session;
use session::trade_offs::TradeOffs;
use yew::prelude::*;

/// A view of this chunk.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Part {
    Card,
    ShowMe,
    /// **All values** in a presentation.
    AllValues,
    Measure,
}

fn declared(session: &Session) -> TradeOffs {
    patternscope::patterns::trade_offs(&session.link.pattern)
}

pub fn render(part: Part, panel: Panel) -> Html {
    match part {
        Part::Card => html! { <card::Card ..panel /> },
        Part::ShowMe => html! { <show_me::ShowMe ..panel /> },
        Part::AllValues => html! { <Presented ..panel /> },
        Part::Measure => html! { <Measure ..panel /> },
    }
}
