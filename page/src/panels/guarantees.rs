//! The drawer's tab Guarantees. It lists the guarantees that the settings promise and those that
//! they do not, each with its status at the current event, and leads to **Break it** and the
//! proofs. A broken one is expanded and shows where it broke.
//! `crates/session/src/inspection/verdict.rs` computes the status.

use super::model_checks::Checks;
use crate::break_it::search::offer;
use crate::drawer::{PROOFS, Place, Tab, on_show, use_drawer};
use crate::panel::{Highlight, Panel, event_button};
use crate::text;
use crate::widgets::icon::icon;
use patternscope::patterns::catalog;
use patternscope::run::trace::{PropertyStatus, Verdict};
use patternscope::session::verdict::Sign;
use patternscope::view::Target;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    /// Whether the model checks may be offered.
    pub has_proofs: bool,
}

#[component]
pub fn GuaranteesTab(Props { panel, has_proofs }: &Props) -> Html {
    super::add_styles();
    let Some(drawer) = use_drawer() else { return html! {} };
    let session = &panel.session;
    let lesson = catalog().get(session.trace.pattern).filter(|_| *has_proofs);
    let checks = lesson.map_or(0, |lesson| lesson.checks().len());
    if checks > 0 && drawer.section() == Some(PROOFS) {
        return html! {
            <>
                <button class="quiet" data-test="back-to-guarantees"
                    onclick={on_show(&drawer, Tab::Guarantees)}>
                    { icon("previous") }{ "All guarantees" }</button>
                <Checks session={session.clone()} />
            </>
        };
    }
    let about_proofs = match checks {
        1 => "One check tries every order, within bounds.".to_string(),
        _ => format!("{checks} checks try every order, within bounds."),
    };
    html! {
        <div class="guarantee-columns" data-test="guarantees">
            { guarantees(panel) }
            if checks > 0 || session.exercise.is_none() {
                <section class="beyond">
                    <h2>{ "Beyond this one run" }</h2>
                    { offer(session, None) }
                    if checks > 0 {
                        <p class="to-proofs">
                            <button class="button small" data-test="proofs"
                                onclick={on_show(&drawer, Place::section(Tab::Guarantees, PROOFS))}>
                                { "Proofs" }{ icon("next") }</button>
                            <span>{ about_proofs }</span>
                        </p>
                    }
                </section>
            }
        </div>
    }
}

/// The two lists of guarantees. An empty one is left out.
pub(super) fn guarantees(panel: &Panel) -> Html {
    let (promised, others): (Vec<&Verdict>, Vec<&Verdict>) =
        panel.session.trace.verdicts.iter().partition(|verdict| verdict.promised.is_ok());
    let list = |title: &'static str, test: &'static str, verdicts: Vec<&Verdict>| {
        html! {
            if !verdicts.is_empty() {
                <section class={classes!("guarantees", test)} data-test={test}>
                    <h2>{ title }</h2>
                    <ul>{ for verdicts.into_iter().map(|verdict| item(panel, verdict)) }</ul>
                </section>
            }
        }
    };
    html! {
        <>
            { list("Promised by your settings", "promised", promised) }
            { list("Not promised", "not-promised", others) }
        </>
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
    let is_awaited = promised && status.sign == Sign::Open && !is_unjudged;
    let event_link = status.event.map(|event| html! { <>{ " " }{ event_button(panel, event) }</> });
    let Highlight { enter, leave, class: highlight_class } =
        panel.highlight(status.event.map(Target::Event));
    html! {
        <li class={classes!(class, highlight_class)} key={verdict.name} data-test="guarantee"
            onpointerenter={enter} onpointerleave={leave}>
            { icon(icon_name) }
            <details open={status.sign == Sign::Broken || is_unjudged}>
                <summary>
                    { verdict.title }
                    if is_unjudged {
                        <span class="tag">{ "not judged" }</span>
                    }
                    <span class={if is_awaited { "awaited" } else { "hidden" }}>
                        { " " }{ &status.words }</span>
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
