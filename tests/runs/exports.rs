//! Checks each export format against the rules of the tool that reads it.

use export::mermaid::mermaid;
use export::shiviz::shiviz;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::limits::EVENTS_MAX;
use lesson::run::trace::{MessageOutcome, RecordKind};
use std::collections::BTreeMap;
use test_catalog::catalog;
use testing::support::{Rules, random_link, seeded_rng, stories, with_random_interventions};
use view::shapes::{Anchor, Drawing, Group, Point, Shape};
use view::{DrawingKind, SpacetimeOptions, TopologyOptions, spacetime, svg, topology};

/// Calls `each` with the stories, experiments and random links of every pattern, and their runs.
fn for_each_run(each: impl Fn(&Link, &Trace)) {
    let events = effort::by_level(EVENTS, EVENTS_MAX, EVENTS_MAX);
    for lesson in catalog().iter() {
        for link in effort::thin(3, stories(lesson)) {
            each(&link, &lesson.run_within(&link, events));
        }
        for_each_random_run(lesson, &each);
    }
}

/// Event limit of a random run, and of every run at the quick level.
const EVENTS: u32 = 400;
/// Number of events per run that are compared with all others.
const COMPARED: u64 = 100;

fn for_each_random_run(lesson: &dyn AnyLesson, each: &impl Fn(&Link, &Trace)) {
    for number in effort::thin(2, 0..effort::cases(60)) {
        let mut rng = seeded_rng(0x5e4d, number);
        let base = random_link(lesson, Rules::MaybeOff, &mut rng);
        let trace = lesson.run_within(&base, EVENTS);
        let link = with_random_interventions(lesson, &base, &trace, 12, &mut rng);
        each(&link, &lesson.run_within(&link, EVENTS));
    }
}

/// A log entry as ShiViz parses it.
#[derive(Debug)]
struct LogEntry<'t> {
    event: &'t str,
    host: &'t str,
    clock: BTreeMap<String, u32>,
}

/// Returns the matches of `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})` in `text`, with JavaScript's
/// semantics: `.` excludes four line terminators, and unmatched text is skipped.
fn parse_shiviz(text: &str) -> Vec<LogEntry<'_>> {
    let ends = |c: char| matches!(c, '\n' | '\r' | '\u{2028}' | '\u{2029}');
    let (mut found, mut rest) = (Vec::new(), text);
    while let Some(end) = rest.find(ends) {
        let (event, next) = (&rest[..end], &rest[end..]);
        let entry = next.strip_prefix('\n').and_then(|after| {
            let blank = |c: char| c.is_whitespace() || c == '\u{feff}';
            let (host, after) = after.split_at(after.find(blank)?);
            let clock = after.strip_prefix(' ').filter(|clock| clock.starts_with('{'))?;
            let line = &clock[..clock.find(ends).unwrap_or(clock.len())];
            let (clock, after) = clock.split_at(line.rfind('}')? + 1);
            Some((host, clock, after))
        });
        match entry {
            Some((host, clock, after)) => {
                let clock = serde_json::from_str(clock).expect("a clock is JSON");
                found.push(LogEntry { event, host, clock });
                rest = after;
            }
            None => rest = next.split_at(next.chars().next().map_or(0, char::len_utf8)).1,
        }
    }
    found
}

/// Asserts that the entries satisfy the rules of ShiViz's `VectorTimestamp` and `ModelGraph`.
fn assert_shiviz_accepts(entries: &[LogEntry<'_>]) {
    assert!(!entries.is_empty(), "the expression captures no events");
    let mut hosts: BTreeMap<&str, BTreeMap<u32, &LogEntry<'_>>> = BTreeMap::new();
    for entry in entries {
        let own = *entry.clock.get(entry.host).expect("the local host is in the timestamp");
        let before = hosts.entry(entry.host).or_default().insert(own, entry);
        assert!(before.is_none(), "two events of one host at one time: {entry:?}");
    }
    for times in hosts.values() {
        for (time, expected) in times.keys().zip(1..) {
            assert_eq!(*time, expected, "a host starts at 1 and increases by 1");
        }
    }
    for entry in entries {
        for (host, time) in &entry.clock {
            let known = hosts.get(host.as_str()).expect("an entry for a known host");
            let known = known.get(time).expect("a clock value within bounds");
            for (other, time) in &known.clock {
                let entry_time = entry.clock.get(other).copied().unwrap_or(0);
                assert!(entry_time >= *time, "the log is intransitive at {entry:?}");
            }
        }
    }
}

/// Returns the event number of an entry such as `event 12 at 40ms: …`.
fn event_number(entry: &LogEntry<'_>) -> u32 {
    let word = entry.event.split(' ').nth(1);
    word.and_then(|word| word.parse().ok()).expect("the number of an event")
}

fn happened_before(a: &LogEntry<'_>, b: &LogEntry<'_>) -> bool {
    let own = a.clock[a.host];
    b.clock.get(a.host).is_some_and(|known| *known >= own)
}

/// Returns the direct causes of each log entry, computed from the run's messages: the previous
/// entry at its host, and the send of the message that it receives.
fn direct_causes(trace: &Trace, entries: &[LogEntry<'_>]) -> Vec<Vec<usize>> {
    // The start event is logged once per node, in node order.
    let hosts: Vec<&str> = entries[..trace.cast.len()].iter().map(|entry| entry.host).collect();
    let index_of = |event: u32, host: &str| {
        let at = |entry: &LogEntry<'_>| event_number(entry) == event && entry.host == host;
        entries.iter().position(at).expect("an entry for what sends a message")
    };
    let mut last: BTreeMap<&str, usize> = BTreeMap::new();
    let mut all = Vec::with_capacity(entries.len());
    for (at, entry) in entries.iter().enumerate() {
        let mut causes: Vec<usize> = last.insert(entry.host, at).into_iter().collect();
        let record = trace.record(event_number(entry));
        if record.kind == RecordKind::Deliver {
            let arrived = &trace.messages[record.message.expect("what arrives") as usize];
            let first = arrived.copy_of.map_or(arrived, |first| &trace.messages[first as usize]);
            causes.push(index_of(first.send_event, hosts[first.name.from.index()]));
        }
        all.push(causes);
    }
    all
}

#[test]
fn shiviz_accepts_every_log_and_its_clocks_match_the_messages() {
    for_each_run(|link, trace| {
        let text = shiviz(trace);
        let mut lines = text.lines();
        assert_eq!(lines.next(), Some(r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})"));
        assert_eq!(lines.next(), Some(""), "one execution");
        // The log must parse both as an upload, which drops the first two lines, and when pasted
        // whole.
        let log = text.split_once("\n\n").expect("a log").1;
        let entries = parse_shiviz(log);
        assert_eq!(parse_shiviz(&text).len(), entries.len(), "{link}");
        assert_shiviz_accepts(&entries);
        let events: Vec<u32> = (0..=trace.last())
            .filter(|event| trace.record(*event).kind != RecordKind::Lost)
            .collect();
        let mut listed: Vec<u32> = entries.iter().map(event_number).collect();
        assert!(listed.is_sorted(), "{link}: in order");
        listed.dedup();
        assert_eq!(listed, events, "{link}: every event but losses");
        assert_eq!(log.lines().count(), 2 * entries.len(), "{link}");
        // In a long run, only a sample of events is compared with all others.
        let causes = direct_causes(trace, &entries);
        for b in (0..entries.len()).step_by(1 + entries.len() / effort::cases(COMPARED) as usize) {
            let mut past = vec![false; entries.len()];
            past[b] = true;
            for at in (0..=b).rev() {
                if past[at] {
                    causes[at].iter().for_each(|reason| past[*reason] = true);
                }
            }
            let listed = trace.causal_past(event_number(&entries[b]));
            for (a, knows) in past.iter().enumerate() {
                let before = happened_before(&entries[a], &entries[b]);
                assert_eq!(before, *knows, "{link}: entries {a} and {b}");
                // A network event is logged at every node, but is not in any node's causal past.
                let [a, b] = [a, b].map(|at| event_number(&entries[at]));
                let at_nodes = [a, b].iter().all(|at| trace.record(*at).node.is_some());
                let right = !(before && at_nodes) || listed.contains(&a);
                assert!(right, "{link}: {a} is no reason for {b} here");
            }
        }
        let lost = |message: &&lesson::run::trace::Message| {
            matches!(message.outcome, MessageOutcome::Lost(..))
        };
        assert_eq!(
            text.matches("is never received: ").count(),
            trace.messages.iter().filter(lost).count(),
            "{link}: what is lost is told where it was sent"
        );
    });
}

/// Every host in a log is a node of the run, including for network events, interventions on
/// messages, timers and losses.
#[test]
fn hosts_of_a_log_are_the_nodes_of_the_run() {
    let split = "skip=all&do=5ms.split.A,B.C,D,E~6ms.write.A.x~6500us.hold.A-B.1~7ms.dup.A-C.1\
                 ~15ms.deliver.A-B.1~20ms.crash.E~30ms.heal~31ms.restart.E~40ms.disk.A.90ms";
    let mut links: Vec<Link> = catalog().iter().flat_map(stories).collect();
    links.push(Link::parse(&format!("quorum?{split}")));
    for link in links {
        let trace = catalog().run(&link).expect("a known pattern");
        let text = shiviz(&trace);
        let entries = parse_shiviz(&text);
        let nodes: Vec<String> = trace.cast.iter().map(|info| info.name.clone()).collect();
        let host_name = |name: &str| name.replace(|c: char| !c.is_ascii_alphanumeric(), "_");
        for entry in &entries {
            assert!(nodes.iter().any(|name| host_name(name) == entry.host), "{link}: {entry:?}");
            let record = trace.record(event_number(entry));
            if let Some(node) = record.node {
                assert_eq!(entry.host, host_name(&nodes[node.index()]), "{link}: {entry:?}");
            }
            assert!(entry.event.contains(&record.text), "{link}: {entry:?}");
        }
    }
}

/// Mermaid rejects long diagrams by default, so the export warns the user and suggests remedies.
#[test]
fn text_that_is_too_long_for_mermaid_gets_a_warning() {
    use export::mermaid::size_warning;
    for_each_run(|link, trace| {
        let text = mermaid(link, trace);
        let long = text.encode_utf16().count() > 50_000;
        assert_eq!(size_warning(&text).is_some(), long, "{link}");
    });
    assert_eq!(size_warning(&"é".repeat(50_000)), None, "characters, not bytes");
    let warning = size_warning(&"x".repeat(1_050_001)).expect("it is refused");
    for part in ["1,050,001 characters", "50,000", "shorter", "fewer nodes", "maxTextSize"] {
        assert!(warning.contains(part), "{warning}");
    }
}

/// Validates one line against the subset of Mermaid's grammar that the export may use.
fn mermaid_line(line: &str, ids: &[&str]) -> Result<(), String> {
    let wrong = |why: &str| Err(format!("{why}: {line}"));
    let Some(line) = line.strip_prefix("    ") else { return wrong("not indented") };
    let Some((head, text)) = line.split_once(": ") else { return wrong("no text") };
    let entity = |part: &str| {
        let name: &str = part.split(';').next().unwrap_or_default();
        part.contains(';') && !name.is_empty() && name.chars().all(|c| c.is_ascii_digit())
    };
    let mut parts = text.split('#');
    let plain = parts.next().unwrap_or_default();
    let rest: Vec<&str> = parts.collect();
    let semicolons = text.matches(';').count();
    if plain.contains(';') || !rest.iter().all(|part| entity(part)) || semicolons != rest.len() {
        return wrong("a text that ends too early");
    }
    if text.contains(['<', '>', '&', '$', '\\']) || text.contains("%%") {
        return wrong("what Mermaid would read in its own way");
    }
    if let Some(over) = head.strip_prefix("Note over ") {
        return if over.split(',').all(|id| ids.contains(&id)) {
            Ok(())
        } else {
            wrong("a note over nobody")
        };
    }
    let known = |arrow: &str| {
        let ends = head.split_once(arrow);
        ends.is_some_and(|(from, to)| ids.contains(&from) && ids.contains(&to))
    };
    if ["-->>", "->>", "--x", "-x", "--)", "-)"].iter().any(|arrow| known(arrow)) {
        Ok(())
    } else {
        wrong("not an arrow")
    }
}

#[test]
fn mermaid_lists_every_message_and_every_other_event_once() {
    for_each_run(|link, trace| {
        let text = mermaid(link, trace);
        let mut lines = text.lines();
        assert_eq!(lines.next(), Some("sequenceDiagram"));
        assert_eq!(lines.next(), Some(format!("    %% {link}").as_str()));
        let actors: Vec<&str> = lines.by_ref().take(trace.cast.len()).collect();
        let id = |line: &&str| line.split(' ').nth(5).expect("an id").to_string();
        let ids: Vec<String> = actors.iter().map(id).collect();
        let ids: Vec<&str> = ids.iter().map(String::as_str).collect();
        let listed: Vec<&str> = lines.collect();
        for line in &listed {
            if let Err(why) = mermaid_line(line, &ids) {
                panic!("{link}: {why}");
            }
        }
        let ended = |message: &&lesson::run::trace::Message| {
            !matches!(message.outcome, MessageOutcome::InFlight(_))
        };
        let arrows = listed.iter().filter(|line| !line.starts_with("    Note ")).count();
        assert_eq!(arrows, trace.messages.iter().filter(ended).count(), "{link}");
        let others = trace
            .records
            .iter()
            .filter(|record| !matches!(record.kind, RecordKind::Deliver | RecordKind::Lost));
        let notes: usize =
            trace.records.iter().map(|r| r.notes.len() + r.violated_guarantees.len()).sum();
        assert_eq!(listed.len() - arrows, others.count() + notes + 1, "{link}");
    });
}

/// User input in a link is exported as text and never as markup.
#[test]
fn user_text_is_never_exported_as_markup() {
    for lesson in catalog().iter() {
        let query = "skip=all&do=6ms.write.A.wrap: end; %23 x~7ms.write.B.%25%25{init}%25%25\
                     ~8ms.write.C.<script>~9ms.write.A.a {b}~10ms.write.B.a%0D%0Ab%E2%80%A8 {c}";
        let link = testing::support::link(lesson, query);
        let trace = lesson.run(&link);
        let text = shiviz(&trace);
        assert_shiviz_accepts(&parse_shiviz(&text));
        assert!(!mermaid(&link, &trace).contains("<script>"));
    }
}

const CSS: &str = include_str!("../../static/drawing.css");

/// Parses `text` as XML and returns the number of elements.
fn well_formed(text: &str) -> Result<usize, roxmltree::Error> {
    let document = roxmltree::Document::parse(text)?;
    Ok(document.descendants().filter(roxmltree::Node::is_element).count())
}

#[test]
fn pictures_are_well_formed_and_stand_alone() {
    for_each_run(|link, trace| {
        for at in effort::sample(3, [0, trace.last() / 2, trace.last()]) {
            let diagram = spacetime(trace, at, &SpacetimeOptions::default());
            let stage = topology(trace, at, &TopologyOptions::default());
            for (scene, sheet) in [(&diagram, DrawingKind::Diagram), (&stage, DrawingKind::Stage)] {
                let text = svg(scene, sheet, CSS);
                match well_formed(&text) {
                    Ok(count) => assert!(count > 5, "{link}: {count} elements"),
                    Err(why) => panic!("{link} at {at}: {why}"),
                }
                assert!(text.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\""), "{link}");
                let rest = text.replacen("http://www.w3.org/2000/svg", "", 1);
                for word in ["var(", "NaN", "http:", "url(", "@import", "<script"] {
                    assert!(!rest.contains(word), "{link} at {at}: the picture says {word}");
                }
            }
        }
    });
}

#[test]
fn malformed_xml_is_detected() {
    for (text, is_valid) in [
        ("<a><b c=\"1\" d=\"2\"/>x &amp; y</a>\n", true),
        ("<a><b></a></b>", false),
        ("<a>", false),
        ("<a b=1></a>", false),
        ("<a b=\"1\" b=\"2\"></a>", false),
        ("<a>&nbsp;</a>", false),
        ("<a>\u{1}</a>", false),
        ("<a>\u{ffff}</a>", false),
        ("<a>]]></a>", false),
    ] {
        assert_eq!(well_formed(text).is_ok(), is_valid, "{text}");
    }
}

/// Returns an SVG with `text` in every position that takes a string.
fn picture_of(text: &str) -> String {
    let group = Group {
        class: text.to_string().into(),
        label: Some(text.to_string()),
        shapes: vec![
            Shape::path(text, text.to_string()),
            Shape::text(Point::default(), Anchor::Start, text, "dragged-time"),
        ],
        ..Group::default()
    };
    let shapes = vec![Shape::Group(group)];
    svg(
        &Drawing { label: text.to_string(), shapes, ..Drawing::default() },
        DrawingKind::Diagram,
        CSS,
    )
}

/// Returns the content of all `title` and `text` elements, as an XML parser reads it.
fn texts(picture: &str) -> Vec<String> {
    let document = roxmltree::Document::parse(picture).expect("well-formed XML");
    let elements = document.descendants();
    let texts = elements.filter(|node| matches!(node.tag_name().name(), "title" | "text"));
    texts.map(|node| node.text().unwrap_or_default().to_string()).collect()
}

#[test]
fn markup_in_a_text_is_read_back_unchanged() {
    for text in ["]]>", "a]]]>>b", "<![CDATA[x]]>", "<!-- -- -->", "<?xml ?>", "&#0;&amp;", "'\""] {
        // Two titles, the text and its halo.
        assert_eq!(texts(&picture_of(text)), [text; 4]);
    }
}

#[test]
fn exactly_the_characters_that_xml_forbids_are_replaced() {
    let all = ('\0'..='\u{10010}').chain([char::MAX]);
    // The production `Char` of XML 1.0, without the carriage return, which parsers rewrite.
    let is_kept = |c: char| matches!(c, '\t' | '\n' | ' '..='\u{fffd}' | '\u{10000}'..);
    let expected: String = all.clone().map(|c| if is_kept(c) { c } else { '\u{fffd}' }).collect();
    let texts = texts(&picture_of(&all.collect::<String>()));
    assert!(texts == [expected.as_str(); 4], "a character was lost or changed");
}

#[test]
fn a_value_from_a_link_cannot_break_a_picture() {
    let link = Link::parse("quorum?skip=all&do=6ms.write.A.a]]>b");
    let trace = catalog().run(&link).expect("a pattern of the catalog");
    let diagram = spacetime(&trace, trace.last(), &SpacetimeOptions::default());
    let stage = topology(&trace, trace.last(), &TopologyOptions::default());
    for (scene, sheet) in [(&diagram, DrawingKind::Diagram), (&stage, DrawingKind::Stage)] {
        let texts = texts(&svg(scene, sheet, CSS));
        assert!(texts.iter().any(|text| text.contains("a]]>b")), "{sheet:?}: {texts:?}");
    }
}
