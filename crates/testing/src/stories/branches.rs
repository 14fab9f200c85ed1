//! The golden file `tests/branches.txt`. It has the first link that shows each distinct wording,
//! ignoring numbers and the letters of nodes. A part that an earlier link has shown is left out.
//!
//! The quick level reads only the links in that file, and a sample of the grid.

use super::cases::grid;
use super::checks::shown_parts;
use super::{Subject, assert_none, literals};
use lesson::SortedSet;
use lesson::link::Link;
use lesson::telling::Outcome;
use session::Session;
use std::sync::OnceLock;

/// Number of values of an amount or a duration.
pub(super) const GRID_POINTS: u32 = 7;

/// Number of combinations of a grid that the quick level reads.
pub(super) const QUICK_COMBINATIONS: usize = 6;

const FILE: &str = "tests/branches.txt";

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

/// Whether every combination of the grid is read.
pub(super) fn is_exhaustive() -> bool {
    effort::level() > effort::Effort::Quick || std::env::var_os("UPDATE").is_some()
}

/// Returns the texts of a chapter that are stored for good.
pub(super) fn labels_of(session: &Session) -> Vec<&'static str> {
    let mut all = Vec::new();
    for (_, part) in shown_parts(session) {
        all.push(part.title);
        all.extend(part.focus);
        all.extend(part.run_buttons.iter().flat_map(|(button, query)| [button, query]));
        all.extend(
            part.question
                .iter()
                .flat_map(|question| question.options.iter().chain([&question.question])),
        );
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

fn printed_outcome(outcome @ Outcome { cause, row, .. }: &Outcome) -> String {
    let row = row.as_ref().map(|row| format!("{} | {}. ", row.subject, row.cell_text));
    format!("Outcome: {}{} {cause}", row.unwrap_or_default(), outcome.whole_result())
}

impl Branches {
    /// Records the parts and outcomes of `session` whose wording is new.
    fn add(&mut self, subject: &Subject, session: &Session) {
        self.labels.extend(labels_of(session));
        let printed = session.story().printed_story().replace("\n[", "\n\0[");
        // Of the card, only the cause of a longer wait is not among the outcomes.
        let printed = printed.split("\nWhat if: ").next().unwrap_or_default();
        let (link, parts) = printed.split_once('\n').expect("a link and its parts");
        let outcomes = subject.outcomes(session);
        let outcomes = outcomes.iter().map(printed_outcome);
        let rows = session.story().what_if().map(|card| card.rows).unwrap_or_default();
        let changed = rows.into_iter().filter(|row| row.is_changed);
        let causes = changed.map(|row| format!("On the card:\n  {}", row.cause));
        let mut new = String::new();
        for block in parts.split('\0').map(String::from).chain(outcomes).chain(causes) {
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
            if !is_exhaustive() {
                for link in self.recorded().lines().filter_map(|line| line.strip_prefix("== ")) {
                    let session = self.open(Link::parse(link));
                    branches.add(self, &session);
                    branches.faults.extend(self.faults(&session));
                }
            }
            for start in self.prepared_runs() {
                let mut combinations = grid(&start, GRID_POINTS);
                if !is_exhaustive() {
                    combinations = effort::thin(QUICK_COMBINATIONS, combinations);
                }
                for changes in combinations {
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

    fn recorded(&self) -> String {
        std::fs::read_to_string(self.path(FILE)).unwrap_or_default()
    }

    pub fn assert_reached(&self) {
        let (text, path) = (&self.branches().text, self.path(FILE));
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&path, text).expect("a writable file");
        }
        let recorded = self.recorded();
        assert!(recorded == *text, "{} differs: run with UPDATE=1, and read it", path.display());
        // `tests/runs/stories/playback/narration.rs` checks that playback reaches these labels.
        let story = self.lesson().story().expect("a story");
        let mut labels: Vec<&str> =
            story.fast_forwarded_events().iter().map(|(.., label)| *label).collect();
        // `tests/runs/stories/playback/ways.rs` checks that every further run shows its opening.
        for (index, chapter) in story.chapters().iter().enumerate() {
            let places = chapter.parts.iter().map(|part| (index, Some(part.id)));
            labels.extend(places.filter_map(|place| story.opening_statement(place)));
        }
        // The names of values appear in the settings, and in no part.
        let value_names = self.lesson().storyboard().expect("a storyboard").value_names;
        labels.extend(value_names.iter().map(|(_, name)| *name));
        let reached =
            format!("{text}{}{}", self.outage_transcripts(), labels.join("\n")).to_lowercase();
        let mut sentences = literals::sentences(&self.path("src/story"));
        assert!(!sentences.is_empty());
        sentences.retain(|sentence| !reached.contains(&sentence.to_lowercase()));
        assert_none(sentences.iter().map(|it| format!("no run reaches “{it}”")).collect());
    }
}
