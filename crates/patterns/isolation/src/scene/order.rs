//! Decides what the inset shows: a recent deadlock, or else who waits for whom, or else why no
//! serial order fits, or else the dependencies among the latest transactions. `inset.rs` draws it.

use super::View;
use super::deadlock::Deadlock;
use crate::checks::dependencies::{Dependency, Reason, clauses, shortest_cycle};
use crate::checks::history::{Disorder, History, Record};
use crate::engine::locks::Locks;
use crate::engine::message::TxId;
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::protocol::{clerk, database, name};
use lesson::draw::Color;
use lesson::live::duration;
use sim::sorted::sort_by_key;
use sim::{Status, Time};
use std::fmt::{self, Display};

pub(crate) struct Order {
    pub(crate) title: String,
    /// The name of what went wrong, for where the title does not fit.
    pub(crate) anomaly: Option<&'static str>,
    /// Whether the only arrow is the reason for an abort, and not part of an order.
    pub(crate) explains_abort: bool,
    /// Whether the arrows are waits that their clerks have abandoned.
    pub(crate) is_past: bool,
    /// The transactions, clockwise from the left.
    pub(crate) members: Vec<TxId>,
    /// The members that are rolled back or aborted.
    pub(crate) undone: Vec<TxId>,
    pub(crate) arrows: Vec<Dependency>,
    pub(crate) verdict: String,
    pub(crate) color: Color,
}

/// Returns the tail and the head of an arrow. A wait points from the waiter to the holder.
pub(crate) fn ends(&Dependency { first, then, reason, .. }: &Dependency) -> [TxId; 2] {
    if reason == Reason::Locked { [then, first] } else { [first, then] }
}

impl Order {
    fn new(members: Vec<TxId>, arrows: Vec<Dependency>, verdict: (String, Color)) -> Order {
        Order {
            title: "If they took turns".into(),
            anomaly: None,
            explains_abort: false,
            is_past: false,
            members,
            undone: Vec::new(),
            arrows,
            verdict: verdict.0,
            color: verdict.1,
        }
    }

    pub(super) fn of(view: &View<'_>) -> Order {
        if let Some(deadlock) = &view.transcript.deadlock
            && !has_disorder_since(view, deadlock.event)
        {
            return Order::of_deadlock(view, deadlock);
        }
        let locks = &database(view.shot.world).locks;
        if !locks.waiters.is_empty() {
            return Order::of_waits(view, locks);
        }
        match &view.history.anomalies.disorder {
            Some(disorder) => Order::of_disorder(view.history, disorder),
            None => Order::of_latest(view),
        }
    }

    fn of_waits(view: &View<'_>, locks: &Locks) -> Order {
        let arrows = locks.waiters.iter().filter_map(|waiter| {
            let first = locks.holder(waiter.row)?;
            Some(Dependency { first, then: waiter.tx, row: waiter.row, reason: Reason::Locked })
        });
        let verdict = match locks.waiters.as_slice() {
            [only] if has_left(view, only.tx) => (format!("{} waited", only.tx), Color::Warn),
            [only] => (format!("{} waits", only.tx), Color::Warn),
            all if all.iter().any(|it| locks.waits_for(it.tx, it.tx)) => {
                ("Deadlock".into(), Color::Bad)
            }
            all => (format!("{} clerks wait", all.len()), Color::Warn),
        };
        let order = Order::new(latest_ids(view), arrows.collect(), verdict);
        let is_past = locks.waiters.iter().all(|it| has_left(view, it.tx));
        let title = if is_past { "Who waited?" } else { "Who waits?" };
        Order { title: title.into(), is_past, ..order }
    }

    fn of_cycle(cycle: &[Dependency], verdict: String) -> Order {
        let mut arrows = cycle.to_vec();
        // Ana keeps her place on the left.
        let leftmost = (0..arrows.len()).min_by_key(|index| ends(&arrows[*index])[0]).unwrap_or(0);
        arrows.rotate_left(leftmost);
        let members = arrows.iter().map(|arrow| ends(arrow)[0]).collect();
        Order::new(members, arrows, (verdict, Color::Bad))
    }

    fn of_deadlock(view: &View<'_>, deadlock: &Deadlock) -> Order {
        let time = view.shot.trace.record(deadlock.event).time;
        let mut order =
            Order::of_cycle(&deadlock.waits, format!("{} was aborted", deadlock.victim));
        order.title = format!("Deadlock at {}", duration(time.since(Time(0))));
        order.anomaly = Some("Deadlock");
        order.undone.push(deadlock.victim);
        order
    }

    fn of_disorder(history: &History, disorder: &Disorder) -> Order {
        if let Disorder::UndoneRead(read) = *disorder {
            let members = vec![read.first.min(read.then), read.first.max(read.then)];
            let order = Order::new(members, vec![read], ("Never committed".into(), Color::Bad));
            return Order { undone: vec![read.first], ..order };
        }
        let mut order = Order::of_cycle(disorder.dependencies(), "No order fits".into());
        if let Some((name, rows)) = anomaly(history, &order.arrows) {
            order.title = format!("{name}: {rows}");
            order.anomaly = Some(name);
        }
        order
    }

    fn of_latest(view: &View<'_>) -> Order {
        let members = latest_ids(view);
        let records: Vec<&Record> = members.iter().filter_map(|tx| view.history.get(*tx)).collect();
        let mut arrows = Vec::new();
        for first in &records {
            let others = records.iter().filter(|then| then.id != first.id);
            arrows.extend(others.filter_map(|then| arrow(first, then)));
        }
        let undone = records.iter().filter(|it| it.is_undone()).map(|it| it.id).collect();
        let verdict = undone_verdict(view.history, &records)
            .unwrap_or_else(|| order_verdict(&records, &arrows));
        let is_rejected = |it: &&Record| matches!(it.end, Some(End::Aborted(Cause::Changed(_))));
        let explains_abort = matches!(arrows[..], [Dependency { reason: Reason::Missed, .. }])
            && records.iter().any(is_rejected);
        let mut order = Order { undone, explains_abort, ..Order::new(members, arrows, verdict) };
        if explains_abort {
            order.title = "What was missed?".into();
        }
        order
    }
}

/// The sentence for screen readers. It starts with no name, or it would be that node's label.
impl Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({})", self.title, self.verdict)?;
        for arrow in clauses(&self.arrows) {
            write!(f, "; {arrow}")?;
        }
        f.write_str(".")
    }
}

/// Whether the clerk of `tx` has crashed or given up, which the database is never told.
pub(super) fn has_left(view: &View<'_>, tx: TxId) -> bool {
    let state = clerk(view.shot.world, tx.clerk);
    view.shot.status(tx.clerk) == Status::Down
        || !state.is_some_and(|it| it.latest.tx == tx && it.is_in_transaction())
}

/// Whether a transaction that has ended after `event` is part of the disorder.
fn has_disorder_since(view: &View<'_>, event: u32) -> bool {
    let Some(disorder) = &view.history.anomalies.disorder else { return false };
    let mut later = view.shot.notes().iter().rev().take_while(|(at, ..)| *at > event);
    later.any(|(_, _, Note(tx, step))| {
        matches!(step, Step::Ended(_))
            && disorder.dependencies().iter().any(|arrow| ends(arrow).contains(tx))
    })
}

/// Returns the name of a cycle of two transactions, and what sets it apart.
fn anomaly(history: &History, cycle: &[Dependency]) -> Option<(&'static str, &'static str)> {
    let [one, other] = cycle else { return None };
    let loss = history.anomalies.lost_update;
    if loss.is_some_and(|loss| [ends(one), ends(other)].contains(&ends(&loss))) {
        return Some(("Lost update", "the same row"));
    }
    let is_skew = one.reason == Reason::Missed && other.reason == Reason::Missed;
    is_skew.then_some(("Write skew", "different rows"))
}

/// Returns each clerk's latest transaction, or an unused id for a clerk who is not at work.
fn latest_ids(view: &View<'_>) -> Vec<TxId> {
    let ids = view.desks.iter().map(|desk| {
        let latest = view.history.latest_of(desk.clerk);
        let shown = latest.filter(|record| desk.state.is_some() || record.end.is_none());
        shown.map_or(TxId { clerk: desk.clerk, number: 0, attempt: 1 }, |record| record.id)
    });
    ids.collect()
}

/// An undone transaction has no place in the order, so it keeps only the arrows that explain its
/// abort, or the harm that it did.
fn arrow(first: &Record, then: &Record) -> Option<Dependency> {
    match (first.end, then.end) {
        (Some(End::Aborted(Cause::Doomed | Cause::Changed(_))), _)
        | (_, Some(End::Aborted(Cause::Doomed))) => {
            Dependency::because(Reason::Missed, first, then)
        }
        _ if then.is_undone() => None,
        _ if first.is_undone() => Dependency::read_from(first, then),
        _ => Dependency::between(first, then),
    }
}

fn undone_verdict(history: &History, records: &[&Record]) -> Option<(String, Color)> {
    let undone = records.iter().find(|record| record.is_undone())?;
    let others: Vec<&Record> = history.records.iter().filter(|it| !it.is_undone()).collect();
    Some(match undone.end? {
        End::Aborted(Cause::Doomed) => match shortest_cycle(undone, &others) {
            Some(_) => ("Cycle prevented".into(), Color::Answer),
            None => ("No cycle yet".into(), Color::Warn),
        },
        End::Aborted(Cause::Deadlock) => ("Deadlock broken".into(), Color::Warn),
        End::Aborted(_) => (format!("{} is aborted", undone.id), Color::Warn),
        End::RolledBack | End::Committed => {
            (format!("{} rolled back", undone.id), Color::MutedText)
        }
    })
}

fn order_verdict(records: &[&Record], arrows: &[Dependency]) -> (String, Color) {
    if arrows.is_empty() {
        return ("No conflict".into(), Color::MutedText);
    }
    if records.iter().any(|start| shortest_cycle(start, records).is_some()) {
        return ("Not final yet".into(), Color::Warn);
    }
    let predecessors = |tx| arrows.iter().filter(|arrow| arrow.then == tx).count();
    let successors = |tx| arrows.iter().filter(|arrow| arrow.first == tx).count();
    // For at most three transactions without a cycle, this is a topological order.
    let mut order: Vec<TxId> = records.iter().map(|record| record.id).collect();
    sort_by_key(&mut order, |tx| (predecessors(*tx), successors(*tx) == 0));
    let names: Vec<&str> = order.iter().map(|tx| name(tx.clerk)).collect();
    let is_settled = records.iter().all(|it| it.is_committed() || successors(it.id) == 0);
    let color = if is_settled { Color::Answer } else { Color::MutedText };
    (names.join(if names.len() == 2 { ", then " } else { ", " }), color)
}
