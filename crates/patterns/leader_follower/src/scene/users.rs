//! Draws the users Ana and Ben, with their colors, phones and speech bubbles, such as "But you said
//! it was saved!" A phone shows the delivery address, the session and notices such as "Loading".
//! Ben is dimmed while he is idle. Also draws the pattern's picture on the home page.
//!
//! A session is the highest log position that the user has written or seen.

use super::View;
use super::icons::{self, coin_width};
use crate::LeaderFollower;
use crate::checks::history::PageLoad;
use crate::engine::address::Address;
use crate::engine::cast::{ANA, BEN, name};
use crate::engine::note::Note;
use crate::engine::position::Position;
use crate::engine::protocol::Node;
use crate::engine::user::User;
use crate::settings::Reads;
use lesson::Shot;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Sign};
use lesson::live::duration;
use sim::{NodeId, Status};

/// The width that an address may take in a sentence or on a phone.
const NAME_WIDTH: f64 = 52.0;

pub(crate) const fn color(user: NodeId) -> Color {
    if user.0 == ANA.0 { Color::Id(3) } else { Color::Id(1) }
}

/// The content of the main area of a phone's screen.
enum Screen<'s> {
    Address(&'s Address),
    /// An outdated address: it lacks a change that was confirmed, or that the user has seen.
    WrongAddress(&'s Address),
    Notice(&'static str, Color, Sign),
}

/// The bottom row of a phone's screen, which shows the session's log position.
#[derive(Copy, Clone)]
struct SessionRow {
    length: u32,
    /// The session's epoch. It is `None` before the first failover, because until then there is
    /// only one epoch.
    epoch: Option<u32>,
}

impl SessionRow {
    fn height(self, bezel: f64) -> f64 {
        if self.epoch.is_some() { 34.0 } else { 20.0 + bezel }
    }
}

/// Returns the notes of one user, newest first.
fn notes<'s>(view: &View<'s>, id: NodeId) -> impl Iterator<Item = &'s Note> {
    view.shot.notes().iter().rev().filter(move |(_, node, _)| *node == id).map(|(.., note)| note)
}

/// Returns the page that the user has just loaded, unless they have done something else since.
fn page(view: &View<'_>, id: NodeId) -> Option<PageLoad> {
    let is_showing = matches!(notes(view, id).next(), Some(Note::Shown { .. }));
    let page = view.shot.world.history().last_page(id);
    page.filter(|_| is_showing).map(|page| view.judged(page))
}

fn is_wrong(view: &View<'_>, page: &PageLoad) -> bool {
    // Every page lacks a save that a failover has lost, but a newer address is not outdated.
    let is_stale = view.shot.world.history().without_replaced_losses(page).missed.is_some();
    page.missed_own.is_some() || page.went_back_from.is_some() || is_stale
}

fn screen<'s>(view: &View<'s>, id: NodeId, user: &'s User) -> Screen<'s> {
    if let Some((word, color, sign)) = things::outage_label(view.shot.status(id)) {
        Screen::Notice(word, color, sign)
    } else if user.reload.is_some() {
        Screen::Notice("Loading", Color::Warn, Sign::Wait)
    } else if matches!(notes(view, id).next(), Some(Note::ReloadTimedOut)) {
        Screen::Notice("No answer", Color::Bad, Sign::Cross)
    } else if page(view, id).is_some_and(|page| is_wrong(view, &page)) {
        Screen::WrongAddress(&user.address)
    } else {
        Screen::Address(&user.address)
    }
}

/// Returns the line at the top of a phone's screen: the state of the user's latest save, or else
/// what the previous reload showed.
fn banner(view: &View<'_>, id: NodeId, user: &User) -> Option<(String, Color)> {
    latest_save(view, id, user).or_else(|| previous_page(view, id, user))
}

/// Returns how long the user's latest request took, if that was a save or a reload that a replica
/// held back. It replaces the banner in the narrow layout, which has no speech bubbles.
fn timing(view: &View<'_>, id: NodeId, user: &User) -> Option<(String, Color)> {
    if let Some(page) = page(view, id) {
        let all = view.shot.notes().iter().rev();
        let mut since_reload = all
            .take_while(|(_, node, note)| !(*node == id && matches!(note, Note::Reloading { .. })));
        let was_held = since_reload
            .any(|(.., note)| matches!(note, Note::HoldsRead { user, .. } if *user == id));
        let text = format!("Took {}", duration(page.reply.latency));
        return (was_held && !is_wrong(view, &page)).then_some((text, Color::Warn));
    }
    let is_saved = user.saves.is_empty() && matches!(notes(view, id).next()?, Note::Saved { .. });
    let save = view.shot.world.history().saves.iter().rfind(|save| save.user == id)?;
    is_saved.then(|| (format!("Saved in {}", duration(save.latency)), Color::Answer))
}

/// Returns a line that recalls what the previous page showed. It appears while the next page loads,
/// and after a reload in which the address went back in time.
fn previous_page(view: &View<'_>, id: NodeId, user: &User) -> Option<(String, Color)> {
    let went_back = page(view, id).is_some_and(|page| page.went_back_from.is_some());
    let mut pages = notes(view, id).filter_map(|note| match note {
        Note::Shown { address, .. } => Some(address),
        _ => None,
    });
    let address =
        pages.nth(usize::from(went_back)).filter(|_| went_back || user.reload.is_some())?;
    let text = format!("Before: {}", icons::label(address, NAME_WIDTH));
    Some((text, icons::color(address)))
}

fn latest_save(view: &View<'_>, id: NodeId, user: &User) -> Option<(String, Color)> {
    let street = |address| icons::label(address, NAME_WIDTH);
    if let Some((_, address)) = user.saves.last_key_value() {
        return Some((format!("Saving {}", street(address)), Color::Request));
    }
    notes(view, id).find_map(|note| match note {
        Note::Saved { address, .. } => Some((format!("{} saved", street(address)), Color::Answer)),
        Note::SaveTimedOut { .. } => Some(("No answer".to_string(), Color::Bad)),
        _ => None,
    })
}

/// Returns the user's reaction to their latest request.
fn speech(view: &View<'_>, id: NodeId) -> Option<(String, Mood)> {
    let street = |address: &Address| icons::label(address, NAME_WIDTH);
    if view.shot.status(id) != Status::Up {
        return Some(("My phone has stopped.".to_string(), Mood::Sad));
    }
    Some(match notes(view, id).next()? {
        Note::Saving { address, .. } => (format!("I moved to {}.", street(address)), Mood::Plain),
        Note::Saved { .. } => {
            let save = view.shot.world.history().saves.iter().rfind(|save| save.user == id)?;
            (format!("Saved in {}.", save.latency), Mood::Glad)
        }
        Note::Reloading { .. } => ("Show my address.".to_string(), Mood::Plain),
        Note::SaveTimedOut { .. } => ("Was it saved or not?".to_string(), Mood::Sad),
        Note::Shown { .. } => match &page(view, id)? {
            PageLoad { missed_own: Some(save), .. } if view.lost_save() == Some(save) => {
                ("But you said it was saved!".to_string(), Mood::Sad)
            }
            PageLoad { missed_own: Some(save), .. } => {
                (format!("But I changed it to {}!", street(&save.address)), Mood::Sad)
            }
            PageLoad { went_back_from: Some(newer), .. } => {
                (format!("It just said {}!", street(newer)), Mood::Sad)
            }
            PageLoad { reply, missed, .. } => {
                let mood = if missed.is_none() { Mood::Glad } else { Mood::Plain };
                (format!("Loaded in {}.", reply.latency), mood)
            }
        },
        Note::KeepsNewer { .. } => return None,
        _ => ("The page does not load.".to_string(), Mood::Sad),
    })
}

pub(super) fn items(view: &View<'_>, id: NodeId, user: &User) -> Vec<Item> {
    let (layout, name, speech) = (view.layout.user(id), name(id), speech(view, id));
    let mood = speech.as_ref().map_or(Mood::Plain, |(_, mood)| *mood);
    let person = things::person(&name, layout.feet, &name, (color(id), Outfit::Casual), mood);
    let bubble = layout.bubble.zip(speech).map(|(slot, (text, mood))| {
        let color = if mood == Mood::Sad { Color::Bad } else { Color::Ink };
        things::bubble(&format!("speech-{name}"), slot, &text, color, Tail::Left)
    });
    let has_session = view.shows_positions() && view.config.reads != Reads::Any;
    let Position { epoch, length } = user.session;
    let epoch = (epoch.max(view.leader().1.epoch) > 1).then_some(epoch);
    let session = has_session.then_some(SessionRow { length, epoch });
    let key = format!("phone-{name}");
    let timing = timing(view, id, user).filter(|_| view.layout.is_narrow());
    let banner = timing.or_else(|| banner(view, id, user));
    let phone = phone(&key, layout.phone, &screen(view, id, user), banner, session);
    let mut items = [person.with_click_node(id), phone.node(id)];
    if id == BEN && is_idle(view, id) {
        items.iter_mut().for_each(dim);
    }
    items.into_iter().chain(bubble).collect()
}

/// Whether a user has made no request yet, and neither the current event nor the story's text is
/// about them. After a request the user stays in full color, because the phone shows its result.
fn is_idle(view: &View<'_>, id: NodeId) -> bool {
    let shot = view.shot;
    shot.status(id) == Status::Up
        && notes(view, id).next().is_none()
        && shot.trace.record(shot.event).node != Some(id)
        && shot.mentioned_nodes().all(|node| node != id)
}

/// Repaints `item` in pale colors. Lowering its opacity would leave its text too little contrast.
pub(super) fn dim(item: &mut Item) {
    for shape in &mut item.shapes {
        let is_text = shape.as_text().is_some();
        shape.stroke = shape.stroke.map(|_| Color::ThinLine);
        shape.fill = shape.fill.map(|fill| match fill {
            _ if is_text => Color::MutedText,
            Color::METAL | Color::SKIN | Color::GOLD => Color::WALL,
            Color::Material(_) => fill,
            _ => fill.tint(),
        });
    }
    item.children.iter_mut().for_each(dim);
}

/// Returns a phone with up to three rows: a banner, the screen's main area, and the session.
fn phone(
    key: &str,
    frame: Rect,
    screen: &Screen<'_>,
    banner: Option<(String, Color)>,
    session: Option<SessionRow>,
) -> Item {
    // A small phone has a thin bezel and no speaker.
    let (bezel, speaker_height) = if frame.height > 120.0 { (6.0, 7.0) } else { (3.0, 0.0) };
    let glass = frame
        .sub_rect(0.0, speaker_height, frame.width, frame.height - speaker_height)
        .grown(-bezel);
    let speaker = Shape::path(frame.at(frame.width / 2.0, 7.0), "M-12 0h24");
    let (top, bottom) = (26.0 + bezel, session.map_or(bezel, |row| row.height(bezel)));
    let main = glass.sub_rect(0.0, top, glass.width, glass.height - top - bottom);
    let pane = match screen {
        Screen::WrongAddress(_) => Shape::rect(glass, 11.0).tinted(Color::Bad),
        _ => Shape::rect(glass, 11.0).stroke(Color::ThinLine, 1.0),
    };
    let heading = glass.at(glass.width / 2.0, top - 13.0);
    let heading = match banner {
        Some((text, color)) => {
            // A chip, but with less padding where the screen is too narrow for it.
            let width = things::chip_width(&text, None).min(glass.width - 6.0);
            let frame = Rect::around(heading, width, things::CHIP_HEIGHT);
            Item::new(&text, frame).shapes([
                Shape::rect(frame, 7.0).tinted(color).stroke(color, 1.0),
                Shape::centered_label(heading, &text, MIN_FONT_SIZE).fill(color),
            ])
        }
        None => Item::of_text(
            "title",
            Shape::centered_label(heading, "Deliver to", 14.0).fill(Color::MutedText),
        ),
    };
    let footer = glass.sub_rect(0.0, glass.height - bottom, glass.width, bottom);
    Item::new(key, frame)
        .shapes([Shape::rect(frame, 16.0).fill(Color::METAL), pane])
        .shapes((speaker_height > 0.0).then(|| speaker.stroke(Color::MutedText, 2.5)))
        .children([heading, main_area(main, screen)])
        .children(session.map(|session| session_row(footer, session)))
}

/// Returns a picture with its caption. The caption is below the picture if there is room, and
/// otherwise beside it.
fn main_area(area: Rect, screen: &Screen<'_>) -> Item {
    let (text, color) = match screen {
        Screen::Address(address) => (icons::label(address, NAME_WIDTH), icons::color(address)),
        Screen::WrongAddress(address) => (icons::label(address, NAME_WIDTH), Color::Bad),
        Screen::Notice(text, color, _) => ((*text).to_string(), *color),
    };
    let (center, scale, caption) = if area.height > 80.0 {
        let caption =
            Shape::centered_label(area.at(area.width / 2.0, area.height - 14.5), &text, 19.0);
        (area.center().offset(0.0, -12.0), ((area.height - 34.0) / 47.0).min(1.25), caption)
    } else {
        // A sign is narrower than a building.
        let indent = if matches!(screen, Screen::Notice(..)) { 40.0 } else { 48.0 };
        let caption = Shape::centered_label(area.at(indent, area.height / 2.0), &text, 17.0);
        let scale = (area.height / 52.0).min(0.85);
        let caption = caption.anchor(Anchor::Start).fit_text(area.width - indent - 4.0);
        (area.at(indent / 2.0 + 1.0, area.height / 2.0), scale, caption)
    };
    let item = Item::new(format!("shows-{text}"), area).shape(caption.fill(color));
    match screen {
        Screen::Address(address) | Screen::WrongAddress(address) => {
            item.shapes(icons::building(address, center.offset(0.0, 21.0 * scale), scale))
        }
        Screen::Notice(.., sign) => item.shape(sign.shape(center, color, 1.7 * scale)),
    }
}

fn session_row(row: Rect, SessionRow { length, epoch }: SessionRow) -> Item {
    let label = |text: String, shift: f64| {
        let label =
            Shape::centered_label(row.at(12.0, row.height / 2.0 + shift), text, MIN_FONT_SIZE);
        label.anchor(Anchor::Start)
    };
    // Without "at", the coin would read as the number of the session.
    let max_width = row.width - 26.0 - coin_width(length);
    let title = text::first_fitting(&["Session at", "Session"], MIN_FONT_SIZE, max_width);
    let title = label(title.to_string(), if epoch.is_some() { -8.0 } else { 0.0 });
    let left = row.at(row.width - 12.0 - coin_width(length), row.height / 2.0);
    // Give the item a different key in each epoch. Otherwise, when the session moves to a lower
    // number in a newer epoch, that number would be animated as counting down.
    let position = Item::new(format!("position-in-{}", epoch.unwrap_or(1)), row)
        .shapes(icons::coin(left, length))
        .children(epoch.map(|it| Item::of_text("epoch", label(format!("epoch {it}"), 7.0))));
    Item::new("session", row)
        .shape(
            Shape::line(&[row.at(0.0, 0.0), row.at(row.width, 0.0)]).stroke(Color::ThinLine, 1.0),
        )
        .shape(title.fill(Color::MutedText))
        .child(position.into_backdrop())
}

/// Describes a user's phone for a screen reader.
pub(super) fn summary(view: &View<'_>, id: NodeId) -> String {
    let Node::User(user) = view.shot.world.node(id) else { return String::new() };
    let shown = match screen(view, id, user) {
        Screen::Address(address) => address.to_string(),
        Screen::WrongAddress(address) => format!("the outdated {address}"),
        Screen::Notice(text, ..) => format!("“{text}”"),
    };
    let banner = banner(view, id, user).map(|(text, _)| format!("“{text}” and "));
    format!("{}’s phone shows {}{shown}.", name(id), banner.unwrap_or_default())
}

/// Draws the card on the home page: Ana with a phone that says "saved" above the old address.
pub(crate) fn poster(shot: &Shot<'_, LeaderFollower>) -> Vec<Item> {
    let Some(PageLoad { reply, missed_own: Some(save), .. }) = shot.world.history().last_page(ANA)
    else {
        return Vec::new();
    };
    let appearance = (color(ANA), Outfit::Casual);
    let text = format!("But I changed\nit to {}!", save.address);
    let banner = (format!("{} saved", save.address), Color::Answer);
    let (frame, screen) =
        (Rect::new(184.0, 20.0, 122.0, 96.0), Screen::WrongAddress(&reply.address));
    vec![
        things::person("person", Point::new(28.0, 104.0), "Ana", appearance, Mood::Sad),
        things::bubble("speech", Rect::new(60.0, 40.0, 114.0, 52.0), &text, Color::Bad, Tail::Left),
        phone("phone", frame, &screen, Some(banner), None),
    ]
}
