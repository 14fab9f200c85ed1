//! Free play, which is a separate chunk. It fills the frame (`frame.rs`) with the feed on the left,
//! and the action bar and the scoreboard below the stage.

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

use crate::break_it::change_card;
use crate::browser::{adopt_styles, href};
use crate::drawer::{Drawer, DrawerButton, Place};
use crate::frame::{Regions, frame};
use crate::panel::Panel;
use crate::presenter::{Clicker, Presenter};
use crate::stage::Props as Run;
use crate::widgets::icon::icon;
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
    pub drawer: Drawer,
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
    /// The timeline, with the clock's state if it is not the usual one, and its last button.
    Timeline(&'p Panel, Option<State>, Html),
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
        Part::Timeline(panel, state, last) => timeline::timeline(panel, *state, last.clone()),
    }
}

#[component]
fn FreePlay(Props { run, top, list, drawer, presenter }: &Props) -> Html {
    let clock = use_memo((), |()| Clock::default());
    let send = use_callback((run.send.clone(), clock.clone()), |action, (send, clock)| {
        clock.send_in_time(send, action);
    });
    let is_held = use_state_eq(|| false);
    let set_held = use_callback(is_held.setter(), |is_held, state| state.set(is_held));
    let ticks = tasks::use_ticks(&run.session);
    let leave = presenter.as_ref().map(|it| &it.leave);
    let text_px = if leave.is_some() { PRESENTING_TEXT_PX } else { run.text_px };
    let run = Run { send, text_px, ..run.clone() };
    let (session, panel) = (&run.session, run.panel());
    let class = classes!("free", leave.is_some().then_some("presenting"));
    let top = html! {
        <>
            { leave.map_or_else(|| top.clone(), |leave| presenter_bar(&panel, leave)) }
            if let Some(presenter) = presenter.clone() { <Clicker run={run.clone()} {presenter} /> }
        </>
    };
    let left = list.clone().unwrap_or_else(|| {
        html! { <>{ feed::feed(&panel, &ticks) }{ change_card(&panel) }<Foot ..panel.clone() /></> }
    });
    let scene = html! {
        <>
            <LiveStage run={run.clone()} clock={Rc::clone(&clock)} {set_held}
                is_covered={drawer.open().is_some_and(Place::covers_scene)} />
            { action_bar::action_bar(&panel) }
            { scoreboard::scoreboard(session) }
        </>
    };
    let playback = timeline::timeline(&panel, is_held.then_some(HELD), html! { <DrawerButton /> });
    frame(&run, drawer, Regions { class, top, label: "Free play", left, scene, playback })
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
