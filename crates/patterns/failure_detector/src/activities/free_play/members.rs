//! Writes the feed and the scoreboard of a live SWIM run. Follows each member that has crashed, is
//! paused or is cut off, until the group declares it dead or lists it as alive again.

use super::connections::Connection;
use super::{Now, goals, record_detection};
use crate::engine::message;
use crate::engine::protocol::Node;
use crate::engine::swim::member::Phase;
use crate::engine::swim::member_status::State;
use crate::engine::swim::{Member, Note, Source};
use crate::text::swim::member;
use lesson::Tone;
use lesson::live::{EntryId, Figure, Journal, TryThisTask, duration};
use sim::{Event, Fault, NodeId, Outcome, Time};

#[derive(Copy, Clone, PartialEq, Eq)]
enum Kind {
    Crash,
    Pause,
    Cut,
    Join,
}

/// An action whose outcome is still open.
#[derive(Clone)]
struct Case {
    entry: Option<EntryId>,
    member: NodeId,
    kind: Kind,
    since: Time,
    is_suspected: bool,
    /// The time at which the pause or the cut ended.
    repaired: Option<Time>,
}

/// The open cases, and the totals of the group's mistakes.
#[derive(Clone, Default)]
pub(super) struct Members {
    cases: Vec<Case>,
    connections: Vec<Connection>,
    false_deaths: u32,
    needless: u32,
    /// Number of messages so far, and number of those that the network has duplicated.
    messages: (usize, usize),
    /// The tasks that the current step completes.
    done: Vec<TryThisTask>,
}

impl Members {
    /// Observes a step, and returns the tasks that it completes.
    pub(super) fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) -> Vec<TryThisTask> {
        if now.step.index == 0 {
            let (members, period) = (now.protocol.swim.members, duration(now.protocol.swim.period));
            let text =
                format!("{members} members check on each other once per period of {period}.");
            journal.add_sentence(Journal::GREETING, &text);
            let others = u32::from(members) - 2;
            if now.protocol.swim.k > others {
                let text =
                    format!("In a group of this size, at most {others} can ping indirectly.");
                journal.add_sentence(Journal::GREETING, &text);
            }
        }
        if let (Some(Event::Fault(fault)), Outcome::TookEffect) =
            (&now.step.event, now.step.applied.outcome)
        {
            self.on_fault(now, fault, journal);
        }
        if let Some(id) = now.step.applied.crashed {
            self.begin(now, id, Kind::Crash, journal);
        }
        for (by, note) in now.notes() {
            if let message::Note::Swim(note) = note {
                self.on_note(now, by, note, journal);
            }
        }
        if let Some((id, message::Command::Join)) = now.command()
            && now.step.applied.outcome == Outcome::TookEffect
            && now.notes().all(|(_, note)| *note != message::Note::Swim(Note::Idle))
        {
            self.begin_join(now, id, journal);
        }
        self.connections.retain_mut(|it| it.follow(now, journal));
        self.score(now, journal);
        std::mem::take(&mut self.done)
    }

    fn score(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let history = &now.world.history().swim;
        self.false_deaths = history.false_deaths;
        journal.set_count(goals::SUSPICIONS, history.suspicions.into(), Tone::Warn);
        journal.set_count(goals::FALSE_ALARMS, self.false_deaths.into(), Tone::Bad);
        journal.set_count(goals::NEEDLESS, self.needless.into(), Tone::Bad);
        let (seen, copies) = self.messages;
        let copies =
            copies + now.envelopes[seen..].iter().filter(|it| it.copy_of.is_some()).count();
        self.messages = (now.envelopes.len(), copies);
        let sent = (now.envelopes.len() - copies) as u64;
        if let Some(tenths) = (sent * 10 + history.periods / 2).checked_div(history.periods) {
            let text = format!("{}.{} each", tenths / 10, tenths % 10);
            journal.set_score(goals::LOAD, Figure::Text(text), Tone::Plain);
        }
    }

    /// Opens a case for the current action, and closes the member's earlier ones.
    fn begin(&mut self, now: &Now<'_>, member: NodeId, kind: Kind, journal: &mut Journal) {
        for case in self.close(member, |_| true) {
            let text = match case.kind {
                Kind::Crash => "It restarted before it was declared dead.",
                Kind::Pause | Kind::Cut | Kind::Join => {
                    "Another fault came before the group had decided."
                }
            };
            journal.add_sentence(case.entry, text);
        }
        let (entry, since) = (journal.action_entry(), now.step.time);
        if kind != Kind::Join && is_written_off(now, member) {
            return journal.add_sentence(entry, "Most members already list it as dead or gone.");
        }
        journal.set_pending(entry, if kind == Kind::Join { "Joining" } else { "Not suspected" });
        self.cases.push(Case { entry, member, kind, since, is_suspected: false, repaired: None });
    }

    fn begin_join(&mut self, now: &Now<'_>, id: NodeId, journal: &mut Journal) {
        self.begin(now, id, Kind::Join, journal);
        // All-to-all heartbeats have no join protocol.
        if state(now, id).is_some_and(|it| it.phase == Phase::In) {
            self.finish_join(id, "sends heartbeats again", journal);
        }
    }

    fn finish_join(&mut self, id: NodeId, outcome: &str, journal: &mut Journal) {
        for case in self.close(id, |case| case.kind == Kind::Join) {
            journal.add_sentence(case.entry, &format!("{} {outcome}.", member(id)));
        }
    }

    fn close(&mut self, member: NodeId, selects: impl Fn(&Case) -> bool) -> Vec<Case> {
        self.cases.extract_if(.., |case| case.member == member && selects(case)).collect()
    }

    fn on_fault(&mut self, now: &Now<'_>, fault: &Fault, journal: &mut Journal) {
        let mut repair = |selects: &dyn Fn(&Case) -> bool| {
            for case in self.cases.iter_mut().filter(|case| selects(case)) {
                case.repaired.get_or_insert(now.step.time);
            }
        };
        let text = match fault {
            Fault::Crash(id) => return self.begin(now, *id, Kind::Crash, journal),
            Fault::Pause(id) => return self.begin(now, *id, Kind::Pause, journal),
            Fault::Restart(id) => return self.begin_join(now, *id, journal),
            Fault::Cut(pairs) if pairs.len() == 1 => {
                return self.connections.extend(Connection::begin(now, pairs[0], journal));
            }
            Fault::Cut(pairs) => {
                let others = usize::from(now.protocol.swim.members) - 1;
                let cuts = |id: &NodeId| pairs.iter().filter(|pair| pair.0 == *id).count();
                match now.world.nodes().map(|(id, _)| id).find(|id| cuts(id) == others) {
                    Some(id) if now.world.is_up(id) => {
                        return self.begin(now, id, Kind::Cut, journal);
                    }
                    _ => "Messages across the cut are lost.",
                }
            }
            Fault::Resume(id) => {
                repair(&|case| case.member == *id && case.kind == Kind::Pause);
                &format!("{} continues where it stopped.", member(*id))
            }
            Fault::Heal => {
                repair(&|case| case.kind == Kind::Cut);
                "Messages get through again."
            }
            Fault::CrashAfter(..) => "It keeps running until then.",
            Fault::Clock(..) => "Each member measures its timeouts on its own clock.",
            Fault::Disk(..) => "A member waits for its disk only when it starts a new instance.",
        };
        journal.add_sentence(journal.action_entry(), text);
    }

    fn on_note(&mut self, now: &Now<'_>, by: NodeId, note: &Note, journal: &mut Journal) {
        match note {
            Note::Learns { about, is, from: Source::Silence | Source::Unrefuted(_), .. } => {
                if is.state == State::Dead {
                    self.on_death(now, by, *about, journal);
                } else {
                    self.on_suspicion(now, by, *about, journal);
                }
            }
            Note::Misses { about, .. } => self.on_death(now, by, *about, journal),
            Note::Probes { .. } | Note::Beats { .. } => self.close_if_trusted(now, by, journal),
            Note::Joined { .. } => self.finish_join(by, "is back in the group", journal),
            Note::Founds => {
                self.finish_join(by, "got no answer, so it starts a new group", journal);
            }
            Note::Leaves { .. } => {
                self.close(by, |_| true).iter().for_each(|case| journal.clear_pending(case.entry));
            }
            Note::Begins { .. } if state(now, by).is_some_and(|it| it.phase == Phase::In) => {
                self.needless += 1;
                self.done.push(goals::RESTART);
                let text =
                    format!("{} was declared dead, so it starts a new instance.", member(by));
                journal.add_incident("A live member had to restart.", &text);
            }
            _ => {}
        }
    }

    fn on_suspicion(&mut self, now: &Now<'_>, by: NodeId, about: NodeId, journal: &mut Journal) {
        let is_explained = self.cases.iter().any(|it| it.member == about && it.kind != Kind::Join)
            || self.connections.iter().any(|it| it.covers(by, about));
        if !is_explained && now.world.is_up(about) {
            let text = format!("{} got no ack from {} in time.", member(by), member(about));
            journal.add_incident("A live member was suspected.", &text);
        }
        let is_first = |case: &&mut Case| {
            case.member == about && case.kind != Kind::Join && !case.is_suspected
        };
        for case in self.cases.iter_mut().filter(is_first) {
            case.is_suspected = true;
            let after = duration(now.step.time.since(case.since));
            journal
                .add_sentence(case.entry, &format!("{} suspected it after {after}.", member(by)));
            journal.set_pending(case.entry, "Suspected");
        }
    }

    fn on_death(&mut self, now: &Now<'_>, by: NodeId, about: NodeId, journal: &mut Journal) {
        let cases = self.close(about, |case| case.kind != Kind::Join);
        for case in &cases {
            let after = now.step.time.since(case.since);
            let text = format!("{} declared it dead after {}.", member(by), duration(after));
            if case.kind == Kind::Crash {
                self.done.push(record_detection(after, journal));
                journal.add_sentence(case.entry, &text);
            } else {
                journal.add_sentence(case.entry, &format!("False alarm: {text}"));
            }
        }
        if now.world.history().swim.false_deaths > self.false_deaths && cases.is_empty() {
            let text = format!("{} did not hear from {} in time.", member(by), member(about));
            journal.add_incident("A live member was declared dead.", &text);
        }
    }

    /// Closes the case of a repaired member once the probes that it missed have ended, and no
    /// running member suspects it.
    fn close_if_trusted(&mut self, now: &Now<'_>, id: NodeId, journal: &mut Journal) {
        let period = now.protocol.swim.period;
        let trusts = |other: NodeId| {
            let status = state(now, other).and_then(|it| it.roster.get(&id));
            !now.world.is_up(other) || status.is_none_or(|it| it.state != State::Suspect)
        };
        let is_over = |case: &Case| {
            case.repaired.is_some_and(|at| now.step.time.since(at) >= period)
                && now.world.nodes().all(|(other, _)| trusts(other))
        };
        for case in self.close(id, is_over) {
            journal.add_sentence(case.entry, "It was back in time, so no member declared it dead.");
            self.done.extend((case.kind == Kind::Pause).then_some(goals::RIDE_OUT));
        }
    }
}

/// Whether most running members list `id` as dead or as having left.
fn is_written_off(now: &Now<'_>, id: NodeId) -> bool {
    let running = now.world.nodes().filter(|(other, _)| now.world.is_up(*other));
    let views = running.filter_map(|(other, _)| state(now, other)?.roster.get(&id));
    views.map(|status| if status.is_living() { -1 } else { 1 }).sum::<i32>() > 0
}

fn state<'m>(now: &Now<'m>, id: NodeId) -> Option<&'m Member> {
    match now.world.node(id) {
        Node::Member(member) => Some(member),
        _ => None,
    }
}
