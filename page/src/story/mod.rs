//! Shows the story column: the current part of the story, its question, and the button that
//! continues the story.

pub mod about;
mod chapters;
pub mod closing;
pub mod experiments;
mod notes;
mod notices;
mod paragraph;
pub mod question;

use crate::deferred::{Region, use_deferred};
use crate::lazy::{LazyView, lazy};
use crate::panel::{Highlight, Memo, Panel};
use crate::practice::back_link;
use crate::shortcuts::intercept;
use crate::widgets::experiment::use_experiment;
use crate::widgets::icon::icon;
use crate::widgets::scroll::scroll_into_view;
use paragraph::Paragraph;
use patternscope::lesson::pluralize;
use patternscope::run::trace::NarratedPart;
use patternscope::run::trace::Source;
use patternscope::session::tour::{Page, Stop};
use patternscope::session::{Action, Guess};
use patternscope::view::Target;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

pub use notes::{announcement, notes};

/// Height of the story's progress bars on a phone, in pixels. They are above the current part's
/// text.
const PROGRESS_HEIGHT: f64 = 64.0;

/// The story column. In free play it offers a way back to the story.
#[component]
pub fn Column(panel: &Panel) -> Html {
    let session = use_deferred(&panel.session, Region::Story);
    html! { <Story {session} ..panel.clone() /> }
}

#[component]
fn Story(panel: &Panel) -> Html {
    let session = &panel.session;
    let page = session.page();
    // The number of graded answers to scroll to in the effect below. It is 0 in a chapter, because
    // scrolling to the answers could hide the explanation above them.
    let verdicts = if session.part().is_some() { 0 } else { page.judged.len() };
    let shown = (page.number, verdicts, page.question.is_some());
    use_effect_with(shown, move |&(part, verdicts, has_question)| {
        // Scroll the story text and the graded answer into view, since a short screen can hide
        // them.
        if part > 1 || has_question {
            scroll_into_view(".column > .telling", (PROGRESS_HEIGHT, 0.0));
        }
        scroll_into_view(".progress", (0.0, 0.0));
        if verdicts > 0 {
            scroll_into_view(".verdict", (0.0, 12.0));
        }
    });
    let note = session.notes_now().first().map(|note| note.at);
    use_effect_with(note, |_| scroll_into_view(".column .own-note", (0.0, 12.0)));
    // When the run changes, scroll to the notice about the change, which is above the story. The
    // notice for teachers below an exercise is permanent, so it does not count.
    let experiment = use_experiment(&session.link);
    use_effect_with(experiment, |_| scroll_into_view(".notice:not(.assign > *)", (0.0, 0.0)));
    html! {
        <>
            <div class="column" data-test="story">
                { back_link() }
                { notices::notices(panel) }
                if session.exercise.is_none() && !session.hides_story() {
                    <Memo panel={panel.clone()}
                        view={experiments::current_experiment as fn(&Panel) -> Html} />
                }
                if session.story.is_some() {
                    { free_play(panel, &page) }
                    { notes(panel) }
                } else if session.exercise.is_some() {
                    { announcement(panel) }
                    { notes(panel) }
                    { lazy(LazyView::Solve, panel) }
                } else if session.hides_story() {
                    { current_part(panel, &page) }
                } else {
                    { progress(panel, &page) }
                    { current_part(panel, &page) }
                    { question::earlier_answers(panel, &page.earlier) }
                    if session.cursor == session.trace.last() && session.chapter().is_none() {
                        { lazy(LazyView::End, panel) }
                    }
                }
            </div>
            if session.story.is_none() && session.exercise.is_none() {
                { step_buttons(panel) }
            }
        </>
    }
}

/// The column in free play, with buttons that return to the story.
fn free_play(panel: &Panel, page: &Page) -> Html {
    let mut acts = panel.session.trace.acts.iter();
    let is_scripted = acts.any(|act| matches!(act.source, Source::Script(_)) && !act.skipped);
    html! {
        <div class="telling free" data-test="free">
            <h2>{ "Free play" }</h2>
            <p>{ "No questions, and nothing to follow. Change what you like, and break what you \
                can." }</p>
            <ul class="ideas">
                <li>{ "Click a node to crash it, pause it or give it a command." }</li>
                <li>{ "Draw a line across the stage to split the network." }</li>
                <li>{ "Drag the head of an arrow to delay a message." }</li>
                <li>{ "Switch a rule off in the algorithm, and see what it was for." }</li>
            </ul>
            if is_scripted && panel.session.exercise.is_none() {
                <p class="hint">
                    { "The story's own requests and faults still happen. " }
                    <button class="button small" data-test="skip-script"
                        onclick={panel.on(Action::SkipScript)}>{ "Remove them" }</button>
                </p>
            }
            { for page.judged.iter().map(|one| question::graded_answer(panel, one)) }
            { question::earlier_answers(panel, &page.earlier) }
            if panel.session.is_own_run() {
                <button class="button primary" data-test="tell"
                    onclick={panel.on(Action::Tell)}>{ "Tell the story of this run" }</button>
                <button class="button" data-test="back-to-story"
                    onclick={panel.on(Action::BackToStory)}>{ "Back to the run before" }</button>
            } else {
                <button class="button primary" data-test="back-to-story"
                    onclick={panel.on(Action::BackToStory)}>{ "Back to the story" }</button>
            }
        </div>
    }
}

/// The current part of the story, with its question and graded answers. During an exercise, it
/// shows the task instead.
pub fn current_part(panel: &Panel, page: &Page) -> Html {
    if let Some(exercise) = &panel.session.exercise {
        return html! {
            <section class="telling" aria-label="Exercise">
                { announcement(panel) }
                <h2>{ if exercise.is_custom() { "Your task" } else { &exercise.title } }</h2>
                <p>{ &exercise.task }</p>
                if exercise.is_custom() { { lazy(LazyView::Goals, panel) } }
                { notes(panel) }
            </section>
        };
    }
    let about = panel.session.declared.about;
    if panel.session.hides_story() {
        return html! {
            <section class="telling" aria-label="Notes">
                <h2>{ about.title }</h2>
                { announcement(panel) }
                { notes(panel) }
            </section>
        };
    }
    let part = |part: &&NarratedPart| {
        html! {
            <>
                <h2>{ part.title }</h2>
                <Paragraph text={part.text.clone()} panel={panel.clone()} />
                { for panel.session.part().map(|part| chapters::extras(panel, part)) }
            </>
        }
    };
    html! {
        <section class="telling" aria-label="The story so far">
            { announcement(panel) }
            if page.parts.is_empty() && page.number == 0 {
                if let Some(experiment) = panel.session.experiment() {
                    <p class="watch">{ experiment.watch }</p>
                } else {
                    <h2>{ about.scenario }</h2>
                    <p data-test="beat-text">{ about.idea }</p>
                }
            }
            { for page.parts.iter().map(part) }
            { for page.judged.iter().map(|one| question::graded_answer(panel, one)) }
            if let Some(result) = panel.session.experiment_result() {
                <p class="experiment-result" data-test="experiment-result">
                    <b>{ "Result: " }</b>{ result }</p>
            }
            { notes(panel) }
            if let Some(open_question) = &page.question {
                { question::question(panel, open_question) }
            }
        </section>
    }
}

/// The story's progress bar, and the list of the parts reached so far. The bar has one segment for
/// each stop, which is an event at which story parts are shown.
pub fn progress(panel: &Panel, page: &Page) -> Html {
    let session = &panel.session;
    let stops = session.stops();
    let bar = |(number, stop): (usize, &Stop)| {
        let class = match number.cmp(&page.number) {
            std::cmp::Ordering::Less => "bar done",
            std::cmp::Ordering::Equal => "bar now",
            std::cmp::Ordering::Greater => "bar",
        };
        let Highlight { enter, leave, class: highlight_class } =
            panel.highlight(Some(Target::Event(stop.at)));
        html! {
            <i class={classes!(class, highlight_class)} data-test="beat" onpointerenter={enter}
                onpointerleave={leave} onclick={panel.on(go_to_stop(panel, stop))}></i>
        }
    };
    // Hidden from screen readers, because the list of parts has the same links.
    let bars =
        html! { <div class="bars" aria-hidden="true">{ for (1..).zip(&stops).map(bar) }</div> };
    html! {
        <div class="progress">
            if session.storyboard().is_some() && session.experiment().is_none() {
                { chapters::chapters(session, &bars) }
            }
            if session.chapter().is_none() {
                { bars }
            }
            if !stops.is_empty() {
                <Parts ..panel.clone() />
            }
        </div>
    }
}

/// Returns the action that goes to `stop`. In a chapter, several stops can share an event. The
/// event number is then ambiguous, so the action opens a link that names the part.
fn go_to_stop(panel: &Panel, stop: &Stop) -> Action {
    match panel.session.link_to_part(stop.parts[0].name) {
        Some(link) => Action::Open(Box::new(link)),
        None => Action::Go(stop.at),
    }
}

/// The "Part 2 of 5" counter, which expands into a list of the parts reached so far. The list
/// closes when the user picks a part or presses Escape.
#[component]
fn Parts(panel: &Panel) -> Html {
    let list = use_node_ref();
    {
        let list = list.clone();
        use_effect_with((), move |()| {
            // Intercept Escape, so that it does not also clear the selection or end a presentation.
            let handler = move |action: Action| action == Action::Escape && collapse(&list);
            let listener = intercept(Callback::from(handler));
            move || drop(listener)
        });
    }
    let session = &panel.session;
    let stops = session.stops();
    let reached: Vec<&Stop> = stops.iter().take(session.page().number).collect();
    let item = |(stop, part): (&Stop, &&NarratedPart)| {
        let (list, send, action) = (list.clone(), panel.send.clone(), go_to_stop(panel, stop));
        let onclick = move |_: MouseEvent| {
            collapse(&list);
            send.emit(action.clone());
        };
        html! { <li><button class="plain" {onclick}>{ part.title }</button></li> }
    };
    let items = reached.iter().flat_map(|stop| stop.parts.iter().map(|part| (*stop, part)));
    let count = match reached.len() {
        0 => pluralize(stops.len() as u64, "part"),
        number => format!("Part {number} of {}", stops.len()),
    };
    html! {
        <details ref={list.clone()}>
            <summary data-test="beat-count">{ count }</summary>
            <ol class="parts">{ for items.map(item) }</ol>
        </details>
    }
}

/// Closes the `<details>` element `list` and moves the focus to its summary. Returns `false` if it
/// was not open.
fn collapse(list: &NodeRef) -> bool {
    let Some(list) = list.cast::<Element>().filter(|list| list.has_attribute("open")) else {
        return false;
    };
    let _ = list.remove_attribute("open");
    let opener = list.query_selector("summary").ok().flatten();
    if let Some(opener) = opener.and_then(|opener| opener.dyn_into::<HtmlElement>().ok()) {
        let _ = opener.focus();
    }
    true
}

/// The Back and Next buttons, which always stay in the same place.
pub fn step_buttons(panel: &Panel) -> Html {
    let session = &panel.session;
    let is_first = session.cursor <= if session.hides_story() { 0 } else { session.trace.opening };
    html! {
        <div class="steps">
            <button class="button" data-test="beat-back" disabled={is_first}
                onclick={panel.on(Action::Beat(-1))}>{ "Back" }</button>
            { next_button(panel, "beat-next") }
        </div>
    }
}

/// The button that advances the story. It is not the primary button while a question is open.
pub fn next_button(panel: &Panel, test: &'static str) -> Html {
    let session = &panel.session;
    let last = session.trace.last();
    let (has_question, is_at_end) = (session.question(), session.cursor == last);
    let next = session.next_stop();
    let is_note = session.notes().iter().any(|note| note.at == next && note.stops);
    let more = !session.hides_story() && session.stops().iter().any(|stop| stop.at == next);
    let label = match has_question {
        Some(_) => "Skip question",
        None if session.playing => "Skip the wait",
        None if session.next_chapter().is_some() => "Next chapter",
        None if session.ends_chapter() => "What you have seen",
        None if session.has_another_part_here() => "Next part",
        None if is_at_end && session.hides_story() => "Play again",
        None if is_at_end => "What you have seen",
        None if more => "Next part",
        None if is_note => "Next note",
        None if next == last => "Play to the end",
        None => "See the answer",
    };
    let action = match has_question {
        Some((part, _)) if !session.playing => Action::Guess(part.name, Guess::Skipped),
        _ if is_at_end && session.hides_story() => Action::TogglePlay,
        _ => Action::Onward,
    };
    let class = classes!("button", "next", has_question.is_none().then_some("primary"));
    html! {
        <button {class} data-test={test} onclick={panel.on(action)}>
            { label }{ if has_question.is_none() { icon("right") } else { html! {} } }</button>
    }
}

/// The section at the end of a run: experiments to try, parts that did not occur, and "About".
pub fn end(panel: &Panel) -> Html {
    let session = &panel.session;
    let missed: Vec<&NarratedPart> =
        session.trace.beats.iter().filter(|part| part.at.is_none()).collect();
    let part = |part: &&NarratedPart| {
        html! {
            <li><b>{ part.title }</b>{ ". " }<em>{ "Not this time. " }</em>{ &part.text }</li>
        }
    };
    html! {
        <section class="end" aria-labelledby="end-title" data-test="end">
            <h2 id="end-title">{ "Try it yourself" }</h2>
            <Memo panel={panel.clone()} view={experiments::suggestions as fn(&Panel) -> Html} />
            <p><button class="inline" data-test="again" onclick={panel.on(Action::Home)}>
                { "Play the story again" }</button></p>
            if !missed.is_empty() {
                <details data-test="not-told">
                    <summary>{ format!("What did not happen this time: {}", missed.len()) }
                    </summary>
                    <ul class="missed">{ for missed.iter().map(part) }</ul>
                </details>
            }
            <Memo panel={panel.clone()} view={about::about as fn(&Panel) -> Html} />
        </section>
    }
}
