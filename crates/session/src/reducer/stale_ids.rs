//! Checks ids against the current run. A click, a drag or a queued action may still carry a node, a
//! message or an event of the run before, which its handler then ignores.

use crate::Guess;
use lesson::run::Trace;
use lesson::run::cut::Cut;
use lesson::run::trace::Question;
use view::Target;

/// Whether `trace` has this node, message or event.
pub(crate) fn exists(trace: &Trace, target: Target) -> bool {
    match target {
        Target::Node(node) => node.index() < trace.cast.len(),
        Target::Event(event) => event <= trace.last(),
        Target::Message(message) => (message as usize) < trace.messages.len(),
    }
}

/// Whether `cut` has an event of `trace` for each of its nodes.
pub(crate) fn is_cut_of(trace: &Trace, cut: &Cut) -> bool {
    Cut::read(trace, &cut.text()).as_ref() == Some(cut)
}

/// Whether `guess` is a possible answer to `question`.
pub(crate) fn is_answer_to(question: &Question, guess: Guess) -> bool {
    match guess {
        Guess::Chose(option) => option < question.options.len(),
        Guess::Skipped => true,
    }
}

/// Whether `trace` has a part with this name, and `guess` is a possible answer to its question.
pub(super) fn can_answer(trace: &Trace, name: &str, guess: Guess) -> bool {
    let parts = trace.parts.iter().filter(|part| part.name == name);
    parts.filter_map(|part| part.question.as_ref()).any(|question| is_answer_to(question, guess))
}
