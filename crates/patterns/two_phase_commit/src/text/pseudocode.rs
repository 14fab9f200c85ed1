//! The pseudocode that the page shows for each commit protocol. The pseudocode describes only a
//! single transfer. The engine can run several transfers at once, and keeps separate votes,
//! acknowledgments and timers for each transfer.

use crate::engine::algorithm::{Line, RULES, switched_off};
use crate::{TwoPhaseCommit, Variant};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

/// Builds the pseudocode listing for the given settings.
pub(crate) fn listing(lesson: &TwoPhaseCommit) -> Algorithm {
    let text = match lesson.variant {
        Variant::None => NO_PROTOCOL,
        Variant::Saga => SAGA,
        _ => TWO_PHASE,
    };
    let mut code = Pseudocode::parse(text, &RULES, switched_off(lesson));
    match lesson.variant {
        Variant::None | Variant::Basic | Variant::Saga => {}
        Variant::PresumedAbort => presume_abort(&mut code),
        Variant::Cooperative => cooperate(&mut code, lesson),
        Variant::ThreePhase => add_third_phase(&mut code, lesson),
    }
    if lesson.is_replicated() {
        replicate(&mut code, lesson);
    }
    code.finish(Lines::from(Line::LockAgain).with(Line::KeepDecision.into()))
}

fn presume_abort(code: &mut Pseudocode<Line>) {
    code.replace_handler(Line::VoteTimeout, LAZY_ABORT);
    code.reword(Line::SendAgain, "every {retry} after a COMMIT:");
    code.replace_handler(Line::ReadLog, RESEND_COMMITS);
    code.replace_handler(Line::OnDecision, ACKNOWLEDGE_COMMITS);
}

fn cooperate(code: &mut Pseudocode<Line>, lesson: &TwoPhaseCommit) {
    let ask = "    send it to the peers, too # +ask-peers";
    code.add_after_handler(
        Line::NeverGuess,
        &format!("{} # ask-peers\n{ask}", if_asked_before(lesson)),
    );
    code.add_after_handler(Line::NeverGuess, &format!("{ANSWER_PEERS}\n  else: send InDoubt"));
}

fn add_third_phase(code: &mut Pseudocode<Line>, lesson: &TwoPhaseCommit) {
    let silence = format!("after {} of silence:", lesson.takeover_timeout().exact());
    let state = "  else if it has PRECOMMIT: send Ready\n  else: send InDoubt";
    code.replace_handler(Line::AllVotes, PRECOMMIT);
    code.replace_handler(Line::ReadLog, RECOVER_THREE_PHASE);
    code.replace_handler(Line::NeverGuess, TERMINATE);
    code.reword(Line::TakeOver, &silence);
    code.add_after_handler(Line::TakeOver, &format!("{ANSWER_PEERS}\n{state}"));
}

fn replicate(code: &mut Pseudocode<Line>, lesson: &TwoPhaseCommit) {
    let ask = "    send it to the backups, too # ~never-guess";
    code.replace_handler(Line::AllVotes, PROPOSE_COMMIT);
    // A replicated coordinator must not presume abort: a decision that is missing from its own log
    // may be in the logs of the backups.
    code.remove(Line::PresumeAbort);
    if lesson.variant != Variant::PresumedAbort {
        code.replace_handler(Line::ReadLog, RESEND_DECISIONS);
    }
    code.add_after_handler(
        Line::NeverGuess,
        &format!("{} # ~never-guess\n{ask}", if_asked_before(lesson)),
    );
    code.append(BACKUP);
}

/// Returns the `if` line that says when a participant in doubt also asks its peers or the backups.
/// Until then, it asks only the coordinator.
fn if_asked_before(lesson: &TwoPhaseCommit) -> &'static str {
    if lesson.retry > lesson.vote_timeout {
        "  if I first asked {retry} ago:"
    } else {
        "  if I first asked {vote_timeout} ago:"
    }
}

const TWO_PHASE: &str = "
## Coordinator: decides whether a transfer happens
state:
  log    // survives only after fsync
  votes  // nodes that voted yes
  acks   // nodes that acknowledged

on Transfer(src, dst, amount) or Audit:     # on-transfer
  log.append(BEGIN)                         # +send-prepare
  send Prepare(change) to all nodes         # send-prepare
  start the {vote_timeout} vote timer       # +send-prepare

on Vote(node, yes):
  votes.add(node)
  if all nodes voted yes:                   # all-votes
  if half of them did:                      # -all-votes
    log.append(COMMIT)                      # write-decision
    log.fsync()                             # commit-point
    send Commit to all nodes                # send-decision

on Vote(node, no), or vote timeout:         # vote-timeout
  if there is no decision yet:
    log.append(ABORT)                       # ^write-decision
    log.fsync()                             # ^commit-point
    send Abort to all but the no voters     # ^send-decision

every {retry} after the decision:           # send-again
  resend it to nodes that owe an Ack        # +send-again

on Ack(node):
  acks.add(node)                            # ^send-again
  if no node owes an Ack:                   # ^send-again
    log.append(END)

on DecisionRequest(node):                   # on-question
  if still deciding: return                 # +on-question
  if the log has a decision:
    send it to node
  else:                                     # +presume-abort
    send Abort to node                      # presume-abort

on restart:                                 # read-log
  for each BEGIN without END in log:        # +read-log
    if it has no decision:                  # ~read-log
      log.append(ABORT)                     # ~read-log
      log.fsync()                           # ~read-log
    send the decision to all nodes          # ~read-log

## Participant: each node with an account
state:
  balance
  log  // survives only after fsync

on Prepare(change):                         # on-prepare
  wait until the account is unlocked        # wait-for-lock
  if balance + change < 0:                  # check-money
    log.append(REFUSED); log.fsync()        # +check-money
    send Vote(me, no) and return            # +check-money
  lock the account                          # lock
  log.append(PREPARED, change)              # write-prepared
  log.fsync()                               # log-then-vote
  send Vote(me, yes)                        # send-yes

every {retry} while in doubt:               # never-guess
  send DecisionRequest(me)                  # +never-guess
  keep the lock  // never guess             # +never-guess
  abort and unlock                          # -never-guess

on Commit or Abort:                         # on-decision
  if the log has this decision:             # only-once
    send Ack(me) if it is on disk           # +only-once
    return                                  # +only-once
  if Commit: balance += change              # carry-out
  log.append(decision)                      # +carry-out
  unlock the account                        # +carry-out
  log.fsync()                               # log-then-ack
  send Ack(me)

on restart:
  if PREPARED has no decision in log:       # +lock-again
    lock the account                        # lock-again
    send DecisionRequest(me)                # ^never-guess";

// Replacement handlers for presumed abort.

const LAZY_ABORT: &str = "
on Vote(node, no), or vote timeout:         # vote-timeout
  if there is no decision yet:              # +vote-timeout
    log.append(ABORT)  // no fsync          # +vote-timeout
    send Abort to all but the no voters     # +vote-timeout";

const RESEND_COMMITS: &str = "
on restart:                                 # read-log
  for each COMMIT without END in log:       # +read-log
    send Commit to all nodes                # ~read-log";

const ACKNOWLEDGE_COMMITS: &str = "
on Commit or Abort:                         # on-decision
  if the log has this decision:             # only-once
    send Ack(me) if COMMIT is on disk       # +only-once
    return                                  # +only-once
  if Commit: balance += change              # carry-out
  log.append(decision)                      # +carry-out
  unlock the account                        # +carry-out
  if Abort: return  // no fsync, no Ack     # +carry-out
  log.fsync()                               # log-then-ack
  send Ack(me)";

// Handlers for cooperative termination and three-phase commit.

const ANSWER_PEERS: &str = "
on DecisionRequest(peer):                   # answer-peers
  if I have not voted:                      # refuse-first
    log.append(REFUSED); log.fsync()        # +refuse-first
    send Vote(me, no)  // so it aborts      # +refuse-first
  if the log has a decision: send it";

const PRECOMMIT: &str = "
on Vote(node, yes):
  votes.add(node)
  if all nodes voted yes:                   # all-votes
  if half of them did:                      # -all-votes
    log.append(PRECOMMIT); log.fsync()
    send Precommit to all nodes             # ^all-votes

on Ready from all, or after {retry}:        # all-ready
  log.append(COMMIT)                        # write-decision
  log.fsync()                               # commit-point
  send Commit to all nodes                  # send-decision";

const RECOVER_THREE_PHASE: &str = "
on Commit or Abort from a node:
  if there is no decision yet: adopt it

on restart:                                 # read-log
  for each BEGIN without END in log:        # +read-log
    if it has a decision: resend it         # ~read-log
    else if it has PRECOMMIT:               # ~read-log
      ask the nodes until one knows         # ~read-log
    else:                                   # ~read-log
      log.append(ABORT); log.fsync()        # ~read-log
      send Abort to all nodes               # ~read-log";

const TERMINATE: &str = "
on Precommit:                               # on-precommit
  if its sender was replaced: return        # +on-precommit
  log.append(PRECOMMIT); log.fsync()        # +on-precommit
  send Ready(me)                            # +on-precommit

every {retry} in doubt, if restarted:       # never-guess
  send DecisionRequest(me) to all           # +never-guess
  keep the lock  // never guess             # +never-guess
  abort and unlock                          # -never-guess

after silence:                              # take-over
  // each further node waits longer
  send DecisionRequest(me) to the peers     # +take-over
  wait until all reply, at most {retry}     # +take-over
  if one of us has PRECOMMIT:               # one-precommitted
    send Precommit to those without it      # ~one-precommitted
    wait until Ready, at most {retry}       # ~one-precommitted
    commit; send Commit to all              # ~one-precommitted
  else:                                     # none-precommitted
    abort; send Abort to all                # +none-precommitted";

// Handlers for a replicated coordinator.

const PROPOSE_COMMIT: &str = "
on Vote(node, yes):
  votes.add(node)
  if all nodes voted yes:                   # all-votes
  if half of them did:                      # -all-votes
    accept (0, COMMIT) like a backup
    send Accept(0, COMMIT) to backups       # send-accept
    resend it every {retry}
    wait until most of {coordinators} accepted # by-majority
    log.append(COMMIT)                      # write-decision
    send Commit to all nodes                # send-decision";

const RESEND_DECISIONS: &str = "
on restart:                                 # read-log
  for each decision without END in log:     # +read-log
    send it to all nodes                    # ~read-log
  // the backups finish the rest";

const BACKUP: &str = "
## Backup: keeps decisions, as the coordinator does
on Accept(ballot, decision):
  if ballot >= my highest promise:          # +keep-decision
    log.append(ACCEPTED); log.fsync()       # keep-decision
    send Accepted(ballot)

on Ballot(ballot):
  if ballot > my highest promise:
    log.append(PROMISED); log.fsync()
    send Promise(what I accepted)

on DecisionRequest(node):
  if the log has a decision:
    send it to node and return
  wait until it is my turn
  ballot = above any that I know            # take-lead
  send Ballot(ballot) to the others         # ask-majority
  wait until a majority promised            # +ask-majority
  read only my own log                      # -ask-majority
  d = the latest accepted, or ABORT         # propose-found
  send Accept(ballot, d) to all             # +propose-found
  wait until a majority accepted
  send d to node and the others";

// Complete listings for the two protocols without votes: `protocol=none` and the saga.

const NO_PROTOCOL: &str = "
## Coordinator: has no log
on Transfer(src, dst, amount):
  send Debit(amount) to src                 # send-debit

on Done for the debit:
  send Credit(amount) to dst                # send-credit

every {retry} without a reply:              # repeat-move
  resend the last message                   # +repeat-move

on Audit:
  send Read to all nodes                    # ^send-debit

## Node: each node with an account
on Debit or Credit:
  if it was handled before:
    send the same reply and return
  if balance + change < 0:                  # reject-debit
    log.append(REFUSED); log.fsync()        # +reject-debit
    send Refused and return                 # +reject-debit
  balance += change                         # change-once
  log.append(change); log.fsync()           # +change-once
  send Done                                 # send-done

on Read:
  log.append(READ); log.fsync()             # ^change-once
  send the balance that it read             # ^send-done";

const SAGA: &str = "
## Coordinator: does one step after the other
on Transfer(src, dst, amount):
  log.append(BEGIN, steps)                  # plan
  log.fsync()                               # log-then-step
  for each step, debits first:
    send Debit or Credit to its node        # send-step
    resend it every {retry} until Done
  log.append(COMMIT); log.fsync()           # all-done
  send Release to credited nodes            # +all-done

on Refused, or no Done in {vote_timeout}:   # turn-back
  log.append(ABORT); log.fsync()            # +turn-back
  give up and return                        # -turn-back
  // the last step first
  for each step that may be done:           # +send-undo
    send Undo(-change) to its node          # send-undo

every {retry} after the decision:           # repeat-undo
  resend each unanswered message            # +repeat-undo

on the reply to Undo or Release:
  if no node owes a reply:                  # ^repeat-undo
    log.append(END)

on restart:                                 # go-on
  for each BEGIN without END in log:        # +go-on
    if it has COMMIT: send Release
    else if it has ABORT: undo all steps
    else: repeat the steps

on Audit:
  send Read to all nodes                    # ^send-step

## Participant: each node with an account
on Debit or Credit:
  if it was handled before:
    send the same reply and return
  if a debit > balance - pending:           # reject-step
    log.append(REFUSED); log.fsync()        # +reject-step
    send Refused and return                 # +reject-step
  balance += change                         # do-step
  if Credit: pending += change              # pending
  log.append(change); log.fsync()           # +do-step
  send Done                                 # step-done

on Undo(change):                            # on-compensate
  if undone or refused before:              # undo-once
    send Undone and return                  # +undo-once
  if my step has not arrived:               # undo-done
    change = 0  // and never do it          # +undo-done
  balance += change; clear pending          # +on-compensate
  log.append(change); log.fsync()           # +on-compensate
  send Undone

on Release:                                 # on-release
  clear pending  // it can be spent         # +on-release
  log.append(RELEASED); log.fsync()         # +on-release
  send Done

on Read:
  log.append(READ); log.fsync()             # ^do-step
  send the balance that it read             # ^step-done";

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("debit", "send-debit"),
    ("disappears", "send-credit"),
    ("audit", ""),
    ("ask-first", "send-prepare"),
    ("check-and-lock", "lock"),
    ("promise", "send-yes"),
    ("every-vote", "write-decision"),
    ("point-of-commit", "commit-point"),
    ("commit", "carry-out"),
    ("both-or-neither", "log.append(END)"),
    ("crash-after-votes", "send-yes"),
    ("blocking", "never-guess"),
    ("abort", "read-log"),
    ("remedies", ""),
];
