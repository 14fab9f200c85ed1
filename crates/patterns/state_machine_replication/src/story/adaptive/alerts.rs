//! The story parts and questions about alerts that consensus cannot judge. The wording is in
//! `wording/alerts.rs`.

use super::wording as text;
use super::{Now, name};
use crate::Raft;
use crate::checks::alerts::ColdReading;
use crate::engine::log::Payload;
use crate::engine::machine::{Action, Request, Status};
use crate::engine::message::Note;
use lesson::kit::story::find_note;
use lesson::narration::{FinishedRun, Question};
use sim::{NodeId, Protocol};

/// Returns the leader that has just appended a contradicted alert, the alert and the reading.
fn appended(now: &Now<'_>) -> Option<(NodeId, Request, ColdReading)> {
    find_note(now, |who, note| match note {
        Note::TakesUp { request, index } => {
            now.world.node(who).server().filter(|leader| leader.commit + 1 >= *index)?;
            Some((who, *request, Raft::contradiction(now.world, *request, *index)?))
        }
        _ => None,
    })
}

pub(super) fn contradicted(now: &Now<'_>) -> Option<String> {
    let (leader, alert, cold) = appended(now)?;
    let reading = (name(now, cold.sensor), cold.degrees);
    Some(text::contradicted(leader, &name(now, alert.client), reading))
}

/// Asks what the leader does with a contradicted alert.
pub(super) fn judgment(now: &Now<'_>) -> Option<Question<Raft>> {
    let (leader, alert, cold) = appended(now)?;
    now.world.node(leader).server().filter(|it| it.machine.view.status != Status::ShutDown)?;
    let status = move |now: &Now<'_>| {
        let applies = |(who, note): (NodeId, &Note)| {
            who == leader && matches!(note, Note::Applied { request, .. } if *request == alert)
        };
        now.notes().any(applies).then_some(now.world.node(leader).server()?.machine.view.status)
    };
    let [ignores, obeys] = text::JUDGMENT_ANSWERS;
    let question = Question::new(text::judgment_question(leader))
        .answer(ignores, move |now| {
            status(now).filter(|it| *it != Status::ShutDown).map(|_| text::keeps_running(leader))
        })
        .answer(obeys, move |now| {
            status(now)
                .filter(|it| *it == Status::ShutDown)
                .map(|_| text::obeys(leader, cold.degrees))
        });
    Some(question.closing_when(move |now| status(now).is_some()))
}

/// Matches when a sensor that reaches no node sends its alert again.
pub(super) fn unheard(now: &Now<'_>) -> Option<String> {
    let sensor = now.protocol.unheard_sensor(now.world)?;
    let retries =
        |(who, note): (NodeId, &Note)| who == sensor && matches!(note, Note::AsksAgain { .. });
    now.notes().any(retries).then(|| text::unheard(&name(now, sensor)))
}

/// Asks for the answer to the operator's next read.
pub(super) fn next_read(_: &Now<'_>) -> Option<Question<Raft>> {
    let answer = |now: &Now<'_>| {
        find_note(now, |_, note| match note {
            Note::Answered { ask: Action::Read, view, .. } => {
                Some((now.delivered_message()?.0, *view))
            }
            _ => None,
        })
    };
    let [shut_down, running] = text::NEXT_READ_ANSWERS;
    let question = Question::new(text::NEXT_READ_QUESTION)
        .answer(shut_down, move |now| {
            let (by, _) = answer(now).filter(|(_, view)| view.status == Status::ShutDown)?;
            Some(text::reads_after_alert(by))
        })
        .answer(running, move |now| {
            let (by, view) = answer(now)?;
            (view.status == Status::Running && view.alerts == 0)
                .then(|| text::reads_without_alert(by))
        });
    Some(question.closing_when(move |now| answer(now).is_some()))
}

/// Returns the ending's sentence about an alert that no node has, or about a contradicted alert
/// that caused the last shutdown.
pub(super) fn outcome(run: &FinishedRun<'_, Raft>) -> Option<String> {
    let (raft, world, cast) = (run.protocol, run.world, run.protocol.cast());
    if let Some(sensor) = raft.unheard_sensor(world) {
        return Some(text::never_logged(&cast[sensor.index()].name));
    }
    let servers = raft.servers().filter_map(|id| world.node(id).server());
    let changes = servers.filter_map(|server| server.machine.transitions.last());
    let index = changes.max_by_key(|it| it.index).filter(|it| it.status == Status::ShutDown)?.index;
    let Payload::Apply(alert) = world.history().committed().get(index as usize - 1)?.what else {
        return None;
    };
    Some(text::never_checked(Raft::contradiction(world, alert, index)?.degrees))
}
