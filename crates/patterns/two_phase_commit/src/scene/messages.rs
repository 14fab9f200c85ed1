//! Chooses which messages have the warning color in the scene: NO, ABORT and REFUSED. Also
//! chooses those that are only dots. The labels of all messages come from `text/names.rs`.

use super::SceneContext;
use crate::TwoPhaseCommit;
use crate::engine::message::{Message, Note};
use crate::text::Names;
use lesson::SentMessage;
use lesson::draw::{CapsuleContent, Color};
use sim::{NodeId, Status};

pub(super) fn capsule_content(
    ctx: &SceneContext<'_>,
    sent: &SentMessage<'_, TwoPhaseCommit>,
) -> CapsuleContent {
    if is_dot(ctx, sent) {
        return CapsuleContent::default();
    }
    let message = sent.message;
    let names = Names::Words(ctx.lesson, ctx.shot.world.history());
    let mut short = names.short_message(message);
    if ctx.has_numbers && ctx.shot.has_cue(lesson::live::LIVE_SCENE_CUE) {
        short = format!("{short} {}", names.message_label(message).0);
    }
    let content = CapsuleContent::new(names.message(message), short);
    match message {
        Message::No { .. } | Message::Abort { .. } | Message::Refused { .. } => {
            content.colored(Color::Warn)
        }
        _ => content,
    }
}

/// Whether a message would only crowd a takeover, whose messages all share the row of nodes. Of a
/// question that goes to every coordinator, only the first backup's copy has a label, and only
/// until a backup takes over. Of its decision, only its own copies to the participants have one.
fn is_dot(ctx: &SceneContext<'_>, sent: &SentMessage<'_, TwoPhaseCommit>) -> bool {
    let mut notes = ctx.shot.notes().iter().rev();
    let is_backup = |node| ctx.lesson.backups().any(|it| it == node);
    match *sent.message {
        Message::Ask { tx } if ctx.lesson.is_replicated() => {
            let is_to_first_backup = ctx.lesson.backups().next() == Some(sent.to);
            notes.any(|(event, _, note)| match *note {
                Note::AsksBackups { .. } => *event == sent.send_event && !is_to_first_backup,
                Note::TakesOver { tx: taken } => taken == tx,
                _ => false,
            })
        }
        Message::Commit { .. } | Message::Abort { .. } if is_backup(sent.from) => {
            let has_led = |(_, by, note): &(u32, NodeId, Note)| {
                *by == sent.from && matches!(note, Note::TakesOver { .. })
            };
            let is_to_participant = (1..=ctx.lesson.participants).contains(&sent.to.0);
            !is_to_participant || !notes.any(has_led)
        }
        Message::Ballot { .. } | Message::Accept { .. } => ctx.shot.status(sent.to) == Status::Down,
        _ => false,
    }
}
