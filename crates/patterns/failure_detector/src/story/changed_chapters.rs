//! Adapts the chapters' scripts to SWIM.

use crate::Detector;
use crate::lesson::Values;

/// Returns the script of a chapter for SWIM, which has neither services nor their commands.
pub(crate) fn script(chapter: usize, values: &Values) -> Option<String> {
    let script = match (values.choice::<Detector>("detector"), chapter) {
        // A healthy member is slow for long enough to be suspected.
        (Detector::Swim, 0) => "do=2.1s.pause.M2~5.1s.resume.M2",
        // The pause outlasts the time to refute, so the group cannot tell it from the crash.
        (Detector::Swim, 2) => "do=3.7s.crash.M2~3.7s.pause.M3~23.7s.resume.M3",
        _ => return None,
    };
    Some(script.to_string())
}
