//! Free play: the doctors' buttons and clicks, Traffic and Chaos, and the observer that writes the
//! feed and the scoreboard. The sentences of the feed are in `wording.rs`.

pub(crate) mod wording;

use crate::Quorum;
use crate::checks::completeness;
use crate::checks::history::{self, Entry, Read};
use crate::engine::algorithm::Line;
use crate::engine::chart::{self, ChartEntry, KINDS};
use crate::engine::message::{Command, Message, Note, OpKind};
use crate::engine::record::{Copy, INITIAL_VALUE, Version, clinic, letter};
use crate::text::{ENTRIES, chart_is_full};
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, EntryId, Figure, Journal, Play,
    ScoreSpec, ScoredRequest, Setup, Target, TryThisTask, fault_and_repair, with_partition,
};
use lesson::{Arg, Moment, Shot, Tone};
use sim::{
    Event, Fault, Intervention, NodeId, OpId, Outcome, SortedMap, SortedSet, Span, Status, Time,
    World,
};
use std::ops::Range;

/// The allergies with which Traffic replaces the chart, in turn, until an entry is added.
const ALLERGIES: [&str; 7] = ["penicillin", "latex", "aspirin", "pollen", "iodine", "soy", "sulfa"];
/// The labels of the controls that add an entry, for each of `KINDS`.
const ADD_LABELS: [&str; 4] =
    ["Record an allergy", "Add to the history", "Add a lab result", "Prescribe a drug"];
/// The role of the writer's clinic for a `write` that keeps the entries that she has seen.
const DOCTOR: &str = "doctor";
const READ: AnyIntervention = AnyIntervention::Command(Target::role("reader"), "read", Vec::new());

const TASK_TWO_DOWN: TryThisTask = TryThisTask {
    id: "two-down",
    title: "Read the chart with two clinics down",
    hint: "Crash two clinics, then read the chart. At least R clinics must still be running.",
};
const TASK_OUTDATED: TryThisTask = TryThisTask {
    id: "outdated",
    title: "Show a doctor an outdated chart",
    hint: "With N = 5, R = 1 and W = 3, split the network. Record an allergy, wait until it is \
           saved, then read.",
};
const TASK_FAILED_WRITE: TryThisTask = TryThisTask {
    id: "failed-write",
    title: "Make a write fail",
    hint: "Crash clinics until fewer than W are running. Then record an allergy, and wait for the \
           timeout.",
};

const OUTDATED: ScoreSpec = ScoreSpec { id: "outdated", label: "Outdated reads" };
const LOST: ScoreSpec = ScoreSpec { id: "lost", label: "Lost entries" };
const FAILED: ScoreSpec = ScoreSpec { id: "failed", label: "Failed requests" };
const READ_WAIT: ScoreSpec = ScoreSpec { id: "read-wait", label: "Typical read" };
const READS_SURVIVE: ScoreSpec = ScoreSpec { id: "reads-survive", label: "Reads survive" };
const WRITES_SURVIVE: ScoreSpec = ScoreSpec { id: "writes-survive", label: "Writes survive" };

/// A request that has no outcome yet.
#[derive(Clone, Default)]
struct OpenRequest {
    /// Its entry in the feed. Traffic's requests have none.
    entry: Option<EntryId>,
    /// The sender of the first ACK for each replica.
    senders: SortedMap<NodeId, NodeId>,
}

/// The observer of a live run.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    open: SortedMap<OpId, OpenRequest>,
    /// The version of the write that was sent last.
    latest_write: Option<Version>,
    failed: u64,
    /// The versions of the adds whose loss has been reported.
    lost: SortedSet<Version>,
}

impl Play<Quorum> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "workload=empty&delay=20ms&latency=exponential&timeout=200ms",
        opens_at: Time(0),
        slowdown_tenths: 500,
        greeting: "The clinics are open.",
        traffic_interval_and_text: Some((
            7,
            "Doctor 1 writes every {}, and Doctor 2 reads after her. She replaces the chart until \
             you add an entry, and then adds entries too.",
        )),
        tasks: &[TASK_TWO_DOWN, TASK_OUTDATED, TASK_FAILED_WRITE],
        scores: &[OUTDATED, LOST, FAILED, READ_WAIT, READS_SURVIVE, WRITES_SURVIVE],
        request_bars_label: "Wait for each read",
    };

    fn buttons(quorum: &Quorum, shot: &Shot<'_, Quorum>) -> Vec<Button> {
        let world = shot.world;
        let request =
            |button: Button, kind, action: AnyIntervention| match workplace(quorum, world, kind) {
                Some(node) if action != READ && (kind == OpKind::Read || asks_first(quorum)) => {
                    button.with_action(action, format!("reads first, at {}", letter(node.0)))
                }
                Some(node) => button.with_action(action, format!("at {}", clinic(node))),
                None => button.unavailable("no clinic runs"),
            };
        let write = Button::new("write", ADD_LABELS[0], ActionStyle::Request);
        let (kind, other) = next_add(world, Target::role("reader"), 1..KINDS.len());
        let add = Button::new("add", ADD_LABELS[kind], ActionStyle::Request);
        let read = Button::new("read", "Read the chart", ActionStyle::Read);
        let crash = Button::new("crash", "Crash a clinic", ActionStyle::Crash);
        let split = Button::new("split", "Split the network", ActionStyle::NetworkFault);
        vec![
            request(write, OpKind::Write, next_allergy(world)),
            request(add, OpKind::Read, other),
            request(read, OpKind::Read, READ),
            match next_to_crash(quorum, world) {
                Some(node) => {
                    crash.with_action(AnyIntervention::crash(Target::role("next")), clinic(node))
                }
                None => crash.unavailable("no clinic runs"),
            },
            match minority(quorum).collect::<Vec<_>>() {
                _ if quorum.n == 1 => split.unavailable("only one clinic"),
                _ if !world.cut_links().is_empty() => split.unavailable("already split"),
                nodes => with_partition(split, shot.trace, &nodes),
            },
        ]
    }

    fn click_effect(_: &Quorum, shot: &Shot<'_, Quorum>, key: &str) -> Option<ClickEffect> {
        // The narrow layout has one coordinator box, which shows the latest request.
        let shows_read = || {
            let begun = shot.world.history().entries().map(|(_, it)| (it.began, it.ask));
            begun.max().is_some_and(|(_, kind)| kind == OpKind::Read)
        };
        if key.starts_with("reader") || (key == "seat" && shows_read()) {
            Some(ClickEffect::Intervention("Read the chart".to_string(), READ))
        } else if key.starts_with("writer") || key == "seat" {
            Some(ClickEffect::Intervention(ADD_LABELS[0].to_string(), next_allergy(shot.world)))
        } else {
            None
        }
    }

    fn node_with_role(quorum: &Quorum, world: &World<Quorum>, role: &str) -> Option<NodeId> {
        let running = match role {
            "writer" | DOCTOR => workplace(quorum, world, OpKind::Write),
            "reader" => workplace(quorum, world, OpKind::Read),
            "next" => next_to_crash(quorum, world),
            _ => return None,
        };
        // With no clinic running, the action goes to Clinic A and the feed says why it fails.
        running.or(Some(NodeId(0)))
    }

    fn client_command(
        quorum: &Quorum,
        world: &World<Quorum>,
        intervention: &AnyIntervention,
    ) -> Option<Command> {
        let AnyIntervention::Command(to, "write", args) = intervention else { return None };
        let [Arg::Word(text)] = &args[..] else { return None };
        if *to != Target::role(DOCTOR) {
            return None;
        }
        let entry = ChartEntry { kind: KINDS[0], text };
        // If every write reads first, so does this one. An add also rejects a full chart.
        let whole = chart::whole(last_seen(world), entry).filter(|_| !asks_first(quorum));
        Some(Command::Write(whole.unwrap_or_else(|| chart::Value::Chart(vec![entry]).encode())))
    }

    fn feed_title(
        _: &Quorum,
        _: &World<Quorum>,
        intervention: &Intervention<Quorum>,
    ) -> Option<String> {
        let Intervention::Command(node, command) = intervention else { return None };
        Some(match command {
            Command::Write(value) => match chart::added(value) {
                Some(entry) if chart::is_whole(value) => {
                    format!("recorded an allergy to {} at {}", entry.text, clinic(*node))
                }
                Some(entry) => format!("added “{entry}” at {}", clinic(*node)),
                None => format!("recorded an allergy to {value}, replacing the chart"),
            },
            Command::Read => format!("read the chart at {}", clinic(*node)),
        })
    }

    fn traffic(&mut self, _: &Quorum, world: &World<Quorum>, _: &mut Dice) -> Vec<AnyIntervention> {
        if world.history().has_add() {
            vec![next_add(world, Target::role("writer"), 0..KINDS.len()).1]
        } else {
            vec![next_write(world)]
        }
    }

    fn chaos_episode(
        quorum: &Quorum,
        world: &World<Quorum>,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let mut running: Vec<NodeId> = quorum.replicas().filter(|id| world.is_up(*id)).collect();
        let is_split = running.len() > 1 && world.cut_links().is_empty() && dice.one_in(3);
        let most = minority(quorum).len() as u64;
        let count = if is_split { most } else { dice.between(1, most.min(2)) };
        let mut chosen = Vec::new();
        for _ in 0..count.min(running.len() as u64) {
            let index = dice.between(0, running.len() as u64 - 1) as usize;
            chosen.push(running.swap_remove(index));
        }
        if is_split {
            return fault_and_repair(&Self::SETUP, AnyIntervention::partition(chosen), dice);
        }
        let crash = |node| fault_and_repair(&Self::SETUP, AnyIntervention::crash(node), dice);
        chosen.into_iter().flat_map(crash).collect()
    }

    fn observe(&mut self, moment: &Moment<'_, Quorum>, journal: &mut Journal) {
        let (quorum, step) = (moment.protocol, moment.step);
        match (&step.event, step.applied.outcome) {
            (Some(Event::Start), _) => {
                journal.add_sentence(Journal::GREETING, &wording::greeting(quorum));
                journal.set_count(LOST, 0, Tone::Bad);
            }
            (Some(Event::Fault(fault)), Outcome::TookEffect) => {
                journal.add_sentence(journal.action_entry(), &fault_outcome(moment, fault));
            }
            (Some(Event::Command { node, .. }), Outcome::Lost(_)) => {
                self.fail(journal.action_entry(), &wording::not_running(*node), journal);
            }
            (_, Outcome::TookEffect | Outcome::Lost(_)) if step.message_fault.is_some() => {
                journal.add_sentence(journal.action_entry(), &wording::sizes(quorum));
            }
            _ => {}
        }
        if let Some((sender, _, Message::Ack { op, owner, .. })) = moment.delivered_message()
            && let Some(request) = self.open.get_mut(op)
        {
            request.senders.entry(*owner).or_insert(sender);
        }
        for (_, note) in moment.notes() {
            self.on_note(moment, note, journal);
        }
        let is_lost = |op: &OpId| moment.world.slot(op.node).status == Status::Down;
        for op in self.open.keys().copied().filter(is_lost).collect::<Vec<_>>() {
            let entry = self.open.remove(&op).and_then(|it| it.entry);
            let kind = moment.world.history().entries[&op].ask;
            self.fail(entry, &wording::interrupted(op.node, kind), journal);
        }
        journal.set_count(FAILED, self.failed, Tone::Warn);
        if matches!(step.event, Some(Event::Start | Event::Fault(_))) {
            score_survival(moment, journal);
        }
    }
}

impl FreePlay {
    fn on_note(&mut self, moment: &Moment<'_, Quorum>, note: &Note, journal: &mut Journal) {
        let requests = &moment.world.history().entries;
        let wait = |op: &OpId| moment.step.time.since(requests[op].began_at);
        match note {
            Note::WritingBack { op, needs: 0, .. } => report_outdated_add(moment, *op, journal),
            Note::Reading { op, .. } | Note::Asking { op, .. } | Note::WritingBack { op, .. } => {
                self.begin_phase(*op, note, journal);
            }
            Note::Writing { op, version, .. } => {
                self.latest_write = Some(*version);
                self.begin_phase(*op, note, journal);
            }
            Note::Saved { op, needs, .. } => {
                let OpenRequest { entry, senders } = self.finish(*op, OpKind::Write, journal);
                journal.add_sentence(entry, &wording::saved(*needs, wait(op), &senders));
                self.report_losses(moment, journal);
            }
            Note::Answered { op, copy, heard, .. } => {
                let is_bad = self.on_answer(moment, *op, (copy, heard), journal);
                journal.record_request(ScoredRequest { wait: wait(op), is_bad });
                score_reads(journal);
                self.report_losses(moment, journal);
            }
            Note::Refused { op, ask, had, needs, sent } => {
                let entry = self.finish(*op, *ask, journal).entry;
                let cut = wording::cut_off(moment.protocol, moment.world, op.node);
                let reason = match (ask, sent) {
                    _ if note.is_full_chart() => chart_is_full(),
                    (OpKind::Write, true) => wording::unconfirmed(*had, *needs) + &cut,
                    _ => wording::timed_out(*ask, *had, *needs) + &cut,
                };
                self.fail(entry, &reason, journal);
                let has_timed_out = *ask == OpKind::Write && !note.is_full_chart();
                journal.complete_task_if(TASK_FAILED_WRITE, entry.is_some() && has_timed_out);
            }
            _ => {}
        }
    }

    /// Opens a request, unless this is its second phase, and says what it waits for.
    fn begin_phase(&mut self, op: OpId, note: &Note, journal: &mut Journal) {
        let new = || OpenRequest { entry: journal.action_entry(), ..OpenRequest::default() };
        let entry = self.open.entry(op).or_insert_with(new).entry;
        if let Some(state) = entry.and_then(|_| wording::waiting(note)) {
            journal.set_pending(entry, &state);
        }
    }

    /// Closes a request and returns it. Traffic reads as soon as its own write has ended.
    fn finish(&mut self, op: OpId, kind: OpKind, journal: &mut Journal) -> OpenRequest {
        let request = self.open.remove(&op).unwrap_or_default();
        if request.entry.is_none() && kind == OpKind::Write {
            journal.schedule_follow_up(Span(0), READ);
        }
        request
    }

    fn fail(&mut self, entry: Option<EntryId>, reason: &str, journal: &mut Journal) {
        self.failed += 1;
        match entry {
            Some(entry) => journal.add_sentence(entry, reason),
            None => journal.add_incident("A doctor’s request failed.", reason),
        }
    }

    /// Counts the entries that are lost now, and reports each loss once.
    fn report_losses(&mut self, moment: &Moment<'_, Quorum>, journal: &mut Journal) {
        let lost = completeness::lost(moment.protocol, moment.world);
        journal.set_count(LOST, lost.len() as u64, Tone::Bad);
        for (add, by) in lost.iter().filter(|(add, _)| self.lost.insert(add.version)) {
            journal
                .add_incident("A saved entry was lost.", &wording::lost(moment.protocol, add, by));
        }
    }

    /// Reports an answered read, and returns whether it is stale.
    fn on_answer(
        &mut self,
        moment: &Moment<'_, Quorum>,
        op: OpId,
        (copy, heard): (&Copy, &[(NodeId, Copy)]),
        journal: &mut Journal,
    ) -> bool {
        let (quorum, history) = (moment.protocol, moment.world.history());
        let (entry, read) = (self.finish(op, OpKind::Read, journal).entry, &history.entries[&op]);
        let missed = history.missed(copy, read.began, quorum.conflict).pop();
        if let Some(write) = missed.and_then(|version| history.write_of(version)) {
            let reason = wording::outdated(quorum, copy, write, heard);
            match entry {
                Some(entry) => journal.add_sentence(entry, &reason),
                None => journal.add_incident("Doctor 2 read an outdated chart.", &reason),
            }
        } else if entry.is_some() {
            let missing = history.missing(copy, read.began, quorum.conflict);
            let unseen = self.latest_write.filter(|it| !copy.covers(*it, quorum.conflict));
            let unseen = unseen.and_then(|it| history.write_of(it)).filter(|it| !it.precedes(read));
            let wait = moment.step.time.since(read.began_at);
            journal.add_sentence(entry, &wording::answered(copy, wait, unseen, &missing));
        }
        journal.complete_task_if(TASK_TWO_DOWN, entry.is_some() && crashed(moment) >= 2);
        journal.complete_task_if(TASK_OUTDATED, entry.is_some() && missed.is_some());
        history.is_outdated(&Read { op, request: read, copy }, quorum.conflict)
    }
}

/// Reports the read inside the add `op`, if it has missed a confirmed write.
fn report_outdated_add(moment: &Moment<'_, Quorum>, op: OpId, journal: &mut Journal) {
    let (quorum, history) = (moment.protocol, moment.world.history());
    let Some(read) = history.read_of(op) else { return };
    let missed = history.missed_by(&read, quorum.conflict).pop();
    if let Some(write) = missed.and_then(|version| history.write_of(version)) {
        journal.add_incident("An add read an outdated chart.", &wording::lacking(read.copy, write));
    }
}

/// Sets the two figures that cover the latest reads.
fn score_reads(journal: &mut Journal) {
    let (stale, all) = journal.recent_bad_and_total();
    let tone = match (stale, all) {
        (_, 0) => Tone::Plain,
        (0, _) => Tone::Good,
        _ => Tone::Bad,
    };
    journal.set_score(OUTDATED, Figure::Ratio(stale, all), tone);
    journal.set_score(READ_WAIT, journal.median_wait(), Tone::Plain);
}

/// Sets the numbers of crashes that reads and writes survive, and marks those that are exceeded.
fn score_survival(moment: &Moment<'_, Quorum>, journal: &mut Journal) {
    let quorum = moment.protocol;
    for (name, kind) in [(READS_SURVIVE, OpKind::Read), (WRITES_SURVIVE, OpKind::Write)] {
        let is_exceeded = crashed(moment) > usize::from(quorum.crashes_survived(kind));
        let tone = if is_exceeded { Tone::Warn } else { Tone::Plain };
        journal.set_score(name, Figure::Text(wording::crashes_survived(quorum, kind)), tone);
    }
}

/// Returns the number of replicas that are down.
fn crashed(moment: &Moment<'_, Quorum>) -> usize {
    moment.protocol.replicas().filter(|id| moment.world.slot(*id).status == Status::Down).count()
}

/// Lets the split of **Split the network** follow N, so that it still separates the doctors.
pub(crate) fn adapt_intervention(
    old: &AnyIntervention,
    same: Option<AnyIntervention>,
    [before, now]: [Quorum; 2],
) -> Option<AnyIntervention> {
    if before.n == now.n || *old != AnyIntervention::partition(minority(&before)) {
        return same;
    }
    (now.n > 1).then(|| AnyIntervention::partition(minority(&now)))
}

fn fault_outcome(moment: &Moment<'_, Quorum>, fault: &Fault) -> String {
    let (quorum, world) = (moment.protocol, moment.world);
    let reachable = |kind| {
        let from = whereabouts(quorum, world, kind);
        let answers = |to: &NodeId| {
            world.is_up(*to) && world.is_link_intact(from, *to) && world.is_link_intact(*to, from)
        };
        (from, quorum.replicas().filter(answers).count() as u16)
    };
    match fault {
        Fault::Restart(node) | Fault::Resume(node) => wording::running_again(quorum, world, *node),
        Fault::Heal => "Every connection works again.".to_string(),
        _ => wording::reach(quorum, reachable(OpKind::Write), reachable(OpKind::Read)),
    }
}

/// Returns the clinics that **Split the network** cuts off: the last ones, fewer than half if
/// possible. Doctor 2 works at the first of them.
fn minority(quorum: &Quorum) -> impl ExactSizeIterator<Item = NodeId> + use<> {
    (quorum.n - ((quorum.n - 1) / 2).max(1)..quorum.n).map(NodeId)
}

/// Returns the usual clinic of the doctor who makes requests of this kind.
fn home(quorum: &Quorum, kind: OpKind) -> NodeId {
    minority(quorum).next().filter(|_| kind == OpKind::Read).unwrap_or(NodeId(0))
}

/// Returns a doctor's usual clinic, or else the next one that is running.
fn workplace(quorum: &Quorum, world: &World<Quorum>, kind: OpKind) -> Option<NodeId> {
    let first = home(quorum, kind).0;
    (0..quorum.n).map(|step| NodeId((first + step) % quorum.n)).find(|id| world.is_up(*id))
}

/// Returns the clinic of a doctor's latest request, where the scene shows her. If there is none, or
/// it is not running, returns the clinic of her next request.
fn whereabouts(quorum: &Quorum, world: &World<Quorum>, kind: OpKind) -> NodeId {
    let requests = world.history().entries.iter().filter(|(_, it)| it.ask == kind);
    let latest = requests.max_by_key(|(_, it)| it.began).map(|(op, _)| op.node);
    let running = latest.filter(|id| world.is_up(*id)).or_else(|| workplace(quorum, world, kind));
    running.unwrap_or_else(|| home(quorum, kind))
}

/// Returns the first running clinic. The doctors' usual clinics come last.
fn next_to_crash(quorum: &Quorum, world: &World<Quorum>) -> Option<NodeId> {
    let homes = [OpKind::Read, OpKind::Write].map(|kind| home(quorum, kind));
    quorum.replicas().filter(|id| !homes.contains(id)).chain(homes).find(|id| world.is_up(*id))
}

/// Returns the index of the first suggested entry of `kinds` that has been requested least often.
fn next_entry(world: &World<Quorum>, kinds: Range<usize>) -> usize {
    let mut counts = [0_u32; ENTRIES.len()];
    for entry in world.history().entries().filter_map(|(_, it)| chart::added(&it.value)) {
        ENTRIES.iter().position(|it| *it == entry.text).into_iter().for_each(|at| counts[at] += 1);
    }
    let candidates = (0..ENTRIES.len()).filter(|at| kinds.contains(&(at % KINDS.len())));
    candidates.min_by_key(|at| counts[*at]).unwrap_or(0)
}

/// Returns the index of a kind among `kinds`, and an add of the next such entry.
fn next_add(world: &World<Quorum>, to: Target, kinds: Range<usize>) -> (usize, AnyIntervention) {
    let at = next_entry(world, kinds);
    let words = [KINDS[at % KINDS.len()], ENTRIES[at]].map(|word| Arg::Word(word.to_string()));
    (at % KINDS.len(), AnyIntervention::command(to, "add", words))
}

fn next_allergy(world: &World<Quorum>) -> AnyIntervention {
    let allergy = ENTRIES[next_entry(world, 0..1)];
    AnyIntervention::command(Target::role(DOCTOR), "write", [Arg::Word(allergy.to_string())])
}

fn asks_first(quorum: &Quorum) -> bool {
    quorum.is_enabled(Line::AskFirst)
}

/// Returns the chart that the writing doctor saw last: in a confirmed write, or when she sent it.
fn last_seen(world: &World<Quorum>) -> &str {
    let seen_at = |write: &Entry| match write.ended {
        _ if chart::is_whole(&write.value) => Some(write.began),
        Some((position, _, history::Outcome::Saved)) => Some(position),
        _ => None,
    };
    let seen = world.history().entries().filter_map(|(_, it)| Some((seen_at(it)?, &*it.value)));
    seen.max().map_or(INITIAL_VALUE, |(_, value)| value)
}

fn next_write(world: &World<Quorum>) -> AnyIntervention {
    let writes = world.history().entries().filter(|(_, it)| it.ask == OpKind::Write).count();
    let allergy = ALLERGIES[writes % ALLERGIES.len()];
    AnyIntervention::command(Target::role("writer"), "write", [Arg::Word(allergy.to_string())])
}
