//! The listing beside the run: the lines that the engine asks for, and which of them are rules.

use super::guarantees::{ANSWERED, CONVERGED, DURABLE, FRESH, LINEARIZABLE};
use super::text;
use super::{Contact, Handoff, Mistake, Quorum};
use crate::lesson::algorithm::words;
use crate::lesson::{Algorithm, Bounds, Rule, lines};
use crate::patterns::kit::tables::{CRASH, Rules, shortest};
use crate::sim::Lines;

lines! {
    /// The lines of the listing, from top to bottom.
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

const LISTING: &str = "\
Coordinator: the clinic where the doctor is
 1    on write(value):
 1a ○   ask R = {r} clinics for versions
 2      version ← now, but later than any known
 3  ●   remember it: never used twice
 4      send WRITE to all N = {n} clinics
 5  ●   wait for W = {w} ACKs
 5a ○   no ACK in time: keep a HINT
 6      tell the doctor: confirmed
 7    on read:
 8      send READ to all N = {n} clinics
 9  ●   wait for R = {r} copies
10  ●   show the newest of these copies
10a ○   first write it to W = {w} clinics
11  ●   send REPAIR to old copies
12  ● count each clinic only once
13  ● after {timeout}: outcome unknown
Replica: every clinic, also the coordinator
14    on WRITE or REPAIR:
15  ●   if it is newer than my copy
16  ●   (same time: B is newer than A)
17  ●     save it to disk
18      after a WRITE, always send ACK
19    on READ: send my copy
20  ○ every {anti_entropy}: SYNC with one clinic";

/// The listing under these settings.
pub(super) fn algorithm(quorum: &Quorum) -> Algorithm {
    let mut text = LISTING.to_string();
    let mut say = |old: &str, new: &str| text = text.replace(old, new);
    if !quorum.goes_by_times() {
        say("now, but later than any known", "highest number known + 1");
        say("same time:", "same number:");
    }
    if quorum.contact == Contact::Quorum {
        say("WRITE to all N = {n} clinics", "WRITE to W = {w} clinics, by lot");
        say("READ to all N = {n} clinics", "READ to R = {r} clinics, by lot");
    }
    if quorum.handoff == Handoff::Sloppy {
        say("keep a HINT", "HINT to a stand-in");
    }
    if quorum.keeps_siblings() {
        say("if it is newer than my copy", "drop what its clinic knew of");
        say("show the newest of these copies", "show what no other replaces");
    }
    let asides = Lines::from(Line::CountOnce).with(Line::SendAck.into());
    Algorithm::read::<Line>(&text, &RULES, switched_off(quorum), asides)
}

/// The lines that do not run under these settings, by whatever words they are switched off.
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

/// The words of `off` in links.
pub(super) const WORDS: &[(&str, &str)] = &words(&RULES);

/// Clinic C has missed a write, and its own copy is the first to answer a read.
const LATE: &str = "n=3&latency=constant&skip=all&do=0.hold.A-C.1~0.delay.A-C.2.20ms~\
                    0.delay.B-C.1.15ms~5ms.write.A.latex~30ms.read.C";

const WRITE: &[&str] = &["write.A.latex"];
const WRITE_READ: &[&str] = &["write.A.latex", "read.B"];
const TWO_WRITES: &[&str] = &["write.A.latex", "write.A.iodine"];

const WHY: Rules = Rules(text::RULES);

/// Every line that can be switched off, from top to bottom.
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
        ..WHY.rule("wait-for-r", FRESH, LATE)
    },
    Rule {
        off: Some(("mistake", "first-reply")),
        check: shortest("n=2&w=1&r=2&off=newest-copy", WRITE_READ, Bounds::CALM, FRESH, 8),
        ..WHY.rule("newest-copy", FRESH, LATE)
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
