//! Carries the chapters over to other settings: gives them a script for SWIM, and decides which of
//! their texts are still true. Each condition checks the claims of one text in `chapters.rs`.

use super::message::{FIRST, GapHandling, Level, Note, Site};
use super::service::Process;
use super::story::{self, Now, is_sending_heartbeats, service_history, watch};
use super::{Detector, FailureDetector, Model};
use crate::kit::story::find_note;
use crate::lesson::Values;
use crate::lesson::narration::Narration;
use crate::sim::{NodeId, Span};

const SERVICE_2: NodeId = NodeId(FIRST + 1);
const SERVICE_3: NodeId = NodeId(FIRST + 2);

/// Returns the script of a chapter for SWIM, which has neither services nor their commands.
pub(super) fn script(chapter: usize, values: &Values) -> Option<String> {
    let script = match (values.choice::<Detector>("detector"), chapter) {
        // A healthy member is slow for long enough to be suspected.
        (Detector::Swim, 0) => "do=2.1s.pause.M2~5.1s.resume.M2",
        // The pause outlasts the time to refute, so the group cannot tell it from the crash.
        (Detector::Swim, 2) => "do=3.7s.crash.M2~3.7s.pause.M3~23.7s.resume.M3",
        _ => return None,
    };
    Some(script.to_string())
}

/// Declares the chapters' texts that can replace a part of the general story.
pub(super) fn keep_texts(narration: Narration<FailureDetector>) -> Narration<FailureDetector> {
    narration
        // With a graded model, the general text is needed to introduce φ.
        .keeps("services", "four-services", |now| !now.protocol.model.is_graded())
        .keeps("first-heartbeat", "still-alive", has_first_timeout)
        .keeps("slows", "slow-network", |now| is_sending_heartbeats(now, SERVICE_2))
        .keeps("suspected", "declared-dead", has_first_timeout)
        .keeps("stays", "needless-restart", has_first_timeout)
        .keeps("slows", "slow-again", |now| is_sending_heartbeats(now, SERVICE_2))
        .keeps("alert", "suspicious", alerts_at_three)
        .keeps("late", "adapts", |now| has_curve(now, 80) && allows(now, SERVICE_2, 2_590))
        .keeps("crash", "real-crash", |now| {
            service_history(now, SERVICE_3).is_some_and(|it| it.down.is_some())
                && watch(now, SERVICE_3).is_some_and(|it| it.level != Level::Suspected)
        })
        .keeps("suspected", "sure-enough", |now| {
            let is_crash = now.world.history().is_dead(SERVICE_3);
            has_curve(now, 80)
                && is_crash
                && orders(now, SERVICE_3, Site::Standby)
                && was_suspected_after(now, SERVICE_3, 1_630)
        })
        .keeps("failover", "standby-serves", standby_serves)
        .keeps("instance", "back-to-normal", is_back_after_crash)
        .keeps("services", "same-monitor", |now| has_curve(now, 80))
        .keeps("collects", "crash-and-pause", |now| {
            service_history(now, SERVICE_2).is_some_and(|it| it.process == Process::Running)
        })
        .keeps("suspected", "same-silence", |now| {
            story::suspect(now) == Some(SERVICE_3)
                && service_history(now, SERVICE_3).is_some_and(|it| it.down.is_some())
                && [SERVICE_2, SERVICE_3].iter().all(|id| was_suspected_after(now, *id, 1_890))
        })
        .keeps("late", "no-right-threshold", |now| {
            let is_back = |(service, gap, _)| service == SERVICE_3 && rounds_to(gap, 2_080);
            has_curve(now, 160) && heartbeat(now).is_some_and(is_back)
        })
}

/// Returns whether `span` rounds to `ms`, at the 10 ms precision of the texts.
fn rounds_to(span: Span, ms: u64) -> bool {
    span.0.abs_diff(Span::ms(ms).0) < 5_000
}

/// Returns whether the monitor has the timeout of the first chapter, and hence repeats its run.
fn has_first_timeout(now: &Now) -> bool {
    now.protocol.model == Model::Timeout && now.protocol.timeout == Span::ms(1_500)
}

/// Returns whether the monitor uses the bell curve, with this failover threshold in tenths.
fn has_curve(now: &Now, phi: u32) -> bool {
    now.protocol.model == Model::Normal && now.protocol.phi == phi
}

fn heartbeat(now: &Now) -> Option<(NodeId, Span, GapHandling)> {
    find_note(now, |_, note| match note {
        Note::Heard { service, gap, learning, .. } => Some((*service, *gap, *learning)),
        _ => None,
    })
}

/// Returns whether `service` is heard from, and may now be silent for `ms`.
fn allows(now: &Now, service: NodeId, ms: u64) -> bool {
    let limit = |gaps| now.protocol.crossing(gaps, now.protocol.threshold());
    heartbeat(now).is_some_and(|(from, ..)| from == service)
        && watch(now, service).is_some_and(|it| rounds_to(limit(&it.gaps), ms))
}

fn was_suspected_after(now: &Now, service: NodeId, ms: u64) -> bool {
    let evidence = service_history(now, service).and_then(|it| it.convicted.as_ref());
    evidence.is_some_and(|it| rounds_to(it.silence, ms))
}

fn orders(now: &Now, of: NodeId, site: Site) -> bool {
    now.notes().any(|(_, note)| match note {
        Note::Orders { service, to, .. } => *service == of && *to == site,
        _ => false,
    })
}

fn alerts_at_three(now: &Now) -> bool {
    let is_same = |note: &Note| match note {
        Note::Alerted { service: SERVICE_2, silence, .. } => rounds_to(*silence, 1_490),
        _ => false,
    };
    now.protocol.alert == 30 && now.protocol.phi > 30 && now.notes().any(|(_, note)| is_same(note))
}

fn standby_serves(now: &Now) -> bool {
    story::moved_to_standby(now) == Some(SERVICE_3)
        && service_history(now, SERVICE_3).is_some_and(|it| {
            it.down.is_none() && rounds_to(it.downtime, 1_650) && it.process == Process::Starting
        })
}

fn is_back_after_crash(now: &Now) -> bool {
    matches!(now.protocol.model, Model::Normal | Model::Logistic)
        && matches!(heartbeat(now), Some((SERVICE_3, _, GapHandling::Outage)))
        && service_history(now, SERVICE_3).is_some_and(|it| !it.failures.is_empty())
        && orders(now, SERVICE_3, Site::Own)
}
