//! Free play of sharding: its buttons, clicks, Traffic and Chaos. `free_play/observer.rs` writes
//! the feed, the scoreboard and the tasks.

mod observer;

use crate::Sharding;
use crate::engine::message::{Change, Command};
use crate::engine::placement::{APP, COORDINATOR, Key, NodeSet, letter, name};
use crate::engine::protocol::coordinator;
use crate::scene::cart_on_phone;
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Journal, Play, Setup, Target,
    fault_and_repair,
};
use lesson::{Arg, Moment, Shot};
use observer::Observer;
use sim::{Fault, Intervention, NodeId, Span, Status, Time, World};

/// The items that shoppers add, in order.
const ITEMS: [&str; 6] = ["tea", "socks", "lamp", "mug", "pen", "soap"];

/// The pattern's part of free play.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    observer: Observer,
}

impl Play<Sharding> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all&latency=constant&timeout=150ms&resend=150ms",
        opens_at: Time(0),
        slowdown_tenths: 600,
        greeting: "The store is open.",
        traffic_interval_and_text: Some((
            4,
            "Other shoppers now view a cart or add an item every {}.",
        )),
        tasks: observer::TASKS,
        scores: observer::SCORES,
        request_bars_label: "Wait for each request",
    };

    fn buttons(store: &Sharding, shot: &Shot<'_, Sharding>) -> Vec<Button> {
        let (world, key) = (shot.world, cart_on_phone(store, shot));
        let request = |button: Button, action: AnyIntervention, target: String| {
            if shot.status(APP) == Status::Down {
                return button.unavailable("app server is down");
            }
            button.with_action(action, target)
        };
        let add = Button::new("add", "Add an item", ActionStyle::Request);
        let view = Button::new("view", "View the cart", ActionStyle::Read);
        let owner = store.hashing.owner(coordinator(world).map.nodes, key);
        let crash = Button::new("crash", "Crash the cart’s node", ActionStyle::Crash);
        vec![
            request(add, add_item(world, key), format!("{} to cart {key}", next_item(world, key))),
            request(view, view_cart(key), format!("cart {key}")),
            resize_button(store, world),
            if shot.status(owner) == Status::Down {
                crash.unavailable(format!("{} is down", name(owner)))
            } else {
                crash.with_action(AnyIntervention::crash(owner_role(key)), name(owner))
            },
        ]
    }

    fn click_effect(store: &Sharding, shot: &Shot<'_, Sharding>, key: &str) -> Option<ClickEffect> {
        let view =
            |cart: Key| ClickEffect::Intervention(format!("View cart {cart}"), view_cart(cart));
        let mut words = key.split('-');
        match (words.next()?, words.next()) {
            ("ana", None) => {
                let cart = cart_on_phone(store, shot);
                Some(ClickEffect::Intervention(
                    format!("Add an item to cart {cart}"),
                    add_item(shot.world, cart),
                ))
            }
            ("shopper", None) => Some(view(cart_on_phone(store, shot))),
            ("cart" | "tag" | "row", Some(cart)) => cart.parse().ok().map(view),
            ("point", Some(node)) => Some(ClickEffect::Menu(NodeId(node.parse().ok()?))),
            ("node", Some(code)) => {
                let node =
                    unused_nodes(store, shot.world).find(|it| code.starts_with(letter(*it)))?;
                Some(ClickEffect::Intervention(format!("Add {}", name(node)), change("join", node)))
            }
            _ => None,
        }
    }

    /// The coordinator takes these commands, but the learner looks for them at the node.
    fn node_menu_items(
        store: &Sharding,
        shot: &Shot<'_, Sharding>,
        node: NodeId,
    ) -> Vec<ClickEffect> {
        let members = planned_nodes(shot.world);
        let (label, verb) = if unused_nodes(store, shot.world).any(|it| it == node) {
            ("Add", "join")
        } else if members.len() > 1 && members.iter().any(|it| it == node) {
            ("Remove", "leave")
        } else {
            return Vec::new();
        };
        vec![ClickEffect::Intervention(format!("{label} {}", name(node)), change(verb, node))]
    }

    /// `owner63` is the node that owns cart 63 in the newest map.
    fn node_with_role(store: &Sharding, world: &World<Sharding>, role: &str) -> Option<NodeId> {
        Some(store.hashing.owner(coordinator(world).map.nodes, owned_cart(role)?))
    }

    fn feed_title(
        _: &Sharding,
        _: &World<Sharding>,
        action: &Intervention<Sharding>,
    ) -> Option<String> {
        Some(match action {
            Intervention::Command(_, command) => match command {
                Command::View(key) => format!("viewed cart {key}"),
                Command::Add(key, item) => format!("added “{item}” to cart {key}"),
                Command::Change(Change::Join(node)) => format!("added {}", name(*node)),
                Command::Change(Change::Leave(node)) => format!("removed {}", name(*node)),
            },
            Intervention::Fault(Fault::Crash(APP)) => "crashed the app server".to_string(),
            Intervention::Fault(Fault::Crash(COORDINATOR)) => "crashed the coordinator".to_string(),
            _ => return None,
        })
    }

    fn traffic(
        &mut self,
        store: &Sharding,
        world: &World<Sharding>,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        let Some(&key) = dice.pick(&store.hashing.carts) else { return Vec::new() };
        vec![if dice.one_in(4) { add_item(world, key) } else { view_cart(key) }]
    }

    fn chaos_episode(
        store: &Sharding,
        world: &World<Sharding>,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let members = planned_nodes(world);
        let running: Vec<NodeId> = members.iter().filter(|node| world.is_up(*node)).collect();
        let Some(&victim) = dice.pick(&running) else { return Vec::new() };
        let can_change = world.is_up(COORDINATOR) && coordinator(world).pending.is_empty();
        if !can_change || dice.one_in(2) {
            return fault_and_repair(&Self::SETUP, AnyIntervention::crash(victim), dice);
        }
        let intervention = match unused_nodes(store, world).next() {
            Some(node) => change("join", node),
            None => change("leave", victim),
        };
        vec![(Span(0), intervention)]
    }

    fn observe(&mut self, moment: &Moment<'_, Sharding>, journal: &mut Journal) {
        self.observer.observe(moment, journal);
    }
}

/// Returns the counterpart of `old` under other settings. The spare node stays the spare one, and
/// each cart keeps its part.
pub(crate) fn adapt_intervention(
    old: &AnyIntervention,
    [before, now]: [Sharding; 2],
) -> Option<AnyIntervention> {
    let cart = |key: Key| before.hashing.counterpart(key, &now.hashing);
    let (old_spare, spare) = (before.grown_map().joined()?, now.grown_map().joined()?);
    let mut intervention = old.map_targets(&|target| match target {
        Target::Node(node) if *node == old_spare => Some(spare.into()),
        Target::Node(node) => (*node < spare).then(|| target.clone()),
        Target::Role(role) => {
            Some(owned_cart(role).map_or_else(|| target.clone(), |key| owner_role(cart(key))))
        }
    })?;
    if let AnyIntervention::Command(_, _, args) = &mut intervention
        && let Some(Arg::Number(key)) = args.first_mut()
    {
        *key = cart(*key as Key).into();
    }
    Some(intervention)
}

fn owner_role(key: Key) -> Target {
    Target::Role(format!("owner{key}").into())
}

fn owned_cart(role: &str) -> Option<Key> {
    role.strip_prefix("owner")?.parse().ok()
}

/// Returns the first item that the cart `key` lacks. A cart with all of them gets a repeat.
fn next_item(world: &World<Sharding>, key: Key) -> &'static str {
    let is_new = |item: &&str| !world.history().confirmed.contains(&(key, item.to_string()));
    ITEMS.into_iter().find(is_new).unwrap_or(ITEMS[0])
}

fn add_item(world: &World<Sharding>, key: Key) -> AnyIntervention {
    AnyIntervention::command(
        APP,
        "add",
        [Arg::Number(key.into()), Arg::Word(next_item(world, key).into())],
    )
}

fn view_cart(key: Key) -> AnyIntervention {
    AnyIntervention::command(APP, "view", [Arg::Number(key.into())])
}

/// Returns the command `join` or `leave` for `node`.
fn change(verb: &'static str, node: NodeId) -> AnyIntervention {
    AnyIntervention::command(COORDINATOR, verb, [Arg::Node(node)])
}

/// Returns the nodes of the map once the postponed changes are made.
fn planned_nodes(world: &World<Sharding>) -> NodeSet {
    let coordinator = coordinator(world);
    coordinator.changes.iter().fold(coordinator.map.nodes, |nodes, change| match *change {
        Change::Join(node) => nodes.with(node),
        Change::Leave(node) if nodes.len() > 1 => nodes.without(node),
        Change::Leave(_) => nodes,
    })
}

fn unused_nodes(store: &Sharding, world: &World<Sharding>) -> impl Iterator<Item = NodeId> + use<> {
    NodeSet(store.all_nodes().0 & !planned_nodes(world).0).iter()
}

/// Returns the button that adds an unused node or, if there is none, removes the newest.
fn resize_button(store: &Sharding, world: &World<Sharding>) -> Button {
    let newest = || coordinator(world).map.joined().or(store.all_nodes().iter().last());
    let (label, verb, node) = match unused_nodes(store, world).next() {
        Some(node) => ("Add a node", "join", Some(node)),
        None => ("Remove a node", "leave", newest()),
    };
    let button = Button::new("resize", label, ActionStyle::Request);
    match node.filter(|_| world.slot(COORDINATOR).status != Status::Down) {
        Some(node) => button.with_action(change(verb, node), name(node)),
        None => button.unavailable("no coordinator"),
    }
}
