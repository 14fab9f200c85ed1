//! Chapter 1: a fixed timeout restarts a healthy service. It does not speak of φ, alerts or
//! instances yet.

use super::chapters::{MONITOR, SECOND};
use super::facts::{Alarm, Delay, Facts, NEVER, Reaction, Run, S2};
use super::phrases::{every, exact, rounded};
use super::{false_alarms, swim};
use crate::scene::cue::{LONG_TIMEOUT, ROLES, SPARED, TRAFFIC};
use crate::{Detector, Model};
use lesson::kit::words::{capitalize, number_in_words};
use lesson::telling::{Question, Telling, ToldPart, intern_label};
use sim::Span;

/// The extra delay that the questions name.
pub(super) const USUAL_DELAY: Span = Span::ms(600);

const WAIT: &str = "Wait for the heartbeat";
const DECLARE_DEAD: &str = "Declare Service 2 dead";
const REACTION: Question = Question {
    text: "Service 2 is healthy, and its next heartbeat will be 0.6\u{a0}s late. What will the \
           monitor do?",
    options: &[WAIT, "Ask Service 2 whether it is alive", DECLARE_DEAD],
};
const REACTION_TO_ANY_DELAY: Question = Question {
    text: "Service 2 is healthy, but its next heartbeat will be late. What will the monitor do?",
    ..REACTION
};

pub(super) fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let facts = &Facts::find(run);
    let settings = run.settings;
    if settings.detector == Detector::Swim {
        let stakes = "A silent member is suspected first, and gets time to object.";
        return swim::opening(facts, story, "four-services", stakes).and(None);
    }
    (settings.services >= 2 && facts.fails_over_at_threshold()).then_some(())?;
    services_and_monitor(facts, story);

    let slowdown = facts.slowdown()?;
    if settings.model != Model::Timeout {
        return with_learned_limit(facts, story, &facts.delay(slowdown)?);
    }
    let sent = facts.slow_heartbeat(slowdown);
    if let Some(first) = facts.impatient_alarm(&|alarm| alarm.at < sent) {
        still_alive(facts, story, first.at.min(slowdown))?;
        // The false alarms never end, so the story stops after two for each service.
        let third_round = facts.alarms.get(2 * usize::from(settings.services));
        false_alarms::tell(facts, story, &first, third_round.map_or(NEVER, |alarm| alarm.at))?;
        false_alarms::leave_room(facts, story);
        return Some(());
    }
    still_alive(facts, story, slowdown)?;
    let delay = facts.delay(slowdown)?;
    // The clients appear here already, so that the picture is steady when the timeout expires.
    slow_network(facts, story, "slow-network", &delay).cues(&[TRAFFIC]).keep_cues();
    match delay.reaction {
        Reaction::Failover(alarm) => {
            declared_dead(facts, story, &delay, &alarm)?;
            needless_restart(facts, story, &delay, &alarm)
        }
        Reaction::Nothing | Reaction::Alert { .. } => in_time(facts, story, &delay),
    }
}

/// Tells the same delay with the pattern switched on.
fn with_learned_limit(facts: &Facts, story: &mut Telling, delay: &Delay) -> Option<()> {
    slow_network(facts, story, "slow-network", delay);
    let (event, result) = match delay.reaction {
        Reaction::Failover(alarm) => (alarm.at, "That is too little, so it is declared [[dead]]."),
        _ => (delay.arrived, "The [[heartbeat]] arrives in time, so the service keeps running."),
    };
    let method = if facts.settings.model.is_graded() {
        "It rates each silence with a suspicion level, [[φ]], based on earlier gaps."
    } else {
        "It learns its timeout from the gaps that it has measured."
    };
    story.part("declared-dead", event, "The monitor decides").focus(MONITOR).say(format!(
        "This monitor has no fixed timeout. {method} It allows [[Service 2]] up to {}. {result}",
        exact(rounded(delay.limit, Span::ms(10)))
    ));
    Some(())
}

fn services_and_monitor(facts: &Facts, story: &mut Telling) {
    let count = number_in_words(facts.settings.services.into());
    let title = intern_label(format!("{} services and a monitor", capitalize(&count)));
    let part = story.part("four-services", 0, title);
    part.focus(MONITOR).cues(&[ROLES, TRAFFIC]).keep_cues().say(format!(
        "A [[gateway]] routes clients to {count} services. If a service crashes, the [[monitor]] \
         has to notice, so that a spare machine, the [[standby]], can take over. This is called a \
         failover."
    ));
}

fn still_alive(facts: &Facts, story: &mut Telling, until: u32) -> Option<()> {
    let part = story.part("still-alive", facts.last_heartbeat(until)?, "Is it still alive?");
    part.focus(MONITOR).say(format!(
        "{}, each service sends a short message called a [[heartbeat]]. After a timeout of {} \
         without one, the [[monitor]] declares the service dead and has it replaced.",
        every(facts.settings.heartbeat),
        exact(facts.settings.timeout),
    ));
    Some(())
}

/// Appends the part at which Service 2 sends its first slow heartbeat. Chapter 2 has it too.
pub(super) fn slow_network<'t>(
    facts: &Facts,
    story: &'t mut Telling,
    id: &'static str,
    delay: &Delay,
) -> &'t mut ToldPart {
    let part = story.part(id, delay.sent, "The network slows down").focus(SECOND);
    part.say(format!(
        "[[Service 2]] is healthy, but its messages to the monitor now take {} longer.",
        exact(facts.settings.slow),
    ));
    if delay.is_luck {
        part.say(
            "Its next heartbeat is due so close to the monitor’s limit that luck decides which \
             comes first.",
        );
    }
    part
}

/// Compares the long gap with the timeout, which is already formatted.
pub(super) fn gap_and_timeout(facts: &Facts, timeout: &str) -> String {
    let usual = facts.settings.heartbeat;
    let long = exact(Span(usual.0 + facts.settings.slow.0));
    format!("The gap grows from {} to {long}, and the timeout is {timeout}.", exact(usual))
}

/// Returns by how much the heartbeat misses the monitor's limit.
pub(super) fn lateness(delay: &Delay) -> String {
    match rounded(Span(delay.gap.0.saturating_sub(delay.limit.0)), Span::ms(10)) {
        Span(0) => "an instant".to_string(),
        late => exact(late),
    }
}

/// Lets the latest part answer the question about the delay, unless luck decides it.
fn answer(facts: &Facts, story: &mut Telling, delay: &Delay, option: &str, reason: &str) {
    let Some(part) = story.parts.last_mut().filter(|_| !delay.is_luck) else { return };
    let question =
        if facts.settings.slow == USUAL_DELAY { REACTION } else { REACTION_TO_ANY_DELAY };
    let comparison = gap_and_timeout(facts, &exact(delay.limit));
    part.answer_question(question, option, format!("{comparison} {reason}"));
}

fn declared_dead(facts: &Facts, story: &mut Telling, delay: &Delay, alarm: &Alarm) -> Option<()> {
    facts.can_answer(S2, alarm.at).then_some(())?;
    let is_near = facts.run.time_between(alarm.at, delay.arrived) < Span::ms(250);
    let part = story.part("declared-dead", alarm.at, "The monitor decides");
    part.focus(MONITOR).cues(&[TRAFFIC]).keep_cues().say(format!(
        "[[Service 2]] is still answering its clients, and its [[heartbeat]] is {}. But the {} \
         are up, so the monitor declares it [[dead]].",
        if is_near { "almost there" } else { "on its way" },
        exact(delay.limit),
    ));
    answer(facts, story, delay, DECLARE_DEAD, "The monitor sees only the silence, not its cause.");
    Some(())
}

fn needless_restart(
    facts: &Facts,
    story: &mut Telling,
    delay: &Delay,
    alarm: &Alarm,
) -> Option<()> {
    let restart = facts.restart(S2, alarm.at).filter(|at| facts.is_prompt(alarm, *at))?;
    let has_finished = facts.run.time_between(restart, delay.arrived) >= facts.settings.start;
    let state = if delay.arrived < restart {
        "is about to be restarted"
    } else if has_finished {
        "has already been restarted"
    } else {
        "is already restarting"
    };
    let part = story.part("needless-restart", delay.arrived, "The late heartbeat arrives");
    part.focus(SECOND).keep_cues().say(format!(
        "The [[heartbeat]] arrives {} too late, and the healthy service {state}.",
        lateness(delay),
    ));
    if delay.gap < Span::seconds(5) {
        part.cues(&[LONG_TIMEOUT, TRAFFIC]).say(
            "A 5\u{a0}s timeout would avoid this. But after a real crash, clients would then wait \
             up to 5\u{a0}s.",
        );
    } else {
        part.cues(&[TRAFFIC]).say("A timeout that outlasts such a gap would delay every failover.");
    }
    Some(())
}

fn in_time(facts: &Facts, story: &mut Telling, delay: &Delay) -> Option<()> {
    facts.can_answer(S2, delay.arrived).then_some(())?;
    let timeout = exact(delay.limit);
    let part = story.part("declared-dead", delay.arrived, "The monitor decides");
    part.focus(MONITOR).cues(&[SPARED, TRAFFIC]).keep_cues().say(format!(
        "The [[heartbeat]] arrives after {} of silence. With a timeout of {timeout}, the monitor \
         is still waiting, so [[Service 2]] keeps running and its clients notice nothing.",
        exact(rounded(delay.gap, Span::ms(10))),
    ));
    answer(facts, story, delay, WAIT, "The heartbeat arrives in time.");
    let part = story.part("price", delay.arrived, "What this timeout costs");
    part.focus(MONITOR).cues(&[SPARED, TRAFFIC]).keep_cues().say(format!(
        "After a real crash, the monitor would be equally patient, and clients would wait up to \
         {timeout}. And a delay of over {} would still get a healthy service replaced.",
        exact(Span(delay.limit.0.saturating_sub(facts.settings.heartbeat.0))),
    ));
    Some(())
}
