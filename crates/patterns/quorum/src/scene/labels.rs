//! Text labels for a copy of the patient's medical chart: its allergies and its version.

use crate::engine::chart;
use crate::engine::record::{Copy, INITIAL_VERSION, letter};
use crate::text::names::entry_count;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::kit::words::english_list;
use sim::NodeId;

pub(super) fn is_blank(copy: &Copy) -> bool {
    copy.newest() == INITIAL_VERSION
}

pub(super) fn capitalized(word: &str) -> String {
    let mut letters = word.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// Returns the allergies in lower case, such as "penicillin". If the copy holds concurrent versions
/// (siblings), lists them all: "latex and iodine". A chart gives up to two entries, or else their
/// number.
pub(super) fn allergies(copy: &Copy) -> String {
    if is_blank(copy) {
        return "no allergies".to_string();
    }
    match chart::union(copy)[..] {
        _ if !chart::has_chart(copy) => {}
        [only] => return only.text.to_string(),
        [first, second] => return format!("{}, {}", first.text, second.text),
        ref all => return entry_count(all.len()),
    }
    english_list(&copy.items().iter().map(|item| item.value.as_str()).collect::<Vec<_>>())
}

/// Returns the version number, or the number of versions if there are siblings.
pub(super) fn version(copy: &Copy) -> String {
    match copy.items() {
        [one] => format!("v{}", one.version.counter),
        siblings => format!("{} siblings", siblings.len()),
    }
}

/// Returns a version label of at most a few characters.
pub(super) fn short_version(copy: &Copy) -> String {
    match copy.items() {
        [_] => version(copy),
        siblings => format!("×{}", siblings.len()),
    }
}

/// Returns the value and version, such as "Penicillin, v2".
pub(super) fn contents(copy: &Copy) -> String {
    let count = chart::union(copy).len();
    let is_list = chart::has_chart(copy) && count > 1;
    let value = if is_list { entry_count(count) } else { capitalized(&allergies(copy)) };
    format!("{value}, {}", version(copy))
}

/// Returns the letters of some clinics, such as "C, E".
pub(super) fn letters<'n>(clinics: impl Iterator<Item = &'n NodeId>) -> String {
    clinics.map(|id| letter(id.0).to_string()).collect::<Vec<_>>().join(", ")
}

/// Returns `label`, cut off with an ellipsis if it is wider than `max_width`, or else its initial.
pub(super) fn shortened(label: &str, max_width: f64) -> String {
    let cuts = label.char_indices().rev().filter(|(at, _)| *at > 0);
    let cuts = cuts.map(|(at, _)| format!("{}…", &label[..at]));
    let initial = label.chars().next().map(String::from);
    let mut wordings = std::iter::once(label.to_string()).chain(cuts).chain(initial);
    wordings.find(|it| text::width(it, MIN_FONT_SIZE) <= max_width).unwrap_or_default()
}

/// Returns the first wording that fits in `max_width`, or an empty string. Users can enter any text
/// as an allergy, so even the shortest wording may be too long.
pub(super) fn first_fitting(wordings: &[String], max_width: f64) -> String {
    wordings
        .iter()
        .find(|label| text::width(label, MIN_FONT_SIZE) <= max_width)
        .cloned()
        .unwrap_or_default()
}
