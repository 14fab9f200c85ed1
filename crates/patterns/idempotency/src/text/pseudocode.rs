//! The pseudocode that is shown beside a run, adapted to the run's settings.

use crate::Idempotency;
use crate::engine::algorithm::{Line, RULES};
use crate::settings::Backoff;
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

/// The full listing. `crates/lesson/src/lesson/algorithm/pseudocode.rs` explains the tags, such as
/// `# +id`.
const LISTING: &str = "
## Phone: each customer's app
on Pay(amount):                             # on-pay
  key = a new unique key  // on disk        # new-key
  attempt = 1                               # +on-pay
  send Charge(key, amount)                  # send-charge
after {timeout} without Paid:               # on-timeout
  if attempt == {attempts}:                 # +give-up
    show \"Result unknown\"; return         # give-up
  limit = min(8, 2^(attempt - 1)) s         # backoff
  sleep random(0, limit)                    # jitter
  attempt += 1                              # +retry
  keep the same key                         # same-key
  key = a new unique key                    # -same-key
  send Charge(key, amount)                  # retry
  show \"Result unknown\"                   # -retry
on Paid:                                    # +on-paid
  stop retrying; show \"Paid\"              # on-paid

## Payment service
on Charge(key, amount):                     # on-charge
  if key in replies:                        # replay
    send replies[key]; return               # +replay
  if key in running:                        # in-progress
    send StillRunning; return               # +in-progress
  if 4 requests are running:                # +shed-load
    send Busy; return                       # shed-load
  running.add(key); start the work          # start
when the work for key is done:              # on-done
  in one transaction:                       # +charge
    id = charges.add(amount)                # charge
    replies[key] = Paid(id)                 # atomic
    outbox.add(OrderPaid(id))               # outbox
  keep OrderPaid in memory                  # -outbox
  save key 20 ms later                      # -atomic
  running.remove(key)                       # +reply
  send OrderPaid(id); send Paid(id)         # reply
after a restart, and every second:          # +relay
  send all of outbox to the warehouse       # relay
on Ack(id):                                 # +on-ack
  outbox.remove(id)                         # on-ack
when a reply is {key_ttl} old:              # +expire
  delete replies[key]                       # expire

## Warehouse
on OrderPaid(id):                           # on-order
  if id not in seen:                        # ship-once
  always:                                   # -ship-once
    seen.add(id); ship a parcel             # ship
  send Ack(id)                              # send-ack";

/// Returns the pseudocode for these settings.
pub(crate) fn algorithm(settings: &Idempotency) -> Algorithm {
    let mut code = Pseudocode::parse(LISTING, &RULES, settings.off);
    match settings.backoff {
        Backoff::None => [Line::Backoff, Line::Jitter].into_iter().for_each(|it| code.remove(it)),
        Backoff::Doubling => code.reword(Line::Jitter, "sleep limit"),
        Backoff::Jitter => {}
    }
    if !settings.keys || settings.key_ttl.is_none() {
        code.remove(Line::Expire);
    }
    if !settings.keys {
        for line in [Line::NewKey, Line::SameKey, Line::Replay, Line::InProgress, Line::Atomic] {
            code.remove(line);
        }
        code.reword(Line::SendCharge, "send Charge(amount)");
        code.reword(Line::Retry, "send Charge(amount)");
        code.reword(Line::OnCharge, "on Charge(amount):");
        code.reword(Line::Start, "start the work");
        code.reword(Line::OnDone, "when the work is done:");
        code.replace(Line::Reply, "  send OrderPaid(id); send Paid(id) # reply");
    }
    code.finish(Lines::from(Line::Reply).with(Line::SendAck.into()))
}

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("gets-key", "new-key"),
    ("claims-key", "start"),
    ("one-transaction", "atomic"),
    ("lost-again", "backoff"),
    ("same-answer", "replay"),
    ("one-charge", "replay"),
    ("crash-between", "charge"),
    ("never-shipped", "replay"),
    ("save-the-message", "relay"),
    ("keys-expire", "expire"),
];
