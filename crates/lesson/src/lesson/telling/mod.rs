//! Chapters that are functions of their runs. A pattern declares a [`Story`]. Each of its chapters
//! reads facts from a finished [`Run`], and writes its parts into a [`Telling`].
//!
//! # Writing a chapter
//!
//! 1. Find the facts part by part, with `?`. The parts before a `None` stay, and the session goes
//!    on with the story's [outcomes](Outcome).
//! 2. A cause is a fact too. Name it in an enum, and return `None` for a run that fits no variant.
//! 3. Assume only the chapter's script. The session ends the chapter at an added request or a
//!    removed action, and it tells added faults itself. Any setting may have any value.
//! 4. The part that shows an answer writes the question, which the part before it then asks.
//! 5. An id names a part's role, whatever the outcome, so that the reader keeps their place.
//! 6. Offer a further run as soon as its problem has occurred, and only then. After a fault, the
//!    session also keeps those of the run without it.
//! 7. Keep amounts and durations out of titles, questions, options and focus. See `label`.
//! 8. Predict nothing. A part stays when the reader adds a fault after it.

mod deferred;
mod faults;
mod further;
mod key_moment;
mod label;
mod order;
mod outage;
mod outcome;
mod part;
mod run;
mod story;

pub use deferred::DeferredStory;
pub use faults::DeliveryObstacle;
pub use faults::{FaultOrRepair, RuleOffText};
pub use further::Further;
pub use key_moment::{AnimationOrder, KeyMoment};
pub use label::{intern_all, intern_label};
pub use order::{PlannedCommand, request_keys};
pub use outage::{AWAY_PART, Offer, Outage, Recovery};
pub use outcome::Outcome;
pub use outcome::{FaultDelay, Harm, Row, RowFigure};
pub use part::ToldQuestion;
pub use part::{Question, ToldPart};
pub use run::Run;
pub(crate) use story::link_params;
pub use story::{AnyStory, RepeatedEvents};
pub use story::{Plot, ScriptOverride, Story, WritePartsFn};

pub(super) use part::pieces;

use super::direction::SceneOptions;
use super::storyboard::{Chapter, Storyboard};
use crate::link::Link;
use crate::run::trace::{self, StoryPart};

/// The start of the ids of the session's parts about faults. They may stand between a question and
/// its answer.
pub const FAULT_PART_PREFIX: &str = "fault-added";

/// The event of a part that is shown only in another run.
pub const OTHER_RUN_EVENT: u32 = u32::MAX;

/// A chapter as one run tells it. The fields are those of [`Chapter`].
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Telling {
    pub title: &'static str,
    pub query: &'static str,
    pub cues: &'static [&'static str],
    pub hidden_settings: &'static [&'static str],
    pub hides_mechanism: bool,
    pub parts: Vec<ToldPart>,
    /// The ids of the further runs that the chapter's function has offered.
    pub offered_run_ids: Vec<&'static str>,
    /// Whether the chapter had words for its whole run.
    pub fits: bool,
    /// Whether the reader has added a fault or a request, or switched off a rule.
    pub has_user_changes: bool,
    /// Whether it needs the story's outcomes, and their chunk has not loaded. It must not be shown.
    pub lacks_outcomes: bool,
    /// Whether the pattern tells the reader's [outage](Outage), so that no part is a bare result.
    pub tells_outage: bool,
    /// Whether a written part tells the state in which the run ends, so that no outcome has to.
    pub tells_final_state: bool,
    /// The repair or the request that follows this run's last part.
    pub offer: Option<Offer>,
}

impl From<&Chapter> for Telling {
    fn from(chapter: &Chapter) -> Telling {
        let Chapter { title, query, cues, hidden_settings, hides_mechanism, parts } = *chapter;
        let told = |(index, part)| ToldPart { original_index: Some(index), ..ToldPart::from(part) };
        Telling {
            title,
            query,
            cues,
            hidden_settings,
            hides_mechanism,
            parts: parts.iter().enumerate().map(told).collect(),
            offered_run_ids: Vec::new(),
            fits: true,
            has_user_changes: false,
            lacks_outcomes: false,
            tells_outage: false,
            tells_final_state: false,
            offer: None,
        }
    }
}

impl Telling {
    /// Appends a part that is shown at `event`.
    pub fn part(&mut self, id: &'static str, event: u32, title: &'static str) -> &mut ToldPart {
        self.parts.push(ToldPart::new(id, event, title));
        self.parts.last_mut().expect("the new part")
    }

    /// Lets the [further run](Further) with this id follow the chapter's parts.
    pub fn offer(&mut self, further_run: &'static str) {
        self.offered_run_ids.push(further_run);
    }

    /// Returns the link of the chapter's own run.
    pub fn link(&self, pattern: &str) -> Link {
        Link::parse(&format!("{pattern}?{}", self.query))
    }

    /// Returns the value of `at=` that selects the part with this index. `at=12` selects the last
    /// part at event 12, and `at=12.1` the first.
    pub fn at_value_for_part(&self, index: usize) -> String {
        let event = self.parts[index].event;
        if self.parts[index + 1..].iter().all(|later| later.event != event) {
            return event.to_string();
        }
        let number = self.parts[..=index].iter().filter(|other| other.event == event).count();
        format!("{event}.{number}")
    }

    /// Returns the index of the part that answers the question of the part with this index.
    pub fn answer_part_index(&self, index: usize) -> Option<usize> {
        let is_aside = |part: &ToldPart| {
            part.is_about_fault() || part.is_about_outage && part.answered.is_none()
        };
        (index + 1..self.parts.len()).find(|next| !is_aside(&self.parts[*next]))
    }

    /// Returns the part whose text is shown at `event`. If several parts share that event, it is
    /// the one with this `id`, or else the first.
    pub fn part_at(&self, event: u32, id: &str) -> Option<&ToldPart> {
        let mut here = self.parts.iter().filter(|part| part.event == event);
        let here = here.clone().find(|part| part.id == id).or_else(|| here.next());
        here.or_else(|| self.parts.iter().rfind(|part| part.event < event))
    }

    /// Returns the scene's display options for [the part at](Self::part_at) `event`.
    ///
    /// A part's text stays on the page until the next part, and so do its highlights and named
    /// nodes. Its cues normally apply only at its own event, because a cue may hide messages or
    /// show a value that is true only at that event. A cue stays set if the part is
    /// [lasting](ToldPart::keep_cues) or if the next part has the same cue.
    pub fn scene_options(&self, storyboard: &Storyboard, event: u32, id: &str) -> SceneOptions {
        let earlier = self.parts.iter().rfind(|part| part.event < event);
        let mut direction = SceneOptions {
            cues: self.cues.to_vec(),
            show_losses_after: Some(earlier.map_or(0, |earlier| earlier.event)),
            ..SceneOptions::default()
        };
        let Some(shown) = self.part_at(event, id) else { return direction };
        let next = self.parts.iter().find(|part| part.event > event);
        let lasts = |cue: &&&str| {
            let is_shared = next.is_some_and(|next| next.cues.contains(cue));
            shown.event == event || shown.has_lasting_cues || is_shared
        };
        direction.cues.extend(shown.cues.iter().filter(lasts));
        let marked = shown.text_segments().filter(|(_, is_marked)| *is_marked);
        let nodes = marked.filter_map(|(text, _)| Some(storyboard.colored_word(text)?.node));
        let mentioned_nodes = nodes.filter(|node| !node.is_empty()).collect();
        SceneOptions { focus: shown.focus, mentioned_nodes, ..direction }
    }

    /// Converts the parts to the type in which a trace stores its story.
    pub fn to_story_parts(&self) -> Vec<StoryPart> {
        let narrate = |(index, part): (usize, &ToldPart)| StoryPart {
            name: part.id,
            title: part.title,
            text: part.text_segments().map(|(piece, _)| piece).collect(),
            trigger_event: (part.event != OTHER_RUN_EVENT).then_some(part.event),
            declared_index: index as u32,
            question: part.question.as_ref().filter(|_| part.event != OTHER_RUN_EVENT).map(
                |question| trace::Question {
                    question: question.question.to_string(),
                    options: question.options.to_vec(),
                    revealed_answer: self
                        .answer_part_index(index)
                        .map(|next| (question.answer, self.parts[next].event)),
                    alternate_answers: Vec::new(),
                    explanation: None,
                },
            ),
        };
        self.parts.iter().enumerate().map(narrate).collect()
    }

    /// Drops the parts from the one with this index on, and the question that it answers.
    pub fn truncate_parts(&mut self, index: usize) {
        if index >= self.parts.len() {
            return;
        }
        self.parts.truncate(index);
        self.fits = false;
        if let Some(last) = self.parts.last_mut() {
            last.question = None;
        }
    }

    /// Ends the chapter before a part that is out of order, and moves each question to the part
    /// that asks it.
    fn finish(&mut self) {
        let disorder = self.parts.windows(2).position(|pair| pair[1].event < pair[0].event);
        if let Some(index) = disorder {
            self.truncate_parts(index + 1);
        }
        for index in 1..self.parts.len() {
            let answered = self.parts[index].answered.take();
            // At one event, the scene would show the answer together with the question.
            if self.parts[index - 1].event < self.parts[index].event {
                self.parts[index - 1].question = answered;
            }
        }
    }
}
