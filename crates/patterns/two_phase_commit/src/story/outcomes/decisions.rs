//! Explains why a transaction commits, aborts, or does both.

use super::obstacles::{skipped_line, skipped_rule};
use super::{Transaction, sentences};
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Record, account, node};
use crate::story::facts::Outage;
use lesson::kit::words::capitalize;
use lesson::run::trace::FaultIntervalKind;
use pieces::causes::obstacle_clause;
use sim::NodeId;

impl Transaction<'_> {
    /// Returns each time that a node makes or applies the `wanted` decision, with its reason.
    fn decisions(&self, wanted: Decision) -> Vec<(u32, NodeId, Why)> {
        let all = self.notes().filter_map(|(event, by, note)| match *note {
            Note::Verdict { decision, why, .. } | Note::Applied { decision, why, .. } => {
                (decision == wanted).then_some((*event, *by, why))
            }
            _ => None,
        });
        all.collect()
    }

    pub(super) fn why_done(&self) -> String {
        let end = self.last_change();
        let mut commits = self.decisions(Decision::Commit);
        commits.retain(|(event, ..)| *event <= end);
        let detour = commits.iter().find_map(|&(event, by, why)| match why {
            Why::Terminated if by != COORDINATOR => Some(format!(
                "{} hears no decision and takes over. It commits, because PRECOMMIT shows that \
                 all voted yes.",
                node(by)
            )),
            Why::SomeYes { .. } => Some(
                "The coordinator commits before it has every vote. By luck, no node refuses."
                    .into(),
            ),
            Why::Told(peer) if peer != COORDINATOR => {
                Some(format!("COMMIT comes from {} instead of the coordinator.", node(peer)))
            }
            Why::Told(_) if self.is_answer_to_question(event) => {
                Some(format!("{} asks for the decision, and the answer is COMMIT.", node(by)))
            }
            _ => None,
        });
        let cause = sentences(&self.holdup(end).unwrap_or_default(), &detour.unwrap_or_default());
        if !cause.is_empty() {
            return cause;
        }
        let has_duplicate = self.run.trace.messages.iter().any(|it| it.copy_of.is_some());
        let cause = if !self.run.settings.has_voting_phase() {
            "The debit and every credit arrive."
        } else if self.run.crash_or_pause(COORDINATOR, end).is_some() {
            "COMMIT is already on its way when the coordinator stops."
        } else if has_duplicate && self.run.settings.is_enabled(Line::OnlyOnce) {
            "The duplicate does no harm: each vote counts once, and each account changes once."
        } else {
            "Every node votes yes and receives COMMIT."
        };
        cause.to_string()
    }

    /// Whether the decision that a node applies at `event` is the reply to a question of its own.
    fn is_answer_to_question(&self, event: u32) -> bool {
        let trace = self.run.trace;
        let sending = trace.record(event).cause.map(|cause| trace.record(cause));
        let received = sending.and_then(|record| record.message);
        received.is_some_and(|id| matches!(self.run.end.payloads[id as usize], Message::Ask { .. }))
    }

    pub(super) fn why_aborted(&self) -> String {
        if let Some(id) = self.short_of_money() {
            return format!("Account {} has too little money.", account(id));
        }
        let Some(&(event, by, why)) = self.decisions(Decision::Abort).first() else {
            return String::new();
        };
        let name = node(by);
        let restart = Outage::find(self.run, self.begun).and_then(|outage| outage.restart);
        let mechanism = match why {
            Why::TimedOut { .. } => {
                "Even one missing vote makes the coordinator time out and abort.".into()
            }
            Why::NoAnswer(_) => "The step times out, so the saga turns back.".to_string(),
            Why::Impatience => format!(
                "{name} gives up and aborts, although silence is no valid reason after a yes."
            ),
            Why::Terminated if by != COORDINATOR => {
                format!("{name} takes over, finds no PRECOMMIT and aborts.")
            }
            Why::Majority => "A majority of the coordinators has no COMMIT, so they abort.".into(),
            Why::OwnWill => format!("{name} has not voted yes, so it may abort alone."),
            Why::Rejected(id) => return format!("{} rejects its step.", node(id)),
            _ if restart.is_none_or(|at| at > event) => String::new(),
            _ if self.run.settings.reads_log() => {
                return "The coordinator crashes, restarts and finds no COMMIT in its log.".into();
            }
            _ => {
                return "The coordinator restarts, ignores its log and so answers \
                         ABORT."
                    .to_string();
            }
        };
        let is_queued = self.notes().any(|(.., note)| matches!(note, Note::Queued { .. }));
        let obstacle = match self.silence(event) {
            Some(silence) => silence,
            None if is_queued => "Another transaction holds a lock that it needs.".to_string(),
            None => match self.run.crash_or_pause(COORDINATOR, event) {
                Some(stop) => capitalize(&format!("{}.", obstacle_clause(self.run, stop, event))),
                None => self.setbacks(event).unwrap_or_default(),
            },
        };
        sentences(&obstacle, &mechanism)
    }

    /// Says why a message that does not wait for the disk does no harm, or returns an empty text.
    pub(super) fn why_harmless(&self) -> &'static str {
        let fault_intervals = &self.run.trace.fault_intervals;
        let crashes = |id| fault_intervals.iter().any(|it| it.kind == FaultIntervalKind::Down(id));
        let senders = match skipped_line(self.run) {
            Some(Line::LogThenVote | Line::LogThenAck) => self.participants(),
            Some(Line::CommitPoint) => vec![COORDINATOR],
            _ => return "",
        };
        if senders.into_iter().any(crashes) {
            return "";
        }
        "No machine crashes between sending and saving, so that gap does no harm here."
    }

    fn short_of_money(&self) -> Option<NodeId> {
        let (id, _) = self.banks.iter().find(|(id, bank)| {
            let is_short = self.history.changes.get(id).is_some_and(|it| bank.balance + it < 0);
            is_short && bank.log.records().any(|record| *record == Record::Refused { tx: self.tx })
        })?;
        Some(*id)
    }

    /// Explains why only some nodes commit in spite of a vote.
    pub(super) fn why_divided(&self) -> String {
        let abort = sentences(&self.why_aborted(), "Only some nodes commit.");
        sentences(&abort, &skipped_rule(self.run))
    }
}
