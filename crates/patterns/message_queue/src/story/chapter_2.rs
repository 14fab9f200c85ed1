//! Chapter 2: a log keeps the orders through a crash.

use super::Run;
use super::facts::{
    ANA_1, PACKER_1, Removal, appended, broker_at, crash, event_of, is_down, packer_of, shipped,
};
use super::wording::{COMMIT_FIRST, ONE_PACKER, focus_on, tell_in_order};
use crate::MessageQueue;
use crate::engine::algorithm::Line;
use crate::engine::broker::Broker;
use crate::engine::message::{Customer, Order};
use crate::engine::note::Note;
use crate::engine::protocol::{BROKER, Cluster};
use crate::scene::KEY;
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::{Plot, Question, Telling};
use sim::Span;

pub(super) const PATTERN: Plot<MessageQueue> = Plot::new("The pattern", "", tell);

const BEN_1: Order = Order { number: 2, customer: Customer::Ben, ..ANA_1 };
const ANA_2: Order = Order { number: 3, nth: 2, ..ANA_1 };

const CRASHED: &str = "[[Packer 1]] has crashed.";
const SPLIT: &str = "The log is split into partitions.";
const GROUP: &str = "The packers form a consumer group, in which each partition has one owner.";
const OTHER_QUEUES: &str = "This is how Kafka works. RabbitMQ and standard SQS queues acknowledge \
    single messages instead. Any consumer can then take the next message, so messages can finish \
    out of order.";
const FLAG: &str = "its offset: a [[flag]] marking where to continue.";

const WHICH_PARTITION: Question = Question {
    text: "Ana orders again. Which partition gets it?",
    options: &["The one with her first order", "The one whose packer is running"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    run.end.world.broker()?;
    story.part("producer", 0, "Producer and consumer").focus(&["broker"]).say(
        "[[Ana]]’s orders must ship even if a packer crashes. The [[shop]], the producer, sends \
         them to a server called a [[broker]]. A packer is a consumer, which asks the broker for \
         work (polls).",
    );
    tell_in_order(run, story, &[log, share, by_key, flag, silence, catching_up])
}

fn log(run: &Run, story: &mut Telling) -> Option<()> {
    let Some((at, _)) = appended(run, ANA_1) else {
        let part = story.part("log", crash(run, PACKER_1, 0)?.start_event, "A log in between");
        part.focus(&["broker"]).say(CRASHED);
        part.say("Orders can wait in a log on disk, but only if they reach the [[broker]].");
        return None;
    };
    let part = story.part("log", at, "A log in between").focus(&["broker"]);
    if is_down(run, PACKER_1, at) {
        part.say(CRASHED);
    }
    part.say("The [[broker]] appends [[Ana]]’s order to a log on disk, where it can wait.").detail(
        "The shop resends an order until the broker answers Stored. Orders are numbered, so the \
         broker appends each one only once.",
    );
    Some(())
}

fn share(run: &Run, story: &mut Telling) -> Option<()> {
    let MessageQueue { partitions, packers, .. } = *run.settings;
    if partitions == 1 || packers == 1 {
        return one_owner(run, story);
    }
    let Some(at) = event_of(run, 0, Note::Took(BEN_1)) else {
        // The part about the rebalance needs these terms.
        let removed = Removal::find(run)?.at;
        let at = event_of(run, 0, Note::Ordered(BEN_1)).unwrap_or(removed);
        story.part("share", at, "Partitions and owners").focus(&["broker"]).say(SPLIT).say(GROUP);
        return None;
    };
    let packer = packer_of(run, at)?;
    let is_first_assignment = broker_at(run, at)?.generation == 1;
    let part = story.part("share", at, "Packers share the work").focus(focus_on(packer, &[]));
    part.say(SPLIT).say(GROUP).detail(OTHER_QUEUES);
    part.say(format!("[[{packer}]] takes [[Ben]]’s order."));
    if is_first_assignment && packers > partitions {
        part.say("With only 2 partitions, [[Packer 3]] is an idle spare.");
    } else if is_first_assignment && packers < partitions {
        part.say("With 3 partitions for 2 packers, [[Packer 1]] owns two.");
    }
    Some(())
}

fn one_owner(run: &Run, story: &mut Telling) -> Option<()> {
    let (at, partition) = appended(run, BEN_1)?;
    let owner = broker_at(run, at)?.partitions[partition].owner?;
    let part = story.part("share", at, "One packer has all the work").focus(focus_on(owner, &[]));
    part.detail(OTHER_QUEUES);
    if run.settings.packers == 1 {
        let share = if run.settings.partitions == 1 { "the only one" } else { "them all" };
        part.say(format!(
            "A log can be split into partitions, each with one owner. {ONE_PACKER}, [[Packer 1]] \
             owns {share}, so [[Ben]]’s order has to wait too."
        ));
    } else {
        part.say("With “Partitions” set to 1, the log is not split.").say(GROUP);
        part.say(format!("So [[Ben]]’s order waits for [[{owner}]], and no other packer helps."));
    }
    Some(())
}

fn by_key(run: &Run, story: &mut Telling) -> Option<()> {
    let (at, partition) = appended(run, ANA_2)?;
    let owner = broker_at(run, at)?.partitions[0].owner;
    let part = story.part("by-key", at, "Ana orders again").focus(&["broker"]);
    if run.settings.partitions == 1 {
        part.say(
            "With one partition, all customers share one line. [[Ana]]’s second order comes after \
             her first, and after [[Ben]]’s.",
        );
        return Some(());
    }
    if !run.settings.is_on(Line::ByKey) {
        part.say("The customer is ignored here, and the partitions take turns.");
        part.say(if partition == 0 {
            "Only by luck does [[Ana]]’s second order line up behind her first."
        } else {
            "[[Ana]]’s second order lands in another one than her first, so it could overtake."
        });
        return Some(());
    }
    // After an early commit, a slow packer can still be overtaken by its successor.
    let effect =
        if run.settings.commits_after() { "cannot overtake" } else { "is handed out later" };
    part.cues(&[KEY]).say(format!(
        "The customer is the key that selects the partition. [[Ana]]’s second order lines up \
         behind her first, so it {effect}."
    ));
    let has_met_partitions = event_of(run, 0, Note::Took(BEN_1)).is_some_and(|took| took < at);
    if has_met_partitions && owner.is_some_and(|owner| is_down(run, owner, at)) {
        let reason = "The customer alone decides, even if that partition’s packer is down.";
        part.answer_question(WHICH_PARTITION, "The one with her first order", reason);
    }
    Some(())
}

fn flag(run: &Run, story: &mut Telling) -> Option<()> {
    let (at, text, focus) = match first_finished(run) {
        Some((at, order)) => {
            let packer = packer_of(run, at)?;
            let parcel = format!("[[{}]]’s parcel", order.customer.name());
            let text = if run.settings.commits_after() {
                format!("[[{packer}]] ships {parcel}, then commits")
            } else {
                format!("{COMMIT_FIRST}, [[{packer}]] ships {parcel} only after committing")
            };
            (at, text, focus_on(packer, &["inset"]))
        }
        None => {
            let verb = if run.settings.commits_after() { "ships" } else { "takes" };
            let text = format!("Whenever a packer {verb} an order, it commits");
            (appended(run, ANA_2)?.0, text, &["broker", "inset"][..])
        }
    };
    let lag = lag(&broker_at(run, at)?);
    story.part("bookmark", at, "The flag").focus(focus).say(text).say(FLAG).say(lag).detail(
        "A commit deletes nothing. The record stays in the log, so another consumer group could \
         read it with a flag of its own.",
    );
    Some(())
}

/// Returns the first order to be committed, with the event by which it has also shipped.
fn first_finished(run: &Run) -> Option<(u32, Order)> {
    let partitions = &run.end.world.broker()?.partitions;
    let (committed, order) = run.find_note_from(0, |note| match *note {
        Note::Committed { partition, .. } => partitions[partition as usize].log.first(),
        _ => None,
    })?;
    Some((committed.max(shipped(run, *order)?), *order))
}

fn lag(broker: &Broker) -> String {
    let orders = match broker.lag() {
        0 => return "The number of uncommitted orders, called lag, is 0.".to_string(),
        1 => "One order is".to_string(),
        2 if broker.partitions[0].backlog() == [ANA_1, ANA_2] => "[[Ana]]’s 2 orders are".into(),
        count => format!("Here, {count} orders are"),
    };
    format!("{orders} not committed yet. That backlog is called lag.")
}

fn silence(run: &Run, story: &mut Telling) -> Option<()> {
    const HEARTBEATS: &str = "Running packers send heartbeats to show that they are alive.";
    let Some(removal) = Removal::find(run) else { return keeps_its_partition(run, story) };
    let (title, time) = match run.settings.session {
        session if session == Span::seconds(2) => ("Two seconds of silence", String::new()),
        session => ("The session times out", format!(" for {session}")),
    };
    let part = story.part("silence", removal.at, title).say(HEARTBEATS);
    part.say(format!("The [[broker]] hears none from [[Packer 1]]{time}, so it"));
    let Some(successor) = removal.successor else {
        part.focus(&["broker", "inset"]).say("looks for a packer to take over, but none is left.");
        return Some(());
    };
    let whose = if run.settings.partitions == 1 { "the only" } else { "[[Ana]]’s" };
    part.say(format!("gives {whose} partition to [[{successor}]]. This is called a rebalance."));
    if run.crash_or_pause(run.settings.node_of(successor), removal.at).is_some() {
        part.say(format!("But [[{successor}]] has stopped."));
    } else if run.is_cut_off(BROKER, run.settings.node_of(successor), removal.at) {
        part.say(format!("But [[{successor}]] is unreachable."));
    }
    part.focus(focus_on(successor, &["inset"])).detail(
        "The broker waits for a session timeout first. Each rebalance starts a new generation of \
         the group, a number by which the broker can recognize a former owner.",
    );
    Some(())
}

fn keeps_its_partition(run: &Run, story: &mut Telling) -> Option<()> {
    let restart = crash(run, PACKER_1, 0)?.end_event;
    if run.settings.is_on(Line::Rebalance) {
        story.part("silence", restart?, "A short silence").focus(&["packer-1"]).say(
            "[[Packer 1]] is back before the [[broker]] has given its partition to another \
             packer, so it is still the owner.",
        );
    } else {
        let part = story.part("silence", restart.unwrap_or(run.trace.last()), "A long silence");
        part.focus(&["packer-1"]).say(
            "Here the [[broker]] never replaces a silent packer. So [[Ana]]’s partition stays with \
             [[Packer 1]], however long that is down.",
        );
    }
    Some(())
}

fn catching_up(run: &Run, story: &mut Telling) -> Option<()> {
    let Some(first) = shipped(run, ANA_1) else { return still_waiting(run, story) };
    let second = shipped(run, ANA_2).filter(|second| *second > first)?;
    shipped(run, BEN_1).filter(|_| run.end.world.history().shipped_twice.is_none())?;
    let packer = packer_of(run, first)?;
    let at = run
        .events_with_note(|note| matches!(note, Note::Shipped(_) | Note::Committed { .. }))
        .pop()?;
    let result = if packer_of(run, second) == Some(packer) {
        " and ships [[Ana]]’s parcels"
    } else {
        ", and [[Ana]]’s parcels ship"
    };
    let part = story.part("catching-up", at, "Catching up").focus(&["dock"]);
    part.say(format!("[[{packer}]] continues from the flag{result} in order."));
    if run.settings.commits_before() {
        part.say(
            "No order was lost, but only by luck: [[Packer 1]] held none when it crashed. A crash \
             while packing would lose the committed order.",
        );
        return Some(());
    }
    let begun = run.trace.fault_intervals.iter().filter(|it| it.start_event <= at);
    let crashes = begun.filter(|it| matches!(it.kind, FaultIntervalKind::Down(_))).count();
    let which = if crashes > 1 { "[[Packer 1]]’s" } else { "The" };
    part.say(format!("{which} crash cost time, but no order was lost."));
    if run.settings.is_on(Line::Dedup) {
        part.detail(
            "A takeover can also repeat work, which the queue cannot prevent. So the dock checks \
             whether it has shipped an order before. Chapter 3 shows what happens otherwise.",
        );
    }
    Some(())
}

/// Tells a run in which the settings let no other packer take over.
fn still_waiting(run: &Run, story: &mut Telling) -> Option<()> {
    appended(run, ANA_2)?;
    crash(run, PACKER_1, 0).filter(|crash| crash.end_event.is_none())?;
    let who_waits = if run.settings.packers == 1 {
        format!("{ONE_PACKER}, [[Ana]] and [[Ben]] get")
    } else if !run.settings.is_on(Line::Rebalance) && shipped(run, ANA_2).is_none() {
        "[[Ana]] gets".to_string()
    } else {
        return None;
    };
    let part = story.part("catching-up", run.trace.last(), "The orders in the log");
    part.focus(&["broker"]).say(who_waits).say(
        "no parcel while [[Packer 1]] is down. But unlike with a direct call, no order is lost, \
         because the log keeps each one.",
    );
    Some(())
}
