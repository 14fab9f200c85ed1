//! The run that follows chapter 3, in which a sensor repeats an alert whose reply was lost. The
//! reader can change its settings too.

use super::facts::cluster::reached;
use super::facts::requests::Request;
use super::no_replication::alert_arrives;
use super::{Run, chapter_scripts};
use crate::engine::algorithm::Line;
use crate::engine::machine::Action;
use crate::scene::cue;
use crate::{Raft, Replication};
use lesson::telling::{Further, Telling};

pub(super) const CONSISTENCY_FIRST: &str = "consistency-first";

const LOST_REPLY: &str = "latency=constant&skip=all&do=0.drop.C-S1.1~\
                          400ms.split.A,E.B,C,D,S1,S2,ES,DB,OP~420ms.alert.S1";
const SENSOR_WITH_MAJORITY: &str = "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
                                    400ms.split.B,C.A,D,E,S1,S2,ES,DB,OP~420ms.alert.S1~1.3s.heal";
/// Maximum number of tries for which the scene has tiles.
const TILES_MAX: usize = 5;

pub(super) const FURTHER_RUNS: &[Further<Raft>] =
    &[Further::new(CONSISTENCY_FIRST, 366, "See a retry applied once", LOST_REPLY, tell)
        .opening_with("This is a new run, in which the reply to an alert will be lost.")
        .with_script_overrides(&[chapter_scripts::lost_reply])];

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let alert = Request::first(run, Action::Alert)?;
    if run.settings.replication == Replication::None {
        let at = alert.applications(run).last()?.at;
        let part = story.part(CONSISTENCY_FIRST, at, "Without replication");
        part.say("With “Replication” set to None, [[Sensor 1]] never retries.");
        alert_arrives(run, part, &alert);
        return Some(());
    }
    let (at, view) = alert.answer(run)?;
    let tries = Some(alert.tries(run, at)).filter(|tries| *tries > 1)?;
    let part = story.part(CONSISTENCY_FIRST, at, "Living with the limit").focus(&["sensor-1"]);
    part.button("Let the sensor reach the majority", SENSOR_WITH_MAJORITY);
    let is_split = reached(run, alert.sent, alert.op.node) != run.settings.initial_voters();
    if is_split {
        part.say(
            "During a partition, only the majority can commit, so sensors retry until they reach \
             it.",
        );
    } else {
        part.say("Here no node is cut off, but the alert gets no reply, so [[Sensor 1]] retries.");
    }
    if !run.settings.is_enabled(Line::ApplyOnce) {
        part.say(
            "In this run, the leader does not recognize a repeated \
             request, so it applies the same alert again.",
        );
        return (view.alerts > 1).then_some(());
    }
    part.say(
        "Each request has an ID, and every retry uses the same ID. A repeated request is applied \
         only once.",
    );
    part.detail("Without IDs, a request whose reply was lost would be applied twice.");
    if is_split && run.settings.is_enabled(Line::CommittedOnly) {
        part.detail(
            "The minority gives no answer rather than a wrong one. This choice is called \
             consistency over availability.",
        );
    }
    if tries <= TILES_MAX {
        part.cues(&[cue::SAME_ID]);
    }
    Some(())
}
