//! The listing beside the run: the lines that the engine asks for, and which of them are rules.

use super::guarantees::{
    CRASHING, FORGETS, FRESH, HIGHEST, HOLDER, LATE, ONE, PAUSED, PROMPT, SLOW, TOKENS, counted,
    ticking,
};
use super::text;
use super::{Coordination, Keeping, Lease, Mistake};
use crate::lesson::algorithm::{Row, words};
use crate::lesson::{Algorithm, Bounds, Rule, lines};
use crate::patterns::kit::tables::{Rules, shortest};
use crate::sim::Lines;

lines! {
    /// The lines of the listing, from top to bottom.
    pub enum Line {
        CountFromRequest = "count-from-request",
        Ask = "ask",
        Renew = "renew",
        OnPromise = "on-promise",
        SendConfirm = "send-confirm",
        OnGrant = "on-grant",
        OwnClock = "own-clock",
        Margin = "margin",
        ShowNewToken = "show-new-token",
        StepDown = "step-down",
        GiveBack = "give-back",
        OnUpdate = "on-update",
        CheckFirst = "check-first",
        SendWrite = "send-write",
        ShowCopy = "show-copy",
        Fetch = "fetch",
        OnAcquire = "on-acquire",
        OneAtATime = "one-at-a-time",
        GrowingToken = "growing-token",
        Grant = "grant",
        OnConfirm = "on-confirm",
        OnRenew = "on-renew",
        NoLateRenewal = "no-late-renewal",
        Expire = "expire",
        WaitAfterCrash = "wait-after-crash",
        KeepAfterCrash = "keep-after-crash",
        TokenSurvives = "token-survives",
        RememberToken = "remember-token",
        RejectLower = "reject-lower",
        SetPrice = "set-price",
        ChangeCopy = "change-copy",
        TellStore = "tell-store",
        ShowOwnCopy = "show-own-copy",
        TakePrice = "take-price",
    }
}

const LISTING: &str = "\
Node: every node that shows the price
 1  ● start ← my own clock, before I ask
 2      no lease yet: send ACQUIRE
 3      lease held: send RENEW, every {renew}
 3a   on PROMISE from 2 of 3:
 3c     send CONFIRM(token)
 4    on GRANT(token):
 5  ●   I hold the lease until start + {deadline}
 5a ●   not the whole {lease}: clocks drift
 6  ●   if it is a new one: send LOAD(token)
 7  ● time is up, or REJECT: stop using it
 7a   asked to give it back: finish, RELEASE
 8    on “set the price”:
 9  ●   without the lease: reject the request
10      work {work}, send WRITE(price, token)
11    on PRICE?: if I hold it, show my copy
12      otherwise FETCH the price, show that
Coordinator: grants the lease
13    on ACQUIRE:
14  ●   if another node has it: send REJECT
15  ●   token ← highest token ever + 1
16      keep it for {lease}, send GRANT(token)
16a   on CONFIRM(token): the same, send GRANT
17    on RENEW: {lease} from now, send GRANT
18  ●   but if it has expired: send REJECT
19    it expires or is given back: send FREE
20  ● after a crash: wait {lease}, grant nothing
20    after a crash: keep it another {lease}
21  ● I know the highest token from my disk
Store: keeps the price
22    remember the highest token I have seen
23  ● on WRITE with a lower one: send REJECT
24    otherwise set the price, send WROTE
Node: every node for itself
 1    on “set the price”: change my own copy
 2      and send WRITE to the store
 3    on PRICE?: show my own copy
Store: keeps a price that no node reads
 4    on WRITE: set the price, send WROTE";

/// The lines of a cluster without leases, which come after all others.
const ALONE: [Line; 4] = [Line::ChangeCopy, Line::TellStore, Line::ShowOwnCopy, Line::TakePrice];

fn all(lines: impl IntoIterator<Item = Line>) -> Lines {
    lines.into_iter().fold(Lines::NONE, |all, line| all.with(line.into()))
}

/// The listing under these settings.
pub(super) fn algorithm(lease: &Lease) -> Algorithm {
    let asides = all([Line::Margin]);
    let mut listing = Algorithm::read::<Line>(LISTING, &RULES, switched_off(lease), asides);
    if !lease.keeps(Line::Margin) {
        listing.reword(Line::OwnClock, "I hold the lease until start + {lease}");
    }
    if !lease.fencing {
        listing.reword(Line::SetPrice, "on WRITE: set the price, send WROTE");
    }
    match lease.keeping {
        Keeping::Single => {}
        Keeping::Durable => listing.reword(Line::Grant, "keep it for {lease}, on disk, send GRANT"),
        Keeping::Replicated => {
            listing.reword(Line::OnGrant, "on GRANT(token) from 2 of 3:");
            listing.reword(Line::Ask, "no lease yet: send ACQUIRE to all 3");
            listing.reword(Line::GrowingToken, "token ← highest they know + 1");
            listing.reword(Line::Grant, "keep it for {lease}, send PROMISE");
            give_the_token_to_the_node(&mut listing);
        }
    }
    listing.without(unused(lease))
}

/// The lines that mean nothing under these settings.
fn unused(lease: &Lease) -> Lines {
    use Line::{
        KeepAfterCrash, Margin, OnConfirm, OnPromise, RejectLower, RememberToken, SendConfirm,
        WaitAfterCrash,
    };
    if lease.coordination == Coordination::None {
        let leased = (0..ALONE[0] as u8).map(Lines::at);
        return leased.fold(Lines::NONE, Lines::with);
    }
    let unless = |is_used: bool, lines: &[Line]| match is_used {
        true => Lines::NONE,
        false => all(lines.iter().copied()),
    };
    let is_durable = lease.keeping == Keeping::Durable;
    let is_replicated = lease.keeping == Keeping::Replicated;
    all(ALONE)
        .with(unless(is_replicated, &[OnPromise, SendConfirm, OnConfirm]))
        .with(unless(is_durable, &[KeepAfterCrash]))
        .with(unless(!is_durable, &[WaitAfterCrash]))
        .with(unless(lease.fencing, &[RememberToken, RejectLower]))
        .with(unless(lease.deadline < lease.lease, &[Margin]))
}

/// None of three coordinators need know the highest token, so the node works out its own.
fn give_the_token_to_the_node(listing: &mut Algorithm) {
    let rows = &mut listing.rows;
    let place = |rows: &[Row], line: Line| {
        let is_it = |row: &Row| matches!(row, Row::Line(it) if it.line == line.into());
        rows.iter().position(is_it).expect("every line is listed")
    };
    let mut token = rows.remove(place(rows, Line::GrowingToken));
    if let Row::Line(line) = &mut token {
        line.number = "3b".to_string();
    }
    rows.insert(place(rows, Line::SendConfirm), token);
}

/// The lines that do not run under these settings, by whatever words they are switched off.
pub(super) fn switched_off(lease: &Lease) -> Lines {
    if lease.coordination == Coordination::None {
        return Lines::NONE;
    }
    let mistake = match lease.mistake {
        Mistake::None => Lines::NONE,
        Mistake::FromAnswer => Line::CountFromRequest.into(),
        Mistake::WallClock => Line::OwnClock.into(),
        Mistake::NoWait => Line::WaitAfterCrash.into(),
        Mistake::RenewExpired => Line::NoLateRenewal.into(),
        Mistake::LowerTokens => Line::RejectLower.into(),
        Mistake::SameToken => Line::GrowingToken.into(),
    };
    lease.off.with(mistake)
}

/// The words of `off` in links.
pub(super) const WORDS: &[(&str, &str)] = &words(&RULES);

/// Node A is cut off while it holds the lease.
const CUT_OFF: &str = "latency=constant&skip=all&do=1s.cut.A-L";
/// Node A is paused between its look at the lease and its write, until Node B holds the lease.
const ASLEEP: &str = "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~8s.resume.A~\
                      9s.read.T1.B";

const WHY: Rules = Rules(text::RULES);

/// Every line that can be switched off, from top to bottom.
pub(super) static RULES: [Rule; 12] = [
    Rule {
        off: Some(("mistake", "from-answer")),
        check: shortest(
            ticking!("renew=600ms&off=count-from-request"),
            &[],
            counted(&LATE),
            ONE,
            13,
        ),
        ..WHY.rule(
            "count-from-request",
            ONE,
            "latency=constant&skip=all&do=0.delay.L-A.1.2.5s~30ms.cut.A-L",
        )
    },
    Rule {
        off: Some(("mistake", "wall-clock")),
        check: shortest(
            ticking!("renew=600ms&offset=-3s&off=own-clock"),
            &[],
            counted(&PROMPT),
            ONE,
            17,
        ),
        ..WHY.rule("own-clock", ONE, "offset=-3s&latency=constant&skip=all&do=1s.cut.A-L")
    },
    Rule {
        check: shortest(ticking!("renew=600ms&off=margin"), &[], counted(&SLOW), ONE, 18),
        ..WHY.rule("margin", ONE, "skew=-5%&latency=constant&skip=all&do=1s.cut.A-L")
    },
    WHY.rule("show-new-token", FRESH, ASLEEP),
    Rule {
        check: shortest(ticking!("renew=600ms&off=step-down"), &[], counted(&PROMPT), ONE, 18),
        ..WHY.rule("step-down", ONE, CUT_OFF)
    },
    Rule {
        check: shortest("off=check-first", &["update.B.97"], Bounds::CALM, HOLDER, 1),
        ..WHY.rule("check-first", HOLDER, "skip=all&do=1s.update.B.97")
    },
    Rule {
        check: shortest(ticking!("renew=600ms&off=one-at-a-time"), &[], counted(&PROMPT), ONE, 8),
        ..WHY.rule("one-at-a-time", ONE, "skip=all&do=1s.update.A.95")
    },
    Rule {
        off: Some(("mistake", "same-token")),
        check: shortest(
            ticking!("renew=600ms&off=growing-token"),
            &[],
            counted(&PROMPT),
            TOKENS,
            14,
        ),
        ..WHY.rule("growing-token", TOKENS, "skip=all&do=1s.crash.A")
    },
    Rule {
        off: Some(("mistake", "renew-expired")),
        check: shortest(ticking!("renew=300ms&off=no-late-renewal"), &[], counted(&LATE), ONE, 17),
        ..WHY.rule(
            "no-late-renewal",
            ONE,
            "renew=3s&retry=2.7s&latency=constant&skip=all&do=0.delay.A-L.2.2.5s~0.drop.A-L.3",
        )
    },
    Rule {
        off: Some(("mistake", "no-wait")),
        check: shortest(ticking!("renew=600ms&off=wait-after-crash"), &[], FORGETS, ONE, 8),
        ..WHY.rule("wait-after-crash", ONE, "skip=all&do=5s.crash.L~5s.restart.L")
    },
    Rule {
        check: shortest(
            ticking!("renew=600ms&off=token-survives"),
            &[],
            Bounds { crashes: 1, restarts: 1, ..counted(&CRASHING) },
            TOKENS,
            22,
        ),
        ..WHY.rule("token-survives", TOKENS, "skip=all&do=1s.crash.A~1s.crash.L~1s.restart.L")
    },
    Rule {
        off: Some(("mistake", "lower-tokens")),
        check: shortest(
            ticking!("renew=600ms&work=0&off=reject-lower"),
            &["update.A.95"],
            counted(&PAUSED),
            HIGHEST,
            17,
        ),
        ..WHY.rule("reject-lower", HIGHEST, ASLEEP)
    },
];
