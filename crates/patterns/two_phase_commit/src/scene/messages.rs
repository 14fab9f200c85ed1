//! Chooses which messages have the warning color in the scene: NO, ABORT and REFUSED. The labels of
//! all messages come from `text/names.rs`.

use super::SceneContext;
use crate::engine::message::Message;
use crate::text::Names;
use lesson::draw::{CapsuleContent, Color};

pub(super) fn capsule_content(ctx: &SceneContext<'_>, message: &Message) -> CapsuleContent {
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
