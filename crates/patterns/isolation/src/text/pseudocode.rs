//! The pseudocode that is shown beside a run, adapted to the run's settings.

use crate::engine::algorithm::{Line, RULES};
use crate::settings::{Level, Settings};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

/// The listing at serializable, with locked reads and retries.
/// `crates/lesson/src/lesson/algorithm/pseudocode.rs` explains the tags.
const LISTING: &str = "
## Clerk
on a command: run it after the last reply  # on-command
on Rows or Saved: update seen              # on-rows
on Committed or RolledBack: clear seen     # on-end
sell(row, n):
  if any rows are unseen: Read them        # count
  if sum(seen) + n > 6: turn away          # turn-away
  else: send Set(row, seen[row] + n)       # sell
on Aborted, at most 3 times:               # +retry
  clear seen; replay the transaction       # retry
on a last Aborted, or 12 s of silence:     # +give-up
  skip the rest of the transaction         # give-up

## Database
on Read, Set or Add:                       # +find
  find each row's own version, or else     # +find
    the one committed at the snapshot      # find
  mark the rows found                      # mark
  mark absent rows too                     # mark-absent
  check()                                  # +mark
  Read: lock(found rows); take the newest  # lock-read
  Set, Add (stops at 0 and 9): lock(row)   # +write
    append a version; check()              # write
on Commit:                                 # +on-commit
  if doomed: abort                         # ~doomed
  else: commit; check()                    # on-commit
lock(row):
  if committed since the snapshot: abort   # first-wins
  if another transaction holds it:         # +wait
    if waiting closes a cycle: abort       # deadlock
    wait; repeat lock(row)                 # wait
on any end:                                # +unlock
  discard uncommitted versions             # +unlock
  unlock; resume waiters in order          # unlock
5 s after a reply, if still idle: abort    # idle
on restart: abort open transactions        # on-restart
check():  // X → Y: X missed Y's write
  for X → Y → Z, where Z committed first:  # +pivot
    doom Y if it is open, else X           # pivot
  if this transaction is doomed: abort     # doomed";

/// The parts that stop at a clerk, but are about a decision of the database.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("ben-counts", "find"),
    ("same-sales", "find"),
    ("ana-commits", "first-wins"),
    ("one-moment", "find"),
    ("two-moments", "find"),
    ("same-query", "find"),
    ("both-finish", "on-commit"),
];

/// Returns the pseudocode, without the lines that these settings do not use.
pub(crate) fn algorithm(settings: &Settings) -> Algorithm {
    let mut code = Pseudocode::parse(LISTING, &RULES, settings.off);
    if !settings.retry {
        code.remove(Line::Retry);
        code.replace(Line::GiveUp, WITHOUT_RETRY);
    }
    if !settings.for_update {
        code.remove(Line::LockRead);
    }
    if settings.level != Level::Serializable {
        remove_checks(&mut code);
    }
    if !settings.level.has_snapshots() {
        code.remove(Line::FirstWins);
    }
    match settings.level {
        Level::ReadUncommitted => code.reword(Line::Find, "the newest, committed or not"),
        Level::ReadCommitted => code.reword(Line::Find, "the newest committed one"),
        Level::Snapshot | Level::Serializable => {}
    }
    code.finish(Lines::from(Line::Unlock).with(Line::OnCommand.into()))
}

const WITHOUT_RETRY: &str = "
on Aborted, or 12 s of silence:            # +give-up
  skip the rest of the transaction         # give-up";

fn remove_checks(code: &mut Pseudocode<Line>) {
    for line in [Line::Mark, Line::MarkAbsent, Line::Doomed] {
        code.remove(line);
    }
    code.replace_handler(Line::Pivot, "");
    code.reword(Line::Write, "append a version");
    code.reword(Line::OnCommit, "commit its versions");
}
