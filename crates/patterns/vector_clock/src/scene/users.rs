//! Draws the users with their names and speech bubbles, such as "We both liked it!". Users stand at
//! the server that they used last. They look glad if that server's like count is right, and sad if
//! the count is wrong.

use super::{Accuracy, SceneContext, color};
use crate::USERS;
use crate::draw::text::{MIN_SIZE, first_fitting};
use crate::draw::things::{self, Mood, Outfit, Tail};
use crate::draw::{Anchor, Color, Item, Shape};
use crate::engine::message::Note;
use crate::sim::NodeId;
use crate::sim::sorted::{SortedMap, SortedSet, sort_by_key};

/// Maximum width of the name below a user.
const NAME_WIDTH: f64 = 54.0;

pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let servers = last_servers(ctx);
    let mut items = Vec::new();
    for id in ctx.lesson.ids() {
        let layout = ctx.layout.server_layout(id);
        let here = servers.iter().filter(|(_, (server, _))| *server == id);
        let mut here: Vec<(&str, u32)> = here.map(|(user, (_, event))| (*user, *event)).collect();
        // If the layout has fewer positions than there are users at this server, draw the most
        // recently active users.
        sort_by_key(&mut here, |(_, event)| u32::MAX - event);
        here.truncate(layout.user_positions.len().max(1));
        sort_by_key(&mut here, |(user, _)| *user);
        let mood = match ctx.accuracy(id) {
            Accuracy::Wrong => Mood::Sad,
            Accuracy::Right if ctx.expected_count() > 0 => Mood::Glad,
            _ => Mood::Plain,
        };
        for ((user, _), feet) in here.iter().zip(&layout.user_positions) {
            let look = (color(id), Outfit::Casual);
            items.push(things::person(&format!("user-{user}"), *feet, &name(user), look, mood));
        }
        let Some((user, _)) = here.first() else { continue };
        if let Some(center) = layout.name_tag {
            let tag = Shape::text(center.offset(0.0, 5.0), name(user), MIN_SIZE).fill(Color::Soft);
            items.push(Item::of_text(format!("user-{user}"), tag.anchor(Anchor::Middle)));
        }
        if let Some(area) = layout.speech.filter(|_| mood == Mood::Sad) {
            let key = format!("speech-{}", id.0 + 1);
            items.push(things::bubble(&key, area, &speech_text(ctx, id), Color::Bad, Tail::Down));
        }
    }
    items
}

fn name(user: &str) -> String {
    let wordings: [&str; 3] = [&format!("User {user}"), user, "User"];
    first_fitting(&wordings, MIN_SIZE, NAME_WIDTH).to_string()
}

/// Maps each user to the server that they used last and to the index of that event. A user who has
/// not acted yet is mapped to the server of their scripted like, with index 0.
fn last_servers<'s>(ctx: &SceneContext<'s>) -> SortedMap<&'s str, (NodeId, u32)> {
    let likers = (0..).zip(&USERS[1..usize::from(ctx.lesson.users)]);
    let mut servers: SortedMap<&str, (NodeId, u32)> =
        likers.map(|(number, user)| (*user, (NodeId(number % ctx.lesson.servers), 0))).collect();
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
