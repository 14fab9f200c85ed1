//! Writes the journal of free play. Follows each write and repair until every warehouse has caught
//! up, reports lost writes and wrong stocks, and keeps the scoreboard and the tasks current.

use super::{awaits_person, wording as say};
use crate::checks::guarantees::{all_warehouses, have_same_versions, shown_at};
use crate::checks::history::History;
use crate::engine::message::{Comparison, Message, Note, Read, ShownStock, StoredWrite, WriteKind};
use crate::engine::version::number;
use crate::{Scheme, VersionVectors};
use lesson::live::{ActionStyle, EntryId, Figure, Journal, ScoredRequest};
use lesson::{Moment, Tone};
use sim::fault::{Fault, MessageFault};
use sim::world::{Event, Outcome};
use sim::{Dot, NodeId, SortedSet, Time};

type Now<'m> = Moment<'m, VersionVectors>;

/// Traffic's writes are followed only while fewer changes than this are open. Without periodic
/// syncs, they would pile up.
const OPEN_MAX: usize = 64;

#[derive(Clone, Default)]
pub(super) struct Observer {
    /// The changes that some warehouse still lacks.
    open: Vec<Open>,
    /// The messages in flight that decide an outcome: syncs by the learner, and clerks' requests.
    messages: Vec<(u32, EntryId)>,
    /// The latest repair. **Repair everything** takes several steps, but has one outcome.
    repair: Option<EntryId>,
    losses: u32,
    /// The error of the stock when all warehouses last had the same versions.
    error: i64,
    is_oversold: bool,
    /// The versions that have been siblings in some record.
    siblings: SortedSet<Dot>,
    /// Number of conflicts. One that reaches several warehouses counts once.
    conflicts: u64,
    /// The entry about the conflict that waits for a person.
    undecided: Option<EntryId>,
}

#[derive(Clone)]
struct Open {
    entry: Option<EntryId>,
    since: Time,
    change: Change,
    has_met_conflict: bool,
}

#[derive(Clone)]
enum Change {
    Write(Dot),
    /// All versions that the warehouses held at the time of a repair.
    Backlog(Vec<Dot>),
}

impl Change {
    /// Whether each of its writes has been lost or has reached every warehouse.
    fn is_decided(&self, now: &Now<'_>) -> bool {
        let history = now.world.history();
        let is_decided = |dot: &Dot| {
            history.is_lost(*dot) || now.protocol.ids().all(|id| history.has_seen(id, *dot))
        };
        match self {
            Change::Write(dot) => is_decided(dot),
            Change::Backlog(dots) => dots.iter().all(is_decided),
        }
    }
}

/// Returns the stock in the record of each warehouse.
fn shown(now: &Now<'_>) -> Vec<(NodeId, ShownStock)> {
    now.protocol.ids().map(|id| (id, shown_at(now.protocol, now.world, id))).collect()
}

/// Returns the stock, if all warehouses show the same one.
fn agreed(now: &Now<'_>) -> Option<ShownStock> {
    let shown = shown(now);
    let equal = shown.iter().filter(|(_, stock)| *stock == shown[0].1).count();
    (equal == usize::from(now.protocol.warehouses)).then(|| shown[0].1.clone())
}

/// Returns each pair of a received and a local version of which neither writer had read the other.
/// The history knows these under every scheme, although timestamps cannot detect them.
fn concurrent_pairs(history: &History, found: &Comparison) -> Vec<(Dot, Dot)> {
    let unknown_to = |dots: &[Dot], others: &[Dot]| -> Vec<Dot> {
        let is_new = |dot: &Dot| !history.includes(others, *dot);
        dots.iter().copied().filter(is_new).collect()
    };
    let (came, had) = (unknown_to(&found.came, &found.had), unknown_to(&found.had, &found.came));
    came.iter().flat_map(|a| had.iter().map(|b| (*a, *b))).collect()
}

impl Observer {
    pub(super) fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let entry = self.follow_message(now, journal).or(journal.action_entry());
        match &now.step.event {
            Some(Event::Start) => {
                journal.add_sentence(Journal::GREETING, &say::greeting(now.protocol))
            }
            Some(Event::Fault(fault)) if now.step.applied.outcome == Outcome::TookEffect => {
                self.explain_fault(now, fault, journal);
            }
            Some(Event::Command { node, .. })
                if now.step.applied.outcome != Outcome::TookEffect =>
            {
                journal.add_sentence(entry, &say::unreachable(now.protocol.writer(*node)));
            }
            Some(Event::Command { .. }) if !now.step.sent_envelopes.is_empty() => {
                self.await_messages(now, entry, journal);
            }
            _ => match now.notes().next() {
                Some((id, note)) => self.follow_note(now, (id, note), entry, journal),
                None if now.crashed_mid_step() => {}
                None => return,
            },
        }
        self.close_finished(now, journal);
        self.report_incidents(now, journal);
        self.follow_siblings(now, journal);
        score(now, journal);
    }

    fn await_messages(&mut self, now: &Now<'_>, entry: Option<EntryId>, journal: &mut Journal) {
        journal.set_pending(entry, say::IN_FLIGHT);
        self.messages.extend(now.step.sent_envelopes.iter().filter_map(|id| Some((*id, entry?))));
    }

    /// Reports faults of messages and the loss of an awaited one. If an awaited message has arrived
    /// and caused a note, returns its entry.
    fn follow_message(&mut self, now: &Now<'_>, journal: &mut Journal) -> Option<EntryId> {
        let flight = now.step.envelope_index?;
        let has_no_effect = matches!(now.step.applied.outcome, Outcome::NoEffect(_));
        let fate = now.step.message_fault.map(|(_, fate)| fate).filter(|_| !has_no_effect);
        let to = now.protocol.writer(now.envelopes[flight as usize].name.to);
        if let Some(fate) = fate {
            journal.add_sentence(journal.action_entry(), &say::message_fault(to, fate));
        }
        let has_ended = now.step.event.is_some() || fate == Some(MessageFault::Drop);
        let index = self.messages.iter().position(|(id, _)| has_ended && *id == flight)?;
        let (_, entry) = self.messages.remove(index);
        match now.delivered_message() {
            None => journal.add_sentence(entry, &say::message_lost(to)),
            Some(_) if now.notes().next().is_some() => return Some(entry),
            Some((.., Message::Look { .. })) if !now.step.sent_envelopes.is_empty() => {
                self.await_messages(now, Some(entry), journal);
            }
            Some(_) => journal.add_sentence(entry, &say::no_effect(to)),
        }
        None
    }

    fn begin(
        &mut self,
        now: &Now<'_>,
        entry: Option<EntryId>,
        change: Change,
        journal: &mut Journal,
    ) {
        if now.protocol.sync_period().is_none() {
            journal.add_sentence(entry, say::NO_SYNC);
        }
        journal.set_pending(entry, say::SPREADING);
        if entry.is_some() || self.open.len() < OPEN_MAX {
            // A write that begins as a sibling has already been told so.
            let has_met_conflict = now
                .notes()
                .any(|(_, note)| matches!(note, Note::Booked(write) if write.held.dots.len() > 1));
            self.open.push(Open { entry, since: now.step.time, change, has_met_conflict });
        }
    }

    fn follow_note(
        &mut self,
        now: &Now<'_>,
        (id, note): (NodeId, &Note),
        entry: Option<EntryId>,
        journal: &mut Journal,
    ) {
        let who = now.protocol.writer(id);
        match note {
            Note::Booked(write) => self.follow_write(now, write, entry, journal),
            Note::TooFew { asked, known } if entry.is_none() => {
                journal.add_incident(say::REJECTED, &say::too_few(who, *asked, *known));
            }
            Note::TooFew { asked, known } => {
                journal.add_sentence(entry, &say::too_few(who, *asked, *known))
            }
            _ if entry.is_none() => {}
            _ if now.delivered_message().is_some() => {
                journal.add_sentence(entry, &say::arrived(who, note))
            }
            _ => journal.add_sentence(entry, &note.to_string()),
        }
        if let Note::Compared(found) = note {
            self.report_conflict(now, id, found, journal);
        }
    }

    fn follow_write(
        &mut self,
        now: &Now<'_>,
        write: &StoredWrite,
        entry: Option<EntryId>,
        journal: &mut Journal,
    ) {
        if write.read == Read::Nothing {
            journal.add_sentence(entry, &say::blind(now.protocol, write.by));
        }
        if write.held.dots.len() > 1 {
            journal.add_sentence(entry, &say::beside_sibling(write));
            journal.complete_task_if(say::CAUSE_CONFLICT, entry.is_some());
        }
        let is_shipment = entry.is_some() && matches!(write.what, WriteKind::Movement(..0));
        let truth = now.world.history().true_stock(now.protocol.opening);
        journal.complete_task_if(say::OVERSELL, is_shipment && truth < 0);
        self.begin(now, entry, Change::Write(write.dot), journal);
    }

    /// Counts new conflicts, and shows for how long one has waited for a person.
    fn follow_siblings(&mut self, now: &Now<'_>, journal: &mut Journal) {
        for (_, note) in now.notes() {
            let held = match note {
                Note::Booked(write) => &write.held,
                Note::Compared(found) => &found.held,
                _ => continue,
            };
            if held.dots.len() > 1 {
                let known = self.siblings.len();
                self.siblings.extend(held.dots.iter().copied());
                self.conflicts += u64::from(self.siblings.len() > known);
            }
        }
        journal.set_count(say::CONFLICTS, self.conflicts, Tone::Warn);
        if !now.protocol.ids().any(|id| awaits_person(now.protocol, now.world, id)) {
            journal.add_sentence(self.undecided.take(), say::DECIDED);
        } else if self.undecided.is_none() {
            self.undecided =
                Some(journal.add_protocol_step(ActionStyle::Notice, say::NEEDS_PERSON));
            journal.add_sentence(self.undecided, say::HOW_TO_DECIDE);
            journal.set_pending(self.undecided, say::UNDECIDED);
        }
    }

    fn explain_fault(&mut self, now: &Now<'_>, fault: &Fault, journal: &mut Journal) {
        let entry = journal.action_entry();
        if let Some(text) = say::fault(now.protocol, fault) {
            journal.add_sentence(entry, text);
        } else if std::mem::replace(&mut self.repair, entry) != entry {
            let held = all_warehouses(now.protocol, now.world).flat_map(|(_, it)| it.record.dots());
            let backlog = Change::Backlog(held.collect());
            if backlog.is_decided(now) {
                journal.add_sentence(entry, say::NOTHING_MISSED);
            } else {
                self.begin(now, entry, backlog, journal);
            }
        }
    }

    /// Tells each open write that lies on one branch of a conflict about the other branch.
    fn report_conflict(
        &mut self,
        now: &Now<'_>,
        id: NodeId,
        found: &Comparison,
        journal: &mut Journal,
    ) {
        let history = now.world.history();
        let pairs = concurrent_pairs(history, found);
        for open in self.open.iter_mut().filter(|it| it.entry.is_some() && !it.has_met_conflict) {
            let Change::Write(dot) = open.change else { continue };
            let mut sides = pairs.iter().flat_map(|(a, b)| [(*a, *b), (*b, *a)]);
            let side = sides.find(|(a, b)| history.is_past(dot, *a) && !history.is_past(dot, *b));
            if let Some((_, other)) = side {
                open.has_met_conflict = true;
                journal.complete_task_if(say::CAUSE_CONFLICT, true);
                journal
                    .add_sentence(open.entry, &say::conflict(now.protocol, id, other, &found.held));
                journal.set_pending(open.entry, say::SPREADING);
            }
        }
    }

    fn close_finished(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let (lesson, history) = (now.protocol, now.world.history());
        for open in self.open.extract_if(.., |open| open.change.is_decided(now)) {
            let wait = now.step.time.since(open.since);
            let is_write = matches!(open.change, Change::Write(_));
            let is_lost = matches!(open.change, Change::Write(dot) if history.is_lost(dot));
            let spread = |what| say::spread(lesson, (wait, what), agreed(now).as_ref());
            let text = match open.change {
                _ if is_lost => say::OVERWRITTEN.to_string(),
                Change::Backlog(dots) if dots.iter().any(|dot| history.is_lost(*dot)) => {
                    say::SOME_OVERWRITTEN.to_string()
                }
                Change::Write(_) => spread(say::THIS_WRITE),
                Change::Backlog(_) => spread(say::BACKLOG),
            };
            journal.add_sentence(open.entry, &text);
            let uses_timestamps = lesson.scheme == Scheme::LastWriterWins;
            journal.complete_task_if(
                say::LOSE_WRITE,
                is_lost && uses_timestamps && open.entry.is_some(),
            );
            if is_write {
                journal.record_request(ScoredRequest { wait, is_bad: is_lost });
            }
        }
    }

    fn report_incidents(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let (lesson, history) = (now.protocol, now.world.history());
        let truth = history.true_stock(lesson.opening);
        if history.losses() > std::mem::replace(&mut self.losses, history.losses()) {
            let cause = now.notes().next().map(|(_, note)| note);
            journal.add_incident(say::WRITE_LOST, say::why_lost(lesson, cause));
        }
        let mut stocks = shown(now).into_iter().filter_map(|(id, it)| Some((id, it.agreed()?)));
        if let Some((id, stock)) = stocks.find(|(_, stock)| *stock < 0 && truth < 0)
            && !std::mem::replace(&mut self.is_oversold, true)
        {
            journal.add_incident(say::OVERSOLD, &say::why_oversold(lesson, id, stock));
        }
        self.is_oversold &= truth < 0;
        if let Some(ShownStock::One(stock)) = agreed(now)
            && have_same_versions(lesson, now.world)
        {
            let error = stock.saturating_sub(truth);
            if error != std::mem::replace(&mut self.error, error) && error != 0 {
                journal.add_incident(say::WRONG_STOCK, &say::why_wrong(lesson, stock, truth));
            }
        }
    }
}

fn score(now: &Now<'_>, journal: &mut Journal) {
    let history = now.world.history();
    let truth = history.true_stock(now.protocol.opening);
    journal.set_score(
        say::TRUE_STOCK,
        Figure::Text(number(truth)),
        if truth < 0 { Tone::Bad } else { Tone::Plain },
    );
    let all: Vec<i64> = shown(now).iter().flat_map(|(_, it)| it.all()).copied().collect();
    let (figure, tone) = match all.iter().min().zip(all.iter().max()) {
        None => (Figure::None, Tone::Plain),
        Some((least, most)) => {
            let is_true = (*least, *most) == (truth, truth);
            (
                Figure::Text(say::range(*least, *most)),
                if is_true { Tone::Plain } else { Tone::Warn },
            )
        }
    };
    journal.set_score(say::SHOWN, figure, tone);
    journal.set_count(say::LOST, history.losses().into(), Tone::Bad);
    let sizes = all_warehouses(now.protocol, now.world).map(|(_, it)| it.record.vector_bytes());
    journal.set_count(say::METADATA, sizes.max().unwrap_or(0), Tone::Plain);
}
