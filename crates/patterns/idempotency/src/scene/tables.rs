//! The small tables that some story parts show in the scene's detail panel, with their text.
//! Examples are "The phone cannot tell", "At most once" versus "At least once", the bars for
//! backoff and key expiry, and the history of the message in the outbox.

use super::{
    BACKOFF, CHOICES, EXPIRY, LOOKUP, OUTBOX, SAME_KEY, STORAGE, TWO_WRITES, UNKNOWNS, View,
};
use crate::engine::algorithm::Line;
use crate::engine::message::Note;
use crate::engine::protocol::SERVICE;
use crate::settings::Backoff;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Item, Rect, Shape, Sign};
use lesson::run::trace::FaultIntervalKind;
use pieces::scene::panel;

/// A table row: its name, the detail below the name, its value, and the value's color.
type Row<'a> = (&'a str, Detail, &'a str, Color);

/// The second line of a row. The narrow layout has no space for it.
#[derive(Copy, Clone)]
enum Detail {
    Blank,
    Text(&'static str),
    /// A bar, with its length as a fraction of the row's width.
    Bar(f64),
    /// A time axis with a dot at each of these fractions of its length. Equal dots pile up.
    Dots(&'static [f64]),
    /// No second line, but a key in the value's color before the value.
    Key,
}

/// Returns the table that the current story part asks for, if any.
pub(super) fn item(view: &View<'_>) -> Option<Item> {
    use Detail::{Blank, Dots, Key, Text};
    let has = |cue| view.shot.has_cue(cue);
    Some(if has(UNKNOWNS) {
        let rows = [
            ("Request lost?", Blank, "not charged", Color::Warn),
            ("Reply lost?", Blank, "charged", Color::Warn),
            ("Service slow?", Blank, "charged later", Color::Warn),
        ];
        table(view, "The phone cannot tell", &rows)
    } else if has(CHOICES) {
        let rows = [
            ("At most once", Text("never retry"), "0 or 1", Color::Bad),
            ("At least once", Text("retry until “Paid”"), "1 or more", Color::Bad),
        ];
        table(view, "Charges for one purchase", &rows)
    } else if has(STORAGE) {
        let rows = [
            ("Unknown key", Text("not in the database"), "new purchase", Color::Answer),
            ("Known key", Text("in the database"), "a retry", Color::Warn),
        ];
        table(view, "A key identifies a retry", &rows)
    } else if has(SAME_KEY) {
        let key = view.purchase?.request.key.to_string();
        let rows = [
            ("First attempt", Key, &*key, Color::Warn),
            ("Every retry", Key, &*key, Color::Warn),
            ("Next purchase", Key, "new key", Color::Request),
        ];
        table(view, "One key for each purchase", &rows)
    } else if has(LOOKUP) {
        let rows = [
            ("New", Text("the first request"), "start the charge", Color::Answer),
            ("Running", Text("an early retry"), "“Still running”", Color::Warn),
        ];
        table(view, "If a request’s key is", &rows)
    } else if has(BACKOFF) {
        let rows = [
            ("Equal waits", Dots(&[0.5; 5]), "overload", Color::Bad),
            ("Random waits", Dots(&[0.08, 0.3, 0.42, 0.68, 0.9]), "spread out", Color::Answer),
        ];
        table(view, "When many phones retry", &rows)
    } else if has(TWO_WRITES) {
        let rows = [
            ("Save the charge", Text("in the database"), "yes", Color::Answer),
            ("Tell the warehouse", Text("over the network"), "no", Color::Bad),
        ];
        table(view, "Part of the transaction?", &rows)
    } else if has(OUTBOX) && view.settings.is_on(Line::Outbox) {
        outbox_table(view)?
    } else if has(EXPIRY) {
        expiry_table(view)?
    } else {
        return None;
    })
}

/// Draws the range of the wait before each of the first three retries, beside the phone. The narrow
/// layout has no space for it.
pub(super) fn backoff_table(view: &View<'_>) -> Option<Item> {
    if !view.shot.has_cue(BACKOFF) || view.layout.is_narrow() {
        return None;
    }
    let retries = (view.settings.attempts as usize - 1).min(3);
    let (title, from) = match (view.settings.backoff, retries) {
        (Backoff::None, _) | (_, 0) => return None,
        (Backoff::Doubling, 1) => ("A fixed wait", ""),
        (Backoff::Doubling, _) => ("Fixed, longer waits", ""),
        (Backoff::Jitter, 1) => ("A random wait", "0 to "),
        (Backoff::Jitter, _) => ("Random, longer waits", "0 to "),
    };
    let limits = [1, 2, 3].map(|attempt| view.settings.backoff.limit(attempt));
    let ranges = limits.map(|limit| format!("{from}{limit}"));
    let row = |index: usize, name| {
        let share = limits[index].0 as f64 / limits[2].0.max(1) as f64;
        (name, Detail::Bar(share), &*ranges[index], Color::Warn)
    };
    let rows = [row(0, "Retry 1"), row(1, "Retry 2"), row(2, "Retry 3")];
    let table = table_in(view, view.layout.below_first_lane(), title, &rows[..retries]);
    Some(Item { key: "backoff".to_string(), ..table })
}

/// Lists what has happened to the first order so far.
fn outbox_table(view: &View<'_>) -> Option<Item> {
    let (shot, id) = (view.shot, *view.charges().first()?);
    let row = |name, value, color| (name, Detail::Blank, value, color);
    let crashes =
        shot.trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(SERVICE));
    // The narrow layout has space for only three rows.
    let crashes = crashes.filter(|_| !view.layout.is_narrow());
    let crashes =
        crashes.map(|it| (it.start_event, row("Crash", "still in outbox", Color::Answer)));
    let steps = shot.notes().iter().filter_map(|(event, _, note)| {
        let row = match *note {
            Note::Charges(_, it) if it == id => row("Saved", "with the charge", Color::Request),
            Note::Ships(it) if it == id => row("Sent", "shipped", Color::Answer),
            Note::Skips(it) if it == id => row("Resent", "same ID: skipped", Color::Answer),
            _ => return None,
        };
        Some((*event, row))
    });
    let mut steps: Vec<_> = steps.chain(crashes).filter(|it| it.0 <= shot.event).collect();
    sim::sorted::sort_by_key(&mut steps, |it| it.0);
    let rows: Vec<Row<'_>> = steps.into_iter().map(|it| it.1).collect();
    Some(table(view, &format!("OrderPaid, ID {id}"), &rows))
}

/// Compares how long a key is kept with how late Ana's retry came.
fn expiry_table(view: &View<'_>) -> Option<Item> {
    let spans = [view.settings.key_ttl?, view.retry_delay()?];
    let longest = spans[0].0.max(spans[1].0) as f64;
    let bars = spans.map(|span| Detail::Bar(span.0 as f64 / longest));
    let values = spans.map(|span| span.to_string());
    let rows = [
        ("Key deleted after", bars[0], &*values[0], Color::Warn),
        ("Retry came after", bars[1], &*values[1], Color::Bad),
    ];
    Some(table(view, "Keys must outlast retries", &rows))
}

fn table(view: &View<'_>, title: &str, rows: &[Row<'_>]) -> Item {
    table_in(view, view.layout.inset, title, rows)
}

fn table_in(view: &View<'_>, frame: Rect, title: &str, rows: &[Row<'_>]) -> Item {
    let (panel, body) = panel("inset", frame, view.layout.room, title, Color::Request);
    let pitch = body.height / rows.len() as f64;
    let frame = |index: u32| body.sub_rect(0.0, pitch * f64::from(index), body.width, pitch);
    panel.children((0..).zip(rows).map(|(index, it)| row(view, frame(index), *it)))
}

fn row(view: &View<'_>, frame: Rect, (name, detail, value, color): Row<'_>) -> Item {
    let (size, detail) =
        if view.layout.is_narrow() { (MIN_FONT_SIZE, Detail::Blank) } else { (16.0, detail) };
    let middle = frame.height / 2.0;
    let (y, below) = match detail {
        Detail::Blank => (middle, Vec::new()),
        Detail::Key => {
            let at = frame.at(frame.width - text::width(value, size) - 20.0, middle);
            (
                middle,
                vec![Sign::Key.shape(at, Color::Ink, 1.0).fill(color.tint()).stroke(color, 1.6)],
            )
        }
        Detail::Text(text) => {
            let remark = Shape::text(frame.at(0.0, middle + 16.0), text, MIN_FONT_SIZE);
            (middle - 9.0, vec![remark.fill(Color::MutedText)])
        }
        Detail::Bar(share) => {
            let bar = frame.sub_rect(0.0, middle + 6.0, frame.width * share, 9.0);
            (middle - 7.0, vec![Shape::rect(bar, 3.0).flat_fill(color)])
        }
        Detail::Dots(shares) => (middle - 12.0, dots(frame, shares, color)),
    };
    Item::new(name, frame).shapes(below).shapes([
        Shape::text(frame.at(0.0, y + 0.36 * size), name, size),
        Shape::centered_label(frame.at(frame.width, y), value, size)
            .anchor(Anchor::End)
            .fill(color),
    ])
}

fn dots(frame: Rect, shares: &[f64], color: Color) -> Vec<Shape> {
    let floor = frame.height - 6.0;
    let dot = |(index, share): (usize, &f64)| {
        let below = shares[..index].iter().filter(|other| *other == share).count() as f64;
        Shape::circle(frame.at(frame.width * share, floor - 6.0 - 10.0 * below), 4.6)
            .flat_fill(color)
    };
    let axis = Shape::line(&[frame.at(0.0, floor), frame.at(frame.width, floor)]);
    shares.iter().enumerate().map(dot).chain([axis.stroke(Color::ThinLine, 1.5)]).collect()
}
