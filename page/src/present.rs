//! Presentation mode, for a projector: the title and the buttons, the scene at full width, and the
//! story's text. The main settings come on request, and give way to each new question. The scene's
//! text has a minimum size, and the story's text shrinks to fit. The keys are in `presenter.rs`,
//! and the layout is in `present.css`.

use super::presenter::{Clicker, Presenter};
use super::stage::subtitle::subtitle;
use super::stage::{Props as Run, Stage};
use super::story::{current_part, next_button, progress};
use super::widgets::scroll::scroll_into_view;
use super::widgets::size::use_size;
use crate::break_it::change_card;
use crate::browser::{adopt_base_styles, find, focus, is_present};
use crate::free_play::icons::outline;
use crate::lazy::{Lazy, LazyView, lazy, trade_off};
use crate::measure::place::values_cover;
use crate::playback_controls::step_buttons;
use crate::stage::key_settings::has_key_settings;
use crate::stage::{mechanism_class, narrator_class};
use crate::trade_offs::Part;
use crate::what_if::what_if_card;
use session::Session;
use web_sys::Element;
use yew::prelude::*;

/// Text scale factors. The first at which the text fits is used.
const TEXT_SCALES: [&str; 4] = ["1", ".92", ".84", ".76"];

const SLIDERS_ICON: &str = "M2 5h6m4 0h2M2 11h2m4 0h6M10 3a2 2 0 1 0 .01 0zM6 9a2 2 0 1 0 .01 0z";

/// Minimum font size in the scene, in CSS pixels.
pub const SCENE_TEXT_PX: f64 = 20.0;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The run to present.
    pub run: Run,
    pub presenter: Presenter,
}

/// The page for a projector.
#[component]
pub fn Present(props @ Props { run, presenter }: &Props) -> Html {
    add_styles();
    html! {
        <>
            if run.session.settings().demonstration_spec().is_some() {
                <div class="show-alone projected" data-test="lecture">
                    { trade_off(Part::ShowMe, &run.panel()) }{ leave_button(&presenter.leave) }
                </div>
            } else {
                <Lecture ..props.clone() />
            }
            <Clicker run={run.clone()} presenter={presenter.clone()} />
        </>
    }
}

pub fn leave_button(leave: &Callback<()>) -> Html {
    html! {
        <button class="button" data-test="leave" onclick={leave.reform(|_: MouseEvent| ())}>
            { "Leave" }</button>
    }
}

#[component]
fn Lecture(Props { run, presenter }: &Props) -> Html {
    let (session, panel) = (&run.session, run.panel());
    let page = session.story().panel_content();
    let is_over = session.cursor() == session.trace.last() && !session.is_playing();
    // Whether there is a Next button. A story always has one. Other runs have none at the last
    // event, because nothing follows it.
    let has_next = session.follows_story() || !is_over;
    let story_area = use_node_ref();
    use_size(&story_area);
    {
        let story_area = story_area.clone();
        use_effect(move || fit_text(&story_area));
    }
    use_effect_with((page.stop_number, page.recent_answers.len()), |(_, verdicts)| {
        scroll_into_view(".speech .telling > :first-child", (0.0, 0.0));
        if *verdicts > 0 {
            scroll_into_view(".speech .verdict", (0.0, 12.0));
        }
    });
    let has_settings = has_key_settings(session);
    let shows_settings = has_settings && *presenter.shows_settings;
    use_settings_on_request(session, &presenter.shows_settings);
    let settings_button = has_settings.then(|| settings_button(&presenter.shows_settings));
    let leave_button = leave_button(&presenter.leave);
    let shows_diagram = *presenter.shows_diagram;
    let ((view, switch_label), presenter) = (presenter.view(), presenter.clone());
    if session.story().shows_closing_page() {
        return html! {
            <div class="lecture over" data-test="lecture">
                <h1 class="hidden">{ session.declared.about.title }</h1>
                { lazy(LazyView::Summary, &panel) }
                <div class="foot">{ leave_button }</div>
            </div>
        };
    }
    let title =
        session.story().experiment().filter(|_| !session.story().hides_story()).map(|it| it.title);
    let class = classes!(
        "lecture",
        shows_settings.then_some("with-settings"),
        session.story().question().map(|_| "asking"),
        mechanism_class(session),
        narrator_class(session),
    );
    html! {
        <div {class} data-test="lecture" data-view={view}>
            <main class="run">
                <h1 class="hidden">{ session.declared.about.title }</h1>
                <Stage text_px={SCENE_TEXT_PX} ..run.clone() />
                if shows_diagram {
                    <Lazy view={LazyView::Diagram(run.clone())} />
                }
                { values_cover(&panel) }
            </main>
            if session.story().has_what_if() {
                <div class="slide-cards">{ what_if_card(&panel) }{ change_card(&panel) }</div>
            } else {
                { change_card(&panel) }
            }
            <aside ref={story_area}
                class={classes!("speech", title.is_none().then_some("untitled"))}
                aria-label="Story">
                if let Some(title) = title {
                    <h2 class="talk-title" data-test="talk-title">{ title }</h2>
                } else if !session.story().hides_story() {
                    { progress(&panel, &page) }
                }
                { subtitle(run) }
                { current_part(&panel, &page) }
                <div class="foot">
                    { step_buttons(&panel, "Shift ") }
                    if has_next {
                        { next_button(&panel, "next-stop") }
                    }
                    <button class="button" data-test="lecture-view" aria-keyshortcuts="D"
                        onclick={move |_: MouseEvent| presenter.switch_view()}>
                        { switch_label }</button>
                    { for settings_button }
                    { leave_button }
                </div>
            </aside>
        </div>
    }
}

fn settings_button(is_shown: &UseStateHandle<bool>) -> Html {
    let (was_shown, show) = (**is_shown, is_shown.setter());
    html! {
        <button class="button slide-settings" data-test="slide-settings" aria-keyshortcuts="S"
            title="S" aria-expanded={was_shown.to_string()}
            onclick={move |_: MouseEvent| show.set(!was_shown)}>
            { outline(SLIDERS_ICON) }{ "Settings" }</button>
    }
}

/// Hides the settings for each new question, unless a change of theirs has raised it. The focus
/// goes to their row and not to a field, which would take the arrow keys of a clicker.
#[hook]
fn use_settings_on_request(session: &Session, is_shown: &UseStateHandle<bool>) {
    let question = session.story().question().map(|(part, _)| part.name);
    let (earlier, show) = (use_mut_ref(|| None), is_shown.setter());
    use_effect_with((question, session.link.params.clone()), move |(question, settings)| {
        let is_same_run = earlier.replace(Some(settings.clone())).as_ref() == Some(settings);
        if question.is_some() && is_same_run {
            show.set(false);
        }
    });
    use_effect_with(**is_shown, |&is_shown| {
        if let Some(row) = find(".with-settings .key-settings") {
            row.set_tab_index(-1);
            let _ = row.focus();
        }
        move || {
            if is_shown && is_present(".key-settings:focus-within, :root:not(:focus-within)") {
                focus(".foot > .next");
            }
        }
    });
}

/// Picks the largest scale at which the story's text fits. If none fits, sets `data-tall`, which
/// lets the text's area grow around a readable scale.
pub fn fit_text(story_area: &NodeRef) {
    let Some(story_area) = story_area.cast::<Element>() else { return };
    let Ok(Some(current_part)) = story_area.query_selector(".telling") else { return };
    let _ = story_area.remove_attribute("data-tall");
    for size in TEXT_SCALES {
        let _ = story_area.set_attribute("style", &format!("--words:{size}"));
        if current_part.scroll_height() <= current_part.client_height() {
            return;
        }
    }
    let _ = story_area.set_attribute("style", &format!("--words:{}", TEXT_SCALES[1]));
    let _ = story_area.set_attribute("data-tall", "");
}

/// Adds the layout of a presentation, which the views in it refine.
pub fn add_styles() {
    adopt_base_styles(include_str!("present.css"));
}
