//! Tests the actions by which a user works directly on a run. The user can release or delay
//! messages, edit past interventions, compare events, and navigate by keyboard.
//!
//! Also tests cuts and free play. A cut divides the events into past and future. In free play, the
//! user has left the story.

use super::*;

#[test]
fn releasing_a_message_moves_to_its_arrival() {
    let catalog = catalog();
    let intervention = |text: &str| Action::Edit(Edit::Add(text.to_string()));
    let session = after(
        "quorum?skip=all&do=6ms.write.A.penicillin",
        &[
            Action::Move(Move::To(1)),
            intervention("hold.A-B.1"),
            Action::Move(Move::End),
            intervention("deliver.A-B.1"),
        ],
    );
    let record = session.trace.record(session.cursor());
    assert_eq!(record.kind, lesson::run::trace::RecordKind::Deliver);
    let name = target_text::read(&session.trace, "A-B.1").expect("the message");
    assert_eq!(record.message.map(Target::Message), Some(name));
    let back = session.update(&catalog, Edit::Remove(2));
    assert_eq!(back.link.interventions.len(), 2);
}

#[test]
fn dragging_an_arrow_again_replaces_its_delay() {
    let catalog = catalog();
    let mut session = open("quorum?skip=all&do=6ms.write.A.penicillin");
    let arrival = |session: &Session| {
        let Some(Target::Message(message)) = target_text::read(&session.trace, "A-B.1") else {
            panic!("the message is there");
        };
        let time = session.trace.message_end_time(&session.trace.messages[message as usize]);
        (message, time.expect("it arrives"))
    };
    let sent = session.trace.messages[arrival(&session).0 as usize].sent_at;
    for (requested, got) in
        [(Time(50_000), Time(50_000)), (Time(7_500), Time(7_500)), (Time(0), sent.after(Span(1)))]
    {
        let (message, _) = arrival(&session);
        session = session.update(&catalog, Edit::DeliverAt(message, requested));
        assert_eq!(arrival(&session).1, got);
        assert_eq!(session.link.interventions.len(), 2, "one order, replaced: {}", session.link);
    }
}

#[test]
fn setting_a_clock_again_at_one_moment_replaces_the_setting() {
    let catalog = catalog();
    let mut session =
        after("quorum?skip=all&do=6ms.write.A.penicillin", &[Action::Move(Move::To(3))]);
    let (node, time) = (sim::time::NodeId(1), session.intervention_time());
    for (offset_us, rate_ppm, intervention) in [
        (1_500_000, 1_000_000, "1.5s,100%"),
        (-2_000, 1_250_000, "-2ms,125%"),
        (0, 333_333, "0,33.3333%"),
    ] {
        session = session.update(&catalog, Edit::SetClock(node, offset_us, rate_ppm));
        assert_eq!(
            session.link.interventions[1..],
            [format!("{}.clock.B.{intervention}", time.exact())]
        );
        assert_eq!(session.complaints().count(), 0, "{}", session.link);
        let clock = session.trace.clocks.clock_after(node, session.cursor());
        assert_eq!((clock.offset_us(), clock.rate_ppm()), (offset_us, rate_ppm));
        assert_eq!(session.trace.record(session.cursor()).time, time);
    }
    // Setting the clock at another moment, or on another node, adds a separate intervention.
    session = session.update(&catalog, Move::End);
    session = session.update(&catalog, Edit::SetClock(node, 0, 1_000_000));
    session = session.update(&catalog, Edit::SetClock(sim::time::NodeId(2), 7, 500_000));
    assert_eq!(session.link.interventions.len(), 4);
}

#[test]
fn editing_a_past_intervention_keeps_the_current_moment() {
    let catalog = catalog();
    let before = after(
        "quorum?do=2ms.pause.B~9ms.resume.B",
        &[Action::Move(Move::End), Action::Move(Move::By(-3))],
    );
    let now = before.trace.record(before.cursor()).time;
    for action in [
        Action::Edit(Edit::Replace(0, "3ms.pause.C".to_string())),
        Action::Edit(Edit::Replace(1, "11ms.resume.B".to_string())),
        Action::Edit(Edit::Remove(0)),
        Action::Edit(Edit::AddTimed("1ms.crash.D".to_string())),
    ] {
        let next = before.update(&catalog, action.clone());
        let (_, differs) = next.changes.previous_run().cloned().expect("a run before");
        assert!(differs.is_some_and(|first| first < before.cursor()), "{action:?}");
        let (here, after) =
            (next.trace.record(next.cursor()), next.trace.record(next.cursor() + 1));
        assert!(here.time <= now, "{action:?}");
        assert!(after.time > now || next.cursor() == next.trace.last(), "{action:?}");
    }
}

#[test]
fn an_invalid_intervention_is_listed_and_can_be_fixed() {
    let catalog = catalog();
    let session = open("quorum?do=12ms.crash.Z~40ms.restart.E");
    let unread = session
        .trace
        .interventions
        .iter()
        .find(|intervention| intervention.parse_error.is_some())
        .expect("listed");
    assert_eq!(unread.text, "12ms.crash.Z");
    let fixed = session.update(&catalog, Edit::Replace(0, "12ms.crash.E".to_string()));
    assert_eq!(fixed.complaints().count(), 0);
    let removed = session.update(&catalog, Edit::Remove(0));
    assert_eq!(removed.link.interventions, ["40ms.restart.E"]);
}

#[test]
fn comparing_two_events_reports_their_relation() {
    use lesson::run::trace::Relation;
    let catalog = catalog();
    let session = open("quorum?skip=all&do=6ms.write.A.penicillin");
    let last = session.trace.last();
    let mut seen = Vec::new();
    for (a, b) in (0..=last).flat_map(|a| (0..=last).map(move |b| (a, b))) {
        let session = session.update(&catalog, Select::Target(Some(Target::Event(a))));
        let session = session.update(&catalog, Inspect::CompareEvents(Some(b)));
        let related = session.inspector().event_relation().expect("two events");
        assert_eq!(related.relation, session.trace.causal_relation(a, b));
        let ordered = matches!(related.relation, Relation::Before | Relation::After);
        assert_eq!(related.chain.len() > 1, ordered);
        let reopened = Session::open(&catalog, session.link.clone()).expect("the same page");
        assert_eq!(
            (reopened.selected(), reopened.selection.compared_event()),
            (session.selected(), Some(b))
        );
        seen.push((related.relation, related.sentence.replace(char::is_numeric, "")));
    }
    for relation in [Relation::Same, Relation::Before, Relation::After, Relation::Concurrent] {
        assert!(seen.iter().any(|it| it.0 == relation), "{relation:?}");
    }
    // All concurrent pairs get the same wording, and no other pair gets it.
    let (_, concurrent) = seen.iter().find(|it| it.0 == Relation::Concurrent).expect("a pair");
    for (relation, wording) in &seen {
        assert_eq!(wording == concurrent, *relation == Relation::Concurrent, "{wording}");
    }
    let none = session.update(&catalog, Inspect::CompareEvents(Some(3)));
    assert_eq!(
        (none.selected(), none.selection.compared_event()),
        (Some(Target::Event(0)), Some(3))
    );
}

#[test]
fn a_cut_is_stored_in_the_link() {
    let catalog = catalog();
    let session =
        after("quorum", &[Action::Move(Move::To(9)), Action::Inspect(Inspect::ToggleCut)]);
    assert_eq!(session.link.to_string(), "/quorum?at=9&cut=9");
    let cut = session.selection.cut().cloned().expect("a cut");
    let session = session.update(&catalog, Inspect::Cut(Some(cut.with_frontier(NodeId(0), 3))));
    assert_eq!(session.link.to_string(), "/quorum?at=9&cut=3,9,9,9,9");
    let reopened = Session::open(&catalog, session.link.clone()).expect("the same page");
    assert_eq!(reopened.selection.cut(), session.selection.cut());
    assert_eq!(reopened.complaints().count(), 0);
    assert_eq!(session.update(&catalog, Action::Show(Show::Escape)).selection.cut(), None);
    assert_eq!(open("quorum?cut=1,2&with=x&embed=yes").complaints().count(), 3);
}

#[test]
fn a_question_is_asked_only_if_its_premise_holds() {
    for (text, asked) in [("quorum?seed=1", true), ("quorum?n=1", false), ("quorum?skip=1~2", true)]
    {
        let session = by_button(text);
        // The question of the `write` part assumes that a clinic is down.
        let write = session.trace.parts.iter().find(|part| part.name == "write").expect("a part");
        let crashed = session.trace.fault_intervals.iter().any(|interval| {
            matches!(interval.kind, lesson::run::trace::FaultIntervalKind::Down(_))
        });
        assert_eq!(write.question.is_some(), asked && crashed, "{text}");
    }
}

#[test]
fn free_play_asks_nothing_and_leads_back() {
    let catalog = catalog();
    let tour = after("quorum", &[Action::Move(Move::Part(1))]);
    let crash = Action::Edit(Edit::Add("crash.B".to_string()));
    let mut free = [Action::Read(Read::LeaveStory), crash, Action::Play(Play::Toggle)]
        .into_iter()
        .fold(tour.clone(), |session, action| session.update(&catalog, action));
    while free.transport.can_pause() {
        assert!(free.story().question().is_none());
        free = send(&free, Play::Tick);
    }
    assert_eq!(free.cursor(), free.trace.last(), "nothing stopped it");
    let back = free.update(&catalog, Read::BackToStory);
    assert_eq!(back.link, tour.link);
    assert_eq!((back.cursor(), back.reading.return_link()), (tour.cursor(), None));
}

#[test]
fn keys_go_through_nodes_and_messages() {
    let session = after("quorum?skip=all&do=6ms.write.A.penicillin", &[Action::Move(Move::To(1))]);
    let nodes = session.trace.cast.len();
    let mut now = session.clone();
    for turn in 0..2 * nodes {
        now = now.update(&catalog(), Inspect::Next(SelectionKind::Node));
        let expected = NodeId((turn % nodes) as u16);
        assert_eq!(now.selected(), Some(Target::Node(expected)));
    }
    let flying: Vec<u32> = session.trace.in_flight(1).map(|(id, _)| id).collect();
    assert!(flying.len() > 1);
    for message in flying.iter().chain(&flying) {
        now = now.update(&catalog(), Inspect::Next(SelectionKind::Message));
        assert_eq!(now.selected(), Some(Target::Message(*message)));
    }
}
