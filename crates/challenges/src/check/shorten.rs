//! Shortens a failing run with the general shrinker, within a limit on its work.

use super::nemesis::message_text;
use super::runner::Runner;
use super::verdict::Failed;
use crate::entry::lesson;
use crate::guarantees::LIMIT;
use crate::link::Link;
use crate::link::intervention::{VERBS, message, split_time};
use crate::run::trial::Breach;
use crate::sim::sorted::sort_by_key;
use fault_search::{Shortening, faults_of};

/// Maximum number of events and of engine steps for shortening one run.
const EVENTS_MAX: u64 = 300_000;
const STEPS_MAX: u64 = 500_000_000;

/// The kinds of fault, each with its repair. Most failures need only a few kinds.
const KINDS: [&[&str]; 7] = [
    &["dup"],
    &["delay", "deliver"],
    &["drop"],
    &["pause", "resume"],
    &["split", "heal"],
    &["clock"],
    &["crash", "restart"],
];

pub(super) struct Shortener {
    shortening: Shortening<'static>,
    is_done: bool,
    events: u64,
    steps: u64,
}

impl Shortener {
    /// Starts with `link`, whose run `runner` has just played to its failure.
    pub(super) fn new(runner: &mut Runner<'_>, link: Link) -> Shortener {
        let (_, breach) = runner.failure().expect("the run has failed").clone();
        // Runs that reach the limit on events are too long to play many times.
        let is_done = breach.guarantee == LIMIT;
        let (link, breach) = if is_done { (link, breach) } else { prune(runner, link, breach) };
        Shortener {
            shortening: Shortening::new(lesson(), link, breach),
            is_done,
            events: 0,
            steps: 0,
        }
    }

    /// Tries one simpler run. Returns the result once there is nothing left to try.
    pub(super) fn step(&mut self, runner: &mut Runner<'_>) -> Option<Failed> {
        if self.is_done {
            return Some(self.result(runner));
        }
        let (events, steps) = (runner.events, script::steps_used());
        let goes_on = self.shortening.step(runner);
        self.events += runner.events - events;
        self.steps += script::steps_used() - steps;
        self.is_done = !goes_on || self.events > EVENTS_MAX || self.steps > STEPS_MAX;
        None
    }

    fn result(&self, runner: &mut Runner<'_>) -> Failed {
        let link = with_timely_faults(runner, self.shortening.finding().link);
        let (violation, _) = runner.play(&link).expect("a link replays its run").clone();
        let requests = link.acts.iter().filter(|text| !VERBS.contains(&verb(text))).count() as u32;
        let faults = faults_of(lesson(), &link.acts).len() as u32;
        Failed { requests, faults, ..Failed::new(violation, link) }
    }
}

fn verb(text: &str) -> &str {
    split_time(text).and_then(|(_, rest)| rest.split('.').next()).unwrap_or_default()
}

/// Makes the large simplifications that the general shrinker would need many runs for.
fn prune(runner: &mut Runner<'_>, mut link: Link, mut breach: Breach) -> (Link, Breach) {
    let mut attempt = |edit: &dyn Fn(&[String], &Breach) -> Vec<String>| {
        let simpler = Link { acts: edit(&link.acts, &breach), ..link.clone() };
        if simpler.acts != link.acts
            && let Some((_, other)) = runner.play(&simpler)
            && other.guarantee == breach.guarantee
        {
            (link, breach) = (simpler, other.clone());
        }
    };
    let without = |acts: &[String], is_dropped: &dyn Fn(&str) -> bool| {
        acts.iter().filter(|text| !is_dropped(text)).cloned().collect()
    };
    attempt(&|acts, breach| {
        without(acts, &|text| split_time(text).is_some_and(|(time, _)| time > breach.time))
    });
    attempt(&|acts, _| with_plain_delays(acts));
    for verbs in KINDS {
        attempt(&|acts, _| without(acts, &|text| verbs.contains(&verb(text))));
    }
    (link, breach)
}

/// Moves each fault that waits for its message to the moment at which the message is sent, so that
/// a replay shows both together.
fn with_timely_faults(runner: &mut Runner<'_>, link: Link) -> Link {
    let before = runner.play(&link).map(|(_, breach)| breach.clone());
    let challenge = runner.challenge();
    let sent = |name: &str| {
        let mut all = runner.messages().iter();
        all.find(|it| message_text(challenge, it.name) == name).map(|envelope| envelope.sent)
    };
    let timely = |text: &String| {
        let (time, rest) = split_time(text)?;
        Some((message(text).and_then(sent).map_or(time, |sent| sent.max(time)), rest.to_string()))
    };
    let mut all: Vec<_> = link.acts.iter().filter_map(timely).collect();
    sort_by_key(&mut all, |(time, _)| *time);
    let acts = all.iter().map(|(time, rest)| format!("{}.{rest}", time.exact())).collect();
    let moved = Link { acts, ..link.clone() };
    if runner.play(&moved).map(|(_, breach)| breach) == before.as_ref() { moved } else { link }
}

/// Replaces each delay that a `deliver` ends early with a shorter delay.
fn with_plain_delays(acts: &[String]) -> Vec<String> {
    let mut plain: Vec<String> = Vec::new();
    for text in acts {
        let is_its_delay = |it: &&mut String| verb(it) == "delay" && message(it) == message(text);
        let delay =
            (verb(text) == "deliver").then(|| plain.iter_mut().rfind(is_its_delay)).flatten();
        match (delay, split_time(text), message(text)) {
            (Some(delay), Some((end, _)), Some(name)) => {
                let start = split_time(delay).map_or(end, |(start, _)| start);
                *delay = format!("{}.delay.{name}.{}", start.exact(), end.since(start).exact());
            }
            _ => plain.push(text.clone()),
        }
    }
    plain
}
