//! Draws the scene's inset panel. It counts the requests, charges and parcels of the customer's
//! latest purchase, and marks wrong totals. With several customers or in a rush, it shows a bar
//! chart of requests over time instead.
//!
//! A chapter can replace either with a table from `tables.rs`.

use super::{ONCE, View, icons, tables};
use crate::engine::message::Message;
use crate::engine::phone::Phase;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Sign};
use lesson::pluralize;
use sim::{Span, Time};

pub(super) fn item(view: &View<'_>) -> Item {
    if let Some(comparison) = tables::item(view) {
        comparison
    } else if view.shot.has_cue(ONCE) {
        funnel(view)
    } else if let Some((start, _)) = view.rush() {
        load_chart(view, start)
    } else if view.settings.has_crowd() {
        load_chart(view, Time(0))
    } else {
        tally(view)
    }
}

/// Returns the empty inset, and the area below its title.
fn panel(view: &View<'_>, title: &str, border: Color) -> (Item, Rect) {
    pieces::scene::panel("inset", view.layout.inset, view.layout.room, title, border)
}

/// A row of the tally.
struct Count {
    /// The key of its item.
    key: &'static str,
    name: &'static str,
    value: u32,
    /// Whether the value is correct, or `None` if it is not judged at this moment.
    is_correct: Option<bool>,
    draw: fn(Point, Color) -> Vec<Shape>,
}

fn counts(view: &View<'_>) -> [Count; 3] {
    let charges = view.charges();
    let parcels: u32 = charges.iter().map(|charge| view.parcels(*charge)).sum();
    let has_given_up = view.purchase.is_some_and(|purchase| purchase.phase == Phase::Unknown);
    [
        Count {
            key: "requests",
            name: "Requests",
            value: view.exchanges.len() as u32,
            is_correct: None,
            draw: |at, _| {
                vec![Shape::rect(Rect::around(at, 38.0, 18.0), 9.0).flat_fill(Color::Request)]
            },
        },
        Count {
            key: "charges",
            name: "Charges",
            value: charges.len() as u32,
            is_correct: (!charges.is_empty() || has_given_up).then_some(charges.len() == 1),
            draw: |at, color| icons::bill(at, color).to_vec(),
        },
        Count {
            key: "parcels",
            name: "Parcels",
            value: parcels,
            is_correct: (parcels > 0 || view.is_parcel_missing()).then_some(parcels == 1),
            draw: |at, color| icons::parcel(at, 1.0, color).to_vec(),
        },
    ]
}

fn tally(view: &View<'_>) -> Item {
    let title = match view.purchase.map(|purchase| purchase.id().number) {
        None => "No purchase yet".to_string(),
        Some(1) => "Totals for one purchase".to_string(),
        Some(number) => format!("Totals for purchase {number}"),
    };
    let counts = counts(view);
    let is_wrong = counts.iter().any(|count| count.is_correct == Some(false));
    let (panel, body) = panel(view, &title, if is_wrong { Color::Bad } else { Color::ThinLine });
    panel.children((0..).zip(&counts).map(|(index, count)| {
        let index = f64::from(index);
        if view.layout.is_narrow() {
            let pitch = (body.width + 12.0) / 3.0;
            count.column(body.sub_rect(pitch * index - 6.0, 0.0, pitch, body.height))
        } else {
            count.row(body.sub_rect(0.0, body.height / 3.0 * index, body.width, body.height / 3.0))
        }
    }))
}

impl Count {
    /// Draws the value centered on `at`. If the value is judged, also draws a check mark or a cross
    /// `gap` units to the right.
    fn value_item(&self, frame: Rect, at: Point, size: f64, gap: f64) -> Item {
        let color =
            self.is_correct.map_or(Color::Ink, |it| if it { Color::Answer } else { Color::Bad });
        let mark = self.is_correct.map(|is_correct| {
            let (sign, center) =
                (if is_correct { Sign::Check } else { Sign::Cross }, at.offset(gap, 0.0));
            Item::new(format!("{sign:?}"), Rect::around(center, 12.0, 12.0))
                .shape(sign.shape(center, color, 0.9))
        });
        let value =
            Shape::centered_label(at, self.value.to_string(), size).fit_text(2.0 * gap - 14.0);
        Item::new(self.key, frame).shape(value.fill(color)).children(mark)
    }

    fn column(&self, frame: Rect) -> Item {
        let name = Shape::text(frame.at(frame.width / 2.0, 15.0), self.name, MIN_FONT_SIZE);
        self.value_item(frame, frame.at(frame.width / 2.0, 32.0), 19.0, 20.0)
            .shape(name.anchor(Anchor::Middle))
    }

    fn row(&self, frame: Rect) -> Item {
        let at = |x: f64| frame.at(x, frame.height / 2.0);
        let capacity = ((frame.width - 128.0) / 44.0) as u32;
        let icon = |index: u32| {
            let center = at(92.0 + 44.0 * f64::from(index));
            Item::new(format!("thing-{index}"), Rect::around(center, 38.0, 24.0)).shapes((self
                .draw)(
                center,
                icons::outline_color(index, 1),
            ))
        };
        let missing = (self.value == 0 && self.is_correct.is_some()).then(|| {
            let outline = icons::missing_parcel(at(92.0), 1.0);
            Item::new("missing", Rect::around(at(92.0), 30.0, 24.0)).shapes(outline)
        });
        self.value_item(frame, at(frame.width - 38.0), 24.0, 28.0)
            .shape(Shape::text(at(0.0).offset(0.0, 5.0), self.name, 14.0))
            .children((0..self.value.min(capacity)).map(icon))
            .children(missing)
    }
}

/// Draws the requests on the left, each with a line to the charge on the right.
fn funnel(view: &View<'_>) -> Item {
    let (panel, body) = panel(view, "Idempotent: safe to repeat", Color::Answer);
    let (requests, charges) = (view.exchanges.len() as u32, view.charges().len() as u32);
    let [left, right] = [0.24, 0.78].map(|share| body.width * share);
    let caption = |x: f64, text: String| {
        let y = if view.layout.is_narrow() { body.height / 2.0 } else { body.height - 12.0 };
        Shape::centered_label(body.at(x, y), text, 16.0).fit_text(body.width * 0.44)
    };
    let item = Item::new("funnel", body).shapes([
        caption(left, pluralize(requests, "request")).fill(Color::Request),
        caption(right, pluralize(charges, "charge")).fill(Color::Answer),
    ]);
    if view.layout.is_narrow() {
        return panel.child(item);
    }
    let height = body.height - 28.0;
    let bill = body.at(right, height / 2.0);
    let request = |(index, exchange): (u32, &super::Exchange)| {
        let center = body.at(left, height * (f64::from(index) + 0.5) / f64::from(requests));
        let key =
            Shape::centered_label(center.offset(13.0, 0.0), exchange.request.key.to_string(), 15.0);
        [
            Shape::line(&[center.offset(44.0, 0.0), bill]).stroke(Color::Request, 2.5),
            Shape::rect(Rect::around(center, 88.0, 30.0), 15.0).tinted(Color::Request),
            Sign::Key.shape(center.offset(-21.0, 0.0), Color::Ink, 0.9),
            key.fill(Color::Request),
        ]
    };
    let ring = Shape::circle(bill, 32.0).tinted(Color::Answer);
    let item = item.shapes((0..).zip(&view.exchanges).flat_map(request));
    panel.child(item.shape(ring).shapes(icons::bill(bill, Color::Ink)))
}

/// Draws the requests since `start` as a histogram over time. The width of a bin doubles whenever
/// the run no longer fits on the time axis.
fn load_chart(view: &View<'_>, start: Time) -> Item {
    const BINS: usize = 40;
    let mut bin = Span::ms(250);
    while bin.times(BINS as u64).0 <= view.shot.now().since(start).0 {
        bin = bin.times(2);
    }
    let mut bins = [0_u32; BINS];
    for (_, sent, message) in view.sent() {
        if matches!(message, Message::Charge(_)) && sent.copy_of.is_none() && sent.sent_at >= start
        {
            bins[(sent.sent_at.since(start).0 / bin.0) as usize] += 1;
        }
    }
    let (panel, body) = panel(view, &format!("Requests in each {bin}"), Color::ThinLine);
    let plot = body.sub_rect(0.0, 2.0, body.width, body.height - 20.0);
    let max_count = bins.iter().copied().fold(view.settings.customers, u32::max);
    let bar = |(index, count): (u32, u32)| {
        let (pitch, height) =
            (plot.width / BINS as f64, plot.height * f64::from(count) / f64::from(max_count));
        let bar =
            plot.sub_rect(pitch * f64::from(index), plot.height - height, pitch - 1.0, height);
        Shape::rect(bar, 1.0).flat_fill(Color::Request)
    };
    let axis = [plot.at(0.0, plot.height), plot.at(plot.width, plot.height)];
    let total = format!("{} in all", bins.iter().sum::<u32>());
    let below = |x: f64, text: String, anchor| {
        Shape::text(plot.at(x, plot.height + 15.0), text, MIN_FONT_SIZE).anchor(anchor)
    };
    panel.child(Item::new("chart", body).shapes((0..).zip(bins).map(bar)).shapes([
        Shape::line(&axis).stroke(Color::MutedText, 1.0),
        below(0.0, "0".to_string(), Anchor::Start).fill(Color::MutedText),
        below(plot.width * 0.42, total, Anchor::Middle).bold(),
        below(plot.width, bin.times(BINS as u64).to_string(), Anchor::End).fill(Color::MutedText),
    ]))
}
