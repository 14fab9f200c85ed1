//! The learner's saved progress in stories, exercises and interview questions. Decides what counts
//! as read, and where "Continue" on the home page resumes. Also picks the next interview question,
//! and repeats badly answered ones.
//!
//! The progress is JSON, in the browser and in its file. It is never sent anywhere.
//!
//! For example:
//!
//! ```text
//! {"version":1,
//!  "stories":[{"pattern":"quorum","part":7,"of":8,"done":false}],
//!  "answers":[{"question":"quorum.choose","well":true}],
//!  "exercises":[{"exercise":"quorum.lost-write","used":2}],
//!  "bookmarks":[{"pattern":"quorum","part":7,"of":18,"link":"/quorum?at=10"}]}
//! ```
//!
//! This learner has reached part 7 of 8 in a story, answered a question well, and solved an
//! exercise with 2 interventions. A bookmark is the furthest part reached in a story that has
//! chapters. It counts the parts of all chapters, so its total differs from the one in `stories`.
//!
//! `stories` and `answers` list the most recent entry first. A further field, `chapters`, lists the
//! chapters that were read to their end, as in `[["quorum",1]]`. `exercises`, `bookmarks` and
//! `chapters` are omitted if they are empty. So are `challenges`, which holds the learner's code,
//! and `tasks`, which lists the completed tasks of free play, as in `[["quorum","stale"]]`.
//! `replies` is likewise optional. It has the learner's text for an interview question, and the
//! ticked points: `[{"question":"quorum.choose","text":"…","ticks":[{"words":7,"run":9}]}]`.
//! So are `latest`, the name of the lesson that was open last, and `places`, which has the moment
//! at which the reader left each lesson.
//!
//! Fields are only ever added, so later versions can read this format. Unknown fields are kept.

mod added_parts;
mod attempts;
mod merge;
mod place;
mod position;
mod replies;

pub use attempts::Attempt;
pub(crate) use attempts::hash;
pub use place::Place;
pub use position::{Position, PositionKind};
pub use replies::{Point, Reply};

use course::unknown_fields::UnknownFields;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The version of the format.
const VERSION: u8 = 1;
/// The fields that identify an entry in its list.
const IDS: &[&str] = &["pattern", "question", "exercise", "challenge", "words"];
/// Number of other interview questions to ask before repeating one that the learner answered badly.
const RETRY_AFTER: usize = 2;

/// The learner's saved progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    version: u8,
    /// The stories that were started, most recent first.
    #[serde(default)]
    pub stories: Vec<Story>,
    /// The interview questions that were answered, most recent first.
    #[serde(default)]
    pub answers: Vec<Answer>,
    /// Exercises that were solved.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub exercises: Vec<SolvedExercise>,
    /// The furthest part reached in each story that has chapters.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    bookmarks: Vec<Bookmark>,
    /// The last place in each lesson, the most recent one last.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    places: Vec<Place>,
    /// The chapters that were read to their end, each as the pattern's name and the chapter's
    /// index.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    chapters: Vec<(String, usize)>,
    /// The challenges that have a draft, most recently edited first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub challenges: Vec<Attempt>,
    /// The completed tasks of free play, each as the pattern's name and the task's id.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    tasks: Vec<(String, String)>,
    /// Replies to interview questions: their text and ticked points.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    replies: Vec<Reply>,
    /// The name of the begun lesson that was open last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    latest: Option<String>,
    #[serde(skip)]
    unknown: UnknownFields,
}

/// The furthest part reached in a story with chapters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bookmark {
    /// The pattern.
    pub pattern: String,
    /// The part, counted from 1 through all chapters.
    pub part: u32,
    /// The number of parts in all chapters.
    pub of: u32,
    /// The link to that part.
    pub link: String,
}

/// Progress in a story that was started.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Story {
    /// The pattern.
    pub pattern: String,
    /// The furthest part reached, counted from 1.
    pub part: u32,
    /// The total number of parts.
    pub of: u32,
    /// Whether the story was ever played to its end.
    pub done: bool,
}

/// The latest result for an interview question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// The question's name, made of its pattern and its id: `quorum.choose`.
    pub question: String,
    /// Whether the learner answered it well.
    pub well: bool,
}

/// An exercise that was solved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SolvedExercise {
    /// The exercise's name, made of its pattern and its id: `quorum.lost-write`.
    pub exercise: String,
    /// The number of interventions in the learner's shortest solution so far.
    pub used: u32,
}

impl Default for Progress {
    fn default() -> Progress {
        Progress {
            version: VERSION,
            stories: Vec::new(),
            answers: Vec::new(),
            exercises: Vec::new(),
            bookmarks: Vec::new(),
            places: Vec::new(),
            chapters: Vec::new(),
            challenges: Vec::new(),
            tasks: Vec::new(),
            replies: Vec::new(),
            latest: None,
            unknown: UnknownFields::default(),
        }
    }
}

fn parse(text: &str) -> Option<Value> {
    serde_json::from_str(text).ok()
}

impl Progress {
    /// Parses saved progress. Returns `None` if `text` has another format or a newer version, in
    /// which case it must not be overwritten.
    pub fn read(text: &str) -> Option<Progress> {
        let parsed = serde_json::from_str(text).ok();
        let mut progress = parsed.filter(|it: &Progress| it.version <= VERSION)?;
        let known = progress.text();
        if known != text {
            progress.unknown = UnknownFields::find(&parse(text)?, &parse(&known)?, IDS);
        }
        for Bookmark { pattern, part, of, .. } in &mut progress.bookmarks {
            (*part, *of) = added_parts::renumbered(pattern, *part, *of);
        }
        Some(progress)
    }

    /// Whether `text` is progress that a newer version of the format has saved.
    pub(crate) fn is_newer(text: &str) -> bool {
        parse(text).is_some_and(|json| json["version"].as_u64() > Some(VERSION.into()))
    }

    /// Serializes the progress for storage.
    pub fn text(&self) -> String {
        let known = serde_json::to_string(self).unwrap_or_default();
        if self.unknown.is_empty() {
            return known;
        }
        let mut json = parse(&known).unwrap_or_default();
        self.unknown.restore(&mut json, IDS);
        json.to_string()
    }

    /// Returns the progress in the story of `pattern`, if it was started.
    pub fn story(&self, pattern: &str) -> Option<&Story> {
        self.stories.iter().find(|story| story.pattern == pattern)
    }

    /// Whether the learner has read the last part of the story of `pattern`. Earlier versions set
    /// `done` only on its closing page.
    pub fn has_finished(&self, pattern: &str) -> bool {
        let story = self.story(pattern);
        let is_at_end = match self.bookmark(pattern) {
            Some(bookmark) => bookmark.part == bookmark.of,
            None => story.is_some_and(|story| story.part == story.of),
        };
        is_at_end || story.is_some_and(|story| story.done)
    }

    /// Records that the learner has reached `part` in the story of `pattern`. `of` is the total
    /// number of parts. `done` means that the story was played to its end. Progress advances one
    /// part at a time: a jump past the next unread part is ignored, unless `done` is set.
    pub fn record_part(&mut self, pattern: &str, (part, of): (u32, u32), done: bool) {
        let at = self.stories.iter().position(|story| story.pattern == pattern);
        let known = at.map_or(0, |at| self.stories[at].part);
        if part > known + 1 && !done {
            return;
        }
        let old = at.map(|at| self.stories.remove(at));
        let (furthest, was_done) = old.map_or((0, false), |old| (old.part, old.done));
        let part = part.max(furthest).min(of);
        let pattern = pattern.to_string();
        self.stories.insert(0, Story { pattern, part, of, done: done || was_done });
    }

    /// Returns the furthest part reached in the chapters of `pattern`.
    pub fn bookmark(&self, pattern: &str) -> Option<&Bookmark> {
        self.bookmarks.iter().find(|bookmark| bookmark.pattern == pattern)
    }

    /// Records that the lesson `name` is open, if it has been begun.
    pub fn visit(&mut self, name: &str) {
        if self.resume_link(name).is_some() || self.story(name).is_some() {
            self.latest = Some(name.to_string());
        }
    }

    /// Returns the names of the begun lessons: first the one that was open last, and then the
    /// others by their latest progress. A name may occur twice.
    pub fn recent_lessons(&self) -> Vec<&str> {
        let left = self.places.iter().rev().map(|place| &place.pattern);
        let bookmarked = self.bookmarks.iter().rev().map(|bookmark| &bookmark.pattern);
        let others = self.stories.iter().map(|story| &story.pattern);
        self.latest.iter().chain(left).chain(bookmarked).chain(others).map(String::as_str).collect()
    }

    /// Whether the saved progress `text` lists this chapter of `pattern` as read to its end. Uses a
    /// substring search, so that the page does not have to load the JSON parser on a first visit.
    pub fn lists_chapter(text: &str, pattern: &str, chapter: usize) -> bool {
        text.contains(&format!("[\"{pattern}\",{chapter}]"))
    }

    /// Like [`lists_chapter`](Self::lists_chapter), for the task of free play with this id.
    pub fn lists_task(text: &str, pattern: &str, id: &str) -> bool {
        text.contains(&format!("[\"{pattern}\",\"{id}\"]"))
    }

    /// Records that the learner has completed the task of free play with this id.
    pub fn record_task(&mut self, pattern: &str, id: &str) {
        let task = (pattern.to_string(), id.to_string());
        if !self.tasks.contains(&task) {
            self.tasks.push(task);
        }
    }

    /// Records that the learner has read the chapter with this index to its end.
    pub fn record_chapter(&mut self, pattern: &str, index: usize) {
        let chapter = (pattern.to_string(), index);
        if !self.chapters.contains(&chapter) {
            self.chapters.push(chapter);
        }
    }

    /// Records whether the learner answered an interview question well.
    pub fn answered(&mut self, question: &str, well: bool) {
        self.answers.retain(|answer| answer.question != question);
        self.answers.insert(0, Answer { question: question.to_string(), well });
    }

    /// Returns the latest result for an interview question, if it was answered.
    pub fn result(&self, question: &str) -> Option<&Answer> {
        self.answers.iter().find(|answer| answer.question == question)
    }

    /// Returns the fewest interventions with which an exercise was solved, if it was.
    pub fn exercise(&self, name: &str) -> Option<u32> {
        let solved = self.exercises.iter().find(|solved| solved.exercise == name);
        solved.map(|solved| solved.used)
    }

    /// Records that an exercise was solved with `used` interventions.
    pub fn solved(&mut self, name: &str, used: u32) {
        match self.exercises.iter_mut().find(|solved| solved.exercise == name) {
            Some(solved) => solved.used = solved.used.min(used),
            None => self.exercises.push(SolvedExercise { exercise: name.to_string(), used }),
        }
    }

    /// Returns the index in `all` of the next interview question to ask.
    ///
    /// A badly answered question comes first, once `RETRY_AFTER` others have been answered after
    /// it. Next come the questions that were never asked, and then the remaining badly answered
    /// ones. If all were answered well, the least recently asked one is repeated.
    pub fn next(&self, all: &[String]) -> Option<usize> {
        let index_of = |answer: &Answer| all.iter().position(|name| *name == answer.question);
        // The index of each question already asked and whether it went well, most recent first.
        let history: Vec<(usize, bool)> =
            self.answers.iter().filter_map(|it| Some((index_of(it)?, it.well))).collect();
        let oldest_failed = |min_age: usize| history.iter().skip(min_age).rfind(|(_, well)| !well);
        let fresh = || (0..all.len()).find(|at| history.iter().all(|(asked, _)| asked != at));
        let index = |found: Option<&(usize, bool)>| found.map(|(at, _)| *at);
        index(oldest_failed(RETRY_AFTER))
            .or_else(fresh)
            .or_else(|| index(oldest_failed(0)))
            .or_else(|| index(history.last()))
    }

    /// Like [`next`](Self::next), but leaves out `current`. The `skipped` questions wait until all
    /// others have been answered, and are then taken off that list.
    pub fn next_after(&self, all: &[String], current: &str, skipped: &mut Vec<String>) -> usize {
        if all.iter().all(|id| skipped.contains(id) || self.result(id).is_some()) {
            skipped.retain(|id| !all.contains(id));
        }
        let mut open = all.to_vec();
        open.retain(|id| !skipped.contains(id));
        // Otherwise it stays, because it counts toward the wait of a badly answered question.
        if self.next(&open).is_some_and(|at| open[at] == current) {
            open.retain(|id| id != current);
        }
        let next = self.next(&open).map(|at| &open[at]);
        all.iter().position(|id| Some(id) == next).unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Progress as the first release of this format saved it in browsers and files.
    const SAVED_V1: &str = concat!(
        r#"{"version":1,"#,
        r#""stories":[{"pattern":"quorum","part":7,"of":8,"done":false}],"#,
        r#""answers":[{"question":"quorum.choose","well":true}]}"#,
    );

    #[test]
    fn saved_progress_round_trips() {
        let saved = Progress::read(SAVED_V1).expect("version 1");
        assert_eq!(saved.text(), SAVED_V1);
        assert_eq!(saved.story("quorum").map(|story| story.part), Some(7));
        assert_eq!(Progress::read(r#"{"version":1}"#), Some(Progress::default()));
        for other in ["", "7", "{}", r#"{"version":2}"#, r#"{"version":1,"stories":7}"#] {
            assert_eq!(Progress::read(other), None, "{other}");
        }
    }

    #[test]
    fn a_closing_page_that_an_earlier_version_saved_still_counts() {
        let mut progress = Progress::default();
        progress.reach_all("quorum 8 8 end - \n");
        assert!(progress.has_finished("quorum"));
    }

    #[test]
    fn completed_tasks_are_saved_and_outlast_an_import() {
        let mut here = Progress::default();
        here.record_task("quorum", "stale");
        here.record_task("quorum", "stale");
        assert!(here.text().ends_with(r#""tasks":[["quorum","stale"]]}"#));
        let mut imported = Progress::read(SAVED_V1).expect("version 1");
        imported.record_task("lease", "expire");
        imported.merge(Progress::read(&here.text()).expect("what was written"));
        let tasks = [("quorum", "stale"), ("lease", "expire"), ("lease", "stale")];
        let listed = tasks.map(|(pattern, id)| Progress::lists_task(&imported.text(), pattern, id));
        assert_eq!(listed, [true, true, false]);
    }

    #[test]
    fn the_fewest_interventions_are_remembered() {
        let mut progress = Progress::default();
        for used in [3, 2, 4] {
            progress.solved("quorum.lost-write", used);
        }
        let again = Progress::read(&progress.text()).expect("what was written");
        assert_eq!(again.exercise("quorum.lost-write"), Some(2));
        assert_eq!(again.exercise("quorum.stale-read"), None);
    }

    #[test]
    fn the_lesson_that_was_open_last_is_the_most_recent() {
        let mut progress = Progress::default();
        progress.reach_all("lease 1 9 first - /lease\nquorum 1 20 first - /quorum\n");
        assert_eq!(progress.recent_lessons(), ["quorum", "lease"]);
        progress.visit("lease");
        progress.visit("paxos");
        let mut saved = Progress::read(&progress.text()).expect("what was written");
        assert_eq!(saved.recent_lessons()[0], "lease", "Paxos was not begun");
        saved.reach_all("quorum 2 20 inside - /quorum?at=2\n");
        assert_eq!(saved.recent_lessons()[0], "quorum");
    }

    #[test]
    fn progress_never_decreases() {
        let mut progress = Progress::default();
        for part in 1..=5 {
            progress.record_part("quorum", (part, 8), false);
        }
        progress.record_part("lease", (1, 9), false);
        progress.record_part("lease", (4, 9), false);
        progress.record_part("quorum", (2, 8), false);
        let story_at =
            |at: usize| (progress.stories[at].pattern.as_str(), progress.stories[at].part);
        assert_eq!([story_at(0), story_at(1)], [("quorum", 5), ("lease", 1)], "the latest first");
        progress.record_part("quorum", (8, 8), true);
        progress.record_part("quorum", (1, 8), false);
        assert!(progress.stories[0].done, "once played to its end");
    }

    #[test]
    fn a_failed_question_is_asked_again() {
        let all: Vec<String> = ["a", "b", "c", "d"].map(str::to_string).into();
        let mut progress = Progress::default();
        let mut asked = String::new();
        for _ in 0..9 {
            let at = progress.next(&all).expect("a question");
            asked.push_str(&all[at]);
            // Only question "a" is answered badly, and only the first time that it is asked.
            let is_first = asked.matches('a').count() == 1;
            progress.answered(&all[at], !(all[at] == "a" && is_first));
        }
        assert_eq!(asked, "abcadbcad");
        assert_eq!(Progress::default().next(&[]), None);
    }

    #[test]
    fn skipping_goes_through_all_questions() {
        let all: Vec<String> = ["a", "b", "c"].map(str::to_string).into();
        let (mut skipped, mut at) = (Vec::new(), 0);
        for expected in [1, 2, 0, 1, 2] {
            skipped.push(all[at].clone());
            at = Progress::default().next_after(&all, &all[at], &mut skipped);
            assert_eq!(at, expected);
        }
    }

    #[test]
    fn the_current_question_counts_as_asked_but_is_not_repeated_at_once() {
        let all: Vec<String> = ["a", "b", "c", "d"].map(str::to_string).into();
        let mut progress = Progress::default();
        for (id, well, expected) in [("a", false, 1), ("b", true, 2), ("c", true, 0)] {
            progress.answered(id, well);
            assert_eq!(progress.next_after(&all, id, &mut Vec::new()), expected);
        }
        assert_eq!(progress.next_after(&all, "a", &mut Vec::new()), 3);
    }
}
