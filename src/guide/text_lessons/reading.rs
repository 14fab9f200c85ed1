//! The reader's state in a text lesson: the predictions, and the part whose text is showing. The
//! page keeps it in the tab, so that a reload and Back return to the same screen.

use super::{Part, TextLesson};
use saved_work::progress::{Place, Progress};
use session::Guess;
use session::trade_offs::FirstPlayPhase;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reading {
    /// The number of the part that reached its stop last, or 0.
    told: usize,
    /// The guesses, by the number of their part.
    guesses: Vec<(usize, Guess)>,
}

impl Reading {
    /// Parses [`text`](Self::text), and ignores whatever does not fit `lesson`.
    pub fn read(text: &str, lesson: &TextLesson) -> Reading {
        let guess = |word: &str| {
            let (number, choice) = word.split_once('=')?;
            let part = lesson.part(number.parse().ok()?)?;
            let count = part.prediction.as_ref()?.options.len();
            let option = choice.parse().ok().filter(|option| *option < count);
            Some((part.number, option.map_or(Guess::Skipped, Guess::Chose)))
        };
        let mut words = text.split(' ');
        let told = words.next().and_then(|word| word.parse().ok()).unwrap_or(0);
        Reading { told, guesses: words.filter_map(guess).collect() }
    }

    /// Returns the state for storage, as in `7 5=1 6=`.
    pub fn text(&self) -> String {
        let guess = |(number, guess): &(usize, Guess)| match guess {
            Guess::Chose(option) => format!(" {number}={option}"),
            Guess::Skipped => format!(" {number}="),
        };
        self.told.to_string() + &self.guesses.iter().map(guess).collect::<String>()
    }

    fn guess(&self, part: &Part) -> Option<Guess> {
        self.guesses.iter().find(|(number, _)| *number == part.number).map(|(_, guess)| *guess)
    }

    /// Returns the option that the reader chose in `part`.
    pub fn choice(&self, part: &Part) -> Option<usize> {
        match self.guess(part)? {
            Guess::Chose(option) => Some(option),
            Guess::Skipped => None,
        }
    }

    /// Returns how far `part` has played. An open question holds it back.
    pub fn phase(&self, part: &Part) -> FirstPlayPhase {
        if part.prediction.is_some() && self.guess(part).is_none() {
            FirstPlayPhase::Waiting
        } else if self.told == part.number {
            FirstPlayPhase::Stopped
        } else {
            FirstPlayPhase::Playing
        }
    }

    /// Answers the question of `part`, if it is open. Its runs then play.
    pub fn guessed(mut self, part: &Part, guess: Guess) -> Reading {
        if self.phase(part) == FirstPlayPhase::Waiting {
            self.guesses.push((part.number, guess));
            self.told = 0;
        }
        self
    }

    /// Moves `part` on to `phase`, which skips an open question.
    pub fn advanced(self, part: &Part, phase: FirstPlayPhase) -> Reading {
        let next = self.guessed(part, Guess::Skipped);
        if phase == FirstPlayPhase::Stopped { next.returned(part.number) } else { next }
    }

    /// Lets the part with this number open at its stop, unless its question is open.
    pub fn returned(self, number: usize) -> Reading {
        Reading { told: number, ..self }
    }

    /// Returns, for each question that the reader has answered, whether the answer was right.
    pub fn results(&self, lesson: &TextLesson) -> Vec<bool> {
        let judge = |part: &Part| Some(self.choice(part)? == part.prediction.as_ref()?.answer);
        lesson.parts.iter().filter_map(judge).collect()
    }
}

impl TextLesson {
    /// Returns the place of the part with this number. The closing page has none.
    pub fn place(&self, number: usize) -> Option<Place> {
        let (pattern, link) = (self.name.to_string(), self.link(number).to_string());
        let chapter = self.part(number)?.chapter;
        Some(Place { pattern, chapter, part: number, of: self.parts.len(), link })
    }

    /// Records a part that was read, or the closing page, as in a pattern's story. A link into the
    /// middle of a chapter does not count as reading up to there.
    pub fn record(&self, progress: &mut Progress, number: usize) {
        let count = self.parts.len() as u32;
        let Some(part) = self.part(number) else {
            return progress.record_part(self.name, (count, count), true);
        };
        let is_part = |it: Option<&Part>| it.is_some_and(|it| it.number == number);
        let first = if is_part(self.chapter(part.chapter).next()) { 1 } else { number };
        for reached in first..=number {
            progress.record_part(self.name, (reached as u32, count), false);
        }
        let is_reached = progress.story(self.name).is_some_and(|it| it.part as usize >= number);
        if is_reached && self.ends_chapter(number) {
            progress.record_chapter(self.name, part.chapter);
        }
        if number == self.parts.len() && progress.story(self.name).is_some() {
            progress.record_part(self.name, (count, count), true);
        }
    }
}
