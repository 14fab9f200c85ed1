//! The narration of runs outside the chapters: when each story part appears, and with which facts.
//! The wording is in `text/story.rs`.

use super::LeaderFollower;
use super::cast::name;
use super::message::Timer;
use super::missed_save;
use super::note::Note;
use super::text::story as text;
use crate::kit::story::{find_note, part};
use crate::lesson::text::timer_fired;
use crate::lesson::{Beat, Moment};
use crate::sim::{Event, Outcome};

pub(super) type Now<'m> = Moment<'m, LeaderFollower>;

/// Returns the caption of a command, or of a resend that a crash interrupts. All other events have
/// the generic caption.
pub(super) fn caption(now: &Now<'_>) -> Option<String> {
    if let Some(Event::Timer { node, timer: Timer::Resend }) = now.step.event {
        let overdue = || timer_fired(&name(node), &text::OVERDUE);
        return now.is_interrupted().then(overdue);
    }
    let (node, command) = now.command().filter(|_| now.step.applied.outcome == Outcome::Done)?;
    Some(text::command(node, command))
}

/// Returns the parts. Each occurs at the first step for which its function returns a caption.
pub(super) fn parts() -> Vec<Beat<LeaderFollower>> {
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

fn saved(now: &Now<'_>) -> Option<String> {
    now.notes().find(|(_, note)| matches!(note, Note::Saved { .. }))?;
    now.world.history().saves.last().map(text::saved)
}

fn read_waits(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::HoldsRead { user, needs, has } = note else { return None };
        Some(text::read_waits(*user, *needs, node, *has))
    })
}

/// Returns the name of the replica whose answer a user sees in this step.
fn answered_by(now: &Now<'_>) -> Option<String> {
    find_note(now, |_, note| match note {
        Note::Shown { replica, .. } => Some(name(*replica)),
        _ => None,
    })
}

fn stale(now: &Now<'_>) -> Option<String> {
    let (node, page) = (answered_by(now)?, now.world.history().pages.last()?);
    Some(missed_save::narration(now.world.history(), &page.reply, page.missed.as_ref()?, &node))
}

fn up_to_date(now: &Now<'_>) -> Option<String> {
    let (node, history) = (answered_by(now)?, now.world.history());
    let page = history.pages.last().filter(|it| it.missed.is_none())?;
    let has_changed = page.reply.position.length > 1;
    has_changed.then(|| text::up_to_date(&page.reply, &node))
}

fn promotion(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Promoted { epoch, inherited } = note else { return None };
        let missing = now.world.history().missing_from(*inherited).next();
        Some(text::promotion(node, epoch, missing.map(|save| &save.address)))
    })
}

fn fencing(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        let Note::Fenced { old_epoch } = note else { return None };
        Some(text::fencing(node, old_epoch))
    })
}

fn discard(now: &Now<'_>) -> Option<String> {
    find_note(now, |node, note| {
        matches!(note, Note::Discarded { .. }).then(|| text::discard(node, note))
    })
}

fn no_answer(now: &Now<'_>) -> Option<String> {
    find_note(now, |user, note| {
        let Note::SaveTimedOut { address } = note else { return None };
        Some(text::no_answer(user, address))
    })
}
