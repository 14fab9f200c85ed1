//! The pseudocode that is shown beside a run, adapted to the run's settings.

use crate::engine::algorithm::{Line, RULES};
use crate::settings::{Settings, Variant};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

/// `crates/lesson/src/lesson/algorithm/pseudocode.rs` explains the tags.
const PAXOS: &str = "
## Proposer: each robot
on Propose or retry:                       # +on-propose
  ballot = my next, above any Reject's     # on-propose
  save ballot  // Mia's odd, Tom's even    # save-ballot
  send Prepare(ballot)                     # send-prepare
on Promise or Accepted:                    # on-reply
  ignore other ballots                     # this-ballot
  count each acceptor once                 # count-once
when Promises reach {q1}:                  # +on-quorum
  color = mine                             # on-quorum
  report = the highest accepted            # highest
  report = the lowest                      # -highest
  if report: color = report.color          # adopt
  send Accept(ballot, color)               # send-accept
when Accepted of one color reach {q2}:     # +paint
  paint that color                         # paint
on Reject(ballot), or after 300 ms:        # abandon
  after 6 tries: give up                   # give-up
  else: retry at once                      # retry

## Acceptor
on Prepare(b):                             # on-prepare
  if b < promised:                         # check-prepare
    return Reject(b, promised)             # ~check-prepare
  promised = b                             # promise
  save; send Promise(b, accepted)          # +promise
on Accept(b, color):                       # on-accept
  if b < promised:                         # check-accept
    return Reject(b, promised)             # ~check-accept
  promised = max(promised, b)              # raise-promise
  accepted = (b, color)                    # accept
  save; send Accepted(b, color)            # +accept
on restart:                                # on-restart
  restore promised                         # save-promise
  restore accepted                         # save-accepted";

const NAIVE: &str = "
## Proposer: each robot
on Propose or retry:                       # on-propose
  send Accept(my color)                    # send-accept
on Accepted:                               # on-reply
  ignore earlier tries                     # this-ballot
  count each acceptor once                 # count-once
when Accepted of one color reach {q2}:     # +paint
  paint that color                         # paint
after 300 ms:                              # abandon
  after 6 tries: give up                   # give-up
  else: retry at once                      # retry

## Acceptor
on Accept(color):                          # on-accept
  accepted = color                         # accept
  save; send Accepted(accepted)            # +accept";

pub(crate) fn algorithm(settings: &Settings) -> Algorithm {
    let mut code = if settings.is_paxos() {
        Pseudocode::parse(PAXOS, &RULES, settings.off)
    } else {
        Pseudocode::parse(NAIVE, &[], Lines::NONE)
    };
    if settings.protocol == Variant::First {
        code.reword(Line::Accept, "if not accepted: accepted = color");
    }
    if settings.backoff {
        code.reword(Line::Retry, "else: wait 100 to 200 ms; retry");
    }
    // When a quorum of promises is complete, the line to look at is the one that picks the color.
    code.finish(Line::SendAccept.into())
}
