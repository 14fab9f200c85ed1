//! The left column: the way to the experiments, the tasks, the feed with its newest entry on top,
//! and the card.

use super::icons::{glyph, tone};
use super::scoreboard::scoreboard;
use super::tasks::tasks;
use super::timeline::play_hint;
use crate::break_it::{change_card, found_banner, risk_line};
use crate::browser::href;
use crate::panel::Panel;
use crate::story::experiments::ExperimentsFold;
use crate::story::notices::notices;
use crate::text::prose;
use lesson::live::{FeedItem, Outcome, duration};
use session::{Action, Live, Session};
use sim::{Span, Time};
use yew::prelude::*;

/// Maximum number of entries in the feed.
const ENTRIES_MAX: usize = 30;
const REWOUND: &str =
    "This is the past. Acting now discards the later actions, and Undo restores them.";
const HINT: &str =
    "Press a button by the scene, or click anything in it. What you do appears here.";

/// The column.
pub fn column(panel: &Panel, ticks: &[bool]) -> Html {
    let session = &panel.session;
    let Some(run) = session.trace.live() else { return html! {} };
    let (items, now) = (session.acting().feed(ENTRIES_MAX), session.intervention_time());
    let is_fresh = items.len() <= 1;
    let now = if items.iter().any(is_pending) { now } else { Time(0) };
    html! {
        <div class="column live-column" data-test="story">
            <div class="live-room">
                <ExperimentsFold count={session.declared.experiments.len()} />
                if session.story().found_verdict().is_none() {
                    { tasks(session, run, ticks) }
                }
                <div class="live-notices">{ all_notices(panel) }</div>
                // A phone has no room for the hint in the playback bar.
                { play_hint(session, "column-play-hint") }
                <Entries {items} {now} send={panel.send.clone()} />
                if is_fresh {
                    <p class="live-hint">{ HINT }</p>
                }
                // A phone has no room for the scores below the scene.
                { scoreboard(session, "column-scores") }
            </div>
            <div class="live-card">{ change_card(panel) }{ risk_line(panel) }</div>
        </div>
    }
}

fn all_notices(panel: &Panel) -> Html {
    let session = &panel.session;
    html! {
        <>
            { found_banner(panel) }
            { notices(panel) }
            if session.acting().has_reached_limit() {
                <p class="notice info" role="status" data-test="full">
                    <span>{ "This run has reached the lab's limit, so its clock has stopped. " }
                        <a href={href(&session.acting().restart_link())}>{ "Start over" }</a></span>
                </p>
            }
            if session.live().is_some_and(|it| it.is_rewound())
                && session.story().found_verdict().is_none() {
                <p class="notice info" data-test="advice"><span>{ REWOUND }</span></p>
            }
        </>
    }
}

/// The feed's newest entry as running text, for the playback bar.
pub fn latest(session: &Session) -> Html {
    let Some(item) = session.acting().feed(1).pop() else { return html! {} };
    let told = item.lines.iter().rev().find_map(|outcome| match outcome {
        Outcome::Sentence(text) => Some(prose(text)),
        Outcome::Pending(..) => None,
    });
    html! {
        <span class={classes!("live-latest", tone(item.style))} data-test="latest">
            <b>{ &*item.title }</b>{ " " }{ told }</span>
    }
}

/// The feed's newest entry as a heading, with the news at which the run is paused.
pub fn headline(session: &Session) -> Html {
    let Some(item) = session.acting().feed(1).pop() else { return html! {} };
    let news =
        session.acting().pause_summary().filter(|news| *news != item.title).map(Outcome::Sentence);
    html! {
        <div class="live-headline">
            <h1>{ &*item.title }</h1>
            { for news.as_ref().or(item.lines.last())
                .map(|it| outcome(it, session.intervention_time())) }
        </div>
    }
}

/// Whether `item` shows a running time. Other entries do not get the clock, so that they are not
/// rendered again when it moves.
fn is_pending(item: &FeedItem) -> bool {
    item.lines.iter().any(|outcome| matches!(outcome, Outcome::Pending(..)))
}

#[derive(Properties, PartialEq)]
struct EntriesProps {
    items: Vec<FeedItem>,
    now: Time,
    send: Callback<Action>,
}

#[component]
fn Entries(EntriesProps { items, now, send }: &EntriesProps) -> Html {
    let entry = |item: &FeedItem| {
        let now = if is_pending(item) { *now } else { item.time };
        html! { <Entry key={item.id} item={item.clone()} {now} send={send.clone()} /> }
    };
    html! { <ol class="live-feed" data-test="feed">{ for items.iter().map(entry) }</ol> }
}

#[derive(Properties, PartialEq)]
struct EntryProps {
    item: FeedItem,
    now: Time,
    send: Callback<Action>,
}

/// An entry of the feed. A click rewinds to it.
#[component]
fn Entry(EntryProps { item, now, send }: &EntryProps) -> Html {
    let time = item.time;
    let earlier = match item.earlier_repeats {
        0 => None,
        1 => Some("This happened once before.".to_string()),
        times => Some(format!("This happened {times} times before.")),
    };
    html! {
        <li class={tone(item.style)}>
            <i>{ glyph(item.style) }</i>
            <b>{ &*item.title }</b>
            <button title="Rewind to this moment"
                onclick={send.reform(move |_| Action::Live(Live::Seek(time)))}>
                <span class="when">{ duration(Span(time.0)) }</span>
                <span class="rewind">{ "Rewind" }</span>
            </button>
            <div>
                { for item.lines.iter().map(|it| outcome(it, *now)) }
                { for earlier.map(|text| html! { <p class="soft">{ text }</p> }) }
            </div>
        </li>
    }
}

fn outcome(outcome: &Outcome, now: Time) -> Html {
    match outcome {
        Outcome::Sentence(text) => html! { <p>{ prose(text) }</p> },
        Outcome::Pending(state, since) => html! {
            <p class="pending">{ format!("{state} for {} so far", duration(now.since(*since))) }</p>
        },
    }
}
