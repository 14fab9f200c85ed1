//! The story's prediction questions, answered by click or digit key. An answer is graded once the
//! run reveals the outcome. A wrong answer can link to a run in which it would be right.

use crate::browser::href;
use crate::panel::{Panel, event_button};
use crate::shortcuts::use_keys;
use crate::widgets::icon::icon;
use patternscope::link::Link;
use patternscope::session::predictions::Question;
use patternscope::session::tour::GradedAnswer;
use patternscope::session::{Action, Guess, Session};
use yew::prelude::*;

/// The open question. It shows the options or, once the reader has chosen one, that choice until
/// the run reveals the right answer.
pub fn question(panel: &Panel, question: &Question) -> Html {
    let (name, order) = (question.told.name, panel.session.option_order(question.puzzle));
    let option = |(index, at): (usize, usize)| {
        html! {
            <button class="option" data-test="option"
                onclick={panel.on(Action::Guess(name, Guess::Chose(at)))}>
                <kbd aria-hidden="true">{ index + 1 }</kbd>
                <span>{ question.puzzle.options[at] }</span>
            </button>
        }
    };
    html! {
        <section class="predict" aria-label="Prediction" data-test="predict">
            <h3>{ question.puzzle.question }</h3>
            if let Some(Guess::Chose(at)) = question.guess {
                <p data-test="said">{ "You said: " }<b>{ question.puzzle.options[at] }</b>
                    { ". Play on, and the run will show it." }</p>
            } else {
                <div class={classes!("options", (order.len() > 3).then_some("four"))}>
                    { for order.into_iter().enumerate().map(option) }
                </div>
            }
        </section>
    }
}

/// A graded answer: the right option, the reader's choice if it was wrong, and the reason.
pub fn graded_answer(panel: &Panel, judged: &GradedAnswer) -> Html {
    let Question { puzzle, guess, answer, .. } = judged.question;
    let Some((right, event)) = answer else { return html! {} };
    let chosen = match guess {
        Some(Guess::Chose(at)) => Some(at),
        _ => None,
    };
    let class = chosen.map(|chosen| if chosen == right { "as-said" } else { "not-said" });
    let run = judged.elsewhere().zip(chosen).map(|(run, chosen)| {
        let link = Link::parse(&format!("{}?{run}", panel.session.trace.pattern));
        html! {
            <a class="button" data-test="elsewhere" href={href(&link)}>
                { format!("See a run with “{}”", puzzle.options[chosen]) }</a>
        }
    });
    html! {
        <section class={classes!("verdict", class)}
            aria-label="Your prediction" data-test="answer">
            <h3>{ puzzle.question }</h3>
            if let Some(chosen) = chosen.filter(|chosen| *chosen != right) {
                <p class="was-wrong">{ icon("cross") }<span>{ puzzle.options[chosen] }
                    <small>{ " (your answer)" }</small></span></p>
            }
            <p class="was-right">{ icon("check") }<span>{ puzzle.options[right] }
                if chosen == Some(right) {
                    <small>{ " (your answer)" }</small>
                }</span></p>
            <p class="reason">
                if let Some(reason) = &judged.reason {
                    { crate::text::prose(reason) }{ " " }
                }
                if event != panel.session.cursor {
                    { "Look at " }{ event_button(panel, event) }{ "." }
                }
            </p>
            { run.unwrap_or_default() }
        </section>
    }
}

/// Lets the digit keys answer the open question.
#[hook]
pub fn use_answer_keys(session: &Session, panel: &Panel) {
    let open_question = session.question().map(|(part, it)| (part.name, session.option_order(it)));
    let handler =
        use_callback((open_question, panel.send.clone()), |key: String, (open_question, send)| {
            let Some((name, order)) = open_question else { return false };
            let chosen =
                key.parse::<usize>().ok().and_then(|digit| order.get(digit.checked_sub(1)?));
            if let Some(option) = chosen {
                send.emit(Action::Guess(name, Guess::Chose(*option)));
            }
            chosen.is_some()
        });
    use_keys(handler);
}
