//! The caption of each event, in the names that the scene uses. The event's notes continue it.

use super::network;
use crate::Isolation;
use crate::engine::commands::Command;
use crate::engine::message::{Message, Reply, Statement, Timer, TxId};
use crate::engine::protocol::{DATABASE, name};
use lesson::{Caption, Moment, caption};
use sim::{Event, Fault, NodeId, Outcome};

type Now<'m> = Moment<'m, Isolation>;

/// Returns the caption of an event, or `None` if the shared one fits. The captions of commands and
/// faults do not depend on the settings, because they identify a script when runs are compared.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    let clause = match (&now.step.event, now.step.applied.outcome) {
        (None, Outcome::TookEffect) | (Some(Event::Deliver { .. }), Outcome::Lost(_)) => {
            return network::caption(now);
        }
        (Some(Event::Command { node, command }), Outcome::Lost(_)) => {
            caption!("{} cannot {command}, because the computer is not running", actor(*node))
        }
        (Some(event), Outcome::TookEffect) => clause(now, event)?,
        _ => return None,
    };
    Some(clause.sentence())
}

fn clause(now: &Now<'_>, event: &Event<Isolation>) -> Option<Caption> {
    Some(match *event {
        Event::Start => caption!("the clerks wait for their first customers"),
        Event::Command { node, command: Command::Sell(party) } => {
            caption!("{} tries to sell tickets for {party}", actor(node))
        }
        Event::Command { node, command } => caption!("{} decides to {command}", actor(node)),
        Event::Deliver { message: Message::Statement(id, statement), .. } => {
            statement_arrives(now, id.tx, statement)
        }
        Event::Deliver { message: Message::Reply(id, reply), .. } => {
            reply_arrives(now, id.tx, reply)
        }
        Event::Timer { node, timer: Timer::Unanswered } => {
            caption!("{} has waited too long for the database", actor(node))
        }
        Event::Timer { timer: Timer::Idle(tx), .. } => {
            let effect = unless_noted(now, ", but the idle timeout is switched off");
            caption!("the database has waited too long for {tx}{effect}")
        }
        Event::Fault(Fault::Restart(DATABASE)) => caption!("the database restarts"),
        _ => return None,
    })
}

fn actor(node: NodeId) -> Caption {
    Caption::node(node, name(node))
}

impl From<TxId> for Caption {
    fn from(tx: TxId) -> Caption {
        actor(tx.clerk)
    }
}

/// Returns the keyword that the scene shows. For a row that starts out absent, that is INSERT or
/// UPDATE depending on earlier events, so such a statement is called a write.
pub(super) fn statement_name(statement: Statement) -> &'static str {
    match statement {
        Statement::Read(_) => "SELECT",
        Statement::Write(row, _) if row.first_value().is_some() => "UPDATE",
        Statement::Write(..) => "write",
        Statement::Commit => "COMMIT",
        Statement::Rollback => "ROLLBACK",
    }
}

/// Returns `effect` if the event has no note to tell what it did.
fn unless_noted(now: &Now<'_>, effect: &'static str) -> &'static str {
    if now.notes().next().is_none() { effect } else { "" }
}

fn statement_arrives(now: &Now<'_>, tx: TxId, statement: Statement) -> Caption {
    let effect = unless_noted(now, ", but has already aborted that transaction");
    caption!("the database receives {tx}'s {}{effect}", statement_name(statement))
}

fn reply_arrives(now: &Now<'_>, tx: TxId, reply: Reply) -> Caption {
    let title = match reply {
        Reply::Rows(_) => caption!("the rows"),
        Reply::Saved(_, value) => caption!("the reply “Wrote {value}”"),
        Reply::Committed => caption!("the reply “Committed”"),
        Reply::RolledBack => caption!("the reply “Rolled back”"),
        Reply::Aborted => caption!("the reply “Aborted”"),
    };
    let effect = unless_noted(now, ", but is no longer waiting for that, so nothing changes");
    caption!("{tx} receives {title}{effect}")
}
