//! Checks the further runs of story parts: that each shows what its part claims, and that the story
//! leads into it and out of it.

use crate::guide::facts::false_facts;
use crate::scenes::scenes_on_the_way;
use lesson::draw::Room;
use lesson::link::Link;
use lesson::storyboard::Chapter;
use lesson::telling::ToldPart;
use saved_work::progress::Progress;
use session::{Action, Play, Session};
use test_catalog::{catalog, is_example};
use testing::page::{play_out, send};

/// For each part of a built-in pattern that has a further run: its id, the
/// [facts](crate::guide::facts) at the event of its picture, and the texts that the picture shows.
const CLAIMS: &[(&str, &str, &[&str])] = &[
    ("choose-quorums", "E is down; says the write fails; before fact=answered", &["Only 4 of 5"]),
    (
        "write-back-first",
        "fact=answered at=D; C version = v2A; holds linearizable",
        &["stored v2", "still see penicillin"],
    ),
    (
        "two-writers",
        "before fact=confirmed at=A; before fact=confirmed at=D; A version = v2D; E version = v2D",
        &["Penicillin allergy is saved.", "Latex allergy is saved.", "lost", "kept"],
    ),
    (
        "fill-with-leases",
        "fact=rejected at=C; before fact=revoked; holds no_stale_set",
        &["Set rejected"],
    ),
    (
        "crowd-with-leases",
        "fact=queued at=D; before fact=waits; db_queries = 1; hits = 7",
        &["1 query"],
    ),
    (
        "one-level-up",
        "fact=committed at=B; D adults = 5; ever breaks=no_lost_update",
        &["2 too many"],
    ),
    ("one-moment", "fact=saw at=A; D kids = 3; read_sum = 4", &["3 adults", "1 kid"]),
    (
        "strictest-level",
        "fact=failed at=B; before fact=dooms; holds serializable",
        &["Cycle prevented"],
    ),
    ("locks-instead", "fact=sold-out at=B; wait_ms = 300; aborts = 0", &["sold out"]),
    (
        "new-rows",
        "fact=committed at=B; before fact=waits; ever breaks=serializable",
        &["dogs", "2 too many"],
    ),
    ("both-read", "at=D; line=wait; D adults = 3", &[]),
    ("between-reads", "fact=committed at=B; before fact=saw at=A; D kids = 3", &[]),
    ("two-moments", "fact=saw at=A; D adults = 1; D kids = 3; read_sum = 6", &[]),
    (
        "same-query",
        "fact=saw at=A; before fact=committed at=B; D adults = 4; D dogs = 1; read_sum = 10",
        &[],
    ),
    ("opposite-orders", "at=D; line=wait; before fact=saved at=A; before fact=saved at=B", &[]),
    ("wait-cycle", "fact=saved at=A; before fact=failed at=B; deadlocks = 1", &[]),
    ("idempotent", "fact=repeat at=D; parcels = 2; holds once", &["Ana 1"]),
    (
        "at-least-once",
        "P1 is down; fact=shipped-again at=D; parcels = 2; breaks=once; holds handled",
        &["Ana 1 again", "Why 2 parcels?"],
    ),
    (
        "at-most-once",
        "P1 is down; before fact=committed at=B; parcels = 0; holds once; ever breaks=handled",
        &["The lag is 0, but Ana 1 is lost", "my parcel?"],
    ),
    ("keep-first", "fact=counted at=M; B is down; never fact=painted", &["The vote is split."]),
    (
        "with-backoff",
        "fact=painted at=M; before fact=adopted at=M; purple_halves = 2",
        &["one color"],
    ),
    (
        "lone-vote",
        "A accepted = gold in ballot 1; B accepted = none; C accepted = none",
        &["nothing is chosen"],
    ),
    (
        "two-colors",
        "fact=promised at=C; A accepted = gold in ballot 1; B accepted = purple in ballot 2",
        &["purple is chosen"],
    ),
    (
        "highest-ballot",
        "fact=compared at=M; fact=adopted at=M",
        &["gold in ballot 1", "purple in ballot 2"],
    ),
    ("mia-paints", "fact=painted at=M; purple_halves = 2; holds agreement", &["one color"]),
    ("copy-or-split", "fact=cache-hit at=R; unanswered = 0", &["The cache answers the fans"]),
    ("safe-merge", "fact=finds-concurrent at=S2; S2 likes = 3; holds no_more", &["D counts once"]),
    (
        "no-right-threshold",
        "S3 process = running; S3 instance = 1; before fact=orders-failover; false_alarms = 0",
        &["back in time", "dead after"],
    ),
    (
        "plan-for-false-alarms",
        "before fact=refutes at=M3; false_deaths = 0",
        &["Objects: I am alive"],
    ),
    ("during-split", "time_ms < 1300; S1 likes = 1; S2 likes = 1", &["1 like"]),
    ("after-split", "S1 likes = 2; S2 likes = 2; holds no_more", &["2 likes"]),
    ("told-one", "C is down; C log has COMMIT; at=N1; N2 lasts in doubt", &["$1,500", "in doubt"]),
    ("reads-commit", "C is up; C log has COMMIT; sends=COMMIT to=N2", &["on disk"]),
    ("sends-again", "gets=COMMIT; at=N2; N1 log has COMMIT", &["$3,500", "$5,000"]),
    ("remedies", "C is down; before fact=aborts at=N1; fact=aborts at=N2", &["A backup decides"]),
    ("coordinate", "at=A; A stock = 0; holds not_oversold", &["leader: sold out"]),
    (
        "save-the-message",
        "fact=skips at=W; before fact=ships at=W",
        &["One transaction", "still in outbox", "same ID: skipped"],
    ),
    (
        "keys-expire",
        "fact=confirmed at=Ana; before fact=expires at=S",
        &["Retry came after", "−$80"],
    ),
    (
        "second-copy",
        "fact=shown at=Ana; A is down; before fact=leads at=C; lost_writes = 0",
        &["Semi-synchronous", "C has Elm St"],
    ),
    (
        "consistent-or-available",
        "fact=reload-times-out at=Ana; before fact=confirmed at=Ana; before fact=shown at=Ben",
        &["stale Oak St", "no answer"],
    ),
    ("live-price", "fact=sold at=M", &["$165.36"]),
    (
        "consistency-first",
        "fact=alert-answered at=S1; before fact=answers-again at=C",
        &["majority: 3 nodes", "applied once ID 1 repeat: skipped"],
    ),
];

/// A part that has a further run.
struct Case {
    chapter: &'static Chapter,
    index: usize,
    link: Link,
    event: u32,
}

impl Case {
    fn id(&self) -> &'static str {
        self.chapter.parts[self.index].id
    }

    fn starts_its_run(&self) -> bool {
        self.chapter.last_part_of_run(self.index - 1) < self.index
    }

    /// Opens the part with this index, in the chapter's own run if it has a place there.
    fn own_run_at(&self, index: usize) -> Session {
        open(self.chapter.part_link(&self.link.pattern, index))
    }
}

fn cases() -> Vec<Case> {
    let mut all = Vec::new();
    for lesson in catalog().iter() {
        for chapter in lesson.storyboard().iter().flat_map(|storyboard| storyboard.chapters) {
            all.extend(chapter.parts.iter().enumerate().filter_map(|(index, part)| {
                let (link, event) = part.further_run(lesson.about().name)?;
                Some(Case { chapter, index, link, event })
            }));
        }
    }
    all
}

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).expect("a known pattern")
}

fn part_id(session: &Session) -> Option<&'static str> {
    session.story().part().map(|part| part.id)
}

#[test]
fn every_further_run_shows_what_its_part_claims() {
    let (cases, mut faults) = (cases(), Vec::new());
    for case in &cases {
        let (id, session) = (case.id(), open(case.link.clone()));
        assert_eq!(
            (part_id(&session), session.cursor()),
            (Some(id), case.event),
            "{}",
            session.link
        );
        assert_eq!(session.complaints().count(), 0, "{id}");
        if is_example(&case.link.pattern) {
            continue;
        }
        let (_, facts, texts) = CLAIMS.iter().find(|claim| claim.0 == id).expect(id);
        assert!(!facts.is_empty(), "{id}");
        let mut found = false_facts(&session.trace, case.event, facts);
        let shown =
            testing::scenes::texts(&session.inspector().scene(Room::Wide).expect("a scene"))
                .join(" ");
        let missing = texts.iter().filter(|text| !shown.contains(**text));
        found.extend(missing.map(|text| format!("“{text}” is not in “{shown}”")));
        faults.extend(found.iter().map(|fault| format!("{id}: {fault}")));
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    assert_eq!(cases.iter().filter(|it| !is_example(&it.link.pattern)).count(), CLAIMS.len());
}

#[test]
fn a_further_run_is_no_chapter_or_experiment_and_answers_only_its_own_questions() {
    let catalog = catalog();
    for case in cases() {
        let (id, pattern) = (case.id(), &case.link.pattern);
        let lesson = catalog.get(pattern).expect("a known pattern");
        assert_eq!(lesson.storyboard().and_then(|it| it.chapter_of(&case.link)), None, "{id}");
        let mut experiments =
            lesson.tables().experiments.iter().map(|experiment| experiment.opening_link(pattern));
        assert!(!experiments.any(|link| link.same_run_in_any_order(&case.link)), "{id}");
        let parts = case.chapter.parts;
        assert!(!case.starts_its_run() || parts[case.index - 1].question.is_none(), "{id}");
        assert!(parts[case.chapter.last_part_of_run(case.index)].question.is_none(), "{id}");
    }
}

#[test]
fn next_and_the_button_play_a_further_run_inside_its_chapter() {
    let catalog = catalog();
    for case in cases() {
        let (id, old_link) = (case.id(), case.own_run_at(case.index));
        assert_eq!(part_id(&old_link), Some(id));
        let part = &ToldPart::from(&case.chapter.parts[case.index]);
        let by_next = case.own_run_at(case.index - 1).update(&catalog, Play::NextPart);
        if case.chapter.parts[case.index].is_in_chapter_run() {
            assert_eq!(old_link.story().offered_runs(part), part.run_buttons);
            let by_button = old_link.update(&catalog, Action::Open(Box::new(case.link.clone())));
            assert_eq!((part_id(&by_button), by_button.is_playing()), (Some(id), true));
            assert_eq!(by_next.link == by_button.link, case.starts_its_run());
        }
        let mut session = by_next;
        assert!(session.is_playing() && session.changes.previous_run().is_none(), "{id}");
        assert_eq!(session.story().offered_runs(part), &part.run_buttons[1..]);
        let scenes = scenes_on_the_way(&session);
        assert_eq!(
            scenes.len(),
            (case.event - session.cursor()) as usize * Room::ALL.len(),
            "{id}"
        );
        for (event, scene) in scenes {
            assert_eq!(scene.layout_problems(), [""; 0], "{id} at {event} ({:?})", scene.room);
        }
        while session.is_playing() {
            assert_eq!(session.story().panel_content().stop_number, case.index + 1, "{id}");
            assert_eq!(session.story().has_just_switched_run(), case.starts_its_run(), "{id}");
            assert_eq!(session.story().panel_content().parts[0].name, id);
            assert_eq!(session.story().listed_stops().len(), case.chapter.parts.len());
            session = send(&catalog, &session, Play::Tick);
        }
        let session = play_out(&catalog, session);
        assert_eq!(session.cursor(), case.event, "{id}");
        assert_eq!(session.story().place_in_story(), old_link.story().place_in_story(), "{id}");
        let first = session.story().link_to_part(case.chapter.parts[0].id).expect("a link");
        let first = session.update(&catalog, Action::Open(Box::new(first)));
        assert_eq!(part_id(&first), Some(case.chapter.parts[0].id));
    }
}

#[test]
fn reading_a_further_run_bookmarks_its_part_in_the_chapter() {
    for case in cases() {
        let mut progress = Progress::default();
        (0..case.index).for_each(|index| case.own_run_at(index).record_position(&mut progress));
        open(case.link.clone()).record_position(&mut progress);
        let link = &progress.bookmark(&case.link.pattern).expect("a bookmark").link;
        let own = case.chapter.part_link(&case.link.pattern, case.index);
        assert_eq!(Link::parse(link).with_origin(None), own.with_origin(None));
        assert_eq!(part_id(&open(Link::parse(link))), Some(case.id()));
    }
}
