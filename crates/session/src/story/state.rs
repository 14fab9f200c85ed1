//! [`Reading`]: a run's place in the pattern's story, and the reader's answers.

use super::answers::Answers;
use super::place::StoryPlace;
use crate::Guess;
use crate::teaching::notes::Note;
use lesson::link::Link;
use sim::sorted::SortedMap;
use std::rc::Rc;

/// The answers to the story's questions, by the id of the part that asks.
pub(crate) type Guesses = SortedMap<&'static str, Guess>;

/// The story of a run, as far as it does not depend on the cursor.
#[derive(Clone)]
pub struct Reading {
    place: StoryPlace,
    notes: Vec<Note>,
    guesses: Guesses,
    pub(super) answered: Answers,
    return_link: Option<Rc<Link>>,
}

/// Leaves out what follows from the link and the run.
impl PartialEq for Reading {
    fn eq(&self, other: &Reading) -> bool {
        self.guesses == other.guesses && self.return_link == other.return_link
    }
}

impl Reading {
    pub(crate) fn new(place: StoryPlace) -> Reading {
        let (notes, guesses, answered) = Default::default();
        Reading { place, notes, guesses, answered, return_link: None }
    }

    /// Returns a teacher's notes on the run, in the order of their events.
    pub fn notes(&self) -> &[Note] {
        &self.notes
    }

    /// Returns the answers, by the id of the part that asks.
    pub fn guesses(&self) -> &SortedMap<&'static str, Guess> {
        &self.guesses
    }

    /// Returns the link at which the user left the story to see the run without it.
    pub fn return_link(&self) -> Option<&Rc<Link>> {
        self.return_link.as_ref()
    }

    pub(crate) fn place(&self) -> &StoryPlace {
        &self.place
    }

    pub(crate) fn answer(&mut self, part: &'static str, guess: Guess) {
        self.guesses.insert(part, guess);
    }

    /// Takes over the answers that an earlier run has left.
    pub(crate) fn set_answers(&mut self, (guesses, answered): (Guesses, Answers)) {
        (self.guesses, self.answered) = (guesses, answered);
    }

    pub(crate) fn set_notes(&mut self, notes: Vec<Note>) {
        self.notes = notes;
    }

    pub(crate) fn set_place(&mut self, place: StoryPlace) {
        self.place = place;
    }

    pub(crate) fn set_return_link(&mut self, link: Option<Rc<Link>>) {
        self.return_link = link;
    }
}
