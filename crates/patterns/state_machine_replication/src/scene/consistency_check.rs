//! Shows the consistency check of AppendEntries in the story part about log repair: the entry that
//! the leader names as the previous one, and the followers that have it.

use super::row::{Window, inner};
use super::{SceneContext, cue, footer_lines};
use crate::engine::log::Position;
use crate::engine::message::Message;
use crate::text::letter;
use lesson::draw::{Color, Item, Rect, Shape};
use lesson::kit::words::english_list;
use sim::NodeId;

/// A consistency check that followers have just passed before they truncated their logs.
pub(super) struct Check {
    leader: NodeId,
    /// The entry before the new ones.
    previous: Position,
    followers: Vec<NodeId>,
}

impl Check {
    /// Returns the check that preceded the current truncations, if the part is about them.
    pub(super) fn of(ctx: &SceneContext<'_>) -> Option<Check> {
        if !ctx.shot.has_cue(cue::OVERWRITTEN) {
            return None;
        }
        let asked = |follower: NodeId| {
            ctx.shot.deliveries().rev().find_map(|(_, sent)| match sent.message {
                Message::Append { prev, .. } if sent.to == follower => Some((sent.from, *prev)),
                _ => None,
            })
        };
        let mut followers: Vec<NodeId> =
            footer_lines::truncations(ctx).iter().rev().map(|it| it.0).collect();
        let (leader, previous) = asked(*followers.first()?)?;
        followers.retain(|it| asked(*it) == Some((leader, previous)));
        Some(Check { leader, previous, followers })
    }

    /// Returns the leader's question and the followers' answer, and both in short for the narrow
    /// layout.
    pub(super) fn dialogue(&self) -> ([String; 2], String) {
        let Position { term, index } = self.previous;
        let names: Vec<String> = self.followers.iter().map(|it| letter(*it).to_string()).collect();
        let question = format!("{}: is your entry {index} from term {term}?", letter(self.leader));
        let we = if names.len() == 1 { "I" } else { "we" };
        let answer = format!("{}: yes, so {we} replace what follows", english_list(&names));
        ([question, answer], format!("entry {index},\nterm {term}?\n{}: yes", names.join(", ")))
    }

    /// Returns a ring around the checked entry in the logs of the leader and of the followers.
    pub(super) fn rings(&self, ctx: &SceneContext<'_>, window: &Window) -> Option<Item> {
        let (grid, index) = (&ctx.layout.grid, self.previous.index);
        let x = window.indexes().contains(&index).then(|| window.right_edge(index - 1))?;
        let ring = |id: &NodeId| {
            let y = grid.cells.y + f64::from(id.0) * grid.row_height;
            let cell = Rect::new(x, y, window.cell, grid.row_height);
            Shape::rect(inner(cell), 5.0).hollow().stroke(Color::Request, 2.2)
        };
        let rings = self.followers.iter().chain([&self.leader]).map(ring);
        Some(Item::new("checked", grid.cells).shapes(rings).into_backdrop())
    }
}
