//! Draws the store of the fenced lease, with its prices and the highest token that it has seen.

use super::SceneContext;
use super::server::line;
use super::values::Row;
use crate::protocol::{ChallengeProtocol, Node, Store};
use lesson::draw::{Color, Item, things};
use sim::World;

pub(super) fn item(ctx: &SceneContext<'_>) -> Option<Item> {
    let (id, frame) = (ctx.challenge.store_node()?, ctx.layout.store());
    let values = |world: &World<ChallengeProtocol>| match world.node(id) {
        Node::Store(Store { price_history, highest_token }) => {
            Some([price_history.to_string(), highest_token.to_string()])
        }
        Node::Server(_) | Node::Client(_) => None,
    };
    let (now, before) = (values(ctx.shot.world)?, values(ctx.shot.before)?);
    let rows = ["prices", "token"].into_iter().enumerate().map(|(index, name)| {
        let place = frame.sub_rect(6.0, 37.0 + 18.0 * index as f64, frame.width - 12.0, 18.0);
        let row = Row { path: name.to_string(), json: &now[index] };
        line(index, place, &row, Some(&before[index]))
    });
    let store = things::server(&ctx.key(id), frame, "Store", Color::Id(2), ctx.shot.status(id));
    Some(store.children(rows).node(id))
}
