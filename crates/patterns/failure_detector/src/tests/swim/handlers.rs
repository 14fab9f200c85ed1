//! Unit tests for the handlers that process a SWIM member's inputs. Each test gives inputs to a
//! single member and checks the effects.

use crate::FailureDetector;
use crate::engine::message;
use crate::engine::swim::gossip::Update;
use crate::engine::swim::member::Phase;
use crate::engine::swim::member_status::{Incarnation, MemberStatus};
use crate::engine::swim::{Input, Member, Message, Note, Timer, boot, step};
use lesson::Lesson;
use lesson::link::Link;
use sim::random::{Random, StreamPurpose};
use sim::{Context, Effect, LocalTime, NodeId};

const ME: NodeId = NodeId(0);
const PEER: NodeId = NodeId(1);
const THIRD: NodeId = NodeId(2);

fn swim(query: &str) -> FailureDetector {
    let link = Link::parse(&format!("failure-detector?detector=swim&{query}"));
    let (values, complaints) = FailureDetector::params().resolve(&link.params);
    assert_eq!(complaints, []);
    FailureDetector::new(&values)
}

/// Member 1 of a group, driven without a simulator.
struct Fixture {
    detector: FailureDetector,
    member: Member,
    random: Random,
    now: LocalTime,
}

impl Fixture {
    fn new(query: &str) -> Fixture {
        let detector = swim(query);
        let member = boot(&detector, ME, None);
        let random = Random::Seeded(Random::stream(1, StreamPurpose::Test, [0; 3]));
        Fixture { detector, member, random, now: LocalTime(0) }
    }

    fn step(&mut self, input: Input) -> Vec<Effect<FailureDetector>> {
        let mut io = Context::new(ME, self.now, &mut self.random);
        step(&self.detector, &mut self.member, input, &mut io);
        io.into_effects_and_rolls().0
    }

    fn receive_ping(&mut self, from: NodeId, updates: &[Update]) -> Vec<Effect<FailureDetector>> {
        let (number, of) = (1, Incarnation::FIRST);
        self.step(Input::Message {
            from,
            message: Message::Ping { number, of, updates: updates.into() },
        })
    }
}

fn sent(effects: &[Effect<FailureDetector>]) -> Vec<(NodeId, Message)> {
    let sent = effects.iter().filter_map(|effect| match effect {
        Effect::Send { to, message: message::Message::Swim(message) } => {
            Some((*to, message.clone()))
        }
        _ => None,
    });
    sent.collect()
}

fn has_note(effects: &[Effect<FailureDetector>], wanted: fn(&Note) -> bool) -> bool {
    effects
        .iter()
        .any(|effect| matches!(effect, Effect::Note(message::Note::Swim(note)) if wanted(note)))
}

fn update(about: NodeId, status: MemberStatus, by: NodeId) -> Update {
    Update { about, status, by }
}

fn incarnation(generation: u32, number: u32) -> Incarnation {
    Incarnation { generation, number }
}

#[test]
fn a_suspicion_is_refuted_in_the_ack() {
    let mut fixture = Fixture::new("");
    let effects =
        fixture.receive_ping(PEER, &[update(ME, MemberStatus::suspect(incarnation(1, 0)), THIRD)]);
    assert!(has_note(&effects, |note| matches!(note, Note::Refutes { of } if of.number == 1)));
    let (to, Message::Ack { of, updates, .. }) = &sent(&effects)[0] else { panic!("no ack") };
    assert_eq!((*to, *of), (PEER, incarnation(1, 1)));
    assert_eq!(updates[0].status, MemberStatus::alive(incarnation(1, 1)));
    // Suspicions of an older incarnation are ignored, including those from an earlier generation.
    for old in [incarnation(1, 0), incarnation(0, 7)] {
        let effects =
            fixture.receive_ping(PEER, &[self::update(ME, MemberStatus::suspect(old), THIRD)]);
        assert!(!has_note(&effects, |note| matches!(note, Note::Refutes { .. })), "{old}");
    }
    let effects = fixture
        .receive_ping(PEER, &[self::update(ME, MemberStatus::suspect(incarnation(1, 1)), THIRD)]);
    assert!(has_note(&effects, |note| matches!(note, Note::Refutes { of } if of.number == 2)));
}

#[test]
fn a_member_declared_dead_persists_one_new_instance() {
    let mut fixture = Fixture::new("");
    let dead = [update(ME, MemberStatus::dead(incarnation(1, 0)), THIRD)];
    let effects = fixture.receive_ping(PEER, &dead);
    assert!(effects.contains(&Effect::Fsync(2)), "{effects:?}");
    assert_eq!(fixture.member.incarnation, incarnation(1, 0), "not before it is on the disk");
    let again = fixture.receive_ping(THIRD, &dead);
    assert!(!again.contains(&Effect::Fsync(2)), "asked for twice");
    fixture.step(Input::Fsynced(2));
    assert_eq!(
        (fixture.member.incarnation, fixture.member.generation_on_disk),
        (incarnation(2, 0), 2)
    );
    let late = fixture.receive_ping(THIRD, &dead);
    assert!(!late.iter().any(|effect| matches!(effect, Effect::Fsync(_))), "an old instance");
}

#[test]
fn only_the_instance_number_survives_a_crash() {
    let mut fixture = Fixture::new("");
    fixture.receive_ping(PEER, &[update(THIRD, MemberStatus::suspect(incarnation(1, 0)), PEER)]);
    let restarted = boot(&fixture.detector, ME, Some(&fixture.member));
    assert_eq!(
        (restarted.generation_on_disk, restarted.phase, restarted.roster.len()),
        (1, Phase::Starting, 0)
    );
    fixture.member = restarted;
    assert_eq!(fixture.step(Input::Boot), [Effect::Fsync(2)], "silent until that is written");
    assert_eq!(fixture.receive_ping(PEER, &[]), [], "nor does it answer");
    let effects = fixture.step(Input::Fsynced(2));
    assert_eq!(sent(&effects), [(PEER, Message::Join { of: incarnation(2, 0) })]);
}

/// A suspicion's timeout shrinks as more members accuse the suspect. Each accuser counts once, no
/// matter who relays its update.
#[test]
fn confirmations_count_accusers() {
    let mut fixture = Fixture::new("members=8");
    let suspect = |by| [update(THIRD, MemberStatus::suspect(incarnation(1, 0)), NodeId(by))];
    fixture.receive_ping(PEER, &suspect(3));
    let confirmed = |fixture: &Fixture| fixture.member.suspicions[&THIRD].confirmations();
    assert_eq!(confirmed(&fixture), 0);
    assert_eq!(fixture.member.suspicions[&THIRD].timeout().0, 24_000_000);
    fixture.receive_ping(NodeId(4), &suspect(3));
    assert_eq!(confirmed(&fixture), 0, "the same accuser through another member");
    fixture.receive_ping(PEER, &suspect(4));
    assert_eq!(confirmed(&fixture), 1);
    fixture.receive_ping(PEER, &suspect(5));
    assert_eq!(fixture.member.suspicions[&THIRD].timeout().0, 4_000_000);
    fixture.receive_ping(PEER, &suspect(6));
    assert_eq!(confirmed(&fixture), 2, "more do not make it shorter");
    fixture.receive_ping(PEER, &[update(THIRD, MemberStatus::alive(incarnation(1, 1)), THIRD)]);
    assert!(fixture.member.suspicions.is_empty(), "refuted");
}

/// A member that was paused when its suspicion timeout expired gives the suspect another period.
#[test]
fn a_paused_member_extends_the_suspicion_timeout() {
    let mut fixture = Fixture::new("members=3");
    fixture.receive_ping(PEER, &[update(THIRD, MemberStatus::suspect(incarnation(1, 0)), PEER)]);
    let timeout = Input::Timer(Timer::Suspicion(THIRD));
    fixture.now = LocalTime(9_000_000);
    let effects = fixture.step(timeout.clone());
    assert!(has_note(
        &effects,
        |note| matches!(note, Note::Asleep { late } if late.0 == 5_000_000)
    ));
    assert!(fixture.member.roster[&THIRD].is_living());
    fixture.now = LocalTime(10_000_000);
    fixture.step(timeout);
    assert!(!fixture.member.roster[&THIRD].is_living());
}

/// The ack of an indirect probe is relayed to the sender of the ping-req.
#[test]
fn a_ping_req_is_forwarded_and_its_ack_relayed() {
    let mut fixture = Fixture::new("members=4");
    let request = Message::PingReq { number: 9, target: THIRD, updates: Vec::new() };
    let effects = fixture.step(Input::Message { from: PEER, message: request });
    let (to, Message::Ping { number: own, .. }) = sent(&effects).remove(0) else {
        panic!("no ping")
    };
    assert_eq!(to, THIRD);
    let of = incarnation(1, 3);
    let ack = Message::Ack { number: own, by: THIRD, of, updates: Vec::new() };
    let effects = fixture.step(Input::Message { from: THIRD, message: ack.clone() });
    let [(PEER, Message::Ack { number: 9, by: THIRD, of: passed, .. })] = &sent(&effects)[..]
    else {
        panic!("not passed on: {effects:?}")
    };
    assert_eq!(*passed, of);
    let twice = fixture.step(Input::Message { from: THIRD, message: ack });
    assert_eq!(sent(&twice), [], "once is enough");
}

/// Every message to a suspect carries the suspicion, even when gossip is off.
#[test]
fn messages_to_a_suspect_carry_the_suspicion() {
    let mut fixture = Fixture::new("gossip=0");
    let suspect = update(THIRD, MemberStatus::suspect(incarnation(1, 0)), PEER);
    fixture.receive_ping(PEER, &[suspect]);
    let effects = fixture.receive_ping(THIRD, &[]);
    let (_, Message::Ack { updates, .. }) = &sent(&effects)[0] else { panic!("no ack") };
    assert_eq!((updates.len(), updates[0].status), (1, suspect.status));
    let effects = fixture.receive_ping(NodeId(5), &[]);
    assert_eq!(sent(&effects)[0].1.updates(), [], "other members get no update");
}
