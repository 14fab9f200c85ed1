//! Draws the inset panel "History of the record". Its upper part shows a limited number of recent
//! versions, and marks them "kept" or "overwritten". Its lower part shows a conflict, a comparison
//! of two vectors, or the recorded stock beside the true stock.
//!
//! `finding.rs` chooses what the lower part shows. Narrow screens use `narrow_inset.rs` instead.

use super::finding::{self, Conflict, Finding, VectorComparison};
use super::history_graph::{Graph, PlacedCard, edge, tag_frame, with_stock};
use super::labels::{self, caption, cells, letters};
use super::layout::Arrangement;
use super::magnify::magnified;
use super::{Accuracy, INSET, SceneContext, color, cue, inset_notes, versions};
use crate::engine::record::Tag;
use crate::engine::version::letter;
use lesson::draw::things::{self, chip};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Room, Shape, Sign};
use sim::{NodeId, Status};
use std::cmp::Ordering;

const CARD_WIDTH: f64 = 124.0;
const LANES_MAX: usize = 4;
/// The frame in which the content of a large inset is drawn before it is enlarged.
const DRAFT: Rect = Rect::new(0.0, 0.0, 270.0, 344.0);
/// The width of the column beside the history in a large inset.
const NOTES_WIDTH: f64 = 262.0;
const EQUAL: &str = "M-11-4h22M-11 4h22";
const NOT_EQUAL: &str = "M-11-4h22M-11 4h22M5-12L-5 12";

/// The data that is needed to draw the inset.
struct Panel<'p> {
    ctx: &'p SceneContext<'p>,
    /// The warehouse that the lower part of the inset is about.
    id: NodeId,
    frame: Rect,
    graph: Graph,
    /// The factor for vertical distances: 1 in the wide layout, and less in the layout for
    /// presenting, which is not as tall.
    scale: f64,
}

pub(super) fn inset(ctx: &SceneContext<'_>) -> Item {
    let frame = ctx.layout.inset;
    let is_large = ctx.layout.arrangement == Arrangement::Column;
    let scale = if ctx.layout.room == Room::Wide && !is_large { 1.0 } else { 0.83 };
    let (id, finding) = finding::latest(ctx);
    let rows = match finding {
        Finding::SiblingsReplaced(_) if ctx.shot.has_cue(cue::MERGED) => 5,
        Finding::SiblingsReplaced(_) => 4,
        _ => 3,
    };
    let cards = versions::recent(ctx, finding.siblings());
    let graph = Graph::new(cards, finding.siblings(), rows, LANES_MAX);
    let starts_at_first_version = graph.placed.first().is_some_and(|it| it.card.dot.is_none());
    let title = if starts_at_first_version {
        "History of the record"
    } else {
        "Latest versions of the record"
    };
    let border =
        if ctx.stock(id).accuracy == Accuracy::Wrong { Color::Bad } else { Color::ThinLine };
    let panel = Panel { ctx, id, frame: if is_large { DRAFT } else { frame }, graph, scale };
    let below = match &finding {
        Finding::Conflict(conflict) => panel.conflict(conflict),
        Finding::SiblingsReplaced(siblings) => panel.siblings_replaced(*siblings),
        Finding::Compared(compared) => {
            panel.compared(compared).unwrap_or_else(|| panel.stock_vs_truth())
        }
        Finding::StockVsTruth => panel.stock_vs_truth(),
    };
    let (inset, history) =
        (things::titled_panel(INSET, frame, title, border), panel.history(&finding));
    if is_large {
        inset.children(side_by_side(frame, history, below, &finding))
    } else {
        inset.children(history).children(below)
    }
}

/// Returns the enlarged history, with the items `below` it in a column at its right. Those that
/// label or continue the graph stay with it.
fn side_by_side(
    frame: Rect,
    mut history: Vec<Item>,
    below: Vec<Item>,
    finding: &Finding,
) -> Vec<Item> {
    let continues_graph = |item: &Item| match item.key.split('-').next() {
        Some("fate" | "branches" | "join") => true,
        Some("reason" | "verdict") => matches!(finding, Finding::Conflict(_)),
        _ => false,
    };
    let undivided = below.into_iter().filter(|item| item.key != "rule");
    let (rest, notes): (Vec<Item>, Vec<Item>) = undivided.partition(continues_graph);
    history.extend(rest);
    let body = frame.sub_rect(14.0, 34.0, frame.width - 24.0, frame.height - 46.0);
    let left = Rect { width: body.width - NOTES_WIDTH - 10.0, ..body };
    let right = body.sub_rect(body.width - NOTES_WIDTH, 0.0, NOTES_WIDTH, body.height);
    [magnified(history, left, 1.7), magnified(notes, right, 1.3)].concat()
}

impl Panel<'_> {
    /// Returns the point on the inset's vertical center line that is `y * scale` below its top
    /// edge.
    fn middle(&self, y: f64) -> Point {
        self.frame.at(self.frame.width / 2.0, y * self.scale)
    }

    fn card_height(&self) -> f64 {
        (34.0 * self.scale).floor()
    }

    fn card(&self, placed: &PlacedCard) -> Rect {
        let center = self.middle(56.0 + 68.0 * f64::from(placed.row));
        if self.graph.lanes <= 2 {
            let center = center.offset(placed.side * (self.frame.width / 2.0 - 70.0), 0.0);
            return Rect::around(center, CARD_WIDTH, self.card_height());
        }
        // With more than two cards in a row, the cards are narrow. Shift them right to leave space
        // on their left for the labels of their edges.
        let center = center.offset(8.0 + placed.side * (self.frame.width / 2.0 - 44.0), 0.0);
        Rect::around(center, 54.0, self.card_height())
    }

    fn history(&self, finding: &Finding) -> Vec<Item> {
        let (mut edges, mut cards) = (Vec::new(), Vec::new());
        for placed in &self.graph.placed {
            let (card, frame) = (&placed.card, self.card(placed));
            let (top, event) = (frame.at(frame.width / 2.0, -1.0), card.event);
            for parent in placed.parents.iter().map(|at| &self.graph.placed[*at]) {
                let above = self.card(parent);
                let aside = ((top.x - above.center().x) * 0.2).clamp(-14.0, 14.0);
                let from = above.at(above.width / 2.0 + aside, above.height);
                let key = format!("edge-{}-{event}", parent.card.event);
                let bend = (from.y, from.y + 24.0 * self.scale - 3.0);
                edges.push(edge(key, (from, top), bend, card.color()));
            }
            if card.dot.is_some() && placed.row > 0 {
                if placed.parents.is_empty() {
                    let from = top.offset(0.0, -18.0);
                    let key = format!("edge-{event}");
                    edges.push(edge(key, (from, top), (from.y, from.y + 8.0), card.color()));
                }
                let is_right = placed.side > 0.0 && self.graph.lanes <= 2;
                let (anchor, dx) =
                    if is_right { (Anchor::Start, 9.0) } else { (Anchor::End, -7.0) };
                let dx = if placed.parents.len() > 1 { -44.0 * self.scale } else { dx };
                let dx = if self.graph.lanes > 2 || placed.side != 0.0 { dx.max(-7.0) } else { dx };
                let change =
                    Shape::centered_label(top.offset(dx, -10.0), &card.change, 15.0).fit_text(44.0);
                let change = change.anchor(anchor).fill(card.color());
                cards.push(Item::of_text(format!("change-{event}"), change));
            }
            let filled: Vec<NodeId> = match finding {
                Finding::Conflict(it) => {
                    let own = it.larger.iter().filter(|(dot, _)| Some(*dot) == card.dot);
                    own.map(|(_, entry)| *entry).collect()
                }
                _ => Vec::new(),
            };
            cards.push(card.item(frame, &filled));
        }
        edges.extend(cards);
        edges
    }

    /// Returns the labels under the last row of the history, and the divider below them. The labels
    /// say which version was overwritten and which was kept. If none was overwritten, one label
    /// points out that there are several branches.
    fn outcome_labels(&self) -> Vec<Item> {
        let has_loser = self.graph.tips().any(|it| it.card.is_overwritten);
        let outcome = |placed: &PlacedCard| {
            let (card, frame, is_wide) = (&placed.card, self.card(placed), self.graph.lanes <= 2);
            let (long, short, color, sign) = match card.tag {
                _ if card.is_overwritten => ("overwritten", "lost", Color::Bad, Sign::Cross),
                _ if !has_loser || !card.is_held => return None,
                Some(Tag::Time(_)) => ("later: kept", "kept", Color::Ink, Sign::Check),
                _ => ("kept", "kept", Color::Ink, Sign::Check),
            };
            let center = frame.at(frame.width / 2.0, frame.height + 19.0);
            let text = if is_wide { long } else { short };
            Some(chip(
                &format!("fate-{}", card.event),
                center,
                text,
                color,
                is_wide.then_some(sign),
            ))
        };
        let mut labels: Vec<Item> = self.graph.tips().filter_map(outcome).collect();
        let branches = self.graph.tips().count();
        if branches > 1 && labels.is_empty() {
            let center = self.middle(68.0 * f64::from(self.graph.rows) + 26.0);
            let all_shipped = self.graph.tips().all(|it| it.card.is_shipment);
            let total = self.graph.held_branches;
            let (text, ink) = if total > branches {
                (format!("{branches} of {total} branches"), Color::MutedText)
            } else if branches == 2 && all_shipped && self.ctx.true_stock < 0 {
                ("sold on both branches".to_string(), Color::Warn)
            } else {
                (format!("{branches} separate branches"), Color::MutedText)
            };
            labels.push(chip("branches", center, &text, ink, None));
        }
        let ends = [-1.0, 1.0].map(|side| self.middle(256.0).offset(side * 120.0, 0.0));
        let divider = Shape::line(&ends).stroke(Color::ThinLine, 1.0);
        labels.push(Item::new("rule", self.frame).shape(divider).into_backdrop());
        labels
    }

    fn stock_vs_truth(&self) -> Vec<Item> {
        let (stock, truth) = (self.ctx.stock(self.id), self.ctx.true_stock);
        let column = |key: &str, side: f64, label: &str, value: Option<i64>, ink: Color| {
            let at = |y: f64| self.middle(y).offset(side * 74.0, 0.0);
            let figure = labels::stock(at(336.0), value, 36.0, 100.0).fill(ink);
            let frame = Rect::around(at(326.0), 108.0, 88.0);
            Item::new(key, frame).shapes([caption(at(298.0), label), figure])
        };
        let sign = if stock.shown == Some(truth) { EQUAL } else { NOT_EQUAL };
        let sign = Shape::path(self.middle(336.0), sign).stroke(stock.ink(), 2.6);
        let mut items = self.outcome_labels();
        if let Some([heading, text]) = inset_notes::introduction(self.ctx) {
            items.extend([
                Item::of_text("heading", Shape::centered_label(self.middle(180.0), heading, 15.0)),
                Item::of_text("remark", caption(self.middle(206.0), &text)),
            ]);
        }
        items.extend([
            column(
                "record",
                -1.0,
                &format!("Record at {}", letter(self.id)),
                stock.shown,
                stock.ink(),
            ),
            column(
                "truth",
                1.0,
                "True stock",
                Some(truth),
                if truth < 0 { Color::Bad } else { Color::Ink },
            ),
            Item::new("sign", Rect::around(self.middle(336.0), 26.0, 26.0)).shape(sign),
        ]);
        items
    }

    /// Draws the two version vectors that a warehouse compared, one above the other, with the
    /// outcome. Returns `None` if their numbers do not fit.
    fn compared(&self, compared: &VectorComparison) -> Option<Vec<Item>> {
        let VectorComparison { rows: [(_, new), (_, old)], verdict: (verdict, ink), reason } =
            compared;
        let count = f64::from(new.warehouses);
        let width = (30.0 * count).min(self.frame.width - 136.0);
        let row_frame =
            |y: f64| Rect::new(self.frame.x + 52.0, self.middle(y).y - 13.0, width, 26.0);
        let (upper, lower) = (row_frame(300.0), row_frame(358.0));
        let order = |id: NodeId| new.counts.0.get(id).cmp(&old.counts.0.get(id));
        let mut grid = Item::new("comparison", self.frame).into_backdrop();
        grid = grid.shapes(letters(upper, new.warehouses));
        for (((label, vector), frame), wins) in
            compared.rows.iter().zip([upper, lower]).zip([Ordering::Greater, Ordering::Less])
        {
            let filled: Vec<NodeId> =
                self.ctx.lesson.ids().filter(|id| order(*id) == wins).collect();
            grid = grid.child(Item { key: label.clone(), ..cells(frame, vector, &filled)? });
            grid = grid.shape(caption(frame.at(-24.0, 13.0), label));
        }
        for id in self.ctx.lesson.ids() {
            let (sign, ink) = match order(id) {
                Ordering::Greater => (">", color(id)),
                Ordering::Less => ("<", color(id)),
                Ordering::Equal => ("=", Color::MutedText),
            };
            let x = upper.x + width / count * (f64::from(id.0) + 0.5);
            grid = grid.shape(
                Shape::centered_label(Point::new(x, self.middle(329.0).y), sign, 17.0).fill(ink),
            );
        }
        let beside = Point::new((upper.right() + self.frame.right()) / 2.0, self.middle(329.0).y);
        let sign = (*ink == Color::Answer && new.warehouses <= 3).then_some(Sign::Check);
        let reason = format!("Warehouse {} {reason}", letter(self.id));
        let mut items = self.outcome_labels();
        items.extend([
            grid,
            chip("verdict", beside, verdict.word(), *ink, sign),
            Item::of_text("reason", caption(self.middle(394.0), &reason)),
        ]);
        Some(items)
    }

    fn siblings_replaced(&self, siblings: usize) -> Vec<Item> {
        let all = if siblings == 2 { "both".to_string() } else { siblings.to_string() };
        let verdict = format!("{} replaces {all} siblings", letter(self.id));
        let shot = self.ctx.shot;
        let is_out_of_reach = |id| shot.is_cut(self.id, id) || shot.status(id) != Status::Up;
        let outlook = if self.ctx.lesson.others(self.id).any(is_out_of_reach) {
            "only a sync can tell the others"
        } else {
            "the others find out in a later sync"
        };
        let reason = caption(self.middle(397.0), outlook);
        vec![
            chip("replaced", self.middle(369.0), &verdict, Color::Answer, Some(Sign::Check)),
            Item::of_text("outlook", reason),
        ]
    }

    fn conflict(&self, conflict: &Conflict) -> Vec<Item> {
        let (ctx, id, max_width) = (self.ctx, self.id, self.frame.width - 20.0);
        let last = 68.0 * f64::from(self.graph.rows) - 12.0;
        let at = |y: f64| self.middle(last + y);
        let verdict = chip("verdict", at(64.0), conflict.name, Color::Warn, Some(Sign::Alert));
        let found = [labels::line("reason", at(36.0), &conflict.reason, 14.0, max_width), verdict];
        if ctx.shot.has_cue(cue::UNRESOLVED) {
            let lines = ["Each has a write that the other lacks,", "so both are kept as siblings."];
            let line = |(y, text)| Item::of_text(text, caption(at(y), text));
            return found
                .into_iter()
                .chain([106.0, 130.0].into_iter().zip(lines).map(line))
                .collect();
        }
        let (join, ink) = (
            Rect::around(at(128.0), CARD_WIDTH, self.card_height()),
            finding::outcome_color(ctx, id),
        );
        let is_sibling =
            |it: &&PlacedCard| it.card.dot.is_some_and(|it| conflict.siblings.contains(&it));
        let arrow = |placed: &PlacedCard| {
            let frame = self.card(placed);
            let ends = (
                frame.at(frame.width / 2.0, frame.height),
                join.at(62.0 + 16.0 * placed.side, -1.0),
            );
            let key = format!("join-{}", placed.card.event);
            edge(key, ends, (at(76.0).y, join.y - 9.0), placed.card.color())
        };
        let mut items: Vec<Item> = self.graph.tips().filter(is_sibling).map(arrow).collect();
        items.extend(found);
        let (stock, writers) = (ctx.stock(id), conflict.siblings.iter().map(|dot| dot.participant));
        let writers: Vec<NodeId> = writers.collect();
        let vector = tag_frame(join).and_then(|it| cells(it, &stock.record.context(), &writers));
        let card =
            Item::new("join", join).shape(Shape::rect(join, 8.0).tinted(ink).stroke(ink, 2.0));
        items.push(with_stock(card, stock.shown, ink, vector));
        let sum = finding::calculation(ctx, id, max_width);
        items.extend(sum.map(|text| labels::line("sum", at(161.0), &text, 18.0, max_width)));
        items.push(Item::of_text("rule-used", caption(at(183.0), &conflict.rule)));
        let error = finding::error_note(ctx, id).map(|error| (error, Color::Bad));
        let remark = error.or_else(|| Some((inset_notes::changes(ctx, id)?, Color::Ink)));
        items
            .extend(remark.map(|it| labels::line("remark", at(206.0), &vec![it], 15.0, max_width)));
        items
    }
}
