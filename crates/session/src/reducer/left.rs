//! The runs that the reader has left, which a session keeps to lead back to them.

use crate::story::way_back::LeftChapter;
use lesson::link::Link;
use sim::sorted::SortedMap;
use std::rc::Rc;

/// A link opens with none of these. The reducer hands them on from session to session.
#[derive(Clone, Default)]
pub(crate) struct Left {
    /// The chapters that the reader has left from their last part, by index.
    pub chapters: SortedMap<usize, Rc<LeftChapter>>,
    /// The link to the chapter and part that the reader saw last, while another run is open.
    pub last_part_link: Option<Rc<Link>>,
    /// The link and the speed at which the learner left free play.
    pub free_play_link_and_speed: Option<Rc<(Link, u16)>>,
    /// The link at which the learner left a story with settings of their own for free play or the
    /// summary.
    pub changed_story_link: Option<Rc<Link>>,
    /// The link to the part whose button opened this run.
    pub detour_origin: Option<Rc<Link>>,
    /// In a further run, the link of the chapter's latest run that had a **What if** card.
    pub last_what_if_link: Option<Rc<Link>>,
    /// Whether the reader came here from a run of the story with settings of their own.
    pub had_custom_settings: bool,
}
