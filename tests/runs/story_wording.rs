//! Checks that the stories of changed runs are readable, and that their endings and questions are
//! fair to the run.

use export::json::transcript;
use lesson::link::Link;
use lesson::run::Trace;
use session::Session;
use test_catalog::{catalog, is_complete};

const FAILED_WRITE: &str = "read_repair=off&latency=constant&skip=all&do=0.delay.A-D.2.30ms~\
    0.delay.C-D.1.20ms~0.delay.A-D.3.30ms~0.delay.B-D.2.20ms~1ms.crash.C~2ms.crash.D~3ms.crash.E~\
    6ms.write.A.penicillin~120ms.restart.C~121ms.restart.D~122ms.restart.E~130ms.read.D~\
    180ms.read.D";

const INTERRUPTED_FAILOVER: &str = "leader-follower?latency=constant&skip=all&\
    do=100ms.failover.M~105ms.crash.M~200ms.restart.M~1s.save.Ana.elm";

fn run(link: &str) -> Trace {
    catalog().run(&catalog().normalize(Link::parse(link))).unwrap()
}

/// Opens a run with its adaptive story.
fn open(link: &str) -> Session {
    testing::page::by_button(&catalog(), Link::parse(link))
}

fn story(link: &str) -> String {
    let session = open(link);
    // An experiment's stops replace the adaptive story only in the page.
    let adaptive = session.story().experiment().map(|_| run(link));
    let trace = adaptive.as_ref().unwrap_or(&session.trace);
    let parts = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    parts.map(|part| format!("{} ", part.text)).collect()
}

#[test]
fn a_story_says_what_its_run_shows() {
    for (link, said, unsaid) in [
        ("leader-follower?lag=50ms&do=300ms.crash.A", "has no successor", "No node leads"),
        (INTERRUPTED_FAILOVER, "until a new failover is started", "has no successor"),
        ("leader-follower?replication=sync&do=1ms.crash.C", "too few followers", "loaded no page"),
        (
            "quorum?do=2ms.crash.B~3ms.crash.C~4ms.crash.D",
            "Too few clinics are running",
            "A doctor",
        ),
        ("sharding?do=2s.crash.A", "no other node serves them", "got no answer"),
        ("saga?latency=constant&do=90ms.crash.N2", "still pending at Node 2", "in full"),
        ("saga?latency=constant&do=90ms.crash.N2", "is committed", "left unfinished"),
        ("2pc?latency=constant&do=30ms.crash.C", "has not changed any account", "at no node"),
        ("2pc?latency=constant&do=50ms.crash.N2", "has yet to apply its part", "changes due"),
        ("phi?phi=12&do=5s.crash.G", "got no answers for up to 11", "44.56"),
        ("sql?freshness=60s", "$2,218.05 less than the manager expected", "has cost"),
        ("vc?merge=last-writer-wins", "they show 1 like instead of 2", "would be right"),
        ("vc?users=8", "Neither includes the other", "neither is newer"),
        ("vc?users=8", "vector clock of the post", "version"),
        ("vc?users=8", "whose own clock is", "already knows"),
        ("quorum?r=4", "Doctor 2 opens the chart", "the record"),
        (
            "version-vector?opening=40&skip=all&do=1ms.ship.A.40~2ms.ship.B.40",
            "each show 0",
            "of 0",
        ),
    ] {
        let story = story(link);
        assert!(story.contains(said) && !story.contains(unsaid), "{link}: {story}");
    }
}

#[test]
fn the_last_request_is_told_although_it_ends_like_an_earlier_one() {
    let session = open(&format!("quorum?r=5&{FAILED_WRITE}"));
    let has_answer = |event: &u32| {
        session.trace.record(*event).notes.iter().any(|note| note.fact_id == "answered")
    };
    let second_answer = (0..=session.trace.last()).rfind(has_answer);
    let part = session.trace.parts.iter().find(|part| part.trigger_event == second_answer).unwrap();
    assert!(part.text.contains("penicillin"), "{part:?}");
}

#[test]
fn no_question_grades_luck() {
    for (link, id) in [("quorum?r=1", "read"), ("phi?detector=swim", "member-crash")] {
        let answer = |seed: u32| {
            let part =
                run(&format!("{link}&seed={seed}")).parts.into_iter().find(|it| it.name == id);
            Some(part?.question?.revealed_answer?.0)
        };
        let answers: Vec<usize> = (1..=10).filter_map(answer).collect();
        assert!(answers.len() >= 8 && answers.iter().all(|it| *it == answers[0]), "{answers:?}");
    }
}

#[test]
fn the_questions_of_an_adaptive_story_are_explained_in_words_of_their_own() {
    for lesson in catalog().iter() {
        let name = lesson.about().name;
        let chapters = lesson.storyboard().unwrap().chapters.iter().map(|it| it.link(name));
        let experiments = lesson.tables().experiments.iter().map(|it| it.opening_link(name));
        let mut asked = 0;
        for link in chapters.chain(experiments.step_by(effort::by_level(4, 2, 1))) {
            let trace = lesson.run(&link);
            for reason in trace.parts.iter().filter_map(|part| part.explanation()) {
                let copy = trace.parts.iter().find(|part| part.text.contains(reason));
                assert!(copy.is_none(), "{link}: {reason}");
                asked += 1;
            }
        }
        assert!(asked >= 3 || !is_complete(name), "{name} asks {asked} questions");
    }
}

#[test]
fn a_printed_hint_names_its_part() {
    let text = transcript(&Link::parse("quorum?w=5"), &run("quorum?w=5"));
    assert!(text.contains("“The write is confirmed”. It takes"), "{text}");
}
