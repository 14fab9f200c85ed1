//! The tab "What happened": the verdict, the tally of a test, and the run's events in order.

use super::icons::{BOOK, HOURGLASS, outline};
use super::outcome::{Finding, Outcome, Tried};
use super::playback::is_case;
use super::screen::{Command, View};
use super::{engine_error, number_of, task_of, with_code_spans};
use crate::browser::window;
use crate::free_play::icons::{glyph, tone};
use crate::story::notices::notices;
use crate::widgets::icon::icon;
use crate::widgets::scroll::scroll_into_view;
use challenges::check::{Cost, RUNS};
use challenges::texts::card;
use patternscope::lesson::{sort_by_key, with_thousands_separators};
use patternscope::live::{self, FeedItem, Style, duration};
use patternscope::session::{Action, Span};
use yew::prelude::*;

/// Maximum number of entries in the feed.
const ENTRIES_MAX: usize = 120;

pub fn count(number: u32) -> String {
    with_thousands_separators(number as usize)
}

/// The problems with the link or the engine.
pub fn warnings(view: &View) -> Html {
    let reload = |_: MouseEvent| drop(window().location().reload());
    html! {
        <>
            if let Some(error) = engine_error() {
                <p class="notice bad" role="alert" data-test="no-engine">
                    <span>{ error }</span>
                    <button class="button small" onclick={reload}>{ "Try again" }</button>
                </p>
            }
            { notices(&view.panel) }
        </>
    }
}

/// The text that a screen reader speaks when the outcome changes.
pub fn announcement(outcome: &Outcome) -> String {
    match outcome {
        Outcome::None => String::new(),
        Outcome::Testing(_) => "Testing your code.".to_string(),
        Outcome::Lost => "The test could not be loaded.".to_string(),
        Outcome::Passed { runs, .. } => format!("Passed {} runs with faults.", count(*runs)),
        // Typing changes the heading, which is not worth an announcement.
        Outcome::Failed(it) => format!("Failed. {}. {}", it.title, it.text),
        Outcome::CasePasses => "This case passes now.".to_string(),
    }
}

pub fn result(view: &View) -> Html {
    html! {
        <>
            { verdict(view) }
            { match &view.outcome {
                Outcome::Testing(tried) => tally("Tried so far", tried),
                Outcome::Passed { tried, costs, .. } => html! { <>
                    { tally("What was tried", tried) }
                    { cost_table(costs) }
                    { lesson_link(view) }
                </> },
                _ => feed(view),
            } }
        </>
    }
}

pub fn lesson_link(view: &View) -> Html {
    let Some((pattern, title)) = card(view.challenge.name()).map(|card| card.lesson) else {
        return html! {};
    };
    html! {
        <a class="write-link" href={format!("#/{pattern}")}>
            { outline(BOOK) }{ format!("Lesson: {title}") }</a>
    }
}

/// The card with the verdict, if there is one.
pub fn verdict(view: &View) -> Html {
    let text = |text: &str| html! { <p>{ with_code_spans(text) }</p> };
    let (state, mark, heading, title, body) = match &view.outcome {
        Outcome::None => return html! {},
        Outcome::Testing(_) => (
            "testing",
            outline(HOURGLASS),
            "Testing your code".to_string(),
            "No failure so far".to_string(),
            text("Each run has its own requests and faults. The test stops if one fails."),
        ),
        Outcome::Lost => (
            "failed",
            icon("cross"),
            "No verdict".to_string(),
            "The test could not be loaded".to_string(),
            text("Check your connection, and test again."),
        ),
        Outcome::Passed { runs, .. } => (
            "passed",
            icon("check"),
            if view.draft.is_foreign {
                "The code of this link".to_string()
            } else {
                format!("Challenge {} is done", number_of(view.challenge))
            },
            format!("Passed {} runs with faults", count(*runs)),
            text(&format!("{} This is a test, not a proof.", task_of(view.challenge).passed)),
        ),
        Outcome::Failed(it) => {
            ("failed", icon("cross"), it.heading.clone(), it.title.clone(), evidence(view, it))
        }
        Outcome::CasePasses => (
            "fixed",
            icon("check"),
            "The same requests and faults".to_string(),
            "No guarantee broke in this case".to_string(),
            text(&format!("That is one run. Test it to try {}.", count(RUNS))),
        ),
    };
    html! {
        <div class="write-verdict" data-state={state} data-test="verdict">
            <small>{ mark }{ heading }</small><h2>{ title }</h2>{ body }
        </div>
    }
}

/// The answers that conflict, and the explanation. They quote the program, so they stay plain.
fn evidence(view: &View, finding: &Finding) -> Html {
    html! {
        <>
            if !finding.exhibits.is_empty() {
                <ul class="write-exhibits">
                    { for finding.exhibits.iter().map(|it| html! {
                        <li>{ &it.label }<code>{ &it.value }</code></li>
                    }) }
                </ul>
            }
            <p>{ &finding.text }</p>
            if let Some(line) = finding.line {
                <button class="write-link" data-test="go-to-line"
                    onclick={view.on(Command::GoToLine(line))}>
                    { format!("Go to line {line}") }{ icon("right") }</button>
            }
        </>
    }
}

fn tally(title: &'static str, tried: &Tried) -> Html {
    html! {
        <table class="write-tally">
            <caption>{ title }</caption>
            <tbody>{ for tried.iter().map(|(label, number)| html! {
                <tr><th scope="row">{ *label }</th><td>{ count(*number) }</td></tr>
            }) }</tbody>
        </table>
    }
}

fn cost_table(costs: &[Cost]) -> Html {
    html! {
        <table class="write-tally write-costs" data-test="costs">
            <thead><tr>
                <th>{ "Costs, without faults" }</th><th>{ "You" }</th><th>{ "Reference" }</th>
            </tr></thead>
            <tbody>{ for costs.iter().map(|cost| html! {
                <tr><th scope="row">{ &*cost.label }</th><td><b>{ &*cost.yours }</b></td>
                    <td>{ &*cost.reference }</td></tr>
            }) }</tbody>
        </table>
    }
}

/// The events, oldest first. A case lists them all, even while it replays.
fn feed(view: &View) -> Html {
    let session = &view.panel.session;
    let (Some(run), Some(clock)) = (session.trace.live(), session.live) else { return html! {} };
    let is_case = is_case(&session.link);
    let end = if is_case { clock.present } else { clock.now };
    let end = match &view.failure {
        Some(failure) if clock.now <= failure.violation.time => {
            let is_shown = is_case || session.cursor >= failure.decisive_event;
            if is_shown { failure.violation.time } else { end }
        }
        _ => end,
    };
    let mut items = run.journal.feed_at(session.trace.event_at(end), end, ENTRIES_MAX);
    items.retain(|item| !is_case || item.id > 0);
    items.reverse();
    if is_case {
        // A test sets up the fault of a message just before the step that sends it.
        let rank = |style| [Style::Split, Style::Incident].iter().position(|it| *it == style);
        sort_by_key(&mut items, |item| (item.time, rank(item.style)));
    }
    let current = items.iter().rfind(|item| item.time <= clock.now).map(|item| item.id);
    let entry = |item: &FeedItem| {
        let title = match item.title.strip_prefix("You ").filter(|_| is_case) {
            Some(rest) => format!("The test {rest}"),
            None => item.title.to_string(),
        };
        let outcome = |outcome: &live::Outcome| match outcome {
            live::Outcome::Told(text) => html! { <p>{ &**text }</p> },
            live::Outcome::Pending(state, since) => html! {
                <p class="pending">{ format!("{state} for {}", duration(end.since(*since))) }</p>
            },
        };
        html! {
            <li key={item.id} class={tone(item.style)}
                aria-current={(Some(item.id) == current).then_some("step")}>
                <i>{ glyph(item.style) }</i><b>{ title }</b>
                <button title="Go to this moment"
                    onclick={view.panel.on(Action::Go(session.trace.event_at(item.time)))}>
                    { duration(Span(item.time.0)) }</button>
                <div>{ for item.outcomes.iter().map(outcome) }</div>
            </li>
        }
    };
    html! {
        <div class="write-feed">
            if let Outcome::Failed(Finding { size: Some((requests, faults)), .. }) = view.outcome {
                <h3>{ "The run, shortened" }<span>
                    { format!("{}, {}", counted(requests, "request"), counted(faults, "fault")) }
                </span></h3>
            }
            <ol class="live-feed" data-test="feed">{ for items.iter().map(entry) }</ol>
            <Follow {current} count={items.len()} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct FollowProps {
    current: Option<u32>,
    count: usize,
}

/// Keeps the feed's current entry in view, with room for the next one.
#[component]
fn Follow(FollowProps { current, count }: &FollowProps) -> Html {
    use_effect_with((*current, *count), |_| {
        scroll_into_view(".write-feed [aria-current]", (0.0, 90.0));
    });
    html! {}
}

fn counted(number: u32, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
