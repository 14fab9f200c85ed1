//! The wording about entries that doctors add to the chart: the story's parts and question, and the
//! reason why an entry is missing.

use crate::checks::completeness::Add;
use crate::engine::chart::ChartEntry;
use crate::engine::record::{Copy, Version, clinic};
use crate::text::names::{entry_count, read_result, value_text, version_label};
use crate::text::timeout_clause;
use crate::{Line, Quorum};
use lesson::kit::words::pluralize;
use sim::NodeId;

pub(crate) fn first_add(node: NodeId, entry: ChartEntry<'_>, replies: u16) -> String {
    format!(
        "A doctor at {} adds “{entry}”. Clinics store only whole charts, so an add has two steps: \
         read the chart from {}, then write a new chart with the entry.",
        clinic(node),
        pluralize(replies, "clinic")
    )
}

pub(crate) fn add_after(earlier: ChartEntry<'_>, node: NodeId, entry: ChartEntry<'_>) -> String {
    format!(
        "“{earlier}” is confirmed. Now a doctor at {} adds “{entry}”, and again the first step is \
         to read the chart.",
        clinic(node)
    )
}

pub(crate) fn add_during(earlier: ChartEntry<'_>, node: NodeId, entry: ChartEntry<'_>) -> String {
    format!(
        "“{earlier}” is not confirmed yet when a doctor at {} adds “{entry}”. Again, the first \
         step is to read the chart.",
        clinic(node)
    )
}

pub(crate) fn question(quorum: &Quorum) -> String {
    let Quorum { n, r, w, .. } = quorum;
    format!(
        "R + W = {} and N = {n}. Once both entries are confirmed, will a read show both?",
        r + w
    )
}

pub(crate) const ANSWERS: [&str; 2] = ["Yes, it shows both", "No, an entry is missing"];

pub(crate) const BOTH_KEPT: &str =
    "The later chart lacked the earlier entry, but the read still found both entries.";

pub(crate) const ONE_LOST: &str =
    "A confirmation means that a chart was stored, not that every later read has its entries.";

pub(crate) fn built_on(node: NodeId, earlier: ChartEntry<'_>) -> String {
    format!(
        "{} read a chart that already had “{earlier}”, so its new chart has both entries.",
        clinic(node)
    )
}

/// The kind of chart that an add has read.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Basis<'v> {
    /// It lacks this entry of an add that was sent, but not confirmed when this one began.
    Lacks(ChartEntry<'v>),
    /// It lacks this entry, which was confirmed before the add began.
    Outdated(ChartEntry<'v>),
    /// It consists of this many siblings.
    Siblings(usize),
    /// It has this many other entries.
    Entries(usize),
}

impl Basis<'_> {
    /// Returns the key by which the story tells each kind once.
    pub(crate) fn kind(self) -> &'static str {
        match self {
            Basis::Lacks(_) => "lacks",
            Basis::Outdated(_) => "outdated",
            Basis::Siblings(_) => "siblings",
            Basis::Entries(0) => "empty",
            Basis::Entries(_) => "entries",
        }
    }
}

pub(crate) fn add_writes(version: Version, chart: &str, basis: Basis<'_>) -> String {
    let node = clinic(NodeId(version.clinic - 1));
    let read = match basis {
        Basis::Lacks(entry) => {
            format!("a chart without “{entry}”, which was not confirmed when this add began")
        }
        Basis::Outdated(entry) => {
            format!("a chart without “{entry}”, although that was confirmed before this add began")
        }
        Basis::Siblings(count) => format!("{count} siblings, and merges their entries"),
        Basis::Entries(0) => "a chart without any other entry".to_string(),
        Basis::Entries(count) => format!("a chart with {}", entry_count(count)),
    };
    let (chart, version) = (value_text(chart), version_label(version));
    format!("{node} has read {read}. It writes “{chart}” as the whole chart ({version}).")
}

pub(crate) fn add_fails(received: u16, needs: u16) -> String {
    let clause = timeout_clause(received, "", needs, "answer");
    format!("{clause} when the clinic read the chart. So the add fails, and changes nothing.")
}

/// The entries and versions of two adds whose charts lack each other's entry, lower version first.
pub(crate) type Rivals<'v> = [(ChartEntry<'v>, Version); 2];

/// Says which of two rival charts a clinic keeps, and why. A disabled rule may leave that open.
fn keeps(quorum: &Quorum, [(_, lower), (entry, higher)]: Rivals<'_>) -> String {
    let is_tie = !quorum.keeps_siblings() && lower.ties(higher);
    if !quorum.is_enabled(Line::KeepNewest) || is_tie && !quorum.is_enabled(Line::BreakTies) {
        return String::new();
    }
    let why = if quorum.keeps_siblings() {
        return " A clinic keeps both charts, as siblings.".to_string();
    } else if is_tie {
        "its clinic's letter comes later"
    } else if lower.time < higher.time {
        "its timestamp is later"
    } else {
        "its number is higher"
    };
    format!(" A clinic keeps only one chart: the one with “{}”, because {why}.", entry.text)
}

fn same_number(word: &str, [(_, a), (_, b)]: Rivals<'_>) -> String {
    if a.counter == b.counter {
        format!(", {word} numbered {}", version_label(a))
    } else {
        "".into()
    }
}

pub(crate) fn kept_chart(quorum: &Quorum, rivals: Rivals<'_>) -> String {
    let ([(a, _), (b, _)], number) = (rivals, same_number("both", rivals));
    format!("“{a}” and “{b}” are in separate charts{number}.{}", keeps(quorum, rivals))
}

/// Narrates that all clinics have the lower of two rival charts.
pub(crate) fn rival_follows(quorum: &Quorum, rivals: Rivals<'_>) -> String {
    let ([(a, _), (b, _)], number) = (rivals, same_number("also", rivals));
    let keeps = keeps(quorum, rivals);
    format!("For now, every copy has “{a}”. But “{b}” is in another chart{number}.{keeps}")
}

/// Narrates the confirmation of two rival charts while the copies still differ.
pub(crate) fn confirmed_apart(quorum: &Quorum, rivals: Rivals<'_>) -> String {
    format!("Two adds are confirmed, but {}", kept_chart(quorum, rivals))
}

/// Narrates the confirmation of an add whose version number may be ambiguous.
pub(crate) fn saved(node: NodeId, entry: ChartEntry<'_>) -> String {
    format!("{} tells the doctor that “{entry}” is saved.", clinic(node))
}

pub(crate) fn saved_but_gone(node: NodeId, entry: ChartEntry<'_>) -> String {
    format!(
        "{} Yet no copy has that entry: an acknowledgement says that a chart has arrived, not that \
         it is kept.",
        saved(node, entry)
    )
}

pub(crate) fn replaces(node: NodeId, value: &str) -> String {
    format!(
        "A doctor at {} writes “{value}” as the whole chart. Unlike an add, this keeps no entry, \
         so the entries that it replaces do not count as lost.",
        clinic(node)
    )
}

/// Says how the add `by` came to leave out the entry of `lost`.
pub(crate) fn why_lost(lost: &Add<'_>, by: &Add<'_>) -> String {
    let node = clinic(by.clinic());
    if by.is_whole() {
        format!("The doctor at {node} sent the chart as she last saw it, without that entry.")
    } else if by.began_after(lost) {
        format!("{node} read an outdated chart without that entry, then overwrote it.")
    } else if by.request.ended.as_ref().map_or(by.request.began, |it| it.0) < lost.request.began {
        format!("An earlier add at {node} wrote a chart without it, which has the higher version.")
    } else {
        let is_write = lost.is_plain_write() || lost.is_whole();
        let both = if is_write { "A write and an add" } else { "Two adds" };
        format!("{both} overlapped: {node} read the chart without that entry, then overwrote it.")
    }
}

/// Narrates the moment at which the chart of `by` starts to replace the entry of `lost`.
pub(crate) fn overwritten(lost: &Add<'_>, by: &Add<'_>) -> String {
    format!(
        "“{}” was confirmed, but the newest chart has lost it. {}",
        lost.entry,
        why_lost(lost, by)
    )
}

/// Narrates a read that misses no write, but lacks the entry of `lost`.
pub(crate) fn incomplete_answer(quorum: &Quorum, lost: &Add<'_>, by: Option<Add<'_>>) -> String {
    let sees = format!("The doctor's chart lacks “{}”.", lost.entry);
    match by {
        Some(by) if quorum.quorums_overlap() && !by.began_after(lost) => {
            let why = why_lost(lost, &by);
            format!("{sees} {why} R + W > N finds the newest chart, not every entry.")
        }
        Some(by) => format!("{sees} {}", why_lost(lost, &by)),
        None => format!("{sees} That entry was confirmed before the read began."),
    }
}

pub(crate) fn sibling_answer(copy: &Copy) -> String {
    format!(
        "The doctor sees {}. No sibling replaces another, so the read returns all their \
         entries. An add that reads them merges them.",
        read_result(copy)
    )
}

/// Names the first of `count` confirmed entries that are lost.
pub(crate) fn lost_entries(first: ChartEntry<'_>, count: usize) -> String {
    match count {
        1 => format!("“{first}” was confirmed, but is lost: a newer chart has overwritten it."),
        _ => format!("{count} confirmed entries are lost to newer charts, such as “{first}”."),
    }
}
