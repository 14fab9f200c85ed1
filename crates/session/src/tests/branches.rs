//! Tests of acting on a story, which branches off into free play, and of the playback around an
//! intervention.

use super::{after, open, play_out};
use crate::patterns::catalog;
use crate::{Action, Edit, Move, Play, Read, Select, Session, Show};
use lesson::link::Link;
use sim::{NodeId, Time};
use view::Target;

fn branched(story: &Session, intervention: &str) -> Session {
    let link = story.acting().branch_link(story.intervention_time(), intervention);
    story.update(&catalog(), Action::Open(Box::new(link)))
}

#[test]
fn a_branch_at_any_part_has_the_past_of_the_story_and_none_of_its_future() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let pattern = lesson.about().name;
        for chapter in lesson.storyboard().iter().flat_map(|storyboard| storyboard.chapters) {
            let story = Session::open(&catalog, chapter.link(pattern)).expect("a session");
            for part in chapter.parts.iter().filter(|part| part.is_in_chapter_run()) {
                let link = story.acting().live_link_until(part.event);
                let (trace, now) = (lesson.run(&link), story.trace.record(part.event).time);
                assert_eq!(trace.complaints, [], "{link}");
                let [own, told] =
                    [&trace, &story.trace].map(|it| it.record(part.event).running_digest);
                assert_eq!(own, told, "{link}");
                assert!(
                    trace.interventions.iter().all(|it| it.skipped || it.time <= Some(now)),
                    "{link}"
                );
            }
        }
    }
}

#[test]
fn each_side_of_a_branch_remembers_the_other() {
    let catalog = catalog();
    let story = open("quorum?at=12");
    let branch = branched(&story, "crash.B");
    assert_eq!(branch.intervention_time(), story.intervention_time());
    assert_eq!(
        branch.acting().restart_link(),
        catalog.get("quorum").expect("a pattern").free_play()
    );
    let back = branch.update(&catalog, Read::BackToStory);
    assert_eq!((&back.link, back.follows_story()), (&story.link, true));
    assert_eq!(back.acting().last_free_play_link(), Some(&branch.link));
}

#[test]
fn the_feed_of_a_reopened_branch_credits_the_learner_with_one_action() {
    let story = open("two-phase-commit?latency=constant&do=30ms.crash.C~400ms.restart.C");
    let story = story.update(&catalog(), Move::To(story.trace.event_at(Time(30_000))));
    let link: Link = branched(&story, "pause.N1").share();
    assert_eq!(link.interventions, ["30ms.crash.C", "30ms.pause.N1"]);
    let feed = Session::open(&catalog(), link).expect("a session").acting().feed(10);
    assert_eq!(feed.iter().filter(|item| item.title.starts_with("You ")).count(), 1);
}

#[test]
fn the_feed_lists_each_line_of_the_script_that_a_live_run_plays() {
    let (catalog, mut listed) = (catalog(), 0);
    for lesson in catalog.iter() {
        let story = open(lesson.about().name);
        let live = Session::open(&catalog, story.acting().live_link_until(story.trace.last()))
            .expect("a run");
        let feed = live.acting().feed(usize::MAX);
        let told = feed.iter().filter(|item| item.title.starts_with("The story "));
        let played = live.trace.interventions.iter().filter_map(|intervention| intervention.event);
        let mut played: Vec<Time> = played.map(|event| live.trace.record(event).time).collect();
        played.sort();
        assert_eq!(told.rev().map(|item| item.time).collect::<Vec<_>>(), played, "{}", live.link);
        listed += played.len();
    }
    assert!(listed > 30, "{listed}");
}

#[test]
fn a_line_of_the_script_has_its_outcome_in_the_feed() {
    let feed = open("quorum?live=on&at=2s").acting().feed(usize::MAX);
    let write = feed.iter().rfind(|item| item.title.starts_with("The story recorded an allergy"));
    assert!(write.is_some_and(|item| !item.lines.is_empty()), "{feed:#?}");
}

#[test]
fn repairing_everything_resets_clocks_and_disks() {
    let link = "two-phase-commit?live=on&skip=all&at=3ms&do=1ms.clock.N1.5ms,120%~2ms.disk.N2.1s";
    let is_changed = |session: &Session| {
        let (trace, cursor) = (&session.trace, session.cursor());
        let has_button = trace.live_buttons(cursor).last().is_some_and(|it| it.action.is_some());
        let has_offset = trace.clocks.clock_after(NodeId(1), cursor).offset_us() != 0;
        [has_button, has_offset, trace.state_queries().fsync_latencies(cursor)[2].is_some()]
    };
    assert_eq!(is_changed(&open(link)), [true; 3]);
    let pressed = after(link, &[Action::Edit(Edit::Add("repair".to_string()))]);
    for repaired in [pressed, open(&format!("{link}~3ms.repair"))] {
        assert_eq!((is_changed(&repaired), repaired.complaints().count()), ([false; 3], 0));
    }
}

#[test]
fn a_menu_holds_the_playback_of_a_story() {
    let select = Action::Select(Select::Target(Some(Target::Node(NodeId(1)))));
    let held = after("quorum?at=3", &[Action::Play(Play::Toggle), select.clone()]);
    assert!(!held.is_playing() && held.update(&catalog(), Action::Show(Show::Escape)).is_playing());
    assert!(!after("quorum", &[select, Action::Show(Show::Escape)]).is_playing());
}

#[test]
fn an_exercise_plays_an_intervention_until_its_result() {
    let session = after("quorum?exercise=stale-read", &[Action::Edit(Edit::Add("read.B".into()))]);
    assert!(session.is_playing() && session.solving.awaits_result());
    let session = play_out(session);
    assert!(!session.solving.awaits_result() && !session.teaching().is_before_goal_result());
    assert!(
        !open("quorum?exercise=stale-read&do=40ms.read.B").solving.awaits_result(),
        "a hand-in"
    );
}
