//! Plays one run, or two side by side, outside the session. **Show me**, the text lessons and the
//! interview use it.
//!
//! `load.rs` derives the runs of links, `staging.rs` plans them for their box, and `clock.rs` moves
//! through them. `sides.rs` lays out the scenes of `scene.rs`, and `transport.rs` has the controls.

pub mod clock;
mod load;
pub mod scene;
pub mod sides;
pub mod staging;
pub mod transport;

use crate::browser::adopt_styles;
use crate::by_address::ByAddress;
use crate::context::AppContext;
use crate::shortcuts::intercept;
use crate::speed::use_speed;
use clock::use_clock;
use lesson::link::Link;
use session::trade_offs::playhead::Msg;
use session::trade_offs::{Excerpt, FirstPlayPhase, Playback};
use session::{Action, Move, Play};
use sides::Sides;
use staging::use_staged;
use yew::prelude::*;

/// A playback, which equals only itself.
pub type Shared = ByAddress<Playback>;

pub fn adopt_player_styles() {
    adopt_styles(include_str!("style.css"));
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub context: AppContext,
    pub excerpts: Vec<Excerpt>,
    /// The player follows a change of the phase.
    #[prop_or(FirstPlayPhase::Playing)]
    pub phase: FirstPlayPhase,
    /// Receives the phase to which the user or the clock has moved on. A player with this callback
    /// is the page's subject, and takes the keys of playback.
    #[prop_or_default]
    pub on_phase: Option<Callback<FirstPlayPhase>>,
    #[prop_or_default]
    pub view: Option<scene::View>,
}

/// Plays the run of `link` in a box of its own.
pub fn single(context: &AppContext, link: &Link) -> Html {
    let excerpts = vec![Excerpt { link: link.clone(), ..Excerpt::default() }];
    let view = link.show_clocks.is_some().then(scene::event_clocks);
    html! {
        <div class="run-player" data-test="replay">
            <Replay context={context.clone()} {excerpts} {view} /></div>
    }
}

/// The scenes and the playback bar, which the parent places in its grid.
#[component]
pub fn Replay(props: &Props) -> Html {
    adopt_player_styles();
    match load::use_playback(&props.context, &props.excerpts) {
        Ok(playback) => html! {
            <Loaded {playback} phase={props.phase} on_phase={&props.on_phase}
                view={props.view.clone()} />
        },
        Err(placeholder) => placeholder,
    }
}

#[derive(Properties, PartialEq)]
struct LoadedProps {
    playback: Shared,
    phase: FirstPlayPhase,
    on_phase: Option<Callback<FirstPlayPhase>>,
    view: Option<scene::View>,
}

#[component]
fn Loaded(LoadedProps { playback, phase, on_phase, view }: &LoadedProps) -> Html {
    let staged = use_staged(playback, view);
    let (speed, set_speed) = use_speed();
    let clock = use_clock(&staged.playback, *phase, speed);
    let (reached, send) = (clock.phase, clock.send.clone());
    use_effect_with(*phase, move |phase| send.emit(Msg::Reach(*phase)));
    let news = on_phase
        .clone()
        .filter(|_| *phase != FirstPlayPhase::Stopped && reached != FirstPlayPhase::Waiting);
    use_effect_with(reached, move |reached| news.iter().for_each(|it| it.emit(*reached)));
    use_effect_with(on_phase.is_some().then(|| clock.send.clone()), |send| {
        let keys = send.clone().map(|send| {
            intercept(Callback::from(move |key| message(&key).map(|it| send.emit(it)).is_some()))
        });
        move || drop(keys)
    });
    let transport = transport::transport(&clock, set_speed);
    html! { <><Sides {clock} {staged} />{ transport }</> }
}

/// Translates the shortcut of a story's playback.
fn message(shortcut: &Action) -> Option<Msg> {
    if let Action::Move(to @ (Move::Home | Move::End)) = shortcut {
        return Some(Msg::Seek(if *to == Move::Home { 0.0 } else { f64::MAX }));
    }
    let Action::Play(play) = shortcut else { return None };
    match play {
        Play::Toggle => Some(Msg::Toggle),
        Play::Step => Some(Msg::Next),
        Play::StepBack => Some(Msg::Previous),
        Play::NextPart | Play::Pause | Play::Tick => None,
    }
}
