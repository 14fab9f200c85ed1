//! Checks the claims of each text in the chapters against a changed run, and swaps the words that
//! have to change.

use crate::MessageQueue;
use crate::checks::guarantees::missing;
use crate::engine::message::{Customer, PackerId};
use crate::engine::note::{Cause, Note};
use crate::engine::protocol::Cluster;
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};

pub const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &MessageQueue, now| retell(it, part, now))?
    },
    self_placed: &[
        "share",
        "by-key",
        "bookmark",
        "silence",
        "catching-up",
        "takes-over",
        "resumes",
        "bad-address",
    ],
    layout_cues: &[],
};

fn retell(it: &MessageQueue, part: &str, now: &Shot<'_, MessageQueue>) -> Option<Retold> {
    let Some(broker) = now.world.broker() else {
        // None of the settings above the scene applies to the first chapter.
        return Some(Retold::new().quiz_if(true));
    };
    let note = now.note_now(|_, note| Some(*note));
    let partition_of = |customer| &broker.partitions[customer as usize % broker.partitions.len()];
    let anas = partition_of(Customer::Ana);
    // The texts call the packer that owns a customer's partition Packer 2.
    let by_owner = |customer| {
        let owner = partition_of(customer).owner?;
        Some(Retold::new().swap("Packer 2", owner).swap("packer-2", format!("packer-{}", owner.0)))
    };
    let is_taken_over = anas.owner.is_some_and(|owner| owner != PackerId(1));
    let (is_shared, is_before) = (it.partitions > 1 && it.packers > 1, it.commits_before());
    match (part, note) {
        ("producer" | "two-orders", _) => Some(Retold::new()),
        ("log", Some(Note::Appended(order, _))) => Retold::new().when(order.number == 1),
        ("share", Some(Note::Took(order))) if is_shared => {
            by_owner(Customer::Ben)?.quiz_if(true).when(order.customer == Customer::Ben)
        }
        ("share", Some(Note::Appended(order, _))) if !is_shared => {
            ben_waits(it).when(order.customer == Customer::Ben)
        }
        ("by-key", Some(Note::Appended(order, _))) => Retold::new().when(order.number == 3),
        ("bookmark", Some(Note::Committed { partition: 1, .. })) if !is_before => {
            by_owner(Customer::Ben)?.when(broker.lag() == 2)
        }
        ("bookmark", Some(Note::Shipped(order))) if is_before => {
            let early = "parcel. Before packing, it committed";
            let told = by_owner(Customer::Ben)?.swap("parcel, then commits", early);
            told.when(order.customer == Customer::Ben && broker.lag() == 2)
        }
        ("silence", Some(Note::Rebalanced { cause: Cause::Silent, generation: 2, .. })) => {
            by_owner(Customer::Ana).or_else(|| Some(no_packer_is_left()))
        }
        ("catching-up", _) => {
            let is_done = broker.lag() == 0 && missing(now.world).next().is_none();
            by_owner(Customer::Ana)?.detail_if(!is_before).when(is_taken_over && is_done)
        }
        ("long-pause", Some(Note::Rebalanced { cause: Cause::Silent, .. })) => Some(Retold::new()),
        ("takes-over", Some(Note::Committed { partition: 0, to: 2, .. })) if !is_before => {
            by_owner(Customer::Ana)?.quiz_if(true).when(is_taken_over)
        }
        ("takes-over", Some(Note::Shipped(_))) if is_before && is_taken_over => {
            let told = by_owner(Customer::Ana)?.swap("Nothing was", "The first order was");
            Some(told.swap("both orders", "only the second"))
        }
        ("resumes", Some(note)) => resumes(it, now, note),
        ("bad-address", Some(Note::Failed(_, 2))) => by_owner(Customer::Ben),
        ("bad-address", Some(Note::Failed(..))) if is_before => Some(by_owner(Customer::Ben)?.swap(
            "fails on every try. This poison message blocks the orders behind it.",
            "cannot be packed. It is committed already, so it blocks nothing, but it is [[lost]].",
        )),
        ("third-try", Some(Note::DeadLettered(_))) => by_owner(Customer::Ben),
        ("idempotent", Some(Note::Skipped(_))) => Some(Retold::new()),
        _ => None,
    }
}

fn ben_waits(settings: &MessageQueue) -> Retold {
    Retold::new()
        .swap("Packers share the work", "One packer has all the work")
        .swap_if(settings.partitions == 1, "is split into partitions", "has only one partition")
        .swap("[[Packer 2]] takes [[Ben]]’s order.", "So [[Ben]]’s order waits for [[Packer 1]].")
        .swap("packer-2", "packer-1")
}

fn no_packer_is_left() -> Retold {
    const MOVES: &str = "gives [[Ana]]’s partition to [[Packer 2]]. This is called a rebalance.";
    let waits = "removes it. No packer is left, so the orders wait in the log.";
    Retold::new().swap(MOVES, waits).swap("packer-2", "broker")
}

fn resumes(settings: &MessageQueue, now: &Shot<'_, MessageQueue>, note: Note) -> Option<Retold> {
    const REJECTS: &str = "The [[broker]] rejects its commit from generation 1, but the extra \
                           parcel has already shipped.";
    let history = now.world.history();
    let outcome = match note {
        Note::Rejected { generation: 1, .. } if history.shipped_twice.is_some() => {
            return Some(Retold::new());
        }
        Note::Rejected { generation: 1, .. } => {
            "Its parcel has shipped, but the [[broker]] rejects its commit from generation 1. So \
             the order will be handed out again."
        }
        Note::Shipped(order) if settings.commits_before() && order.number == 1 => {
            if history.overtaken.is_some() {
                "No other packer got [[Ana]]’s first order, so it ships once, but after her second."
            } else {
                "No other packer got [[Ana]]’s first order, so it ships once."
            }
        }
        _ => return None,
    };
    Some(Retold::new().swap(REJECTS, outcome).detail_if(settings.commits_after()))
}
