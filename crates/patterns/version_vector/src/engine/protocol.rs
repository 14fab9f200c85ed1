//! Connects the warehouses and clerks to the simulator (`Protocol`): their names, their initial
//! state, what survives a crash, and which handler gets each input.

use super::algorithm::{Line, switched_off};
use super::clerk::Clerk;
use super::message::{Command, Message, Note, Revision, Timer};
use super::record::Record;
use super::version::{Writer, letter, warehouse};
use super::warehouse::{Node, Round, Warehouse};
use crate::VersionVectors;
use crate::checks::guarantees;
use crate::checks::history::History;
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::{Context, Input, Lines, NodeId, PendingActivity, Protocol, Role, SortedMap, Span, Time};

pub(crate) const SIMULATION: SimOptions<VersionVectors> = SimOptions {
    settle: |lesson| {
        lesson.sync_period().map_or(Span(0), |period| period.times(u64::from(lesson.rounds)))
    },
    reads_seed: false,
    ..SimOptions::DEFAULT
};

impl Protocol for VersionVectors {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let warehouses = self.ids().map(|id| Role {
            code: letter(id).to_string(),
            name: warehouse(id),
            kind: "warehouse",
        });
        let clerks = (1..=self.clerks).map(|number| Role {
            code: format!("K{number}"),
            name: Writer::Clerk(number).to_string(),
            kind: "clerk",
        });
        warehouses.chain(clerks).collect()
    }

    fn devices_by_node_kind() -> &'static [(&'static str, &'static str)] {
        &[("clerk", "computer")]
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            None if me.0 >= self.warehouses => Node::Clerk(Clerk { asked: 0, read: None }),
            None => Node::Warehouse(Warehouse {
                record: Record::new(self.warehouses, self.scheme),
                counted: 0,
                asked: 0,
                done: SortedMap::new(),
                boots: 0,
                changes: 0,
                // Initially, every warehouse is known to have the opening stock.
                known: self.others(me).map(|id| (id, Revision::default())).collect(),
                round: Round::Idle,
            }),
            Some(Node::Clerk(clerk)) => Node::Clerk(Clerk { read: None, ..clerk.clone() }),
            Some(Node::Warehouse(before)) => Node::Warehouse(Warehouse {
                counted: if self.is_enabled(Line::NumberOnce) { before.counted } else { 0 },
                boots: before.boots.saturating_add(1),
                changes: 0,
                known: SortedMap::new(),
                round: Round::Idle,
                ..before.clone()
            }),
        }
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Warehouse(warehouse) => {
                self.step_warehouse(warehouse, input, io);
                self.update_sync_timer(warehouse, io);
            }
            Node::Clerk(clerk) => self.step_clerk(clerk, input, io),
        }
    }

    fn on_note(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.record(now, who, note);
    }

    pieces::forward! { guarantees: guarantees::GUARANTEES }

    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
        matches!(activity, PendingActivity::Timer(Timer::Sync))
    }
}
