//! Lists the story parts that can narrate a run outside the chapters. Also lists example runs for
//! the other answers to each question. The parts' triggers are in this folder, and their wording is
//! in `wording/`.
//!
//! A story part is a short text about one kind of event in the factory. Its function examines each
//! step, and returns the text if the step matches. Some parts also ask the learner to predict what
//! happens next.
//!
//! Parts depend on a run's events, not on `script.rs`, so they can narrate any run. The learner can
//! switch off rules of the algorithm, so a part names a rule as a cause only if that rule was on.

mod alerts;
pub(crate) mod crashes;
pub(crate) mod elections;
mod ending;
mod figures;
pub(crate) mod logs;
mod membership;
mod network;
mod questions;
pub(crate) mod requests;
pub(crate) mod wording;

use crate::engine::algorithm::Line;
use crate::engine::machine::Status;
use crate::engine::voters::Voters;
use crate::text::Cluster;
use crate::{Raft, Replication};
use lesson::kit::story::part;
use lesson::kit::tables::alternate_answer;
use lesson::narration::Narration;
use lesson::{AlternateAnswer, Beat, Moment};
use requests::{
    alert, all_stopped, consumed, diverged, factory, late_lease, lease, published, read, reading,
    stops, two_answers,
};
use sim::{NodeId, Protocol};

pub(crate) type Now<'m> = Moment<'m, Raft>;

/// Returns the story parts that can occur under these settings.
pub(crate) fn parts(raft: &Raft) -> Vec<Beat<Raft>> {
    let is_replicated = raft.replication == Replication::Raft;
    let several = raft.nodes > 1;
    let mut all = vec![part("factory", factory)];
    if is_replicated {
        all.extend(elections::parts());
    }
    all.push(part("reading", reading));
    if is_replicated {
        all.extend(logs::parts(raft));
    }
    if raft.uses_leases() && several && raft.is_enabled(Line::QuorumCheck) {
        all.push(part("lease", lease));
    }
    if raft.uses_leases() && several {
        all.push(part("late-lease", late_lease));
    }
    all.push(part("alert", alert));
    if is_replicated && raft.sensors > 1 && raft.is_enabled(Line::CommittedOnly) {
        all.push(part("order", logs::order));
    }
    all.extend([part("stops", stops), part("all-stopped", all_stopped)]);
    if !is_replicated {
        all.push(part("apart", diverged));
    }
    if is_replicated && several {
        all.extend(elections::failure_parts(raft));
    }
    if is_replicated {
        all.extend(logs::failure_parts(raft));
    }
    all.extend(crashes::parts(raft));
    if is_replicated && several {
        all.extend(membership::parts());
    }
    if is_replicated {
        all.push(part("published", published));
    }
    all.extend([part("taken", consumed), part("read", read)]);
    if !is_replicated && several {
        all.push(part("two-answers", two_answers));
    }
    if is_replicated && raft.nodes > 2 {
        all.extend(crashes::failover_parts());
    }
    all.extend(figures::panels(raft));
    all
}

/// Returns the story's questions, its further parts and its ending.
pub(crate) fn narration() -> Narration<Raft> {
    Narration::ending_with(ending::ending)
        .part(part("timeouts", elections::unusual_timeouts))
        .part(part("partition", network::partition))
        .part(part("stuck", network::stuck))
        .part(part("healed", network::heals))
        .part(part("contradicted", alerts::contradicted))
        .part(part("unheard", alerts::unheard))
        .question("contradicted", alerts::judgment)
        .question("unheard", alerts::next_read)
        .question("stands", questions::election)
        .question("appends", questions::apply_time)
        .question("alert", questions::applied_count)
        .question("restart", questions::catch_up)
        .question("leader-crash", questions::survival)
        .once_per_outcome("partition", network::partition_outcome)
        .once_per_outcome("steps-down", elections::step_down_outcome)
        .once_per_outcome("cut", logs::truncation_outcome)
        .once_per_outcome("crash", crashes::crash_outcome)
        .once_per_outcome("leader-crash", crashes::crash_outcome)
        .once_per_outcome("takes-over", crashes::takeover_outcome)
        .once_per_outcome("read", requests::read_outcome)
}

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] =
    &["stands", "reading", "alert", "late-lease", "lacks", "repeated", "copies"];

/// Runs in which a prediction question has a different correct answer than in the default story.
/// Each link opens at the event where the question is asked.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] = &[
    alternate_answer("stands", 1, "do=210ms.crash.C&at=1"),
    alternate_answer("stands", 2, "do=230ms.split.C.A,B,D,E~450ms.heal&at=1"),
    alternate_answer("alert", 0, "do=552ms.crash.C&at=101"),
    alternate_answer("alert", 2, "do=0.delay.C-S1.2.60ms&at=102"),
    alternate_answer("restart", 1, "snapshot=3&at=169"),
    alternate_answer("restart", 2, "do=670ms.damage.E~675ms.crash.E~680ms.restart.E&at=165"),
    alternate_answer(
        "leader-crash",
        1,
        "off=compare-logs&do=660ms.crash.C~660ms.clock.E.0,300%&at=166",
    ),
    alternate_answer(
        "leader-crash",
        2,
        "off=compare-logs&prevote=off&check_quorum=off&skip=all&\
         do=100ms.crash.E~500ms.crash.C~501ms.restart.E~502ms.clock.E.0,300%&at=63",
    ),
];

fn name(now: &Now<'_>, id: NodeId) -> String {
    now.protocol.cast()[id.index()].name.clone()
}

fn cluster(now: &Now<'_>, voters: Voters) -> Cluster {
    Cluster::new(voters, now.protocol.nodes)
}

/// Returns the number of running nodes, and how many of them have shut the machine down.
fn shutdown_counts(now: &Now<'_>) -> (usize, usize) {
    let up = now.protocol.servers().filter(|id| now.world.is_up(*id));
    let servers = up.filter_map(|id| now.world.node(id).server());
    let statuses: Vec<Status> = servers.map(|server| server.machine.view.status).collect();
    let stopped = statuses.iter().filter(|status| **status == Status::ShutDown).count();
    (statuses.len(), stopped)
}
