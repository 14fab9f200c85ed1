//! The Guarantees panel, which lists each guarantee with an icon for its status at the current
//! event. A broken one is expanded and shows where it broke. One that the settings do not promise
//! is tagged "not guaranteed here". `crates/session/src/verdict.rs` computes the status.

use crate::break_it::search::offer;
use crate::panel::{Highlight, Panel, event_button};
use crate::text;
use crate::widgets::icon::icon;
use patternscope::run::trace::{PropertyStatus, Verdict};
use patternscope::session::verdict::Sign;
use patternscope::view::Target;
use yew::prelude::*;

/// Lists every guarantee with its status at the current event.
pub fn guarantees(panel: &Panel) -> Html {
    html! {
        <section class="block" aria-labelledby="guarantees-title" data-test="guarantees">
            <h2 id="guarantees-title">{ "Guarantees" }</h2>
            <ul class="guarantees">
                { for panel.session.trace.verdicts.iter().map(|verdict| item(panel, verdict)) }
            </ul>
            <p class="hint">
                { "This is one run. All orderings, under Measure, tries every order of events." }
            </p>
            { offer(&panel.session, None) }
        </section>
    }
}

fn item(panel: &Panel, verdict: &Verdict) -> Html {
    let status = panel.session.guarantee_status(verdict);
    let promised = verdict.promised.is_ok();
    let is_unjudged = matches!(verdict.standing, PropertyStatus::Unjudged(_))
        && panel.session.cursor == panel.session.trace.last();
    let (class, icon_name) = match status.sign {
        Sign::Holds if promised => ("holds", "check"),
        Sign::Broken => ("broken", "cross"),
        Sign::Open if promised => ("open", "circle"),
        Sign::Holds | Sign::Open => ("unpromised", "bar"),
    };
    let event_link = status.event.map(|event| html! { <>{ " " }{ event_button(panel, event) }</> });
    let Highlight { enter, leave, class: highlight_class } =
        panel.highlight(status.event.map(Target::Event));
    html! {
        <li class={classes!(class, highlight_class)} data-test="guarantee" onpointerenter={enter}
            onpointerleave={leave}>
            { icon(icon_name) }
            <details open={status.sign == Sign::Broken || is_unjudged}>
                <summary>
                    { verdict.title }
                    if is_unjudged {
                        <span class="tag">{ "not judged" }</span>
                    }
                    if !promised {
                        <span class="tag">{ "not guaranteed here" }</span>
                    }
                    <span class="hidden">
                        { format!(" {}", with_period(status.words.clone())) }</span>
                </summary>
                <p class="hint">
                    if status.sign == Sign::Broken {
                        <b>{ panel.session.trace.statements().headline(verdict) }{ ". " }</b>
                    }
                    { text::prose(&with_period(text::capitalize(&status.words))) }
                    { event_link.unwrap_or_default() }
                </p>
                if let Err(why) = &verdict.promised {
                    <p class="hint"><em>{ "Not guaranteed here: " }</em>
                        { with_period(why.clone()) }</p>
                }
                if status.sign != Sign::Broken {
                    <p class="hint">{ verdict.about }</p>
                    if !promised && verdict.when != "sometimes" {
                        { offer(&panel.session, Some(verdict.name)) }
                    }
                }
            </details>
        </li>
    }
}

/// Appends a period if there is none.
fn with_period(sentence: String) -> String {
    if sentence.ends_with('.') { sentence } else { format!("{sentence}.") }
}
