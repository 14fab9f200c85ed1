//! Tests of the cluster from the viewpoint of its clients and of the event stream's subscribers.
//! The runs include crashes, snapshots, lost disks and duplicated messages.

use super::stepper::Script;
use super::{announces, run};
use crate::checks::guarantees::{ONCE, STOPPED, TAKEN};
use crate::engine::machine::Status;
use crate::engine::message::Note;
use crate::engine::message::{Command, Item};
use crate::engine::state::{Role, Subscriber};
use lesson::run::trace::VerdictStatus;
use sim::NodeId;
use testing::{assert_holds, assert_no_violations, metric, verdict_status};

/// A fault-free cluster. Node A's clock is fast, so its election timer fires first and it becomes
/// the first leader.
const BASE_QUERY: &str = "workload=idle&latency=constant&nodes=3&sensors=1&do=0.clock.A.0,200%";

fn subscribers(stepper: &super::stepper::Stepper<'_>) -> Vec<Subscriber> {
    let nodes = stepper.simulation.world().nodes();
    nodes.filter_map(|(_, node)| node.subscriber().cloned()).collect()
}

#[test]
fn an_alert_stops_every_replica_and_reaches_the_subscribers() {
    let script = Script::new(&format!("{BASE_QUERY}~300ms.alert.S1~600ms.reset.OP~900ms.alert.S1"));
    let mut stepper = script.play();
    stepper.run_to_end();
    for id in script.raft.servers() {
        let machine = &stepper.server(id).machine;
        assert_eq!((machine.view.status, machine.view.alerts), (Status::ShutDown, 2));
        let status: Vec<Status> = machine.transitions.iter().map(|one| one.status).collect();
        assert_eq!(status, [Status::ShutDown, Status::Running, Status::ShutDown]);
    }
    assert!(subscribers(&stepper).iter().all(|subscriber| subscriber.next == 4));
}

#[test]
fn readings_above_their_limits_slow_the_machine() {
    let steps = "~300ms.reading.S1.vibration.9~500ms.reading.S1.vibration.3~700ms.read.OP";
    let trace = run(&format!("{BASE_QUERY}{steps}"));
    assert!(announces(&trace, "machine-slows") && announces(&trace, "machine-runs"));
    assert_eq!(metric(&trace, "answered"), Some(3.0));
    assert_no_violations(&trace);
}

#[test]
fn events_are_consumed_once_and_in_order_despite_faults() {
    // Leaders change between the events, subscribers crash, and any message may be duplicated.
    let steps = "~300ms.alert.S1~500ms.crash.A~510ms.crash.DB~1100ms.reset.OP~1500ms.restart.DB\
                ~1600ms.restart.A~1700ms.unsubscribe.OP~1800ms.alert.S1~2600ms.crash.ES\
                ~2700ms.restart.ES~2800ms.subscribe.OP~3200ms.reset.OP";
    for seed in 1..=effort::cases(20) {
        let trace = run(&format!("{BASE_QUERY}{steps}&dup=40%&loss=10%&seed={seed}"));
        assert_holds(&trace, TAKEN);
        assert_holds(&trace, ONCE);
        assert_no_violations(&trace);
    }
    let script = Script::new(&format!("{BASE_QUERY}{steps}"));
    let mut stepper = script.play();
    stepper.run_to_end();
    assert!(subscribers(&stepper).iter().all(|subscriber| subscriber.next == 5));
}

#[test]
fn a_request_whose_answer_is_lost_is_applied_once() {
    // The first reply to the sensor is lost. The leader recognizes the retry from the sensor's
    // session, which records its last applied request, and only answers again.
    let trace = run(&format!("{BASE_QUERY}~0.drop.A-S1.1~300ms.alert.S1"));
    assert!(announces(&trace, "answers-again"));
    assert_eq!(metric(&trace, "answered"), Some(1.0));
    assert_holds(&trace, ONCE);
    // The session survives in a snapshot, so a new leader has it.
    let steps = "~0.drop.A-S1.1~300ms.alert.S1~450ms.crash.A";
    let trace = run(&format!("{BASE_QUERY}{steps}&snapshot=1&retry=200ms"));
    assert!(announces(&trace, "answers-again") && announces(&trace, "takes-snapshot"));
    assert_holds(&trace, ONCE);
}

#[test]
fn a_lost_log_is_reported_and_needs_manual_repair() {
    let damage = format!(
        "{BASE_QUERY}~300ms.alert.S1~500ms.damage.B~510ms.crash.B~600ms.restart.B~650ms.restart.B"
    );
    let script = Script::new(&damage);
    let mut stepper = script.play();
    stepper.run_to_end();
    let b = NodeId(1);
    assert_eq!(stepper.server(b).role, Role::Halted);
    assert_eq!(stepper.server(b).disk.lost.map(|lost| lost.index), Some(2));
    let last = Some(Item::Unreadable(b));
    assert!(subscribers(&stepper).iter().all(|subscriber| subscriber.last == last));
    // B does not vote while it waits for repair. With A down as well, C is alone and no new leader
    // is elected.
    let script = Script::new(&format!("{damage}~700ms.crash.A"));
    let mut stepper = script.play();
    stepper.run_to_end();
    assert_eq!(stepper.simulation.world().history().leaders.len(), 1);
    // After a repair, B follows the leader and recovers everything.
    for snapshot in ["off", "1"] {
        let query = format!("{damage}~800ms.repair.B~1500ms.alert.S1&snapshot={snapshot}");
        let script = Script::new(&query);
        let mut stepper = script.play();
        stepper.run_until(|who, note| who == b && matches!(note, Note::Restored { .. }));
        stepper.run_to_end();
        assert_eq!(stepper.server(b).disk.lost, None);
        assert_eq!(stepper.server(b).machine, stepper.server(NodeId(0)).machine);
        assert_eq!(stepper.server(b).machine.view.alerts, 2);
        assert_no_violations(&run(&query));
    }
}

#[test]
fn a_repaired_node_votes_by_the_log_that_it_lost() {
    // A committed entry is on A and B, but not on C. B loses its log and is repaired while A is
    // down. If B voted for C, or campaigned itself, the new leader would lack that entry.
    let query = format!(
        "election=50ms&{BASE_QUERY}~250ms.cut.A,B-C~300ms.alert.S1~400ms.damage.B~400ms.crash.A\
         ~401ms.crash.B\
         ~410ms.heal~500ms.restart.B~600ms.repair.B"
    );
    let script = Script::new(&query);
    let mut stepper = script.play();
    stepper.run_to_end();
    let history = stepper.simulation.world().history();
    assert_eq!(history.committed().len(), 2);
    assert_eq!(history.leaders.len(), 1, "nobody after A");
    let script = Script::new(&format!("{query}~1500ms.restart.A"));
    let mut stepper = script.play();
    stepper.run_to_end();
    assert!(stepper.simulation.world().history().leaders.len() > 1, "with A they go on");
    assert!(script.raft.servers().all(|id| stepper.server(id).machine.view.alerts == 1));
}

#[test]
fn without_replication_nodes_act_independently() {
    let trace = run("replication=none&workload=idle&do=300ms.alert.S1");
    assert_eq!(*verdict_status(&trace, STOPPED), VerdictStatus::NeverReached);
    let script = Script::new("replication=none&workload=idle&do=300ms.alert.S1");
    let mut stepper = script.play();
    stepper.run_to_end();
    let stopped = |id| stepper.server(id).machine.view.status == Status::ShutDown;
    let stopped: Vec<bool> = script.raft.servers().map(stopped).collect();
    assert_eq!(stopped, [true, false, true, false, true], "A, C and E listen to Sensor 1");
}

#[test]
fn commands_are_parsed() {
    let raft = super::raft("");
    use lesson::{Arg, Lesson};
    let reading =
        |what: &str| raft.command("reading", &[Arg::Word(what.to_string()), Arg::Number(91)]);
    assert_eq!(reading("energy").map(|it| it.to_string()), Ok("energy 91 kW".to_string()));
    let directed = reading("energy@C").map(|it| it.to_string());
    assert_eq!(directed, Ok("energy 91 kW, for Node C".to_string()));
    assert!(reading("humidity").is_err());
    assert_eq!(raft.command("damage", &[]), Ok(Command::Damage));
}
