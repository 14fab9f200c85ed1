//! Sends actions as the page does. `Session::update` alone keeps its released behavior, which has
//! neither the page's pace nor the links that keep a fault in its chapter.

use crate::draw::Room;
use course::catalog::Catalog;
use session::{Action, Session, Viewing};

/// A wide window with only the scene open.
pub const LAPTOP: Viewing =
    Viewing { room: Some(Room::Wide), shows_events: false, reduces_motion: false };

/// Returns the session that the page shows on a [`LAPTOP`] right after `action`. Any playback that
/// the action starts has yet to run.
pub fn send(catalog: &Catalog, session: &Session, action: Action) -> Session {
    send_in(LAPTOP, catalog, session, action)
}

/// Like [`send`], in another window. These are the reducers of `page/src/app/history.rs`.
pub fn send_in(viewing: Viewing, catalog: &Catalog, session: &Session, action: Action) -> Session {
    session.update_paced(catalog, action, viewing, Session::update_keeping_chapter)
}
