//! The report on the latest write or sync, shown in the inset (the scene's explanatory panel). It
//! gives a verdict, such as "newer" or "false conflict", with its reason. For a conflict, it adds
//! the resolution rule and the sum that gives the merged stock. A note says if the stock is wrong.
//!
//! A report is a `Finding`, and is about one of four things:
//!
//! - Conflicting versions, called siblings.
//! - A write that replaced siblings.
//! - A comparison of two version vectors.
//! - The recorded stock next to the true stock.

use super::labels::{TextSpans, amount, width};
use super::{Accuracy, SceneContext, color, cue};
use crate::Resolve;
use crate::engine::algorithm::Line;
use crate::engine::message::{CompareBy, Note};
use crate::engine::record::Tag;
use crate::engine::resolve::merge_movements;
use crate::engine::vectors::CausalOrder;
use crate::engine::version::{Vector, Version, letter, number};
use lesson::draw::Color;
use lesson::draw::text::MIN_FONT_SIZE;
use sim::{Dot, NodeId};

pub(super) enum Finding {
    /// The warehouse holds several versions.
    Conflict(Conflict),
    /// A write has replaced this many siblings.
    SiblingsReplaced(usize),
    /// A received or newly written vector has been compared with the warehouse's previous one.
    Compared(VectorComparison),
    /// There is no comparison to show, or the recorded stock is wrong. The inset shows the recorded
    /// stock beside the true stock.
    StockVsTruth,
}

pub(super) struct Conflict {
    pub(crate) siblings: Vec<Dot>,
    /// "conflict", or "false conflict" if the author of one sibling had read another.
    pub(crate) name: &'static str,
    /// The reason why neither sibling replaces the other.
    pub(crate) reason: TextSpans,
    /// The evidence that two siblings are concurrent. Each pair is a sibling's dot, and a vector
    /// entry in which that sibling has the higher count. The list is empty unless there are exactly
    /// two siblings and their vectors are concurrent.
    pub(crate) larger: Vec<(Dot, NodeId)>,
    /// The resolution rule in words, or the reason why the conflict is false.
    pub(crate) rule: String,
}

pub(super) struct VectorComparison {
    /// The new vector and the old one, each with its label.
    pub(crate) rows: [(String, Vector); 2],
    pub(crate) verdict: (Relation, Color),
    /// The rest of a sentence that starts with the name of the warehouse, such as "keeps its own".
    pub(crate) reason: &'static str,
}

/// The relation of the new vector to the old one.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Relation {
    Newer,
    Older,
    Equal,
}

impl Relation {
    pub(crate) fn word(self) -> &'static str {
        match self {
            Relation::Newer => "newer",
            Relation::Older => "older",
            Relation::Equal => "equal",
        }
    }
}

/// Returns a warehouse and the finding about it. Normally this is the warehouse that last wrote,
/// sent or received a record. If the story's current text names only other warehouses, it is the
/// first one named.
pub(super) fn latest(ctx: &SceneContext<'_>) -> (NodeId, Finding) {
    let Some((id, note)) = ctx.latest() else { return (NodeId(0), Finding::StockVsTruth) };
    // The story may also name a clerk, which has no record.
    let warehouses = || ctx.shot.mentioned_nodes().filter(|it| it.0 < ctx.lesson.warehouses);
    let named = warehouses().find(|it| *it == id).or_else(|| warehouses().next());
    let (story_names_another, id) = (named.is_some_and(|it| it != id), named.unwrap_or(id));
    let id = steady(ctx, id, note);
    let stock = ctx.stock(id);
    let finding = match note {
        _ if stock.siblings().is_some() => Some(Finding::Conflict(conflict(ctx, id))),
        _ if story_names_another || stock.accuracy == Accuracy::Wrong => None,
        Note::Booked(write) if write.gone.len() > 1 => {
            Some(Finding::SiblingsReplaced(write.gone.len()))
        }
        _ => compared(ctx, note).map(Finding::Compared),
    };
    (id, finding.unwrap_or(Finding::StockVsTruth))
}

/// Returns the warehouse to report on after `note`, usually `id`. The large history keeps showing a
/// conflict while syncs reach warehouses that have not heard of it.
fn steady(ctx: &SceneContext<'_>, id: NodeId, note: &Note) -> NodeId {
    let stays = ctx.shot.has_cue(cue::HISTORY) && !matches!(note, Note::Booked(_));
    let mut all = [id].into_iter().chain(ctx.lesson.ids().filter(|_| stays));
    all.find(|it| ctx.stock(*it).siblings().is_some()).unwrap_or(id)
}

fn compared(ctx: &SceneContext<'_>, note: &Note) -> Option<VectorComparison> {
    const NEWER: ((Relation, Color), &str) =
        ((Relation::Newer, Color::Answer), "keeps the newer one");
    let (rows, (verdict, reason)) = match note {
        Note::Booked(write) => {
            let ([old], Some(Tag::Vector(new))) = (write.gone.as_slice(), &write.tag) else {
                return None;
            };
            let old = ctx.shot.notes().iter().rev().skip(1).find_map(|(.., note)| match note {
                Note::Booked(it) if it.dot == *old => Some(&it.tag),
                _ => None,
            });
            let Some(Tag::Vector(old)) = old? else { return None };
            let is_newer = new != old && new.counts.0.covers(&old.counts.0);
            is_newer.then_some(([("new", new), ("old", old)], NEWER))?
        }
        Note::Compared(it) => {
            let (Some(Tag::Vector(received)), Some(Tag::Vector(local))) = (&it.theirs, &it.mine)
            else {
                return None;
            };
            let outcome = match (it.by, it.found) {
                (CompareBy::Sum, CausalOrder::After) => {
                    ((Relation::Newer, Color::Warn), "sees a larger sum")
                }
                (CompareBy::Sum, CausalOrder::Before) => {
                    ((Relation::Older, Color::Warn), "sees a smaller sum")
                }
                (CompareBy::Sum, _) => ((Relation::Equal, Color::Warn), "sees equal sums"),
                (_, CausalOrder::After) => NEWER,
                (_, CausalOrder::Before) => ((Relation::Older, Color::MutedText), "keeps its own"),
                (_, CausalOrder::Same) => {
                    ((Relation::Equal, Color::MutedText), "sees no difference")
                }
                (_, CausalOrder::Concurrent) => return None,
            };
            ([("sent", received), ("own", local)], outcome)
        }
        _ => return None,
    };
    let rows = rows.map(|(label, vector)| (label.to_string(), vector.clone()));
    Some(VectorComparison { rows, verdict, reason })
}

fn conflict(ctx: &SceneContext<'_>, id: NodeId) -> Conflict {
    let (record, lesson, history) = (ctx.stock(id).record, ctx.lesson, ctx.shot.world.history());
    let siblings = record.dots();
    let versions = record.versions();
    let descent = versions.iter().find_map(|new| {
        let was_read = |old: &&&Version| old.dot != new.dot && history.is_past(old.dot, new.dot);
        Some([new, versions.iter().find(was_read)?].map(|it| amount(it.value.stock, 40.0)))
    });
    let name = if descent.is_some() { "false conflict" } else { "conflict" };
    let (mut reason, mut larger) = (Vec::new(), Vec::new());
    if let [a, b] = siblings[..]
        && let (Some(Tag::Vector(left)), Some(Tag::Vector(right))) = (record.tag(a), record.tag(b))
    {
        let entries = |id: NodeId| (left.counts.0.get(id), right.counts.0.get(id));
        let ahead = lesson.ids().find(|id| entries(*id).0 > entries(*id).1);
        let behind = lesson.ids().find(|id| entries(*id).0 < entries(*id).1);
        if let (Some(ahead), Some(behind)) = (ahead, behind) {
            let describe_entry = |dot: Dot, id, sign, end| {
                let ((left, right), entry) = (entries(id), letter(id));
                let version = versions.iter().find(|it| it.dot == dot);
                let text = match version.filter(|_| ctx.shot.has_cue(cue::UNRESOLVED)) {
                    Some(it) => format!("{} ahead in {entry}{end}", number(it.value.stock)),
                    None => format!("{entry}: {left} {sign} {right}{end}"),
                };
                (text, color(id))
            };
            reason = if ctx.shot.has_cue(cue::CHANGES) || ctx.shot.has_cue(cue::NO_ACKS) {
                // These cues mark later parts of a chapter, where the story has already compared
                // the entries, so a short reason is enough.
                vec![("neither is newer".to_string(), Color::MutedText)]
            } else {
                vec![describe_entry(a, ahead, '>', ","), describe_entry(b, behind, '<', "")]
            };
            larger = vec![(a, ahead), (b, behind)];
        }
    }
    if reason.is_empty() {
        reason.push((format!("{} siblings at {}", siblings.len(), letter(id)), Color::MutedText));
    }
    let rule = match lesson.resolve {
        _ if !lesson.is_enabled(Line::MovementsOnce) => "the stocks are added up".to_string(),
        _ if !lesson.is_enabled(Line::SameForAll) => "each warehouse prefers its own".to_string(),
        Resolve::MergeMovements if !history.has_seen_all(id) => {
            format!("start + changes known at {}", letter(id))
        }
        Resolve::MergeMovements => "start + changes on every branch".to_string(),
        Resolve::Priority => format!("Warehouse {} has priority", letter(siblings[0].participant)),
        Resolve::KeepHighest => "the highest stock wins".to_string(),
        Resolve::KeepSiblings => "a person has to decide".to_string(),
    };
    let rule = descent.map_or(rule, |[new, old]| format!("{new} was written on top of {old}"));
    Conflict { siblings, name, reason, larger, rule }
}

/// Returns the calculation that derives the stock at warehouse `id` from its siblings, such as
/// "100 + 20 − 40 = 80". Returns `None` if the siblings are unresolved or no form of the
/// calculation fits in `max_width`.
pub(super) fn calculation(ctx: &SceneContext<'_>, id: NodeId, max_width: f64) -> Option<TextSpans> {
    let (lesson, stock) = (ctx.lesson, ctx.stock(id));
    let (versions, shown) = (stock.record.versions(), amount(stock.shown?, 48.0));
    let result = (format!("= {shown}"), stock.ink());
    let term = |delta: i64, who: NodeId| {
        let sign = if delta < 0 { '−' } else { '+' };
        (format!("{sign} {}", delta.unsigned_abs()), color(who))
    };
    let stocks = |operator: &str| -> TextSpans {
        let piece = |(at, it): (usize, &&Version)| {
            let operator = if at == 0 { "" } else { operator };
            (format!("{operator}{}", number(it.value.stock)), color(it.dot.participant))
        };
        versions.iter().enumerate().map(piece).collect()
    };
    let forms: Vec<TextSpans> = if !lesson.is_enabled(Line::MovementsOnce) {
        vec![[stocks("+ "), vec![result]].concat()]
    } else if lesson.is_enabled(Line::SameForAll) && lesson.resolve == Resolve::MergeMovements {
        let movements = merge_movements(lesson.opening, &versions).movements;
        let each = movements.iter().map(|(dot, delta)| term(*delta, dot.participant)).collect();
        let total = |who: NodeId| {
            let own =
                movements.iter().filter(|(dot, _)| dot.participant == who).map(|(_, delta)| *delta);
            own.reduce(i64::saturating_add).map(|delta| term(delta, who))
        };
        let counted = vec![(format!("+ {} movements", movements.len()), Color::MutedText)];
        let opening = (number(lesson.opening), Color::Ink);
        let framed =
            |terms: TextSpans| [vec![opening.clone()], terms, vec![result.clone()]].concat();
        if ctx.shot.has_cue(cue::CUSTOMERS) {
            let sold: u64 = movements.values().map(|delta| delta.min(&0).unsigned_abs()).sum();
            let formula = format!("{} in stock − {sold} sold {}", opening.0, result.0);
            return Some(vec![(formula, result.1)]);
        }
        [each, lesson.ids().filter_map(total).collect(), counted].map(framed).into()
    } else {
        vec![[stocks("or "), vec![(format!("gives {shown}"), stock.ink())]].concat()]
    };
    forms.into_iter().find(|formula| width(formula, MIN_FONT_SIZE) <= max_width)
}

/// If the stock recorded at warehouse `id` is wrong, returns a note that gives the true stock or
/// the number of oversold items.
pub(super) fn error_note(ctx: &SceneContext<'_>, id: NodeId) -> Option<String> {
    let oversold = amount(ctx.true_stock.saturating_neg(), 48.0);
    (ctx.stock(id).accuracy == Accuracy::Wrong).then(|| match ctx.true_stock {
        -1 => "1 item too many was sold".to_string(),
        ..0 => format!("{oversold} items too many sold"),
        truth => format!("the true stock is {}", amount(truth, 48.0)),
    })
}

/// Returns the color of the card that shows the resolved stock of the siblings at warehouse `id`.
pub(super) fn outcome_color(ctx: &SceneContext<'_>, id: NodeId) -> Color {
    match (ctx.stock(id).shown, ctx.stock(id).accuracy) {
        (None, _) => Color::Warn,
        (_, Accuracy::Pending) => Color::Ink,
        (_, Accuracy::Right) => Color::Answer,
        (_, Accuracy::Wrong) => Color::Bad,
    }
}

impl Finding {
    /// Returns the versions in conflict, if there are any.
    pub(super) fn siblings(&self) -> &[Dot] {
        match self {
            Finding::Conflict(conflict) => &conflict.siblings,
            _ => &[],
        }
    }
}
