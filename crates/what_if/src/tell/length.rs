//! Keeps the added parts short enough for the story's column.

use lesson::telling::ToldPart;

/// Maximum number of words in a part's text.
const WORDS_MAX: usize = 55;

fn words(text: &str) -> usize {
    text.split_terminator(' ').count()
}

/// Moves the sentences beyond the limit behind **More detail**.
pub(super) fn shorten(part: &mut ToldPart) {
    if words(&part.text) <= WORDS_MAX {
        return;
    }
    let text = std::mem::take(&mut part.text);
    let ends = text.match_indices(". ").map(|(index, _)| index + 1);
    let fitting = ends.take_while(|end| words(&text[..*end]) <= WORDS_MAX);
    let (shown, rest) = text.split_at(fitting.last().unwrap_or(text.len()));
    part.say(shown).detail(rest.trim_start());
}
