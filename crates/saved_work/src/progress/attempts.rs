//! The learner's drafts of the challenges. Anything that replaces a draft without the learner
//! typing it keeps the old text as an earlier version.

use super::Progress;
use serde::{Deserialize, Serialize};

/// Maximum number of earlier versions of a draft. Only merging two drafts can exceed it.
const EARLIER_MAX: usize = 8;
/// Maximum number of remembered runs of a draft.
const RAN_MAX: usize = 40;

/// The learner's work on one challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempt {
    /// The challenge's name in links.
    pub challenge: String,
    /// The code in the editor.
    pub draft: String,
    /// Whether any version of the draft has passed the test.
    #[serde(default)]
    pub passed: bool,
    /// Drafts that were replaced, most recent first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub earlier: Vec<String>,
    /// Hashes of the versions that have run. They tell the learner's links from other people's.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    ran: Vec<u32>,
    /// The latest version that passed. Version 0.4.0 did not keep it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub passing: Option<String>,
}

impl Attempt {
    pub fn new(challenge: &str, draft: &str) -> Attempt {
        Attempt { challenge: challenge.to_string(), draft: draft.to_string(), ..Attempt::default() }
    }

    /// Whether `source` is the draft, or a version of it that has run or passed.
    pub fn owns(&self, source: &str) -> bool {
        self.draft == source
            || self.passing.as_deref() == Some(source)
            || self.ran.contains(&hash(source))
    }

    /// Records that `source` is a version of the draft that has run.
    pub fn record_run(&mut self, source: &str) {
        push_recent(&mut self.ran, hash(source), RAN_MAX);
    }

    /// Records that the draft has passed the test.
    pub fn record_pass(&mut self) {
        (self.passed, self.passing) = (true, Some(self.draft.clone()));
    }

    /// Replaces the draft, and keeps the old one as an earlier version.
    pub fn replace(&mut self, draft: &str) {
        let old = std::mem::replace(&mut self.draft, draft.to_string());
        self.earlier.retain(|text| text != draft);
        if old != draft {
            push_recent(&mut self.earlier, old, EARLIER_MAX);
        }
    }

    /// Adds the pass of `other`, and keeps all of its code as earlier versions.
    pub(super) fn merge(&mut self, other: Attempt) {
        self.passed |= other.passed;
        if self.passing.is_none() {
            self.passing.clone_from(&other.passing);
        }
        let passing = other.passing.filter(|code| self.passing.as_ref() != Some(code));
        for text in other.earlier.into_iter().rev().chain(passing).chain([other.draft]) {
            if text != self.draft && !self.earlier.contains(&text) {
                self.earlier.insert(0, text);
            }
        }
        for run in other.ran {
            if !self.ran.contains(&run) {
                self.ran.push(run);
            }
        }
    }
}

impl Progress {
    /// Returns the work on the challenge called `name`, if it has a draft.
    pub fn attempt(&self, name: &str) -> Option<&Attempt> {
        self.challenges.iter().find(|attempt| attempt.challenge == name)
    }

    /// Saves `attempt`, which was made from the draft `base`. If another tab has saved a different
    /// draft since then, that one becomes an earlier version.
    pub fn save_attempt(&mut self, mut attempt: Attempt, base: &str) {
        if let Some(at) = self.challenges.iter().position(|it| it.challenge == attempt.challenge) {
            let saved = self.challenges.remove(at);
            if saved.draft == base {
                attempt.passed |= saved.passed;
                attempt.passing = attempt.passing.or(saved.passing);
            } else {
                attempt.merge(saved);
            }
        }
        self.challenges.insert(0, attempt);
    }
}

/// Moves `item` to the front of `list`, which does not grow beyond `most` items.
fn push_recent<T: PartialEq>(list: &mut Vec<T>, item: T, most: usize) {
    let most = most.max(list.len());
    list.retain(|other| *other != item);
    list.insert(0, item);
    list.truncate(most);
}

/// The 32-bit FNV-1a hash. It is stored, so it must not change.
pub(crate) fn hash(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

#[cfg(test)]
mod tests {
    use super::{Attempt, Progress};

    fn with_draft(name: &str, draft: &str) -> Progress {
        let mut progress = Progress::default();
        progress.save_attempt(Attempt::new(name, draft), "");
        progress
    }

    #[test]
    fn typing_keeps_no_version_but_overwriting_another_tab_does() {
        let mut progress = with_draft("gossip", "a");
        progress.save_attempt(Attempt::new("gossip", "ab"), "a");
        assert_eq!(progress.challenges, [Attempt::new("gossip", "ab")]);
        progress.save_attempt(Attempt::new("gossip", "ac"), "a");
        assert_eq!(progress.challenges[0].earlier, ["ab"]);
        assert_eq!(Progress::read(&progress.text()), Some(progress));
    }

    #[test]
    fn importing_progress_loses_no_draft() {
        let mut old = with_draft("gossip", "here");
        old.save_attempt(Attempt::new("register", "only here"), "");
        let mut imported = with_draft("gossip", "in the file");
        imported.merge(old);
        let [gossip, register] = &imported.challenges[..] else { panic!("{imported:?}") };
        assert_eq!((&*gossip.draft, &*gossip.earlier[0]), ("in the file", "here"));
        assert_eq!(register.draft, "only here");
    }

    #[test]
    fn the_code_that_passed_outlasts_edits_other_tabs_and_imports() {
        let old = r#"{"challenge":"gossip","draft":"good","passed":true}"#;
        let mut attempt: Attempt = serde_json::from_str(old).unwrap();
        assert_eq!(attempt.passing, None);
        attempt.record_pass();
        let mut progress = Progress::default();
        progress.save_attempt(attempt, "");
        progress.save_attempt(Attempt::new("gossip", "bad"), "good");
        let mut imported = with_draft("gossip", "in the file");
        imported.merge(Progress::read(&progress.text()).unwrap());
        assert_eq!(imported.challenges[0].passing.as_deref(), Some("good"));
    }

    #[test]
    fn a_draft_owns_the_versions_that_ran() {
        let mut attempt = Attempt::new("gossip", "first");
        attempt.record_run("first");
        attempt.replace("second");
        assert_eq!(["first", "second", "other"].map(|it| attempt.owns(it)), [true, true, false]);
        attempt.replace("first");
        assert_eq!(attempt.earlier, ["second"]);
    }
}
