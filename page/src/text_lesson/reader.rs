//! The reader's place in a text lesson, with Back, Next and their keys. As in a story, the parts
//! share an entry of the browser's history, and the closing page has its own.

use crate::app::{navigate, reopen};
use crate::browser::{href, read_in_tab, write_in_tab};
use crate::owner::tab;
use crate::shortcuts::{intercept, use_keys};
use crate::widgets::player::reduced_motion;
use patternscope::guide::text_lessons::reading::Reading;
use patternscope::guide::text_lessons::worksheet::Position;
use patternscope::guide::text_lessons::{Part, TextLesson};
use session::trade_offs::FirstPlayPhase;
use session::{Action, Guess, Move};
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub(super) struct Reader {
    pub lesson: &'static TextLesson,
    /// The number of the part. The closing page follows the last one.
    pub number: usize,
    pub reading: UseStateHandle<Reading>,
    /// The number of the part whose runs the reader has started, or 0.
    started: UseStateHandle<usize>,
}

fn storage_key(lesson: &TextLesson) -> String {
    format!("patternscope-reading-{}{}", lesson.name, tab().storage_key_suffix())
}

#[hook]
pub(super) fn use_reader(lesson: &'static TextLesson, number: usize) -> Reader {
    let reading = use_state_eq(|| Reading::read(&read_in_tab(&storage_key(lesson)), lesson));
    let reader = Reader { lesson, number, reading, started: use_state_eq(|| 0) };
    use_effect_with(reader.clone(), |reader| {
        let reader = reader.clone();
        let listener = intercept(Callback::from(move |shortcut| {
            let Action::Move(Move::Part(by)) = shortcut else { return false };
            if by == 1 {
                reader.next()
            } else {
                reader.back()
            }
            true
        }));
        move || drop(listener)
    });
    let answer = use_callback(reader.clone(), |key: String, reader| {
        let prediction = reader.part().and_then(|part| part.prediction.as_ref());
        let count = prediction.map_or(0, |it| it.options.len());
        let digit = key.parse::<usize>().ok().filter(|digit| (1..=count).contains(digit));
        digit.inspect(|digit| reader.choose(digit - 1)).is_some()
    });
    use_keys(answer);
    reader
}

impl Reader {
    pub fn part(&self) -> Option<&'static Part> {
        self.lesson.part(self.number)
    }

    /// Returns how far the part has played. Its runs wait until the reader has read its setup and
    /// starts them, unless reduced motion shows their outcome at once.
    pub fn phase(&self) -> FirstPlayPhase {
        match self.part().map_or(FirstPlayPhase::Stopped, |part| self.reading.phase(part)) {
            FirstPlayPhase::Playing if *self.started != self.number && !reduced_motion() => {
                FirstPlayPhase::Waiting
            }
            phase => phase,
        }
    }

    pub fn has_open_question(&self) -> bool {
        self.part().is_some_and(|part| self.reading.phase(part) == FirstPlayPhase::Waiting)
    }

    /// Moves the part on to `phase`, which skips an open question.
    pub fn advance(&self, phase: FirstPlayPhase) {
        if let Some(part) = self.part() {
            self.started.set(self.number);
            self.change(|reading| reading.advanced(part, phase));
        }
    }

    pub fn position(&self) -> Position {
        let is_told = self.phase() == FirstPlayPhase::Stopped;
        Position { lesson: self.lesson.name, number: self.number, is_told }
    }

    /// Whether there is no part to go back to. A worksheet's item is one chapter.
    pub fn is_at_start(&self) -> bool {
        let follows_chapter = self.part().is_some() && self.lesson.ends_chapter(self.number - 1);
        self.number == 1 || follows_chapter && tab().student_sheet().is_some()
    }

    /// Returns a click handler that calls `action`.
    pub fn on(&self, action: impl Fn(&Reader) + 'static) -> Callback<MouseEvent> {
        let reader = self.clone();
        Callback::from(move |_| action(&reader))
    }

    pub fn change(&self, change: impl FnOnce(Reading) -> Reading) {
        let next = change(Reading::clone(&self.reading));
        write_in_tab(&storage_key(self.lesson), &next.text());
        self.reading.set(next);
    }

    pub fn choose(&self, option: usize) {
        if let Some(part) = self.part() {
            self.started.set(self.number);
            self.change(|reading| reading.guessed(part, Guess::Chose(option)));
        }
    }

    /// Starts the runs or skips the wait, or else opens the next part.
    pub fn next(&self) {
        if self.part().is_none() {
            return;
        }
        let link = self.lesson.link(self.number + 1);
        match self.phase() {
            FirstPlayPhase::Waiting => self.advance(FirstPlayPhase::Playing),
            FirstPlayPhase::Playing => self.advance(FirstPlayPhase::Stopped),
            FirstPlayPhase::Stopped if self.number == self.lesson.parts.len() => navigate(&link),
            FirstPlayPhase::Stopped => reopen(&href(&link)),
        }
    }

    pub fn back(&self) {
        if !self.is_at_start() {
            self.jump(self.number - 1);
        }
    }

    /// Opens a part at its stop.
    pub fn jump(&self, number: usize) {
        self.change(|reading| reading.returned(number));
        reopen(&href(&self.lesson.link(number)));
    }
}
