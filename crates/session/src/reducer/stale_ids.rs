//! Checks ids against the current run. A click, a drag or a queued action may still carry a node, a
//! message or an event of the run before, which the session then ignores.

use crate::{Action, Edit, Guess, Inspect, Read, Select, Session, Set, Show};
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
            Action::Select(Select::Target(Some(target)))
            | Action::Select(Select::Hover(Some(target))) => lacks(*target),
            Action::Inspect(Inspect::CompareEvents(Some(event))) => lacks(Target::Event(*event)),
            Action::Edit(Edit::DeliverAt(message, _)) => lacks(Target::Message(*message)),
            Action::Inspect(Inspect::CompareNodes(node, other)) => {
                !self.inspector().has_node(*node)
                    || other.is_some_and(|other| !self.inspector().has_node(other))
            }
            Action::Inspect(Inspect::CellOrigin(node, ..))
            | Action::Edit(Edit::SetClock(node, ..))
            | Action::Inspect(Inspect::OperatorRows(node, _)) => !self.inspector().has_node(*node),
            Action::Inspect(Inspect::Cut(Some(cut))) => {
                Cut::read(trace, &cut.text()).as_ref() != Some(cut)
            }
            Action::Read(Read::Guess(name, guess)) => {
                let parts = trace.parts.iter().filter(|part| part.name == *name);
                let mut questions = parts.filter_map(|part| part.question.as_ref());
                !questions.any(|question| is_answer_to(question, *guess))
            }
            Action::Edit(Edit::Replace(index, _)) | Action::Edit(Edit::Remove(index)) => {
                *index as usize >= self.link.interventions.len()
            }
            Action::Edit(Edit::SkipScriptLine(line)) => {
                trace.interventions.iter().all(|it| it.source != InterventionSource::Script(*line))
            }
            Action::Set(Set::Param(name, _)) => !self.has_setting(name),
            Action::Set(Set::Params(all)) => !all.iter().all(|(name, _)| self.has_setting(name)),
            Action::Show(Show::AllValues(Some(name))) => self.declared.params.get(name).is_none(),
            _ => false,
        }
    }
}
