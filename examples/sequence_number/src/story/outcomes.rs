//! The update that each screen shows at the end of any run.

use crate::SequenceNumber;
use crate::lesson::telling::{Outcome, Run};
use crate::sim::{NodeId, Status};

pub fn outcomes(run: &Run<'_, SequenceNumber>) -> Vec<Outcome> {
    (1..=run.settings.screens).map(|id| outcome(run, NodeId(id))).collect()
}

fn outcome(run: &Run<'_, SequenceNumber>, screen: NodeId) -> Outcome {
    let name = run.trace.name(screen);
    let result = match (run.end.status(screen), run.end.world.node(screen).number) {
        (Status::Down, _) => format!("{name} is dark."),
        (_, 0) => format!("{name} shows no update."),
        (_, number) => format!("{name} shows update {number}."),
    };
    Outcome::new(run.trace.last(), result)
}
