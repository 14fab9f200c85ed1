//! The pseudocode that is shown beside a run, adapted to the run's settings.

use crate::engine::algorithm::{Line, RULES};
use crate::settings::{Placement, Settings};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

const LISTING: &str = "
## App server
on View(key) or Add(key, item):             # on-request
  if a fan views the cached hot cart:       # from-cache
    show the cached items; return           # +from-cache
  node = owner(map, key)                    # +route
  send it with map.version to node          # route

owner(map, key):
  return next node clockwise of hash(key)   # owner

on Cart(items):
  show items to the shopper                 # on-cart
  if hot cart: add items to the cache       # fill-cache

on Moved(m) or NewMap(m):                   # on-moved
  if m.version > map.version: map = m       # update-map
  if Moved: route the request again         # route-again

after {timeout} without a reply:
  show \"No answer\"                          # give-up

if that node is slow again, every FETCH:
  send GetMap to the coordinator            # fetch-map
  on a new owner, route the request again   # +fetch-map

## Coordinator
on Join(node) or Leave(node):               # on-change
  wait until pending is empty               # one-at-a-time
  map = next version, with the change       # +send-map
  pending = the old and the new nodes       # +send-map
  send NewMap(map) to all                   # send-map

on Done(map.version) from node:
  pending.remove(node)                      # on-done

on GetMap:
  send NewMap(map)                          # on-get-map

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
after {resend} without Done or Ack:
  send NewMap or Handoff again              # resend
";

pub(crate) fn algorithm(settings: &Settings) -> Algorithm {
    let listing = LISTING.replace("FETCH", &settings.fetch_interval().exact().to_string());
    let mut code = Pseudocode::<Line>::parse(&listing, &RULES, settings.off);
    if settings.placement == Placement::Mod {
        code.reword(Line::Owner, "return nodes[hash(key) mod nodes.size]");
    }
    if !settings.cache {
        code.remove(Line::FromCache);
        code.remove(Line::FillCache);
    }
    // The page highlights one of these minor lines only if a step ran no other line.
    let asides = [Line::Reply, Line::SendAck, Line::Done];
    code.finish(asides.into_iter().fold(Lines::NONE, |all, line| all.with(line.into())))
}

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("virtual-nodes", "owner"),
    ("three-arcs", "send-map"),
    ("hand-off", "hand-off"),
    ("old-map", "route"),
    ("moved", "check-owner"),
    ("new-owner-waits", "wait-for-cart"),
    ("nothing-is-lost", "one-at-a-time"),
    ("hot-key", "owner"),
    ("another-node", "owner"),
    ("copy-or-split", ""),
];
