//! The golden file `tests/branches.txt`. It has the first link that shows each distinct wording,
//! ignoring numbers and the letters of nodes. A part that an earlier link has shown is left out.

use super::cases::grid;
use super::checks::shown_parts;
use super::{Subject, assert_none, literals};
use crate::lesson::SortedSet;
use crate::link::Link;
use session::Session;
use std::sync::OnceLock;

/// Number of values of an amount or a duration.
pub(super) const GRID_POINTS: u32 = 7;

const NUMBERS: [&str; 24] = [
    "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven",
    "twelve", "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth",
    "and", "ms", "s",
];

#[derive(Default)]
pub(super) struct Branches {
    pub text: String,
    pub links: Vec<Link>,
    /// Every title, question, option and focus.
    pub labels: SortedSet<&'static str>,
    /// The faults of the chapters that were read.
    pub faults: Vec<String>,
    wordings: SortedSet<String>,
}

/// Returns the texts of a chapter that are stored for good.
pub(super) fn labels_of(session: &Session) -> Vec<&'static str> {
    let mut all = Vec::new();
    for (_, part) in shown_parts(session) {
        all.push(part.title);
        all.extend(part.focus);
        all.extend(part.runs.iter().flat_map(|(button, query)| [button, query]));
        all.extend(part.quiz.iter().flat_map(|quiz| quiz.options.iter().chain([&quiz.question])));
    }
    all
}

/// Returns `text` without what a number or a list of nodes changes in it.
fn wording(text: &str) -> String {
    let text = text.to_lowercase();
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    let is_kept = |word: &&str| {
        word.len() > 1 && !word.contains(|it: char| it.is_ascii_digit()) && !NUMBERS.contains(word)
    };
    let mut kept: Vec<&str> = words.filter(is_kept).collect();
    kept.dedup();
    kept.join(" ")
}

impl Branches {
    /// Records the parts and outcomes of `session` whose wording is new.
    fn add(&mut self, subject: &Subject, session: &Session) {
        self.labels.extend(labels_of(session));
        let printed = session.printed_story().replace("\n[", "\n\0[");
        let (link, parts) = printed.split_once('\n').expect("a link and its parts");
        let outcomes = subject.lesson().story().expect("a story").outcomes(&session.trace);
        let outcomes = outcomes.iter().map(|it| format!("Outcome: {} {}", it.result, it.cause));
        let mut new = String::new();
        for block in parts.split('\0').map(String::from).chain(outcomes) {
            // Each line counts by itself, or the combinations would multiply.
            let lines = block.lines().flat_map(|line| line.split_inclusive(". "));
            if lines.filter(|sentence| self.wordings.insert(wording(sentence))).count() > 0 {
                new += &format!("{}\n", block.trim_end());
            }
        }
        if !new.is_empty() {
            self.text += &format!("== {link}\n{new}\n");
            self.links.push(session.link.clone());
        }
    }
}

impl Subject {
    /// Reads the grid and the other runs. A test program has one subject, so its tests share this.
    pub(super) fn branches(&self) -> &'static Branches {
        static BRANCHES: OnceLock<Branches> = OnceLock::new();
        BRANCHES.get_or_init(|| {
            let mut branches = Branches::default();
            for start in self.prepared_runs() {
                for changes in grid(&start, GRID_POINTS) {
                    let session = self.changed(&start, changes);
                    branches.add(self, &session);
                    branches.faults.extend(self.branch_faults(&session));
                }
            }
            for session in self.other_runs.iter().map(|query| self.open_query(query)) {
                assert_eq!(session.complaints().count(), 0, "{}", session.link);
                branches.add(self, &session);
                branches.faults.extend(self.faults(&session));
            }
            branches
        })
    }

    pub fn assert_reached(&self) {
        let (text, path) = (&self.branches().text, self.path("tests/branches.txt"));
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&path, text).expect("a writable file");
        }
        let recorded = std::fs::read_to_string(&path).unwrap_or_default();
        assert!(recorded == *text, "{} differs: run with UPDATE=1, and read it", path.display());
        let reached = text.to_lowercase();
        let mut sentences = literals::sentences(&self.path("src/story"));
        assert!(!sentences.is_empty());
        sentences.retain(|sentence| !reached.contains(&sentence.to_lowercase()));
        assert_none(sentences.iter().map(|it| format!("no run reaches “{it}”")).collect());
    }
}
