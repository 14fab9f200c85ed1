//! The entry points into the challenges' code. A release page loads each part on demand, under the
//! names that a pattern called `write` would have.

use crate::free_play::FreePlay;
use crate::protocol::ChallengeProtocol;
use lesson::live::{self, LiveEntryPoints, Play};
use lesson::{AnyLesson, Lesson, LessonAdapter, split_point};

fn erased() -> &'static dyn AnyLesson {
    static LESSON: &dyn AnyLesson = &LessonAdapter::<ChallengeProtocol>::with_entry_points(
        ChallengeProtocol::CHECKS.start,
        play,
        || Some(lesson::run::recorder::start_recording::<ChallengeProtocol>),
        <FreePlay as Play<ChallengeProtocol>>::SETUP,
        <FreePlay as Play<ChallengeProtocol>>::FAULTS,
    );
    LESSON
}

split_point!("write", pub fn lesson() -> &'static dyn AnyLesson = erased);
split_point!(
    "write_live",
    fn play() -> LiveEntryPoints = live::live_entry_points::<ChallengeProtocol, FreePlay>
);
