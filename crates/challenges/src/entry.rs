//! The entry points into the challenges' code. A release page loads each part on demand, under the
//! names that a pattern called `write` would have.

use crate::free_play::FreePlay;
use crate::protocol::Scripted;
use lesson::live::{self, Engine, Play};
use lesson::{AnyLesson, Entry, Lesson, split_point};

fn erased() -> &'static dyn AnyLesson {
    static LESSON: &dyn AnyLesson = &Entry::<Scripted>::with_parts(
        Scripted::begin_check,
        play,
        || Some(lesson::run::recorder::derive::<Scripted>),
        <FreePlay as Play<Scripted>>::SETUP,
        <FreePlay as Play<Scripted>>::FAULTS,
    );
    LESSON
}

split_point!("write", pub fn lesson() -> &'static dyn AnyLesson = erased);
split_point!("write_live", fn play() -> Engine = live::engine::<Scripted, FreePlay>);
