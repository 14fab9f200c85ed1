//! Lays out a run that is embedded in another page's iframe. The layout has the stage and, for an
//! exercise, the task. It can also show the diagram, the story or the algorithm. The values of the
//! `embed=` parameter are in `crates/session/src/opening/embed.rs`. `share/embed.rs` writes the
//! iframe code.

use crate::browser::adopt_base_styles;
use crate::lazy::{Lazy, LazyView, lazy, trade_off};
use crate::panel::Panel;
use crate::playback_controls::embedded_bar;
use crate::stage::subtitle::subtitle;
use crate::stage::{Props, Stage, lanes_style};
use crate::story;
use crate::trade_offs::Part;
use crate::what_if::what_if_card;
use course::exercise::assignment::{is_assignment, student_of};
use lesson::chunk;
use lesson::split::Chunk;
use session::{Edit, Embed};
use yew::prelude::*;

/// The layout for embedding in an iframe, which loads by itself with a link that asks for it.
pub const CHUNK: Chunk<fn(&Props, Embed) -> Html> =
    chunk!("embedded", fn(&Props, Embed) -> Html, embedded);

fn embedded(props: &Props, part: Embed) -> Html {
    adopt_base_styles(include_str!("embedded.css"));
    let (session, panel) = (&props.session, props.panel());
    if session.settings().demonstration_spec().is_some() {
        return html! { <div class="show-alone">{ trade_off(Part::ShowMe, &panel) }</div> };
    }
    let class = classes!("embedded", format!("part-{}", part.link_keyword()));
    let id = session.exercise().map_or("", |exercise| &exercise.id);
    let has_student = student_of(id).is_some();
    let asks_for_id = is_assignment(id) && !has_student;
    // Show the exercise's task above the stage. This is not needed with `Embed::Story`, which shows
    // the task in place of the story.
    let exercise = session.exercise().filter(|_| part != Embed::Story);
    let with_card = session.story().has_what_if().then_some("with-card");
    html! {
        <div {class} style={lanes_style(session)}>
            if session.exercise().is_some() {
                <section class="task" aria-label="Task" data-test="task">
                    if let Some(exercise) = exercise {
                        if exercise.is_custom() {
                            { &exercise.task }{ lazy(LazyView::Goals, &panel) }
                        } else {
                            <b>{ &exercise.title }{ ". " }</b>{ &exercise.task }
                        }
                    }
                    { if asks_for_id { lazy(LazyView::Assignment, &panel) } else { tries(&panel) } }
                </section>
            }
            <main class={classes!("middle", has_student.then_some("with-verdict"))}>
                <h1 class="hidden">{ session.declared.about.title }</h1>
                <Stage ..props.clone() />
                { subtitle(props) }
                if has_student { <div class="task">{ lazy(LazyView::Assignment, &panel) }</div> }
                { match part {
                    Embed::Run | Embed::Chart => html! {
                        <>
                            { story::announcement(&panel) }{ story::notes(&panel) }
                            <Lazy view={LazyView::Diagram(props.clone())} />
                        </>
                    },
                    Embed::Story => html! {
                        <div class={classes!("column", with_card)}>
                            { story_bar(&panel) }
                            { story::current_part(&panel, &session.story().panel_content()) }
                            { what_if_card(&panel) }
                        </div>
                    },
                    Embed::Code => lazy(LazyView::Listing, &panel),
                } }
            </main>
            { embedded_bar(&panel) }
        </div>
    }
}

/// The hint on how to act in an exercise, and the buttons that take a try back.
fn tries(panel: &Panel) -> Html {
    let latest = panel.session.link.interventions.len().checked_sub(1);
    html! {
        <div class="tries">
            <span data-test="tip">{ panel.session.acting().gesture_hints().join(" ") }</span>
            <button class="button small" data-test="take-back" disabled={latest.is_none()}
                onclick={latest.map(|it| panel.on(Edit::Remove(it as u32)))}>
                { "Undo" }</button>
            <button class="button small" data-test="start-again" onclick={panel.on(Edit::Reset)}>
                { "Start again" }</button>
        </div>
    }
}

/// The number of the story's part, and the button that leads to the next.
fn story_bar(panel: &Panel) -> Html {
    let session = &panel.session;
    let page = session.story().panel_content();
    html! {
        if session.follows_story() && page.total_stops > 0 {
            <div class="story-bar">
                <p class="part-count">
                    <span data-test="beat-count">{ story::part_number(session, &page) }</span>
                    if session.story().has_just_switched_run() {
                        <span class="new-run" data-test="new-run">{ "A new run starts here" }</span>
                    }
                </p>
                { story::next_button(panel, "beat-next") }
            </div>
        }
    }
}
