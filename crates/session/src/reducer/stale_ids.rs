//! Checks ids against the current run. A click, a drag or a queued action may still carry a node, a
//! message or an event of the run before, which the session then ignores.

use crate::{Action, Guess, Session};
use lesson::run::Trace;
use lesson::run::cut::Cut;
use lesson::run::trace::{InterventionSource, Question};
use view::Target;

/// Whether `trace` has this node, message or event.
pub(crate) fn exists(trace: &Trace, target: Target) -> bool {
    match target {
        Target::Node(node) => node.index() < trace.cast.len(),
        Target::Event(event) => event <= trace.last(),
        Target::Message(message) => (message as usize) < trace.messages.len(),
    }
}

/// Whether `guess` is a possible answer to `question`.
pub(crate) fn is_answer_to(question: &Question, guess: Guess) -> bool {
    match guess {
        Guess::Chose(option) => option < question.options.len(),
        Guess::Skipped => true,
    }
}

impl Session {
    /// Whether `name` is a setting, or another value in the link, such as a challenge's code.
    fn has_setting(&self, name: &str) -> bool {
        self.declared.params.get(name).is_some() || self.link.param(name).is_some()
    }

    /// Whether `action` refers to something that this run does not have.
    pub(crate) fn is_stale(&self, action: &Action) -> bool {
        let trace = &self.trace;
        let lacks = |target| !exists(trace, target);
        match action {
            Action::Select(Some(target)) | Action::Hover(Some(target)) => lacks(*target),
            Action::CompareEvents(Some(event)) => lacks(Target::Event(*event)),
            Action::DeliverAt(message, _) => lacks(Target::Message(*message)),
            Action::CompareNodes(node, other) => {
                !self.inspector().has_node(*node)
                    || other.is_some_and(|other| !self.inspector().has_node(other))
            }
            Action::SelectCellOrigin(node, ..)
            | Action::SetClock(node, ..)
            | Action::ShowOperatorRows(node, _) => !self.inspector().has_node(*node),
            Action::Cut(Some(cut)) => Cut::read(trace, &cut.text()).as_ref() != Some(cut),
            Action::Guess(name, guess) => {
                let parts = trace.parts.iter().filter(|part| part.name == *name);
                let mut questions = parts.filter_map(|part| part.question.as_ref());
                !questions.any(|question| is_answer_to(question, *guess))
            }
            Action::EditIntervention(index, _) | Action::RemoveIntervention(index) => {
                *index as usize >= self.link.interventions.len()
            }
            Action::SkipScriptLine(line) => {
                trace.interventions.iter().all(|it| it.source != InterventionSource::Script(*line))
            }
            Action::SetParam(name, _) => !self.has_setting(name),
            Action::SetParams(all) => !all.iter().all(|(name, _)| self.has_setting(name)),
            Action::ShowAllValues(Some(name)) => self.declared.params.get(name).is_none(),
            _ => false,
        }
    }
}
