//! Tells in the feed what each fault, repair and price change of a live run means for the manager.
//! A fault also reports the next result, and a price change the time that it takes to replicate.
//! Each refresh of the central copy has an entry too.

use super::requests::Arrival;
use super::{Now, goals, is_down, is_served, is_slow, manager, name, stalled_replica};
use crate::Execution;
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::message::{Command, Note};
use crate::text::money;
use lesson::Tone;
use lesson::kit::words::english_list;
use lesson::live::{ActionStyle, EntryId, Figure, Journal, duration};
use lesson::text::capitalize;
use sim::{Event, Fault, NodeId, Outcome, Span, Time};

/// The entries that still get a sentence.
#[derive(Clone, Default)]
pub(super) struct Sources {
    /// Faults that wait for the next result. Each has the number of queries sent before it, and its
    /// node unless it is a fault of the network.
    faults: Vec<(EntryId, u32, Option<NodeId>)>,
    changes: Vec<PriceChange>,
    /// The entry and the start of the running refresh of the central copy.
    copy: Option<(EntryId, Time)>,
}

/// A price change that has not reached every replica.
#[derive(Clone)]
struct PriceChange {
    entry: EntryId,
    source: u8,
    version: usize,
    at: Time,
}

impl Sources {
    pub(super) fn observe(
        &mut self,
        moment: &Now<'_>,
        result: Option<&Arrival>,
        journal: &mut Journal,
    ) {
        let (lesson, world) = (moment.protocol, moment.world);
        if let (Some(entry), Outcome::TookEffect) =
            (journal.action_entry(), moment.step.applied.outcome)
        {
            self.begin(entry, moment, journal);
        }
        self.faults.retain(|(entry, sent, node)| {
            let is_affected = |it: &&Arrival| it.number > *sent || it.detour.is_some();
            if let Some(result) = result.filter(is_affected) {
                journal.add_sentence(*entry, &next_result(result));
                return false;
            }
            // After a repair, a new query says nothing about the fault.
            let lasts = |node| !world.is_up(node) || is_slow(world, node);
            let is_waiting = manager(world).is_some_and(|it| !it.open.is_empty());
            is_waiting || node.map_or(!world.cut_links().is_empty(), lasts)
        });
        self.changes.retain(|change| {
            let is_behind = (1..lesson.replicas).any(|replica| {
                let state = world.node(lesson.replica(change.source, replica)).source();
                state.is_some_and(|it| it.ticks.len() < change.version)
            });
            if !is_behind {
                let replicas = if lesson.replicas > 2 { "all replicas" } else { "the replica" };
                let lag = duration(moment.step.time.since(change.at));
                journal.add_sentence(
                    change.entry,
                    &format!("The change reached {replicas} after {lag}."),
                );
            }
            is_behind
        });
        self.follow_copy(moment, journal);
    }

    fn follow_copy(&mut self, moment: &Now<'_>, journal: &mut Journal) {
        let engine = moment.world.node(ENGINE).engine().filter(|_| !is_down(moment.world, ENGINE));
        if engine.is_some_and(|it| it.running.contains_key(&0)) {
            self.copy.get_or_insert_with(|| {
                let entry = journal.add_protocol_step(
                    ActionStyle::Notice,
                    "The central database copies all tables.",
                );
                journal.set_pending(entry, "Copying");
                (entry, moment.step.time)
            });
            return;
        }
        let Some((entry, since)) = self.copy.take() else { return };
        let Some(missing) = moment.notes().find_map(|(_, note)| match note {
            Note::Copied { missing, .. } => Some(missing),
            _ => None,
        }) else {
            return journal.add_sentence(entry, "It crashed before the copy was complete.");
        };
        let (lesson, took) = (moment.protocol, moment.step.time.since(since));
        journal.set_score(goals::COPY, Figure::Span(took), Tone::Plain);
        let order = match lesson.execution {
            Execution::Parallel => "in parallel",
            Execution::Sequential => "one by one",
        };
        let text = format!("Its sub-queries ran {order}, and took {}.", duration(took));
        journal.add_sentence(entry, &text);
        if !missing.is_empty() {
            journal.add_sentence(
                entry,
                &format!(
                    "It could not copy everything from {}.",
                    english_list(&lesson.names(missing))
                ),
            );
        }
    }

    fn begin(&mut self, entry: EntryId, moment: &Now<'_>, journal: &mut Journal) {
        let subject = |node: NodeId| capitalize(&name(moment.protocol, node));
        let (text, fault) = match &moment.step.event {
            Some(Event::Fault(Fault::Crash(node) | Fault::Pause(node))) => {
                (outage(moment, *node), Some(Some(*node)))
            }
            Some(Event::Fault(Fault::Cut(pairs))) => {
                match stalled_replica(moment.protocol, pairs) {
                    Some(_) => (stall(moment), None),
                    None => ("Messages across the cut are lost.".to_string(), Some(None)),
                }
            }
            Some(Event::Fault(Fault::Restart(node) | Fault::Resume(node))) => {
                (format!("{} is running again.", subject(*node)), None)
            }
            Some(Event::Fault(Fault::Heal)) => {
                ("All nodes can reach each other again.".to_string(), None)
            }
            Some(Event::Command { node, command: Command::Speed(100) }) => {
                (format!("{} serves sub-queries as fast as before.", subject(*node)), None)
            }
            Some(Event::Command { node, command: Command::Speed(percent) }) => {
                let work = moment.protocol.work.times(100).0 / u64::from(percent.unsigned_abs());
                let work = duration(Span(work));
                (format!("A sub-query now takes it about {work}."), Some(Some(*node)))
            }
            Some(Event::Command { node, command: Command::Tick(_) }) => {
                return self.change_prices(entry, *node, moment, journal);
            }
            _ => return,
        };
        journal.add_sentence(entry, &text);
        if let Some(node) = fault {
            let sent = manager(moment.world).map_or(0, |it| it.queries_sent);
            self.faults.push((entry, sent, node));
        }
    }

    fn change_prices(
        &mut self,
        entry: EntryId,
        node: NodeId,
        moment: &Now<'_>,
        journal: &mut Journal,
    ) {
        let (lesson, source) = (moment.protocol, moment.protocol.source_of(node));
        let has_changed = moment.notes().any(|(_, note)| matches!(note, Note::Ticked { .. }));
        let Some(state) = moment.world.node(node).source().filter(|_| has_changed) else { return };
        let version = state.ticks.len();
        let example = || {
            let symbol = lesson.shown.get(usize::from(source))?.as_deref()?;
            let price = |version| lesson.price(source, symbol, &state.ticks[..version]).map(money);
            Some(format!("{symbol} goes from {} to {}.", price(version - 1)?, price(version)?))
        };
        journal.add_sentence(entry, example().as_deref().unwrap_or("The feed has new prices."));
        if lesson.replicas > 1 {
            journal.set_pending(entry, "Old prices on a replica");
            self.changes.push(PriceChange { entry, source, version, at: moment.step.time });
        }
    }
}

/// Returns a sentence about the effect of a node's crash or pause.
fn outage(moment: &Now<'_>, node: NodeId) -> String {
    let (lesson, world) = (moment.protocol, moment.world);
    let source = lesson.source_of(node);
    let engine = world.node(ENGINE).engine();
    let is_copied = engine.is_some_and(|it| it.copies.keys().any(|(of, _)| *of == source));
    let name = lesson.source_name(source);
    match node {
        MANAGER => "The manager cannot send queries until it is back.".to_string(),
        ENGINE if is_down(world, node) => {
            "It forgets its open queries, and computes no result until it is back.".to_string()
        }
        ENGINE => "It computes no result until it is resumed.".to_string(),
        _ if !lesson.split.queried.contains(&source) => format!("This query does not need {name}."),
        _ if is_copied => {
            "Queries read the central copy, so only its refresh can suffer.".to_string()
        }
        _ if !is_served(lesson, world, source) => {
            format!("No node of {name} is left to serve sub-queries.")
        }
        _ if lesson.replica_of(node) == 0 => {
            format!("The data of {name} now ages, because the primary sends no updates.")
        }
        _ => "The engine is not told, so a sub-query to this node can time out.".to_string(),
    }
}

/// Returns a sentence about the effect of a stalled replica.
fn stall(moment: &Now<'_>) -> String {
    match moment.protocol.freshness.map(duration) {
        Some(bound) => {
            format!("It rejects sub-queries once its data is more than {bound} old.")
        }
        None => {
            "Its data ages, but without a freshness bound it still serves sub-queries.".to_string()
        }
    }
}

fn next_result(result: &Arrival) -> String {
    let wait = duration(result.wait);
    match &result.detour {
        _ if result.is_partial => format!("The next result was partial and took {wait}."),
        Some(detour) => format!("{detour} The next result took {wait}."),
        None => format!("The next result was complete and took {wait}."),
    }
}
