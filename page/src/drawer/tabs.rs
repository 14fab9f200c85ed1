//! The contents of the drawer's tabs.

use super::{Tab, is_offered};
use crate::algorithm::tab::AlgorithmTab;
use crate::diagram::Diagram;
use crate::free_play;
use crate::lazy::trade_off;
use crate::panels::guarantees::GuaranteesTab;
use crate::panels::settings::SettingsTab;
use crate::panels::state::state;
use crate::stage::Props as Run;
use crate::trade_offs::Part;
use yew::prelude::*;

pub fn render(tab: Tab, run: &Run) -> Html {
    let panel = run.panel();
    match tab {
        Tab::Diagram => html! { <Diagram ..run.clone() /> },
        Tab::Algorithm => html! { <AlgorithmTab ..run.clone() /> },
        Tab::Settings => html! { <><SettingsTab key={run.session.trace.pattern} ..panel /></> },
        Tab::State => html! {
            <>
                if run.session.live().is_some() {
                    { free_play::draw(&free_play::Part::MoreScores(&panel)) }
                }
                { state(&panel) }
            </>
        },
        // Like Measure, the proofs could solve an assessed exercise.
        Tab::Guarantees => html! {
            <GuaranteesTab has_proofs={is_offered(Tab::Measure, &run.session)} {panel} />
        },
        Tab::Measure => trade_off(Part::Measure, &panel),
    }
}
