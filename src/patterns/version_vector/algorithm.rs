//! The listing beside the run: the lines that the engine asks for, and which of them are rules.
//!
//! Every scheme has lines of its own, and so has every way to resolve a conflict. What is no part
//! of the algorithm under some settings is not listed and cannot be switched off.

use super::guarantees::{CONVERGED, COUNTED, KEEPS, NOT_OVERSOLD, SAME, TRUE_CONFLICTS, prunes};
use super::text;
use super::{CausalContext, Mistake, Resolve, Scheme, VersionVectors};
use crate::lesson::algorithm::words;
use crate::lesson::{Bounds, Rule, lines};
use crate::patterns::kit::tables::{Rules, TWICE, shortest};
use crate::sim::Lines;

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

/// These lines together.
const fn all<const N: usize>(lines: [Line; N]) -> Lines {
    let (mut all, mut at) = (Lines::NONE, 0);
    while at < N {
        all = all.with(Lines::at(lines[at] as u8));
        at += 1;
    }
    all
}

/// The lines that only accompany others.
pub(super) const ASIDES: Lines = {
    use Line::{BookOnce, SameForAll, SendAck, SendMerged};
    all([SendMerged, SendAck, SameForAll, BookOnce]).with(RESOLUTIONS)
};
/// What is in the listing only where versions have vectors.
const BY_VECTORS: Lines = {
    use Line::{CountWrite, KeepEntries, ReplaceWhatWasRead, SameForAll};
    all([CountWrite, KeepEntries, ReplaceWhatWasRead, SameForAll]).with(RESOLUTIONS)
};
/// …where each version has its own. With dots a record itself knows how far everybody has counted.
const BY_OWN_VECTORS: Lines = all([Line::NumberOnce, Line::ByEntry, Line::KeepNewer]);
/// …where one vector and dots speak for all.
const BY_DOTS: Lines = all([Line::LargerEntries, Line::DropReplaced]);
/// …where times decide.
const BY_TIMES: Lines = all([Line::StampWrite, Line::LaterTime, Line::BreakTies]);
/// The ways to resolve a conflict, of which one is in use.
const RESOLUTIONS: Lines = {
    use Line::{FirstWarehouse, HighestStock, MovementsOnce, ShowAll};
    all([MovementsOnce, FirstWarehouse, HighestStock, ShowAll])
};
/// What only clerks do, or what is done for them.
const BY_CLERKS: Lines = all([Line::OnLook, Line::OnBook, Line::BookOnce]);

/// The line by which the stock of versions in conflict is found, when `off` are switched off. Where
/// movements are not counted once, stocks are added, whatever rule is set.
fn resolution(lesson: &VersionVectors, off: Lines) -> Line {
    match lesson.resolve {
        _ if off.meets(Line::MovementsOnce.into()) => Line::MovementsOnce,
        Resolve::MergeMovements => Line::MovementsOnce,
        Resolve::Priority => Line::FirstWarehouse,
        Resolve::KeepHighest => Line::HighestStock,
        Resolve::KeepSiblings => Line::ShowAll,
    }
}

/// The lines that are no part of the algorithm under these settings, when `off` are switched off.
fn absent(lesson: &VersionVectors, off: Lines) -> Lines {
    let scheme = match lesson.scheme {
        Scheme::LastWriterWins => BY_VECTORS.with(BY_OWN_VECTORS).with(BY_DOTS),
        Scheme::VersionVector => BY_TIMES.with(BY_DOTS),
        Scheme::Dotted => BY_TIMES.with(BY_OWN_VECTORS),
    };
    let clerks = if lesson.clerks > 0 { Lines::NONE } else { BY_CLERKS };
    scheme.with(clerks).with(RESOLUTIONS.without(resolution(lesson, off).into()))
}

/// What somebody switches off, by whatever words.
fn asked(lesson: &VersionVectors) -> Lines {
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

/// The lines that do not run under these settings.
pub(super) fn switched_off(lesson: &VersionVectors) -> Lines {
    let asked = asked(lesson);
    asked.without(absent(lesson, asked))
}

impl VersionVectors {
    /// Whether this line of the algorithm is on.
    pub(super) fn keeps(&self, line: Line) -> bool {
        !switched_off(self).meets(line.into())
    }

    /// The line by which the stock of versions in conflict is found.
    pub(super) fn resolution(&self) -> Line {
        resolution(self, switched_off(self))
    }
}

/// The words of `off` in links.
pub(super) const WORDS: &[(&str, &str)] = &words(&RULES);

/// A write at each of two warehouses, neither of which knows of the other.
const APART: &str = "warehouses=2&skip=all&do=10ms.receive.A.20~14ms.ship.B.40";

const TWO_WRITES: &[&str] = &["receive.A.20", "receive.A.40"];
const CONFLICT: &[&str] = &["receive.A.20", "ship.B.40", "sync.A"];
const CHAIN: &[&str] = &["receive.A.20", "sync.A", "receive.B.10", "sync.B", "ship.C.30", "sync.C"];

const WHY: Rules = Rules(text::RULES);

/// Every line that can be switched off, from top to bottom.
pub(super) static RULES: [Rule; 11] = [
    Rule {
        check: shortest(
            "opening=0&warehouses=2&sync=off&off=check-stock",
            &["ship.A.1"],
            Bounds::CALM,
            NOT_OVERSOLD,
            1,
        ),
        ..WHY.rule("check-stock", NOT_OVERSOLD, "opening=0&warehouses=2&skip=all&do=10ms.ship.A.1")
    },
    Rule {
        off: Some(("context", "omit")),
        check: shortest(
            "warehouses=2&sync=off&off=say-what-you-read",
            TWO_WRITES,
            Bounds::CALM,
            KEEPS,
            2,
        ),
        ..WHY.rule(
            "say-what-you-read",
            KEEPS,
            "warehouses=2&skip=all&do=10ms.receive.A.20~14ms.receive.A.40",
        )
    },
    WHY.rule(
        "number-once",
        CONVERGED,
        "warehouses=2&skip=all&do=10ms.receive.A.20~20ms.sync.A~40ms.crash.A~50ms.restart.A~\
         60ms.receive.A.10",
    ),
    Rule {
        off: Some(("prune", "2")),
        check: shortest("sync=off&off=keep-entries", CHAIN, Bounds::CALM, TRUE_CONFLICTS, 8),
        ..WHY.rule(
            "keep-entries",
            TRUE_CONFLICTS,
            "skip=all&do=10ms.receive.A.20~20ms.sync.A~50ms.receive.B.10~60ms.sync.B~\
             90ms.ship.C.30~110ms.sync.C",
        )
    },
    Rule {
        off: Some(("mistake", "replace-all")),
        check: shortest(
            "scheme=dotted&warehouses=2&clerks=1&sync=off&off=replace-what-was-read",
            &["in.K1.A.10", "in.K1.A.20"],
            Bounds::CALM,
            KEEPS,
            4,
        ),
        ..WHY.rule(
            "replace-what-was-read",
            KEEPS,
            "scheme=dotted&warehouses=2&clerks=1&skip=all&do=10ms.receive.A.20~20ms.in.K1.A.40",
        )
    },
    Rule {
        off: Some(("sync", "off")),
        ..WHY.rule("send-again", CONVERGED, "warehouses=2&skip=all&do=10ms.receive.A.20")
    },
    Rule {
        off: Some(("mistake", "compare-by-sum")),
        check: shortest("warehouses=2&sync=off&off=by-entry", CONFLICT, Bounds::CALM, KEEPS, 4),
        ..WHY.rule("by-entry", KEEPS, APART)
    },
    Rule {
        off: Some(("scheme", "last-writer-wins")),
        check: shortest("warehouses=2&sync=off&off=keep-both", CONFLICT, Bounds::CALM, KEEPS, 4),
        ..WHY.rule("keep-both", KEEPS, APART)
    },
    Rule {
        off: Some(("mistake", "sum-stocks")),
        check: shortest(
            "warehouses=2&sync=off&off=movements-once",
            CONFLICT,
            Bounds::CALM,
            COUNTED,
            4,
        ),
        ..WHY.rule("movements-once", COUNTED, APART)
    },
    Rule {
        off: Some(("mistake", "prefer-own")),
        check: shortest("warehouses=2&sync=off&off=same-for-all", CONFLICT, Bounds::CALM, SAME, 5),
        ..WHY.rule("same-for-all", SAME, APART)
    },
    Rule {
        check: shortest(
            "scheme=dotted&warehouses=2&clerks=1&sync=off&off=book-once",
            &["in.K1.A.20"],
            TWICE,
            COUNTED,
            4,
        ),
        ..WHY.rule(
            "book-once",
            COUNTED,
            "scheme=dotted&warehouses=2&clerks=1&skip=all&do=0.dup.K1-A.1~30ms.in.K1.A.20",
        )
    },
];
