//! Checks free play while it is paused: its steps, its messages' labels, and who its feed credits.

use patternscope::draw::{Form, Room, Scene};
use patternscope::link::Link;
use patternscope::session::{Action, Session};
use test_catalog::catalog;
use testing::page::send;

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).expect("a pattern")
}

fn after(session: &Session, action: Action) -> Session {
    send(&catalog(), session, action)
}

/// Returns the session after each button that can be pressed.
fn pressed(session: &Session) -> impl Iterator<Item = Session> {
    let acts = session.trace.live_buttons(session.cursor).into_iter().filter_map(|it| it.action);
    acts.map(|act| {
        let timed = act.text_at(session.act_time(), &session.trace.cast);
        open(Link { acts: vec![timed], ..session.link.clone() })
    })
}

fn labels(scene: &Scene) -> usize {
    scene.visible_capsules().filter(|capsule| capsule.form != Form::Dot).count()
}

#[test]
fn steps_visit_each_event_and_lead_back_to_the_start() {
    for lesson in catalog().iter() {
        let mut session = pressed(&open(lesson.free_play())).next().expect("a button");
        for _ in 0..20 {
            let next = after(&session, Action::Step(1));
            assert!(!next.playing && next.cursor <= session.cursor + 1, "{}", next.link);
            assert!((next.act_time(), next.cursor) > (session.act_time(), session.cursor));
            session = next;
        }
        let start = (0..40).fold(session, |session, _| after(&session, Action::Step(-1)));
        assert_eq!(start.act_time(), lesson.play_setup().opens_at, "{}", start.link);
        assert!(!start.can_step_back() && start.can_step_forward());
    }
}

#[test]
fn a_pause_labels_messages_and_covers_nothing() {
    for lesson in catalog().iter() {
        for room in [Room::Wide, Room::Narrow] {
            let mut session = pressed(&open(lesson.free_play())).next().expect("a button");
            let (mut labeled, mut named) = (0, 0);
            for _ in 0..12 {
                let paused = session.scene(room).expect("a scene");
                let running = after(&session, Action::TogglePlay).scene(room).expect("a scene");
                assert_eq!(paused.capsules.len(), running.capsules.len());
                let problems = paused.layout_problems();
                assert!(problems.len() <= running.layout_problems().len(), "{problems:?}");
                labeled += labels(&paused);
                named +=
                    paused.visible_capsules().filter(|it| !it.content.label.is_empty()).count();
                session = after(&session, Action::Step(1));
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
            let story = after(&open(chapter.link(pattern)), Action::End);
            let mut link = Link::parse(&format!("{pattern}?live=on&skip=all"));
            link.params.extend(story.link.params.clone());
            for reopened in pressed(&open(link)).take(2) {
                let resumed = after(&story, Action::Open(reopened.link.clone().into()));
                for item in [reopened.feed(9), resumed.feed(9)].concat() {
                    assert!(!item.title.contains("he story"), "{}: {}", resumed.link, item.title);
                }
            }
        }
    }
}

#[test]
fn a_branch_says_that_it_left_the_story() {
    for lesson in catalog().iter() {
        let start = open(Link::of(lesson.about().name));
        for story in [after(&start, Action::End), start] {
            let crash = format!("crash.{}", story.trace.cast[0].code);
            let branch = after(&story, Action::Open(story.branch(story.act_time(), &crash).into()));
            let feed = after(&branch, Action::Step(1)).feed(99);
            assert!(feed.iter().any(|it| it.title.contains("took over from")), "{}", branch.link);
        }
    }
}
