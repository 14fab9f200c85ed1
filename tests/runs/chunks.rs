//! Checks that a link needs no code beyond the chunks that the page loads for it, wherever it is
//! entered: in the address, in the worksheet builder or in the grader.

use course::exercise::parse_all;
use course::worksheet::Item;
use grading::{Grader, Ids, Plan, Repeats};
use lesson::AnyLesson;
use lesson::link::Link;
use patternscope::patterns::catalog;
use session::{Action, Edit, Session, Set};
use test_catalog::chunks::with_only;
use testing::page::send;

/// Returns links of every kind, each also in free play.
fn links(lesson: &dyn AnyLesson) -> Vec<Link> {
    let name = lesson.about().name;
    let mut links = vec![Link::of(name), lesson.free_play()];
    links.extend(lesson.tables().experiments.first().map(|it| it.opening_link(name)));
    links.extend(["exercise=none", "with=none"].map(|it| Link::parse(&format!("{name}?{it}"))));
    links.extend(exercises(lesson));
    links.into_iter().flat_map(|it| [it.clone(), it.with_param("live", Some("on"))]).collect()
}

/// Returns a built-in exercise, and one that a lecturer has set in free play.
fn exercises(lesson: &dyn AnyLesson) -> [Link; 2] {
    let name = lesson.about().name;
    let id = parse_all(name, lesson.tables().exercises).remove(0).id;
    let guarantee = lesson.tables().phrases.guarantees[0].id;
    let own = Link::parse(&format!("{name}?live=on&goal=break.{guarantee}&may=crash.1"));
    [Link { exercise: Some(id), ..Link::of(name) }, own]
}

#[test]
#[should_panic(expected = "the chunk two-phase-commit-live was called before it had loaded")]
fn an_early_call_panics_in_a_build_without_chunk_files() {
    let link = Link::parse("two-phase-commit?live=on");
    with_only(vec![link.pattern.clone()], || catalog().run(&link));
}

#[test]
fn a_chunk_provides_its_functions_only_once_it_has_loaded() {
    let chunk = lesson::chunk!("free_play__label", fn(u32) -> u32, |it| it + 1);
    assert_eq!(chunk.name(), "free-play");
    assert!(with_only(Vec::new(), || chunk.get()).is_none());
    assert_eq!(with_only(vec![chunk.name()], || chunk.get()).map(|add| add(1)), Some(2));
}

#[test]
fn a_link_opens_and_becomes_an_item_with_its_chunks_alone() {
    let catalog = catalog();
    for link in catalog.iter().flat_map(links) {
        let mut chunks = session::chunks::of_run(&link);
        let item = with_only(chunks.clone(), || Item::from_link(&catalog, link.clone()));
        chunks.extend(with_only(chunks.clone(), || session::chunks::of_story(&catalog, &link)));
        let session = with_only(chunks, || Session::open(&catalog, link.clone()));
        assert!(session.is_some(), "{link}");
        assert_eq!(item, Item::from_link(&catalog, link));
    }
}

#[test]
#[should_panic(expected = "was needed before it had loaded")]
fn a_run_outside_the_chapters_does_not_open_without_its_adaptive_story() {
    let link = Link::parse("quorum?w=2");
    with_only(session::chunks::of_run(&link), || Session::open(&catalog(), link));
}

#[test]
fn a_chapter_reads_the_same_with_its_chunks_alone() {
    let catalog = catalog();
    let read = |link: &Link| {
        let session = Session::open(&catalog, link.clone()).unwrap();
        (session.cursor(), session.story().printed_story(), session.trace.digest())
    };
    for lesson in catalog.iter() {
        let name = lesson.about().name;
        for (number, chapter) in (1..).zip(lesson.storyboard().unwrap().chapters) {
            let lossy = chapter.link(name).with_param("loss", Some("10"));
            for link in [chapter.link(name), lossy.with_origin(Some(format!("chapter.{number}")))] {
                let own = vec![name.to_string()];
                let more = with_only(own.clone(), || session::chunks::of_story(&catalog, &link));
                assert_eq!(more.is_empty(), link == chapter.link(name), "{link}");
                assert_eq!(with_only([own, more].concat(), || read(&link)), read(&link));
            }
        }
    }
}

#[test]
fn a_change_waits_for_the_outcomes_only_if_the_chapter_has_no_words_for_it() {
    let catalog = catalog();
    let missing_after = |action: Action| {
        with_only([vec!["quorum".to_string()], action.chunks()].concat(), || {
            let chapter = Session::open(&catalog, Link::parse("quorum?at=10")).unwrap();
            chapter.update(&catalog, action).missing_chunks()
        })
    };
    assert_eq!(missing_after(Action::Set(Set::Param("r", Some("2".into())))), [""; 0]);
    assert_eq!(
        missing_after(Action::Set(Set::Param("loss", Some("10".into())))),
        ["quorum-adaptive"]
    );
    assert_eq!(missing_after(Action::Edit(Edit::Add("crash.B".into()))), ["quorum-adaptive"]);
}

#[test]
fn a_federated_query_opens_at_its_first_adaptive_part_also_without_that_story() {
    let lesson = catalog().get("federated-query").unwrap();
    let mut queries: Vec<&str> = lesson.tables().experiments.iter().map(|it| it.query).collect();
    queries.extend(["do=0.crash.E", "do=0.crash.M", "loss=50", "formats=changed", "skip=all"]);
    for query in queries {
        for central in ["on", "off"] {
            let link = Link::parse(&format!("federated-query?{query}"));
            let link = link.with_param("centralised", Some(central));
            let parts = lesson.run_within(&link, 150).parts;
            let first =
                parts.iter().filter(|it| it.name != "ending").find_map(|it| it.trigger_event);
            let silent =
                with_only(session::chunks::of_run(&link), || lesson.run_within(&link, 150));
            assert!(silent.parts.is_empty());
            assert_eq!(silent.opening_event, first.unwrap_or(0), "{link}");
        }
    }
}

#[test]
fn the_grader_needs_no_chunk_for_a_hand_in_of_another_pattern() {
    let catalog = catalog();
    let all: Vec<Link> = catalog.iter().flat_map(exercises).collect();
    let row = |(at, link): (usize, &Link)| format!("{at} https://lab.example.edu/#/{link}\n");
    let list: String = all.iter().enumerate().map(row).collect();
    for task in &all {
        let plan = Plan::parse(&task.to_string()).expect("an exercise");
        let book = with_only(
            session::chunks::of_run(&task.clone().with_param("live", Some("on"))),
            || {
                let mut grader = Grader::new(&catalog, plan, Ids::Detect).expect("a grader");
                grader.load(list.clone());
                while grader.advance(&catalog).expect("a valid list") {}
                grader.gradebook(Repeats::Best)
            },
        );
        assert!(!book.students.is_empty(), "{task}");
    }
}

#[test]
fn a_fault_in_a_further_run_asks_for_its_narration() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let name = lesson.about().name;
        let parts = lesson.storyboard().unwrap().chapters.iter().flat_map(|it| it.parts);
        for (link, _) in parts.filter_map(|part| part.further_run(name)) {
            let run = Session::open(&catalog, link).unwrap();
            let pause = Action::Edit(Edit::Add(format!("pause.{}", run.trace.cast[0].code)));
            let faulty = send(&catalog, &run, pause).link;
            let chunks = || session::chunks::of_story(&catalog, &faulty);
            assert_eq!(with_only(vec![name.into()], chunks), [session::chunks::adaptive(name)]);
        }
    }
}
