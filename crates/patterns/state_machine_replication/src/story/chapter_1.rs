//! Chapter 1: two nodes disagree because they do not replicate their inputs.

use super::Run;
use super::elections::takeover;
use super::facts::cluster::{alerted, holders, next_win, running};
use super::facts::requests::Request;
use super::no_replication::{alert_arrives, first_reading, listeners, operator_asks};
use super::wording::{LOGS, all_nodes, share, with_size};
use crate::engine::machine::{Action, Status};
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
        return with_raft(run, story);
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

/// Tells the same inputs with the pattern switched on.
fn with_raft(run: &Run, story: &mut Telling) -> Option<()> {
    story.part("two-nodes", 0, "One log for all nodes").focus(LOGS).say(
        "With “Replication” set to Raft, the nodes that control a factory machine elect a leader. \
         It copies every input into each node's log, a numbered list of inputs.",
    );
    let win = next_win(run, 0)?;
    let part = takeover(run, story, ["first-reading", "The votes are counted"], &win);
    let reading = Request::first_reading(run).filter(|it| it.sent < win.at);
    if let Some((at, _)) = reading.and_then(|it| it.answer(run)) {
        part.say("A reading from [[Sensor 1]] had to wait for that, and is now confirmed.").event =
            at;
    }
    let alert = Request::first(run, Action::Alert)?;
    let commit = *alert.commits(run).first()?;
    let count = holders(run, commit, alert.index(run)?)?.count();
    (alert.applications(run).first()?.at == commit.at).then_some(())?;
    let part = story.part("one-hears", commit.at, "The alert arrives").focus(LOGS);
    let copies = share(run, part, count);
    part.say(format!(
        "The machine [[overheats]]. The leader shuts it down only once a majority, {copies} nodes, \
         has the alert in its log."
    ));
    let (at, view) = Request::first(run, Action::Read)?.answer(run)?;
    let agreed = alert.applications(run).last()?.at.max(at);
    (view.status == Status::ShutDown && alerted(run, agreed) == run.settings.initial_voters())
        .then_some(())?;
    story.part("operator-asks", agreed, "The operator checks the machine").focus(LOGS).say(format!(
        "The [[operator]] is told [[shut down]], and {} would say so. Nodes that apply the same \
         log in the same order cannot disagree.",
        all_nodes(run.settings.initial_voters().count())
    ));
    Some(())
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
