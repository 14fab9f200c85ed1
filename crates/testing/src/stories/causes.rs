//! Checks the **What if** cards of random faults against their runs.
//!
//! - Each obstacle that a cause blames exists by the row's event, and touches the row's request.
//! - A changed row names a fault of the reader. Or it has a new cause, and follows from an earlier
//!   row that names one, or from a repair that also ends a fault of the script.
//! - Each result is one sentence, no cell calls it late, and each forecast comes true.

use super::blame::{Blame, Course};
use super::random_faults::{Case, VERBS};
use super::{Subject, assert_none};
use lesson::run::Trace;
use lesson::run::trace::RecordKind;
use lesson::telling::Outcome;
use session::Session;
use session::what_if::{Row, WhatIfCard};
use sim::NodeId;

/// Number of cases at full effort.
const CASES: u64 = 280;

impl Subject {
    pub fn assert_causes_true(&self) {
        let mut starts = self.prepared_runs();
        starts.retain(|start| !start.story().is_further_run());
        let mut faults = Vec::new();
        let mut checked: Vec<Vec<String>> = Vec::new();
        let mut forecasts = Vec::new();
        for number in 0..effort::cases(CASES) {
            let Some(case) = self.random_case(&starts, number) else { continue };
            let session = &case.session;
            let usual = starts.iter().find(|it| chapter_of(it) == chapter_of(session));
            let mut own = self.cause_faults(&case, usual.expect("the unchanged chapter"));
            for outcome in
                self.outcomes(session).iter().filter(|_| session.trace.end_reason.is_final())
            {
                if outcome.result.contains(". ") {
                    own.push(format!("the result has several sentences: {}", outcome.result));
                }
                match self.test_forecast(session, outcome) {
                    Ok(key) => forecasts.extend(key),
                    Err(fault) => own.push(format!("{fault}: {}", outcome.result)),
                }
            }
            faults.extend(own.iter().map(|fault| format!("{}\n    {fault}", session.link)));
            faults.extend(self.faults(session));
            checked.push(case.faults);
        }
        assert_none(faults);
        for verb in VERBS {
            let count = checked.iter().flatten().filter(|it| it.starts_with(verb)).count();
            assert!(count >= effort::minimum(15), "only {count} cases of {verb}");
        }
        let pairs = checked.iter().filter(|faults| faults.len() == 2).count();
        assert!(pairs >= effort::minimum(25), "only {pairs} pairs of faults");
        for forecast in self.forecasts {
            let count = forecasts.iter().filter(|key| **key == forecast.key).count();
            assert!(count >= effort::minimum(20), "only {count} tests of {}", forecast.key);
        }
    }

    pub(super) fn outcomes(&self, session: &Session) -> Vec<Outcome> {
        self.lesson().story().expect("a story").outcomes(&session.trace)
    }

    fn cause_faults(&self, case: &Case, start: &Session) -> Vec<String> {
        let session = &case.session;
        let WhatIfCard { rows, remarks, .. } = &session.story().what_if().expect("a card");
        let overreach = remarks.iter().find(|remark| remark.text.starts_with("Your repair"));
        let [usual, now] = [start, session].map(|it| self.outcomes(it));
        let names = self.names(&session.trace);
        let is_own = |blame: &Blame| case.faults.iter().any(|it| blame.kind.comes_from(it));
        let names_a_fault = |row: &Row| Blame::read(&row.cause, &names).iter().any(is_own);
        let mut faults = Vec::new();
        for row in rows {
            let Some(outcome) = outcome_of(&now, row) else { continue };
            let usual_cause = outcome_of(&usual, row).map_or("", |it| &it.cause);
            let mut report = |fault: &str| {
                faults.push(format!(
                    "{fault}: {} | {} | {} | {}",
                    row.subject, row.usual_result, row.now, row.cause
                ));
            };
            for blame in Blame::read(&row.cause, &names) {
                if !blame.exists(&session.trace, &session.link, row.event) {
                    report(&format!("no {blame:?} by event {}", row.event));
                } else if is_own(&blame) && !self.touches(&blame, case, outcome) {
                    report(&format!("{blame:?} does not touch the request"));
                }
            }
            let has_origin = overreach.is_some_and(|remark| remark.event <= row.event)
                || rows.iter().any(|other| other.event <= row.event && names_a_fault(other));
            let follows = row.cause != usual_cause && has_origin;
            if row.is_changed && !names_a_fault(row) && !follows {
                report("the cause names no fault of the reader");
            }
            if row.is_changed && row.now == row.usual_result {
                report("the cells hide the change");
            }
            if row.now.split([' ', ',']).any(|word| word.eq_ignore_ascii_case("late")) {
                report("lateness is not measured");
            }
        }
        faults
    }

    /// Whether `blame` hits the course of the request, or its faults change the result.
    fn touches(&self, blame: &Blame, case: &Case, outcome: &Outcome) -> bool {
        let session = &case.session;
        let trace = &session.trace;
        let Some(row) = outcome.row.as_ref().filter(|row| !row.is_final_state) else { return true };
        if blame.touches(trace, &session.link, &course(trace, &row.key, outcome.event)) {
            return true;
        }
        let is_blamed = |fault: &str| blame.kind.comes_from(fault);
        let is_same_without = |is_removed: &dyn Fn(&str) -> bool| {
            let mut link = session.link.clone();
            for fault in case.faults.iter().filter(|fault| is_removed(fault)) {
                link.interventions.retain(|intervention| !intervention.ends_with(fault));
            }
            self.outcomes(&self.open(link)).iter().any(|other| other.row == outcome.row)
        };
        // Either of two faults may suffice.
        let suffices = is_same_without(&|fault| !is_blamed(fault)) && !is_same_without(&|_| true);
        suffices || !is_same_without(&is_blamed)
    }

    /// Returns the names that each node may have in a sentence.
    fn names(&self, trace: &Trace) -> Vec<Vec<String>> {
        let story = self.lesson().story().expect("a story");
        let names =
            |name: &str| [name, story.noun_for_node(name).unwrap_or(name)].map(String::from);
        trace.cast.iter().map(|info| names(&info.name).to_vec()).collect()
    }
}

fn chapter_of(session: &Session) -> Option<usize> {
    Some(session.chapter()?.0)
}

fn outcome_of<'o>(outcomes: &'o [Outcome], row: &Row) -> Option<&'o Outcome> {
    outcomes.iter().find(|it| it.row.as_ref().is_some_and(|own| own.key == row.key))
}

/// Returns the course of the request that ends at `last`. It begins at the command that `key`
/// names, or else at the one that has caused that event. Its nodes are those on that chain of
/// causes, the receivers of their messages, and those that the key or the result's notes name.
fn course(trace: &Trace, key: &str, last: u32) -> Course {
    let order = trace
        .interventions
        .iter()
        .find(|intervention| !intervention.skipped && key.starts_with(&intervention.text));
    let mut first = order
        .and_then(|intervention| intervention.time)
        .map_or(0, |time| trace.event_at(time))
        .min(last);
    let ids = (0..).map(NodeId).take(trace.cast.len());
    let notes = &trace.record(last).notes;
    let is_named =
        |name: &str| key.starts_with(name) || notes.iter().any(|it| it.text.contains(name));
    let mut nodes: Vec<NodeId> = ids.filter(|id| is_named(trace.name(*id))).collect();
    let mut next = Some(last);
    while let Some(event) = next {
        let record = trace.record(event);
        nodes.extend(record.node);
        if let Some(message) = record.message.map(|id| &trace.messages[id as usize]) {
            nodes.extend([message.name.from, message.name.to]);
        }
        nodes.extend(record.sent.iter().map(|id| trace.messages[*id as usize].name.to));
        if record.kind == RecordKind::Command {
            first = if order.is_some() { first } else { event };
            break;
        }
        next = record.cause.filter(|cause| *cause < event);
    }
    Course { first, last, nodes }
}
