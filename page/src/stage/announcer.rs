//! Tells a screen reader what is new whenever a story or an exercise comes to rest. That is the
//! reader's answer, the story's part, a note or a question, each of them once. If none of these is
//! new, as after a single step, it is the event and the line of code that runs. Events that go by
//! during playback are not announced.

use super::subtitle::spoken_event;
use crate::panel::Panel;
use patternscope::session::predictions::Question;
use patternscope::session::tour::{GradedAnswer, Page};
use patternscope::session::{Guess, Narrator, Session};
use yew::prelude::*;

/// The pattern, and the task of the open exercise.
type Subject = (&'static str, Option<String>);

/// The state of the page at the last announcement.
struct Heard {
    passages: Vec<String>,
    event: String,
    subject: Subject,
    /// The content of the live region.
    text: String,
}

/// The live region. It starts empty, because a screen reader reads a new page by itself.
#[component]
pub fn Announcer(Panel { session, .. }: &Panel) -> Html {
    let heard = use_mut_ref(|| Heard {
        passages: passages(session, &session.page()),
        event: spoken_event(session),
        subject: subject(session),
        text: String::new(),
    });
    let mut heard = heard.borrow_mut();
    let page = session.page();
    if heard.subject != subject(session) {
        // An exercise begins with its task, which has the focus, and not with an event.
        (heard.subject, heard.event) = (subject(session), spoken_event(session));
        heard.text.clear();
    }
    if session.playing || session.is_settling() {
        // An answer may start playback, and must be confirmed all the same.
        let choice = page.question.as_ref().and_then(choice);
        if let Some(choice) = choice.filter(|choice| !heard.passages.contains(choice)) {
            heard.passages.push(choice.clone());
            heard.text = choice;
        }
    } else {
        let (passages, event) = (passages(session, &page), spoken_event(session));
        let new = passages.iter().filter(|passage| !heard.passages.contains(passage));
        let new: Vec<&str> = new.map(String::as_str).collect();
        if !new.is_empty() {
            heard.text = new.join(" ");
        } else if event != heard.event {
            heard.text.clone_from(&event);
        }
        (heard.passages, heard.event) = (passages, event);
    }
    html! {
        <p class="hidden" aria-live="polite" aria-atomic="true" data-test="announcement">
            { &heard.text }</p>
    }
}

fn subject(session: &Session) -> Subject {
    (session.trace.pattern, session.exercise.as_ref().map(|exercise| exercise.task.clone()))
}

/// Returns the texts of the story column, in reading order.
fn passages(session: &Session, page: &Page) -> Vec<String> {
    let mut all = Vec::new();
    let is_on_the_way = session.follows() && session.narrator() != Narrator::Part;
    if session.exercise.is_none() && !session.hides_story() && !is_on_the_way {
        all.extend(page.parts.iter().map(|part| format!("{}. {}", part.title, part.text)));
        all.extend(page.judged.iter().filter_map(verdict));
        all.extend(session.experiment_result().map(|result| format!("Result: {result}")));
    }
    let notes = session.notes().iter().filter(|note| note.at == session.cursor);
    all.extend(notes.map(|note| format!("Note from the link: {}", note.text)));
    all.extend(page.question.as_ref().and_then(choice));
    if let Some((_, puzzle)) = session.question() {
        let options = (1..).zip(session.option_order(puzzle));
        let options = options.map(|(key, at)| format!(" {key}: {}.", puzzle.options[at]));
        all.push(format!("Question: {}{}", puzzle.question, options.collect::<String>()));
    }
    all
}

fn choice(question: &Question) -> Option<String> {
    let Some(Guess::Chose(at)) = question.guess else { return None };
    Some(format!("You chose “{}”.", question.puzzle.options[at]))
}

fn verdict(GradedAnswer { question, reason }: &GradedAnswer) -> Option<String> {
    let right = question.puzzle.options[question.answer?.0];
    let verdict = match choice(question) {
        Some(choice) if question.verdict() == Some(true) => format!("{choice} That is right."),
        Some(choice) => format!("{choice} The answer is “{right}”."),
        None => format!("The answer is “{right}”."),
    };
    Some(format!("{verdict} {}", reason.as_deref().unwrap_or_default()))
}
