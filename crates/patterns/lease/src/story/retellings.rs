//! Checks the claims of each text of the chapters against a changed run, and swaps its numbers.

use crate::Lease;
use crate::engine::message::{Note, Tenure};
use crate::engine::roles::{A, B};
use crate::engine::safety_margin::true_span;
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::run::trace::{Stretch, StretchKind};
use crate::scene::cue::{BOTH_TRADES, GRADUAL, NO_HISTORY, TIMELINE};
use crate::sim::{NodeId, Span, Status, Time};

type Now<'s> = Shot<'s, Lease>;

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| trace.with_shot(event, |it: &Lease, now| retell(it, part, now))?,
    self_placed: &[],
    layout_cues: &[BOTH_TRADES, GRADUAL, NO_HISTORY, TIMELINE],
};

fn retell(it: &Lease, part: &str, now: &Now) -> Option<Retold> {
    let told = Retold::new();
    let (has_margin, price) = (it.term() < it.lease, now.world.history().price());
    let is_safe = true_span(it.term(), it.skewed_rate_ppm()) < it.lease;
    let grants_b = |note: &Note| matches!(note, Note::Granted { to: B, token: 34 });
    let b_writes = |note: &Note| matches!(note, Note::Accepted { price: 96, token: 34, .. });
    let rejects =
        |note: &Note| matches!(note, Note::Rejected { price: 95, token: 33, highest: 34, .. });
    match part {
        "two-nodes" | "lock-with-limit" => Some(told),
        "price-drops" => told.when(price == 95),
        "first-trader" => told.quiz_if(true).when(trade(it, now, 1)? == (A, 95)),
        "second-trader" => told.when(trade(it, now, 2)? == (B, 100) && price == 95),
        "gets-key" => told.detail_if(has_margin).cues_if(has_margin).when(token(now, A)? == 33),
        "stops-first" => margin(it).when(has_margin && is_safe && token(now, A).is_some()),
        "holder-writes" => {
            let a_writes =
                |note: &Note| matches!(note, Note::Accepted { price: 95, token: 33, .. });
            told.when(it.fencing && happens(now, a_writes))
        }
        "same-price" => {
            let trades = [trade(it, now, 1)?, trade(it, now, 2)?];
            told.when(
                trades == [(A, 95), (B, 95)] && token(now, A).is_some() && token(now, B).is_none(),
            )
        }
        "renews" => {
            let first =
                now.notes().iter().find(|(.., note)| matches!(note, Note::Renewing { .. }))?;
            let told =
                told.swap("2 s", seconds(it.renew)).swap("1.3 s", time_left(now, now.event)?);
            told.detail_if(is_safe).when((first.0, first.1) == (now.event, A))
        }
        "no-write" => {
            let is_renewed =
                has_happened(now, |it| matches!(it, Note::Holds { tenure: Tenure::Renewed, .. }));
            let refuses = happens(now, |note| matches!(note, Note::NotHolder { price: 97, .. }));
            told.when(refuses && is_renewed && token(now, A).is_some())
        }
        "holder-crashes" => crash(it, now).when(token(now, A).is_some()),
        "next-holder" => {
            let told = told.swap("5 s", seconds(it.lease));
            told.when(happens(now, grants_b) && now.status(A) == Status::Down)
        }
        "updates-continue" => {
            let crashed = now.trace.record(stretch(now, StretchKind::Down(A))?.from).time;
            let held = first_time(now, |note| matches!(note, Note::Holds { token: 34, .. }))?;
            told.swap("4.1 s", seconds(held.since(crashed)))
                .when(happens(now, b_writes) && held > crashed)
        }
        "from-the-start" => {
            let is_down = |it: &Stretch| matches!(it.kind, StretchKind::Down(_));
            let is_skewed =
                now.trace.stretches.iter().any(|it| matches!(it.kind, StretchKind::Skewed(_)));
            let is_skewed = is_skewed || it.skew_ppm != 0;
            let told =
                told.swap_if(is_skewed, ", and every clock is right", "").cues_if(!is_skewed);
            told.when(!now.trace.stretches.iter().any(is_down))
        }
        "worst-pause" => told.when(now.world.node(A).client()?.is_writing()),
        "others-move-on" => {
            let left = time_left(now, stretch(now, StretchKind::Paused(A))?.from)?;
            told.swap("2.3 s", left)
                .when(has_happened(now, b_writes) && now.status(A) == Status::Paused)
        }
        "old-holder" => {
            let pause = stretch(now, StretchKind::Paused(A))?;
            let [from, to] = [pause.from, pause.to?].map(|event| now.trace.record(event).time);
            let sends = happens(now, |note| matches!(note, Note::Writing { token: 33, .. }));
            let told = told.swap("7 s", seconds(to.since(from)));
            told.quiz_if(it.fencing && price == 96).when(sends && has_happened(now, grants_b))
        }
        "late-write-arrives" => told.when(happens(now, rejects) && price == 96),
        "both-ask" => {
            let prices = [trade(it, now, 1)?.1, trade(it, now, 2)?.1];
            told.when(prices == [96, 96] && has_happened(now, rejects))
        }
        _ => None,
    }
}

fn margin(it: &Lease) -> Retold {
    let (term, slowed) = (it.term(), true_span(it.term(), 600_000));
    let is_a_third = (3 * term.0).abs_diff(2 * it.lease.0) < it.lease.0 / 10;
    let told = Retold::new().swap("5.5 s", seconds(slowed)).swap("3.3 s", term);
    told.swap("5 s", it.lease).detail_if(is_a_third)
}

fn crash(it: &Lease, now: &Now) -> Retold {
    let mut notes = now.notes().iter().rev();
    let renewal = notes.find(|(.., note)| matches!(note, Note::Extended { to: A, .. }));
    let granted = first_time(now, |note| matches!(note, Note::Holds { token: 34, .. }));
    let Some(((renewal, ..), granted)) = renewal.zip(granted) else { return Retold::new() };
    let whole = |span: Span| (span.0 + 500_000) / 1_000_000;
    let age = whole(now.now().since(now.trace.record(*renewal).time));
    let wait = whole(granted.since(now.now()));
    let told = Retold::new().swap("4 s", Span::seconds(wait)).swap("1 s", Span::seconds(age));
    told.swap("5 s", seconds(it.lease)).quiz_if(age > 0 && wait > 1)
}

/// Rounds to tenths of a second, or to milliseconds below one second.
fn seconds(span: Span) -> Span {
    let unit = if span < Span::seconds(1) { 1_000 } else { 100_000 };
    Span((span.0 + unit / 2) / unit * unit)
}

/// Returns the time for which Node A may use its lease, as of `event`, if any is left.
fn time_left(now: &Now, event: u32) -> Option<Span> {
    let window = now.world.node(A).client()?.holding?.window;
    let clock = now.trace.stage().clocks(event)[A.index()];
    window.is_open(clock).then(|| seconds(window.left(clock)))
}

/// Returns the token of the lease that `node` got last, unless it has given that lease up.
fn token(now: &Now, node: NodeId) -> Option<u32> {
    now.latest_note(|who, note| match note {
        Note::Holds { token, .. } if who == node => Some(Some(*token)),
        Note::Lost { .. } if who == node => Some(None),
        _ => None,
    })?
}

/// Returns the node and the price of the latest purchase by the trader with this number.
fn trade(it: &Lease, now: &Now, trader: u16) -> Option<(NodeId, i64)> {
    now.latest_note(|who, note| match note {
        Note::Traded { at, price, .. } if who == it.trader_id(trader) => Some((*at, *price)),
        _ => None,
    })
}

fn stretch<'s>(now: &Now<'s>, kind: StretchKind) -> Option<&'s Stretch> {
    now.trace.stretches.iter().find(|it| it.kind == kind)
}

fn happens(now: &Now, is_wanted: impl Fn(&Note) -> bool) -> bool {
    now.note_now(|_, note| is_wanted(note).then_some(())).is_some()
}

fn has_happened(now: &Now, is_wanted: impl Fn(&Note) -> bool) -> bool {
    now.notes().iter().any(|(.., note)| is_wanted(note))
}

/// Returns the time of the first such note in the whole run.
fn first_time(now: &Now, is_wanted: impl Fn(&Note) -> bool) -> Option<Time> {
    now.trace.with_shot(now.trace.last(), |_: &Lease, end| {
        let (event, ..) = end.notes().iter().find(|(.., note)| is_wanted(note))?;
        Some(end.trace.record(*event).time)
    })?
}
