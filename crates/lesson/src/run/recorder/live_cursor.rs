//! Advances a live run: it simulates and records events, carries out the actions of the link, of
//! Traffic and of Chaos when they are due, and writes their entries in the feed.

use super::Recorder;
use crate::lesson::Lesson;
use crate::lesson::story::Moment;
use crate::lesson::text::{capitalize, describe_intervention};
use crate::link::{Complaint, Link};
use crate::live::{
    self, Action, ActionSource, ActionStyle, AnyIntervention, Dice, Due, EntryId, Journal, Play,
    Schedule, Switch,
};
use crate::run::incremental::{retry_until_complete, yield_now};
use crate::run::trace::{self, Record, VerdictStatus};
use sim::fault::Intervention;
use sim::simulation::{RunEndReason, SameTimePriority, Simulation, Step};
use sim::time::{Span, Time};
use sim::world::{Event, Outcome, Status};

/// The simulator's number for the first intervention in `Cursor::posted`. Lower numbers belong to
/// the story's script.
const FIRST_POSTED: u32 = 1 << 24;
const CHAOS_ON: &str =
    "A fault now happens about every {}, and is then repaired. Tasks do not count meanwhile.";
/// The average time between two episodes of Chaos, in milliseconds on the screen.
const CHAOS_GAP_MS: u64 = 20_000;
/// The effects of an episode of Chaos may last this long after its repair, on the screen.
const AFTERMATH_MS: u64 = 10_000;

/// A live run at one time, with everything needed to go on from there.
pub(super) struct Cursor<'l, L: Lesson, P> {
    pub(super) recorder: Recorder<'l, L>,
    pub(super) simulation: Simulation<'l, L>,
    pub(super) schedule: Schedule,
    pub(super) journal: Journal,
    /// Every event and action up to this time has been recorded.
    pub(super) now: Time,
    /// The limit that ended the run.
    pub(super) limit: Option<RunEndReason>,
    observer: P,
    seed: u64,
    /// Number of turns that Traffic and Chaos have taken.
    turns: [u64; 2],
    traffic_version: u8,
    /// For each posted intervention, its index in `Trace::interventions` and its entry in the feed.
    posted: Vec<(Option<u32>, Option<EntryId>)>,
}

impl<'l, L: Lesson, P: Play<L>> Cursor<'l, L, P> {
    pub(super) fn new(recorder: Recorder<'l, L>, simulation: Simulation<'l, L>, seed: u64) -> Self {
        let mut journal = Journal::default();
        journal.add(P::SETUP.opens_at, ActionStyle::Notice, P::setup(recorder.lesson).greeting);
        Cursor {
            recorder,
            simulation,
            schedule: Schedule::default(),
            journal,
            now: Time(0),
            limit: None,
            observer: P::default(),
            seed,
            turns: [0; 2],
            traffic_version: 1,
            posted: Vec::new(),
        }
    }

    /// Returns an independent copy, which reuses the records `past`.
    pub(super) fn fork(&mut self, past: Vec<Record>) -> Self {
        Cursor {
            recorder: self.recorder.fork(past),
            simulation: self.simulation.fork(),
            schedule: self.schedule.clone(),
            journal: self.journal.clone(),
            observer: self.observer.clone(),
            posted: self.posted.clone(),
            ..*self
        }
    }

    /// Takes over the actions of `link`. Returns false if they would change the past.
    pub(super) fn adopt(&mut self, link: &Link) -> bool {
        self.schedule.adopt(link, self.now)
    }

    /// Records everything up to `until`, or up to a limit.
    pub(super) async fn advance(&mut self, until: Time, report: &dyn Fn(Time)) {
        while self.limit.is_none() {
            let due = self.schedule.next_time().filter(|time| *time <= until);
            if (const { L::SIMULATION.is_slow })(self.recorder.lesson) {
                retry_until_complete(|| self.simulation.dry_run_next_step()).await;
            }
            match (self.simulation.step_until(due.unwrap_or(until)), due) {
                (Ok(Some(step)), _) => self.record(step).await,
                (Ok(None), Some(time)) => self.take_action(time),
                (Ok(None), None) => return self.now = until,
                (Err(end), _) => self.limit = Some(end),
            }
            report(self.now);
            yield_now().await;
        }
    }

    async fn record(&mut self, mut step: Step<L>) {
        self.now = step.time;
        let posted = step.intervention.and_then(|number| number.checked_sub(FIRST_POSTED));
        let (listed, entry) = match posted {
            Some(index) => self.posted[index as usize],
            None => {
                (step.intervention, step.intervention.and_then(|_| self.add_script_entry(&step)))
            }
        };
        step.intervention = listed;
        self.journal.begin_step(step.index, step.time, entry);
        if matches!(step.event, Some(Event::Command { .. })) {
            // The command may have waited at a paused node.
            self.journal.clear_pending(entry);
        }
        let (world, envelopes) = (self.simulation.world(), self.simulation.envelopes());
        let moment = Moment { protocol: self.recorder.lesson, world, step: &step, envelopes };
        self.observer.observe(&moment, &mut self.journal);
        for (delay, intervention) in std::mem::take(&mut self.journal.follow_ups) {
            if self.schedule.is_on(Switch::Traffic) {
                self.schedule.generate(step.time.after(delay), ActionSource::Traffic, intervention);
            }
        }
        let (event, outcome) = (step.index, step.applied.outcome);
        self.recorder.record_step(step, &mut self.simulation).await;
        self.complete_feed(event, outcome, entry);
    }

    /// Adds the feed's entry for a `step` that carries out a line of the story's script.
    fn add_script_entry(&mut self, step: &Step<L>) -> Option<EntryId> {
        let intervention = match (step.message_fault, &step.event) {
            (Some((message, message_fault)), _) => {
                Intervention::MessageFault(message, message_fault)
            }
            (_, Some(Event::Command { node, command })) => {
                Intervention::Command(*node, command.clone())
            }
            (_, Some(Event::Fault(fault))) => Intervention::Fault(fault.clone()),
            _ => return None,
        };
        let (style, general) = live::title::<L, P>(&intervention, &self.recorder.builder.cast);
        // A pattern titles a fault by the node's role before it, and the step has already happened.
        let specific = matches!(intervention, Intervention::Command(..))
            .then(|| P::feed_title(self.recorder.lesson, self.simulation.world(), &intervention));
        let title = format!("The story {}.", specific.flatten().unwrap_or(general));
        self.journal.begin_step(step.index, step.time, None);
        Some(self.journal.add(step.time, style, &title))
    }

    /// Adds what the pattern's observer left unsaid about an action or a broken guarantee.
    fn complete_feed(&mut self, event: u32, outcome: Outcome, entry: Option<EntryId>) {
        if let Some(entry) = entry.filter(|entry| !self.journal.has_outcome(*entry)) {
            let notes = &self.recorder.builder.records[event as usize].notes;
            match (outcome, notes.first()) {
                (Outcome::NoEffect(why) | Outcome::Lost(why), _) => {
                    self.journal.add_sentence(entry, &format!("It had no effect: {why}."));
                }
                (Outcome::TookEffect, Some(note)) => self.journal.add_sentence(entry, &note.text),
                (Outcome::TookEffect, None) => {}
            }
        }
        for verdict in &self.recorder.monitor.verdicts {
            if let VerdictStatus::Broken(at, why) = &verdict.status
                && *at == event
                && !self.journal.has_incident()
            {
                let sentence = |text: &str| format!("{}.", capitalize(text.trim_end_matches('.')));
                let headline = const { L::TABLES.statements }.violation_headline(verdict);
                return self.journal.add_incident(&sentence(&headline), &sentence(why));
            }
        }
    }

    fn take_action(&mut self, time: Time) {
        self.now = time;
        match self.schedule.take(time) {
            Some(Due::Turn(switch)) => self.take_turn(switch),
            Some(Due::Generated(ActionSource::Traffic, _))
                if !self.schedule.is_on(Switch::Traffic) => {}
            Some(Due::Generated(source, intervention)) => {
                if let Err(why) = self.carry_out(source, None, &intervention) {
                    let builder = &mut self.recorder.builder;
                    builder
                        .complaints
                        .push(Complaint::new(&intervention.text_at(time, &builder.cast), &why));
                }
            }
            Some(Due::Listed(index, whole)) => {
                let (source, builder) =
                    (trace::InterventionSource::Link(index), &self.recorder.builder);
                let listed = builder.interventions.len() as u32;
                let intervention = AnyIntervention::parse_live(
                    &self.recorder.lesson.commands(),
                    &builder.cast,
                    &whole,
                );
                match intervention.and_then(|(_, intervention)| {
                    self.carry_out(ActionSource::Learner, Some(listed), &intervention)
                }) {
                    Ok(text) => {
                        self.recorder.builder.add_intervention(source, text, Some(time));
                    }
                    Err(why) => self.recorder.builder.add_invalid(source, &whole, why),
                }
            }
            None => {}
        }
    }

    fn take_turn(&mut self, switch: Switch) {
        let (lesson, world) = (self.recorder.lesson, self.simulation.world());
        let mut dice = Dice::new(self.seed, switch as u64, self.turns[switch as usize]);
        self.turns[switch as usize] += 1;
        let (source, gap_ms, actions) = match switch {
            Switch::Traffic => {
                let requests = match self.traffic_version {
                    1 => self.observer.first_traffic(lesson, world, &mut dice),
                    _ => self.observer.traffic(lesson, world, &mut dice),
                };
                let gap_ms =
                    P::SETUP.traffic_interval_and_text.map_or(1, |(seconds, _)| seconds.max(1))
                        * 1_000;
                (
                    ActionSource::Traffic,
                    gap_ms,
                    requests.into_iter().map(|it| (Span(0), it)).collect(),
                )
            }
            Switch::Chaos => (
                ActionSource::Chaos,
                dice.between(15_000, 25_000),
                P::chaos_episode(lesson, world, &mut dice),
            ),
        };
        for (delay, intervention) in actions {
            if source == ActionSource::Chaos {
                let end = self.now.after(delay).after(P::SETUP.span_of_screen_ms(AFTERMATH_MS));
                self.journal.chaos_until = self.journal.chaos_until.max(end);
            }
            self.schedule.generate(self.now.after(delay), source, intervention);
        }
        self.schedule.set_turn(switch, Some(self.now.after(P::SETUP.span_of_screen_ms(gap_ms))));
    }

    /// Carries out an action, and returns its description for the list of interventions.
    fn carry_out(
        &mut self,
        by: ActionSource,
        listed: Option<u32>,
        any: &AnyIntervention,
    ) -> Result<String, String> {
        let (lesson, world) = (self.recorder.lesson, self.simulation.world());
        let cast = &self.recorder.builder.cast;
        match Action::read::<P>(lesson, cast, world, any)? {
            Action::One(intervention) => {
                let (style, general) = live::title::<L, P>(&intervention, cast);
                let title = P::feed_title(lesson, world, &intervention).unwrap_or(general);
                let description = describe_intervention(&intervention, cast);
                let paused = match &intervention {
                    Intervention::Command(node, _)
                        if world.slot(*node).status == Status::Paused =>
                    {
                        Some(format!(
                            "{} is paused. Waiting",
                            cast[node.index()].machine(L::devices_by_node_kind())
                        ))
                    }
                    _ => None,
                };
                let entry = self.add_entry(by, style, &title);
                if let Some(state) = paused {
                    self.journal.set_pending(entry, &state);
                }
                self.post(intervention, listed, entry);
                Ok(description)
            }
            Action::Repair(all) => {
                let lasting = live::lasting_faults::<L, P>(lesson, cast, world);
                let resets = live::hardware_resets(world, &self.recorder.builder.clock_history);
                let all = resets.into_iter().map(Intervention::Fault).chain(all);
                let entry = self.add_entry(by, ActionStyle::Repair, live::repair_title(&lasting));
                lasting.iter().for_each(|fault| self.journal.add_sentence(entry, fault));
                all.for_each(|intervention| self.post(intervention, listed, entry));
                Ok("Everything is repaired".to_string())
            }
            Action::Switch(switch, version) => Ok(self.set_switch(switch, version)),
            Action::NoTarget(role) => {
                let entry =
                    self.add_entry(by, ActionStyle::Notice, &format!("aimed at the {role}"));
                self.journal.add_sentence(
                    entry,
                    &format!("Nothing happened, because there was no {role}."),
                );
                Ok(format!("There is no {role} to act on"))
            }
        }
    }

    fn set_switch(&mut self, switch: Switch, version: Option<u8>) -> String {
        let (name, first_ms, gap_ms, about) = match switch {
            Switch::Traffic => {
                self.traffic_version = version.unwrap_or(self.traffic_version);
                let (gap_s, about) =
                    P::setup(self.recorder.lesson).traffic_interval_and_text.unwrap_or_default();
                let first = P::FIRST_TRAFFIC.filter(|_| self.traffic_version == 1);
                ("Traffic", 300, gap_s * 1_000, first.unwrap_or(about))
            }
            Switch::Chaos => ("Chaos", 2_000, CHAOS_GAP_MS, CHAOS_ON),
        };
        let about = about.replace("{}", &live::duration(P::SETUP.span_of_screen_ms(gap_ms)));
        let is_on = version.is_some();
        let state = if is_on { "on" } else { "off" };
        let entry = self.add_entry(
            ActionSource::Learner,
            ActionStyle::Notice,
            &format!("turned {name} {state}"),
        );
        self.journal.add_sentence(entry.filter(|_| is_on), &about);
        self.schedule
            .set_turn(switch, is_on.then(|| self.now.after(P::SETUP.span_of_screen_ms(first_ms))));
        let switches = [Switch::Traffic, Switch::Chaos].map(|it| self.schedule.is_on(it));
        self.journal.switches.push((self.now, switches));
        format!("{name} is turned {state}")
    }

    fn add_entry(&mut self, by: ActionSource, style: ActionStyle, title: &str) -> Option<EntryId> {
        self.journal.add_action(by, self.now, style, title)
    }

    fn post(&mut self, intervention: Intervention<L>, listed: Option<u32>, entry: Option<EntryId>) {
        let number = FIRST_POSTED + self.posted.len() as u32;
        if let Some(index) = listed {
            self.recorder.replay.plan(index, &intervention);
        }
        self.posted.push((listed, entry));
        self.simulation.schedule_intervention(
            (self.now, SameTimePriority::User),
            intervention,
            number,
            None,
        );
    }
}
