//! Adapts the scripts of the chapters and their further runs to the other detector. SWIM has
//! neither services nor their commands.

use crate::{Detector, FailureDetector};

fn only_for(detector: Detector, settings: &FailureDetector, script: &str) -> Option<String> {
    (settings.detector == detector).then(|| script.to_string())
}

/// A healthy member is slow for long enough to be suspected.
pub(super) fn slow_member(settings: &FailureDetector) -> Option<String> {
    only_for(Detector::Swim, settings, "do=2.1s.pause.M2~5.1s.resume.M2")
}

/// The pause outlasts the time to refute, so the group cannot tell it from the crash.
pub(super) fn crash_and_long_pause(settings: &FailureDetector) -> Option<String> {
    only_for(Detector::Swim, settings, "do=3.7s.crash.M2~3.7s.pause.M3~23.7s.resume.M3")
}

/// The members get the crash and the pause that the services had.
pub(super) fn crash_and_short_pause(settings: &FailureDetector) -> Option<String> {
    only_for(Detector::Swim, settings, "do=3.7s.crash.M2~3.7s.pause.M3~5.7s.resume.M3")
}

/// A service gets the pause that a member survived.
pub(super) fn paused_service(settings: &FailureDetector) -> Option<String> {
    only_for(Detector::Phi, settings, "skip=all&do=1s.pause.S3~3.5s.resume.S3")
}
