//! Stores drafts with the learner's progress. If local storage is full or blocked, a draft stays in
//! memory and in the tab's session storage, which survives a reload. Each worksheet and student
//! has separate drafts (`worksheet/owner.rs`).

use crate::browser::window;
use crate::saved_progress::{change, progress, progress_of};
use crate::worksheet::owner::{next_suffix, suffix};
use challenges::Challenge;
use patternscope::session::progress::Attempt;
use std::cell::RefCell;
use web_sys::Storage;

thread_local! {
    /// The drafts that local storage has refused, by key.
    static UNSAVED: RefCell<Vec<(String, Attempt)>> = const { RefCell::new(Vec::new()) };
}

/// Returns the learner's latest work on `challenge`.
pub fn load(challenge: Challenge) -> Option<Attempt> {
    load_of(challenge, &suffix())
}

/// Like [`load`], for the address that is being opened.
pub fn load_next(challenge: Challenge) -> Option<Attempt> {
    load_of(challenge, &next_suffix())
}

fn load_of(challenge: Challenge, suffix: &str) -> Option<Attempt> {
    unsaved(challenge, suffix).or_else(|| progress_of(suffix).attempt(challenge.name()).cloned())
}

/// Whether the latest draft of `challenge` would be lost with this tab.
pub fn is_at_risk(challenge: Challenge) -> bool {
    unsaved(challenge, &suffix()).is_some()
}

/// Saves `attempt`, which was made from the draft `base`.
pub fn save(attempt: Attempt, base: &str) {
    let name = attempt.challenge.clone();
    let key = key(&name, &suffix());
    change(|progress| progress.save_attempt(attempt.clone(), base));
    UNSAVED.with_borrow_mut(|all| all.retain(|(other, _)| *other != key));
    let _ = tab_storage().map(|storage| storage.remove_item(&key));
    let is_current = |saved: &Attempt| {
        let has_pass =
            saved.passed && (attempt.passing.is_none() || saved.passing == attempt.passing);
        saved.draft == attempt.draft && (has_pass || !attempt.passed)
    };
    if !progress().attempt(&name).is_some_and(is_current) {
        let text = serde_json::to_string(&attempt).unwrap_or_default();
        let _ = tab_storage().map(|storage| storage.set_item(&key, &text));
        UNSAVED.with_borrow_mut(|all| all.push((key, attempt)));
    }
}

fn unsaved(challenge: Challenge, suffix: &str) -> Option<Attempt> {
    let key = key(challenge.name(), suffix);
    let in_memory = UNSAVED.with_borrow(|all| Some(all.iter().find(|it| it.0 == key)?.1.clone()));
    in_memory.or_else(|| serde_json::from_str(&tab_storage()?.get_item(&key).ok()??).ok())
}

fn key(name: &str, suffix: &str) -> String {
    format!("patternscope-draft-{name}{suffix}")
}

fn tab_storage() -> Option<Storage> {
    window().session_storage().ok()?
}
