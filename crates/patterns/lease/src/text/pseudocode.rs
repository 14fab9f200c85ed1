//! The pseudocode of the nodes, the coordinators and the store, which is shown beside a run. It
//! changes with the settings.

use crate::engine::algorithm::{Line, RULES, switched_off};
use crate::{Keeping, Lease};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;

/// Returns the pseudocode for these settings.
pub(crate) fn listing(lease: &Lease) -> Algorithm {
    let text = if lease.is_leased() { LEASES } else { NO_LEASES };
    let mut code = Pseudocode::parse(text, &RULES, switched_off(lease));
    if lease.is_leased() {
        adapt_to_settings(&mut code, lease);
    }
    code.finish(Line::Margin.into())
}

fn adapt_to_settings(code: &mut Pseudocode<Line>, lease: &Lease) {
    if lease.deadline >= lease.lease {
        code.replace(Line::Margin, "  term = {lease}  // no margin");
    }
    if !lease.fencing {
        code.remove(Line::RememberToken);
        code.replace_handler(Line::SetPrice, UNFENCED_WRITE);
    }
    match lease.keeping {
        Keeping::Single => {}
        Keeping::Durable => {
            code.replace(Line::Grant, DURABLE_GRANT);
            code.replace(Line::WaitAfterCrash, DURABLE_RESTART);
        }
        Keeping::Replicated => {
            code.reword(Line::Ask, "send Acquire to all 3");
            code.reword(Line::Renew, "send Renew(token) to all 3");
            code.reword(Line::OnGrant, "on Grant(t) from 2 of 3:");
            code.remove(Line::GrowingToken);
            code.replace(Line::Grant, PROMISE);
            code.add_after_handler(Line::Ask, ON_PROMISE);
            code.add_after_handler(Line::OnAcquire, ON_CONFIRM);
            code.replace_handler(Line::OnRenew, REPLICATED_RENEW);
        }
    }
}

const LEASES: &str = "\
## Node: each node that shows the price
state:
  token = none  // of the lease I hold
  valid_until   // on my own clock
  copy = none   // of the price

request_lease():
  start = my_clock()                      # count-from-request
  if I hold no valid lease:
    send Acquire to coordinator           # ask
  else:
    send Renew(token) to coordinator      # renew
  retry after {retry} without a reply

on Grant(t):                              # on-grant
  start = my_clock()                      # -count-from-request
  term = {deadline}  // leaves a margin   # margin
  term = {lease}                          # -margin
  valid_until = start + term              # own-clock
  valid_until = sender.expires            # -own-clock
  if my_clock() >= valid_until: return
  if t is a new token:
    send Load(t) to store                 # show-new-token
    send Load() to store                  # -show-new-token
  token = t
  {renew} after asking: request_lease()

on LeaseFree, or {lease} after Denied:
  request_lease()

when my_clock() reaches valid_until,      # step-down
  or my Renew or Write is rejected:       # +step-down
  token = none                            # +step-down
  copy = none                             # +step-down
  drop writes that are not sent yet       # +step-down
  request_lease()                         # +step-down

on a request to release the lease:        # give-back
  wait for my pending writes
  token = none
  send Release to coordinator

on SetPrice(price):                       # on-update
  if I hold no valid lease:               # check-first
    reject the request and return         # ~check-first
  t = token
  work for {work}  // may pause here
  send Write(price, t) to store           # send-write

on Price(p) for Load, or OK for Write:
  copy = the loaded or written price

on GetPrice:
  if I hold a valid lease and a copy,
    and no write is pending:
    reply Price(copy)                     # show-copy
  else:
    reply Price(store.read())             # fetch

## Coordinator: grants the lease
state:
  holder = none
  expires       // on my own clock
  highest = 32  // last token, on disk

on Acquire from node:                     # on-acquire
  if another node is the holder:          # one-at-a-time
    waiting.add(node)                     # ~one-at-a-time
    reply Denied and return               # ~one-at-a-time
  highest += 1                            # growing-token
  highest = 33                            # -growing-token
  holder = node                           # +grant
  expires = my_clock() + {lease}          # +grant
  reply Grant(highest)                    # grant

on Renew(t) from node:                    # on-renew
  if node != holder or t != highest:      # no-late-renewal
    reply Denied and return               # ~no-late-renewal
  holder = node                           # -no-late-renewal
  expires = my_clock() + {lease}
  reply Grant(t)

when my_clock() reaches expires,          # expire
  or on Release from the holder:          # +expire
  holder = none                           # +expire
  send LeaseFree to all waiting nodes     # +expire

on restart:
  highest = disk.read()                   # token-survives
  highest = 32                            # -token-survives
  deny all requests for {lease}           # wait-after-crash

## Store: keeps the price
state:
  price = $100
  highest  // highest token seen          # ~remember-token

on Load(token):
  highest = max(highest, token)           # remember-token
  reply Price(price)

on Write(new_price, token):
  if token < highest:                     # reject-lower
    reply Rejected and return             # ~reject-lower
  highest = max(highest, token)           # ^remember-token
  price = new_price                       # set-price
  reply OK                                # +set-price";

const UNFENCED_WRITE: &str = "\
on Write(new_price, token):
  price = new_price  // for any token     # set-price
  reply OK                                # +set-price";

const DURABLE_GRANT: &str = "
  holder = node                           # +grant
  disk.write(holder, highest)  // fsync   # +grant
  expires = my_clock() + {lease}          # +grant
  reply Grant(highest)                    # grant";

const DURABLE_RESTART: &str = "
  holder = the last holder on disk        # keep-after-crash
  expires = my_clock() + {lease}          # +keep-after-crash";

const PROMISE: &str = "
  holder = node                           # +grant
  expires = my_clock() + {lease}          # +grant
  reply Promise(highest)                  # grant";

const ON_PROMISE: &str = "\
on Promise(highest) from 2 of 3:          # on-promise
  t = max(all highest) + 1                # growing-token
  t = 33                                  # -growing-token
  send Confirm(t) to those who promised   # send-confirm

on Promise from 1, and Denied:
  send Release to all 3
  request_lease() after a random wait";

const ON_CONFIRM: &str = "\
on Confirm(t) from node:                  # on-confirm
  if node != holder:
    reply Denied and return
  highest = max(highest, t)
  expires = my_clock() + {lease}
  reply Grant(t)";

const REPLICATED_RENEW: &str = "\
on Renew(t) from node:                    # on-renew
  if I saw no lease since I started,
    and I am not waiting: holder = node
  if node != holder or t < highest:       # no-late-renewal
    reply Denied and return               # ~no-late-renewal
  holder = node                           # -no-late-renewal
  highest = max(highest, t)
  expires = my_clock() + {lease}
  reply Grant(t)";

const NO_LEASES: &str = "\
## Node: each node that shows the price
on SetPrice(price):
  copy = price                            # change-copy
  send Write(price) to store              # tell-store

on GetPrice:
  reply Price(copy)                       # show-own-copy

## Store: keeps a price that no node reads
on Write(new_price):
  price = new_price                       # take-price
  reply OK                                # +take-price";

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("price-drops", "change-copy"),
    ("first-trader", "show-own-copy"),
    ("second-trader", "show-own-copy"),
    ("gets-key", "growing-token"),
    ("stops-first", "margin"),
    ("holder-writes", "reject-lower"),
    ("same-price", "show-copy"),
    ("renews", "renew"),
    ("no-write", "check-first"),
    ("holder-crashes", ""),
    ("next-holder", "expire"),
    ("updates-continue", "send-write"),
    ("worst-pause", "check-first"),
    ("others-move-on", "growing-token"),
    ("old-holder", "send-write"),
    ("late-write-arrives", "reject-lower"),
    ("both-ask", "reject-lower"),
];
