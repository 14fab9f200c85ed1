//! The label of a message in flight. A copy of the post shows its like count, any timestamp and
//! its vector. A comment is quoted if it is short enough. An acknowledgment says "ACK", but travels
//! unlabeled if there are more than two servers.

use super::cells::fit_number;
use super::{SceneContext, color};
use crate::engine::likes::Likes;
use crate::engine::message::Body;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{CapsuleContent, Color, DeliveryProgress, SceneMessage, Sign};

/// Maximum width of a comment that is quoted in a message capsule.
const QUOTE_WIDTH: f64 = 170.0;

pub(super) fn capsule_content(
    ctx: &SceneContext<'_>,
    flight: SceneMessage,
    body: &Body,
) -> CapsuleContent {
    match body {
        Body::State { .. } if ctx.is_about_comments => CapsuleContent::new("Comments", "Copy"),
        Body::State { feed, .. } => {
            let count = fit_number(feed.post.likes.count(), 48.0);
            let mut content = CapsuleContent {
                leading_sign: Some(Sign::Heart),
                ..CapsuleContent::new(&count, &count)
            };
            if ctx.shows_clocks() {
                let entries = feed.post.clock.slots().into_iter();
                content.trailing_cells =
                    entries.map(|(it, value)| (value.to_string(), color(it.server))).collect();
            }
            if let Likes::Register(Some(register)) = &feed.post.likes {
                content.label = format!("{count}, {}", register.written);
            }
            content
        }
        Body::Have { .. } => {
            // With more than two servers, an ACK in flight gets no label, because the labels would
            // crowd out the state messages.
            let is_routine =
                ctx.lesson.servers > 2 && matches!(flight.progress, DeliveryProgress::Moving(_));
            let label = if is_routine { "" } else { "ACK" };
            let explained = if ctx.lesson.servers == 2 { "ACK: got it" } else { label };
            CapsuleContent::new(explained, label).colored(Color::MutedText)
        }
        Body::Comment(comment) => {
            let kind = if comment.answers.is_some() { "Reply" } else { "Comment" };
            let wordings: [&str; 2] = [&format!("“{}”", comment.text), kind];
            CapsuleContent::new(first_fitting(&wordings, MIN_FONT_SIZE, QUOTE_WIDTH), kind)
        }
    }
}
