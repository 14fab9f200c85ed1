//! Chapter 1: an update reaches a screen late.

use crate::SequenceNumber;
use crate::engine::message::Update;
use lesson::telling::{Plot, Run, Telling};
use sim::NodeId;

const SCREEN_A: NodeId = NodeId(1);

pub const LATE_UPDATE: Plot<SequenceNumber> = Plot::new("A late update", "", late_update);

fn late_update(run: &Run<'_, SequenceNumber>, story: &mut Telling) -> Option<()> {
    let screens = ["One screen", "Two screens", "Three screens"];
    let screens = screens[usize::from(run.settings.screens) - 1];
    let text = format!("A server sends numbered updates to {}.", screens.to_lowercase());
    story.part("start", 0, screens).say(text);

    let early = arrival(run, Update(2))?;
    let late = arrival(run, Update(1)).filter(|late| *late > early)?;
    let part = story.part("overtaken", early, "A slow update");
    part.say("Update 2 reaches Screen A before update 1 does.");

    let part = story.part("late", late, "Update 1 arrives").focus(&["Screen A"]);
    if run.at(late, |shot| shot.world.node(SCREEN_A).number) == 2 {
        part.say("Screen A already shows update 2, so it ignores 1.");
        part.button("Switch the rule off", "off=ignore-old");
    } else {
        part.say("Screen A does not compare the numbers, so it goes back to update 1.");
    }
    Some(())
}

/// Returns the event at which `update` first reaches Screen A.
fn arrival(run: &Run<'_, SequenceNumber>, update: Update) -> Option<u32> {
    let mut deliveries = run.end.deliveries();
    let (event, _) = deliveries.find(|(_, sent)| sent.to == SCREEN_A && *sent.message == update)?;
    Some(event)
}
