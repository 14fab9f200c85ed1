//! The contents of the drawer's tabs.

use super::Tab;
use crate::algorithm::Listing;
use crate::diagram::Diagram;
use crate::lazy::trade_off;
use crate::panels::contents::{inspect, settings};
use crate::panels::guarantees::guarantees;
use crate::stage::Props as Run;
use crate::trade_offs::Part;
use yew::prelude::*;

pub fn render(tab: Tab, run: &Run) -> Html {
    let panel = run.panel();
    match tab {
        Tab::Diagram => html! { <Diagram ..run.clone() /> },
        Tab::Algorithm => html! { <Listing {panel} shown=true /> },
        Tab::Settings => settings(&panel),
        Tab::State => inspect(&panel),
        Tab::Guarantees => guarantees(&panel),
        Tab::Measure => trade_off(Part::Measure, &panel),
    }
}
