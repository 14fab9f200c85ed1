//! The icons that only the page of a challenge has, as paths on the 16 × 16 grid.

use yew::prelude::*;

pub const BOOK: &str = "M8 4C6.5 2.8 4 2.8 2 3.2v9.3c2-.4 4.5-.4 6 .8 1.5-1.2 4-1.2 6-.8V3.2c-2-.4\
                        -4.5-.4-6 .8v9.3";
pub const BULB: &str = "M6 11.5C6 9.5 3.8 9 3.8 6.2a4.2 4.2 0 0 1 8.4 0c0 2.8-2.2 \
                        3.3-2.2 5.3zM6.5 14h3";
pub const CODE: &str = "M5.5 4.5L2 8l3.5 3.5M10.5 4.5L14 8l-3.5 3.5";
pub const DOTS: &str = "M3 7.5v1M8 7.5v1M13 7.5v1";
pub const DOWN: &str = "M4 6l4 4 4-4";
pub const LEFT: &str = "M10 4L6 8l4 4";
pub const RIGHT: &str = "M6 4l4 4-4 4";
pub const AGAIN: &str = "M13 8a5 5 0 1 1-1.6-3.7L13 5.8M13 2.5v3.3H9.7";
pub const HOURGLASS: &str = "M4 2.5h8M4 13.5h8M5 2.5C5 7 11 9 11 13.5M11 2.5C11 7 5 9 5 13.5";
pub const SHIELD: &str = "M8 1.8l5 1.8v4c0 3-2 5.3-5 6.6-3-1.3-5-3.6-5-6.6v-4z";

pub fn outline(d: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg> }
}
