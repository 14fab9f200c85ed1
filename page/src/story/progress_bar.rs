//! The story's progress bar, and the line "Part 2 of 5" and **Replay** above the part's title.

use super::chapters;
use super::current_part::parts_behind;
use crate::panel::{Highlight, Panel};
use crate::widgets::icon::icon;
use lesson::pluralize;
use session::tour::{PanelContent, Stop};
use session::{Action, Move, NarrationSource, Session};
use view::Target;
use yew::prelude::*;

/// The story's progress bar. It has one segment for each stop, which is an event at which story
/// parts are shown.
pub fn progress(panel: &Panel, page: &PanelContent) -> Html {
    let session = &panel.session;
    let stops = session.story().listed_stops();
    let bar = |(number, stop): (usize, &Stop)| {
        let class = match number.cmp(&page.stop_number) {
            std::cmp::Ordering::Less => "bar done",
            std::cmp::Ordering::Equal => "bar now",
            std::cmp::Ordering::Greater => "bar",
        };
        let Highlight { enter, leave, class: highlight_class } =
            panel.highlight(Some(Target::Event(stop.event)));
        let title = (number <= page.stop_number).then(|| stop.parts[0].title);
        html! {
            <i class={classes!(class, highlight_class)} data-test="beat" onpointerenter={enter}
                onpointerleave={leave} {title} onclick={panel.on(go_to_stop(panel, stop))}></i>
        }
    };
    let segments = (1..).zip(&stops).map(bar);
    let has_chapter = session.chapter().is_some();
    let has_own_story = session.story().original_experiment().is_some()
        || session.story().follows_found_run_story();
    // Hidden from screen readers, because Back and Next lead to the same parts.
    let bars = html! { <div class="bars" aria-hidden="true">{ for segments }</div> };
    html! {
        <div class="progress">
            if session.storyboard().is_some() && !has_own_story {
                { chapters::chapters(session, &bars) }
            }
            if !has_chapter {
                { bars }
            }
            if !stops.is_empty() {
                <p class="part-count" data-test="beat-count">{ count(panel, page) }</p>
                { replay_button(panel) }
            }
        </div>
    }
}

/// Returns the action that goes to `stop`. In a chapter, several stops can share an event. The
/// event number is then ambiguous, so the action opens a link that names the part.
fn go_to_stop(panel: &Panel, stop: &Stop) -> Action {
    match panel.session.story().link_to_part(stop.parts[0].name) {
        Some(link) => Action::Open(Box::new(link)),
        None => Action::Move(Move::To(stop.event)),
    }
}

/// Returns the place in the story: "Part 2 of 5".
pub fn part_number(session: &Session, page: &PanelContent) -> String {
    let is_told = |stop: &Stop, part| std::ptr::eq(stop.parts[0], part);
    let behind = parts_behind(session).first().and_then(|part| {
        session.story().listed_stops().iter().position(|stop| is_told(stop, *part))
    });
    match (page.stop_number, page.total_stops) {
        (_, all) if let Some(index) = behind => format!("After part {} of {all}", index + 1),
        (0, all) => pluralize(all as u64, "part"),
        (number, all) if session.playback().is_part_still_untold(page) => {
            format!("On the way to part {number} of {all}")
        }
        (number, all)
            if session.follows_story()
                && session.story().narration_source() != NarrationSource::Part =>
        {
            format!("After part {number} of {all}")
        }
        (number, all) => format!("Part {number} of {all}"),
    }
}

fn count(panel: &Panel, page: &PanelContent) -> Html {
    html! {
        <>
            <span class="number">{ part_number(&panel.session, page) }</span>
            if let Some(link) = chapters::problem_link(&panel.session) {
                { link }
            } else if panel.session.story().has_just_switched_run() {
                <span class="new-run" data-test="new-run">{ "a new run starts here" }</span>
            }
        </>
    }
}

/// The button that plays the way to the current part again.
fn replay_button(panel: &Panel) -> Html {
    let Some(actions) = panel.session.playback().replay_actions() else { return html! {} };
    let send = panel.send.clone();
    let onclick = move |_: MouseEvent| actions.iter().for_each(|action| send.emit(action.clone()));
    html! {
        <button class="replay-part" data-test="replay-part" {onclick}>
            { icon("replay") }<span>{ "Replay" }</span></button>
    }
}
