//! Finds the state of the latest audit, which the inset shows in place of the bank's total.

use super::SceneContext;
use crate::engine::message::Note;
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Task, money};
use sim::Status;
use sim::sorted::{SortedMap, SortedSet};

#[derive(Copy, Clone)]
pub(super) enum Audit {
    Runs,
    /// It waits for the lock of an account.
    Waits,
    /// It has read every account, and the balances add up to this sum.
    Sees(i64),
}

impl Audit {
    /// Returns the audit that is under way. Its result stays until a transaction begins or ends,
    /// unless the inset has to report lost money.
    pub(super) fn of(ctx: &SceneContext<'_>) -> Option<Audit> {
        let notes = ctx.shot.notes();
        let begins = |note: &Note| matches!(note, Note::Begun { task: Task::Audit, .. });
        let notes = &notes[notes.iter().rposition(|(.., note)| begins(note))?..];
        let (mut read, mut waiting) = (SortedMap::new(), SortedSet::new());
        for (event, who, note) in notes {
            match *note {
                Note::Recovered { .. } if *who == COORDINATOR => return None,
                _ if note.tx() != notes[0].2.tx() => {}
                Note::Verdict { decision: Decision::Abort, .. } => return None,
                Note::Queued { .. } => _ = waiting.insert(*who),
                Note::Preparing { .. } => _ = waiting.remove(who),
                Note::Moved { balance, .. } => _ = read.insert(*who, balance),
                Note::Audited { sum, .. } => {
                    let is_over = notes.iter().any(|(at, _, note)| {
                        at > event && matches!(note, Note::Begun { .. } | Note::Ended { .. })
                    });
                    return (!is_over && ctx.missing_money() == 0).then_some(Audit::Sees(sum));
                }
                Note::Ended { .. } => return None,
                _ => {}
            }
        }
        let has_read_all = read.len() == usize::from(ctx.lesson.participants);
        (ctx.shot.status(COORDINATOR) != Status::Down).then(|| match waiting.len() {
            1.. => Audit::Waits,
            0 if has_read_all && ctx.missing_money() == 0 => Audit::Sees(read.values().sum()),
            0 => Audit::Runs,
        })
    }

    pub(super) fn text(self) -> String {
        match self {
            Audit::Runs => "The audit runs".to_string(),
            Audit::Waits => "The audit waits".to_string(),
            Audit::Sees(sum) => format!("The audit sees {}", money(sum)),
        }
    }
}
