//! The meaning of a fault that the reader adds to a chapter.

use super::facts::Run;
use crate::Disk;
use crate::lesson::telling::Disturbance;

pub(super) fn meaning(run: &Run, fault: &Disturbance, _event: u32) -> Option<String> {
    let loses_disk = run.settings.disk == Disk::Lost;
    let text = match fault {
        Disturbance::Crash(_) if loses_disk => {
            "Its users have no connection, and its copy is lost with its disk."
        }
        Disturbance::Crash(_) => "Its users have no connection, but its copy is safe on its disk.",
        Disturbance::Restart(_) if loses_disk => {
            "It starts with an empty disk, so only another server’s copy can bring likes back."
        }
        Disturbance::Restart(_) => {
            "It reads its copy from its disk, but has missed whatever was sent while it was down."
        }
        Disturbance::Pause(_) => {
            "It keeps its copy, but new likes and copies from other servers wait until it resumes."
        }
        Disturbance::Split(_) => "Running servers still accept likes, but no copy crosses the cut.",
        _ => return None,
    };
    Some(text.to_string())
}
