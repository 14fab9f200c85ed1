//! The nodes, and how they handle each input.

use super::algorithm::Line;
use super::message::{Ignores, Update};
use crate::SequenceNumber;
use crate::checks::guarantees::GUARANTEES;
use lesson::kit::names::letter;
use sim::{Context, Input, Lines, NodeId, Protocol, Role};

pub const SERVER: NodeId = NodeId(0);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Node {
    /// The update that the node published last, or that it shows.
    pub number: u32,
    /// The highest update that it has shown. The protocol's decisions do not depend on it.
    pub highest: u32,
}

impl Protocol for SequenceNumber {
    type Node = Node;
    type Message = Update;
    type Timer = std::convert::Infallible;
    type Command = &'static str;
    type Note = Ignores;
    type History = ();

    fn cast(&self) -> Vec<Role> {
        let server = Role { code: "S".into(), name: "Server".into(), kind: "server" };
        let codes = (0..self.screens).map(|index| letter(index).to_string());
        let screen = |code| Role { name: format!("Screen {code}"), code, kind: "screen" };
        std::iter::once(server).chain(codes.map(screen)).collect()
    }

    /// Keeps the whole state across a crash, as if it were on disk.
    fn boot(&self, _: NodeId, before: Option<&Node>) -> Node {
        before.cloned().unwrap_or_default()
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match input {
            Input::Command(_) => {
                io.line(Line::Send);
                node.number += 1;
                (1..=self.screens).for_each(|id| io.send(NodeId(id), Update(node.number)));
            }
            Input::Message { message: Update(new), .. } => {
                if io.line(Line::IgnoreOld) && new <= node.number {
                    return io.note(Ignores(new));
                }
                io.line(Line::Show);
                *node = Node { number: new, highest: node.highest.max(new) };
            }
            _ => {}
        }
    }

    fn switched_off(&self) -> Lines {
        self.off
    }

    pieces::forward! { guarantees: GUARANTEES }
}
