//! The banner that reports a broken guarantee. It takes its room from the story's column. If a
//! switched-off rule is to blame, the banner offers "Switch the rule back on". `blame.rs` finds
//! that rule, and `crates/session/src/inspection/verdict.rs` picks the guarantee to report.

use super::blame;
use crate::algorithm::disabled_lines;
use crate::browser::matches_media;
use crate::lazy::{Lazy, LazyView};
use crate::panel::Panel;
use crate::text::{capitalize, prose};
use crate::widgets::icon::icon;
use crate::widgets::live_region::LiveRegion;
use lesson::link::Link;
use lesson::run::trace::{Verdict, VerdictStatus};
use session::blame::BlameTrials;
use session::{Edit, Move, Session};
use yew::prelude::*;

/// Windows whose column has room for the banner's details beside the story.
const ROOMY: &str = "(min-width: 960px) and (min-height: 720px)";

/// The banner, and a live region with its headline. Orca would skip the headline itself, which is
/// the label of a button.
pub struct VerdictBanner {
    /// The latest findings, with the link of their run.
    found: Option<(Link, BlameTrials)>,
    notify: Callback<(Link, BlameTrials)>,
}

impl Component for VerdictBanner {
    type Message = (Link, BlameTrials);
    type Properties = Panel;

    fn create(ctx: &Context<Self>) -> VerdictBanner {
        VerdictBanner { found: None, notify: ctx.link().callback(|found| found) }
    }

    fn update(&mut self, _: &Context<Self>, found: (Link, BlameTrials)) -> bool {
        self.found = Some(found);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let panel = ctx.props();
        let session = &panel.session;
        let found = self.found.as_ref().filter(|(link, _)| link.same_run(&session.link));
        let unknown = BlameTrials::default();
        let blame = found.map_or(&unknown, |(_, blame)| blame);
        // The search starts before the cursor reaches the violation, so that the button appears
        // together with the banner.
        let search = may_blame_a_rule(session).then(|| {
            let props = blame::Props { session: session.clone(), notify: self.notify.clone() };
            html! { <Lazy view={LazyView::Blame(props)} /> }
        });
        html! {
            <>
                <div class="verdict-region" data-test="verdict-region">
                    { banner(panel, blame) }</div>
                <LiveRegion text={banner_headline(session).unwrap_or_default()}
                    test="verdict-news" />
                { search }
            </>
        }
    }
}

/// Returns the headline of the banner, if this mode has one. Other texts then leave it out.
pub fn banner_headline(session: &Session) -> Option<String> {
    let is_in_frame =
        session.live().is_none() && !session.embedded() && !session.transport.is_presented();
    if !is_in_frame || session.story().has_what_if() {
        return None;
    }
    session.inspector().violation(&BlameTrials::default()).map(|violation| violation.headline)
}

/// Whether the run breaks a guarantee while a rule is off, and the banner is to report it.
fn may_blame_a_rule(session: &Session) -> bool {
    if session.story().has_what_if() || session.inspector().story_reports_violations() {
        return false;
    }
    let is_broken = |verdict: &Verdict| matches!(verdict.status, VerdictStatus::Broken(..));
    session.trace.verdicts.iter().any(is_broken) && !disabled_lines(session).is_empty()
}

fn banner(panel: &Panel, blame: &BlameTrials) -> Html {
    // The What if card says what a change breaks. The banner would add what the chapter breaks.
    if panel.session.story().has_what_if() {
        return html! {};
    }
    let Some(violation) = panel.session.inspector().violation(blame) else { return html! {} };
    // The card about a changed setting needs the room, and explains the same violation.
    let is_open = !panel.session.settings().has_changed_setting() && matches_media(ROOMY);
    html! {
        <section class="verdict-banner" data-test="broken" aria-label="Verdict">
            <details open={is_open}>
                <summary class="fold-row">
                    <i>{ icon("cross") }</i>
                    <span>{ prose(&violation.headline) }</span>
                    { icon("down") }
                </summary>
                <p>{ prose(&violation.reason) }</p>
                <p class="verdict-notes">
                    <button class="quiet" data-test="to-violation"
                        onclick={panel.on(Move::To(violation.event))}>
                        { format!("Go to event {}", violation.event) }</button>
                    if let Some(why) = &violation.why_not_promised {
                        <span title={capitalize(why)}>{ "Not guaranteed here" }</span>
                    }
                </p>
            </details>
            if let Some(line) = violation.blamed_line_id {
                <button class="quiet" data-test="switch-back"
                    onclick={panel.on(Edit::SwitchLine(line, true))}>
                    { "Switch the rule back on" }</button>
            }
        </section>
    }
}
