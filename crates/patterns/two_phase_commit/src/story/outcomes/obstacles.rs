//! Traces from a transaction's messages which fault stops it or holds it up.

use super::{Transaction, sentences};
use crate::engine::algorithm::{Line, first_skipped_line};
use crate::engine::message::{Message, Note};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Task, node};
use crate::story::facts::{Outage, Run, loss};
use crate::text::names::{Names, nodes};
use crate::text::rules_off::RULES_OFF;
use lesson::algorithm::LineEnum;
use lesson::kit::words::{capitalize, english_list};
use lesson::run::trace;
use lesson::telling::DeliveryObstacle;
use pieces::causes::{
    self, because_clause, fault_delays, is_cut_one_way, message_obstacle, obstacle_clause, outage,
};
use sim::{NodeId, Time};

type Sent<'r> = (&'r trace::Message, &'r Message);

impl<'r> Transaction<'r> {
    /// Returns the nodes that still wait for its decision when the run ends.
    pub(super) fn in_doubt(&self) -> Vec<NodeId> {
        let waiting = self.banks.iter().filter(|(_, bank)| bank.held.contains_key(&self.tx));
        waiting.map(|(id, _)| *id).collect()
    }

    /// Returns the steps, votes and decisions that are sent before `event`.
    fn messages(&self, event: u32) -> Vec<Sent<'r>> {
        causes::messages(self.run, event.saturating_sub(1), &|_, content| match content {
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
        })
    }

    fn title(&self, (message, content): Sent) -> String {
        let names = Names::Words(self.run.settings, self.run.end.world.history());
        let is_balance =
            self.history.task == Task::Audit && matches!(content, Message::Moved { .. });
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

    /// Names the fault that keeps a message from arriving by `event`, if one does.
    fn mishap(&self, sent @ (message, _): Sent, event: u32) -> Option<String> {
        self.run.obstacle_of(message, event)?;
        let title = self.title(sent);
        let to = node(message.name.to);
        Some(match message_obstacle(self.run, message, event)? {
            DeliveryObstacle::Down(_) => format!("{title} is lost, because {to} is down."),
            DeliveryObstacle::Paused(_) => format!("{title} goes unread, because {to} is paused."),
            DeliveryObstacle::Cut(..) => format!("The cut blocks {title} on its way to {to}."),
            DeliveryObstacle::Lost(..) => format!("The network loses {title} on its way to {to}."),
            _ if message.held_at.is_some() => format!("{title} is held back on its way to {to}."),
            _ => format!("{title} is delayed on its way to {to}."),
        })
    }

    /// Explains the replies that are missing at `event`, for up to two nodes.
    pub(super) fn silence(&self, event: u32) -> Option<String> {
        let all = self.participants().into_iter().filter_map(|id| self.why_silent(id, event));
        all.take(2).reduce(|first, second| sentences(&first, &second))
    }

    /// Explains a missing reply of the node `id`: by the first message of which no copy has
    /// arrived, or else by the node's own fault.
    pub(super) fn why_silent(&self, id: NodeId, event: u32) -> Option<String> {
        let run = self.run;
        let mut all = self.messages(event);
        all.retain(|(message, _)| message.name.from == id || message.name.to == id);
        let has_arrived = |content: &Message| {
            all.iter()
                .any(|(copy, same)| *same == content && run.obstacle_of(copy, event).is_none())
        };
        let mut missing = all.iter().filter(|(_, content)| !has_arrived(content));
        let mishap = missing.find_map(|sent| self.mishap(*sent, event));
        let (latest, content) = all.last()?;
        let is_decision = matches!(content, Message::Commit { .. } | Message::Abort { .. });
        if mishap.is_some() || is_decision || latest.name.from == id {
            return mishap;
        }
        let obstacle =
            outage(run.trace, id, latest.send_event, event).or(run.slow_disk(id, event))?;
        Some(format!(
            "{}, so its reply is missing.",
            capitalize(&obstacle_clause(run, obstacle, event))
        ))
    }

    /// Returns the faults that `event` has waited for, earliest first. If its chain of causes has
    /// none, returns the first that has hit one of the transaction's messages or nodes.
    fn obstacles(&self, event: u32) -> Vec<DeliveryObstacle> {
        let run = self.run;
        let waits = fault_delays(run, self.ordered, event);
        if !waits.is_empty() {
            return waits.iter().take(3).rev().map(|it| it.obstacle).collect();
        }
        let hit = self.messages(event).iter().find_map(|(it, _)| message_obstacle(run, it, event));
        let slow_disk = || self.notes().find_map(|(at, by, _)| run.slow_disk(*by, event.min(*at)));
        Vec::from_iter(hit.or_else(slow_disk))
    }

    /// Lists those faults in a sentence.
    pub(super) fn setbacks(&self, event: u32) -> Option<String> {
        let all = self.obstacles(event);
        let clauses: Vec<_> = all.iter().map(|it| obstacle_clause(self.run, *it, event)).collect();
        (!all.is_empty()).then(|| format!("{}.", capitalize(&english_list(&clauses))))
    }

    /// Says how the transaction gets past its faults by `event`, if it has met any.
    pub(super) fn holdup(&self, event: u32) -> Option<String> {
        let setbacks = self.setbacks(event)?;
        let recovery = match *self.obstacles(event).last()? {
            _ if self.silence(event).is_some() => "",
            DeliveryObstacle::Down(id) | DeliveryObstacle::Paused(id)
                if self.run.crash_or_pause(id, event).is_some() =>
            {
                ""
            }
            DeliveryObstacle::Down(_) => {
                "It restarts from its log, and missed messages are sent again."
            }
            DeliveryObstacle::Paused(_) => "It resumes and goes on where it stopped.",
            DeliveryObstacle::Cut(..) | DeliveryObstacle::Lost(..) => "A later try gets through.",
            DeliveryObstacle::Late(..) => "That costs only time.",
            DeliveryObstacle::SlowDisk(_) => {
                "The next step waits until the record is on that disk."
            }
        };
        Some(sentences(&setbacks, recovery))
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
                "A prepared node waits for a decision, and none has come.",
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
        let is_crash_first = obstacles.next() == Some(DeliveryObstacle::Down(COORDINATOR));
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
        let last = run.trace.last();
        let mut needed = self.in_doubt();
        if run.crash_or_pause(COORDINATOR, last).is_some() {
            needed.retain(|id| self.why_silent(*id, last).is_some());
        }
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
        let unfinished =
            || Some(format!("{} The run ends during that wait.", self.setbacks(last)?));
        let fault = fault.or_else(|| self.silence(last)).or_else(unfinished);
        sentences(&fault.unwrap_or_default(), &skipped_rule(run))
    }

    /// Says that a crash has taken back a change which a node had made, if one has.
    pub(super) fn erasure(&self) -> Option<String> {
        self.notes().find_map(|(_, id, note)| {
            let (record, rest) = match note {
                Note::Applied { decision, .. } => {
                    (format!("its own {decision} record"), " The decision stands.")
                }
                Note::Moved { change, .. } if *change != 0 => ("its new balance".to_string(), ""),
                _ => return None,
            };
            self.banks.iter().find(|(own, bank)| own == id && !bank.done.contains_key(&self.tx))?;
            Some(format!(
                "{} crashes before {record} is on its disk, and so loses it.{rest}",
                node(*id)
            ))
        })
    }
}

/// Names the faults that keep the coordinator from `others` to the end of the run.
pub(super) fn standstill(run: &Run, others: &[NodeId]) -> Option<String> {
    let last = run.trace.last();
    let mut all = Vec::new();
    let mut cut_off = Vec::new();
    for id in [COORDINATOR].iter().chain(others).copied() {
        match run.crash_or_pause(id, last).or(cut(run, id)) {
            Some(DeliveryObstacle::Down(COORDINATOR)) if missed_restart(run, last).is_some() => {
                all.push("the coordinator stays down (its restart came too early)".to_string());
            }
            Some(DeliveryObstacle::Down(_)) => all.push(format!("{} stays down", node(id))),
            Some(DeliveryObstacle::Cut(from, to)) if !is_cut_one_way(run.trace, from, to, last) => {
                cut_off.push(id)
            }
            obstacle => all.extend(obstacle.map(|it| obstacle_clause(run, it, last))),
        }
    }
    if !cut_off.is_empty() {
        all.push(format!("the cut separates the coordinator from {}", nodes(&cut_off)));
    }
    (!all.is_empty()).then(|| capitalize(&format!("{}.", english_list(&all))))
}

/// Returns a cut between the coordinator and the node `id` that lasts to the end of the run.
pub(super) fn cut(run: &Run, id: NodeId) -> Option<DeliveryObstacle> {
    let mut ways = [(COORDINATOR, id), (id, COORDINATOR)].into_iter();
    let (from, to) = ways.find(|(from, to)| run.is_cut_off(*from, *to, run.trace.last()))?;
    Some(DeliveryObstacle::Cut(from, to))
}

/// Explains a coordinator that is down at `event`, because its restart came before its crash.
pub(super) fn missed_restart(run: &Run, event: u32) -> Option<String> {
    let crash = Outage::find(run, 0).filter(|it| (it.crash..it.end()).contains(&event))?.crash;
    let mut no_effect = run
        .trace
        .interventions
        .iter()
        .filter_map(|intervention| intervention.no_effect.and(intervention.event));
    no_effect.find(|at| *at < crash && run.trace.record(*at).node == Some(COORDINATOR))?;
    let obstacle = fault_delays(run, Time(0), crash - 1).first().map(|it| it.obstacle);
    let why = because_clause(run, obstacle, event);
    Some(format!("Its planned restart came too early: the crash was postponed{why}."))
}

pub(super) fn skipped_line(run: &Run) -> Option<Line> {
    run.trace
        .records
        .iter()
        .find_map(|record| first_skipped_line(run.settings, record.pseudocode_lines))
}

/// Names a rule that is off although the run reaches its line, or returns an empty text.
pub(super) fn skipped_rule(run: &Run) -> String {
    let line = skipped_line(run);
    let named = Line::ALL.iter().find(|(own, _)| Some(*own) == line);
    let rule = named.and_then(|(_, id)| RULES_OFF.iter().find(|rule| rule.line == *id));
    rule.map(|rule| format!("{}, because a rule is off.", rule.title)).unwrap_or_default()
}
