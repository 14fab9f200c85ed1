//! Measures how long a transaction has locked its accounts. The scene and the story show the same
//! figure.

use crate::TwoPhaseCommit;
use crate::engine::message::Note;
use crate::engine::record::Tx;
use lesson::Shot;
use lesson::live::duration;
use lesson::run::trace::FaultIntervalKind;
use sim::{NodeId, Span};
use std::fmt;

/// The locks of one transaction. It is displayed as "for 430 ms" or "for up to 440 ms".
pub(crate) struct LockTime {
    /// The nodes that have locked their accounts. If some have had to ask for the decision, only
    /// those count.
    pub(crate) nodes: Vec<NodeId>,
    spans: Vec<Span>,
}

impl LockTime {
    /// Measures each lock of `tx` until its release, or until `shot` if it is still held.
    pub(crate) fn of(shot: &Shot<'_, TwoPhaseCommit>, tx: Tx) -> LockTime {
        let time = |event: u32| shot.trace.record(event).time;
        let mut all = LockTime { nodes: Vec::new(), spans: Vec::new() };
        let requests = shot
            .notes()
            .iter()
            .filter(|(.., note)| matches!(note, Note::InDoubt { tx: it, .. } if *it == tx));
        let askers: Vec<NodeId> = requests.map(|(_, node, _)| *node).collect();
        for (event, node, note) in shot.notes() {
            let counts = (askers.is_empty() || askers.contains(node)) && !all.nodes.contains(node);
            if *note != (Note::Preparing { tx, locks: true }) || !counts {
                continue;
            }
            // A crash before the node's own record is on disk brings the lock back.
            let latest = shot.notes().iter().rfind(|(_, by, note)| {
                let changes_lock = matches!(note, Note::Applied { .. } | Note::InDoubt { .. });
                by == node && changes_lock && note.tx() == Some(tx)
            });
            let release = latest.filter(|(.., note)| matches!(note, Note::Applied { .. }));
            let release = release.map(|(event, ..)| *event);
            let end = erasure(shot, tx, *node, *event).into_iter().chain(release).min();
            let end = end.map_or(shot.now(), time);
            all.nodes.push(*node);
            all.spans.push(end.since(time(*event)));
        }
        all
    }

    /// Leaves out the locks that last less than half as long as the longest.
    pub(crate) fn without_short_locks(self) -> LockTime {
        let longest = self.longest();
        let locks = self.nodes.into_iter().zip(self.spans);
        let (nodes, spans) = locks.filter(|(_, span)| span.times(2) >= longest).unzip();
        LockTime { nodes, spans }
    }

    pub(crate) fn longest(&self) -> Span {
        self.spans.iter().copied().max().unwrap_or_default()
    }
}

/// Returns the crash that erases the lock which `node` took at the event `locked`. A node that
/// votes or asks for the decision has kept its lock.
fn erasure(shot: &Shot<'_, TwoPhaseCommit>, tx: Tx, node: NodeId, locked: u32) -> Option<u32> {
    let mut own = shot.notes().iter().filter(|(_, by, note)| *by == node && note.tx() == Some(tx));
    if own.any(|(.., note)| matches!(note, Note::Voted { .. } | Note::InDoubt { .. })) {
        return None;
    }
    let mut later = shot.trace.fault_intervals.iter().filter(|it| it.start_event >= locked);
    let crash = later.find(|it| it.kind == FaultIntervalKind::Down(node))?.start_event;
    (shot.trace.record(crash).time <= shot.now()).then_some(crash)
}

impl fmt::Display for LockTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let longest = self.longest();
        let is_even = self.spans.iter().all(|span| *span == longest);
        write!(f, "for {}{}", if is_even { "" } else { "up to " }, duration(longest))
    }
}
