//! The pseudocode that is shown beside a run, adapted to the run's settings.

use crate::Caching;
use crate::engine::algorithm::{Line, RULES};
use crate::settings::OnWrite;
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

/// The listing with leases. `crates/lesson/src/lesson/algorithm/pseudocode.rs` explains the tags.
const WITH_CACHE: &str = "
## Server: Server A and Server B
on Read: send Get                        # on-read
on Hit(price): show price                # on-hit
on Miss(token): send Query               # on-miss
on Wait: after 150 ms, send Get          # on-wait
after 300 ms without a reply to Get:     # +bypass
  send Query  // no Set will follow      # bypass
on Row(price):                           # +on-row
  show price                             # on-row
  after a Miss: send Set(price, token)   # fill
after 3 s without a price: fail          # fail
on Change(price):                        # +on-change
  send Write(price)                      # on-change
  wait for Saved                         # db-first
  send Delete                            # tell-cache

## Cache
on Get:                                  # on-get
  if entry: send Hit(entry)              # hit
  else if tokens: send Wait              # wait
  else: add a token; send Miss(token)    # miss
on Set(price, token):                    # on-set
  if token not in tokens: reject         # check-token
  entry = price; clear tokens            # store
on Update(price):                        # +on-update
  entry = price; clear tokens            # on-update
on Delete:                               # +on-delete
  entry = none                           # on-delete
  clear tokens                           # revoke
when a token is 1 s old: remove it       # lease-expiry
{ttl} after each store: entry = none     # expire";

const WITHOUT_CACHE: &str = "
## Server: Server A and Server B
on Read: send Query                      # on-read
on Row(price): show price                # on-row
after 3 s without a price: fail          # fail
on Change(price): send Write(price)      # on-change";

const DATABASE: &str = "
## Database
on Query: join the queue                 # on-query
after 100 ms at its head:                # +answer
  send Row(price)                        # answer
on a new Write(price):                   # +save
  save price; send Saved                 # save";

/// Returns the pseudocode, without the lines that these settings do not use.
pub(crate) fn algorithm(settings: &Caching) -> Algorithm {
    let listing = if settings.cache { WITH_CACHE } else { WITHOUT_CACHE };
    let mut code = Pseudocode::parse(listing, &RULES, settings.off);
    code.append(DATABASE);
    if !settings.cache {
        return code.finish(Lines::NONE);
    }
    if !settings.leases {
        remove_leases(&mut code);
    }
    if settings.ttl.is_none() {
        code.remove(Line::Expire);
    }
    if settings.on_write != OnWrite::Delete {
        code.remove(Line::DbFirst);
        code.replace_handler(Line::OnDelete, "");
    }
    if settings.on_write != OnWrite::Update {
        code.remove(Line::OnUpdate);
    }
    match settings.on_write {
        OnWrite::Delete => {}
        OnWrite::Update => code.reword(Line::TellCache, "once Saved: send Update(price)"),
        OnWrite::Nothing => code.remove(Line::TellCache),
    }
    code.finish(Lines::NONE)
}

fn remove_leases(code: &mut Pseudocode<Line>) {
    for line in [Line::OnWait, Line::Wait, Line::CheckToken, Line::Revoke, Line::LeaseExpiry] {
        code.remove(line);
    }
    code.reword(Line::OnMiss, "on Miss: send Query");
    code.reword(Line::Fill, "after a Miss: send Set(price)");
    code.reword(Line::Miss, "else: send Miss");
    code.reword(Line::OnSet, "on Set(price):");
    code.reword(Line::Store, "entry = price");
    code.reword(Line::OnUpdate, "entry = price");
}
