//! Works out how a run ended: the requests that failed, the harm behind each broken guarantee, and
//! the money in the accounts. The wording is in `wording/ending.rs`.

use super::wording::ending::{self as text, Failure};
use crate::TwoPhaseCommit;
use crate::checks::balances::{Banks, bank_states, initial_total};
use crate::checks::decisions::{disagreement, is_committed};
use crate::checks::guarantees::{AGREEMENT, ISOLATED, MONEY, OVERDRAFT, RESOLVED, TERMINATION};
use crate::checks::history::TxHistory;
use crate::checks::transit;
use crate::engine::message::{Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::participant::Since;
use crate::engine::record::{Decision, Task, Tx};
use crate::text::{Names, reason, took_over, tx_name};
use lesson::narration::{Epilogue, FinishedRun};
use sim::NodeId;
use sim::sorted::SortedSet;

type Run<'r> = FinishedRun<'r, TwoPhaseCommit>;

/// The number of failed requests up to which each gets its own sentence.
const LISTED_MAX: usize = 2;

pub(super) fn epilogue(run: &Run) -> Epilogue {
    let mut epilogue = Epilogue::default();
    let banks = bank_states(run.protocol, run.world);
    add_requests(&mut epilogue, run, &banks);
    add_harms(&mut epilogue, run, &banks);
    if let Some(sentence) = missing_majority(run, &banks) {
        epilogue.add_final_state(sentence);
    }
    let initial = initial_total(run.protocol);
    let in_accounts = banks.iter().map(|(_, bank)| bank.balance).sum();
    let total = transit::total(run.protocol, run.world, run.envelopes);
    let money = text::money_left(in_accounts, total, initial);
    if total != initial {
        epilogue.set_violation_text(&[MONEY], &money);
    }
    epilogue.add_final_state(money);
    let mut transfers = run.world.history().transactions().filter(|it| it.1.task == Task::Transfer);
    match (transfers.next(), transfers.next()) {
        (None, _) => epilogue.add_final_state(text::NO_TRANSFER.to_string()),
        (Some((_, only)), None) if only.undecided_voters().next().is_none() && total == initial => {
            let longest = only.doubt.values().map(|doubt| doubt.until(run.time)).max();
            if let Some(longest) = longest.filter(|it| *it > run.protocol.retry) {
                epilogue.add_final_state(text::longest_doubt(longest));
            }
        }
        _ => {}
    }
    epilogue
}

/// Says so if a node is left in doubt while too few coordinators run to form a majority.
fn missing_majority(run: &Run, banks: &Banks) -> Option<String> {
    let lesson = run.protocol;
    let running = lesson.backups().chain([COORDINATOR]).filter(|id| run.world.is_up(*id)).count();
    let is_waiting = banks.iter().any(|(_, bank)| !bank.held.is_empty());
    (lesson.is_replicated() && is_waiting && running < lesson.majority())
        .then(|| text::no_majority(running, lesson.coordinators))
}

fn add_requests(epilogue: &mut Epilogue, run: &Run, banks: &Banks) {
    let (mut audited, mut pointless) = (SortedSet::new(), 0);
    for (.., note) in run.notes {
        match note {
            Note::Audited { tx, .. } => audited.extend([*tx]),
            Note::Pointless { .. } => pointless += 1,
            _ => {}
        }
    }
    let (mut failed, mut open, mut done) = (Vec::new(), 0, Vec::new());
    for (tx, tx_history) in run.world.history().transactions() {
        let failure = match tx_history.task {
            Task::Audit if audited.contains(&tx) => continue,
            Task::Audit => Some(Failure::NoTotal),
            Task::Transfer => transfer_failure(run, banks, tx, tx_history),
        };
        match failure {
            None => done.push(tx),
            Some(_) if !run.is_complete && !tx_history.is_aborted() => open += 1,
            Some(failure) => failed.push((tx, failure)),
        }
    }
    if failed.len() > LISTED_MAX {
        epilogue.add_failed_requests(text::many_failed(failed.len()));
    } else {
        for &(tx, failure) in &failed {
            let name = tx_name(run.protocol, run.world, tx);
            let sentence = text::failed(&name, failure, abort_reason(run, tx));
            if matches!(failure, Failure::Unfinished { .. } | Failure::Pending(_)) {
                epilogue.set_violation_text(&[RESOLVED], &sentence);
            }
            epilogue.add_failed_requests(sentence);
        }
    }
    if pointless > 0 {
        epilogue.add_failed_requests(text::pointless(pointless));
    }
    match done[..] {
        // The failures and their harm need the room.
        _ if !failed.is_empty() => {}
        [] => {}
        [tx] => epilogue.add_final_state(text::done(&tx_name(run.protocol, run.world, tx))),
        _ => epilogue.add_final_state(text::many_done(done.len())),
    }
    if open > 0 {
        epilogue.add_final_state(text::open(open));
    }
}

/// Returns how the transfer fell short, or `None` if every participant has carried it out.
fn transfer_failure(run: &Run, banks: &Banks, tx: Tx, tx_history: &TxHistory) -> Option<Failure> {
    if tx_history.is_aborted() && !is_committed(run.world, tx, tx_history) {
        // Without a protocol, a rejected debit leaves a verdict but no decision.
        let is_rejected = tx_history.decisions.is_empty();
        return Some(if is_rejected { Failure::Rejected } else { Failure::Aborted });
    }
    // A node whose share is $0 has nothing to carry out.
    let own = banks.iter().filter(|(id, _)| tx_history.changes.get(id).is_some_and(|it| *it != 0));
    let applied = own.clone().filter(|(_, bank)| bank.done.get(&tx) == Some(&Decision::Commit));
    let (applied, of) = (applied.count(), own.count());
    if applied < of {
        return Some(Failure::Unfinished { applied, of });
    }
    let is_pending = |bank| run.protocol.pending_credits(bank).iter().any(|(of, _)| *of == tx);
    banks.iter().find(|(_, bank)| is_pending(bank)).map(|(id, _)| Failure::Pending(*id))
}

/// Returns the cause of the first abort of `tx`, unless that abort only passed on a decision.
fn abort_reason(run: &Run, tx: Tx) -> Option<String> {
    let mut notes = run.notes.iter().filter(|(.., note)| note.tx() == Some(tx));
    let (who, why) = notes.find_map(|(_, who, note)| match *note {
        Note::Applied { why: Why::OwnWill, .. } => Some((*who, Why::Refused(*who))),
        Note::Applied { why, .. } | Note::Verdict { why, .. } => Some((*who, why)),
        _ => None,
    })?;
    use Why::{NoAnswer, Recovered, Refused, Rejected, Terminated, TimedOut};
    match why {
        Refused(_) | TimedOut { .. } | Recovered | Rejected(_) | NoAnswer(_) => {
            Some(reason(why, Decision::Abort, Names::Words(run.protocol, run.world.history())))
        }
        Terminated => Some(took_over(who, run.protocol)),
        _ => None,
    }
}

fn add_harms(epilogue: &mut Epilogue, run: &Run, banks: &Banks) {
    let (history, initial) = (run.world.history(), initial_total(run.protocol));
    if let Some((tx, one, other)) = disagreement(run.world) {
        let name = tx_name(run.protocol, run.world, tx);
        epilogue.set_violation_text(&[AGREEMENT], &text::disagreement(&name, one, other));
    }
    if let Some(lowest) = history.lowest_balance().filter(|it| *it < 0) {
        epilogue.set_violation_text(&[OVERDRAFT], &text::overdraft(lowest));
    }
    if let Some(sum) = history.audits().iter().find(|sum| **sum != initial) {
        epilogue.set_violation_text(&[ISOLATED], &text::wrong_audit(*sum, initial));
    }
    let running = banks.iter().filter(|(id, _)| run.world.is_up(*id));
    let waiting = running.filter(|(_, bank)| bank.held.values().any(|it| it.since == Since::Vote));
    let blocked: Vec<NodeId> = waiting.map(|(id, _)| *id).collect();
    if !blocked.is_empty() {
        epilogue.set_violation_text(&[TERMINATION], &text::blocked(&blocked));
    }
}
