//! Writes the feed and the scoreboard of a live run with a φ monitor. Follows each fault of a
//! service until the monitor has reacted and the service's clients get answers again.

use super::{Now, goals, record_detection};
use crate::Action;
use crate::checks::history::{ServiceHistory, Truth};
use crate::engine::message::{
    FIRST, GATEWAY, Level, LinkQuality, MONITOR, Note, ORCHESTRATOR, Site, name,
};
use lesson::Tone;
use lesson::live::{EntryId, Figure, Journal, TryThisTask, duration};
use sim::{Event, Fault, NodeId, Outcome, Span, Time};

/// An action whose outcome is still open.
#[derive(Clone)]
struct Case {
    entry: EntryId,
    service: NodeId,
    stage: Stage,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Stage {
    /// The service has crashed, and the monitor does not suspect it yet.
    Undetected,
    /// The service's clients have had no answers since this time.
    Unserved(Time),
    /// The service was paused after it sent the heartbeat with these numbers.
    Paused((u32, u32)),
    /// The service's connection is slow, jittery or cut.
    Disturbed,
    /// The service is wrongly suspected, and is about to be restarted.
    Accused,
    Starting,
}

/// The open cases, and the totals of the monitor's alerts and mistakes.
#[derive(Clone, Default)]
pub(super) struct Services {
    cases: Vec<Case>,
    alerts: u32,
    false_alarms: u32,
    needless: u32,
    /// The tasks that the current step completes.
    done: Vec<TryThisTask>,
}

impl Services {
    /// Observes a step, and returns the tasks that it completes.
    pub(super) fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) -> Vec<TryThisTask> {
        if now.step.index == 0 {
            let interval = duration(now.protocol.heartbeat);
            let text = format!("Each service sends the monitor a heartbeat every {interval}.");
            journal.add_sentence(Journal::GREETING, &text);
        }
        if let (Some(Event::Fault(fault)), Outcome::TookEffect) =
            (&now.step.event, now.step.applied.outcome)
        {
            self.on_fault(now, fault, journal);
        }
        if let Some(service) = now.step.applied.crashed.filter(|id| id.0 >= FIRST) {
            self.begin(now, service, Stage::Undetected, journal);
        }
        for (by, note) in now.notes() {
            if by == MONITOR {
                self.on_monitor_note(now, note, journal);
            } else if by.0 >= FIRST {
                self.on_service_note(now, by, note, journal);
            }
        }
        self.cases.retain_mut(|case| case.follow_crash(now, journal));
        journal.set_count(goals::ALERTS, self.alerts.into(), Tone::Warn);
        journal.set_count(goals::FALSE_ALARMS, self.false_alarms.into(), Tone::Bad);
        journal.set_count(goals::NEEDLESS, self.needless.into(), Tone::Bad);
        score_answers(now, journal);
        std::mem::take(&mut self.done)
    }

    /// Opens a case for the current action. A crash or a pause ends the service's earlier cases,
    /// except those that follow a crash.
    fn begin(&mut self, now: &Now<'_>, service: NodeId, stage: Stage, journal: &mut Journal) {
        if matches!(stage, Stage::Undetected | Stage::Paused(_)) {
            let is_obsolete = |stage| match stage {
                Stage::Paused(_) | Stage::Starting | Stage::Accused => true,
                Stage::Undetected | Stage::Unserved(_) | Stage::Disturbed => false,
            };
            self.close(service, is_obsolete)
                .into_iter()
                .for_each(|entry| journal.clear_pending(entry));
        }
        match stage {
            Stage::Undetected => {
                tell_limit(now, service, journal);
                journal.set_pending(journal.action_entry(), "Not suspected");
            }
            Stage::Paused(_) => {
                journal
                    .add_sentence(journal.action_entry(), "It is alive, but its heartbeats stop.");
                tell_limit(now, service, journal);
                journal.set_pending(journal.action_entry(), "No new heartbeat");
            }
            Stage::Starting => {
                let text = format!("A new instance of {} starts.", name(service));
                journal.add_sentence(journal.action_entry(), &text);
                journal.set_pending(journal.action_entry(), "Starting");
            }
            Stage::Unserved(_) | Stage::Disturbed | Stage::Accused => {}
        }
        self.cases.extend(journal.action_entry().map(|entry| Case { entry, service, stage }));
    }

    /// Closes the service's cases in the selected stages, and returns their entries.
    fn close(&mut self, service: NodeId, selects: impl Fn(Stage) -> bool) -> Vec<EntryId> {
        let closed = self.cases.extract_if(.., |it| it.service == service && selects(it.stage));
        closed.map(|case| case.entry).collect()
    }

    fn on_fault(&mut self, now: &Now<'_>, fault: &Fault, journal: &mut Journal) {
        let text = match *fault {
            Fault::Crash(id) if id.0 >= FIRST => {
                return self.begin(now, id, Stage::Undetected, journal);
            }
            Fault::Pause(id) if id.0 >= FIRST => return self.begin_pause(now, id, journal),
            Fault::Restart(id) if id.0 >= FIRST => return,
            Fault::Crash(id) | Fault::Pause(id) => match id {
                MONITOR => "No crash can be detected until the monitor is back.",
                GATEWAY => "No client gets an answer until the gateway is back.",
                ORCHESTRATOR => "No suspected service is replaced until the orchestrator is back.",
                _ => "Traffic cannot fail over until the standby is back.",
            },
            Fault::Restart(MONITOR) => "It has forgotten the heartbeats, and learns the gaps anew.",
            Fault::Restart(_) | Fault::Resume(_) => "It continues where it stopped.",
            Fault::Cut(ref pairs) => {
                let mut unheard =
                    now.protocol.watched().filter(|id| pairs.contains(&(*id, MONITOR)));
                match unheard.next() {
                    Some(service) => {
                        self.begin(now, service, Stage::Disturbed, journal);
                        "Heartbeats across the cut are lost, which looks like a crash."
                    }
                    None => "Messages across the cut are lost.",
                }
            }
            Fault::Heal => {
                self.forget_repaired_connections(now);
                "Messages get through again."
            }
            Fault::CrashAfter(..) => "It keeps running until then.",
            Fault::Clock(..) => "The monitor measures each silence on its own clock.",
            Fault::Disk(..) => "No node in this run waits for its disk.",
        };
        journal.add_sentence(journal.action_entry(), text);
    }

    fn begin_pause(&mut self, now: &Now<'_>, id: NodeId, journal: &mut Journal) {
        let Some(service) = now.world.node(id).service() else { return };
        if now.world.history().is_dead(id) {
            return journal
                .add_sentence(journal.action_entry(), "Its process has already crashed.");
        }
        self.begin(now, id, Stage::Paused((service.generation, service.beats)), journal);
    }

    fn forget_repaired_connections(&mut self, now: &Now<'_>) {
        self.cases.retain(|case| {
            let service = now.world.node(case.service).service();
            let is_calm = service.is_some_and(|it| it.weather == LinkQuality::Calm);
            case.stage != Stage::Disturbed
                || !is_calm
                || !now.world.is_link_intact(case.service, MONITOR)
        });
    }

    fn on_service_note(&mut self, now: &Now<'_>, id: NodeId, note: &Note, journal: &mut Journal) {
        match note {
            Note::Stopped => self.begin(now, id, Stage::Undetected, journal),
            Note::Collecting { .. } => self.begin_pause(now, id, journal),
            Note::Link { weather: LinkQuality::Calm } => {
                self.forget_repaired_connections(now);
                let text = format!("The heartbeats of {} have their normal delay again.", name(id));
                journal.add_sentence(journal.action_entry(), &text);
            }
            Note::Link { weather } => {
                let text = if *weather == LinkQuality::Slow {
                    format!("Each heartbeat takes {} longer.", duration(now.protocol.slow))
                } else {
                    let mean = duration(now.protocol.jitter);
                    format!("Each heartbeat gets a random extra delay, {mean} on average.")
                };
                journal.add_sentence(journal.action_entry(), &text);
                self.begin(now, id, Stage::Disturbed, journal);
            }
            Note::Starting { .. } => {
                let needless = now.world.history().accounts.values().map(|it| it.needless).sum();
                if std::mem::replace(&mut self.needless, needless) < needless {
                    self.done.push(goals::RESTART);
                    let is_cause = |stage| matches!(stage, Stage::Accused | Stage::Paused(_));
                    let text = format!("The orchestrator restarted {} needlessly.", name(id));
                    report(
                        &self.close(id, is_cause),
                        "A live service was restarted.",
                        &text,
                        journal,
                    );
                }
                self.begin(now, id, Stage::Starting, journal);
            }
            Note::Started { .. } => {
                for entry in self.close(id, |stage| stage == Stage::Starting) {
                    journal.add_sentence(entry, &format!("{} is running again.", name(id)));
                }
            }
            _ => {}
        }
    }

    fn on_monitor_note(&mut self, now: &Now<'_>, note: &Note, journal: &mut Journal) {
        match *note {
            Note::Alerted { service, silence, .. } => self.on_alert(now, service, silence, journal),
            Note::Suspected { service, silence, .. } => {
                let Some(account) = account(now, service) else { return };
                if account.suspicions.last().is_some_and(|it| it.truth == Truth::Wrong) {
                    return self.on_false_alarm(now, service, silence, journal);
                }
                let found = account.failures.last().filter(|it| it.found == Some(now.step.time));
                if let Some(failure) = found {
                    self.done.push(record_detection(now.step.time.since(failure.at), journal));
                }
            }
            Note::Heard { service, newest, was, .. } => {
                let is_over = |stage| matches!(stage, Stage::Paused(last) if last < newest);
                for entry in self.close(service, is_over) {
                    let text = match was {
                        Level::Trusted => {
                            self.done.push(goals::RIDE_OUT);
                            "Its next heartbeat came before the monitor suspected it."
                        }
                        Level::Alerted => "Its next heartbeat came, so the alert was needless.",
                        Level::Suspected => "The monitor hears it again.",
                    };
                    journal.add_sentence(entry, text);
                }
            }
            _ => {}
        }
    }

    fn on_alert(&mut self, now: &Now<'_>, service: NodeId, silence: Span, feed: &mut Journal) {
        self.alerts += 1;
        let is_silent = |case: &&Case| {
            case.service == service && matches!(case.stage, Stage::Undetected | Stage::Paused(_))
        };
        let entries: Vec<EntryId> =
            self.cases.iter().filter(is_silent).map(|it| it.entry).collect();
        let silence = duration(silence);
        for entry in &entries {
            feed.add_sentence(
                *entry,
                &format!("The on-call team was alerted after {silence} of silence."),
            );
            feed.set_pending(*entry, "Alerted, but not suspected");
        }
        // With equal thresholds, the suspicion follows at once and is reported instead.
        if entries.is_empty() && now.protocol.alert < now.protocol.phi {
            let text = format!("{} was silent for {silence}.", name(service));
            feed.add_incident("The on-call team was alerted.", &text);
        }
    }

    fn on_false_alarm(
        &mut self,
        now: &Now<'_>,
        service: NodeId,
        silence: Span,
        feed: &mut Journal,
    ) {
        self.false_alarms += 1;
        let entries = self.close(service, |it| matches!(it, Stage::Paused(_) | Stage::Disturbed));
        let (name, waited) = (name(service), duration(silence));
        let mut text =
            format!("False alarm: the monitor suspected {name} after {waited} of silence.");
        if silence <= now.protocol.heartbeat {
            let interval = duration(now.protocol.heartbeat);
            text += &format!(" Even a healthy service sends a heartbeat only every {interval}.");
        }
        report(&entries, "A live service was suspected.", &text, feed);
        if now.protocol.action != Action::Alert {
            let accused = |entry| Case { entry, service, stage: Stage::Accused };
            self.cases.extend(entries.into_iter().map(accused));
        }
    }
}

impl Case {
    /// Advances the case of a crash, and returns whether the case stays open.
    fn follow_crash(&mut self, now: &Now<'_>, journal: &mut Journal) -> bool {
        let Some(account) = account(now, self.service) else { return true };
        if let (Stage::Undetected, Some(failure)) = (self.stage, account.failures.last()) {
            let text = match (failure.found, failure.ended) {
                (None, None) => return true,
                (None, Some(_)) => "It was back before the monitor suspected it.".to_string(),
                (Some(at), _) if at == failure.at || journal.action_entry() == Some(self.entry) => {
                    "The monitor already suspects it.".to_string()
                }
                (Some(at), _) => {
                    let Some(evidence) = &account.convicted else { return true };
                    let [silence, wait] = [evidence.silence, at.since(failure.at)].map(duration);
                    let after = format!("{silence} of silence, {wait} after the crash");
                    format!("The monitor suspected it after {after}.")
                }
            };
            journal.add_sentence(self.entry, &text);
            let Some(since) = account.down else { return false };
            journal.set_pending_since(self.entry, "Clients without answers", since);
            self.stage = Stage::Unserved(since);
        }
        let (Stage::Unserved(since), None) = (self.stage, account.down) else { return true };
        let server = match account.site {
            Site::Own => "it was running again",
            Site::Standby => "the standby took over",
        };
        let waited = duration(now.step.time.since(since));
        journal.add_sentence(self.entry, &format!("Its clients waited {waited}, until {server}."));
        false
    }
}

/// Tells under the current action how long `service` may be silent.
fn tell_limit(now: &Now<'_>, service: NodeId, journal: &mut Journal) {
    let monitor = now.world.node(MONITOR).monitor().filter(|_| now.world.is_up(MONITOR));
    let watch = monitor.and_then(|it| it.watches.get(&service));
    if let Some(watch) = watch.filter(|it| it.level != Level::Suspected) {
        let limit = duration(now.protocol.crossing(&watch.gaps, now.protocol.threshold()));
        let text = format!("The monitor allows about {limit} between two heartbeats.");
        journal.add_sentence(journal.action_entry(), &text);
    }
}

fn account<'m>(now: &Now<'m>, service: NodeId) -> Option<&'m ServiceHistory> {
    now.world.history().accounts.get(&service)
}

/// Tells `text` under each of `entries`, or as an incident if there is none.
fn report(entries: &[EntryId], incident: &str, text: &str, journal: &mut Journal) {
    entries.iter().for_each(|entry| journal.add_sentence(*entry, text));
    if entries.is_empty() {
        journal.add_incident(incident, text);
    }
}

/// Sets the share of answered requests. Requests arrive at a constant rate, so this is the share of
/// time in which the services' clients were served.
fn score_answers(now: &Now<'_>, journal: &mut Journal) {
    let (time, accounts) = (now.step.time, &now.world.history().accounts);
    let total = (time.0 * u64::from(now.protocol.services)).max(1);
    let unserved: u64 = accounts.values().map(|account| account.unserved(time).0).sum();
    let text = match total.saturating_sub(unserved) * 1_000 / total {
        1_000 => "100%".to_string(),
        permille => format!("{}.{}%", permille / 10, permille % 10),
    };
    let is_failing = accounts.values().any(|account| account.down.is_some());
    let tone = if is_failing { Tone::Warn } else { Tone::Plain };
    journal.set_score(goals::ANSWERED, Figure::Text(text), tone);
}
