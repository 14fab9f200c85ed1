//! The drawer's tab Guarantees. It lists the guarantees that are allowed to fail and then those
//! that the settings promise, each with its status at the current event, and leads to **Break it**
//! and the proofs. A broken one shows where it broke.
//! `crates/session/src/inspection/verdict.rs` computes the status.

use super::model_checks::Checks;
use crate::break_it::search::button;
use crate::browser::adopt_styles;
use crate::drawer::{PROOFS, Place, Tab, on_show, use_drawer};
use crate::panel::{Highlight, Panel, event_button};
use crate::stage::subtitle::to_sentence;
use crate::text;
use crate::widgets::icon::icon;
use lesson::run::trace::{Verdict, VerdictStatus};
use patternscope::patterns::catalog;
use session::Session;
use session::verdict::{GuaranteeStatus, StatusIcon};
use view::Target;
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
    let checks = lesson.map_or(0, |lesson| lesson.tables().checks.len());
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
        1 => "One check tries every order of messages in a small run.".to_string(),
        _ => format!("{checks} checks try every order of messages in a small run."),
    };
    html! {
        <div class="guarantee-columns" data-test="guarantees">
            { guarantees(panel) }
            if checks > 0 {
                <p class="to-proofs">
                    <button class="button small" data-test="proofs"
                        onclick={on_show(&drawer, Place::section(Tab::Guarantees, PROOFS))}>
                        { "Proofs" }{ icon("next") }</button>
                    <span>{ about_proofs }</span>
                </p>
            }
        </div>
    }
}

/// The two lists of guarantees. A goal cannot fail, so it is always in the second.
pub(super) fn guarantees(panel: &Panel) -> Html {
    adopt_styles(include_str!("guarantees.css"));
    let session = &panel.session;
    let may_fail = |verdict: &&Verdict| verdict.promised.is_err() && verdict.when != "sometimes";
    let (allowed, promised): (Vec<_>, Vec<_>) = session.trace.verdicts.iter().partition(may_fail);
    let is_broken = |verdict: &&Verdict| {
        session.inspector().guarantee_status(verdict).icon == StatusIcon::Broken
    };
    html! {
        <>
            <section class="allowed" data-test="not-promised">
                <h2>{ "Allowed to fail" }</h2>
                if allowed.is_empty() {
                    <p class="hint">{ "Nothing, with these settings and this run’s faults." }</p>
                } else {
                    <ul>{ for allowed.iter().map(|verdict| allowed_item(panel, verdict)) }</ul>
                }
            </section>
            if !promised.is_empty() {
                <section class="guarantees" data-test="promised">
                    <div class="with-search">
                        <h2>{ "Promised by your settings" }</h2>
                        if !promised.iter().any(is_broken) {
                            { search(session, Vec::new()) }
                        }
                    </div>
                    <ul>{ for promised.iter().map(|verdict| item(panel, verdict)) }</ul>
                </section>
            }
        </>
    }
}

/// **Break it** for `guarantees`. An exercise has none, because the search could solve it.
fn search(session: &Session, guarantees: Vec<String>) -> Html {
    html! {
        if session.exercise().is_none() && !session.trace.is_imported() {
            { button(session, guarantees) }
        }
    }
}

/// A guarantee that is not promised, with the reason and its own search.
fn allowed_item(panel: &Panel, verdict: &Verdict) -> Html {
    let status = panel.session.inspector().guarantee_status(verdict);
    let is_broken = status.icon == StatusIcon::Broken;
    let Highlight { enter, leave, class } = panel.highlight(status.event.map(Target::Event));
    html! {
        <li class={classes!(is_broken.then_some("broken"), class)} key={verdict.name}
            data-test="guarantee" onpointerenter={enter} onpointerleave={leave}>
            <details>
                <summary>{ verdict.title }</summary>
                <p class="hint">{ verdict.description }</p>
            </details>
            if let Err(why) = &verdict.promised {
                <p class="hint">{ to_sentence(why) }</p>
            }
            <div class="with-search" role="group" aria-label={verdict.title}>
                if is_broken {
                    <b>{ icon("cross") }{ "It fails in this run" }</b>
                } else {
                    <span>{ &status.words }</span>
                    { search(&panel.session, vec![verdict.name.to_string()]) }
                }
            </div>
            if is_broken {
                <p class="hint">{ status_text(panel, &status) }</p>
            }
        </li>
    }
}

fn item(panel: &Panel, verdict: &Verdict) -> Html {
    let status = panel.session.inspector().guarantee_status(verdict);
    let promised = verdict.promised.is_ok();
    let is_unjudged = matches!(verdict.status, VerdictStatus::Unjudged(_))
        && panel.session.cursor() == panel.session.trace.last();
    let (class, icon_name) = match status.icon {
        StatusIcon::Holds if promised => ("holds", "check"),
        StatusIcon::Broken => ("broken", "cross"),
        StatusIcon::Undecided if promised => ("open", "circle"),
        StatusIcon::Holds | StatusIcon::Undecided => ("unpromised", "bar"),
    };
    let is_awaited = promised && status.icon == StatusIcon::Undecided && !is_unjudged;
    let Highlight { enter, leave, class: highlight_class } =
        panel.highlight(status.event.map(Target::Event));
    html! {
        <li class={classes!(class, highlight_class)} key={verdict.name} data-test="guarantee"
            onpointerenter={enter} onpointerleave={leave}>
            { icon(icon_name) }
            <details open={status.icon == StatusIcon::Broken || is_unjudged}>
                <summary>
                    { verdict.title }
                    if is_unjudged {
                        <span class="tag">{ "not judged" }</span>
                    }
                    <span class={if is_awaited { "awaited" } else { "hidden" }}>
                        { " " }{ &status.words }</span>
                </summary>
                <p class="hint">
                    if status.icon == StatusIcon::Broken {
                        <b>{ panel.session.trace.plain_statements().violation_headline(verdict) }
                            { ". " }
                            </b>
                    }
                    { status_text(panel, &status) }
                </p>
                if let Err(why) = &verdict.promised {
                    <p class="hint"><em>{ "Not guaranteed here. " }</em>{ to_sentence(why) }</p>
                }
                if status.icon != StatusIcon::Broken {
                    <p class="hint">{ verdict.description }</p>
                }
            </details>
        </li>
    }
}

/// The status as a sentence, with a button that goes to its event.
fn status_text(panel: &Panel, status: &GuaranteeStatus) -> Html {
    html! {
        <>
            { text::prose(&to_sentence(&status.words)) }
            if let Some(event) = status.event { { " " }{ event_button(panel, event) } }
        </>
    }
}
