//! The facts for the story's last part: requests without an answer, missing items, and where the
//! carts are at the end. The wording is in `wording/ending.rs`.

use super::wording::ending as text;
use crate::Sharding;
use crate::checks::guarantees::{FRESH, KEPT, MINIMAL, SETTLED, lost_item, missing_item};
use crate::checks::history::History;
use crate::engine::message::{Note, Request};
use crate::engine::protocol::{coordinator, is_open, misplaced_carts, shards};
use lesson::narration::{Epilogue, FinishedRun};
use sim::{NodeId, SortedMap, Status};

type End<'r> = FinishedRun<'r, Sharding>;

pub(crate) fn ending(run: &End<'_>) -> Epilogue {
    let (store, world) = (run.protocol, run.world);
    let mut ending = Epilogue::default();
    if let Some(sentence) = text::unanswered(&unanswered(run)) {
        ending.add_failed_requests(sentence);
    }
    ending.set_violation_text(&[KEPT], &text::lost(lost_item(store, world)));
    if let Some(sentence) = incomplete_view(run) {
        ending.set_violation_text(&[FRESH], &sentence);
    }
    if let Some((key, from, to)) = world.history().needless_move {
        ending.set_violation_text(&[MINIMAL], &text::needless_move(key, from, to));
    }
    let coordinator = coordinator(world);
    let misplaced = misplaced_carts(store, world, coordinator.map);
    if !coordinator.pending.is_empty() {
        let sentence = text::unfinished(coordinator.pending);
        ending.set_violation_text(&[SETTLED], &sentence);
        ending.add_final_state(sentence);
    } else if misplaced > 0 {
        ending.set_violation_text(&[SETTLED], &text::misplaced(misplaced));
    } else {
        let members = shards(world).filter(|(id, _)| coordinator.map.nodes.contains(*id));
        let sizes: Vec<usize> = members.map(|(_, shard)| shard.carts.len()).collect();
        ending.add_final_state(text::sizes(&sizes));
    }
    let is_down = |id: &NodeId| world.slot(*id).status == Status::Down;
    if coordinator.map.nodes.iter().filter(is_down).any(|id| owns_carts(run, id)) {
        ending.add_final_state(text::CARTS_UNAVAILABLE.to_string());
    }
    if let Some(slowest) = world.history().slowest.filter(|_| store.settings.traffic > 0) {
        ending.add_final_state(text::slowest(slowest));
    }
    ending
}

fn owns_carts(run: &End<'_>, node: NodeId) -> bool {
    run.protocol.hashing.owned(coordinator(run.world).map.nodes, node).next().is_some()
}

/// Returns the requests that got no answer. In a run that was cut short, open ones do not count.
fn unanswered<'r>(run: &End<'r>) -> Vec<&'r Request> {
    let mut all = SortedMap::new();
    for (.., note) in run.notes {
        match note {
            Note::Asked { request, .. } => all.insert(request.id, request),
            Note::Answered { request, .. } => all.remove(&request.id),
            _ => None,
        };
    }
    all.values().copied().filter(|it| run.is_complete || !is_open(run.world, it.id)).collect()
}

/// Describes the first view that lacked an item. The history keeps only the latest view, so this
/// replays it.
fn incomplete_view(run: &End<'_>) -> Option<String> {
    let mut history = History::default();
    run.notes.iter().find_map(|(time, node, note)| {
        history.record(*time, *node, note);
        let view = history.last_view.take()?;
        Some(text::incomplete_view(view.key, missing_item(run.protocol, &view)?))
    })
}
