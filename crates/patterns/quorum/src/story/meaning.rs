//! The meaning of the reader's faults for the clinics.

use super::Run;
use super::facts::{Clinics, largest_group};
use super::phrases::{counted, no_quorum, spelled};
use crate::engine::algorithm::Line;
use crate::lesson::telling::Disturbance;

pub(super) fn meaning(run: &Run, fault: &Disturbance, event: u32) -> Option<String> {
    let is_clinic = |id| Clinics::all(run).has(id);
    let is_durable = run.settings.is_enabled(Line::SaveFirst);
    let mut text = match *fault {
        Disturbance::Crash(id) | Disturbance::Restart(id) if !is_clinic(id) => return None,
        Disturbance::Crash(_) if is_durable => {
            "A crashed clinic answers nothing, but its chart is safe on its disk.".to_string()
        }
        Disturbance::Crash(_) => {
            "A crashed clinic answers nothing. With a rule off, it also loses its chart.".into()
        }
        Disturbance::Restart(_) if is_durable => {
            "The clinic answers again with the chart on its disk, which lacks any write that it \
             has missed."
                .to_string()
        }
        Disturbance::Split(_) => format!(
            "A doctor now reaches only the clinics on her side of the cut. A write \
             needs {}, and a read needs {}.",
            counted(run.settings.w, "clinic"),
            spelled(run.settings.r)
        ),
        _ => return None,
    };
    if let Some(harm) = no_quorum(run, largest_group(run, event)) {
        text = format!("{text} {harm}");
    }
    Some(text)
}
