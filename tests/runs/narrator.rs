//! Checks that the story on the page tells every fault that took effect, and what is not repaired
//! at the end. The command prints the same parts.

use export::json::{Document, transcript};
use export::narrator;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome, StoryPart, VerdictStatus};
use session::{Edit, Move, Session};
use sim::NodeId;
use sim::simulation::LossReason;
use test_catalog::{catalog, has_quotas, is_complete};

const FAILOVER: &str = "latency=constant&skip=all&do=100ms.save.Ana.elm~240ms.cut.A-B,C~\
                        250ms.crash.A~350ms.failover.M~600ms.reload.Ana.C~700ms.heal~\
                        700ms.restart.A";

/// Opens a run with its adaptive story.
fn open(link: &str) -> Session {
    testing::page::by_button(&catalog(), Link::parse(link))
}

/// Returns the text that the page shows at `event`, from every stop there.
fn told_at(session: &Session, event: u32) -> String {
    let stops = session.story().stops().into_iter().filter(|stop| stop.event == event);
    stops
        .flat_map(|stop| stop.parts)
        .map(|part| format!("{}. {} ", part.title, part.text))
        .collect()
}

fn story(link: &str) -> String {
    let session = open(link);
    (0..=session.trace.last()).map(|event| told_at(&session, event)).collect()
}

/// Returns a crash, a split, a cut and a drop, each of which hits `message` while it is in flight.
fn faults_against(trace: &Trace, message: &Message) -> [String; 4] {
    let code = |node: NodeId| &trace.cast[node.index()].code;
    let (from, to) = (code(message.name.from), code(message.name.to));
    [
        format!("crash.{to}"),
        format!("split.{to}"),
        format!("cut.{from}-{to}"),
        format!("drop.{from}-{to}.{}", message.name.ordinal),
    ]
}

/// Returns the event of each crash, cut and drop, with the words of which its telling needs one.
fn faults_of(trace: &Trace) -> Vec<(u32, &'static [&'static str])> {
    let fault_intervals = trace.fault_intervals.iter().filter_map(|it| match it.kind {
        FaultIntervalKind::Down(_) => Some((it.start_event, &["crash"][..])),
        FaultIntervalKind::Cut(_) => Some((it.start_event, &["cut", "split", "partition"][..])),
        _ => None,
    });
    let drops = trace.messages.iter().filter_map(|it| match it.outcome {
        MessageOutcome::Lost(event, LossReason::Dropped) => Some((event, &["lost", "loses"][..])),
        _ => None,
    });
    fault_intervals.chain(drops).collect()
}

/// Returns what the story leaves out of the faults that `changed` has in addition to `start`, or
/// `None` if it has no others.
fn omissions(start: &Session, changed: &Session) -> Option<Vec<String>> {
    let (trace, mut all) = (&changed.trace, Vec::new());
    let moment = |trace: &Trace, event| (trace.record(event).time, trace.record(event).node);
    let known: Vec<_> =
        faults_of(&start.trace).iter().map(|it| moment(&start.trace, it.0)).collect();
    let mut added = faults_of(trace);
    added.retain(|(event, _)| !known.contains(&moment(trace, *event)));
    added.sort_by_key(|(event, _)| *event);
    added.first()?;
    if catalog().get(trace.pattern).unwrap().story().is_some() {
        return Some(omissions_of_written_story(changed, added[0]));
    }
    for (event, words) in added {
        // Faults in a row are told together, at the last of them.
        let last = (event + 1..).find(|at| trace.fault_kind(*at).is_none()).unwrap();
        let told: String = (event..last).map(|at| told_at(changed, at).to_lowercase()).collect();
        if !words.iter().any(|it| told.contains(it)) {
            let caption = &trace.record(event).text;
            all.push(format!("{}: “{caption}” is told as “{told}”", changed.link));
        }
    }
    let ending = told_at(changed, trace.last());
    for interval in trace.fault_intervals.iter().filter(|it| it.end_event.is_none()) {
        let is_told = match interval.kind {
            FaultIntervalKind::Down(node) => {
                ending.contains(trace.name(node)) && ending.contains("still down")
            }
            FaultIntervalKind::Cut(_) => {
                ending.contains("still cut") || ending.contains("still cannot")
            }
            _ => true,
        };
        all.extend((!is_told).then(|| format!("{}: the ending is “{ending}”", changed.link)));
    }
    Some(all)
}

/// A written story tells the reader's fault in one part, and its card shows if the fault lasts.
fn omissions_of_written_story(changed: &Session, (event, words): (u32, &[&str])) -> Vec<String> {
    // A fault before the chapter's opening is told once the opening has introduced the nodes.
    let opening = changed.story().stops()[0].event;
    let told = told_at(changed, event.max(opening)).to_lowercase();
    let mut omitted = Vec::new();
    if !words.iter().any(|word| told.contains(word)) {
        omitted.push(format!("{}: “{told}” lacks {words:?}", changed.link));
    }
    if changed
        .trace
        .fault_intervals
        .iter()
        .any(|it| it.start_event == event && it.end_event.is_none())
    {
        let end = changed.update(&catalog(), Move::End);
        let card = end.story().what_if().unwrap();
        if card.headings[0].repair.is_some() || end.story().repair_label().is_none() {
            omitted.push(format!("{}: the card does not show that the fault lasts", changed.link));
        }
    }
    omitted
}

#[test]
fn one_added_crash_cut_or_drop_is_told_in_every_chapter() {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().collect();
    let results = crate::parallel_map(&lessons, |lesson| {
        let (catalog, mut tried, mut untold) = (test_catalog::catalog(), 0, Vec::new());
        for chapter in lesson.storyboard().unwrap().chapters {
            let start = Session::open(&catalog, chapter.link(lesson.about().name)).unwrap();
            let letters = start.trace.messages.iter();
            let sent: Vec<&Message> = letters.filter(|it| it.name.from != it.name.to).collect();
            let step = sent.len().div_ceil(effort::by_level(3, 4, 10)).max(1);
            for message in sent.into_iter().step_by(step) {
                let at_sending = start.update(&catalog, Move::To(message.send_event));
                for fault in faults_against(&start.trace, message) {
                    let changed = at_sending.update(&catalog, Edit::Add(fault));
                    assert_eq!(changed.trace.complaints, [], "{}", changed.link);
                    let Some(omitted) = omissions(&start, &changed) else { continue };
                    untold.extend(omitted);
                    tried += 1;
                }
            }
        }
        let name = lesson.about().name;
        assert!(tried >= if has_quotas(name) { 16 } else { 1 }, "{name}: too few faults work");
        untold
    });
    let untold = results.concat();
    assert!(untold.is_empty(), "{} omissions:\n{}", untold.len(), untold.join("\n"));
}

#[test]
fn each_kind_of_fault_is_named() {
    for (link, words) in [
        ("phi?phi=2&seed=84&do=8875ms.split.M", "Monitor is cut off"),
        ("phi?phi=2&seed=84&do=8875ms.split.M", "Monitor is still cut off"),
        (&format!("leader-follower?replication=semi&{FAILOVER}"), "Node A crashes"),
        (&format!("leader-follower?replication=semi&{FAILOVER}"), "Node A restarts"),
        ("sharding?do=50ms.pause.B", "Node B is still paused"),
        ("sharding?do=50ms.pause.B~90ms.resume.B", "Node B resumes"),
        ("quorum?do=1ms.split.A,B.C,D,E", "Clinic A and Clinic B still cannot reach Clinic C,"),
        ("quorum?do=0.hold.A-B.1", "1 message is still held back"),
        ("quorum?do=2ms.crash.B~3ms.crash.C~4ms.crash.D", "Clinic C and Clinic D crash,"),
        ("raft?loss=20%", "loses messages at random"),
    ] {
        let story = story(link);
        assert!(story.contains(words), "{link} lacks “{words}”: {story}");
    }
}

#[test]
fn a_fault_of_a_person_hits_their_device() {
    for (start, code, device) in [
        ("isolation?", "A", "Ana's computer"),
        ("leader-follower?", "Ben", "Ben's phone"),
        ("lease?", "T1", "Trader 1's computer"),
        ("vv?clerks=1&", "K1", "Clerk 1's computer"),
        ("raft?", "OP", "Operator's computer"),
        ("federated-query?", "M", "Portfolio manager's laptop"),
        ("idempotency?customers=2&", "Crowd", "Crowd's app"),
    ] {
        let faults = format!("1ms.crash.{code}~2ms.restart.{code}~3ms.pause.{code}");
        let story = story(&format!("{start}skip=all&do={faults}"));
        for verb in ["crashes", "restarts", "pauses", "is still paused"] {
            assert!(story.contains(&format!("{device} {verb}")), "{story}");
        }
    }
}

#[test]
fn each_further_fault_gets_a_part_of_its_own() {
    for (link, words) in [
        ("paxos?do=10ms.crash.C~200ms.pause.A~201ms.resume.A", "Acceptor A resumes."),
        ("2pc?do=0.hold.C-N1.1~30ms.deliver.C-N1.1", "A message to Node 1 is delivered."),
        ("2pc?do=0.hold.C-N1.1~20ms.pause.N2~30ms.deliver.C-N1.1", "Node 1 is delivered."),
        ("paxos?do=10ms.crash.C~20ms.drop.M-A.9", "That message is never sent"),
    ] {
        let story = story(&format!("{link}&note=chapter.2")).replace('\u{a0}', " ");
        assert!(story.contains(words), "{link}: {story}");
    }
}

#[test]
fn a_fault_that_a_part_tells_or_that_has_no_effect_adds_no_part() {
    let session = open("quorum?do=15ms.restart.B~16ms.heal");
    let added = session.trace.parts.iter().filter(|part| narrator::is_about_faults(part));
    let added: Vec<&str> = added.map(|part| part.name).filter(|id| *id != "fault-delay").collect();
    assert_eq!(added, [""; 0]);
}

#[test]
fn the_command_prints_the_parts_and_appends_them_to_the_json() {
    let link = Link::parse("leader-follower?lag=50ms&do=300ms.crash.A");
    let trace = catalog().run(&link).unwrap();
    let text = serde_json::to_string(&Document::new(&link, &trace)).unwrap();
    assert!(text.rfind("\"faults\":") > text.rfind("\"questions\":"));
    let json: serde_json::Value = serde_json::from_str(&text).unwrap();
    let faults = json["faults"].as_array().unwrap();
    assert_eq!(faults.last().unwrap()["text"], "Node A is still down.");
    let (printed, shown) = (transcript(&link, &trace), story(&link.to_string()));
    for text in faults.iter().map(|part| part["text"].as_str().unwrap()) {
        assert!(printed.contains(text) && shown.contains(text), "{text}");
        assert!(!json["captions"].to_string().contains(text), "{text}");
    }
}

#[test]
fn a_pattern_without_parts_is_told_by_its_flagged_notes_and_its_verdicts() {
    let mut trace = catalog().run(&Link::parse("quorum?r=1&w=1&seed=2")).unwrap();
    trace.parts.clear();
    let parts: Vec<StoryPart> = narrator::untold_outcome_parts(&trace);
    let (ending, notes) = parts.split_last().unwrap();
    let broken =
        trace.records.iter().position(|record| !record.violated_guarantees.is_empty()).unwrap();
    assert!(notes.iter().any(|part| part.trigger_event == Some(broken as u32)), "{notes:?}");
    let verdict = &trace.verdicts[trace.records[broken].violated_guarantees[0] as usize];
    assert!(
        ending.text.contains(&trace.plain_statements().violation_headline(verdict)),
        "{ending:?}"
    );
    let faults = narrator::untold_fault_parts(&trace, &parts);
    assert!(faults[0].text.starts_with("Clinic E crashes"), "{faults:?}");
}

#[test]
fn without_an_adaptive_story_a_changed_experiment_stops_where_a_guarantee_breaks() {
    let mut violations = 0;
    for lesson in catalog().iter().filter(|it| !is_complete(it.about().name)) {
        for experiment in lesson.tables().experiments {
            // A repair without a fault changes only the link, which then has no declared stops.
            let mut link = experiment.opening_link(lesson.about().name);
            link.interventions.insert(0, "0.heal".to_string());
            let session = Session::open(&catalog(), link).unwrap();
            for verdict in session.trace.verdicts.iter().filter(|it| it.when == "always") {
                let VerdictStatus::Broken(event, why) = &verdict.status else { continue };
                let told = told_at(&session, *event).to_lowercase();
                assert!(told.contains(&why.to_lowercase()), "{}: {told}", session.link);
                violations += 1;
            }
        }
    }
    assert!(violations >= 10, "{violations}");
}

#[test]
fn a_fault_at_the_last_event_is_told_before_the_ending() {
    for (link, fault) in [
        ("kafka?skip=all&commit=before&do=100ms.order.S.Ana~500ms.crash.P1", "A crash"),
        ("quorum?skip=all&do=1ms.write.A.x~500ms.pause.B", "A pause"),
        ("paxos?skip=all&do=0.propose.M.gold~9s.crash.M", "A crash"),
    ] {
        let session = open(link);
        let trace = catalog().run(&Link::parse(link)).unwrap();
        for text in [told_at(&session, trace.last()), transcript(&session.link, &trace)] {
            let titles = [fault, "How it ended", "What is not repaired"];
            let places = titles.map(|title| text.find(title).expect(title));
            assert!(places.is_sorted(), "{link}: {text}");
        }
    }
}
