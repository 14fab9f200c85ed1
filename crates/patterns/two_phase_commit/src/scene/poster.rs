//! The pattern's picture on the home page: a bank with missing banknotes.

use crate::TwoPhaseCommit;
use crate::checks::balances::{initial_total, total_money};
use crate::engine::record::money;
use lesson::Shot;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Dash, Item, Point, Rect, Shape};

/// Number of banknotes in the picture. Together they stand for one account's initial balance.
const BANKNOTES: i64 = 5;
/// The top left corners of the banknotes. The last ones go missing first.
const STACK: [(f64, f64); 5] =
    [(42.0, 80.0), (78.0, 80.0), (114.0, 80.0), (60.0, 54.0), (96.0, 54.0)];

pub(crate) fn poster(lesson: &TwoPhaseCommit, shot: &Shot<'_, TwoPhaseCommit>) -> Vec<Item> {
    let missing = initial_total(lesson) - total_money(lesson, shot.world);
    let remaining = BANKNOTES - missing * BANKNOTES / lesson.balance.max(1);
    let note = |(index, (x, y)): (i64, (f64, f64))| {
        let frame = Rect::new(x, y, 34.0, 22.0);
        let (paper, item) = (Shape::rect(frame, 3.0), Item::new(format!("note-{index}"), frame));
        if index < remaining {
            item.shape(paper.fill(Color::BANKNOTE).stroke(Color::Ink, 1.2))
                .shape(Shape::centered_label(frame.center(), "$", MIN_FONT_SIZE))
        } else {
            item.shape(paper.stroke(Color::Bad, 1.3).dash(Dash::Dashed))
        }
    };
    let bank = Item::new("bank", Rect::new(22.0, 14.0, 146.0, 105.0)).shapes([
        Shape::path(Point::new(22.0, 42.0), "M0 0l73-28 73 28z").fill(Color::ROOF),
        Shape::rect(Rect::new(28.0, 42.0, 134.0, 68.0), 0.0),
        Shape::rect(Rect::new(28.0, 42.0, 9.0, 68.0), 0.0).fill(Color::WALL),
        Shape::rect(Rect::new(153.0, 42.0, 9.0, 68.0), 0.0).fill(Color::WALL),
        Shape::rect(Rect::new(22.0, 110.0, 146.0, 9.0), 2.0).fill(Color::WALL),
    ]);
    let amount = Shape::text(Point::new(188.0, 64.0), money(missing), 26.0).bold().fit_text(116.0);
    vec![
        bank.children((0..).zip(STACK).map(note)),
        Item::of_text("amount", amount.fill(Color::Bad)),
        Item::of_text("gone", Shape::text(Point::new(188.0, 87.0), "is gone", 15.0).bold()),
    ]
}
