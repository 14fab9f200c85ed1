//! The four scenarios on the home page's first screen: the likes, the bank transfer, the clinics
//! and the threshold φ. Their small pictures are part of the page, so they show before anything has
//! loaded. `static/home.css` colors them.

use super::cards::Card;
use maud::{Html, html};
use session::shortcut::control_selector;

/// A lesson, named after the situation that it tells.
struct Scenario {
    pattern: &'static str,
    name: &'static str,
    /// Draws the shapes of a picture of 96 × 64 units.
    picture: fn() -> Html,
    /// The main setting that its name promises. It then opens chapter 2, which has that setting.
    setting: Option<&'static str>,
}

const SCENARIOS: [Scenario; 4] = [
    Scenario { pattern: "vector-clock", name: "Likes on a post", picture: likes, setting: None },
    Scenario {
        pattern: "two-phase-commit",
        name: "A bank transfer",
        picture: transfer,
        setting: None,
    },
    Scenario {
        pattern: "quorum",
        name: "One patient, five clinics",
        picture: clinics,
        setting: None,
    },
    Scenario {
        pattern: "failure-detector",
        name: "Slow or dead? Set φ",
        picture: suspicion,
        setting: Some("phi"),
    },
];

/// Renders a link for each scenario whose pattern is among `cards`. It leads where its card does,
/// unless that is not where its setting is.
pub(super) fn scenarios(cards: &[Card]) -> Html {
    html! {
        nav.scenarios aria-label="Scenarios to start with" {
            @for Scenario { pattern, name, picture, setting } in SCENARIOS {
                @if let Some(card) = cards.iter().find(|card| card.entry.pattern == pattern) {
                    @let resumes =
                        setting.is_none() || card.open_place().is_some_and(|it| it.chapter == 1);
                    @let href = if resumes { card.href() } else { format!("#/{pattern}") };
                    a.scenario href=(href) data-focus=[setting.map(control_selector)]
                        data-test={ "scenario-" (pattern) } {
                        svg viewBox="0 0 96 64" aria-hidden="true" { (picture()) }
                        strong { (name) } " " span { (card.title) }
                        @if card.is_done { " " small.done { "Done ✓" } }
                    }
                }
            }
        }
    }
}

/// Draws two phones that show one post, each with a like of its own.
fn likes() -> Html {
    const HEART: &str = "M14 38l-6.5-6.5a4 4 0 0 1 6.5-5a4 4 0 0 1 6.5 5z";
    html! {
        path.wire d="M42 27h12m-3-3l3 3-3 3M54 37H42m3-3l-3 3 3 3" {}
        @for (place, color) in [("translate(9 9)", "violet"), ("translate(59 9)", "teal")] {
            g transform=(place) {
                rect.wall width="28" height="46" rx="5" {}
                rect class={ "tint " (color) } x="5" y="6" width="18" height="13" rx="2" {}
                path.heart d=(HEART) {}
            }
        }
    }
}

/// Draws a coin on its way from one bank to another.
fn transfer() -> Html {
    html! {
        path.wire d="M22 22q4-7 13-8M61 14q9 1 13 8m.5-4.5L74 22l-4.3-1" {}
        @for (place, color) in [("translate(6 27)", "violet"), ("translate(58 27)", "teal")] {
            g transform=(place) {
                path.wall d="M3 10h26v15H3zM11.5 10v15M20.5 10v15M0 25h32v4H0z" {}
                path class={ "tint " (color) } d="M0 10L16 0l16 10z" {}
            }
        }
        circle.coin cx="48" cy="15" r="9" {}
        path.dollar d="M50.5 12H47a1.5 1.5 0 0 0 0 3h2a1.5 1.5 0 0 1 0 3h-3.5M48 10v10" {}
    }
}

/// Draws five clinics in a write quorum and a read quorum, which share the one in the middle.
fn clinics() -> Html {
    const WRITE: &str = "M16 17l32 15-32 15z";
    const READ: &str = "M80 17L48 32l32 15z";
    html! {
        path.quorum.violet d=(WRITE) {}
        path.quorum.teal d=(READ) {}
        @for (x, y) in [(16, 17), (16, 47), (48, 32), (80, 17), (80, 47)] {
            g transform={ "translate(" (x) " " (y) ")" } {
                path.wall d="M-8-3l8-6 8 6V8H-8z" {}
                path.cross d="M-3 1.5h6M0-1.5v6" {}
            }
        }
    }
}

/// Draws heartbeats that stop, and the suspicion that then rises through its threshold.
fn suspicion() -> Html {
    html! {
        path.wire d="M6 50h7l3-9 4 14 3-5h8l3-9 4 14 3-5h49" {}
        path.threshold d="M22 19h68" {}
        path.rising d="M46 44q26 0 36-36" {}
        path d="M13 11v17M13 14.5a4.5 4.5 0 1 0 .01 0" {}
    }
}
