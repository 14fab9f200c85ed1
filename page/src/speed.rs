//! The speed of every planned playback: the stories, **Show me**, the text lessons and the Summary.
//! The browser remembers it, like the colors. Free play's clock has a speed of its own.

use crate::browser::{read_preference, write_preference};
use crate::code;
use course::catalog::Catalog;
use session::{Action, Pace, SPEEDS, Session};
use std::cell::Cell;
use yew::prelude::*;

const KEY: &str = "patternscope-speed";
const NORMAL: u16 = 100;

thread_local! {
    /// The speed in percent. It lasts as long as the page, even if storage is blocked.
    static CHOSEN: Cell<u16> = Cell::new(stored());
}

fn stored() -> u16 {
    let speed = read_preference(KEY).parse().unwrap_or(NORMAL);
    if SPEEDS.contains(&speed) { speed } else { NORMAL }
}

fn remember(speed: u16) {
    CHOSEN.set(speed);
    write_preference(KEY, &speed.to_string());
}

fn is_planned(session: &Session) -> bool {
    session.live().is_none()
        && session.storyboard().is_some()
        && session.link.pattern != code::PATTERN_NAME
}

/// Returns `session` at the chosen speed, if its playback is planned.
pub fn applied_to(session: Session, catalog: &Catalog) -> Session {
    if is_planned(&session) && session.transport.speed() != CHOSEN.get() {
        return session.update(catalog, Pace::Speed(CHOSEN.get()));
    }
    session
}

/// Takes note of a speed that `action` chooses in `session`. An embedded run stores nothing.
pub fn follow(session: &Session, action: &Action) {
    if let Action::Pace(Pace::Speed(speed)) = *action
        && is_planned(session)
    {
        if session.embedded() { CHOSEN.set(speed) } else { remember(speed) }
    }
}

/// Returns the speed for a playback outside the session, and the callback that changes it.
#[hook]
pub fn use_speed() -> (u16, Callback<u16>) {
    let redraw = use_force_update();
    let choose = use_callback((), move |speed, ()| {
        remember(speed);
        redraw.force_update();
    });
    (CHOSEN.get(), choose)
}
