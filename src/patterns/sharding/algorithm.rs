//! Defines the pseudocode that is shown beside a run, and the rules that the learner can switch
//! off. Each rule has an explanation. Each rule also names the guarantee that it protects, and an
//! example run in which that guarantee breaks.

use super::guarantees::{
    ADD, DUPLICATING, FRESH, JOIN, JOINING, KEPT, LEAVE_VIEW, ONE_OWNER, SETTLED, VIEW, small,
};
use super::settings::{Placement, Settings};
use crate::lesson::algorithm::{Pseudocode, rule_options};
use crate::lesson::{Algorithm, Bounds, Rule, lines};
use crate::patterns::kit::tables::{Rules, shortest};
use crate::sim::Lines;

lines! {
    /// The named lines of the listing, in the order that exports and links use.
    pub(super) enum Line {
        OnRequest = "on-request",
        Owner = "owner",
        Route = "route",
        OnCart = "on-cart",
        OnMoved = "on-moved",
        UpdateMap = "update-map",
        RouteAgain = "route-again",
        GiveUp = "give-up",
        OnChange = "on-change",
        OnDone = "on-done",
        OneAtATime = "one-at-a-time",
        SendMap = "send-map",
        OnGet = "on-get",
        WaitForMap = "wait-for-map",
        CheckOwner = "check-owner",
        WaitForCart = "wait-for-cart",
        Apply = "apply",
        Reply = "reply",
        OnMap = "on-map",
        HandOff = "hand-off",
        SendHandoff = "send-handoff",
        OnHandoff = "on-handoff",
        ImportOnce = "import-once",
        Import = "import",
        SendAck = "send-ack",
        KeepUntilAck = "keep-until-ack",
        Done = "done",
        Resend = "resend",
    }
}

const LISTING: &str = "
## App server
on View(key) or Add(key, item):             # on-request
  node = owner(map, key)                    # +route
  send it with map.version to node          # route

owner(map, key):
  return next node clockwise of hash(key)   # owner

on Cart(items):
  show items to the shopper                 # on-cart

on Moved(m) or NewMap(m):                   # on-moved
  if m.version > map.version: map = m       # update-map
  if Moved: route the request again         # route-again

after 2 s without a reply:
  show \"No answer\"                          # give-up

## Coordinator
on Join(node) or Leave(node):               # on-change
  wait until pending is empty               # one-at-a-time
  map = next version, with the change       # +send-map
  pending = the old and the new nodes       # +send-map
  send NewMap(map) to all                   # send-map

on Done(map.version) from node:
  pending.remove(node)                      # on-done

## Node: each shard
on Get or Add (key, version):               # on-get
  wait until map.version >= version         # wait-for-map
  if owner(map, key) != me:                 # check-owner
    send Moved(map); return                 # +check-owner
  wait until its old owner has sent it      # wait-for-cart
  if Add: carts[key].add(item)              # apply
  send Cart(carts[key])                     # reply

on NewMap(m), if m is newer:                # on-map
  map = m                                   # +on-map
  expected = old owners of my new keys      # +hand-off
  for each new owner n of my old keys:      # +hand-off
    move those carts to outgoing[n]         # hand-off
    send Handoff(outgoing[n]) to n          # send-handoff

on Handoff(version, moved) from n:          # on-handoff
  wait until map.version >= version
  if same version and n in expected:        # import-once
    store moved; expected.remove(n)         # import
  send Ack(version)                         # send-ack

on Ack from n:
  delete outgoing[n], and no sooner         # keep-until-ack
  delete it on sending                      # -keep-until-ack

when expected and outgoing are empty:
  send Done(map.version)                    # done

## Coordinator and nodes
after 500 ms without Done or Ack:
  send NewMap or Handoff again              # resend
";

pub(super) fn algorithm(settings: &Settings) -> Algorithm {
    let mut code = Pseudocode::<Line>::parse(LISTING, &RULES, settings.off);
    if settings.placement == Placement::Mod {
        code.reword(Line::Owner, "return nodes[hash(key) mod nodes.size]");
    }
    let asides = [Line::Reply, Line::SendAck, Line::Done];
    code.finish(asides.into_iter().fold(Lines::NONE, |all, line| all.with(line.into())))
}

const RULE_REASONS: Rules = Rules(&[
    ("one-at-a-time", "A node cannot pass on a cart that has not reached it yet"),
    ("check-owner", "The app server's map may be stale, so the node has the last word"),
    ("wait-for-cart", "The old owner may still be answering, and the items are not here yet"),
    ("hand-off", "A new map changes where requests go, so the carts have to follow"),
    ("import-once", "A repeated handoff would replace the cart with its older contents"),
    ("keep-until-ack", "A message can be lost, so it must never hold the only copy"),
    ("resend", "One lost message would otherwise stall the move forever"),
]);

pub(super) const RULE_OPTIONS: &[(&str, &str)] = &rule_options(&RULES);

pub(super) static RULES: [Rule; 7] = [
    Rule {
        check: shortest(small!("one-at-a-time"), LEAVE_VIEW, JOINING, FRESH, 11),
        ..RULE_REASONS.rule(
            "one-at-a-time",
            FRESH,
            "skip=all&do=200ms.join.K.D~230ms.leave.K.D~800ms.view.R.63",
        )
    },
    Rule {
        check: shortest(small!("check-owner"), VIEW, JOINING, FRESH, 7),
        ..RULE_REASONS.rule(
            "check-owner",
            FRESH,
            "skip=all&do=0.drop.K-R.1~200ms.join.K.D~500ms.view.R.63",
        )
    },
    Rule {
        check: shortest(small!("wait-for-cart"), JOIN, JOINING, ONE_OWNER, 4),
        ..RULE_REASONS.rule(
            "wait-for-cart",
            ONE_OWNER,
            "skip=all&do=0.delay.K-C.1.90ms~200ms.join.K.D",
        )
    },
    Rule {
        check: shortest(small!("hand-off"), VIEW, JOINING, FRESH, 8),
        ..RULE_REASONS.rule("hand-off", FRESH, "skip=all&do=200ms.join.K.D~500ms.view.R.63")
    },
    Rule {
        check: shortest(small!("import-once"), ADD, DUPLICATING, KEPT, 12),
        ..RULE_REASONS.rule(
            "import-once",
            KEPT,
            "skip=all&do=0.drop.D-C.1~200ms.join.K.D~450ms.add.R.63.tea",
        )
    },
    Rule {
        check: shortest(small!("keep-until-ack"), JOIN, JOINING, KEPT, 4),
        ..RULE_REASONS.rule(
            "keep-until-ack",
            KEPT,
            "skip=all&do=0.drop.C-D.1~200ms.join.K.D~900ms.view.R.63",
        )
    },
    Rule {
        check: shortest(small!("resend"), JOIN, Bounds { drops: 1, ..JOINING }, SETTLED, 6),
        ..RULE_REASONS.rule("resend", SETTLED, "skip=all&do=0.drop.K-C.1~200ms.join.K.D")
    },
];
