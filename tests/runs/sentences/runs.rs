//! Generates the runs whose sentences are checked. A story part is told only once in a run, so a
//! random crash rarely hits it. Each sentence is therefore also attacked directly: its step is
//! interrupted by a crash, and the rules that it relies on are switched off.

use super::rules::{Reliance, reliances, status_line};
use super::{falsehoods, texts};
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use sim::random::uniform_below;
use std::collections::{BTreeMap, BTreeSet};
use test_catalog::is_example;
use testing::support::nemesis::schedule;
use testing::support::{Rules, link, pick, random_command, seeded_rng, stories};

/// Event limit of one run.
const EVENTS: u32 = 600;
/// Number of random runs per pattern at full effort.
const RANDOM_RUNS: u64 = 60;

struct Search<'l> {
    lesson: &'l dyn AnyLesson,
    /// The sentences whose step has been interrupted, by id and first words.
    interrupted: BTreeSet<(&'static str, String)>,
    /// The passages that no run has contained yet.
    unseen: Vec<Reliance>,
    /// One example for each false sentence, ignoring its numbers and names.
    found: BTreeMap<String, String>,
}

/// Checks the pattern's experiments, the example run of each rule with the rule on and off, and
/// random runs.
pub fn sentences_are_true(lesson: &dyn AnyLesson) {
    let name = lesson.about().name;
    let unseen = reliances(name);
    assert!(!unseen.is_empty() || is_example(name), "list {name} in reliances.txt");
    let mut search =
        Search { lesson, interrupted: BTreeSet::new(), unseen, found: BTreeMap::new() };
    let mut rules = BTreeMap::new();
    for story in stories(lesson) {
        let trace = search.explore(&story);
        rules.extend(trace.algorithm.lines().filter_map(|it| Some((it.id, it.rule?.run))));
    }
    for (rule, query) in rules {
        search.explore(&link(lesson, query));
        search.explore(&link(lesson, query).with_param("off", Some(rule)));
    }
    for number in 0..effort::cases(RANDOM_RUNS) {
        search.explore(&random_run(lesson, number));
    }
    let Search { found, unseen, .. } = search;
    let reworded =
        unseen.iter().map(|it| format!("no run says “{}”; was it reworded?", it.passage));
    let failures: Vec<String> = found.into_values().chain(reworded).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

impl Search<'_> {
    fn check(&mut self, link: &Link, events: u32) -> Trace {
        let trace = self.lesson.run_within(link, events);
        for it in falsehoods(&trace) {
            let example = || format!("{}: {}\n  {link}", it.why, it.text);
            self.found.entry(shape(&it.text)).or_insert_with(example);
        }
        trace
    }

    /// Checks `link`, and then the runs that attack each sentence which is new in it.
    fn explore(&mut self, link: &Link) -> Trace {
        let trace = self.check(link, EVENTS);
        let all = texts(&trace);
        for text in &all {
            let record = trace.record(text.at);
            let Some(node) = record.node.filter(|_| !record.sent.is_empty()) else { continue };
            if !self.interrupted.insert((text.id, shape(text.words))) {
                continue;
            }
            let (time, code) = (record.time.0.saturating_sub(1), &trace.cast[node.index()].code);
            for sends in 0..record.sent.len().min(2) {
                let mut link = link.clone();
                link.interventions.insert(0, format!("{time}us.crash.{code}.{sends}"));
                self.check(&link, text.at + 2);
            }
        }
        let status = status_line(&trace);
        let is_seen = |it: &mut Reliance| {
            status.contains(it.passage) || all.iter().any(|text| text.words.contains(it.passage))
        };
        for Reliance { rule, .. } in self.unseen.extract_if(.., is_seen).collect::<Vec<_>>() {
            self.check(&link.clone().with_param("off", Some(rule)), EVENTS);
        }
        trace
    }
}

/// Returns the first lowercase words of a text, which identify its template.
fn shape(text: &str) -> String {
    let words = text.split(' ').filter(|word| word.chars().all(|it| it.is_ascii_lowercase()));
    words.take(8).collect::<Vec<_>>().join(" ")
}

/// Returns a nemesis run, plus bursts of concurrent requests, crashes in mid-step, and splits and
/// cuts that add up.
fn random_run(lesson: &dyn AnyLesson, number: u64) -> Link {
    let mut link = schedule(lesson, Rules::MaybeOff, number, EVENTS);
    let (trace, mut rng) = (lesson.run_within(&link, EVENTS), seeded_rng(0x5e17, number));
    let commands = lesson.commands(&lesson.params().resolve(&link.params).0);
    for _ in 0..3 {
        let time = pick(&mut rng, &trace.records).time.0;
        let [a, b, c] = [(); 3].map(|()| &pick(&mut rng, &trace.cast).code);
        let later = time + pick(&mut rng, &[1_000, 100_000, 2_000_000]);
        let mut add = |time: u64, it: String| link.interventions.push(format!("{time}us.{it}"));
        if let Some(command) = commands.first() {
            (0..2).for_each(|gap| add(time + gap, random_command(command, &trace, &mut rng)));
        }
        add(time, format!("crash.{a}.{}", uniform_below(&mut rng, 3)));
        add(later, format!("restart.{a}"));
        add(
            time,
            if uniform_below(&mut rng, 3) == 0 {
                format!("cut.{b}-{a}")
            } else {
                format!("split.{b}")
            },
        );
        add(time + 1, format!("split.{c}"));
        add(later, "heal".to_string());
    }
    link
}
