//! The message that brings a node up to date after a restart or a repaired cut: the coordinator's
//! answer, its next attempt, or the answer of another node.

use super::{locking, repeated, task_of};
use crate::engine::message::{Message, Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Tx, account, node};
use crate::scene::READS_LOG;
use crate::story::facts::{Run, Transfer};
use crate::story::phrases::{focus_on, marked, protocol};
use lesson::run::trace::{FaultIntervalKind, RecordKind};
use lesson::telling::{Outage, Question, Telling};
use pieces::causes::connection_obstacle;
use sim::NodeId;

/// The ids of the written parts that tell the coordinator's restart together with its answer.
pub(super) const WRITTEN_RETURNS: [&str; 2] = ["returns", "abort"];

const WHAT_IS_SENT: Question = Question {
    text: "Every node has voted yes, and will ask again. What does the coordinator send?",
    options: &["COMMIT", "ABORT", "A new PREPARE"],
};

/// A request or a decision from the coordinator that arrives in place of an earlier one.
struct Attempt {
    sent: u32,
    arrival: u32,
    receiver: NodeId,
    tx: Tx,
    name: &'static str,
    decision: Option<Decision>,
    /// Whether a node has asked for it.
    is_answer: bool,
    /// Whether it changes the receiver's account or log.
    is_news: bool,
}

/// Whether the coordinator's restart has a part of its own, so that no written part is to tell it.
pub(super) fn has_own_return(run: &Run, story: &mut Telling) -> bool {
    let mut all = run.trace.fault_intervals.iter();
    let crash = all.find(|it| it.kind == FaultIntervalKind::Down(COORDINATOR));
    crash.and_then(|it| it.end_event).is_some_and(|restart| story.fault_part(restart).is_some())
}

pub(super) fn tell(run: &Run, outage: &Outage, story: &mut Telling) {
    let ends = run.trace.fault_intervals.iter().filter_map(|it| it.end_event);
    let mut returns: Vec<u32> = ends.filter(|end| *end > outage.start).collect();
    sim::sorted::sort_by_key(&mut returns, |event| *event);
    let is_written = WRITTEN_RETURNS.map(|id| story.event_of(id)).into_iter().flatten().max();
    let is_written = is_written.filter(|_| !has_own_return(run, story));
    let attempts = attempts(run);
    for (index, back) in returns.iter().copied().enumerate() {
        if let Some((id, part)) = run.trace.record(back).node.zip(story.fault_part(back)) {
            let own = if id == COORDINATOR { &["coordinator"] } else { focus_on(&[id]) };
            part.focus(own).cues(&[READS_LOG]);
        }
        let next = returns.get(index + 1).copied().unwrap_or(u32::MAX);
        let moment = |it: &Attempt| if it.is_answer { it.sent } else { it.arrival };
        let mut later = attempts.iter().filter(|it| (back..next).contains(&moment(it)));
        let attempt = later.clone().find(|it| it.is_news).or(later.next());
        match attempt.filter(|it| is_written < Some(it.arrival)) {
            Some(attempt) if attempt.is_answer => {
                let is_first = attempts.iter().all(|it| !it.is_answer || it.sent >= attempt.sent);
                if is_first || index == 0 {
                    answer(run, story, attempt, back)
                } else {
                    same_answer(story, attempt)
                }
            }
            Some(attempt) => next_attempt(run, story, attempt),
            None => {}
        }
    }
    peer_answers(run, outage, story);
}

fn attempts(run: &Run) -> Vec<Attempt> {
    let mut all = Vec::new();
    for (arrival, sent) in run.end.deliveries().filter(|(_, sent)| sent.from == COORDINATOR) {
        let Some((tx, name)) = repeated(sent.message) else { continue };
        let cause = run.trace.record(sent.send_event);
        let trigger = cause.message.map(|id| &run.end.payloads[id as usize]);
        let is_answer = matches!(trigger, Some(Message::Ask { .. } | Message::Yes { .. }));
        let decision = match sent.message {
            Message::Commit { .. } => Some(Decision::Commit),
            Message::Abort { .. } => Some(Decision::Abort),
            _ => None,
        };
        if is_answer || matches!(cause.kind, RecordKind::Timer | RecordKind::Fault) {
            let record = run.trace.record(arrival);
            // A node answers a repeated request at once, and a new one only after its fsync.
            let is_news = !record.notes.is_empty() || decision.is_none() && record.sent.is_empty();
            let (receiver, sent) = (sent.to, sent.send_event);
            all.push(Attempt { sent, arrival, receiver, tx, name, decision, is_answer, is_news });
        }
    }
    // A timeout's first ABORT under presumed abort is sent by a timer too.
    let is_first = |at: u32| {
        run.notes(at).first().is_some_and(|(event, _, note)| {
            *event == at && matches!(note, Note::Verdict { why: Why::TimedOut { .. }, .. })
        })
    };
    all.retain(|it| !is_first(it.sent));
    all
}

fn same_answer(story: &mut Telling, attempt: &Attempt) {
    let part = story.outage_part("answer", attempt.sent, "The coordinator answers");
    part.focus(&["coordinator"]).say(format!(
        "Now the question from {} gets through too. Every node gets the same answer, which is \
         {}.",
        marked(attempt.receiver),
        attempt.name
    ));
}

fn answer(run: &Run, story: &mut Telling, attempt: &Attempt, back: u32) {
    let logged =
        run.at(attempt.sent, |it| it.world.node(COORDINATOR).coordinator()?.decision(attempt.tx));
    let part = story.outage_part("answer", attempt.sent, "The coordinator answers");
    part.focus(&["coordinator"]);
    let asker = marked(attempt.receiver);
    if logged.is_some() {
        part.say(format!(
            "{asker} asks for the decision. The [[coordinator]] finds it in its log and \
             answers {}.",
            attempt.name
        ));
        return;
    }
    part.say(format!(
        "{asker} needs the decision, but the coordinator’s log has none. COMMIT is sent only once \
         it is on disk, so no node can have committed. The [[coordinator]] answers [[ABORT]]."
    ));
    let voters = Transfer::find(run).map(|it| {
        it.noted(|note| matches!(note, Note::Voted { vote: Vote::Yes, .. })).before(back)
    });
    let banks: Vec<NodeId> = run.settings.banks().collect();
    let have_all_voted = voters.is_some_and(|it| it.of_all(&banks).is_some());
    let can_ask = |id: &NodeId| connection_obstacle(run, *id, COORDINATOR, back).is_none();
    if have_all_voted
        && banks.iter().all(can_ask)
        && locking(run, back) == banks
        && run.trace.record(back).node == Some(COORDINATOR)
    {
        part.answer_question(
            WHAT_IS_SENT,
            "ABORT",
            "Votes are not a decision. Without a COMMIT record, the coordinator treats the \
             transfer as aborted.",
        );
    }
}

fn next_attempt(run: &Run, story: &mut Telling, attempt: &Attempt) {
    let id = attempt.receiver;
    let effect = match attempt.decision {
        None if !attempt.is_news => "It has handled that already, so it only replies.".to_string(),
        Some(_) if !attempt.is_news => {
            "It has the decision already, so it only replies. No money moves twice.".to_string()
        }
        Some(_) if locking(run, attempt.arrival - 1).contains(&id) => {
            format!("It follows the decision and unlocks account {}.", account(id))
        }
        Some(_) => "It has nothing to undo, so it only writes the decision to its log.".to_string(),
        None => format!("It replies, so the {} can go on.", task_of(run, attempt.tx)),
    };
    let part = story.outage_part("next-attempt", attempt.arrival, "The next attempt");
    part.focus(focus_on(&[id]));
    part.say(if attempt.is_news {
        format!("This time, {} reaches {}.", attempt.name, marked(id))
    } else {
        format!(
            "The [[coordinator]] lacks a reply, so {} gets {} once more.",
            marked(id),
            attempt.name
        )
    });
    part.say(effect);
}

/// Tells the first decision that a node learns from another node.
fn peer_answers(run: &Run, outage: &Outage, story: &mut Telling) {
    let told = run.notes(outage.start).iter().find_map(|(event, id, note)| match *note {
        Note::Applied { decision, why: Why::Told(peer), .. } if peer != COORDINATOR => {
            Some((*event, *id, decision, peer))
        }
        _ => None,
    });
    let written = WRITTEN_RETURNS.map(|id| story.event_of(id));
    let Some((event, id, decision, peer)) = told.filter(|_| written == [None, None]) else {
        return;
    };
    story
        .outage_part("peer-answers", event, "The nodes ask each other")
        .focus(focus_on(&[id]))
        .say(format!(
            "With {}, a node that has waited too long asks the other nodes. {} answers \
             [[{decision}]], so {} need not wait for the [[coordinator]].",
            protocol(run.settings),
            node(peer),
            marked(id)
        ));
}
