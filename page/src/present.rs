//! The run for a room full of people: large drawings, large words, and the question with its
//! answers. Space plays to the next stop, digits mark the answer of the room, escape leaves.
//!
//! ```text
//! ┌ run ────────────┬ speech ───────────┐
//! │ stage           │ part 7 of 8       │
//! │ caption         │ what is told      │  smaller when it is much, and scrolled when it is more
//! │ diagram         │ the button, keys  │  always there
//! └─────────────────┴───────────────────┘
//! ```
//!
//! A chapter has its title on top, the scene at full width, and its text below. `D` switches
//! between the scene, the diagram and both.

use super::diagram::Diagram;
use super::keys::{listen_first, use_keys};
use super::later::{Part, later};
use super::page::{hides_mechanism, lanes};
use super::stage::caption::caption;
use super::stage::{Props as Run, Stage};
use super::story::{onward, progress, told};
use super::widgets::scroll::show;
use super::widgets::size::use_size;
use patternscope::session::Action;
use web_sys::Element;
use yew::prelude::*;

/// How large the words are, as a share of their usual size: the first at which all are seen.
const SIZES: [&str; 4] = ["1", ".92", ".84", ".76"];

/// The smallest text of a chapter's scene, in CSS pixels.
const SCENE_TEXT_PX: f64 = 20.0;
/// The views of a chapter in turn, each with the label of the button that leads to the next one.
const VIEWS: [(&str, &str); 3] =
    [("scene", "Show diagram"), ("both", "Diagram only"), ("diagram", "Show scene")];

/// The properties of the page.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is shown.
    pub run: Run,
    /// Goes back to the page.
    pub leave: Callback<()>,
}

/// The page for a projector.
#[component]
pub fn Present(Props { run, leave }: &Props) -> Html {
    let leaves = use_callback(leave.clone(), |key: String, leave| {
        let mine = matches!(key.as_str(), "Escape" | "f" | "F");
        if mine {
            leave.emit(());
        }
        mine
    });
    use_keys(leaves);
    let view = use_state(|| 0);
    let switch = use_callback(view.clone(), |(), view| view.set((**view + 1) % VIEWS.len()));
    let switches = use_callback(switch.clone(), |key: String, switch| {
        let mine = matches!(key.as_str(), "d" | "D");
        if mine {
            switch.emit(());
        }
        mine
    });
    use_keys(switches);
    let (session, panel) = (&run.session, run.panel());
    let page = session.page();
    let is_over = session.cursor == session.trace.last() && !session.playing;
    let is_told = is_over || session.ends_chapter() && !session.playing;
    use_ending(is_told && session.follows(), &run.send);
    let speech = use_node_ref();
    use_size(&speech);
    {
        let speech = speech.clone();
        use_effect(move || fit(&speech));
    }
    use_effect_with((page.number, page.judged.len()), |(_, verdicts)| {
        show(".speech .telling > :first-child", (0.0, 0.0));
        if *verdicts > 0 {
            show(".speech .verdict", (0.0, 12.0));
        }
    });
    let hint = |key: &'static str, words: &'static str| {
        html! { <span><kbd>{ key }</kbd>{ words }</span> }
    };
    let leaving = html! {
        <button class="button" data-test="leave" onclick={leave.reform(|_: MouseEvent| ())}>
            { "Leave" }</button>
    };
    if session.is_closed() {
        return html! {
            <div class="lecture over" data-test="lecture">
                <h1 class="hidden">{ session.declared.about.title }</h1>
                { later(Part::Closing, &panel) }
                <div class="foot">{ leaving }</div>
            </div>
        };
    }
    let crowded = session.trace.cast.len() > 7 || !session.trace.charts.is_empty();
    let is_chapter = session.part().is_some();
    let class = if is_chapter { Some("wide") } else { crowded.then_some("crowded") };
    let text_px = if is_chapter { SCENE_TEXT_PX } else { run.text_px };
    html! {
        <div class={classes!("lecture", class, hides_mechanism(session))}
            data-test="lecture" data-view={VIEWS[*view].0}
            style={lanes(session)}>
            <main class="run">
                <h1 class="hidden">{ session.declared.about.title }</h1>
                <Stage {text_px} ..run.clone() />
                { caption(&panel) }
                <Diagram ..run.clone() />
            </main>
            <aside ref={speech} class="speech" aria-label="Story">
                if session.story.is_none() {
                    { progress(&panel, &page) }
                }
                { told(&panel, &page) }
                <div class="foot">
                    // In free play the end leads nowhere.
                    if session.follows() || !is_over {
                        { onward(&panel, "next-stop") }
                    }
                    if is_chapter {
                        <button class="button" data-test="lecture-view" aria-keyshortcuts="D"
                            onclick={switch.reform(|_: MouseEvent| ())}>{ VIEWS[*view].1 }</button>
                    }
                    { leaving }
                    <p class="keys" aria-hidden="true">
                        { hint("1–3", " answer") }{ hint("space", " play on") }
                        { hint("esc", " leave") }
                    </p>
                </div>
            </aside>
        </div>
    }
}

/// At the end of the story the space bar does what the button says, and looks back. The player
/// would begin anew.
#[hook]
fn use_ending(is_over: bool, send: &Callback<Action>) {
    use_effect_with((is_over, send.clone()), |(is_over, send)| {
        let send = send.clone();
        let heard = move |action: Action| {
            let plays = action == Action::TogglePlay;
            if plays {
                send.emit(Action::Onward);
            }
            plays
        };
        let listener = is_over.then(|| listen_first(Callback::from(heard)));
        move || drop(listener)
    });
}

/// Makes the words as large as they can be with all of them in sight.
fn fit(speech: &NodeRef) {
    let Some(speech) = speech.cast::<Element>() else { return };
    let Ok(Some(told)) = speech.query_selector(".telling") else { return };
    for size in SIZES {
        let _ = speech.set_attribute("style", &format!("--words:{size}"));
        if told.scroll_height() <= told.client_height() {
            break;
        }
    }
}
