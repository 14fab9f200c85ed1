//! Chapter 2: a suspicion level, φ, replaces the timeout, and adapts to the network. The monitor
//! learns the usual gap, meets a late heartbeat, and then a real crash.
//!
//! The reader drags the thresholds on the bell curve while a part is open. So the parts up to the
//! late heartbeat's arrival have the same ids and show the curve, whatever the monitor decides.

mod crash;
mod late_heartbeat;
mod learning;

use super::facts::{Alarm, Delay, Facts, NEVER, Run, S3};
use super::{chapter_1, false_alarms, swim};
use crate::Detector;
use lesson::telling::Telling;

pub(super) fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let facts = &Facts::find(run);
    if run.settings.detector == Detector::Swim {
        return swim::pattern(facts, story);
    }
    (run.settings.services >= 2).then_some(())?;
    learning::introduce_model(facts, story);

    let crash = facts.process_crash().unwrap_or(NEVER);
    let slowdown = facts.slowdown().filter(|slowdown| *slowdown < crash);
    let sent = slowdown.map_or(NEVER, |slowdown| facts.slow_heartbeat(slowdown));
    let is_in_the_way = |it: &Alarm| it.at < sent || (it.service == S3 && it.at < crash);
    if let Some(first) = facts.impatient_alarm(&is_in_the_way) {
        return amid_false_alarms(facts, story, &first);
    }
    let delay = slowdown.and_then(|slowdown| slow_service(facts, story, slowdown));
    crash::tell(facts, story, delay.as_ref())?;
    delay.map(|_| ())
}

/// Tells the parts about Service 2. The crash of Service 3 does not depend on them.
fn slow_service<'r>(facts: &Facts<'r>, story: &mut Telling, slowdown: u32) -> Option<Delay<'r>> {
    learning::learn(facts, story, slowdown)?;
    let delay = facts.delay(slowdown)?;
    chapter_1::slow_network(facts, story, "slow-again", &delay);
    late_heartbeat::tell(facts, story, &delay)?;
    Some(delay)
}

fn amid_false_alarms(facts: &Facts, story: &mut Telling, first: &Alarm) -> Option<()> {
    let crash = facts.process_crash().filter(|_| facts.fails_over_at_threshold())?;
    false_alarms::tell(facts, story, first, crash)?;
    false_alarms::part(story, "real-crash", crash, "A real crash").say(
        "Now [[Service 3]] really crashes. The monitor cannot see the crash. It only sees \
         silence, as it does between any two heartbeats.",
    );
    false_alarms::drowned_crash(facts, story, "sure-enough", (S3, crash))?;
    false_alarms::leave_room(facts, story);
    Some(())
}
