//! The story's questions, which ask the reader to predict what happens next. Decides which question
//! is shown, in what order its options appear, and whether an answer was right.
//!
//! The story asks a question, and the reader answers. A later event of the run decides the
//! question, by showing which option is correct. From that event on, the page shows the verdict:
//! whether the reader was right or wrong.
//!
//! A verdict depends only on the answer and the current event, not on how the reader got to that
//! event. The verdict is therefore shown even if the story has since asked another question. It is
//! also shown if the reader jumped over the deciding event.

use crate::reducer::stale_ids::is_answer_to;
use crate::{Guess, StoryView};
use lesson::run::trace::{self, StoryPart};
use sim::sorted::sort_by_key;

/// A question that the story has reached.
#[derive(Copy, Clone, Debug)]
pub struct Question<'s> {
    /// The story part that asks the question.
    pub part: &'s StoryPart,
    /// The question's text and options.
    pub question: &'s trace::Question,
    /// The reader's answer.
    pub guess: Option<Guess>,
    /// The index of the correct option, and the event that decides the question. `None` until the
    /// cursor has reached that event.
    pub correct_option_and_event: Option<(usize, u32)>,
}

impl Question<'_> {
    /// Whether the reader was right. `None` if the reader has not chosen an option, or the cursor
    /// has not reached the deciding event.
    pub fn is_correct(&self) -> Option<bool> {
        match (self.guess?, self.correct_option_and_event?) {
            (Guess::Chose(chosen), (right, _)) => Some(chosen == right),
            (Guess::Skipped, _) => None,
        }
    }
}

/// The questions and answers to display.
#[derive(Clone, Debug, Default)]
pub struct Predictions<'s> {
    /// The question that is shown with its options.
    pub current_question: Option<Question<'s>>,
    /// The other questions that have a verdict, oldest first.
    pub graded: Vec<Question<'s>>,
}

impl<'s> StoryView<'s> {
    /// Returns the open question, if any. A question is open until the reader answers it, the run
    /// reveals its answer, or the story moves past it.
    pub fn question(self) -> Option<(&'s StoryPart, &'s trace::Question)> {
        let now = self
            .predictions()
            .current_question
            .filter(|_| self.follows_story() && !self.is_part_still_moving())?;
        (now.correct_option_and_event.is_none() && now.guess.is_none())
            .then_some((now.part, now.question))
    }

    /// Whether a question is open and the run has events left to answer it.
    pub fn has_open_question(self) -> bool {
        self.cursor() < self.trace().last() && self.question().is_some()
    }

    /// Returns the questions and answers to display at the current event.
    pub fn predictions(self) -> Predictions<'s> {
        let mut reached: Vec<Question> = self.reached().collect();
        // Show the first of these that exists:
        // 1. An open question that is asked at the current event.
        // 2. The latest open question.
        // 3. The latest question that the reader has answered but the run has not decided yet.
        // 4. The question that was decided last, unless the story has since reached a new part.
        let here = |question: &Question| question.part.trigger_event == Some(self.cursor());
        // A question is open only while its part is current, so moving on without an answer skips
        // it.
        let open = |question: &Question| {
            question.correct_option_and_event.is_none()
                && question.guess.is_none()
                && self.is_current_part(question.part)
        };
        let is_undecided = |question: &Question| {
            question.correct_option_and_event.is_none() && question.guess.is_some()
        };
        let current_question = reached.iter().position(|question| open(question) && here(question));
        let current_question = current_question.or_else(|| reached.iter().rposition(open));
        let current_question = current_question.or_else(|| reached.iter().rposition(is_undecided));
        let current_question = current_question.or_else(|| {
            let decided_at =
                |question: &Question| question.correct_option_and_event.map(|(_, event)| event);
            let last = (0..reached.len()).max_by_key(|at| decided_at(&reached[*at]))?;
            let part_event = self.part_now().and_then(|part| part.trigger_event);
            (part_event <= decided_at(&reached[last])).then_some(last)
        });
        let current_question = current_question.map(|at| reached.remove(at));
        reached.retain(|question| question.is_correct().is_some());
        sort_by_key(&mut reached, |question| {
            question.correct_option_and_event.map(|(_, event)| event)
        });
        Predictions { current_question, graded: reached }
    }

    /// Returns the indexes of a question's options in the order in which they are shown.
    ///
    /// The adaptive story's questions tend to declare the usual answer first. To avoid giving it
    /// away, their options are rotated by an amount that depends only on the question's text.
    pub fn option_order(self, question: &trace::Question) -> Vec<usize> {
        let count = question.options.len();
        let checksum: usize = question.question.bytes().map(usize::from).sum();
        let parts = self.chapter().map_or(&[][..], |(_, chapter)| &chapter.parts);
        let is_chapter_question = parts
            .iter()
            .filter_map(|it| it.question.as_ref())
            .any(|it| it.question == question.question);
        let shift = if is_chapter_question { 0 } else { checksum };
        (0..count).map(|index| (index + shift) % count).collect()
    }

    /// Returns the questions reached so far, in order.
    fn reached(self) -> impl Iterator<Item = Question<'s>> {
        let seen = move |event: u32| event <= self.cursor();
        let past =
            self.trace().parts.iter().filter(move |part| part.trigger_event.is_some_and(seen));
        // A part may wait behind another at its event, and so may the answer that it shows.
        let shown =
            if self.playhead().pending_parts() > 0 { self.parts_shown() } else { usize::MAX };
        past.filter(move |part| (part.declared_index as usize) < shown).filter_map(move |part| {
            let question = part.question.as_ref()?;
            let guess = self.reading().guesses().get(part.name).copied();
            // After a change of the run, a part of the same name may have fewer options.
            let guess = guess.filter(|guess| is_answer_to(question, *guess));
            let answering = self
                .chapter()
                .and_then(|(_, it)| it.answer_part_index(part.declared_index as usize));
            let is_shown = self.question_reason(part).is_none() || answering < Some(shown);
            let correct_option_and_event =
                question.revealed_answer.filter(|(_, event)| seen(*event) && is_shown);
            Some(Question { part, question, guess, correct_option_and_event })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use crate::{Action, Move, Play, Read, Session};
    use course::catalog::Catalog;

    /// Calls `each` with the default story and the experiments of every pattern.
    fn stories(each: impl Fn(&Catalog, &str)) {
        let catalog = catalog();
        for lesson in catalog.iter() {
            let name = lesson.about().name;
            each(&catalog, name);
            each(&catalog, &format!("{name}?seed=1"));
            for experiment in effort::thin(3, lesson.tables().experiments) {
                each(&catalog, &format!("{name}?{}", experiment.query));
            }
        }
    }

    /// Answers every open question, varying the option so that some answers are wrong.
    fn answered(catalog: &Catalog, mut session: Session) -> Session {
        while let Some((part, question)) = session.story().question() {
            let shown = session
                .story()
                .predictions()
                .current_question
                .expect("what is asked is shown")
                .part
                .name;
            assert_eq!(shown, part.name, "{}: another question is shown", session.link);
            let chosen = session.reading.guesses().iter().count() % question.options.len();
            let guess = Action::Read(Read::Guess(part.name, Guess::Chose(chosen)));
            session = session.update(catalog, guess);
        }
        session
    }

    /// Applies `action`. A tick ends a clip as in the page, and at a stop the picture settles.
    fn navigated(catalog: &Catalog, session: &Session, action: Action) -> Session {
        if action != Action::Play(Play::Tick) {
            return session.update(catalog, action);
        }
        let next = crate::tests::send(session, action);
        if next.is_playing() { next } else { next.without_playback() }
    }

    /// A navigation method: its name, and a function that picks the next action.
    type Navigation = (&'static str, fn(&Session) -> Action);

    fn graded_count(session: &Session) -> usize {
        session.story().reached().filter(|question| question.is_correct().is_some()).count()
    }

    /// At every event, each answer that the run has decided so far has a verdict, however the
    /// reader navigated there.
    #[test]
    fn every_answer_gets_its_verdict() {
        let ways: [Navigation; 4] = [
            ("by events", |_| Action::Move(Move::By(1))),
            ("playing", |session| match session.is_playing() {
                true => Action::Play(Play::Tick),
                false if session.story().has_next_part_elsewhere() => Action::Play(Play::NextPart),
                false => Action::Play(Play::Toggle),
            }),
            ("by parts of the story", |_| Action::Move(Move::Part(1))),
            ("by jumps", |session| {
                if session.cursor().is_multiple_of(7) {
                    Action::Move(Move::By(5))
                } else {
                    Action::Move(Move::Part(1))
                }
            }),
        ];
        stories(|catalog, link| {
            // At the quick level, each link is read in only one of the ways.
            let turn = ways.into_iter().cycle().skip(link.len() % ways.len());
            for (way, next) in turn.take(effort::by_level(1, ways.len(), ways.len())) {
                let mut session = answered(catalog, crate::tests::by_button(link));
                let guess_count = |session: &Session| session.reading.guesses().iter().count();
                let mut presses = 0..10_000;
                while session.cursor() < session.trace.last() {
                    assert!(presses.next().is_some(), "{way}: {link} is stuck at {}", session.link);
                    session = answered(catalog, navigated(catalog, &session, next(&session)));
                    let shown = session.story().predictions();
                    let graded = shown.graded.iter().chain(&shown.current_question);
                    let graded = graded.filter(|question| question.is_correct().is_some()).count();
                    let due = session.trace.parts.iter().filter(|part| {
                        let answer = part.question.as_ref().and_then(|asked| asked.revealed_answer);
                        session.reading.guesses().contains_key(part.name)
                            && answer.is_some_and(|(_, event)| event <= session.cursor())
                    });
                    let due = due.count();
                    assert_eq!(graded, due, "{way}: {link} at {}", session.cursor());
                    assert_eq!(graded_count(&session), due, "{way}: {link}");
                }
                assert_eq!(
                    graded_count(&session),
                    guess_count(&session),
                    "{way}: {link} at its end"
                );
                let asked = session.trace.parts.iter().filter(|part| part.question.is_some());
                if way != "by jumps" {
                    assert_eq!(
                        guess_count(&session),
                        asked.count(),
                        "{way}: {link}: all are asked"
                    );
                }
            }
        });
    }

    /// Covers runs in which one event decides a question and asks the next, or decides two at once.
    #[test]
    fn a_new_question_does_not_hide_an_earlier_verdict() {
        let catalog = catalog();
        for link in ["vector-clock?at=3", "two-phase-commit?at=4", "quorum?at=11"] {
            // Add `seed=1` so that the link matches no chapter. A chapter's parts would replace the
            // ones tested here. The run stays the same, because 1 is the default seed.
            let session = crate::tests::by_button(&format!("{link}&seed=1"));
            assert!(session.story().question().is_some(), "{link}: nothing is asked");
            let mut session = answered(&catalog, session);
            let part_name = *session.reading.guesses().iter().next().expect("an answer").0;
            let part = session.trace.parts.iter().find(|part| part.name == part_name);
            let answer = part.and_then(|part| part.question.as_ref()?.revealed_answer);
            let (_, event) = answer.expect("the run answers");
            let verdict = |session: &Session| {
                let shown = session.story().predictions();
                let mut all = shown.graded.iter().chain(&shown.current_question);
                all.any(|question| {
                    question.part.name == part_name && question.is_correct().is_some()
                })
            };
            while session.cursor() < session.trace.last() {
                assert_eq!(verdict(&session), session.cursor() >= event, "{link}");
                session = session.update(&catalog, Move::By(1));
            }
            assert!(verdict(&session), "{link}: at the end");
            let before = session.update(&catalog, Move::To(event - 1));
            assert!(!verdict(&before), "{link}: nothing is shown before it is seen");
        }
    }
}
