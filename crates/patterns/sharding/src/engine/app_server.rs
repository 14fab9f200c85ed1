//! The app server, which routes each request for a cart to a storage node and gives up after a
//! timeout. It also generates the requests of the "Traffic" setting, for a fixed time. A share of
//! them goes to one popular cart, the hot cart. With the "Cache" setting, the server answers that
//! share itself once it has seen the cart.
//!
//! A map assigns each cart to the node that owns it. The server has its own copy of the map, which
//! may be stale. A node that no longer owns a cart replies `Moved` with a newer map, and the server
//! routes the request again. A node that is down cannot reply `Moved`. So if a node has let a
//! request time out and is slow again, the server asks the coordinator for the map.

use super::algorithm::Line;
use super::message::{Command, Items, Message, Note, Origin, Request, Timer};
use super::placement::{COORDINATOR, Key, Map, NodeSet};
use crate::{Io, Sharding};
use sim::{Input, SortedMap, Span};

/// How long the `traffic` setting keeps generating requests.
const TRAFFIC_SECONDS: u32 = 2;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AppServer {
    pub(crate) map: Map,
    /// The id of the latest request. It survives a crash, so that a late reply never matches a
    /// request made after the restart.
    pub(crate) last_request_id: u32,
    /// Number of requests generated so far for the `traffic` setting.
    pub(crate) traffic_generated: u32,
    /// The unanswered requests, by id. A crash loses them.
    pub(crate) open: SortedMap<u32, Request>,
    /// The nodes that have sent nothing since a request for one of their carts timed out. Lost in a
    /// crash.
    silent: NodeSet,
    /// The cached copy of the hot cart. Lost in a crash.
    pub(crate) cache: Option<Items>,
}

impl AppServer {
    pub(crate) fn new(map: Map) -> AppServer {
        let (open, silent) = (SortedMap::new(), NodeSet::default());
        AppServer { map, last_request_id: 0, traffic_generated: 0, open, silent, cache: None }
    }

    pub(crate) fn restarted(&self) -> AppServer {
        AppServer { open: SortedMap::new(), silent: NodeSet::default(), cache: None, ..*self }
    }

    pub(crate) fn step(&mut self, store: &Sharding, input: Input<Sharding>, io: &mut Io<'_>) {
        if let Input::Message { from, .. } = input {
            self.silent = self.silent.without(from);
        }
        match input {
            Input::Boot => self.schedule_traffic(store, io),
            Input::Command(Command::View(key)) => {
                self.send_request(store, key, None, Origin::Shopper, io)
            }
            Input::Command(Command::Add(key, item)) => {
                self.send_request(store, key, Some(item), Origin::Shopper, io);
            }
            Input::Timer(Timer::Traffic) => {
                let key = store.traffic_key(self.traffic_generated);
                self.traffic_generated += 1;
                self.schedule_traffic(store, io);
                match self.cache.clone().filter(|_| key == store.hashing.hot_cart) {
                    Some(items) => {
                        io.line(Line::OnRequest);
                        io.line(Line::FromCache);
                        io.note(Note::Cached { key, items });
                    }
                    None => self.send_request(store, key, None, Origin::Traffic, io),
                }
            }
            Input::Timer(Timer::GiveUp(id)) => {
                io.line(Line::GiveUp);
                if let Some(request) = self.open.remove(&id) {
                    self.silent =
                        self.silent.with(store.hashing.owner(self.map.nodes, request.key));
                    io.disarm(Timer::FetchMap(id));
                    io.note(Note::GaveUp(request));
                }
            }
            Input::Timer(Timer::FetchMap(id)) => self.fetch_map(store, id, io),
            Input::Message { from, message: Message::Cart { request, items } } => {
                io.line(Line::OnCart);
                if self.open.remove(&request.id).is_some() {
                    io.disarm(Timer::GiveUp(request.id));
                    io.disarm(Timer::FetchMap(request.id));
                    if store.settings.cache && request.key == store.hashing.hot_cart {
                        self.fill_cache(&items, io);
                    }
                    io.note(Note::Answered { request, by: from, items });
                }
            }
            Input::Message { message: Message::Moved { request, map }, .. } => {
                self.update_map(store, map, io);
                if self.open.contains_key(&request.id) {
                    io.line(Line::RouteAgain);
                    let owner = store.hashing.owner(self.map.nodes, request.key);
                    io.send(owner, Message::Ask { request, version: self.map.version });
                }
            }
            Input::Message { message: Message::NewMap(map), .. } => self.update_map(store, map, io),
            _ => {}
        }
    }

    fn send_request(
        &mut self,
        store: &Sharding,
        key: Key,
        item: Option<String>,
        origin: Origin,
        io: &mut Io<'_>,
    ) {
        io.line(Line::OnRequest);
        io.line(Line::Owner);
        io.line(Line::Route);
        self.last_request_id += 1;
        let request = Request { id: self.last_request_id, key, item, origin };
        let to = store.hashing.owner(self.map.nodes, key);
        self.open.insert(request.id, request.clone());
        io.arm(Timer::GiveUp(request.id), store.settings.timeout);
        if self.silent.contains(to) {
            io.arm(Timer::FetchMap(request.id), store.settings.fetch_interval());
        }
        io.note(Note::Asked { request: request.clone(), to });
        io.send(to, Message::Ask { request, version: self.map.version });
    }

    /// Adds `items` to the cached cart. Carts only grow, so a reply that a newer one has overtaken
    /// removes nothing. Every Add is confirmed here, so the cache lacks no confirmed item.
    fn fill_cache(&mut self, items: &Items, io: &mut Io<'_>) {
        io.line(Line::FillCache);
        let known = self.cache.iter().flat_map(|cached| cached.iter());
        self.cache = Some(Items::new(known.chain(items.iter()).cloned().collect()));
    }

    /// Asks for the map, and keeps asking while request `id` waits for a silent node.
    fn fetch_map(&self, store: &Sharding, id: u32, io: &mut Io<'_>) {
        let owner = self.open.get(&id).map(|it| store.hashing.owner(self.map.nodes, it.key));
        let Some(owner) = owner.filter(|owner| self.silent.contains(*owner)) else { return };
        io.line(Line::FetchMap);
        io.note(Note::DoubtsMap(owner));
        io.arm(Timer::FetchMap(id), store.settings.fetch_interval());
        io.send(COORDINATOR, Message::GetMap);
    }

    fn update_map(&mut self, store: &Sharding, map: Map, io: &mut Io<'_>) {
        io.line(Line::OnMoved);
        if map.version <= self.map.version {
            return;
        }
        io.line(Line::UpdateMap);
        let old = std::mem::replace(&mut self.map, map);
        io.note(Note::Learned(map));
        for request in self.open.values() {
            let [asked, owner] = [old, map].map(|it| store.hashing.owner(it.nodes, request.key));
            if owner != asked && self.silent.contains(asked) {
                io.line(Line::FetchMap);
                io.disarm(Timer::FetchMap(request.id));
                io.note(Note::Rerouted { key: request.key, owner });
                io.send(owner, Message::Ask { request: request.clone(), version: map.version });
            }
        }
    }

    fn schedule_traffic(&self, store: &Sharding, io: &mut Io<'_>) {
        if self.traffic_generated < store.traffic_total() {
            io.arm(Timer::Traffic, Span(1_000_000 / u64::from(store.settings.traffic)));
        }
    }
}

impl Sharding {
    /// Returns how many requests the `traffic` setting generates in all. Each one views a cart.
    pub(crate) fn traffic_total(&self) -> u32 {
        TRAFFIC_SECONDS * self.settings.traffic
    }

    /// Returns the cart that the generated request number `index` asks for. Requests for the hot
    /// cart are spread evenly among the generated requests. The other requests visit all carts in
    /// turn.
    pub(crate) fn traffic_key(&self, index: u32) -> Key {
        let hot_among = |views: u32| views * self.settings.hot / 100;
        if hot_among(index + 1) > hot_among(index) {
            return self.hashing.hot_cart;
        }
        let carts = &self.hashing.carts;
        carts[(index - hot_among(index)) as usize % carts.len()]
    }
}
