//! Free play, which is a separate chunk. It fills the frame (`frame.rs`) with the feed on the left,
//! and the action bar and the scoreboard below the stage.

mod action_bar;
mod announcer;
mod clock;
mod exercise_bar;
mod feed;
pub mod icons;
mod motion;
mod presented;
mod scoreboard;
mod slide;
mod stage;
mod tasks;
mod timeline;

use crate::browser::{adopt_styles, href, is_narrow};
use crate::drawer::{DrawerButton, Place, use_drawer};
use crate::frame::{Regions, frame};
use crate::panel::Panel;
use crate::presenter::Presenter;
use crate::stage::Props as Run;
use crate::stage::subtitle::subtitle;
use crate::widgets::undo::UndoButton;
use lesson::chunk;
use lesson::split::Chunk;
use stage::LiveStage;
use std::rc::Rc;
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
    /// `None` outside presentation mode.
    pub presenter: Option<Presenter>,
}

/// The page, or a part of it that a challenge, an exercise or the drawer shows.
pub enum Part<'p> {
    Page(&'p Props),
    /// Nothing but the styles.
    Styles,
    Stage(StageProps),
    ActionBar(&'p Panel),
    /// The action bar of an exercise.
    ExerciseBar(&'p Panel),
    /// The timeline, with the clock's state if it is not the usual one.
    Timeline(&'p Panel, Option<State>),
    /// The list of speeds, for the drawer's Settings.
    Speed(&'p Panel),
    /// The scores that are not below the scene, for the drawer's State.
    MoreScores(&'p Panel),
}

type Renderer = fn(&Part<'_>) -> Html;

pub const CHUNK: Chunk<Renderer> = chunk!("free_play", Renderer, render);

/// Renders `part`, or nothing until [`CHUNK`] has loaded. It loads before any live run is shown.
pub fn draw(part: &Part<'_>) -> Html {
    CHUNK.get().map(|render| render(part)).unwrap_or_default()
}

fn render(part: &Part<'_>) -> Html {
    adopt_styles(include_str!("style.css"));
    match part {
        Part::Page(props) => {
            html! { <FreePlay key={props.run.session.trace.pattern} ..(*props).clone() /> }
        }
        Part::Styles => Html::default(),
        Part::Stage(props) => html! { <LiveStage ..props.clone() /> },
        Part::ActionBar(panel) => action_bar::action_bar(panel),
        Part::ExerciseBar(panel) => html! { <exercise_bar::ExerciseBar ..(*panel).clone() /> },
        Part::Timeline(panel, state) => timeline::compact(panel, *state, Html::default()),
        Part::Speed(panel) => timeline::speed(panel, "settings-speed"),
        Part::MoreScores(panel) => scoreboard::more_scores(&panel.session),
    }
}

#[component]
fn FreePlay(Props { run, top, list, presenter }: &Props) -> Html {
    let clock = use_memo((), |()| Clock::default());
    let send = use_callback((run.send.clone(), clock.clone()), |action, (send, clock)| {
        clock.send_in_time(send, action);
    });
    let is_held = use_state_eq(|| false);
    let set_held = use_callback(is_held.setter(), |is_held, state| state.set(is_held));
    let ticks = tasks::use_ticks(&run.session);
    let drawer = use_drawer();
    let text_px = if presenter.is_some() { PRESENTING_TEXT_PX } else { run.text_px };
    let run = Run { send, text_px, ..run.clone() };
    let (session, panel) = (&run.session, run.panel());
    let place = drawer.as_ref().and_then(|drawer| drawer.open());
    let state = is_held.then_some(HELD);
    let scene = html! {
        <>
            <LiveStage run={run.clone()} clock={Rc::clone(&clock)} {set_held}
                is_covered={place.is_some_and(Place::covers_scene)} />
            { action_bar::action_bar(&panel) }
        </>
    };
    if let Some(presenter) = presenter {
        return presented::presented(&run, presenter, scene, state);
    }
    let left = html! {
        <>
            { list.clone().unwrap_or_else(|| feed::column(&panel, &ticks)) }
            <div class="steps">
                <UndoButton />
                <a class="button" data-test="start-over"
                    href={href(&session.acting().restart_link())}>
                    { "Start over" }</a>
            </div>
        </>
    };
    let is_feed_covered = list.is_some() || place.is_some() && is_narrow();
    let playback = html! {
        <footer class="transport" aria-label="Playback">
            { timeline::controls(&panel, state, is_feed_covered.then(|| feed::latest(session))) }
            <DrawerButton />
        </footer>
    };
    let stepped = session.playback().is_live_after_step().then_some("stepped");
    let words = stepped.map(|_| subtitle(&run));
    let regions = Regions {
        class: classes!("free", "free-play", list.is_some().then_some("browsing"), stepped),
        top: top.clone(),
        label: "Free play",
        left,
        scene: html! { <>{ scene }{ words }{ scoreboard::scoreboard(session, "scoreboard") }</> },
        playback,
    };
    frame(&run, &drawer.expect("the page provides a drawer unless it is presented"), regions)
}
