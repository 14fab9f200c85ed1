//! Chapter 1: two nodes disagree because they do not replicate their inputs.

use super::chapters::LOGS;
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{GUIDED, cue};

const MACHINE: &[&str] = &["machine"];

pub(super) const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "replication=none&nodes=2&latency=constant&skip=all&\
            do=100ms.reading.S1.temperature.71~200ms.alert.S1~400ms.read.OP",
    cues: &[GUIDED],
    hidden_settings: &["replication"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "two-nodes",
            0,
            "Two nodes, one machine",
            "Two nodes control a factory machine, so that one can take over if the other fails. \
             [[Node A]] listens to [[Sensor 1]], and [[Node B]] listens to [[Sensor 2]].",
        )
        .with_cues(&[cue::TWO_NODES])
        .lasting()
        .with_focus(&["node-A", "node-B"]),
        Part::new(
            "first-reading",
            2,
            "A sensor reports",
            "[[Sensor 1]] reports 71\u{a0}°C to [[Node A]]. That is a normal temperature, so both \
             nodes still say that the machine is [[running]].",
        )
        .with_focus(&["sensor-1", "node-A"]),
        Part::new(
            "overheats",
            5,
            "The machine overheats",
            "The machine [[overheats]], and [[Sensor 1]] sends an alert. A node that receives an \
             alert shuts the machine down.",
        )
        .with_focus(MACHINE)
        .with_quiz(Quiz {
            question: "The alert is about to arrive. What will Node B say about the machine then?",
            options: &["It is shut down", "Its state is unknown", "It is running"],
            answer: 2,
            reason: "Node B receives no alert, and nothing tells it that it has missed one.",
        }),
        Part::new(
            "one-hears",
            6,
            "The alert arrives",
            "[[Node A]] receives the alert and shuts the machine down. [[Node B]] never hears \
             about it, so it still says [[running]].",
        )
        .with_focus(LOGS),
        Part::new(
            "operator-asks",
            13,
            "The operator checks the machine",
            "The [[operator]] asks both nodes. [[Node A]] says [[shut down]], and [[Node B]] says \
             [[running]]. Both nodes work correctly, but they have heard different things.",
        )
        .with_focus(&["operator"]),
    ],
};
