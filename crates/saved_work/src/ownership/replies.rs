//! Saves replies to interview questions with their owner's progress. A reply that is too long, or
//! that the browser refuses, stays in the tab.

use super::progress::REPLY;
use super::{Saved, StorageKey, Tab, Work};
use crate::progress::{Progress, Reply};
use serde::{Deserialize, Serialize};

/// The reason why a reply is not saved.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum UnsavedReason {
    TooLong,
    /// The storage is full or blocked.
    Refused,
    /// The saved progress is damaged or from a newer version, and must not be overwritten.
    Unreadable,
}

/// A reply as this tab shows it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OpenReply {
    pub reply: Reply,
    /// The saved reply from which it was made. Another tab may have changed that since.
    base: Reply,
}

impl Tab {
    /// Returns the reply to `question` of the owner on the screen.
    pub fn open_reply(&self, question: &str) -> OpenReply {
        let unsaved = self.get(StorageKey::Unsaved(question, &self.storage_key_suffix()));
        unsaved.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_else(|| {
            let reply = self.progress().reply(question);
            OpenReply { base: reply.clone(), reply }
        })
    }

    /// Saves the changes to `open`, and adds those that other tabs have made meanwhile.
    pub fn save_reply(&self, open: &mut OpenReply) {
        let question = open.reply.question.clone();
        let saved = self.progress().reply(&question);
        open.reply.merge(&open.base, &saved);
        let mut fitting = open.reply.clone();
        if fitting.is_too_long() {
            fitting.text = saved.text;
        }
        self.change_progress(|progress| progress.save_reply(fitting));
        open.base = self.progress().reply(&question);
        let unsaved = serde_json::to_string(open).ok().filter(|_| open.reply != open.base);
        let suffix = self.storage_key_suffix();
        let slot = StorageKey::Unsaved(&question, &suffix);
        let work = Work::Named(format!("{REPLY}{question}{suffix}"));
        self.set(slot, unsaved.as_deref().unwrap_or_default());
        if unsaved.is_some() {
            self.report_in_tab(&work, self.saved(slot));
        } else {
            self.report(&work, if open.reply.is_blank() { Saved::Nothing } else { Saved::Stored });
        }
    }

    /// Returns why `open` would be lost with this tab, if it would.
    pub fn why_unsaved(&self, open: &OpenReply) -> Option<UnsavedReason> {
        if open.reply == open.base {
            None
        } else if open.reply.is_too_long() {
            Some(UnsavedReason::TooLong)
        } else if self.progress_text().is_some_and(|text| Progress::read(&text).is_none()) {
            Some(UnsavedReason::Unreadable)
        } else {
            Some(UnsavedReason::Refused)
        }
    }
}
