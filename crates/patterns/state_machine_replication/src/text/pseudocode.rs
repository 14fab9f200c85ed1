//! The Raft pseudocode that is shown beside a run. It is adapted to the run's settings, such as
//! lease reads and snapshots.

use crate::engine::algorithm::{ALL_RULES, Line, line_set, switched_off};
use crate::{Raft, Replication};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

/// The main listing. `crates/lesson/src/lesson/algorithm/pseudocode.rs` explains the tags after
/// `#`.
const RAFT: &str = "
## Node: in every role
state, on disk:
  currentTerm = 0, votedFor = none
  log = []
state, in memory:
  role = follower
  commitIndex = 0, lastApplied = 0

on a message with a higher term:
  currentTerm = message.term                # later-term
  votedFor = none; role = follower          # +later-term

while an entry can be applied:
  wait until lastApplied < commitIndex      # committed-only
  lastApplied += 1
  request = log[lastApplied]
  if request.id in applied: skip it         # apply-once
  machine.apply(request)
  applied.add(request.id)

every {snapshot} applied entries:           # +snapshot
  snapshot = machine; log.compact()         # snapshot

## Follower: every node begins as one
on election timeout:
  timer = random({election}, {election_most}) # random-timeout
  timer = {election}                        # -random-timeout
  send PreVote; wait for a majority         # ask-first
  become a candidate

on RequestVote(m) or PreVote(m):            # on-vote
  if m.term < currentTerm: reject
  if a leader is alive: deny it             # hears-leader
  if uptime < {election}: deny it           # wait-after-restart
  if votedFor is another node: reject       # one-vote
  // by term first, then by index           # ~compare-logs
  if m.lastEntry < log.last: reject         # compare-logs
  if PreVote: reply granted; return
  votedFor = m.candidate; timer.reset()
  fsync(votedFor)                           # vote-on-disk
  reply Vote

on AppendEntries(m):                        # on-append
  if m.term < currentTerm: reject
  role = follower; timer.reset()
  if m.prevEntry not in log: reject         # entry-before
  if entries conflict: log.truncate()       # cut-on-conflict
  log.truncate(at a conflict or m.last)     # -cut-on-conflict
  log.append(new entries)                   # append-new
  commit(min(m.leaderCommit, m.last))
  fsync(log)                                # disk-first
  reply Stored(m.last)

## Candidate: asks for votes
on becoming a candidate:
  currentTerm += 1; votedFor = me           # stand
  fsync(); send RequestVote to all          # +stand

on Vote(node):
  votes.add(node)                           # win
  if votes are a majority:
    role = leader
    log.append(NO_OP)                       # empty-entry
    send AppendEntries to all

## Leader: at most one in a term
on Request(request):
  if request.id is known: reply or wait     # ~apply-once
  log.append(currentTerm, request)          # on-request
  send AppendEntries to all; fsync(log)     # +on-request

every {heartbeat}:                          # +send-heartbeat
  send AppendEntries to all                 # send-heartbeat

on Rejected(node, hint):
  move nextIndex[node] back to hint
  send AppendEntries to node

on Stored(node, index):
  matchIndex[node] = index
  n = highest index on a majority
  if log[n].term == currentTerm: commit(n)  # own-term
  commit(n)                                 # -own-term
  apply new commits; reply to clients       # answer

on Read:
  wait for a commit in currentTerm          # ~ask-before-read
  readIndex = commitIndex                   # ~ask-before-read
  wait until a majority confirms me         # ask-before-read
  wait until lastApplied >= readIndex       # ~ask-before-read
  reply machine.state

every {election_most}:                      # +quorum-check
  if no majority replied: step down         # quorum-check

on ChangeMembers(change):
  if adding: wait until it caught up        # copy-first
  wait for a commit in currentTerm          # commit-first
  wait until the last change commits        # one-change
  voters = voters.with(change)              # +new-voters
  log.append(voters)                        # new-voters
  wait until that entry commits
  if me not in voters: step down            # leave";

const LEASE: &str = "
when a majority answers a heartbeat:        # hold-lease
  start = when I sent it                    # lease-start
  start = now                               # -lease-start
  length = {election}
  length -= {drift}  // clock drift         # lease-margin
  leaseEnd = start + length                 # +hold-lease

on Read, while now < leaseEnd:              # +lease-read
  if currentTerm has a commit:              # +lease-read
    reply machine.state; return             # lease-read";

const INSTALL: &str = "
on InstallSnapshot(m):
  if m.term < currentTerm: reject
  if m.last > commitIndex:
    machine = m.state; log.compact()
  reply Stored(m.last)";

const UNREPLICATED: &str = "
## Node: each one by itself
on Request(request):
  machine.apply(request)                    # act-alone
  reply machine.state                       # +act-alone

on Read:
  reply machine.state                       # say-alone";

/// Returns the listing under these settings.
pub(crate) fn algorithm(raft: &Raft) -> Algorithm {
    let off = switched_off(raft);
    if raft.replication == Replication::None {
        return Pseudocode::<Line>::parse(UNREPLICATED, &ALL_RULES, off).finish(Lines::NONE);
    }
    let mut code = Pseudocode::parse(RAFT, &ALL_RULES, off);
    if raft.snapshot.is_some() {
        code.add_after_handler(Line::OnAppend, INSTALL);
    } else {
        code.remove(Line::Snapshot);
    }
    if raft.uses_leases() {
        code.add_after_handler(Line::OwnTerm, LEASE);
    } else {
        code.remove(Line::WaitAfterRestart);
    }
    if !raft.is_enabled(Line::QuorumCheck) {
        code.reword(Line::HearsLeader, "if PreVote and a leader is alive: reject");
    }
    if raft.force.is_none() {
        code.reword(Line::VoteOnDisk, "keep votedFor through a crash");
        code.reword(Line::DiskFirst, "keep log through a crash");
    }
    let asides =
        [Line::OnAppend, Line::DiskFirst, Line::HoldLease, Line::LeaseStart, Line::LeaseMargin];
    code.finish(line_set(asides))
}

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("candidate", "stand"),
    ("elected", "win"),
    ("through-the-log", "own-term"),
    ("follower-crashes", ""),
    ("replicates", "on-request"),
    ("majority-commits", "own-term"),
    ("same-state", "committed-only"),
    ("leader-fails", "random-timeout"),
    ("new-leader", "compare-logs"),
    ("all-is-well", "own-term"),
    ("partition", "send-heartbeat"),
    ("minority-stuck", "n = highest index on a majority"),
    ("two-leaders", "win"),
    ("gives-up", "quorum-check"),
    ("heals", "cut-on-conflict"),
    ("retry", "on-request"),
    ("consistency-first", "apply-once"),
];
