//! Chapter 1: a direct call loses an order.

use super::Run;
use super::facts::{ANA_1, PACKER_1, appended, event_of, is_down, lost_call, packer_of, shipped};
use super::outcomes::lost;
use crate::MessageQueue;
use crate::engine::note::Note;
use lesson::telling::{Plot, Question, Telling};
use sim::simulation::LossReason;

const QUERY: &str = "queue=off&skip=all&do=100ms.crash.P1~200ms.order.S.Ana~1s.restart.P1";

pub(super) const PROBLEM: Plot<MessageQueue> = Plot::new("The problem", QUERY, tell)
    .hiding_settings(&["commit", "partitions", "packers"])
    .hiding_mechanism();

const ANAS_ORDER: Question = Question {
    text: "Packer 1 will restart in a moment. What happens to Ana’s order?",
    options: &["It ships a little later", "It never ships"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let packer = if run.settings.queue { "A packer" } else { "[[Packer 1]]" };
    story.part("small-shop", 0, "From order to parcel").focus(&["shop"]).say(format!(
        "A [[shop]] takes orders from customers such as [[Ana]]. {packer} packs each order, and \
         the [[dock]] ships the parcel."
    ));
    if run.settings.queue {
        return through_the_broker(run, story);
    }
    let at = event_of(run, 0, Note::Ordered(ANA_1)).filter(|at| is_down(run, PACKER_1, *at))?;
    story.part("ana-orders", at, "Ana orders").focus(&["shop"]).say(
        "The [[shop]] accepts [[Ana]]’s order and sends it straight to [[Packer 1]], which has \
         crashed.",
    );
    direct_call(run, story)
}

fn direct_call(run: &Run, story: &mut Telling) -> Option<()> {
    const NEEDS_BOTH: &str = "A direct call works only while both sides are running.";
    if let Some(at) = shipped(run, ANA_1) {
        let part = story.part("direct-call", at, "A direct call").focus(&["dock"]);
        part.say("By luck, [[Packer 1]] has restarted when the order arrives, so it ships.");
        part.say(NEEDS_BOTH);
        return Some(());
    }
    let (at, loss) = lost_call(run, ANA_1).filter(|_| lost(run.end).contains(&ANA_1))?;
    let cause = match loss {
        LossReason::ReceiverDown => NEEDS_BOTH,
        _ => "The network did not deliver it, and a direct call keeps no copy.",
    };
    let reason = "The shop sends it only once, and nothing keeps it for the packer.";
    let part = story.part("direct-call", at, "A direct call").focus(&["packer-1"]);
    part.say("The order is [[lost]], and a restart will not bring it back.").say(cause);
    part.answer_question(ANAS_ORDER, "It never ships", reason).detail(
        "The shop could retry, but it would have to keep every order until a packer is free, and \
         know which packers are running. A message queue does both for it.",
    );
    Some(())
}

fn through_the_broker(run: &Run, story: &mut Telling) -> Option<()> {
    let (at, _) = appended(run, ANA_1).filter(|(at, _)| is_down(run, PACKER_1, *at))?;
    story.part("ana-orders", at, "Ana orders").focus(&["broker"]).say(
        "[[Packer 1]] has crashed. With “Queue” set to on, the [[shop]] sends [[Ana]]’s order to \
         a server in between, called a [[broker]].",
    );
    let at = shipped(run, ANA_1)?;
    let packer = packer_of(run, at)?;
    let part = story.part("direct-call", at, "After the crash").focus(&["dock"]);
    part.say(format!(
        "The [[broker]] has kept the order until [[{packer}]] asked for work, so [[Ana]] gets her \
         parcel. A direct call to the crashed packer would have lost it."
    ));
    part.answer_question(
        ANAS_ORDER,
        "It ships a little later",
        "The order waits on the broker’s disk.",
    );
    Some(())
}
