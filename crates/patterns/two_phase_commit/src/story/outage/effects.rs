//! The effects of an outage, each at the first loss that shows it: a missed request, a missing
//! vote, blocking, a retry, or a transfer that stays open in the log.

use super::{locking, repeated, task_of};
use crate::engine::message::{Message, Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{account, node};
use crate::story::chapter_3::{BLOCKING, blocked};
use crate::story::facts::wait::Blocking;
use crate::story::facts::{Run, TX, Transfer};
use crate::story::phrases::{focus_on, marked};
use lesson::kit::words::{capitalize, english_list};
use lesson::live::duration;
use lesson::run::trace::{self, RecordKind};
use lesson::telling::{Outage, Telling};
use sim::NodeId;

/// The ids of the parts at which a story may stop, because only a repair can help.
pub(super) const IDS: &[&str] =
    &["missed-request", BLOCKING, "still-blocked", "retry", "lost-reply"];

/// A message that the outage has stopped.
#[derive(Copy, Clone)]
struct Loss<'r> {
    event: u32,
    sent: &'r trace::Message,
    content: &'r Message,
    is_coordinator_down: bool,
}

impl Loss<'_> {
    /// Returns the end of its connection that is not the coordinator.
    fn node(self) -> NodeId {
        self.sent.name.from.max(self.sent.name.to)
    }
}

pub(super) fn tell(run: &Run, outage: &Outage, story: &mut Telling) {
    let loss = |event: &u32| {
        let index = run.trace.record(*event).message? as usize;
        let (sent, content) = (&run.trace.messages[index], &run.end.payloads[index]);
        let is_coordinator_down = run.crash_or_pause(COORDINATOR, *event).is_some();
        let loss = Loss { event: *event, sent, content, is_coordinator_down };
        [sent.name.from, sent.name.to].contains(&COORDINATOR).then_some(loss)
    };
    let losses: Vec<Loss> = outage.losses.iter().filter_map(loss).collect();
    missed_requests(run, outage, story);
    missing_votes(run, &losses, story);
    timeout(run, outage, story);
    blocking(run, &losses, story);
    retries(run, &losses, story);
    lost_replies(run, outage, &losses, story);
}

fn names(nodes: &[NodeId]) -> String {
    match nodes {
        [_] | [_, _] => english_list(&nodes.iter().map(|id| marked(*id)).collect::<Vec<_>>()),
        _ => "several nodes".to_string(),
    }
}

fn missed_requests(run: &Run, outage: &Outage, story: &mut Telling) {
    let transfer = run.orders().first().and_then(|order| order.event);
    for event in &outage.missed_commands {
        let (title, text) = if Some(*event) == transfer {
            (
                "The customer’s request",
                "The [[coordinator]] is down, so the transfer never begins. No account is locked, \
                 and the [[customer]] gets no answer.",
            )
        } else {
            ("An audit is due", "The [[coordinator]] is down, so the audit never begins.")
        };
        story.outage_part("missed-request", *event, title).focus(&["coordinator"]).say(text);
    }
}

fn missing_votes(run: &Run, losses: &[Loss], story: &mut Telling) {
    let is_prepare = |it: &Loss| matches!(it.content, Message::Prepare { .. });
    let is_vote = |it: &Loss| matches!(it.content, Message::Yes { .. } | Message::No { .. });
    let mut missing = losses.iter().filter(|it| is_prepare(it) || is_vote(it));
    let Some(first) = missing.next().filter(|it| !it.is_coordinator_down) else { return };
    let is_alike = |it: &&Loss| {
        is_prepare(it) == is_prepare(first)
            && run.time_between(first.event, it.event) < run.settings.retry
            && !it.is_coordinator_down
    };
    let alike: Vec<&Loss> = [first].into_iter().chain(missing.take_while(is_alike)).collect();
    let mut nodes: Vec<NodeId> = run.settings.banks().collect();
    nodes.retain(|id| alike.iter().any(|it| it.node() == *id));
    let names = names(&nodes);
    let loss = match (is_prepare(first), nodes.len()) {
        (true, 1) => format!("PREPARE does not reach {names}, so it cannot vote."),
        (true, _) => format!("PREPARE does not reach {names}, so they cannot vote."),
        (false, 1) => format!("The vote of {names} is lost at the cut."),
        (false, _) => format!("The votes of {names} are lost at the cut."),
    };
    let part = story.outage_part("missing-vote", alike[alike.len() - 1].event, "A vote is missing");
    if let Message::Prepare { tx, .. } | Message::Yes { tx, .. } = first.content
        && task_of(run, *tx) == "audit"
    {
        part.say("An audit has begun, which needs a vote from every node too.");
    }
    part.focus(focus_on(&nodes)).say(loss).say(format!(
        "The [[coordinator]] never asks twice. It waits at most {} for the votes.",
        duration(run.settings.vote_timeout)
    ));
}

/// Tells an abort after the vote timeout, which only chapter 2 has a part for.
fn timeout(run: &Run, outage: &Outage, story: &mut Telling) {
    let found = run.find_note_from(outage.start, |note| match note {
        Note::Verdict { tx, why: Why::TimedOut { .. }, .. } => Some(*tx),
        _ => None,
    });
    let Some((event, tx)) = found.filter(|(at, _)| !story.written_events().contains(at)) else {
        return;
    };
    story.outage_part("vote-timeout", event, "The wait for the votes").focus(&["coordinator"]).say(
        format!(
            "The Vote timeout has passed, and a vote is still missing. So the [[coordinator]] \
             has decided to [[ABORT]] the {}.",
            task_of(run, tx)
        ),
    );
}

fn blocking(run: &Run, losses: &[Loss], story: &mut Telling) {
    let written = story.parts.iter().find(|it| it.id == BLOCKING && !it.is_about_outage);
    let written = written.map(|part| part.event);
    let mut asks = losses.iter().filter(|it| *it.content == Message::Ask { tx: TX });
    let is_news =
        |it: &&Loss| Some(it.event) > written && locking(run, it.event).contains(&it.node());
    let Some((ask, transfer)) = asks.find(is_news).zip(Transfer::find(run)) else { return };
    let id = ask.node();
    if written.is_none() {
        let blocking = Blocking { at: ask.event, asker: id, in_doubt: locking(run, ask.event) };
        blocked(story, &transfer, &blocking).is_about_outage = true;
    } else if !ask.is_coordinator_down {
        story.outage_part("still-blocked", ask.event, "The question is asked again").say(format!(
            "The [[coordinator]] is running again, but the question from {} is lost at the cut. So \
             account {} stays locked.",
            marked(id),
            account(id)
        )).focus(focus_on(&[id]));
    }
}

/// Tells the first retry of each transaction, or else a loss that no retry follows.
fn retries(run: &Run, losses: &[Loss], story: &mut Telling) {
    let is_retry = |it: &&Loss| run.trace.record(it.sent.send_event).kind == RecordKind::Timer;
    let mut requests: Vec<Loss> = losses.to_vec();
    requests.retain(|it| it.sent.name.from == COORDINATOR && repeated(it.content).is_some());
    let tx_of = |it: &Loss| repeated(it.content).map(|(tx, _)| tx);
    sim::sorted::sort_by_key(&mut requests, |it| (tx_of(it).map(|tx| tx.0), it.event));
    for own in requests.chunk_by(|one, next| tx_of(one) == tx_of(next)) {
        let retry = own.iter().find(is_retry);
        let loss = *retry.unwrap_or(&own[0]);
        let (id, Some((tx, name))) = (loss.node(), repeated(loss.content)) else { continue };
        let is_locked = locking(run, loss.event).contains(&id);
        let is_decision = !matches!(loss.content, Message::Move { .. });
        let is_audit = is_decision && task_of(run, tx) == "audit";
        let name = &if is_audit { format!("the audit’s {name}") } else { name.to_string() };
        // The nodes' wait for this coordinator says more than its wait for them.
        let has_blocking = story.event_of(BLOCKING).is_some_and(|at| at > loss.sent.send_event);
        let is_repeat =
            story.event_of(BLOCKING).is_some() && *loss.content == Message::Commit { tx: TX };
        if has_blocking || is_repeat {
            continue;
        }
        let round = own.iter().filter(|it| it.sent.send_event == loss.sent.send_event);
        let mut silent: Vec<NodeId> = round.map(|it| it.node()).collect();
        sim::sorted::sort_by_key(&mut silent, |id| *id);
        let title =
            if retry.is_some() { "The coordinator waits for a reply" } else { "A message is lost" };
        let part = story.outage_part("retry", loss.event, title).focus(focus_on(&[id]));
        part.say(match retry {
            Some(_) => format!(
                "No reply to {name} has come from {}, so the [[coordinator]] resends it every {}.",
                names(&silent),
                duration(run.settings.retry)
            ),
            None => format!("{} does not reach {}.", capitalize(name), marked(id)),
        });
        if is_decision && retry.is_some() {
            part.say("The decision is on the coordinator’s disk and cannot change.");
        }
        if is_locked {
            part.say(format!("Account {} stays locked meanwhile.", account(id)));
        } else if !is_decision && retry.is_none() {
            part.say("The [[coordinator]] takes no further step without a reply.");
        }
    }
}

/// Tells the replies that a crashed coordinator misses, if no node is left waiting.
fn lost_replies(run: &Run, outage: &Outage, losses: &[Loss], story: &mut Telling) {
    let is_reply = |it: &&Loss| {
        use Message::{Ack, Moved, Refused};
        it.is_coordinator_down && matches!(it.content, Ack { .. } | Moved { .. } | Refused { .. })
    };
    let Some(last) = losses.iter().rfind(is_reply) else { return };
    let text = match *last.content {
        Message::Ack { tx, decision } if locking(run, last.event).is_empty() => format!(
            "[[{decision}]] was sent before the crash, so the nodes finish without the \
             [[coordinator]]. But it misses an acknowledgment (ACK), so the {} stays open in \
             its log.",
            task_of(run, tx)
        ),
        Message::Ack { .. } => return,
        _ if story.written_events().iter().any(|at| *at >= outage.start) => return,
        _ => format!(
            "The reply from {} is lost. The [[coordinator]] had the request only in its memory, so \
             it will not go on with it.",
            node(last.node())
        ),
    };
    let part = story.outage_part("lost-reply", last.event, "The replies travel back");
    part.focus(&["coordinator"]).say(text);
}
