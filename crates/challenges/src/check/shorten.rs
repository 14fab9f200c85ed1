//! Shortens a failing run with the general shrinker, within a limit on its work.

use super::Version;
use super::runner::Runner;
use super::verdict::FailedRun;
use crate::entry::lesson;
use crate::guarantees::OVER_LIMIT_ID;
use crate::links::with_plain_ids;
use crate::protocol::{ChallengeProtocol, MESSAGE_DELAY};
use fault_search::{Scenario, Shortening};
use lesson::link::Link;
use lesson::live::{AnyIntervention, Target};
use lesson::run::trial::Breach;
use sim::fault::MessageFault;
use sim::sorted::sort_by_key;
use sim::{Span, Time};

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
    protocol: ChallengeProtocol,
    version: Version,
    shortening: Shortening<'static>,
    is_done: bool,
    events: u64,
    steps: u64,
}

impl Shortener {
    /// Starts with `run`, which `runner` has just played to its failure.
    pub(super) fn new(runner: &mut Runner<'_>, run: Scenario, version: Version) -> Shortener {
        let (_, breach) = runner.failure().expect("the run has failed").clone();
        let mut protocol = runner.protocol().clone();
        if std::mem::take(&mut protocol.has_random_ids) {
            let plain = Scenario { base: with_plain_ids(run.base.clone()), ..run.clone() };
            let mut runner = Runner::new(&protocol);
            if runner.play(&plain).is_some() {
                return Shortener::new(&mut runner, plain, version);
            }
        }
        // Runs that reach the limit on events are too long to play many times.
        let is_done = breach.guarantee == OVER_LIMIT_ID;
        let (run, breach) = if is_done { (run, breach) } else { prune(runner, run, breach) };
        let (protocol, shortening) =
            (runner.protocol().clone(), Shortening::new(lesson(), run, breach));
        Shortener { protocol, version, shortening, is_done, events: 0, steps: 0 }
    }

    /// Tries one simpler run. Returns the result once there is nothing left to try.
    pub(super) fn step(&mut self) -> Option<FailedRun> {
        let runner = &mut Runner::new(&self.protocol);
        if self.is_done {
            return Some(self.result(runner));
        }
        let steps = script::steps_used();
        let goes_on = self.shortening.step(runner);
        self.events += runner.events;
        self.steps += script::steps_used() - steps;
        self.is_done = !goes_on || self.events > EVENTS_MAX || self.steps > STEPS_MAX;
        None
    }

    fn result(&self, runner: &mut Runner<'_>) -> FailedRun {
        let mut run = with_timely_faults(runner, self.shortening.simplest());
        if self.version == Version::Two {
            run = in_true_order(runner, run);
        }
        let (violation, _) = runner.play(&run).expect("a link replays its run").clone();
        let requests = run
            .interventions
            .iter()
            .filter(|(_, intervention)| matches!(intervention, AnyIntervention::Command(..)))
            .count();
        let (requests, faults) = (requests as u32, run.fault_kinds(lesson()).len() as u32);
        FailedRun { requests, faults, ..FailedRun::new(violation, link(&run)) }
    }
}

/// Returns the link of `run`. Released verdicts give a clock's offset in milliseconds, even if it
/// is more than a second.
fn link(run: &Scenario) -> Link {
    let text = |(time, intervention): &(Time, AnyIntervention)| match intervention {
        AnyIntervention::SetClock(Target::Node(node), offset_us, rate_ppm) => {
            let (code, percent) = (&run.cast[node.index()].code, rate_ppm / 10_000);
            format!("{}.clock.{code}.{}ms,{percent}%", time.exact(), offset_us / 1_000)
        }
        _ => intervention.text_at(*time, &run.cast),
    };
    Link { interventions: run.interventions.iter().map(text).collect(), ..run.base.clone() }
}

/// Makes the large simplifications that the general shrinker would need many runs for.
fn prune(runner: &mut Runner<'_>, mut run: Scenario, mut breach: Breach) -> (Scenario, Breach) {
    let mut attempt = |edit: &dyn Fn(&mut Scenario, &Breach)| {
        let mut simpler = run.clone();
        edit(&mut simpler, &breach);
        if simpler.interventions != run.interventions
            && let Some((_, other)) = runner.play(&simpler)
            && other.guarantee == breach.guarantee
        {
            (run, breach) = (simpler, other.clone());
        }
    };
    attempt(&|run, breach| run.interventions.retain(|(time, _)| *time <= breach.time));
    attempt(&|run, _| run.interventions = with_plain_delays(&run.interventions));
    for verbs in KINDS {
        attempt(&|run, _| {
            run.interventions.retain(|(_, intervention)| !verbs.contains(&intervention.verb()))
        });
    }
    (run, breach)
}

/// Moves each fault that waits for its message to the moment at which the message is sent, so that
/// a replay shows both together.
fn with_timely_faults(runner: &mut Runner<'_>, run: Scenario) -> Scenario {
    let before = runner.play(&run).map(|(_, breach)| breach.clone());
    let moved = run.with_faults_at_send_time(|name| {
        runner.messages().iter().find(|it| it.name == name).map(|it| it.sent_at)
    });
    if runner.play(&moved).map(|(_, breach)| breach) == before.as_ref() { moved } else { run }
}

/// Moves the faults that still wait for their messages, one message at a time, as long as the same
/// guarantee breaks. A waiting delay misses a copy, so it then follows the original's arrival.
fn in_true_order(runner: &mut Runner<'_>, mut run: Scenario) -> Scenario {
    let name_of = |(_, intervention): &(Time, AnyIntervention)| match intervention {
        AnyIntervention::MessageFault(name, _) => Some(*name),
        _ => None,
    };
    for name in run.interventions.iter().filter_map(name_of).collect::<Vec<_>>() {
        let guarantee = runner.play(&run).map(|(_, breach)| breach.guarantee);
        let Some(sent) = runner.messages().iter().find(|it| it.name == name).map(|it| it.sent_at)
        else {
            continue;
        };
        let (mut moved, mut is_copied) = (run.clone(), false);
        let is_early = |it: &&mut (Time, AnyIntervention)| name_of(it) == Some(name) && it.0 < sent;
        for (time, intervention) in moved.interventions.iter_mut().filter(is_early) {
            *time = match intervention {
                AnyIntervention::MessageFault(_, MessageFault::Duplicate) => {
                    is_copied = true;
                    sent.after(Span::ms(1))
                }
                AnyIntervention::MessageFault(_, MessageFault::Delay(delay)) if is_copied => {
                    *delay = Span(delay.0.saturating_sub(MESSAGE_DELAY.0).max(1_000));
                    sent.after(MESSAGE_DELAY)
                }
                _ => sent,
            };
        }
        sort_by_key(&mut moved.interventions, |(time, _)| *time);
        if moved.interventions != run.interventions
            && let Some((_, breach)) = runner.play(&moved)
            && Some(breach.guarantee) == guarantee
        {
            run = Shortening::new(lesson(), moved, breach.clone()).simplest();
        }
    }
    run
}

/// Replaces each delay that a `deliver` ends early with a shorter delay.
fn with_plain_delays(interventions: &[(Time, AnyIntervention)]) -> Vec<(Time, AnyIntervention)> {
    let mut plain: Vec<(Time, AnyIntervention)> = Vec::new();
    for (time, intervention) in interventions {
        let its_delay =
            plain.iter_mut().rev().find_map(|(start, earlier)| match (earlier, intervention) {
                (
                    AnyIntervention::MessageFault(delayed, MessageFault::Delay(delay)),
                    AnyIntervention::MessageFault(name, MessageFault::Deliver),
                ) if delayed == name => Some((*start, delay)),
                _ => None,
            });
        match its_delay {
            Some((start, delay)) => *delay = time.since(start),
            None => plain.push((*time, intervention.clone())),
        }
    }
    plain
}
