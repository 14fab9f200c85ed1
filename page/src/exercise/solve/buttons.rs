//! The buttons below an exercise. A student's main button hands the solution in. For anyone else it
//! opens the next exercise, and the buttons for a course are folded.

use super::{exercises_source, siblings};
use crate::browser::href;
use crate::exercise::copy_links::{Assign, HandIn};
use crate::owner::tab;
use crate::panel::Panel;
use crate::worksheet::next_button;
use course::exercise::Exercise;
use course::exercise::assignment::{base_name, student_of};
use lesson::link::Link;
use patternscope::guide::{Page, offered_links};
use session::Edit;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub solved: bool,
}

#[component]
pub fn Buttons(Props { panel, solved }: &Props) -> Html {
    let Some(exercise) = panel.session.exercise() else { return html! {} };
    let pattern = panel.session.trace.pattern;
    let next_item = next_button("button to-next", "next-exercise");
    let is_coursework = next_item.is_some()
        || tab().is_assessed()
        || exercise.is_custom()
        || student_of(&exercise.id).is_some();
    html! {
        <>
            // This row is sticky, so Next is in view however long the explanation is.
            <div class={classes!("steps", solved.then_some("solved"))}>
                <button class="button" data-test="start-again" onclick={panel.on(Edit::Reset)}>
                    { "Start again" }</button>
                if is_coursework {
                    <HandIn panel={panel.clone()} solved={*solved} />
                    if *solved {
                        { next_item.or_else(|| next_link(pattern, exercise, "to-next", "Next")) }
                    }
                } else if *solved {
                    { next_link(pattern, exercise, "next primary", "Next exercise")
                        .unwrap_or_else(list_link) }
                }
            </div>
            if !is_coursework {
                <details class="assign">
                    <summary data-test="course-buttons">{ "For a course" }</summary>
                    <HandIn panel={panel.clone()} solved=false />
                    <Assign {pattern} exercises={exercises_source(pattern)}
                        id={exercise.id.clone()} />
                </details>
            }
        </>
    }
}

/// The link to the exercise after `solved`, if there is one.
fn next_link(pattern: &str, solved: &Exercise, class: &'static str, text: &str) -> Option<Html> {
    let all = siblings(pattern);
    let next = all.iter().skip_while(|it| it.id != base_name(&solved.id)).nth(1)?;
    let link = offered_links::exercise(pattern, &next.id);
    let label = format!("{text}: {}", next.title);
    Some(html! {
        <a class={classes!("button", "next-exercise", class)}
            data-test="next-exercise" href={href(&link)}
            title={label.clone()} aria-label={label}>{ text }</a>
    })
}

/// The link that follows a pattern's last exercise.
fn list_link() -> Html {
    html! {
        <a class="button next primary next-exercise" data-test="next-exercise"
            href={href(&Link::of(Page::Exercises.name()))}>{ "More exercises" }</a>
    }
}
