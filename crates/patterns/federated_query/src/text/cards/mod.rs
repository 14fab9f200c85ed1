//! Each node's state, prepared for display as a badge, a card in the inspector, and bars in the
//! diagram. A bar marks an interval, such as a running query. This file also decides when a
//! replica's card says "stale". The labels are in `wording.rs`.

mod wording;

use super::{bytes, formats, money, short_duration};
use crate::engine::cast::Node;
use crate::engine::formats::{Format, Formats};
use crate::engine::manager::Manager;
use crate::engine::query_engine::{Engine, RunningQuery, Stage, SubQueryRun};
use crate::engine::source::Source;
use crate::{Federation, Workload};
use lesson::kit::words::english_list;
use lesson::{Card, Cell, Diagram, Durability, NodeState, Picture, Row, Switch, Tone};
use sim::{NodeId, Span, Status, World};

pub(crate) const DIAGRAM: Diagram<Federation> =
    Diagram { node_states: |_, world, node| node_states(world, node), ..Diagram::DEFAULT };

type Cluster = World<Federation>;

/// Returns a node's badge: the manager's last result, the engine's load, or the version of a price
/// feed's data (its number of updates).
pub(crate) fn badge(it: &Federation, world: &Cluster, id: NodeId) -> (String, Tone) {
    match world.node(id) {
        // While a query is open, hide the previous total. It would contradict the result that the
        // engine is about to send.
        Node::Manager(manager) if !manager.open.is_empty() && it.workload == Workload::Story => {
            (wording::WAITING.to_string(), Tone::Plain)
        }
        Node::Manager(Manager { last: Some(result), .. }) => {
            let tone = if result.is_complete() { Tone::Good } else { Tone::Warn };
            let is_wrong = it.is_wrong(result, world.history());
            (wording::badge(result), if is_wrong { Tone::Bad } else { tone })
        }
        Node::Manager(_) => (String::new(), Tone::Plain),
        Node::Engine(engine) => {
            let busy = queries(engine).count();
            let tone = if busy > 0 { Tone::Active } else { Tone::Plain };
            (wording::busy(busy, engine.queue.len(), it.workers), tone)
        }
        Node::Source(source) => {
            let tone = if is_stale(it, world, id) { Tone::Warn } else { Tone::Plain };
            match source.ticks.len() {
                0 => (String::new(), tone),
                updates => (wording::version(updates), tone),
            }
        }
    }
}

/// Returns the numbers of the running queries. Number 0 is left out, because it stands for the
/// refresh of the central copy.
fn queries(engine: &Engine) -> impl Iterator<Item = u32> {
    engine.running.keys().copied().filter(|number| *number > 0)
}

/// Returns the number of updates by which a replica lags behind its primary.
fn updates_behind(it: &Federation, world: &Cluster, id: NodeId) -> usize {
    let primary = world.node(it.replica(it.source_of(id), 0)).source();
    let pair = primary.zip(world.node(id).source());
    pair.map_or(0, |(primary, replica)| primary.ticks.len().saturating_sub(replica.ticks.len()))
}

/// Returns whether a replica lags by more than the one update that may be in flight.
fn is_stale(it: &Federation, world: &Cluster, id: NodeId) -> bool {
    updates_behind(it, world, id) > 1
}

/// Returns the states that the diagram draws as bars on a node's lane.
pub(crate) fn node_states(world: &Cluster, id: NodeId) -> Vec<NodeState> {
    match world.node(id) {
        Node::Manager(manager) => {
            let open = manager.open.keys().take(4);
            open.map(|number| NodeState::new(wording::query(*number), Tone::Plain)).collect()
        }
        Node::Engine(engine) => {
            let running = queries(engine).take(8);
            running.map(|number| NodeState::new(wording::works_on(number), Tone::Active)).collect()
        }
        Node::Source(source) => {
            let serving = source.serving.as_ref();
            let serving =
                serving.map(|(job, _)| NodeState::new(wording::serves(job.id), Tone::Good));
            let slow = (source.speed != 0 && source.speed < 100)
                .then(|| NodeState::new(wording::SLOW, Tone::Warn));
            serving.into_iter().chain(slow).collect()
        }
    }
}

/// Returns a node's card for the inspector.
pub(crate) fn card(it: &Federation, world: &Cluster, id: NodeId) -> Card {
    let slot = world.slot(id);
    let mut card = match &slot.node {
        Node::Manager(manager) => manager_card(it, manager),
        Node::Engine(engine) => engine_card(it, engine),
        Node::Source(source) => source_card(it, world, id, source),
    };
    if slot.status == Status::Down {
        card.tone = Tone::Bad;
        card.line = wording::DOWN.to_string();
        card.rows.retain(|row| row.keep == Durability::Durable);
    }
    card
}

fn manager_card(it: &Federation, manager: &Manager) -> Card {
    let mut rows = vec![Row::durable(wording::SENT, manager.queries_sent)];
    if !manager.open.is_empty() {
        let open = wording::queries(manager.open.keys().copied());
        rows.push(Row::volatile(wording::WAITS_FOR, open));
    }
    if let Some(result) = &manager.last {
        let name = if manager.open.is_empty() { wording::RESULT } else { wording::PREVIOUS };
        rows.extend(result.total.map(|total| Row::volatile(name, money(total))));
        rows.push(Row::volatile(wording::TOOK, short_duration(result.latency())));
        rows.push(Row::volatile(wording::OLDEST, short_duration(result.age())));
        for (name, sources) in
            [(wording::MISSING, &result.missing), (wording::OVER_BOUND, &result.stale)]
        {
            if !sources.is_empty() {
                rows.push(Row::volatile(name, english_list(&it.names(sources))).tone(Tone::Warn));
            }
        }
    }
    let tone = if manager.loss > 0 { Tone::Bad } else { Tone::Plain };
    rows.push(Row::durable(wording::LOST, money(manager.loss)).tone(tone));
    let line = manager.last.as_ref().map(|result| wording::result(result));
    Card { line: line.unwrap_or_else(|| wording::NO_RESULT.to_string()), rows, ..Card::default() }
}

fn engine_card(it: &Federation, engine: &Engine) -> Card {
    let mut rows = Vec::new();
    let busy: Vec<u32> = queries(engine).collect();
    let worker = |at: u32| match busy.get(at as usize) {
        Some(number) => Cell { tone: Tone::Active, ..Cell::new(at + 1, wording::query(*number)) },
        None => Cell::new(at + 1, wording::IDLE),
    };
    let cells = (0..it.workers).map(worker).collect();
    let at_work = wording::at_work(busy.len(), it.workers);
    rows.push(Row::volatile(wording::WORKERS, &at_work).cells(cells));
    if !engine.queue.is_empty() {
        rows.push(Row::volatile(wording::QUEUE, wording::waiting(engine.queue.len())));
    }
    for (number, running) in engine.running.iter().take(4) {
        let name =
            if *number == 0 { wording::COPYING.to_string() } else { wording::query(*number) };
        let cells = running.sub_queries.iter().map(|sub| sub_query_cell(it, sub)).collect();
        rows.push(Row::volatile(&name, progress_label(running)).cells(cells));
    }
    if it.cache.is_some() {
        rows.push(Row::volatile(wording::CACHE, wording::cached(engine.cache.len())));
    }
    if it.centralised == Switch::On {
        let copied = engine.copies.values().map(|copy| copy.rows.bytes()).sum();
        rows.push(Row::volatile(wording::COPY, bytes(copied)));
    }
    if let Some(feed) = it.json_feed() {
        let tone = if it.formats == Formats::Changed { Tone::Bad } else { Tone::Plain };
        let name = wording::adapter_for(&it.source_name(feed));
        rows.push(Row::durable(&name, formats::adapter_work(it.formats)).tone(tone));
    }
    let line = match (engine.running.is_empty(), engine.queue.len()) {
        (true, 0) => wording::IDLE.to_string(),
        (_, 0) => at_work,
        (_, waiting) => wording::with_queue(&at_work, waiting),
    };
    let tone = if busy.is_empty() { Tone::Plain } else { Tone::Active };
    Card { line, tone, rows, ..Card::default() }
}

fn progress_label(running: &RunningQuery) -> String {
    let done = running.sub_queries.iter().filter(|sub| sub.is_closed()).count();
    wording::progress(done, running.sub_queries.len())
}

fn sub_query_cell(it: &Federation, sub: &SubQueryRun) -> Cell {
    let done = if it.misread_feed() == Some(sub.query.source) { Tone::Bad } else { Tone::Good };
    let (value, tone) = match &sub.stage {
        Stage::Waiting => (wording::WAITS.to_string(), Tone::Plain),
        Stage::Sent => (wording::ASKED.to_string(), Tone::Active),
        Stage::Done(reply) if reply.is_cached => (wording::CACHED.to_string(), done),
        Stage::Done(reply) => (wording::rows(reply.rows.rows().len()), done),
        Stage::Missing => (wording::MISSING.to_string(), Tone::Bad),
        Stage::Skipped => (wording::NO_KEYS.to_string(), Tone::Plain),
    };
    Cell { tone, ..Cell::new(it.source_name(sub.query.source), value) }
}

fn source_card(it: &Federation, world: &Cluster, id: NodeId, source: &Source) -> Card {
    let (source_index, is_primary) = (it.source_of(id), it.replica_of(id) == 0);
    let stale = is_stale(it, world, id);
    let staleness_tone = if stale { Tone::Warn } else { Tone::Plain };
    let tables: Vec<(&str, usize)> =
        it.data.sources.get(source_index as usize).map_or_else(Vec::new, |all| {
            all.iter().map(|(name, table)| (&**name, table.rows().len())).collect()
        });
    let mut rows = vec![Row::durable(wording::TABLES, wording::tables(&tables))];
    if it.formats != Formats::Same {
        let format = it.format(source_index);
        let unit = if format == Format::Json { ", replies in cents" } else { "" };
        rows.push(Row::durable(wording::FORMAT, format!("{}{unit}", formats::names(format)[0])));
    }
    let price = price(it, source_index, source);
    if let Some((symbol, price)) = &price {
        rows.push(Row::durable(&wording::price_of(symbol), price).tone(staleness_tone));
    }
    if it.is_feed(source_index) {
        rows.push(Row::durable(wording::UPDATES, source.ticks.len()));
    }
    match (is_primary, source.ticks.last()) {
        (false, _) => rows.push(Row::durable(wording::AS_OF, source.as_of).tone(staleness_tone)),
        (true, Some(tick)) => rows.push(Row::durable(wording::LAST_UPDATE, tick.at)),
        (true, None) => {}
    }
    let waiting = source.queue.len() + usize::from(source.serving.is_some());
    rows.push(Row::volatile(wording::PENDING, waiting));
    rows.push(Row::volatile(wording::SERVED, source.served));
    if source.speed != 0 && source.speed != 100 {
        let speed = wording::percent(source.speed);
        rows.push(Row::durable(wording::SPEED, speed).tone(Tone::Warn));
    }
    let line = match &source.serving {
        Some((job, _)) => wording::serves(job.id),
        None if stale => wording::STALE.to_string(),
        None if is_primary => wording::PRIMARY.to_string(),
        None => wording::REPLICA.to_string(),
    };
    let tone = if stale {
        Tone::Warn
    } else if source.serving.is_some() {
        Tone::Active
    } else {
        Tone::Plain
    };
    let value = match price {
        Some((_, price)) => price,
        None => wording::content(&tables).to_string(),
    };
    let is_behind = updates_behind(it, world, id) > 0;
    let picture: Picture = wording::picture(value, is_behind.then(|| age(world, id, source)));
    Card { line, tone, rows, picture: Some(picture), ..Card::default() }
}

/// Returns the stock symbol that a feed's cards show, and its formatted price at this node.
fn price<'f>(it: &'f Federation, feed: u8, source: &Source) -> Option<(&'f str, String)> {
    let symbol = it.shown.get(feed as usize)?.as_deref()?;
    Some((symbol, money(it.price(feed, symbol, &source.ticks)?)))
}

/// Returns the age of a replica's data. The time of the run's latest note serves as the current
/// time.
fn age(world: &Cluster, id: NodeId, replica: &Source) -> Span {
    world.slot(id).clock.local(world.history().now.0).since(replica.as_of)
}
