//! The banner above the scene that reports a broken guarantee, except in an embedded run. If a
//! switched-off rule is to blame, the banner offers "Switch the rule back on". To find that rule,
//! the run is repeated in the background with rules switched on again.
//! `crates/session/src/verdict.rs` picks the guarantee to report.

use crate::algorithm::disabled_lines;
use crate::panel::{Panel, event_button};
use crate::text::{capitalize, prose};
use crate::widgets::icon::icon;
use crate::workers::{self, Job};
use patternscope::link::Link;
use patternscope::patterns::catalog;
use patternscope::session::Action;
use patternscope::session::blame::Blame;
use patternscope::session::variants::Outcome;
use yew::prelude::*;

/// The banner. It is empty until the cursor reaches a violation.
#[derive(Default)]
pub struct VerdictBanner {
    /// Identifies the run that `blame` belongs to. Holds only the parts of the link that determine
    /// the trace.
    blamed: Option<Link>,
    blame: Blame,
    /// The background jobs that repeat the run with a rule switched back on. Dropping a job cancels
    /// it.
    jobs: Vec<Job>,
}

impl Component for VerdictBanner {
    /// The index of a finished run, and its outcome.
    type Message = (usize, Outcome);
    type Properties = Panel;

    fn create(ctx: &Context<Self>) -> VerdictBanner {
        let mut banner = VerdictBanner::default();
        banner.start_blame(ctx);
        banner
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Panel) -> bool {
        self.start_blame(ctx);
        true
    }

    fn update(&mut self, _: &Context<Self>, (at, outcome): (usize, Outcome)) -> bool {
        self.blame.set_outcome(at, outcome);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let panel = ctx.props();
        let violation = panel.session.violation(&self.blame);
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
}

impl VerdictBanner {
    /// Starts background runs to find out which switched-off rule causes the violation. Does
    /// nothing if they were already started for the current run. None are started in an embedded
    /// run, an exercise or a chapter.
    ///
    /// They start before the cursor reaches the violation, so that the button "Switch the rule back
    /// on" appears together with the banner.
    fn start_blame(&mut self, ctx: &Context<Self>) {
        let session = &ctx.props().session;
        if self.blamed.as_ref().is_some_and(|link| link.same_experiment(&session.link)) {
            return;
        }
        *self = VerdictBanner::default();
        if session.embedded() || session.exercise.is_some() || session.tells_violations() {
            return;
        }
        self.blamed = Some(session.link.experiment());
        if let Some(lesson) = catalog().get(session.trace.pattern) {
            self.blame = Blame::new(lesson, session, &disabled_lines(session));
            self.jobs =
                workers::outcomes(self.blame.pending_runs(), &ctx.link().callback(|result| result));
        }
    }
}
