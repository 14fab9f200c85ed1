//! The left column of a run that was opened from the glossary or "Which pattern when?". A banner
//! keeps the term or the problem on the screen, above a list of what has happened so far. The run
//! plays by itself, up to the event that shows the reason.

use crate::browser::adopt_styles;
use crate::panel::Panel;
use crate::story::{announcement, notes};
use crate::text::{capitalize, prose, time};
use crate::widgets::icon::icon;
use crate::widgets::live_region::LiveRegion;
use crate::widgets::player::reduced_motion;
use patternscope::guide::Page;
use patternscope::guide::reasons::{Explanation, explanation};
use patternscope::guide::write::UrlContext;
use session::{Action, Edit, Move, Play, Session};
use yew::prelude::*;

/// The banner and the list. Closing the banner brings the story back.
#[component]
pub fn Reason(panel: &Panel) -> Html {
    adopt_styles(include_str!("style.css"));
    let session = &panel.session;
    let (id, event) =
        session.story().guide_reference().map_or(("", 0), |reason| (reason.id, reason.event));
    let entry = use_memo(id.to_string(), |id| explanation(id));
    use_effect_with((id.to_string(), event), {
        let (send, is_waiting) =
            (panel.send.clone(), session.cursor() == 0 && !session.is_playing());
        move |_| {
            if is_waiting && event > 0 && !reduced_motion() {
                send.emit(Action::Play(Play::Toggle));
            }
        }
    });
    let close = panel.on(Edit::SetNotes(session.reading.notes().to_vec()));
    html! {
        <>
            <section class="why" aria-label="Why this run" data-test="reason">
                <button class="button square small bare" aria-label="Close, and show the story"
                    data-test="close-reason" onclick={close}>{ icon("cross") }</button>
                { entry.as_ref().as_ref().map_or_else(unknown, banner) }
                if entry.as_ref().as_ref().is_none_or(Explanation::has_run) {
                    { moment(panel, event) }
                }
            </section>
            { announcement(panel) }
            { notes(panel) }
            { happened(session) }
        </>
    }
}

fn banner(entry: &Explanation) -> Html {
    let is_term = entry.page == Page::Glossary;
    // A capital φ is another symbol.
    let is_latin = entry.title.starts_with(|first: char| first.is_ascii());
    html! {
        <>
            <a href={UrlContext::Lab.run(&entry.entry_link())} data-test="reason-back">
                <span aria-hidden="true">{ "← " }</span>
                { if is_term { "Back to the glossary" } else { "Back to Which pattern when?" } }</a>
            <h2>{ if is_latin { capitalize(entry.title) } else { entry.title.to_string() } }</h2>
            <p>{ &entry.text }</p>
            if let Some(diagram) = entry.diagram() {
                <p><a href={UrlContext::Lab.run(diagram)}>{ "See the clocks of a diagram" }</a></p>
            }
        </>
    }
}

fn unknown() -> Html {
    html! { <h2>{ "The guide has no entry for this link" }</h2> }
}

/// Says whether the event that shows the reason is on the screen, or else links to it. The live
/// region is apart, because a screen reader leaves a button out of an announcement.
fn moment(panel: &Panel, event: u32) -> Html {
    const SHOWN: &str = "The picture shows it now.";
    let session = &panel.session;
    let at = time(session.trace.record(event).time);
    let (before, after) = if session.cursor() < event {
        ("The run stops at ", ", where it shows this.")
    } else {
        ("The run showed it at ", ".")
    };
    let is_shown = session.cursor() == event;
    let spoken = if is_shown { SHOWN.to_string() } else { format!("{before}{at}{after}") };
    html! {
        <>
            <p class="why-moment" data-test="moment">
                if is_shown {
                    <b>{ SHOWN }</b>
                } else {
                    { before }
                    <span class="inline" role="button" tabindex="0"
                        onclick={panel.on(Move::To(event))}>{ at }</span>
                    { after }
                }
            </p>
            <LiveRegion text={spoken} test="moment-news" />
        </>
    }
}

/// Whether the chapter's part with this `id` tells of a run other than the open one.
fn is_of_another_run(session: &Session, id: &str) -> bool {
    let mut parts = session.chapter().into_iter().flat_map(|(_, chapter)| &chapter.parts);
    !session.story().is_further_run()
        && parts.any(|part| part.id == id && part.further_run("").is_some())
}

/// Lists the story parts up to the current event, newest first.
fn happened(session: &Session) -> Html {
    let stops = session.story().stops();
    let past = stops.iter().rev().filter(|stop| stop.event <= session.cursor());
    let parts = past.flat_map(|stop| stop.parts.iter().rev().map(|part| (stop.event, part)));
    let items: Vec<Html> = parts
        .filter(|(_, part)| !is_of_another_run(session, part.name))
        .map(|(at, part)| {
            html! {
                <li><b>{ part.title }</b><small>{ time(session.trace.record(at).time) }</small>
                    <p>{ prose(&part.text) }</p></li>
            }
        })
        .collect();
    html! {
        if !items.is_empty() {
            <h3>{ "What happened" }</h3>
            <ol class="why-parts" data-test="happened">{ for items.into_iter() }</ol>
        }
    }
}
