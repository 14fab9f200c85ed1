//! Free play: the buttons, clicks and repairs, and the actions of Traffic and Chaos. The observer
//! that writes the feed and the scoreboard is in `feed.rs`.

pub(crate) mod feed;
pub(crate) mod tasks;

use crate::LeaderFollower;
use crate::engine::address::Address;
use crate::engine::cast::{ANA, BEN, USERS, name};
use crate::engine::manager::Phase;
use crate::engine::message::Command;
use crate::engine::protocol::{Cluster, Node, can_communicate, newest_leader, replicas, user};
use crate::settings::{Reads, Replication};
use feed::Feed;
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Journal, Play, Setup, Target,
    fault_and_repair,
};
use lesson::{Arg, Moment, Shot};
use sim::{Fault, Intervention, NodeId, Span, Time};

const LEADER: Target = Target::role("leader");

/// The observer of a live run.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    feed: Feed,
}

impl Play<LeaderFollower> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all&lag=60ms&latency=constant&timeout=160ms",
        opens_at: Time(0),
        slowdown_tenths: 600,
        greeting: "The shop is open.",
        traffic_interval_and_text: Some((
            10,
            "Ana changes the address every {}. After each save, both users reload.",
        )),
        tasks: tasks::USUAL,
        scores: feed::SCORES,
        request_bars_label: "Wait for each reload",
    };

    fn setup(config: &LeaderFollower) -> Setup {
        Setup { tasks: tasks::possible(config), ..Self::SETUP }
    }

    fn buttons(config: &LeaderFollower, shot: &Shot<'_, LeaderFollower>) -> Vec<Button> {
        let world = shot.world;
        let request = |button: Button, id: NodeId, action: AnyIntervention, detail: String| {
            if world.is_up(id) {
                button.with_action(action, detail)
            } else {
                button.unavailable(format!("{} is offline", name(id)))
            }
        };
        let (address, asked) = (next_address(world, ANA), node_to_ask(config, world, BEN));
        let (leader, state) = newest_leader(world);
        let split = Button::new("split", "Cut off the leader", ActionStyle::NetworkFault);
        let failover = Button::new("failover", "Start a failover", ActionStyle::Request);
        let is_leading = state.is_leader && world.is_up(leader);
        let is_cut_off = config.peers(leader).all(|peer| shot.is_cut(leader, peer));
        // Semi-synchronous and synchronous replication differ only once a follower fails. So that
        // fault takes the place of the failover while the leader needs none.
        let offers_crash = config.replication != Replication::Async
            && is_leading
            && !is_cut_off
            && shot.trace.live().is_some();
        vec![
            request(
                Button::new("save", "Save an address", ActionStyle::Request),
                ANA,
                save(world, ANA),
                format!("Ana, {address}"),
            ),
            request(
                Button::new("reload", "Reload the page", ActionStyle::Read),
                BEN,
                reload(BEN, asked),
                format!("Ben, at {}", name(asked)),
            ),
            if !is_leading {
                split.unavailable("no leader runs")
            } else if is_cut_off {
                split.unavailable("already cut off")
            } else {
                split.with_action(
                    AnyIntervention::partition([LEADER, ANA.into()]),
                    format!("{} with Ana", name(leader)),
                )
            },
            if offers_crash {
                let crash = Button::new("crash", "Crash a follower", ActionStyle::Crash);
                match config.peers(leader).filter(|id| world.is_up(*id)).last() {
                    Some(follower) => {
                        crash.with_action(AnyIntervention::crash(follower), name(follower))
                    }
                    None => crash.unavailable("no follower runs"),
                }
            } else if world.is_up(config.manager()) {
                failover.with_action(
                    fail_over(config),
                    format!("to epoch {}", manager_epoch(config, world) + 1),
                )
            } else {
                failover.unavailable("manager is offline")
            },
        ]
    }

    fn click_effect(
        config: &LeaderFollower,
        shot: &Shot<'_, LeaderFollower>,
        key: &str,
    ) -> Option<ClickEffect> {
        if key == "manager" {
            return Some(ClickEffect::Intervention(
                "Start a failover".to_string(),
                fail_over(config),
            ));
        }
        let id = USERS.into_iter().find(|id| key.ends_with(&name(*id)))?;
        Some(if key.starts_with("phone-") {
            let asked = node_to_ask(config, shot.world, id);
            ClickEffect::Intervention(format!("Reload at {}", name(asked)), reload(id, asked))
        } else {
            ClickEffect::Intervention(
                format!("Save {}", next_address(shot.world, id)),
                save(shot.world, id),
            )
        })
    }

    fn node_with_role(_: &LeaderFollower, world: &Cluster, role: &str) -> Option<NodeId> {
        (role == "leader").then(|| newest_leader(world).0)
    }

    /// An app that was cut off during a failover learns of the new leader only after a timeout. The
    /// repair includes another failover, so that the next save works at once.
    fn repair_commands(config: &LeaderFollower, world: &Cluster) -> Vec<AnyIntervention> {
        let Node::Manager(manager) = world.node(config.manager()) else { return Vec::new() };
        let (leader, state) = newest_leader(world);
        let reached = config.replicas().filter(|id| can_communicate(world, config.manager(), *id));
        let needs_failover = if state.is_leader && state.end.epoch == manager.epoch {
            USERS.into_iter().any(|id| user(world, id).leader != leader)
        } else {
            match manager.phase {
                Phase::Idle => true,
                Phase::Collecting(_) => reached.count() < config.followers().into(),
                Phase::Promoted(chosen) => !can_communicate(world, config.manager(), chosen),
            }
        };
        needs_failover.then(|| fail_over(config)).into_iter().collect()
    }

    fn feed_title(
        config: &LeaderFollower,
        world: &Cluster,
        intervention: &Intervention<LeaderFollower>,
    ) -> Option<String> {
        let (leader, state) = newest_leader(world);
        Some(match intervention {
            Intervention::Command(id, Command::Save(address)) => {
                format!("entered {address} on {}’s phone", name(*id))
            }
            Intervention::Command(id, Command::Reload(asked)) => {
                let leader = (config.reads == Reads::Leader).then(|| user(world, *id).leader);
                format!("reloaded {}’s page at {}", name(*id), name(leader.or(*asked)?))
            }
            Intervention::Command(_, Command::Failover) => "started a failover".to_string(),
            Intervention::Fault(Fault::Crash(id)) if *id == leader && state.is_leader => {
                format!("crashed {}, the leader", name(leader))
            }
            _ => return None,
        })
    }

    fn traffic(
        &mut self,
        config: &LeaderFollower,
        world: &Cluster,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        let running: Vec<NodeId> = config.replicas().filter(|id| world.is_up(*id)).collect();
        let plan = |id| {
            let asked = *dice.pick(&running)?;
            Some((Self::SETUP.span_of_screen_ms(dice.between(300, 3_500)), reload(id, asked)))
        };
        self.feed.reloads_after_save = USERS.into_iter().filter_map(plan).collect();
        world.is_up(ANA).then(|| save(world, ANA)).into_iter().collect()
    }

    /// Cuts off the leader without Ana, so that her app hears of the next leader.
    fn chaos_episode(
        config: &LeaderFollower,
        world: &Cluster,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let leader = newest_leader(world).0;
        let followers: Vec<NodeId> = config.peers(leader).filter(|id| world.is_up(*id)).collect();
        if let Some(follower) = dice.pick(&followers).filter(|_| dice.one_in(2)) {
            return fault_and_repair(&Self::SETUP, AnyIntervention::crash(*follower), dice);
        }
        let mut episode =
            fault_and_repair(&Self::SETUP, AnyIntervention::partition([LEADER]), dice);
        episode.push((Self::SETUP.span_of_screen_ms(5_000), fail_over(config)));
        episode
    }

    fn observe(&mut self, moment: &Moment<'_, LeaderFollower>, journal: &mut Journal) {
        self.feed.observe(moment, journal);
    }
}

fn manager_epoch(config: &LeaderFollower, world: &Cluster) -> u32 {
    match world.node(config.manager()) {
        Node::Manager(manager) => manager.epoch,
        Node::User(_) | Node::Replica(_) => 1,
    }
}

/// Returns the street after the one that the user is saving, or else after the one that the user's
/// leader has.
fn next_address(world: &Cluster, id: NodeId) -> Address {
    let app = user(world, id);
    let stored = replicas(world).find(|(node, _)| *node == app.leader).map(|(_, it)| it.newest());
    match app.saves.values().next_back().or(stored) {
        Some(Address::Elm) => Address::Pine,
        Some(Address::Pine) => Address::Oak,
        _ => Address::Elm,
    }
}

/// Returns the running follower that is furthest behind. Falls back to the user's leader if there
/// is none, or if the settings send every read there.
fn node_to_ask(config: &LeaderFollower, world: &Cluster, id: NodeId) -> NodeId {
    let followers = replicas(world).filter(|(node, it)| !it.is_leader && world.is_up(*node));
    let slowest = followers.min_by_key(|(_, it)| it.visible);
    slowest.filter(|_| config.reads != Reads::Leader).map_or(user(world, id).leader, |it| it.0)
}

fn save(world: &Cluster, id: NodeId) -> AnyIntervention {
    AnyIntervention::command(
        id,
        "save",
        [Arg::Word(next_address(world, id).street().to_ascii_lowercase())],
    )
}

fn reload(id: NodeId, asked: NodeId) -> AnyIntervention {
    AnyIntervention::command(id, "reload", [Arg::Node(asked)])
}

fn fail_over(config: &LeaderFollower) -> AnyIntervention {
    AnyIntervention::command(config.manager(), "failover", [])
}
