//! The questions in the SWIM story. Each is about one member or one probe, and only its events
//! answer it. The wording is in `wording/questions.rs`.

use super::wording::questions as text;
use super::{Now, find, marked_dead, members, notes};
use crate::FailureDetector;
use crate::engine::message;
use crate::engine::protocol::Node;
use crate::engine::swim::member_status::State;
use crate::engine::swim::message::{Message, Note, Timer};
use crate::engine::swim::{Member, Order};
use crate::story::adaptive::swim;
use crate::story::swim_script::was_marked_not_alive;
use lesson::AlternateAnswer;
use lesson::kit::faults::{crashed_node, fault_in_step, restarted_node};
use lesson::kit::tables::alternate_answer;
use lesson::narration::Question;
use sim::{Event, Fault, NodeId, Status};

/// Alternative runs in which a question has a different answer than in the default story. Each
/// entry gives the story part that asks the question, the index of the correct answer, and a link
/// that opens the run at the question.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] = &[
    alternate_answer(
        "ask-others",
        0,
        "detector=swim&suspicion=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1~20s.heal&at=76",
    ),
    alternate_answer("suspect", 1, "detector=swim&skip=all&do=2s.pause.M3~5s.resume.M3&at=103"),
    alternate_answer(
        "pause",
        1,
        "detector=swim&suspicion=0&skip=all&do=2s.pause.M3~5s.resume.M3&at=49",
    ),
    alternate_answer("pause", 2, "detector=swim&skip=all&do=2s.pause.M3~2100ms.resume.M3&at=49"),
];

/// Returns the state of `who` if it is up and in the group.
fn running<'m>(now: &Now<'m>, who: NodeId) -> Option<&'m Member> {
    members(now.world).find_map(|(id, member)| (id == who).then_some(member))
}

/// Returns the member that pings `target` in this step.
fn pinger(now: &Now, target: NodeId) -> Option<NodeId> {
    let is_ping =
        |it: &message::Message| matches!(it, message::Message::Swim(Message::Ping { .. }));
    now.sent().find(|it| it.name.to == target && is_ping(&it.message)).map(|it| it.name.from)
}

/// Whether a member declares `about` dead in this step.
fn is_declared_dead(now: &Now, about: NodeId) -> bool {
    let declares = |who, note: &Note| {
        (marked_dead(note) == Some(about)).then(|| swim::declaration(now, who, note))?
    };
    find(now, declares).is_some()
}

/// Asks whether a crashed member is sure to be pinged soon. How soon it is in this run is luck.
pub(crate) fn first_ping(now: &Now) -> Option<Question<FailureDetector>> {
    let target = crashed_node(now).filter(|_| now.protocol.swim.probe != Order::Everybody)?;
    let (crashed_at, period) = (now.step.time, now.protocol.swim.period);
    // A member with no other target is sure to pick this one.
    members(now.world).nth(1)?;
    let [in_turn, by_neighbor, no] = text::FIRST_PINGS;
    let question = Question::new(text::first_ping_question(target))
        .answer(in_turn, |_| None)
        .answer(by_neighbor, |_| None)
        .answer(no, move |now| {
            let (who, after) = (pinger(now, target)?, now.step.time.since(crashed_at));
            Some(text::first_ping(who, target, after, period))
        });
    Some(question.closing_when(move |now| {
        pinger(now, target).is_some() || restarted_node(now) == Some(target)
    }))
}

/// Asks whether the indirect pings of one probe succeed.
pub(crate) fn indirect_ack(now: &Now) -> Option<Question<FailureDetector>> {
    let who = find(now, |who, note| matches!(note, Note::AsksOthers { .. }).then_some(who))?;
    let probe = running(now, who)?.probe?;
    let relay = move |now: &Now| match now.delivered_message()? {
        (from, to, message::Message::Swim(Message::Ack { number, by, .. }))
            if (to, *by, *number) == (who, probe.target, probe.number) && from != *by =>
        {
            Some(from)
        }
        _ => None,
    };
    let period_ends = move |now: &Now| {
        let Some(Event::Timer { node, timer }) = now.step.event else { return false };
        node == who && timer == message::Timer::Swim(Timer::Period)
    };
    let [yes, no] = text::YES_OR_NO;
    let question = Question::new(text::indirect_ack_question(who, probe.target))
        .answer(yes, move |now| Some(text::relayed_ack(who, probe.target, relay(now)?)))
        .answer(no, move |now| {
            let status = now.world.slot(probe.target).status;
            period_ends(now).then(|| text::no_relayed_ack(who, probe.target, status))
        });
    let is_over =
        move |now: &Now| relay(now).is_some() || period_ends(now) || running(now, who).is_none();
    Some(question.closing_when(is_over))
}

/// Asks how one suspicion ends. A refutation that does not prevent the death makes both answers
/// true, so the question is then not asked.
pub(crate) fn suspicion_outcome(now: &Now) -> Option<Question<FailureDetector>> {
    let (who, about) = swim::suspicion(now)?;
    let is_over = move |now: &Now| {
        running(now, who).is_none_or(|member| !member.suspicions.contains_key(&about))
            || notes(now).any(|(_, note)| marked_dead(note) == Some(about))
    };
    let [dead, alive] = text::SUSPICION_OUTCOMES;
    let question = Question::new(text::suspicion_outcome_question(who, about))
        .answer(dead, move |now| is_declared_dead(now, about).then(|| text::UNREFUTED.to_string()))
        .answer(alive, move |now| {
            (swim::refutation(now)?.0 == about).then(|| text::REFUTED.to_string())
        });
    (!is_over(now)).then(|| question.closing_when(is_over))
}

/// Asks how the group reacts to the pause of a member that no running member doubts.
pub(crate) fn reaction_to_pause(now: &Now) -> Option<Question<FailureDetector>> {
    let Some(&Fault::Pause(paused)) = fault_in_step(now) else { return None };
    let is_doubted = now.world.nodes().any(|(id, node)| match node {
        Node::Member(member) if now.world.is_up(id) => {
            member.roster.get(&paused).is_some_and(|entry| entry.state != State::Alive)
        }
        _ => false,
    });
    let [suspect, dead, nothing] = text::REACTIONS_TO_PAUSE;
    let question = Question::new(text::reaction_to_pause_question(paused))
        .answer(suspect, move |now| {
            (swim::suspicion(now)?.1 == paused).then(|| text::LOOKS_CRASHED.to_string())
        })
        .answer(dead, move |now| {
            is_declared_dead(now, paused).then(|| text::LOOKS_CRASHED.to_string())
        })
        .answer(nothing, move |now| {
            (fault_in_step(now) == Some(&Fault::Resume(paused)))
                .then(|| text::resumes_unnoticed(paused))
        });
    let is_over = move |now: &Now| {
        now.world.slot(paused).status != Status::Paused || was_marked_not_alive(now, paused)
    };
    (!is_doubted).then(|| question.closing_when(is_over))
}
