//! The prediction questions for quorum runs outside the chapters. Each is about one request or one
//! clinic, and each answer is a condition on the rest of the run. Also lists example runs whose
//! correct answer differs from the default run's. The wording is in `wording/questions.rs`.

use super::wording::questions as text;
use super::{Now, has_version};
use crate::Quorum;
use crate::checks::history::Outcome;
use crate::engine::message::{Message, Note};
use crate::engine::record::Version;
use crate::story::adaptive;
use lesson::AlternateAnswer;
use lesson::kit::story::find_note;
use lesson::kit::tables::alternate_answer;
use lesson::narration::Question;
use sim::simulation::DeliveryStatus;
use sim::{NodeId, OpId, Status};

/// For each question, runs in which the correct answer differs from that of the default run. Each
/// link opens at the moment of the question.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] = &[
    alternate_answer("write", 1, "w=5&do=0.delay.A-E.1.40ms~20ms.restart.E&at=3"),
    alternate_answer("write", 2, "w=5&at=2"),
    alternate_answer("restart", 1, "anti_entropy=10ms&skip=5&at=23"),
    alternate_answer(
        "restart",
        2,
        "read_repair=off&skip=2~4~5&do=11ms.crash.E~21ms.restart.E&at=12",
    ),
    alternate_answer("read", 1, "r=2&seed=2&at=12"),
    alternate_answer("read", 2, "r=5&do=24ms.crash.B&at=13"),
    alternate_answer("read", 3, "w=5&at=15"),
    alternate_answer(
        "next-add",
        0,
        "conflict=siblings&latency=constant&skip=all&\
         do=5ms.add.A.history.asthma~6ms.add.D.prescription.iron~80ms.read.C&at=2",
    ),
    alternate_answer(
        "next-add",
        1,
        "latency=constant&skip=all&\
         do=5ms.add.A.history.asthma~6ms.add.D.prescription.iron~80ms.read.C&at=2",
    ),
];

/// Asks how a write ends that begins while clinics are down.
pub(crate) fn write(now: &Now) -> Option<Question<Quorum>> {
    let op = find_note(now, |_, note| match note {
        Note::Writing { op, .. } => Some(*op),
        _ => None,
    })?;
    let is_down = |id: &NodeId| now.world.slot(*id).status == Status::Down;
    let down: Vec<NodeId> = now.protocol.replicas().filter(is_down).collect();
    let [enough, waits, fails] = text::WRITE_ANSWERS;
    let [by_others, by_all, by_too_few] = text::WRITE_REASONS;
    let is_confirmed =
        move |now: &Now| ends(now, op).is_some() && adaptive::confirmed(now).is_some();
    let question = Question::<Quorum>::new(text::write(&down, op.node)?)
        .answer(enough, move |now| {
            let is_true = is_confirmed(now) && !down.iter().any(|id| has_acked(now, op, *id));
            is_true.then(|| by_others.to_string())
        })
        .answer(waits, move |now| {
            let has_all = || now.protocol.replicas().all(|id| has_acked(now, op, id));
            (is_confirmed(now) && has_all()).then(|| by_all.to_string())
        })
        .answer(fails, move |now| {
            ends(now, op)?;
            adaptive::write_fails(now).map(|_| by_too_few.to_string())
        });
    Some(question.closing_when(move |now| ends(now, op).is_some()))
}

/// Returns `Some` if the request `wanted` succeeds or fails in this step.
fn ends(now: &Now, wanted: OpId) -> Option<()> {
    find_note(now, |_, note| match note {
        Note::Saved { op, .. } | Note::Answered { op, .. } | Note::Refused { op, .. } => {
            (*op == wanted).then_some(())
        }
        _ => None,
    })
}

fn has_acked(now: &Now, write: OpId, clinic: NodeId) -> bool {
    now.envelopes.iter().any(|it| {
        matches!(it.message, Message::Ack { op, .. } if op == write)
            && matches!(it.status, DeliveryStatus::Arrived(_))
            && it.name.from == clinic
    })
}

/// Asks whether a clinic that lacks the newest version catches up before the next read. That is the
/// restarted clinic, unless it has the version.
pub(crate) fn restart(now: &Now) -> Option<Question<Quorum>> {
    let version = newest_version(now)?;
    let mut candidates =
        adaptive::restarted_replica(now).into_iter().chain(now.protocol.replicas());
    let clinic = candidates.find(|id| !has_version(now, *id, version))?;
    let has_caught_up = move |now: &Now| has_version(now, clinic, version);
    let is_read = |now: &Now| now.notes().any(|(_, note)| matches!(note, Note::Reading { .. }));
    let [still_old, unprompted, late] = text::RESTART_ANSWERS;
    let question = Question::<Quorum>::new(text::restart(clinic))
        .answer(still_old, move |now| is_read(now).then(|| text::still_old(clinic)))
        .answer(unprompted, move |now| {
            match now
                .delivered_message()
                .filter(|(from, ..)| *from != clinic && has_caught_up(now))?
            {
                (from, _, Message::Replay { .. }) => Some(text::by_hint(from, clinic)),
                (from, _, Message::Sync { .. }) => Some(text::by_anti_entropy(from, clinic)),
                _ => None,
            }
        })
        .answer(late, move |now| {
            let (from, _, Message::Write { op, .. }) = now.delivered_message()? else {
                return None;
            };
            let write = now.world.history().entries.get(op)?;
            (has_caught_up(now) && write.version == Some(version))
                .then(|| text::by_late_write(from, clinic))
        });
    Some(question.closing_when(move |now| has_caught_up(now) || is_read(now)))
}

fn newest_version(now: &Now) -> Option<Version> {
    now.protocol.replicas().map(|id| adaptive::copy_at(now.protocol, now.world, id).newest()).max()
}

/// Asks what a read returns that begins while the copies differ. A result that is the latest
/// confirmed write, but older than an unconfirmed one, makes two answers true.
///
/// If a whole quorum lacks the newest version, the order of the replies decides. The answer is then
/// that the result may be old, whatever this run returns.
pub(crate) fn read(now: &Now) -> Option<Question<Quorum>> {
    let op = find_note(now, |_, note| match note {
        Note::Reading { op, .. } => Some(*op),
        _ => None,
    })?;
    if adaptive::common_copy(now.protocol, now.world).is_some() {
        return None;
    }
    let newest = newest_version(now)?;
    let can_answer = |id: &NodeId| now.world.is_up(*id) && now.world.is_link_intact(*id, op.node);
    let reachable = now.protocol.replicas().filter(can_answer);
    let lacking = reachable.filter(|id| !has_version(now, *id, newest)).count();
    let needs = now.protocol.replies_needed();
    let may_miss = lacking >= usize::from(needs);
    let is_sure = !may_miss && now.protocol.overlap_rules_enabled();
    let has_newest = move |now: &Now| {
        ends(now, op)?;
        Some(adaptive::completed_read(now)?.1.covers(newest, now.protocol.conflict))
    };
    let [latest, old, error, unconfirmed] = text::READ_ANSWERS;
    let question = Question::<Quorum>::new(text::read(op.node))
        .answer(latest, move |now| {
            let is_luck = has_newest(now)? && !is_sure;
            let is_fresh = adaptive::missed(now).is_none() && returns_write(now, &Outcome::Saved);
            (is_fresh && !is_luck).then(|| text::TOO_FEW_LACK.to_string())
        })
        .answer(old, move |now| {
            let is_old = !has_newest(now)? || adaptive::missed(now).is_some();
            if may_miss {
                return Some(text::may_miss(lacking, needs));
            }
            is_old.then(|| text::LACKS_NEWEST.to_string())
        })
        .answer(error, move |now| {
            ends(now, op)?;
            adaptive::read_fails(now).map(|_| text::TOO_FEW_ANSWER.to_string())
        })
        .answer(unconfirmed, move |now| {
            ends(now, op)?;
            let is_true = is_sure && returns_write(now, &Outcome::Refused);
            is_true.then(|| text::TOO_FEW_LACK.to_string())
        });
    Some(question.closing_when(move |now| ends(now, op).is_some()))
}

/// Whether this step's read returns a write that has ended with `outcome`.
fn returns_write(now: &Now, outcome: &Outcome) -> bool {
    adaptive::returned_outcomes(now).contains(&Some(outcome))
}
