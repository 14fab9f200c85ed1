//! The pseudocode that is shown beside a run. It changes with the settings.

use crate::engine::algorithm::{Line, RULES, switched_off};
use crate::{Contact, Handoff, Quorum};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

const LISTING: &str = "
## Every clinic
state, on disk:
  copy = (\"No allergies\", v1)
  lastVersion = none

## Coordinator: the clinic where the doctor is
on ClientWrite(value):                      # on-write
  if askFirst: read {r} versions            # ask-first
  v = (now, above any version I know)       # new-version
  lastVersion = v                           # number-once
  send Write(value, v) to all {n}  // N     # send-write
  wait until replies.size >= {w}  // W      # wait-for-w
  tell the doctor \"saved\"                   # confirm

on ClientRead:                              # on-read
  send Read to all {n}  // N                # send-read
  wait until replies.size >= {r}  // R      # wait-for-r
  wait until one reply                      # -wait-for-r
  newest = max(replies, by version)         # newest-copy
  newest = the first reply                  # -newest-copy
  if writeBack: write newest to {w}         # write-back
  show newest to the doctor
  for each old reply, even a late one:      # +read-repair
    send Repair(newest) to its sender       # read-repair

on Ack or ReadReply from clinic:
  // one entry per clinic and request       # ~count-once
  replies[clinic] = message                 # count-once
  replies.add(message)                      # -count-once

after {timeout} without a quorum:           # +give-up
  tell the doctor \"outcome unknown\"         # give-up

## Replica: every clinic, also the coordinator
on Write(new) or Repair(new):               # on-copy
  a, b = new.version, copy.version
  newer = a > b                             # keep-newest
  newer = true                              # -keep-newest
  if a and b tie:                           # +break-ties
    newer = a.clinic > b.clinic             # break-ties
  if newer: copy = new; save to disk        # save-first
  if newer: copy = new                      # -save-first
  if Write: send Ack                        # send-ack

on Read:
  send ReadReply(copy)                      # send-copy

about every {anti_entropy}:                 # +compare
  if antiEntropy: sync with a clinic        # compare";

const ADD: &str = "
## Adding an entry: also at the coordinator
on ClientAdd(entry):
  newest = read as in ClientRead
  merge my own copy into newest
  chart = all entries in newest + entry
  if chart is too large: reject
  else: ClientWrite(chart), after newest";

const SIBLING_VERSION: &str = "
  v = highest number I know + 1             # new-version
  v.replaces = all versions I know          # +new-version";

const ON_SIBLINGS: &str = "
on Write(new) or Repair(new):               # on-copy
  all = siblings of copy and new            # +keep-newest
  new = all that none replaces              # keep-newest
  if new != copy:
    copy = new; save to disk                # save-first
    copy = new                              # -save-first
  if Write: send Ack                        # send-ack";

const NO_ANTI_ENTROPY: &str = "
periodically:                               # +compare
  if antiEntropy: sync with a clinic        # compare";

/// Returns the pseudocode for these settings.
pub(crate) fn listing(quorum: &Quorum) -> Algorithm {
    let mut code = Pseudocode::parse(LISTING, &RULES, switched_off(quorum));
    code.add_after_handler(Line::CountOnce, &hinted_handoff(quorum));
    if quorum.keeps_siblings() {
        code.replace(Line::NewVersion, SIBLING_VERSION);
        code.reword(Line::NewestCopy, "newest = all that none replaces");
        code.replace_handler(Line::OnCopy, ON_SIBLINGS);
    } else if !quorum.uses_timestamps() {
        code.reword(Line::NewVersion, "v = highest number I know + 1");
    }
    if quorum.contact == Contact::Quorum {
        code.reword(Line::SendWrite, "send Write(value, v) to {w} at random");
        code.reword(Line::SendRead, "send Read to {r} at random");
    }
    if quorum.handoff != Handoff::Off {
        code.reword(Line::OnCopy, "on Write, Repair or HintDelivery(new):");
        code.add_after_handler(Line::OnCopy, "  if HintDelivery: send HintAck");
    }
    if quorum.anti_entropy.is_none() {
        code.replace(Line::Compare, NO_ANTI_ENTROPY);
    }
    code.append(ADD);
    code.finish(Lines::from(Line::CountOnce).with(Line::SendAck.into()))
}

/// Returns the pseudocode that keeps and delivers hints. A hint is a write for a clinic that did
/// not answer. The waiting time is formatted here, because only settings have placeholders such as
/// `{timeout}`.
fn hinted_handoff(quorum: &Quorum) -> String {
    let keep = if quorum.handoff == Handoff::Sloppy {
        "  send Hint(c) to a fallback node      # keep-hint\n  \
           // its Ack counts in place of c's    # ~keep-hint"
    } else {
        "  if handoff: keep a Hint for c        # keep-hint"
    };
    format!(
        "after {} without an Ack from c:        # +keep-hint\n{keep}\n  \
           // HintDelivery to c until HintAck   # ~keep-hint",
        quorum.hint_interval().exact()
    )
}

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("records-allergy", "wait-for-w"),
    ("another-clinic", "send-read"),
    ("dangerous-answer", "wait-for-r"),
    ("to-every-clinic", "send-write"),
    ("three-acks", "wait-for-w"),
    ("asks-every-clinic", "send-read"),
    ("replies-disagree", "wait-for-r"),
    ("newest-wins", "newest-copy"),
    ("quorums-overlap", "wait-for-r"),
    ("read-repairs", "read-repair"),
    ("choose-quorums", "wait-for-w"),
    ("three-down", "wait-for-w"),
    ("not-undone", "give-up"),
    ("finds-allergy", "newest-copy"),
    ("disappears-again", "newest-copy"),
    ("write-back-first", "write-back"),
    ("two-writers", "keep-newest"),
];
