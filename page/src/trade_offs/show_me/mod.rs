//! **Show me**, which takes the place of the run while the link has it. The settings stay in reach,
//! and changing one plays the new comparison.
//!
//! `player.rs` adds its keys to the player of `page/src/replay`, and `timeline.rs` its controls.
//! `surroundings.rs` moves the focus and turns the rest of the left column off.

mod handout;
mod player;
mod surroundings;
mod timeline;

use crate::browser::adopt_styles;
use crate::by_address::ByAddress;
use crate::panel::Panel;
use crate::replay::adopt_player_styles;
use crate::stage::key_settings::key_settings;
use crate::widgets::icon::icon;
use lesson::draw::{Color, Room};
use player::Player;
use session::showing::Subject;
use session::trade_offs::Playback;
use session::{Action, Session, Show};
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn ShowMe(panel: &Panel) -> Html {
    adopt_player_styles();
    adopt_styles(include_str!("style.css"));
    let session = &panel.session;
    let recorded = use_memo(session.link.clone(), |_| {
        let playback = Playback::new(session.trade_offs().demonstration(super::declared(session))?);
        Some((verdict(session, &playback), ByAddress(Rc::new(playback))))
    });
    let subject = session.settings().demonstration_spec().map(|showing| showing.subject);
    surroundings::use_focus(subject.clone().filter(|_| !session.embedded()));
    surroundings::use_inert_column();
    let close = use_callback(panel.send.clone(), |(), send| {
        send.emit(Action::Show(Show::Demonstration(None)))
    });
    let is_one = matches!(subject, Some(Subject::CountedRun(..)));
    let way_back = match session.live() {
        _ if is_one && !session.embedded() => "Back to all values",
        Some(_) => "Back to free play",
        None => "Back to the story",
    };
    let (verdict, playback) = (*recorded).clone().unzip();
    let title =
        playback.as_ref().map_or("There is nothing to show.", |it| &it.0.demonstration.title);
    let why = match subject {
        Some(Subject::Gain) => "With these settings, the change has no gain to play.",
        Some(Subject::Price) => "With these settings, the change has no price to play.",
        Some(Subject::CountedRun(..)) => "With these settings, the link names no run that fails.",
        _ => "With these settings, the change has no difference to play.",
    };
    html! {
        <main class="show-me" data-test="demonstration">
            // Orca follows a `<select>` that appears in the same landmark as its cursor, unless
            // they also share a section.
            <section class="show-content">
                <h1 class="hidden show-pattern">{ session.declared.about.title }</h1>
                <div class="show-bar">
                    { key_settings(panel, verdict.flatten().as_ref()) }
                    <button class="button primary show-back" data-test="show-back"
                        aria-keyshortcuts="Escape" onclick={close.reform(drop)}>
                        { icon("right") }{ way_back }</button>
                </div>
                <h2 class="show-title" data-test="show-title" tabindex="-1">{ title }</h2>
                if let Some(playback) = playback.clone() {
                    <Player {playback} session={session.clone()} {close} />
                } else {
                    <player::Nothing {why} {close} />
                }
            </section>
        </main>
    }
}

/// Returns the line beside the settings, if it is about them and not about one run's events.
fn verdict(session: &Session, playback: &Playback) -> Option<(String, Color)> {
    let own = session.inspector().scene(Room::Narrow)?.verdict_line;
    let side = playback.demonstration.runs.last()?;
    let is_same =
        |event: &u32| side.scene(*event, Room::Narrow).is_some_and(|it| it.verdict_line == own);
    [0, side.outcome.event].iter().all(is_same).then_some(own)?
}
