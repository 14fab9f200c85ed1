//! The session for a run that was imported from a log ("Your own log"). It opens at the first
//! event, and allows only actions that change the view.

use crate::story::place::StoryPlace;
use crate::{Declarations, Reading, Session};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::imported::IMPORTED_PATTERN_NAME;
use lesson::{About, Params, StudyDefaults, Values};
use std::rc::Rc;

/// Placeholder metadata, since an imported log has no pattern.
const ABOUT: About = About {
    name: IMPORTED_PATTERN_NAME,
    title: "Your own log",
    scenario: "",
    idea: "",
    omitted: "",
    trade_offs: &[],
    sources: &[],
};

impl Session {
    /// Opens an imported run at its first event, with the whole run revealed.
    pub fn of_log(trace: Rc<Trace>) -> Session {
        let link = Link::of(IMPORTED_PATTERN_NAME);
        let declared = Declarations {
            about: ABOUT,
            params: Params::new(Vec::new()),
            experiments: &[],
            study: StudyDefaults::default(),
            commands: Vec::new(),
            values: Values::default(),
            lesson: None,
            storyboard: None,
            part_lines: &[],
            lacks_promise: false,
        };
        let mut reading = Reading::new(StoryPlace::Outside);
        // A log has no story, so it counts as a run whose story was left.
        reading.set_return_link(Some(Rc::new(link.clone())));
        let mut session = Session::new(link, declared, trace, reading);
        session.playhead.move_to(session.trace.last());
        session.playhead.move_to(session.trace.last().min(1));
        session
    }
}
