//! Spells out what the judge reads from each server in the challenges without clients: its
//! suspects, or its leader and term.

use super::SceneContext;
use super::values::{cut, cut_to_width, member, members, unquoted};
use crate::challenge::Challenge;
use crate::draw::text::MIN_SIZE;
use crate::draw::{Color, Item, things};
use crate::kit::words::listed;
use crate::protocol::Node;
use crate::sim::{NodeId, Status};

/// Returns a server's finding without its subject, and its color.
fn finding(ctx: &SceneContext<'_>, id: NodeId) -> Option<(String, Color)> {
    let Node::Server(server) = ctx.shot.world.node(id) else { return None };
    if ctx.challenge == Challenge::FailureDetector {
        let suspects = members(member(&server.memory, "suspects")?);
        let names: Vec<_> = suspects.iter().take(3).map(|it| cut(unquoted(it.json), 6)).collect();
        return Some(match names[..] {
            [] => ("suspects nobody".to_string(), Color::Soft),
            _ => (format!("suspects {}", listed(&names)), Color::Warn),
        });
    }
    let term = cut(member(&server.disk, "term").filter(|_| ctx.challenge.is_watched())?, 6);
    Some(match unquoted(member(&server.memory, "leader")?) {
        "null" => (format!("has no leader in term {term}"), Color::Warn),
        leader if leader == ctx.challenge.code(id) => (format!("leads term {term}"), Color::Answer),
        leader => (format!("follows {} in term {term}", cut(leader, 6)), Color::Soft),
    })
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
    let (code, layout) = (ctx.challenge.code(id), &ctx.layout);
    let label = if layout.is_ring() {
        cut_to_width(&format!("{code} {text}"), MIN_SIZE, 300.0)
    } else {
        let text = text.trim_start_matches("has ");
        cut_to_width(text, MIN_SIZE, layout.server(id.index()).width - 10.0)
    };
    let key = format!("finding-{code}");
    Some(things::chip(&key, layout.finding(id.index()), &label, color, None).part_of(id))
}
