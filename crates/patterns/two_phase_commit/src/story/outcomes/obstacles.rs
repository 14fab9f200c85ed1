//! Traces from a transaction's messages which fault stops it or holds it up.

use super::{Transaction, sentences};
use crate::engine::algorithm::{Line, first_skipped_line};
use crate::engine::message::{Message, Note};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Task, node};
use crate::kit::words::{capitalize, listed};
use crate::lesson::algorithm::Named;
use crate::lesson::telling::Obstacle;
use crate::live::duration;
use crate::run::trace::{self, Ending, StretchKind};
use crate::sim::NodeId;
use crate::story::facts::steps::saves_plan;
use crate::story::facts::{Outage, Run, loss};
use crate::text::names::{Names, nodes};
use crate::text::rules_off::RULES_OFF;

type Sent<'r> = (&'r trace::Message, &'r Message);

impl<'r> Transaction<'r> {
    /// Returns the nodes that still wait for its decision when the run ends.
    pub(super) fn in_doubt(&self) -> Vec<NodeId> {
        let waiting = self.banks.iter().filter(|(_, bank)| bank.held.contains_key(&self.tx));
        waiting.map(|(id, _)| *id).collect()
    }

    /// Whether `event` comes more than a retry interval after the order.
    pub(super) fn is_late(&self, event: u32) -> bool {
        self.run.trace.record(event).time.since(self.ordered) > self.run.settings.retry
    }

    /// Returns the steps, votes and decisions that are sent before `event`.
    fn messages(&self, event: u32) -> Vec<Sent<'r>> {
        let all = self.run.trace.letters.iter().zip(self.run.end.payloads);
        let earlier = all.take_while(|(message, _)| message.sent_by < event);
        let own = earlier.filter(|(_, content)| match content {
            Message::Prepare { tx, .. }
            | Message::Yes { tx, .. }
            | Message::No { tx }
            | Message::Precommit { tx }
            | Message::Ready { tx }
            | Message::Commit { tx }
            | Message::Abort { tx }
            | Message::Move { tx, .. }
            | Message::Moved { tx, .. }
            | Message::Refused { tx }
            | Message::Compensate { tx, .. } => *tx == self.tx,
            _ => false,
        });
        own.collect()
    }

    fn title(&self, (message, content): Sent) -> String {
        let names = Names::Words(self.run.settings, self.run.end.world.history());
        let is_balance = self.history.task == Task::Audit && matches!(content, Message::Moved { .. });
        let title = match names.message_label(content) {
            // A bare balance would read like money that is on its way.
            _ if is_balance => format!("“{}”", names.message(content)),
            (_, title, Some(detail)) => format!("{title} {detail}"),
            (_, title, None) => title,
        };
        match message.name.from {
            COORDINATOR => title,
            sender => format!("{title} from {}", node(sender)),
        }
    }

    /// Says why `message` has not arrived by `event`, unless it has.
    fn mishap(&self, sent @ (message, _): Sent, event: u32) -> Option<String> {
        let title = self.title(sent);
        let to = node(message.name.to);
        Some(match self.run.obstacle_of(message, event)? {
            Obstacle::Down(_) => format!("{title} is lost, because {to} is down."),
            Obstacle::Paused(_) => format!("{title} goes unread, because {to} is paused."),
            Obstacle::Cut(..) => format!("{title} does not reach {to} across the cut."),
            Obstacle::Lost(..) => format!("The network loses {title} on its way to {to}."),
            Obstacle::Late(..) if message.held.is_some() => {
                format!("{title} is held back on its way to {to}.")
            }
            Obstacle::SlowDisk(_) | Obstacle::Late(..) => {
                format!("{title} does not reach {to} in time.")
            }
        })
    }

    /// Explains a reply that is missing at `event`: by the first message of which no copy has
    /// arrived, or else by a node that has stopped.
    pub(super) fn silence(&self, event: u32) -> Option<String> {
        let all = self.messages(event);
        let is_cut =
            |message| matches!(self.run.obstacle_of(message, event), Some(Obstacle::Cut(..)));
        let mut prepares =
            all.iter().filter(|(_, it)| matches!(it, Message::Prepare { .. })).peekable();
        if prepares.peek().is_some() && prepares.all(|(message, _)| is_cut(message)) {
            return Some("No PREPARE gets across the cut.".to_string());
        }
        let votes =
            all.iter().filter(|(_, it)| matches!(it, Message::Yes { .. } | Message::No { .. }));
        if votes.clone().count() > 1 && votes.clone().all(|(message, _)| is_cut(message)) {
            return Some("No vote gets across the cut to the coordinator.".to_string());
        }
        let missing = all.iter().find_map(|(message, content)| {
            self.run.obstacle_of(message, event)?;
            let way = (message.name.from, message.name.to);
            let copies = all
                .iter()
                .filter(|(other, same)| (other.name.from, other.name.to) == way && same == content);
            let mut mishaps = copies.map(|copy| self.mishap(*copy, event));
            let first = mishaps.next()?;
            first.filter(|_| mishaps.all(|it| it.is_some()))
        });
        missing.or_else(|| self.stop_before_reply(event))
    }

    fn stop_before_reply(&self, event: u32) -> Option<String> {
        let all = self.messages(event);
        let stretches = self.run.trace.stretches.iter();
        stretches.filter(|it| (self.begun..event).contains(&it.from)).find_map(|stretch| {
            let (id, verb) = match stretch.kind {
                StretchKind::Down(id) => (id, "crashes"),
                StretchKind::Paused(id) => (id, "pauses"),
                _ => return None,
            };
            let is_asked = all.iter().any(|(message, _)| message.name.to == id);
            let is_silent = all.iter().all(|(message, _)| message.name.from != id);
            (is_asked && is_silent).then(|| format!("{} {verb} before it can reply.", node(id)))
        })
    }

    /// Says how the transaction gets past a fault by `event`, if one has held it up.
    pub(super) fn holdup(&self, event: u32) -> Option<String> {
        let run = self.run;
        let repaired = run.trace.stretches.iter().filter_map(|stretch| {
            let end = stretch.to.filter(|end| *end < event)?;
            let is_during = run.trace.record(end).time > self.ordered;
            Some((end, self.recovery(&stretch.kind).filter(|_| is_during)?))
        });
        if let Some((_, recovery)) = repaired.max_by_key(|(end, _)| *end) {
            return Some(recovery);
        }
        self.messages(event).iter().rev().find_map(|&sent @ (message, _)| match message.ending {
            Ending::Arrived(at) if at <= event => {
                let span = run.span(message.sent_by, at);
                let is_slow = span > run.settings.delay.times(4);
                is_slow.then(|| format!("{} takes {}.", self.title(sent), duration(span)))
            }
            _ if self.silence(event).is_some() => self.silence(event),
            _ => Some(format!("{} A later try gets through.", self.mishap(sent, event)?)),
        })
    }

    fn recovery(&self, fault: &StretchKind) -> Option<String> {
        let has_votes = self.run.settings.has_voting_phase();
        let takes_part = |id| id == COORDINATOR || self.history.changes.contains_key(&id);
        Some(match *fault {
            StretchKind::Paused(id) if takes_part(id) => {
                format!("{} resumes and goes on where it stopped.", capitalize(&node(id)))
            }
            StretchKind::Down(COORDINATOR) if has_votes || saves_plan(self.run.settings) => {
                "The coordinator restarts, finds the transaction in its log and finishes it.".into()
            }
            StretchKind::Down(id) if id != COORDINATOR && takes_part(id) => format!(
                "{} restarts from its log, and any message that it has missed is sent again.",
                node(id)
            ),
            _ => return None,
        })
    }

    /// Returns the event and the cause of a transaction that never finishes.
    pub(super) fn interruption(&self) -> (u32, String) {
        if let Some(forgotten) = self.forgotten() {
            return forgotten;
        }
        let last = self.run.trace.last();
        if !self.run.settings.has_voting_phase() {
            return (last, self.why_no_next_step());
        }
        let reason = match self.erasure() {
            Some(erasure) => erasure,
            None if self.history.is_committed() => {
                "A node makes its change only once it gets COMMIT.".to_string()
            }
            None if self.in_doubt().is_empty() => String::new(),
            None => sentences(
                &self.undecided_crash().unwrap_or_default(),
                "A prepared node waits for a decision that never comes.",
            ),
        };
        (last, sentences(&reason, &self.why_waiting()))
    }

    /// Tells a crash of the only coordinator before it has decided.
    fn undecided_crash(&self) -> Option<String> {
        let outage = Outage::find(self.run, self.begun)?;
        let is_undecided = self.history.verdict.is_none() && !self.run.settings.is_replicated();
        let verb = if outage.restart.is_some() { "restarts" } else { "crashes" };
        is_undecided.then(|| format!("The coordinator {verb} with no decision on its disk."))
    }

    /// Explains a transaction that no node knows of after the coordinator's crash.
    fn forgotten(&self) -> Option<(u32, String)> {
        let run = self.run;
        let last = run.trace.last();
        let crash = Outage::find(run, self.begun)?.crash;
        let is_logged = run.at(crash, |shot| {
            shot.world.node(COORDINATOR).wal().durable().any(|record| record.tx() == self.tx)
        });
        if is_logged || !self.in_doubt().is_empty() {
            return None;
        }
        let messages = self.messages(last);
        let mut obstacles = messages.iter().filter_map(|(it, _)| run.obstacle_of(it, last));
        let is_crash_first = obstacles.next() == Some(Obstacle::Down(COORDINATOR));
        let earlier = self.erasure().or(self.silence(last).filter(|_| !is_crash_first));
        let cause = sentences(
            &earlier.unwrap_or_default(),
            "The coordinator crashes and forgets the request, which was only in its memory.",
        );
        let losses = messages.iter().filter_map(|(message, _)| loss(message));
        let changes = self.notes().map(|(event, ..)| *event);
        Some((losses.chain(changes).fold(crash, u32::max), cause))
    }

    fn why_no_next_step(&self) -> String {
        let run = self.run;
        let last = run.trace.last();
        if let Some(fault) = standstill(run, &[]) {
            return format!("{fault} No other node can send the next step.");
        }
        let step = self.messages(last).into_iter().rfind(|(it, _)| it.name.from == COORDINATOR);
        let Some((step, fault)) = step.zip(standstill(run, &self.participants())) else {
            return self.why_waiting();
        };
        let turn = match self.history.verdict {
            Some((_, Decision::Abort)) => "turns the saga back, but ",
            _ => "",
        };
        let has_restarted = Outage::find(run, 0).is_some_and(|outage| outage.restart.is_some());
        let sender = if has_restarted { "restarted coordinator" } else { "coordinator" };
        let cause = format!("{fault} The {sender} {turn}gets no answer to {}.", self.title(step));
        sentences(&cause, &skipped_rule(run))
    }

    /// Explains why the nodes that are in doubt never learn a decision.
    pub(super) fn why_waiting(&self) -> String {
        let run = self.run;
        let mut needed = self.in_doubt();
        if self.history.decisions.is_empty() {
            let backups = run.settings.participants + 1..run.trace.cast.len() as u16;
            needed.extend(backups.map(NodeId));
        }
        let fault = standstill(run, &needed);
        if fault.is_none() && skipped_line(run) == Some(Line::PresumeAbort) {
            return "The coordinator has forgotten the transfer, and now stays silent instead of \
                    answering ABORT."
                .to_string();
        }
        let fault = fault.or_else(|| self.silence(run.trace.last()));
        sentences(&fault.unwrap_or_default(), &skipped_rule(run))
    }

    /// Says that a crash has taken back a change which a node had made, if one has.
    pub(super) fn erasure(&self) -> Option<String> {
        self.notes().find_map(|(_, id, note)| {
            let record = match note {
                Note::Applied { decision, .. } => decision.to_string(),
                Note::Moved { change, .. } if *change != 0 => "its new balance".to_string(),
                _ => return None,
            };
            self.banks.iter().find(|(own, bank)| own == id && !bank.done.contains_key(&self.tx))?;
            Some(format!("{} crashes before {record} is on disk, and so loses it.", node(*id)))
        })
    }
}

/// Names the faults that keep the coordinator from `others` to the end of the run.
pub(super) fn standstill(run: &Run, others: &[NodeId]) -> Option<String> {
    let last = run.trace.last();
    let mut all = Vec::new();
    let mut cut_off = Vec::new();
    for id in [COORDINATOR].iter().chain(others).copied() {
        let is_cut = run.is_cut_off(COORDINATOR, id, last) || run.is_cut_off(id, COORDINATOR, last);
        match run.stoppage(id, last) {
            Some(Obstacle::Down(_)) => all.push(format!("{} stays down", node(id))),
            Some(_) => all.push(format!("{} stays paused", node(id))),
            None if is_cut => cut_off.push(id),
            None => {}
        }
    }
    if !cut_off.is_empty() {
        all.push(format!("the cut separates the coordinator from {}", nodes(&cut_off)));
    }
    (!all.is_empty()).then(|| capitalize(&format!("{}.", listed(&all))))
}

pub(super) fn skipped_line(run: &Run) -> Option<Line> {
    run.trace.records.iter().find_map(|record| first_skipped_line(run.settings, record.lines))
}

/// Names a rule that is off although the run reaches its line, or returns an empty text.
pub(super) fn skipped_rule(run: &Run) -> String {
    let line = skipped_line(run);
    let named = Line::ALL.iter().find(|(own, _)| Some(*own) == line);
    let rule = named.and_then(|(_, id)| RULES_OFF.iter().find(|rule| rule.line == *id));
    rule.map(|rule| format!("{}, because a rule is off.", rule.title)).unwrap_or_default()
}
