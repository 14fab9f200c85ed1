//! Guesses from their contents which columns of a log hold the event's text and the host, if the
//! column names do not tell. A column of levels, sentences or source locations is never the host.

use super::infer::Sample;
use super::names::leaf;
use super::{Columns, Meaning};
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::words::{is_in, is_level, is_state, prefix};

/// Names of columns that hold short, repeating values other than hosts.
const NO_HOSTS: &str = "level lvl severity levelname stream status statuscode code method path url \
    uri caller file func function line duration latency size bytes term state role type kind op";
/// Maximum number of rows in which each row may have a host of its own.
pub(super) const FEW_ROWS: usize = 10;
/// Names of columns that number or describe their rows, and words that start the IDs of rows.
const ROW_NAMES: &str = "id uuid guid index idx seq sequence offset row step key value item order \
    e ev evt event m msg op r req request t tx txn job task";

impl Columns {
    /// Guesses the event and host columns if no name identifies them. The event column is the one
    /// with the most letters.
    ///
    /// The host column is the first one that looks like host names: it is always filled, and its
    /// values vary but also repeat. Failing that, it is the first one with names that is constant
    /// or too short to tell. There may be none. A column that differs in every row is taken only
    /// from a short table, and only if it holds names, as opposed to numbers or IDs.
    pub(super) fn guess_missing(&mut self, sample: &Sample<'_>, notes: &mut Notes) {
        let letters = |at: &usize| {
            let text = sample.values(*at).flat_map(|it| prefix(it).chars());
            text.filter(|c| c.is_alphabetic()).count()
        };
        let has_names = |at: &usize| {
            !is_in(&leaf(&self.names[*at]), NO_HOSTS)
                && 2 * sample.values(*at).count() > sample.0.len()
                && sample.values(*at).all(may_be_host)
        };
        let is_short = sample.0.len() <= FEW_ROWS;
        let looks_like_host = |at: &usize| {
            let is_full = sample.values(*at).count() == sample.0.len();
            let most = if is_short { sample.0.len() } else { sample.0.len() * 3 / 4 };
            is_full && has_names(at) && (2..most).contains(&sample.distinct(*at))
        };
        let is_roll_call = |at: usize| {
            let name = leaf(&self.names[at]);
            is_short && !is_in(&name, ROW_NAMES) && !sample.values(at).all(is_row_id)
        };
        let is_harmless = |at: &usize| {
            has_names(at)
                && sample.distinct(*at) <= FEW_ROWS
                && (!sample.never_repeats(*at) || is_roll_call(*at))
        };
        let mut unassigned = self.indexes_of(Meaning::Other);
        let varying: Vec<usize> =
            unassigned.iter().copied().filter(|at| sample.distinct(*at) > 1).collect();
        // Prefer a varying column, because a constant one makes a useless event text. But if only
        // one column varies and the host is unknown, that column may be the host.
        let has_choice = varying.len() > usize::from(self.index_of(Meaning::Host).is_none());
        let event =
            if has_choice { &varying } else { &unassigned }.iter().copied().max_by_key(letters);
        let event = event.filter(|_| self.index_of(Meaning::Event).is_none());
        unassigned.retain(|at| Some(*at) != event);
        let host = unassigned
            .iter()
            .copied()
            .find(looks_like_host)
            .or_else(|| unassigned.iter().copied().find(is_harmless));
        let host = host.filter(|_| self.index_of(Meaning::Host).is_none());
        for (meaning, word, at) in [(Meaning::Host, "host", host), (Meaning::Event, "event", event)]
        {
            let Some(at) = at else { continue };
            self.choose(meaning, Some(at));
            notes.add_general(format!(
                "No column is named for the {word}, so “{}” is used. That is a guess.",
                excerpt(&self.names[at])
            ));
        }
    }
}

/// Whether `value` looks like `7`, `req-7` or a hash.
fn is_row_id(value: &str) -> bool {
    let stem = value.trim_matches(|c: char| c.is_ascii_digit() || "-_#:. ".contains(c));
    let is_address = value.matches('.').count() == 3;
    let is_hash = value.len() >= 7 && value.chars().all(|c| c.is_ascii_hexdigit() || c == '-');
    is_hash || (stem != value && !is_address && (stem.is_empty() || is_in(stem, ROW_NAMES)))
}

fn may_be_host(value: &str) -> bool {
    let extension = value.rsplit_once(':').and_then(|(file, _)| file.rsplit_once('.'));
    let is_location =
        extension.is_some_and(|(_, it)| is_in(it, "go rs py js ts java kt scala c cc cpp h cs rb"));
    let word = value.trim_matches(['[', ']']);
    value.len() <= 100
        && value.split_whitespace().nth(3).is_none()
        && value.chars().all(|c| c.is_alphanumeric() || " ._-@/:#[]()".contains(c))
        && !(is_location || is_level(word) || is_state(word))
}
