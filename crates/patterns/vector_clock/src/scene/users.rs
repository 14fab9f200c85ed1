//! Draws the users with their names and speech bubbles, such as "We both liked it!". Users stand at
//! the server that they used last. They look glad if that server's like count is right, and sad if
//! the count is wrong. Users for whom there is no room share the last figure and its name tag.

use super::{Accuracy, SceneContext, color, comments};
use crate::USERS;
use crate::engine::message::Note;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape};
use sim::NodeId;
use sim::sorted::{SortedMap, SortedSet};

/// Maximum width of the name below a user.
const NAME_WIDTH: f64 = 54.0;

pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let servers = last_servers(ctx);
    let mut items = Vec::new();
    for id in ctx.lesson.ids() {
        let layout = ctx.layout.server_layout(id);
        let here = servers.iter().filter(|(_, (server, _))| *server == id);
        let here: Vec<(&str, u32)> = here.map(|(user, (_, event))| (*user, *event)).collect();
        let mut seats = layout.user_positions;
        if let Some(comments) = comments::beside_phone(ctx, id) {
            seats.retain(|feet| !comments.bounds.overlaps(figure_bounds(*feet)));
        }
        let figures = figures(ctx, &here, seats.len().max(1));
        let mood = match ctx.accuracy(id) {
            Accuracy::Wrong => Mood::Sad,
            Accuracy::Right if ctx.expected_count() > 0 => Mood::Glad,
            _ => Mood::Plain,
        };
        for ((user, name), feet) in figures.iter().zip(&seats) {
            let look = (color(id), Outfit::Casual);
            items.push(things::person(&format!("user-{user}"), *feet, name, look, mood));
        }
        let Some((user, name)) = figures.first() else { continue };
        if let Some(center) = layout.name_tag {
            let tag =
                Shape::text(center.offset(0.0, 5.0), name, MIN_FONT_SIZE).fill(Color::MutedText);
            items.push(Item::of_text(format!("user-{user}"), tag.anchor(Anchor::Middle)));
        }
        if let Some(area) = layout.speech.filter(|_| mood == Mood::Sad) {
            let key = format!("speech-{}", id.0 + 1);
            items.push(things::bubble(&key, area, &speech_text(ctx, id), Color::Bad, Tail::Down));
        }
    }
    items
}

/// Returns the area of a user who stands at `feet`, with the name.
fn figure_bounds(feet: Point) -> Rect {
    Rect::new(feet.x - NAME_WIDTH / 2.0, feet.y - 56.0, NAME_WIDTH, 78.0)
}

/// Divides `users`, each with the event of their last action, among at most `seats` figures.
/// Returns each figure's most recently active user, and its name tag.
fn figures<'s>(
    ctx: &SceneContext<'_>,
    users: &[(&'s str, u32)],
    seats: usize,
) -> Vec<(&'s str, String)> {
    let (single, rest) = users.split_at(users.len().min(seats - 1));
    // On a narrow screen, the inset of two servers has room to name two users for each.
    let is_in_inset = !ctx.layout.is_wide() && ctx.lesson.servers == 2 && rest.len() <= 2;
    let figure = |group: &[(&'s str, u32)]| {
        let (latest, _) = *group.iter().min_by_key(|(_, event)| u32::MAX - event)?;
        let names: Vec<&str> = group.iter().map(|(user, _)| *user).collect();
        let wordings = if names.len() == 1 || is_in_inset {
            [format!("User {latest}"), latest.to_string(), "User".to_string()]
        } else {
            [names.join(", "), names.join(","), format!("{} users", names.len())]
        };
        Some((latest, first_fitting(&wordings, MIN_FONT_SIZE, NAME_WIDTH).to_string()))
    };
    single.chunks(1).chain([rest]).filter_map(figure).collect()
}

/// Maps each user to the server that they used last and to the index of that event. A user who has
/// not acted yet is mapped to the server of their scripted like, with index 0.
fn last_servers<'s>(ctx: &SceneContext<'s>) -> SortedMap<&'s str, (NodeId, u32)> {
    let likers = (0..).zip(&USERS[1..usize::from(ctx.lesson.users)]);
    let mut servers: SortedMap<&str, (NodeId, u32)> =
        likers.map(|(number, user)| (*user, (ctx.next_server(number, user), 0))).collect();
    for (event, id, note) in ctx.shot.notes() {
        let user = match note {
            Note::Liked(counted) | Note::Unliked(counted) => &counted.user,
            Note::NotLiked { user } => user,
            Note::Commented { comment, .. } => &comment.author,
            _ => continue,
        };
        servers.insert(user.as_str(), (*id, *event));
    }
    servers
}

fn speech_text(ctx: &SceneContext<'_>, id: NodeId) -> String {
    if ctx.is_about_comments {
        return "A reply\nto what?".to_string();
    }
    let (shown, given) = (ctx.count(id), ctx.expected_count());
    let people: SortedSet<&str> = ctx.clicks.iter().map(|click| click.user).collect();
    let is_one_each = people.len() == ctx.clicks.len() && people.len() as i128 == given;
    let is_shared = ctx.lesson.ids().all(|id| ctx.accuracy(id) == Accuracy::Wrong);
    match (shown, given) {
        (1, 2) if is_one_each && is_shared && id.0 == 0 => "We both\nliked it!".to_string(),
        (1..100, _) if shown < given => format!("Only {shown}?"),
        (2..100, 2..) if is_one_each => format!("{shown} likes from\n{given} people?"),
        _ if shown < given => "Likes are\nmissing!".to_string(),
        _ => "Too many\nlikes!".to_string(),
    }
}
