//! Tests what a screen reader gets: descriptions of scenes, names of nodes, and free play's news.

use lesson::draw::Room;
use lesson::link::Link;
use session::{Action, Announcements, Edit, Live, Move, Play, Session, Set};
use sim::{NodeId, Time};
use test_catalog::{catalog, is_complete};
use view::{TopologyOptions, labels, topology};

const LIVE_QUORUM: &str = "quorum?workload=empty&delay=20ms&timeout=200ms&live=on";

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
}

fn summary(session: &Session) -> String {
    session.inspector().scene(Room::Wide).expect("a scene").summary
}

fn ring(session: &Session) -> String {
    topology(&session.trace, session.cursor(), &TopologyOptions::default()).label
}

fn name(session: &Session, node: NodeId) -> String {
    labels::scene_node_labels(&session.trace, session.cursor(), &summary(session))
        .swap_remove(node.index())
}

#[track_caller]
fn assert_says(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in {text:?}");
}

#[test]
fn every_picture_names_partitions_and_stopped_nodes() {
    for listed in catalog().listed() {
        let pattern = listed.about.name;
        let cast = open(pattern).trace.cast.clone();
        let [first, .., last] = &cast[..] else { panic!("{pattern} has one node") };
        let faults = format!("do=1ms.split.{0}~1ms.crash.{0}~1ms.pause.{1}", first.code, last.code);
        let recorded = open(&format!("{pattern}?{faults}"));
        let event = recorded.trace.event_at(Time(1_000));
        let mut sessions = vec![recorded.update(&catalog(), Move::To(event))];
        if is_complete(pattern) {
            sessions.push(open(&format!("{pattern}?live=on&{faults}&at=2ms")));
        }
        let [first, last] =
            [0, cast.len() as u16 - 1].map(|id| recorded.trace.name_in_fault_text(NodeId(id)));
        for session in sessions {
            for text in [summary(&session), ring(&session)] {
                assert_says(&text, &format!("The network is split: {first} cannot reach"));
                assert_says(&text, &format!("Crashed: {first}. Paused: {last}."));
            }
            assert_says(&name(&session, NodeId(0)), "crashed at 1");
            assert_says(&name(&session, NodeId(cast.len() as u16 - 1)), "paused at 1");
        }
    }
}

#[test]
fn a_description_follows_cuts_and_repairs() {
    let after = |interventions| summary(&open(&format!("{LIVE_QUORUM}&do={interventions}&at=5ms")));
    assert_says(&after("1ms.cut.A-C"), "Messages from Clinic A to Clinic C are lost.");
    assert_says(&after("1ms.cut.A-C~2ms.cut.C-A"), "is cut: Clinic A cannot reach Clinic C.");
    assert_says(&after("1ms.split.A.B.C.D.E"), "More connections are cut.");
    let repaired = after("1ms.split.A~1ms.crash.B~2ms.heal~2ms.restart.B");
    assert_eq!(repaired, summary(&open(LIVE_QUORUM)));
}

#[test]
fn a_description_has_the_key_fact() {
    for (link, fact) in [
        ("quorum?at=9", "Write quorum so far: Clinic B and Clinic C, 2 of 3"),
        ("quorum?at=20", "Write quorum and Read quorum share Clinic A and Clinic C."),
        ("two-phase-commit?at=8", "Votes: Node 1 yes, Node 2 yes."),
        ("sharding?at=10", "Cart 63 belongs to Node D."),
    ] {
        assert_says(&summary(&open(link)), fact);
    }
}

#[test]
fn a_node_is_named_by_its_own_sentence() {
    let session = open("vector-clock?at=8");
    assert_eq!(name(&session, NodeId(0)), "Server 1: 2 likes, clock [1, 1]");
    let trace = open("federated-query").trace;
    let names =
        labels::scene_node_labels(&trace, 0, "Feed B replica is late. The query engine waits.");
    let from_summary = names.iter().filter(|it| it.ends_with("late") || it.ends_with("waits"));
    assert_eq!(Vec::from_iter(from_summary), ["The query engine waits", "Feed B replica is late"]);
}

/// A live run with a listener.
struct Listener {
    session: Session,
    announcements: Announcements,
}

impl Listener {
    fn new(link: &str) -> Listener {
        let session = open(link);
        Listener { announcements: Announcements::new(&session), session }
    }

    fn send(&mut self, action: impl Into<Action>) -> Option<String> {
        self.session = self.session.update(&catalog(), action);
        self.announcements.poll(&self.session, 1_000)
    }

    fn act(&mut self, intervention: &str) -> String {
        self.send(Edit::Add(intervention.into())).expect("an announcement")
    }

    fn start_clock(&mut self) {
        if !self.session.is_playing() {
            self.session = self.session.update(&catalog(), Play::Toggle);
        }
    }

    /// Returns the announcements of the next `seconds` on the screen, each with its second.
    fn listen(&mut self, seconds: usize) -> Vec<(usize, String)> {
        let step = self.session.trace.live().expect("a live run").setup.span_of_screen_ms(1_000);
        self.start_clock();
        let advance = |second| {
            let time = self.session.intervention_time().after(step);
            Some((second, self.send(Live::Advance(time))?))
        };
        (0..seconds).filter_map(advance).collect()
    }
}

#[test]
fn an_action_is_announced_once_with_its_title_and_its_outcome() {
    let mut listener = Listener::new(LIVE_QUORUM);
    assert_eq!(listener.listen(2), []);
    let crash = listener.act("crash.B");
    assert_says(&crash, "You crashed Clinic B. ");
    assert_says(&crash, "reaches 4");
    assert_eq!(listener.listen(20), []);
    assert_eq!(listener.send(Set::Param("w", Some("5".into()))), None);
    listener.start_clock();
    let title = listener.act("write.A.latex");
    let (_, outcome) = listener.listen(60).pop().expect("an outcome");
    assert!(outcome.starts_with(&title) && outcome.len() > title.len(), "{title} {outcome}");
    assert_eq!(listener.send(Move::Home), None);
    assert_says(&listener.act("read.A"), "The clock is paused");
}

#[test]
fn chaos_and_failed_requests_are_announced_slowly_enough_to_be_read() {
    let mut listener =
        Listener::new(&format!("{LIVE_QUORUM}&w=5&do=0.traffic.on~0.chaos.on&at=1ms"));
    let heard = listener.listen(180);
    for news in ["Chaos ", "request failed"] {
        assert!(heard.iter().any(|(_, text)| text.contains(news)), "{news}: {heard:?}");
    }
    for ((start, text), (next, _)) in heard.iter().zip(&heard[1..]) {
        assert!(text.split(' ').count() * 60 / (next - start) < 200, "{heard:?}");
    }
}

#[test]
fn a_failed_request_without_an_entry_in_the_feed_is_announced() {
    let link = "caching?skip=all&live=on&do=0.crash.D~0.traffic.on&at=1ms";
    let heard = Listener::new(link).listen(120);
    assert!(heard.iter().any(|(_, text)| text.contains("went wrong")), "{heard:?}");
}
