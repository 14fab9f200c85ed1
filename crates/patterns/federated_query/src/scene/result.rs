//! The query result as the portfolio manager's screen shows it: which rows appear, their values and
//! highlight colors, and whether the result counts as wrong or out of date.

use super::SceneContext;
use super::format::price;
use crate::engine::answer::{Answer, Read};
use crate::engine::prices::cents;
use crate::engine::relation::Value;
use crate::{Asked, Moment, Workload};
use lesson::draw::Color;
use lesson::kit::words::dollars;
use sim::Span;

/// The result that the manager sees.
pub(super) struct ShownResult<'s> {
    pub(super) answer: &'s Answer,
    /// Whether the result is wrong or incomplete without a warning.
    pub(super) is_wrong: bool,
}

/// A row on the screen.
pub(super) struct Row {
    /// The color of the row's source.
    pub(super) color: Color,
    pub(super) name: String,
    /// A secondary value, such as the number of shares. It is omitted when space is short.
    pub(super) detail: String,
    pub(super) value: String,
    /// The age of the row's price when the result was computed. A row without a price uses the age
    /// of its oldest input.
    pub(super) age: Option<Span>,
    /// The highlight color. It is red if the row has a misread price, and amber if the result
    /// reports its source as too old. Otherwise it is green if the source has replicas and the row
    /// came from the primary. A row whose price has jumped (`is_stale`) is never green.
    pub(super) highlight: Option<Color>,
    /// Whether the row's price has jumped since it was read. The manager cannot see this.
    pub(super) is_stale: bool,
}

impl<'s> ShownResult<'s> {
    /// Returns the manager's last result, or `None` while she waits for the result of her latest
    /// query. The burst workload is an exception. It sends all queries at once, so each result is
    /// shown until the next one arrives.
    pub(super) fn of(ctx: &SceneContext<'s>) -> Option<ShownResult<'s>> {
        let (lesson, manager) = (ctx.lesson, ctx.manager()?);
        let awaits_latest = manager.open.contains_key(&manager.queries_sent);
        let is_current = !awaits_latest || lesson.workload == Workload::Burst;
        let answer = manager.last.as_deref().filter(|_| is_current)?;
        Some(ShownResult { answer, is_wrong: lesson.is_wrong(answer, ctx.shot.world.history()) })
    }

    /// Returns up to `count` rows from the start of the result, and the number of rows omitted. The
    /// holding that the story follows is always included: if it is not among those rows, its row
    /// replaces the last one.
    pub(super) fn rows(&self, ctx: &SceneContext<'s>, count: usize) -> (Vec<Row>, usize) {
        let all = self.answer.rows.rows();
        let count = count.min(all.len());
        let mut indices: Vec<usize> = (0..count).collect();
        let followed = ctx.lesson.shown.get(usize::from(ctx.lesson.last_feed())).cloned().flatten();
        if let Some(symbol) = followed.filter(|_| ctx.lesson.is_sellable())
            && let Some(index) = all.iter().position(|row| row[0] == Value::Text(symbol.clone()))
            && let Some(last) = indices.last_mut()
        {
            *last = index.max(*last);
        }
        let rows = indices.into_iter().map(|index| self.row(ctx, index));
        (rows.collect(), all.len() - count)
    }

    fn row(&self, ctx: &SceneContext<'s>, index: usize) -> Row {
        let (answer, lesson) = (self.answer, ctx.lesson);
        let cell =
            |name: &str| Some(&answer.rows.rows()[index][answer.rows.schema().find(name).ok()?]);
        let cell_cents = |name: &str| cell(name).and_then(cents).unwrap_or(0);
        let cell_text = |name: &str| match cell(name) {
            Some(Value::Text(text)) => text.to_string(),
            _ => format!("No {name}"),
        };
        let (count, worth) =
            (|name: &str| cell_cents(name) / 100, || dollars(cell_cents("value") / 100));
        let (name, detail, value) = match lesson.query {
            Asked::Holdings => (
                cell_text("symbol"),
                format!("{} ×", count("quantity")),
                price(cell_cents("price")),
            ),
            Asked::Sectors => (cell_text("sector"), String::new(), worth()),
            Asked::Limits => (cell_text("name"), String::new(), worth()),
            Asked::Movers => (cell_text("symbol"), "moved".to_string(), price(cell_cents("moved"))),
            Asked::Largest => {
                let shares = format!("{} shares", count("quantity"));
                (cell_text("symbol"), format!("client {}", count("client_id")), shares)
            }
            Asked::Crowded => {
                let mean = (cell_cents("mean") + 5) / 10;
                let mean = format!("avg {}.{}", mean / 10, mean % 10);
                (cell_text("symbol"), format!("{} ×", count("positions")), mean)
            }
        };
        let read = answer.reads_of(index).min_by_key(|it| (!lesson.is_feed(it.source), it.as_of));
        let highlight = |read: &Read| {
            if answer.stale.contains(&read.source) {
                Some(Color::Warn)
            } else {
                (lesson.replicas > 1 && lesson.replica_of(read.from) == 0).then_some(Color::Answer)
            }
        };
        let is_stale = read.is_some_and(|it| ctx.has_jumped(it.source, it.version));
        let highlight = read.and_then(highlight).filter(|it| !is_stale || *it == Color::Warn);
        let is_misread = answer.reads_of(index).any(|it| lesson.misread_feed() == Some(it.source));
        Row {
            color: read.map_or(Color::ThinLine, |it| ctx.color(it.source)),
            name,
            detail,
            value,
            age: read.map(|it| answer.finished_at.since(it.as_of)),
            highlight: is_misread.then_some(Color::Bad).or(highlight),
            is_stale,
        }
    }

    /// Returns whether the result uses an outdated price. A price is outdated if it was replaced
    /// more than one replication lag before the query arrived. Always false if the query reads an
    /// earlier snapshot on purpose.
    pub(super) fn is_behind(&self, ctx: &SceneContext<'s>) -> bool {
        let is_behind = |read: &Read| {
            let (_, replaced) = ctx.shot.world.history().validity(read.source, read.version);
            replaced < self.answer.started_at
                && self.answer.started_at.since(replaced) > ctx.lesson.lag
        };
        ctx.lesson.cut == Moment::Latest && self.answer.reads.iter().any(is_behind)
    }
}
