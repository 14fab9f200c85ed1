//! The further runs of chapter 3: a higher threshold, and SWIM's time to object. Each is about the
//! pause of one node. The reader can change their settings too, even the detector.

use super::chapter_3::FAULTS_AT;
use super::chapters::{BOTH, MONITOR};
use super::facts::swim::{Fate, M3};
use super::facts::{Alarm, Cause, Facts, PauseEnd, Run, S2, S3, Trouble};
use super::phrases::{NO_DETECTOR_CAN_TELL, failover_settings};
use super::{false_alarms, swim};
use crate::engine::gaps::Gaps;
use crate::scene::cue::{CLOSE_UP, OBJECTION, SPARED, TIMELINE, TRAFFIC};
use crate::scene::seconds;
use crate::{Detector, Model};
use lesson::telling::{Telling, ToldPart};

pub(super) const HIGHER_THRESHOLD: &str = "no-right-threshold";
pub(super) const TIME_TO_OBJECT: &str = "plan-for-false-alarms";

pub(super) const PLAN_TITLE: &str = "Plan for false alarms";
pub(super) const FENCING: &str =
    "A replaced node can still wake up, so block its writes (fencing).";
const THIRD_MEMBER: &[&str] = &["member-3", "inset"];

pub(super) fn higher_threshold(run: &Run, story: &mut Telling) -> Option<()> {
    let facts = &Facts::find(run);
    let settings = run.settings;
    if settings.detector == Detector::Swim {
        let fate = facts.fate(&facts.outage_at(M3, Trouble::Pause, FAULTS_AT)?)?;
        let part = story.part(HIGHER_THRESHOLD, 0, "Would SWIM help?");
        part.focus(THIRD_MEMBER).cues(&[OBJECTION]).keep_cues();
        part.say("SWIM has no threshold, but gives a suspect time to object.");
        swim::tell_fate(part, M3, fate);
        return (settings.swim.suspicion > 0).then_some(());
    }
    let title = if settings.model.is_graded() {
        "Would another threshold help?"
    } else {
        "Would another timeout help?"
    };
    let crash = facts.outage_at(S2, Trouble::Crash, FAULTS_AT)?;
    facts.fails_over_at_threshold().then_some(())?;
    if let Some(first) = facts.impatient_alarm(&|alarm| alarm.at < crash.from) {
        tell_impatience(facts, story, HIGHER_THRESHOLD, &first);
        return Some(());
    }
    let (pause, length) = facts.collection()?;
    let end = facts.pause_end(&pause, length)?;
    let part = story.part(HIGHER_THRESHOLD, 0, title);
    match tell_pause(facts, part, end)? {
        PauseEnd::DeclaredDead(_) => _ = part.focus(BOTH),
        PauseEnd::Spared { .. } => {
            facts.takeover(crash.from, &facts.alarm_about(S2, crash.from)?)?;
            part.say("But the clients of [[Service 2]] wait longer for the failover.");
        }
    }
    if settings.model.is_graded() {
        part.detail(
            "Every threshold trades false alarms against waiting time. Start with φ = 8, a common \
             default, and adjust it to the false alarms that you see. The monitor itself can pause \
             too, and then every service seems silent. A careful monitor notices that its own \
             timer is late and does not count that time.",
        );
    }
    Some(())
}

pub(super) fn time_to_object(run: &Run, story: &mut Telling) -> Option<()> {
    let facts = &Facts::find(run);
    if run.settings.detector == Detector::Phi {
        return monitor_instead(facts, story);
    }
    let expect_false_alarms = format!("{NO_DETECTOR_CAN_TELL}, so expect false alarms.");
    let fate = facts.fate(&facts.outage_of(M3, Trouble::Pause)?)?;
    let part = story.part(TIME_TO_OBJECT, 0, PLAN_TITLE);
    part.focus(THIRD_MEMBER).cues(&[OBJECTION]).keep_cues();
    if let Fate::Objects(at) = fate {
        part.event = at;
        part.say(expect_false_alarms);
        part.say("The SWIM protocol first only suspects a silent node, which may object.");
        part.say(FENCING);
    } else {
        swim::tell_fate(part, M3, fate);
        part.say(expect_false_alarms);
    }
    part.button("See SWIM find a crash", "detector=swim").detail(
        "In SWIM, a protocol for hundreds of nodes, a silent node gets time to say that it is \
         alive. It has no monitor. In each round, every node pings one other node. With 20 nodes, \
         that is 20 pings and 20 replies. Heartbeats from everyone to everyone would take 380 \
         messages.",
    );
    if run.settings.swim.k > 0 {
        part.detail(
            "A node that gets no reply asks a few others to try. Only then does it suspect the \
             silent node, which still has time to object.",
        );
    }
    part.detail(
        "News of suspects travels along with the pings. For fencing, each new instance gets a \
         higher number, its fencing token. The database rejects writes with an older token.",
    );
    Some(())
}

/// Writes the part for a timeout that raises a false alarm even without a pause.
fn tell_impatience(facts: &Facts, story: &mut Telling, id: &'static str, first: &Alarm) {
    story.cues = &[CLOSE_UP];
    let part = false_alarms::part(story, id, first.at, "The timeout is too short");
    false_alarms::explain(facts, part, first);
}

/// Writes the part of the SWIM run if the reader has replaced SWIM with a monitor.
fn monitor_instead(facts: &Facts, story: &mut Telling) -> Option<()> {
    facts.fails_over_at_threshold().then_some(())?;
    let pause = facts.outage_of(S3, Trouble::Pause)?;
    if let Some(first) = facts.impatient_alarm(&|_| true) {
        tell_impatience(facts, story, TIME_TO_OBJECT, &first);
        return Some(());
    }
    story.cues = &[CLOSE_UP, TIMELINE];
    let end = facts.pause_end(&pause, facts.run.time_between(pause.from, pause.to))?;
    let part = story.part(TIME_TO_OBJECT, 0, PLAN_TITLE);
    part.say("Without SWIM, a suspect gets no time to object.");
    if let PauseEnd::DeclaredDead(_) = tell_pause(facts, part, end)? {
        part.cues(&[TRAFFIC]);
    }
    Some(())
}

/// Moves `part` to the end of the silence of the paused Service 3, and says how it ends.
fn tell_pause<'r>(
    facts: &Facts<'r>,
    part: &mut ToldPart,
    end: PauseEnd<'r>,
) -> Option<PauseEnd<'r>> {
    let settings = facts.settings;
    part.event = end.at();
    let cause = failover_settings(settings, &Gaps::around(settings.heartbeat));
    part.focus(MONITOR).keep_cues().say(if settings.model == Model::Timeout {
        format!("The monitor has {cause}.")
    } else {
        format!("With {cause}, the monitor allows {} of silence.", seconds(end.limit()))
    });
    if let PauseEnd::Spared { gap, at, .. } = end {
        let mut earlier = facts.alarms.iter().filter(|alarm| alarm.at < at);
        earlier.all(|alarm| facts.cause(alarm) == Cause::Outage(Trouble::Crash)).then_some(())?;
        part.cues(&[SPARED]).say(format!(
            "[[Service 3]] is back after {}, so there is no false alarm.",
            seconds(gap),
        ));
    } else {
        part.say(
            "[[Service 3]] has only [[paused]], but is not heard in time, so it is declared \
             [[dead]].",
        );
    }
    Some(end)
}
