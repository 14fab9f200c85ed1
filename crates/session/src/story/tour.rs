//! Leads the reader through the story: where playback stops, how much of the run the diagram
//! reveals, and which events it zooms in on. Also says whether the reader is following the story at
//! all. The text at each stop comes from `panel.rs`.
//!
//! A story is a sequence of parts. Each part is a text that is tied to an event of the run.
//! Playback stops at each part. A part may ask the reader to predict what happens next. Once the
//! reader has answered, playback also stops at the event that decides the question. The page then
//! shows whether the answer was right and why.

use crate::{END, Guess, StoryView};
use lesson::link::Link;
use lesson::run::trace::StoryPart;
use lesson::telling::OTHER_RUN_EVENT;
use lesson::text::pluralize;
use sim::sorted::sort_by_key;

pub use super::panel::{GradedAnswer, PanelContent};

/// A stop of the tour: one or more story parts at the same event.
#[derive(Clone, Debug)]
pub struct Stop<'s> {
    /// The event.
    pub event: u32,
    /// The parts, in declared order.
    pub parts: Vec<&'s StoryPart>,
}

impl<'s> StoryView<'s> {
    /// Whether the reader is led through the run, by the story or by a teacher's notes in the link.
    pub(crate) fn is_guided(self) -> bool {
        let is_in_story = self.reading().return_link().is_none()
            && self.exercise().is_none()
            && self.live().is_none();
        is_in_story && self.embed().is_none_or(|part| part == crate::Embed::Story)
    }

    /// Returns the story's stops, in order. In a chapter, every part is a stop of its own.
    pub fn stops(self) -> Vec<Stop<'s>> {
        let mut parts: Vec<(u32, &StoryPart)> = self
            .trace()
            .parts
            .iter()
            .filter_map(|part| Some((part.trigger_event?, part)))
            .collect();
        sort_by_key(&mut parts, |(event, part)| (*event, part.declared_index));
        let mut stops: Vec<Stop<'_>> = Vec::new();
        for (event, part) in parts {
            match stops
                .last_mut()
                .filter(|stop| stop.event == event && !self.place().is_in_chapter())
            {
                Some(stop) => stop.parts.push(part),
                None => stops.push(Stop { event, parts: vec![part] }),
            }
        }
        stops
    }

    /// Returns the stops that the story's progress bar shows. These include the chapter's parts
    /// that are shown in other runs, which [`link_to_part`](crate::StoryView::link_to_part) leads
    /// to.
    pub fn listed_stops(self) -> Vec<Stop<'s>> {
        if !self.place().is_in_chapter() {
            return self.stops();
        }
        let at = |part: &StoryPart| {
            part.trigger_event.or(self.place().further_run().map(|run| run.first_part_event))
        };
        let stop = |part| Stop { event: at(part).unwrap_or(OTHER_RUN_EVENT), parts: vec![part] };
        self.trace().parts.iter().map(stop).collect()
    }

    /// Whether playback stops at this event, for a note, a story part or a graded answer.
    pub(crate) fn stops_at(self, at: u32) -> bool {
        self.has_stopping_note(at)
            || !self.hides_story()
                && self.trace().parts.iter().any(|part| {
                    let answer =
                        part.question.as_ref().and_then(|question| question.revealed_answer);
                    let guessed =
                        matches!(self.reading().guesses().get(part.name), Some(Guess::Chose(_)));
                    part.trigger_event == Some(at)
                        || guessed && answer.is_some_and(|(_, event)| event == at)
                })
    }

    /// Returns the next event at which playback stops.
    pub fn next_stop(self) -> u32 {
        let last = self.trace().last();
        let parts = self.trace().parts.iter().flat_map(|part| {
            let answer = part.question.as_ref().and_then(|question| question.revealed_answer);
            [part.trigger_event, answer.map(|(_, event)| event)]
        });
        let candidates =
            parts.flatten().chain(self.reading().notes().iter().map(|note| note.event));
        let candidates = candidates.chain(self.guide_reference().map(|reason| reason.event));
        candidates.filter(|at| *at > self.cursor() && self.stops_at(*at)).fold(last, u32::min)
    }

    /// Returns the first and the last event of the story part that is playing. The range runs from
    /// the last stop before the cursor to the next stop.
    ///
    /// The range starts earlier if that is needed to show where its last message was sent.
    pub fn part_range(self) -> Option<(u32, u32)> {
        let stops = self.trace().parts.iter().filter_map(|part| part.trigger_event);
        stops.clone().next().filter(|_| self.follows_story())?;
        // While a question is open, the range is the part that led up to the question.
        let asked_at = self.question().and_then(|(part, _)| part.trigger_event);
        let from = stops.clone().filter(|event| *event < asked_at.unwrap_or(self.cursor())).max();
        let next = stops.filter(|event| *event >= self.cursor()).min();
        let to = asked_at.map(|_| self.cursor()).or(next);
        let start = self.place().further_run().map_or(0, |run| run.start.min(self.cursor()));
        let (from, to) = (from.unwrap_or(start), to.unwrap_or(self.trace().last()));
        let arrival = (from..=to).rev().find_map(|event| self.trace().record(event).message);
        let sent = arrival.map_or(from, |id| self.trace().messages[id as usize].send_event);
        Some((from.min(sent), to))
    }

    /// Returns the last event that the diagram reveals, or `None` for the whole run. A reader who
    /// follows the story sees only as far as they have been, and never past an open question.
    /// Free play never reveals the future.
    pub fn last_revealed_event(self) -> Option<u32> {
        if let Some(clock) = self.live() {
            return Some(self.trace().event_at(clock.latest_reached));
        }
        let seen =
            if self.has_open_question() { self.cursor() } else { self.playhead().furthest_seen() };
        (self.is_guided() && seen < self.trace().last()).then_some(seen)
    }

    /// Returns the link to the part with this number, or the reason why there is none.
    pub(crate) fn link_to_number(self, number: &str) -> Result<Link, String> {
        let stops = self.listed_stops();
        if !self.follows_story() || stops.is_empty() {
            return Err("only a story or an experiment has parts".to_string());
        }
        let index = number.trim().parse::<usize>().ok().and_then(|it| it.checked_sub(1));
        let Some(stop) = index.and_then(|index| stops.get(index)) else {
            let whole = if self.place().is_in_chapter() { "chapter" } else { "run" };
            let count = pluralize(stops.len() as u64, "part");
            return Err(format!("this {whole} has {count}, so its start is shown"));
        };
        let at_event =
            || Link { cursor_event: Some(stop.event.to_string()), ..self.link().clone() };
        Ok(self.link_to_part(stop.parts[0].name).unwrap_or_else(at_event))
    }

    /// Whether the story's closing page is shown instead of an event.
    pub fn shows_closing_page(self) -> bool {
        self.reading().return_link().is_none()
            && self.link().cursor_event.as_deref() == Some(END)
            && !self.hides_story()
    }

    /// Returns the event of the next story part (`by` is 1) or the previous one (−1). If the link
    /// hides the story, returns the event of the teacher's next or previous note instead.
    pub(crate) fn adjacent_part(self, by: i32) -> u32 {
        let events: Vec<u32> = if self.hides_story() {
            self.reading().notes().iter().map(|note| note.event).collect()
        } else {
            self.trace().parts.iter().filter_map(|part| part.trigger_event).collect()
        };
        let mut events = events.into_iter();
        if by > 0 {
            events.find(|at| *at > self.cursor()).unwrap_or(self.trace().last())
        } else {
            events.take_while(|at| *at < self.cursor()).last().unwrap_or(0)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use crate::tests::by_button;
    use crate::{Edit, Move, Play, Read, Session};
    use lesson::link::Link;

    fn open(link: &str) -> Session {
        Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
    }

    /// Pressing Next repeatedly shows every part that occurs exactly once.
    #[test]
    fn the_tour_shows_every_part_once() {
        let catalog = catalog();
        for lesson in catalog.iter() {
            let name = lesson.about().name;
            // `seed=1` keeps the default run, but opens the story without chapters.
            let mut session = by_button(&format!("{name}?seed=1"));
            let stops = session.story().stops().len();
            // Each part of a stop is on the page, either by itself or as the explanation of an
            // answer.
            let check_page = |session: &Session| {
                let page = session.story().panel_content();
                let reasons = || page.recent_answers.iter().filter_map(|one| one.reason.as_deref());
                let here = page
                    .stop_number
                    .checked_sub(1)
                    .map(|at| session.story().stops()[at].parts.clone());
                for part in here.unwrap_or_default() {
                    let is_shown = page.parts.iter().any(|it| it.name == part.name);
                    let both = is_shown && reasons().any(|reason| reason == part.text);
                    assert!(!both, "{name}: {} is shown twice", part.name);
                    assert!(
                        is_shown || reasons().any(|it| it == part.text),
                        "{name}: {}",
                        part.name
                    );
                }
                page.stop_number
            };
            let mut number = check_page(&session);
            while session.cursor() < session.trace.last() {
                // The first press starts playback, and the second jumps to the next stop.
                session = session.update(&catalog, Play::NextPart);
                assert!(session.clip().is_some(), "{name} at {}", session.cursor());
                session = session.update(&catalog, Play::NextPart);
                assert!(session.clip().is_none(), "{name} at {}", session.cursor());
                let now = check_page(&session);
                assert!(now == number || now == number + 1, "{name}: {number}, then {now}");
                number = now;
            }
            assert_eq!(number, stops, "{name}");
            let end = session.update(&catalog, Play::NextPart);
            assert_eq!(
                (end.cursor(), end.is_playing()),
                (session.cursor(), false),
                "{name}: the end"
            );
        }
    }

    #[test]
    fn the_run_is_hidden_beyond_what_the_reader_has_seen() {
        let catalog = catalog();
        let first = open("quorum");
        assert_eq!(first.story().last_revealed_event(), Some(0));
        let later = first.update(&catalog, Move::To(9));
        let back = later.update(&catalog, Move::To(3));
        assert_eq!(back.story().last_revealed_event(), Some(9), "what was seen is known");
        assert_eq!(
            back.update(&catalog, Read::LeaveStory).story().last_revealed_event(),
            None,
            "free play"
        );
        let adaptive = by_button("quorum?seed=1&at=3");
        let changed = adaptive.update(&catalog, Edit::Add("crash.C".to_string()));
        let (asking, _) = changed.story().question().expect("the changed run asks a question");
        assert_eq!(
            changed.story().last_revealed_event(),
            Some(changed.cursor()),
            "nothing ahead of an open question"
        );
        let skipped = changed.update(&catalog, Read::Guess(asking.name, Guess::Skipped));
        assert_eq!(
            skipped.story().last_revealed_event(),
            None,
            "the outcome of the reader's own change is shown"
        );
        assert_eq!(by_button("quorum?do=12ms.crash.B").story().last_revealed_event(), None);
        for link in ["quorum?embed=1", "quorum?at=26"] {
            assert_eq!(open(link).story().last_revealed_event(), None, "{link}");
        }
        assert_eq!(open("quorum?embed=story&at=2").story().last_revealed_event(), Some(2));
    }

    #[test]
    fn an_experiment_does_not_show_its_outcome_in_advance() {
        for lesson in catalog().iter() {
            let disturbed = lesson
                .tables()
                .experiments
                .iter()
                .filter(|experiment| experiment.query.contains("do="));
            for experiment in disturbed.take(3) {
                let session = open(&format!("{}?{}", lesson.about().name, experiment.query));
                let is_over = session.cursor() == session.trace.last();
                assert!(
                    is_over || session.story().last_revealed_event() == Some(session.cursor()),
                    "{}",
                    experiment.query
                );
            }
        }
    }

    #[test]
    fn the_right_answer_is_not_usually_the_first_one_shown() {
        let mut position_counts = [0; 4];
        for lesson in catalog().iter() {
            let session = open(&format!("{}?seed=1", lesson.about().name));
            for question in session.trace.parts.iter().filter_map(|part| part.question.as_ref()) {
                let (order, Some((right, _))) =
                    (session.story().option_order(question), question.revealed_answer)
                else {
                    continue;
                };
                assert!((0..question.options.len()).all(|option| order.contains(&option)));
                position_counts
                    [order.iter().position(|option| *option == right).expect("shown")] += 1;
            }
        }
        let all: usize = position_counts.iter().sum();
        assert!(
            all >= 16 && position_counts.iter().all(|count| count * 5 <= all * 3),
            "{position_counts:?}"
        );
    }
}
