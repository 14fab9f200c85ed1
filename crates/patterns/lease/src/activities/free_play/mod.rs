//! Free play of the lease pattern: its buttons, clicks, Traffic, Chaos, tasks and scoreboard. The
//! outcomes of trades and writes are in `requests.rs`, and those of faults are in `faults.rs`.

mod faults;
mod requests;

use crate::Lease;
use crate::checks::history::Trades;
use crate::engine::message::{Command, Note, SHARES, Tenure};
use crate::engine::roles::FIRST_PRICE;
use crate::text::{node, price, role};
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Figure, Journal, Play, ScoreSpec,
    Setup, Target, TryThisTask, fault_and_repair,
};
use lesson::{Arg, Moment, Shot, Tone};
use sim::{Event, Fault, Intervention, NodeId, Span, Status, Time, World};

const HOLDER: Target = Target::role("holder");

const OUTDATED: ScoreSpec = ScoreSpec { id: "outdated", label: "Outdated trades" };
const REJECTED: ScoreSpec = ScoreSpec { id: "rejected", label: "Writes rejected" };
const OVERWRITTEN: ScoreSpec = ScoreSpec { id: "overwritten", label: "Late overwrites" };
const OUT_OF_ORDER: ScoreSpec = ScoreSpec { id: "out-of-order", label: "Prices out of order" };
const OVERLAPS: ScoreSpec = ScoreSpec { id: "overlaps", label: "Lease overlaps" };
const RENEWALS: ScoreSpec = ScoreSpec { id: "renewals", label: "Renewals" };
const WITHOUT_HOLDER: ScoreSpec = ScoreSpec { id: "vacant", label: "Without a holder" };

const MOVE: TryThisTask = TryThisTask {
    id: "move",
    title: "Move the lease to another node",
    hint: "Pause the holder, cut it off, or click it and crash it. Then wait until its lease \
           expires at the coordinator.",
};
const LATE_WRITE: TryThisTask = TryThisTask {
    id: "late-write",
    title: "Delay a write until the lease has moved",
    hint: "Right after a renewal, set a new price and pause the holder. When another node holds \
           the lease, repair everything.",
};
const OVERWRITE: TryThisTask = TryThisTask {
    id: "overwrite",
    title: "Let an old price overwrite a new one",
    hint: "Turn fencing off. Set a price and pause the holder at once. Let the next holder set a \
           price, then repair everything.",
};

/// The observer of a live run.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    requests: requests::Requests,
    faults: faults::Faults,
    /// Number of turns that Traffic has taken, one per second on the screen.
    turns: u64,
    renewals: u64,
    /// Number of writes that replaced a price that had a higher token.
    overwrites: u64,
    /// Whether the learner caused the latest fault. A long lease can outlast Chaos.
    is_provoked: bool,
}

impl Play<Lease> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all&delay=400ms&latency=constant&retry=1s&work=1s",
        opens_at: Time(800_000),
        slowdown_tenths: 15,
        greeting: "The market is open.",
        traffic_interval_and_text: Some((
            1,
            "A trader buys every 2\u{a0}s, and the price rises about every 5\u{a0}s.",
        )),
        tasks: &[MOVE, LATE_WRITE, OVERWRITE],
        scores: &[OUTDATED, REJECTED, OVERLAPS, WITHOUT_HOLDER, RENEWALS],
        request_bars_label: "Wait for each trade",
    };

    fn setup(lease: &Lease) -> Setup {
        if !lease.is_leased() {
            return Setup { tasks: &[], scores: &[OUTDATED, OUT_OF_ORDER], ..Self::SETUP };
        }
        let unfenced = &[OUTDATED, OVERWRITTEN, OVERLAPS, WITHOUT_HOLDER, RENEWALS];
        Setup { scores: if lease.fencing { Self::SETUP.scores } else { unfenced }, ..Self::SETUP }
    }

    fn buttons(lease: &Lease, shot: &Shot<'_, Lease>) -> Vec<Button> {
        let world = shot.world;
        let (labels, missing) = if lease.is_leased() {
            (["Pause the holder", "Cut off the holder"], "no holder now")
        } else {
            (["Pause a node", "Crash a node"], "no node is running")
        };
        let update = Button::new("update", "Set a new price", ActionStyle::Request);
        let pause = Button::new("pause", labels[0], ActionStyle::Pause);
        let cut = cut_off_holder(lease);
        let (id, style) = if cut.is_some() {
            ("cut", ActionStyle::NetworkFault)
        } else {
            ("crash", ActionStyle::Crash)
        };
        let fault = Button::new(id, labels[1], style);
        let [update, pause, fault] = match holder(lease, world) {
            Some(id) => {
                let next = next_price(lease, world);
                let (intervention, writer) = match next_writer(lease, shot) {
                    Some(writer) => {
                        (AnyIntervention::command(writer, "update", [Arg::Number(next)]), writer)
                    }
                    None => (set_price(next), id),
                };
                let target = format!("{} at {}", price(next), node(writer));
                let pause = if world.is_up(id) {
                    pause.with_action(AnyIntervention::pause(HOLDER), node(id))
                } else {
                    pause.unavailable("already paused")
                };
                let update = update.with_action(intervention, target);
                let fault = match cut {
                    None => fault.with_action(AnyIntervention::crash(HOLDER), node(id)),
                    Some(_) if lease.coordinator_ids().all(|it| !world.is_link_intact(id, it)) => {
                        fault.unavailable("already cut off")
                    }
                    Some(cut) => fault.with_action(cut, node(id)),
                };
                [update, pause, fault]
            }
            None => [update, pause, fault].map(|button| button.unavailable(missing)),
        };
        let mut all = vec![update, buy_button(lease, shot), pause, fault];
        // An exercise shows only the buttons that its task allows, so it has room for a crash.
        if lease.is_leased() && shot.trace.live().is_none() {
            let crash = Button::new("crash", "Crash the holder", ActionStyle::Crash);
            all.push(match holder(lease, world) {
                Some(id) => crash.with_action(AnyIntervention::crash(HOLDER), node(id)),
                None => crash.unavailable(missing),
            });
        }
        all
    }

    fn click_effect(lease: &Lease, shot: &Shot<'_, Lease>, key: &str) -> Option<ClickEffect> {
        let fencing = |tooltip: &str, value| {
            ClickEffect::ChangeSetting(tooltip.to_string(), "fencing", value)
        };
        let buy = |number: u16| {
            let own = NodeId((number - 1) * (lease.nodes - 1));
            let running = lease.clients().filter(|id| shot.world.is_up(*id));
            let nearest = running.min_by_key(|id| id.0.abs_diff(own.0)).unwrap_or(own);
            ClickEffect::Intervention(
                format!("Buy shares at {}", node(nearest)),
                trade(lease, number, nearest),
            )
        };
        match key {
            "trader-1" | "bubble-1" => Some(buy(1)),
            "trader-2" | "bubble-2" => Some(buy(2)),
            "gate" | "barrier" => Some(fencing("Turn fencing off", "off")),
            "no-gate" => Some(fencing("Turn fencing on", "on")),
            _ => {
                let (code, _) = key.strip_prefix("/node-")?.split_once("/key-")?;
                let id = shot.trace.node_by_code(code).filter(|id| shot.world.is_up(*id))?;
                let tooltip = format!("Let {} release the lease", node(id));
                Some(ClickEffect::Intervention(
                    tooltip,
                    AnyIntervention::command(id, "release", []),
                ))
            }
        }
    }

    fn node_with_role(lease: &Lease, world: &World<Lease>, role: &str) -> Option<NodeId> {
        holder(lease, world).filter(|_| role == "holder")
    }

    fn feed_title(
        lease: &Lease,
        world: &World<Lease>,
        action: &Intervention<Lease>,
    ) -> Option<String> {
        let is_holder = |id: &NodeId| lease.is_leased() && holder(lease, world) == Some(*id);
        let is_only_coordinator = |id: &NodeId| lease.coordinator_ids().eq([*id]);
        Some(match action {
            Intervention::Command(id, Command::Update(to)) => {
                format!("asked {} to set the price to {}", node(*id), price(*to))
            }
            Intervention::Command(id, Command::Release) => {
                format!("asked {} to release the lease", node(*id))
            }
            Intervention::Command(id, Command::Read(at)) => {
                let trader = role::trader(id.0 - lease.store().0);
                format!("sent {trader} to {} for {SHARES} shares", node(*at))
            }
            Intervention::Fault(Fault::Crash(id)) if is_holder(id) => {
                format!("crashed {}, the holder", node(*id))
            }
            Intervention::Fault(Fault::Pause(id)) if is_holder(id) => {
                format!("paused {}, the holder", node(*id))
            }
            Intervention::Fault(Fault::Cut(pairs)) => {
                let id = holder(lease, world)?;
                let is_own = lease.coordinator_ids().map(|to| (id, to)).eq(pairs.iter().copied());
                let plural = if lease.coordinators() > 1 { "s" } else { "" };
                is_own.then(|| format!("cut off {} from the coordinator{plural}", node(id)))?
            }
            Intervention::Fault(Fault::Crash(id)) if is_only_coordinator(id) => {
                "crashed the coordinator".to_string()
            }
            Intervention::Fault(Fault::Restart(id)) if is_only_coordinator(id) => {
                "restarted the coordinator".to_string()
            }
            _ => return None,
        })
    }

    fn traffic(
        &mut self,
        lease: &Lease,
        world: &World<Lease>,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        let (turn, mut requests) = (self.turns, Vec::new());
        self.turns += 1;
        if turn.is_multiple_of(3) {
            let running: Vec<NodeId> = lease.clients().filter(|id| world.is_up(*id)).collect();
            let buy = |at: &NodeId| trade(lease, (turn / 3 % 2 + 1) as u16, *at);
            requests.extend(dice.pick(&running).map(buy));
        }
        if turn % 8 == 1 && holder(lease, world).is_some_and(|id| world.is_up(id)) {
            requests.push(set_price(next_price(lease, world)));
        }
        requests
    }

    fn chaos_episode(
        lease: &Lease,
        world: &World<Lease>,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let mut faults = Vec::new();
        if let Some(id) = holder(lease, world).filter(|id| world.is_up(*id)) {
            faults.extend([
                AnyIntervention::pause(id),
                AnyIntervention::crash(id),
                AnyIntervention::partition([id]),
            ]);
        }
        let coordinators: Vec<_> = lease.coordinator_ids().filter(|id| world.is_up(*id)).collect();
        faults.extend(dice.pick(&coordinators).map(|id| AnyIntervention::crash(*id)));
        let fault = dice.pick(&faults).cloned();
        fault.map_or_else(Vec::new, |fault| fault_and_repair(&Self::SETUP, fault, dice))
    }

    fn observe(&mut self, moment: &Moment<'_, Lease>, journal: &mut Journal) {
        let history = moment.world.history();
        let has_moved = self.faults.observe(moment, journal);
        self.requests.observe(moment, journal);
        let has_note = |is: fn(&Note) -> bool| moment.notes().any(|(_, note)| is(note));
        let is_overwrite = has_note(|it| matches!(it, Note::Accepted { .. }))
            && history.late_write().is_some_and(|late| late.is_out_of_order);
        self.overwrites += u64::from(is_overwrite);
        self.renewals +=
            u64::from(has_note(|it| matches!(it, Note::Holds { tenure: Tenure::Renewed, .. })));
        if let Trades { made: made @ 1.., stale, .. } = history.trades {
            let tone = if stale > 0 { Tone::Bad } else { Tone::Plain };
            journal.set_score(OUTDATED, Figure::Text(format!("{stale} of {made}")), tone);
        }
        journal.set_count(OVERWRITTEN, self.overwrites, Tone::Bad);
        journal.set_count(OUT_OF_ORDER, history.ledger().out_of_order.into(), Tone::Bad);
        journal.set_count(OVERLAPS, self.faults.overlaps, Tone::Bad);
        journal.set_count(RENEWALS, self.renewals, Tone::Plain);
        journal.set_count(REJECTED, history.writes.rejected.into(), Tone::Warn);
        let (figure, tone) = self.faults.time_without_holder();
        journal.set_score(WITHOUT_HOLDER, figure, tone);
        let has_late_write = moment.notes().any(|(_, note)| match note {
            Note::Accepted { op, token, .. } | Note::Rejected { op, token, .. } => {
                history.holders.newer_than(*token).is_some_and(|(holder, _)| holder != op.node)
            }
            _ => false,
        });
        let is_harmless = matches!(
            moment.step.event,
            Some(Event::Command { command: Command::Read(_) | Command::Update(_), .. })
                | Some(Event::Fault(Fault::Restart(_) | Fault::Resume(_) | Fault::Heal))
        );
        if journal.action_entry().is_some() && !is_harmless {
            let [_, is_chaos] = journal.traffic_and_chaos_at(moment.step.time);
            self.is_provoked = !is_chaos;
        }
        for (task, is_done) in
            [(MOVE, has_moved), (LATE_WRITE, has_late_write), (OVERWRITE, is_overwrite)]
        {
            journal.complete_task_if(task, is_done && self.is_provoked);
        }
    }
}

/// Returns the cut that stops the holder's renewals. The holder still serves traders and writes.
pub(crate) fn cut_off_holder(lease: &Lease) -> Option<AnyIntervention> {
    lease.is_leased().then(|| AnyIntervention::cut_connections([HOLDER], lease.coordinator_ids()))
}

/// Returns the node that the buttons act on: the holder with the newest token, even if it is
/// paused. Without leases, this is the first running node.
fn holder(lease: &Lease, world: &World<Lease>) -> Option<NodeId> {
    if !lease.is_leased() {
        return lease.clients().find(|id| world.is_up(*id));
    }
    let candidates = lease.clients().filter_map(|id| {
        let token = world.node(id).client()?.holding?.token;
        let is_candidate = match world.slot(id).status {
            Status::Up => true,
            Status::Paused => world.history().holders.newer_than(token).is_none(),
            Status::Down => false,
        };
        is_candidate.then_some((world.is_up(id), token, id))
    });
    candidates.max().map(|(.., id)| id)
}

/// Without leases, the running nodes take turns to set a price. Returns the next one, or `None` for
/// the first.
fn next_writer(lease: &Lease, shot: &Shot<'_, Lease>) -> Option<NodeId> {
    let mut notes = (!lease.is_leased()).then(|| shot.notes().iter())?;
    let (_, last, _) = notes.rfind(|(.., note)| matches!(note, Note::Changed { .. }))?;
    lease.clients().find(|id| id > last && shot.world.is_up(*id))
}

fn set_price(price: i64) -> AnyIntervention {
    AnyIntervention::command(HOLDER, "update", [Arg::Number(price)])
}

fn trade(lease: &Lease, trader: u16, at: NodeId) -> AnyIntervention {
    AnyIntervention::command(lease.trader_id(trader), "read", [Arg::Node(at)])
}

/// Returns a price that is $1 above the current price and every pending write.
fn next_price(lease: &Lease, world: &World<Lease>) -> i64 {
    const PRICE_MAX: i64 = 1_000_000;
    let clients = lease.clients().filter_map(|id| world.node(id).client());
    let pending = clients.flat_map(|client| client.writing.values().map(|write| write.price));
    let highest = pending.fold(world.history().price(), i64::max);
    if highest < PRICE_MAX { highest + 1 } else { FIRST_PRICE }
}

/// Returns the button with which the running traders buy in turn.
fn buy_button(lease: &Lease, shot: &Shot<'_, Lease>) -> Button {
    let (button, world) = (Button::new("read", "Buy shares", ActionStyle::Read), shot.world);
    let last = shot.notes().iter().rfind(|(.., note)| matches!(note, Note::Asked { .. }));
    let turns = if last.is_some_and(|it| it.1 == lease.trader_id(1)) { [2, 1] } else { [1, 2] };
    let trader = turns.into_iter().find(|number| world.is_up(lease.trader_id(*number)));
    let at = holder(lease, world).into_iter().chain(lease.clients()).find(|id| world.is_up(*id));
    match (trader, at) {
        (Some(number), Some(at)) => button.with_action(
            trade(lease, number, at),
            format!("{} at {}", role::trader(number), node(at)),
        ),
        (None, _) => button.unavailable("no trader can buy"),
        (_, None) => button.unavailable("no node is running"),
    }
}
