//! The second half of chapter 3: Ben's order with a bad address.

use super::Run;
use super::facts::{appended, broker_at, event_of, packer_of, shipped};
use super::wording::{COMMIT_FIRST, focus_on};
use crate::engine::algorithm::Line;
use crate::engine::message::{Customer, Order};
use crate::engine::note::Note;
use crate::engine::packer::TRIES;
use lesson::telling::Telling;

const POISON: Order = Order { number: 3, customer: Customer::Ben, nth: 1, is_poison: true };
const BEN_2: Order = Order { number: 4, nth: 2, is_poison: false, ..POISON };
const BEN_3: Order = Order { number: 5, nth: 3, ..BEN_2 };

pub(super) fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if run.settings.commits_before() {
        return dropped(run, story);
    }
    bad_address(run, story)?;
    if run.settings.is_on(Line::DeadLetter) {
        dead_letter(run, story)
    } else {
        endless_retries(run, story)
    }
}

fn bad_address(run: &Run, story: &mut Telling) -> Option<()> {
    let at = event_of(run, 0, Note::Failed(POISON, 2))?;
    let (_, partition) = appended(run, POISON)?;
    let is_last = broker_at(run, at)?.partitions[partition].log.last() == Some(&POISON);
    let blocked = if is_last { "its partition" } else { "the orders behind it" };
    let focus = focus_on(packer_of(run, at)?, &[]);
    story.part("bad-address", at, "A bad address").focus(focus).say(format!(
        "An order itself can cause repeats: [[Ben]]’s first fails on every try. This poison \
         message blocks {blocked}."
    ));
    Some(())
}

fn dead_letter(run: &Run, story: &mut Telling) -> Option<()> {
    let at = event_of(run, 0, Note::DeadLettered(POISON))?;
    let packer = packer_of(run, at)?;
    let effect = if shipped(run, BEN_2).min(shipped(run, BEN_3)) > Some(at) {
        "[[Ben]]’s other orders can ship"
    } else {
        "the order no longer blocks its partition"
    };
    story.part("third-try", at, "The third try").focus(&["broker"]).say(format!(
        "[[{packer}]] puts the order in a dead-letter queue for a person to inspect. The flag \
         moves on, so {effect}."
    ));
    Some(())
}

fn endless_retries(run: &Run, story: &mut Telling) -> Option<()> {
    let at = appended(run, BEN_2).and(event_of(run, 0, Note::Failed(POISON, TRIES)))?;
    let packer = packer_of(run, at).filter(|_| shipped(run, BEN_2).is_none())?;
    story.part("third-try", at, "The third try").focus(&["broker"]).say(format!(
        "Here [[{packer}]] never gives up on the order. The flag cannot pass it, so [[Ben]]’s \
         other orders never ship.",
    ));
    Some(())
}

fn dropped(run: &Run, story: &mut Telling) -> Option<()> {
    let at = event_of(run, 0, Note::Dropped(POISON))?;
    let packer = packer_of(run, at)?;
    story.part("bad-address", at, "A bad address").focus(focus_on(packer, &["shop"])).say(format!(
        "[[{packer}]] cannot pack [[Ben]]’s first order, a poison message. {COMMIT_FIRST}, it \
         already counts as done. So it gets no second try, and is [[lost]]."
    ));
    let at = shipped(run, BEN_2)?.max(shipped(run, BEN_3)?);
    story.part("third-try", at, "Ben’s other orders").focus(&["dock", "inset"]).say(
        "The bad order blocks nothing, so [[Ben]]’s other 2 orders ship. But the [[broker]] has \
         no record of the failure, and the lag does not show his missing parcel.",
    );
    Some(())
}
