//! Picks the words below the picture: the step's sentence between two parts, and the plan's
//! subtitles while a range plays. Also offers **Replay**.

use super::clip::Kind;
use super::displayed_run::ViewOptions;
use super::transport::Drive;
use crate::tour::{PanelContent, Stop};
use crate::{Action, Move, NarrationSource, Play, PlaybackView};
use lesson::run::trace::StoryPart;
use view::narration::describe_event;

/// The words below the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subtitle {
    /// The description of a step or a move.
    Sentence(String),
    /// No words, because a part's text is showing.
    Part,
    /// The label of a fast-forward.
    FastForward(String),
    /// No words, although the reader has moved on from the start.
    Blank,
    /// No words yet, which leaves room for a hint.
    NotStarted,
}

impl<'s> PlaybackView<'s> {
    /// Returns the words below the picture.
    pub fn subtitle(self, viewing: ViewOptions) -> Subtitle {
        let is_step = self.transport().drive() == Drive::Step;
        let clip = self.clip().filter(|_| !self.transport().is_in_reading_pause());
        if let Some(label) = self.transport().fast_forward_label() {
            Subtitle::FastForward(label.to_string())
        } else if let Some(clip) = clip.filter(|clip| !is_step || clip.kind == Kind::LayoutChange) {
            let words = clip.subtitle.as_deref();
            words.map_or(Subtitle::Blank, |words| Subtitle::Sentence(words.to_string()))
        } else if self.story().narration_source() == NarrationSource::Step || viewing.shows_events {
            Subtitle::Sentence(self.step_sentence(viewing))
        } else if self.story().narration_source() == NarrationSource::Title {
            Subtitle::Blank
        } else if self.story().is_at_start() || self.story().panel_content().parts.is_empty() {
            Subtitle::NotStarted
        } else {
            Subtitle::Part
        }
    }

    /// Returns the description of the current event. The nodes' reports give away its outcome, so
    /// if several parts share it, they are hidden until the last one, as in the scene.
    pub fn event_sentence(self) -> String {
        let record = self.trace().record(self.cursor());
        if self.playhead().has_pending_part() {
            record.text.clone()
        } else {
            describe_event(record)
        }
    }

    /// Returns the headline of the most important guarantee that the current event breaks, once its
    /// move has ended. A chapter's own text reveals the violation, possibly after a question.
    pub fn violation_headline(self) -> Option<String> {
        if self.inspector().story_reports_violations()
            || !self.has_shown(self.cursor())
            || self.transport().can_pause()
                && !self.transport().is_in_reading_pause()
                && self.live().is_none()
        {
            return None;
        }
        let (trace, statements) = (self.trace(), self.trace().plain_statements());
        let broken = trace
            .record(self.cursor())
            .violated_guarantees
            .iter()
            .map(|at| &trace.verdicts[*at as usize])
            .filter(|verdict| !self.story().will_restore(verdict.name));
        Some(format!("{}.", statements.violation_headline(statements.most_important(broken)?)))
    }

    /// Returns the parts that were told last, while the reader steps or pauses after them.
    pub fn last_told_parts(self) -> Vec<&'s StoryPart> {
        // The step that reaches a part still belongs to the way there.
        let is_arriving = self.story().is_part_still_moving() && !self.transport().can_pause();
        if !self.follows_story()
            || self.story().narration_source() != NarrationSource::Step && !is_arriving
        {
            return Vec::new();
        }
        let is_behind = |at: u32| at < self.cursor() || at == self.cursor() && !is_arriving;
        // A chapter also lists the parts of its other runs.
        let is_told = |stop: &Stop| stop.parts[0].trigger_event.is_some_and(is_behind);
        let last = self.story().listed_stops().into_iter().rfind(is_told);
        last.map(|stop| stop.parts).unwrap_or_default()
    }

    /// Whether the part on `page` is still to be told.
    pub fn is_part_still_untold(self, page: &PanelContent) -> bool {
        let event = page.parts.first().and_then(|part| part.trigger_event);
        event > Some(self.cursor())
            || event == Some(self.cursor()) && self.story().is_part_still_moving()
    }

    /// Whether the picture of `event` has been shown, so that a text may tell its result.
    pub(crate) fn has_shown(self, event: u32) -> bool {
        match self.clip() {
            Some(clip) => event <= clip.from,
            None => event <= self.cursor(),
        }
    }

    /// Returns the actions that play the range to the current part again, if it has one.
    pub fn replay_actions(self) -> Option<[Action; 2]> {
        let part = self.story().part_here()?;
        if self.story().narration_source() != NarrationSource::Part || self.story().is_at_start() {
            return None;
        }
        let back = match self
            .place()
            .further_run()
            .filter(|run| run.first_part_index == part.declared_index as usize)
        {
            Some(run) if run.start < self.cursor() => Action::Move(Move::To(run.start)),
            _ if self.story().part_elsewhere(-1).is_some() => {
                return None;
            }
            _ => Action::Move(Move::Part(-1)),
        };
        Some([back, Action::Play(Play::NextPart)])
    }
}
