//! The plan "Seven days to an interview", from `texts/plan.txt`, with what the learner has done.
//!
//! Each line below a day is one of these:
//!
//! - `story | LESSON | PATTERN.EXERCISE`: a story, an exercise, and the lesson's questions
//! - `page | NAME`: a page of the guide
//! - `questions | TOPIC | TITLE`: a topic without a lesson, and its questions

use super::Page;
use super::home::{entries, last_place};
use super::interview::{Place, questions_of, title};
use super::read::{Item, sections};
use course::catalog::Catalog;
use course::exercise::parse_all;
use lesson::link::Link;
use saved_work::progress::Progress;

pub const TEXT: &str = include_str!("texts/plan.txt");

/// Something to read, solve or answer.
pub struct Task {
    /// `story`, `page`, `topic`, `exercise` or `questions`.
    pub kind: &'static str,
    pub title: String,
    pub link: Link,
    /// `None` for a page, because reading one is not recorded, and for a topic, whose questions
    /// count.
    pub is_done: Option<bool>,
}

/// Returns the title and the tasks of each day. `catalog` must list the exercises.
pub fn days(catalog: &Catalog, progress: &Progress) -> Vec<(&'static str, Vec<Task>)> {
    let tasks = |line: &Item<'static>| {
        let (name, detail) = (line.part(1), line.part(2));
        match line.part(0) {
            "story" => [
                story(catalog, progress, name),
                exercise(catalog, progress, detail),
                questions(progress, name),
            ],
            "page" => [page(name), None, None],
            _ => [topic(progress, name, detail), questions(progress, name), None],
        }
    };
    let days = sections(TEXT).into_iter();
    days.map(|day| (day.title, day.items.iter().flat_map(tasks).flatten().collect())).collect()
}

/// Returns the names of the plan's lessons, pages and topics, from day 1 on.
pub(super) fn order() -> Vec<&'static str> {
    sections(TEXT).iter().flat_map(|day| &day.items).map(|line| line.part(1)).collect()
}

fn story(catalog: &Catalog, progress: &Progress, name: &str) -> Option<Task> {
    let is_done = progress.has_finished(name);
    let entry = entries().into_iter().find(|entry| entry.pattern == name);
    let start = entry.map(|entry| entry.start()).or_else(|| Some(page(name)?.link))?;
    let link =
        last_place(progress, name).filter(|_| !is_done).map_or(start, |it| Link::parse(&it.link));
    Some(Task { kind: "story", title: title(catalog, name).into(), link, is_done: Some(is_done) })
}

fn page(name: &str) -> Option<Task> {
    let title = Page::named(name)?.title().to_string();
    Some(Task { kind: "page", title, link: Link::of(name), is_done: None })
}

fn exercise(catalog: &Catalog, progress: &Progress, name: &str) -> Option<Task> {
    let (pattern, id) = name.split_once('.')?;
    let listed = catalog.listed().iter().find(|it| it.about.name == pattern)?;
    let title = parse_all(pattern, listed.exercises_txt).into_iter().find(|it| it.id == id)?.title;
    let link = Link { exercise: Some(id.to_string()), ..Link::of(pattern) };
    Some(Task { kind: "exercise", title, link, is_done: Some(progress.exercise(name).is_some()) })
}

/// Returns the heading of a topic's row, which opens its first unanswered question.
fn topic(progress: &Progress, topic: &'static str, title: &str) -> Option<Task> {
    let all = questions_of(topic, "ask");
    let question = all.iter().find(|it| progress.result(&it.id()).is_none()).or(all.first())?;
    let link = Place { topic: topic.to_string(), ..Place::default() }.asking(question).link();
    Some(Task { kind: "topic", title: title.to_string(), link, is_done: None })
}

fn questions(progress: &Progress, topic: &'static str) -> Option<Task> {
    let all = questions_of(topic, "ask");
    let answered = all.iter().filter(|it| progress.result(&it.id()).is_some()).count();
    let place = Place { topic: all.first()?.topic.to_string(), ..Place::default() };
    Some(Task {
        kind: "questions",
        title: format!("{answered} of {} questions", all.len()),
        link: place.link(),
        is_done: Some(answered == all.len()),
    })
}
