//! Spells out what the judge reads from each server in the challenges without clients: its
//! suspects, or its leader and term.

use super::SceneContext;
use super::values::cut_to_width;
use crate::judges::Judge;
use crate::protocol::Node;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, things};
use sim::{NodeId, Status};

/// Returns a server's finding without its subject, and its color.
fn finding(ctx: &SceneContext<'_>, id: NodeId) -> Option<(String, Color)> {
    let Node::Server(server) = ctx.shot.world.node(id) else { return None };
    let Judge::State(watching) = ctx.challenge.judge() else { return None };
    (watching.finding)(server, ctx.challenge.node_code(id))
}

/// Returns a server's finding as the rest of a sentence about it.
pub(super) fn text(ctx: &SceneContext<'_>, id: NodeId) -> Option<String> {
    finding(ctx, id).map(|(text, _)| text)
}

/// Returns the label with the finding of a server that has not crashed.
pub(super) fn item(ctx: &SceneContext<'_>, id: NodeId) -> Option<Item> {
    let (text, color) = finding(ctx, id).filter(|_| ctx.shot.status(id) != Status::Down)?;
    let blamed = ctx.shot.world.history().violations.first().and_then(|it| it.node);
    let color = if blamed == Some(id) { Color::Bad } else { color };
    let (code, layout) = (ctx.challenge.node_code(id), &ctx.layout);
    let label = if layout.is_ring() {
        cut_to_width(&format!("{code} {text}"), MIN_FONT_SIZE, 300.0)
    } else {
        let text = text.trim_start_matches("has ");
        cut_to_width(text, MIN_FONT_SIZE, layout.server(id.index()).width - 10.0)
    };
    let key = format!("finding-{code}");
    Some(things::chip(&key, layout.finding(id.index()), &label, color, None).with_click_node(id))
}
