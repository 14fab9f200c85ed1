//! Draws the callout and holds its texts. This panel states the main point of a story part, such as
//! "Lease: a lock with a time limit". On small screens, it is a single line.

use super::labels::seconds;
use super::{SceneContext, cue};
use lesson::draw::{Color, Item, Point, Rect, Room, Shape, Sign, things};

struct Callout {
    title: &'static str,
    rows: Vec<(Sign, Color, String)>,
    conclusion: Option<&'static str>,
    /// The text that replaces the whole panel in the narrow layout.
    line: String,
}

pub(super) fn item(ctx: &SceneContext<'_>) -> Option<Item> {
    let callout = cued_callout(ctx)?;
    if ctx.layout.room == Room::Narrow {
        let above = ctx.layout.coordinators.get(ctx.layout.coordinators.len() / 2)?;
        let center = above.at(above.width / 2.0, above.height + 16.0);
        return Some(things::chip("callout", center, &callout.line, Color::Ink, None));
    }
    Some(panel(callout, ctx.layout.panel?))
}

fn cued_callout(ctx: &SceneContext<'_>) -> Option<Callout> {
    let yes = |label: &str| (Sign::Check, Color::Answer, label.to_string());
    let no = |label: &str| (Sign::Cross, Color::Bad, label.to_string());
    let timed = |label: String| (Sign::Wait, Color::Ink, label);
    let length = || seconds(ctx.lease.lease);
    Some(if ctx.shot.has_cue(cue::DEFINITION) {
        Callout {
            title: "Lease: a lock with a time limit",
            rows: vec![
                yes("Only one node holds the lease"),
                yes("That node may set the price"),
                timed(format!("The lease expires after {}", length())),
            ],
            conclusion: None,
            line: format!("Only the holder may set the price, for {}", length()),
        }
    } else if ctx.shot.has_cue(cue::TOKEN) {
        Callout {
            title: "The key stands for the lease",
            rows: vec![
                yes("Its number is the token"),
                yes("A new lease gets a higher token"),
                timed(term_row(ctx)),
            ],
            conclusion: None,
            line: "Each new lease gets a higher token".to_string(),
        }
    } else if ctx.shot.has_cue(cue::FENCING) {
        Callout {
            title: "Fencing: a gate at the store",
            rows: vec![yes("It remembers the highest token"), no("It keeps out any lower token")],
            conclusion: None,
            line: "The gate keeps out any lower token".to_string(),
        }
    } else if ctx.shot.has_cue(cue::MARGIN) {
        Callout {
            title: "The holder stops first",
            rows: vec![
                timed(format!("The lease is used for {}", seconds(ctx.lease.term()))),
                timed(format!("It stays reserved for {}", length())),
            ],
            conclusion: Some("The difference is a safety margin"),
            line: "A safety margin, as clock speeds vary".to_string(),
        }
    } else if ctx.shot.has_cue(cue::PLAIN_LOCK) {
        Callout {
            title: "When the holder crashes",
            rows: vec![no("A plain lock would stay locked"), yes("A lease has a time limit")],
            conclusion: None,
            line: "A plain lock would stay locked forever".to_string(),
        }
    } else if ctx.shot.has_cue(cue::NO_FAULTS) {
        Callout {
            title: "At the start",
            rows: vec![yes("All nodes are running"), yes("Every clock is right")],
            conclusion: Some("Is the lease enough now?"),
            line: "All nodes run, and every clock is right".to_string(),
        }
    } else if ctx.shot.has_cue(cue::STALE_CHECK) {
        let (from, to) = ctx.lease.clients().find_map(|id| ctx.pause(id))?;
        let pause = seconds(to?.since(from));
        Callout {
            title: "Checking again would not help",
            rows: vec![
                yes("1. Checks the lease: valid"),
                (Sign::Pause, Color::Warn, format!("2. Pauses {pause}: lease expires")),
                (Sign::Alert, Color::Bad, "3. Sends the write anyway".to_string()),
            ],
            conclusion: Some("A pause can follow any check"),
            line: format!("Checked the lease, paused {pause}, now sends"),
        }
    } else if ctx.shot.has_cue(cue::TOKEN_CHECK) {
        Callout {
            title: "What stopped the late write?",
            rows: vec![yes("The store's token check did"), no("The lease did not")],
            conclusion: Some("A lease alone is not enough"),
            line: "The token stopped the write; the lease did not".to_string(),
        }
    } else {
        return None;
    })
}

/// Says how long the lease lasts, and calls the holder's share safe only if it is.
fn term_row(ctx: &SceneContext<'_>) -> String {
    let lease = ctx.lease;
    let stops_early = lease.steps_down() && lease.term() < lease.lease;
    if stops_early && matches!(super::status_line::margin(ctx), Some((1.., _))) {
        return format!(
            "Used for {} of {}, to be safe",
            seconds(lease.term()),
            seconds(lease.lease)
        );
    }
    format!("It is reserved for {}", seconds(lease.lease))
}

fn panel(callout: Callout, slot: Rect) -> Item {
    const PITCH: f64 = 24.0;
    let lines = callout.rows.len() + usize::from(callout.conclusion.is_some());
    let frame = Rect { height: 36.0 + PITCH * lines as f64, ..slot };
    let start = |row: usize| frame.at(12.0, 47.0 + PITCH * row as f64);
    let text = |at: Point, label: &str, color| {
        Shape::text(at, label, 15.0).bold().fill(color).fit_text(frame.right() - at.x - 8.0)
    };
    let rows = callout.rows.iter().enumerate().flat_map(|(row, (sign, color, label))| {
        let sign = sign.shape(start(row).offset(8.0, -5.0), *color, 0.9);
        [sign, text(start(row).offset(24.0, 0.0), label, *color)]
    });
    let conclusion = callout.conclusion.map(|it| text(start(lines - 1), it, Color::Ink));
    things::titled_panel("callout", frame, callout.title, Color::Request)
        .shapes(rows)
        .shapes(conclusion)
}
