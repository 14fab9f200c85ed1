//! The nodes of a run, with their names and short codes such as "S1": the servers, the sensors, the
//! event stream, the database and the operators. Also decides which sensor each server listens to
//! when replication is off.

use crate::Raft;
use crate::text::letter;
use sim::{NodeId, Role};

impl Raft {
    /// Returns the code, name and kind of every node, in the order of their ids.
    pub(crate) fn roles(&self) -> Vec<Role> {
        let role = |code: String, name: String, kind| Role { code, name, kind };
        let servers = self.servers().map(|id| {
            let letter = letter(id);
            role(letter.to_string(), format!("Node {letter}"), "node")
        });
        let sensors =
            (1..=self.sensors).map(|at| role(format!("S{at}"), format!("Sensor {at}"), "sensor"));
        let others = [
            role("ES".to_string(), "Event stream".to_string(), "stream"),
            role("DB".to_string(), "Database".to_string(), "database"),
            role("OP".to_string(), "Operator".to_string(), "operators"),
        ];
        servers.chain(sensors).chain(others).collect()
    }

    /// Returns the ids of the servers (the nodes with a copy of the log).
    pub(crate) fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes).map(NodeId)
    }

    /// Returns the ids of all servers except `me`.
    pub(crate) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.servers().filter(move |id| *id != me)
    }

    /// Returns the id of a sensor. Sensors are numbered from 1.
    pub(crate) fn sensor(&self, number: u16) -> NodeId {
        NodeId(self.nodes + number - 1)
    }

    /// Returns the id of the event stream.
    pub(crate) fn stream(&self) -> NodeId {
        NodeId(self.nodes + self.sensors)
    }

    /// Returns the id of the database.
    pub(crate) fn database(&self) -> NodeId {
        NodeId(self.stream().0 + 1)
    }

    /// Returns the id of the operators.
    pub(crate) fn operators(&self) -> NodeId {
        NodeId(self.stream().0 + 2)
    }

    /// Returns the servers that `client` sends to when there is no replication. The operators send
    /// to all servers. Each server listens to one sensor, and servers are assigned to sensors
    /// round-robin.
    pub(crate) fn listeners(&self, client: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        let (nodes, sensors) = (self.nodes, self.sensors);
        let listens = move |id: &NodeId| match client.0.checked_sub(nodes) {
            Some(at) if at < sensors => id.0 % sensors == at,
            _ => true,
        };
        self.servers().filter(listens)
    }
}
