//! The icon and the color of each kind of action, on the 16 × 16 grid of the page's other icons.

use lesson::live::ActionStyle;
use yew::prelude::*;

pub const CLOCK: &str = "M8 1.6a6.4 6.4 0 1 0 .01 0zM8 4.6V8l2.2 1.6";
pub const COPY: &str = "M5.5 5.5h8v8h-8zM2.5 10.5v-8h8";
pub const DISK: &str = "M2.5 4a5.5 2 0 1 0 11 0a5.5 2 0 1 0-11 0v8a5.5 2 0 0 0 11 0V4";
pub const FORBIDDEN: &str = "M8 1.6a6.4 6.4 0 1 0 .01 0zM3.5 12.5l9-9";
pub const LEFT_ARROW: &str = "M13.5 8h-11M7 3.5L2.5 8 7 12.5";

/// The icon with the path `d`.
pub fn outline(d: &'static str) -> Html {
    drawn("icon", d)
}

/// The icon of `style`.
pub fn glyph(style: ActionStyle) -> Html {
    let (class, d) = match style {
        ActionStyle::Request => ("icon", "M2.5 8h11M9 3.5L13.5 8 9 12.5"),
        ActionStyle::Read => {
            ("icon", "M1.5 8Q8 -.5 14.5 8Q8 16.5 1.5 8zM8 6.2a1.8 1.8 0 1 0 .01 0z")
        }
        ActionStyle::Crash => ("icon filled", "M9.2 1.8L3.8 9h3.6l-.8 5.2L12.2 7H8.5z"),
        ActionStyle::Pause => ("icon", "M5.5 3.5v9M10.5 3.5v9"),
        ActionStyle::NetworkFault => ("icon", "M9 1.8L6.6 5.6l2.8 4.6L7 14.2M1.5 8H4M12 8h2.5"),
        ActionStyle::Repair => (
            "icon",
            "M13.6 4.6A3.4 3.4 0 0 1 9 8.7l-4.6 4.7a1.3 1.3 0 0 1-1.8-1.8L7.3 7a3.4 3.4 0 0 1 \
                      4.1-4.6L9.6 4.3l2.1 2.1z",
        ),
        ActionStyle::Notice => ("icon filled", "M5.5 4v8L12 8z"),
        ActionStyle::Incident => ("icon", "M8 3.5v5.5M8 12.4v.1"),
    };
    drawn(class, d)
}

fn drawn(class: &'static str, d: &'static str) -> Html {
    html! {
        <svg {class} viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
            <path {d} />
        </svg>
    }
}

/// Returns the CSS class that colors `style`.
pub fn tone(style: ActionStyle) -> &'static str {
    match style {
        ActionStyle::Request | ActionStyle::Read => "is-request",
        ActionStyle::Crash | ActionStyle::Pause | ActionStyle::NetworkFault => "is-fault",
        ActionStyle::Repair => "is-repair",
        ActionStyle::Notice => "is-notice",
        ActionStyle::Incident => "is-incident",
    }
}
