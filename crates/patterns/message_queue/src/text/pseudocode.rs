//! The pseudocode that is shown beside a run, adapted to the run's settings.

use crate::MessageQueue;
use crate::engine::algorithm::{Line, RULES};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

/// `crates/lesson/src/lesson/algorithm/pseudocode.rs` explains the tags, such as `# +id`.
const SHOP_AND_BROKER: &str = "
## Shop: the producer
on a new order:                             # +send-order
  number it; send Order(order)              # send-order
on Stored(count):                           # +on-stored
  confirmed = max(confirmed, count)         # on-stored
every second:                               # +resend-orders
  resend up to 12 unconfirmed orders        # resend-orders

## Broker
on Order(order):                            # +send-stored
  if its number is next:
    append to log[key mod {partitions}]     # by-key
    append to the next log                  # -by-key
  send Stored(count)                        # send-stored
on Poll:                                    # on-poll
  if not a member: add it; rebalance()      # join
  wait for a record at an offset it owns    # +send-record
  send Record(oldest, generation)           # send-record
on Commit(p, next, gen, dead):              # +send-result
  if p has moved since gen: reject          # fence
  offset[p] = next                          # set-offset
  if dead: add to dead letters, once        # add-dead-letter
  send Result                               # send-result
when a member is silent for {session}:      # +rebalance
  remove it; rebalance()                    # rebalance
rebalance():                                # +assign
  generation += 1                           # assign
  spread the partitions over the members    # +assign
  record when each partition has moved      # +assign

## Packer: each consumer
every 500 ms:                               # +heartbeat
  send Heartbeat                            # heartbeat
loop:  // resend a request after 1 s
  record = Poll()                           # poll";

const COMMIT_AFTER: &str = "
  pack, and retry on failure                # pack
  after 3 failures:                         # +dead-letter
    commit it as a dead letter; continue    # dead-letter
  Ship(order)                               # send-ship
  Commit(offset + 1, generation)            # commit";

const COMMIT_BEFORE: &str = "
  Commit(offset + 1, generation)            # commit
  if rejected: continue                     # ~commit";

const NO_QUEUE: &str = "
## Shop
on a new order:                             # +send-order
  send Order(order) to the packer, once     # send-order

## Packer
for each Order in memory:";

const ONE_TRY: &str = "
  pack                                      # pack
  on failure: drop the order; continue      # drop
  Ship(order)                               # send-ship";

const DOCK: &str = "
## Dock
on Ship(order):                             # +send-ack
  if already shipped: skip to the Ack       # dedup
  ship a parcel                             # ship
  send Ack                                  # send-ack";

pub(crate) fn algorithm(settings: &MessageQueue) -> Algorithm {
    let start = if settings.queue { SHOP_AND_BROKER } else { NO_QUEUE };
    let mut code = Pseudocode::parse(start, &RULES, settings.off);
    if settings.commits_before() {
        code.remove(Line::AddDeadLetter);
        code.append(COMMIT_BEFORE);
    }
    code.append(if settings.commits_after() { COMMIT_AFTER } else { ONE_TRY });
    code.append(DOCK);
    let replies = [Line::SendStored, Line::SendRecord, Line::SendResult, Line::SendAck];
    code.finish(replies.into_iter().fold(Lines::NONE, |all, line| all.with(line.into())))
}
