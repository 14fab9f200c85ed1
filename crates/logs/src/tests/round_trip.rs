//! Tests that exporting a run of the lab and importing it again gives the same diagram.

use super::assert_consistent;
use super::helpers::only_execution;
use crate::patterns::catalog;
use ::export::json::Document;
use ::export::shiviz::shiviz;
use lesson::SortedSet;
use lesson::link::Link;
use lesson::run::clocks::ClockHistory;
use lesson::run::imported::ImportedRun;
use lesson::run::trace::{MessageOutcome, RecordKind, Trace};
use view::{Axis, SpacetimeOptions, spacetime};

/// Returns the default link of every pattern, with the trace of its run.
fn runs() -> Vec<(Link, Trace)> {
    let catalog = catalog();
    let names = catalog.iter().map(|lesson| Link::of(lesson.about().name));
    names.map(|link| (link.clone(), catalog.get(&link.pattern).expect("it").run(&link))).collect()
}

/// Removes the parts of a trace that only the pattern can provide and that no export contains:
/// badges, flags, bars, violated guarantees and the settings of the nodes' own clocks.
fn without_pattern_details(mut trace: Trace) -> Trace {
    trace.state_intervals.clear();
    trace.clocks = ClockHistory::default();
    for record in trace.records.iter_mut() {
        (record.badge, record.violated_guarantees) = (None, Vec::new());
        record.notes.iter_mut().for_each(|note| note.flag_label = None);
    }
    trace
}

#[test]
fn a_document_comes_back_as_the_same_diagram() {
    for (link, trace) in runs() {
        let text = serde_json::to_string(&Document::new(&link, &trace)).expect("JSON");
        let execution = only_execution(&text);
        assert_consistent(&execution);
        let trace = without_pattern_details(trace);
        // A simulated run draws the events after the cursor as future, but an imported one does
        // not. So for cursors before the end, compare with a copy that counts as imported.
        let as_imported = ImportedRun::from_trace(&trace).into_trace();
        for axis in [Axis::Time, Axis::Steps] {
            let options = SpacetimeOptions {
                axis,
                window_end: 0.4,
                shows_logical_clocks: true,
                ..Default::default()
            };
            for (run, cursor) in
                [(&as_imported, 0), (&as_imported, trace.last() / 3), (&trace, trace.last())]
            {
                let ours = spacetime(&execution.trace, cursor, &options);
                let theirs = spacetime(run, cursor, &options);
                assert!(ours.shapes == theirs.shapes, "{link} at {cursor}, {axis:?}");
            }
        }
    }
}

/// The round trip is not exact. A ShiViz log omits the events for lost messages. Also, arrows are
/// derived from vector clocks. A message therefore gets no arrow if the receiver's clock already
/// covers its send event, through some other message.
#[test]
fn a_log_for_shiviz_comes_back_with_its_events_and_messages() {
    for (link, trace) in runs() {
        let execution = only_execution(&shiviz(&trace));
        assert_consistent(&execution);
        let events = (0..).zip(&trace.records).filter(|(_, it)| it.kind != RecordKind::Lost);
        let events: Vec<u32> = events.map(|(at, _)| at).collect();
        let ours = &execution.trace;
        assert_eq!(ours.records.len(), events.len(), "{link}");
        for (record, at) in ours.records.iter().zip(&events) {
            let theirs = trace.record(*at);
            let sender = theirs.message.map(|it| trace.messages[it as usize].name.from);
            let node = theirs.node.or(sender);
            assert_eq!((record.time, record.node), (theirs.time, node), "{link}: event {at}");
            assert!(record.text.starts_with(&theirs.text), "{link}: event {at}");
        }
        let ends = |trace: &Trace, name: &dyn Fn(u32) -> u32| -> SortedSet<(u32, u32)> {
            let end = |ending: MessageOutcome| match ending {
                MessageOutcome::Arrived(event) => Some(event),
                _ => None,
            };
            let messages = trace.messages.iter();
            messages.filter_map(|it| Some((name(it.send_event), name(end(it.outcome)?)))).collect()
        };
        let theirs = ends(&trace, &|at| at);
        let drawn = ends(ours, &|at| events[at as usize]);
        assert!(drawn.iter().all(|arrow| theirs.contains(arrow)), "{link}: an arrow too many");
        let index = |at: &u32| events.binary_search(at).expect("no loss") as u32;
        for (from, to) in
            theirs.iter().filter(|(from, to)| trace.record(*from).node != trace.record(*to).node)
        {
            let related = ours.causal_relation(index(from), index(to));
            assert_eq!(related, lesson::run::trace::Relation::Before, "{link}: {from} → {to}");
        }
    }
}

#[test]
fn a_saved_document_keeps_the_lines_and_times_of_a_log() {
    let log =
        only_execution("time,host,event,level\n10:00:01,a,asks,info\n10:00:03,b,fails,error\n");
    let again = only_execution(&crate::export::json(&log).expect("a document"));
    assert_eq!(
        (again.event_details[2].line, again.event_details[2].when.as_str()),
        (3, "10:00:03")
    );
    assert_eq!((again.name, again.event_details), (log.name, log.event_details));
}

#[test]
fn every_export_keeps_an_order_whose_sending_event_was_not_logged() {
    let log = only_execution(
        "x\na {\"a\":1}\ny\na {\"a\":3}\nv\nc {\"c\":1}\nw\nc {\"c\":3}\n\
         z\nb {\"a\":2,\"b\":1,\"c\":2}\n",
    );
    for export in [crate::export::shiviz, crate::export::csv, crate::export::json] {
        let text = export(&log).expect("an export");
        let trace = only_execution(&text).trace;
        let event = |name: &str| (0..=trace.last()).find(|at| trace.record(*at).text == name);
        let precedes_z =
            |name: &str| trace.causal_past(event("z").unwrap()).contains(&event(name).unwrap());
        assert_eq!(["x", "y", "v", "w"].map(precedes_z), [true, false, true, false], "{text}");
    }
}
