//! The pseudocode that is shown beside a run, and its rules. A rule is a line that the learner can
//! switch off to see which guarantee breaks.

use super::guarantees::{ANSWERED, CONVERGED, DURABLE, FRESH, LINEARIZABLE};
use super::text;
use super::{Contact, Handoff, Mistake, Quorum};
use crate::lesson::algorithm::{Pseudocode, rule_options};
use crate::lesson::{Algorithm, Bounds, Rule, lines};
use crate::patterns::kit::tables::{CRASH, Rules, shortest};
use crate::sim::Lines;

lines! {
    /// The named lines of the listing, in the order that exports and links use.
    pub enum Line {
        OnWrite = "on-write",
        AskFirst = "ask-first",
        NewVersion = "new-version",
        NumberOnce = "number-once",
        SendWrite = "send-write",
        WaitForW = "wait-for-w",
        KeepHint = "keep-hint",
        Confirm = "confirm",
        OnRead = "on-read",
        SendRead = "send-read",
        WaitForR = "wait-for-r",
        NewestCopy = "newest-copy",
        WriteBack = "write-back",
        ReadRepair = "read-repair",
        CountOnce = "count-once",
        GiveUp = "give-up",
        OnCopy = "on-copy",
        KeepNewest = "keep-newest",
        BreakTies = "break-ties",
        SaveFirst = "save-first",
        SendAck = "send-ack",
        SendCopy = "send-copy",
        Compare = "compare",
    }
}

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
pub(super) fn algorithm(quorum: &Quorum) -> Algorithm {
    let mut code = Pseudocode::parse(LISTING, &RULES, switched_off(quorum));
    code.add_after(Line::CountOnce, &hinted_handoff(quorum));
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
        code.add_after(Line::OnCopy, "  if HintDelivery: send HintAck");
    }
    if quorum.anti_entropy.is_none() {
        code.replace(Line::Compare, NO_ANTI_ENTROPY);
    }
    code.finish(Lines::from(Line::CountOnce).with(Line::SendAck.into()))
}

/// Returns the pseudocode of the handler that keeps and delivers hints. Its waiting time is
/// computed from `timeout` and is not a setting of its own, so it is inserted as plain text.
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

/// Returns the lines that are disabled, whether by the `off` setting, by the `mistake` setting, or
/// because an optional feature such as read repair is turned off.
pub(super) fn switched_off(quorum: &Quorum) -> Lines {
    let mistake = match quorum.mistake {
        Mistake::None => Lines::NONE,
        Mistake::CountDuplicates => Line::CountOnce.into(),
        Mistake::FirstReply => Line::NewestCopy.into(),
        Mistake::ArrivalOrder => Line::KeepNewest.into(),
        Mistake::Forgetful => Line::SaveFirst.into(),
    };
    let unless = |on: bool, line: Line| if on { Lines::NONE } else { line.into() };
    quorum
        .off
        .with(mistake)
        .with(unless(quorum.read_repair, Line::ReadRepair))
        .with(unless(quorum.write_back, Line::AskFirst))
        .with(unless(quorum.write_back, Line::WriteBack))
        .with(unless(quorum.handoff != Handoff::Off, Line::KeepHint))
        .with(unless(quorum.anti_entropy.is_some(), Line::Compare))
}

/// The values that the `off` parameter accepts in links.
pub(super) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

/// A run in which Clinic C misses a write, and its own stale copy is the first reply to a read.
const STALE_FIRST_REPLY: &str = "n=3&latency=constant&skip=all&do=0.hold.A-C.1~0.delay.A-C.2.20ms~\
                    0.delay.B-C.1.15ms~5ms.write.A.latex~30ms.read.C";

const WRITE: &[&str] = &["write.A.latex"];
const WRITE_READ: &[&str] = &["write.A.latex", "read.B"];
const TWO_WRITES: &[&str] = &["write.A.latex", "write.A.iodine"];

const WHY: Rules = Rules(text::RULES);

/// Every line that can be switched off. A rule's index is its bit in the value of the `off`
/// setting, so the order must never change.
pub(super) static RULES: [Rule; 14] = [
    Rule {
        on: Some(("write_back", "on")),
        ..WHY.rule(
            "ask-first",
            LINEARIZABLE,
            "write_back=on&latency=constant&skip=all&do=1ms.clock.A.-1s,100%~0.delay.C-A.1.80ms~\
             0.delay.C-A.2.80ms~5ms.write.C.latex~40ms.write.A.iodine~120ms.read.B",
        )
    },
    WHY.rule(
        "number-once",
        CONVERGED,
        "n=2&latency=constant&skip=all&do=0.delay.A-B.1.20ms~5ms.write.A.latex~5ms.write.A.iodine",
    ),
    Rule {
        check: shortest("n=3&off=wait-for-w", WRITE, Bounds::CALM, DURABLE, 1),
        ..WHY.rule("wait-for-w", DURABLE, "skip=all&do=5ms.write.A.latex")
    },
    Rule {
        on: Some(("handoff", "hints")),
        ..WHY.rule(
            "keep-hint",
            CONVERGED,
            "n=3&handoff=hints&read_repair=off&skip=all&\
             do=1ms.crash.C~5ms.write.A.latex~60ms.restart.C",
        )
    },
    Rule {
        check: shortest("n=2&w=1&r=2&off=wait-for-r", WRITE_READ, Bounds::CALM, FRESH, 6),
        ..WHY.rule("wait-for-r", FRESH, STALE_FIRST_REPLY)
    },
    Rule {
        off: Some(("mistake", "first-reply")),
        check: shortest("n=2&w=1&r=2&off=newest-copy", WRITE_READ, Bounds::CALM, FRESH, 8),
        ..WHY.rule("newest-copy", FRESH, STALE_FIRST_REPLY)
    },
    Rule {
        on: Some(("write_back", "on")),
        ..WHY.rule(
            "write-back",
            LINEARIZABLE,
            "n=3&read_repair=off&write_back=on&latency=constant&skip=all&do=0.hold.A-B.2~\
             0.hold.A-C.2~0.hold.A-C.4~5ms.write.A.latex~30ms.read.A~60ms.read.C~\
             85ms.deliver.A-B.2",
        )
    },
    Rule { off: Some(("read_repair", "off")), ..WHY.rule("read-repair", CONVERGED, "n=3") },
    Rule {
        off: Some(("mistake", "count-duplicates")),
        check: shortest(
            "n=3&off=count-once",
            WRITE,
            Bounds { duplicates: 1, ..Bounds::CALM },
            DURABLE,
            5,
        ),
        ..WHY.rule(
            "count-once",
            DURABLE,
            "n=2&skip=all&do=0.dup.A-A.1~1ms.crash.B~5ms.write.A.latex",
        )
    },
    Rule {
        check: shortest("n=2&off=give-up", WRITE, CRASH, ANSWERED, 6),
        ..WHY.rule("give-up", ANSWERED, "n=2&skip=all&do=1ms.crash.B~5ms.write.A.latex")
    },
    Rule {
        off: Some(("mistake", "arrival-order")),
        check: shortest("n=1&off=keep-newest", TWO_WRITES, Bounds::CALM, DURABLE, 5),
        ..WHY.rule(
            "keep-newest",
            DURABLE,
            "n=1&latency=constant&skip=all&do=0.delay.A-A.1.20ms~5ms.write.A.latex~\
             6ms.write.A.iodine",
        )
    },
    WHY.rule(
        "break-ties",
        CONVERGED,
        "n=2&latency=constant&skip=all&do=0.delay.A-B.1.9ms~5ms.write.A.latex~5ms.write.B.iodine",
    ),
    Rule {
        off: Some(("mistake", "forgetful")),
        check: shortest("n=2&r=1&w=2&off=save-first", WRITE, CRASH, DURABLE, 7),
        ..WHY.rule(
            "save-first",
            DURABLE,
            "n=1&skip=all&do=5ms.write.A.latex~20ms.crash.A~30ms.restart.A",
        )
    },
    Rule {
        on: Some(("anti_entropy", "40ms")),
        ..WHY.rule(
            "compare",
            CONVERGED,
            "read_repair=off&anti_entropy=40ms&skip=all&do=2ms.split.A,B,C.D,E~\
             6ms.write.A.latex~90ms.heal",
        )
    },
];
