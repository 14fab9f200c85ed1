//! Keeps a teacher's draft of notes or of an exercise in step with the run on screen, and
//! serializes it for storage. Implements **Restore the earlier draft** and **Edit this exercise**.
//!
//! Editing the run updates the current draft. Opening an unrelated run starts a new draft, and
//! keeps the old one so that it can be restored. A run counts as unrelated if its link has notes
//! that did not come from this draft.

use super::{BudgetRow, Draft, GoalRow, run_of};
use crate::Session;
use course::exercise::altered::goal_without_change_record;
use course::exercise::{BudgetEntry, Exercise};
use course::unknown_fields::UnknownFields;
use lesson::link::{Link, intervention};
use serde::{Deserialize, Serialize};
use std::hash::{DefaultHasher, Hash, Hasher};

/// Maximum number of entries in a [`Recent`].
const RECENT_MAX: usize = 50;

/// Hashes of recently used lists of notes. They show whether the notes in a link came from this
/// draft or from an unrelated link.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(super) struct Recent(Vec<u64>);

impl Recent {
    fn hash(notes: &[String]) -> u64 {
        let mut hasher = DefaultHasher::new();
        notes.hash(&mut hasher);
        hasher.finish()
    }

    fn contains(&self, notes: &[String]) -> bool {
        self.0.contains(&Recent::hash(notes))
    }

    fn insert(&mut self, notes: &[String]) {
        let hash = Recent::hash(notes);
        self.0.retain(|known| *known != hash);
        self.0.push(hash);
        self.0.drain(..self.0.len().saturating_sub(RECENT_MAX));
    }
}

/// The draft for a pattern, and those before it.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(default)]
pub struct Drafts {
    /// The draft that is being edited.
    pub current: Draft,
    earlier: Option<Draft>,
    /// The drafts before `earlier`, the latest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    older: Vec<Draft>,
}

impl Drafts {
    /// Parses the result of [`Drafts::to_text`].
    pub fn from_text(text: &str) -> Option<Drafts> {
        serde_json::from_str(text).ok()
    }

    /// Serializes the drafts for storage.
    pub fn to_text(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Serializes the drafts to replace `stored`, whose unknown fields they keep. Returns `None` if
    /// `stored` cannot be read, and so must not be overwritten.
    pub fn to_text_replacing(&self, stored: &str) -> Option<String> {
        let parse = |text: &str| serde_json::from_str(text).ok();
        let known = parse(&Drafts::from_text(stored)?.to_text())?;
        let mut json = parse(&self.to_text())?;
        UnknownFields::find(&parse(stored)?, &known, &[]).restore(&mut json, &[]);
        Some(json.to_string())
    }

    /// Resumes editing when the form is reopened, or starts a new draft if the author has moved on
    /// to an unrelated run.
    ///
    /// Editing a run keeps its notes. So if the draft's run has notes, a different run without
    /// notes counts as unrelated.
    pub fn resume(&mut self, session: &Session) {
        let run = &self.current.run;
        let has_lost_notes = !run.notes.is_empty() && session.link.notes.is_empty();
        if has_lost_notes && !run.same_run(&session.link) {
            self.replace(Draft::new(session));
        }
    }

    /// Updates the draft to the run of `session`. If that run has notes that did not come from this
    /// draft, starts a new draft instead.
    pub fn follow(&mut self, session: &Session) {
        let (draft, run) = (&mut self.current, run_of(session));
        if run == draft.run {
            return;
        }
        let is_own = run.notes.is_empty()
            || run.notes == draft.run.notes
            || draft.sent.contains(&run.notes)
            || draft.left.contains(&run.notes);
        if !is_own {
            return self.replace(Draft::new(session));
        }
        if !run.same_run(&draft.run) {
            draft.left.insert(&draft.run.notes);
            draft.update_edited_given(&run);
        }
        draft.run = run;
    }

    /// Returns the link of `session` with the draft's notes, or `None` if it already has them.
    pub fn annotate(&mut self, session: &Session) -> Option<Link> {
        let notes = self.current.note_parts(&session.trace);
        if notes == session.link.notes {
            return None;
        }
        self.current.sent.insert(&notes);
        // Pin the current event in the link, because adding notes can change the event at which a
        // link opens.
        let cursor_event =
            session.link.cursor_event.clone().or_else(|| Some(session.cursor().to_string()));
        let origin = session.link.origin().filter(|_| !self.current.hides_story);
        Some(
            Link { notes, cursor_event, ..session.link.clone() }
                .with_origin(origin.map(String::from)),
        )
    }

    /// Starts a draft from the exercise of `session`. Returns the link in which to edit it: the
    /// same run without the exercise. Returns `None` if `session` has no exercise.
    pub fn reopen(&mut self, session: &Session) -> Option<Link> {
        let draft = Draft::of_exercise(session, session.exercise()?);
        let link = Link { cursor_event: session.link.cursor_event.clone(), ..draft.run.clone() };
        self.replace(draft);
        Some(link)
    }

    /// Starts an empty draft for the run of `session`.
    pub fn clear(&mut self, session: &Session) {
        self.replace(Draft { run: run_of(session), ..Draft::default() });
    }

    /// Whether there is an earlier draft to restore.
    pub fn has_earlier(&self) -> bool {
        self.earlier.is_some()
    }

    /// Makes the earlier draft current, and returns its run. The outgoing draft comes last, so
    /// that repeating this reaches every draft.
    pub fn restore(&mut self, session: &Session) -> Option<Link> {
        let mut earlier = self.earlier.take()?;
        // The session keeps the outgoing draft's notes until the returned link is opened. Mark the
        // notes of both drafts as known. Otherwise `follow` would treat them as the notes of an
        // unrelated link, and start a new draft.
        earlier.left.insert(&session.link.notes);
        earlier.left.insert(&earlier.run.notes);
        let link = earlier.run.clone();
        let outgoing = std::mem::replace(&mut self.current, earlier);
        self.older.extend(Some(outgoing).filter(Draft::has_work));
        self.earlier = (!self.older.is_empty()).then(|| self.older.remove(0));
        Some(link)
    }

    /// Keeps as earlier drafts those of `other` that have work, unless `known` has them too.
    pub fn add_missing(&mut self, other: &Drafts, known: &Drafts) {
        for draft in other.all().filter(|it| it.has_work() && known.all().all(|own| own != *it)) {
            self.older.splice(..0, self.earlier.replace(draft.clone()));
        }
    }

    fn all(&self) -> impl Iterator<Item = &Draft> {
        [&self.current].into_iter().chain(&self.earlier).chain(&self.older)
    }

    fn replace(&mut self, draft: Draft) {
        let old = std::mem::replace(&mut self.current, draft);
        if old.has_work()
            && let Some(older) = self.earlier.replace(old)
        {
            self.older.insert(0, older);
        }
    }
}

impl Draft {
    /// Whether the author has entered anything.
    pub fn has_work(&self) -> bool {
        let (run, left, sent) = (self.run.clone(), self.left.clone(), self.sent.clone());
        *self != Draft { run, left, sent, ..Draft::default() }
    }

    /// Keeps an edited intervention in the exercise's starting run. `given` lists those
    /// interventions by their text, so the text must follow the edit. Applies only if `next`
    /// changes exactly one.
    fn update_edited_given(&mut self, next: &Link) {
        let (old, new) = (&self.run.interventions, &next.interventions);
        let edits: Vec<_> = old.iter().zip(new).filter(|(old, new)| old != new).collect();
        if let [(before, after)] = edits[..]
            && old.len() == new.len()
            && let Some(given) = self.given.iter_mut().find(|it| *it == before)
        {
            given.clone_from(after);
        }
    }

    fn of_exercise(session: &Session, exercise: &Exercise) -> Draft {
        let (declared, trace) = (&session.declared, &session.trace);
        let exact =
            |text: &String| intervention::canonicalize(&declared.commands, &trace.cast, text);
        let given: Vec<String> = session.link.given_interventions.iter().map(exact).collect();
        let (values, _) = declared.params.resolve(&exercise.start.params);
        let setting = |(name, _)| {
            let param = declared.params.get(name)?;
            Some((param.name.to_string(), param.text(values.get(param.name))))
        };
        // Prefer the link's raw text to the parsed exercise, so that invalid parts appear in the
        // form.
        let goals: Vec<String> = match &goal_without_change_record(&session.link) {
            Some(text) => entries(text).map(String::from).collect(),
            None => exercise.goals.iter().map(ToString::to_string).collect(),
        };
        let mut budget: Vec<BudgetRow> = match &session.link.budget {
            Some(text) => entries(text).map(BudgetRow::parse).collect(),
            None => exercise.budget.iter().map(BudgetRow::from).collect(),
        };
        budget.retain(|row| row.verb != "set");
        let interventions = given.iter().chain(&session.link.interventions).cloned().collect();
        Draft {
            is_exercise: true,
            task: exercise.task.clone(),
            goals: Some(goals.iter().map(|text| GoalRow::parse(text, trace)).collect()),
            budget: Some(budget),
            settings: exercise
                .budget
                .iter()
                .flat_map(BudgetEntry::settings)
                .filter_map(setting)
                .collect(),
            given,
            run: Link {
                exercise: None,
                given_interventions: Vec::new(),
                interventions,
                ..run_of(session)
            },
            ..Draft::new(session)
        }
    }
}

fn entries(text: &str) -> impl Iterator<Item = &str> {
    text.split('~').map(str::trim).filter(|entry| !entry.is_empty())
}
