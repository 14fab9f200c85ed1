//! Declares and checks the guarantees of a quorum store, for example that writes are durable and
//! that copies converge. Also decides when a guarantee is not promised, for example with a sloppy
//! quorum or a skewed clock. `history.rs` decides what counts as a stale read. The model checks are
//! in `model_checks.rs`.
//!
//! An add is a read followed by a write, so every guarantee about reads covers that read too.

use super::violations::{broken, unless};
use crate::engine::algorithm::Line;
use crate::engine::chart::is_add;
use crate::engine::record::Version;
use crate::{Conflict, Handoff, Quorum};
use lesson::kit::guarantees::{FinalGuaranteeResult, Unmet, final_guarantee, guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Sometimes};
use sim::{NodeId, Status, Time, World};

/// A read returns the latest confirmed write. This is the purpose of R + W > N.
pub const FRESH: &str = "fresh";
/// A weaker form of freshness: a read returns the newest of the replies that it received.
pub(crate) const NEWEST: &str = "newest";
/// A confirmed write is stored on at least W replicas.
pub(crate) const DURABLE: &str = "durable";
/// The store is linearizable. Requires write-back.
pub(crate) const LINEARIZABLE: &str = "linearizable";
/// Replicas eventually converge, through read repair and anti-entropy.
pub(crate) const CONVERGED: &str = "converged";
/// Every request eventually gets a result or an error.
pub(crate) const ANSWERED: &str = "answered";
/// At least one write is confirmed.
pub(crate) const PROGRESS: &str = "progress";
/// A read shows every entry that was added and confirmed before it began. Requires siblings.
pub(crate) const COMPLETE: &str = "complete";

/// The guarantees, ranked by how directly a user would notice a violation. Their titles in exports
/// never change.
pub(crate) const GUARANTEES: Guarantees<Quorum> = guarantees![
    Guarantee::new(
        FRESH,
        "A read returns the latest confirmed write, or a newer one",
        "Only writes confirmed before the read began count, and each sibling does. R + W > N \
         guarantees this: any R clinics and any W clinics have one in common. Clocks must be \
         right, too, because they say which write is the latest, unless write-back is on. The \
         read inside an add is judged like any other.",
    )
    .reported("a doctor saw an outdated chart", "no doctor has seen an outdated chart")
    .checked(|id| guarantee(id, Always, fresh).of_history().promised_if(has_overlapping_quorums))
    .excused(excuse_clock_skew)
    .exported_as("A read sees the last confirmed write")
    .ranked(1),
    Guarantee::new(
        NEWEST,
        "A read returns the newest version among its answers",
        "Of the R answers that a read waits for, it returns the newest one.",
    )
    .reported("a read ignored a newer answer", "no read has ignored a newer answer")
    .checked(|id| guarantee(id, Always, newest))
    .exported_as("A read returns the newest of its answers")
    .ranked(4),
    Guarantee::new(
        DURABLE,
        "A confirmed write, or a higher version, is on disk at W clinics or more",
        "A copy in memory does not count. A higher version does, even if it won by a wrong clock. \
         With siblings, it counts only if it has replaced the write.",
    )
    .reported(
        "a confirmed write was on too few disks",
        "no confirmed write has been on too few disks"
    )
    .checked(|id| guarantee(id, Always, durable).promised_if(no_hints_counted))
    .exported_as("A confirmed write is on at least W clinics")
    .ranked(3),
    Guarantee::new(
        LINEARIZABLE,
        "The clinics behave like a single copy (linearizable)",
        "One order of all operations explains every answer, and it respects which operation ended \
         before another began. The recorded history is checked (Wing and Gong 1993, Lowe 2017). \
         A single copy never returns siblings.",
    )
    .reported(
        "doctors got answers that a single chart could not give",
        "no answer has differed from what a single chart could give"
    )
    .checked(|id| {
        guarantee(id, Always, linearizable)
            .of_history()
            .promised_if(has_write_back)
            .with_limit_check(|_, world| world.history().within_limits())
    })
    .exported_as("The store behaves like one copy (linearizable)")
    .ranked(5),
    Guarantee::new(
        CONVERGED,
        "All live copies end up equal",
        "When nothing more happens, all clinics that are up and can reach each other have the same \
         version and content.",
    )
    .reported(
        "the clinics ended up with different charts",
        "connected clinics ended up with the same chart"
    )
    .checked(|id| final_guarantee!(id, converged).promised_if(has_anti_entropy))
    .exported_as("In the end all live copies are equal")
    .ranked(7),
    Guarantee::new(
        ANSWERED,
        "Every request that a clinic takes ends with an answer or an error",
        "A clinic takes no request while it is down or paused. If it crashes and forgets one, the \
         run is not judged.",
    )
    .reported("a doctor was left waiting for an answer", "no running clinic left a doctor waiting")
    .checked(|id| final_guarantee!(id, answered))
    .excused(excuse_lasting_pause)
    .exported_as("Every request is answered or refused")
    .ranked(6),
    Guarantee::new(
        PROGRESS,
        "A write is confirmed",
        "At some moment a clinic tells a doctor that a write has succeeded.",
    )
    .reported("a write was confirmed", "no write has been confirmed")
    .checked(|id| guarantee(id, Sometimes, progress).of_history())
    .ranked(8),
    Guarantee::new(
        COMPLETE,
        "A read shows every entry that was added and confirmed",
        "Only entries confirmed before the read began count, and none that a doctor has replaced \
         on purpose. A recorded allergy counts if an add overwrites it. R + W > N is not enough: \
         two clinics can read the same chart, and each write a new one without the other's entry. \
         Siblings keep both charts.",
    )
    .reported("a confirmed entry was missing from the chart", "no read has lacked an added entry")
    .checked(|id| guarantee(id, Always, complete).of_history().promised_if(has_siblings))
    .exported_as("Whatever was added and confirmed is in every later read")
    .ranked(2),
];

fn has_overlapping_quorums(quorum: &Quorum) -> Result<(), String> {
    match quorum.handoff {
        _ if !quorum.quorums_overlap() => Err(unless::quorums_can_miss(quorum)),
        Handoff::Sloppy => Err(unless::SLOPPY_READS.to_string()),
        Handoff::Off | Handoff::Hints => Ok(()),
    }
}

fn no_hints_counted(quorum: &Quorum) -> Result<(), String> {
    match quorum.handoff {
        Handoff::Sloppy => Err(unless::SLOPPY_WRITES.to_string()),
        Handoff::Off | Handoff::Hints => Ok(()),
    }
}

fn has_write_back(quorum: &Quorum) -> Result<(), String> {
    has_overlapping_quorums(quorum)?;
    match (quorum.conflict, quorum.write_back) {
        (Conflict::Siblings, _) => Err(unless::SIBLINGS.to_string()),
        (Conflict::LastWriterWins, true) => Ok(()),
        (Conflict::LastWriterWins, false) => Err(unless::NO_WRITE_BACK.to_string()),
    }
}

fn has_siblings(quorum: &Quorum) -> Result<(), String> {
    has_overlapping_quorums(quorum)?;
    require(quorum.keeps_siblings(), unless::NO_SIBLINGS)
}

fn has_anti_entropy(quorum: &Quorum) -> Result<(), String> {
    quorum.anti_entropy.map(|_| ()).ok_or_else(|| unless::NO_ANTI_ENTROPY.to_string())
}

/// Excuses `FRESH` if a write got its timestamp from a skewed clock, and returns the reason.
///
/// Two writes are ordered only by their timestamps, unless writes first query a read quorum. So a
/// skewed clock can make the later write lose. A stale read is excused only if that happened to
/// every write that it missed.
fn excuse_clock_skew(quorum: &Quorum, world: &World<Quorum>) -> Option<String> {
    let history = world.history();
    let first_skewed = history.skewed()?;
    let Some(read) = history.read_to_judge().filter(|_| fresh(quorum, world).is_err()) else {
        return Some(unless::clock_skew(first_skewed));
    };
    let copy = read.copy;
    let missed = history.missed_by(&read, quorum.conflict);
    if !missed.iter().all(|version| copy.covers(*version, quorum.conflict)) {
        return None;
    }
    // Either the returned write is stamped too late, or the missed one too early.
    let skew = |version: Version| {
        let (time, write) = (i128::from(version.time?.0), history.write_of(version)?);
        // An add is stamped after its read, at some time before it ends.
        let ended = write.ended.as_ref().filter(|_| is_add(&write.value));
        let latest = ended.map_or(write.began_at, |(_, at, _)| *at);
        Some(time - time.clamp(write.began_at.0.into(), latest.0.into()))
    };
    let ahead = Some(copy.newest()).filter(|it| skew(*it).is_some_and(|skew| skew > 0));
    let behind = missed.first().copied().filter(|it| skew(*it).is_some_and(|skew| skew < 0));
    let wrong = ahead.into_iter().chain(behind).max_by_key(|it| skew(*it).map(i128::abs))?;
    Some(unless::clock_skew(NodeId(wrong.clinic - 1)))
}

fn fresh(quorum: &Quorum, world: &World<Quorum>) -> Result<(), String> {
    let history = world.history();
    let Some(read) = history.read_to_judge() else { return Ok(()) };
    match history.missed_by(&read, quorum.conflict).first() {
        None => Ok(()),
        Some(missed) => {
            if history.is_reused(*missed) {
                return Err(broken::fresh_despite_version(&read, *missed));
            }
            let by_clocks = read.copy.covers(*missed, quorum.conflict);
            Err(broken::fresh(&read, *missed, by_clocks))
        }
    }
}

fn complete(quorum: &Quorum, world: &World<Quorum>) -> Result<(), String> {
    let history = world.history();
    let Some(read) = history.read_to_judge() else { return Ok(()) };
    let missing = history.missing(read.copy, read.request.began, quorum.conflict);
    missing.first().map_or(Ok(()), |add| Err(broken::complete(&read, add)))
}

fn newest(quorum: &Quorum, world: &World<Quorum>) -> Result<(), String> {
    let history = world.history();
    let Some(read) = history.read_to_judge() else { return Ok(()) };
    // Only the coordinator knows the replies to an add.
    let of_add = || world.node(read.op.node).ops.get(&read.op.number)?.newest.as_ref();
    let of_read = history.last_read().map(|(.., newest)| newest);
    let Some(newest) = of_read.or_else(of_add) else { return Ok(()) };
    if newest.items().iter().all(|item| read.copy.covers(item.version, quorum.conflict)) {
        return Ok(());
    }
    Err(broken::newest(&read, newest))
}

fn durable(quorum: &Quorum, world: &World<Quorum>) -> Result<(), String> {
    let history = world.history();
    let copies_are_on_disk = quorum.is_enabled(Line::SaveFirst);
    for (version, write) in history.required_writes(quorum.conflict) {
        let holds = |id: &NodeId| {
            copies_are_on_disk && history.includes(&world.node(*id).copy, write, quorum.conflict)
        };
        let holders = quorum.replicas().filter(holds).take(quorum.w.into()).count();
        if holders < usize::from(quorum.w) {
            return Err(broken::durable(version, holders, quorum.w));
        }
    }
    Ok(())
}

fn converged(quorum: &Quorum, world: &World<Quorum>) -> FinalGuaranteeResult {
    let copy = |id: NodeId| &world.node(id).copy;
    let live: Vec<NodeId> =
        quorum.replicas().filter(|id| world.slot(*id).status != Status::Down).collect();
    let pairs = || live.iter().flat_map(|a| live.iter().map(|b| (*a, *b)));
    let differing = || pairs().filter(|(a, b)| copy(*a) != copy(*b));
    let is_connected = |(a, b): &(NodeId, NodeId)| {
        world.is_up(*a)
            && world.is_up(*b)
            && world.is_link_intact(*a, *b)
            && world.is_link_intact(*b, *a)
    };
    if let Some((a, b)) = differing().find(is_connected) {
        return Err(Unmet::Broken(broken::converged(a, copy(a), b, copy(b))));
    }
    if let Some((a, b)) = differing().next() {
        return Err(Unmet::NotJudged(unless::cannot_exchange(a, b)));
    }
    if live.len() < 2 && quorum.replicas().any(|id| copy(id) != copy(NodeId(0))) {
        return Err(Unmet::NotJudged(unless::TOO_FEW_LIVE.to_string()));
    }
    Ok(())
}

/// Returns the requests without a result, each with the status of its coordinator. One that has
/// forgotten the request in a crash counts as down.
fn open_requests(world: &World<Quorum>) -> impl Iterator<Item = ((NodeId, Time), Status)> {
    let open = world.history().entries().filter(|(_, entry)| entry.ended.is_none());
    open.map(|(op, entry)| {
        let slot = world.slot(op.node);
        let remembers = slot.node.ops.contains_key(&op.number);
        ((op.node, entry.began_at), if remembers { slot.status } else { Status::Down })
    })
}

fn open_request(world: &World<Quorum>, coordinator: Status) -> Option<(NodeId, Time)> {
    open_requests(world).find(|(_, status)| *status == coordinator).map(|(request, _)| request)
}

fn answered(_: &Quorum, world: &World<Quorum>) -> FinalGuaranteeResult {
    let waiting = open_request(world, Status::Up).or_else(|| open_request(world, Status::Paused));
    if let Some(request) = waiting {
        return Err(Unmet::Broken(broken::answered(request)));
    }
    match open_request(world, Status::Down) {
        Some(request) => Err(Unmet::NotJudged(unless::forgotten(request))),
        None => Ok(()),
    }
}

fn excuse_lasting_pause(_: &Quorum, world: &World<Quorum>) -> Option<String> {
    let (paused, _) = open_request(world, Status::Paused)?;
    open_request(world, Status::Up).is_none().then(|| unless::stays_paused(paused))
}

fn linearizable(_: &Quorum, world: &World<Quorum>) -> Result<(), String> {
    world.history().linearizable()
}

fn progress(_: &Quorum, world: &World<Quorum>) -> Result<(), String> {
    if world.history().saved().is_empty() { Err(broken::PROGRESS.to_string()) } else { Ok(()) }
}
