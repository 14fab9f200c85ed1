//! The names of the chunks that a release page has to load before it opens a link.

use crate::opening::numbered_part::has_part;
use crate::playback::on_demand::MOTION;
use crate::reducer::on_demand::LATER;
use crate::story::narration::can_narrate;
use crate::story::origin::Origin;
use crate::teaching::notes::is_reserved;
use crate::{LongRuns, Session};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::live::is_live;

/// Returns the names of the chunks that computing the run of `link` needs. An alias must be
/// resolved first.
pub fn of_run(link: &Link) -> Vec<String> {
    let mut chunks = vec![link.pattern.clone()];
    if is_live(link) || link.pattern == challenges::PATTERN_NAME {
        chunks.push(format!("{}-live", link.pattern));
    }
    if needs_later(link) {
        chunks.push(LATER.name());
    }
    chunks
}

/// Returns the further chunks that a session of `link` needs to tell its story. Only the
/// pattern knows its chapters, so it must have loaded. No long run is simulated to find out.
pub fn of_story(catalog: &Catalog, link: &Link) -> Vec<String> {
    let exact = LongRuns::default().attempt(|| of_story_exactly(catalog, link));
    exact.unwrap_or_else(|_| vec![adaptive(&link.pattern)])
}

fn of_story_exactly(catalog: &Catalog, link: &Link) -> Vec<String> {
    let Some(lesson) = catalog.get(&link.pattern) else { return Vec::new() };

    let link = &crate::expanded_link(catalog, link.clone());
    let is_chapter = |link: &Link| matches!(Origin::of(lesson, link), Some(Origin::Chapter(..)));
    let hides_story = link.notes.iter().any(|note| is_reserved(note));
    let may_leave = needs_later(link) || hides_story;
    // **Reset** leads to the default run.
    if may_leave || !is_chapter(link) || !is_chapter(&Link::of(&link.pattern)) {
        return vec![adaptive(&link.pattern)];
    }
    let is_changed = Origin::of(lesson, link).is_some_and(|it| it.is_changed_in(lesson, link));
    if !is_changed || can_narrate(lesson) {
        return Vec::new();
    }
    Session::open_as_written(catalog, link.clone())
        .map(|it| it.missing_chunks())
        .unwrap_or_default()
}

/// Returns the name of the chunk with the adaptive story of `pattern`.
pub fn adaptive(pattern: &str) -> String {
    format!("{pattern}-adaptive")
}

/// Returns the name of the chunk without which playback has only plain transitions.
pub fn motion() -> String {
    MOTION.name()
}

/// Whether `link` opens an exercise, free play or a challenge, may open a demonstration, or
/// names a part by its number.
fn needs_later(link: &Link) -> bool {
    let is_exercise = link.exercise.is_some() || link.goal.is_some();
    let is_played = is_live(link) || link.pattern == challenges::PATTERN_NAME;
    is_exercise || is_played || link.with.is_some() || has_part(link)
}
