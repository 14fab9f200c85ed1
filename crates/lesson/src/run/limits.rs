//! Upper bounds on a run's events, interventions, messages and simulated time.

use sim::simulation::Limits;
use sim::time::{Span, Time};

/// Maximum number of events in a run. Reaching the limit is reported.
pub const EVENTS_MAX: u32 = 20_000;
/// Maximum number of interventions in a link. Further ones are ignored and reported to the user.
pub const INTERVENTIONS_MAX: usize = 1_000;

/// Returns the simulator's limits for a whole run. `settle` is how long the run continues after the
/// last intervention, once only background events remain.
pub fn limits(settle: Span) -> Limits {
    limits_with_max_events(settle, EVENTS_MAX)
}

/// Returns the simulator's limits for a run that stops after the given number of events.
pub fn limits_with_max_events(settle: Span, events: u32) -> Limits {
    let time = Time(7 * 86_400_000_000);
    Limits { events, messages: 4 * EVENTS_MAX, time, settle }
}
