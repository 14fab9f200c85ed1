//! The sentences of free play's feed: the outcomes of requests, and the effects of faults on the
//! doctors. `mod.rs` decides when each one is shown.

use crate::checks::completeness::Add;
use crate::checks::history::Entry;
use crate::engine::chart::is_chart;
use crate::engine::message::{Note, OpKind};
use crate::engine::record::{Copy, clinic, letter};
use crate::story::adaptive::wording::adds::why_lost;
use crate::text::names::{change_text, read_result, version_label};
use crate::{Handoff, Quorum};
use lesson::kit::words::{english_list, pluralize};
use lesson::live::duration;
use sim::{NodeId, SortedMap, SortedSet, Span, World};

fn replies(count: u16) -> String {
    if count == 1 { "1 reply".to_string() } else { format!("{count} replies") }
}

/// Names a write as in “latex” (v3).
fn written(write: &Entry) -> String {
    let version = write.version.map(|version| format!(" ({})", version_label(version)));
    format!("“{}”{}", change_text(&write.value), version.unwrap_or_default())
}

pub(crate) fn greeting(quorum: &Quorum) -> String {
    format!("The patient’s chart is kept at {}. {}", pluralize(quorum.n, "clinic"), sizes(quorum))
}

pub(crate) fn sizes(quorum: &Quorum) -> String {
    let (acks, replies) =
        (pluralize(quorum.acks_needed(), "ACK"), replies(quorum.replies_needed()));
    format!("A write waits for {acks}, and a read for {replies}.")
}

/// Returns the figure for the crashes that requests of this kind survive.
pub(crate) fn crashes_survived(quorum: &Quorum, kind: OpKind) -> String {
    // An add reads before it writes, and no fallback node answers a read.
    let reads = quorum.crashes_survived(OpKind::Read);
    match quorum.crashes_survived(kind) {
        count if kind == OpKind::Write && quorum.handoff == Handoff::Sloppy => {
            format!("{count}+ (adds: {}{})", reads.min(count), if reads > count { "+" } else { "" })
        }
        count if reads < count => format!("{count} (adds: {reads})"),
        1 => "1 crash".to_string(),
        count => format!("{count} crashes"),
    }
}

/// Says what a request waits for after `note`, if that note begins one of its phases.
pub(crate) fn waiting(note: &Note) -> Option<String> {
    let (subject, needed) = match note {
        Note::Reading { needs, .. } => ("The read".to_string(), replies(*needs)),
        Note::Asking { value, needs, .. } if is_chart(value) => {
            ("Reading the chart first".to_string(), replies(*needs))
        }
        Note::Asking { needs, .. } => ("Finding the newest version".to_string(), replies(*needs)),
        Note::Writing { version, needs, .. } => {
            (format!("The write of {}", version_label(*version)), pluralize(*needs, "ACK"))
        }
        Note::WritingBack { needs, .. } => ("The write-back".to_string(), pluralize(*needs, "ACK")),
        _ => return None,
    };
    Some(format!("{subject} needs {needed}. Waiting"))
}

/// Describes a confirmed write. `senders` has each counted replica with the node that acknowledged
/// for it.
pub(crate) fn saved(acks: u16, wait: Span, senders: &SortedMap<NodeId, NodeId>) -> String {
    if acks == 0 {
        return "Reported as saved at once, without waiting for an ACK.".to_string();
    }
    let saved = format!("Saved after {}, with {}", duration(wait), pluralize(acks, "ACK"));
    let nodes: SortedSet<NodeId> = senders.values().copied().collect();
    let stand_in = |node: &NodeId| {
        let owners = senders.iter().filter(|(owner, sender)| *sender == node && *owner != node);
        let owners: Vec<String> = owners.map(|(owner, _)| letter(owner.0).to_string()).collect();
        (!owners.is_empty())
            .then(|| format!(" {} stood in for {}.", clinic(*node), english_list(&owners)))
    };
    let stand_ins: String = nodes.iter().filter_map(stand_in).collect();
    if nodes.len() == usize::from(acks) {
        return format!("{saved}.{stand_ins}");
    }
    let why = if stand_ins.is_empty() { "" } else { " Each hint counts as an ACK of its own." };
    format!("{saved} from only {}.{stand_ins}{why}", pluralize(nodes.len() as u64, "clinic"))
}

/// Describes a read that is not stale. `unseen` is an unconfirmed write that the read lacks,
/// and `missing` are the confirmed entries that it lacks.
pub(crate) fn answered(copy: &Copy, wait: Span, unseen: Option<&Entry>, missing: &[Add]) -> String {
    let shown = format!("After {}, the chart shows {}.", duration(wait), read_result(copy));
    if let Some(add) = missing.last() {
        return format!("{shown} It lacks “{}”, although that entry was saved.", add.entry);
    }
    match unseen.map(written) {
        Some(write) => {
            format!("{shown} That is allowed, because {write} was not saved when the read began.")
        }
        None => format!("{shown} No later write was saved before the read."),
    }
}

/// Describes a copy that lacks the confirmed write `missed`.
pub(crate) fn lacking(copy: &Copy, missed: &Entry) -> String {
    format!("The chart shows {}, although {} was saved.", read_result(copy), written(missed))
}

/// Describes a read that returned `copy` from the replies `heard`, and so missed a confirmed write.
pub(crate) fn outdated(
    quorum: &Quorum,
    copy: &Copy,
    missed: &Entry,
    heard: &[(NodeId, Copy)],
) -> String {
    let shown = lacking(copy, missed);
    let covers = |copy: &Copy| missed.version.is_some_and(|it| copy.covers(it, quorum.conflict));
    if heard.iter().any(|(_, reply)| covers(reply)) {
        return shown;
    }
    let letters: Vec<String> = heard.iter().map(|(node, _)| letter(node.0).to_string()).collect();
    let noun = if letters.len() == 1 { "Clinic" } else { "Clinics" };
    format!("{shown} {noun} {} replied first, and did not have that write.", english_list(&letters))
}

/// Describes the loss of the entry of `add`, which the add `by` has left out.
pub(crate) fn lost(quorum: &Quorum, add: &Add<'_>, by: &Add<'_>) -> String {
    let is_avoidable = !quorum.keeps_siblings();
    let remedy =
        if is_avoidable { " Set “Concurrent writes” to keep both charts." } else { "" };
    format!("The newest chart lacks “{}”. {}{remedy}", add.entry, why_lost(add, by))
}

/// Describes a write that timed out after it was sent to the replicas.
pub(crate) fn unconfirmed(had: u16, needs: u16) -> String {
    format!(
        "The write timed out with {had} of {}. It is not confirmed, but it may still take effect.",
        pluralize(needs, "ACK")
    )
}

pub(crate) fn timed_out(kind: OpKind, had: u16, needs: u16) -> String {
    let (request, result) = match kind {
        OpKind::Read => ("read", "the chart does not open"),
        OpKind::Write => ("write", "nothing was stored"),
    };
    format!("The {request} timed out with {had} of {}, so {result}.", replies(needs))
}

/// Returns a sentence to append about the replicas that `coordinator` cannot reach, or nothing.
pub(crate) fn cut_off(quorum: &Quorum, world: &World<Quorum>, coordinator: NodeId) -> String {
    let is_cut = |id: &NodeId| {
        !world.is_link_intact(coordinator, *id) || !world.is_link_intact(*id, coordinator)
    };
    let letters: Vec<String> =
        quorum.replicas().filter(is_cut).map(|id| letter(id.0).to_string()).collect();
    if letters.is_empty() {
        return String::new();
    }
    format!(" {} is cut off from {}.", clinic(coordinator), english_list(&letters))
}

pub(crate) fn interrupted(coordinator: NodeId, kind: OpKind) -> String {
    let result = match kind {
        OpKind::Read => "the chart does not open",
        OpKind::Write => "the write’s outcome is unknown",
    };
    format!("{} crashed before it answered, so {result}.", clinic(coordinator))
}

pub(crate) fn not_running(coordinator: NodeId) -> String {
    format!("{} is not running, so the request is lost.", clinic(coordinator))
}

/// Says whether each doctor can reach enough clinics for a quorum. A pair holds the doctor's clinic
/// and the number of clinics that it reaches.
pub(crate) fn reach(quorum: &Quorum, writer: (NodeId, u16), reader: (NodeId, u16)) -> String {
    if (writer.1, reader.1) == (0, 0) {
        return "No clinic is running, so every request fails.".to_string();
    }
    let [w, r] = [OpKind::Write, OpKind::Read].map(|kind| quorum.replicas_needed(kind));
    let sentence = |(at, reached): (NodeId, u16), request: &str, needs: u16| {
        let start =
            format!("From {}, a doctor reaches {}", clinic(at), pluralize(reached, "clinic"));
        if reached >= needs {
            format!("{start}, enough for a {request}.")
        } else {
            format!("{start}, but a {request} needs {needs}.")
        }
    };
    let has_fallback = quorum.handoff == Handoff::Sloppy && (1..w).contains(&writer.1);
    let fallback = if has_fallback { " Fallback nodes may stand in." } else { "" };
    let replies = quorum.replies_needed();
    let add = writer.1 < replies && (writer.1 >= w || has_fallback);
    let add =
        if add { format!(" But an add reads first, and needs {replies}.") } else { "".into() };
    let writer = sentence(writer, "write", w);
    format!("{writer}{fallback}{add} {}", sentence(reader, "read", r))
}

pub(crate) fn running_again(quorum: &Quorum, world: &World<Quorum>, node: NodeId) -> String {
    let copy = &world.node(node).copy;
    let is_current = world.history().is_up_to_date(copy, quorum.conflict);
    if is_current || !quorum.is_replica(node) {
        format!("{} is running again.", clinic(node))
    } else {
        format!("{} is running again, but its copy is stale.", clinic(node))
    }
}
