//! Checks the scenes and chapters of every pattern that has them.

mod clutter;
mod side_panel;
mod splits;

use testing::support;

use lesson::draw::{POSTER, Room, Scene, Subject, layout_problems};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::storyboard::{Chapter, Storyboard};
use lesson::telling::ToldPart;
use lesson::{AnyLesson, SceneOptions, SortedMap};
use session::{Guess, Move, Play, Read, Session, Set};
use sim::NodeId;
use support::Rules;
use test_catalog::{catalog, is_complete};
use view::stage;

/// Long runs are checked up to this event.
const EVENTS: u32 = 80;
/// A run with more nodes than this may be shown as a ring of cards instead of a scene.
const SCENE_NODES_MAX: usize = 24;

fn storyboards() -> Vec<(&'static dyn AnyLesson, &'static Storyboard)> {
    let catalog = catalog();
    let lessons = catalog.listed().iter().filter_map(|listed| catalog.get(listed.about.name));
    let all: Vec<_> = lessons.filter_map(|it| Some((it, it.storyboard()?))).collect();
    assert!(!all.is_empty());
    all
}

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).expect("a known pattern")
}

/// Layout problems, each with the first moment at which it occurs.
#[derive(Default)]
pub struct Problems(SortedMap<String, String>);

impl Problems {
    pub fn check(&mut self, scene: &Scene, trace: &Trace, moment: &str) {
        let mut problems = scene.layout_problems();
        let nodes = (0..).map(NodeId).take(trace.cast.len());
        let missing = nodes.filter(|node| scene.node(*node).is_none());
        problems.extend(missing.map(|node| format!("{} is not drawn", trace.name(node))));
        if scene.summary.is_empty() {
            problems.push("there is no summary".to_string());
        }
        for problem in problems {
            // One example is enough for problems that differ only in their numbers.
            let kind = problem.replace(|c: char| c.is_ascii_digit(), "");
            let example = format!("{problem} ({:?})\n    {moment}", scene.room);
            self.0.entry(kind).or_insert(example);
        }
    }

    /// Checks a sample of the events in each layout size (`Room`). `full` is the size of the sample
    /// at full effort.
    fn check_run(&mut self, lesson: &dyn AnyLesson, link: &Link, full: u64) {
        let trace = lesson.run_within(link, EVENTS);
        let moments = Room::ALL
            .into_iter()
            .flat_map(|room| (0..=trace.last()).map(move |event| (room, event)));
        for (room, event) in effort::sample(full * Room::ALL.len() as u64, moments) {
            match stage::scene(&trace, event, room, &SceneOptions::default()) {
                Some(scene) => {
                    self.check(&scene, &trace, &format!("{link} at {event}"));
                    let stage = trace.state_queries();
                    for line in stage.draggable_setting_lines(
                        &trace,
                        event,
                        &scene,
                        &SceneOptions::default(),
                    ) {
                        assert!(lesson.params().get(line.setting).is_some(), "{link}");
                    }
                }
                None if trace.cast.len() > SCENE_NODES_MAX => {}
                None => assert_ne!(room, Room::Wide, "{link} has no scene"),
            }
        }
    }

    pub fn examples(&self) -> impl Iterator<Item = String> {
        self.0.values().cloned()
    }

    #[track_caller]
    pub fn assert_none(self) {
        let all: Vec<&str> = self.0.values().map(String::as_str).take(40).collect();
        assert!(all.is_empty(), "\n{}", all.join("\n"));
    }
}

/// Returns the session at every stop of a chapter, stepping through as a reader would.
fn stops(pattern: &str, chapter: &Chapter) -> Vec<Session> {
    let catalog = catalog();
    let mut stops = vec![open(chapter.link(pattern))];
    while stops.len() < chapter.parts.len() {
        let mut session = stops[stops.len() - 1].update(&catalog, Play::NextPart);
        // A second press skips the playback.
        if session.transport.can_pause() {
            session = session.update(&catalog, Play::NextPart);
        }
        stops.push(session);
    }
    stops
}

/// Returns the scenes of each event from that of `playing` until its next stop, under the direction
/// that the story gives them during playback.
pub fn scenes_on_the_way(playing: &Session) -> Vec<(u32, Scene)> {
    let (catalog, mut all) = (catalog(), Vec::new());
    for event in playing.cursor()..playing.story().next_stop() {
        let there = playing.update(&catalog, Move::To(event));
        let direction = there.update(&catalog, Play::Toggle).story().scene_options();
        let scene = |room| Some((event, stage::scene(&there.trace, event, room, &direction)?));
        all.extend(Room::ALL.into_iter().filter_map(scene));
    }
    all
}

/// Whether `session` is at the run and the event that `part` is about.
fn shows_picture(session: &Session, part: &ToldPart) -> bool {
    match part.further_run(&session.link.pattern) {
        Some((link, event)) => {
            link.same_run_in_any_order(&session.link) && event == session.cursor()
        }
        None => part.event == session.cursor(),
    }
}

#[test]
fn every_moment_of_every_chapter_is_laid_out_and_draws_what_its_part_names() {
    let (catalog, mut problems) = (catalog(), Problems::default());
    for (lesson, storyboard) in storyboards() {
        for chapter in storyboard.chapters {
            let stops = stops(lesson.about().name, chapter);
            let events = effort::thin(10, 0..=stops[0].trace.last()).into_iter();
            let between = events.map(|event| stops[0].update(&catalog, Move::To(event)));
            for session in stops.iter().cloned().chain(between) {
                for room in Room::ALL {
                    let mut scene = session.inspector().scene(room).expect("a scene");
                    // A step underlines the changed values, which lie inside their nodes.
                    scene.items.retain(|item| !item.key.starts_with("changed-"));
                    problems.check(&scene, &session.trace, &session.link.to_string());
                    // After a part's own event, the items that it highlights may disappear.
                    let part = session.story().part().filter(|part| shows_picture(&session, part));
                    let mut named = part.into_iter().flat_map(|part| part.focus);
                    let absent = named.find(|key| scene.item(key).is_none());
                    assert_eq!(absent, None, "{} ({room:?})", session.link);
                }
            }
        }
    }
    problems.assert_none();
}

/// Returns the session at every event of every chapter, starting at the chapter's first part.
fn chapter_moments() -> Vec<Session> {
    let (catalog, mut moments) = (catalog(), Vec::new());
    for (lesson, storyboard) in storyboards() {
        for chapter in storyboard.chapters {
            let first = open(chapter.link(lesson.about().name));
            let events = first.cursor()..=first.trace.last();
            moments.extend(events.map(|event| first.update(&catalog, Move::To(event))));
        }
    }
    moments
}

#[test]
fn the_highlights_and_lasting_cues_of_a_part_stay_as_long_as_its_text() {
    for session in chapter_moments() {
        let (part, direction) =
            (session.story().part().expect("a part"), session.story().scene_options());
        // Between two parts, `part` is the coming one. Only an open question holds its text back.
        let is_coming = part.event > session.cursor();
        if !is_coming || session.story().question().is_none() {
            assert_eq!(session.story().panel_content().parts[0].name, part.id, "{}", session.link);
        }
        assert_eq!(direction.focus, part.focus, "{}", session.link);
        let parts = &session.chapter().expect("a chapter").1.parts;
        let next = parts.iter().find(|next| next.event > session.cursor());
        for cue in part.cues.iter().filter(|_| !is_coming) {
            let is_shared = next.is_some_and(|next| next.cues.contains(cue));
            let stays = part.event == session.cursor() || part.has_lasting_cues || is_shared;
            assert!(!stays || direction.cues.contains(cue), "{cue} at {}", session.link);
        }
    }
}

#[test]
fn a_panel_about_a_named_node_never_switches_to_an_unnamed_one() {
    let (mut panels, mut named_by_part, mut checked) = (Vec::new(), Vec::new(), 0);
    for session in chapter_moments() {
        let (scene, named) = (
            session.inspector().scene(Room::Wide).expect("a scene"),
            session.story().scene_options().mentioned_nodes,
        );
        let is_named =
            |node| named.iter().any(|code| session.trace.node_by_code(code) == Some(node));
        let owners = scene.items.iter().filter_map(|item| match item.click_target {
            Some(Subject::PartOf(node)) => Some((item.key.clone(), node)),
            _ => None,
        });
        if session.story().part().is_some_and(|part| part.event == session.cursor()) {
            panels = owners.filter(|(_, node)| is_named(*node)).map(|(key, _)| key).collect();
            named_by_part = (0..).map(NodeId).take(session.trace.cast.len()).collect();
            named_by_part.retain(|node| is_named(*node));
            continue;
        }
        // Between two parts, the text is already that of the coming one.
        for (key, node) in owners.filter(|(key, _)| panels.contains(key)) {
            let is_named = is_named(node) || named_by_part.contains(&node);
            assert!(is_named, "{key} shows {} at {}", session.trace.name(node), session.link);
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn every_moment_of_every_experiment_is_laid_out() {
    let mut problems = Problems::default();
    for (lesson, _) in storyboards() {
        for link in effort::thin(6, support::stories(lesson)) {
            problems.check_run(lesson, &link, EVENTS.into());
        }
    }
    problems.assert_none();
}

#[test]
fn every_moment_of_random_runs_is_laid_out() {
    let patterns: Vec<_> = storyboards().iter().map(|(lesson, _)| lesson.about().name).collect();
    // At full effort, a run has as many scenes checked as it may have events.
    let per_room = u64::from(EVENTS).div_ceil(Room::ALL.len() as u64);
    crate::parallel_map(&patterns, |pattern| {
        let lesson = catalog().get(pattern).expect("a known pattern");
        let mut problems = Problems::default();
        for number in 0..effort::by_level(10, 200, 5_000) {
            let mut rng = support::seeded_rng(40, number);
            let base = support::random_link(lesson, Rules::MaybeOff, &mut rng);
            let trace = lesson.run_within(&base, EVENTS);
            let link = support::with_random_interventions(lesson, &base, &trace, 8, &mut rng);
            problems.check_run(lesson, &link, effort::by_level(20, per_room, per_room));
        }
        problems.assert_none();
    });
}

#[test]
fn every_poster_is_laid_out() {
    for (lesson, _) in storyboards() {
        let poster = stage::poster(lesson);
        assert!(!poster.is_empty(), "{}", lesson.about().name);
        assert_eq!(layout_problems(&poster, POSTER), [""; 0], "{}", lesson.about().name);
    }
}

#[test]
fn suggested_experiments_exist_and_none_repeats_a_chapter() {
    for (lesson, storyboard) in storyboards() {
        let name = lesson.about().name;
        assert!(storyboard.suggested_experiments.len() == 3 || !is_complete(name), "{name}");
        for id in storyboard.suggested_experiments {
            let experiment = lesson.experiment(id).unwrap_or_else(|| panic!("no experiment {id}"));
            assert_eq!(
                storyboard.chapter_of(&support::link(lesson, experiment.query)),
                None,
                "{id}"
            );
        }
    }
}

#[test]
fn parts_are_short_and_their_words_and_runs_exist() {
    for (lesson, storyboard) in storyboards() {
        let mut ids = Vec::new();
        for (name, _) in storyboard.shown_settings {
            assert!(lesson.params().get(name).is_some(), "{name}");
        }
        for chapter in storyboard.chapters {
            let trace = lesson.run(&chapter.link(lesson.about().name));
            assert_eq!(trace.complaints, []);
            assert!(chapter.parts.len() <= 10 && chapter.parts[0].event == trace.opening_event);
            let placed = chapter.parts.iter().filter(|part| part.is_in_chapter_run());
            assert!(placed.is_sorted_by_key(|part| part.event));
            assert!(chapter.parts.last().is_some_and(|part| part.question.is_none()));
            for part in chapter.parts {
                assert!(!ids.contains(&part.id), "{}", part.id);
                ids.push(part.id);
                assert!(part.event <= trace.last() || !part.is_in_chapter_run());
                assert!(part.title.chars().count() <= 45);
                assert!(part.text.split(' ').count() <= 35, "{} is too long", part.id);
                for (word, _) in part.text_segments().filter(|(_, is_marked)| *is_marked) {
                    let node =
                        storyboard.colored_word(word).unwrap_or_else(|| panic!("{word}")).node;
                    assert!(node.is_empty() || trace.node_by_code(node).is_some(), "{word}");
                }
                for (_, query) in part.run_buttons {
                    assert_eq!(lesson.run(&support::link(lesson, query)).complaints, []);
                }
            }
        }
    }
}

#[test]
fn next_shows_every_part_once_and_leads_through_the_chapters_to_the_closing_page() {
    let catalog = catalog();
    for (lesson, storyboard) in storyboards() {
        let pattern = lesson.about().name;
        for (index, chapter) in storyboard.chapters.iter().enumerate() {
            let stops = stops(pattern, chapter);
            for (number, (stop, part)) in (1..).zip(stops.iter().zip(chapter.parts)) {
                assert_eq!(stop.story().part().map(|it| it.id), Some(part.id));
                assert!(shows_picture(stop, &part.into()), "{}", stop.link);
                let page = stop.story().panel_content();
                assert_eq!(
                    (page.stop_number, page.parts.len(), page.parts[0].name),
                    (number, 1, part.id)
                );
                let reopened = open(Link::parse(&stop.share().to_string()));
                assert_eq!(reopened.story().part().map(|it| it.id), Some(part.id), "{}", stop.link);
                assert_eq!(reopened.complaints().count(), 0, "{}", stop.link);
                if number > 1 {
                    let back = stop.update(&catalog, Move::Part(-1));
                    assert_eq!(
                        back.story().panel_content().stop_number,
                        number - 1,
                        "{}",
                        stop.link
                    );
                }
            }
            let after = stops[stops.len() - 1].update(&catalog, Play::NextPart);
            match storyboard.chapters.get(index + 1) {
                Some(next) => {
                    assert_eq!(after.story().part().map(|part| part.id), Some(next.parts[0].id));
                    assert!(
                        after.changes.previous_run().is_none()
                            && after.story().last_revealed_event() == Some(next.parts[0].event)
                    );
                }
                None => assert!(after.story().shows_closing_page()),
            }
        }
    }
}

#[test]
fn a_question_hides_the_future_and_is_judged_in_the_next_part() {
    let catalog = catalog();
    let mut right_answers = Vec::new();
    for (lesson, storyboard) in storyboards() {
        for chapter in storyboard.chapters {
            let stops = stops(lesson.about().name, chapter);
            for (stop, part) in stops.iter().zip(chapter.parts) {
                let Some(question) = part.question else { continue };
                right_answers.push(question.answer);
                let seen_all = stop.update(&catalog, Move::End);
                let back = seen_all.update(&catalog, Move::To(stop.cursor()));
                assert_eq!(back.story().last_revealed_event(), Some(stop.cursor()), "{}", part.id);
                for option in 0..question.options.len() {
                    let guessed = stop.update(&catalog, Read::Guess(part.id, Guess::Chose(option)));
                    assert!(guessed.story().panel_content().recent_answers.is_empty());
                    let next = guessed.update(&catalog, Move::Part(1));
                    let judged = next.story().panel_content().recent_answers;
                    assert_eq!(judged[0].question.is_correct(), Some(option == question.answer));
                    assert_eq!(judged[0].reason.as_deref(), Some(question.reason));
                }
            }
        }
    }
    assert!((0..3).all(|position| right_answers.contains(&position)));
}

#[test]
fn changing_a_setting_keeps_the_chapter_and_changing_it_back_restores_its_run() {
    let catalog = catalog();
    let chapter = open(Link::of("two-phase-commit"));
    let changed = chapter.update(&catalog, Set::Param("amount", Some("7".to_string())));
    assert!(changed.story().is_changed() && changed.chapter().map(|(index, _)| index) == Some(1));
    let back = changed.update(&catalog, Set::Param("amount", None));
    assert_eq!(back.link, chapter.link);
}

#[test]
fn the_home_page_leads_to_the_first_chapter() {
    for entry in patternscope::guide::home::entries() {
        let session = open(entry.start());
        let first = session.storyboard().map(|_| 0);
        assert_eq!(session.chapter().map(|(index, _)| index), first, "{}", entry.pattern);
        assert!(first.is_some() || entry.start() == Link::of(entry.pattern));
    }
}

/// For each story part, the strings that its scene must show to match its text.
const SHOWN_AT_PARTS: &[(&str, &[&str])] = &[
    ("two-accounts", &["$2,500", "$5,000 in total"]),
    ("debit", &["$1,500", "$2,500", "from A to B", "Debit A", "Credit B"]),
    ("disappears", &["crashed", "$4,000: $1,000 is gone"]),
    ("audit", &["The audit found $4,000", "nothing on disk"]),
    ("ask-first", &["PREPARE −$1,000", "PREPARE +$1,000", "Phase 1"]),
    ("check-and-lock", &["PREPARED", "−$1,000?", "+$1,000?", "has $2,500 and needs $1,000"]),
    ("promise", &["YES", "in doubt", "cannot back out"]),
    ("every-vote", &["COMMIT not on disk", "Needs 2 of 2"]),
    ("point-of-commit", &["COMMIT on disk", "Votes", "Commit point"]),
    ("commit", &["$1,500", "$3,500", "Phase 2"]),
    ("both-or-neither", &["END", "$5,000, as before"]),
    ("crash-after-votes", &["crashed", "YES", "in doubt"]),
    ("blocking", &["crashed", "account locked?", "might disagree"]),
    ("abort", &["No decision on disk: ABORT", "$2,500", "for 430"]),
    ("records-allergy", &["is saved.", "crashed", "write is slow"]),
    ("another-clinic", &["Trusts the first reply", "at Clinic D", "Write v2"]),
    ("dangerous-answer", &["give penicillin.", "No allergies, v1"]),
    ("to-every-clinic", &["Has 0 ACKs, needs 3", "crashed"]),
    ("three-acks", &["Has 3 ACKs: enough", "is saved."]),
    ("replies-disagree", &["Has 2 replies, needs 3", "replied v2", "replied v1"]),
    ("newest-wins", &["Newest of 3 replies: v2", "Allergic to penicillin!"]),
    ("quorums-overlap", &["3 + 3 > 5", "must overlap"]),
    ("read-repairs", &["v2, repaired", "Read repair", "late reply: v1"]),
    ("choose-quorums", &["Has 4 ACKs, needs 5", "cannot answer"]),
    ("three-down", &["cannot answer", "2 up, needs 3"]),
    ("not-undone", &["Failed write", "Was it saved?", "Has 2 ACKs", "Only 2 of 3"]),
    ("finds-allergy", &["Allergic to penicillin!"]),
    ("disappears-again", &["now no allergies?", "First read", "Next read", "v2 missed"]),
    ("write-back-first", &["Write-back", "Next read"]),
    ("two-writers", &["Latex allergy is saved.", "Has 3 ACKs", "Earlier write", "lost"]),
];

#[test]
fn the_picture_agrees_with_the_text_of_a_part() {
    let complete = storyboards().into_iter().filter(|(it, _)| is_complete(it.about().name));
    let all = complete.flat_map(|(lesson, storyboard)| {
        storyboard.chapters.iter().flat_map(|chapter| stops(lesson.about().name, chapter))
    });
    let (all, mut missing) = (all.collect::<Vec<_>>(), Vec::new());
    for (id, expected) in SHOWN_AT_PARTS {
        let stop = all.iter().find(|stop| stop.story().part().is_some_and(|part| part.id == *id));
        let layers =
            stop.expect(id).inspector().scene(Room::Wide).expect("a scene").items_back_to_front();
        let texts = layers.iter().flat_map(|item| item.texts()).map(|text| text.content.as_str());
        let shown = texts.collect::<Vec<_>>().join(" ");
        missing.extend(expected.iter().filter(|it| !shown.contains(**it)).map(|it| (id, it)));
    }
    assert_eq!(missing, []);
}
