//! The story: its scripts, its chapters, and the facts that the chapters read from a run.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
mod chapter_scripts;
pub(crate) mod chapters;
pub(crate) mod counterparts;
mod facts;
mod false_alarms;
mod further_runs;
mod meaning;
mod message_faults;
mod outage;
mod outcomes;
mod phrases;
pub(crate) mod script;
mod swim;
pub(crate) mod swim_script;

use crate::FailureDetector;
use crate::settings::Detector;
use lesson::Narrator;
use lesson::narration::Narration;

pub(crate) const NARRATOR: Narrator<FailureDetector> = Narrator {
    narration,
    sending_parts: adaptive::wording::SENDING_PARTS,
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

fn narration(lesson: &FailureDetector) -> Narration<FailureDetector> {
    match lesson.detector {
        Detector::Phi => adaptive::narration(),
        Detector::Swim => adaptive::swim::narration(),
    }
}
