//! The content and colors of a node's badge, its card in the inspector, and its lease bar in the
//! diagram. To pick the colors, this file decides whether a former holder's late write did harm.
//! The wording is in `wording.rs`.

pub(crate) mod wording;

use super::{node, price};
use crate::checks::history::LateWrite;
use crate::engine::client::{Client, Holding, Leaving};
use crate::engine::coordinator::{Coordinator, LeaseRecord};
use crate::engine::message::Timer;
use crate::engine::roles::{FIRST_PRICE, Node};
use crate::engine::safety_margin::Window;
use crate::engine::store::Store;
use crate::engine::trader::Trader;
use crate::{Coordination, Lease};
use lesson::{Card, Cell, Diagram, Durability, NodeState, Picture, Row, Tone};
use sim::{Clock, LocalTime, NodeId, Status, World};

pub(crate) const DIAGRAM: Diagram<Lease> = Diagram {
    node_states,
    // Only clients and coordinators measure lease durations on their own clocks.
    uses_clock: |lesson, node| lesson.is_leased() && node < lesson.store(),
    ..Diagram::DEFAULT
};

type Cluster = World<Lease>;

/// Returns a node's badge. A lease holder shows its fencing token. A coordinator shows the token
/// that it has granted, or else its state. With fencing, the store shows its highest token.
pub(crate) fn badge(lease: &Lease, world: &Cluster, id: NodeId) -> (String, Tone) {
    let slot = world.slot(id);
    let none = (String::new(), Tone::Plain);
    match &slot.node {
        Node::Store(store) if lease.is_leased() && lease.fencing && store.highest > 0 => {
            (wording::token(store.highest), Tone::Plain)
        }
        _ if slot.status == Status::Down => none,
        Node::Client(client) => {
            match lease.valid_lease(client, monotonic_now(world, &slot.clock)) {
                Some(holding) => {
                    let own = lease.servable_price(client, monotonic_now(world, &slot.clock));
                    let is_stale = own.is_some_and(|own| !is_current(world, own));
                    let tone = if is_stale { stale_tone(lease, world, id) } else { Tone::Active };
                    (wording::token(holding.token), tone)
                }
                None => none,
            }
        }
        Node::Coordinator(coordinator) => match &coordinator.table {
            LeaseRecord::Kept(reservation) => match reservation.token {
                Some(token) => (wording::token(token), Tone::Good),
                None => (wording::promised(reservation.holder), Tone::Active),
            },
            LeaseRecord::Waiting(_) => (wording::WAITS.to_string(), Tone::Warn),
            LeaseRecord::Free => (wording::FREE.to_string(), Tone::Plain),
        },
        Node::Store(_) | Node::Trader(_) => none,
    }
}

/// Returns the monotonic reading of `clock` at the time of the run's latest `Note`. This reveals an
/// expired lease even if its holder is paused and has not noticed.
fn monotonic_now(world: &Cluster, clock: &Clock) -> LocalTime {
    clock.monotonic(world.history().now())
}

/// Returns the write that set the current price, if it was late and did harm. A late write is one
/// from a former holder. It did harm if it replaced a newer write, or if it left the current holder
/// with an outdated copy. A late write is harmless if the next holder loads the price afterward.
pub(crate) fn harmful_write(lease: &Lease, world: &Cluster) -> Option<LateWrite> {
    let late = world.history().late_write()?;
    let is_misled = |id: NodeId| {
        let slot = world.slot(id);
        let client = slot.node.client().filter(|_| slot.status != Status::Down);
        let own = client
            .and_then(|client| lease.servable_price(client, monotonic_now(world, &slot.clock)));
        world.history().holders.was_last(id) && own.is_some_and(|own| !is_current(world, own))
    };
    (late.is_out_of_order || lease.clients().any(is_misled)).then_some(late)
}

/// Returns the tone for a node with an outdated copy of the price: `Warn` if another node's late
/// write caused it, and `Bad` otherwise.
fn stale_tone(lease: &Lease, world: &Cluster, id: NodeId) -> Tone {
    let is_innocent = harmful_write(lease, world).is_some_and(|late| late.by != id);
    if is_innocent { Tone::Warn } else { Tone::Bad }
}

/// Whether `shown` is the current price.
fn is_current(world: &Cluster, shown: i64) -> bool {
    shown == world.history().price()
}

/// Returns the bar that shows the lease in a holder's or a coordinator's lane of the diagram. The
/// bar ends when the lease expires on that node's own clock.
pub(crate) fn node_states(lease: &Lease, world: &Cluster, id: NodeId) -> Vec<NodeState> {
    let slot = world.slot(id);
    if slot.status == Status::Down {
        return Vec::new();
    }
    let bar = |label: String, tone, window: Window| {
        let until = Some(window.until(&slot.clock));
        NodeState { until, ..NodeState::new(label, tone) }
    };
    match &slot.node {
        Node::Client(Client { holding: Some(Holding { token, window }), .. }) => {
            let holds = bar(wording::holds(*token), Tone::Active, *window);
            // Without the step-down rule, the holder's interval never ends.
            let until = holds.until.filter(|_| lease.steps_down());
            vec![NodeState { sole: Some(wording::THE_LEASE), until, ..holds }]
        }
        Node::Coordinator(coordinator) => match &coordinator.table {
            LeaseRecord::Kept(reservation) => {
                let tone = if reservation.token.is_some() { Tone::Good } else { Tone::Plain };
                vec![bar(
                    wording::reserved_for(reservation.holder, reservation.token),
                    tone,
                    reservation.window,
                )]
            }
            LeaseRecord::Waiting(window) => {
                vec![bar(wording::WAITING.to_string(), Tone::Warn, *window)]
            }
            LeaseRecord::Free => Vec::new(),
        },
        _ => Vec::new(),
    }
}

/// Returns the timer that the node shows as a countdown. It fires when the lease expires, or when a
/// coordinator stops waiting for old leases.
pub(crate) fn awaits(world: &Cluster, id: NodeId) -> Option<Timer> {
    let slot = world.slot(id);
    match &slot.node {
        _ if slot.status == Status::Down => None,
        Node::Client(client) => client.holding.map(|_| Timer::Deadline),
        Node::Coordinator(coordinator) => match &coordinator.table {
            LeaseRecord::Kept(_) => Some(Timer::Expiry),
            LeaseRecord::Waiting(_) => Some(Timer::Waited),
            LeaseRecord::Free => None,
        },
        _ => None,
    }
}

/// Returns a node's card for the inspector.
pub(crate) fn card(lease: &Lease, world: &Cluster, id: NodeId) -> Card {
    let slot = world.slot(id);
    let mut card = match &slot.node {
        Node::Client(client) => client_card(lease, world, id, client),
        Node::Coordinator(coordinator) => coordinator_card(coordinator, &slot.clock),
        Node::Store(store) => store_card(lease, store),
        Node::Trader(trader) => trader_card(world, trader, id),
    };
    if slot.status == Status::Down {
        // Only durable state survives a crash.
        card.tone = Tone::Bad;
        card.line = wording::DOWN.to_string();
        card.rows.retain(|row| row.keep == Durability::Durable);
    }
    card
}

/// Converts a monotonic reading to the node's wall-clock time.
fn wall_time(clock: &Clock, at: LocalTime) -> LocalTime {
    LocalTime(at.0.saturating_add(clock.offset_us()))
}

/// Returns the cells for a lease window: the token, and the start and end on the node's own clock.
fn cells(token: Option<u32>, window: Window, clock: &Clock) -> Vec<Cell> {
    let token = token.map_or(wording::NO_TOKEN.to_string(), |token| token.to_string());
    let (from, to) = (wall_time(clock, window.since), wall_time(clock, window.end()));
    let about = |text: &str, cell: Cell| Cell { about: text.to_string(), ..cell };
    vec![
        about(wording::ABOUT_TOKEN, Cell::new(wording::TOKEN, token)),
        about(wording::ABOUT_SINCE, Cell::new(wording::SINCE, from)),
        about(wording::ABOUT_UNTIL, Cell::new(wording::UNTIL, to)),
    ]
}

fn client_card(lease: &Lease, world: &Cluster, id: NodeId, client: &Client) -> Card {
    let clock = &world.slot(id).clock;
    let mut rows = vec![copy_row(lease, world, id, client)];
    if let Some(Holding { token, window }) = client.holding {
        let value = wording::token_until(token, wall_time(clock, window.end()));
        let cells = cells(Some(token), window, clock);
        rows.push(Row::volatile(wording::LEASE, value).cells(cells).tone(Tone::Active));
        if client.leaving == Leaving::Yes {
            rows.push(Row::volatile(wording::RELEASES, wording::WHEN_FINISHED));
        }
    } else if lease.is_leased() {
        rows.push(Row::volatile(wording::LEASE, wording::NONE));
    }
    for (number, request) in &client.asking {
        let value = wording::asks(request.renews, wall_time(clock, request.sent));
        rows.push(Row::volatile(&wording::request(*number), value));
    }
    for (number, write) in &client.writing {
        rows.push(
            Row::volatile(&wording::update(*number), wording::writes(write)).tone(Tone::Active),
        );
    }
    rows.push(Row::durable(wording::REQUESTS, client.requests));
    rows.push(Row::durable(wording::UPDATES, client.updates));
    let now = monotonic_now(world, clock);
    let (own, holds) =
        (lease.servable_price(client, now), lease.valid_lease(client, now).is_some());
    let shown_price = own.unwrap_or_else(|| store_price(lease, world));
    let is_stale = !is_current(world, shown_price);
    let late = harmful_write(lease, world).filter(|late| late.by == id);
    let tone = if late.is_some() {
        Tone::Bad
    } else if is_stale {
        stale_tone(lease, world, id)
    } else if holds {
        Tone::Active
    } else {
        Tone::Plain
    };
    let line = match (late, own) {
        (Some(late), _) => wording::overwrote(late.replaced),
        (None, Some(own)) => wording::shows(own, is_stale),
        (None, None) => wording::HAS_TO_ASK.to_string(),
    };
    // Show the price as unknown at a node that has neither a usable copy nor the lease. Such a node
    // fetches the price from the store only when a trader asks for it.
    let is_known = own.is_some() || holds;
    let price = if is_known { price(shown_price) } else { wording::UNKNOWN.to_string() };
    let time = lease.is_leased().then(|| wording::lease_caption(holds).to_string());
    let picture = Some(Picture::Price { price, time });
    Card { line, tone, rows, picture, ..Card::default() }
}

fn copy_row(lease: &Lease, world: &Cluster, id: NodeId, client: &Client) -> Row {
    let Some(cached) = client.copied else {
        return Row::volatile(wording::OWN_COPY, wording::ASKS_THE_STORE);
    };
    let current = world.history().price();
    let tone = if cached.price == current { Tone::Good } else { stale_tone(lease, world, id) };
    let value = wording::copy(cached.price, current);
    match lease.coordination {
        Coordination::Lease => Row::volatile(wording::OWN_COPY, value).tone(tone),
        Coordination::None => Row::durable(wording::OWN_COPY, value).tone(tone),
    }
}

/// Returns the price in the store.
fn store_price(lease: &Lease, world: &Cluster) -> i64 {
    match world.node(lease.store()) {
        Node::Store(store) => store.price,
        _ => FIRST_PRICE,
    }
}

fn coordinator_card(coordinator: &Coordinator, clock: &Clock) -> Card {
    let mut rows = Vec::new();
    let (line, tone) = match &coordinator.table {
        LeaseRecord::Kept(reservation) => {
            let value = wording::holder_until(
                reservation.holder,
                wall_time(clock, reservation.window.end()),
            );
            let cells = cells(reservation.token, reservation.window, clock);
            rows.push(Row::volatile(wording::LEASE, value).cells(cells).tone(Tone::Good));
            (wording::has_the_lease(reservation.holder), Tone::Good)
        }
        LeaseRecord::Waiting(window) => {
            let cells = cells(None, *window, clock);
            rows.push(Row::volatile(wording::WAITS, wording::UNTIL_ALL_EXPIRED).cells(cells));
            (wording::GRANTS_NOTHING.to_string(), Tone::Warn)
        }
        LeaseRecord::Free => {
            rows.push(Row::volatile(wording::LEASE, wording::FREE));
            (wording::LEASE_IS_FREE.to_string(), Tone::Plain)
        }
    };
    rows.push(Row::durable(wording::HIGHEST, coordinator.highest));
    if let Some((holder, token)) = coordinator.disk {
        rows.push(Row::durable(wording::ON_DISK, wording::on_disk(holder, token)));
    }
    for (token, (to, _)) in &coordinator.forcing {
        let value = wording::being_written(*to);
        rows.push(Row::volatile(&wording::token_name(*token), value).tone(Tone::Active));
    }
    if !coordinator.waiters.is_empty() {
        let all: Vec<String> = coordinator.waiters.iter().map(|who| node(*who)).collect();
        rows.push(Row::volatile(wording::WILL_BE_TOLD, all.join(", ")));
    }
    Card { line, tone, rows, ..Card::default() }
}

fn store_card(lease: &Lease, store: &Store) -> Card {
    let mut rows = vec![Row::durable(wording::PRICE, price(store.price)).tone(Tone::Good)];
    let mut line = wording::NOT_ASKED.to_string();
    if lease.is_leased() {
        rows.push(Row::durable(
            wording::HIGHEST,
            wording::highest(store.highest, lease.token_policy()),
        ));
        if let Some(token) = store.rejected {
            rows.push(Row::durable(wording::REJECTED, token).tone(Tone::Bad));
        }
        line = wording::store(store.highest, store.rejected);
    }
    for (who, number) in &store.seen {
        rows.push(Row::durable(&wording::last_update(*who), number));
    }
    let picture = Some(Picture::Price { price: price(store.price), time: None });
    Card { line, rows, picture, ..Card::default() }
}

fn trader_card(world: &Cluster, trader: &Trader, id: NodeId) -> Card {
    let mut rows = vec![Row::durable(wording::QUESTIONS, trader.asked)];
    let stale = world.history().trades.of(id);
    if let Some((paid, at)) = trader.last {
        rows.push(Row::volatile(wording::LAST_TRADE, wording::trade(paid, at)));
    }
    if let Some((count, error)) = stale {
        rows.push(
            Row::volatile(wording::STALE_TRADES, wording::stale(count, error)).tone(Tone::Bad),
        );
    }
    for (number, at) in &trader.open {
        let row = Row::volatile(&wording::question(*number), wording::waits_for(*at));
        rows.push(row.tone(Tone::Active));
    }
    let line = match (stale, trader.last) {
        (Some((_, error)), _) => wording::off_by(error),
        (None, Some((paid, at))) => wording::paid(paid, at),
        (None, None) => wording::NO_TRADE.to_string(),
    };
    let tone = if stale.is_some() { Tone::Bad } else { Tone::Plain };
    // After a stale trade, omit the price picture, so that the card shows its line of text with the
    // trader's loss.
    let bought = trader.last.filter(|_| stale.is_none());
    let picture = bought.map(|(paid, _)| Picture::Price { price: price(paid), time: None });
    Card { line, tone, rows, picture, ..Card::default() }
}
