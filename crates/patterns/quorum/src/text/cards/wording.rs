//! The text on the clinics' cards, in the inspector and the ring view, and on the outlines around
//! groups of clinics, such as "3 have the write".

use crate::engine::chart::has_chart;
use crate::engine::message::OpKind;
use crate::engine::record::Copy;
use lesson::Picture;
use lesson::kit::names::letter;
use lesson::text::capitalize;
use sim::NodeId;

pub(crate) const VERSION: &str = "version";
pub(crate) const ALLERGIES: &str = "allergies";
/// The rows for `chart::KINDS`.
pub(crate) const KINDS: [&str; 4] = [ALLERGIES, "history", "lab results", "prescriptions"];
pub(crate) const WRITTEN_AT: &str = "written at";
pub(crate) const LAST_ISSUED: &str = "last version given";
pub(crate) const FALLBACK: &str = "Stand-in: no copy";
pub(crate) const NO_ANSWER: &str = "none yet";

pub(crate) fn line(copy: &Copy) -> String {
    if has_chart(copy) { capitalize(&copy.value()) } else { format!("Allergy: {}", copy.value()) }
}

/// Returns the picture of a clinic's copy of the chart.
pub(crate) fn picture(copy: &Copy) -> Picture {
    let is_blank = *copy == Copy::default();
    let note = if is_blank { "allergies: none".to_string() } else { copy.value() };
    Picture::Chart { note, is_blank }
}

pub(crate) fn have_the_write(count: usize) -> String {
    match count {
        1 => "1 has the write".to_string(),
        _ => format!("{count} have the write"),
    }
}

pub(crate) fn answered(count: usize) -> String {
    format!("{count} answered the read")
}

pub(crate) fn hint_count(hints: usize) -> String {
    format!("{hints} kept")
}

pub(crate) fn request(number: u32) -> String {
    format!("request {number}")
}

pub(crate) fn answers(number: u32) -> String {
    format!("answers to {number}")
}

pub(crate) fn hint(owner: NodeId) -> String {
    format!("hint for {}", letter(owner.0))
}

/// Returns a progress label such as "write: 2 of W = 3".
pub(crate) fn progress(kind: OpKind, received: u16, quorum: char, needs: u16) -> String {
    let verb = match kind {
        OpKind::Read => "read",
        OpKind::Write => "write",
    };
    format!("{verb}: {received} of {quorum} = {needs}")
}
