//! The sentences of the notes that depend on the settings or on the state.

use crate::MessageQueue;
use crate::engine::message::PackerId;
use crate::engine::note::{Cause, Note};
use crate::engine::protocol::Cluster;
use lesson::{Caption, caption, pluralize};
use sim::World;

/// Returns the sentence for `note`.
pub(crate) fn sentence(
    settings: &MessageQueue,
    world: &World<MessageQueue>,
    note: &Note,
) -> Caption {
    match (*note, only_member(world)) {
        // A rush has a note for each order, so it only lists them.
        (Note::Ordered(order), _) if world.history().counts.0.is_rush => {
            caption!("{order}.").list_item()
        }
        (Note::Ordered(order), _) if !settings.queue => {
            caption!("The shop sends it straight to Packer 1 as order {order}.")
        }
        (Note::Took(order), _) if settings.commits_before() => {
            caption!("It asks the broker to commit {order} first, before any packing.")
        }
        (Note::Rebalanced { packer, cause: Cause::Silent, generation }, Some(owner)) => {
            caption!(
                "It removes {packer}, so {owner} owns every partition in generation {generation}."
            )
        }
        (Note::Rebalanced { packer, cause: Cause::Joined, generation }, _) => {
            let load = world.broker().map_or(0, |broker| broker.load(packer));
            let share = pluralize(load as u32, "partition");
            caption!(
                "It takes {packer} back into the group, with {share} in generation {generation}."
            )
        }
        _ => note.caption(),
    }
}

fn only_member(world: &World<MessageQueue>) -> Option<PackerId> {
    let &[member] = world.broker()?.members.as_slice() else { return None };
    Some(member)
}
