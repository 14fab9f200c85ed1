//! The page "Practice for an interview". The reader answers a question, compares with the guide's
//! answer, and ticks the points that they made. `src/guide/interview.rs` has the questions and the
//! address, and `crates/saved_work/src/progress/mod.rs` decides when a question comes up again.

mod answer;
mod list;
mod plan;
mod reply;

use crate::app::{navigate, reopen};
use crate::browser::{adopt_styles, find, focus, href, is_narrow};
use crate::context::AppContext;
use crate::owner::tab;
use crate::widgets::icon::icon;
use crate::widgets::size::use_size;
use answer::Answer;
use lesson::draw::Room;
use lesson::link::Link;
use patternscope::guide::interview::{Place, Question, Shown, questions_to_ask};
use reply::{ReplyHandle, use_reply};
use std::cell::RefCell;
use web_sys::{ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

thread_local! {
    /// The ids of the questions that were left without a saved result, until the page is reloaded.
    static SKIPPED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Returns the question of `topic` that is due, other than the one with the id `current`.
fn due_question(topic: &str, current: &str) -> Question {
    let progress = tab().progress();
    let mut all = questions_to_ask(topic, &progress);
    let ids: Vec<String> = all.iter().map(Question::id).collect();
    let at = SKIPPED.with_borrow_mut(|skipped| progress.next_after(&ids, current, skipped));
    all.swap_remove(at)
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub context: AppContext,
    pub link: Link,
}

#[component]
pub fn Practice(Props { context, link }: &Props) -> Html {
    adopt_styles(include_str!("style.css"));
    let opened = use_memo(link.clone(), |link| {
        let (mut place, unknown) = Place::read(link);
        let question = place.question.get_or_insert_with(|| due_question(&place.topic, "")).clone();
        (place, question, unknown)
    });
    let (place, question, unknown) = &*opened;
    let reply = &use_reply(question.id());
    let presses = &use_state(|| 0);
    // A resize may move the run between the columns.
    let root = use_node_ref();
    let room = whiteboard_room(use_size(&root));
    use_attention(question.id(), place.shown);
    let answer =
        place.shown.map(|shown| Answer { context, place, question, reply, shown, room, presses });
    let progress = tab().progress();
    let way_back = |after: &Question| {
        html! {
            <a class="quiet way-back" href={href(&place.asking(after).comparing().link())}
                data-test="way-back">
                { icon("previous") }{ format!("Back to “{}”", after.section.title) }</a>
        }
    };
    html! {
        <main class={classes!("practice", answer.is_some().then_some("compared"))} ref={root}
            data-test="practice">
            <div class="practice-own">
                <div class="practice-text">
                    <list::TopLine context={context.clone()} place={place.clone()}
                        current={question.clone()} progress={progress.clone()} />
                    if !unknown.is_empty() {
                        <p class="notice warn" role="status" data-test="complaints">
                            { format!("The link names something that does not exist, which is \
                                ignored: {}", unknown.join(", ")) }</p>
                    }
                    if let Some(after) = &place.after { { way_back(after) } }
                    <h1 class="practice-asked" tabindex="-1" data-test="asked">
                        { format!("“{}”", question.section.title) }</h1>
                    { reply.field(question) }
                    if let Some(answer) = &answer {
                        { answer.points(is_narrow().then(|| answer.picture())) }
                        if is_narrow() { { answer.follow_ups() } }
                    }
                </div>
                { buttons(place, question, reply) }
            </div>
            <div class="practice-side">
                if let Some(answer) = &answer {
                    if !is_narrow() { { answer.picture() }{ answer.follow_ups() } }
                } else {
                    <plan::Plan {progress} />
                }
            </div>
        </main>
    }
}

/// Chooses the whiteboard's layout for a page of this size. A low one must leave room for the run.
fn whiteboard_room((width, height): (f64, f64)) -> Room {
    if is_narrow() {
        if width < 700.0 { Room::Narrow } else { Room::Wide }
    } else if height < 700.0 {
        Room::Presenting
    } else {
        Room::Wide
    }
}

/// Moves the focus to a new question or a newly shown answer, and scrolls to the chosen point.
#[hook]
fn use_attention(question: String, shown: Option<Shown>) {
    let before = use_mut_ref(|| (question.clone(), shown.is_some()));
    use_effect_with((question, shown), move |(question, shown)| {
        let (last_question, was_shown) = before.replace((question.clone(), shown.is_some()));
        let is_choosing_topic = find(".question-list select:focus").is_some();
        if last_question != *question && !is_choosing_topic {
            focus(".practice-asked");
        } else if shown.is_some() && !was_shown {
            focus(".practice-ticked");
        }
        // A point that holds its whiteboard and its run is higher than a phone's screen.
        let is_tall = find(".playing > .with-board").is_some();
        let edge =
            if is_tall { ScrollLogicalPosition::Start } else { ScrollLogicalPosition::Nearest };
        scroll_to(".answer-points > .playing", edge);
        scroll_to(".finished-design, .practice-side .whiteboard", ScrollLogicalPosition::Nearest);
    });
}

fn scroll_to(css: &str, edge: ScrollLogicalPosition) {
    if let Some(element) = find(css) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(edge);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

fn buttons(place: &Place, question: &Question, reply: &ReplyHandle) -> Html {
    // Leaves for the next question, and records whether this one went well, if that is known.
    let leave = |went_well: Option<bool>| {
        let (place, id) = (place.clone(), question.id());
        move |_: MouseEvent| {
            went_well.inspect(|well| tab().change_progress(|it| it.answered(&id, *well)));
            SKIPPED.with_borrow_mut(|skipped| {
                skipped.retain(|other| *other != id);
                if went_well.is_none() || tab().progress().result(&id).is_none() {
                    skipped.push(id.clone());
                }
            });
            navigate(&place.asking(&due_question(&place.topic, &id)).link());
        }
    };
    let compared = href(&place.comparing().link());
    html! {
        <div class="practice-buttons">
            if place.shown.is_some() {
                <button class="button" data-test="went-badly" onclick={leave(Some(false))}>
                    { "Ask me again later" }</button>
                <button class="button primary" data-test="next-question"
                    onclick={leave(Some(reply.get().went_well(&question.points())))}>
                    { "Next question" }{ icon("right") }</button>
            } else {
                <button class="button" data-test="skip-question" onclick={leave(None)}>
                    { "Skip" }</button>
                <button class="button primary" data-test="compare"
                    onclick={move |_| reopen(&compared)}>{ "Compare with an answer" }</button>
            }
        </div>
    }
}
