//! Draws the version history of the stock record as a graph, with a card for each version. A branch
//! of the history keeps to one side of the graph, and old cards are dropped if space runs out. The
//! limits on rows and columns are in `inset.rs` and `narrow_inset.rs`.
//!
//! A version's *parents* are the versions that its writer had read, and an arrow leads from each
//! parent to the version.

use super::color;
use super::labels::{self, arrowhead, caption, cells};
use super::versions::VersionCard;
use crate::engine::record::Tag;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Dash, Item, Point, Rect, Shape};
use sim::sorted::sort_by_key;
use sim::{Dot, NodeId};

/// A version with its place in the graph.
pub(super) struct PlacedCard {
    pub(crate) card: VersionCard,
    /// Its 0-based row, with older versions in earlier rows. Versions without a successor are all
    /// in the last row.
    pub(crate) row: u32,
    /// Its position within the row, from −1 at one end to 1 at the other.
    pub(crate) side: f64,
    /// The indexes in `Graph::placed` of those of its parents that are shown.
    pub(crate) parents: Vec<usize>,
}

pub(super) struct Graph {
    pub(crate) placed: Vec<PlacedCard>,
    pub(crate) rows: u32,
    /// Number of versions in the fullest row.
    pub(crate) lanes: usize,
    /// Number of branches that some record holds, including those that do not fit.
    pub(crate) held_branches: usize,
}

impl Graph {
    /// Arranges the cards in at most `rows` rows of `lanes` cards. The conflicting versions in
    /// `siblings` go in the last row.
    ///
    /// Only the newest `CARDS_MAX` cards are considered. Until they fit, it drops the oldest
    /// version that no record holds, or else the oldest of all.
    pub(crate) fn new(
        mut cards: Vec<VersionCard>,
        siblings: &[Dot],
        rows: u32,
        lanes: usize,
    ) -> Graph {
        const CARDS_MAX: usize = 16;
        let (_, heights) = levels(&cards, siblings);
        let held_branches =
            cards.iter().zip(heights).filter(|(card, height)| card.is_held && *height == 0).count();
        cards.drain(..cards.len().saturating_sub(CARDS_MAX));
        loop {
            let (parents, heights) = levels(&cards, siblings);
            let top = heights.iter().copied().max().unwrap_or(0);
            let width = |height: u32| heights.iter().filter(|it| **it == height).count();
            let widest = (0..=top).map(width).max().unwrap_or(0);
            if top >= rows || widest > lanes {
                cards.remove(cards.iter().position(|card| !card.is_held).unwrap_or(0));
                continue;
            }
            let place = |((card, parents), height): ((VersionCard, Vec<usize>), &u32)| PlacedCard {
                card,
                row: top - height,
                side: 0.0,
                parents,
            };
            let placed = cards.into_iter().zip(parents).zip(&heights).map(place).collect();
            let mut graph = Graph { placed, rows: top + 1, lanes: widest, held_branches };
            (0..=top).for_each(|row| graph.assign_sides(row));
            return graph;
        }
    }

    /// Positions the versions in `row`, so that a branch stays in line from row to row.
    fn assign_sides(&mut self, row: u32) {
        let mut members: Vec<usize> =
            (0..self.placed.len()).filter(|at| self.placed[*at].row == row).collect();
        sort_by_key(&mut members, |at| {
            ((self.sideways_pull(*at) * 100.0) as i64, self.placed[*at].card.dot)
        });
        for (rank, &at) in members.iter().enumerate() {
            self.placed[at].side = match members.len() {
                1 => self.sideways_pull(at).clamp(-1.0, 1.0),
                count => 2.0 * rank as f64 / (count - 1) as f64 - 1.0,
            };
        }
    }

    /// Returns how strongly a version is pulled toward the negative or positive end of its row.
    ///
    /// A new branch gets −1 if Warehouse A wrote it, and 1 if Warehouse B did. A version that
    /// continues a branch gets twice its parent's position, so that it outweighs a new branch.
    fn sideways_pull(&self, at: usize) -> f64 {
        let PlacedCard { card, parents, .. } = &self.placed[at];
        match (parents.as_slice(), card.dot.map(|dot| dot.participant)) {
            ([parent], _) if self.placed[*parent].card.dot.is_some() => {
                2.0 * self.placed[*parent].side
            }
            (_, Some(NodeId(0))) if card.parents.len() == 1 => -1.0,
            (_, Some(NodeId(1))) if card.parents.len() == 1 => 1.0,
            _ => 0.0,
        }
    }

    /// Returns the versions in the last row.
    pub(crate) fn tips(&self) -> impl Iterator<Item = &PlacedCard> {
        self.placed.iter().filter(|it| it.row + 1 == self.rows)
    }
}

/// Returns two lists with one element per card: the indexes of its parents, and the length of the
/// longest path from it to a descendant. Edges that start at one of the `siblings` are left out, so
/// that the siblings end up in the last row.
fn levels(cards: &[VersionCard], siblings: &[Dot]) -> (Vec<Vec<usize>>, Vec<u32>) {
    let (mut parents, mut heights) = (vec![Vec::new(); cards.len()], vec![0; cards.len()]);
    for (child, card) in cards.iter().enumerate().rev() {
        for dot in card.parents.iter().filter(|it| it.is_none_or(|it| !siblings.contains(&it))) {
            let Some(parent) = cards[..child].iter().rposition(|it| it.dot == *dot) else {
                continue;
            };
            parents[child].push(parent);
            heights[parent] = (heights[child] + 1).max(heights[parent]);
        }
    }
    (parents, heights)
}

impl VersionCard {
    /// Returns the color of the warehouse that coordinated its write.
    pub(super) fn color(&self) -> Color {
        self.dot.map_or(Color::MutedText, |dot| color(dot.participant))
    }

    /// Draws the card in `frame`, with the vector entries in `filled` highlighted.
    pub(super) fn item(&self, frame: Rect, filled: &[NodeId]) -> Item {
        let outline = Shape::rect(frame, 8.0);
        let (outline, ink) = if self.is_overwritten {
            (outline.tinted(Color::Bad).stroke(Color::Bad, 2.0).dash(Dash::Dashed), Color::Bad)
        } else if self.is_held {
            (outline.stroke(self.color(), 2.0), Color::Ink)
        } else {
            (outline.stroke(Color::ThinLine, 1.2), Color::Ink)
        };
        // The merged stock keeps the key that it has in a conflict, so that it stays in view.
        let key = match self.event {
            u32::MAX => "join".to_string(),
            event => format!("version-{event}"),
        };
        let item = Item::new(key, frame).shape(outline);
        let start = self.dot.is_none().then_some("at start");
        let label = match &self.tag {
            Some(dot @ Tag::Dot(_)) => Some(format!("dot {dot}")),
            Some(Tag::Time(time)) => Some(time.to_string()),
            Some(Tag::Vector(_)) => None,
            None => start.map(str::to_string),
        };
        let tag_area = tag_frame(frame);
        let tag = match &self.tag {
            Some(Tag::Vector(vector)) => {
                tag_area.and_then(|tag_area| cells(tag_area, vector, filled))
            }
            _ => tag_area.zip(label).and_then(|(tag_area, label)| {
                let fits = text::width(&label, MIN_FONT_SIZE) <= tag_area.width;
                fits.then(|| Item::of_text("tag", caption(tag_area.center(), &label)))
            }),
        };
        with_stock(item, self.stock, ink, tag)
    }
}

/// Returns the area for a vector on a card, if the card is wide enough for one.
pub(super) fn tag_frame(frame: Rect) -> Option<Rect> {
    let area = Rect::new(frame.right() - 73.0, frame.center().y - 10.5, 68.0, 21.0);
    (frame.width > 120.0).then_some(area)
}

/// Adds the stock to a card. It goes to the left of `tag` (the version's vector, dot or timestamp),
/// or in the middle if there is no tag.
pub(super) fn with_stock(card: Item, stock: Option<i64>, ink: Color, tag: Option<Item>) -> Item {
    let frame = card.bounds;
    let width = if tag.is_some() { frame.width - 73.0 } else { frame.width };
    let center = frame.at(width / 2.0, frame.height / 2.0);
    let size = (frame.height * 0.62).min(17.0);
    card.shape(labels::stock(center, stock, size, width - 4.0).fill(ink)).children(tag)
}

/// Returns an arrow from `from` down to `to`. It is vertical except between the two y coordinates
/// in `bend`, where it curves sideways.
pub(super) fn edge(key: String, (from, to): (Point, Point), bend: (f64, f64), ink: Color) -> Item {
    let ([x, y], [dx, end]) = ([from.x, from.y], [to.x - from.x, to.y - 7.0]);
    let [dx, start, height, end] = [dx, bend.0 - y, bend.1 - bend.0, end - y].map(|it| it as i64);
    let half = height / 2;
    let path = format!("M0 0V{start}c0 {} {dx} {} {dx} {height}V{end}", half + 3, half - 3);
    Item::new(key, Rect::around(from, 0.0, 0.0).union(Rect::around(to, 0.0, 0.0)))
        .shape(Shape::path(Point::new(x, y), path).stroke(ink, 2.0))
        .shape(arrowhead(to, 180.0, ink))
        .into_backdrop()
}
