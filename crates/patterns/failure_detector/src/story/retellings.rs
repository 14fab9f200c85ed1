//! Checks the claims of each chapter's texts against a changed run, and swaps its numbers.

use crate::checks::history::ServiceHistory;
use crate::engine::gaps::Gaps;
use crate::engine::message::{FIRST, GapHandling, Level, MONITOR, Note, Site};
use crate::engine::service::Process;
use crate::engine::swim;
use crate::lesson::retelling::{Retellings, Retold};
use crate::lesson::{Shot, group_digits};
use crate::scene::cue::{CLOSE_UP, PAIR, SERVICE_2, TIMELINE, TRAFFIC};
use crate::scene::seconds;
use crate::sim::{NodeId, Span, World};
use crate::{Detector, FailureDetector, Model};

type Now<'s> = Shot<'s, FailureDetector>;

const S2: NodeId = NodeId(FIRST + 1);
const S3: NodeId = NodeId(FIRST + 2);
/// The gap before the first heartbeat on the slow network.
const SLOW_GAP: Span = Span::ms(1_600);

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &FailureDetector, now| retell(it, part, now))?
    },
    self_placed: &[],
    layout_cues: &[CLOSE_UP, PAIR, SERVICE_2, TIMELINE, TRAFFIC],
};

fn retell(it: &FailureDetector, part: &str, now: &Now) -> Option<Retold> {
    let told = Retold::new();
    if it.detector == Detector::Swim {
        let is_refutation = |note: &Note| matches!(note, Note::Swim(swim::Note::Refutes { .. }));
        now.note_now(|_, note| is_refutation(note).then_some(()))?;
        return told.when(part == "plan-for-false-alarms");
    }
    let has_timeout = it.model == Model::Timeout;
    let has_bell = matches!(it.model, Model::Normal | Model::Logistic);
    let is_graded = it.model.is_graded();
    let with_timeout = told.clone().swap("1.5 s", exact_seconds(it.timeout));
    let is_slowed = || it.slow == Span::ms(600) && is_untroubled(now, S2);
    let is_too_short = has_timeout && it.heartbeat < it.timeout && it.timeout < SLOW_GAP;
    match part {
        "four-services" => Some(told),
        "still-alive" => with_timeout.when(has_timeout),
        "slow-network" => with_timeout.quiz_if(is_too_short).when(is_slowed()),
        "declared-dead" => with_timeout.when(is_too_short && suspected_now(now, S2).is_some()),
        "needless-restart" => {
            let (gap, _, was) = heard_now(now, S2)?;
            let is_restarting =
                was == Level::Suspected && history(now, S2)?.process == Process::Starting;
            let late = Span(gap.0.saturating_sub(it.timeout.0));
            told.swap("0.1 s", exact_seconds(late)).when(is_too_short && is_restarting)
        }
        "no-fixed-timeout" => told.when(is_graded),
        "learn-normal" => told.when(has_bell && is_untroubled(now, S2)),
        "suspicion-number" => {
            let told = told.swap("1.20 s", seconds(it.crossing(gaps(now.world, S2)?, 1.0)));
            told.cues_if(has_bell).when(is_graded)
        }
        "slow-again" => slow_again(it, now).filter(|_| is_slowed()),
        "suspicious" => alert(it, now),
        "adapts" => {
            let (gap, learning, was) = heard_now(now, S2)?;
            let (before, after) = (limit(it, now.before, S2)?, limit(it, now.world, S2)?);
            let is_learnt = learning == GapHandling::Learns && was != Level::Suspected;
            let told = told.swap("2.59 s", seconds(after)).swap("1.89 s", seconds(before));
            told.when(has_bell && is_learnt && gap > Span::ms(1_400) && after > before)
        }
        "real-crash" => {
            let watch = now.world.node(MONITOR).monitor()?.watches.get(&S3)?;
            told.when(history(now, S3)?.down.is_some() && watch.level != Level::Suspected)
        }
        "sure-enough" => {
            let told = told.swap("1.63 s", seconds(suspected_now(now, S3)?));
            let told = told.swap("[[8]]", format!("[[{}]]", it.threshold()));
            told.when(is_graded && now.world.history().is_dead(S3))
        }
        "standby-serves" => {
            let service = history(now, S3)?;
            let wait = now.now().since(service.failures.last()?.at);
            let is_starting = service.process == Process::Starting && service.downtime == wait;
            told.swap("1.65 s", seconds(wait)).when(moves_now(now, Site::Standby) && is_starting)
        }
        "back-to-normal" => {
            let (_, learning, _) = now.latest_note(|_, note| heartbeat(note, S3))?;
            let has_crashed = !history(now, S3)?.failures.is_empty();
            let is_back = moves_now(now, Site::Own) && learning == GapHandling::Outage;
            told.cues_if(has_bell).when(is_graded && has_crashed && is_back)
        }
        "same-monitor" => {
            let is_same = it.model == Model::Normal && it.phi == 80;
            told.swap("8", it.threshold()).swap_if(!is_same, ", as before", "").when(is_graded)
        }
        "crash-and-pause" => crash_and_pause(it, now),
        "same-silence" => {
            let silence = seconds(suspected_now(now, S3)?);
            let is_same = seconds(now.latest_note(|_, note| suspicion(note, S2))?) == silence;
            let is_paused = history(now, S3)?.process == Process::Collecting;
            told.swap("1.89 s", silence).when(is_same && is_paused)
        }
        "no-right-threshold" => {
            let (gap, ..) = heard_now(now, S3)?;
            let told = told.swap("16", it.threshold()).swap("2.08 s", seconds(gap));
            let is_spared = gap > Span::seconds(2) && history(now, S3)?.suspicions.is_empty();
            told.swap("2.30 s", seconds(limit(it, now.before, S3)?)).when(is_graded && is_spared)
        }
        _ => None,
    }
}

fn slow_again(it: &FailureDetector, now: &Now) -> Option<Retold> {
    let told = Retold::new();
    let Some(alert) = it.alert_threshold().filter(|_| it.model.is_graded()) else {
        return Some(told);
    };
    let (gap, _, was) = now.next_note(|_, note| heartbeat(note, S2))?;
    let peak = it.level(gaps(now.world, S2)?, gap);
    let told = told.swap("about 4", format!("about {peak:.0}")).swap("at 3", format!("at {alert}"));
    Some(told.swap("at 8", format!("at {}", it.threshold())).quiz_if(was == Level::Alerted))
}

fn alert(it: &FailureDetector, now: &Now) -> Option<Retold> {
    /// 100 times 10 to the power of 0, 0.1, 0.2 and so on.
    const POWERS: [u128; 10] = [100, 126, 158, 200, 251, 316, 398, 501, 631, 794];
    let silence = now.note_now(|_, note| match note {
        Note::Alerted { service: S2, silence, .. } => Some(*silence),
        _ => None,
    })?;
    let gaps = 10_u128.checked_pow(it.alert / 10)? * POWERS[it.alert as usize % 10] / 100;
    let told = Retold::new().swap("1.49 s", seconds(silence));
    let told = told.swap("1,000", group_digits(&gaps.to_string(), ','));
    told.swap("φ = 3", format!("φ = {}", it.alert_threshold()?)).when(it.alert < it.phi)
}

fn crash_and_pause(it: &FailureDetector, now: &Now) -> Option<Retold> {
    let told = Retold::new().when(
        [S2, S3].iter().all(|id| history(now, *id).is_some_and(|it| it.suspicions.is_empty())),
    )?;
    let [crashed, paused] =
        [S2, S3].map(|id| now.next_note(|_, note| suspicion(note, id)).map(seconds));
    let Some(silence) = crashed.filter(|it| Some(it) == paused.as_ref()) else { return Some(told) };
    let told =
        told.swap("1.89 s", silence).swap("reaches 8", format!("reaches {}", it.threshold()));
    Some(told.quiz_if(it.model.is_graded()))
}

/// Formats a setting without rounding, as in "0.1 s".
fn exact_seconds(span: Span) -> String {
    format!("{}\u{a0}s", span.as_ms() / 1_000.0)
}

fn history<'s>(now: &Now<'s>, service: NodeId) -> Option<&'s ServiceHistory> {
    now.world.history().accounts.get(&service)
}

/// Whether `service` runs and has never been suspected.
fn is_untroubled(now: &Now, service: NodeId) -> bool {
    history(now, service)
        .is_some_and(|it| it.process == Process::Running && it.suspicions.is_empty())
}

fn gaps(world: &World<FailureDetector>, service: NodeId) -> Option<&Gaps> {
    Some(&world.node(MONITOR).monitor()?.watches.get(&service)?.gaps)
}

/// Returns the silence after which `service` is suspected.
fn limit(it: &FailureDetector, world: &World<FailureDetector>, service: NodeId) -> Option<Span> {
    Some(it.crossing(gaps(world, service)?, it.threshold()))
}

/// Returns the gap, its handling and the earlier level, if `note` is a heartbeat from `of`.
fn heartbeat(note: &Note, of: NodeId) -> Option<(Span, GapHandling, Level)> {
    match *note {
        Note::Heard { service, gap, learning, was, .. } if service == of => {
            Some((gap, learning, was))
        }
        _ => None,
    }
}

fn heard_now(now: &Now, service: NodeId) -> Option<(Span, GapHandling, Level)> {
    now.note_now(|_, note| heartbeat(note, service))
}

/// Returns the silence, if `note` is a suspicion of `of`.
fn suspicion(note: &Note, of: NodeId) -> Option<Span> {
    match *note {
        Note::Suspected { service, silence, .. } if service == of => Some(silence),
        _ => None,
    }
}

fn suspected_now(now: &Now, service: NodeId) -> Option<Span> {
    now.note_now(|_, note| suspicion(note, service))
}

/// Whether the clients of Service 3 move to `site`.
fn moves_now(now: &Now, site: Site) -> bool {
    now.note_now(|_, note| (*note == Note::Moved { service: S3, to: site }).then_some(())).is_some()
}
