//! The story oracle of the failure detectors, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome, StoryPart};
use session::{Session, Set};
use sim::NodeId;
use test_catalog::catalog;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures: |trace| {
        let has_downtime = metric(trace, "downtime_ms") > 0.0;
        Vec::from_iter(has_downtime.then(|| "got no answers".to_string()))
    },
    harms: &[("accurate", "false alarm"), ("live", "declared dead although it was alive")],
    turns,
};

/// The default heartbeat interval, which is also SWIM's default period, in microseconds.
const PERIOD: u64 = 1_000_000;
const NEVER: u32 = u32::MAX;

fn metric(trace: &Trace, name: &str) -> f64 {
    trace.metrics.iter().find(|it| it.name == name).and_then(|it| it.value).unwrap_or(0.0)
}

fn names(trace: &Trace, text: &str, node: NodeId) -> bool {
    text.split(trace.name(node)).skip(1).any(|rest| !rest.starts_with(char::is_numeric))
}

/// Returns the first event after `after` with a note whose fact starts with `fact`, and which names
/// `node`. A note that names no node is about the one that reports it, or a heartbeat's sender.
fn next(trace: &Trace, after: u32, fact: &str, node: NodeId) -> u32 {
    let has_note = |at: &u32| {
        trace.record(*at).notes.iter().filter(|it| it.fact_id.starts_with(fact)).any(|it| {
            let names_a_node = it.text.contains("Service ") || it.text.contains("Member ");
            if !names_a_node && fact == "heard" {
                return names(trace, &trace.record(*at).text, node);
            }
            if names_a_node { names(trace, &it.text, node) } else { it.node == node }
        })
    };
    (after + 1..=trace.last()).find(has_note).unwrap_or(NEVER)
}

fn time(trace: &Trace, event: u32) -> u64 {
    if event == NEVER { u64::MAX } else { trace.record(event).time.0 }
}

fn arrival(message: &Message) -> u32 {
    if let MessageOutcome::Arrived(event) = message.outcome { event } else { NEVER }
}

/// Returns the event that ends the first fault interval of this kind.
fn end_of(trace: &Trace, kind: FaultIntervalKind) -> u32 {
    trace
        .fault_intervals
        .iter()
        .find(|it| it.kind == kind)
        .and_then(|it| it.end_event)
        .unwrap_or(NEVER)
}

fn is_true(asked: &Asked, option: &str) -> bool {
    let Asked { trace, event, .. } = *asked;
    let actor = trace.record(event).node;
    let named = (0..trace.cast.len() as u16).map(NodeId);
    let named = named.filter(|node| names(trace, asked.question, *node));
    // A question that names two members is about the one that does not act in its event.
    let node = named.min_by_key(|node| Some(*node) == actor).expect("a named node");
    let next = |fact| next(trace, event, fact, node);
    let when = |fact| time(trace, next(fact));
    let is_first = |fact, others: [&'static str; 2]| others.iter().all(|it| when(fact) < when(it));
    let periods = |from, to| (time(trace, to) - time(trace, from)).div_ceil(PERIOD);
    let silence = || {
        let heartbeats = trace.messages.iter().filter(|it| it.label.starts_with('♥'));
        let (arrivals, end) = (heartbeats.filter(|it| it.name.from == node), next("suspects"));
        periods(arrivals.map(arrival).filter(|at| *at < end).max().unwrap(), end)
    };
    let resumes = || end_of(trace, FaultIntervalKind::Paused(node));
    match (asked.part, option) {
        ("slows", "The heartbeat arrives") => is_first("heard", ["alerts", "suspects"]),
        ("slows", "The on-call team is alerted") => is_first("alerts", ["heard", "suspects"]),
        ("slows", "The monitor suspects a crash") => is_first("suspects", ["heard", "alerts"]),
        ("slows", "The alert and the suspicion come at once") => {
            when("alerts") == when("suspects") && when("alerts") < when("heard")
        }
        ("crash", "Within one heartbeat period") => silence() <= 1,
        ("crash", "In the second period") => silence() == 2,
        ("crash", "After more than two periods") => silence() > 2,
        ("suspected", "The standby takes over") => is_first("failover", ["runs", "resumes"]),
        ("suspected", "The service is restarted") => is_first("runs", ["failover", "resumes"]),
        ("suspected", "The service recovers by itself") => {
            is_first("resumes", ["failover", "runs"])
        }
        ("unlike", _) => {
            let crash = next("crashes").min(crash_of(trace, node));
            let (is_faster, is_wrong_less) = against_timeout(trace, node, crash);
            option.starts_with("Faster") == is_faster && option.contains("less") == is_wrong_less
        }
        ("member-crash", _) => option == "No" && trace.cast.len() > 2,
        ("ask-others", "Yes" | "No") => has_indirect_ack(trace, event) == (option == "Yes"),
        ("suspect", "It is declared dead") => next("declares-dead") < next("refutes"),
        ("suspect", "It proves that it is alive") => next("refutes") < next("declares-dead"),
        ("pause", "Suspect it first") => next("suspects") < next("declares-dead").min(resumes()),
        ("pause", "Declare it dead without a suspicion") => {
            next("declares-dead") < next("suspects").min(resumes())
        }
        ("pause", "Nothing, until it resumes") => {
            resumes() < next("suspects").min(next("declares-dead"))
        }
        unknown => panic!("no oracle for {unknown:?}"),
    }
}

/// Returns the event at which the machine of `node` first crashes.
fn crash_of(trace: &Trace, node: NodeId) -> u32 {
    trace
        .fault_intervals
        .iter()
        .find(|it| it.kind == FaultIntervalKind::Down(node))
        .map_or(NEVER, |it| it.start_event)
}

/// Returns whether the monitor detects the crash of `node` sooner than a timeout of two periods
/// would, and whether it has until then waited out more such silences than it has acted on.
fn against_timeout(trace: &Trace, node: NodeId, crash: u32) -> (bool, bool) {
    let detection = next(trace, crash, "suspects", node);
    let (mut is_faster, mut lead) = (false, 0);
    for service in (0..trace.cast.len() as u16).map(NodeId) {
        let is_service = trace.cast[service.index()].kind == "service";
        let mut heard = if is_service { next(trace, 0, "heard", service) } else { NEVER };
        while heard < detection {
            let [again, suspected] =
                ["heard", "suspects"].map(|it| next(trace, heard, it, service));
            let is_long = |end| time(trace, end) - time(trace, heard) > 2 * PERIOD;
            if suspected < again.min(detection) {
                lead -= 1;
            } else if again < detection {
                lead += i32::from(is_long(again));
            } else if service == node {
                is_faster = !is_long(detection);
            }
            heard = again;
        }
    }
    (is_faster, lead > 0)
}

/// Returns whether a member that was asked in `event` passes an ack back within that period.
fn has_indirect_ack(trace: &Trace, event: u32) -> bool {
    let asker = trace.record(event).node;
    let deadline = time(trace, event) + PERIOD - PERIOD / 3;
    let is_ack = |message: &Message| message.label.starts_with("ACK");
    let trigger = |message: &Message| {
        Some(&trace.messages[trace.record(message.send_event).message? as usize])
    };
    let mut acks = trace.messages.iter().filter(|it| it.send_event > event && is_ack(it));
    acks.any(|it| {
        Some(it.name.to) == asker
            && time(trace, arrival(it)) <= deadline
            && trigger(it).is_some_and(is_ack)
    })
}

/// Returns the detection of the first crash and its failover, and the first suspicion of a paused
/// member.
fn turns(trace: &Trace) -> Vec<u32> {
    let mut all = Vec::new();
    for (at, record) in (0..).zip(&trace.records) {
        let stops = record.notes.iter().find(|it| it.fact_id == "crashes").map(|it| it.node);
        let interval = trace.fault_intervals.iter().find(|it| it.start_event == at);
        match (stops, interval.map(|it| it.kind.clone())) {
            (Some(node), _) | (_, Some(FaultIntervalKind::Down(node))) => {
                let restarts = end_of(trace, FaultIntervalKind::Down(node));
                let back = next(trace, at, "starts", node).min(restarts);
                let suspected = next(trace, at, "suspects", node);
                if suspected < back {
                    all.extend([suspected, next(trace, suspected, "declares-dead", node)]);
                    let failover = next(trace, suspected, "failover", node);
                    all.extend((failover < next(trace, at, "runs", node)).then_some(failover));
                }
            }
            (_, Some(kind @ FaultIntervalKind::Paused(node))) => {
                let suspected = next(trace, at, "suspects", node);
                all.extend((suspected < end_of(trace, kind)).then_some(suspected));
            }
            _ => {}
        }
    }
    all.retain(|event| *event != NEVER);
    all
}

/// Opens a run with its adaptive story.
fn open(query: &str) -> Session {
    testing::page::by_button(&catalog(), Link::parse(&format!("failure-detector?{query}")))
}

fn told<'t>(trace: &'t Trace, id: &str) -> Vec<&'t StoryPart> {
    trace.parts.iter().filter(|part| part.name == id && part.trigger_event.is_some()).collect()
}

fn answer(part: &StoryPart) -> &'static str {
    let question = part.question.as_ref().expect("a question");
    question.options[question.revealed_answer.expect("an answer").0]
}

#[test]
fn an_alert_and_a_suspicion_at_one_threshold_have_their_own_answer() {
    let trace = &open("phi=2").trace;
    assert_eq!(answer(told(trace, "slows")[0]), "The alert and the suspicion come at once");
}

#[test]
fn a_crash_after_a_false_alarm_is_detected_and_failed_over() {
    let trace = &open("phi=4&seed=1").trace;
    let crash = told(trace, "crash")[0].trigger_event;
    for id in ["suspected", "start", "failover", "restored"] {
        let [false_alarm, real] = told(trace, id)[..] else { panic!("{id} is not told twice") };
        assert!(false_alarm.trigger_event < crash && crash < real.trigger_event, "{id}");
        assert!(real.text.contains("Service 3"), "{}", real.text);
    }
}

#[test]
fn the_suspicion_of_a_paused_member_is_explained() {
    let trace = &open("detector=swim").trace;
    let pause = told(trace, "pause")[0];
    assert_eq!(answer(pause), "Suspect it first");
    assert!(pause.explanation().unwrap().contains("A paused member answers nothing"));
}

#[test]
fn each_model_is_introduced_in_its_own_words() {
    for (model, words) in [
        ("normal&seed=1", "bell curve"),
        ("logistic", "logistic"),
        ("exponential", "mean gap"),
        ("timeout", "whatever the earlier gaps"),
        ("adaptive", "percentile"),
    ] {
        let trace = &open(&format!("model={model}")).trace;
        assert!(told(trace, "first-heartbeat")[0].text.contains(words), "{model}");
    }
}

#[test]
fn the_first_and_last_chapter_make_their_point_with_swim() {
    let chapters = open("").storyboard().unwrap().chapters;
    for (chapter, point) in [(&chapters[0], "refutes"), (&chapters[2], "false-death")] {
        for members in ["3", "4", "8"] {
            let set = |session: Session, name, value: &str| {
                session.update(&catalog(), Set::Param(name, Some(value.to_string())))
            };
            let swim = set(set(open(chapter.query), "detector", "swim"), "members", members);
            assert!(swim.trace.complaints.is_empty(), "{}", swim.link);
            let adaptive = super::without_chapter(swim.clone());
            assert!(!told(&adaptive.trace, point).is_empty(), "{}", swim.link);
            assert_eq!(
                set(swim, "detector", "phi").link.interventions,
                open(chapter.query).link.interventions
            );
        }
    }
}

#[test]
fn an_ending_with_a_crash_does_not_deny_a_death() {
    let trace = &open("detector=swim&members=3&k=0").trace;
    let ending = &told(trace, "ending")[0].text;
    assert!(ending.contains("crashed, and was declared dead") && !ending.contains("none was"));
}
