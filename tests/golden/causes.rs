//! Transcripts of **Break it** and of failed tries at exercises, in each pattern's `causes.txt`
//! among its golden files. A block is a command and its output:
//!
//! ```text
//! break LINK    the link that the search finds, or `none`, and then its story
//! story LINK    the story of a found run
//! try LINK      the cause of a failed try
//! ```
//!
//! To add a block, write its command and update the file. Searching is costly, so the quick level
//! only retells a found link that the file has already.

use super::{assert_all_ok, check, path_of};
use crate::runs::fault_search::without_each_rule;
use crate::selectors::Layout;
use effort::Effort;
use fault_search::{DEFAULT_RUNS, Search};
use lesson::AnyLesson;
use lesson::link::Link;
use session::Session;
use session::evidence::section;
use test_catalog::{catalog, folder, has_quotas};

const NOTHING_FOUND: &str = "none";

/// A command of a transcript.
struct Block {
    verb: String,
    link: Link,
    /// The first line of its stored output.
    stored: Option<String>,
}

fn file_name(lesson: &dyn AnyLesson) -> String {
    format!("{}/causes.txt", lesson.about().name)
}

fn blocks(lesson: &dyn AnyLesson) -> Vec<Block> {
    let text = std::fs::read_to_string(path_of(&file_name(lesson))).unwrap_or_default();
    let block = |text: &str| {
        let mut lines = text.lines().filter(|line| !line.is_empty());
        let (verb, link) = lines.next()?.split_once(' ').expect(text);
        let stored = lines.next().map(String::from);
        Some(Block { verb: verb.to_string(), link: Link::parse(link), stored })
    };
    text.replace("\r\n", "\n").split("\n\n").filter_map(block).collect()
}

fn link_text(link: &Link) -> String {
    link.to_string().trim_start_matches(['#', '/']).to_string()
}

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).expect("a known pattern")
}

/// Opens the story of a link that the search has found.
fn open_story(lesson: &dyn AnyLesson, found: &Link) -> Session {
    open(session::found_run::story_link(lesson, found).unwrap_or_else(|| panic!("{found}")))
}

impl Block {
    /// Returns the run that the search finds, or else the prepared one that it offers.
    fn search(&self, lesson: &dyn AnyLesson) -> Option<Link> {
        let searched = Search::new(lesson, &self.link, &[], DEFAULT_RUNS).finish();
        searched.found.map(|it| it.link).or(searched.known.map(|it| it.link))
    }

    fn stored_finding(&self) -> Option<Link> {
        self.stored.as_deref().filter(|line| *line != NOTHING_FOUND).map(Link::parse)
    }

    /// Returns the session that the stored block is about.
    fn session(&self, lesson: &dyn AnyLesson) -> Option<Session> {
        match self.verb.as_str() {
            "break" => Some(open_story(lesson, &self.stored_finding()?)),
            _ => Some(open(self.link.clone())),
        }
    }

    fn output(&self, lesson: &dyn AnyLesson) -> String {
        let parts = |session: Session| {
            let story = session.story().printed_story();
            story.split_once('\n').map(|(_link, parts)| parts.to_string()).unwrap_or_default()
        };
        match self.verb.as_str() {
            "break" => {
                let is_stored = self.stored.is_some() && effort::level() == Effort::Quick;
                match if is_stored { self.stored_finding() } else { self.search(lesson) } {
                    Some(link) => {
                        format!("{}\n{}", link_text(&link), parts(open_story(lesson, &link)))
                    }
                    None => format!("{NOTHING_FOUND}\n"),
                }
            }
            "story" => parts(open(self.link.clone())),
            "try" => {
                let cause = patternscope::causes::cause(&open(self.link.clone()));
                format!("{}\n", cause.map_or(NOTHING_FOUND.to_string(), |it| it.text))
            }
            verb => panic!("{verb} is no command"),
        }
    }
}

/// Returns the lines of `causes.txt` that `session` tells.
fn told_templates(lesson: &dyn AnyLesson, session: &Session) -> Vec<&'static str> {
    let Some(verdict) = session.story().found_verdict() else {
        return Vec::from_iter(patternscope::causes::cause(session).map(|it| it.template));
    };
    let causes = session::found::causes(lesson, &session.link, &session.trace, verdict);
    causes.iter().filter_map(|cause| cause.template).collect()
}

fn causes_text(lesson: &dyn AnyLesson) -> &'static str {
    lesson.run(&Link::of(lesson.about().name)).causes_text()
}

fn headings(text: &'static str) -> impl Iterator<Item = &'static str> {
    text.lines().filter_map(|line| line.strip_prefix('[')?.strip_suffix(']'))
}

/// Runs `check` for each pattern, and fails with the problems that it returns.
fn check_patterns(check: impl Fn(&dyn AnyLesson) -> Vec<String> + Sync) {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().collect();
    let problems = crate::parallel_map(&lessons, |lesson| {
        let name = lesson.about().name;
        check(*lesson).into_iter().map(|it| format!("{name}: {it}")).collect::<Vec<_>>()
    });
    assert!(problems.iter().all(Vec::is_empty), "\n{}", problems.concat().join("\n"));
}

#[test]
fn each_command_has_its_stored_output() {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().filter(|it| path_of(&file_name(*it)).exists()).collect();
    assert_all_ok(crate::parallel_map(&lessons, |lesson| {
        let transcript =
            |it: &Block| format!("{} {}\n{}", it.verb, link_text(&it.link), it.output(*lesson));
        let all: Vec<String> = blocks(*lesson).iter().map(transcript).collect();
        check(&file_name(*lesson), &all.join("\n"))
    }));
}

#[test]
fn each_rule_and_each_main_setting_has_a_transcript() {
    check_patterns(|lesson| {
        if !has_quotas(lesson.about().name) {
            return Vec::new();
        }
        let searches: Vec<Block> =
            blocks(lesson).into_iter().filter(|it| it.verb == "break").collect();
        let mut missing = Vec::new();
        for (_, link) in without_each_rule(lesson) {
            if searches.iter().all(|it| it.link.param("off") != link.param("off")) {
                missing.push(format!("add `break {}`", link_text(&link)));
            }
        }
        for (name, _) in lesson.storyboard().into_iter().flat_map(|it| it.shown_settings) {
            if searches.iter().all(|it| it.link.param(name).is_none()) {
                missing.push(format!("add a `break` with the setting {name}"));
            }
        }
        missing
    });
}

#[test]
fn each_cause_template_parses_with_its_patterns_names_and_is_told() {
    check_patterns(|lesson| {
        let sessions: Vec<Session> =
            blocks(lesson).iter().filter_map(|it| it.session(lesson)).collect();
        let links = sessions.iter().map(|session| session.link.clone());
        let path = folder(lesson.about().name).join("src/text/causes.txt");
        let mut problems = Layout::Causes.errors(lesson, &path, links.collect());
        let told: Vec<&str> = sessions.iter().flat_map(|it| told_templates(lesson, it)).collect();
        let text = causes_text(lesson);
        let lines = headings(text).flat_map(|heading| section(text, heading));
        let untold = lines.filter(|line| !told.contains(line));
        problems.extend(untold.map(|line| format!("no transcript tells: {line}")));
        problems
    });
}

#[test]
fn each_section_is_about_a_rule_or_an_exercise() {
    check_patterns(|lesson| {
        let (text, rules) = (causes_text(lesson), without_each_rule(lesson));
        let is_known = |heading: &str| match heading.strip_prefix("exercise ") {
            Some(id) => {
                let exercise = Some(id.trim_end_matches(" alone").to_string());
                catalog().exercise(&Link { exercise, ..Link::of(lesson.about().name) }).is_some()
            }
            None => {
                ["always", "otherwise"].contains(&heading)
                    || rules.iter().any(|(rule, _)| rule.line == heading)
            }
        };
        let is_wrong =
            |it: &&str| !is_known(it) || headings(text).filter(|own| own == it).count() > 1;
        headings(text).filter(is_wrong).map(String::from).collect()
    });
}
