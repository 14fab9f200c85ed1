//! Merges two records of progress, such as an imported file and the browser's own.

use super::Progress;

impl Progress {
    /// Adds all of `other`. Of two results, the better one counts. Of two drafts, this one stays in
    /// the editor.
    pub(crate) fn merge(&mut self, other: Progress) {
        for story in &other.stories {
            match self.stories.iter_mut().find(|own| own.pattern == story.pattern) {
                Some(own) => {
                    own.done |= story.done;
                    (own.part, own.of) = (own.part, own.of).max((story.part, story.of));
                }
                None => self.stories.push(story.clone()),
            }
        }
        for answer in &other.answers {
            match self.answers.iter_mut().find(|own| own.question == answer.question) {
                Some(own) => own.well |= answer.well,
                None => self.answers.push(answer.clone()),
            }
        }
        other.exercises.iter().for_each(|it| self.solved(&it.exercise, it.used));
        let elsewhere = other.places.iter().filter(|it| self.place(&it.pattern).is_none());
        self.places.splice(..0, Vec::from_iter(elsewhere.cloned()));
        other.bookmarks.iter().for_each(|it| self.advance(it.clone()));
        other.chapters.iter().for_each(|(pattern, index)| self.record_chapter(pattern, *index));
        other.tasks.iter().for_each(|(pattern, id)| self.record_task(pattern, id));
        if self.latest.is_none() {
            self.latest.clone_from(&other.latest);
        }
        self.unknown.merge(&other.unknown);
        self.merge_replies(&other);
        for attempt in other.challenges {
            match self.challenges.iter_mut().find(|own| own.challenge == attempt.challenge) {
                Some(own) => own.merge(attempt),
                None => self.challenges.push(attempt),
            }
        }
    }
}
