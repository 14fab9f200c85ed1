//! Chapter 1: two nodes disagree because they do not replicate their inputs.

use super::Run;
use super::facts::cluster::{alerted, running};
use super::facts::requests::Request;
use super::no_replication::{alert_arrives, first_reading, listeners, operator_asks};
use super::wording::with_size;
use crate::engine::machine::Action;
use crate::scene::{GUIDED, cue};
use crate::{Raft, Replication};
use lesson::kit::words::{capitalize, number_in_words};
use lesson::telling::{Plot, Question, Telling};
use sim::NodeId;

const QUERY: &str = "replication=none&nodes=2&latency=constant&skip=all&\
                     do=100ms.reading.S1.temperature.71~200ms.alert.S1~400ms.read.OP";

pub(super) const PROBLEM: Plot<Raft> = Plot::new("The problem", QUERY, tell)
    .cues(&[GUIDED])
    .hiding_settings(&["replication"])
    .hiding_mechanism();

const NODE_B: NodeId = NodeId(1);

const STATE_AT_B: Question = Question {
    text: "The alert is about to arrive. What will Node B say about the machine then?",
    options: &["It is shut down", "Its state is unknown", "It is running"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if run.settings.replication == Replication::Raft {
        return None;
    }
    two_nodes(run, story);
    let reading = first_reading(run, story, "first-reading");
    let alert = Request::first(run, Action::Alert)?;
    story.part("overheats", alert.sent, "The machine overheats").focus(&["machine"]).say(
        "The machine [[overheats]], and [[Sensor 1]] sends an alert. A node that receives an \
         alert shuts the machine down.",
    );
    let arrival = alert.applications(run).last()?.at;
    let part = story.part("one-hears", arrival, "The alert arrives");
    alert_arrives(run, part, &alert);
    if running(run, arrival).has(NODE_B) && !alerted(run, arrival).has(NODE_B) {
        let reason = "Node B receives no alert, and nothing tells it that it has missed one.";
        part.answer_question(STATE_AT_B, "It is running", reason);
    }
    operator_asks(run, story, "operator-asks").and(reading)
}

fn two_nodes(run: &Run, story: &mut Telling) {
    let nodes = run.settings.nodes;
    let title = match nodes {
        1 => "One node, one machine",
        2 => "Two nodes, one machine",
        _ => "Several nodes, one machine",
    };
    let part = story.part("two-nodes", 0, title).keep_cues();
    if nodes == 1 {
        part.focus(&["node-A"]).say(format!(
            "{}, a single node controls a factory machine, and none can take over if it fails.",
            with_size(run)
        ));
    } else {
        let count = capitalize(&number_in_words(nodes.into()));
        let other = if nodes == 2 { "the other" } else { "another" };
        part.focus(&["node-A", "node-B"]).say(format!(
            "{count} nodes control a factory machine, so that one can take over if {other} fails."
        ));
    }
    part.say(listeners(run));
    if nodes == 2 && run.settings.sensors > 1 {
        part.cues(&[cue::TWO_NODES]);
    }
}
