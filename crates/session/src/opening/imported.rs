//! The session for a run that was imported from a log ("Your own log"). It opens at the first
//! event, and allows only actions that change the view.

use crate::settings::Choices;
use crate::story::place::StoryPlace;
use crate::{Action, Declarations, Session};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::imported::IMPORTED_PATTERN_NAME;
use lesson::{About, Params, StudyDefaults, Values};
use sim::sorted::SortedMap;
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
        };
        Session {
            lesson: None,
            storyboard: None,
            part_lines: &[],
            place: StoryPlace::Outside,
            baselines: Default::default(),
            before: None,
            lacks_promise: false,
            free_play_cue: None,
            setting_in_all_values: None,
            shown_query_operator: None,
            left: Default::default(),
            awaited_part: None,
            entered_at: None,
            choices: Choices::default(),
            inherited: None,
            is_held: false,
            awaits_result: false,
            is_presented: false,
            is_paused_midway: false,
            pacing: Default::default(),
            clicker: Default::default(),
            pending_parts: 0,
            declared: Rc::new(declared),
            cursor: trace.last().min(1),
            previous_cursor: trace.last(),
            furthest_seen: trace.last(),
            playing: false,
            speed: 100,
            selected: None,
            hovered: None,
            guesses: SortedMap::new(),
            digest_match: None,
            previous_run: None,
            shows_previous_run: false,
            compared_event: None,
            compared_node: None,
            cut: None,
            // A log has no story, so start in free play. `story` holds the link at which the user
            // left the story, so `Some` means free play.
            story_return_link: Some(Rc::new(link.clone())),
            live: None,
            exercise: None,
            refusal_reason: None,
            authorship: crate::Authorship::Opened,
            notes: Vec::new(),
            answered: Default::default(),
            complaints: Vec::new(),
            notices: Vec::new(),
            trace,
            link,
        }
    }
}

impl Action {
    /// Whether the action only changes the view, and neither plays nor changes the run.
    pub fn is_read_only(&self) -> bool {
        use Action::{
            ClearSelectionOrCut, CompareEvents, CompareWithCurrentEvent, Cut, End, GoToEvent, Home,
            Hover, MoveBy, Select, SelectCurrentEvent, SelectNext, Step, StepBack, ToggleClocks,
            ToggleCut,
        };
        let navigates = matches!(
            self,
            GoToEvent(_)
                | MoveBy(_)
                | Step
                | StepBack
                | Home
                | End
                | Select(_)
                | Hover(_)
                | SelectNext(_)
        );
        let compares = matches!(
            self,
            CompareEvents(_) | CompareWithCurrentEvent | SelectCurrentEvent | ClearSelectionOrCut
        );
        navigates || compares || matches!(self, Cut(_) | ToggleCut | ToggleClocks)
    }
}
