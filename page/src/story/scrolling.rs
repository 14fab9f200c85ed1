//! Scrolls the story column to what the reader needs first. An explanation and its verdict come
//! before the next question, which waits below them if the column is too short for all three.

use crate::browser::{find, is_present};
use crate::widgets::scroll::scroll_into_view;
use crate::widgets::size::use_size;
use session::Session;
use session::tour::PanelContent;
use yew::prelude::*;

/// Height of the story's progress bars on a phone, in pixels. They are above the current part's
/// text.
const PROGRESS_HEIGHT: f64 = 64.0;
/// The largest padding at the top of the column, in pixels.
const COLUMN_PADDING: f64 = 20.0;
/// The part of the last option that may be cut off without hiding its text, in pixels.
const OPTION_PADDING: f64 = 10.0;
/// The blank space at the top of a heading's box, in pixels.
const HEADING_LEADING: f64 = 3.0;
const QUESTION: &str = ".column .predict";

/// Scrolls to each new part, question and verdict. Returns whether a question waits out of view.
#[hook]
pub fn use_scrolling(
    session: &Session,
    page: &PanelContent<'_>,
    column: &NodeRef,
) -> UseStateHandle<bool> {
    let is_question_below = use_state_eq(|| false);
    let setter = is_question_below.setter();
    let is_chapter = session.story().part().is_some();
    // A question stays in view when the window is resized or turned.
    let size = use_size(column);
    let question = page.question.map(|it| (it.guess.is_none(), size));
    use_effect_with(
        (page.stop_number, page.recent_answers.len(), question, session.story().narration_source()),
        move |&(part, verdicts, question, _)| {
            // Of the elements that do not fit together, the last one stays in view.
            if part > 1 || question.is_some() {
                scroll_into_view(".column > .telling", (PROGRESS_HEIGHT, 0.0));
            }
            scroll_into_view(".progress", (COLUMN_PADDING, 0.0));
            show_question();
            if verdicts > 0 {
                scroll_into_view(".column .verdict", (0.0, 4.0));
                if is_chapter {
                    scroll_into_view(".column .telling > h2", (4.0, 0.0));
                }
            }
            let is_open = question.is_some_and(|(is_open, _)| is_open);
            setter.set(is_open && verdicts > 0 && is_question_cut_off());
        },
    );
    is_question_below
}

/// Returns the handler that notices when the reader has scrolled to the waiting question.
pub fn on_scroll(is_question_below: UseStateSetter<bool>) -> Callback<Event> {
    Callback::from(move |_| {
        if !is_question_cut_off() {
            is_question_below.set(false);
        }
    })
}

/// Returns the handler that scrolls to the waiting question.
pub fn on_show_question(is_question_below: UseStateSetter<bool>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        show_question();
        is_question_below.set(false);
    })
}

fn show_question() {
    scroll_into_view(QUESTION, (0.0, 4.0));
    hide_if_cut(".column .chapters", 0.0);
    if is_present(QUESTION) {
        hide_if_cut(".column .telling > h2", HEADING_LEADING);
    }
}

/// Scrolls on if the column's upper edge runs through an element, below its blank `leading`.
fn hide_if_cut(selector: &str, leading: f64) -> Option<()> {
    let column = find(".column")?;
    let edge = column.get_bounding_client_rect().top();
    let bounds = find(selector)?.get_bounding_client_rect();
    if bounds.top() + leading < edge && edge < bounds.bottom() {
        column.set_scroll_top(column.scroll_top() + (bounds.bottom() - edge).ceil() as i32);
    }
    Some(())
}

fn is_question_cut_off() -> bool {
    let bottom = |css| find(css).map(|it| it.get_bounding_client_rect().bottom());
    bottom(QUESTION) > bottom(".column").map(|edge| edge + OPTION_PADDING)
}
