//! Decides what the scene shows of one clerk: the boat that they have read, their words, the state
//! of their transaction, and their customers. `clerks.rs` and `harbor.rs` draw it.

use crate::Isolation;
use crate::checks::boat::Passenger;
use crate::checks::history::History;
use crate::checks::requests::{self, Progress, Request, customers};
use crate::draw::things::{self, Mood};
use crate::draw::{Color, Sign};
use crate::engine::commands::Task;
use crate::engine::note::Step;
use crate::engine::protocol::{self, database, name};
use crate::engine::rows::{Counts, Party, Row, SEATS};
use crate::lesson::{Shot, pluralize};
use crate::sim::{NodeId, Status};

/// The standing of a ticket that a clerk has counted.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Ticket {
    Valid,
    Uncommitted,
    /// The clerk's own, after a rollback or an abort.
    Undone,
    /// The real boat lacks it, and counting it has done harm.
    Ghost,
}

/// The word, the color and the sign for the state of a transaction.
pub type State = (&'static str, Color, Option<Sign>);

pub struct Desk {
    pub clerk: NodeId,
    pub tickets: Vec<(Passenger, Ticket)>,
    pub speech: String,
    pub tone: Color,
    pub state: Option<State>,
    pub buying: Vec<Party>,
    pub turned_away: Vec<Party>,
}

impl Desk {
    pub fn of(shot: &Shot<'_, Isolation>, clerk: NodeId) -> Desk {
        let mut desk = Desk {
            clerk,
            tickets: Vec::new(),
            speech: "I have not counted yet.".into(),
            tone: Color::Soft,
            state: None,
            buying: Vec::new(),
            turned_away: Vec::new(),
        };
        if let Some(request) = requests::latest_of(shot, clerk).filter(|it| is_shown(shot, it)) {
            desk.show(shot, &request);
            desk.show_customers(shot, &request);
        }
        if let Some((word, color, sign)) = things::outage(shot.status(clerk)) {
            let verb = if shot.status(clerk) == Status::Down { "has" } else { "is" };
            desk.speech = format!("My computer {verb} {word}.");
            desk.tone = color;
            desk.state = Some((word, color, Some(sign)));
        }
        desk
    }

    fn show(&mut self, shot: &Shot<'_, Isolation>, request: &Request) {
        let history = shot.world.history();
        let is_misled = is_misled(history, request);
        self.tickets = tickets(history, request);
        self.state = Some(state(request));
        self.speech = speech(request);
        self.tone = match request.progress {
            _ if is_misled => Color::Bad,
            Progress::Failed | Progress::TimedOut => Color::Bad,
            Progress::Retrying => Color::Warn,
            _ => Color::Ink,
        };
        if is_misled && request.saved.is_none() {
            self.speech = format!("But I counted {}.", pluralize(request.seen.total(), "ticket"));
        }
        let attempt = protocol::clerk(shot.world, self.clerk).map(|it| it.latest.tx);
        let blocker = attempt.and_then(|tx| database(shot.world).locks.blocker(tx));
        if let Some(holder) = blocker.filter(|_| request.is_open()) {
            self.speech = format!("I am waiting for {holder}.");
            self.tone = Color::Warn;
            self.state = Some(("waiting", Color::Warn, Some(Sign::Wait)));
        }
    }

    fn show_customers(&mut self, shot: &Shot<'_, Isolation>, request: &Request) {
        if matches!(request.progress, Progress::Open | Progress::Committed) {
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

    pub fn mood(&self) -> Mood {
        match (self.tone, self.state) {
            (Color::Bad, _) => Mood::Sad,
            (_, Some((_, Color::Answer, _))) => Mood::Glad,
            _ => Mood::Plain,
        }
    }

    /// Returns a sentence for screen readers, followed by a space.
    pub fn summary(&self) -> String {
        let name = name(self.clerk);
        let Some((state, ..)) = self.state else { return format!("{name} has not counted yet. ") };
        let tickets = pluralize(self.tickets.len() as u32, "ticket");
        let speech = self.speech.trim_end_matches('.');
        format!("{name} sees {tickets}, and says “{speech}” ({state}). ")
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
        Progress::Open => (ATTEMPTS[usize::from(request.tx.attempt) - 1], Color::Soft, None),
        Progress::Retrying => ("aborted", Color::Warn, Some(Sign::Cross)),
        Progress::Committed => ("committed", Color::Answer, Some(Sign::Check)),
        Progress::RolledBack => ("rolled back", Color::Soft, Some(Sign::Cross)),
        Progress::Failed | Progress::Forgotten => ("failed", Color::Bad, Some(Sign::Cross)),
        Progress::TimedOut => ("timed out", Color::Bad, Some(Sign::Alert)),
    }
}

fn speech(request: &Request) -> String {
    let sold = customers(&request.sold);
    let seats = pluralize(sold, "seat");
    let total = request.seen.total();
    let has_refused = !request.turned_away.is_empty();
    match (request.progress, request.saved) {
        (Progress::Retrying, _) => "I have to start again.".into(),
        (Progress::Failed | Progress::Forgotten, _) => "Sorry, I got an error.".into(),
        (Progress::TimedOut, _) => "I never got a reply.".into(),
        (Progress::RolledBack, _) if sold > 0 => "I canceled the sale.".into(),
        (Progress::RolledBack, _) => "I rolled back.".into(),
        (Progress::Committed, _) if sold > 1 && total == SEATS => {
            format!("I sold the last {seats}.")
        }
        (Progress::Committed, _) if sold > 0 => format!("I sold {seats}."),
        _ if has_refused && total >= SEATS => "Sorry, the boat is full.".into(),
        _ if has_refused => "Sorry, too few seats.".into(),
        _ if sold > 0 => format!("I am selling {seats}."),
        (_, Some(Party { row, size })) => format!("I wrote {row} = {size}."),
        _ if request.seen == Counts::default() => "I am asking the database.".into(),
        _ => format!("I counted {}.", pluralize(total, "ticket")),
    }
}

/// Returns the tickets that a clerk has counted: those of the real boat, then any that it lacks,
/// and then the clerk's own.
fn tickets(history: &History, request: &Request) -> Vec<(Passenger, Ticket)> {
    let own = Row::ALL.map(|row| own_tickets(history, request, row));
    let mut others = Row::ALL.map(|row| request.seen.get(row) - own[row.index()]);
    let mut all = Vec::new();
    for &passenger in &history.boat.passengers {
        let left = &mut others[passenger.row.index()];
        if *left > 0 {
            *left -= 1;
            all.push((passenger, Ticket::Valid));
        }
    }
    for row in Row::ALL {
        all.extend((0..others[row.index()]).map(|_| missing_ticket(history, request, row)));
    }
    let standing = match request.progress {
        Progress::Committed => Ticket::Valid,
        Progress::Open | Progress::TimedOut => Ticket::Uncommitted,
        _ => Ticket::Undone,
    };
    for row in Row::ALL {
        let passenger = Passenger { row, clerk: Some(request.tx.clerk) };
        all.extend((0..own[row.index()]).map(|_| (passenger, standing)));
    }
    all
}

/// Returns the number of tickets that the clerk knows to have added to `row`.
fn own_tickets(history: &History, request: &Request, row: Row) -> u8 {
    let seen = request.seen.get(row);
    let sales = request.sold.iter().filter(|party| party.row == row);
    let sold = sales.map(|party| party.size).fold(0, u8::saturating_add);
    let mut writes = history.get(request.tx).into_iter().flat_map(|record| &record.writes);
    match writes.find(|it| it.write.row == row) {
        Some(first) if sold == 0 => seen.saturating_sub(first.write.old.count()),
        _ => sold.min(seen),
    }
}

/// Returns a ticket of `row` that the clerk has read, but that the real boat lacks.
fn missing_ticket(history: &History, request: &Request, row: Row) -> (Passenger, Ticket) {
    let writer = history.get(request.tx).and_then(|record| record.last_read(row)?.writer);
    let standing = match writer.and_then(|writer| history.get(writer)) {
        Some(writer) if writer.end.is_none() => Ticket::Uncommitted,
        Some(writer) if writer.is_undone() => Ticket::Ghost,
        _ if is_misled(history, request) => Ticket::Ghost,
        _ => Ticket::Valid,
    };
    (Passenger { row, clerk: writer.map(|writer| writer.clerk) }, standing)
}
