//! Renders the outer layout of the static page that is shown while the lab's WebAssembly code
//! loads: its header, menus, tabs and playback controls. The live controls that replace them are in
//! `page/src`.

use super::{icon, live_selector, stage, story};
use crate::lesson::storyboard::Part;
use crate::session::verdict::Sign;
use crate::session::{SPEEDS, Session};
use crate::view::number;
use maud::{Markup, html};

/// Renders the counterpart of `page/src/page.rs`, with an empty stage.
pub(super) fn page(session: &Session, part: &Part) -> Markup {
    let has_charts = !session.trace.charts.is_empty();
    let has_algorithm = !session.trace.algorithm.rows.is_empty();
    let hides_mechanism = session.chapter().is_some_and(|(_, chapter)| chapter.hides_mechanism);
    let has_question = session.question().is_some();
    let tabs = [
        Some(("story", if has_question { "Question" } else { "Story" })),
        has_algorithm.then_some(("code", "Code")),
        Some(("diagram", "Diagram")),
        has_charts.then_some(("chart", "Chart")),
        Some(("more", "Tools")),
    ];
    html! {
        div.lab.chaptered.charted[has_charts].staged[has_algorithm].scenic[has_algorithm]
            .no-mechanism[hides_mechanism] data-room="story" data-code="handler"
            data-diagram="auto" style={ "--lanes:" (session.trace.cast.len()) } {
            (header(session))
            aside.left aria-label="Story" {
                (story::column(session, part))
                @if has_algorithm { (algorithm(session)) }
            }
            // This is not a `main` element, because the loading screen already is the page's
            // `main`.
            section.middle aria-label="Run" {
                (stage::key_settings(session))
                section.stage aria-label="Stage" {}
                (stage::caption(session))
                div.diagram { p.soft { "Loading the diagram…" } }
            }
            aside.right aria-label="Algorithm and tools" { (menu(session)) }
            nav.tabs aria-label="Rooms" {
                @for (name, label) in tabs.into_iter().flatten() {
                    button.tab.asks[has_question && name == "story"] aria-pressed=(name == "story")
                        data-live=(live_selector(&format!("tab-{name}"))) { (label) }
                }
            }
            (playback_controls(session))
        }
    }
}

fn header(session: &Session) -> Markup {
    let about = session.declared.about;
    html! {
        header.top {
            a.brand href="#/" aria-label="patternscope: all patterns"
                data-live=(live_selector("brand")) {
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
                        data-live=(live_selector("mode-menu")) { "Story" }
                    div.mode-list {
                        button aria-current="page" data-live=(live_selector("mode-story")) {
                            "Story"
                        }
                        button data-live=(live_selector("mode-experiments")) { "Experiments" }
                        button data-live=(live_selector("mode-exercises")) { "Exercises" }
                        button data-live=(live_selector("free-play")) { "Free play" }
                    }
                }
            }
            span.space {}
            (crate::guide::search::button("Search"))
            button.button.present data-live=(live_selector("present")) {
                (icon("screen")) span { "Present" }
            }
            // The live button is also disabled until its lazily loaded code has arrived.
            button.button.primary disabled { "Share" }
            button.button.square.keys aria-label="Keyboard" data-live=(live_selector("help")) {
                (icon("keyboard"))
            }
            button.button.square.theme aria-label="Colors" data-live=(live_selector("theme")) {
                (icon("system")) (icon("sun")) (icon("moon"))
            }
        }
    }
}

/// Renders the heading of the algorithm listing.
fn algorithm(session: &Session) -> Markup {
    let off = session.link.param("off").map_or(0, |rules| rules.split('~').count());
    html! {
        div.side.base {
            section.algorithm.at-rest[session.shown_line().is_none()] {
                div.title {
                    h2 { (session.handler_heading().unwrap_or_else(|| "The algorithm".into())) }
                    @match off {
                        0 => {}
                        1 => span.tone-bad { "1 rule is off" },
                        more => span.tone-bad { (more) " rules are off" },
                    }
                    button.inline.whole-algorithm data-live=(live_selector("whole-algorithm")) {
                        span.when-open { "Whole algorithm" }
                        span.when-collapsed { "Show the algorithm" }
                    }
                }
                ol.listing.pseudocode[session.trace.algorithm.is_pseudocode()] {}
            }
        }
    }
}

fn menu(session: &Session) -> Markup {
    let panels = [
        Some(("settings", "Settings")),
        Some(("guarantees", "Guarantees")),
        session.trace.tree.map(|label| ("tree", label)),
        Some(("inspect", "Inspect")),
        Some(("measure", "Measure")),
    ];
    let is_broken =
        session.trace.verdicts.iter().any(|it| session.guarantee_status(it).sign == Sign::Broken);
    let (tone, sign) = if is_broken { ("tone-bad", "cross") } else { ("tone-good", "check") };
    html! {
        nav.menu aria-label="Tools" {
            @for (name, label) in panels.into_iter().flatten() {
                button class={ "to-" (name) } data-live=(live_selector(&format!("panel-{name}"))) {
                    (label)
                    @if name == "guarantees" { span class=(tone) { (icon(sign)) } }
                }
            }
        }
    }
}

fn playback_controls(session: &Session) -> Markup {
    let (cursor, last) = (session.cursor, session.trace.last());
    let button = |label: &str, name: &str| {
        let is_disabled = match name {
            "first" | "back" => cursor == 0,
            "forward" | "last" => cursor == last,
            _ => name != "play",
        };
        html! {
            button.round.big[name == "play"] aria-label=(label) disabled[is_disabled]
                data-live=(live_selector(name)) { (icon(name)) }
        }
    };
    let speed_label = |percent: u16| match percent {
        25 => "¼".to_string(),
        50 => "½".to_string(),
        _ => (percent / 100).to_string(),
    };
    let done = number(f64::from(cursor) * 100.0 / f64::from(last.max(1)));
    html! {
        footer.transport aria-label="Transport" {
            div.buttons {
                (button("To the start", "first")) (button("Step back", "back"))
                (button("Play", "play"))
                (button("Step forward", "forward")) (button("To the end", "last"))
            }
            div.buttons.history {
                (button("Undo the last change", "undo")) (button("Redo it", "redo"))
            }
            select.speed.mono inert {
                @for speed in SPEEDS {
                    option selected[speed == session.speed] { (speed_label(speed)) "×" }
                }
            }
            div.scrub style={ "--done:" (done) "%" } inert {
                input type="range" max=(last) value=(cursor);
                div.marks {}
            }
            p.where.mono {
                span.count { span.word { "event " } (cursor) " / " (last) }
                span.clock { (stage::time(session)) }
            }
            (story::next_button(session, "next-part"))
        }
    }
}
