//! The learner's replies to interview questions: the text that they wrote, and the points of the
//! model answer that they ticked. Two texts for one question are joined, so that neither is lost.

use super::{Progress, hash};
use serde::{Deserialize, Serialize};

/// The learner's work on one interview question.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reply {
    pub question: String,
    #[serde(default)]
    pub text: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    ticks: Vec<Point>,
}

/// Identifies a sentence of a model answer by hashes of its words and of its first run's link. A
/// tick therefore survives reordering, and a change to either of the two.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Point {
    words: u32,
    run: Option<u32>,
}

impl Point {
    pub fn new(sentence: &str, run: Option<&str>) -> Point {
        Point { words: hash(sentence), run: run.map(hash) }
    }

    fn position_in(self, points: &[Point]) -> Option<usize> {
        let by_run = || points.iter().position(|it| it.run.is_some() && it.run == self.run);
        points.iter().position(|it| it.words == self.words).or_else(by_run)
    }
}

impl Reply {
    /// Maximum number of characters that are saved as the learner types.
    pub const CHARS_MAX: usize = 5_000;

    pub(crate) fn is_blank(&self) -> bool {
        self.text.is_empty() && self.ticks.is_empty()
    }

    pub fn is_too_long(&self) -> bool {
        self.text.chars().count() > Reply::CHARS_MAX
    }

    /// Whether the point at index `at` is ticked.
    pub fn is_ticked(&self, points: &[Point], at: usize) -> bool {
        self.ticks.iter().any(|tick| tick.position_in(points) == Some(at))
    }

    /// Returns the number of `points` that are ticked.
    pub fn ticked(&self, points: &[Point]) -> usize {
        (0..points.len()).filter(|at| self.is_ticked(points, *at)).count()
    }

    /// Whether more than half of `points` are ticked.
    pub fn went_well(&self, points: &[Point]) -> bool {
        self.ticked(points) * 2 > points.len()
    }

    /// Ticks the point at index `at`, or removes its tick.
    pub fn toggle(&mut self, points: &[Point], at: usize) {
        if self.is_ticked(points, at) {
            self.ticks.retain(|tick| tick.position_in(points) != Some(at));
        } else {
            self.ticks.extend(points.get(at));
        }
    }

    /// Adds the changes that led from `base` to `other`.
    pub(crate) fn merge(&mut self, base: &Reply, other: &Reply) {
        if self.text == base.text || other.text.contains(&self.text) && other.text != base.text {
            self.text.clone_from(&other.text);
        } else if other.text != base.text && !self.text.contains(&other.text) {
            self.text = format!("{}\n\n{}", self.text, other.text);
        }
        self.ticks.retain(|tick| other.ticks.contains(tick) || !base.ticks.contains(tick));
        for tick in &other.ticks {
            if !base.ticks.contains(tick) && !self.ticks.contains(tick) {
                self.ticks.push(*tick);
            }
        }
    }
}

impl Progress {
    /// Returns the reply to `question`, which is blank if there is none.
    pub fn reply(&self, question: &str) -> Reply {
        let saved = self.replies.iter().find(|reply| reply.question == question);
        saved.cloned().unwrap_or_else(|| Reply { question: question.into(), ..Reply::default() })
    }

    pub(crate) fn save_reply(&mut self, reply: Reply) {
        self.replies.retain(|other| other.question != reply.question);
        if !reply.is_blank() {
            self.replies.push(reply);
        }
    }

    /// Takes out what the learner has written, as one record for each draft and each reply. The two
    /// functions name a record by its challenge or its question.
    pub(crate) fn take_written(
        &mut self,
        name_code: fn(&str) -> String,
        name_reply: fn(&str) -> String,
    ) -> Vec<(String, Progress)> {
        let mut blank = Progress::default();
        blank.unknown.merge_under("/challenges/", &self.unknown);
        blank.unknown.merge_under("/replies/", &self.unknown);
        let code = self.challenges.drain(..).map(|it| {
            (name_code(&it.challenge), Progress { challenges: vec![it], ..blank.clone() })
        });
        let replies = self
            .replies
            .drain(..)
            .map(|it| (name_reply(&it.question), Progress { replies: vec![it], ..blank.clone() }));
        code.chain(replies).collect()
    }

    /// Adds the replies of `other`.
    pub(crate) fn merge_replies(&mut self, other: &Progress) {
        self.unknown.merge_under("/replies/", &other.unknown);
        for reply in &other.replies {
            let mut own = self.reply(&reply.question);
            own.merge(&Reply::default(), reply);
            self.save_reply(own);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with_reply(question: &str, text: &str) -> Progress {
        let mut progress = Progress::default();
        progress.save_reply(Reply { text: text.into(), ..progress.reply(question) });
        progress
    }

    #[test]
    fn the_stored_format_stays_readable() {
        let saved = concat!(
            r#"{"version":1,"stories":[],"answers":[],"replies":[{"question":"quorum.choose","#,
            r#""text":"R + W > N","ticks":[{"words":3826002220,"run":null}]}]}"#,
        );
        let progress = Progress::read(saved).expect("version 1");
        assert_eq!(progress.text(), saved);
        assert!(progress.reply("quorum.choose").is_ticked(&[Point::new("a", None)], 0));
    }

    #[test]
    fn any_text_stays_text() {
        let text = "a\r\n\t\"}]} \\ | <b>🙂</b>\0 [\"quorum\",1] [\"quorum\",\"stale\"]";
        let saved = with_reply("q", text).text();
        assert_eq!(Progress::read(&saved).expect("what was written").reply("q").text, text);
        assert!(!Progress::lists_chapter(&saved, "quorum", 1));
        assert!(!Progress::lists_task(&saved, "quorum", "stale"));
    }

    #[test]
    fn ticks_follow_their_sentences_and_most_of_them_count_as_well() {
        let point = |(words, run)| Point::new(words, run);
        let old = [("a", Some("1")), ("b", Some("2")), ("c", None), ("d", None)].map(point);
        let mut reply = Reply::default();
        let results = [0, 1, 2].map(|at| {
            reply.toggle(&old, at);
            reply.went_well(&old)
        });
        assert_eq!(results, [false, false, true]);
        let new = [("d", None), ("b", Some("9")), ("new", None), ("A!", Some("1"))].map(point);
        assert_eq!([0, 1, 2, 3].map(|at| reply.is_ticked(&new, at)), [false, true, false, true]);
        reply.toggle(&new, 3);
        assert_eq!(reply.ticked(&new), 1);
    }

    #[test]
    fn an_import_loses_no_reply_and_repeats_none() {
        for (file, here, both) in
            [("a", "b", "a\n\nb"), ("a", "ab", "ab"), ("ab", "a", "ab"), ("", "b", "b")]
        {
            let mut progress = with_reply("q", here);
            progress.answered("q", true);
            for _ in 0..2 {
                let mut imported = with_reply("q", file);
                imported.merge(progress);
                progress = imported;
                assert_eq!(progress.reply("q").text, both);
                assert!(progress.result("q").is_some_and(|it| it.well));
            }
        }
    }
}
