//! Free play: its buttons, menus and Traffic, and its scoreboard and tasks.

use super::feed::ClerkFeed;
use crate::Isolation;
use crate::engine::clerk::Phase;
use crate::engine::commands::Command;
use crate::engine::message::Statement;
use crate::engine::note::{End, Note, Step};
use crate::engine::protocol::{ANA, BEN, DATABASE, clerk, name};
use crate::engine::rows::Row;
use crate::lesson::{Arg, Moment, Shot, Tone};
use crate::live::{Act, Button, Click, Dice, Journal, Play, ScoreName, Setup, Style, Task};
use crate::sim::{Intervention, NodeId, Span, Time, World};
use pieces::free_play::{MessageFaults, Outages, unless_down};

/// The times of Traffic's two sales after it has asked for the next boat.
const SALES_MS: [u64; 2] = [200, 300];
/// How long Traffic leaves a sale open.
const OPEN_MS: u64 = 300;

const COMMITS: ScoreName = ScoreName { id: "commits", label: "Commits" };
const ABORTS: ScoreName = ScoreName { id: "aborts", label: "Aborts" };
const WAITS: ScoreName = ScoreName { id: "waits", label: "Waits" };
const OVERBOOKED: ScoreName = ScoreName { id: "overbooked", label: "Overbooked" };

const MAKE_WAIT: Task = Task {
    id: "wait",
    title: "Make Ben wait",
    hint: "Let Ana sell. Before she commits, let Ben sell to adults too.",
};
const OVERBOOK: Task = Task {
    id: "overbook",
    title: "Overbook the boat",
    hint: "Use snapshot with “Lock reads” off. On a new boat, let Ana sell, and let Ben sell to \
           kids. Only then commit both.",
};
const LOSE_UPDATE: Task = Task {
    id: "lost-update",
    title: "Lose an update",
    hint: "Use read committed with “Lock reads” off. On a new boat, let both clerks sell to \
           adults, and then commit both.",
};

#[derive(Clone, Default)]
pub struct FreePlay {
    outages: Outages,
    message_faults: MessageFaults,
    /// By node id.
    feeds: [ClerkFeed; 4],
    /// The later requests of Traffic's turn with their delays, until the next step schedules them.
    planned: Vec<(Span, Act)>,
}

impl Play<Isolation> for FreePlay {
    const SETUP: Setup = Setup {
        query: "skip=all",
        opens_at: Time(0),
        slowdown_tenths: 80,
        greeting: "The ticket office is open.",
        traffic: Some((8, "A boat now comes every {}, and two clerks sell its last seats.")),
        tasks: &[MAKE_WAIT, OVERBOOK, LOSE_UPDATE],
        scores: &[COMMITS, ABORTS, WAITS, OVERBOOKED],
        requests: "Length of each transaction",
    };

    fn buttons(Isolation(settings): &Isolation, shot: &Shot<'_, Isolation>) -> Vec<Button> {
        let sale = |id, label, seller, row| {
            let button = Button::new(id, label, Style::Request);
            let button = button.does(sell(seller, row), format!("2 {row}"));
            unless_down(button, shot.status(seller), "computer")
        };
        let commit = Button::new("commit", "Commit", Style::Request);
        let next = Button::new("next-boat", "Next boat", Style::Request);
        let oldest = oldest_open(shot, settings.clerk_ids());
        let running = settings.clerk_ids().iter().find(|id| shot.world.is_up(**id));
        vec![
            sale("ana-sells", "Ana sells", ANA, Row::Adults),
            sale("ben-adults", "Ben sells to adults", BEN, Row::Adults),
            sale("ben-kids", "Ben sells to kids", BEN, Row::Kids),
            match oldest {
                Some(id) => commit.does(command(id, "commit"), format!("for {}", name(id))),
                None => commit.unavailable("nothing is open"),
            },
            match (oldest, running) {
                // The boat cannot leave during a sale, which frees its button.
                (Some(id), _) => Button::new("rollback", "Roll back", Style::Request)
                    .does(command(id, "rollback"), format!("for {}", name(id))),
                (None, Some(id)) => next.does(command(*id, "reset"), "3 adults, 1 kid"),
                (None, None) => next.unavailable("no clerk is running"),
            },
        ]
    }

    fn menu(_: &Isolation, shot: &Shot<'_, Isolation>, node: NodeId) -> Vec<Click> {
        if !needs_end(shot.world, node) {
            return Vec::new();
        }
        vec![
            Click::Act("Commit the transaction".into(), command(node, "commit")),
            Click::Act("Roll the transaction back".into(), command(node, "rollback")),
        ]
    }

    fn style(command: &Command) -> Style {
        match command {
            Command::Send(Statement::Read(_)) => Style::Read,
            _ => Style::Request,
        }
    }

    fn title(
        _: &Isolation,
        _: &World<Isolation>,
        action: &Intervention<Isolation>,
    ) -> Option<String> {
        let Intervention::Command(clerk, command) = action else { return None };
        Some(format!("asked {} to {command}", name(*clerk)))
    }

    fn traffic(&mut self, it: &Isolation, world: &World<Isolation>, dice: &mut Dice) -> Vec<Act> {
        // A blocked clerk gets no customers, so that no queue grows during an outage.
        let mut free = it.0.clerk_ids().to_vec();
        free.retain(|id| {
            world.is_up(*id) && clerk(world, *id).is_some_and(|it| it.queue.is_empty())
        });
        let Some(&first) = free.first() else { return Vec::new() };
        for delay in SALES_MS {
            let Some(&seller) = dice.pick(&free) else { break };
            free.retain(|id| *id != seller);
            let row = if dice.one_in(2) { Row::Adults } else { Row::Kids };
            self.planned.push((Span::ms(delay), sell(seller, row)));
            self.planned.push((Span::ms(delay + OPEN_MS), command(seller, "commit")));
        }
        vec![command(first, "reset")]
    }

    fn observe(&mut self, now: &Moment<'_, Isolation>, journal: &mut Journal) {
        for (delay, act) in self.planned.drain(..) {
            journal.follow_up(delay, act);
        }
        self.observe_faults(now, journal);
        for &clerk in now.protocol.0.clerk_ids() {
            self.feeds[clerk.index()].observe(clerk, now, journal);
        }
        self.observe_tasks(now, journal);
        let history = now.world.history();
        journal.count(COMMITS, history.tally.commits.into(), Tone::Good);
        journal.count(ABORTS, history.tally.aborts.into(), Tone::Warn);
        journal.count(WAITS, history.tally.waits.into(), Tone::Plain);
        journal.count(OVERBOOKED, history.boat.overbooked().into(), Tone::Bad);
    }
}

impl FreePlay {
    fn observe_faults(&mut self, now: &Moment<'_, Isolation>, journal: &mut Journal) {
        self.outages.observe(now, journal, crash, |_, _| "It handles messages again.".into());
        let hits = self.message_faults.observe(now, journal, |_| "Waiting for the next message");
        for (entry, message, _) in hits {
            journal.tell(entry, &format!("The message is “{message}”."));
        }
    }

    fn observe_tasks(&self, now: &Moment<'_, Isolation>, journal: &mut Journal) {
        let history = now.world.history();
        for (_, &Note(tx, step)) in now.notes() {
            if !self.feeds[tx.clerk.index()].is_learners {
                continue;
            }
            journal.task(MAKE_WAIT, tx.clerk == BEN && matches!(step, Step::Waits(..)));
            if step == Step::Ended(End::Committed) {
                let has_written = history.get(tx).is_some_and(|it| !it.writes.is_empty());
                journal.task(OVERBOOK, has_written && history.boat.overbooked() > 0);
                let loss = history.anomalies.lost_update;
                journal.task(LOSE_UPDATE, loss.is_some_and(|loss| loss.then == tx));
            }
        }
    }
}

fn crash(_: &Moment<'_, Isolation>, node: NodeId) -> String {
    if node == DATABASE {
        "The committed rows are safe, but open transactions will be aborted.".into()
    } else {
        "The clerk forgets any open transaction, but the database keeps its locks for now.".into()
    }
}

/// Whether `node` is a clerk whose latest transaction has not been asked to end.
fn needs_end(world: &World<Isolation>, node: NodeId) -> bool {
    clerk(world, node).is_some_and(|clerk| match clerk.queue.last() {
        Some(task) => !task.ends_transaction(),
        None => clerk.phase != Phase::Closed,
    })
}

fn oldest_open(shot: &Shot<'_, Isolation>, clerks: &[NodeId]) -> Option<NodeId> {
    let began = |clerk: &NodeId| {
        shot.notes().iter().rposition(|(_, node, note)| node == clerk && note.1 == Step::Begins)
    };
    clerks.iter().copied().filter(|id| needs_end(shot.world, *id)).min_by_key(began)
}

fn sell(clerk: NodeId, row: Row) -> Act {
    Act::command(clerk, "sell", [Arg::Word(row.name().into()), Arg::Number(2)])
}

fn command(clerk: NodeId, verb: &'static str) -> Act {
    Act::command(clerk, verb, [])
}
