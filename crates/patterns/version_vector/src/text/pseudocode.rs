//! The text of the pseudocode that the page shows, for every versioning scheme and every conflict
//! resolution rule. The rules that can be switched off are in `engine/algorithm.rs`.
//!
//! `crates/lesson/src/lesson/algorithm/pseudocode.rs` explains the `# id` markers at the ends of
//! lines.

use crate::engine::algorithm::{Line, MINOR_LINES, RULES, switched_off};
use crate::{Scheme, VersionVectors};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;

const WRITE_WITH_VECTOR: &str = "
## Warehouse: writes
state:
  versions = []  // each: vector, moves
  writes = 0
  upToDate[each peer] = true

on Receive(n) or Ship(n):                   # on-movement
  change = +n if Receive else -n            # +on-movement
  if Ship and n > stock(): reject           # check-stock
  seen = max(vectors of versions)           # say-what-you-read
  moves = the moves behind stock()          # +say-what-you-read
  seen, moves = none                        # -say-what-you-read
  write(seen, moves, change)

write(seen, moves, change):
  writes += 1                               # count-write
  vector = seen; vector[me] = writes        # +count-write
  moves.add(id = (me, writes), change)      # +count-write
  save writes to disk                       # number-once
  remove each old.vector <= vector          # replace-what-was-read
  remove all versions                       # -replace-what-was-read
  versions.add(Version(vector, moves))      # +count-write
  keep every entry of the vectors           # keep-entries
  drop the oldest entries                   # -keep-entries
  upToDate[each peer] = false               # +count-write";

const WRITE_WITH_DOT: &str = "
## Warehouse: writes
state:
  vector = [0, ..., 0]  // for the record
  versions = []  // each: dot, moves
  upToDate[each peer] = true

on Receive(n) or Ship(n):                   # on-movement
  change = +n if Receive else -n            # +on-movement
  if Ship and n > stock(): reject           # check-stock
  seen = vector                             # say-what-you-read
  moves = the moves behind stock()          # +say-what-you-read
  seen, moves = none                        # -say-what-you-read
  write(seen, moves, change)

write(seen, moves, change):
  vector = max(vector, seen)                # +count-write
  vector[me] += 1                           # +count-write
  dot = (me, vector[me])                    # count-write
  moves.add(id = dot, change)               # +count-write
  remove each version with dot in seen      # replace-what-was-read
  remove all versions                       # -replace-what-was-read
  versions.add(Version(dot, moves))         # +count-write
  keep every entry of the vector            # keep-entries
  drop the oldest entries                   # -keep-entries
  upToDate[each peer] = false               # +count-write";

const WRITE_WITH_TIME: &str = "
## Warehouse: writes
state:
  record = (opening stock, no time)
  upToDate[each peer] = true

on Receive(n) or Ship(n):                   # on-movement
  change = +n if Receive else -n            # +on-movement
  if Ship and n > record.stock: reject      # check-stock
  seen = record.stock                       # say-what-you-read
  seen = opening stock                      # -say-what-you-read
  write(seen, change)

write(seen, change):
  new = (seen + change, now())              # stamp-write
  merge(new)                                # +stamp-write
  upToDate[each peer] = false               # +stamp-write";

const SYNC: &str = "
## Warehouse: sync
on SyncNow:                                 # on-sync
  send Sync(record) to all peers            # +on-sync

about every {sync}:                         # send-again
  for each peer p:                          # +send-again
    if not upToDate[p]:                     # +send-again
      send Sync(record) to p                # +send-again

on Ack or SyncReply from p:
  if it answers my current record:
    upToDate[p] = true

on Sync or SyncReply(theirs) from p:        # on-record
  merge(theirs)                             # +on-record
  if my record changed:
    upToDate[each peer] = false
  if record == theirs: upToDate[p] = true
  if Sync and record != theirs:
    send SyncReply(record) to p             # send-merged
  else: send Ack to p                       # send-ack";

const MERGE_VECTORS: &str = "
merge(theirs):
  for new in theirs, old in versions:
    compare vectors entry by entry          # by-entry
    compare their sums                      # -by-entry
    if new <= old: drop new                 # +keep-newer
    else if old <= new: drop old            # keep-newer
  keep all that remain  // siblings         # keep-both";

const MERGE_DOTS: &str = "
merge(theirs):
  for each version on one side only:
    if its dot is in the other vector:      # +drop-replaced
      drop it  // it was replaced           # drop-replaced
  vector = max(vector, theirs.vector)       # larger-entries
  keep all that remain  // siblings         # keep-both";

const MERGE_TIMES: &str = "
merge(new):
  if concurrent: keep both versions         # keep-both
  if new.time > record.time: take new       # later-time
  if equal: take the later writer ID        # break-ties";

const CLERK: &str = "
## Clerk: works through a warehouse
on Read(w):                                 # on-look
  send Get to w                             # +on-look
  remember the GetReply as seen             # +on-look

on Receive(w, n) or Ship(w, n):             # on-book
  send Put(id, seen, change) to w           # +on-book

## Warehouse: requests of clerks
on Get: send GetReply(record)

on Put(id, seen, change):
  if id is not done yet:                    # book-once
    write it on top of seen
  send PutReply(id)";

/// Builds the listing for the given settings.
pub(crate) fn listing(lesson: &VersionVectors) -> Algorithm {
    let (write, merge) = match lesson.scheme {
        Scheme::VersionVector => (WRITE_WITH_VECTOR, MERGE_VECTORS),
        Scheme::Dotted => (WRITE_WITH_DOT, MERGE_DOTS),
        Scheme::LastWriterWins => (WRITE_WITH_TIME, MERGE_TIMES),
    };
    let mut code = Pseudocode::<Line>::parse(write, &RULES, switched_off(lesson));
    code.append(SYNC);
    code.append(merge);
    if lesson.sync.is_none() {
        code.reword(Line::SendAgain, "periodically:");
    }
    if lesson.sync_period().is_none() {
        code.reword(Line::SendAck, "else if periodic: send Ack to p");
    }
    if lesson.scheme != Scheme::LastWriterWins {
        code.append(
            "stock():\n  \
               use the same rule everywhere # same-for-all\n  \
               prefer my own version # -same-for-all",
        );
        code.append(resolution(lesson.resolution()));
    }
    if lesson.clerks > 0 {
        code.append(CLERK);
    }
    code.finish(MINOR_LINES)
}

fn resolution(line: Line) -> &'static str {
    match line {
        Line::FirstWarehouse => "  return the first warehouse's stock # first-warehouse",
        Line::HighestStock => "  return max(stocks of versions) # highest-stock",
        Line::ShowAll => "  return all  // a person decides # show-all",
        _ => {
            "  moves = union(moves of versions) # +movements-once\n  \
               return opening + sum(moves) # movements-once\n  \
               return sum(stocks) # -movements-once"
        }
    }
}

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("own-entry", "count-write"),
    ("fork", "count-write"),
    ("descends", "replace-what-was-read"),
    ("sends-record", "on-sync"),
    ("compared", "keep-both"),
    ("join", "movements-once"),
    ("spreads", "send-merged"),
    ("next-write", "replace-what-was-read"),
    ("partition", ""),
    ("first-sale", "check-stock"),
    ("second-sale", "check-stock"),
    ("too-late", "movements-once"),
    ("coordinate", ""),
];
