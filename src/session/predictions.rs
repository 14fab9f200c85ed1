//! The questions that the story has come to, and what came of the reader's answers.
//!
//! ```text
//! asked ──▶ answered ──▶ the run shows it ──▶ verdict, from then on
//! ```
//!
//! A verdict depends on the answer and on the event that is looked at, on nothing between them: it
//! is told whether another question has opened, or the event that showed it was jumped over.

use super::{Guess, Session};
use crate::run::trace::{self, NarratedPart};
use crate::sim::sorted::sort_by_key;

/// A question that the story has come to.
#[derive(Copy, Clone, Debug)]
pub struct Question<'s> {
    /// The part of the story that asks.
    pub told: &'s NarratedPart,
    /// What it asks.
    pub puzzle: &'s trace::Question,
    /// What the reader said.
    pub guess: Option<Guess>,
    /// What was right, and the event that showed it, as soon as that is seen.
    pub answer: Option<(usize, u32)>,
}

impl Question<'_> {
    /// Whether the reader was right; `None` without an answer of both, the reader and the run.
    pub fn verdict(&self) -> Option<bool> {
        match (self.guess?, self.answer?) {
            (Guess::Chose(said), (right, _)) => Some(said == right),
            (Guess::Skipped, _) => None,
        }
    }
}

/// What is shown of questions and answers.
#[derive(Clone, Debug, Default)]
pub struct Predictions<'s> {
    /// The question that is shown with its options.
    pub now: Option<Question<'s>>,
    /// The others that have a verdict, the latest last.
    pub judged: Vec<Question<'s>>,
}

impl Session {
    /// What is shown of questions and answers at this event.
    pub fn predictions(&self) -> Predictions<'_> {
        let mut met: Vec<Question> = self.met().collect();
        // Of those that wait for the reader the one that is asked here, then the latest; then what
        // waits for the run; then what it showed last, until the story goes on.
        let here = |one: &Question| one.told.at == Some(self.cursor);
        // Who went on without an answer has skipped the question.
        let open =
            |one: &Question| one.answer.is_none() && one.guess.is_none() && self.tells(one.told);
        let waits = |one: &Question| one.answer.is_none() && one.guess.is_some();
        let now = met.iter().position(|one| open(one) && here(one));
        let now = now.or_else(|| met.iter().rposition(open));
        let now = now.or_else(|| met.iter().rposition(waits));
        let now = now.or_else(|| {
            let shown = |one: &Question| one.answer.map(|(_, event)| event);
            let last = (0..met.len()).max_by_key(|at| shown(&met[*at]))?;
            let until = self.beat_now().and_then(|told| told.at);
            (until <= shown(&met[last])).then_some(last)
        });
        let now = now.map(|at| met.remove(at));
        met.retain(|one| one.verdict().is_some());
        sort_by_key(&mut met, |one| one.answer.map(|(_, event)| event));
        Predictions { now, judged: met }
    }

    /// Returns the indexes of a question's options in the order in which they are shown.
    ///
    /// Questions outside chapters mostly list the usual answer first, so their options are rotated
    /// by an amount that depends only on the question's text.
    pub fn option_order(&self, question: &trace::Question) -> Vec<usize> {
        let count = question.options.len();
        let checksum: usize = question.question.bytes().map(usize::from).sum();
        let shift = if self.chapter.is_some() { 0 } else { checksum };
        (0..count).map(|place| (place + shift) % count).collect()
    }

    /// How many answers have their verdict.
    pub fn verdicts(&self) -> usize {
        self.met().filter(|one| one.verdict().is_some()).count()
    }

    /// The questions that have come, in the order in which they came.
    fn met(&self) -> impl Iterator<Item = Question<'_>> {
        let seen = |event: u32| event <= self.cursor;
        let come = self.trace.beats.iter().filter(move |told| told.at.is_some_and(seen));
        come.filter_map(move |told| {
            let puzzle = told.predict.as_ref()?;
            let guess = self.guesses.get(told.name).copied();
            let answer = puzzle.answer.filter(|(_, event)| seen(*event));
            Some(Question { told, puzzle, guess, answer })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::Catalog;
    use crate::link::Link;
    use crate::patterns::catalog;
    use crate::session::Action;

    /// The default story of every pattern and its what-ifs.
    fn stories(each: impl Fn(&Catalog, &str)) {
        let catalog = catalog();
        for lesson in catalog.iter() {
            let name = lesson.about().name;
            each(&catalog, name);
            each(&catalog, &format!("{name}?seed=1"));
            for preset in lesson.presets() {
                each(&catalog, &format!("{name}?{}", preset.link));
            }
        }
    }

    fn open(catalog: &Catalog, link: &str) -> Session {
        Session::open(catalog, Link::parse(link)).expect("a known pattern")
    }

    /// Answers whatever is asked here, now rightly and now wrongly.
    fn answered(catalog: &Catalog, mut session: Session) -> Session {
        while let Some((told, puzzle)) = session.question() {
            let shown = session.predictions().now.expect("what is asked is shown").told.name;
            assert_eq!(shown, told.name, "{}: another question is shown", session.link);
            let said = session.guesses.iter().count() % puzzle.options.len();
            let guess = Action::Guess(told.name, Guess::Chose(said));
            session = session.update(catalog, guess);
        }
        session
    }

    /// A way through a run, and the action that goes on with it.
    type Way = (&'static str, fn(&Session) -> Action);

    /// Who answers every question has been told at every event what came of each answer that the
    /// run has shown until then, whatever led there.
    #[test]
    fn every_answer_gets_its_verdict() {
        let ways: [Way; 4] = [
            ("by steps", |_| Action::Step(1)),
            ("playing", |session| match session.playing {
                true => Action::Tick,
                false => Action::TogglePlay,
            }),
            ("by parts of the story", |_| Action::Beat(1)),
            ("by jumps", |session| match session.cursor.is_multiple_of(7) {
                true => Action::Step(5),
                false => Action::Beat(1),
            }),
        ];
        stories(|catalog, link| {
            for (way, next) in ways {
                let mut session = answered(catalog, open(catalog, link));
                let asks = |session: &Session| session.guesses.iter().count();
                while session.cursor < session.trace.last() {
                    session = answered(catalog, session.update(catalog, next(&session)));
                    let shown = session.predictions();
                    let told = shown.judged.iter().chain(&shown.now);
                    let told = told.filter(|one| one.verdict().is_some()).count();
                    let due = session.trace.beats.iter().filter(|told| {
                        let answer = told.predict.as_ref().and_then(|puzzle| puzzle.answer);
                        session.guesses.contains_key(told.name)
                            && answer.is_some_and(|(_, event)| event <= session.cursor)
                    });
                    let due = due.count();
                    assert_eq!(told, due, "{way}: {link} at {}", session.cursor);
                    assert_eq!(session.verdicts(), due, "{way}: {link}");
                }
                assert_eq!(session.verdicts(), asks(&session), "{way}: {link} at its end");
                let asked = session.trace.beats.iter().filter(|told| told.predict.is_some());
                if way != "by jumps" {
                    assert_eq!(asks(&session), asked.count(), "{way}: {link}: all are asked");
                }
            }
        });
    }

    /// The run shows an answer at the event that asks anew, or decides two at once.
    #[test]
    fn a_question_does_not_take_the_verdict_on_another_away() {
        let catalog = catalog();
        for link in ["vector-clock?at=3", "two-phase-commit?at=4", "quorum?at=11"] {
            // With a setting in its link, the default run is no chapter.
            let session = open(&catalog, &format!("{link}&seed=1"));
            assert!(session.question().is_some(), "{link}: nothing is asked");
            let mut session = answered(&catalog, session);
            let title = *session.guesses.iter().next().expect("an answer").0;
            let told = session.trace.beats.iter().find(|told| told.name == title);
            let answer = told.and_then(|told| told.predict.as_ref()?.answer);
            let (_, event) = answer.expect("the run answers");
            let verdict = |session: &Session| {
                let shown = session.predictions();
                let mut all = shown.judged.iter().chain(&shown.now);
                all.any(|one| one.told.name == title && one.verdict().is_some())
            };
            while session.cursor < session.trace.last() {
                assert_eq!(verdict(&session), session.cursor >= event, "{link}");
                session = session.update(&catalog, Action::Step(1));
            }
            assert!(verdict(&session), "{link}: at the end");
            let before = session.update(&catalog, Action::Go(event - 1));
            assert!(!verdict(&before), "{link}: nothing is told before it is seen");
        }
    }
}
