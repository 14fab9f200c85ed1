//! Guesses from their contents which columns of a log hold the event's text and the host, if the
//! column names do not tell. A column of levels, counts, sentences or source locations is never the
//! host. A field that an export adds, such as `_type`, is never the text.

use super::counters::{counts_up, is_named_counter};
use super::infer::{Sample, is_constant};
use super::names::{
    AMBIGUOUS_NAMES, TextHint, hints_at_host, is_envelope, is_fallback_event, is_inside, leaf,
    text_hint,
};
use super::{Columns, Meaning};
use crate::clocks::parse_clock;
use crate::entry::excerpt;
use crate::instances::is_pid;
use crate::notes::Notes;
use crate::rows::Rows;
use crate::times::{TimeFormat, time_format};
use crate::words::{is_in, is_level, is_state, prefix, words};
use sim::sorted::SortedSet;

/// Names of columns that hold short, repeating values other than hosts.
const NO_HOSTS: &str = "level lvl severity levelname stream status statuscode code method path url \
    uri caller file func function line duration latency size bytes term state role type kind op";
/// Words in the names of columns that say what a process is working on, and for whom.
const SESSION_WORDS: &str = "user username db dbname database session remote client application \
    backend query statement ps vxid xid transaction severity state func file";
/// Maximum number of rows in which each row may have a host of its own.
pub(super) const FEW_ROWS: usize = 10;
/// Names of columns that number or describe their rows, and words that start the IDs of rows.
const ROW_NAMES: &str = "id uuid guid index idx seq sequence offset row step key value item order \
    e ev evt event m msg op r req request t tx txn job task";

impl Columns {
    /// Guesses the event and host columns if no name identifies them. Also replaces an event column
    /// without a clear name if it is constant or numeric while another column has varying text, and
    /// one that is only part of some events' payload.
    pub(super) fn guess_missing(&mut self, rows: &Rows, sample: &Sample<'_>, notes: &mut Notes) {
        let (envelope, mut unassigned): (Vec<usize>, Vec<usize>) =
            self.indexes_of(Meaning::Other).iter().partition(|at| is_envelope(&self.names, **at));
        let named = self.index_of(Meaning::Event);
        let mut event = if named.is_none() { self.guess_event(&unassigned, sample) } else { None };
        unassigned.retain(|at| Some(*at) != event && Some(*at) != self.label);
        let host = self.guess_host(&unassigned, rows, sample);
        // Each service may have an index of its own.
        let host = host.or_else(|| envelope.into_iter().find(|at| self.is_host_like(*at, sample)));
        let host = host.filter(|_| self.index_of(Meaning::Host).is_none());
        let uncertain = event.or(named.filter(|at| is_fallback_event(&self.names[*at])));
        if uncertain.is_some_and(|at| is_constant(rows, at) || sample.has_only_numbers(at)) {
            unassigned.retain(|at| Some(*at) != host && has_varying_text(sample, *at));
            event = self.best_text(&unassigned, sample).or(event);
        }
        if event.or(named).is_some_and(|at| self.is_sparse_payload(at, sample)) {
            let is_full = |at: usize| sample.values(at).count() == sample.0.len();
            unassigned
                .retain(|at| Some(*at) != host && is_full(*at) && has_varying_text(sample, *at));
            event = self.best_text(&unassigned, sample).or(event);
        }
        for (meaning, word, at) in [(Meaning::Host, "host", host), (Meaning::Event, "event", event)]
        {
            let Some(at) = at else { continue };
            if self.has_any(&[meaning]) {
                self.replace(meaning, at, notes);
                continue;
            }
            self.assign_meaning(meaning, Some(at));
            let name = excerpt(&self.names[at]);
            notes.add_general(format!(
                "No column is named for the {word}, so “{name}” is used. That is a guess."
            ));
        }
    }

    /// Whether column `at` is an object or one of its fields, as `Body` and `Body.Type` are, and
    /// leaves over a third of the rows without a text.
    fn is_sparse_payload(&self, at: usize, sample: &Sample<'_>) -> bool {
        let name = &self.names[at];
        // An object stays one value if it is empty or looks like a vector clock.
        let is_object = |it: &&str| it.starts_with('{') && parse_clock(it).is_some();
        let objects = sample.values(at).filter(is_object).count();
        let is_nested =
            objects > 0 || name.contains('.') || self.names.iter().any(|it| is_inside(it, name));
        let has_fallback =
            self.label.is_some() || self.is_named(Meaning::Message, &AMBIGUOUS_NAMES);
        let texts = sample.values(at).count() - objects;
        is_nested && !has_fallback && 3 * texts < 2 * sample.0.len()
    }

    fn guess_event(&self, candidates: &[usize], sample: &Sample<'_>) -> Option<usize> {
        let hosts: SortedSet<&str> =
            self.index_of(Meaning::Host).into_iter().flat_map(|at| sample.values(at)).collect();
        let names_peers = |at: usize| sample.values(at).all(|it| hosts.contains(it));
        let varies = |at: &usize| {
            sample.distinct(*at) > 1 && !self.is_counter(*at, sample) && !names_peers(*at)
        };
        let varying: Vec<usize> = candidates.iter().copied().filter(varies).collect();
        // Prefer a varying column, because a constant one makes a useless event text. But if only
        // one column varies and the host is unknown, that column may be the host.
        let has_choice = varying.len() > usize::from(self.index_of(Meaning::Host).is_none());
        self.best_text(if has_choice { &varying } else { candidates }, sample)
    }

    /// Returns the candidate whose name hints at the event, or else the one with the most letters.
    fn best_text(&self, candidates: &[usize], sample: &Sample<'_>) -> Option<usize> {
        // A span's tags have more letters than its operation.
        let is_span = self.names.iter().any(|name| leaf(name) == "spanid");
        let is_hinted =
            |name: &str| is_fallback_event(name) || (is_span && leaf(name) == "operationname");
        let letters = |at: usize| {
            let text = sample.values(at).flat_map(|it| prefix(it).chars());
            text.filter(|c| c.is_alphabetic()).count()
        };
        candidates.iter().copied().max_by_key(|at| (is_hinted(&self.names[*at]), letters(*at)))
    }

    /// Returns the first candidate that looks like host names, preferably one whose name hints at
    /// that. Failing that, returns one with names that is too short to tell, then one that may be a
    /// counter, and then a constant one. A column that differs in every row is taken only from a
    /// short table, and only if it holds names, as opposed to numbers or IDs.
    fn guess_host(&self, candidates: &[usize], rows: &Rows, sample: &Sample<'_>) -> Option<usize> {
        let is_roll_call = |at: usize| {
            sample.0.len() <= FEW_ROWS
                && !is_in(&leaf(&self.names[at]), ROW_NAMES)
                && !sample.values(at).all(is_row_id)
        };
        let is_harmless = |at: &usize| {
            self.has_names(*at, sample)
                && sample.distinct(*at) <= FEW_ROWS
                && (!sample.never_repeats(*at) || is_roll_call(*at))
        };
        let pid = candidates.iter().copied().find(|at| is_pid(&self.names[*at]));
        let is_detail = |at: usize| pid.is_some_and(|pid| self.is_process_detail(at, pid, sample));
        let all = || candidates.iter().copied().filter(|at| !is_detail(*at));
        let varies = |at: &usize| !is_constant(rows, *at);
        let is_hinted = |at: &usize| self.is_hinted_host(*at, sample);
        let host_like = || all().filter(|at| self.is_host_like(*at, sample));
        let is_plain = |at: &usize| Some(*at) == pid || !counts_up(rows, *at, candidates);
        let is_full = |at: &usize| sample.values(*at).count() == sample.0.len();
        all()
            .find(|at| is_hinted(at) && varies(at))
            .or_else(|| host_like().find(is_plain))
            .or_else(|| all().filter(is_harmless).filter(is_full).filter(varies).find(is_plain))
            .or_else(|| host_like().next())
            .or_else(|| all().find(is_hinted))
            .or_else(|| all().filter(is_harmless).find(varies))
            .or_else(|| all().find(is_harmless))
    }

    /// Whether column `at` describes the work of the processes in column `pid`.
    fn is_process_detail(&self, at: usize, pid: usize, sample: &Sample<'_>) -> bool {
        let name = &self.names[at];
        if at == pid || hints_at_host(name) {
            return false;
        }
        describes_session(name)
            || sample.has_only_numbers(at) && sample.distinct(pid) > sample.distinct(at)
    }

    /// Whether the name of column `at` hints at the host, and nearly all rows have a name in it.
    pub(super) fn is_hinted_host(&self, at: usize, sample: &Sample<'_>) -> bool {
        hints_at_host(&self.names[at])
            && self.has_names(at, sample)
            && 10 * sample.values(at).count() >= 9 * sample.0.len()
            && (sample.0.len() <= FEW_ROWS || !sample.never_repeats(at))
    }

    fn is_counter(&self, at: usize, sample: &Sample<'_>) -> bool {
        is_named_counter(&self.names[at], at, sample) && !hints_at_host(&self.names[at])
    }

    /// Whether column `at` is always filled with names, which vary but also repeat.
    pub(super) fn is_host_like(&self, at: usize, sample: &Sample<'_>) -> bool {
        let rows = sample.0.len();
        let most = if rows <= FEW_ROWS { rows } else { rows * 3 / 4 };
        sample.values(at).count() == rows
            && self.has_names(at, sample)
            && (2..most).contains(&sample.distinct(at))
    }

    fn has_names(&self, at: usize, sample: &Sample<'_>) -> bool {
        !is_in(&leaf(&self.names[at]), NO_HOSTS)
            && text_hint(&self.names[at]) != TextHint::Clear
            && !self.is_counter(at, sample)
            && 2 * sample.values(at).count() > sample.0.len()
            && sample.values(at).all(may_be_host)
    }
}

/// Whether column `at` varies, and most rows have words in it, as opposed to numbers, IDs, levels,
/// times or lists.
fn has_varying_text(sample: &Sample<'_>, at: usize) -> bool {
    sample.distinct(at) > 1
        && 2 * sample.values(at).filter(|it| is_text(it)).count() > sample.0.len()
        && sample.time_format(at) == TimeFormat::Other
}

pub(super) fn describes_session(name: &str) -> bool {
    words(name).any(|word| is_in(word, SESSION_WORDS))
}

pub(super) fn is_text(value: &str) -> bool {
    let is_list = value.starts_with('[') && value.ends_with(']');
    value.contains(char::is_alphabetic) && !(is_list || is_row_id(value) || is_level(value))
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
        && !value
            .split(' ')
            .any(|word| word.contains(':') && time_format(word) != TimeFormat::Other)
        && value.split_whitespace().nth(3).is_none()
        && value.chars().all(|c| c.is_alphanumeric() || " ._-@/:#[]()".contains(c))
        && !(is_location || is_level(word) || is_state(word))
}
