//! Renders a button's icon as an SVG path, so that the icon needs no font. The path has the color
//! of the text. The icons' shapes are in `crates/view/src/icons.rs`.

use yew::prelude::*;

/// The icon with this name, on a 16 × 16 grid.
pub fn icon(name: &'static str) -> Html {
    let (class, d) = view::icons::class_and_path(name);
    html! {
        <svg {class} viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
            <path {d} />
        </svg>
    }
}
