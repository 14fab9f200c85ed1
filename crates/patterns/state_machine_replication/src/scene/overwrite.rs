//! The close-up that replaces the table of logs in the story part about log repair. It has the
//! entry that followers overwrite, before and after, and the one that the consistency check names.

use super::{SceneContext, cue, footer_lines, term_color, term_label};
use crate::engine::log::{Entry, Position};
use crate::engine::message::Message;
use crate::text::{letter, names};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Rect, Shape, Sign, things};
use lesson::kit::words::english_list;
use sim::NodeId;

/// A consistency check that followers have just passed before they truncated their logs.
pub(super) struct Check {
    leader: NodeId,
    /// The entry before the new ones.
    previous: Position,
    followers: Vec<NodeId>,
}

impl Check {
    /// Returns the check that preceded the current truncations, if the part is about them.
    pub(super) fn of(ctx: &SceneContext<'_>) -> Option<Check> {
        if !ctx.shot.has_cue(cue::OVERWRITTEN) {
            return None;
        }
        let asked = |follower: NodeId| {
            ctx.shot.deliveries().rev().find_map(|(_, sent)| match sent.message {
                Message::Append { prev, .. } if sent.to == follower => Some((sent.from, *prev)),
                _ => None,
            })
        };
        let mut followers: Vec<NodeId> =
            footer_lines::truncations(ctx).iter().rev().map(|it| it.0).collect();
        let (leader, previous) = asked(*followers.first()?)?;
        followers.retain(|it| asked(*it) == Some((leader, previous)));
        Some(Check { leader, previous, followers })
    }

    /// Returns the leader's question and the followers' answer, and both in short for the narrow
    /// layout.
    pub(super) fn dialogue(&self) -> ([String; 2], String) {
        let Position { term, index } = self.previous;
        let names: Vec<String> = self.followers.iter().map(|it| letter(*it).to_string()).collect();
        let question = format!("{}: is your entry {index} from term {term}?", letter(self.leader));
        let we = if names.len() == 1 { "I" } else { "we" };
        let answer = format!("{}: yes, so {we} replace what follows", english_list(&names));
        ([question, answer], format!("entry {index},\nterm {term}?\n{}: yes", names.join(", ")))
    }
}

/// Returns the close-up, if the current story part asks for it.
pub(super) fn close_up(ctx: &SceneContext<'_>) -> Option<Item> {
    let Check { leader, followers, .. } = Check::of(ctx)?;
    let removals = footer_lines::truncations(ctx);
    let &(follower, index, removed) = removals.iter().find(|it| it.0 == followers[0])?;
    let log = |id| Some(&ctx.shot.world.node(id).server()?.log);
    let [leading, following] = [log(leader)?, log(follower)?];
    let alike = removals.iter().rev().filter(|it| (it.1, it.2.first()) == (index, removed.first()));
    let who = Vec::from_iter(alike.map(|it| letter(it.0).to_string())).join(", ");
    let rows = [
        (format!("row-{}", letter(leader)), "Leader", letter(leader).into(), leading.get(index)),
        ("before".to_string(), "Before", who.clone(), removed.first()),
        ("now".to_string(), "Now", who, following.get(index)),
    ];
    let (frame, is_narrow) = (ctx.layout.grid.frame, ctx.layout.is_narrow());
    let title = if is_narrow { String::new() } else { format!("Entry {index} is overwritten") };
    let mut panel = things::titled_panel("logs", frame, &title, Color::ThinLine);
    panel.shapes.truncate(if is_narrow { 1 } else { 2 });
    let top = if is_narrow { 20.0 } else { 54.0 };
    let (width, height) = (frame.width / 8.0, (frame.height - top - 4.0) / 3.0);
    let columns = [(2.0 * width, 2.4 * width), (4.4 * width, 3.5 * width)];
    for ((x, width), index) in columns.into_iter().zip(index - 1..) {
        let at = frame.at(x + width / 2.0, top - 9.0);
        let heading = Shape::centered_label(at, format!("Entry {index}"), MIN_FONT_SIZE);
        panel = panel.shapes((index > 0).then(|| heading.fill(Color::MutedText)));
    }
    let row = |((key, when, who, entry), at): ((String, &str, String, Option<&Entry>), f64)| {
        let row = frame.sub_rect(0.0, top + at * height, frame.width, height);
        let [kept, own] = columns.map(|(x, width)| row.sub_rect(x, 0.0, width, height).grown(-2.5));
        let line = |words: String, dy: f64| {
            let at = row.at(10.0, height / 2.0 + dy);
            Shape::centered_label(at, words, MIN_FONT_SIZE).anchor(Anchor::Start)
        };
        let is_removed = key == "before";
        let entry = entry.map(|it| tile(own, it, is_removed.then_some(Color::Bad)));
        Item::new(key, row)
            .shapes([line(when.to_string(), -8.0).fill(Color::MutedText), line(who, 8.0)])
            .shapes(following.get(index - 1).into_iter().flat_map(|it| tile(kept, it, None)))
            .shapes(entry.into_iter().flatten())
    };
    Some(panel.children(rows.into_iter().zip([0.0, 1.0, 2.0]).map(row)))
}

/// Draws a large tile of `entry`. One that is removed is dashed, and has a cross of that color.
fn tile(frame: Rect, entry: &Entry, removed: Option<Color>) -> Vec<Shape> {
    let color = removed.unwrap_or(term_color(entry.term));
    let (size, dy) = if frame.height > 46.0 { (20.0, 11.0) } else { (MIN_FONT_SIZE, 7.0) };
    let wordings = [names::entry_wordings(entry), vec![String::new()]].concat();
    let name = text::first_fitting(&wordings, size, frame.width - 6.0);
    let outline = Shape::rect(frame, 7.0).tinted(color).stroke(color, 1.6);
    let label = |words: &str, dy: f64, size: f64| {
        Shape::centered_label(frame.center().offset(0.0, dy), words, size).fill(color)
    };
    let mut shapes = vec![
        if removed.is_some() { outline.dash(Dash::Dashed) } else { outline },
        label(name, -dy, size),
        label(&term_label(entry.term), dy, MIN_FONT_SIZE),
    ];
    let left = frame.at(frame.width / 9.0, frame.height / 2.0);
    shapes.extend(removed.map(|color| Sign::Cross.shape(left, color, size / 15.0)));
    shapes
}
