//! Decides what the scene shows of one clerk beside their statements: the state of their
//! transaction, and their customers. `windows.rs` and `harbor.rs` draw it.

use crate::Isolation;
use crate::checks::history::History;
use crate::checks::requests::{self, Progress, Request, customers};
use crate::engine::commands::Task;
use crate::engine::note::Step;
use crate::engine::protocol::{self, database, name};
use crate::engine::rows::Party;
use lesson::draw::things::{self, Mood};
use lesson::draw::{Color, Sign};
use lesson::{Shot, pluralize};
use sim::NodeId;

/// The word, the color and the sign for the state of a transaction.
pub(crate) type State = (&'static str, Color, Option<Sign>);

pub(crate) struct Desk {
    pub(crate) clerk: NodeId,
    pub(crate) is_misled: bool,
    attempt: u8,
    pub(crate) state: Option<State>,
    pub(crate) buying: Vec<Party>,
    pub(crate) turned_away: Vec<Party>,
}

impl Desk {
    pub(crate) fn of(shot: &Shot<'_, Isolation>, clerk: NodeId) -> Desk {
        let mut desk = Desk {
            clerk,
            is_misled: false,
            attempt: 1,
            state: None,
            buying: Vec::new(),
            turned_away: Vec::new(),
        };
        if let Some(request) = requests::latest_of(shot, clerk).filter(|it| is_shown(shot, it)) {
            desk.show(shot, &request);
            desk.show_customers(shot, &request);
        }
        if let Some((word, color, sign)) = things::outage_label(shot.status(clerk)) {
            desk.state = Some((word, color, Some(sign)));
        }
        desk
    }

    fn show(&mut self, shot: &Shot<'_, Isolation>, request: &Request) {
        self.is_misled = is_misled(shot.world.history(), request);
        self.state = Some(state(request));
        let Some(clerk) = protocol::clerk(shot.world, self.clerk) else { return };
        self.attempt = clerk.latest.tx.attempt;
        if request.is_open() && database(shot.world).locks.blocker(clerk.latest.tx).is_some() {
            self.state = Some(("waiting", Color::Warn, Some(Sign::Wait)));
        }
    }

    fn show_customers(&mut self, shot: &Shot<'_, Isolation>, request: &Request) {
        if matches!(request.progress, Progress::Open | Progress::Committed | Progress::TimedOut) {
            self.turned_away = request.turned_away.clone();
        }
        let Some(clerk) = protocol::clerk(shot.world, self.clerk) else { return };
        if request.is_committed || !request.is_open() {
            return;
        }
        if request.progress == Progress::Open {
            self.buying = request.sold.clone();
        }
        for task in &clerk.queue {
            if let Task::Sell(party) = task {
                self.buying.push(*party);
            }
        }
    }

    pub(crate) fn mood(&self) -> Mood {
        match self.state {
            _ if self.is_misled => Mood::Sad,
            Some((_, Color::Bad, _)) => Mood::Sad,
            Some((_, Color::Answer, _)) => Mood::Glad,
            _ => Mood::Plain,
        }
    }

    /// Returns the state, with the attempt if a retry waits.
    pub(crate) fn full_state(&self) -> String {
        match self.state {
            Some((word, _, Some(Sign::Wait))) if self.attempt > 1 => {
                format!("{word}, attempt {}", self.attempt)
            }
            Some((word, ..)) => word.into(),
            None => "no transaction".into(),
        }
    }

    /// Returns a sentence for screen readers, followed by a space.
    pub(crate) fn summary(&self) -> String {
        let mut text = format!("{}: {}", name(self.clerk), self.full_state());
        if !self.turned_away.is_empty() {
            text +=
                &format!(", {} turned away", pluralize(customers(&self.turned_away), "customer"));
        }
        text + ". "
    }
}

/// A request leaves the scene if its clerk forgets it, or if it has ended and the next boat comes.
fn is_shown(shot: &Shot<'_, Isolation>, request: &Request) -> bool {
    let mut later = shot.notes().iter().rev().take_while(|(event, ..)| *event > request.event);
    let is_past = !request.is_open() && later.any(|(.., note)| note.1 == Step::NextBoat);
    request.progress != Progress::Forgotten && !is_past
}

/// Whether the request is committed although no serial order has a place for it.
fn is_misled(history: &History, request: &Request) -> bool {
    let disorder = history.anomalies.disorder.as_ref();
    let has_read = history.get(request.tx).is_some_and(|record| !record.reads.is_empty());
    has_read && disorder.is_some_and(|it| it.dependencies().iter().any(|it| it.then == request.tx))
}

fn state(request: &Request) -> State {
    const ATTEMPTS: [&str; 4] = ["open", "attempt 2", "attempt 3", "attempt 4"];
    match request.progress {
        Progress::Open => (ATTEMPTS[usize::from(request.tx.attempt) - 1], Color::MutedText, None),
        Progress::Retrying => ("retrying", Color::Warn, Some(Sign::Cross)),
        Progress::Committed => ("committed", Color::Answer, Some(Sign::Check)),
        Progress::RolledBack => ("rolled back", Color::MutedText, Some(Sign::Cross)),
        Progress::Failed | Progress::Forgotten => ("failed", Color::Bad, Some(Sign::Cross)),
        Progress::TimedOut => ("timed out", Color::Bad, Some(Sign::Alert)),
    }
}
