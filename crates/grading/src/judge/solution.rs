//! Reduces a hand-in to the student's choices: settings, up to 64 interventions, and their times.
//! `compare/copied_solutions.rs` compares the choices to detect copying.
//!
//! Spelling and order are ignored, as are interventions that have no effect.
//!
//! Each choice has a likely [`Origin`], which says how suspicious a match is. Two students may well
//! pick the same event time or round number, but hardly the same arbitrary number.

use lesson::link::Link;
use lesson::link::intervention::{split_time, targeted_message};
use lesson::run::trace::{InterventionSource, Trace};
use sim::sorted::{SortedSet, sort_by_key};
use sim::time::parse_us;

/// Maximum number of interventions that are compared.
const INTERVENTIONS_MAX: usize = 64;

/// The likely origin of a choice. The variants are ordered by how suspicious it is if two students
/// share such a choice, least suspicious first.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Origin {
    /// It follows from another choice, as the restart of a crashed node does.
    Implied,
    /// It is picked from a few options: a node, a message or a setting.
    Picked,
    /// It is the time of an event. The page gives this time to an intervention that is added while
    /// the cursor is at that event.
    Event,
    /// It is a round number that a person might type: one with at most three significant digits.
    Typed,
    /// It is a number that the page does not offer, and that a person is unlikely to type.
    Arbitrary,
}

/// One choice in a solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Choice {
    /// The thing that was chosen: `crash.A` for an intervention, `crash.A at` for its time,
    /// `delay.A-B.1 by` for a duration, or `r=2` for a setting.
    pub(crate) subject: String,
    /// The time or duration in microseconds, or 0 if the subject has no number.
    pub(crate) value: u64,
    pub(crate) origin: Origin,
}

/// The choices of one hand-in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Solution {
    /// Identifies the variant that was attempted, by the link of its initial run.
    pub(crate) variant: String,
    pub(crate) choices: Vec<Choice>,
    pub(crate) is_solved: bool,
}

impl Solution {
    /// Extracts the choices of `link`. Its interventions must be in canonical form, and `trace`
    /// must be its run. `start` is the exercise's run without any intervention. `offered` holds the
    /// sorted event times of `start`, in microseconds.
    pub(crate) fn new(link: &Link, trace: &Trace, start: &Link, offered: &[u64]) -> Solution {
        let settings = link.params.iter().filter(|pair| !start.params.contains(pair));
        let setting = |(name, value): &(String, String)| Choice {
            subject: format!("{name}={value}"),
            value: 0,
            origin: Origin::Picked,
        };
        let mut choices: Vec<Choice> = settings.map(setting).collect();
        let own = event_times(trace);
        let is_offered = |us: u64| [offered, &own].iter().any(|all| all.binary_search(&us).is_ok());
        let mut earlier = SortedSet::new();
        for (us, intervention) in effective_interventions(link, trace) {
            let verb = intervention.split('.').next().unwrap_or_default();
            let (subject, duration) = split_duration(&intervention);
            let mut choose = |suffix: &str, value: u64, origin: Origin| {
                choices.push(Choice { subject: format!("{subject}{suffix}"), value, origin });
            };
            let is_repair = matches!(verb, "restart" | "resume" | "heal" | "deliver");
            choose("", 0, if is_repair { Origin::Implied } else { Origin::Picked });
            if let Some(duration) = duration {
                choose(" by", duration, typed_origin(duration));
            }
            // These faults wait until their message is sent, so their time is not a choice.
            if matches!(verb, "drop" | "dup" | "hold" | "delay") {
                continue;
            }
            // Time 0, or a time that an earlier intervention already has, is no new choice.
            let origin = if !earlier.insert(us) || us == 0 {
                Origin::Implied
            } else if is_offered(us) || verb == "crash" && is_offered(us + 1) {
                // The page also offers a crash one microsecond before an event.
                Origin::Event
            } else {
                typed_origin(us)
            };
            choose(" at", us, origin);
        }
        Solution { variant: start.to_string(), choices, is_solved: false }
    }
}

/// Returns the times of the events that are not the student's own interventions, in microseconds
/// and in ascending order.
pub(super) fn event_times(trace: &Trace) -> Vec<u64> {
    let is_own = |index: u32| {
        matches!(trace.interventions[index as usize].source, InterventionSource::Link(_))
    };
    let others = trace.records.iter().filter(|record| !record.intervention.is_some_and(is_own));
    let mut times: Vec<u64> = others.map(|record| record.time.0).collect();
    times.dedup();
    times
}

/// Returns up to `INTERVENTIONS_MAX` of the student's interventions that had an effect, each as its
/// time in microseconds and its text, sorted by time.
fn effective_interventions(link: &Link, trace: &Trace) -> Vec<(u64, String)> {
    let was_sent = |name: &str| {
        let Some((ends, ordinal)) = name.split_once('.') else { return false };
        let Some((from, to)) = ends.split_once('-') else { return false };
        let wanted = (trace.node_by_code(from), trace.node_by_code(to), ordinal.parse().ok());
        let mut names = trace.messages.iter().map(|sent| sent.name);
        names.any(|it| (Some(it.from), Some(it.to), Some(it.ordinal)) == wanted)
    };
    let applied =
        trace.interventions.iter().filter(|it| it.event.is_some() && it.no_effect.is_none());
    let all = applied.filter_map(|planned| {
        let InterventionSource::Link(index) = planned.source else { return None };
        let text = link.interventions.get(index as usize)?;
        let (time, intervention) =
            split_time(text).filter(|_| targeted_message(text).is_none_or(was_sent))?;
        // The same partition can be written in many ways in a link. Use its description from the
        // trace, which is the same for all of them.
        Some(match intervention.split_once('.') {
            Some((verb @ ("split" | "cut"), _)) => (time.0, format!("{verb}.{}", planned.text)),
            _ => (time.0, intervention.to_string()),
        })
    });
    let mut all: Vec<(u64, String)> = all.take(INTERVENTIONS_MAX).collect();
    sort_by_key(&mut all, Clone::clone);
    all
}

/// Splits a delay into its subject and its duration in microseconds: `delay.A-B.1.8ms` gives
/// `delay.A-B.1` and 8,000. Other interventions are returned whole.
fn split_duration(intervention: &str) -> (&str, Option<u64>) {
    let dot = intervention.match_indices('.').nth(2).filter(|_| intervention.starts_with("delay."));
    dot.map_or((intervention, None), |(at, _)| {
        (&intervention[..at], parse_us(&intervention[at + 1..]))
    })
}

/// Returns the origin of a number that the page does not offer.
fn typed_origin(us: u64) -> Origin {
    if us.to_string().trim_end_matches('0').len() <= 3 { Origin::Typed } else { Origin::Arbitrary }
}
