//! Draws the scene's explanatory panel as a compact strip, for narrow screens. Two lines of text
//! describe the latest write or sync. Between them, the stock record's version history runs from
//! left to right.

use super::finding::{self, Finding, Relation, VectorComparison};
use super::history_graph::{Graph, PlacedCard, with_stock};
use super::labels::{self, TextSpans, amount, arrowhead};
use super::{Accuracy, INSET, SceneContext, cue, inset_notes, versions};
use crate::engine::version::letter;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Track};
use sim::NodeId;

/// Minimum height of a strip that has room for the history.
const HISTORY_HEIGHT: f64 = 100.0;

pub(super) fn strip(ctx: &SceneContext<'_>) -> Item {
    let (frame, (id, finding)) = (ctx.layout.inset, finding::latest(ctx));
    let max_width = frame.width - 12.0;
    let (border, width) = match ctx.stock(id).accuracy {
        Accuracy::Wrong => (Color::Bad, 2.0),
        _ => (Color::ThinLine, 1.0),
    };
    let strip = Item::new(INSET, frame).shape(Shape::rect(frame, 12.0).stroke(border, width));
    let line = |(key, y, spans): (&str, f64, TextSpans)| {
        let fits = labels::width(&spans, MIN_FONT_SIZE) <= max_width;
        fits.then(|| labels::line(key, frame.at(frame.width / 2.0, y), &spans, 14.0, max_width))
    };
    let [first, second] = lines(ctx, id, &finding, max_width);
    let lines = [("finding", 14.0, first), ("result", frame.height - 14.0, second)];
    let strip = strip.children(lines.into_iter().filter_map(line));
    if frame.height < HISTORY_HEIGHT { strip } else { strip.children(history(ctx, id, &finding)) }
}

fn lines(ctx: &SceneContext<'_>, id: NodeId, finding: &Finding, max_width: f64) -> [TextSpans; 2] {
    let span = |words: &str, color: Color| (words.to_string(), color);
    let (stock, name) = (ctx.stock(id), letter(id));
    let shown = stock.shown.map_or("?".to_string(), |shown| amount(shown, 48.0));
    let sign = if stock.shown == Some(ctx.true_stock) { '=' } else { '·' };
    let balance = vec![
        (format!("Record at {name}: {shown}"), stock.ink()),
        (format!("{sign} true stock: {}", amount(ctx.true_stock, 48.0)), Color::Ink),
    ];
    match finding {
        Finding::Conflict(conflict) => {
            let heading = vec![(format!("{} ·", conflict.name), Color::Warn)];
            let error = finding::error_note(ctx, id).map(|error| vec![(error, Color::Bad)]);
            let result = match error.or_else(|| finding::calculation(ctx, id, max_width)) {
                Some(spans) => spans,
                None if ctx.shot.has_cue(cue::UNRESOLVED) => {
                    vec![span("both are kept as siblings", Color::MutedText)]
                }
                None => vec![span(&conflict.rule, Color::MutedText)],
            };
            match inset_notes::changes(ctx, id) {
                Some(changes) => [vec![(changes, Color::Ink)], result],
                None => [[heading, conflict.reason.clone()].concat(), result],
            }
        }
        Finding::SiblingsReplaced(siblings) => {
            [vec![(format!("{name} replaces {siblings} siblings"), Color::Answer)], balance]
        }
        Finding::Compared(VectorComparison {
            rows: [(_, new), (_, old)],
            verdict: (relation, ink),
            reason,
        }) => {
            let word = relation.word();
            let preposition = if *relation == Relation::Equal { "to" } else { "than" };
            let mut spans = vec![(format!("{new} is {word} {preposition} {old}"), *ink)];
            if labels::width(&spans, MIN_FONT_SIZE) > max_width {
                spans = vec![(format!("The vector is {word}"), *ink)];
            }
            [spans, vec![(format!("Warehouse {name} {reason}"), Color::MutedText)]]
        }
        Finding::StockVsTruth if ctx.layout.inset.height < HISTORY_HEIGHT => [
            balance[..1].to_vec(),
            vec![(format!("True stock: {}", amount(ctx.true_stock, 48.0)), Color::Ink)],
        ],
        Finding::StockVsTruth => match inset_notes::introduction(ctx) {
            Some([heading, spans]) => {
                [vec![(heading, Color::Ink)], vec![(spans, Color::MutedText)]]
            }
            None => [vec![span("History of the record", Color::MutedText)], balance],
        },
    }
}

fn history(ctx: &SceneContext<'_>, id: NodeId, finding: &Finding) -> Vec<Item> {
    let (frame, siblings) = (ctx.layout.inset, finding.siblings());
    let has_join = !siblings.is_empty() && !ctx.shot.has_cue(cue::UNRESOLVED);
    let columns = if siblings.is_empty() { 4 } else { 3 };
    let graph = Graph::new(versions::recent(ctx, siblings), siblings, columns, 2);
    let card_frame = |column: u32, side: f64| {
        Rect::around(frame.at(35.0 + 94.0 * f64::from(column), 56.0 + 14.5 * side), 50.0, 24.0)
    };
    // The history runs from left to right here, so each row of the graph is drawn as a column.
    let card = |placed: &PlacedCard| card_frame(placed.row, placed.side);
    let (mut edges, mut cards) = (Vec::new(), Vec::new());
    for placed in &graph.placed {
        let (it, frame) = (&placed.card, card(placed));
        for parent in placed.parents.iter().map(|at| &graph.placed[*at]) {
            let key = format!("edge-{}-{}", parent.card.event, it.event);
            edges.push(edge(key, card(parent), frame, it.color()));
        }
        if placed.parents.len() == 1 && text::width(&it.change, MIN_FONT_SIZE) <= 36.0 {
            let at = frame.at(-5.0, if placed.side > 0.0 { 23.0 } else { 1.0 });
            let change = Shape::centered_label(at, &it.change, MIN_FONT_SIZE).anchor(Anchor::End);
            cards.push(Item::of_text(format!("change-{}", it.event), change.fill(it.color())));
        }
        if it.is_overwritten && placed.row + 1 == graph.rows && graph.rows < 4 {
            let outcome = Shape::centered_label(frame.at(56.0, 12.0), "overwritten", MIN_FONT_SIZE);
            let outcome = outcome.anchor(Anchor::Start).fill(Color::Bad);
            cards.push(Item::of_text(format!("fate-{}", it.event), outcome));
        }
        cards.push(it.item(frame, &[]));
    }
    if has_join {
        let (join, ink) = (card_frame(graph.rows, 0.0), finding::outcome_color(ctx, id));
        let arrow = |it: &PlacedCard| {
            edge(format!("join-{}", it.card.event), card(it), join, it.card.color())
        };
        edges.extend(graph.tips().map(arrow));
        let outline = Shape::rect(join, 8.0).tinted(ink).stroke(ink, 2.0);
        cards.push(with_stock(
            Item::new("join", join).shape(outline),
            ctx.stock(id).shown,
            ink,
            None,
        ));
    }
    edges.extend(cards);
    edges
}

/// Returns an arrow from one card to a later one on its right.
fn edge(key: String, from: Rect, to: Rect, ink: Color) -> Item {
    let (start, tip) = (from.at(from.width, from.height / 2.0), to.at(-1.0, to.height / 2.0));
    let turned = Point::new(start.x + 34.0, tip.y);
    let track =
        Track::from(start).curve_to(start.offset(18.0, 0.0), turned.offset(-18.0, 0.0), turned);
    track.line_to(tip.offset(-6.0, 0.0)).solid_item(key, ink).shape(arrowhead(tip, 90.0, ink))
}
