//! The narration of runs outside the chapters: when each story part appears, and with which facts.
//! The wording is in `wording/mod.rs`.

pub(crate) mod ending;
pub(crate) mod questions;
pub(crate) mod wording;

use crate::checks::history::PageLoad;
use crate::checks::missed_save;
use crate::engine::algorithm::{Line, switched_off};
use crate::engine::cast::{ANA, USERS, name};
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::protocol::{newest_leader, replicas, user};
use crate::settings::{Reads, Replication};
use crate::{HOP, LeaderFollower};
use lesson::kit::story::{find_note, part};
use lesson::narration::Narration;
use lesson::{Beat, Moment};
use sim::NodeId;

pub(crate) type Now<'m> = Moment<'m, LeaderFollower>;

/// Returns the parts. Each occurs at the first step for which its function returns a caption.
pub(crate) fn parts() -> Vec<Beat<LeaderFollower>> {
    vec![
        part("saved", saved),
        part("read-waits", read_waits),
        part("stale", stale),
        part("up-to-date", up_to_date),
        part("promotion", promotion),
        part("fencing", fencing),
        part("discard", discard),
        part("no-answer", no_answer),
    ]
}

/// Returns the further parts, the outcomes for which a part is told again, and the ending.
pub(crate) fn narration() -> Narration<LeaderFollower> {
    Narration::ending_with(ending::ending)
        .part(part("leader-waits", leader_waits))
        .part(part("copy", copy))
        .part(part("unconfirmed", unconfirmed))
        .part(part("goes-back", goes_back))
        .part(part("ignored", ignored))
        .part(part("no-page", no_page))
        .part(part("who-leads", who_leads))
        .question("saved", questions::own_reload)
        .question("promotion", questions::old_leader)
        .once_per_outcome("saved", |now| Some(if is_saved_in_vain(now)? { "lost" } else { "kept" }))
        .once_per_outcome("read-waits", |now| {
            Some(if now.delivered_message()?.0 == ANA { "Ana" } else { "Ben" })
        })
        .once_per_outcome("stale", |now| {
            Some(if lacks_lost_save(loaded(now)?.1) { "lost" } else { "late" })
        })
        .once_per_outcome("up-to-date", |now| match loaded(now)?.1 {
            page if !has_waited(page) => Some("at once"),
            page => Some(if page.reply.user == ANA { "Ana waited" } else { "Ben waited" }),
        })
        .once_per_outcome("promotion", |now| {
            find_note(now, |_, note| {
                let Note::Promoted { inherited, .. } = note else { return None };
                let missing = now.world.history().missing_from(*inherited).next();
                Some(if missing.is_some() { "loss" } else { "no loss" })
            })
        })
}

/// Returns the replication mode, unless the rule that it relies on is off.
pub(crate) fn replication(config: &LeaderFollower) -> Option<Replication> {
    let is_broken = config.acks_needed() > 0 && config.off.intersects(Line::WaitForAcks.into());
    (!is_broken).then_some(config.replication)
}

/// Returns the read mode, unless a rule that it relies on is off.
pub(crate) fn reads(config: &LeaderFollower) -> Option<Reads> {
    let rules = [Line::RememberWrite, Line::RememberRead, Line::WaitForPosition];
    let is_broken = rules.into_iter().any(|line| switched_off(config).intersects(line.into()));
    (config.reads != Reads::Session || !is_broken).then_some(config.reads)
}

fn leader_waits(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Appended { address, .. } = note else { return None };
        wording::leader_waits(node, address, replication(now.protocol)?)
    })
}

/// Whether the newest leader lacks the save that this step confirms, if it confirms one.
fn is_saved_in_vain(now: &Now<'_>) -> Option<bool> {
    find_note(now, |_, note| {
        let Note::Saved { position, .. } = note else { return None };
        Some(!now.world.history().includes(newest_leader(now.world).1.end, *position))
    })
}

fn saved(now: &Now<'_>) -> Option<String> {
    let without_it = is_saved_in_vain(now)?.then(|| newest_leader(now.world).0);
    Some(wording::saved(now.world.history().saves.last()?, replication(now.protocol), without_it))
}

fn copy(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| match note {
        Note::Applied { address, position } if position.epoch == 1 => {
            let (_, follower) = replicas(now.world).find(|(id, _)| *id == node)?;
            if follower.epoch > position.epoch {
                return Some(wording::unfenced_copy(node, address, follower.epoch));
            }
            Some(wording::copy(node, address, now.protocol.lag))
        }
        _ => None,
    })
}

fn read_waits(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::HoldsRead { user, needs, has } = note else { return None };
        Some(wording::read_waits(*user, *needs, node, *has))
    })
}

/// Returns the page that a user sees in this step, and the replica that answered.
pub(crate) fn loaded<'m>(now: &Now<'m>) -> Option<(NodeId, &'m PageLoad)> {
    find_note(now, |_, note| match note {
        Note::Shown { replica, .. } => Some(*replica),
        _ => None,
    })
    .zip(now.world.history().pages.last())
}

/// Whether the reload took longer than a round trip.
pub(crate) fn has_waited(page: &PageLoad) -> bool {
    page.reply.latency > HOP.times(2)
}

/// Whether the page comes from a later epoch than a save that it lacks.
pub(crate) fn lacks_lost_save(page: &PageLoad) -> bool {
    page.missed.as_ref().is_some_and(|save| save.position.epoch < page.reply.position.epoch)
}

fn stale(now: &Now<'_>) -> Option<String> {
    let ((node, page), config) = (loaded(now)?, now.protocol);
    let save = page.missed.as_ref()?;
    let mut all = vec![missed_save::narration(now.world.history(), &page.reply, save, &name(node))];
    if lacks_lost_save(page) {
        all.extend(wording::loss_despite(config.reads).map(str::to_string));
    } else {
        let cause = reads(config).filter(|reads| match reads {
            Reads::Any => true,
            Reads::Session => page.missed_own.is_none() && page.went_back_from.is_none(),
            Reads::Leader => page.reply.position.epoch < save.position.epoch,
        });
        all.extend(cause.map(|reads| wording::stale_cause(reads).to_string()));
        let is_semi = replication(config) == Some(Replication::Semi) && config.followers() > 1;
        if is_semi && page.reply.position.epoch == save.position.epoch {
            all.push(wording::ONE_FOLLOWER.to_string());
        }
    }
    Some(all.join(" "))
}

fn up_to_date(now: &Now<'_>) -> Option<String> {
    let (node, page) = loaded(now)?;
    let is_current = page.missed.is_none() && page.went_back_from.is_none();
    let has_changed = page.reply.position.length > 1;
    (is_current && has_changed).then(|| wording::up_to_date(&page.reply, node, reads(now.protocol)))
}

/// Narrates a reload that lacks a change whose user still waits for the confirmation.
fn unconfirmed(now: &Now<'_>) -> Option<String> {
    let (node, page) = loaded(now).filter(|(_, page)| page.missed.is_none())?;
    let mut open = USERS.into_iter().flat_map(|id| user(now.world, id).saves.values());
    let address = open.find(|address| **address != page.reply.address)?;
    page.went_back_from.is_none().then(|| wording::unconfirmed(&page.reply, node, address))
}

fn goes_back(now: &Now<'_>) -> Option<String> {
    let (node, page) = loaded(now)?;
    Some(wording::goes_back(&page.reply, node, page.went_back_from.as_ref()?))
}

fn promotion(now: &Now<'_>) -> Option<String> {
    let history = now.world.history();
    find_note(now, |node, note| {
        let Note::Promoted { epoch, inherited } = note else { return None };
        let missing = history.missing_from(*inherited).next();
        Some(wording::promotion(
            node,
            epoch,
            history.saves.len(),
            missing.map(|save| &save.address),
        ))
    })
}

fn fencing(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Fenced { old_epoch } = note else { return None };
        Some(wording::fencing(node, old_epoch))
    })
}

fn discard(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        matches!(note, Note::Discarded { .. }).then(|| wording::discard(node, note))
    })
}

fn no_answer(now: &Now<'_>) -> Option<String> {
    find_note(now, |user, note| {
        let Note::SaveTimedOut { address } = note else { return None };
        Some(wording::no_answer(user, address))
    })
}

fn no_page(now: &Now<'_>) -> Option<String> {
    find_note(now, |user, note| {
        matches!(note, Note::ReloadTimedOut).then(|| wording::no_page(user, now.protocol.timeout))
    })
}

fn ignored(now: &Now<'_>) -> Option<String> {
    now.notes().find(|(_, note)| matches!(note, Note::IgnoredWrite | Note::IgnoredRead))?;
    let (user, node, request) = now.delivered_message()?;
    Some(wording::ignored(user, node, request))
}

fn who_leads(now: &Now<'_>) -> Option<String> {
    let question = now.sent().find(|it| it.message == Message::WhoLeads)?;
    Some(wording::who_leads(question.name.from))
}
