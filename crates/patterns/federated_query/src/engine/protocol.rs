//! Connects the pattern to the simulator: creates the nodes and dispatches their inputs. Also
//! decides which messages take the replication lag, and which messages and timers keep a run going.

use super::algorithm::switched_off;
use super::cast::{self, Node};
use super::manager::Manager;
use super::message::{Command, Message, Note, Timer};
use super::query_engine::Engine;
use super::source::Source;
use crate::Federation;
use crate::checks::guarantees::GUARANTEES;
use crate::checks::history::{History, INITIAL_TICK};
use crate::text;
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::{Context, Fault, Lines, NodeId, PendingActivity, Protocol, Role, Span, Time};
use std::rc::Rc;

/// With at least this many rows per source, a query can take longer than one animation frame.
const SLOW_ROWS: u32 = 1_000;

pub(crate) const SIMULATION: SimOptions<Federation> = SimOptions {
    settle: |lesson| Span(lesson.tick.0 + lesson.lag.0 + lesson.delay.0 * 4),
    is_slow: |lesson| lesson.rows >= SLOW_ROWS,
    header_bytes: 20,
    ..SimOptions::DEFAULT
};

impl Protocol for Federation {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let role = |code: &str, name: String, kind| Role { code: code.to_string(), name, kind };
        let mut cast = vec![
            role("M", text::MANAGER.to_string(), "manager"),
            role("E", text::engine(self.centralised).to_string(), "engine"),
        ];
        for source in (0..self.sources).map(|source| source as u8) {
            let (code, name) = (self.code(source), self.source_name(source));
            let kind = if self.is_feed(source) { "feed" } else { "database" };
            for replica in 0..self.replicas {
                let name = text::replica(&name, replica, self.replicas);
                cast.push(role(&format!("{code}{}", replica + 1), name, kind));
            }
        }
        cast
    }

    fn devices_by_node_kind() -> &'static [(&'static str, &'static str)] {
        &[("manager", "laptop")]
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            Some(Node::Manager(it)) => Node::Manager(it.after_crash()),
            Some(Node::Engine(it)) => Node::Engine(it.after_crash()),
            Some(Node::Source(it)) => Node::Source(it.after_crash()),
            None => match me {
                cast::MANAGER => Node::Manager(Manager::default()),
                cast::ENGINE => Node::Engine(Engine::default()),
                _ if self.feed_of(me).is_some() => {
                    Node::Source(Source { ticks: Rc::new(vec![INITIAL_TICK]), ..Source::default() })
                }
                _ => Node::Source(Source::default()),
            },
        }
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn step(&self, node: &mut Node, input: sim::Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Manager(manager) => self.manager_step(manager, input, io),
            Node::Engine(engine) => self.engine_step(engine, input, io),
            Node::Source(source) => self.source_step(source, input, io),
        }
    }

    fn before_notes(history: &mut History) {
        history.events.clear();
    }

    fn on_note(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.record(now, who, note);
    }

    fn on_fault(history: &mut History, _: Time, fault: &Fault) {
        history.skewed |= matches!(fault, Fault::Clock(..));
    }

    pieces::forward! { guarantees: GUARANTEES }

    /// Selects a message's delay. Updates from a primary to its replicas take the replication lag
    /// (leg 1), and all other messages take the network delay (leg 0).
    fn delay_class(&self, message: &Message) -> usize {
        usize::from(matches!(message, Message::Replicate { .. }))
    }

    fn is_background(&self, routine: PendingActivity<'_, Self>) -> bool {
        match routine {
            PendingActivity::Timer(timer) => matches!(timer, Timer::Tick | Timer::Copy),
            PendingActivity::Message(message) => matches!(message, Message::Replicate { .. }),
        }
    }
}
