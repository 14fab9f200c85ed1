//! Checks the interview's questions, its addresses and the seven-day plan.

use lesson::SceneOptions;
use lesson::draw::{Item, Room};
use lesson::link::Link;
use patternscope::guide::interview::{
    Place, Question, Shown, questions, questions_of, questions_to_ask, topics,
};
use patternscope::guide::plan::{self, Task};
use patternscope::guide::read::sections;
use patternscope::patterns::catalog_with_exercises;
use saved_work::progress::Progress;
use test_catalog::is_complete;
use view::stage;

#[test]
fn every_sentence_has_its_own_tick_and_every_run_an_address() {
    let of_kind = |kind| topics().into_iter().flat_map(move |topic| questions_of(topic, kind));
    assert_eq!(questions("").len(), of_kind("ask").count());
    for question in of_kind("ask").chain(of_kind("senior")) {
        let (id, points) = (question.id(), question.points());
        assert!(!question.section.items[0].shown.is_empty(), "{id}: Compare plays point 1");
        let mut reply = Progress::default().reply(&id);
        for (point, item) in question.section.items.iter().enumerate() {
            reply.toggle(&points, point);
            assert_eq!(reply.ticked(&points), point + 1, "{id}");
            for run in 0..item.shown.len() {
                let place = Place::default().asking(&question).watching(point, run);
                assert_eq!(Place::read(&Link::parse(&place.link().to_url_safe())), (place, vec![]));
            }
        }
    }
}

#[test]
fn follow_ups_are_the_senior_questions_of_the_answers_patterns() {
    let catalog = catalog_with_exercises();
    for question in questions("") {
        let is_optional = catalog.get(question.topic).is_some() && !is_complete(question.topic);
        assert!(is_optional || !question.follow_ups().is_empty(), "{}", question.id());
    }
    let follow_ups = |id| {
        let question = Question::named(id).expect("a question");
        question.follow_ups().iter().map(Question::id).collect::<Vec<_>>()
    };
    assert_eq!(follow_ups("quorum.choose"), ["quorum.unknown"]);
    assert_eq!(follow_ups("quorum.unknown"), [""; 0]);
    let own = ["timeout", "region", "flash-sale"].map(|id| format!("designs.checkout-{id}"));
    assert_eq!(follow_ups("designs.checkout"), own);
    assert_eq!(follow_ups("designs.checkout-timeout"), own[1..]);
    for follow_up in questions("designs").iter().flat_map(Question::follow_ups) {
        let place = Place::default().asking(&follow_up).comparing();
        assert_eq!(Place::read(&place.link()), (place, vec![]));
    }
}

#[test]
fn a_stored_point_of_a_design_opens_the_sentence_that_has_its_tick() {
    let reworded = sections(patternscope::guide::interview::REWORDED);
    let mut count = 0;
    for question in questions("designs") {
        // The file lists the originals in their order, and then sentences that had no `point`.
        let originals = reworded.iter().find(|it| it.id == question.id()).expect("a section");
        for (number, original) in (1..).zip(&originals.items) {
            let link = Link::parse(&format!("interview?question={}&point={number}", question.id()));
            let (place, _) = Place::read(&link);
            let Some(Shown::Run(index, 0)) = place.shown else { break };
            assert!(question.section.items[index].part(0).starts_with(original.part(0)), "{link}");
            assert_eq!(place.link().param("sentence"), Some(&*(index + 1).to_string()));
            assert_eq!(Place::read(&place.link()), (place, vec![]));
            count += 1;
        }
    }
    assert_eq!(count, 30);
}

#[test]
fn a_follow_up_that_went_badly_is_asked_again_with_its_topics() {
    let mut progress = Progress::default();
    let added = |topic, progress: &Progress| {
        let all = questions_to_ask(topic, progress);
        all[questions(topic).len()..].iter().map(Question::id).collect::<Vec<_>>()
    };
    for id in ["idempotency.storm", "quorum.choose", "gone.question"] {
        progress.answered(id, false);
    }
    for topic in ["", "idempotency"] {
        assert_eq!(added(topic, &progress), ["idempotency.storm"], "{topic}");
    }
    assert_eq!(added("quorum", &progress), [""; 0]);
    progress.answered("idempotency.storm", true);
    assert_eq!(added("", &progress), [""; 0]);
    progress.answered("designs.checkout-timeout", false);
    assert_eq!(added("designs", &progress), ["designs.checkout-timeout"]);
}

#[test]
fn a_wrong_part_of_an_address_is_reported_and_ignored() {
    let known = Link::parse("interview?question=quorum.choose");
    for part in
        ["topic=x", "after=quorum", "point=0", "point=6", "point=1.2", "point=x", "point=all"]
    {
        let (place, unknown) = Place::read(&Link::parse(&format!("{known}&{part}")));
        assert_eq!((place.link(), unknown), (known.clone(), vec![part.to_string()]));
    }
    assert_eq!(Place::read(&Link::parse("interview?question=quorum.x")).1, ["question=quorum.x"]);
}

#[test]
fn a_newcomers_first_questions_are_those_of_day_1() {
    let progress = Progress::default();
    let all = questions_to_ask("", &progress);
    let ids: Vec<String> = all.iter().map(Question::id).collect();
    assert_eq!(progress.next_after(&ids, "", &mut Vec::new()), 0);
    for (line, question) in sections(plan::TEXT)[0].items.iter().zip(&all) {
        assert_eq!(question.topic, line.part(1));
    }
}

#[test]
fn comparing_reveals_the_finished_whiteboard_or_else_plays_point_1() {
    for question in questions("") {
        let is_design = question.topic == "designs";
        assert_eq!(question.whiteboard(None).is_some(), is_design, "{}", question.id());
        let place = Place::default().asking(&question).comparing();
        assert_eq!(place.shown, Some(if is_design { Shown::Design } else { Shown::Run(0, 0) }));
        assert_eq!(Place::read(&Link::parse(&place.link().to_url_safe())), (place, vec![]));
    }
}

/// Returns the texts of the scene at which `link` opens, with a space around each word.
fn scene_words(link: &Link) -> String {
    let trace = catalog_with_exercises().run(link).expect("a run");
    let event = super::opening_event(&trace, link);
    let scene = stage::scene(&trace, event, Room::Wide, &SceneOptions::default()).expect("a scene");
    let texts = scene.items.iter().flat_map(Item::texts).map(|text| text.content.as_str());
    format!(" {} ", texts.collect::<Vec<_>>().join(" ")).replace([':', ',', '\u{a0}'], " ")
}

#[test]
fn the_aliases_of_a_whiteboard_are_in_the_scene_below_it() {
    for question in questions("designs") {
        for (point, item) in question.section.items.iter().enumerate() {
            let aliases = question.whiteboard(Some(point)).expect("a whiteboard").aliases();
            for run in item.shown.iter().filter(|_| !aliases.is_empty()) {
                let words = scene_words(&Link::parse(run.link));
                let names = aliases.iter().flat_map(|(alias, _)| alias.split(" and "));
                for name in names.flat_map(|it| it.split(" to ")) {
                    assert!(words.contains(&format!(" {name} ")), "{}: {name}", run.link);
                }
            }
        }
    }
}

fn tasks(progress: &Progress) -> Vec<Task> {
    let days = plan::days(&catalog_with_exercises(), progress);
    assert_eq!(days.len(), 7);
    days.into_iter().flat_map(|(_, tasks)| tasks).collect()
}

#[test]
fn everything_in_the_plan_exists() {
    let lines = sections(plan::TEXT).into_iter().flat_map(|day| day.items);
    let expected = lines.flat_map(|line| match line.part(0) {
        "story" => vec!["story", "exercise", "questions"],
        "questions" => vec!["topic", "questions"],
        kind => vec![kind],
    });
    let found = tasks(&Progress::default()).into_iter().map(|task| task.kind);
    assert_eq!(found.collect::<Vec<_>>(), expected.collect::<Vec<_>>());
    let links: Vec<_> = tasks(&Progress::default()).into_iter().map(|task| task.link).collect();
    for (at, link) in links.iter().enumerate() {
        assert!(!links[..at].contains(link), "the plan has {link} twice");
    }
}

#[test]
fn the_plan_has_every_pattern_and_counts_the_questions_that_it_opens() {
    let all = tasks(&Progress::default());
    let patterns = patternscope::guide::CLOSINGS.iter().map(|(pattern, _)| pattern);
    for pattern in patterns.filter(|pattern| test_catalog::is_complete(pattern)) {
        assert!(
            all.iter().any(|it| it.kind == "story" && it.link.pattern == *pattern),
            "{pattern}"
        );
    }
    for task in all.iter().filter(|task| task.kind == "questions") {
        let opened = questions(&Place::read(&task.link).0.topic);
        assert_eq!(task.title, format!("0 of {} questions", opened.len()), "{}", task.link);
    }
}

#[test]
fn the_plan_shows_what_is_done() {
    let mut progress = Progress::default();
    progress.record_part("quorum", (8, 8), true);
    progress.record_part("lease", (1, 8), false);
    progress.solved("lease.old-price", 2);
    progress.answered("quorum.choose", true);
    for question in questions("designs") {
        progress.answered(&question.id(), true);
    }
    let done = tasks(&progress).into_iter().filter(|task| task.is_done == Some(true));
    let done: Vec<_> = done.map(|task| (task.kind, task.link.pattern)).collect();
    let expected = [("story", "quorum"), ("exercise", "lease"), ("questions", "interview")];
    assert_eq!(done, expected.map(|(kind, name)| (kind, name.to_string())));
}

#[test]
fn the_plan_resumes_a_text_lesson() {
    let mut progress = Progress::default();
    (1..=3).for_each(|part| progress.record_part("consistency", (part, 14), false));
    let task = tasks(&progress).into_iter().find(|task| task.link.pattern == "consistency");
    assert_eq!(task.expect("the lesson").link, Link::parse("consistency?part=3"));
}

#[test]
fn the_answer_about_event_order_shows_the_receiver_add_one() {
    let question = Question::named("vector-clock.order").expect("a question");
    let link = Link::parse(question.section.items[1].shown[0].link);
    assert!(link.show_clocks.is_some());
    let trace = test_catalog::catalog().run(&link).expect("a run");
    let event = link.cursor_event.expect("an event").parse().expect("a number");
    let scene = patternscope::guide::event_clocks::scene(&trace, event).expect("two servers");
    let steps = "Server 2 acts: [0, 1]. Server 1 sends: [2, 0]. Server 2 receives: [2, 2].";
    assert!(scene.summary.replace('\u{a0}', " ").ends_with(steps), "{}", scene.summary);
}
