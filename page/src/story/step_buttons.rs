//! Shows the story's Back and Next buttons. Chooses the label of the Next button, such as "Next
//! part", "Next chapter", "Skip question" or "Restart Node 1".

use super::question::answer;
use crate::app::navigate;
use crate::drawer::{Change, use_drawer};
use crate::owner::tab;
use crate::panel::Panel;
use crate::widgets::icon::icon;
use lesson::telling::Offer;
use session::{Edit, Guess, Move, Play, Session};
use yew::prelude::*;

/// The label after the last part. An embedded story has no summary.
const SUMMARY: &str = "Summary";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    /// Scrolls to a question that waits out of view, which Next must not skip.
    pub show_question: Option<Callback<MouseEvent>>,
}

/// The Back and Next buttons, which always stay in the same place. They bring back a scene or a
/// text that the drawer covers.
#[component]
pub fn StepButtons(Props { panel, show_question }: &Props) -> Html {
    let (session, drawer) = (&panel.session, use_drawer());
    // A worksheet's item is one chapter.
    let may_leave = tab().is_last_item().is_none() || session.story().detour_origin().is_some();
    let previous = session.story().previous_chapter_link().filter(|_| may_leave);
    let is_first = session.story().is_at_start() && previous.is_none();
    let back = match previous {
        Some(link) => Callback::from(move |_: MouseEvent| navigate(&link)),
        None => panel.on(Move::Part(-1)),
    };
    let onclick = move |_: MouseEvent| drawer.iter().for_each(|it| it.dispatch(Change::MoveOn));
    let next = match show_question {
        Some(onclick) => html! {
            <button class="button next primary" data-test="beat-next" {onclick}>
                { "Show question" }</button>
        },
        None => next_button(panel, "beat-next"),
    };
    html! {
        <div class="steps" {onclick}>
            <button class="button" data-test="beat-back" aria-disabled={is_first.then_some("true")}
                onclick={(!is_first).then_some(back)}>{ "Back" }</button>
            { next }
        </div>
    }
}

/// Returns the repair or the request that takes the place of Next. A worksheet goes on to its next
/// item instead.
pub fn main_offer(session: &Session) -> Option<Offer> {
    session.story().offer().filter(|_| tab().is_last_item().is_none())
}

/// The button that advances the story. It is not the primary button while a question is open.
pub fn next_button(panel: &Panel, test: &'static str) -> Html {
    let session = &panel.session;
    let offer = main_offer(session);
    let last = session.trace.last();
    let (question, is_at_end) = (session.story().question(), session.story().is_at_story_end());
    let is_under_way = session.is_playing() || session.story().is_part_still_moving();
    let is_over = session.story().ends_chapter() && question.is_none() && !is_under_way;
    let next_item = is_over.then(|| crate::worksheet::next_button("button next primary", test));
    if let Some(button) = next_item.flatten() {
        return button;
    }
    let next = session.story().next_stop();
    let is_note =
        session.reading.notes().iter().any(|note| note.event == next && note.stops_playback);
    let more = !session.story().hides_story()
        && session.story().stops().iter().any(|stop| stop.event == next);
    let plays_again = is_at_end
        && !is_under_way
        && (session.story().hides_story() || session.story().follows_found_run_story());
    let label = match question {
        _ if is_under_way => "Skip the wait",
        Some(_) => "Skip question",
        None if let Some(offer) = offer => offer.label,
        None if session.story().detour_return_link().is_some() => session.story().way_back_label(),
        None if session.story().next_chapter().is_some() => "Next chapter",
        None if session.story().ends_chapter() => SUMMARY,
        None if session.playhead.has_pending_part() => "Next part",
        None if session.story().has_next_part_elsewhere() => "Next part",
        None if plays_again => "Play again",
        None if is_at_end => SUMMARY,
        None if session.story().guide_reference().is_some_and(|it| it.event == next) => {
            "See it happen"
        }
        None if more => "Next part",
        None if is_note => "Next note",
        None if next == last => "Play to the end",
        None => "See the answer",
    };
    if label == SUMMARY && session.embedded() {
        return html! {};
    }
    let onclick = match question {
        Some(_) if !is_under_way => {
            let panel = panel.clone();
            Callback::from(move |_| answer(&panel, Guess::Skipped))
        }
        _ if offer.is_some() && !is_under_way => panel.on(Edit::TakeOffer),
        _ if plays_again => panel.on(Play::Toggle),
        _ => panel.on(Play::NextPart),
    };
    // After a found run, its remedy is the way on.
    let is_primary =
        question.is_none() && !(plays_again && session.story().follows_found_run_story());
    let class = classes!("button", "next", is_primary.then_some("primary"));
    let reading = session
        .transport
        .is_in_reading_pause()
        .then(|| format!("--reading:{}ms", session.transport.clip_ms() as u32));
    html! {
        <button {class} style={reading} data-test={test} {onclick}>
            { label }{ if is_primary { icon("right") } else { html! {} } }</button>
    }
}
