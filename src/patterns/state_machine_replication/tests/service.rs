//! What clients, operators and subscribers get: through crashes, snapshots, lost disks, duplicates.

use super::live::Script;
use super::{announces, run};
use crate::patterns::state_machine_replication::guarantees::{ONCE, STOPPED, TAKEN};
use crate::patterns::state_machine_replication::machine::Status;
use crate::patterns::state_machine_replication::message::Note;
use crate::patterns::state_machine_replication::message::{Command, Item};
use crate::patterns::state_machine_replication::state::{Role, Subscriber};
use crate::patterns::testing::{holds, keeps_its_promises, metric, standing};
use crate::run::trace::Standing;
use crate::sim::NodeId;

/// A calm cluster whose first leader is known: A's clock is fast until it leads.
const CALM: &str = "workload=idle&latency=constant&nodes=3&sensors=1&do=0.clock.A.0,200%";

fn subscribers(live: &super::live::Live<'_>) -> Vec<Subscriber> {
    let nodes = live.simulation.world().nodes();
    nodes.filter_map(|(_, node)| node.subscriber().cloned()).collect()
}

#[test]
fn an_alert_stops_the_machine_everywhere_and_reaches_who_is_subscribed() {
    let script = Script::new(&format!("{CALM}~300ms.alert.S1~600ms.reset.OP~900ms.alert.S1"));
    let mut live = script.play();
    live.end();
    for id in script.raft.servers() {
        let machine = &live.server(id).machine;
        assert_eq!((machine.view.status, machine.view.alerts), (Status::ShutDown, 2));
        let status: Vec<Status> = machine.transitions.iter().map(|one| one.status).collect();
        assert_eq!(status, [Status::ShutDown, Status::Running, Status::ShutDown]);
    }
    assert!(subscribers(&live).iter().all(|subscriber| subscriber.next == 4));
}

#[test]
fn readings_above_their_limits_slow_the_machine() {
    let acts = "~300ms.reading.S1.vibration.9~500ms.reading.S1.vibration.3~700ms.read.OP";
    let trace = run(&format!("{CALM}{acts}"));
    assert!(announces(&trace, "machine-slows") && announces(&trace, "machine-runs"));
    assert_eq!(metric(&trace, "answered"), Some(3.0));
    keeps_its_promises(&trace);
}

#[test]
fn events_are_taken_once_and_in_order_whatever_happens_on_the_way() {
    // Leaders change between the events, subscribers crash, and every message may come twice.
    let acts = "~300ms.alert.S1~500ms.crash.A~510ms.crash.DB~1100ms.reset.OP~1500ms.restart.DB\
                ~1600ms.restart.A~1700ms.unsubscribe.OP~1800ms.alert.S1~2600ms.crash.ES\
                ~2700ms.restart.ES~2800ms.subscribe.OP~3200ms.reset.OP";
    for seed in 1..20 {
        let trace = run(&format!("{CALM}{acts}&dup=40%&loss=10%&seed={seed}"));
        holds(&trace, TAKEN);
        holds(&trace, ONCE);
        keeps_its_promises(&trace);
    }
    let script = Script::new(&format!("{CALM}{acts}"));
    let mut live = script.play();
    live.end();
    assert!(subscribers(&live).iter().all(|subscriber| subscriber.next == 5));
}

#[test]
fn a_request_whose_answer_is_lost_is_applied_once() {
    // The first answer to the sensor is lost; it asks again, and the session table answers.
    let trace = run(&format!("{CALM}~0.drop.A-S1.1~300ms.alert.S1"));
    assert!(announces(&trace, "answers-again"));
    assert_eq!(metric(&trace, "answered"), Some(1.0));
    holds(&trace, ONCE);
    // The session survives in a snapshot, and a new leader knows it.
    let acts = "~0.drop.A-S1.1~300ms.alert.S1~450ms.crash.A";
    let trace = run(&format!("{CALM}{acts}&snapshot=1&retry=200ms"));
    assert!(announces(&trace, "answers-again") && announces(&trace, "takes-snapshot"));
    holds(&trace, ONCE);
}

#[test]
fn a_log_that_is_lost_is_reported_and_waits_for_a_person() {
    let damage = format!(
        "{CALM}~300ms.alert.S1~500ms.damage.B~510ms.crash.B~600ms.restart.B~650ms.restart.B"
    );
    let script = Script::new(&damage);
    let mut live = script.play();
    live.end();
    let b = NodeId(1);
    assert_eq!(live.server(b).role, Role::Halted);
    assert_eq!(live.server(b).disk.lost.map(|lost| lost.index), Some(2));
    let last = Some(Item::Unreadable(b));
    assert!(subscribers(&live).iter().all(|subscriber| subscriber.last == last));
    // It votes for nobody: with A down as well, C is alone and nobody leads.
    let script = Script::new(&format!("{damage}~700ms.crash.A"));
    let mut live = script.play();
    live.end();
    assert_eq!(live.simulation.world().history().leaders.len(), 1);
    // A person comes: it follows, and has everything again.
    for snapshot in ["off", "1"] {
        let query = format!("{damage}~800ms.repair.B~1500ms.alert.S1&snapshot={snapshot}");
        let script = Script::new(&query);
        let mut live = script.play();
        live.until(|who, note| who == b && matches!(note, Note::Restored { .. }));
        live.end();
        assert_eq!(live.server(b).disk.lost, None);
        assert_eq!(live.server(b).machine, live.server(NodeId(0)).machine);
        assert_eq!(live.server(b).machine.view.alerts, 2);
        keeps_its_promises(&run(&query));
    }
}

#[test]
fn a_repaired_node_votes_by_the_log_that_it_lost() {
    // C is behind: an entry is on A and B only. B loses its log and is repaired while A is down. C
    // must not be elected with B's vote, and B must not stand itself.
    let query = format!(
        "election=50ms&{CALM}~250ms.cut.A,B-C~300ms.alert.S1~400ms.damage.B~400ms.crash.A\
         ~401ms.crash.B\
         ~410ms.heal~500ms.restart.B~600ms.repair.B"
    );
    let script = Script::new(&query);
    let mut live = script.play();
    live.end();
    let history = live.simulation.world().history();
    assert_eq!(history.committed().len(), 2);
    assert_eq!(history.leaders.len(), 1, "nobody after A");
    let script = Script::new(&format!("{query}~1500ms.restart.A"));
    let mut live = script.play();
    live.end();
    assert!(live.simulation.world().history().leaders.len() > 1, "with A they go on");
    assert!(script.raft.servers().all(|id| live.server(id).machine.view.alerts == 1));
}

#[test]
fn without_replication_everybody_acts_alone() {
    let trace = run("replication=none&workload=idle&do=300ms.alert.S1");
    assert_eq!(*standing(&trace, STOPPED), Standing::NeverReached);
    let script = Script::new("replication=none&workload=idle&do=300ms.alert.S1");
    let mut live = script.play();
    live.end();
    let stopped = |id| live.server(id).machine.view.status == Status::ShutDown;
    let stopped: Vec<bool> = script.raft.servers().map(stopped).collect();
    assert_eq!(stopped, [true, false, true, false, true], "A, C and E listen to Sensor 1");
}

#[test]
fn what_people_do_is_understood() {
    let raft = super::raft("");
    use crate::lesson::{Arg, Lesson};
    let reading =
        |what: &str| raft.command("reading", &[Arg::Word(what.to_string()), Arg::Number(91)]);
    assert_eq!(reading("energy").map(|it| it.to_string()), Ok("energy 91 kW".to_string()));
    assert!(reading("humidity").is_err());
    assert_eq!(raft.command("damage", &[]), Ok(Command::Damage));
}
