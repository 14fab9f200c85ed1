//! A pattern's "About" section: its idea, advantages and limits, what the model leaves out, and the
//! sources. The texts are in each pattern's own `about.rs`.

use crate::panel::Panel;
use patternscope::lesson::{Preset, Shows, TradeOff};
use yew::prelude::*;

/// The "About" section.
pub fn about(panel: &Panel) -> Html {
    html! {
        <section class="block" aria-labelledby="about-title" data-test="about">
            <h2 id="about-title">{ "About" }</h2>
            { description(panel) }
        </section>
    }
}

/// The section without its heading.
pub fn description(panel: &Panel) -> Html {
    let declared = &panel.session.declared;
    let about = declared.about;
    let claim = |number: u8| -> Option<&Preset> {
        let mut all = declared.presets.iter();
        all.find(|preset| preset.shows == Shows::Claim(number))
    };
    let trade_off = |is_advantage: bool, trade: &TradeOff| {
        let see = claim(trade.claim).map(|preset| {
            let href = super::experiments::href_of(panel, preset);
            html! { <>{ " " }<a {href} aria-label={format!("See it: {}", preset.title)}>
            { "See it" }</a></> }
        });
        html! {
            <li class={if is_advantage { "for" } else { "against" }}>
                { trade.text }{ see.unwrap_or_default() }
            </li>
        }
    };
    let side = |is_advantage: bool| {
        let all = about.trade_offs.iter().filter(move |trade| trade.good == is_advantage);
        html! { <ul class="trades">{ for all.map(|trade| trade_off(is_advantage, trade)) }</ul> }
    };
    html! {
        <>
            <p>{ about.idea }</p>
            <details>
                <summary>{ "Advantages and limits" }</summary>
                <h3>{ "Advantages" }</h3>
                { side(true) }
                <h3>{ "Limits" }</h3>
                { side(false) }
            </details>
            { omissions_and_sources(panel) }
        </>
    }
}

/// The folds with what the model leaves out, and with the sources.
pub fn omissions_and_sources(panel: &Panel) -> Html {
    let about = panel.session.declared.about;
    html! {
        <>
            <details>
                <summary>{ "What is left out" }</summary>
                <p>{ about.omitted }</p>
            </details>
            <details>
                <summary>{ "Sources" }</summary>
                <ul class="sources">
                    { for about.sources.iter().map(|source| html! {
                        <li>{ source.authors }{ ": " }<cite>{ source.title }</cite>
                            { format!(", {}", source.year) }</li>
                    }) }
                </ul>
            </details>
        </>
    }
}
