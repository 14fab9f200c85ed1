//! Sends actions as the page does. `Session::update` alone has neither the page's pace nor the
//! links that keep a fault in its chapter.

use course::catalog::Catalog;
use lesson::draw::Room;
use session::{Action, Session, ViewOptions};

/// A wide window with only the scene open.
pub const LAPTOP: ViewOptions =
    ViewOptions { room: Some(Room::Wide), shows_events: false, reduces_motion: false };

/// Returns the session that the page shows on a [`LAPTOP`] right after `action`. Any playback that
/// the action starts has yet to run.
pub fn send(catalog: &Catalog, session: &Session, action: Action) -> Session {
    send_in(LAPTOP, catalog, session, action)
}

/// Like [`send`], in another window. These are the reducers of `page/src/app/history.rs`.
pub fn send_in(
    viewing: ViewOptions,
    catalog: &Catalog,
    session: &Session,
    action: Action,
) -> Session {
    session.update_paced(catalog, action, viewing, Session::update_keeping_chapter)
}

/// Lets the playback of `session` run, as the page's player does, until it comes to rest.
pub fn play_out(catalog: &Catalog, mut session: Session) -> Session {
    while session.can_pause() {
        session = send(catalog, &session, session.action_after_clip());
    }
    session
}
