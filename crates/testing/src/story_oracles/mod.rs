//! Tests that a story never claims that something did not happen when it did.
//!
//! A story is a list of parts, such as "the leader crashes". If a part does not occur in a run, the
//! story denies it: it shows a sentence that explains the part's absence.
//!
//! Each such explanation has an oracle, a function that looks for the part's situation in the
//! trace. The oracle reads events, messages, cards and verdicts, but not the story. The tests use
//! random runs, including some with rules off. If the story denies a part, the oracle must find
//! nothing. The oracle must also fire in some run where the part occurs, so that the test is not
//! vacuous.

pub mod phrases;
pub mod queries;

use crate::support::nemesis::{settings, with_faults};
use crate::support::{
    Rules, link, pick, random_link, seeded_rng, stories, with_random_interventions,
};
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use queries::name_of;

/// The ID of a story part, and a function that finds the first event at which that part's situation
/// occurred. A part without an ID is identified by its title.
pub type Oracle = (&'static str, fn(&Trace) -> Option<u32>);

/// The oracles of one pattern, and the links to test them on.
pub struct Suite {
    pub lesson: fn() -> &'static dyn AnyLesson,
    pub oracles: &'static [Oracle],
    /// The exported message names that the oracles look for. Each must occur in some run.
    pub messages: &'static [&'static str],
    /// Whether every explanation needs an oracle. If false, explanations without an oracle are
    /// skipped.
    pub needs_all_oracles: bool,
    /// Event limit of one run.
    pub events: u32,
    /// Adjusts an experiment or random link before it runs. The second argument is the link's
    /// number.
    pub adjust: fn(Link, u64) -> Link,
    /// Extra links for cases that random runs rarely reach. `adjust` is not applied to them.
    pub extra_links: &'static [&'static str],
}

/// Defaults for a suite.
pub const DEFAULTS: Suite = Suite {
    lesson: || panic!("a suite names its lesson"),
    oracles: &[],
    messages: &[],
    needs_all_oracles: true,
    events: 1_500,
    adjust: |link, _| link,
    extra_links: &[],
};

/// Number of random links after the unmodified experiments, just enough to cover every explanation.
/// Half are experiments with another seed, and half have random parameters.
const RANDOM: u64 = 20;
/// Number of further links under the nemesis: partitions, pauses, quick restarts and long delays,
/// mostly with several rules off.
const NEMESIS: u64 = 30;
/// Maximum number of interventions per link.
const INTERVENTIONS: u64 = 12;

/// The results for one suite so far.
struct Tally {
    /// Two counts for each oracle: the runs whose story denied its part, and the runs in which both
    /// the story and the oracle found that part.
    counts: Vec<(u32, u32)>,
    /// The suite's message names that no run has contained yet.
    unseen: Vec<&'static str>,
    errors: Vec<String>,
}

impl Tally {
    /// Whether every message has been sent, and every part has been both denied and found.
    fn is_covered(&self) -> bool {
        self.unseen.is_empty() && self.counts.iter().all(|(denied, seen)| *denied > 0 && *seen > 0)
    }

    fn compare(&mut self, suite: &Suite, link: &Link, trace: &Trace) {
        self.unseen.retain(|name| trace.messages.iter().all(|message| name_of(message) != *name));
        for part in trace.parts.iter().filter(|part| !part.text.is_empty()) {
            let Some(index) = suite.oracles.iter().position(|(name, _)| *name == part.name) else {
                if suite.needs_all_oracles && part.trigger_event.is_none() {
                    self.errors.push(format!("no fact for “{}”: {}", part.title, part.text));
                }
                continue;
            };
            let (denied, confirmed) = &mut self.counts[index];
            // One hit is enough to show that the oracle can fire.
            if part.trigger_event.is_some() && *confirmed > 0 {
                continue;
            }
            match (part.trigger_event, suite.oracles[index].1(trace)) {
                (None, Some(event)) => {
                    let text = &trace.record(event).text;
                    self.errors.push(format!("{}\n  event {event}: {text}\n  {link}", part.text));
                }
                (None, None) => *denied += 1,
                (Some(_), fact) => *confirmed += u32::from(fact.is_some()),
            }
        }
    }
}

/// Compares the explanations with the oracles in every link, with and without interventions.
#[track_caller]
pub fn check_story(suite: &Suite) {
    let lesson = (suite.lesson)();
    let more = suite.extra_links.iter().map(|query| link(lesson, query));
    let stories = (0..).zip(stories(lesson)).map(|(number, story)| (suite.adjust)(story, number));
    let known: Vec<Link> = more.chain(stories).collect();
    let mut tally = Tally {
        counts: vec![(0, 0); suite.oracles.len()],
        unseen: suite.messages.to_vec(),
        errors: Vec::new(),
    };
    let mut check = |number: u64| {
        let mut rng = seeded_rng(0xde27, number);
        let base = match known.get(number as usize) {
            Some(link) => link.clone(),
            None if number.is_multiple_of(2) => {
                pick(&mut rng, &known).clone().with_param("seed", Some(&number.to_string()))
            }
            None => (suite.adjust)(random_link(lesson, Rules::MaybeOff, &mut rng), number),
        };
        let baseline = lesson.run_within(&base, suite.events);
        let link = with_random_interventions(lesson, &base, &baseline, INTERVENTIONS, &mut rng);
        tally.compare(suite, &base, &baseline);
        tally.compare(suite, &link, &lesson.run_within(&link, suite.events));
        tally.is_covered()
    };
    for number in 0..known.len() as u64 {
        check(number);
    }
    effort::cover(RANDOM, |number| check(known.len() as u64 + number));
    effort::cover(NEMESIS, |number| {
        let mut rng = seeded_rng(0xde28, number);
        let base = (suite.adjust)(settings(lesson, Rules::MaybeOff, &mut rng), number);
        let link = with_faults(lesson, &base, suite.events, &mut rng);
        tally.compare(suite, &link, &lesson.run_within(&link, suite.events));
        tally.is_covered()
    });
    let Tally { counts, unseen, errors: wrong } = tally;
    assert!(unseen.is_empty(), "the oracles look for messages that no run sends: {unseen:?}");
    assert!(wrong.is_empty(), "{} lines: {}", wrong.len(), wrong[..wrong.len().min(12)].join("\n"));
    let all = suite.oracles.iter().zip(&counts);
    let untested = all.filter(|(_, (denied, seen))| *denied == 0 || *seen == 0);
    let untested: Vec<String> = untested
        .map(|((title, _), (denied, seen))| format!("“{title}”: denied {denied}, seen {seen}"))
        .collect();
    assert!(untested.is_empty(), "these runs do not test:\n{}", untested.join("\n"));
}
