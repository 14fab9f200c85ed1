//! The banner above the scene that reports a broken guarantee, except in an embedded run. If a
//! switched-off rule is to blame, the banner offers "Switch the rule back on". `blame.rs` finds
//! that rule, and `crates/session/src/inspection/verdict.rs` picks the guarantee to report.

use super::blame;
use crate::algorithm::disabled_lines;
use crate::lazy::{Lazy, LazyView};
use crate::panel::{Panel, anchored, event_button};
use crate::text::{capitalize, prose};
use crate::widgets::icon::icon;
use patternscope::link::Link;
use patternscope::run::trace::{PropertyStatus, Verdict};
use patternscope::session::blame::Blame;
use patternscope::session::{Action, Session};
use yew::prelude::*;

/// The banner. It is empty until the cursor reaches a violation.
pub struct VerdictBanner {
    /// The latest findings, with the link of their run.
    found: Option<(Link, Blame)>,
    notify: Callback<(Link, Blame)>,
}

impl Component for VerdictBanner {
    type Message = (Link, Blame);
    type Properties = Panel;

    fn create(ctx: &Context<Self>) -> VerdictBanner {
        VerdictBanner { found: None, notify: ctx.link().callback(|found| found) }
    }

    fn update(&mut self, _: &Context<Self>, found: (Link, Blame)) -> bool {
        self.found = Some(found);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let panel = ctx.props();
        let session = &panel.session;
        let found = self.found.as_ref().filter(|(link, _)| link.same_experiment(&session.link));
        let unknown = Blame::default();
        let blame = found.map_or(&unknown, |(_, blame)| blame);
        // The search starts before the cursor reaches the violation, so that the button appears
        // together with the banner.
        let search = may_blame_a_rule(session).then(|| {
            let props = blame::Props { session: session.clone(), notify: self.notify.clone() };
            html! { <Lazy view={LazyView::Blame(props)} /> }
        });
        anchored(html! { <>{ banner(panel, blame) }{ search }</> })
    }
}

/// Whether the run breaks a guarantee while a rule is off. An embedded run, an exercise and a
/// chapter blame no rule.
fn may_blame_a_rule(session: &Session) -> bool {
    if session.embedded() || session.exercise.is_some() || session.tells_violations() {
        return false;
    }
    let is_broken = |verdict: &Verdict| matches!(verdict.standing, PropertyStatus::Broken(..));
    session.trace.verdicts.iter().any(is_broken) && !disabled_lines(session).is_empty()
}

fn banner(panel: &Panel, blame: &Blame) -> Html {
    // The What if card says what a change breaks. The banner would add what the chapter breaks.
    if panel.session.has_what_if() {
        return html! {};
    }
    let violation = panel.session.violation(blame);
    let Some(violation) = violation.filter(|_| !panel.session.embedded()) else {
        return html! {};
    };
    html! {
        <section class="verdict-banner" data-test="broken" role="status" aria-label="Verdict">
            <span class="verdict-sign">{ icon("cross") }</span>
            <p class="verdict-headline">
                <strong>{ prose(&violation.headline) }</strong>{ " " }
                { event_button(panel, violation.event) }
                if let Some(why) = &violation.unpromised {
                    <span class="tag" title={capitalize(why)}>{ "not guaranteed here" }</span>
                }
            </p>
            <p class="verdict-reason" title={violation.reason.clone()}>
                { prose(&violation.reason) }</p>
            if let Some(line) = violation.culprit {
                <button class="button" data-test="switch-back"
                    onclick={panel.on(Action::Switch(line, true))}>
                    { "Switch the rule back on" }</button>
            }
        </section>
    }
}
