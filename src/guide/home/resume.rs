//! Finds the place at which a lesson resumes. Earlier releases saved only the furthest part, which
//! they counted through all chapters, while a pattern starts again in each.

use crate::guide::text_lessons;
use saved_work::progress::{Place, Progress};

/// One line for each pattern, with its name and the number of parts in each chapter. The home page
/// loads no storyboard. `UPDATE=1 cargo test --test all golden::` writes the file.
const CHAPTER_LENGTHS: &str = include_str!("../texts/chapter_lengths.txt");

fn chapter_lengths(pattern: &str) -> Vec<usize> {
    let line = CHAPTER_LENGTHS.lines().find(|line| line.split(' ').next() == Some(pattern));
    line.unwrap_or_default().split(' ').filter_map(|word| word.parse().ok()).collect()
}

/// Returns the place at which the reader has left the lesson `name`, if they have begun it.
pub(in crate::guide) fn last_place(progress: &Progress, name: &str) -> Option<Place> {
    if let Some(place) = progress.place(name) {
        return Some(place.clone());
    }
    let story = progress.story(name).map(|story| (story.part as usize, story.of as usize));
    if let Some(lesson) = text_lessons::named(name) {
        return lesson.place(story?.0);
    }
    let pattern = name.to_string();
    let Some(bookmark) = progress.bookmark(name) else {
        // The story was read before it had chapters. That run is now the second.
        return story.map(|(part, of)| Place {
            pattern,
            chapter: 1,
            part,
            of,
            link: format!("/{name}"),
        });
    };
    let (lengths, link) = (chapter_lengths(name), bookmark.link.clone());
    let (mut chapter, mut part) = (0, bookmark.part as usize);
    while chapter + 1 < lengths.len() && part > lengths[chapter] {
        (chapter, part) = (chapter + 1, part - lengths[chapter]);
    }
    let of = *lengths.get(chapter)?;
    Some(Place { pattern, chapter, part: part.min(of), of, link })
}
