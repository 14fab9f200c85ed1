//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::LeaderFollower;
use lesson::Controls;

pub(crate) const CONTROLS: Controls<LeaderFollower> =
    Controls { default_node: |lesson, _| Some(lesson.last_replica()), ..Controls::DEFAULT };
