//! Chapter 3: no threshold for φ can tell a pause from a crash.

use super::chapters::{BOTH, MONITOR};
use super::facts::{Alarm, Cause, Facts, Outage, PauseEnd, Run, S2, S3, Trouble};
use super::further_runs::{HIGHER_THRESHOLD, TIME_TO_OBJECT};
use super::phrases::{NO_DETECTOR_CAN_TELL, exact, failover_settings, level};
use super::{false_alarms, swim};
use crate::engine::gaps::Gaps;
use crate::engine::message::{self, Level};
use crate::scene::cue::{PREVIEW, SERVICE_2, SPARED, TRAFFIC};
use crate::scene::seconds;
use crate::{Action, Detector, Model};
use lesson::kit::words::number_in_words;
use lesson::telling::{Question, Telling, ToldPart};
use sim::{NodeId, Span};

/// The time at which the script crashes one node and pauses another.
pub(super) const FAULTS_AT: Span = Span::ms(3_700);
/// The failover threshold of chapter 2, in tenths.
const USUAL_THRESHOLD: u32 = 80;
/// The failover threshold of the first further run, in tenths.
const OFFERED_THRESHOLD: u32 = 160;

const WHO_IS_DEAD: Question = Question {
    text: "Which services will the monitor treat as dead?",
    options: &["Only Service 2", "Both", "Neither"],
};

/// The two silences, and what the monitor makes of them.
struct Silences<'r> {
    crash: Outage,
    pause: Outage,
    length: Span,
    crashed: Alarm<'r>,
    paused: PauseEnd<'r>,
    /// Whether the outcome depends on how soon after a heartbeat the pause begins.
    is_luck: bool,
}

pub(super) fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let facts = &Facts::find(run);
    if run.settings.detector == Detector::Swim {
        return swim::limit(facts, story);
    }
    (run.settings.services >= 3 && run.settings.action == Action::Failover).then_some(())?;
    same_monitor(facts, story);
    let fits = two_silences(facts, story);
    let is_for_pause = |alarm: &Alarm| {
        facts.fails_over_at_threshold()
            && facts.cause(alarm) == Cause::Outage(Trouble::Pause)
            && facts.trouble(S3, 0, alarm.at) == Some(Trouble::Pause)
    };
    if fits.is_none() && facts.alarm_about(S3, 0).is_some_and(|alarm| is_for_pause(&alarm)) {
        offer_remedies(facts, story);
    }
    fits
}

fn two_silences(facts: &Facts, story: &mut Telling) -> Option<()> {
    let crash = facts.outage_at(S2, Trouble::Crash, FAULTS_AT)?;
    if let Some(first) = facts.impatient_alarm(&|alarm| alarm.at < crash.from) {
        return amid_false_alarms(facts, story, &first, &crash);
    }
    early_alarm(facts, story, &crash);
    let (pause, length) = facts.collection()?;
    let is_later = facts.run.time_between(crash.from, pause.from).0 > 0;
    let when = if is_later { "Later" } else { "At the same moment" };
    let part = story.part("crash-and-pause", pause.from, "One crashes, one pauses");
    part.focus(BOTH).say(format!(
        "The machine of [[Service 2]] crashes. {when}, [[Service 3]] pauses for {} to free unused \
         memory (garbage collection).",
        exact(length),
    ));
    if [S2, S3].into_iter().all(|service| is_heard_until(facts, service, crash.from)) {
        part.say("Both stop sending heartbeats.");
    }
    facts.fails_over_at_threshold().then_some(())?;
    let is_for_crash = |alarm: &Alarm| alarm.at > crash.from && facts.is_punctual(alarm);
    let crashed = facts.alarm_about(S2, 0).filter(is_for_crash)?;
    let paused = facts.pause_end(&pause, length)?;
    let spare = paused.limit().0.saturating_sub(length.0);
    let is_luck = 0 < spare && spare < facts.settings.heartbeat.0;
    let silences = Silences { crash, pause, length, crashed, paused, is_luck };
    match paused {
        PauseEnd::DeclaredDead(alarm) => {
            both_dead(facts, story, &silences, &alarm)?;
            more_patience(facts, story);
        }
        PauseEnd::Spared { gap, was, .. } => {
            spared(facts, story, &silences, (gap, was));
            price_of_patience(facts, story, &silences)?;
        }
    }
    Some(())
}

/// Whether the heartbeats of `service` still go out to the monitor just before `event`.
fn is_heard_until(facts: &Facts, service: NodeId, event: u32) -> bool {
    facts.trouble(service, event - 1, event - 1).is_none()
        && !facts.run.is_cut_off(service, message::MONITOR, event)
}

/// Tells the first alarm, if a missing heartbeat raises it before the chapter's `crash`.
fn early_alarm(facts: &Facts, story: &mut Telling, crash: &Outage) {
    let Some(alarm) = facts.alarms.first().filter(|alarm| alarm.at < crash.from) else { return };
    if matches!(facts.cause(alarm), Cause::LostHeartbeat | Cause::LateHeartbeat) {
        let part = story.part("early-alarm", alarm.at, "An early silence");
        part.focus(MONITOR).cues(&[TRAFFIC]).say(format!(
            "[[{}]] is running, but no heartbeat gets through in time. To the [[monitor]], that \
             looks like a crash, so it declares the service [[dead]] already.",
            message::name(alarm.service),
        ));
    }
}

fn same_monitor(facts: &Facts, story: &mut Telling) {
    let settings = facts.settings;
    let phi = if settings.acts_on_alert() { settings.alert } else { settings.phi };
    let is_same = settings.model == Model::Normal && phi == USUAL_THRESHOLD;
    let threshold = format!("at φ\u{a0}=\u{a0}{}", level(phi));
    let rule = match settings.model {
        Model::Normal if is_same => format!("{threshold}, as before"),
        Model::Normal => threshold,
        Model::Logistic => format!("{threshold}, using the logistic model"),
        Model::Exponential => format!("{threshold}, using the exponential model"),
        Model::Timeout => format!("after a fixed timeout of {}", exact(settings.timeout)),
        Model::Adaptive => format!("after the longest usual gap plus {}%", settings.margin),
    };
    let title = if is_same { "The same monitor, a harder case" } else { "A harder case" };
    let part = story.part("same-monitor", 0, title);
    part.focus(MONITOR).cues(&[SERVICE_2, PREVIEW]).keep_cues().say(format!(
        "All {} services are running, and the [[monitor]] fails over {rule}. This time \
         [[Service 2]] is due to crash, and [[Service 3]] only to pause.",
        number_in_words(settings.services.into()),
    ));
}

fn amid_false_alarms(
    facts: &Facts,
    story: &mut Telling,
    first: &Alarm,
    crash: &Outage,
) -> Option<()> {
    false_alarms::tell(facts, story, first, crash.from)?;
    let pause = facts.collection().map(|(pause, _)| pause.from);
    (pause.is_some() || facts.outages.len() == 1).then_some(())?;
    let at = pause.unwrap_or(crash.from);
    let part = false_alarms::part(story, "crash-and-pause", at, "A real crash");
    part.say("Now the machine of [[Service 2]] really crashes.").say(if pause.is_some() {
        "At the same moment, [[Service 3]] pauses to free unused memory (garbage collection)."
    } else {
        "Service 3 cannot pause, because it is still restarting after a false alarm."
    });
    false_alarms::drowned_crash(facts, story, "same-silence", (S2, crash.from))?;
    false_alarms::leave_room(facts, story);
    Some(())
}

/// Lets `part` answer which services count as dead, unless luck decides it.
fn answer(facts: &Facts, part: &mut ToldPart, silences: &Silences) {
    if silences.is_luck {
        return;
    }
    let limit = seconds(silences.paused.limit());
    let (option, verb, ending) = match silences.paused {
        PauseEnd::Spared { .. } => {
            ("Only Service 2", "would reach", ", but Service 3 is back before then")
        }
        _ if limit == seconds(silences.crashed.silence) => {
            ("Both", "reaches", " for both, before the pause is over")
        }
        _ => ("Both", "reaches", " for Service 3, before the pause is over"),
    };
    let rule = if facts.settings.model.is_graded() {
        let threshold = level(facts.settings.phi);
        format!("φ depends only on the silence and on past gaps. It {verb} {threshold}")
    } else {
        "The monitor sees only the silence. The timeout expires".to_string()
    };
    part.answer_question(WHO_IS_DEAD, option, format!("{rule} after {limit}{ending}."));
}

fn both_dead(
    facts: &Facts,
    story: &mut Telling,
    silences: &Silences,
    paused: &Alarm,
) -> Option<()> {
    let crashed = &silences.crashed;
    let at = crashed.at.max(paused.at);
    let is_paused = facts.run.time_between(silences.pause.from, paused.at) < silences.length;
    let state = if is_paused { "is only [[paused]]" } else { "has already resumed" };
    let limit = seconds(paused.silence);
    let is_alike = crashed.silence.0.abs_diff(paused.silence.0) < Span::ms(20).0;
    let text = if silences.is_luck {
        format!(
            "With {}, both services are declared [[dead]], although [[Service 3]] {state}. Its \
             silence counts from the last heartbeat, so it is longer than the pause itself.",
            failover_settings(facts.settings, paused.gaps?),
        )
    } else if is_alike && crashed.since < paused.since && crashed.at < paused.at {
        format!(
            "A service counts as dead {limit} after its last heartbeat. The last heartbeat of \
             [[Service 2]] was older, so that service was declared dead first. Now [[Service 3]] \
             follows, although it {state}."
        )
    } else {
        format!(
            "The monitor has declared [[Service 2]] [[dead]] after {} of silence, and \
             [[Service 3]] after {limit}. It cannot see that Service 3 had only [[paused]].",
            seconds(crashed.silence),
        )
    };
    let part = story.part("same-silence", at, "What the monitor sees").focus(BOTH).say(text);
    answer(facts, part, silences);
    Some(())
}

/// Offers the remedies for the false alarm.
fn offer_remedies(facts: &Facts, story: &mut Telling) {
    let has_bell = matches!(facts.settings.model, Model::Normal | Model::Logistic);
    if has_bell && facts.settings.phi < OFFERED_THRESHOLD {
        story.offer(HIGHER_THRESHOLD);
    }
    story.offer(TIME_TO_OBJECT);
}

/// Offers the remedies, and weighs more patience in words if no run shows it.
fn more_patience(facts: &Facts, story: &mut Telling) {
    offer_remedies(facts, story);
    if !story.offered_run_ids.contains(&HIGHER_THRESHOLD) {
        let at = story.parts.last().map_or(0, |last| last.event);
        story.part("price", at, "Would more patience help?").focus(MONITOR).say(
            "A monitor that waits longer could outlast this pause. But the clients of \
             [[Service 2]] would wait longer too, and a longer pause would still count as a crash.",
        );
    }
}

fn spared(facts: &Facts, story: &mut Telling, silences: &Silences, (gap, was): (Span, Level)) {
    let settings = facts.settings;
    let part = story.part("same-silence", silences.paused.at(), "What the monitor sees");
    part.focus(BOTH).cues(&[SPARED]).say(format!(
        "[[Service 3]] is back after {} of silence. With {}, that is in time, so the service keeps \
         its clients.",
        seconds(gap),
        failover_settings(settings, &Gaps::around(settings.heartbeat)),
    ));
    if was == Level::Alerted {
        part.say("The on-call engineer only got an alert.");
    }
    answer(facts, part, silences);
}

fn price_of_patience(facts: &Facts, story: &mut Telling, silences: &Silences) -> Option<()> {
    let takeover = facts.takeover(silences.crash.from, &silences.crashed)?;
    facts.is_prompt(&silences.crashed, takeover.at).then_some(())?;
    let at = takeover.at.max(silences.paused.at());
    let part = story.part("price", at, "What the patience costs");
    part.focus(&["standby"]).cues(&[TRAFFIC]).keep_cues().say(format!(
        "The monitor had to wait for [[Service 2]] too, because a crash looks like a pause. Its \
         clients had no answers for {}, until the [[standby]] took over.",
        seconds(takeover.wait),
    ));
    let part = story.part("still-uncertain", at, "Could it still go wrong?").focus(MONITOR);
    part.say(if silences.is_luck {
        "[[Service 3]] was lucky that its pause began soon enough after a heartbeat. Had it begun \
         right before the next one, the service would have been replaced."
            .to_string()
    } else {
        format!(
            "[[Service 3]] was spared because its pause was short enough. A silence of over {} \
             would have counted as a crash.",
            seconds(silences.paused.limit()),
        )
    });
    part.say(format!("{NO_DETECTOR_CAN_TELL}."));
    Some(())
}
