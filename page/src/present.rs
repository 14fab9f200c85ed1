//! Presentation mode, for a projector, with its buttons and keys (Page Up, Page Down, D). The
//! scene's text has a minimum size, and the story's text shrinks to fit. The layout is in
//! `static/scene.css`. Small windows and patterns without a scene use `static/style.css`.
//!
//! The title is at the top, the scene takes the full width, and the story's text is below it.
//!
//! Space and PageDown act like the Next button, and PageUp goes back. Digit keys answer the story's
//! question. `D` switches between three views: the scene, the diagram, or both together. Escape or
//! `F` leaves the mode.
//!
//! A pattern without a scene has a different layout. The picture of the nodes and the diagram are
//! on the left, and the text is on the right.

use super::diagram::Diagram;
use super::shortcuts::{intercept, use_keys};
use super::stage::caption::caption;
use super::stage::{Props as Run, Stage};
use super::story::{current_part, next_button, progress};
use super::widgets::scroll::scroll_into_view;
use super::widgets::size::use_size;
use crate::app::navigate;
use crate::break_it::change_card;
use crate::lazy::{LazyView, lazy, trade_off};
use crate::stage::{lanes_style, mechanism_class};
use crate::trade_offs::Part;
use patternscope::link::Link;
use patternscope::session::Action;
use web_sys::Element;
use yew::prelude::*;

/// Text scale factors. The first at which the text fits is used.
const TEXT_SCALES: [&str; 4] = ["1", ".92", ".84", ".76"];

/// Minimum font size in the scene, in CSS pixels.
const SCENE_TEXT_PX: f64 = 20.0;
/// The views in cycling order: each one's name, and the label of the button that switches to the
/// next.
const VIEWS: [(&str, &str); 3] =
    [("scene", "Show diagram"), ("both", "Diagram only"), ("diagram", "Show scene")];

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The run to present.
    pub run: Run,
    /// Leaves presentation mode.
    pub leave: Callback<()>,
}

/// The page for a projector.
#[component]
pub fn Present(props @ Props { run, leave }: &Props) -> Html {
    let on_leave_key = use_callback(leave.clone(), |key: String, leave| {
        let is_handled = matches!(key.as_str(), "Escape" | "f" | "F");
        if is_handled {
            leave.emit(());
        }
        is_handled
    });
    use_keys(on_leave_key);
    html! {
        if run.session.showing().is_some() {
            <div class="show-alone projected" data-test="lecture">
                { trade_off(Part::ShowMe, &run.panel()) }{ leave_button(leave) }
            </div>
        } else {
            <Lecture ..props.clone() />
        }
    }
}

fn leave_button(leave: &Callback<()>) -> Html {
    html! {
        <button class="button" data-test="leave" onclick={leave.reform(|_: MouseEvent| ())}>
            { "Leave" }</button>
    }
}

#[component]
fn Lecture(Props { run, leave }: &Props) -> Html {
    let view = use_state(|| 0);
    let switch = use_callback(view.clone(), |(), view| view.set((**view + 1) % VIEWS.len()));
    let on_switch_key = use_callback(switch.clone(), |key: String, switch| {
        let is_handled = matches!(key.as_str(), "d" | "D");
        if is_handled {
            switch.emit(());
        }
        is_handled
    });
    use_keys(on_switch_key);
    let (session, panel) = (&run.session, run.panel());
    let page = session.page();
    let is_over = session.cursor == session.trace.last() && !session.playing;
    // Whether there is a Next button. A story always has one. Other runs have none at the last
    // event, because nothing follows it.
    let has_next = session.follows() || !is_over;
    use_space(has_next, &run.send);
    use_clicker(session.before_chapter(), &run.send);
    let story_area = use_node_ref();
    use_size(&story_area);
    {
        let story_area = story_area.clone();
        use_effect(move || fit_text(&story_area));
    }
    use_effect_with((page.number, page.judged.len()), |(_, verdicts)| {
        scroll_into_view(".speech .telling > :first-child", (0.0, 0.0));
        if *verdicts > 0 {
            scroll_into_view(".speech .verdict", (0.0, 12.0));
        }
    });
    let hint = |key: &'static str, text: &'static str| {
        html! { <span><kbd>{ key }</kbd>{ text }</span> }
    };
    let leave_button = leave_button(leave);
    if session.is_closed() {
        return html! {
            <div class="lecture over" data-test="lecture">
                <h1 class="hidden">{ session.declared.about.title }</h1>
                { lazy(LazyView::Closing, &panel) }
                <div class="foot">{ leave_button }</div>
            </div>
        };
    }
    let crowded = session.trace.cast.len() > 7 || !session.trace.charts.is_empty();
    let has_scene = session.storyboard().is_some();
    let class = if has_scene { Some("wide") } else { crowded.then_some("crowded") };
    let text_px = if has_scene { SCENE_TEXT_PX } else { run.text_px };
    let title = session.experiment().filter(|_| !session.hides_story()).map(|it| it.title);
    let valued = session.shown_values.map(|_| "valued");
    html! {
        <div class={classes!("lecture", class, valued, mechanism_class(session))}
            data-test="lecture" data-view={VIEWS[*view].0}
            style={lanes_style(session)}>
            <main class="run">
                <h1 class="hidden">{ session.declared.about.title }</h1>
                <Stage {text_px} ..run.clone() />
                { caption(&panel) }
                if valued.is_some() {
                    { trade_off(Part::AllValues, &panel) }
                } else {
                    <Diagram ..run.clone() />
                }
            </main>
            { change_card(&panel) }
            <aside ref={story_area} class="speech" aria-label="Story">
                if let Some(title) = title {
                    <h2 class="talk-title" data-test="talk-title">{ title }</h2>
                } else if !session.hides_story() {
                    { progress(&panel, &page) }
                }
                { current_part(&panel, &page) }
                <div class="foot">
                    if has_next {
                        { next_button(&panel, "next-stop") }
                    }
                    if has_scene {
                        <button class="button" data-test="lecture-view" aria-keyshortcuts="D"
                            onclick={switch.reform(|_: MouseEvent| ())}>{ VIEWS[*view].1 }</button>
                    }
                    { leave_button }
                    <p class="keys" aria-hidden="true">
                        { hint("1–3", " answer") }{ hint("space", " next") }
                        { hint("esc", " leave") }
                    </p>
                </div>
            </aside>
        </div>
    }
}

/// Makes the space bar advance the story like the Next button, instead of toggling playback.
#[hook]
fn use_space(has_button: bool, send: &Callback<Action>) {
    use_effect_with((has_button, send.clone()), |(has_button, send)| {
        let send = send.clone();
        let handler = move |action: Action| {
            let is_space = action == Action::TogglePlay;
            if is_space {
                send.emit(Action::Onward);
            }
            is_space
        };
        let listener = has_button.then(|| intercept(Callback::from(handler)));
        move || drop(listener)
    });
}

/// Handles PageDown and PageUp, which presentation remotes send. `before` is the link to the
/// previous chapter's last part, and is `Some` only while a chapter's first part is shown.
#[hook]
fn use_clicker(before: Option<Link>, send: &Callback<Action>) {
    let handler = use_callback((before, send.clone()), |key: String, (before, send)| {
        match (key.as_str(), before) {
            ("PageDown", _) => send.emit(Action::Onward),
            ("PageUp", Some(link)) => navigate(link),
            ("PageUp", None) => send.emit(Action::Beat(-1)),
            _ => return false,
        }
        true
    });
    use_keys(handler);
}

/// Picks the largest scale at which the story's text fits. If none fits, sets `data-tall`, which
/// lets the text's area grow.
fn fit_text(story_area: &NodeRef) {
    let Some(story_area) = story_area.cast::<Element>() else { return };
    let Ok(Some(current_part)) = story_area.query_selector(".telling") else { return };
    let _ = story_area.remove_attribute("data-tall");
    for size in TEXT_SCALES {
        let _ = story_area.set_attribute("style", &format!("--words:{size}"));
        if current_part.scroll_height() <= current_part.client_height() {
            return;
        }
    }
    let _ = story_area.set_attribute("data-tall", "");
}
