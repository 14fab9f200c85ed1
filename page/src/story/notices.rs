//! The notices above the story. They list a link's invalid or guessed parts, and say
//! whether a shared run was reproduced. They also show where a changed run differs from the
//! previous one, and why a run ended early, such as at a limit.

use crate::panel::{Panel, event_button};
use crate::text::with_period;
use crate::widgets::icon::icon;
use lesson::chunk;
use lesson::link::Link;
use lesson::run::digest::DigestMatch;
use lesson::split::Chunk;
use session::Show;
use sim::RunEndReason;
use yew::prelude::*;

/// The notices that only a run outside the chapters needs. Such a run waits for this chunk.
const OF_OTHER_RUNS: Chunk<fn(&Panel) -> Html> =
    chunk!("narration__notices", fn(&Panel) -> Html, of_other_runs);

/// The notices, if there are any.
pub fn notices(panel: &Panel) -> Html {
    let session = &panel.session;
    let complaints: Vec<_> = session.complaints().chain(session.report.notices()).collect();
    html! {
        <div class="notices" aria-live="polite" aria-atomic="true">
            if !complaints.is_empty() {
                <section class="notice warn" aria-label="Your link" data-test="complaints">
                    <h2>{ "How your link was read" }</h2>
                    <ul>
                        { for complaints.iter().take(8).map(|complaint| html! {
                            <li><code>{ &complaint.part }</code>{ ": " }
                                { with_period(&complaint.why) }</li>
                        }) }
                        if complaints.len() > 8 {
                            <li>{ format!("and {} more", complaints.len() - 8) }</li>
                        }
                    </ul>
                </section>
            }
            { for shared(panel) }
            { for OF_OTHER_RUNS.get().map(|notices| notices(panel)) }
        </div>
    }
}

fn of_other_runs(panel: &Panel) -> Html {
    // An exercise gives its own verdict on every change.
    let divergence = divergence(panel).filter(|_| panel.session.exercise().is_none());
    divergence.into_iter().chain(end_reason(panel)).collect()
}

fn notice(panel: &Panel, class: &'static str, test: &'static str, body: Html) -> Html {
    html! {
        <p class={classes!("notice", class)} data-test={test}>
            <span>{ body }</span>
            <button class="button square small bare" aria-label="Dismiss"
                onclick={panel.on(Show::DiscardPreviousRun)}>{ icon("cross") }</button>
        </p>
    }
}

/// A notice that says whether the shared run was reproduced.
fn shared(panel: &Panel) -> Option<Html> {
    let (class, body) = match panel.session.report.digest_match()? {
        DigestMatch::Same => {
            ("good", html! { "Reproduced: this is exactly the run that was shared." })
        }
        DigestMatch::DiffersBetween(first, last) => {
            let location = if first == last {
                html! { <>{ "first differs at " }{ event_button(panel, first) }</> }
            } else {
                html! { <>{ "first differs between " }{ event_button(panel, first) }{ " and " }
                { event_button(panel, last) }</> }
            };
            let body = html! { <>
                { "This run is not the one that was shared: it " }{ location }
                { ". Another version of the page, or an edited link." }
            </> };
            ("warn", body)
        }
        DigestMatch::FromEarlierRelease(events) => {
            let now = match panel.session.trace.last() + 1 {
                now if now == events => String::new(),
                now => format!(" It has {now} now."),
            };
            let then = format!("Shared from an earlier version, with {events} events.{now}");
            ("info", html! { then })
        }
        DigestMatch::Unreadable => (
            "info",
            html! { "The end of the link did not arrive, so this run cannot be compared with the \
            one that was shared." },
        ),
    };
    Some(notice(panel, class, "reproduced", body))
}

/// Says where the run diverges from the one before the last change.
fn divergence(panel: &Panel) -> Option<Html> {
    let (_, differs) = panel.session.changes.previous_run()?;
    if panel.session.settings().has_changed_setting()
        || panel.session.story().found_verdict().is_some()
    {
        return None;
    }
    let link = &panel.session.link;
    if link.same_run(&Link::of(&link.pattern)) {
        // The user has undone every change, and is back at the pattern's default run.
        return None;
    }
    let is_from_guide = panel.session.story().guide_reference().is_some();
    if panel.session.story().is_unchanged_original()
        || panel.session.story().has_what_if()
        || is_from_guide
    {
        // An experiment, a chapter or the guide explains its own run.
        return None;
    }
    let body = match differs {
        Some(event) if *event <= panel.session.trace.last() => html! { <>
            { "This run differs from the one before from " }{ event_button(panel, *event) }
            { " on." }
        </> },
        Some(_) => html! { "This run ends sooner than the one before." },
        None => html! { "The run is the same as before the change." },
    };
    Some(notice(panel, "info", "differs", body))
}

/// A notice that says why the run ended, unless it simply ran to completion.
fn end_reason(panel: &Panel) -> Option<Html> {
    let session = &panel.session;
    if session.cursor() < session.trace.last() || session.live().is_some() {
        return None;
    }
    let why = match session.trace.end_reason {
        RunEndReason::NothingPending | RunEndReason::Settled => return None,
        // A solution may depend on a message that stays held back.
        RunEndReason::MessagesHeld if session.exercise().is_some() => return None,
        RunEndReason::MessagesHeld => {
            "The run ends here: what is left is held back or waits at a paused node. Let it go, \
             or resume the node."
        }
        RunEndReason::EventLimit => "The run ends here: it has as many events as a run may have.",
        RunEndReason::MessageLimit => {
            "The run ends here: it has as many messages as a run may have."
        }
        RunEndReason::TimeLimit => "The run ends here: a run may last a week.",
    };
    Some(html! { <p class="notice info" data-test="ended"><span>{ why }</span></p> })
}
