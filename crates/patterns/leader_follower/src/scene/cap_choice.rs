//! Draws "During a partition", a sketch of the CAP trade-off: a leader that is cut off from its
//! followers must choose availability or consistency. The sketch replaces the scene's detail panel
//! (the inset).

use super::icons;
use crate::draw::text::MIN_SIZE;
use crate::draw::{Color, Dash, Item, Rect, Shape, Sign, things};

/// For each choice: its title, the reply that the user gets, the consequence, and the reply's color
/// and sign.
const CHOICES: [(&str, &str, &str, Color, Sign); 2] = [
    ("Availability", "Saved", "but a failover can lose it", Color::Answer, Sign::Check),
    ("Consistency", "No answer", "but the copies act as one", Color::Bad, Sign::Cross),
];

/// Returns the sketch, which fills `frame`.
pub(super) fn callout(frame: Rect) -> Item {
    if frame.width > frame.height {
        let half = frame.width / 2.0;
        let column = |at: f64| frame.part(half * at, 0.0, half, frame.height);
        return Item::new("callout", frame)
            .shape(Shape::rect(frame, 12.0).stroke(Color::Edge, 1.0))
            .children([0, 1].map(|at| choice(at, column(at as f64))));
    }
    let height = (frame.height - 104.0) / 2.0;
    let row = |at: f64| frame.part(0.0, 100.0 + height * at, frame.width, height);
    things::inset("callout", frame, "During a partition", Color::Edge)
        .child(partition(frame.part(12.0, 34.0, frame.width - 24.0, 60.0)))
        .children([0, 1].map(|at| choice(at, row(at as f64))))
}

fn partition(frame: Rect) -> Item {
    let (leader, followers) = (frame.part(0.0, 18.0, 60.0, 32.0), frame.width - 76.0);
    let followers = frame.part(followers, 18.0, 76.0, 32.0);
    let (from, to) = (leader.at(60.0, 16.0), followers.at(0.0, 16.0));
    let node = |frame: Rect, name: &str| {
        [Shape::rect(frame, 8.0).fill(Color::METAL), Shape::label(frame.center(), name, MIN_SIZE)]
    };
    Item::new("partition", frame)
        .shape(Shape::line(&[from, to]).stroke(Color::Bad, 1.5).dash(Dash::Dashed))
        .shape(Sign::Cross.shape(from.toward(to, 0.5), Color::Bad, 1.1))
        .shapes(node(leader, "Leader"))
        .shapes(node(followers, "Followers"))
        .shape(icons::crown(leader.at(30.0, -8.0)))
}

/// Draws one choice. Its consequence is left out if the frame is not tall enough for a third line.
fn choice(index: usize, frame: Rect) -> Item {
    let (title, reply, consequence, color, sign) = CHOICES[index];
    let has_consequence = frame.height > 70.0;
    let chip = frame.center().offset(0.0, if has_consequence { 0.0 } else { 9.0 });
    let consequence = Shape::label(chip.offset(0.0, 26.0), consequence, MIN_SIZE).fill(Color::Soft);
    Item::new(title, frame)
        .shape(Shape::label(chip.offset(0.0, -23.0), title, 14.0))
        .shapes(has_consequence.then_some(consequence))
        .child(things::chip("reply", chip, reply, color, Some(sign)))
}

/// Describes the sketch for a screen reader.
pub(super) fn summary() -> String {
    let choices = CHOICES
        .map(|(title, reply, consequence, ..)| format!("{title}: “{reply}”, {consequence}."));
    format!("A leader that is cut off has two choices. {}", choices.join(" "))
}
