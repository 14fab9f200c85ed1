//! The parts about needless restarts. Most of them tell a run whose fixed timeout is too short for
//! an ordinary gap, so that false alarms drown whatever its chapter is about.

use super::chapters::MONITOR;
use super::facts::{Alarm, Cause, Facts};
use super::phrases::exact;
use crate::engine::message::{Note, Site, name};
use crate::scene::cue::{CLOSE_UP, TIMELINE, TRAFFIC};
use crate::scene::seconds;
use lesson::telling::{Question, Telling, ToldPart};
use sim::{NodeId, Span};

const ALL_HEALTHY: Question = Question {
    text: "All services are healthy, and the network is fast. What will the monitor do?",
    options: &["Leave them running", "Declare them dead"],
};

/// Appends a part that shows the monitor's orders and their effect on the clients.
pub(super) fn part<'t>(
    story: &'t mut Telling,
    id: &'static str,
    event: u32,
    title: &'static str,
) -> &'t mut ToldPart {
    let event = event.max(story.parts.last().map_or(0, |last| last.event));
    story.part(id, event, title).focus(MONITOR).cues(&[TIMELINE, TRAFFIC]).keep_cues()
}

/// Tells the first false alarm, its cost, and the further ones before the event `until`.
pub(super) fn tell(facts: &Facts, story: &mut Telling, first: &Alarm, until: u32) -> Option<()> {
    // The scene has to follow whichever service is hit.
    story.cues = &[CLOSE_UP];
    facts.can_answer(first.service, first.at).then_some(())?;
    let decision = part(story, "declared-dead", first.at, "The monitor decides");
    explain(facts, decision, first);
    let settings = facts.settings;
    let is_calm = facts.outages.iter().all(|outage| outage.from > first.at);
    let is_certain = settings.timeout.0 + facts.wobble().0 < settings.heartbeat.0;
    if is_calm && is_certain && settings.delay <= Span::ms(100) {
        let reason = format!(
            "A healthy service is silent for {} between heartbeats, and the timeout is only {}.",
            exact(settings.heartbeat),
            exact(settings.timeout),
        );
        decision.answer_question(ALL_HEALTHY, "Declare them dead", reason);
    }
    needless_restart(facts, story, first)?;
    more_false_alarms(facts, story, until)
}

/// Says why an ordinary gap has set off `alarm`.
pub(super) fn explain(facts: &Facts, part: &mut ToldPart, alarm: &Alarm) {
    let settings = facts.settings;
    let why = if settings.timeout < settings.heartbeat {
        format!("time is up before the usual gap of {} is over", exact(settings.heartbeat))
    } else if facts.wobble() == Span(0) {
        "time is up at the very moment when the next heartbeat is due".to_string()
    } else {
        "there is no room for bad luck, and this heartbeat is slightly delayed".to_string()
    };
    part.say(format!(
        "[[{}]] is healthy, but the monitor declares it [[dead]]: a false alarm. With a fixed \
         timeout of {}, {why}.",
        name(alarm.service),
        exact(settings.timeout),
    ));
}

/// Shows the failover and the restart that the false `alarm` causes.
pub(super) fn needless_restart(facts: &Facts, story: &mut Telling, alarm: &Alarm) -> Option<()> {
    let moved = facts.moved(alarm.service, Site::Standby, alarm.at)?;
    let restart = facts.restart(alarm.service, alarm.at)?;
    facts.is_prompt(alarm, moved.max(restart)).then_some(())?;
    let cost = part(story, "needless-restart", moved.max(restart), "What a false alarm costs");
    cost.focus(&["standby"]).say(format!(
        "[[{}]] was answering its clients. Now it is restarted for nothing, and the [[gateway]] \
         has to send them to the [[standby]].",
        name(alarm.service),
    ));
    Some(())
}

fn more_false_alarms(facts: &Facts, story: &mut Telling, until: u32) -> Option<()> {
    let alarms = &facts.alarms[..facts.alarms.partition_point(|alarm| alarm.at < until)];
    let is_needless =
        |alarm| matches!(facts.cause(alarm), Cause::Impatience | Cause::LateHeartbeat);
    alarms.iter().all(is_needless).then_some(())?;
    if let [_, .., last] = alarms {
        part(story, "more-false-alarms", last.at, "The monitor keeps watching").say(format!(
            "After {}, the monitor has ordered {} restarts, all of them for healthy services. \
             Restarting cannot help, because the cause is the timeout.",
            seconds(facts.run.time_between(0, last.at)),
            alarms.len(),
        ));
    }
    Some(())
}

/// Tells what comes of the real crash of a service amid the false alarms.
pub(super) fn drowned_crash(
    facts: &Facts,
    story: &mut Telling,
    id: &'static str,
    (crashed, crash): (NodeId, u32),
) -> Option<()> {
    let ordered = |site: Site| {
        facts.last(crash, &|_, note| {
            matches!(note, Note::Orders { service, to, .. } if (*service, *to) == (crashed, site))
        })
    };
    let service = name(crashed);
    let (at, text) = if ordered(Site::Standby) > ordered(Site::Own) {
        let text = format!(
            "By luck, a false alarm has already ordered the clients of [[{service}]] to the \
             [[standby]]. That is not detection: the monitor gave the order while the service was \
             healthy."
        );
        (crash, text)
    } else {
        let alarm = facts.alarm_about(crashed, crash)?;
        let text = format!(
            "The monitor declares [[{service}]] [[dead]] {} after the crash, and orders its \
             clients to the [[standby]]. This time it is right, but the alarm looks exactly like \
             a false one.",
            seconds(facts.run.time_between(crash, alarm.at)),
        );
        (alarm.at, text)
    };
    part(story, id, at, "What the monitor sees").say(text);
    Some(())
}

/// Ends the chapter with what the timeout would need.
pub(super) fn leave_room(facts: &Facts, story: &mut Telling) {
    part(story, "price", 0, "Would another timeout help?").say(format!(
        "The monitor must wait longer than the {} between heartbeats, with room for delays. That \
         stops these false alarms. But after a real crash, clients then wait longer for the \
         [[standby]].",
        exact(facts.settings.heartbeat),
    ));
}
