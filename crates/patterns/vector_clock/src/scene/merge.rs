//! Draws the result of merging a received copy of the post with a server's own: the "Max of each"
//! row, a sentence such as "No new likes", or a sum in which a like is marked as counted twice.
//!
//! This is the lower half of the inset (the scene's explanatory panel). `compare.rs` draws the
//! upper half, which compares the two version vectors.

use super::cells::{caption, fit_likes, fit_number};
use super::clicks::{Click, HEART_MIN, heart, heart_row, hidden};
use super::compare::ComparisonPanel;
use super::{Accuracy, color, cue};
use crate::Merge;
use crate::engine::algorithm::Line;
use crate::engine::feed::VersionOrder;
use crate::engine::likes::Likes;
use crate::engine::message::{Comparison, MergeAction};
use crate::engine::slot;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape};
use sim::Dot;

pub(super) fn items(panel: &ComparisonPanel<'_, '_>) -> Vec<Item> {
    let Comparison { found, merges, count, .. } = *panel.comparison;
    match (found, merges) {
        _ if panel.ctx.shot.has_cue(cue::COMPARE) => panel.differences(),
        (VersionOrder::Same | VersionOrder::Older, _) if panel.is_misjudged() => {
            panel.sentence(&["Compared by their sums, so it is ignored", "Ignored by its sum"])
        }
        (VersionOrder::Same | VersionOrder::Older, _)
            if !panel.ctx.lesson.is_enabled(Line::OwnEntry) =>
        {
            panel.sentence(&["Nothing looks new, so it is ignored", "Ignored"])
        }
        (VersionOrder::Same | VersionOrder::Older, _) => {
            panel.sentence(&["No new likes, so the count stays", "No new likes"])
        }
        (_, MergeAction::Replaces) => panel.sentence(&["It overwrites its own copy", "Overwrites"]),
        (_, MergeAction::By(Merge::LastWriterWins)) => panel.later_write(),
        (_, MergeAction::By(Merge::Add)) => panel.addition(),
        (_, MergeAction::By(Merge::PerSlotMax | Merge::SetOfUsers)) => {
            let mut items = panel.maximum(count, panel.count_color());
            items.extend(panel.shared_like_note());
            items
        }
    }
}

/// Returns the item key for a like's second heart. A like is drawn twice if both copies contain it.
fn second_key(click: &Click<'_>) -> String {
    format!("{}-again", click.key())
}

fn is_among(click: &Click<'_>, others: &[&Click<'_>]) -> bool {
    others.iter().any(|other| other.index == click.index)
}

impl<'s> ComparisonPanel<'_, 's> {
    fn received(&self) -> Vec<&Click<'s>> {
        self.ctx.clicks_in(&self.comparison.theirs, self.comparison.from)
    }

    fn own(&self) -> Vec<&Click<'s>> {
        self.ctx.clicks_in(&self.comparison.mine, self.id)
    }

    /// Returns the clicks (likes and unlikes) that the merged copy includes. With
    /// `merge=set-of-users`, these are only the likes that are still in the set, at most one per
    /// user.
    fn merged(&self) -> Vec<&Click<'s>> {
        let mut clicks = self.ctx.clicks_in(&self.comparison.clock, self.id);
        if let Likes::Users(users) = &self.ctx.post(self.id).likes {
            clicks.retain(|click| {
                let dot = Dot { participant: click.slot, sequence_number: click.ordinal };
                click.is_like && users.dots(&click.user.to_string()).first() == Some(&dot)
            });
        }
        clicks
    }

    fn count_color(&self) -> Color {
        match self.ctx.accuracy(self.id) {
            Accuracy::Behind => Color::Ink,
            Accuracy::Right => Color::Answer,
            Accuracy::Wrong => Color::Bad,
        }
    }

    /// Returns the resulting like count at the right edge, vertically centered on `y`.
    fn result(&self, y: f64, count: i128, color: Color) -> Item {
        let (margin, max_width, size) = self.ctx.layout.pick((18.0, 88.0, 23.0), (6.0, 51.0, 16.0));
        let start = Point::new(self.frame.right() - margin - max_width, y);
        let text = caption(start, fit_likes(count, max_width), size).fit_text(max_width);
        Item::of_text("result", text.fill(color))
    }

    fn arrow(&self, y: f64) -> Item {
        let frame = Rect::new(self.frame.right() - 138.0, y - 7.0, 22.0, 14.0);
        let arrow = Shape::path(frame.at(1.0, 7.0), "M0 0h20m-6-6l6 6-6 6");
        Item::new("arrow", frame).shape(arrow.stroke(Color::MutedText, 2.0))
    }

    /// Returns a remark below the result.
    fn footnote(&self, text: String) -> Item {
        let end = self.frame.at(
            self.frame.width - self.ctx.layout.pick(18.0, 10.0),
            self.ctx.layout.pick(261.0, 141.0),
        );
        let note =
            Shape::text(end, &text, MIN_FONT_SIZE).anchor(Anchor::End).fill(Color::MutedText);
        Item::of_text(text, note)
    }

    /// Returns the row of the merged vector. In the animation, the larger cell of each column
    /// slides down into this row.
    fn merged_row(&self, top: f64) -> Vec<Item> {
        let clock = &self.comparison.clock;
        self.columns.row("max", clock, &|slot| clock.counts().get(slot) > 0, top, self.row_height)
    }

    /// Shows, for each of the two copies, the likes that only this copy has.
    fn differences(&self) -> Vec<Item> {
        let Comparison { theirs, mine, .. } = self.comparison;
        let layout = &self.ctx.layout;
        // Put an invisible cell of the merged row on the larger cell of each column. When the
        // merged row appears in the next scene, its cells slide down from there.
        let rows = self.merged_row(self.tops[0]).into_iter().zip(self.merged_row(self.tops[1]));
        let larger = rows.zip(&self.columns.slots).map(|((received, own), slot)| {
            hidden(if theirs.counts().get(*slot) > mine.counts().get(*slot) {
                received
            } else {
                own
            })
        });
        let mut items: Vec<Item> = larger.collect();
        let (received, own) = (self.received(), self.own());
        let sides = [(self.comparison.from, &received, &own), (self.id, &own, &received)];
        for (side, (id, clicks, others)) in (0..).zip(sides) {
            let name = layout.pick(
                format!("Known only to {}", slot::server(id)),
                format!("Only {}", slot::code(id)),
            );
            let only: Vec<&Click<'_>> =
                clicks.iter().copied().filter(|it| !is_among(it, others)).collect();
            let side = f64::from(side);
            let (start, area) = if layout.is_wide() {
                let row = self.frame.sub_rect(16.0, 186.0 + 43.0 * side, 300.0, 38.0);
                (row.at(0.0, 19.0), row.sub_rect(200.0, 0.0, 80.0, 38.0))
            } else {
                let row = self.frame.sub_rect(12.0 + 114.0 * side, 106.0, 100.0, 32.0);
                (row.at(0.0, 16.0), row.sub_rect(60.0, 0.0, 36.0, 32.0))
            };
            let label =
                caption(start, &name, layout.pick(14.0, MIN_FONT_SIZE)).fill(Color::MutedText);
            items.push(Item::of_text(format!("only-{name}"), label));
            let hearts = heart_row(&only, area, &|click| click.key());
            if let Some(first) = only.first().filter(|_| hearts.is_empty()) {
                // Without room for them all, one heart gives their number.
                let number = only.len().to_string();
                let ink = color(first.server);
                items.push(heart(
                    first.key(),
                    area.center(),
                    area.height,
                    &number,
                    ink,
                    Dash::Solid,
                ));
            }
            items.extend(hearts);
        }
        items
    }

    /// Shows the entrywise maximum of the two vectors, the hearts of the likes that it includes,
    /// and the resulting like count.
    fn maximum(&self, count: i128, color: Color) -> Vec<Item> {
        let (layout, top) = (&self.ctx.layout, self.tops[2]);
        let mut items = self.merged_row(top);
        // "Max of each" is also the name of another merge rule than the set.
        let name = match self.ctx.lesson.merge {
            Merge::SetOfUsers => "Merged",
            _ => layout.pick("Max of each", "Max"),
        };
        items.push(self.row_name(2, name));
        let below = top + self.row_height + 6.0;
        let is_beside = self.is_short || !layout.is_wide();
        let y = if is_beside { top + self.row_height / 2.0 } else { below + 19.0 };
        items.push(self.result(y, count, color));
        if !layout.is_wide() {
            return items;
        }
        items.push(self.arrow(y));
        let clicks = self.merged();
        let of_slot =
            |slot| clicks.iter().copied().filter(|it| it.slot == slot).collect::<Vec<_>>();
        if self.is_short && self.columns.slots.iter().all(|slot| of_slot(*slot).len() <= 2) {
            for (slot, cell) in self.columns.cells(below, 38.0) {
                let area = Rect::around(cell.center(), 54.0, 38.0);
                items.extend(heart_row(&of_slot(slot), area, &|click| click.key()));
            }
        } else {
            let area = Rect::new(self.frame.x + 12.0, below, self.frame.width - 152.0, 38.0);
            items.extend(heart_row(&clicks, area, &|click| click.key()));
        }
        items
    }

    /// Returns a remark on the first like that both copies contain, if the story asks for it.
    fn shared_like_note(&self) -> Option<Item> {
        let (received, own) = (self.received(), self.own());
        let user = own.iter().find(|click| is_among(click, &received))?.user;
        let text = self.ctx.layout.pick(format!("{user} counts once"), format!("{user} once"));
        self.ctx.shot.has_cue(cue::SAFE_MERGE).then(|| self.footnote(text))
    }

    /// Shows the first of `wordings` that fits, as a sentence about the server's action, and the
    /// resulting like count.
    fn sentence<S: AsRef<str>>(&self, wordings: &[S]) -> Vec<Item> {
        let (layout, frame) = (&self.ctx.layout, self.frame);
        let (indent, size, max_width) = layout
            .pick((16.0, 14.0, frame.width - 32.0), (12.0, MIN_FONT_SIZE, frame.width - 80.0));
        let text = first_fitting(wordings, size, max_width);
        let start = frame.at(indent, layout.pick(200.0, 121.0));
        let y = frame.y + layout.pick(243.0, 121.0);
        let mut items = vec![
            Item::of_text(text, caption(start, text, size)),
            self.result(y, self.comparison.count, self.count_color()),
        ];
        if layout.is_wide() {
            items.push(self.arrow(y));
            // Draw hearts only if their number equals the like count, because they would mislead
            // otherwise.
            let clicks = self.merged();
            if clicks.len() as i128 == self.comparison.count {
                let area = Rect::new(frame.x + 12.0, y - 19.0, frame.width - 152.0, 38.0);
                items.extend(heart_row(&clicks, area, &|click| click.key()));
            }
        }
        items
    }

    fn later_write(&self) -> Vec<Item> {
        let mut wordings = vec!["Later write wins".to_string()];
        if let Likes::Register(Some(register)) = &self.ctx.post(self.id).likes {
            wordings.insert(0, format!("It keeps the later write, from {}", register.written));
        }
        self.sentence(&wordings)
    }

    /// Shows the sum of the two like counts under `merge=add`, as one heart per like. Falls back to
    /// digits if the hearts do not fit, do not match the counts, or are all on the received side.
    fn addition(&self) -> Vec<Item> {
        let Comparison { had: own_count, count, .. } = *self.comparison;
        let (layout, frame) = (&self.ctx.layout, self.frame);
        let (received, own) = (self.received(), self.own());
        let (indent, operator_width, largest) = layout.pick((16.0, 28.0, 46.0), (8.0, 17.0, 30.0));
        let area = frame.sub_rect(
            indent,
            layout.pick(188.0, 100.0),
            frame.width - layout.pick(126.0, 72.0),
            largest,
        );
        let y = area.center().y;
        let mut items = vec![self.result(y, count, self.count_color())];
        if self.ctx.accuracy(self.id) == Accuracy::Wrong && self.ctx.expected_count() < 1_000 {
            let given = self.ctx.expected_count();
            let label = self.ctx.expected_label();
            let text = layout.pick(format!("{label}: {given}"), format!("{given} given"));
            items.push(self.footnote(text));
        }
        let hearts = (received.len() + own.len()) as f64;
        let pitch = ((area.width - 2.0 * operator_width) / hearts).min(largest);
        let counts_match_clicks =
            own.len() as i128 == own_count && received.len() as i128 == count - own_count;
        let size = layout.pick(22.0, 16.0);
        if !counts_match_clicks || pitch < HEART_MIN || own.is_empty() {
            let sum = format!(
                "{} + {} =",
                fit_number(count - own_count, 50.0),
                fit_number(own_count, 50.0)
            );
            let sum = Shape::centered_label(area.at(area.width - 4.0, largest / 2.0), sum, size);
            items.push(Item::of_text("sum", sum.anchor(Anchor::End).fit_text(area.width - 4.0)));
            return items;
        }
        let mut x = area.right() - 2.0 * operator_width - hearts * pitch;
        let mut marks = Vec::new();
        let operands = [("+", &received, &own), ("=", &own, &received)];
        for (index, (operator, clicks, others)) in operands.into_iter().enumerate() {
            for click in clicks {
                let center = Point::new(x + pitch / 2.0, y);
                let is_shared = is_among(click, others);
                let key = if is_shared && index > 0 { second_key(click) } else { click.key() };
                if is_shared {
                    let frame = Rect::around(center, pitch - 1.0, pitch - 1.0);
                    let mark = Shape::rect(frame, pitch / 5.0).tinted(Color::Bad);
                    items.push(Item::new(format!("mark-{key}"), frame).shape(mark).into_backdrop());
                    marks.push(frame);
                }
                items.push(click.heart(key, center, (0.86 * pitch).max(HEART_MIN)));
                x += pitch;
            }
            items.push(Item::of_text(
                operator,
                Shape::centered_label(Point::new(x + operator_width / 2.0, y), operator, size),
            ));
            x += operator_width;
        }
        items.extend(self.same_like_label(&marks));
        items
    }

    /// Returns the label "same like" with lines to the first and the last of `marks`, which are the
    /// frames of the hearts that appear in both copies.
    fn same_like_label(&self, marks: &[Rect]) -> Option<Item> {
        let (first, last) = (marks.first()?, marks.last()?);
        let (left, right) = (first.center().x, last.center().x);
        let y = self.frame.y + self.ctx.layout.pick(256.0, 137.0);
        let text = if marks.len() > 2 { "same likes" } else { "same like" };
        let text = Shape::centered_label(Point::new((left + right) / 2.0, y), text, MIN_FONT_SIZE);
        let item = Item::of_text("same", text.fill(Color::Bad));
        let (start, end) = (item.bounds.x - 5.0, item.bounds.right() + 5.0);
        let hook = |x: f64, to: f64| {
            let corners = [Point::new(x, first.bottom()), Point::new(x, y), Point::new(to, y)];
            Shape::line(&corners).stroke(Color::Bad, 1.5)
        };
        Some(if left < start { item.shapes([hook(left, start), hook(right, end)]) } else { item })
    }
}
