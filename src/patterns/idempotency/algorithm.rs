//! Holds the pseudocode that is shown beside a run. Defines the rules, which are the lines that the
//! learner can switch off. Each rule has an explanation, an example run and a model check. The
//! check finds the shortest run that breaks a guarantee when the rule is off.

use super::Idempotency;
use super::guarantees::{LOSS_AND_CRASH, ONCE, ONE_PARCEL, PAID, PAY, SHIPPED, with_timers};
use super::settings::Backoff;
use crate::lesson::algorithm::{Pseudocode, rule_options};
use crate::lesson::{Algorithm, Rule, lines};
use crate::patterns::kit::tables::{CRASH, LOSS, Rules, TWICE, shortest};
use crate::sim::Lines;

lines! {
    /// The named lines of the pseudocode, in the order that exports and links use.
    pub enum Line {
        OnPay = "on-pay",
        NewKey = "new-key",
        SendCharge = "send-charge",
        OnTimeout = "on-timeout",
        GiveUp = "give-up",
        Backoff = "backoff",
        Jitter = "jitter",
        SameKey = "same-key",
        Retry = "retry",
        OnPaid = "on-paid",
        OnCharge = "on-charge",
        Replay = "replay",
        InProgress = "in-progress",
        ShedLoad = "shed-load",
        Start = "start",
        OnDone = "on-done",
        Charge = "charge",
        Atomic = "atomic",
        Outbox = "outbox",
        Reply = "reply",
        Relay = "relay",
        OnAck = "on-ack",
        Expire = "expire",
        OnOrder = "on-order",
        ShipOnce = "ship-once",
        Ship = "ship",
        SendAck = "send-ack",
    }
}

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
pub(super) fn algorithm(settings: &Idempotency) -> Algorithm {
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

/// The values that the `off` parameter accepts in links.
pub(super) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

const WHY: Rules = Rules(&[
    ("retry", "Networks lose requests, and only the sender can make up for that."),
    ("same-key", "The key is all that tells a retry from a new purchase."),
    ("replay", "A retry needs the first request's result, not a second charge."),
    ("in-progress", "A duplicate can arrive before the first request has stored its reply."),
    ("atomic", "A crash between two separate writes leaves a charge without its key."),
    ("outbox", "A message that is only in memory is lost in a crash, although the charge is not."),
    ("ship-once", "The outbox resends until it gets an ACK, so an order can arrive twice."),
]);

/// Every line that can be switched off. A rule's index is its bit in the value of the `off`
/// setting, so the order must never change.
pub(super) static RULES: [Rule; 7] = [
    Rule {
        check: shortest("off=retry", PAY, with_timers(LOSS), PAID, 3),
        ..WHY.rule("retry", PAID, "skip=all&do=0.drop.Ana-S.1~100ms.pay.Ana")
    },
    Rule {
        check: shortest("backoff=none&key_ttl=off&off=same-key", PAY, with_timers(LOSS), ONCE, 6),
        ..WHY.rule("same-key", ONCE, LOST_REPLY)
    },
    Rule {
        check: shortest("backoff=none&key_ttl=off&off=replay", PAY, with_timers(LOSS), ONCE, 6),
        ..WHY.rule("replay", ONCE, LOST_REPLY)
    },
    Rule {
        check: shortest("attempts=1&key_ttl=off&off=in-progress", PAY, with_timers(TWICE), ONCE, 6),
        ..WHY.rule("in-progress", ONCE, "work=2.5s&backoff=none&skip=all&do=100ms.pay.Ana")
    },
    Rule {
        check: shortest("backoff=none&key_ttl=off&off=atomic", PAY, with_timers(CRASH), ONCE, 8),
        ..WHY.rule("atomic", ONCE, "skip=all&do=100ms.pay.Ana~460ms.crash.S~800ms.restart.S")
    },
    Rule {
        check: shortest("key_ttl=off&off=outbox", PAY, LOSS_AND_CRASH, SHIPPED, 7),
        ..WHY.rule("outbox", SHIPPED, "skip=all&do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S")
    },
    Rule {
        check: shortest("key_ttl=off&off=ship-once", PAY, with_timers(TWICE), ONE_PARCEL, 6),
        ..WHY.rule("ship-once", ONE_PARCEL, "skip=all&do=0.drop.W-S.1~100ms.pay.Ana")
    },
];

const LOST_REPLY: &str = "skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana";
