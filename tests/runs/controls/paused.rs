//! Checks free play while it is paused: its steps, its messages' labels, and who its feed credits.

use lesson::draw::{CapsuleDetail, Room, Scene};
use lesson::link::Link;
use session::{Action, Move, Pace, Play, Session, Subtitle, ViewOptions};
use test_catalog::catalog;
use testing::page::{LAPTOP, send, send_in};

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).expect("a pattern")
}

fn after(session: &Session, action: impl Into<Action>) -> Session {
    send(&catalog(), session, action)
}

/// Returns the session after each button that can be pressed.
fn pressed(session: &Session) -> impl Iterator<Item = Session> {
    let interventions =
        session.trace.live_buttons(session.cursor()).into_iter().filter_map(|it| it.action);
    interventions.map(|intervention| {
        let timed = intervention.text_at(session.intervention_time(), &session.trace.cast);
        open(Link { interventions: vec![timed], ..session.link.clone() })
    })
}

fn labels(scene: &Scene) -> usize {
    scene.visible_capsules().filter(|capsule| capsule.detail != CapsuleDetail::Dot).count()
}

#[test]
fn beside_the_diagram_steps_visit_each_event_and_lead_back_to_the_start() {
    let viewing = ViewOptions { shows_events: true, ..LAPTOP };
    let after = |session: &Session, action| send_in(viewing, &catalog(), session, action);
    for lesson in catalog().iter() {
        let mut session = pressed(&open(lesson.free_play())).next().expect("a button");
        for _ in 0..20 {
            let next = after(&session, Action::Play(Play::Step));
            assert!(!next.is_playing() && next.cursor() <= session.cursor() + 1, "{}", next.link);
            assert!(
                (next.intervention_time(), next.cursor())
                    > (session.intervention_time(), session.cursor())
            );
            session = next;
        }
        let start =
            (0..40).fold(session, |session, _| after(&session, Action::Play(Play::StepBack)));
        assert_eq!(start.intervention_time(), lesson.play_setup().opens_at, "{}", start.link);
        assert!(!start.acting().can_step_back() && start.acting().can_step_forward());
    }
}

#[test]
fn a_step_is_a_move_with_a_halo_and_a_subtitle_and_can_be_taken_back() {
    for lesson in catalog().iter() {
        let mut session = pressed(&open(lesson.free_play())).next().expect("a button");
        let mut events = Vec::new();
        for _ in 0..8 {
            let next = after(&session, Action::Play(Play::Step));
            assert!(
                (next.intervention_time(), next.cursor())
                    > (session.intervention_time(), session.cursor())
            );
            if !next.playback().is_live_after_step() {
                break;
            }
            assert!(next.clip().is_some() && !next.transport.can_pause(), "{}", next.link);
            session = next;
            while session.clip().is_some() {
                session = after(&session, session.transport.action_after_clip());
            }
            let scene = session.inspector().scene(Room::Wide).expect("a scene");
            assert!(scene.items.iter().any(|it| it.key.starts_with("focus-")), "{}", session.link);
            let Subtitle::Sentence(words) = session.playback().subtitle(LAPTOP) else {
                panic!("no subtitle")
            };
            assert!(words.starts_with(&session.trace.record(session.cursor()).text), "{words}");
            events.push(session.cursor());
        }
        assert!(!events.is_empty(), "{}", session.link);
        assert!(after(&session, Action::Pace(Pace::Speed(50))).playback().is_live_after_step());
        assert!(!after(&session, Action::Play(Play::Toggle)).playback().is_live_after_step());
        assert!(!after(&session, Action::Move(Move::Home)).playback().is_live_after_step());
        for event in events.into_iter().rev() {
            assert_eq!(session.cursor(), event, "{}", session.link);
            session = after(&session, Action::Play(Play::StepBack));
        }
        let start =
            (0..3).fold(session, |session, _| after(&session, Action::Play(Play::StepBack)));
        assert!(!start.acting().can_step_back(), "{}", start.link);
    }
}

#[test]
fn like_steps_are_one_step() {
    let mut session =
        open(Link::parse("quorum?live=on&skip=all&latency=constant&do=0.write.A.latex"));
    let mut subtitles = Vec::new();
    for _ in 0..4 {
        session = after(&session, Action::Play(Play::Step));
        subtitles.push(format!("{:?}", session.playback().subtitle(LAPTOP)));
    }
    let joined = "(The same goes for Clinics B, C and D.)";
    assert!(subtitles.iter().any(|it| it.contains(joined)), "{subtitles:#?}");
}

#[test]
fn a_pause_labels_messages_and_covers_nothing() {
    for lesson in catalog().iter() {
        for room in [Room::Wide, Room::Narrow] {
            let mut session = pressed(&open(lesson.free_play())).next().expect("a button");
            let (mut labeled, mut named) = (0, 0);
            for _ in 0..12 {
                // Right after a step, the picture is that step's, with the message that arrived.
                let playing = after(&session, Action::Play(Play::Toggle));
                let [paused, running] = [&after(&playing, Action::Play(Play::Toggle)), &playing]
                    .map(|it| it.inspector().scene(room).expect("a scene"));
                assert_eq!(paused.capsules.len(), running.capsules.len());
                let problems = paused.layout_problems();
                assert!(problems.len() <= running.layout_problems().len(), "{problems:?}");
                labeled += labels(&paused);
                named +=
                    paused.visible_capsules().filter(|it| !it.content.label.is_empty()).count();
                session = session.update(&catalog(), Play::Step);
            }
            assert!(3 * labeled >= 2 * named, "{labeled} of {named}: {}", session.link);
        }
    }
}

#[test]
fn a_run_that_began_in_free_play_never_mentions_the_story() {
    for pattern in ["isolation", "message-queue", "paxos", "quorum"] {
        let lesson = catalog().get(pattern).expect("a pattern");
        for chapter in lesson.storyboard().expect("a story").chapters {
            let story = after(&open(chapter.link(pattern)), Action::Move(Move::End));
            let mut link = Link::parse(&format!("{pattern}?live=on&skip=all"));
            link.params.extend(story.link.params.clone());
            for reopened in pressed(&open(link)).take(2) {
                let resumed = after(&story, Action::Open(reopened.link.clone().into()));
                for item in [reopened.acting().feed(9), resumed.acting().feed(9)].concat() {
                    assert!(!item.title.contains("he story"), "{}: {}", resumed.link, item.title);
                }
            }
        }
    }
}

#[test]
fn free_play_warns_only_of_guarantees_that_its_opening_settings_promise() {
    for lesson in catalog().iter() {
        assert!(
            !open(lesson.free_play()).settings().lacks_earlier_guarantee(),
            "{}",
            lesson.about().name
        );
    }
    assert!(open(Link::parse("quorum?live=on&r=1&w=1")).settings().lacks_earlier_guarantee());
}

#[test]
fn a_branch_says_that_it_left_the_story() {
    for lesson in catalog().iter() {
        let start = open(Link::of(lesson.about().name));
        for story in [after(&start, Action::Move(Move::End)), start] {
            let crash = format!("crash.{}", story.trace.cast[0].code);
            let branch = after(
                &story,
                Action::Open(story.acting().branch_link(story.intervention_time(), &crash).into()),
            );
            let feed = after(&branch, Action::Play(Play::Step)).acting().feed(99);
            assert!(feed.iter().any(|it| it.title.contains("took over from")), "{}", branch.link);
        }
    }
}
