//! Writes the feed's entries for calls of the learner's code: the trigger, the changes of state,
//! and the messages that left.

use crate::challenge::Challenge;
use crate::kit::words::listed;
use crate::lesson::Moment;
use crate::live::{Journal, Style};
use crate::protocol::{HOP, Handled, Message, Scripted, Trigger};
use crate::scene::values::{cut, member, members, shortened};
use crate::sim::NodeId;
use crate::texts::phrases::{answer, clock};
use std::rc::Rc;

/// Maximum number of entries after each action for calls that involve no client.
const INTERNAL_MAX: u8 = 12;
/// Maximum number of changes or of messages in one sentence.
const LISTED_MAX: usize = 3;
/// Maximum number of characters of a path or a value.
const VALUE_MAX: usize = 24;

/// A server's `disk` and `memory`.
type State = [Rc<str>; 2];

#[derive(Clone, Default)]
pub(super) struct Calls {
    /// The state of each server before its next call.
    states: Vec<State>,
    /// The listed requests that have been handled, each with its server.
    handled: Vec<(NodeId, u32)>,
    /// Number of entries since the last action for calls that involved no client.
    internal: u8,
}

impl Calls {
    pub(super) fn on_action(&mut self) {
        self.internal = 0;
    }

    pub(super) fn on_boot(&mut self, protocol: &Scripted, server: NodeId) {
        let initial = |node| match protocol.outline(node) {
            Ok(outline) => [outline.disk.clone(), outline.memory.clone()],
            Err(_) => ["{}".into(), "{}".into()],
        };
        if self.states.is_empty() {
            self.states = protocol.challenge.servers().map(initial).collect();
        }
        let [_, memory] = initial(server);
        self.states[server.index()][1] = memory;
    }

    /// Lists a call that receives or answers one of `requests`, changes a watched value or the
    /// disk, or handles a late or duplicated message.
    pub(super) fn on_call(
        &mut self,
        moment: &Moment<'_, Scripted>,
        (server, call): (NodeId, &Handled),
        requests: &[u32],
        journal: &mut Journal,
    ) {
        let (Ok(step), Some(state)) = (&call.result, self.states.get_mut(server.index())) else {
            return;
        };
        let (challenge, now) = (moment.protocol.challenge, moment.step.time);
        let after = [step.disk.clone(), step.memory.clone()];
        let before = std::mem::replace(state, after.clone());
        let request_of = |client: NodeId, message: &Message| {
            let id = challenge.is_client(client).then(|| member(&message.fields, "id"))??;
            id.parse::<u32>().ok().filter(|id| requests.contains(id))
        };
        let arrived = moment.step.flight.map(|index| &moment.flights[index as usize]);
        let request = arrived.and_then(|it| request_of(it.name.from, &it.message));
        let sent = moment.step.sent.iter().map(|index| &moment.flights[*index as usize]);
        let sent: Vec<_> =
            sent.filter(|it| it.copy_of.is_none()).map(|it| (it.name.to, &it.message)).collect();
        let late = arrived.filter(|it| it.sent.after(HOP) < now);
        let is_copy = arrived.is_some_and(|it| it.copy_of.is_some());
        let differs = |name| member(&before[1], name) != member(&after[1], name);
        let is_essential = request.is_some()
            || sent.iter().any(|(to, message)| request_of(*to, message).is_some())
            || challenge.is_watched() && (differs("suspects") || differs("leader"));
        if !is_essential {
            let [has_traffic, _] = journal.switches_at(now);
            let is_notable = call.changes_disk || late.is_some() || is_copy;
            if !is_notable || has_traffic || self.internal == INTERNAL_MAX {
                return;
            }
            self.internal += 1;
        }
        let is_repeat = request.is_some_and(|id| self.handled.contains(&(server, id)));
        self.handled.extend(request.map(|id| (server, id)));
        let ending = if is_repeat || is_copy { " again" } else { "" };
        let title = format!("{}{ending}.", title(challenge, server, &call.trigger));
        let entry = journal.step(Style::Notice, &title);
        let from_crashed = arrived.filter(|it| !moment.world.is_up(it.name.from));
        let delay = late.or(from_crashed);
        let delay = delay.map(|it| format!("The message was sent at {}.", clock(it.sent)));
        let tables = ["Disk", "Memory"].into_iter().zip(before.iter().zip(&after));
        let changes = tables.filter_map(|(name, (old, new))| sentence(name, changes("", old, new)));
        for text in delay.into_iter().chain(changes).chain(describe_sends(challenge, &sent)) {
            journal.tell(entry, &text);
        }
    }
}

fn title(challenge: Challenge, server: NodeId, trigger: &Trigger) -> String {
    let name = challenge.name_of(server);
    match trigger {
        Trigger::Start => format!("{name} ran its start handler"),
        Trigger::Timer(timer) => format!("{name} ran the timer “{timer}”"),
        Trigger::Message { from, message } => {
            let sender = if *from == server { "itself" } else { challenge.name_of(*from) };
            format!("{name} handled “{}” from {sender}", message.kind)
        }
    }
}

/// Returns the differences between two JSON values at `path`: "total 40 → 80".
fn changes(path: &str, old: &str, new: &str) -> Vec<String> {
    let show = |json| shortened(json, VALUE_MAX);
    if old == new {
        return Vec::new();
    }
    if !old.starts_with('{') || !new.starts_with('{') {
        return vec![format!("{} {} → {}", cut(path, VALUE_MAX), show(old), show(new))];
    }
    let below = |name: &str| if path.is_empty() { name.into() } else { [path, name].join(".") };
    let (mut old, mut all) = (members(old), Vec::new());
    for row in members(new) {
        let path: String = below(&row.path);
        match old.iter().position(|it| it.path == row.path) {
            Some(index) => all.extend(changes(&path, old.remove(index).json, row.json)),
            None => all.push(format!("{} = {}", cut(&path, VALUE_MAX), show(row.json))),
        }
    }
    all.extend(old.iter().map(|row| format!("{} deleted", cut(&below(&row.path), VALUE_MAX))));
    all
}

fn describe_sends(challenge: Challenge, sent: &[(NodeId, &Message)]) -> Option<String> {
    let describe = |group: &[(NodeId, &Message)]| {
        let (first, message) = group[0];
        if challenge.is_client(first) {
            return format!("{} to {}", answer(challenge, message), challenge.name_of(first));
        }
        let codes: Vec<&str> = group.iter().map(|(to, _)| challenge.code(*to)).collect();
        format!("“{}” to {}", message.kind, cut(&listed(&codes), VALUE_MAX))
    };
    let is_broadcast = |one: &(NodeId, &Message), next: &(NodeId, &Message)| {
        one.1.kind == next.1.kind && challenge.is_server(one.0) && challenge.is_server(next.0)
    };
    sentence("Sent", sent.chunk_by(is_broadcast).map(describe).collect())
}

/// Lists the first few `items` after `label`, if there are any.
fn sentence(label: &str, mut items: Vec<String>) -> Option<String> {
    if items.len() > LISTED_MAX {
        let rest = items.split_off(LISTED_MAX - 1);
        items.push(format!("and {} more", rest.len()));
    }
    (!items.is_empty()).then(|| format!("{label}: {}.", items.join(", ")))
}
