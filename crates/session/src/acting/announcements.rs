//! Chooses what a screen reader hears of free play's feed. The learner's actions and their outcomes
//! are announced at once. Chaos's faults and failed requests wait until the last announcement has
//! been read, and only the newest of them are told. A rewind or a changed setting is silent.

use crate::Session;
use lesson::live::{ActionStyle, FeedItem, Outcome};
use sim::time::Time;

/// Number of the feed's newest entries that are followed.
const ENTRIES_MAX: usize = 30;
/// Maximum number of Chaos's actions and the protocol's steps in one announcement.
const TITLES_MAX: usize = 3;
/// The time to speak a word, at 200 words a minute.
const WORD_MS: usize = 300;
/// The silence after an announcement, in which the learner can explore the page.
const SILENCE_MS: usize = 4_000;

/// The record of what a screen reader has heard of a live run.
pub struct Announcements {
    heard: Vec<FeedItem>,
    /// Number of the latest requests that had gone wrong at the last report.
    bad_requests: usize,
    /// The time until more than the learner's own actions may be announced.
    wait_ms: usize,
    time: Time,
    settings: Vec<(String, String)>,
}

impl Announcements {
    /// Starts at `session`. Its past counts as heard, except for an action that has led here from a
    /// story.
    pub fn new(session: &Session) -> Announcements {
        let mut announcements = Announcements::caught_up(session);
        announcements
            .heard
            .retain(|item| !item.is_learner_action() || item.time < session.intervention_time());
        announcements
    }

    fn caught_up(session: &Session) -> Announcements {
        Announcements {
            heard: session.acting().feed(ENTRIES_MAX),
            bad_requests: requests(session).0,
            wait_ms: 0,
            time: session.intervention_time(),
            settings: session.link.params.clone(),
        }
    }

    /// Returns the text to announce, `elapsed_ms` of real time after the last call.
    pub fn poll(&mut self, session: &Session, elapsed_ms: u32) -> Option<String> {
        if session.intervention_time() < self.time || session.link.params != self.settings {
            *self = Announcements::caught_up(session);
        }
        self.time = session.intervention_time();
        self.wait_ms = self.wait_ms.saturating_sub(elapsed_ms as usize);
        let mut feed = session.acting().feed(ENTRIES_MAX);
        let own = feed.iter().rev().filter(|item| item.is_learner_action());
        let mut sentences: Vec<String> = own.filter_map(|item| self.news(item)).collect();
        let has_acted =
            feed.iter().any(|item| item.is_learner_action() && self.as_heard(item).is_none());
        // With reduced motion, free play starts paused, and an outcome would never come.
        if has_acted && !session.is_playing() {
            sentences.push("The clock is paused until you press Play.".to_string());
        }
        if sentences.is_empty() && self.wait_ms == 0 {
            sentences = self.report(session, &feed);
        } else {
            feed.retain(|item| item.is_learner_action() || self.as_heard(item).is_some());
        }
        self.heard = feed;
        if sentences.is_empty() {
            return None;
        }
        let text = sentences.join(" ");
        self.wait_ms = self.wait_ms.max(SILENCE_MS + WORD_MS * text.split(' ').count());
        Some(text)
    }

    fn as_heard(&self, item: &FeedItem) -> Option<&FeedItem> {
        self.heard.iter().find(|old| old.id == item.id && old.title == item.title)
    }

    /// Returns the title of `item` with its new outcomes, unless all of it has been heard.
    fn news(&self, item: &FeedItem) -> Option<String> {
        let known = self.as_heard(item).map(|old| told(old).count());
        let mut parts = vec![&*item.title];
        parts.extend(told(item).skip(known.unwrap_or(0)));
        (known.is_none() || parts.len() > 1).then(|| parts.join(" "))
    }

    /// Returns sentences about what has happened without the learner, oldest first: some titles,
    /// and the newest incident with its reason.
    fn report(&mut self, session: &Session, feed: &[FeedItem]) -> Vec<String> {
        let new = || feed.iter().filter(|item| self.as_heard(item).is_none());
        let incident = new().find(|item| item.style == ActionStyle::Incident);
        let mut sentences = Vec::new();
        let mut titles = 0;
        for item in new() {
            if Some(item) == incident {
                sentences.extend(self.news(item));
            } else if item.style != ActionStyle::Incident && titles < TITLES_MAX {
                sentences.push(item.title.to_string());
                titles += 1;
            }
        }
        sentences.reverse();
        if let skipped @ 1.. = new().count() - sentences.len() {
            sentences.push(format!("The feed has {skipped} more."));
        }
        // Some patterns show a failed request of Traffic only on the scoreboard.
        let (bad, all) = requests(session);
        let has_traffic =
            session.trace.live().is_some_and(|it| it.journal.traffic_and_chaos_at(self.time)[0]);
        if has_traffic && bad > self.bad_requests && incident.is_none() {
            sentences.push(format!("Recent requests that went wrong: {bad} of {all}."));
        }
        self.bad_requests = bad;
        sentences
    }
}

fn told(item: &FeedItem) -> impl Iterator<Item = &str> {
    item.lines.iter().filter_map(|outcome| match outcome {
        Outcome::Sentence(text) => Some(&**text),
        Outcome::Pending(..) => None,
    })
}

/// Returns the number of the latest requests that went wrong, and the number of all of them.
fn requests(session: &Session) -> (usize, usize) {
    let Some(run) = session.trace.live() else { return (0, 0) };
    let latest = || run.journal.requests_at(session.cursor());
    (latest().filter(|request| request.is_bad).count(), latest().count())
}
