//! The fold at the end of a teacher's form, with the limits of grading, storage and browsers.

use crate::storage_warning::STORAGE_WARNING;
use saved_work::ownership::Computer;
use yew::prelude::*;

const UNNOTICED_COPIES: &str = "Grading cannot notice a copied option, a written answer that has \
    under 12 words or differs by one word, the same short solution or short program, or code with \
    many edits. It ignores comments in code, and flags only some copied solutions to exercises \
    without variants.";

/// Renders the limits that all forms share, followed by `others`. Only the teacher's own computer
/// keeps their work.
pub fn small_print(computer: Option<Computer>, others: &[&'static str]) -> Html {
    html! {
        <details class="sources" data-test="small-print">
            <summary>{ "Limits of grading and of your browser" }</summary>
            <ul>
                <li>{ UNNOTICED_COPIES }</li>
                if computer == Some(Computer::Own) { <li>{ STORAGE_WARNING }</li> }
                { for others.iter().map(|text| html! { <li>{ *text }</li> }) }
            </ul>
        </details>
    }
}
