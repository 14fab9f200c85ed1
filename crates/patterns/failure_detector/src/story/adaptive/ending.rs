//! The last part of the monitor's story: downtime, false alarms, detected crashes, and who serves
//! the clients at the end. The wording is in `wording/ending.rs`.

use super::wording::ending as text;
use crate::FailureDetector;
use crate::checks::guarantees::ACCURATE;
use crate::checks::history::{History, Truth};
use crate::engine::message::Site;
use lesson::narration::{Epilogue, FinishedRun};
use sim::{NodeId, Span};

pub(crate) fn ending(run: &FinishedRun<'_, FailureDetector>) -> Epilogue {
    let (history, mut epilogue) = (run.world.history(), Epilogue::default());
    let (mut downtimes, mut false_alarms) = (Vec::new(), Vec::new());
    for (service, it) in history.accounts.iter() {
        let downtime = it.unserved(run.time);
        downtimes.extend((downtime > Span(0)).then_some((*service, downtime)));
        let wrong = it.suspicions.iter().filter(|suspicion| suspicion.truth == Truth::Wrong);
        false_alarms.extend(wrong.map(|_| *service));
    }
    if !downtimes.is_empty() {
        epilogue.add_failed_requests(text::downtime(&downtimes));
    }
    epilogue.set_violation_text(&[ACCURATE], &text::false_alarms(&false_alarms));
    if let Some(sentence) = detection(history) {
        epilogue.add_final_state(sentence);
    }
    epilogue.add_final_state(final_state(history));
    epilogue
}

fn detection(history: &History) -> Option<String> {
    let crashes: Vec<(NodeId, Option<Span>)> = (history.accounts.iter())
        .flat_map(|(service, it)| it.failures.iter().map(move |failure| (*service, failure)))
        .map(|(service, failure)| (service, failure.found.map(|found| found.since(failure.at))))
        .collect();
    match crashes[..] {
        [] => None,
        [(service, detected_after)] => Some(text::crash(service, detected_after)),
        _ => Some(text::crashes(crashes.iter().filter(|it| it.1.is_some()).count(), crashes.len())),
    }
}

fn final_state(history: &History) -> String {
    let (mut unserved, mut on_standby) = (Vec::new(), Vec::new());
    for (service, it) in history.accounts.iter() {
        if it.down.is_some() {
            unserved.push(*service);
        } else if it.site == Site::Standby {
            on_standby.push(*service);
        }
    }
    text::final_state(&unserved, &on_standby)
}
