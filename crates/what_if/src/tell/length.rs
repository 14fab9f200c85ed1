//! Keeps the added parts short enough for the story's column.

use lesson::telling::ToldPart;

/// Maximum number of words in a part's text.
const WORDS_MAX: usize = 55;
/// The same for a part about an outage, which reads like a written one.
const OUTAGE_WORDS_MAX: usize = 40;
const SAME_AS_BEFORE: &str = "The same applies as before.";

fn words(text: &str) -> usize {
    text.split_terminator(' ').count()
}

/// Moves the sentences beyond the limit behind **More detail**.
pub(super) fn shorten(part: &mut ToldPart) {
    let most = if part.is_about_outage { OUTAGE_WORDS_MAX } else { WORDS_MAX };
    if words(&part.text) <= most {
        return;
    }
    let text = std::mem::take(&mut part.text);
    let ends = text.match_indices(". ").map(|(index, _)| index + 1);
    let fitting = ends.take_while(|end| words(&text[..*end]) <= most);
    let (shown, rest) = text.split_at(fitting.last().unwrap_or(text.len()));
    part.say(shown).detail(rest.trim_start());
}

/// Shortens each fault's part from `since` on if half of it repeats earlier such parts.
pub(super) fn drop_repeats(parts: &mut [ToldPart], since: u32) {
    let mut told: Vec<String> = Vec::new();
    for part in parts.iter_mut().filter(|it| it.is_about_fault()) {
        let own: Vec<String> = part.text.split_inclusive(". ").map(|it| it.trim().into()).collect();
        let mut new: Vec<&str> =
            own.iter().filter(|it| !told.contains(it)).map(|it| &it[..]).collect();
        if part.event >= since && new.len() * 2 <= own.len() {
            if own.first().is_some_and(|first| told.contains(first)) {
                new.insert(0, SAME_AS_BEFORE);
            }
            part.text = new.join(" ").into();
        }
        told.extend(own);
    }
}
