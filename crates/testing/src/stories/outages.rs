//! Checks the stories about a crash or a cut, as a reader gets them by pressing the main button.
//!
//! The golden file `tests/outages.txt` has a transcript of each class of outage. To add one, write
//! its heading and its command there, and run the tests with `UPDATE=1`.

use super::checks::shown_parts;
use super::what_if::{faults_at_parts, has_ineffective_addition};
use super::{Subject, assert_none};
use lesson::link::Link;
use lesson::telling::ToldPart;
use session::{Edit, Move, Session};

const FILE: &str = "tests/outages.txt";
const COMMAND: &str = "$ patternscope --story ";
/// The most repairs and requests that one outage may need.
const OFFERS_MAX: usize = 4;

/// Returns what a reader sees of `part`, without the question, whose answer a repair may take away.
fn wording(&(event, part): &(u32, &ToldPart)) -> (u32, &'static str, &'static str, String) {
    (event, part.id, part.title, part.text.to_string())
}

impl Subject {
    fn at_last_part(&self, session: &Session) -> Session {
        let last = shown_parts(session).last().map_or(0, |(event, _)| *event);
        session.update(&self.catalog(), Move::To(last))
    }

    /// Returns `session` and each run that the main button leads to, all at their last parts.
    fn follow_offers(&self, session: &Session) -> Vec<Session> {
        let next = |before: &Session| {
            before.story().offer()?;
            Some(self.at_last_part(&self.with_offer_taken(before).expect("a new run")))
        };
        std::iter::successors(Some(self.at_last_part(session)), next).take(OFFERS_MAX + 1).collect()
    }

    /// Crashes and cuts off every node at every part, and repairs it at every later part.
    pub fn assert_outages_told(&self) {
        let (catalog, mut faults, mut count) = (self.catalog(), Vec::new(), 0);
        for start in self.prepared_runs().iter().filter(|it| !it.story().is_further_run()) {
            let mut all = faults_at_parts(start);
            all.retain(|(_, fault)| fault.starts_with("crash.") || fault.starts_with("split."));
            for (event, fault) in effort::thin(10, all) {
                let before = start.update(&catalog, Move::To(event));
                let broken = before.update(&catalog, Edit::Add(fault));
                if has_ineffective_addition(&before, &broken) {
                    continue;
                }
                count += 1;
                faults.extend(self.loop_faults(&broken));
                let mut later: Vec<u32> = shown_parts(&broken).iter().map(|(at, _)| *at).collect();
                later.retain(|at| *at >= broken.cursor());
                for event in effort::thin(1, later) {
                    let read = broken.update(&catalog, Move::To(event));
                    let Some(repaired) = self.with_offer_taken(&read) else { continue };
                    faults.extend(rewritten_parts(&read, &repaired));
                    faults.extend(self.loop_faults(&repaired));
                }
            }
        }
        assert_none(faults);
        assert!(count >= 20, "only {count} faults take effect");
    }

    /// Returns what is wrong on the way from `session` to the end of its outage.
    fn loop_faults(&self, session: &Session) -> Vec<String> {
        let runs = self.follow_offers(session);
        let mut faults: Vec<String> = runs.iter().flat_map(|run| self.faults(run)).collect();
        faults.extend(runs.array_windows().flat_map(|[read, next]| rewritten_parts(read, next)));
        for run in &runs {
            let has_result = shown_parts(run).iter().any(|(_, part)| part.result_heading.is_some());
            if has_result || run.story().opens_what_if() {
                faults.push(format!("{}\n    falls back on its results", run.link));
            }
        }
        let end = runs.last().expect("a run");
        let is_ending = |(_, part): &(u32, &ToldPart)| part.id == "outage-cost";
        if !shown_parts(end).last().is_some_and(is_ending) || end.story().offer().is_some() {
            faults.push(format!("{}\n    has no ending", end.link));
        }
        faults
    }

    /// Returns the recorded transcripts, with the stories as they are today.
    pub(super) fn outage_transcripts(&self) -> String {
        let recorded = std::fs::read_to_string(self.path(FILE)).unwrap_or_default();
        let mut text = String::new();
        for line in recorded.lines() {
            if line.starts_with("== ") {
                text += &format!("{}{line}\n", if text.is_empty() { "" } else { "\n" });
            } else if let Some(link) = line.strip_prefix(COMMAND) {
                text += &format!("{line}\n{}", self.transcript(link.trim_matches('\'')));
            }
        }
        text
    }

    /// Prints the story of `link` from its first fault on, and each press of the main button.
    fn transcript(&self, link: &str) -> String {
        let session = self.open(Link::parse(link));
        assert_eq!(session.complaints().count(), 0, "{link}");
        let mut read =
            shown_parts(&session).iter().take_while(|(_, it)| !it.is_about_fault()).count();
        let mut text = String::new();
        for run in self.follow_offers(&session) {
            assert_none(self.faults(&run));
            let parts = shown_parts(&run);
            for (event, part) in &parts[read.min(parts.len() - 1)..] {
                text += &format!("{event:>3} {}: {}\n", part.title, part.text);
                if let Some(asked) = &part.question {
                    let (options, answer) =
                        (asked.options.join(" · "), asked.options[asked.answer]);
                    text +=
                        &format!("    {} ({options}) {answer}. {}\n", asked.question, asked.reason);
                }
            }
            read = parts.len();
            text.extend(
                run.story().offer().map(|it| format!("  > {} | {}\n", it.label, it.skip_label)),
            );
        }
        text
    }

    pub fn assert_outages_recorded(&self) {
        let (text, path) = (self.outage_transcripts(), self.path(FILE));
        assert!(text.contains(COMMAND), "{} has no transcript", path.display());
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&path, &text).expect("a writable file");
        }
        let recorded = std::fs::read_to_string(&path).expect("the transcripts");
        assert!(recorded == text, "{} differs: run with UPDATE=1, and read it", path.display());
    }
}

/// Reports it if `next` does not begin with the parts that `read` has shown.
fn rewritten_parts(read: &Session, next: &Session) -> Option<String> {
    let mut before = shown_parts(read);
    before.retain(|(event, _)| *event <= read.cursor());
    let after = shown_parts(next);
    let is_kept = after.iter().take(before.len()).map(wording).eq(before.iter().map(wording));
    (!is_kept).then(|| format!("{}\n    rewrites a part of {}", next.link, read.link))
}

/// Defines the tests of the outages that this [`Subject`] tells.
#[macro_export]
macro_rules! outage_tests {
    ($subject:expr) => {
        #[test]
        fn every_crash_and_cut_is_told_to_its_recovery() {
            $subject.assert_outages_told();
        }

        #[test]
        fn each_class_of_outage_has_its_transcript() {
            $subject.assert_outages_recorded();
        }
    };
}
