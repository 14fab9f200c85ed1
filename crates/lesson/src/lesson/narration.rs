//! Declares what keeps a pattern's story true under any settings: questions whose answers are
//! conditions on the run, parts that are told again, and the ending. `run/recorder/story.rs`
//! evaluates these declarations.

use super::story::{Beat, Moment};
use sim::protocol::Protocol;
use sim::simulation::Envelope;
use sim::time::{NodeId, Time};
use sim::world::World;

/// The id of the part that tells how a run ended.
pub const ENDING_PART_ID: &str = "ending";

type Query<P, T> = fn(&Moment<'_, P>) -> T;
type Ask<P> = Query<P, Option<Question<P>>>;
type StepCondition<P, T> = Box<dyn Fn(&Moment<'_, P>) -> T>;
type EndCondition<P> = Box<dyn Fn(&FinishedRun<'_, P>) -> Option<String>>;

/// The declarations that accompany a pattern's [parts](super::Lesson::beats). Parts are named by
/// id. A declaration for a part that these settings lack has no effect.
pub struct Narration<P: Protocol> {
    pub(crate) parts: Vec<Beat<P>>,
    pub(crate) questions: Vec<(&'static str, Ask<P>)>,
    pub(crate) retold: Vec<(&'static str, Query<P, Option<&'static str>>)>,
    pub(crate) ending: Option<fn(&FinishedRun<'_, P>) -> Epilogue>,
}

impl<P: Protocol> Default for Narration<P> {
    fn default() -> Self {
        Narration { parts: Vec::new(), questions: Vec::new(), retold: Vec::new(), ending: None }
    }
}

impl<P: Protocol> Narration<P> {
    /// Creates a narration whose last part is written by `ending`.
    pub fn ending_with(ending: fn(&FinishedRun<'_, P>) -> Epilogue) -> Self {
        Narration { ending: Some(ending), ..Narration::default() }
    }

    /// Adds a part. Unlike those of `Lesson::beats`, it comes at the end of the exported list, so
    /// the entries of stored exports keep their positions.
    pub fn part(mut self, part: Beat<P>) -> Self {
        self.parts.push(part);
        self
    }

    /// Calls `ask` at the moment when `part` is first told. It returns `None` if the question's
    /// premise is false.
    pub fn question(mut self, part: &'static str, ask: Ask<P>) -> Self {
        self.questions.push((part, ask));
        self
    }

    /// Tells `part` once for each value of `outcome`, such as "false alarm" and "real crash".
    /// `outcome` is called at every step, and the part's own trigger must hold too.
    pub fn once_per_outcome(
        mut self,
        part: &'static str,
        outcome: Query<P, Option<&'static str>>,
    ) -> Self {
        self.retold.push((part, outcome));
        self
    }
}

/// A prediction question about one node or request, which its conditions capture.
///
/// The conditions are checked at every step after the question. The question is asked only if the
/// condition of exactly one answer holds at some step.
pub struct Question<P: Protocol> {
    pub(crate) text: String,
    pub(crate) options: Vec<&'static str>,
    pub(crate) conditions: Vec<Condition<P>>,
    pub(crate) until: Option<StepCondition<P, bool>>,
    pub(crate) is_about_order: bool,
}

pub(crate) enum Condition<P: Protocol> {
    Step(StepCondition<P, Option<String>>),
    End(EndCondition<P>),
}

impl<P: Protocol> Question<P> {
    /// Creates a question without answers. The text may name nodes and numbers, but must not quote
    /// a user's text, because each distinct question stays in memory.
    pub fn new(text: impl Into<String>) -> Self {
        Question {
            text: text.into(),
            options: Vec::new(),
            conditions: Vec::new(),
            until: None,
            is_about_order: false,
        }
    }

    /// Adds an answer. At a step that makes it true, `holds` returns the reason. Add the same
    /// answers in the same order in every run, because other tables refer to their indexes.
    pub fn answer(
        mut self,
        option: &'static str,
        holds: impl Fn(&Moment<'_, P>) -> Option<String> + 'static,
    ) -> Self {
        self.options.push(option);
        self.conditions.push(Condition::Step(Box::new(holds)));
        self
    }

    /// Adds an answer that only the end of a run can show, such as "It waits forever". It is not
    /// checked if the question has closed, or if the run stopped at a limit.
    pub fn answer_at_end(
        mut self,
        option: &'static str,
        holds: impl Fn(&FinishedRun<'_, P>) -> Option<String> + 'static,
    ) -> Self {
        self.options.push(option);
        self.conditions.push(Condition::End(Box::new(holds)));
        self
    }

    /// Closes the question after the first step at which `is_over` holds, for example when its
    /// node crashes. Later steps make no answer true.
    pub fn closing_when(self, is_over: impl Fn(&Moment<'_, P>) -> bool + 'static) -> Self {
        Question { until: Some(Box::new(is_over)), ..self }
    }

    /// Marks a question about what happens first or next. It closes once time has moved on from its
    /// first true answer. Two answers at the same time are both true, so it is then not asked.
    pub fn asks_what_is_first(self) -> Self {
        Question { is_about_order: true, ..self }
    }
}

/// A run that has ended.
pub struct FinishedRun<'r, P: Protocol> {
    /// The pattern with its settings.
    pub protocol: &'r P,
    /// The cluster at the end.
    pub world: &'r World<P>,
    /// Every message.
    pub envelopes: &'r [Envelope<P>],
    /// Every note in order, with its time and node.
    pub notes: &'r [(Time, NodeId, P::Note)],
    /// The time of the last event.
    pub time: Time,
    /// False if the run stopped at a limit, so that pending requests may yet have succeeded.
    pub is_complete: bool,
}

/// The sentences of a story's last part. They are shown in this order: failed requests, broken
/// guarantees, and the final state.
#[derive(Default)]
pub struct Epilogue {
    pub(crate) failures: Vec<String>,
    pub(crate) harms: Vec<(&'static str, String)>,
    pub(crate) states: Vec<String>,
}

impl Epilogue {
    /// Adds a sentence about requests that failed or were never answered.
    pub fn add_failed_requests(&mut self, sentence: String) {
        self.failures.push(sentence);
    }

    /// Sets the sentence for these guarantees, which is shown once if any of them is broken. A
    /// broken guarantee without a sentence gets its
    /// [statement](super::statement::guarantee_statement).
    pub fn set_violation_text(&mut self, guarantees: &[&'static str], sentence: &str) {
        self.harms.extend(guarantees.iter().map(|name| (*name, sentence.to_string())));
    }

    /// Adds a sentence about the final state.
    pub fn add_final_state(&mut self, sentence: String) {
        self.states.push(sentence);
    }
}
