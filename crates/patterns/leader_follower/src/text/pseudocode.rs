//! Holds the pseudocode that is shown beside a run. It changes with the settings.

use crate::LeaderFollower;
use crate::engine::algorithm::{Line, RULES, switched_off};
use crate::settings::{Reads, Replication};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;

const LISTING: &str = "
## App: on the phones of Ana and Ben
on Save(address):
  n += 1                              # +send-write
  send Write(address, n) to leader    # send-write

on Saved(pos):                        # on-saved
  session = max(session, pos)         # remember-write

on Reload:
  send Read(session) to a node        # send-read

on Value(address, pos):               # on-value
  session = max(session, pos)         # remember-read
  show address                        # +on-value

on NewLeader(node) of a newer epoch:
  leader = node                       # follow-leader

after {timeout} without a reply:
  show “No answer”                    # give-up
  if the leader was asked:            # +find-leader
    send WhoLeads to the manager      # find-leader

## Leader: Node A, until a failover
on Write(address, n) from user:
  if n <= latest[user]: return        # skip-old-write
  latest[user] = n                    # +append
  log.append(address)                 # append
  pos = end = (epoch, log.length)     # +append
  send Replicate(end, log) to all     # +append
  wait until a follower has pos       # wait-for-acks
  visible = max(visible, pos)         # +confirm
  send Saved(pos)                     # confirm

on Ack(pos) from f:
  if pos.epoch == epoch:              # on-ack
    acked[f] = max(acked[f], pos)     # +on-ack

after half the timeout:
  for f with acked[f] < end:          # +resend
    send Replicate(end, log) to f     # resend

## Node: the leader and every follower
on Replicate(pos, newLog):
  if pos.epoch < epoch:               # fence
    send Fenced(epoch); return        # ~fence
  see(pos.epoch)
  if pos > end:                       # only-newer
    log = newLog                      # apply
    end = visible = pos               # +apply
  send Ack(end)                       # send-ack

on Read(session):
  wait until visible >= session       # wait-for-position
  send Value(log[visible], visible)   # send-value

on NewEpoch(e):
  see(e); send Report(e, end)         # on-epoch

see(e), also on Fenced(e):
  if e > epoch:
    epoch = e; isLeader = false       # step-down

on Promote(e), if e == epoch:
  isLeader = true                     # on-promote
  end = (epoch, log.length)           # +on-promote
  send Replicate(end, log) to all     # +on-promote

## Failover manager
on Failover:
  epoch += 1                          # new-epoch
  send NewEpoch(epoch) to all nodes   # +new-epoch
  wait for all Reports but one        # collect
  best = node with the highest end    # promote-newest
  best = first node to reply          # -promote-newest
  send Promote(epoch) to best         # promote
  send NewLeader(best) to the users   # +promote

on WhoLeads:
  if a crash interrupted the failover # +repeat
    before it chose best: return      # +repeat
  repeat the failover’s latest step   # repeat
";

pub(crate) fn listing(config: &LeaderFollower) -> Algorithm {
    let mut code = Pseudocode::parse(LISTING, &RULES, switched_off(config));
    if config.replication == Replication::Sync {
        code.reword(Line::WaitForAcks, "wait until all followers have pos");
    }
    if config.reads == Reads::Leader {
        code.reword(Line::SendRead, "send Read(session) to the leader");
    }
    code.finish(Line::SendAck.into())
}

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("remembers-position", "remember-write"),
    ("falls-behind", "confirm"),
    ("read-waits-for-write", "wait-for-position"),
    ("reading-moves-session", "remember-read"),
    ("both-see-elm", "wait-for-position"),
    ("fails-too-soon", "confirm"),
    ("follower-takes-over", "promote-newest"),
    ("saved-change-is-gone", "wait-for-position"),
    ("old-leader-returns", ""),
    ("old-leader-forgets", "step-down"),
    ("second-copy", "wait-for-acks"),
    ("consistent-or-available", ""),
];
