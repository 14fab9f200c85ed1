//! Opens `part=N`, the part that the page counts as "Part N". Only the run knows that part's event,
//! so the link is opened without it, and then gets `at=` in its place. A link with both keeps its
//! `at=`.

use crate::Session;
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::link::spelling::find_equivalent;

const PART: &str = "part";

pub(crate) fn names_part((name, _): &(String, String)) -> bool {
    find_equivalent(name, [PART]).is_some()
}

pub(crate) fn has_part(link: &Link) -> bool {
    link.params.iter().any(names_part)
}

impl Session {
    /// Opens `link`, which has a `part`.
    pub(crate) fn open_at_part(catalog: &Catalog, mut link: Link) -> Option<Session> {
        let (_, number) = link.params.iter().rfind(|pair| names_part(pair))?.clone();
        link.params.retain(|pair| !names_part(pair));
        let has_moment = link.cursor_event.is_some();
        let mut session = Session::open_as_written(catalog, link)?;
        let found = if has_moment {
            Err("the link also has at=, which is shown instead".to_string())
        } else {
            session.story().link_to_number(&number)
        };
        match found {
            Ok(link) => Some(session.opened(catalog, link)),
            Err(why) => {
                session.report.complain(PART, &number, &why);
                Some(session)
            }
        }
    }
}
