//! The colored status line above the scene (`Scene::verdict_line`), which compares the true stock
//! with each warehouse's record. If the line gets too long, it summarizes the records.

use super::{Accuracy, SceneContext, labels};
use lesson::draw::Color;
use lesson::kit::words::english_list;

/// Length of the line, in characters, above which the records are summarized instead of listed.
pub(super) const VERDICT_MAX: usize = 34;

impl SceneContext<'_> {
    pub(super) fn verdict(&self) -> (String, Color) {
        let short = |stock: i64| labels::amount(stock, 40.0);
        let known = || self.stocks.iter().filter_map(|it| it.shown);
        let each = self.stocks.iter().map(|it| it.shown.map_or("?".to_string(), short));
        let mut records = english_list(&each.collect::<Vec<_>>());
        let start = format!("Stock: {} · Records:", short(self.true_stock));
        if start.chars().count() + 1 + records.chars().count() > VERDICT_MAX {
            records = match (known().min(), known().max()) {
                _ if known().count() < self.stocks.len() => "in conflict".to_string(),
                (Some(least), Some(most)) if least < most => {
                    format!("{} to {}", short(least), short(most))
                }
                (least, _) => format!("all {}", short(least.unwrap_or(0))),
            };
        }
        let count = |accuracy| self.stocks.iter().filter(|it| it.accuracy == accuracy).count();
        let color = if count(Accuracy::Wrong) > 0 {
            Color::Bad
        } else if count(Accuracy::Right) == self.stocks.len() && self.latest().is_some() {
            Color::Answer
        } else {
            Color::MutedText
        };
        (format!("{start} {records}"), color)
    }
}
