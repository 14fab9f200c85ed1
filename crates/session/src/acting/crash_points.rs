//! The options of the menu that crashes a node during an event: before the event, before any one of
//! the messages that it sends, or after the event.

use crate::ActingView;
use lesson::link::intervention::AnyIntervention;
use sim::time::Time;

/// A point within an event at which its node can crash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CrashPoint {
    /// A description, such as "after 1 of 3 messages".
    pub description: String,
    /// The intervention that causes this crash, as text for a link: `12ms.crash.B`.
    pub intervention: String,
}

impl ActingView<'_> {
    /// Returns the crash points of an event: before it, before each message that it sends, and
    /// after it. Empty if the event is not a node's step, or the run was imported from a log. An
    /// event at time 0 has only the point after it. If the node has already sent a message at the
    /// same time, there is no point before the first message.
    pub fn crash_points(self, event: u32) -> Vec<CrashPoint> {
        let trace = self.trace();
        let record = trace.record(event);
        let can_crash =
            event <= trace.last() && record.kind.runs_protocol_code() && !trace.is_imported();
        let Some(node) = record.node.filter(|_| can_crash) else {
            return Vec::new();
        };
        let sent = |at: u32| {
            let messages = trace.record(at).sent.iter().map(|id| &trace.messages[*id as usize]);
            messages.filter(|message| message.copy_of.is_none()).count()
        };
        // The crash is scheduled 1 µs before this event, and takes effect after a given number of
        // sends. That number must include the messages that the node sends in earlier events with
        // the same timestamp.
        let same = |at: &u32| {
            let other = trace.record(*at);
            other.time == record.time && other.node == Some(node) && other.kind.runs_protocol_code()
        };
        let earlier = (0..event).rev().take_while(|at| trace.record(*at).time == record.time);
        let sent_earlier: usize = earlier.filter(same).map(sent).sum();
        let count = sent(event);
        let mut points = Vec::new();
        let mut point = |description: String, time: Time, intervention: AnyIntervention| {
            points.push(CrashPoint {
                description,
                intervention: intervention.text_at(time, &trace.cast),
            });
        };
        if let Some(before) = record.time.0.checked_sub(1).map(Time) {
            point("before it".to_string(), before, AnyIntervention::crash(node));
            // A count of just the earlier messages would crash the node in the earlier event.
            for sent_count in usize::from(sent_earlier > 0)..count {
                let description = match sent_count {
                    0 => "in it, before it sends anything".to_string(),
                    _ => format!("after {sent_count} of {count} messages"),
                };
                let sends = (sent_earlier + sent_count) as u32;
                point(description, before, AnyIntervention::CrashAfter(node.into(), sends));
            }
        }
        point("after it".to_string(), record.time, AnyIntervention::crash(node));
        points
    }
}

#[cfg(test)]
mod tests {

    use crate::patterns::catalog;
    use crate::{Edit, Route, Session};
    use lesson::link::Link;
    use lesson::run::trace::{FaultIntervalKind, RecordKind};

    fn open(link: &str) -> Session {
        match Route::open(&catalog(), Link::parse(link)) {
            Route::Lesson(session) => (*session).clone(),
            Route::Home(..) => panic!("{link} does not open"),
        }
    }

    /// Crashes the node at every crash point of every event, and checks that it sends exactly as
    /// many messages as the crash point's description says. The quick level samples the events.
    #[test]
    fn a_crash_happens_at_its_crash_point() {
        let catalog = catalog();
        for lesson in catalog.iter() {
            let session = open(lesson.about().name);
            let all = session.trace.records.len() as u64;
            for event in effort::sample(effort::by_level(40, all, all), 0..=session.trace.last()) {
                let record = session.trace.record(event);
                let points = session.acting().crash_points(event);
                assert_eq!(points.is_empty(), !record.kind.runs_protocol_code(), "event {event}");
                let letters = record.sent.iter().map(|id| &session.trace.messages[*id as usize]);
                let sent = letters.filter(|message| message.copy_of.is_none()).count();
                for (at, point) in points.iter().enumerate() {
                    let after =
                        session.update(&catalog, Edit::AddTimed(point.intervention.clone()));
                    let context = format!("{}: event {event}, {}", after.link, point.description);
                    let node = record.node.expect("points are of a node");
                    let down = after.trace.fault_intervals.iter().find(|interval| {
                        interval.kind == FaultIntervalKind::Down(node)
                            && after.trace.record(interval.start_event).time.0 + 1 >= record.time.0
                    });
                    let down = down.unwrap_or_else(|| panic!("{context}: no crash"));
                    let crashed = after.trace.record(down.start_event);
                    let sent_before_crash = crashed.sent.len();
                    match at {
                        0 => assert!(crashed.time < record.time, "{context}"),
                        at if at == points.len() - 1 => {
                            assert_eq!(crashed.kind, RecordKind::Fault, "{context}");
                        }
                        at => {
                            assert_eq!(
                                (crashed.time, sent_before_crash),
                                (record.time, sent + at + 1 - points.len()),
                                "{context}"
                            );
                            assert!(sent_before_crash < sent, "{context}");
                        }
                    }
                }
            }
        }
    }
}
