//! Draws the shoppers: either Ana or a crowd such as "Mia's fans". Ana's phone shows her cart and a
//! status such as "Cart is empty". The crowd complains in a speech bubble once a queue grows long.
//! The pattern's picture for the home page is here too.

use super::{View, fitting_label};
use crate::Sharding;
use crate::engine::message::{BOOK, Items, Note, Origin, Request, contents};
use crate::engine::placement::{APP, Key};
use crate::engine::protocol::{app, shards};
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Dash, Item, Point, Rect, Room, Shape, Track};
use lesson::kit::words::capitalize;
use lesson::telling::PlannedCommand;
use lesson::{Shot, pluralize};
use sim::{NodeId, Status};

const ANA: (Color, Outfit) = (Color::Id(3), Outfit::Casual);

/// One of Ana's requests, with its outcome so far.
pub(super) struct ShopperRequest<'s> {
    pub(super) request: &'s Request,
    pub(super) outcome: Outcome<'s>,
    /// The items that the phone showed for this cart before.
    earlier: Option<&'s Items>,
}

#[derive(Copy, Clone)]
pub(super) enum Outcome<'s> {
    Pending,
    /// A node has answered. `missing` is an item that should be in the cart but is not.
    Shown {
        by: NodeId,
        items: &'s Items,
        missing: Option<&'s str>,
    },
    NoAnswer,
}

/// Returns Ana's latest request, and the index of its note. In free play, only the learner's
/// requests are hers. Those of Traffic come from other shoppers.
fn latest_request<'s>(shot: &Shot<'s, Sharding>) -> Option<(usize, &'s Request)> {
    let is_live = shot.has_cue(lesson::live::LIVE_SCENE_CUE);
    find_request(shot, |event| !is_live || is_by_learner(shot, event))
}

/// Returns the cart that Ana's phone shows in free play.
pub(crate) fn cart_on_phone(store: &Sharding, shot: &Shot<'_, Sharding>) -> Key {
    let latest = find_request(shot, |event| is_by_learner(shot, event));
    latest.map_or(store.hashing.ana_cart, |(_, request)| request.key)
}

fn is_by_learner(shot: &Shot<'_, Sharding>, event: u32) -> bool {
    shot.trace.record(event).intervention.is_some()
}

/// Returns the latest command's request whose event `accepts` allows, and the index of its note.
fn find_request<'s>(
    shot: &Shot<'s, Sharding>,
    accepts: impl Fn(u32) -> bool,
) -> Option<(usize, &'s Request)> {
    shot.notes().iter().enumerate().rev().find_map(|(at, (event, _, note))| match note {
        Note::Asked { request, .. } if request.origin == Origin::Shopper && accepts(*event) => {
            Some((at, request))
        }
        _ => None,
    })
}

/// Whether a request has come due after the event `asked`, and the app server has not taken it.
fn has_untaken_request(shot: &Shot<'_, Sharding>, asked: u32) -> bool {
    let is_later = |order: &PlannedCommand<Sharding>| {
        order.node == APP
            && order.time.is_some()
            && (asked + 1..=shot.event).contains(&order.due_event)
    };
    !shot.world.is_up(APP)
        && !shot.has_cue(lesson::live::LIVE_SCENE_CUE)
        && PlannedCommand::all_as_listed(shot.trace).iter().any(is_later)
}

impl<'s> ShopperRequest<'s> {
    pub(super) fn latest(
        store: &Sharding,
        shot: &Shot<'s, Sharding>,
    ) -> Option<ShopperRequest<'s>> {
        let notes = shot.notes();
        let (start, request) = latest_request(shot)?;
        let answers = |notes: &'s [(u32, NodeId, Note)]| {
            notes.iter().filter_map(move |(.., note)| match note {
                Note::Answered { request: it, by, items } if it.key == request.key => {
                    Some((it, *by, items))
                }
                _ => None,
            })
        };
        let (before, after) = notes.split_at(start);
        let is_open =
            shot.status(APP) != Status::Down && app(shot.world).open.contains_key(&request.id);
        let outcome = match answers(after).find(|(it, ..)| it.id == request.id) {
            _ if has_untaken_request(shot, notes[start].0) => Outcome::NoAnswer,
            Some((_, by, items)) => {
                let added = answers(before).filter_map(|(it, ..)| it.item.as_deref());
                let first = store.hashing.is_initial_cart(request.key).then_some(BOOK);
                let missing = first.into_iter().chain(added).find(|item| !items.contains(*item));
                Outcome::Shown { by, items, missing }
            }
            None if is_open => Outcome::Pending,
            None => Outcome::NoAnswer,
        };
        Some(ShopperRequest {
            request,
            outcome,
            earlier: answers(before).next_back().map(|it| it.2),
        })
    }

    /// Returns the wordings of the phone's status line, the longest first, and its color.
    fn status(&self) -> (Vec<String>, Color) {
        let (long, short, color) = match (self.outcome, &self.request.item) {
            (Outcome::Pending, Some(item)) => {
                (format!("Adding {item}"), "Adding".into(), Color::Warn)
            }
            (Outcome::Pending, None) => ("Loading".into(), String::new(), Color::Warn),
            (Outcome::NoAnswer, _) => ("No answer".into(), String::new(), Color::Bad),
            (Outcome::Shown { items, missing, .. }, _) if items.is_empty() => (
                "Cart is empty".into(),
                String::new(),
                missing.map_or(Color::MutedText, |_| Color::Bad),
            ),
            (Outcome::Shown { missing: Some(item), .. }, _) => {
                (format!("{} is gone", capitalize(item)), "Item is gone".into(), Color::Bad)
            }
            (Outcome::Shown { items, .. }, _) => {
                (capitalize(&contents(items)), pluralize(items.len() as u64, "item"), Color::Answer)
            }
        };
        (vec![long, short], color)
    }

    pub(super) fn summary(&self) -> String {
        format!("Ana's phone, for cart {}: {}.", self.request.key, self.status().0[0])
    }
}

pub(super) fn items(view: &View<'_>) -> Vec<Item> {
    let (frame, app) = (view.layout.shopper, view.layout.app);
    let main = if view.shows_crowd() {
        crowd(view)
    } else {
        phone(view.ana_cart, view.shopper_request.as_ref(), frame)
    };
    let mut items = vec![main.with_click_node(APP)];
    if !view.layout.is_narrow() {
        let end = app.at(0.0, app.height * 0.6);
        items.push(
            Track::from(Point::new(frame.right(), end.y)).line_to(end).dotted_item("connection"),
        );
        if !view.shows_crowd() {
            items.push(ana(view.shopper_request.as_ref(), frame.at(-32.0, frame.height * 0.58)));
        }
    }
    items
}

fn ana(latest: Option<&ShopperRequest<'_>>, feet: Point) -> Item {
    let mood = match latest.map(|latest| latest.status().1) {
        Some(Color::Bad) => Mood::Sad,
        Some(Color::Answer) => Mood::Glad,
        _ => Mood::Plain,
    };
    things::person("ana", feet, "Ana", ANA, mood)
}

/// Returns Ana's phone. If `frame` is not tall enough for the picture of a cart, the phone shows
/// only text.
fn phone(ana_cart: Key, latest: Option<&ShopperRequest<'_>>, frame: Rect) -> Item {
    let key = latest.map_or(ana_cart, |latest| latest.request.key);
    let title = if key == ana_cart { "Ana’s cart:" } else { "Cart" };
    let (status, color) = latest
        .map_or_else(|| (vec!["Not opened".to_string()], Color::MutedText), ShopperRequest::status);
    let is_tall = frame.height > 100.0;
    let screen = if is_tall {
        frame.sub_rect(6.0, 15.0, frame.width - 12.0, frame.height - 23.0)
    } else {
        frame.grown(-3.0)
    };
    let line = |y: f64, wordings: &[String], color| {
        fitting_label(screen.at(screen.width / 2.0, y), wordings, screen.width - 2.0, color)
    };
    let glass = Shape::rect(screen, 9.0).stroke(Color::ThinLine, 1.0);
    let item = Item::new("shopper", frame).shapes([
        Shape::rect(frame, if is_tall { 18.0 } else { 12.0 }).fill(Color::METAL),
        if color == Color::Bad { glass.tinted(color) } else { glass },
        line(if is_tall { 15.0 } else { 13.0 }, &[format!("{title} {key}")], Color::MutedText),
        line(screen.height - 14.0, &status, color),
    ]);
    if !is_tall {
        return item;
    }
    let speaker =
        Shape::path(frame.at(frame.width / 2.0, 8.0), "M-12 0h24").stroke(Color::MutedText, 2.5);
    item.shape(speaker).child(basket(latest, screen.center(), (screen.height - 50.0) / 88.0))
}

/// Returns the large cart on the phone, with a box for each of its first three items.
fn basket(latest: Option<&ShopperRequest<'_>>, center: Point, scale: f64) -> Item {
    let (items, is_adding) = match latest {
        Some(ShopperRequest { outcome: Outcome::Shown { items, .. }, .. }) => (Some(*items), false),
        Some(ShopperRequest { outcome: Outcome::Pending, request, earlier }) => {
            (*earlier, request.item.is_some())
        }
        _ => (None, false),
    };
    let ink = match latest.map(|latest| latest.status().1) {
        Some(Color::Bad) => Color::Bad,
        Some(_) => Color::Ink,
        None => Color::ThinLine,
    };
    let frame = Rect::around(center, 84.0 * scale, 80.0 * scale);
    let path = |d: &'static str| Shape::path(center, d).scaled(scale);
    let fill = |item: &String| Some(if item == BOOK { Color::Id(3) } else { Color::WOOD });
    let boxes = items.into_iter().flat_map(|items| items.iter().map(fill));
    let goods = (0..3).zip(boxes.chain(is_adding.then_some(None))).map(|(index, fill)| {
        let at = center.offset((19.0 * f64::from(index) - 23.0) * scale, -8.0 * scale);
        let outline =
            if fill == Some(Color::Id(3)) { "M0 0v-27h17v27z" } else { "M0 0v-20h17v20z" };
        let shape = Shape::path(at, outline).scaled(scale);
        let pending = shape.clone().stroke(Color::Warn, 1.5).dash(Dash::Dashed);
        let shape = fill.map_or(pending, |fill| shape.fill(fill));
        Item::new(format!("item-{index}"), frame).shape(shape).into_backdrop()
    });
    let wheel =
        |x: f64| Shape::circle(center.offset(x * scale, 33.0 * scale), 4.5 * scale).flat_fill(ink);
    let body = if ink == Color::Ink { Color::WALL } else { ink.tint() };
    Item::new("basket", frame).children(goods).shapes([
        path("M-30-8h64l-9 32h-48z").flat_fill(body),
        path("M-42-22h9l10 46h48l9-32h-64").stroke(ink, 2.4),
        wheel(-15.0),
        wheel(16.0),
    ])
}

/// Returns the crowd of shoppers that stands for the generated traffic. They complain once a queue
/// has built up, or if their cart is out of reach.
fn crowd(view: &View<'_>) -> Item {
    let longest = shards(view.shot.world).map(|(_, shard)| shard.queue.len()).max();
    let world = view.shot.world;
    let is_out_of_reach = view.highlighted_cart().is_some_and(|key| {
        let owner = view.store.hashing.owner(app(world).map.nodes, key);
        !world.is_up(owner) || view.shot.is_cut(APP, owner)
    });
    let is_slow = longest > Some(3) || is_out_of_reach || !world.is_up(APP);
    let (mood, color) = if is_slow { (Mood::Sad, Color::Bad) } else { (Mood::Glad, Color::Ink) };
    let (name, long, short) = match (view.highlighted_cart(), is_slow) {
        (Some(key), false) => {
            ("Mia’s fans", format!("Let’s all look at\nMia’s cart, {key}!"), format!("Open {key}!"))
        }
        (Some(key), true) => (
            "Mia’s fans",
            format!("Mia’s cart, {key}, takes\nforever to load!"),
            "Too slow!".into(),
        ),
        (None, false) => ("Shoppers", "We each open\nour own cart.".into(), "Browsing".into()),
        (None, true) => ("Shoppers", "The store is slow!".into(), "Too slow!".into()),
    };
    let phone = view.layout.shopper;
    if view.layout.room == Room::Narrow {
        let line =
            |y, text: &str, color| fitting_label(phone.at(51.0, y), &[text], phone.width, color);
        return Item::new("shopper", phone).shapes([
            Shape::rect(phone, 12.0).tinted(color),
            line(16.0, name, Color::MutedText),
            line(36.0, &short, color),
        ]);
    }
    let frame = Rect::new(phone.right() - 180.0, phone.y, 180.0, 144.0);
    let fan = |(index, id): (u16, u16)| {
        let feet = frame.at(22.5 + 45.0 * f64::from(index), 121.0);
        things::person(&index.to_string(), feet, "", (Color::Id(id), Outfit::Casual), mood)
            .into_backdrop()
    };
    Item::new("shopper", frame)
        .shape(fitting_label(frame.at(90.0, 134.0), &[name], frame.width, Color::MutedText))
        .child(things::bubble(
            "speech",
            frame.sub_rect(0.0, 0.0, 180.0, 52.0),
            &long,
            color,
            Tail::Down,
        ))
        .children((0..).zip([1, 2, 0, 4]).map(fan))
}

/// Draws the picture for the home page: Ana and her empty cart.
pub(crate) fn poster(store: &Sharding, shot: &Shot<'_, Sharding>) -> Vec<Item> {
    let latest = ShopperRequest::latest(store, shot);
    let slot = Rect::new(6.0, 8.0, 150.0, 34.0);
    vec![
        things::bubble("speech", slot, "Where is my book?", Color::Bad, Tail::Down),
        ana(latest.as_ref(), Point::new(81.0, 112.0)),
        phone(store.hashing.ana_cart, latest.as_ref(), Rect::new(170.0, 4.0, 122.0, 128.0)),
    ]
}
