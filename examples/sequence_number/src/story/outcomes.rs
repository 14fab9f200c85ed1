//! The update that each screen shows at the end of any run.

use crate::SequenceNumber;
use lesson::telling::{Outcome, Run};
use sim::{NodeId, Status};

pub fn outcomes(run: &Run<'_, SequenceNumber>) -> Vec<Outcome> {
    (1..=run.settings.screens).map(|id| outcome(run, NodeId(id))).collect()
}

fn outcome(run: &Run<'_, SequenceNumber>, screen: NodeId) -> Outcome {
    let name = run.trace.name(screen);
    let (cell, cause) = match (run.end.status(screen), run.end.world.node(screen).number) {
        (Status::Down, _) => ("nothing".to_string(), "The screen is down."),
        (_, 0) => ("no update".to_string(), "The screen has received none since it started."),
        (_, number) => (format!("update {number}"), "The screen applied that update last."),
    };
    let outcome = Outcome::new(run.trace.last(), format!("{name} shows {cell}."));
    outcome.because(cause).row(name, name, &cell).lasting()
}
