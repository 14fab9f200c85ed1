//! The story's prediction questions, answered by click or digit key. An answer plays on, and is
//! graded once the run reveals the outcome. A wrong one can link to a run in which it is right.

use crate::browser::href;
use crate::panel::{Panel, event_button};
use crate::shortcuts::use_keys;
use crate::widgets::icon::icon;
use patternscope::guide::offered_links;
use session::Guess;
use session::predictions::Question;
use session::tour::GradedAnswer;
use yew::prelude::*;

/// The open question. It shows the options or, once the reader has chosen one, that choice until
/// the run reveals the right answer.
pub fn question(panel: &Panel, question: &Question) -> Html {
    let asked = question.question;
    let option = |at: usize| {
        let panel = panel.clone();
        (asked.options[at], Callback::from(move |_| answer(&panel, Guess::Chose(at))))
    };
    let options = panel.session.story().option_order(asked).into_iter().map(option);
    let said = chosen(question.guess).map(|at| asked.options[at]);
    prediction(&asked.question, said, options.collect())
}

/// Answers or skips the open question.
pub(super) fn answer(panel: &Panel, guess: Guess) {
    for action in panel.session.answer_actions(guess) {
        panel.send.emit(action);
    }
}

fn chosen(guess: Option<Guess>) -> Option<usize> {
    match guess {
        Some(Guess::Chose(at)) => Some(at),
        _ => None,
    }
}

/// A question with its options and their click handlers, or with what the reader `said`.
pub fn prediction(
    question: &str,
    said: Option<&str>,
    options: Vec<(&str, Callback<MouseEvent>)>,
) -> Html {
    let option = |(index, (text, onclick)): (usize, (&str, Callback<MouseEvent>))| {
        html! {
            <button class="option" data-test="option" {onclick}>
                <kbd aria-hidden="true">{ index + 1 }</kbd>
                <span>{ text }</span>
            </button>
        }
    };
    let class = classes!("options", (options.len() > 3).then_some("four"));
    html! {
        <section class="predict" aria-label="Prediction" data-test="predict">
            <h3>{ question }</h3>
            if let Some(said) = said {
                <p data-test="said">{ "You said: " }<b>{ said }</b>
                    { ". The run will show whether that is right." }</p>
            } else {
                <div {class}>{ for options.into_iter().enumerate().map(option) }</div>
            }
        </section>
    }
}

/// A graded answer: the right option, the reader's choice if it was wrong, and the reason.
pub fn graded_answer(panel: &Panel, judged: &GradedAnswer) -> Html {
    let Question { question, guess, correct_option_and_event: answer, .. } = judged.question;
    let Some((right, event)) = answer else { return html! {} };
    let chosen = chosen(guess);
    let run = judged.alternate_run().zip(chosen).map(|(run, chosen)| {
        let link = offered_links::run(panel.session.trace.pattern, run);
        html! {
            <a class="button" data-test="elsewhere" href={href(&link)}>
                { format!("See a run with “{}”", question.options[chosen]) }</a>
        }
    });
    let reason = html! {
        <>
            <p class="reason">
                if let Some(reason) = &judged.reason {
                    { crate::text::prose(reason) }{ " " }
                }
                if event != panel.session.cursor() {
                    { "Look at " }{ event_button(panel, event) }{ "." }
                }
            </p>
            { run.unwrap_or_default() }
        </>
    };
    verdict(
        &question.question,
        question.options[right],
        chosen.map(|at| question.options[at]),
        reason,
    )
}

/// The `right` option of a question, beside the one that the reader has `chosen`.
pub fn verdict(question: &str, right: &str, chosen: Option<&str>, reason: Html) -> Html {
    let class = chosen.map(|chosen| if chosen == right { "as-said" } else { "not-said" });
    html! {
        <section class={classes!("verdict", class)}
            aria-label="Your prediction" data-test="answer">
            <h3>{ question }</h3>
            if let Some(chosen) = chosen.filter(|chosen| *chosen != right) {
                <p class="was-wrong">{ icon("cross") }<span>{ chosen }
                    <small>{ " (your answer)" }</small></span></p>
            }
            <p class="was-right">{ icon("check") }<span>{ right }
                if chosen == Some(right) {
                    <small>{ " (your answer)" }</small>
                }</span></p>
            { reason }
        </section>
    }
}

/// Lets the digit keys answer the open question.
#[hook]
pub fn use_answer_keys(panel: &Panel) {
    let asking = panel.session.story().question().map(|_| panel.clone());
    let handler = use_callback(asking, |key: String, asking| {
        asking.as_ref().and_then(|panel| answer_by_key(panel, &key)).is_some()
    });
    use_keys(handler);
}

fn answer_by_key(panel: &Panel, key: &str) -> Option<()> {
    let (_, question) = panel.session.story().question()?;
    let index = key.parse::<usize>().ok()?.checked_sub(1)?;
    answer(panel, Guess::Chose(*panel.session.story().option_order(question).get(index)?));
    Some(())
}
