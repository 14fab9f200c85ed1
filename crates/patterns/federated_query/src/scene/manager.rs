//! Draws the portfolio manager and her speech bubble, in which she comments on a result or a sale.

use super::SceneContext;
use super::format::price;
use super::result::ShownResult;
use crate::engine::cast::MANAGER;
use crate::engine::message::Note;
use crate::text::short_duration;
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Item, Point, Shape};

const COLOR: Color = Color::Id(3);

/// The manager's speech bubble and facial expression.
pub(super) struct Speech {
    pub(super) text: String,
    /// A line for layouts without a speech bubble. Set only if the manager is selling or has sold
    /// shares, has given up on a query, or if her laptop is crashed or paused.
    pub(super) summary: Option<String>,
    pub(super) color: Color,
    pub(super) mood: Mood,
}

impl Speech {
    fn new(text: impl Into<String>, color: Color, mood: Mood) -> Speech {
        Speech { text: text.into(), summary: None, color, mood }
    }

    fn with_summary(self, line: String) -> Speech {
        Speech { summary: Some(line), ..self }
    }
}

/// Returns the manager's remark on her latest `Note`, or on her crashed or paused laptop.
pub(super) fn speech<'s>(
    ctx: &SceneContext<'s>,
    shown: Option<&ShownResult<'s>>,
) -> Option<Speech> {
    if let Some((word, color, _)) = things::outage_label(ctx.shot.status(MANAGER)) {
        let line = format!("The manager's laptop has {word}");
        return Some(
            Speech::new(format!("My laptop has {word}."), color, Mood::Sad).with_summary(line),
        );
    }
    let open = ctx.manager()?.open.len();
    let (.., note) = ctx.shot.notes().iter().rev().find(|(_, node, _)| *node == MANAGER)?;
    Some(match note {
        Note::Sells { shares, symbol, expected } => {
            let order = format!("Sell {shares} {symbol} at {}", price(*expected));
            Speech::new(format!("{order}!"), Color::Ink, Mood::Plain).with_summary(order)
        }
        Note::Sold { shares, expected, paid, .. } => sale_speech((expected - paid) * shares, *paid),
        Note::NothingToSell => Speech::new("I have no price to sell at.", Color::Warn, Mood::Plain),
        Note::GaveUp { number } => {
            let line = format!("Query {number} got no result");
            let screen = shown.map(|it| format!("\nI still see result {}.", it.answer.number));
            let screen = screen.unwrap_or_default();
            Speech::new(format!("{line}.{screen}"), Color::Bad, Mood::Sad).with_summary(line)
        }
        _ if open > 1 => Speech::new(format!("{open} queries are open."), Color::Ink, Mood::Plain),
        _ => result_speech(ctx, shown?)?,
    })
}

fn sale_speech(loss: i64, paid: i64) -> Speech {
    let (amount, paid) = (price(loss.abs()), price(paid));
    let (direction, color, mood) = match loss {
        0 => {
            let speech =
                Speech::new("I got the price\nthat my screen showed.", Color::Ink, Mood::Glad);
            return speech.with_summary(format!("Sold at {paid}, as shown"));
        }
        1.. => ("less", Color::Bad, Mood::Sad),
        _ => ("more", Color::Warn, Mood::Plain),
    };
    Speech::new(format!("I got {amount} {direction}\nthan my screen showed!"), color, mood)
        .with_summary(format!("Sold at {paid}: {amount} {direction}"))
}

fn result_speech<'s>(ctx: &SceneContext<'s>, shown: &ShownResult<'s>) -> Option<Speech> {
    let latency = short_duration(*ctx.shot.world.history().stats.latencies.last()?);
    Some(if !shown.answer.missing.is_empty() {
        Speech::new("At least I can see\nwhat is missing.", Color::Warn, Mood::Plain)
    } else if !shown.answer.stale.is_empty() {
        Speech::new("The result says that\nits data is too old.", Color::Warn, Mood::Plain)
    } else if shown.is_wrong || shown.is_behind(ctx) {
        Speech::new(
            format!("The result took {latency}.\nIt looks fine to me."),
            Color::Ink,
            Mood::Glad,
        )
    } else {
        Speech::new(format!("I got my result\n{latency} after I asked."), Color::Ink, Mood::Glad)
    })
}

pub(super) fn figure(feet: Point, name: &str, mood: Mood) -> Item {
    let mut person = things::person("manager", feet, name, (COLOR, Outfit::Casual), mood);
    person.shapes.insert(0, Shape::path(feet, "M-17-22v-17a17 17 0 0 1 34 0v17z").fill(COLOR));
    person
}

pub(super) fn items(ctx: &SceneContext<'_>, speech: Option<&Speech>) -> Vec<Item> {
    let layout = &ctx.layout;
    let name = if layout.is_narrow() { "" } else { "Manager" };
    let mood = speech.map_or(Mood::Plain, |it| it.mood);
    let mut person = figure(layout.feet, name, mood);
    if layout.is_narrow() {
        person.shapes.retain(|shape| shape.as_text().is_none());
        person.bounds.height = 56.0;
        return vec![person.node(MANAGER)];
    }
    let bubble =
        |it: &Speech| things::bubble("bubble", layout.bubble, &it.text, it.color, Tail::Left);
    [person.node(MANAGER)].into_iter().chain(speech.map(bubble)).collect()
}
