//! Free play of both failure detectors: the buttons, clicks and Chaos. The feed of the φ monitor is
//! written in `services.rs`, and that of SWIM in `members.rs` and `connections.rs`. `goals.rs`
//! declares the figures and the tasks.

mod connections;
mod goals;
mod members;
mod services;

use crate::engine::message::{Command, FIRST, Level, LinkQuality, MONITOR, Site, name};
use crate::engine::protocol::Node;
use crate::engine::service::Process;
use crate::engine::swim::member::Phase;
use crate::scene::{cue, phi_at};
use crate::settings::PHI_TENTHS;
use crate::{Action, Detector, FailureDetector};
use lesson::draw::{Point, Room};
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Journal, Play, ScoredRequest, Setup,
    Target, TryThisTask, duration, fault_and_repair,
};
use lesson::{Arg, Lesson, Moment, Shot, Tone, Value};
use sim::{Fault, Intervention, NodeId, Span, Status, Time, World};

type Cluster = World<FailureDetector>;
type Now<'m> = Moment<'m, FailureDetector>;

/// The observer of a live run.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    services: services::Services,
    members: members::Members,
    /// Whether the learner has acted since Chaos was last on. A detection can come long after its
    /// fault, and a low threshold causes restarts by itself.
    has_acted: bool,
}

impl Play<FailureDetector> for FreePlay {
    const SETUP: Setup = Setup {
        // `period` and `suspicion` fit SWIM to the long delay.
        opening_query: "workload=empty&delay=400ms&sigma_min=200ms&period=3s&suspicion=2",
        opens_at: Time(10_500_000),
        slowdown_tenths: 25,
        greeting: "The failure detector is running.",
        traffic_interval_and_text: None,
        tasks: goals::MONITOR_TASKS,
        scores: goals::MONITOR_SCORES,
        request_bars_label: "Time to detect each crash",
    };

    const FAULTS: &'static [(&'static str, lesson::live::FaultName)] = &[
        ("stop", ("crash", "crashes")),
        ("slow", ("slow connection", "slow connections")),
        ("jitter", ("jittery connection", "jittery connections")),
        ("gc", ("pause", "pauses")),
        ("freeze", ("pause", "pauses")),
    ];

    fn setup(detector: &FailureDetector) -> Setup {
        let (scores, tasks) = goals::select(detector);
        Setup { scores, tasks, ..Self::SETUP }
    }

    fn buttons(detector: &FailureDetector, shot: &Shot<'_, FailureDetector>) -> Vec<Button> {
        let healthy = healthy(detector, shot.world);
        let button = |id, label, style, fault: fn(NodeId) -> AnyIntervention| {
            // With a low threshold, every running service is soon suspected.
            let is_running = |node: &NodeId| {
                let service = shot.world.node(*node).service().filter(|_| shot.world.is_up(*node));
                service.is_some_and(|it| {
                    it.process == Process::Running
                        && (style != ActionStyle::NetworkFault
                            || it.weather != LinkQuality::Jittery)
                })
            };
            let target = healthy.first().copied();
            let target = target.or_else(|| shot.world.nodes().map(|(id, _)| id).find(is_running));
            let button = Button::new(id, label, style);
            match target {
                Some(it) => button.with_action(fault(it), shot.trace.name(it)),
                None => button.unavailable("none is healthy"),
            }
        };
        match detector.detector {
            Detector::Phi => vec![
                button("crash", "Crash a service", ActionStyle::Crash, |it| command(it, "stop")),
                button("pause", "Pause a service for 2\u{a0}s", ActionStyle::Pause, |it| {
                    collect(it, 2_000)
                }),
                button("jitter", "Add network jitter", ActionStyle::NetworkFault, |it| {
                    command(it, "jitter")
                }),
            ],
            Detector::Swim => vec![
                button("crash", "Crash a member", ActionStyle::Crash, AnyIntervention::crash),
                button("pause", "Pause a member", ActionStyle::Pause, AnyIntervention::pause),
                button("split", "Cut off a member", ActionStyle::NetworkFault, |it| {
                    AnyIntervention::partition([it])
                }),
                cut_button(detector, shot.world),
            ],
        }
    }

    fn click_effect(
        detector: &FailureDetector,
        shot: &Shot<FailureDetector>,
        key: &str,
    ) -> Option<ClickEffect> {
        match key {
            "cuts" => {
                return Some(ClickEffect::Intervention(
                    "Heal the network".into(),
                    AnyIntervention::Heal,
                ));
            }
            "on-call" => return Some(ClickEffect::Menu(MONITOR)),
            _ if detector.detector == Detector::Swim => return None,
            _ => {}
        }
        if let Some(part) = key.strip_prefix("/monitor/") {
            return monitor_click(detector, part.strip_suffix('/')?);
        }
        let mut parts = key.split('-');
        let (kind, number) = (parts.next()?, parts.next()?.parse::<u16>().ok()?);
        let id = match (kind, parts.next()) {
            ("track", Some("0")) => NodeId(number),
            (_, None) => NodeId(number.checked_add(FIRST - 1)?),
            _ => return None,
        };
        let service = shot.world.slots().get(id.index())?.node.service()?;
        let intervention = |tooltip: &str, verb| {
            ClickEffect::Intervention(format!("{tooltip} {}", name(id)), command(id, verb))
        };
        match kind {
            "client" | "wait" => show_gaps(id),
            "service" if service.process == Process::Stopped => {
                Some(intervention("Restart", "restore"))
            }
            "track" | "wave" | "slow" | "jittery" => Some(match service.weather {
                LinkQuality::Calm => intervention("Slow down the connection of", "slow"),
                LinkQuality::Slow | LinkQuality::Jittery => {
                    intervention("Repair the connection of", "calm")
                }
            }),
            _ => None,
        }
    }

    fn node_menu_items(
        detector: &FailureDetector,
        _: &Shot<FailureDetector>,
        node: NodeId,
    ) -> Vec<ClickEffect> {
        Vec::from_iter(show_gaps(node).filter(|_| detector.detector == Detector::Phi))
    }

    fn dragged_value(
        detector: &FailureDetector,
        setting: &str,
        room: Room,
        to: Point,
    ) -> Option<String> {
        let param = FailureDetector::params().get(setting)?.clone();
        let most = if setting == "alert" { i64::from(detector.phi) } else { PHI_TENTHS.1 };
        let tenths = (phi_at(detector, room, to)? * 10.0 + 0.5) as i64;
        Some(param.text(Value::Number(tenths.clamp(PHI_TENTHS.0, most))))
    }

    fn node_with_role(detector: &FailureDetector, world: &Cluster, role: &str) -> Option<NodeId> {
        let index = connections::ROLES.iter().position(|it| *it == role)?;
        let pair = connections::next_ping(detector, world)?;
        (detector.detector == Detector::Swim).then_some(pair[index])
    }

    fn command_style(command: &Command) -> ActionStyle {
        match command {
            Command::Stop => ActionStyle::Crash,
            Command::Collect(_) => ActionStyle::Pause,
            Command::Link(LinkQuality::Slow | LinkQuality::Jittery) => ActionStyle::NetworkFault,
            Command::Restore | Command::Link(LinkQuality::Calm) => ActionStyle::Repair,
            Command::Leave | Command::Join => ActionStyle::Request,
        }
    }

    fn repair_commands(_: &FailureDetector, world: &Cluster) -> Vec<AnyIntervention> {
        let mut repairs = Vec::new();
        for (id, node) in world.nodes() {
            // A machine that restarts also starts its process.
            let is_down = world.slot(id).status == Status::Down;
            match node {
                Node::Service(service) => {
                    if service.process == Process::Stopped && !is_down {
                        repairs.push(command(id, "restore"));
                    }
                    if service.weather != LinkQuality::Calm {
                        repairs.push(command(id, "calm"));
                    }
                }
                Node::Member(member) if member.phase == Phase::Out && !is_down => {
                    repairs.push(command(id, "join"));
                }
                _ => {}
            }
        }
        repairs
    }

    fn lasting_faults(_: &FailureDetector, world: &Cluster) -> Vec<String> {
        let sentence = |(id, node): (NodeId, &Node)| {
            let paused = match node {
                _ if world.slot(id).status == Status::Down => return None,
                Node::Service(it) if it.process == Process::Collecting => name(id),
                Node::Monitor(it) if it.inbox.is_some() => "the monitor".to_string(),
                _ => return None,
            };
            Some(format!("The pause of {paused} has a fixed length, and ends by itself."))
        };
        world.nodes().filter_map(sentence).collect()
    }

    fn feed_title(
        detector: &FailureDetector,
        _: &Cluster,
        action: &Intervention<FailureDetector>,
    ) -> Option<String> {
        if let (Detector::Swim, Intervention::Fault(Fault::Cut(pairs))) =
            (detector.detector, action)
            && let [(from, to)] = pairs[..]
        {
            let [from, to] = [from, to].map(crate::text::swim::member);
            return Some(format!("cut the connection from {from} to {to}"));
        }
        let Intervention::Command(id, command) = action else { return None };
        let who = match detector.detector {
            Detector::Swim => crate::text::swim::member(*id),
            Detector::Phi if id.0 >= FIRST => name(*id),
            Detector::Phi => "the monitor".to_string(),
        };
        Some(match command {
            Command::Stop => format!("crashed {who}"),
            Command::Restore => format!("restarted {who}"),
            Command::Link(LinkQuality::Calm) => format!("repaired the connection of {who}"),
            Command::Link(LinkQuality::Slow) => format!("slowed down the connection of {who}"),
            Command::Link(LinkQuality::Jittery) => format!("made the connection of {who} jittery"),
            Command::Collect(span) => format!("paused {who} for {}", duration(*span)),
            Command::Leave => format!("told {who} to leave the group"),
            Command::Join => format!("told {who} to join the group"),
        })
    }

    fn chaos_episode(
        detector: &FailureDetector,
        world: &Cluster,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let Some(id) = dice.pick(&healthy(detector, world)).copied() else { return Vec::new() };
        let kind = dice.between(0, 2) as usize;
        if detector.detector == Detector::Swim {
            let fault = [
                AnyIntervention::crash(id),
                AnyIntervention::pause(id),
                AnyIntervention::partition([id]),
            ][kind]
                .clone();
            return fault_and_repair(&Self::SETUP, fault, dice);
        }
        let later = Self::SETUP.span_of_screen_ms(dice.between(8_000, 12_000));
        let at = |delay, verb| (delay, command(id, verb));
        match kind {
            // The orchestrator restarts a crashed service, unless the monitor only alerts.
            0 if detector.action == Action::Alert => {
                vec![at(Span(0), "stop"), at(later, "restore")]
            }
            0 => vec![at(Span(0), "stop")],
            1 => vec![(Span(0), collect(id, dice.between(5, 25) as i64 * 100))],
            _ => vec![at(Span(0), "jitter"), at(later, "calm")],
        }
    }

    fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) {
        if now.step.message_fault.is_some() {
            let text = "A failure detector cannot tell a late or lost message from a crash.";
            journal.add_sentence(journal.action_entry(), text);
        }
        let done = match now.protocol.detector {
            Detector::Phi => self.services.observe(now, journal),
            Detector::Swim => self.members.observe(now, journal),
        };
        let [_, is_chaos_on] = journal.traffic_and_chaos_at(now.step.time);
        self.has_acted = !is_chaos_on && (self.has_acted || now.step.intervention.is_some());
        done.into_iter().for_each(|task| journal.complete_task_if(task, self.has_acted));
    }
}

/// Returns the button that cuts the connection of the next ping. Its roles find such a connection
/// again when the run is replayed with other settings.
fn cut_button(detector: &FailureDetector, world: &Cluster) -> Button {
    let button = Button::new("cut", "Cut one connection", ActionStyle::NetworkFault);
    let [from, to] = connections::ROLES.map(Target::role);
    match connections::next_ping(detector, world) {
        Some(_) => button
            .with_action(AnyIntervention::cut_connections([from], [to]), "between two members"),
        None => button.unavailable("none is left"),
    }
}

fn command(to: NodeId, verb: &'static str) -> AnyIntervention {
    AnyIntervention::command(to, verb, [])
}

/// Returns the command that pauses a service for `ms` milliseconds.
fn collect(service: NodeId, ms: i64) -> AnyIntervention {
    AnyIntervention::command(service, "gc", [Arg::Number(ms)])
}

/// Returns the effect of a click on a part of the monitor: a service's row or a threshold.
fn monitor_click(detector: &FailureDetector, part: &str) -> Option<ClickEffect> {
    if let Some(number) = part.strip_prefix("row-") {
        return show_gaps(NodeId(number.parse::<u16>().ok()?.checked_add(FIRST - 1)?));
    }
    let name = part.split('-').next()?;
    let setting = match name {
        "alert" => "alert",
        "failover" | "restart" | "suspect" => "phi",
        _ => return None,
    };
    detector
        .model
        .is_graded()
        .then(|| ClickEffect::DragSetting(format!("Move the {name} threshold"), setting))
}

/// Returns the effect that puts the service `id` into the inset.
fn show_gaps(id: NodeId) -> Option<ClickEffect> {
    let cue = cue::service(id)?;
    Some(ClickEffect::SetSceneCue(format!("Show the gaps of {}", name(id)), cue))
}

/// Records that a crash was detected after `wait`, and returns the task that this completes.
fn record_detection(wait: Span, journal: &mut Journal) -> TryThisTask {
    journal.record_request(ScoredRequest { wait, is_bad: false });
    journal.set_score(goals::DETECTION, journal.median_wait(), Tone::Plain);
    goals::DETECT
}

/// Returns the services or members that have no fault, and are not recovering from one.
fn healthy(detector: &FailureDetector, world: &Cluster) -> Vec<NodeId> {
    let is_healthy = |(id, node): &(NodeId, &Node)| match node {
        Node::Service(service) => {
            let watch = world.node(MONITOR).monitor().and_then(|it| it.watches.get(id));
            service.process == Process::Running
                && service.weather == LinkQuality::Calm
                && world.is_link_intact(*id, MONITOR)
                && watch.is_none_or(|watch| watch.level != Level::Suspected)
                && world.history().accounts.get(id).is_none_or(|it| it.site == Site::Own)
        }
        Node::Member(member) => {
            let mut others = (0..detector.swim.members).map(NodeId).filter(|other| other != id);
            member.phase == Phase::In && others.any(|other| world.is_link_intact(*id, other))
        }
        _ => false,
    };
    world.nodes().filter(is_healthy).map(|(id, _)| id).filter(|id| world.is_up(*id)).collect()
}
