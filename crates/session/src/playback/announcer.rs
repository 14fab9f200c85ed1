//! Chooses what a screen reader hears whenever a story or an exercise comes to rest. That is the
//! reader's answer, the chapter, the story's part, a note or a question, each of them once. If none
//! of these is new, as after a single step, it is the event, and beside the algorithm also the line
//! that runs. Events that go by during playback are not announced.
//!
//! The page announces a new page itself, and the card a changed setting.

use crate::predictions::Question;
use crate::tour::{GradedAnswer, PanelContent};
use crate::{Guess, NarrationSource, Session, text};

/// Confirms a press whose result takes seconds to come.
const PLAYING: &str = "Playing.";

/// The control that has the keyboard's focus.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum Focus {
    NextButton,
    PlaybackBar,
    #[default]
    Elsewhere,
}

/// The facts about the page that an announcement depends on.
#[derive(Copy, Clone, Debug, Default)]
pub struct Surroundings {
    pub focus: Focus,
    /// Whether the algorithm is on the screen.
    pub shows_code: bool,
}

/// The pattern, and the task of the open exercise.
type Subject = (&'static str, Option<String>);

/// The record of what a screen reader has heard of a recorded run.
pub struct Heard {
    passages: Vec<String>,
    event: String,
    subject: Subject,
    settings: Vec<(String, String)>,
    is_running: bool,
    text: String,
}

impl Heard {
    /// Returns the state in which all of `session` counts as heard.
    pub fn all_of(session: &Session) -> Heard {
        Heard {
            passages: passages(session, &session.story().panel_content()),
            event: spoken_event(session),
            subject: subject(session),
            settings: session.link.params.clone(),
            is_running: session.transport.can_pause(),
            text: String::new(),
        }
    }

    /// Returns the content of the live region. A screen reader speaks it whenever it changes.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Takes in the session that the page now shows.
    pub fn follow(&mut self, session: &Session, surroundings: Surroundings) {
        let is_at_rest = !session.is_playing() && !session.story().is_part_still_moving();
        let has_card = session.settings().has_changed_setting() && !session.embedded();
        let is_new_change = has_card && self.settings != session.link.params;
        if self.subject != subject(session) || is_new_change && is_at_rest {
            *self = Heard::all_of(session);
        } else if is_at_rest {
            self.come_to_rest(session, surroundings);
        } else {
            self.follow_playback(session);
        }
        self.settings.clone_from(&session.link.params);
        self.is_running = session.transport.can_pause();
    }

    fn follow_playback(&mut self, session: &Session) {
        // An answer may start playback, and must be confirmed all the same.
        let choice = session.story().panel_content().question.as_ref().and_then(choice);
        if let Some(choice) = choice.filter(|choice| !self.passages.contains(choice)) {
            self.passages.push(choice.clone());
            self.text = choice;
        } else if session.transport.can_pause() && !self.is_running && session.exercise().is_none()
        {
            self.text = PLAYING.to_string();
        }
    }

    fn come_to_rest(
        &mut self,
        session: &Session,
        Surroundings { focus, shows_code }: Surroundings,
    ) {
        let passages = passages(session, &session.story().panel_content());
        let event = spoken_event(session);
        let mut new = passages.clone();
        new.retain(|passage| !self.passages.contains(passage));
        if !new.is_empty() {
            self.text = new.join(" ");
            // An open question is the last passage.
            if new.last() == passages.last() {
                self.text.push_str(way_to_answers(session, focus));
            }
        } else if event != self.event {
            let code = if shows_code { spoken_line(session) } else { String::new() };
            self.text = format!("{event}{code}");
        } else if self.text == PLAYING {
            self.text.clear();
        }
        self.passages = passages;
        self.event = event;
    }
}

fn subject(session: &Session) -> Subject {
    (session.trace.pattern, session.exercise().map(|exercise| exercise.task.clone()))
}

/// Returns the current event's time and description.
fn spoken_event(session: &Session) -> String {
    let record = session.trace.record(session.cursor());
    // Screen readers skip the bar between the sides of a partition.
    let event = session.playback().event_sentence().replace(" | ", ", apart from ");
    format!("{}: {event}", text::time(record.time))
}

fn spoken_line(session: &Session) -> String {
    let Some(line) = session.inspector().highlighted_line() else { return String::new() };
    let code = line.text(&session.declared.params, &session.declared.values);
    format!(" Line {} runs: {code}.", line.number)
}

/// Returns the words that follow an open question, after a space. They are needed because a screen
/// reader keeps the digit keys for itself.
pub fn way_to_answers(session: &Session, focus: Focus) -> &'static str {
    match session.story().question().map(|_| focus) {
        Some(Focus::NextButton) => {
            " This button now skips the question. The answers follow the question's heading."
        }
        Some(Focus::PlaybackBar) => " The answers follow the question's heading.",
        Some(Focus::Elsewhere) | None => "",
    }
}

/// Returns the name of the chapter or the experiment.
fn place(session: &Session) -> Option<String> {
    match session.chapter() {
        Some((index, chapter)) => Some(format!("Chapter {}: {}.", index + 1, chapter.title)),
        None => {
            Some(format!("Experiment: {}", text::with_period(session.story().experiment()?.title)))
        }
    }
}

/// Returns the texts of the story column, in reading order.
pub fn passages(session: &Session, page: &PanelContent) -> Vec<String> {
    let mut all = Vec::new();
    let has_story = session.exercise().is_none() && !session.story().hides_story();
    let is_on_the_way =
        session.follows_story() && session.story().narration_source() != NarrationSource::Part;
    if has_story {
        all.extend(place(session));
    }
    if has_story && !is_on_the_way {
        for part in &page.parts {
            let (heading, body) = session.story().heading_and_text(part);
            all.push(format!("{} {body}", text::with_period(heading)));
        }
        all.extend(page.recent_answers.iter().filter_map(verdict));
        all.extend(session.story().experiment_result().map(|result| format!("Result: {result}")));
    }
    let notes = session.reading.notes().iter().filter(|note| note.event == session.cursor());
    all.extend(notes.map(|note| format!("Note from the link: {}", note.text)));
    all.extend(page.question.as_ref().and_then(choice));
    if let Some((_, question)) = session.story().question() {
        let options = session.story().option_order(question).into_iter();
        let options: String = options.map(|at| format!(" {}.", question.options[at])).collect();
        all.push(format!("Question: {}{options}", question.question));
    }
    all
}

fn choice(question: &Question) -> Option<String> {
    let Some(Guess::Chose(at)) = question.guess else { return None };
    Some(format!("You chose “{}”.", question.question.options[at]))
}

fn verdict(GradedAnswer { question, reason }: &GradedAnswer) -> Option<String> {
    let right = question.question.options[question.correct_option_and_event?.0];
    let verdict = match choice(question) {
        Some(choice) if question.is_correct() == Some(true) => format!("{choice} That is right."),
        Some(choice) => format!("{choice} The answer is “{right}”."),
        None => format!("The answer is “{right}”."),
    };
    Some(format!("{verdict} {}", reason.as_deref().unwrap_or_default()))
}
