//! The story parts and the question that compare φ with a fixed timeout, in runs where several
//! connections are jittery and others are calm. The wording is in `wording/comparison.rs`.
//!
//! The timeout is two heartbeat periods long, as in the sweep `uneven`.

use super::wording::comparison as text;
use super::{Now, questions, service_history, watch};
use crate::checks::history::Truth;
use crate::engine::message::{FIRST, GapHandling, Level, LinkQuality, MONITOR, Note, SilenceStart};
use crate::{FailureDetector, Mistake, Model};
use lesson::kit::story::find_note;
use lesson::narration::Question;
use sim::{NodeId, Span};

/// The service that the `probe` workload crashes.
const SERVICE_1: NodeId = NodeId(FIRST);

fn timeout(now: &Now) -> Span {
    now.protocol.heartbeat.times(2)
}

/// Returns the services with a jittery connection and the first one with a calm connection, if
/// several are jittery and the model depends on how much the gaps vary.
fn unlike_connections(now: &Now) -> Option<(Vec<NodeId>, NodeId)> {
    let FailureDetector { model, jitter, .. } = *now.protocol;
    let with = |quality: LinkQuality| {
        let has_it = move |id: &NodeId| {
            now.world.node(*id).service().is_some_and(|service| service.weather == quality)
        };
        now.protocol.watched().filter(has_it)
    };
    let jittery: Vec<NodeId> = with(LinkQuality::Jittery).collect();
    let applies = matches!(model, Model::Normal | Model::Logistic) && jitter > Span(0);
    (applies && jittery.len() > 1).then_some((jittery, with(LinkQuality::Calm).next()?))
}

pub(crate) fn unlike(now: &Now) -> Option<String> {
    find_note(now, |_, note| matches!(note, Note::Link { .. }).then_some(()))?;
    let (jittery, calm) = unlike_connections(now)?;
    Some(text::unlike(&jittery, calm, timeout(now)))
}

/// Narrates a gap on a jittery connection that φ has waited out, although it exceeds the timeout.
pub(crate) fn outlasts(now: &Now) -> Option<String> {
    let (service, gap) = find_note(now, |_, note| match note {
        Note::Heard { service, gap, was, learning: GapHandling::Learns, .. }
            if *was != Level::Suspected && *gap > timeout(now) =>
        {
            Some((*service, *gap))
        }
        _ => None,
    })?;
    let (jittery, calm) = unlike_connections(now)?;
    let limit = |id| Some(now.protocol.crossing(&watch(now, id)?.gaps, now.protocol.threshold()));
    let limits = [(service, limit(service)?), (calm, limit(calm)?)];
    let has_stayed_up = service_history(now, service)?.failures.is_empty();
    (jittery.contains(&service) && has_stayed_up && limits[0].1 > limits[1].1)
        .then(|| text::outlasts(gap, timeout(now), limits))
}

/// Asks how φ compares with the timeout by the time that it detects a crash of Service 1.
pub(crate) fn comparison(now: &Now) -> Option<Question<FailureDetector>> {
    let breaks_a_rule = now.protocol.mistake != Mistake::None || !now.protocol.off.is_empty();
    if now.world.history().is_dead(SERVICE_1) || breaks_a_rule {
        return None;
    }
    let mut question = Question::new(text::question(timeout(now)));
    for (index, option) in text::OUTCOMES.into_iter().enumerate() {
        question = question.answer(option, move |now| {
            outcome(now).filter(|(it, _)| *it == index).map(|(_, reason)| reason)
        });
    }
    // The first crash decides. The counts of false alarms hold only for an undisturbed monitor.
    let is_over = |now: &Now| {
        let mut failures = now.world.history().accounts.values().flat_map(|it| &it.failures);
        failures.any(|it| it.found.or(it.ended).is_some())
            || !now.world.is_up(MONITOR)
            || questions::corrects_silence(now)
    };
    Some(question.closing_when(is_over))
}

/// Returns the index in `text::OUTCOMES` and its reason, if this step detects a crash of Service 1.
///
/// The timeout would have been wrong at every gap that φ has waited out, and perhaps at some of
/// φ's false alarms. Returns `None` if that leaves open which of the two is wrong more often.
fn outcome(now: &Now) -> Option<(usize, String)> {
    let (silence, gaps) = find_note(now, |_, note| match note {
        Note::Suspected { service: SERVICE_1, silence, since: SilenceStart::Heard, gaps } => {
            Some((*silence, gaps.clone()))
        }
        _ => None,
    })?;
    let (history, timeout) = (now.world.history(), timeout(now));
    let local = now.world.slot(MONITOR).clock.local(now.step.time);
    let (mut waited_out, mut false_alarms, mut may_be_more) = (0, 0, false);
    for (id, account) in history.accounts.iter() {
        let watch = watch(now, *id)?;
        waited_out += watch.gaps.iter().filter(|gap| *gap > timeout).count();
        false_alarms += account.suspicions.iter().filter(|it| it.truth == Truth::Wrong).count();
        may_be_more |= watch.gaps.iter().len() >= now.protocol.window as usize
            || (*id != SERVICE_1 && watch.silence(local)? > timeout);
    }
    let is_less_often_wrong = waited_out > false_alarms;
    let is_clear = is_less_often_wrong || (waited_out == 0 && !may_be_more);
    if !history.is_dead(SERVICE_1) || !is_clear || silence == timeout {
        return None;
    }
    let sigma = Span(now.protocol.sigma_us(&gaps) as u64);
    let index = usize::from(silence > timeout) + 2 * usize::from(!is_less_often_wrong);
    Some((index, text::reason(sigma, silence, timeout, (waited_out, false_alarms))))
}
