//! Raft's free play: its clicks, Traffic, Chaos, tasks and scoreboard.
//!
//! `free_play/buttons.rs` has the action bar. `free_play/requests.rs` follows each request to its
//! answer, and `free_play/watches.rs` follows each other action to its outcome.

mod buttons;
mod requests;
mod watches;

use crate::checks::logs::same;
use crate::engine::commands::SEPARATOR;
use crate::engine::machine::{self, Action};
use crate::engine::message::{Command, Note};
use crate::engine::run_end::connected;
use crate::engine::state::{Health, Role, Server};
use crate::engine::voters::Change;
use crate::text::{self, names};
use crate::{Raft, Replication};
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Figure, Journal, Play, ScoreSpec,
    Setup, Target, TryThisTask, fault_and_repair,
};
use lesson::{Arg, Moment, Shot, Tone};
use requests::Requests;
use sim::{Event, Fault, Intervention, NodeId, Span, Status, Time, World};
use watches::Watches;

pub(crate) use buttons::adapt;

/// Traffic skips a sensor that has this many requests queued, so that a backlog clears quickly.
const QUEUE_MAX: usize = 2;

const LEADER: Target = Target::role("leader");
const NEIGHBOR: Target = Target::role("neighbor");

const ANSWERED: ScoreSpec = ScoreSpec { id: "answered", label: "Answered" };
const WAITING: ScoreSpec = ScoreSpec { id: "waiting", label: "Waiting" };
const TYPICAL_WAIT: ScoreSpec = ScoreSpec { id: "wait", label: "Typical wait" };
const LEADERLESS: ScoreSpec = ScoreSpec { id: "leaderless", label: "Without a leader" };
const AGREEING: ScoreSpec = ScoreSpec { id: "agreeing", label: "Nodes that agree" };
const MESSAGES: ScoreSpec = ScoreSpec { id: "messages", label: "Messages" };

const NEW_LEADER: TryThisTask = TryThisTask {
    id: "new-leader",
    title: "Make the nodes elect a new leader",
    hint: "Crash the leader, and wait until an election timer runs out. With fewer than 3 nodes, \
           repair everything after the crash.",
};
const TWO_LEADERS: TryThisTask = TryThisTask {
    id: "two-leaders",
    title: "Get two leaders at the same time",
    hint: "Split the network, and wait for an election. If the old leader steps down first, repair \
           everything and split again.",
};
const NO_COMMIT: TryThisTask = TryThisTask {
    id: "no-commit",
    title: "Make a request wait without a majority",
    hint: "Crash each new leader until no majority of the nodes runs. Then send a reading.",
};
const DISAGREEMENT: TryThisTask = TryThisTask {
    id: "disagreement",
    title: "Make the nodes disagree about a shutdown",
    hint: "Click the machine to overheat it. Only the nodes that listen to this sensor get the \
           alert.",
};

/// The observer of a live run.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    requests: Requests,
    watches: Watches,
    /// Number of turns that Traffic has taken.
    turns: u32,
    /// The total length of the finished periods without a leader that can commit.
    leaderless: Span,
    /// The start of the current such period.
    leaderless_since: Option<Time>,
    /// Whether the learner caused the latest fault. With long timeouts, the election after a fault
    /// of Chaos can come long after Chaos has ended.
    is_provoked: bool,
    /// Whether the feed has reported that unreplicated logs differ.
    has_reported_logs: bool,
}

impl Play<Raft> for FreePlay {
    const SETUP: Setup = Setup {
        // The wide range of timeouts makes a race between candidates less likely. With this seed,
        // a crash of the leader in the first half minute leads to none.
        opening_query: "workload=idle&delay=20ms&latency=constant&heartbeat=60ms&\
                election_most=400ms&prevote=off&seed=13450",
        opens_at: Time(356_000),
        slowdown_tenths: 300,
        greeting: "The cluster is running.",
        traffic_interval_and_text: Some((
            4,
            "The sensors now take turns to send a reading every {}.",
        )),
        tasks: &[NEW_LEADER, TWO_LEADERS, NO_COMMIT],
        scores: &[ANSWERED, WAITING, TYPICAL_WAIT, LEADERLESS, MESSAGES],
        request_bars_label: "Wait for each request",
    };

    const FAULTS: &'static [(&'static str, lesson::live::FaultName)] =
        &[("damage", ("damaged disk", "damaged disks"))];

    fn setup(raft: &Raft) -> Setup {
        match raft.replication {
            Replication::None => Setup {
                tasks: if raft.nodes > 1 && raft.sensors > 1 { &[DISAGREEMENT] } else { &[] },
                scores: &[ANSWERED, WAITING, TYPICAL_WAIT, AGREEING, MESSAGES],
                ..Self::SETUP
            },
            // Every majority of fewer than 3 nodes includes the old leader.
            Replication::Raft if raft.nodes < 3 => {
                Setup { tasks: &[NEW_LEADER, NO_COMMIT], ..Self::SETUP }
            }
            Replication::Raft => Self::SETUP,
        }
    }

    fn buttons(raft: &Raft, shot: &Shot<'_, Raft>) -> Vec<Button> {
        buttons::all(raft, shot)
    }

    fn click_effect(raft: &Raft, shot: &Shot<'_, Raft>, key: &str) -> Option<ClickEffect> {
        let world = shot.world;
        let intervention = |tooltip: &str, action: AnyIntervention| {
            Some(ClickEffect::Intervention(tooltip.to_string(), action))
        };
        if let Some(number) = key.strip_prefix("sensor-") {
            return intervention(
                text::SEND_READING,
                reading(raft, world, number.parse().ok()?, None),
            );
        }
        match key {
            "crack" => intervention("Heal the network", AnyIntervention::Heal),
            // The operator reads the machine's state, resets it and subscribes to its events.
            "/machine/state/" => Some(ClickEffect::Menu(raft.operators())),
            "machine" if is_shut_down(raft, world) => {
                intervention(text::RESET, AnyIntervention::command(raft.operators(), "reset", []))
            }
            "machine" => {
                let sensor = raft.sensor(running_sensor(raft, world)?);
                intervention("Overheat the machine", AnyIntervention::command(sensor, "alert", []))
            }
            _ => {
                let code = key.strip_prefix("node-")?;
                let id = shot
                    .trace
                    .node_by_code(code)
                    .filter(|id| !raft.latest_voters(world).has(*id))?;
                raft.newest_leader(world)?;
                let add = AnyIntervention::command(LEADER, "add", [Arg::Node(id)]);
                intervention(&format!("Make {} a voter", text::node(id)), add)
            }
        }
    }

    fn node_with_role(raft: &Raft, world: &World<Raft>, role: &str) -> Option<NodeId> {
        let leader = raft.newest_leader(world)?;
        match role {
            "leader" => Some(leader),
            "neighbor" => neighbor(raft, world, leader),
            _ => None,
        }
    }

    fn repair_commands(raft: &Raft, world: &World<Raft>) -> Vec<AnyIntervention> {
        let noticed = damaged(raft, world).filter(|id| can_get_disk(world, *id));
        noticed.map(|id| AnyIntervention::command(id, "repair", [])).collect()
    }

    fn lasting_faults(raft: &Raft, world: &World<Raft>) -> Vec<String> {
        let sentence = |id| {
            format!(
                "The disk of {} stays damaged, because a node notices that only when it starts. \
                 Crash it, and then repair again.",
                text::node(id)
            )
        };
        damaged(raft, world).filter(|id| !can_get_disk(world, *id)).map(sentence).collect()
    }

    fn command_style(command: &Command) -> ActionStyle {
        match command {
            Command::Damage => ActionStyle::Crash,
            Command::Repair => ActionStyle::Repair,
            _ => ActionStyle::Request,
        }
    }

    fn feed_title(raft: &Raft, world: &World<Raft>, action: &Intervention<Raft>) -> Option<String> {
        let leads = |id: NodeId| raft.newest_leader(world) == Some(id);
        match action {
            Intervention::Command(node, command) => Some(command_title(*node, *command)),
            Intervention::Fault(Fault::Crash(id)) if leads(*id) => {
                Some(format!("crashed {}, the leader", text::node(*id)))
            }
            Intervention::Fault(Fault::Pause(id)) if leads(*id) => {
                Some(format!("paused {}, the leader", text::node(*id)))
            }
            Intervention::Fault(_) | Intervention::MessageFault(..) => None,
        }
    }

    fn traffic(&mut self, raft: &Raft, world: &World<Raft>, _: &mut Dice) -> Vec<AnyIntervention> {
        let number = (self.turns % u32::from(raft.sensors)) as u16 + 1;
        self.turns += 1;
        let id = raft.sensor(number);
        let has_room = world.node(id).client().is_some_and(|it| it.queue.len() < QUEUE_MAX);
        Vec::from_iter((has_room && world.is_up(id)).then(|| reading(raft, world, number, None)))
    }

    fn chaos_episode(
        raft: &Raft,
        world: &World<Raft>,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let running: Vec<NodeId> = raft.servers().filter(|id| world.is_up(*id)).collect();
        let leader = raft.newest_leader(world).filter(|id| world.is_up(*id) && dice.one_in(2));
        let Some(target) = leader.or_else(|| dice.pick(&running).copied()) else {
            return Vec::new();
        };
        let fault = match dice.between(0, 3) {
            // Without replication a sensor never retries, so a lost request would block it forever.
            _ if raft.replication == Replication::None => AnyIntervention::pause(target),
            0 => AnyIntervention::pause(target),
            1 if world.cut_links().is_empty() => match neighbor(raft, world, target) {
                Some(other) if has_room_for_two(raft, world) => {
                    AnyIntervention::partition([target, other])
                }
                _ => AnyIntervention::partition([target]),
            },
            _ => AnyIntervention::crash(target),
        };
        fault_and_repair(&Self::SETUP, fault, dice)
    }

    fn observe(&mut self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        let (raft, world) = (moment.protocol, moment.world);
        self.requests.observe(moment, journal);
        self.watches.observe(moment, journal);
        journal.set_count(ANSWERED, self.requests.answered, Tone::Plain);
        journal.set_count(WAITING, self.requests.waiting() as u64, Tone::Warn);
        journal.set_count(MESSAGES, moment.envelopes.len() as u64, Tone::Plain);
        if raft.replication == Replication::None {
            self.compare_logs(moment, journal);
            return compare_machines(moment, journal);
        }
        self.time_leaderless(moment, journal);
        let is_harmless = matches!(
            moment.step.event,
            Some(Event::Command { command: Command::Ask(_) | Command::AskNode(..), .. })
                | Some(Event::Fault(Fault::Restart(_) | Fault::Resume(_) | Fault::Heal))
        );
        if journal.action_entry().is_some() && !is_harmless {
            let [_, is_chaos] = journal.traffic_and_chaos_at(moment.step.time);
            self.is_provoked = !is_chaos;
        }
        if self.is_provoked {
            let is_elected = moment.notes().any(|(_, note)| matches!(note, Note::Leads { .. }));
            let leaders = raft.leaders(world).filter(|(id, _)| world.is_up(*id)).count();
            journal.complete_task_if(NEW_LEADER, is_elected && world.history().leaders.len() > 1);
            journal.complete_task_if(TWO_LEADERS, leaders > 1);
            journal.complete_task_if(
                NO_COMMIT,
                self.requests.waiting() > 0 && !raft.has_majority(world),
            );
        }
    }
}

impl FreePlay {
    /// Reports unreplicated logs that differ. This replaces the guarantee's own incident, which
    /// assumes one shared log.
    fn compare_logs(&mut self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        if !self.has_reported_logs && same(moment.protocol, moment.world).is_err() {
            self.has_reported_logs = true;
            let reason = "Without replication, each node logs only the requests that reach it.";
            journal.add_incident("The nodes have different logs.", reason);
        }
    }

    /// Updates the time without a leader that can commit, which includes the first election.
    fn time_leaderless(&mut self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        let (world, now) = (moment.world, moment.step.time);
        if moment.protocol.working_leader(world).is_none() {
            let since = *self.leaderless_since.get_or_insert(now);
            return journal.set_score(
                LEADERLESS,
                Figure::GrowingSpan(self.leaderless, since),
                Tone::Warn,
            );
        }
        if let Some(since) = self.leaderless_since.take() {
            self.leaderless.0 += now.since(since).0;
        }
        journal.set_score(LEADERLESS, Figure::Span(self.leaderless), Tone::Plain);
    }
}

/// Updates the size of the largest group of nodes with the same machine state.
fn compare_machines(moment: &Moment<'_, Raft>, journal: &mut Journal) {
    let (raft, world) = (moment.protocol, moment.world);
    let views = || raft.servers().filter_map(|id| Some(world.node(id).server()?.machine.view));
    let most = views().map(|own| views().filter(|it| *it == own).count()).max().unwrap_or(0);
    let tone = if most < views().count() { Tone::Bad } else { Tone::Plain };
    journal.set_score(AGREEING, Figure::Text(format!("{most} of {}", raft.nodes)), tone);
    let is_off = || views().map(|it| it.status == machine::Status::ShutDown);
    let has_changed = moment.notes().any(|(_, note)| matches!(note, Note::Machine { .. }));
    journal.complete_task_if(
        DISAGREEMENT,
        has_changed && is_off().any(|it| it) && !is_off().all(|it| it),
    );
}

/// Returns the nodes whose log disk is damaged.
fn damaged(raft: &Raft, world: &World<Raft>) -> impl Iterator<Item = NodeId> {
    let is_damaged = |server: &Server| server.disk.health == Health::Damaged;
    raft.servers().filter(move |id| world.node(*id).server().is_some_and(is_damaged))
}

/// Whether a node with a damaged disk has halted, or halts when it is restarted.
fn can_get_disk(world: &World<Raft>, id: NodeId) -> bool {
    let is_halted = world.node(id).server().is_some_and(|server| server.role == Role::Halted);
    is_halted || world.slot(id).status == Status::Down
}

/// Returns the number of the running sensor that reaches the most nodes, or the first of them.
fn running_sensor(raft: &Raft, world: &World<Raft>) -> Option<u16> {
    let reached = |id| match raft.replication {
        Replication::Raft => raft.servers().filter(|it| connected(world, id, *it)).count(),
        Replication::None => raft.listeners(id).any(|it| connected(world, id, it)).into(),
    };
    let running = (1..=raft.sensors).rev().filter(|number| world.is_up(raft.sensor(*number)));
    running.max_by_key(|number| reached(raft.sensor(*number)))
}

/// Returns the next reading of a sensor. Consecutive readings differ, so that they can be told
/// apart in the logs, and none is high enough to slow the machine.
fn reading(raft: &Raft, world: &World<Raft>, sensor: u16, to: Option<NodeId>) -> AnyIntervention {
    let clients = world.nodes().filter_map(|(_, node)| node.client());
    let sent: usize = clients.map(|it| it.sequence as usize + it.queue.len()).sum();
    let degrees = Arg::Number(70 + (1 + 3 * sent as i64) % 10);
    let to = to.map(|id| format!("{SEPARATOR}{}", text::letter(id))).unwrap_or_default();
    AnyIntervention::command(
        raft.sensor(sensor),
        "reading",
        [Arg::Word(format!("temperature{to}")), degrees],
    )
}

/// Whether the machine is shut down. With replication, the node that is furthest ahead decides.
fn is_shut_down(raft: &Raft, world: &World<Raft>) -> bool {
    let mut servers = raft.servers().filter_map(|id| world.node(id).server());
    let is_off = |it: &Server| it.machine.view.status == machine::Status::ShutDown;
    match raft.replication {
        Replication::Raft => servers.max_by_key(|it| it.applied).is_some_and(is_off),
        Replication::None => servers.any(is_off),
    }
}

/// Returns the next voter clockwise from `id` in the scene's ring.
fn neighbor(raft: &Raft, world: &World<Raft>, id: NodeId) -> Option<NodeId> {
    let others = || raft.latest_voters(world).iter().filter(|other| *other != id);
    others().filter(|other| *other < id).max().or_else(|| others().max())
}

/// Whether a majority remains when two voters are cut off.
fn has_room_for_two(raft: &Raft, world: &World<Raft>) -> bool {
    let voters = raft.latest_voters(world);
    voters.count() >= voters.majority() + 2
}

fn command_title(node: NodeId, command: Command) -> String {
    match command {
        Command::Ask(ask @ Action::Reading(..)) => {
            format!("sent a reading of {}", names::request(ask).replace(' ', "\u{a0}"))
        }
        Command::Ask(Action::Alert) => "overheated the machine".to_string(),
        Command::Ask(Action::Reset) => "asked for a reset of the machine".to_string(),
        Command::Ask(Action::Read) => "read the machine's state".to_string(),
        Command::Subscribe => "subscribed the operator to the event stream".to_string(),
        Command::Unsubscribe => "unsubscribed the operator".to_string(),
        Command::Damage => format!("damaged the disk of {}", text::node(node)),
        Command::Repair => format!("brought a new disk for {}", text::node(node)),
        Command::Reconfigure(Change::Add(id)) => format!("asked to add {}", text::node(id)),
        Command::Reconfigure(Change::Remove(id)) => format!("asked to remove {}", text::node(id)),
        Command::AskNode(action, to) => {
            format!("{} to {}", command_title(node, Command::Ask(action)), text::node(to))
        }
    }
}
