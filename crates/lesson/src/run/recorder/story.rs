//! Records the adaptive story of a run: the event and text of each part, the answers to its
//! questions, and the ending. The recorder reaches it only through [`AdaptiveStory`], so the page
//! can load this code, and the pattern's texts, on demand.

use super::builder::StepDetails;
use super::questions::{Findings, OpenQuestion, Tally};
use crate::kit::words::{english_list, pluralize};
use crate::lesson::Lesson;
use crate::lesson::narration::{ENDING_PART_ID, Epilogue, FinishedRun, Narration, Question};
use crate::lesson::phrase::{Phrases, find};
use crate::lesson::statement::Statements;
use crate::lesson::story::{Beat, Moment};
use crate::run::story_details::StoryDetails;
use crate::run::trace::{StoryPart, Verdict, VerdictStatus};
use sim::machines::{DevicesByNodeKind, fault_subject_phrase};
use sim::protocol::Role;
use sim::sorted::sort_by_key;
use sim::time::{NodeId, Time};
use sim::world::Outcome;

/// The code that tells the adaptive story of `L`.
pub(crate) struct AdaptiveStory<L: Lesson>(pub(super) fn(&L) -> Box<dyn Narrate<L>>);

impl<L: Lesson> Default for AdaptiveStory<L> {
    fn default() -> Self {
        AdaptiveStory(|lesson| Box::new(Storyteller::new(lesson)))
    }
}

/// Evaluates a pattern's story while its run is recorded.
pub(super) trait Narrate<L: Lesson> {
    /// Returns the effects of this step. It changes nothing, so a slow pattern can repeat it.
    fn updates(&self, moment: &Moment<'_, L>, details: &StepDetails) -> Updates<L>;
    fn apply(&mut self, updates: Updates<L>, moment: &Moment<'_, L>);
    /// Decides the questions and tells the ending at event `last`. `run` has no notes yet.
    fn finish(self: Box<Self>, run: FinishedRun<'_, L>, verdicts: &[Verdict], last: u32) -> Story;
}

struct Storyteller<L: Lesson> {
    beats: Vec<Beat<L>>,
    narration: Narration<L>,
    questions: Vec<OpenQuestion<L>>,
    /// Every note so far, if the story has an ending.
    notes: Vec<(Time, NodeId, L::Note)>,
    story: Story,
}

/// The story so far. It is not generic, so its code is compiled once.
#[derive(Default)]
pub(super) struct Story {
    phrases: Phrases,
    /// One entry for each declared part, whether or not it has occurred, and then the parts that
    /// were told again.
    parts: Vec<StoryPart>,
    /// The outcomes that have been told, each with the index of its part.
    outcomes: Vec<(usize, &'static str)>,
    /// The node of each request that was lost because that node was down. It leaves no note.
    missed: Vec<NodeId>,
    details: StoryDetails,
}

/// The effects of one step on the story.
pub(super) struct Updates<L: Lesson> {
    told: Vec<Telling>,
    asked: Vec<(usize, Question<L>)>,
    /// One entry for each question that was asked before this step.
    findings: Vec<Findings>,
}

/// An occurrence of the part with the index `beat`.
struct Telling {
    beat: usize,
    text: String,
    outcome: Option<&'static str>,
}

impl<L: Lesson> Storyteller<L> {
    fn new(lesson: &L) -> Self {
        let (mut beats, mut narration) =
            (lesson.beats(), (const { L::NARRATOR.narration })(lesson));
        let mut story = Story { phrases: const { L::TABLES.phrases }, ..Story::default() };
        story.details.declared = beats.len() as u32;
        story.details.experiment_stops = const { L::NARRATOR.stops };
        story.details.causes = const { L::NARRATOR.causes };
        story.details.condition_names = Some(const { L::CONDITIONS.names });
        story.details.derived_facts =
            Some(|trace| trace.with_shot(trace.last(), const { L::CONDITIONS.derived_facts }));
        beats.append(&mut narration.parts);
        for beat in &beats {
            story.declare(beat.title, beat.text_if_absent);
        }
        Storyteller { beats, narration, questions: Vec::new(), notes: Vec::new(), story }
    }
}

impl<L: Lesson> Narrate<L> for Storyteller<L> {
    fn updates(&self, moment: &Moment<'_, L>, details: &StepDetails) -> Updates<L> {
        let findings = self.questions.iter().map(|it| it.check_step(moment)).collect();
        let mut all = Updates { told: vec![], asked: vec![], findings };
        for (index, (beat, part)) in self.beats.iter().zip(&self.story.parts).enumerate() {
            let retold = self.narration.retold.iter().find(|(id, _)| *id == beat.title);
            let outcome = retold.and_then(|(_, outcome)| outcome(moment));
            let is_news = outcome.is_some_and(|it| !self.story.outcomes.contains(&(index, it)));
            if part.trigger_event.is_some() && !is_news {
                continue;
            }
            let Some(text) = (beat.when)(moment) else { continue };
            let told = Telling { beat: index, text, outcome };
            if const { L::NARRATOR.sending_parts }.contains(&beat.title)
                && let Some(text) = details.interruption()
            {
                all.told.push(Telling { text, ..told });
                continue;
            }
            if part.trigger_event.is_none() {
                let mut questions = self.narration.questions.iter().filter(|it| it.0 == beat.title);
                all.asked.extend(questions.find_map(|(_, ask)| Some((index, ask(moment)?))));
            }
            all.told.push(told);
        }
        all
    }

    fn apply(&mut self, updates: Updates<L>, moment: &Moment<'_, L>) {
        let (event, time) = (moment.step.index, moment.step.time);
        for (question, findings) in self.questions.iter_mut().zip(updates.findings) {
            question.tally.record(findings, event, time);
        }
        for (part, question) in updates.asked {
            self.questions.push(OpenQuestion::new(part, question));
        }
        self.story.apply(updates.told, event);
        if self.narration.ending.is_some() {
            let is_lost = matches!(moment.step.applied.outcome, Outcome::Lost(_));
            self.story.missed.extend(moment.command().filter(|_| is_lost).map(|(node, _)| node));
            self.notes.extend(moment.notes().map(|(node, note)| (time, node, note.clone())));
        }
    }

    fn finish(
        mut self: Box<Self>,
        run: FinishedRun<'_, L>,
        verdicts: &[Verdict],
        last: u32,
    ) -> Story {
        let run = FinishedRun { notes: &self.notes, ..run };
        for mut question in self.questions {
            question.tally.record(question.check_end(&run), last, run.time);
            self.story.ask(question.tally);
        }
        if let Some(ending) = self.narration.ending {
            let title = if run.is_complete { "How it ended" } else { "Where the run stops" };
            let mut epilogue = ending(&run);
            epilogue.failures.extend(
                self.story.missed_requests(&run.protocol.cast(), L::devices_by_node_kind()),
            );
            self.story.end((title, last), epilogue, verdicts, const { L::TABLES.statements });
        }
        self.story
    }
}

impl Story {
    /// Adds a part that has not occurred yet.
    fn declare(&mut self, name: &'static str, absent: &'static str) {
        let phrase = find(name, self.phrases.parts);
        let (title, absent) = phrase.map_or((name, absent), |it| (it.title, it.text));
        let text = absent.to_string();
        self.parts.push(StoryPart {
            name,
            title,
            text,
            trigger_event: None,
            declared_index: 0,
            question: None,
        });
    }

    fn apply(&mut self, told: Vec<Telling>, event: u32) {
        for Telling { beat, text, outcome } in told {
            self.outcomes.extend(outcome.map(|outcome| (beat, outcome)));
            let part = &mut self.parts[beat];
            if part.trigger_event.is_some() {
                let again = StoryPart { text, trigger_event: Some(event), question: None, ..*part };
                self.parts.push(again);
            } else {
                (part.trigger_event, part.text) = (Some(event), text);
            }
        }
    }

    /// Gives the question to its part, if exactly one answer was true.
    fn ask(&mut self, tally: Tally) {
        let part = &mut self.parts[tally.part];
        let Some(mut question) = tally.into_question() else { return };
        // An answer at the end of a run may fall on the question's own event.
        if part.trigger_event < question.revealed_answer.map(|(_, event)| event) {
            let runs = self.phrases.alternate_answers.iter().filter(|run| run.part == part.name);
            question.alternate_answers =
                runs.map(|run| (run.correct_answer_index, run.run_query)).collect();
            part.question = Some(question);
        }
    }

    fn missed_requests(&self, cast: &[Role], devices: DevicesByNodeKind) -> Option<String> {
        let nodes = (0..).map(NodeId).zip(cast).filter(|(node, _)| self.missed.contains(node));
        let names: Vec<String> =
            nodes.map(|(_, role)| fault_subject_phrase(&role.name, role.kind, devices)).collect();
        let requests = pluralize(self.missed.len() as u64, "request");
        (!names.is_empty())
            .then(|| format!("{} missed {requests} while down.", english_list(&names)))
    }

    fn end(
        &mut self,
        (title, last): (&'static str, u32),
        Epilogue { failures: mut sentences, harms, states }: Epilogue,
        verdicts: &[Verdict],
        statements: Statements,
    ) {
        self.details.has_failed_request = !sentences.is_empty();
        let is_broken = |it: &&Verdict| matches!(it.status, VerdictStatus::Broken(..));
        let mut broken: Vec<&Verdict> = verdicts.iter().filter(is_broken).collect();
        sort_by_key(&mut broken, |verdict| statements.importance_rank(verdict.name));
        let harm = |verdict: &Verdict| match harms.iter().find(|(name, _)| *name == verdict.name) {
            Some((_, sentence)) => sentence.clone(),
            None => format!("{}.", statements.violation_headline(verdict)),
        };
        for sentence in broken.into_iter().map(harm).chain(states) {
            if !sentences.contains(&sentence) {
                sentences.push(sentence);
            }
        }
        if sentences.is_empty() {
            sentences.push("No guarantee was broken in this run.".to_string());
        }
        let (text, trigger_event) = (sentences.join(" "), Some(last));
        self.parts.push(StoryPart {
            name: ENDING_PART_ID,
            title,
            text,
            trigger_event,
            declared_index: 0,
            question: None,
        });
    }

    /// Returns the parts that occurred in event order, followed by those that did not.
    pub(super) fn into_parts(self) -> (Vec<StoryPart>, StoryDetails) {
        let Story { mut parts, mut details, .. } = self;
        // For a part that did not occur, `text` is a hint on how to trigger it. Drop such a part if
        // it has no hint.
        let is_listed = |part: &StoryPart| part.trigger_event.is_some() || !part.text.is_empty();
        let declared = parts.iter().take(details.declared as usize);
        details.declared = declared.filter(|part| is_listed(part)).count() as u32;
        parts.retain(is_listed);
        for (index, part) in (0..).zip(&mut parts) {
            part.declared_index = index;
        }
        sort_by_key(&mut parts, |part| part.trigger_event.unwrap_or(u32::MAX));
        (parts, details)
    }
}
