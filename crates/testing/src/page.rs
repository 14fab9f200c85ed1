//! Sends actions in a window with a scene, in which playback and **Step** follow the picture.

use course::catalog::Catalog;
use lesson::draw::Room;
use lesson::link::Link;
use session::{Action, Session, ViewOptions};

/// A wide window with only the scene open.
pub const LAPTOP: ViewOptions =
    ViewOptions { room: Some(Room::Wide), shows_events: false, reduces_motion: false };

/// Opens `link` as a button in its pattern does. A link that names no chapter then has the adaptive
/// story, while a typed one may be told as chapter 2.
pub fn by_button(catalog: &Catalog, link: Link) -> Session {
    let start = Session::open(catalog, Link::of(&link.pattern)).expect("a known pattern");
    start.update(catalog, Action::Open(link.into()))
}

/// Returns the session that the page shows on a [`LAPTOP`] right after `action`. Any playback that
/// the action starts has yet to run.
pub fn send(catalog: &Catalog, session: &Session, action: impl Into<Action>) -> Session {
    send_in(LAPTOP, catalog, session, action.into())
}

/// Like [`send`], in another window.
pub fn send_in(
    viewing: ViewOptions,
    catalog: &Catalog,
    session: &Session,
    action: Action,
) -> Session {
    session.clone().seen_as(viewing).update(catalog, action)
}

/// Lets the playback of `session` run, as the page's player does, until it comes to rest.
pub fn play_out(catalog: &Catalog, mut session: Session) -> Session {
    while session.transport.can_pause() {
        session = send(catalog, &session, session.transport.action_after_clip());
    }
    session
}
