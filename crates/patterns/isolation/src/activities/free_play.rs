//! Free play: a row of buttons for each clerk, Traffic, and the tasks.

use super::feed::ClerkFeed;
use crate::Isolation;
use crate::engine::clerk::Phase;
use crate::engine::commands::Command;
use crate::engine::message::Statement;
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::protocol::{BEN, DATABASE, clerk, name};
use crate::engine::rows::Row;
use crate::scene::color_of;
use lesson::live::{ActionStyle, AnyIntervention, Button, Dice, Journal, Play, Setup, TryThisTask};
use lesson::{Arg, Moment, Shot};
use pieces::free_play::{OpenOutages, PendingMessageFaults, disable_if_down};
use sim::{Intervention, NodeId, Span, Time, World};

/// The times of Traffic's two sales after it has asked for the next boat.
const SALES_MS: [u64; 2] = [200, 300];
/// How long Traffic leaves a sale open.
const OPEN_MS: u64 = 300;

/// The ids of each clerk's buttons.
const BUTTON_IDS: [[&str; 5]; 3] = [
    ["ana-read", "ana-adult", "ana-kid", "ana-commit", "ana-rollback"],
    ["ben-read", "ben-adult", "ben-kid", "ben-commit", "ben-rollback"],
    ["cy-read", "cy-adult", "cy-kid", "cy-commit", "cy-rollback"],
];

const MAKE_WAIT: TryThisTask = TryThisTask {
    id: "wait",
    title: "Make Ben wait",
    hint: "Let Ana sell to an adult. Before she commits, let Ben do the same.",
};
const OVERBOOK: TryThisTask = TryThisTask {
    id: "overbook",
    title: "Overbook the boat",
    hint: "Use snapshot with “Lock reads” off. On a new boat, let Ana sell to 2 adults and Ben \
           to 1 kid, then commit both.",
};
const LOSE_UPDATE: TryThisTask = TryThisTask {
    id: "lost-update",
    title: "Lose an update",
    hint: "Use read committed with “Lock reads” off. On a new boat, let both clerks sell to \
           an adult, and then commit both.",
};
const DEADLOCK: TryThisTask = TryThisTask {
    id: "deadlock",
    title: "Cause a deadlock",
    hint: "Use snapshot with “Lock reads” off. On a new boat, let Ana sell to an adult and Ben to \
           a kid. Then let Ana sell to a kid, and Ben to an adult.",
};

#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    outages: OpenOutages,
    message_faults: PendingMessageFaults,
    /// By node id.
    feeds: [ClerkFeed; 4],
    /// The later requests of Traffic's turn with their delays, until the next step schedules them.
    planned: Vec<(Span, AnyIntervention)>,
}

impl Play<Isolation> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all",
        opens_at: Time(0),
        slowdown_tenths: 80,
        greeting: "The ticket office is open.",
        traffic_interval_and_text: Some((
            8,
            "A boat now comes every {}, and two clerks sell its last seats.",
        )),
        tasks: &[MAKE_WAIT, OVERBOOK, LOSE_UPDATE, DEADLOCK],
        scores: &[],
        request_bars_label: "Length of each transaction",
    };

    fn buttons(Isolation(settings): &Isolation, shot: &Shot<'_, Isolation>) -> Vec<Button> {
        let clerks = settings.clerk_ids();
        let next = Button::new("next-boat", "Next boat", ActionStyle::Request);
        let next = match clerks.iter().find(|id| shot.world.is_up(**id)) {
            _ if clerks.iter().any(|id| needs_end(shot.world, *id)) => {
                next.unavailable("a transaction is open")
            }
            Some(id) => next.with_action(command(*id, "reset"), "3 adults, 1 kid"),
            None => next.unavailable("no clerk is running"),
        };
        let rows = clerks.iter().zip(BUTTON_IDS).flat_map(|(id, ids)| buttons_of(shot, *id, ids));
        rows.chain([next]).collect()
    }

    fn command_style(command: &Command) -> ActionStyle {
        match command {
            Command::Send(Statement::Read(_)) => ActionStyle::Read,
            _ => ActionStyle::Request,
        }
    }

    fn feed_title(
        _: &Isolation,
        _: &World<Isolation>,
        action: &Intervention<Isolation>,
    ) -> Option<String> {
        let Intervention::Command(clerk, command) = action else { return None };
        Some(format!("asked {} to {command}", name(*clerk)))
    }

    fn traffic(
        &mut self,
        it: &Isolation,
        world: &World<Isolation>,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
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
            self.planned.push((Span::ms(delay), sell(seller, row, 2)));
            self.planned.push((Span::ms(delay + OPEN_MS), command(seller, "commit")));
        }
        vec![command(first, "reset")]
    }

    fn observe(&mut self, now: &Moment<'_, Isolation>, journal: &mut Journal) {
        for (delay, intervention) in self.planned.drain(..) {
            journal.schedule_follow_up(delay, intervention);
        }
        self.observe_faults(now, journal);
        for &clerk in now.protocol.0.clerk_ids() {
            self.feeds[clerk.index()].observe(clerk, now, journal);
        }
        self.observe_tasks(now, journal);
    }
}

impl FreePlay {
    fn observe_faults(&mut self, now: &Moment<'_, Isolation>, journal: &mut Journal) {
        self.outages.observe(now, journal, crash, |_, _| "It handles messages again.".into());
        let hits = self.message_faults.observe(now, journal, |_| "Waiting for the next message");
        for (entry, message, _) in hits {
            journal.add_sentence(entry, &format!("The message is “{message}”."));
        }
    }

    fn observe_tasks(&self, now: &Moment<'_, Isolation>, journal: &mut Journal) {
        let history = now.world.history();
        for (_, &Note(tx, step)) in now.notes() {
            if !self.feeds[tx.clerk.index()].is_learners {
                continue;
            }
            journal.complete_task_if(MAKE_WAIT, tx.clerk == BEN && matches!(step, Step::Waits(..)));
            let is_victim = step == Step::Ended(End::Aborted(Cause::Deadlock));
            journal.complete_task_if(DEADLOCK, is_victim || step == Step::Deadlocked);
            if step == Step::Ended(End::Committed) {
                let has_written = history.get(tx).is_some_and(|it| !it.writes.is_empty());
                journal.complete_task_if(OVERBOOK, has_written && history.boat.overbooked() > 0);
                let loss = history.anomalies.lost_update;
                journal.complete_task_if(LOSE_UPDATE, loss.is_some_and(|loss| loss.then == tx));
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

fn buttons_of(shot: &Shot<'_, Isolation>, clerk: NodeId, ids: [&'static str; 5]) -> [Button; 5] {
    let button = |id, label, style, intervention| {
        let button =
            Button::new(id, label, style).with_action(intervention, format!("for {}", name(clerk)));
        let button = disable_if_down(button, shot.status(clerk), "computer");
        Button { node_row: Some((clerk, color_of(clerk))), ..button }
    };
    let end = |id, label, verb| {
        let button = button(id, label, ActionStyle::Request, command(clerk, verb));
        if needs_end(shot.world, clerk) { button } else { button.unavailable("nothing is open") }
    };
    let [read, adult, kid, commit, rollback] = ids;
    [
        button(
            read,
            "Read",
            ActionStyle::Read,
            AnyIntervention::command(clerk, "read", [Arg::Word("all".into())]),
        ),
        // Unlike `add`, a sale counts the seats first.
        button(adult, "+1 adult", ActionStyle::Request, sell(clerk, Row::Adults, 1)),
        button(kid, "+1 kid", ActionStyle::Request, sell(clerk, Row::Kids, 1)),
        end(commit, "Commit", "commit"),
        end(rollback, "Roll back", "rollback"),
    ]
}

fn sell(clerk: NodeId, row: Row, tickets: i64) -> AnyIntervention {
    AnyIntervention::command(clerk, "sell", [Arg::Word(row.name().into()), Arg::Number(tickets)])
}

fn command(clerk: NodeId, verb: &'static str) -> AnyIntervention {
    AnyIntervention::command(clerk, verb, [])
}
