//! Follows the requests, moves and faults of free play, and writes their outcomes, the scoreboard
//! and the tasks to the journal.

use crate::Sharding;
use crate::checks::guarantees::fresh;
use crate::checks::measures::most_carts;
use crate::engine::algorithm::Line;
use crate::engine::message::{Items, Message, Note, Request};
use crate::engine::placement::{APP, COORDINATOR, Key, Map, name};
use crate::engine::protocol::{coordinator, shards};
use crate::engine::shard::Shard;
use crate::settings::{Hashes, Placement};
use lesson::kit::words::{capitalize, english_list, pluralize};
use lesson::live::{self, EntryId, Figure, Journal, ScoreSpec, TryThisTask, duration};
use lesson::{Moment, Tone};
use sim::{Event, Fault, MessageFault, NodeId, Outcome, SortedMap, Status, Time};
use std::collections::VecDeque;

const ADD_NODE: TryThisTask = TryThisTask {
    id: "add-node",
    title: "Add a node",
    hint: "Press Add a node, and wait until its carts have arrived.",
};
const VIEW_MOVING_CART: TryThisTask = TryThisTask {
    id: "view-moving-cart",
    title: "View a cart while it moves",
    hint: "Add or remove a node. While carts are on their way, click one of them to view it. \
           Pausing gives you time.",
};
const MOVE_MOST_CARTS: TryThisTask = TryThisTask {
    id: "move-most-carts",
    title: "Make a new node move most carts",
    hint: "Set Placement to Mod N, then add a node.",
};
pub(super) const TASKS: &[TryThisTask] = &[ADD_NODE, VIEW_MOVING_CART, MOVE_MOST_CARTS];

const ANSWERED: ScoreSpec = ScoreSpec { id: "answered", label: "Answered" };
const UNANSWERED: ScoreSpec = ScoreSpec { id: "unanswered", label: "Unanswered" };
const MOVED: ScoreSpec = ScoreSpec { id: "moved", label: "Carts moved" };
const FULLEST: ScoreSpec = ScoreSpec { id: "fullest", label: "Most carts on a node" };
const SHARE: ScoreSpec = ScoreSpec { id: "share", label: "Largest hash share" };
pub(super) const SCORES: &[ScoreSpec] = &[ANSWERED, UNANSWERED, MOVED, FULLEST, SHARE];

type Now<'m> = Moment<'m, Sharding>;

/// A request that has no outcome yet.
#[derive(Clone)]
struct OpenRequest {
    entry: Option<EntryId>,
    began: Time,
    /// The node that held the request until its cart arrived.
    held_at: Option<NodeId>,
    /// The node that was down when the request arrived.
    lost_at: Option<NodeId>,
}

impl OpenRequest {
    fn new(now: &Now<'_>, journal: &Journal) -> OpenRequest {
        OpenRequest {
            entry: journal.action_entry(),
            began: now.step.time,
            held_at: None,
            lost_at: None,
        }
    }
}

/// A change of the map that has not finished.
#[derive(Clone)]
struct Move {
    entry: Option<EntryId>,
    began: Time,
    /// Number of carts that had moved before it.
    moved_before: u64,
}

#[derive(Clone, Default)]
pub(super) struct Observer {
    requests: SortedMap<u32, OpenRequest>,
    moving: Option<Move>,
    /// The entries of the coordinator's postponed changes, in their order.
    postponed: VecDeque<Option<EntryId>>,
    /// The faults that are not repaired: the entry, the start, and the node or `None` for a cut.
    outages: Vec<(Option<EntryId>, Time, Option<NodeId>)>,
    answered: u64,
    unanswered: u64,
}

impl Observer {
    pub(super) fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) {
        if now.step.index == 0 {
            journal.add_sentence(Journal::GREETING, &greeting(now.protocol));
            score_share(now, journal);
        }
        if let (Some(Event::Command { node: APP, .. }), Outcome::Lost(_)) =
            (&now.step.event, now.step.applied.outcome)
        {
            let open = OpenRequest::new(now, journal);
            self.fail(now, &open, "The app server is down, so the request is lost.", journal);
        }
        if now.step.applied.outcome == Outcome::TookEffect {
            if let Some(Event::Fault(fault)) = &now.step.event {
                self.on_fault(now, fault, journal);
            }
            if let Some((_, fate)) = now.step.message_fault {
                journal.add_sentence(journal.action_entry(), &describe_fate(now, fate));
            }
        }
        if let Some((_, to, Message::Ask { request, .. })) = now.lost_message()
            && now.world.slot(to).status == Status::Down
            && let Some(open) = self.requests.get_mut(&request.id)
        {
            open.lost_at = Some(to);
        }
        for (node, note) in now.notes() {
            self.on_note(now, node, note, journal);
        }
        if now.world.slot(APP).status == Status::Down {
            while let Some((_, open)) = self.requests.pop_first() {
                self.fail(now, &open, "The app server crashed and lost the request.", journal);
            }
        }
        journal.set_count(ANSWERED, self.answered, Tone::Plain);
        journal.set_count(UNANSWERED, self.unanswered, Tone::Bad);
        journal.set_count(FULLEST, most_carts(now.world) as u64, Tone::Plain);
    }

    fn on_note(&mut self, now: &Now<'_>, node: NodeId, note: &Note, journal: &mut Journal) {
        match note {
            Note::Asked { request, to } => {
                journal.set_pending(journal.action_entry(), &format!("Waiting for {}", name(*to)));
                self.requests.insert(request.id, OpenRequest::new(now, journal));
            }
            Note::Imported(_) => journal.set_count(MOVED, moved_so_far(now), Tone::Plain),
            Note::Held { key, .. } => self.on_held(now, node, *key, journal),
            Note::Answered { request, by, items } => {
                self.on_answer(now, request, (*by, items), journal);
            }
            Note::GaveUp(request) => {
                if let Some(open) = self.requests.remove(&request.id) {
                    self.fail(now, &open, &describe_timeout(now, request, &open), journal);
                }
            }
            Note::Postponed(_) => {
                journal.set_pending(journal.action_entry(), "Waiting for an earlier move");
                self.postponed.push_back(journal.action_entry());
            }
            Note::Rejected(change, why) => {
                let text = format!("The coordinator does not {change}, because {why}.");
                journal.add_sentence(self.change_entry(now, journal), &text);
            }
            Note::Published(_) => {
                let entry = self.change_entry(now, journal);
                let mut pending = coordinator(now.world).pending.iter();
                if let Some(node) = pending.find(|it| !now.world.is_up(*it)) {
                    journal.add_sentence(
                        entry,
                        &format!("The move needs {} to run again.", name(node)),
                    );
                }
                journal.set_pending(entry, "Move in progress");
                let next = Move { entry, began: now.step.time, moved_before: moved_so_far(now) };
                let earlier = self.moving.replace(next).and_then(|it| it.entry);
                journal
                    .add_sentence(earlier, "The next change began before this move had finished.");
                score_share(now, journal);
            }
            Note::Finished(map) => self.on_finished(now, *map, journal),
            _ => {}
        }
    }

    /// Returns the entry of the change that the coordinator takes up in this step.
    fn change_entry(&mut self, now: &Now<'_>, journal: &Journal) -> Option<EntryId> {
        if now.command().is_some() { journal.action_entry() } else { self.postponed.pop_front()? }
    }

    fn on_held(&mut self, now: &Now<'_>, node: NodeId, key: Key, journal: &mut Journal) {
        let waiting = shard(now, node).into_iter().flat_map(|shard| shard.waiting.iter());
        for request in waiting.filter_map(|(_, it)| it.request()).filter(|it| it.key == key) {
            if let Some(open) = self.requests.get_mut(&request.id) {
                open.held_at = Some(node);
                let state = format!("Cart {key} has not reached {} yet. Waiting", name(node));
                journal.set_pending(open.entry, &state);
                journal.complete_task_if(
                    VIEW_MOVING_CART,
                    open.entry.is_some() && request.item.is_none(),
                );
            }
        }
    }

    fn on_answer(
        &mut self,
        now: &Now<'_>,
        request: &Request,
        (by, items): (NodeId, &Items),
        journal: &mut Journal,
    ) {
        let Some(open) = self.requests.remove(&request.id) else { return };
        let (wait, stale) = (now.step.time.since(open.began), fresh(now.protocol, now.world).err());
        self.answered += 1;
        journal.record_request(live::ScoredRequest { wait, is_bad: stale.is_some() });
        let quoted: Vec<String> = items.iter().map(|item| format!("“{item}”")).collect();
        let result = match &request.item {
            Some(_) => format!("{} confirmed it", name(by)),
            None if items.is_empty() => format!("{} returned an empty cart", name(by)),
            None => format!("{} returned {}", name(by), english_list(&quoted)),
        };
        let text = match (&stale, open.held_at) {
            (Some(why), _) => format!("{}.", capitalize(why)),
            (None, Some(node)) => {
                let (node, wait) = (name(node), duration(wait));
                format!("The cart was moving to {node}, so Ana waited {wait}. {result}.")
            }
            (None, None) => format!("{result} after {}.", duration(wait)),
        };
        journal.add_sentence(open.entry, &text);
        if stale.is_some() && open.entry.is_none() {
            journal.add_incident("A shopper saw a cart with an item missing.", &text);
        }
    }

    fn fail(&mut self, now: &Now<'_>, open: &OpenRequest, why: &str, journal: &mut Journal) {
        self.unanswered += 1;
        journal.record_request(live::ScoredRequest {
            wait: now.step.time.since(open.began),
            is_bad: true,
        });
        match open.entry {
            Some(entry) => journal.add_sentence(entry, why),
            None => journal.add_incident("A shopper got no answer.", why),
        }
    }

    fn on_finished(&mut self, now: &Now<'_>, map: Map, journal: &mut Journal) {
        let Some(Move { entry, began, moved_before }) = self.moving.take() else { return };
        let moved = (moved_so_far(now) - moved_before) as usize;
        journal.set_count(MOVED, moved_so_far(now), Tone::Plain);
        let stored: usize = shards(now.world).map(|(_, shard)| shard.carts.len()).sum();
        let all = stored.max(now.protocol.hashing.carts.len()).max(moved);
        let is_minimal = now.protocol.settings.vnodes > 0 && moved > 1;
        let place = match (map.joined(), map.left()) {
            (Some(node), _) if is_minimal => format!(", all to {}", name(node)),
            (_, Some(node)) if is_minimal => format!(", all from {}", name(node)),
            _ => String::new(),
        };
        let (carts, took) = (pluralize(all as u64, "cart"), duration(now.step.time.since(began)));
        journal.add_sentence(
            entry,
            &format!("{moved} of {carts} moved{place}. The change took {took}."),
        );
        // A move that Chaos began can outlast Chaos.
        let is_own_join = map.joined().is_some() && !journal.traffic_and_chaos_at(began)[1];
        journal.complete_task_if(ADD_NODE, is_own_join);
        journal.complete_task_if(MOVE_MOST_CARTS, is_own_join && 2 * moved > all);
    }

    fn on_fault(&mut self, now: &Now<'_>, fault: &Fault, journal: &mut Journal) {
        let (text, state) = match fault {
            Fault::Crash(node) => (describe_outage(now, *node, "restarts"), Some("Down")),
            Fault::Pause(node) => (describe_outage(now, *node, "resumes"), Some("Paused")),
            Fault::Cut(_) => ("No request or handoff can cross the cut.".to_string(), Some("Cut")),
            Fault::Restart(node) | Fault::Resume(node) => (describe_return(now, *node), None),
            Fault::Heal => ("Messages get through again.".to_string(), None),
            Fault::CrashAfter(..) | Fault::Clock(..) | Fault::Disk(..) => return,
        };
        // A further cut leaves the earlier ones in place. Any other fault ends its node's outage.
        if !matches!(fault, Fault::Cut(_)) {
            for (entry, began, _) in self.outages.extract_if(.., |it| it.2 == fault.node()) {
                let lasted = duration(now.step.time.since(began));
                journal.add_sentence(entry, &format!("The outage lasted {lasted}."));
            }
        }
        journal.add_sentence(journal.action_entry(), &text);
        if let Some(state) = state {
            journal.set_pending(journal.action_entry(), state);
            self.outages.push((journal.action_entry(), now.step.time, fault.node()));
        }
    }
}

/// Describes the store, and says how even its placement can be expected to be.
fn greeting(store: &Sharding) -> String {
    let settings = &store.settings;
    let (carts, nodes) = (pluralize(settings.carts, "cart"), settings.nodes);
    let points = pluralize(nodes * settings.vnodes, "point");
    let placement = match (settings.placement, settings.hashes) {
        (Placement::Mod, _) => "Mod N gives each node an equal share of the hashes.".to_string(),
        (Placement::Ring, Hashes::Story) => format!(
            "The ring’s {points} are hand-picked. With more than 3 virtual nodes or 4 nodes, \
             they are random."
        ),
        (Placement::Ring, Hashes::Random) => format!(
            "The ring’s {points} are random, not hand-picked. It takes dozens of virtual nodes \
             to even out random shares."
        ),
    };
    let is_noisy =
        settings.hashes == Hashes::Random && (nodes..30 * nodes).contains(&settings.carts);
    let noise = if is_noisy { " So few carts can still fall unevenly." } else { "" };
    format!("It keeps {carts} on {nodes} nodes, and one more is ready to join. {placement}{noise}")
}

/// Sets the largest share of the hashes that one node owns in the newest map.
fn score_share(now: &Now<'_>, journal: &mut Journal) {
    let nodes = coordinator(now.world).map.nodes;
    let share = now.protocol.hashing.largest_share(nodes);
    let tone = if share * f64::from(nodes.len()) > 1.25 { Tone::Warn } else { Tone::Plain };
    journal.set_score(SHARE, Figure::Text(format!("{}%", (100.0 * share + 0.5) as u32)), tone);
}

fn shard<'m>(now: &Now<'m>, node: NodeId) -> Option<&'m Shard> {
    shards(now.world).find(|(id, _)| *id == node).map(|(_, shard)| shard)
}

fn moved_so_far(now: &Now<'_>) -> u64 {
    now.world.history().moved_in_all().into()
}

fn cart_count(now: &Now<'_>, node: NodeId) -> u64 {
    shard(now, node).map_or(0, |shard| shard.stored().count() as u64)
}

fn describe_outage(now: &Now<'_>, node: NodeId, returns: &str) -> String {
    let is_in_move = coordinator(now.world).pending.contains(node);
    match (node, cart_count(now, node)) {
        (APP, _) => format!("No shopper can reach a cart until it {returns}."),
        (COORDINATOR, _) => format!("It starts no join or leave until it {returns}."),
        (_, 0) if is_in_move => {
            format!("It has no carts, but the move may have to wait until it {returns}.")
        }
        (_, 0) => "It has no carts at the moment.".to_string(),
        (_, count) => {
            let carts = pluralize(count, "cart");
            format!("Its disk keeps {carts}, but it answers no request until it {returns}.")
        }
    }
}

fn describe_return(now: &Now<'_>, node: NodeId) -> String {
    match node {
        APP => "The app server takes requests again.".to_string(),
        COORDINATOR => "The coordinator takes changes again.".to_string(),
        _ => {
            let carts = pluralize(cart_count(now, node), "cart");
            format!("{} is running again, with {carts} on its disk.", name(node))
        }
    }
}

fn describe_timeout(now: &Now<'_>, request: &Request, open: &OpenRequest) -> String {
    let (world, key) = (now.world, request.key);
    let owner = now.protocol.hashing.owner(coordinator(world).map.nodes, key);
    let reason = match (world.slot(owner).status, open.held_at) {
        (Status::Down, _) => format!(" Its owner, {}, is down.", name(owner)),
        (Status::Paused, _) => format!(" Its owner, {}, is paused.", name(owner)),
        _ if !world.is_link_intact(APP, owner) || !world.is_link_intact(owner, APP) => {
            format!(" Its owner, {}, is cut off.", name(owner))
        }
        (_, Some(node)) => format!(" It was moving to {}.", name(node)),
        _ => open.lost_at.map_or_else(String::new, |node| {
            format!(" {} was down when the request arrived.", name(node))
        }),
    };
    let doubt = if request.item.is_some() { " The item may or may not be in it." } else { "" };
    let wait = duration(now.step.time.since(open.began));
    format!("No answer for cart {key} within {wait}.{reason}{doubt}")
}

fn describe_fate(now: &Now<'_>, fate: MessageFault) -> String {
    let Some(envelope) = now.step.envelope_index.map(|id| &now.envelopes[id as usize]) else {
        return "This takes effect when the message is sent.".to_string();
    };
    let is_about_app = envelope.name.to == APP || envelope.name.from == APP;
    let text = match (fate, &envelope.message) {
        (MessageFault::Delay(span), _) => return format!("It is now due in {}.", duration(span)),
        (MessageFault::Duplicate, _) => "A second copy is on its way.",
        (MessageFault::Hold, _) => "It stays in the network until it is released.",
        (MessageFault::Deliver, _) => "It is due at once.",
        (_, Message::NewMap(_) | Message::GetMap) if is_about_app => {
            "The app server routes by the map that it has, until it hears of a newer one."
        }
        _ if is_about_app => "The app server does not repeat a lost request, so it can time out.",
        _ if now.protocol.is_on(Line::Resend) => {
            "A map or handoff is sent again until it is acknowledged."
        }
        _ => "Nothing is sent again, so the move may never finish.",
    };
    text.to_string()
}
