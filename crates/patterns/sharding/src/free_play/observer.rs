//! Follows the requests, moves and faults of free play, and writes their outcomes, the scoreboard
//! and the tasks to the journal.

use crate::Sharding;
use crate::algorithm::Line;
use crate::guarantees::fresh;
use crate::kit::words::{capitalize, listed, pluralize};
use crate::lesson::{Moment, Tone};
use crate::live::{self, EntryId, Journal, ScoreName, Task, duration};
use crate::message::{Items, Message, Note, Request};
use crate::placement::{APP, COORDINATOR, Key, Map, name};
use crate::protocol::{coordinator, shards};
use crate::shard::Shard;
use crate::sim::{Event, Fault, MessageFault, NodeId, Outcome, SortedMap, Status, Time};
use std::collections::VecDeque;

const ADD_NODE: Task = Task {
    id: "add-node",
    title: "Add a node",
    hint: "Press Add a node, and wait until its carts have arrived.",
};
const VIEW_MOVING_CART: Task = Task {
    id: "view-moving-cart",
    title: "View a cart while it moves",
    hint: "Add or remove a node. While carts are on their way, click one of them to view it.",
};
const MOVE_MOST_CARTS: Task = Task {
    id: "move-most-carts",
    title: "Make most carts move",
    hint: "Set Placement to Mod N, then add a node.",
};
pub(super) const TASKS: &[Task] = &[ADD_NODE, VIEW_MOVING_CART, MOVE_MOST_CARTS];

const ANSWERED: ScoreName = ScoreName { id: "answered", label: "Answered" };
const UNANSWERED: ScoreName = ScoreName { id: "unanswered", label: "Unanswered" };
const MOVED: ScoreName = ScoreName { id: "moved", label: "Carts moved" };
const FULLEST: ScoreName = ScoreName { id: "fullest", label: "Carts on the fullest node" };
pub(super) const SCORES: &[ScoreName] = &[ANSWERED, UNANSWERED, MOVED, FULLEST];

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

#[derive(Clone, Default)]
pub(super) struct Observer {
    requests: SortedMap<u32, OpenRequest>,
    /// The entry and the start of the unfinished move.
    moving: Option<(Option<EntryId>, Time)>,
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
            let settings = &now.protocol.settings;
            let (carts, nodes) = (pluralize(settings.carts, "cart"), settings.nodes);
            let text =
                format!("It keeps {carts} on {nodes} nodes. One more node is ready to join.");
            journal.tell(Journal::GREETING, &text);
        }
        if now.step.applied.outcome == Outcome::Done {
            if let Some(Event::Fault(fault)) = &now.step.event {
                self.on_fault(now, fault, journal);
            }
            if let Some((_, fate)) = now.step.fate {
                journal.tell(journal.action(), &describe_fate(now, fate));
            }
        }
        if let Some((_, to, Message::Ask { request, .. })) = now.lost()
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
        let moved: u32 = now.world.history().moved.values().sum();
        let fullest = shards(now.world).map(|(_, shard)| shard.carts.len()).max();
        journal.count(ANSWERED, self.answered, Tone::Plain);
        journal.count(UNANSWERED, self.unanswered, Tone::Bad);
        journal.count(MOVED, moved.into(), Tone::Plain);
        journal.count(FULLEST, fullest.unwrap_or(0) as u64, Tone::Plain);
    }

    fn on_note(&mut self, now: &Now<'_>, node: NodeId, note: &Note, journal: &mut Journal) {
        match note {
            Note::Asked { request, .. } => {
                let (entry, began) = (journal.action(), now.step.time);
                journal.pend(entry, "Waiting for the cart");
                let open = OpenRequest { entry, began, held_at: None, lost_at: None };
                self.requests.insert(request.id, open);
            }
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
                journal.pend(journal.action(), "Waiting for an earlier move");
                self.postponed.push_back(journal.action());
            }
            Note::Rejected(change, why) => {
                let text = format!("The coordinator does not {change}, because {why}.");
                journal.tell(self.change_entry(now, journal), &text);
            }
            Note::Published(_) => {
                let entry = self.change_entry(now, journal);
                journal.pend(entry, "Move in progress");
                if let Some((earlier, _)) = self.moving.replace((entry, now.step.time)) {
                    journal.tell(earlier, "The next change began before this move had finished.");
                }
            }
            Note::Finished(map) => self.on_finished(now, *map, journal),
            _ => {}
        }
    }

    /// Returns the entry of the change that the coordinator takes up in this step.
    fn change_entry(&mut self, now: &Now<'_>, journal: &Journal) -> Option<EntryId> {
        if now.command().is_some() { journal.action() } else { self.postponed.pop_front()? }
    }

    fn on_held(&mut self, now: &Now<'_>, node: NodeId, key: Key, journal: &mut Journal) {
        let waiting = shard(now, node).into_iter().flat_map(|shard| shard.waiting.iter());
        for request in waiting.filter_map(|(_, it)| it.request()).filter(|it| it.key == key) {
            if let Some(open) = self.requests.get_mut(&request.id) {
                open.held_at = Some(node);
                journal.task(VIEW_MOVING_CART, open.entry.is_some() && request.item.is_none());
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
        journal.request(live::Request { wait, is_bad: stale.is_some() });
        let quoted: Vec<String> = items.iter().map(|item| format!("“{item}”")).collect();
        let result = match &request.item {
            Some(_) => format!("{} confirmed it", name(by)),
            None if items.is_empty() => format!("{} returned an empty cart", name(by)),
            None => format!("{} returned {}", name(by), listed(&quoted)),
        };
        let text = match (&stale, open.held_at) {
            (Some(why), _) => format!("{}.", capitalize(why)),
            (None, Some(node)) => {
                let (node, wait) = (name(node), duration(wait));
                format!("The cart was moving to {node}, so Ana waited {wait}. {result}.")
            }
            (None, None) => format!("{result} after {}.", duration(wait)),
        };
        journal.tell(open.entry, &text);
        if stale.is_some() && open.entry.is_none() {
            journal.incident("A shopper saw a cart with an item missing.", &text);
        }
    }

    fn fail(&mut self, now: &Now<'_>, open: &OpenRequest, why: &str, journal: &mut Journal) {
        self.unanswered += 1;
        journal.request(live::Request { wait: now.step.time.since(open.began), is_bad: true });
        match open.entry {
            Some(entry) => journal.tell(entry, why),
            None => journal.incident("A shopper got no answer.", why),
        }
    }

    fn on_finished(&mut self, now: &Now<'_>, map: Map, journal: &mut Journal) {
        let Some((entry, began)) = self.moving.take() else { return };
        let history = now.world.history();
        let moved = history.moved.get(&map.version).map_or(0, |count| *count as usize);
        let stored: usize = shards(now.world).map(|(_, shard)| shard.carts.len()).sum();
        let all = stored.max(now.protocol.hashing.carts.len()).max(moved);
        let is_minimal = now.protocol.settings.vnodes > 0 && moved > 1;
        let place = match (map.joined(), map.left()) {
            (Some(node), _) if is_minimal => format!(", all to {}", name(node)),
            (_, Some(node)) if is_minimal => format!(", all from {}", name(node)),
            _ => String::new(),
        };
        let (carts, took) = (pluralize(all as u64, "cart"), duration(now.step.time.since(began)));
        journal.tell(entry, &format!("{moved} of {carts} moved{place}. The change took {took}."));
        journal.task(ADD_NODE, map.joined().is_some());
        journal.task(MOVE_MOST_CARTS, map.joined().is_some() && 2 * moved > all);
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
                journal.tell(entry, &format!("The outage lasted {lasted}."));
            }
        }
        journal.tell(journal.action(), &text);
        if let Some(state) = state {
            journal.pend(journal.action(), state);
            self.outages.push((journal.action(), now.step.time, fault.node()));
        }
    }
}

fn shard<'m>(now: &Now<'m>, node: NodeId) -> Option<&'m Shard> {
    shards(now.world).find(|(id, _)| *id == node).map(|(_, shard)| shard)
}

fn cart_count(now: &Now<'_>, node: NodeId) -> u64 {
    shard(now, node).map_or(0, |shard| shard.stored().count() as u64)
}

fn describe_outage(now: &Now<'_>, node: NodeId, returns: &str) -> String {
    let is_in_move = coordinator(now.world).pending.contains(node);
    match (node, cart_count(now, node)) {
        (APP, _) => format!("No shopper can reach a cart until it {returns}."),
        (COORDINATOR, _) => format!("It starts no join or leave until it {returns}."),
        (_, 0) if is_in_move => "It has no carts, but the current move includes it.".to_string(),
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
        _ if !world.reaches(APP, owner) || !world.reaches(owner, APP) => {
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
    let Some(envelope) = now.step.flight.map(|id| &now.flights[id as usize]) else {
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
