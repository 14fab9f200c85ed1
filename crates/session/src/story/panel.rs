//! The contents of the story panel at the current event: the story parts, the question, and the
//! graded answers with their explanations. Newly graded answers are listed apart from earlier ones.

use super::predictions::Question;
use crate::{Guess, StoryView};
use lesson::run::trace::StoryPart;

/// A graded answer.
#[derive(Clone, Debug)]
pub struct GradedAnswer<'s> {
    /// The question, with the reader's answer and the correct one.
    pub question: Question<'s>,
    /// The explanation of the correct answer, or `None` if the current story part gives it.
    pub reason: Option<String>,
}

impl GradedAnswer<'_> {
    /// If the reader's answer is wrong, returns another run in which that answer would be right.
    /// The run is given as a link's query, without the pattern's name. It comes from the pattern's
    /// `ALTERNATE_ANSWERS` table.
    pub fn alternate_run(&self) -> Option<&'static str> {
        let Some(Guess::Chose(chosen)) = self.question.guess else { return None };
        let runs = &self.question.question.alternate_answers;
        let own = runs.iter().find(|(answer, _)| *answer == chosen);
        own.map(|(_, run)| *run).filter(|_| self.question.is_correct() == Some(false))
    }
}

/// The content of the story panel at one event.
#[derive(Clone, Debug, Default)]
pub struct PanelContent<'s> {
    /// The number of the current stop, counted from 1, or 0 before the first. A stop is a point at
    /// which the story pauses to show its text.
    pub stop_number: usize,
    /// The total number of stops.
    pub total_stops: usize,
    /// The parts to show.
    pub parts: Vec<&'s StoryPart>,
    /// The answers graded during the reader's last move, or since the current stop.
    pub recent_answers: Vec<GradedAnswer<'s>>,
    /// The question that the reader has yet to answer, or that the run has yet to decide.
    pub question: Option<Question<'s>>,
    /// The answers graded earlier.
    pub earlier_answers: Vec<GradedAnswer<'s>>,
}

impl<'s> StoryView<'s> {
    /// Returns the current content of the story panel. During playback, it has the parts that come
    /// next, unless they would give away an answer.
    pub fn panel_content(self) -> PanelContent<'s> {
        let mut page = self.page_at_rest();
        if self.is_part_still_moving() {
            return self.before_settling(page);
        }
        // A reader who steps past a question can still answer it, so the next title has to wait.
        let is_asking = self.question().is_some();
        if let Some(index) = self.coming_stop().filter(|_| !is_asking) {
            page.parts = self.stops().swap_remove(index).parts;
            let listed = if self.place().is_in_chapter() {
                page.parts[0].declared_index as usize
            } else {
                index
            };
            page.stop_number = listed + 1;
            page.earlier_answers.append(&mut page.recent_answers);
            page.question.take_if(|question| question.guess.is_none());
        }
        page
    }

    /// Returns `page` without its new question and verdicts. If the reader has taken a guess, that
    /// question stays under its own title.
    fn before_settling(self, mut page: PanelContent<'s>) -> PanelContent<'s> {
        let mut questions = page.recent_answers.iter().map(|it| it.question).chain(page.question);
        let guessed = questions.find(|it| {
            matches!(it.guess, Some(Guess::Chose(_))) && it.part.trigger_event < Some(self.cursor())
        });
        page.recent_answers.clear();
        page.question =
            guessed.map(|question| Question { correct_option_and_event: None, ..question });
        if guessed.is_some_and(|question| question.correct_option_and_event.is_some()) {
            let mut stops = self.listed_stops();
            if let Some(index) =
                stops[..page.stop_number].iter().rposition(|it| it.event < self.cursor())
            {
                page.stop_number = index + 1;
                page.parts = stops.swap_remove(index).parts;
            }
        }
        page
    }

    fn page_at_rest(self) -> PanelContent<'s> {
        let stops = self.listed_stops();
        let reached = stops.iter().take_while(|stop| stop.event <= self.cursor()).count();
        let stop_number = if self.place().is_in_chapter() { self.parts_shown() } else { reached };
        let here = stop_number.checked_sub(1).map(|at| &stops[at]);
        let since = here.map_or(0, |stop| stop.event);
        let mut page = PanelContent {
            stop_number,
            total_stops: stops.len(),
            parts: here.map(|stop| stop.parts.clone()).unwrap_or_default(),
            ..PanelContent::default()
        };
        let shown = self.predictions();
        let mut answered = shown.graded;
        match shown.current_question {
            Some(question) if question.correct_option_and_event.is_some() => {
                answered.push(question)
            }
            pending => page.question = pending.filter(|it| it.guess != Some(Guess::Skipped)),
        }
        for question in answered.into_iter().filter(|it| it.guess.is_some()) {
            let Some((_, event)) = question.correct_option_and_event else { continue };
            if let Some(reason) = self.question_reason(question.part) {
                // In a chapter, the verdict is new only in the part that answers the question.
                let chapter = self.chapter().map(|(_, chapter)| chapter);
                let answering = chapter
                    .and_then(|it| it.answer_part_index(question.part.declared_index as usize));
                let is_next = answering.is_some_and(|index| index + 1 == stop_number);
                let judged = GradedAnswer { question, reason: Some(reason.to_string()) };
                if is_next { &mut page.recent_answers } else { &mut page.earlier_answers }
                    .push(judged);
            } else if event > self.playhead().previous() || event >= since {
                let reason = self.reason(question.part, event, &mut page.parts);
                page.recent_answers.push(GradedAnswer { question, reason });
            } else {
                let reason = self.reason(question.part, event, &mut Vec::new());
                page.earlier_answers.push(GradedAnswer { question, reason });
            }
        }
        page
    }

    /// Returns the reason that a chapter gives for the answer to this part's question.
    pub(super) fn question_reason(self, part: &StoryPart) -> Option<&'s str> {
        let (_, chapter) = self.chapter()?;
        Some(&chapter.parts.get(part.declared_index as usize)?.question.as_ref()?.reason)
    }

    /// Returns the explanation of the answer to the question of `asking`, decided at `event`.
    ///
    /// Never repeats a text in `shown`, the story parts on the page. If the explanation is one of
    /// several parts there, it is removed from `shown`. If it is the only one, it stays and the
    /// result is `None`.
    fn reason(self, asking: &StoryPart, event: u32, shown: &mut Vec<&StoryPart>) -> Option<String> {
        let reason = match asking.explanation() {
            Some(reason) => reason.to_string(),
            None => self.text_at(event)?,
        };
        match shown.iter().position(|part| part.text == reason) {
            Some(at) => (shown.len() > 1).then(|| shown.remove(at).text.clone()),
            None => Some(reason),
        }
    }

    /// Returns the text of the first story part at `event`, or else the event's notes. They explain
    /// the answer to a question that was declared without explanations.
    fn text_at(self, event: u32) -> Option<String> {
        let parts = self.parts_on(event);
        if let Some(part) = parts.min_by_key(|part| part.declared_index) {
            return Some(part.text.clone());
        }
        let notes: Vec<&str> =
            self.trace().record(event).notes.iter().map(|it| &*it.text).collect();
        (!notes.is_empty()).then(|| notes.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use crate::{Move, Play, Read};

    #[test]
    fn an_answer_is_judged_with_its_reason() {
        let catalog = catalog();
        for (chosen, elsewhere) in [(0, false), (1, true), (2, true)] {
            let mut session = crate::tests::by_button("quorum?seed=1&at=12");
            let (part, question) = session.story().question().expect("what will the doctor see?");
            let name = part.name;
            assert_eq!(question.options.len(), 4);
            session = session.update(&catalog, Read::Guess(name, Guess::Chose(chosen)));
            let page = session.story().panel_content();
            assert!(page.recent_answers.is_empty(), "not before it is seen");
            assert_eq!(page.question.map(|it| it.part.name), Some(name), "it waits for the run");
            let event = session.story().next_stop();
            session = session.update(&catalog, Move::To(event));
            let page = session.story().panel_content();
            let judged = page.recent_answers.last().expect("a verdict");
            assert_eq!(judged.question.is_correct(), Some(chosen == 0));
            let reason = judged.reason.as_deref().unwrap_or_default();
            assert!(reason.len() > 40 && !page.parts.is_empty(), "{reason}");
            assert!(page.parts.iter().all(|part| part.text != reason), "nothing is shown twice");
            assert_eq!(judged.alternate_run().is_some(), elsewhere);
            // Later it is one of the earlier answers.
            let end = session.update(&catalog, Play::Step).update(&catalog, Move::End);
            assert_eq!(end.story().panel_content().earlier_answers.len(), 1, "{chosen}");
        }
    }
}
