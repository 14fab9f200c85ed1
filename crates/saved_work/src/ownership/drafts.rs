//! Decides whether the editor shows the learner's draft or the code of a link, and saves drafts
//! with their owner's progress. Code that came with a link is saved only once the learner chooses
//! **Edit a copy**.

use super::progress::CODE;
use super::{Saved, StorageKey, Tab, Work};
use crate::progress::{Attempt, Progress};
use challenges::{Challenge, challenge_of, source_of, texts, with_code};
use course::challenge::hand_in;
use course::worksheet::Answer;
use lesson::link::Link;
use std::rc::Rc;

/// A change to the learner's work.
pub enum Change {
    /// The learner typed, which gave this text.
    Edit(String),
    /// This text takes the draft's place, and the draft becomes an earlier version.
    Replace(Rc<str>),
    /// The draft is about to run.
    Run,
    /// The draft passed the test.
    PassedTest,
}

/// The learner's work on a challenge, as it was read from storage.
#[derive(Clone, PartialEq, Eq)]
pub struct Draft {
    challenge: Challenge,
    pub attempt: Rc<Option<Attempt>>,
    pub status: DraftStatus,
}

/// How a draft is saved.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum DraftStatus {
    Saved,
    /// The storage is full or blocked, so only this tab has it.
    Refused,
    /// It lacks later changes, which could not be saved.
    Outdated,
}

/// Whether `source` does not fit into a link.
pub fn is_too_long(source: &str) -> bool {
    source.len() > script::limits::SOURCE_BYTES_MAX
}

/// Names the code for `challenge` of the owner with this suffix.
pub(super) fn code_work(challenge: &str, suffix: &str) -> Work {
    Work::Named(format!("{CODE}{challenge}{suffix}"))
}

fn starter(challenge: Challenge) -> &'static str {
    texts::task_texts(challenge.name()).map_or("", |task| task.starter_code)
}

impl Draft {
    /// Whether `running`, the code of the link, is another person's. It then hides the draft.
    pub fn is_others_code(&self, running: &str) -> bool {
        let is_own = (*self.attempt).as_ref().is_some_and(|it| it.owns(running));
        !(is_own || running.is_empty() || running == starter(self.challenge))
    }

    /// Returns the code to show beside a run of the code `running`.
    pub fn text<'a>(&'a self, running: &'a str) -> &'a str {
        let own = (*self.attempt).as_ref().filter(|_| !self.is_others_code(running));
        own.map_or(running, |own| &own.draft)
    }
}

impl Tab {
    /// Returns the work on `challenge` of the owner on the screen.
    pub fn draft(&self, challenge: Challenge) -> Draft {
        let suffix = self.storage_key_suffix();
        let attempt = self.attempt(challenge, &suffix);
        let work = code_work(challenge.name(), &suffix);
        let status = if self.is_held(&work) {
            DraftStatus::Refused
        } else if attempt.is_some() && self.is_outdated(&work) {
            DraftStatus::Outdated
        } else {
            DraftStatus::Saved
        };
        Draft { challenge, attempt: Rc::new(attempt), status }
    }

    /// Records that the user has saved the draft on the screen as a file.
    pub fn report_code_exported(&self, challenge: Challenge) {
        self.report_exported(&code_work(challenge.name(), &self.storage_key_suffix()));
    }

    fn unsaved_attempt(&self, challenge: Challenge, suffix: &str) -> Option<Attempt> {
        serde_json::from_str(&self.get(StorageKey::Unsaved(challenge.name(), suffix))?).ok()
    }

    /// Adds the drafts that the storage has refused. The saved ones become earlier versions.
    pub(super) fn add_unsaved_code(&self, progress: &mut Progress, suffix: &str) {
        for &challenge in Challenge::ALL {
            if let Some(attempt) = self.unsaved_attempt(challenge, suffix) {
                progress.save_attempt(attempt, "");
            }
        }
    }

    pub(super) fn save_unsaved_practice_code(&self) {
        for attempt in Challenge::ALL.iter().filter_map(|it| self.unsaved_attempt(*it, "")) {
            self.save_draft(&attempt, "", "");
        }
    }

    fn attempt(&self, challenge: Challenge, suffix: &str) -> Option<Attempt> {
        let unsaved = self.unsaved_attempt(challenge, suffix);
        unsaved.or_else(|| self.progress_of(suffix).attempt(challenge.name()).cloned())
    }

    /// Gives the link that is being opened its owner's draft or the starter, if it has no code.
    pub fn with_draft(&self, link: Link) -> Link {
        if source_of(&link).is_some() {
            return link;
        }
        let challenge = challenge_of(&link);
        let attempt = self.attempt(challenge, &self.next_storage_key_suffix());
        let attempt = attempt.filter(|attempt| !is_too_long(&attempt.draft));
        with_code(link, attempt.as_ref().map_or(starter(challenge), |it| &it.draft))
    }

    /// Saves a change to `draft`, which the editor shows beside a run of the code `running`.
    pub fn change_draft(&self, draft: &Draft, running: &str, change: Change) {
        let is_foreign = draft.is_others_code(running);
        if is_foreign && !matches!(change, Change::Replace(_)) || self.is_work_removed() {
            return;
        }
        self.student_sheet().iter().for_each(|sheet| self.restore(sheet));
        let known = (*draft.attempt).clone();
        // Running the starter writes nothing, and must not push aside a draft that is hidden.
        if known.is_none() && matches!(change, Change::Run) {
            return;
        }
        let mut attempt = known.unwrap_or_else(|| Attempt::new(draft.challenge.name(), running));
        let base = attempt.draft.clone();
        if !is_foreign {
            attempt.record_run(running);
        }
        match change {
            Change::Edit(text) => attempt.draft = text,
            Change::Replace(text) => attempt.replace(&text),
            Change::Run => attempt.record_run(&base),
            Change::PassedTest => attempt.record_pass(),
        }
        self.save_draft(&attempt, &base, &self.storage_key_suffix());
    }

    /// Saves `attempt`, which was made from the draft `base`. If the browser's storage is full or
    /// blocked, it stays in the tab.
    fn save_draft(&self, attempt: &Attempt, base: &str, suffix: &str) {
        let slot = StorageKey::Unsaved(&attempt.challenge, suffix);
        let work = code_work(&attempt.challenge, suffix);
        self.change_progress_of(suffix, |progress| progress.save_attempt(attempt.clone(), base));
        let is_current = |saved: &Attempt| {
            let has_pass =
                saved.passed && (attempt.passing.is_none() || saved.passing == attempt.passing);
            saved.draft == attempt.draft && (has_pass || !attempt.passed)
        };
        if self.progress_of(suffix).attempt(&attempt.challenge).is_some_and(is_current) {
            self.set(slot, "");
            self.report(&work, Saved::Stored);
        } else {
            self.set(slot, &serde_json::to_string(attempt).unwrap_or_default());
            self.report(&work, self.saved(slot));
        }
    }

    /// Returns the draft for the challenge in `link` as an answer to a worksheet, if there is a
    /// draft. The answer is blank if the draft is empty, too long or the starter.
    pub fn drafted_answer(&self, link: &Link) -> Option<Answer> {
        let challenge = challenge_of(link);
        let code = self.attempt(challenge, &self.storage_key_suffix())?.draft;
        if ["", starter(challenge).trim()].contains(&code.trim()) || is_too_long(&code) {
            return Some(Answer::Blank);
        }
        hand_in(&with_code(link.clone(), &code)).map(Answer::attempt)
    }

    /// Returns the code in `link`, which has passed its test, as an answer to a worksheet. Returns
    /// `None` for another person's code.
    pub fn passed_answer(&self, link: &Link) -> Option<Answer> {
        let code = source_of(link)?.ok()?;
        self.attempt(challenge_of(link), &self.storage_key_suffix()).filter(|it| it.owns(&code))?;
        Some(Answer::Solution(Box::new(hand_in(link)?)))
    }
}
