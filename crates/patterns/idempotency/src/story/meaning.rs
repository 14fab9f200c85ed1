//! The meaning of the reader's faults for a purchase.

use super::Run;
use crate::engine::algorithm::Line;
use crate::engine::protocol::{ANA, SERVICE, WAREHOUSE};
use crate::lesson::telling::Disturbance;

pub(super) fn meaning(run: &Run, fault: &Disturbance, event: u32) -> Option<String> {
    let has_outbox = run.settings.is_on(Line::Outbox);
    let sentence = match fault {
        Disturbance::Crash(SERVICE) if has_outbox => {
            "The service loses any request that it is working on, and answers no new one. \
             Everything in its database is safe."
        }
        Disturbance::Crash(SERVICE) if run.stoppage(SERVICE, run.trace.last()).is_none() => {
            "The service is down until its restart later in this run. Saved charges are safe, but \
             it loses any running request, and any OrderPaid that waits in its memory."
        }
        Disturbance::Crash(SERVICE) => {
            "Saved charges are safe in the database. But the service loses any running request, \
             and any OrderPaid that waits in its memory."
        }
        Disturbance::Crash(WAREHOUSE) => {
            "A crashed warehouse ships nothing. That does not stop payments, because the service \
             does not wait for it."
        }
        Disturbance::Crash(_) => {
            "A crashed phone sends nothing and misses any reply. That does not cancel a request \
             that it has already sent."
        }
        Disturbance::Pause(SERVICE) => {
            "Requests wait for the paused service, so it can still charge the card once it \
             resumes. To the phone, the pause looks like a crash."
        }
        Disturbance::Restart(SERVICE) if has_outbox => {
            "The service answers again, and resends each OrderPaid that the warehouse has not \
             acknowledged."
        }
        Disturbance::Restart(ANA) => {
            "The phone finds any open purchase on its disk, and treats it as timed out."
        }
        Disturbance::Split(_) if run.is_cut_off(ANA, SERVICE, event) => {
            "Requests and replies across the cut are lost. The phone cannot tell that from a slow \
             or crashed service."
        }
        Disturbance::Split(_) if run.is_cut_off(SERVICE, WAREHOUSE, event) => {
            "The cut does not affect payments, but no OrderPaid reaches the warehouse while it \
             lasts."
        }
        _ => return None,
    };
    Some(sentence.to_string())
}
