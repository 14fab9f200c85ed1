//! The pseudocode, and its rules. A rule is a line that the learner can switch off. It names the
//! guarantee that then breaks, a run that shows it, and a check that finds the shortest such run.

use crate::Caching;
use crate::guarantees::{BOUNDED, NO_STALE_SET, ONE_FILL};
use crate::kit::tables::shortest;
use crate::lesson::algorithm::{Pseudocode, rule_options};
use crate::lesson::{Algorithm, Rule, lines};
use crate::model_checks::{NO_FAULTS, READ_AND_WRITE, TWO_READS};
use crate::settings::OnWrite;
use crate::sim::Lines;
use pieces::rule;

lines! {
    /// The named lines of the pseudocode, in the order that exports and links use.
    pub enum Line {
        OnRead = "on-read",
        OnHit = "on-hit",
        OnMiss = "on-miss",
        OnWait = "on-wait",
        Bypass = "bypass",
        OnRow = "on-row",
        Fill = "fill",
        Fail = "fail",
        OnChange = "on-change",
        DbFirst = "db-first",
        TellCache = "tell-cache",
        OnGet = "on-get",
        Hit = "hit",
        Wait = "wait",
        Miss = "miss",
        OnSet = "on-set",
        CheckToken = "check-token",
        Store = "store",
        OnUpdate = "on-update",
        OnDelete = "on-delete",
        Revoke = "revoke",
        LeaseExpiry = "lease-expiry",
        Expire = "expire",
        OnQuery = "on-query",
        Answer = "answer",
        Save = "save",
    }
}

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
pub fn listing(settings: &Caching) -> Algorithm {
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

/// The values that the setting `off` accepts in links.
pub const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

const SLOW_FILL: &str =
    "leases=on&skip=all&do=0.delay.A-C.2.500ms~100ms.read.A~400ms.write.B.30~1s.read.B";

/// A rule's index is its bit in the value of `off`, so new rules go at the end.
pub static RULES: [Rule; 6] = [
    Rule {
        check: shortest("leases=on&off=db-first", READ_AND_WRITE, NO_FAULTS, NO_STALE_SET, 10),
        ..rule(
            "db-first",
            NO_STALE_SET,
            "Until the write is saved, a reader can refill the cache with the old price.",
            "leases=on&skip=all&do=0.delay.B-D.1.500ms~100ms.write.B.30~200ms.read.A~1s.read.A",
        )
    },
    Rule {
        check: shortest("leases=on&off=wait", TWO_READS, NO_FAULTS, ONE_FILL, 4),
        ..rule(
            "wait",
            ONE_FILL,
            "One reader is enough to refill the cache, and the others would only add load.",
            "leases=on&skip=all&do=100ms.rush.A.8",
        )
    },
    Rule {
        check: shortest("leases=on&off=check-token", READ_AND_WRITE, NO_FAULTS, NO_STALE_SET, 11),
        ..rule(
            "check-token",
            NO_STALE_SET,
            "A Set without a valid token may carry a price from before the last write.",
            SLOW_FILL,
        )
    },
    Rule {
        check: shortest("leases=on&off=revoke", READ_AND_WRITE, NO_FAULTS, NO_STALE_SET, 11),
        ..rule(
            "revoke",
            NO_STALE_SET,
            "A reader that missed before the Delete may have read the old price.",
            SLOW_FILL,
        )
    },
    // The model checker ignores durations, so it cannot check `BOUNDED`.
    rule(
        "lease-expiry",
        BOUNDED,
        "The TTL starts when a Set arrives, so the time until then needs a limit too. A crashed \
         holder would also keep every other reader waiting.",
        "leases=on&on_write=nothing&skip=all\
         &do=0.delay.A-C.2.7s~100ms.read.A~400ms.write.B.30~8s.read.B",
    ),
    rule(
        "expire",
        BOUNDED,
        "A Delete can be lost, and then only the TTL removes the stale copy.",
        "skip=all&do=0.drop.B-C.1~100ms.read.A~500ms.write.B.30~1s.read.A~7s.read.A",
    ),
];
