//! Stores drafts with the learner's progress. If local storage is full or blocked, a draft stays in
//! memory and in the tab's session storage, which survives a reload.

use crate::browser::window;
use crate::saved_progress::{change, progress};
use challenges::Challenge;
use patternscope::session::progress::Attempt;
use std::cell::RefCell;
use web_sys::Storage;

thread_local! {
    static UNSAVED: RefCell<Vec<Attempt>> = const { RefCell::new(Vec::new()) };
}

/// Returns the learner's latest work on `challenge`.
pub fn load(challenge: Challenge) -> Option<Attempt> {
    unsaved(challenge).or_else(|| progress().attempt(challenge.name()).cloned())
}

/// Whether the latest draft of `challenge` would be lost with this tab.
pub fn is_at_risk(challenge: Challenge) -> bool {
    unsaved(challenge).is_some()
}

/// Saves `attempt`, which was made from the draft `base`.
pub fn save(attempt: Attempt, base: &str) {
    let name = attempt.challenge.clone();
    change(|progress| progress.save_attempt(attempt.clone(), base));
    UNSAVED.with_borrow_mut(|all| all.retain(|other| other.challenge != name));
    let _ = tab_storage().map(|storage| storage.remove_item(&key(&name)));
    let is_current = |saved: &Attempt| {
        let has_pass =
            saved.passed && (attempt.passing.is_none() || saved.passing == attempt.passing);
        saved.draft == attempt.draft && (has_pass || !attempt.passed)
    };
    if !progress().attempt(&name).is_some_and(is_current) {
        let text = serde_json::to_string(&attempt).unwrap_or_default();
        let _ = tab_storage().map(|storage| storage.set_item(&key(&name), &text));
        UNSAVED.with_borrow_mut(|all| all.push(attempt));
    }
}

fn unsaved(challenge: Challenge) -> Option<Attempt> {
    let name = challenge.name();
    let in_memory = UNSAVED.with_borrow(|all| all.iter().find(|it| it.challenge == name).cloned());
    in_memory.or_else(|| serde_json::from_str(&tab_storage()?.get_item(&key(name)).ok()??).ok())
}

fn key(name: &str) -> String {
    format!("patternscope-draft-{name}")
}

fn tab_storage() -> Option<Storage> {
    window().session_storage().ok()?
}
