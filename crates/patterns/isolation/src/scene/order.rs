//! Decides what the inset shows: who waits for whom, or else why no serial order fits, or else the
//! dependencies among the clerks' latest transactions. `inset.rs` draws it.

use super::View;
use crate::checks::dependencies::{Dependency, Reason, clauses, shortest_cycle};
use crate::checks::history::{Disorder, History, Record};
use crate::draw::Color;
use crate::engine::locks::Locks;
use crate::engine::message::TxId;
use crate::engine::note::{Cause, End};
use crate::engine::protocol::{database, name};
use crate::sim::sorted::sort_by_key;
use std::fmt::{self, Display};

pub const WHO_FIRST: &str = "If they took turns";

pub struct Order {
    pub title: &'static str,
    /// The transactions, clockwise from the left.
    pub members: Vec<TxId>,
    /// The members that are rolled back or aborted.
    pub undone: Vec<TxId>,
    pub arrows: Vec<Dependency>,
    pub verdict: String,
    pub color: Color,
}

impl Order {
    pub(super) fn of(view: &View<'_>) -> Order {
        let locks = &database(view.shot.world).locks;
        if !locks.waiters.is_empty() {
            return Order::of_waits(view, locks);
        }
        match &view.history.anomalies.disorder {
            Some(disorder) => Order::of_disorder(disorder),
            None => Order::of_latest(view),
        }
    }

    fn of_waits(view: &View<'_>, locks: &Locks) -> Order {
        let arrows = locks.waiters.iter().filter_map(|waiter| {
            let first = locks.holder(waiter.row)?;
            Some(Dependency { first, then: waiter.tx, row: waiter.row, reason: Reason::Locked })
        });
        let (verdict, color) = match locks.waiters.as_slice() {
            [only] => (format!("{} waits", only.tx), Color::Warn),
            all if all.iter().any(|it| locks.waits_for(it.tx, it.tx)) => {
                ("Deadlock".into(), Color::Bad)
            }
            all => (format!("{} clerks wait", all.len()), Color::Warn),
        };
        let members = latest_ids(view);
        let arrows = arrows.collect();
        Order { title: "Who waits?", members, undone: Vec::new(), arrows, verdict, color }
    }

    fn of_disorder(disorder: &Disorder) -> Order {
        let arrows = disorder.dependencies().to_vec();
        let (verdict, undone) = match disorder {
            Disorder::Cycle(_) => ("No order fits", Vec::new()),
            Disorder::UndoneRead(read) => ("Never committed", vec![read.first]),
        };
        let mut members = undone.clone();
        members.extend(arrows.iter().map(|arrow| arrow.then));
        // Ana keeps her place on the left.
        let leftmost = (0..members.len()).min_by_key(|index| members[*index]).unwrap_or(0);
        members.rotate_left(leftmost);
        let verdict = verdict.into();
        Order { title: WHO_FIRST, members, undone, arrows, verdict, color: Color::Bad }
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
        let (verdict, color) = undone_verdict(view.history, &records)
            .unwrap_or_else(|| order_verdict(&records, &arrows));
        let is_rejected = |it: &&Record| matches!(it.end, Some(End::Aborted(Cause::Changed(_))));
        let explains_abort = matches!(arrows[..], [Dependency { reason: Reason::Missed, .. }])
            && records.iter().any(is_rejected);
        let title = if explains_abort { "What was missed?" } else { WHO_FIRST };
        Order { title, members, undone, arrows, verdict, color }
    }
}

/// The sentence for screen readers. It starts with no name, or it would be that node's label.
impl Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Order of the transactions: {}", self.verdict)?;
        for arrow in clauses(&self.arrows) {
            write!(f, "; {arrow}")?;
        }
        f.write_str(".")
    }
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
        End::RolledBack | End::Committed => (format!("{} rolled back", undone.id), Color::Soft),
    })
}

fn order_verdict(records: &[&Record], arrows: &[Dependency]) -> (String, Color) {
    if arrows.is_empty() {
        return ("No conflict".into(), Color::Soft);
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
    let color = if is_settled { Color::Answer } else { Color::Soft };
    (names.join(if names.len() == 2 { ", then " } else { ", " }), color)
}
