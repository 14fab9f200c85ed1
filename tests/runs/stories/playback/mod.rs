//! Checks the page's playback, which follows the picture, in every chapter and in samples of
//! changed runs, faults and experiments, and the other playbacks that share its plan.

mod bank_and_clinics;
mod captions;
mod controls;
mod films;
mod found_runs;
mod key_moments;
mod lesson_rows;
mod minutes;
mod narration;
mod other_modes;
mod progress;
mod recovery;
mod replicated_data;
mod rules;
mod scenarios;
mod sentences;
mod side_by_side;
mod silences;
mod steps;
mod tables;
mod ways;

use super::walk::changed_links;
use lesson::AnyLesson;
use lesson::draw::{Item, Room, Scene};
use lesson::link::Link;
use session::{Action, Play, Session, ViewOptions};
use test_catalog::{catalog, is_example};
use testing::page::{LAPTOP, send_in};
use testing::support::{seeded_rng, with_random_interventions};

/// Only the beginning of a longer run is checked. No chapter is that long.
const STEPS_MAX: usize = 400;
const PHONE: ViewOptions = ViewOptions { room: Some(Room::Narrow), ..LAPTOP };

fn open(link: Link) -> Session {
    super::open(link)
}

fn at(link: &str) -> Session {
    open(Link::parse(link))
}

fn press_in(viewing: ViewOptions, session: &Session, action: Action) -> Session {
    send_in(viewing, &catalog(), session, action)
}

fn press(session: &Session, action: impl Into<Action>) -> Session {
    press_in(LAPTOP, session, action.into())
}

/// Applies `action`, and lets all clips play. Returns the session during each, and at rest.
fn watch_in(viewing: ViewOptions, start: &Session, action: Action) -> (Vec<Session>, Session) {
    let mut clips = Vec::new();
    let mut session = press_in(viewing, start, action);
    while session.clip().is_some() {
        let next = press_in(viewing, &session, session.transport.action_after_clip());
        clips.push(std::mem::replace(&mut session, next));
    }
    assert!(!session.transport.can_pause(), "{} is stuck", session.link);
    (clips, session)
}

fn watch(start: &Session, action: Action) -> (Vec<Session>, Session) {
    watch_in(LAPTOP, start, action)
}

fn is_over(session: &Session) -> bool {
    if session.chapter().is_some() {
        session.story().ends_chapter()
    } else {
        session.story().is_at_story_end()
    }
}

/// Returns the start and the session after each **Step**, up to the last part.
fn steps(viewing: ViewOptions, link: &Link) -> Vec<Session> {
    let mut all = vec![open(link.clone())];
    while let Some(last) = all.last().filter(|it| !is_over(it) && all.len() < STEPS_MAX) {
        all.push(watch_in(viewing, last, Action::Play(Play::Step)).1);
    }
    assert!(
        all.len() < STEPS_MAX || all[0].story().is_changed() || all[0].chapter().is_none(),
        "{link}"
    );
    all
}

fn total_ms(clips: &[Session]) -> f64 {
    clips.iter().map(|it| it.transport.clip_ms()).sum()
}

/// Returns what a scene draws, without its halos and marks.
fn picture(scene: &Scene) -> Vec<Item> {
    let is_highlight =
        |item: &Item| ["focus-", "changed-"].iter().any(|it| item.key.starts_with(it));
    scene.items_back_to_front().into_iter().filter(|item| !is_highlight(item)).collect()
}

fn chapters(lesson: &dyn AnyLesson) -> Vec<Link> {
    let chapters = lesson.storyboard().unwrap().chapters.iter();
    chapters.map(|chapter| chapter.link(lesson.about().name)).collect()
}

/// Returns a sample of changed chapters, experiments and chapters with random interventions.
fn other_runs(lesson: &dyn AnyLesson) -> Vec<Link> {
    let experiments =
        lesson.tables().experiments.iter().map(|it| it.opening_link(lesson.about().name));
    let mut all = effort::sample(10, changed_links(lesson));
    all.extend(effort::sample(10, experiments));
    let mut rng = seeded_rng(1, 0);
    for (number, link) in effort::thin(1, (1..).zip(chapters(lesson))) {
        let disturbed = with_random_interventions(lesson, &link, &lesson.run(&link), 2, &mut rng);
        all.push(disturbed.with_origin(Some(format!("chapter.{number}"))));
    }
    all
}

/// Fails with the faults that `check` finds in any pattern.
fn check_patterns(check: impl Fn(&dyn AnyLesson) -> Vec<String> + Sync) {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().filter(|it| !is_example(it.about().name)).collect();
    let faults = crate::parallel_map(&lessons, |lesson| check(*lesson)).concat();
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

/// Checks each chapter on a laptop and on a phone, and the other runs on a laptop.
fn check_runs(check: fn(ViewOptions, &Link) -> Vec<String>) {
    check_patterns(|lesson| {
        let wide = [chapters(lesson), other_runs(lesson)].concat();
        let narrow = effort::thin(1, chapters(lesson));
        let on_phone = narrow.iter().flat_map(|it| check(PHONE, it)).map(|it| it + " (phone)");
        wide.iter().flat_map(|link| check(LAPTOP, link)).chain(on_phone).collect()
    });
}
