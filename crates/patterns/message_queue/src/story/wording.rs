//! The phrases and helpers that several chapters share.

use super::Run;
use super::facts::{Pause, Repeat};
use crate::MessageQueue;
use crate::engine::algorithm::Line;
use crate::engine::message::{Order, PackerId};
use lesson::telling::{Telling, WritePartsFn, intern_all};
use sim::sorted::sort_by_key;

pub(super) const COMMIT_FIRST: &str = "With “Commit” set to before work";
pub(super) const ONE_PACKER: &str = "With “Packers” set to 1";

/// Names one of the two orders that Ana places in chapter 3.
pub(super) fn anas(order: Order) -> &'static str {
    if order.nth == 1 { "[[Ana]]’s first order" } else { "[[Ana]]’s second order" }
}

/// Returns the scene's key of `packer`, followed by `others`.
pub(super) fn focus_on(packer: PackerId, others: &[&str]) -> &'static [&'static str] {
    let key = format!("packer-{}", packer.0);
    intern_all([&[key.as_str()], others].concat())
}

/// Writes those of `parts` that fit, and sorts them by event. The packers work
/// independently, so the settings decide which part comes first.
pub(super) fn tell_in_order(
    run: &Run,
    story: &mut Telling,
    parts: &[WritePartsFn<MessageQueue>],
) -> Option<()> {
    let mut fit = Some(());
    for tell in parts {
        fit = tell(run, story).and(fit);
    }
    sort_by_key(&mut story.parts, |part| part.event);
    fit
}

/// Says why Packer 1 keeps its partition through `pause`, if the session or a rule is the reason.
pub(super) fn why_not_replaced(run: &Run, pause: &Pause) -> Option<String> {
    let session = run.settings.session;
    let reason = if !run.settings.is_on(Line::Rebalance) {
        "With rebalancing switched off,".to_string()
    } else if pause.removal.is_none() && run.time_between(pause.from, pause.to) < session {
        format!("The session timeout of {session} outlasts the pause, so")
    } else {
        return None;
    };
    Some(format!("{reason} the [[broker]] does not replace the silent packer."))
}

impl Repeat {
    /// Returns a clause about the repeat of one of Ana's orders.
    pub(super) fn effect(self) -> &'static str {
        match self {
            Repeat::Shipped => "[[Ana]] gets a second parcel",
            Repeat::Skipped => "the [[dock]] skips the repeat",
        }
    }
}
