//! The page of free play, which is a separate chunk. `style.css` arranges its regions:
//!
//! ```text
//! ┌──────────────────────────────────────────────────────────────────┐
//! │ top bar                                                          │
//! ├────────────┬─────────────────────────────────────────────────────┤
//! │ tabs       │ key settings                              tool menu │
//! │ tasks      │ stage                                               │
//! │ feed       │ action bar                           Traffic, Chaos │
//! │            │ scoreboard                                          │
//! │ undo       │ clock and timeline                                  │
//! └────────────┴─────────────────────────────────────────────────────┘
//! ```
//!
//! A panel opens beside the stage, below its button.

mod action_bar;
mod clock;
mod exercise_bar;
mod feed;
pub mod icons;
mod motion;
mod scoreboard;
mod slide;
mod stage;
mod tasks;
mod timeline;
mod way_back;

use crate::algorithm::Listing;
use crate::break_it::change_card;
use crate::browser::{adopt_styles, href};
use crate::deferred_redraw::{Deferred, Region};
use crate::diagram::Diagram;
use crate::lazy::trade_off;
use crate::panel::{Memo, Panel};
use crate::panels::{Panels, Tool};
use crate::presenter::{Clicker, Presenter};
use crate::stage::{Props as Run, lanes_style};
use crate::trade_offs;
use crate::widgets::icon::icon;
use crate::widgets::node_picker::node_lists;
use crate::widgets::undo::History;
use patternscope::session::Action;
use patternscope::split_point;
use stage::LiveStage;
use std::rc::Rc;
use std::sync::Once;
use yew::prelude::*;

pub use clock::Clock;
pub use stage::{Framing, Props as StageProps};
pub use timeline::State;

/// The state of a running clock that waits for the user.
pub const HELD: State = State::Running("Held", "tone-warn");
/// Minimum font size in the scene while presenting, in CSS pixels.
const PRESENTING_TEXT_PX: f64 = 20.0;

/// The parts of a pattern's page that free play shares.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub run: Run,
    /// The top bar.
    pub top: Html,
    /// The list of experiments or exercises, while it is open.
    pub list: Option<Html>,
    /// The open panel.
    pub open: UseStateHandle<Option<Tool>>,
    /// `None` outside presentation mode.
    pub presenter: Option<Presenter>,
}

/// The page, or a part of it that a challenge or an exercise shows too.
pub enum Part<'p> {
    Page(&'p Props),
    /// Nothing but the styles.
    Styles,
    Stage(StageProps),
    ActionBar(&'p Panel),
    /// The action bar of an exercise.
    ExerciseBar(&'p Panel),
    /// The timeline, with the clock's state if it is not the usual one, and the diagram's switch.
    Timeline(&'p Panel, Option<State>, &'p UseStateHandle<bool>),
}

split_point!("free_play", pub fn draw(part: &Part<'_>) -> Html = render);

fn render(part: &Part<'_>) -> Html {
    static STYLES: Once = Once::new();
    STYLES.call_once(|| adopt_styles(include_str!("style.css")));
    match part {
        Part::Page(props) => {
            html! { <FreePlay key={props.run.session.trace.pattern} ..(*props).clone() /> }
        }
        Part::Styles => Html::default(),
        Part::Stage(props) => html! { <LiveStage ..props.clone() /> },
        Part::ActionBar(panel) => action_bar::action_bar(panel),
        Part::ExerciseBar(panel) => html! { <exercise_bar::ExerciseBar ..(*panel).clone() /> },
        Part::Timeline(panel, state, diagram) => timeline::timeline(panel, *state, diagram),
    }
}

#[component]
fn FreePlay(Props { run, top, list, open, presenter }: &Props) -> Html {
    let clock = use_memo((), |()| Clock::default());
    let send = use_callback((run.send.clone(), clock.clone()), |action, (send, clock)| {
        clock.send_in_time(send, action);
    });
    let is_held = use_state_eq(|| false);
    let set_held = use_callback(is_held.setter(), |is_held, state| state.set(is_held));
    let ticks = tasks::use_ticks(&run.session);
    let tab = use_state(|| "story");
    let shows_diagram = use_state(|| false);
    let show = use_callback(open.setter(), |which, open| open.set(which));
    let panels = use_callback((**open, show), |panel: Panel, (open, show)| {
        html! { <Panels {panel} open={*open} show={show.clone()} /> }
    });
    let leave = presenter.as_ref().map(|it| &it.leave);
    let shows_diagram = presenter.as_ref().map_or(shows_diagram, |it| it.shows_diagram.clone());
    let text_px = if leave.is_some() { PRESENTING_TEXT_PX } else { run.text_px };
    let run = Run { send, text_px, ..run.clone() };
    let (session, panel) = (&run.session, run.panel());
    let room = if open.is_some() { "more" } else { *tab };
    let room = if list.is_some() { "list" } else { room };
    let tree = session.trace.tree.map(|_| "with-tree");
    let mut class = classes!("lab", "free", tree, leave.is_some().then_some("presenting"));
    let is_showing = session.showing().is_some();
    class.push(is_showing.then_some("showing"));
    let has_values = session.shown_values.is_some() && !is_showing;
    class.push(has_values.then_some("valued"));
    html! {
        <div {class} data-test="free" data-room={room} style={lanes_style(session)}
            data-view={presenter.as_ref().map(|it| it.view().0)}
            data-panel={open.map(|open| open.label_and_id().1)}>
            { leave.map_or_else(|| top.clone(), |leave| presenter_bar(&panel, leave)) }
            if let Some(presenter) = presenter.clone() { <Clicker run={run.clone()} {presenter} /> }
            if is_showing {
                { trade_off(trade_offs::Part::ShowMe, &panel) }
            } else {
                <main class="live-run">
                    <LiveStage run={run.clone()} clock={Rc::clone(&clock)} {set_held}
                        is_covered={**open == Some(Tool::Measure)} />
                    { action_bar::action_bar(&panel) }
                    if has_values { { trade_off(trade_offs::Part::AllValues, &panel) } }
                    if *shows_diagram && !has_values {
                        <Diagram ..run.clone() />
                    } else {
                        { scoreboard::scoreboard(session) }
                    }
                    { timeline::timeline(&panel, is_held.then_some(HELD), &shows_diagram) }
                </main>
            }
            <aside class="live-left" aria-label="Free play">
                if list.is_none() { { tabs(&panel, room, &tab, open) } }
                { match (list, *tab) {
                    (Some(list), _) => html! { <div class="live-room list">{ list.clone() }</div> },
                    (None, "code") => html! {
                        <div class="live-room code">
                            <Listing panel={panel.clone()} shown=true />
                        </div>
                    },
                    (None, _) => feed::feed(&panel, &ticks),
                } }
                if list.is_none() { { change_card(&panel) }<Foot ..panel.clone() /> }
            </aside>
            <Deferred panel={panel.clone()} region={Region::Story} view={panels} />
            <Memo panel={panel.clone()} view={node_lists as fn(&Panel) -> Html} />
        </div>
    }
}

/// The tabs of the left column. "Tools" opens the panels on a small screen.
fn tabs(
    panel: &Panel,
    room: &str,
    tab: &UseStateHandle<&'static str>,
    open: &UseStateHandle<Option<Tool>>,
) -> Html {
    let button = |(name, label): (&'static str, &'static str)| {
        let (tab, open) = (tab.setter(), open.setter());
        let onclick = move |_: MouseEvent| {
            open.set((name == "more").then_some(Tool::Settings));
            tab.set(if name == "more" { "story" } else { name });
        };
        html! {
            <button class={name} aria-pressed={(room == name).to_string()}
                data-test={format!("tab-{name}")} {onclick}>{ label }</button>
        }
    };
    let has_listing = !panel.session.trace.algorithm.rows.is_empty();
    let all = [("story", "What happened"), ("code", "Algorithm"), ("more", "Tools")];
    let all = all.into_iter().filter(|(name, _)| has_listing || *name != "code");
    html! { <nav class="live-tabs" aria-label="Rooms">{ for all.map(button) }</nav> }
}

/// The buttons under the left column.
#[component]
fn Foot(panel: &Panel) -> Html {
    let history = use_context::<History>();
    let can_undo = history.as_ref().is_some_and(|history| history.back);
    let redo = history.as_ref().filter(|history| history.forward);
    let redo = redo.map(|history| history.go_history.reform(|_: MouseEvent| 1));
    let undo = history.map(|history| history.go_history.reform(|_: MouseEvent| -1));
    html! {
        <div class="live-foot">
            <button class="button" data-test="undo" title="ctrl Z" onclick={undo}
                disabled={!can_undo}>{ icon("undo") }{ "Undo" }</button>
            <button class="button square" data-test="redo" aria-label="Redo"
                title="Redo: ctrl shift Z" disabled={redo.is_none()} onclick={redo}>
                { icon("redo") }</button>
            <a class="button" data-test="start-over" href={href(&panel.session.start_over())}>
                { "Start over" }</a>
            <button class="button bare" data-test="back-to-story"
                onclick={panel.on(Action::BackToStory)}>{ "Back to the story" }</button>
        </div>
    }
}

/// The top bar while presenting. The feed's newest entry is its title.
fn presenter_bar(panel: &Panel, leave: &Callback<()>) -> Html {
    html! {
        <header class="top">
            <button class="button primary" data-test="presenter-back"
                onclick={panel.on(Action::BackToStory)}>{ "Back to the story" }</button>
            { feed::headline(&panel.session) }
            <span class="space"></span>
            <button class="button" data-test="leave" onclick={leave.reform(|_: MouseEvent| ())}>
                { "Leave" }</button>
        </header>
    }
}
