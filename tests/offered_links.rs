//! Follows the links that the page offers, for every pattern and exercise. Each must open without a
//! complaint. The links that a search finds are followed by the tests of that search.

use challenges::texts::CARDS;
use course::exercise::assignment::{reference_solution, variant_count};
use course::exercise::{has_practice_variants, parse_all};
use course::worksheet::{Item, Worksheet};
use grading::{Grader, Ids, Plan, Repeats};
use lesson::AnyLesson;
use lesson::link::Link;
use measure::survey::Survey;
use patternscope::guide::interview::{self, Place};
use patternscope::guide::write::UrlContext::Lab;
use patternscope::guide::{
    self, Page, closing, header, home, offered_links, pages, plan, recap, summary, text_lessons,
};
use saved_work::progress::Progress;
use session::{Embed, Route, Session};
use std::collections::BTreeSet;
use test_catalog::{builtin_worksheets, catalog};

const STUDENT: &str = "ada@example.edu";

/// Opens a run through the text of its address, as a browser does.
#[track_caller]
fn follow(link: &Link) -> Session {
    let address = link.to_url_safe();
    let session = Session::open(&catalog(), Link::parse(&address)).expect(&address);
    let mut problems: Vec<String> = session.complaints().map(ToString::to_string).collect();
    problems.extend(session.exercise().into_iter().flat_map(|it| it.definition_errors.clone()));
    assert!(problems.is_empty(), "{address}: {problems:?}");
    assert_eq!(session.exercise().is_some(), link.exercise.is_some(), "{address}");
    session
}

/// Follows the links in the header of `session`: the other modes, Share and the embeds.
fn follow_header(session: &Session) {
    follow(&session.story().story_link());
    assert!(follow(&session.settings().free_play_link().expect("a pattern")).live().is_some());
    assert!(follow(&session.share()).link.same_run(&session.link), "{}", session.link);
    for part in [Embed::Run, Embed::Story, Embed::Code, Embed::Chart] {
        let embedded = follow(&Link { embed: Some(part.link_keyword().into()), ..session.share() });
        assert_eq!(embedded.embed(), Some(part));
        assert!(!follow(&offered_links::full_page(&embedded)).embedded());
    }
}

/// Returns the links in the story's answers and in the drawer of `session`.
fn links_beside(session: &Session) -> Vec<Link> {
    let trace = &session.trace;
    let rules = trace.algorithm.lines().filter_map(|line| line.rule);
    let answers = trace
        .parts
        .iter()
        .flat_map(|part| &part.question)
        .flat_map(|question| &question.alternate_answers);
    let mut links: Vec<_> =
        rules.map(|it| offered_links::without_rule(trace.pattern, it)).collect();
    links.extend(answers.map(|(_, query)| offered_links::run(trace.pattern, query)));
    links
}

fn follow_runs(lesson: &dyn AnyLesson) {
    let pattern = lesson.about().name;
    let mut starts = vec![Link::of(pattern), lesson.free_play()];
    let mut links = vec![follow(&lesson.free_play()).acting().restart_link()];
    for chapter in lesson.storyboard().iter().flat_map(|story| story.chapters) {
        starts.push(chapter.link(pattern));
        links.extend(Survey::workload_link(
            &chapter.link(pattern),
            lesson.tables().study.many_runs_query,
        ));
        for (index, part) in chapter.parts.iter().enumerate() {
            links.push(chapter.part_link(pattern, index));
            links.extend(
                part.run_buttons.iter().map(|(_, query)| offered_links::run(pattern, query)),
            );
        }
    }
    for session in starts.iter().map(follow) {
        follow_header(&session);
        links.extend(links_beside(&session));
    }
    for experiment in lesson.tables().experiments {
        let session = follow(&experiment.opening_link(pattern));
        links.extend(links_beside(&session));
        links.extend(session.settings().free_play_link());
        links.push(session.story().story_link());
    }
    follow_all(links);
}

/// Returns the points that `hand_in` gets for the exercise `task`.
fn points(task: &str, hand_in: &Link) -> f64 {
    let catalog = catalog();
    let mut grader =
        Grader::new(&catalog, Plan::parse(task).expect(task), Ids::Detect).expect(task);
    grader
        .load(format!("Email,Link\n{STUDENT},\"https://lab.example/#{}\"", hand_in.to_url_safe()));
    while grader.advance(&catalog).expect(task) {}
    grader.gradebook(Repeats::Best).students[0].total()
}

/// Hands in the open exercise, solved if it declares a solution, and follows its link to grading.
fn hand_in(session: &Session) {
    let solution = reference_solution(session.exercise().expect("an exercise"));
    let work = follow(solution.as_ref().unwrap_or(&session.link)).teaching().hand_in_link();
    assert_eq!(follow(&work).link.exercise, session.link.exercise);
    let grading = Link::parse(&offered_links::grading(session).to_url_safe());
    assert!(Page::named(&grading.pattern) == Some(Page::Mark));
    let points = points(grading.param("of").expect("an exercise"), &work);
    assert_eq!(points > 0.0, solution.is_some(), "{work}");
}

/// Pastes `link` into a worksheet, and opens that item from the students' link.
fn follow_in_worksheet(link: &Link) -> Session {
    let item = Item::from_link(&catalog(), link.clone()).expect("an item");
    let sheet = Worksheet { title: "Lab".into(), items: vec![item], ..Worksheet::default() };
    let sheet = Worksheet::from_link(&sheet.to_link()).expect("a worksheet");
    follow(&sheet.items[0].link_for(STUDENT).expect("a link"))
}

fn follow_exercises(lesson: &dyn AnyLesson) {
    let pattern = lesson.about().name;
    let text = lesson.tables().exercises;
    for exercise in effort::thin(1, parse_all(pattern, text)) {
        let id = exercise.id.as_str();
        let plain = follow(&offered_links::exercise(pattern, id));
        follow_header(&plain);
        hand_in(&plain);

        let for_class = offered_links::for_class(pattern, text, id);
        let mut task = follow(&for_class);
        assert_eq!(task.link.exercise, for_class.exercise);
        if variant_count(text, id) > 0 {
            task = follow(&offered_links::student_variant(&task, STUDENT));
            assert_eq!(offered_links::change_id(&task), for_class);
            follow_header(&task);
            hand_in(&task);
        }
        assert_eq!(follow_in_worksheet(&for_class).exercise(), task.exercise());

        for number in (1..=effort::cases(12) as u32).filter(|_| has_practice_variants(text, id)) {
            let variant = follow(&offered_links::practice_variant(pattern, id, number));
            let id = variant.link.exercise.as_deref().expect("an exercise");
            follow(&offered_links::for_class(pattern, text, id));
        }
    }
}

macro_rules! register {
    ($($package:ident,)*) => {
        $(mod $package {
            #[test]
            fn the_links_of_its_runs_open() {
                super::follow_runs(test_catalog::lesson_in(stringify!($package)));
            }

            #[test]
            fn the_links_of_its_exercises_open() {
                super::follow_exercises(test_catalog::lesson_in(stringify!($package)));
            }
        })*
    };
}

test_catalog::for_each_pattern!(register);

/// Version 0.6.0 offered such links.
#[test]
fn an_assignment_link_without_variants_is_the_plain_exercise() {
    for lesson in catalog().iter() {
        let pattern = lesson.about().name;
        let all = parse_all(pattern, lesson.tables().exercises);
        for plain in all.iter().filter(|it| variant_count(lesson.tables().exercises, &it.id) == 0) {
            let link = offered_links::exercise(pattern, &format!("{}.assigned", plain.id));
            for session in [follow(&link), follow_in_worksheet(&link)] {
                assert_eq!(session.exercise().map(|it| &**it), Some(plain));
                assert_eq!(
                    session.teaching().hand_in_link(),
                    offered_links::exercise(pattern, &plain.id)
                );
            }
        }
    }
    let solution = Link::parse("caching?exercise=slow-fill&do=200ms.pause.A~1s.resume.A");
    assert_eq!(points("caching?exercise=slow-fill.assigned", &solution), 1.0);
}

/// Follows each distinct link, which may also lead to a page, a text lesson or a challenge.
fn follow_all(links: Vec<Link>) {
    let addresses: BTreeSet<String> = links.iter().map(Link::to_url_safe).collect();
    for link in addresses.iter().map(|address| Link::parse(address)) {
        if let Some(lesson) = text_lessons::named(&link.pattern) {
            assert_eq!(lesson.number_in(&link).err(), None, "{link}");
        } else if link.pattern == Place::default().link().pattern {
            assert_eq!(Place::read(&link).1, [""; 0], "{link}");
        } else if link.pattern == challenges::PATTERN_NAME {
            assert!(
                link.param("challenge").and_then(challenges::Challenge::named).is_some(),
                "{link}"
            );
        } else if catalog().get(&link.pattern).is_some() {
            follow(&link);
        } else {
            assert!(
                matches!(Route::open(&catalog(), link.clone()), Route::Home(_, None)),
                "{link}"
            );
        }
    }
}

#[test]
fn the_links_of_the_home_page_the_guide_and_the_closing_pages_open() {
    let catalog = patternscope::patterns::catalog();
    let mut markup = vec![home::home(&catalog, &Default::default(), |_| String::new())];
    markup.extend(Page::all().into_iter().map(|page| pages::page(page, &catalog, Lab)));
    for pattern in catalog.listed().iter().map(|listed| listed.about.name) {
        markup.extend([
            recap::cards(&catalog, pattern),
            summary::essentials(&catalog, pattern, Lab),
            summary::details(pattern, Lab),
            closing::next_pattern_link(&catalog, pattern, Lab),
        ]);
    }
    let html: String = markup.into_iter().map(|it| it.into_string()).collect();
    let addresses = html.split("href=\"#/").skip(1).filter_map(|rest| rest.split('"').next());
    let links: Vec<_> = addresses.map(|it| Link::parse(&it.replace("&amp;", "&"))).collect();
    assert!(links.len() > 100, "{} links", links.len());
    follow_all(links);
}

#[test]
fn the_links_of_the_interview_the_challenges_and_the_ready_worksheets_open() {
    let pages = header::links(Lab).into_iter().filter(|(href, _)| href.starts_with('#'));
    let mut links: Vec<_> = pages.map(|(href, _)| Link::parse(&href)).collect();
    let days = plan::days(&catalog(), &Progress::default());
    links.extend(days.into_iter().flat_map(|(_, tasks)| tasks).map(|task| task.link));
    let questions = interview::topics().into_iter().flat_map(interview::questions);
    links.extend(questions.map(|question| Place::default().asking(&question).link()));
    for card in CARDS.iter() {
        links.extend([Link::parse(&guide::challenges::link(card)), Link::of(card.lesson.0)]);
    }
    for file in builtin_worksheets() {
        let address = Worksheet::from_file(file).expect("a worksheet").to_link();
        let sheet = Worksheet::from_link(&address).expect("the students' link");
        links.extend(sheet.items.iter().filter_map(|item| item.link_for(STUDENT)));
    }
    follow_all(links);
}
