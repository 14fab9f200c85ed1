//! The story's prediction questions, and the condition under which each answer is right. The
//! wording is in `wording/questions.rs`.

use super::wording::questions as text;
use super::{Now, loaded, reads};
use crate::LeaderFollower;
use crate::engine::note::Note;
use crate::engine::protocol::replicas;
use crate::settings::Reads;
use lesson::kit::story::find_note;
use lesson::narration::Question;

/// Asks whether a user is sure to see the change that has just been confirmed. The answer follows
/// from the settings, and not from the node that the reload happens to reach.
pub(crate) fn own_reload(now: &Now<'_>) -> Option<Question<LeaderFollower>> {
    let (history, mode) = (now.world.history(), reads(now.protocol)?);
    let save = history.saves.last()?;
    let user = save.user;
    let is_everywhere =
        replicas(now.world).all(|(_, it)| history.includes(it.visible, save.position));
    let is_shown = move |now: &Now<'_>| {
        let (_, page) = loaded(now).filter(|(_, page)| page.reply.user == user)?;
        Some(page.missed_own.is_none())
    };
    let [everywhere, guaranteed, no] = text::OWN_RELOAD_ANSWERS;
    let question = Question::new(text::own_reload(user, &save.address))
        .answer(everywhere, move |now| {
            (is_shown(now)? && is_everywhere).then(|| text::EVERYWHERE.to_string())
        })
        .answer(guaranteed, move |now| {
            let is_true = is_shown(now)? && !is_everywhere && mode != Reads::Any;
            is_true.then(|| text::by_read_mode(mode).to_string())
        })
        .answer(no, move |now| {
            is_shown(now)?;
            (!is_everywhere && mode == Reads::Any).then(|| text::by_read_mode(mode).to_string())
        });
    let starts_failover =
        |now: &Now<'_>| now.notes().any(|(_, note)| matches!(note, Note::StartedEpoch { .. }));
    Some(question.closing_when(move |now| is_shown(now).is_some() || starts_failover(now)))
}

/// Asks what becomes of the log of a leader that has not heard of its successor.
pub(crate) fn old_leader(now: &Now<'_>) -> Option<Question<LeaderFollower>> {
    let epoch = find_note(now, |_, note| match note {
        Note::Promoted { epoch, .. } => Some(*epoch),
        _ => None,
    })?;
    let (old, _) = replicas(now.world).find(|(_, it)| it.is_leader && it.epoch < epoch)?;
    let is_from_old =
        move |now: &Now<'_>| now.delivered_message().is_some_and(|(from, ..)| from == old);
    let loses = move |now: &Now<'_>| {
        now.notes().any(|(node, note)| match note {
            Note::Fenced { .. } => is_from_old(now),
            Note::Discarded { .. } => node == old,
            _ => false,
        })
    };
    let is_obeyed = move |now: &Now<'_>| {
        is_from_old(now) && now.notes().any(|(_, note)| matches!(note, Note::Applied { .. }))
    };
    let [newer, older, both] = text::OLD_LEADER_ANSWERS;
    let question = Question::new(text::old_leader(old))
        .answer(newer, move |now| loses(now).then(|| text::EPOCH_DECIDES.to_string()))
        .answer(older, |_| None)
        .answer(both, |_| None);
    Some(question.closing_when(move |now| loses(now) || is_obeyed(now)))
}
