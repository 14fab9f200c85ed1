//! The runs that follow chapter 3: its pause with a dock that skips repeats, and then one crash
//! with each moment of the commit. The reader can change their settings too.

use super::Run;
use super::facts::{ANA_1, PACKER_1, Pause, Repeat, crash, job_before, packer_of, shipped};
use super::outcomes::lost;
use super::wording::{COMMIT_FIRST, anas, why_not_replaced};
use crate::MessageQueue;
use crate::engine::algorithm::Line;
use crate::engine::packer::Stage;
use crate::engine::protocol::Cluster;
use lesson::telling::{Further, Telling};

pub(super) const IDEMPOTENT: &str = "idempotent";
pub(super) const AT_LEAST_ONCE: &str = "at-least-once";
pub(super) const AT_MOST_ONCE: &str = "at-most-once";

/// The last event of chapter 3. A stored link shows the last part up to its event, so parts that
/// are appended here change no link to an earlier one.
const CHAPTER_END: u32 = 141;

// At 980 ms, a packer that commits last has shipped, and one that commits first is still packing.
pub(super) const FURTHER_RUNS: &[Further<MessageQueue>] = &[
    Further::new(
        IDEMPOTENT,
        106,
        "See the same pause with a dock that remembers",
        "skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1",
        idempotent,
    )
    .opening_with("This is a new run, in which the dock remembers what it has shipped."),
    Further::new(
        AT_LEAST_ONCE,
        CHAPTER_END,
        "See a crash with the commit after the work",
        "off=dedup&skip=all&do=100ms.order.S.Ana~980ms.crash.P1~7s.restart.P1",
        |run, story| one_crash(run, story, AT_LEAST_ONCE),
    )
    .opening_with("This is a new run, in which Packer 1 ships a parcel before it commits.")
    .starting_after(12),
    Further::new(
        AT_MOST_ONCE,
        CHAPTER_END,
        "See the same crash with the commit before the work",
        "off=dedup&commit=before&skip=all&do=100ms.order.S.Ana~980ms.crash.P1~7s.restart.P1",
        |run, story| one_crash(run, story, AT_MOST_ONCE),
    )
    .opening_with("This is a new run, in which packers commit before their work."),
];

fn idempotent(run: &Run, story: &mut Telling) -> Option<()> {
    const TITLE: &str = "The pause, once more";
    let pause = Pause::find(run)?;
    let order = pause.job.order;
    let Some((at, repeat)) = Repeat::find(run, order) else {
        let reason = if run.settings.commits_before() {
            format!("{COMMIT_FIRST}, the [[broker]] never hands out {} again.", anas(order))
        } else {
            why_not_replaced(run, &pause)?
        };
        let part = story.part(IDEMPOTENT, shipped(run, order)?, TITLE).focus(&["dock"]).say(reason);
        part.say("The order ships once, and the [[dock]] has no repeat to skip.");
        if run.end.world.history().overtaken.is_some() {
            part.say("But [[Ana]]’s second order has overtaken it.");
        }
        return Some(());
    };
    let part = story.part(IDEMPOTENT, at, TITLE).focus(&["dock"]);
    if run.settings.is_on(Line::Fence) {
        part.say("Back in the zombie’s case, generations protect only the flag.");
    }
    match repeat {
        Repeat::Skipped => part.say(
            "In this run, the [[dock]] remembers what it has shipped and skips the repeat. That \
             makes shipping idempotent.",
        ),
        Repeat::Shipped => part.say(format!(
            "Here the [[dock]] does not recognize the repeat, so {} ships twice.",
            anas(order)
        )),
    };
    Some(())
}

fn one_crash(run: &Run, story: &mut Telling, id: &'static str) -> Option<()> {
    run.end.world.broker()?;
    let (at, text) = effect_of_crash(run)?;
    if run.settings.commits_after() {
        let part = story.part(id, at, "One crash, committing last").focus(&["packer-1", "dock"]);
        part.say(text).say("Committing after the work delivers [[at least once]].").detail(
            "The broker hands an order out until it is committed, so a crash can repeat it but \
             never lose it. Only a dock that checks for repeats prevents a second parcel.",
        );
    } else {
        let part = story.part(id, at, "The same crash, committing first");
        part.focus(&["packer-1", "broker"]).say(text);
        part.say("Committing before the work delivers [[at most once]].").detail(
            "The crash comes at the same time, but packing starts later, because it waits for the \
             commit. A committed order is never handed out again, so a crash can lose it but never \
             repeat it. That suits data that is soon replaced, such as a sensor’s readings.",
        );
        part.say("Orders therefore need late commits and an idempotent [[dock]].");
    }
    Some(())
}

/// Says what Packer 1's crash does to Ana's order, and returns the event that shows it.
fn effect_of_crash(run: &Run) -> Option<(u32, String)> {
    let crashed = crash(run, PACKER_1, 0)?.start_event;
    let stage = job_before(run, PACKER_1, crashed).map(|job| job.stage);
    if stage == Some(Stage::Packing) && lost(run.end).contains(&ANA_1) {
        let text = "To avoid repeats, [[Packer 1]] commits first, but crashes while packing, so \
                    [[Ana]]’s order is [[lost]].";
        return Some((crashed, text.to_string()));
    }
    let first = shipped(run, ANA_1)?;
    let was_sent = run.trace.record(first).cause? < crashed;
    match Repeat::find(run, ANA_1) {
        Some((at, repeat)) if was_sent && stage.is_some() => {
            let text = format!(
                "Instead of pausing, [[Packer 1]] crashes between shipping and committing. {} \
                 packs the order again, and {}.",
                next_packer(run, at)?,
                repeat.effect()
            );
            Some((at, text))
        }
        None if was_sent => {
            let text = "By luck, [[Packer 1]] has both shipped and committed when it crashes, so \
                        [[Ana]] gets exactly one parcel.";
            let is_committed = run.end.world.broker()?.lag() == 0;
            is_committed.then(|| (crashed.max(first), text.to_string()))
        }
        None => {
            let text = format!(
                "By luck, the crash leaves [[Ana]]’s order neither shipped nor committed. {} \
                 packs it, and she gets exactly one parcel.",
                next_packer(run, first)?
            );
            Some((first, text))
        }
        Some(_) => None,
    }
}

/// Returns the start of a sentence about the packer that reaches the dock at `event`.
fn next_packer(run: &Run, event: u32) -> Option<String> {
    Some(match packer_of(run, event)? {
        PACKER_1 => "After its restart, [[Packer 1]]".to_string(),
        packer => format!("So [[{packer}]]"),
    })
}
