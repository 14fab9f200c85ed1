//! Draws the panel "The lease over time", which shows who held the lease when. It has a time axis
//! with ticks, a limited number of bars, and marks for pauses, crashes and the safety margin. A
//! conclusion follows below the bars, such as "The pause outlasted the lease".
//!
//! The panel has two rows of bars on one time axis. The upper row shows when each holder uses the
//! lease. The lower row shows when the coordinators reserve the lease. The period that a bar
//! covers, in either row, is called a term. A vertical line, the needle, marks the current moment.

use super::labels::{bold, fitting, seconds};
use super::terms::{self, Term};
use super::{SceneContext, color, cue};
use crate::text::node;
use lesson::draw::text::{MIN_FONT_SIZE, width};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, Sign, things};
use lesson::kit::names::letter;
use sim::{NodeId, Time};

/// Maximum number of terms that are drawn. The oldest ones are left out.
const TERMS_MAX: usize = 16;
/// Vertical distance between the holders' row and the coordinators' row.
const GAP: f64 = 4.0;

struct Timeline<'t> {
    ctx: &'t SceneContext<'t>,
    terms: &'t [Term],
    /// The terms of the upper row, in which a holder uses the lease.
    held: Vec<&'t Term>,
    /// The area of the upper row, which shows the holders' terms.
    row: Rect,
    from: Time,
    to: Time,
}

pub(super) fn item(ctx: &SceneContext<'_>) -> Option<Item> {
    let (frame, length, now) = (ctx.layout.timeline?, ctx.lease.lease.0, ctx.shot.now());
    let mut terms = terms::recent(ctx.lease, ctx.shot);
    let is_early = ctx.shot.has_cue(cue::GRADUAL) && ctx.store().highest == 0;
    let is_hidden = is_early && !ctx.shot.has_cue(cue::TIMELINE);
    if is_hidden || (terms.is_empty() && now.0 < length) {
        return None;
    }
    let latest = terms.iter().map(|it| it.to.0).filter(|to| *to < u64::MAX).max().unwrap_or(length);
    let to = if ctx.is_live() {
        // The axis scrolls evenly, instead of jumping at each renewal.
        Time((now.0 + length).max(length * 5 / 2))
    } else {
        Time(latest.clamp(now.0 + length / 25, now.0 + 2 * length))
    };
    let from = Time(to.0.saturating_sub(length * 5 / 2));
    terms.retain(|term| term.to > from);
    // Keep the keys of old bars stable from scene to scene. A key includes `start_event`, which
    // keeps changing for a long term because `terms::recent` looks back only a limited time.
    terms.iter_mut().filter(|term| term.from < from).for_each(|term| term.start_event = 0);
    let terms = &terms[terms.len().saturating_sub(TERMS_MAX)..];

    let is_short = frame.height < 100.0;
    let (height, pitch) = (20.0, 20.0 + GAP);
    let top = if is_short { 3.0 } else { frame.height / 2.0 - height - 2.0 };
    let row = frame.sub_rect(96.0, top, frame.width - 108.0, height);
    let held = terms.iter().filter(|it| it.is_holder_side()).collect();
    let timeline = Timeline { ctx, terms, held, row, from, to };
    let (result, ink) = timeline.conclusion();
    let border = if timeline.overlaps().is_empty() { Color::ThinLine } else { Color::Bad };
    let mut inset = things::titled_panel("inset", frame, "The lease over time", border);
    if is_short {
        inset.shapes.truncate(1);
    }
    let name = |text: &str, dy: f64| {
        Shape::text(frame.at(12.0, top + height / 2.0 + 5.0 + dy), text, MIN_FONT_SIZE)
    };
    let coordinators = if ctx.lease.coordinators() > 1 { "Reserved ×3" } else { "Reserved" };
    let bars = timeline.bars();
    let needs_legend = bars.iter().any(|it| it.key.starts_with("margin") && it.texts().is_empty());
    inset = inset.shapes([name("Used by", 0.0), name(coordinators, pitch)]).children(bars);
    if !is_short {
        let line = Shape::text(frame.at(12.0, frame.height - 11.0), result, 15.5).bold().fill(ink);
        inset = inset
            .children(timeline.axis())
            .children(needs_legend.then(|| legend(frame)))
            .children(timeline.annotations())
            .child(Item::of_text("result", line.fit_text(frame.width - 22.0)));
    }
    let needle = Rect::new(timeline.x(now) - 1.0, row.y - 2.0, 2.0, 2.0 * pitch);
    Some(inset.child(layer("needle", needle).shape(Shape::rect(needle, 1.0).flat_fill(Color::Ink))))
}

/// Returns a legend for the safety margin, placed beside the title. It is used when a margin bar is
/// too short to contain its own label.
fn legend(frame: Rect) -> Item {
    let word = bold(frame.at(frame.width - 12.0, 22.0), "margin", Color::Warn, Anchor::End);
    let swatch = Shape::rect(frame.sub_rect(frame.width - 82.0, 11.0, 18.0, 12.0), 3.0);
    Item::of_text("legend", word).shape(swatch.tinted(Color::Warn).stroke(Color::Warn, 0.8))
}

/// Returns an item that may overlap others, as bars on one row do.
fn layer(key: impl Into<String>, bounds: Rect) -> Item {
    Item::new(key, bounds).into_backdrop()
}

impl Timeline<'_> {
    fn x(&self, time: Time) -> f64 {
        let share = time.min(self.to).since(self.from).0 as f64 / self.to.since(self.from).0 as f64;
        self.row.x + self.row.width * share
    }

    /// Returns the baseline of the labels below the two rows.
    fn axis_y(&self) -> f64 {
        self.row.bottom() + GAP + self.row.height + 16.0
    }

    /// Returns the part of the holders' row between two moments.
    fn rect_between(&self, from: Time, to: Time) -> Rect {
        Rect { x: self.x(from), width: self.x(to.max(from)) - self.x(from), ..self.row }
    }

    fn overlaps(&self) -> Vec<(Time, Time)> {
        terms::overlaps(&self.held).into_iter().filter(|(_, to)| *to > self.from).collect()
    }

    fn bars(&self) -> Vec<Item> {
        let mut bars = Vec::new();
        for held in self.held.iter().rev().take(2) {
            let end = terms::reserved_until(self.ctx.lease, self.terms, held);
            let Some(end) = end.filter(|end| *end > held.to) else { continue };
            let rect = self.rect_between(held.to, end);
            let bar = layer(format!("margin-{}-{}", held.by.0, held.start_event), rect);
            let outline = Shape::rect(rect, 4.0).tinted(Color::Warn).stroke(Color::Warn, 0.8);
            let word = fitting(&["margin"], rect.width - 2.0);
            let word = Shape::centered_label(rect.center(), word, MIN_FONT_SIZE).fill(Color::Warn);
            bars.push(bar.shapes([outline, word]));
        }
        let coordinators = self.ctx.lease.coordinators();
        for term in self.terms {
            let mut rect = self.rect_between(term.from, term.to);
            if !term.is_holder_side() {
                let lane = f64::from(term.by.0 - self.ctx.lease.nodes);
                rect.height /= f64::from(coordinators);
                rect.y += self.row.height + GAP + lane * rect.height;
            }
            bars.push(self.bar(term, rect));
        }
        for (from, to) in self.overlaps() {
            let rect = self.rect_between(from, to);
            let outline = Shape::rect(Rect { width: rect.width.max(3.0), ..rect }, 2.0);
            let key = format!("overlap-{}", bars.len());
            bars.push(layer(key, rect).shape(outline.flat_fill(Color::Bad)));
        }
        // A label that a later bar covers is left out.
        for index in 0..bars.len() {
            let (bar, above) = bars[index..].split_at_mut(1);
            bar[0].shapes.retain(|shape| {
                let covered = |it: Rect| above.iter().any(|other| other.bounds.overlaps(it));
                shape.as_text().is_none_or(|it| !it.content.is_empty() && !covered(it.bounds()))
            });
        }
        bars
    }

    fn bar(&self, term: &Term, rect: Rect) -> Item {
        let ink = term.holder.map_or(Color::Warn, color);
        let used = Rect { width: self.rect_between(term.from, term.end()).width, ..rect };
        let names = term.holder.map_or(vec!["waits".to_string()], |holder| {
            vec![node(holder), letter(holder.0).to_string()]
        });
        // Put the name before or after the needle, so that the needle never crosses it.
        let needle = self.x(self.ctx.shot.now()).clamp(used.x, used.right());
        let (before, after) = (needle - used.x, used.right() - needle);
        let (left, max_width) =
            if before >= after.min(60.0) { (used.x, before) } else { (needle, after) };
        let name = if rect.height < 20.0 { "" } else { fitting(&names, max_width - 7.0) };
        let planned = Shape::rect(rect, 4.0).hollow().stroke(ink, 1.0).dash(Dash::Dashed);
        let bolt = term.crash.map(|_| used.at(used.width + 7.0, used.height / 2.0));
        let bolt = bolt.map(|at| Sign::Bolt.shape(at, Color::Bad, 0.04 * rect.height));
        layer(format!("term-{}-{}", term.by.0, term.start_event), rect)
            .shapes([planned, Shape::rect(used, 4.0).tinted(ink).stroke(ink, 1.3)])
            .shape(bold(Point::new(left + 5.0, used.center().y + 5.0), name, ink, Anchor::Start))
            .shapes(bolt)
    }

    fn ticks(&self) -> Vec<Item> {
        // Use fewer ticks when their labels are long: late in a run, or with a short lease, whose
        // labels have decimals.
        let has_short_labels = self.to.0 < 100_000_000 && self.ctx.lease.lease.0 >= 3_000_000;
        let max_ticks = if has_short_labels && self.row.width > 200.0 {
            7
        } else if has_short_labels {
            6
        } else {
            3
        };
        let mut steps = (5..12).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
        let length = self.to.since(self.from).0;
        let step = steps.find(|step| length / step < max_ticks).unwrap_or(length);
        let mut ticks: Vec<Item> = Vec::new();
        for time in (self.from.0.div_ceil(step)..=self.to.0 / step).map(|count| count * step) {
            let whole = format!("{} s", time / 1_000_000);
            let text = if step < 1_000_000 && time % 1_000_000 > 0 {
                format!("{}.{} s", time / 1_000_000, time / 100_000 % 10)
            } else {
                whole
            };
            let at = Point::new(self.x(Time(time)), self.axis_y());
            let label =
                Shape::text(at, text, MIN_FONT_SIZE).anchor(Anchor::Middle).fill(Color::MutedText);
            let tick = Item::of_text(format!("tick-{time}"), label);
            let is_free = ticks.last().is_none_or(|last| !last.bounds.overlaps(tick.bounds));
            if is_free && tick.bounds.right() < self.row.right() + 10.0 {
                ticks.push(tick);
            }
        }
        ticks
    }

    /// Finds a pause that began while the paused node was using the lease. Searches the newest
    /// terms first, and considers only each node's latest pause. Returns the node, the start of the
    /// pause, its end (or the current time if it is not over), and the term.
    fn pause(&self) -> Option<(NodeId, Time, Time, &Term)> {
        self.held.iter().rev().find_map(|held| {
            let (from, to) = self.ctx.pause(held.by)?;
            let to = to.unwrap_or(self.ctx.shot.now());
            (held.from <= from && from < held.end()).then_some((held.by, from, to, *held))
        })
    }

    /// Returns a label centered on `at`, shifted left if needed to stay inside the inset.
    fn label(&self, key: &str, at: Point, text: &str, ink: Color) -> Item {
        let x = at.x.min(self.row.right() + 8.0 - width(text, MIN_FONT_SIZE) / 2.0);
        Item::of_text(key, bold(Point::new(x, at.y), text, ink, Anchor::Middle))
    }

    /// Returns the time axis below the bars: the "now" label, and the ticks that do not collide
    /// with it.
    fn axis(&self) -> Vec<Item> {
        let at = Point::new(self.x(self.ctx.shot.now()), self.axis_y());
        let now = self.label("now", at, "now", Color::Ink);
        let mut items = self.ticks();
        items.retain(|tick| !tick.bounds.overlaps(now.bounds.grown(5.0)));
        items.push(now);
        items
    }

    /// Returns the labels above the bars, which mark a holder's pause or, if there is none, its
    /// crash.
    fn annotations(&self) -> Vec<Item> {
        let Some((who, from, to, _)) = self.pause().filter(|it| it.2 > self.from) else {
            let crashed = self.held.iter().rfind(|it| it.crash.is_some() && it.end() > self.from);
            let label = |term: &&Term| {
                let at = Point::new(self.x(term.end()) + 7.0, self.row.y - 5.0);
                self.label("crashed", at, "crash", Color::Bad)
            };
            return crashed.map(label).into_iter().collect();
        };
        let band = Rect { y: self.row.y - 5.0, height: 3.0, ..self.rect_between(from, to) };
        let at = Point::new(band.center().x, self.row.y - 9.0);
        let text = self.label("paused", at, &format!("pause of {}", node(who)), Color::Warn);
        vec![layer("pause", band).shape(Shape::rect(band, 1.5).flat_fill(Color::Warn)), text]
    }

    /// Returns whether a message from a coordinator is on its way to `holder`.
    fn awaits_reply(&self, holder: NodeId) -> bool {
        let first = self.ctx.lease.nodes;
        let coordinators = first..first + self.ctx.lease.coordinators();
        self.ctx.shot.visible_messages().iter().any(|(delivery, sent)| {
            delivery.is_in_transit() && sent.to == holder && coordinators.contains(&sent.from.0)
        })
    }

    /// Returns the one-line conclusion that is shown below the bars, with its color.
    fn conclusion(&self) -> (String, Color) {
        let (lease, now) = (self.ctx.lease, self.ctx.shot.now());
        let line = |text: &str, color| (text.to_string(), color);
        let reserved = |held: &Term| terms::reserved_until(lease, self.terms, held);
        if self.ctx.holders.len() > 1 || !self.overlaps().is_empty() {
            return line("Two holders at the same time", Color::Bad);
        }
        if let Some((_, _, to, held)) = self.pause()
            && reserved(held).is_some_and(|end| end <= to)
        {
            return line("The pause outlasted the lease", Color::Bad);
        }
        let Some(last) = self.held.last() else {
            return line(NO_HOLDER, Color::MutedText);
        };
        let is_over = last.end() <= now;
        let is_next = |it: &Term| it.holder.is_some_and(|it| it != last.by) && it.to > now;
        let previous = self.held.iter().rfind(|it| it.by != last.by);
        let store = self.ctx.lease.store();
        let reaches_store =
            self.ctx.shot.world.is_up(store) && !self.ctx.shot.is_cut(last.by, store);
        match (reserved(last), previous) {
            _ if last.to.0 == u64::MAX && !is_over => line("The holder never stops", Color::Bad),
            (Some(end), _) if end < last.to && !is_over => {
                line("The holder would stop too late", Color::Bad)
            }
            (Some(end), _) if is_over && end > now => {
                (format!("Still reserved for {}", node(last.by)), Color::Warn)
            }
            _ if is_over && self.terms.iter().any(is_next) => line(NO_OVERLAP, Color::Answer),
            _ if is_over => line(NO_HOLDER, Color::MutedText),
            (_, Some(earlier)) if earlier.crash.is_some() && reaches_store => {
                let gap = seconds(last.from.since(earlier.end()));
                (format!("No writes for {gap} after the crash"), Color::Ink)
            }
            (_, Some(_)) => line(NO_OVERLAP, Color::Answer),
            // While a reply to a renewal is in flight, the coordinator has extended its term but
            // the holder has not. The difference is then not the safety margin.
            (_, None) if self.awaits_reply(last.by) => {
                line("A reply is on its way to the holder", Color::MutedText)
            }
            // The gap between the bars also includes a message's delay, which no node can rely on.
            (Some(end), None) if end > last.to => match super::status_line::margin(self.ctx) {
                Some((1.., margin)) => {
                    (format!("{margin} margin, as clock speeds vary"), Color::Warn)
                }
                Some(_) => line("No safety margin", Color::Warn),
                None => line("The holder may stop too late", Color::Warn),
            },
            (_, None) => line("No safety margin", Color::Warn),
        }
    }
}

const NO_HOLDER: &str = "No node holds the lease";
const NO_OVERLAP: &str = "The two leases do not overlap";
