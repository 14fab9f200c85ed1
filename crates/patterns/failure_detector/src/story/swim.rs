//! Chapters 2 and 3 with Detector set to SWIM. The parts have the ids of their counterparts with a
//! monitor.

use super::chapter_3::FAULTS_AT;
use super::chapters::INSET;
use super::facts::swim::{Fate, M2, M3, Report};
use super::facts::{Facts, Outage, Trouble};
use super::further_runs::{FENCING, PLAN_TITLE};
use super::phrases::{NO_DETECTOR_CAN_TELL, every, exact, rounded};
use crate::engine::swim::suspicion::confirmations;
use crate::engine::swim::{Note, Order};
use crate::scene::cue::OBJECTION;
use crate::scene::seconds;
use crate::text::swim::member;
use lesson::kit::words::count_in_words;
use lesson::telling::{Question, Telling, ToldPart};
use sim::simulation::RunEndReason;
use sim::{NodeId, Span};

const WARN: &str = "Warn the others, and wait";
const NO_ACK: Question = Question {
    text: "No Ack arrives in this round. What will the member that sent the ping do?",
    options: &["Declare the silent member dead", WARN, "Keep it to itself"],
};
const WHO_IS_DEAD: Question = Question {
    text: "Which members will be declared dead?",
    options: &["Only Member 2", "Both", "Neither"],
};

fn marked(id: NodeId) -> String {
    format!("[[{}]]", member(id))
}

/// Appends a part that highlights what the group believes about a member.
fn part<'t>(
    story: &'t mut Telling,
    id: &'static str,
    event: u32,
    title: &'static str,
) -> &'t mut ToldPart {
    story.part(id, event, title).focus(INSET)
}

pub(super) fn opening(
    facts: &Facts,
    story: &mut Telling,
    id: &'static str,
    more: &str,
) -> Option<()> {
    let config = &facts.settings.swim;
    (config.probe != Order::Everybody && config.suspicion > 0).then_some(())?;
    story.cues = &[OBJECTION];
    story.part(id, 0, "Members watch each other").say(format!(
        "With Detector set to SWIM, {} members watch each other without a monitor. {}, each pings \
         one other member. {more}",
        config.members,
        every(config.period),
    ));
    Some(())
}

/// Tells chapter 2: a member crashes and joins again, and then another pauses.
pub(super) fn pattern(facts: &Facts, story: &mut Telling) -> Option<()> {
    let stakes = "A crashed member sends no acknowledgment (Ack), and the others must notice.";
    opening(facts, story, "no-fixed-timeout", stakes)?;
    let victim = NodeId(facts.settings.swim.members - 1);
    let name = marked(victim);
    let crash = facts.outage_of(victim, Trouble::Crash)?;
    part(story, "real-crash", crash.from, "A real crash").say(format!(
        "{name} crashes, and no other member is told. Each pings the others in a random order, so \
         it is luck which member notices first, and how soon."
    ));
    let suspicion = facts.suspicion(&crash).filter(|it| it.at < crash.to)?;
    unanswered_ping(facts, story, &crash, &suspicion);
    let reason = "A slow member is as silent as a crashed one, so SWIM gives it time to answer.";
    let suspicious = part(story, "suspicious", suspicion.at, "The silence grows long");
    suspicious.say(format!("{} now suspects {name}.", marked(suspicion.by)));
    if facts.settings.swim.gossip > 0 {
        suspicious.say("It passes this news on with its pings and Acks.");
        suspicious.answer_question(NO_ACK, WARN, reason);
    }
    suspicious
        .say("A suspect stays in the group for a while, so that it can object if it is alive.");

    let death = facts.death(victim, suspicion.at)?;
    let wait = seconds(facts.run.time_between(crash.from, death.at));
    part(story, "sure-enough", death.at, "Sure enough to act").say(format!(
        "{name} has not objected in time, so {} declares it [[dead]], {wait} after the crash.",
        marked(death.by),
    ));
    // A large group may use up the simulator's events before its script is over.
    let is_cut_short = facts.run.trace.end_reason == RunEndReason::EventLimit;
    recovery(facts, story, &death, &crash).or(is_cut_short.then_some(()))
}

fn unanswered_ping(
    facts: &Facts,
    story: &mut Telling,
    crash: &Outage,
    suspicion: &Report,
) -> Option<()> {
    let is_probe = |it: &Report| match it.note {
        Note::Probes { target, .. } | Note::AsksOthers { target, .. } => {
            it.by == suspicion.by && *target == crash.node
        }
        _ => false,
    };
    let probe = facts.reports(0).take_while(|it| it.at < suspicion.at).filter(is_probe).last()?;
    let ping = format!("{} pings {}", marked(probe.by), marked(crash.node));
    let text = match probe.note {
        Note::AsksOthers { relays, .. } => format!(
            "{ping} and gets no Ack. Perhaps only their connection is broken, so it asks {} to \
             try. This is called an indirect ping.",
            count_in_words(relays.len(), "other member"),
        ),
        _ if facts.settings.swim.k == 0 => format!(
            "{ping}. With 0 indirect pings, it will ask no other member to try. That saves \
             messages, but a single lost ping looks like a crash."
        ),
        _ => return None,
    };
    part(story, "ask-others", probe.at.max(crash.from), "A ping goes unanswered").say(text);
    Some(())
}

/// Tells how the crashed member returns, and what comes of the pause of Member 2.
fn recovery(facts: &Facts, story: &mut Telling, death: &Report, crash: &Outage) -> Option<()> {
    let joined = facts.rejoining(crash.node, death.at)?;
    let is_new = |note: &Note| matches!(note, Note::Begins { of } if of.generation > 1);
    facts
        .report(death.at, &|by, note| by == crash.node && is_new(note))
        .filter(|it| it.at < joined)?;
    part(story, "back-to-normal", joined, "The member returns").say(format!(
        "{} restarts and joins as a new instance (a fresh copy) with a higher number. The news of \
         its death applies only to the old instance.",
        marked(crash.node),
    ));
    let pause = *facts.outages.iter().rfind(|it| it.node == M2 && it.from > joined)?;
    let suspicion = facts.suspicion(&pause).filter(|_| pause.kind == Trouble::Pause)?;
    part(story, "slow-again", suspicion.at, "A healthy member falls silent").say(format!(
        "[[Member 2]] has only [[paused]], but it misses a ping as a crashed member would. So {} \
         suspects it.",
        marked(suspicion.by),
    ));
    let fate = facts.fate(&pause)?;
    let ending = part(story, "adapts", 0, "The time to object");
    tell_fate(ending, M2, fate);
    if let Fate::Objects(_) = fate {
        let wait = seconds(facts.run.time_between(crash.from, death.at));
        ending.say(format!("The price of this patience: the real crash took {wait} to confirm."));
    }
    Some(())
}

/// Moves `part` to the event that decides the fate of the paused member `id`, and tells it.
pub(super) fn tell_fate(part: &mut ToldPart, id: NodeId, fate: Fate) {
    let (at, text) = match fate {
        Fate::Unnoticed(at) => {
            let text = "resumes before any member suspects it. That is luck, because members ping \
                        in a random order.";
            (at, text.to_string())
        }
        Fate::Objects(at) => {
            let text = "has resumed and hears that it is suspected. It objects in time, so it \
                        stays in the group.";
            (at, text.to_string())
        }
        Fate::DeclaredDead(death) => {
            let text = format!(
                "has not crashed, but {} hears no objection in time, and declares it [[dead]].",
                marked(death.by),
            );
            (death.at, text)
        }
    };
    part.event = at;
    part.say(marked(id)).say(text);
}

/// Tells chapter 3: one member crashes, and another pauses for a long time.
pub(super) fn limit(facts: &Facts, story: &mut Telling) -> Option<()> {
    let more = "A silent member is first only suspected, and gets some time to object.";
    opening(facts, story, "same-monitor", more)?;
    let crash = facts.outage_at(M2, Trouble::Crash, FAULTS_AT)?;
    let pause = facts.outage_at(M3, Trouble::Pause, FAULTS_AT)?;
    let length = exact(facts.run.time_between(pause.from, pause.to));
    let faults = story.part("crash-and-pause", pause.from, "One crashes, one pauses");
    faults.focus(&["member-2", "member-3"]).say(format!(
        "[[Member 2]] crashes. At the same moment, [[Member 3]] pauses for {length}. Both stop \
         answering pings."
    ));
    let crashed = facts.death(M2, crash.from)?;
    let fate = facts.fate(&pause)?;
    let wait = seconds(facts.run.time_between(crash.from, crashed.at));
    let Fate::DeclaredDead(paused) = fate else {
        tell_fate(part(story, "same-silence", 0, "What the group sees"), M3, fate);
        let at = story.parts.last().map_or(0, |last| last.event).max(crashed.at);
        part(story, "price", at, "What the patience costs").say(format!(
            "The group took {wait} to confirm the crash of [[Member 2]], and a longer pause would \
             still have counted as one. {NO_DETECTOR_CAN_TELL}."
        ));
        return Some(());
    };
    let suspected = facts.suspicion(&crash)?.at.max(facts.suspicion(&pause)?.at);
    let has_two_suspects = suspected < crashed.at.min(paused.at) && paused.at < pause.to;
    if has_two_suspects {
        two_suspects(facts, story, suspected, paused.time_to_object()?);
    }
    let verdict = part(story, "same-silence", crashed.at.max(paused.at), "What the group sees");
    verdict.say(format!(
        "Neither member objects in time. [[Member 2]] is declared [[dead]] after {wait}, and \
         [[Member 3]] after {}, although it has only [[paused]].",
        seconds(facts.run.time_between(pause.from, paused.at)),
    ));
    if has_two_suspects {
        let reason = format!("A paused member cannot object, and this pause lasts {length}.");
        verdict.answer_question(WHO_IS_DEAD, "Both", reason);
    }
    starts_over(facts, story, crashed.at.max(paused.at), &paused)
}

fn two_suspects(facts: &Facts, story: &mut Telling, at: u32, time_to_object: Span) {
    let config = &facts.settings.swim;
    let time = exact(rounded(time_to_object, Span::ms(100)));
    let suspects = part(story, "suspicious", at, "Two suspects");
    suspects.say("Both members have missed a ping, so both are suspected.");
    suspects.say(if confirmations(config.suspicion, config.members.into()) > 0 {
        format!(
            "The time to object shrinks as more members confirm a suspicion, here to about {time}."
        )
    } else {
        format!("A suspect gets about {time} to object.")
    });
}

fn starts_over(facts: &Facts, story: &mut Telling, told: u32, death: &Report) -> Option<()> {
    let begins = |by, note: &Note| by == M3 && matches!(note, Note::Begins { .. });
    let at = facts.report(death.at, &begins)?.at;
    (facts.trouble(M3, death.at, at) != Some(Trouble::Crash)).then_some(())?;
    part(story, "price", at.max(told), "Would more time help?").say(
        "[[Member 3]] resumes, hears that it counts as dead, and starts over as a new instance. \
         More time to object could outlast such a pause, but every real crash would take longer \
         to confirm.",
    );
    let plan = part(story, "still-uncertain", at.max(told), PLAN_TITLE);
    plan.say(format!("{NO_DETECTOR_CAN_TELL}, so expect false alarms, even with SWIM."));
    plan.say(FENCING);
    Some(())
}
