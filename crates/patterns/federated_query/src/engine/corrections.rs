//! Detects the steps that a bug fix has changed since an earlier release. If the digest of a shared
//! link begins to differ at such a step, the page says that the link is from an earlier version.

use crate::Federation;
use crate::engine::cache::CACHE_CAPACITY;
use crate::engine::cast::{ENGINE, MANAGER, Node};
use crate::engine::message::{Message, Note, Timer};
use crate::engine::plan::{Mistake, Options};
use crate::engine::split::SplitQuery;
use lesson::Moment;
use sim::Event;

/// Whether a bug fix makes this step behave differently than in an earlier release.
pub(crate) fn is_corrected(now: &Moment<'_, Federation>) -> bool {
    let lesson = now.protocol;
    if resumes_workload(now) || ignores_rows_for_other_keys(now) {
        return true;
    }
    now.notes().any(|(_, note)| match note {
        Note::Planned { .. } => is_first_plan(now) && had_another_plan(lesson),
        // A full cache used to evict the entry with the smallest key.
        Note::RowsReceived { .. } => {
            matches!(now.world.node(ENGINE), Node::Engine(it) if it.cache.len() == CACHE_CAPACITY)
        }
        // The limit on periodic updates used to apply to commands too.
        Note::Ticked { version, .. } => *version as usize > lesson.ticks_max(),
        Note::KeepsNewer { .. } => true,
        _ => false,
    })
}

/// Whether no result has been sent before this step.
fn is_first_plan(now: &Moment<'_, Federation>) -> bool {
    let mut earlier =
        now.envelopes.iter().filter(|envelope| envelope.sent_in_step < now.step.index);
    !earlier.any(|envelope| matches!(envelope.message, Message::Answer(_)))
}

/// Whether the planner chose other sub-queries when it overestimated the cost of a bind join.
fn had_another_plan(lesson: &Federation) -> bool {
    let options = lesson.options();
    let mistake = options.mistake.and(Mistake::KeysCountedTwice);
    let plan = lesson.federated(&Options { mistake, ..options });
    plan.is_some_and(|plan| SplitQuery::new(plan, &lesson.known).parts != lesson.split.parts)
}

/// A manager that had restarted used to send no further query of the `probe` workload.
fn resumes_workload(now: &Moment<'_, Federation>) -> bool {
    let Node::Manager(manager) = now.world.node(MANAGER) else { return false };
    matches!(now.step.event, Some(Event::Timer { timer: Timer::Begin, .. }))
        && now.protocol.workload == crate::Workload::Probe
        && manager.queries_sent > 1
        && manager.last.is_none()
}

/// The engine used to accept rows from an earlier execution of a query, whatever their keys.
fn ignores_rows_for_other_keys(now: &Moment<'_, Federation>) -> bool {
    let Some((_, _, Message::Rows { id, request_checksum, .. })) = now.delivered_message() else {
        return false;
    };
    let running = now.world.node(ENGINE).engine().and_then(|it| it.running.get(&id.query));
    running.and_then(|it| it.sub_queries.get(usize::from(id.sub_query))).is_some_and(|sub| {
        id.attempt_index() < sub.attempts.len() && sub.awaits_other_keys(*request_checksum)
    })
}
