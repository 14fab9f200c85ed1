//! Words the reason for each arrow of the inset.

use super::color_of;
use super::order::{Order, ends};
use crate::checks::dependencies::{Dependency, Reason};
use crate::checks::history::History;
use crate::engine::protocol::ANA;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, Rect, Shape};
use pieces::scene::Grid;

/// The width of the longest reason.
pub(crate) const WIDTH: f64 = 196.0;
/// More arrows than this get no words.
pub(crate) const ARROWS_MAX: usize = 4;

pub(crate) fn items(order: &Order, history: &History, area: Rect) -> Vec<Item> {
    if order.arrows.is_empty() {
        let hint = ["Arrows, if any, show who", "has to go first, and why."].map(String::from);
        let lines = two_lines(hint, area).map(|line| line.fill(Color::MutedText));
        return vec![Item::new("hint", area).shapes(lines)];
    }
    let grid = Grid::new(area, 1, order.arrows.len(), 0.0);
    let reason = |(index, arrow): (usize, &Dependency)| {
        let frame = grid.cell(index);
        let color = color_of(ends(arrow)[0].clerk);
        let item = Item::new(format!("reason-{index}: {arrow}"), frame);
        if order.arrows.len() > 2 {
            let at = frame.at(0.0, frame.height / 2.0 + 4.0);
            return item
                .shape(Shape::text(at, short(order, history, arrow), MIN_FONT_SIZE).fill(color));
        }
        let [claim, detail] = two_lines(long(order, history, arrow), frame);
        item.shapes([claim.bold().fill(color), detail])
    };
    order.arrows.iter().enumerate().map(reason).collect()
}

fn two_lines([first, second]: [String; 2], frame: Rect) -> [Shape; 2] {
    let line =
        |words, y: f64| Shape::text(frame.at(0.0, frame.height / 2.0 + y), words, MIN_FONT_SIZE);
    [line(first, -4.0), line(second, 13.0)]
}

fn long(order: &Order, history: &History, arrow: &Dependency) -> [String; 2] {
    let Dependency { first, then, row, reason } = *arrow;
    if reason == Reason::Locked {
        return match order.arrows.iter().find(|it| it.first == then) {
            Some(held) if !order.undone.is_empty() => {
                [format!("{then} had locked {}", held.row), format!("and needed {row}")]
            }
            _ if order.is_past => {
                [format!("{then} waited for {first},"), format!("who had locked {row}")]
            }
            _ => [format!("{then} waits for {first},"), format!("who has locked {row}")],
        };
    }
    let actor = if reason == Reason::Missed { first } else { then };
    let deed = deed(history, arrow);
    if order.explains_abort {
        return [format!("{actor}'s snapshot"), deed];
    }
    let pronoun = if actor.clerk == ANA { "she" } else { "he" };
    [format!("{first} before {then}:"), format!("{pronoun} {deed}")]
}

fn short(order: &Order, history: &History, arrow: &Dependency) -> String {
    let Dependency { first, then, row, reason } = *arrow;
    match reason {
        Reason::Locked if order.undone.is_empty() && !order.is_past => {
            format!("{then} needs a lock on {row}")
        }
        Reason::Locked => format!("{then} needed a lock on {row}"),
        Reason::Missed => format!("{first} {}", deed(history, arrow)),
        Reason::Replaced | Reason::Saw => format!("{then} {}", deed(history, arrow)),
    }
}

/// Returns a phrase such as "missed Ana's adults = 5".
fn deed(history: &History, &Dependency { first, then, row, reason }: &Dependency) -> String {
    let (verb, writer) = match reason {
        Reason::Missed => ("missed", then),
        Reason::Saw => ("saw", first),
        Reason::Replaced | Reason::Locked => ("replaced", first),
    };
    let version = if reason == Reason::Saw {
        // The read may instead have seen a later writer's version.
        history.get(then).and_then(|it| it.last_read(row)).filter(|it| it.writer == Some(writer))
    } else {
        let last =
            history.get(writer).and_then(|it| it.writes.iter().rfind(|it| it.write.row == row));
        last.map(|it| it.write.new)
    };
    match version {
        Some(version) => format!("{verb} {writer}'s {row} = {}", version.count()),
        None => format!("{verb} {writer}'s {row}"),
    }
}
