//! Follows the lease from holder to holder in a live run. Tells in the feed what each fault and
//! each repair means for the lease, and measures the time without a running holder.

use crate::Lease;
use crate::engine::message::{Command, Loss, Note};
use crate::engine::safety_margin::true_span;
use crate::text::node;
use lesson::live::{EntryId, Figure, Journal, duration};
use lesson::{Moment, Tone};
use sim::{Event, Fault, NodeId, Outcome, Span, Status, Time};

const NO_HOLDER: &str = "No running holder";

/// The state of the lease, and the entries that wait for it to change.
#[derive(Clone, Default)]
pub(super) struct Faults {
    /// The running node whose lease was valid at the last step.
    holder: Option<NodeId>,
    /// The latest node that was `holder`.
    latest: Option<NodeId>,
    /// Whether several nodes had a valid lease at the last step.
    is_overlapping: bool,
    /// Number of times that a node got the lease while that of another node was valid.
    pub(super) overlaps: u64,
    /// The start of the current time without a holder. The wait for the first grant does not count.
    vacant_since: Option<Time>,
    past_vacancies: Span,
    /// The actions that will take the lease from its holder, unless it is renewed in time.
    threats: Vec<EntryId>,
    /// The actions that wait for the next holder.
    waiting: Vec<EntryId>,
}

impl Faults {
    /// Returns whether this step has passed the lease from one node to another.
    pub(super) fn observe(&mut self, moment: &Moment<'_, Lease>, journal: &mut Journal) -> bool {
        let latest = self.latest;
        if moment.step.index == 0 {
            let rule = if moment.protocol.is_leased() {
                "Only the node that holds the lease may set the price. To crash a node, click it."
            } else {
                "There is no lease, so every node may change its own copy of the price."
            };
            journal.add_sentence(Journal::GREETING, rule);
        }
        let holder = running_holder(moment);
        if let Some(entry) =
            journal.action_entry().filter(|_| moment.step.applied.outcome == Outcome::TookEffect)
        {
            self.on_action(moment, entry, holder.map(|(id, _)| id), journal);
        }
        match (self.holder, holder) {
            (Some(former), None) => self.on_vacancy(moment.step.time, former, journal),
            (former, Some(new)) if former != Some(new.0) => {
                self.on_holder(moment.step.time, new, journal);
            }
            (_, Some((id, _))) if is_renewed(moment, id) && can_renew(moment, id) => {
                for entry in self.threats.drain(..) {
                    journal
                        .add_sentence(entry, &format!("{} renewed the lease in time.", node(id)));
                }
            }
            _ => {}
        }
        self.holder = holder.map(|(id, _)| id);
        self.count_overlap(moment, journal);
        tell_slow_renewal(moment, journal);
        latest.is_some() && latest != self.latest
    }

    fn count_overlap(&mut self, moment: &Moment<'_, Lease>, journal: &mut Journal) {
        let old = valid_leases(moment).min_by_key(|(_, token)| *token);
        let old = old.filter(|_| valid_leases(moment).count() > 1);
        if let Some((id, token)) = old.filter(|_| !self.is_overlapping) {
            self.overlaps += 1;
            let reason =
                format!("{} still treats its lease with token {token} as valid.", node(id));
            journal.add_incident("Two nodes hold the lease.", &reason);
        }
        self.is_overlapping = old.is_some();
    }

    pub(super) fn time_without_holder(&self) -> (Figure, Tone) {
        match (self.latest, self.vacant_since) {
            (None, _) => (Figure::None, Tone::Plain),
            (_, Some(since)) => (Figure::GrowingSpan(self.past_vacancies, since), Tone::Warn),
            (_, None) => (Figure::Span(self.past_vacancies), Tone::Plain),
        }
    }

    fn on_vacancy(&mut self, now: Time, former: NodeId, journal: &mut Journal) {
        self.vacant_since = Some(now);
        for entry in self.threats.drain(..) {
            journal.add_sentence(entry, &format!("{} stopped using the lease.", node(former)));
            journal.set_pending(entry, NO_HOLDER);
            self.waiting.push(entry);
        }
    }

    fn on_holder(&mut self, now: Time, (id, token): (NodeId, u32), journal: &mut Journal) {
        let gap = self.vacant_since.take().map(|since| now.since(since));
        self.past_vacancies.0 += gap.map_or(0, |gap| gap.0);
        let after = gap.map(|gap| format!(", after {}", duration(gap))).unwrap_or_default();
        let text = format!("{} holds the lease with token {token}{after}.", node(id));
        let greeting = self.latest.is_none().then_some(Journal::GREETING);
        for entry in self.waiting.drain(..).chain(self.threats.drain(..)).chain(greeting) {
            journal.add_sentence(entry, &text);
        }
        self.latest = Some(id);
    }

    fn on_action(
        &mut self,
        moment: &Moment<'_, Lease>,
        entry: EntryId,
        holder: Option<NodeId>,
        journal: &mut Journal,
    ) {
        let is_threat = match &moment.step.event {
            Some(Event::Fault(fault)) => {
                journal.add_sentence(entry, explain(moment, fault, self.holder));
                let is_blocked = holder.is_some_and(|id| !can_renew(moment, id));
                match fault {
                    Fault::Crash(id) | Fault::Pause(id) => {
                        is_blocked && moment.world.node(*id).coordinator().is_some()
                    }
                    Fault::Cut(_) => is_blocked,
                    _ => false,
                }
            }
            Some(Event::Command { command: Command::Release, .. }) => {
                let is_deferred = moment.notes().any(|(_, note)| *note == Note::Finishes);
                if is_deferred {
                    journal.add_sentence(entry, "It finishes its pending writes first.");
                }
                is_deferred
            }
            None => {
                let text = if moment.protocol.is_leased() {
                    "A holder keeps its lease only while its renewals are granted in time."
                } else {
                    "The store records prices in the order in which they arrive."
                };
                return journal.add_sentence(entry, text);
            }
            _ => return,
        };
        if self.holder.is_some() && holder.is_none() {
            journal.set_pending(entry, NO_HOLDER);
            self.waiting.push(entry);
        } else if is_threat {
            journal.set_pending(entry, "The lease has been running out");
            self.threats.push(entry);
        }
    }
}

/// Returns the running or paused nodes whose leases are valid by their own clocks, with the tokens.
fn valid_leases(moment: &Moment<'_, Lease>) -> impl Iterator<Item = (NodeId, u32)> {
    let (lease, world, time) = (moment.protocol, moment.world, moment.step.time);
    lease.clients().filter(|id| world.slot(*id).status != Status::Down).filter_map(move |id| {
        let now = world.slot(id).clock.monotonic(time);
        Some((id, lease.valid_lease(world.node(id).client()?, now)?.token))
    })
}

/// Returns the running node with the newest valid lease, and its token.
fn running_holder(moment: &Moment<'_, Lease>) -> Option<(NodeId, u32)> {
    valid_leases(moment).filter(|(id, _)| moment.world.is_up(*id)).max_by_key(|(_, token)| *token)
}

/// Reports a lease that ran out because the settings leave no time for its renewal.
fn tell_slow_renewal(moment: &Moment<'_, Lease>, journal: &mut Journal) {
    let is_late =
        |note: &Note| matches!(note, Note::TooLate { .. } | Note::Lost { why: Loss::Expired, .. });
    let Some((id, _)) = moment.notes().find(|(_, note)| is_late(note)) else { return };
    let (lease, rate) = (moment.protocol, moment.world.slot(id).clock.rate_ppm());
    let [renew, term] = [lease.renew, lease.term()].map(|span| true_span(span, rate));
    let round_trip = lease.delay.times(2);
    if renew.0 + round_trip.0 >= term.0 {
        let [renew, round_trip, term] = [renew, round_trip, term].map(duration);
        let reason = format!(
            "{} stops {term} after its request. It renews only after {renew}, and the reply takes \
             another {round_trip}.",
            node(id)
        );
        journal.add_incident("A lease ran out before it was renewed.", &reason);
    }
}

fn is_renewed(moment: &Moment<'_, Lease>, holder: NodeId) -> bool {
    moment.notes().any(|(by, note)| by == holder && matches!(note, Note::Holds { .. }))
}

/// Whether `holder` is connected to a majority of running coordinators.
fn can_renew(moment: &Moment<'_, Lease>, holder: NodeId) -> bool {
    let (lease, world) = (moment.protocol, moment.world);
    let answers = |id: &NodeId| {
        world.is_up(*id) && world.is_link_intact(holder, *id) && world.is_link_intact(*id, holder)
    };
    lease.coordinator_ids().filter(answers).count() >= lease.majority()
}

/// Returns the immediate effect of a fault. `holder` was the running holder before it.
fn explain(moment: &Moment<'_, Lease>, fault: &Fault, holder: Option<NodeId>) -> &'static str {
    let (lease, world) = (moment.protocol, moment.world);
    let is_coordinator = |id: &NodeId| world.node(*id).coordinator().is_some();
    let has_majority =
        lease.coordinator_ids().filter(|id| world.is_up(*id)).count() >= lease.majority();
    match fault {
        Fault::Crash(id) | Fault::Pause(id) => match id {
            _ if holder == Some(*id) => "The other nodes must wait until its lease expires.",
            _ if id.0 < lease.nodes => "Traders who ask this node get no answer for now.",
            _ if is_coordinator(id) && has_majority => {
                "The other two coordinators are a majority, so they can still grant the lease."
            }
            _ if is_coordinator(id) => "The lease cannot be granted or renewed for now.",
            _ if *id == lease.store() => "No price can be saved or read from the store for now.",
            _ => "This trader cannot buy for now.",
        },
        Fault::Restart(id) if id.0 < lease.nodes && lease.is_leased() => {
            "The restarted node starts without a lease, and asks for one."
        }
        Fault::Restart(_) if moment.notes().any(|it| is_waiting(it.1)) => {
            "The coordinator has forgotten the holder, so it waits before it grants a new lease."
        }
        Fault::Restart(id) if is_coordinator(id) => "The coordinator answers requests again.",
        Fault::Restart(id) if *id > lease.store() => "The trader can buy again.",
        Fault::Restart(_) => "The restarted node still has its price, which was on disk.",
        Fault::Resume(id) => {
            let client = world.node(*id).client().filter(|client| client.holding.is_some());
            let now = world.slot(*id).clock.monotonic(moment.step.time);
            if client.is_some_and(|client| lease.valid_lease(client, now).is_none()) {
                "The paused node’s lease has expired."
            } else {
                "The paused node continues where it stopped."
            }
        }
        Fault::Cut(_) if holder.is_some_and(|id| !can_renew(moment, id)) => {
            "The holder cannot renew its lease, and the other nodes must wait until it expires."
        }
        Fault::Cut(_) => "Messages across the cut are lost.",
        Fault::Heal => "Messages get through again.",
        Fault::CrashAfter(..) => "It keeps running until then.",
        Fault::Clock(..) => "Each node measures a lease on its own clock.",
        Fault::Disk(..) => "Only a durable coordinator waits for its disk.",
    }
}

fn is_waiting(note: &Note) -> bool {
    matches!(note, Note::Back { waits: Some(_), .. })
}
