//! Renders the outer layout of the static page that is shown while the lab's WebAssembly code
//! loads: its header and playback controls. The live controls that replace them are in `page/src`.

use super::{icon, stage, story};
use lesson::telling::ToldPart;
use maud::{Html, html};
use session::{SPEEDS, Session};
use view::format_length;

/// Renders the counterpart of `page/src/frame.rs`, with an empty stage and a closed drawer.
pub(super) fn page(session: &Session, part: &ToldPart) -> Html {
    let hides_mechanism = session.chapter().is_some_and(|(_, chapter)| chapter.hides_mechanism);
    html! {
        div.lab.chaptered.no-mechanism[hides_mechanism] {
            (header(session))
            aside.left aria-label="Story" { (story::column(session, part)) }
            // This is not a `main` element, because the loading screen already is the page's
            // `main`.
            section.middle aria-label="Run" {
                (stage::key_settings(session))
                section.stage aria-label="Stage" {}
                div.subtitle.silent {}
                p.stage-hint { (session.acting().gesture_hints().join(" ")) }
                (playback_bar(session))
            }
        }
    }
}

fn header(session: &Session) -> Html {
    let about = session.declared.about;
    html! {
        header.top {
            a.brand href="#/" aria-label="patternscope: all patterns"
                data-live=".top .brand" {
                svg.logo viewBox="0 0 32 32" width="22" height="22" aria-hidden="true" {
                    path.lanes d="M3 8h26M3 24h26" {}
                    path.there d="M7 8l8 16" {}
                    path.back d="M16 24l8-16" {}
                }
                span { "patternscope" }
            }
            span.slash aria-hidden="true" { "/" }
            div.title-and-modes {
                h1 title=(about.scenario) { (about.title) }
                nav.modes aria-label="Ways to learn" {
                    button.mode-menu aria-label="Story: change mode" aria-expanded="false"
                        data-live=".mode-menu" { "Story" (icon("down")) }
                    div.mode-list {
                        @for mode in ["Story", "Free play", "Exercises", "Summary"] {
                            button aria-current=[(mode == "Story").then_some("page")]
                                data-live=".mode-list button" { (mode) }
                        }
                    }
                }
            }
            span.space {}
            (crate::guide::search::button("Search"))
            button.button.bare.present data-live=".top .present" {
                (icon("screen")) span { "Present" }
            }
            // The live button is also disabled until its lazily loaded code has arrived.
            button.button.share-button disabled { "Share" }
        }
    }
}

fn playback_bar(session: &Session) -> Html {
    let (cursor, last) = (session.cursor(), session.trace.last());
    let speed_label = |percent: u16| match percent {
        25 => "¼".to_string(),
        50 => "½".to_string(),
        _ => (percent / 100).to_string(),
    };
    let done = format_length(f64::from(cursor) * 100.0 / f64::from(last.max(1)));
    html! {
        footer.transport.recorded aria-label="Playback" {
            div.scrub style={ "--done:" (done) "%" } inert {
                input type="range" max=(last) value=(cursor);
            }
            div.buttons {
                button.button.play aria-label="Play" data-live=".transport .play" {
                    (icon("play")) span { "Play" }
                }
                button.button.back aria-label="Step back"
                    aria-disabled=[(cursor == 0).then_some("true")]
                    data-live=".transport .back" { (icon("previous")) }
                button.button.forward aria-label="Step forward"
                    aria-disabled=[(cursor == last).then_some("true")]
                    data-live=".transport .forward" { span { "Step" } (icon("next")) }
            }
            p.time aria-hidden="true" { (stage::time(session)) }
            select.speed inert {
                @for speed in SPEEDS {
                    option selected[speed == session.transport.speed()] {
                        (speed_label(speed)) "× speed"
                    }
                }
            }
            button.button.drawer-button aria-expanded="false" data-live=".drawer-button" {
                span.long { "Diagram, code, charts" } span.short { "More" } (icon("up"))
            }
        }
    }
}
