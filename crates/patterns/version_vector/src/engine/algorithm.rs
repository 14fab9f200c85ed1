//! The version vector rules: lines of pseudocode that the learner or a setting can switch off. Each
//! rule names the guarantee that it protects, and a run that breaks without it. Also lists the
//! minor lines, which the page avoids highlighting. The text of the lines is in
//! `text/pseudocode.rs`.
//!
//! The settings choose a versioning scheme and a way to resolve conflicts. Each of these choices
//! has its own lines. If a line does not apply under the current settings, the listing leaves it
//! out, and the learner cannot switch it off.

use crate::checks::guarantees::{
    CONVERGED, COUNTED, KEEPS, NOT_OVERSOLD, SAME, TRUE_CONFLICTS, prunes,
};
use crate::{CausalContext, Mistake, Resolve, Scheme, VersionVectors};
use lesson::algorithm::rule_options;
use lesson::kit::tables::{ONE_DUPLICATE, shortest_violation};
use lesson::{Bounds, Rule, lines};
use pieces::rule;
use sim::Lines;

lines! {
    /// The named lines of the listing, in the order that exports and links use.
    pub enum Line {
        OnMovement = "on-movement",
        CheckStock = "check-stock",
        SayWhatYouRead = "say-what-you-read",
        CountWrite = "count-write",
        StampWrite = "stamp-write",
        NumberOnce = "number-once",
        KeepEntries = "keep-entries",
        ReplaceWhatWasRead = "replace-what-was-read",
        OnSync = "on-sync",
        SendAgain = "send-again",
        OnRecord = "on-record",
        ByEntry = "by-entry",
        LargerEntries = "larger-entries",
        LaterTime = "later-time",
        KeepNewer = "keep-newer",
        DropReplaced = "drop-replaced",
        BreakTies = "break-ties",
        KeepBoth = "keep-both",
        SendMerged = "send-merged",
        SendAck = "send-ack",
        MovementsOnce = "movements-once",
        FirstWarehouse = "first-warehouse",
        HighestStock = "highest-stock",
        ShowAll = "show-all",
        SameForAll = "same-for-all",
        OnLook = "on-look",
        OnBook = "on-book",
        BookOnce = "book-once",
    }
}

/// Collects the given lines into a set.
const fn line_set<const N: usize>(lines: [Line; N]) -> Lines {
    let (mut all, mut at) = (Lines::NONE, 0);
    while at < N {
        all = all.with(Lines::at(lines[at] as u8));
        at += 1;
    }
    all
}

/// Minor lines, such as sending a reply. The page highlights one line for each step, and chooses a
/// minor line only if the step ran no other kind.
pub(crate) const MINOR_LINES: Lines = {
    use Line::{BookOnce, SameForAll, SendAck, SendMerged};
    line_set([SendMerged, SendAck, SameForAll, BookOnce]).with(RESOLUTIONS)
};
/// Lines that the plain and the dotted version vector scheme share.
const VECTOR_LINES: Lines = {
    use Line::{CountWrite, KeepEntries, ReplaceWhatWasRead, SameForAll};
    line_set([CountWrite, KeepEntries, ReplaceWhatWasRead, SameForAll]).with(RESOLUTIONS)
};
/// Lines of the plain scheme, where each version has its own vector. `NumberOnce` saves the
/// warehouse's write counter to disk. The dotted scheme does not need that line, because a dotted
/// record already holds every warehouse's write count.
const PLAIN_VECTOR_LINES: Lines = line_set([Line::NumberOnce, Line::ByEntry, Line::KeepNewer]);
/// Lines of the dotted scheme, where all versions share one vector.
const DOTTED_LINES: Lines = line_set([Line::LargerEntries, Line::DropReplaced]);
/// Lines of the last-writer-wins scheme.
const LWW_LINES: Lines = line_set([Line::StampWrite, Line::LaterTime, Line::BreakTies]);
/// The conflict resolution lines, of which only one is in use at a time.
const RESOLUTIONS: Lines = {
    use Line::{FirstWarehouse, HighestStock, MovementsOnce, ShowAll};
    line_set([MovementsOnce, FirstWarehouse, HighestStock, ShowAll])
};
/// Lines for clerks and for handling their requests.
const CLERK_LINES: Lines = line_set([Line::OnLook, Line::OnBook, Line::BookOnce]);

/// Returns the line that resolves conflicting versions, given that the lines in `off` are disabled.
///
/// Returns `MovementsOnce` whenever that line is off, whatever the `resolve` setting is. Its id
/// then stands for the replacement code, which sums the versions' stocks.
fn resolution(lesson: &VersionVectors, off: Lines) -> Line {
    match lesson.resolve {
        _ if off.intersects(Line::MovementsOnce.into()) => Line::MovementsOnce,
        Resolve::MergeMovements => Line::MovementsOnce,
        Resolve::Priority => Line::FirstWarehouse,
        Resolve::KeepHighest => Line::HighestStock,
        Resolve::KeepSiblings => Line::ShowAll,
    }
}

/// Returns the lines that do not apply under these settings, given that the lines in `off` are
/// disabled.
fn inapplicable(lesson: &VersionVectors, off: Lines) -> Lines {
    let scheme = match lesson.scheme {
        Scheme::LastWriterWins => VECTOR_LINES.with(PLAIN_VECTOR_LINES).with(DOTTED_LINES),
        Scheme::VersionVector => LWW_LINES.with(DOTTED_LINES),
        Scheme::Dotted => LWW_LINES.with(PLAIN_VECTOR_LINES),
    };
    let clerks = if lesson.clerks > 0 { Lines::NONE } else { CLERK_LINES };
    scheme.with(clerks).with(RESOLUTIONS.without(resolution(lesson, off).into()))
}

/// Returns the lines that the user has disabled, either with the `off` setting or with an
/// equivalent setting such as `sync=off`.
fn disabled_by_user(lesson: &VersionVectors) -> Lines {
    let mistake = match lesson.mistake {
        Mistake::None => Lines::NONE,
        Mistake::SumStocks => Line::MovementsOnce.into(),
        Mistake::ReplaceAll => Line::ReplaceWhatWasRead.into(),
        Mistake::PreferOwn => Line::SameForAll.into(),
        Mistake::CompareBySum => Line::ByEntry.into(),
    };
    let unless = |on: bool, line: Line| if on { Lines::NONE } else { line.into() };
    lesson
        .off
        .with(mistake)
        .with(unless(lesson.context == CausalContext::Keep, Line::SayWhatYouRead))
        .with(unless(!prunes(lesson), Line::KeepEntries))
        .with(unless(lesson.sync.is_some(), Line::SendAgain))
        .with(unless(lesson.scheme != Scheme::LastWriterWins, Line::KeepBoth))
}

/// Returns the lines that apply under these settings but are disabled.
pub(crate) fn switched_off(lesson: &VersionVectors) -> Lines {
    let off = disabled_by_user(lesson);
    off.without(inapplicable(lesson, off))
}

impl VersionVectors {
    /// Whether the given line of the algorithm is enabled.
    pub(crate) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).intersects(line.into())
    }

    /// Returns the line that derives a single stock from conflicting versions.
    pub(crate) fn resolution(&self) -> Line {
        resolution(self, switched_off(self))
    }
}

/// The values that the `off` parameter accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

/// The link query of a run with concurrent writes at two warehouses.
const CONCURRENT_WRITES: &str = "warehouses=2&skip=all&do=10ms.receive.A.20~14ms.ship.B.40";

const TWO_WRITES: &[&str] = &["receive.A.20", "receive.A.40"];
const CONFLICT: &[&str] = &["receive.A.20", "ship.B.40", "sync.A"];
const CHAIN: &[&str] = &["receive.A.20", "sync.A", "receive.B.10", "sync.B", "ship.C.30", "sync.C"];

/// Every line that can be switched off, in the order of the listing.
pub(crate) static RULES: [Rule; 11] = [
    Rule {
        check: shortest_violation(
            "opening=0&warehouses=2&sync=off&off=check-stock",
            &["ship.A.1"],
            Bounds::NO_FAULTS_OR_TIMERS,
            NOT_OVERSOLD,
            1,
        ),
        ..rule(
            "check-stock",
            NOT_OVERSOLD,
            "The check stops a warehouse from shipping what it knows is gone. Two can still \
             ship the same last item; only reserved shares prevent that (O'Neil 1986).",
            "opening=0&warehouses=2&skip=all&do=10ms.ship.A.1",
        )
    },
    Rule {
        off: Some(("context", "omit")),
        check: shortest_violation(
            "warehouses=2&sync=off&off=say-what-you-read",
            TWO_WRITES,
            Bounds::NO_FAULTS_OR_TIMERS,
            KEEPS,
            2,
        ),
        ..rule(
            "say-what-you-read",
            KEEPS,
            "A write must say which versions its author has read, or it can erase one unseen. \
             Dynamo asks for this context (DeCandia and others 2007).",
            "warehouses=2&skip=all&do=10ms.receive.A.20~14ms.receive.A.40",
        )
    },
    rule(
        "number-once",
        CONVERGED,
        "A number that is used twice makes a new write look like an old one. The database Riak \
         lost data this way (riak_kv issue 679, 2013).",
        "warehouses=2&skip=all&do=10ms.receive.A.20~20ms.sync.A~40ms.crash.A~50ms.restart.A~\
         60ms.receive.A.10",
    ),
    Rule {
        off: Some(("prune", "2")),
        check: shortest_violation(
            "sync=off&off=keep-entries",
            CHAIN,
            Bounds::NO_FAULTS_OR_TIMERS,
            TRUE_CONFLICTS,
            8,
        ),
        ..rule(
            "keep-entries",
            TRUE_CONFLICTS,
            "A vector that loses an entry no longer includes older versions. Dynamo drops the \
             oldest entries and accepts false conflicts (DeCandia and others 2007).",
            "skip=all&do=10ms.receive.A.20~20ms.sync.A~50ms.receive.B.10~60ms.sync.B~\
             90ms.ship.C.30~110ms.sync.C",
        )
    },
    Rule {
        off: Some(("mistake", "replace-all")),
        check: shortest_violation(
            "scheme=dotted&warehouses=2&clerks=1&sync=off&off=replace-what-was-read",
            &["in.K1.A.10", "in.K1.A.20"],
            Bounds::NO_FAULTS_OR_TIMERS,
            KEEPS,
            4,
        ),
        ..rule(
            "replace-what-was-read",
            KEEPS,
            "An author can replace only what was read. Everything else is the work of another \
             person (Almeida and others 2014).",
            "scheme=dotted&warehouses=2&clerks=1&skip=all&do=10ms.receive.A.20~20ms.in.K1.A.40",
        )
    },
    Rule {
        off: Some(("sync", "off")),
        ..rule(
            "send-again",
            CONVERGED,
            "A message can be lost, so a warehouse repeats its record until each of the others has \
             it (Demers and others 1987).",
            "warehouses=2&skip=all&do=10ms.receive.A.20",
        )
    },
    Rule {
        off: Some(("mistake", "compare-by-sum")),
        check: shortest_violation(
            "warehouses=2&sync=off&off=by-entry",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            KEEPS,
            4,
        ),
        ..rule(
            "by-entry",
            KEEPS,
            "A sum hides which warehouse has written: [1, 0] and [0, 1] both make 1. Only entry by \
             entry does the conflict show (Parker and others 1983).",
            CONCURRENT_WRITES,
        )
    },
    Rule {
        off: Some(("scheme", "last-writer-wins")),
        check: shortest_violation(
            "warehouses=2&sync=off&off=keep-both",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            KEEPS,
            4,
        ),
        ..rule(
            "keep-both",
            KEEPS,
            "If a clock picks the winner, confirmed writes disappear without an error. The \
             database Riak lost many in tests with this setting (Kingsbury 2013).",
            CONCURRENT_WRITES,
        )
    },
    Rule {
        off: Some(("mistake", "sum-stocks")),
        check: shortest_violation(
            "warehouses=2&sync=off&off=movements-once",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            COUNTED,
            4,
        ),
        ..rule(
            "movements-once",
            COUNTED,
            "Adding up two stocks counts their shared past twice. A merge must count each delivery \
             and shipment once (Helland and Campbell 2009).",
            CONCURRENT_WRITES,
        )
    },
    Rule {
        off: Some(("mistake", "prefer-own")),
        check: shortest_violation(
            "warehouses=2&sync=off&off=same-for-all",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            SAME,
            5,
        ),
        ..rule(
            "same-for-all",
            SAME,
            "Every warehouse resolves a conflict alone, so the rule must give the same result \
             everywhere. Bayou demands this of its merge procedures (Terry and others 1995).",
            CONCURRENT_WRITES,
        )
    },
    Rule {
        check: shortest_violation(
            "scheme=dotted&warehouses=2&clerks=1&sync=off&off=book-once",
            &["in.K1.A.20"],
            ONE_DUPLICATE,
            COUNTED,
            4,
        ),
        ..rule(
            "book-once",
            COUNTED,
            "A network may deliver a message twice. The number of the request tells that it is the \
             same movement (Helland 2012).",
            "scheme=dotted&warehouses=2&clerks=1&skip=all&do=0.dup.K1-A.1~30ms.in.K1.A.20",
        )
    },
];
