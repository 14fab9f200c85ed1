//! Gathers the facts for the story's last part: the purchases without an answer, the harm that was
//! done, and the totals. The wording is in `wording/ending.rs`.

use super::name_among_several;
use super::wording::ending as text;
use crate::Idempotency;
use crate::checks::guarantees::{ONCE, PAID, SHIPPED, unconfirmed, unshipped};
use crate::engine::message::Message;
use crate::engine::phone::Phase;
use crate::engine::protocol::{service, warehouse};
use lesson::narration::{Epilogue, FinishedRun};
use sim::{OpId, World};

/// Returns how often `purchase` has been charged.
pub(crate) fn charges(world: &World<Idempotency>, purchase: OpId) -> usize {
    service(world).charges.iter().filter(|key| key.purchase == purchase).count()
}

pub(crate) fn ending(run: &FinishedRun<'_, Idempotency>) -> Epilogue {
    let (mut ending, world) = (Epilogue::default(), run.world);
    for sentence in failures(run) {
        ending.set_violation_text(&[PAID], &sentence);
        ending.add_failed_requests(sentence);
    }
    let (history, all_charges) = (world.history(), service(world).charges.len());
    if let Some(purchase) = history.charged_twice {
        let extra = all_charges - history.charged.len();
        ending.set_violation_text(
            &[ONCE],
            &text::overcharged(purchase, charges(world, purchase), extra),
        );
    }
    ending.set_violation_text(&[SHIPPED], &text::unshipped(unshipped(world).count()));
    let originals = run.envelopes.iter().filter(|it| it.copy_of.is_none());
    let requests = originals.filter(|it| matches!(it.message, Message::Charge(_))).count();
    ending.add_final_state(text::totals(requests, all_charges, warehouse(world).shipped()));
    ending
}

/// Describes the purchases that were never confirmed. In an incomplete run, open ones do not count.
fn failures(run: &FinishedRun<'_, Idempotency>) -> Vec<String> {
    let failed = unconfirmed(run.world).filter(|it| run.is_complete || it.phase == Phase::Unknown);
    let failed: Vec<OpId> = failed.map(|it| it.id()).collect();
    if failed.len() > 2 {
        let charged = failed.iter().filter(|it| run.world.history().charged.contains(it));
        return vec![text::many_unanswered(failed.len(), charged.count())];
    }
    let describe =
        |id| text::unanswered(id, name_among_several(run.world, id), charges(run.world, id));
    failed.into_iter().map(describe).collect()
}
