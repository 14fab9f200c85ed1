//! Tests that the story narrates random runs accurately, and that the texts fit their length
//! limits.
//!
//! `Oracle` works out what happened, mostly from the messages and the clinics' copies of the
//! record, and builds the texts that are true at each step. Every text that the story shows must be
//! one of them.

use super::add_reads::outdated_add;
use super::{part_text, run};
use crate::checks::completeness;
use crate::engine::chart;
use crate::engine::message::{Command, Message, Note, Timer};
use crate::engine::record::{Copy, INITIAL_VERSION, Version};
use crate::story::adaptive::wording::adds::{self, Basis};
use crate::story::adaptive::wording::{self, CrashLoss, MissReason, Unconfirmed};
use crate::text;
use crate::{Handoff, Line, Quorum};
use lesson::kit::faults::{crashed_node, restarted_node};
use lesson::narration::ENDING_PART_ID;
use lesson::run::watch;
use lesson::{Lesson, Moment};
use sim::simulation::DeliveryStatus;
use sim::{Event, NodeId, OpId, Outcome, Protocol, Status, Time};
use std::collections::{BTreeMap, BTreeSet};
use testing::support::nemesis::schedule;
use testing::support::{
    Rules, link, pick, random_link, seeded_rng, stories, with_random_interventions,
};

/// A write whose `Write` messages have been sent.
#[derive(Clone)]
struct Write {
    value: String,
    /// The copy in its messages.
    copy: Copy,
    version: Version,
    invoked: Time,
    confirmed: Option<Time>,
}

impl Write {
    fn is_confirmed_by(&self, time: Time) -> bool {
        self.confirmed.is_some_and(|at| at <= time)
    }

    fn entry(&self) -> Option<chart::ChartEntry<'_>> {
        chart::union(&self.copy).pop()
    }
}

/// An oracle that derives facts from a run's messages, and lists the texts that are true of the
/// current step.
#[derive(Default)]
struct Oracle {
    invoked_at: BTreeMap<OpId, Time>,
    writes: BTreeMap<OpId, Write>,
    acks: BTreeMap<OpId, Vec<NodeId>>,
    responders: BTreeMap<OpId, Vec<NodeId>>,
    /// Every read reply so far, as (coordinator, replica that replied, copy in the reply).
    read_replies: Vec<(NodeId, NodeId, Copy)>,
    /// For each request, the copy in the latest reply from each clinic.
    latest_replies: BTreeMap<OpId, BTreeMap<NodeId, Copy>>,
    /// Versions that a fallback node has acknowledged in place of a replica.
    hinted: BTreeSet<Version>,
    copies: Vec<Copy>,
    /// Every completed read, as (coordinator, returned version, index of the step that completed
    /// it).
    completed_reads: Vec<(NodeId, Version, u32)>,
    /// The index of the step in which each request was made.
    invoked_step: BTreeMap<OpId, u32>,
    /// The result of every completed read, with the index of the step that completed it.
    results: Vec<(Copy, u32)>,
    timed_out: BTreeSet<OpId>,
    /// The requests whose clinic has crashed since, and so counts no acknowledgement of them.
    abandoned: BTreeSet<OpId>,
    reads: BTreeSet<OpId>,
    /// The value in the command of each add.
    adds: BTreeMap<OpId, String>,
    valid_texts: Vec<(&'static str, String)>,
}

/// Counts the replies from the nodes in `all` as the coordinator does: once per node, or including
/// duplicates if the rule `CountOnce` is off.
fn count(quorum: &Quorum, all: Option<&Vec<NodeId>>) -> u16 {
    let all = all.map(Vec::as_slice).unwrap_or_default();
    if quorum.is_enabled(Line::CountOnce) {
        all.iter().collect::<BTreeSet<_>>().len() as u16
    } else {
        all.len() as u16
    }
}

/// The copy that a clinic has, or would have after a restart if it is down.
fn copy_at(now: &Moment<'_, Quorum>, id: NodeId) -> Copy {
    let slot = now.world.slot(id);
    match slot.status {
        Status::Down => now.protocol.boot(id, Some(&slot.node)).copy,
        Status::Up | Status::Paused => slot.node.copy.clone(),
    }
}

impl Oracle {
    fn observe(&mut self, now: &Moment<'_, Quorum>) {
        self.valid_texts.clear();
        let quorum = now.protocol;
        match &now.step.event {
            Some(Event::Start) => self.allow("record", wording::record(quorum)),
            Some(Event::Command { node, command }) => self.command(now, *node, command),
            Some(Event::Timer { node, timer: Timer::Deadline(number) }) => {
                let op = OpId { node: *node, number: *number };
                let sent = self.writes.contains_key(&op);
                let (received, needs) = if sent {
                    (count(quorum, self.acks.get(&op)), quorum.w)
                } else {
                    (count(quorum, self.responders.get(&op)), quorum.replies_needed())
                };
                if self.adds.contains_key(&op) && !sent {
                    self.allow("write-fails", adds::add_fails(received, needs));
                } else {
                    self.allow("write-fails", wording::write_fails(received, needs, sent));
                }
                let noun = if sent { "acknowledgement" } else { "answer" };
                self.allow("read-fails", wording::read_fails(*node, received, needs, noun));
                self.timed_out.insert(op);
            }
            _ => {}
        }
        self.arrived(now);
        self.sent(now);
        if let Some(clinic_id) = crashed_node(now) {
            self.abandoned.extend(self.invoked_at.keys().filter(|op| op.node == clinic_id));
            let after = quorum.boot(clinic_id, Some(now.world.node(clinic_id))).copy;
            let loses =
                match (quorum.is_replica(clinic_id), after == now.world.node(clinic_id).copy) {
                    (false, _) => vec![CrashLoss::Hints],
                    (true, true) if after == Copy::default() => {
                        vec![CrashLoss::Nothing, CrashLoss::Copy]
                    }
                    (true, true) => vec![CrashLoss::Nothing],
                    (true, false) => vec![CrashLoss::Copy],
                };
            loses
                .into_iter()
                .for_each(|loses| self.allow("crash", wording::crash(clinic_id, loses)));
        }
        if let Some(clinic_id) = restarted_node(now) {
            let copy = &now.world.node(clinic_id).copy;
            let saved = self.copies.get(clinic_id.index()) == Some(copy);
            self.allow("restart", wording::restart(clinic_id, copy, saved));
            if *copy == Copy::default() {
                self.allow("restart", wording::restart(clinic_id, copy, false));
            }
        }
        self.compare(now);
        self.copies = now.world.nodes().map(|(_, clinic)| clinic.copy.clone()).collect();
    }

    fn allow(&mut self, part: &'static str, text: String) {
        self.valid_texts.push((part, text));
    }

    fn command(&mut self, now: &Moment<'_, Quorum>, node: NodeId, command: &Command) {
        let clinic = now.world.node(node);
        let op = OpId { node, number: clinic.numbered };
        self.invoked_at.entry(op).or_insert(now.step.time);
        self.invoked_step.entry(op).or_insert(now.step.index);
        if *command == Command::Read && now.step.applied.outcome == Outcome::TookEffect {
            self.reads.insert(op);
        }
        if let Command::Write(value) = command
            && let Some(entry) = chart::added(value)
            && now.step.applied.outcome == Outcome::TookEffect
        {
            self.allow("add", adds::first_add(node, entry, now.protocol.replies_needed()));
            for (earlier, value) in self.adds.clone() {
                let is_confirmed =
                    self.writes.get(&earlier).is_some_and(|it| it.confirmed.is_some());
                let text = if is_confirmed { adds::add_after } else { adds::add_during };
                self.allow("next-add", text(chart::added(&value).expect("an add"), node, entry));
            }
            self.adds.insert(op, value.clone());
        }
        if *command == Command::Read && crashed_node(now) == Some(node) {
            self.allow("read", wording::read_crashes(node));
        } else if *command == Command::Read {
            let own = now.protocol.is_replica(node).then_some(&clinic.copy);
            self.allow("read", wording::read(now.protocol, node, own));
        }
    }

    /// Processes the messages sent in this step. The first `Write` message of an operation marks a
    /// new write.
    fn sent(&mut self, now: &Moment<'_, Quorum>) {
        let sent = now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize]);
        let sent: Vec<_> = sent.filter(|it| it.copy_of.is_none()).collect();
        let to = sent.iter().filter(|it| matches!(it.message, Message::Write { .. })).count();
        for it in sent {
            match &it.message {
                Message::Write { op, copy, .. } if !self.writes.contains_key(op) => {
                    let (value, version, invoked_at) =
                        (copy.value(), copy.newest(), self.invoked_at[op]);
                    let write = Write {
                        value,
                        copy: copy.clone(),
                        version,
                        invoked: invoked_at,
                        confirmed: None,
                    };
                    self.sent_chart(now.protocol, *op, &write);
                    self.writes.insert(*op, write.clone());
                    let acks = now.protocol.acks_needed();
                    let text = wording::write(op.node, &write.value, version, to as u16, acks);
                    let mut others = self.writes.iter().filter(|(other, _)| *other != op);
                    if others.any(|(_, it)| it.value == write.value && it.confirmed.is_none()) {
                        self.allow("write", format!("The doctor tries again. {text}"));
                    }
                    self.allow("write", text);
                    if acks == 0 {
                        self.confirm(now, *op);
                    }
                }
                Message::Repair { copy } => {
                    let (reader, owner) = (it.name.from, it.name.to);
                    let replies = self
                        .read_replies
                        .iter()
                        .filter(|(at, from, _)| (*at, *from) == (reader, owner));
                    let texts: Vec<String> = replies
                        .map(|(.., stale)| wording::repair(reader, owner, stale, copy))
                        .collect();
                    texts.into_iter().for_each(|text| self.allow("repair", text));
                }
                _ => {}
            }
        }
    }

    /// Returns the sent adds whose entries `copy` lacks.
    fn adds_not_in(&self, copy: &Copy) -> Vec<(String, Write)> {
        let lacks = |value: &str| chart::entries(value).any(|it| !chart::union(copy).contains(&it));
        let adds = self.adds.iter().filter(|(_, value)| lacks(value));
        adds.filter_map(|(op, it)| Some((it.clone(), self.writes.get(op)?.clone()))).collect()
    }

    /// Returns the pairs of sent adds that lack each other's entry, and of which one has `version`.
    fn rivals(&self, version: Version) -> Vec<adds::Rivals<'_>> {
        let sent = || {
            let adds = self.adds.iter();
            adds.filter_map(|(op, it)| Some((chart::added(it)?, self.writes.get(op)?)))
        };
        let pairs = sent().flat_map(|a| sent().map(move |b| [a, b]));
        let lacks = |write: &Write, entry| !chart::union(&write.copy).contains(&entry);
        let pairs = pairs.filter(|[a, b]| lacks(a.1, b.0) && lacks(b.1, a.0));
        let pairs = pairs.map(|pair| pair.map(|(entry, write)| (entry, write.version)));
        pairs.filter(|[a, b]| a.1 < b.1 && [a.1, b.1].contains(&version)).collect()
    }

    fn sent_chart(&mut self, quorum: &Quorum, op: OpId, write: &Write) {
        let value = &write.copy.items()[0].value;
        if !self.adds.contains_key(&op) {
            return self.allow("replaces", adds::replaces(op.node, value));
        }
        let mut read = Copy::default();
        for reply in self.latest_replies[&op].values() {
            read.merge(reply, quorum.conflict);
        }
        let mut lacking = self.adds_not_in(&write.copy);
        lacking.retain(|(_, it)| it.confirmed.is_none_or(|at| at >= write.invoked));
        let lacks = lacking.iter().filter_map(|(it, _)| chart::added(it)).map(Basis::Lacks);
        let earlier = self.writes.values().filter(|it| it.is_confirmed_by(write.invoked));
        let unread = earlier.filter_map(Write::entry).filter(|it| !chart::contains(value, *it));
        let texts: Vec<String> =
            unread.map(|it| adds::add_writes(write.version, value, Basis::Outdated(it))).collect();
        texts.into_iter().for_each(|text| self.allow("add-writes", text));
        let others = chart::entries(value).count() - 1;
        for basis in lacks.chain([Basis::Siblings(read.items().len()), Basis::Entries(others)]) {
            self.allow("add-writes", adds::add_writes(write.version, value, basis));
        }
    }

    fn arrived(&mut self, now: &Moment<'_, Quorum>) {
        // Rely on the engine's history to detect missed writes. `last_write.rs` tests that
        // separately.
        let history = now.world.history();
        let answered = now.notes().any(|(_, note)| matches!(note, Note::Answered { .. }));
        match now.delivered_message() {
            Some((from, to, Message::Has { op, copy, .. })) => {
                self.responders.entry(*op).or_default().push(from);
                self.read_replies.push((to, from, copy.clone()));
                self.latest_replies.entry(*op).or_default().insert(from, copy.clone());
            }
            Some((from, _, Message::Ack { op, owner, version, .. })) => {
                self.acks.entry(*op).or_default().push(*owner);
                self.hinted.extend((from != *owner).then_some(*version));
                let has_enough = count(now.protocol, self.acks.get(op)) == now.protocol.w;
                if has_enough && !self.abandoned.contains(op) {
                    self.confirm(now, *op);
                }
            }
            _ => {}
        }
        if let Some((op, entry, copy, _)) = history.last_read().filter(|_| answered) {
            self.completed_reads.push((op.node, copy.newest(), now.step.index));
            let missed = history.missed(copy, entry.began, now.protocol.conflict);
            let has_clock_skew = now.protocol.timestamps_commands() && history.skewed().is_some();
            let misses = match missed.first() {
                Some(version) => self.misses(now.protocol, op, copy, *version),
                None => vec![None],
            };
            let mut texts = Vec::new();
            if missed.is_empty() {
                texts = self.answers_without_confirmation(now.protocol, op, copy);
            }
            let sees = |miss| wording::answer(now.protocol, copy, miss, has_clock_skew);
            if texts.is_empty() || self.returns_only_confirmed(copy) {
                texts.extend(misses.into_iter().map(sees));
            }
            // `adds.rs` tests that the engine finds the missing entries.
            if let Some(lost) = history.missing(copy, entry.began, now.protocol.conflict).first() {
                let by = history.overwriter(lost, copy);
                texts.push(adds::incomplete_answer(now.protocol, lost, by));
            } else if missed.is_empty() && copy.items().len() > 1 {
                texts.push(adds::sibling_answer(copy));
            }
            let write = history.entries().find(|(_, it)| it.version == Some(copy.newest()));
            let preface = write.map(|(op, it)| wording::another_write(op.node, &it.value));
            for text in texts {
                if let Some(preface) = &preface {
                    self.allow("answer", format!("{preface} {text}"));
                }
                self.allow("answer", text);
            }
            self.results.push((copy.clone(), now.step.index));
            // With all rules enabled and accurate clocks, overlapping quorums miss no write.
            let sound =
                now.protocol.overlap_rules_enabled() && now.protocol.handoff != Handoff::Sloppy;
            assert!(
                missed.is_empty() || !now.protocol.quorums_overlap() || !sound || has_clock_skew
            );
        }
    }

    /// Returns the writes whose values `copy` holds. A read's write-back is no such write.
    fn writes_in(&self, copy: &Copy) -> Vec<(&OpId, &Write)> {
        let write_of = |version: Version| {
            let same = self.writes.iter().filter(|(_, write)| write.version == version);
            same.filter(|(op, _)| !self.reads.contains(op)).collect::<Vec<_>>()
        };
        copy.items().iter().flat_map(|item| write_of(item.version)).collect()
    }

    fn returns_only_confirmed(&self, copy: &Copy) -> bool {
        let is_confirmed = |version: Version| {
            self.writes_in(copy)
                .iter()
                .any(|(_, it)| it.version == version && it.confirmed.is_some())
        };
        copy.items().iter().all(|item| is_confirmed(item.version))
    }

    /// Returns the true texts about a read that no earlier confirmed write accounts for.
    fn answers_without_confirmation(
        &self,
        quorum: &Quorum,
        read: OpId,
        copy: &Copy,
    ) -> Vec<String> {
        let writes = self.writes_in(copy);
        let is_recent = |it: &Write| it.confirmed.is_some_and(|at| at >= self.invoked_at[&read]);
        let is_pending = writes.iter().any(|(_, write)| write.confirmed.is_none());
        let wrote_back = self.writes.contains_key(&read);
        let kinds = [
            (writes.iter().any(|(op, _)| self.timed_out.contains(op)), Unconfirmed::Failed),
            (is_pending && !wrote_back, Unconfirmed::Pending),
            (is_pending && wrote_back, Unconfirmed::WrittenBack),
            (writes.iter().any(|(_, write)| is_recent(write)), Unconfirmed::Recent),
            (*copy == Copy::default(), Unconfirmed::Initial),
        ];
        let kinds = kinds.into_iter().filter(|(applies, _)| *applies);
        let newer = self.results.iter().filter(|(seen, step)| {
            *step < self.invoked_step[&read] && !copy.covers(seen.newest(), quorum.conflict)
        });
        let older = newer.map(|(seen, _)| wording::older_answer(copy, seen));
        older.chain(kinds.map(|(_, kind)| wording::unconfirmed_answer(copy, kind))).collect()
    }

    /// Returns the valid explanations of how the read `op`, which returned `copy`, missed
    /// `version`.
    fn misses(
        &self,
        quorum: &Quorum,
        op: OpId,
        copy: &Copy,
        version: Version,
    ) -> Vec<Option<MissReason>> {
        let covers = |copy: &&Copy| copy.covers(version, quorum.conflict);
        let replies = &self.latest_replies[&op];
        let lacking = replies.len() - replies.values().filter(covers).count();
        let is_explained = !quorum.quorums_overlap() || !quorum.overlap_rules_enabled();
        let is_reused = self.writes.values().filter(|write| write.version == version).count() > 1;
        let all = [
            (covers(&copy), MissReason::Outranked),
            (covers(&copy) && is_reused, MissReason::ReusedVersion),
            (lacking < replies.len() && !quorum.is_enabled(Line::NewestCopy), MissReason::Ignored),
            (!covers(&copy) && self.hinted.contains(&version), MissReason::Hinted(lacking)),
            (!covers(&copy) && is_explained, MissReason::NotInReplies(lacking)),
        ];
        all.into_iter().filter(|(applies, _)| *applies).map(|(_, miss)| Some(miss)).collect()
    }

    /// Checks whether the coordinator of the write `op` had read the value of `other` before `op`
    /// was requested. If so, returns that coordinator and the value.
    fn read_before<'w>(&self, op: &OpId, other: &'w Write) -> Option<(NodeId, &'w str)> {
        let has_read = self.completed_reads.iter().any(|(at, version, step)| {
            (*at, *version) == (op.node, other.version) && *step < self.invoked_step[op]
        });
        has_read.then_some((op.node, &other.value))
    }

    fn confirm(&mut self, now: &Moment<'_, Quorum>, op: OpId) {
        let Some(write) = self.writes.get_mut(&op) else { return };
        write.confirmed = Some(now.step.time);
        let version = write.version;
        let is_confirmed =
            |it| self.writes.values().any(|w| w.version == it && w.confirmed.is_some());
        let texts: Vec<String> = (self.rivals(version).into_iter())
            .filter(|rivals| rivals.iter().all(|(_, version)| is_confirmed(*version)))
            .map(|rivals| adds::confirmed_apart(now.protocol, rivals))
            .collect();
        texts.into_iter().for_each(|text| self.allow("confirmed", text));
        if let Some(entry) = self.adds.get(&op).cloned().as_deref().and_then(chart::added) {
            self.allow("confirmed", adds::saved(op.node, entry));
            if !now.protocol.replicas().any(|id| chart::union(&copy_at(now, id)).contains(&entry)) {
                self.allow("confirmed", adds::saved_but_gone(op.node, entry));
            }
        }
        let lacks = |id: &NodeId| !copy_at(now, *id).covers(version, now.protocol.conflict);
        let lacking = now.protocol.replicas().filter(lacks).count();
        let in_flight =
            now.envelopes.iter().filter(|it| matches!(it.status, DeliveryStatus::DueAt(_)));
        let writes = in_flight
            .filter(|it| it.name.from == op.node && now.world.is_link_intact(op.node, it.name.to))
            .filter(
                |it| matches!(&it.message, Message::Write { copy, .. } if copy.newest() == version),
            );
        let late = writes
            .map(|it| it.name.to)
            .filter(|to| now.protocol.is_replica(*to) && now.world.is_up(*to) && lacks(to))
            .min();
        self.allow(
            "confirmed",
            wording::confirmed(op.node, version, now.protocol.acks_needed(), lacking, late),
        );
    }

    /// Adds the texts about concurrent writes, clock skew and convergence that are true now.
    fn compare(&mut self, now: &Moment<'_, Quorum>) {
        let quorum = now.protocol;
        let newest: Vec<Version> =
            quorum.replicas().map(|id| now.world.node(id).copy.newest()).collect();
        let mut texts = Vec::new();
        for (loser, lost) in self.writes.iter().filter(|(_, write)| write.confirmed.is_some()) {
            for (winner, kept) in self.writes.iter().filter(|it| it.1.version != lost.version) {
                let before = |a: &Write, b: &Write| a.confirmed.is_some_and(|end| end < b.invoked);
                let (gone, stays) = ((&*lost.value, lost.version), (&*kept.value, kept.version));
                let holders = newest.iter().filter(|version| **version == kept.version).count();
                if !before(lost, kept) && !before(kept, lost) {
                    let read = self.read_before(winner, lost).or(self.read_before(loser, kept));
                    texts.push((
                        "at-once",
                        wording::lost_update(gone, stays, (holders, quorum.n), read),
                    ));
                }
                if before(kept, lost) && kept.version > lost.version {
                    texts.push(("clocks", wording::lost_to_clock_skew(gone, stays)));
                }
            }
        }
        // `add_reads.rs` tests that the engine finds the lost entries.
        for (lost, by) in completeness::lost(quorum, now.world) {
            texts.push(("overwritten", adds::overwritten(&lost, &by)));
        }
        let copy = |id| copy_at(now, id);
        if newest[0] != INITIAL_VERSION && quorum.replicas().all(|id| copy(id) == copy(NodeId(0))) {
            texts.push(("converged", wording::converged(quorum.n, &copy(NodeId(0)))));
            for rivals in self.rivals(newest[0]) {
                let text =
                    if rivals[0].1 == newest[0] { adds::rival_follows } else { adds::kept_chart };
                texts.push(("converged", text(quorum, rivals)));
            }
        }
        self.valid_texts.extend(texts);
    }
}

#[test]
fn story_texts_match_the_facts_of_the_run() {
    let quorum = crate::tests::lesson();
    let mut known = stories(quorum);
    known.push(link(quorum, &outdated_add("write.A.latex", "")));
    let mut seen = BTreeMap::new();
    let parts = Quorum::TABLES.phrases.parts;
    let check = |number: u64| {
        let mut rng = seeded_rng(0x7411, number);
        let base = match known.get(number as usize) {
            Some(link) => link.clone(),
            None if number.is_multiple_of(2) => {
                pick(&mut rng, &known).clone().with_param("seed", Some(&number.to_string()))
            }
            None => random_link(quorum, Rules::MaybeOff, &mut rng),
        };
        // Every fourth run has partitions, pauses and several rules off at once.
        let link = match number {
            _ if number < known.len() as u64 || number % 4 != 3 => with_random_interventions(
                quorum,
                &base,
                &quorum.run_within(&base, 400),
                8,
                &mut rng,
            ),
            _ => schedule(quorum, Rules::MaybeOff, number, 400),
        };
        let trace = quorum.run(&link);
        let mut oracle = Oracle::default();
        watch::<Quorum>(&link, |now| {
            oracle.observe(now);
            // `tests/runs/stories` checks the ending.
            let told = trace.parts.iter().filter(|part| part.trigger_event == Some(now.step.index));
            for part in told.filter(|part| part.name != ENDING_PART_ID) {
                *seen.entry(part.name).or_insert(0) += 1;
                if now.crashed_mid_step() && wording::SENDING_PARTS.contains(&part.name) {
                    assert!(part.text.contains("crashes in the middle"), "{link}\n{}", part.text);
                    continue;
                }
                let valid_texts = oracle.valid_texts.iter().filter(|(name, _)| *name == part.name);
                let valid_texts: Vec<&String> = valid_texts.map(|(_, text)| text).collect();
                let (name, at) = (part.name, now.step.index);
                assert!(
                    valid_texts.contains(&&part.text),
                    "{link}\n{name} at {at}: {}\n{valid_texts:#?}",
                    part.text
                );
            }
        });
        number >= known.len() as u64 && parts.iter().all(|part| seen.contains_key(part.id))
    };
    effort::cover(650, check);
    let unused: Vec<&str> =
        parts.iter().map(|part| part.id).filter(|id| !seen.contains_key(id)).collect();
    assert!(unused.is_empty(), "never narrated: {unused:?}");
}

/// A write fails in one of two ways, and the story tells them apart. If it was sent but got too few
/// acknowledgments, a later read may still find it. If it was never sent, no read can.
#[test]
fn a_write_that_failed_has_an_unknown_outcome() {
    let unsent = run("write_back=on&n=3&skip=all&do=1ms.crash.B~2ms.crash.C~6ms.write.A.latex");
    assert_eq!(part_text(&unsent, "write-fails"), Some(wording::write_fails(1, 2, false)));
    let sent = run("n=3&skip=all&do=1ms.crash.B~2ms.crash.C~6ms.write.A.latex");
    assert_eq!(part_text(&sent, "write-fails"), Some(wording::write_fails(1, 2, true)));
}

/// The story part "confirmed" mentions other clinics only if some of them lack the write.
#[test]
fn the_story_says_how_many_lack_a_write() {
    let version = Version { time: None, counter: 2, clinic: 1 };
    for (query, w, lacking) in
        [("", 3, 2), ("n=3&w=3&skip=all&do=5ms.write.A.penicillin", 3, 0), ("n=1", 1, 0)]
    {
        let text =
            wording::confirmed(NodeId(0), version, w, lacking, (lacking > 0).then_some(NodeId(3)));
        assert_eq!(part_text(&run(query), "confirmed"), Some(text), "{query}");
    }
}

/// Every text stays within the length that fits on the page.
#[test]
fn no_text_is_too_long() {
    let mut lengths = testing::lengths::Lengths::of::<Quorum>(text::SETTINGS, 60);
    let quorum = crate::tests::lesson();
    for link in stories(quorum).into_iter().chain([link(quorum, "handoff=sloppy&r=1&w=1")]) {
        lengths.check_story(&quorum.run(&link));
    }
    lengths.assert_all_fit();
}

/// The pattern lists runs in which a question's wrong answers become right. Checks that they do.
#[test]
fn every_other_answer_is_correct_in_some_run() {
    testing::check_alternative_answers::<Quorum>();
}

/// With `contact=quorum` a request goes only to R or W clinics. Otherwise it goes to all.
#[test]
fn the_contact_setting_selects_the_recipients() {
    let quorum = crate::tests::lesson();
    for (contact, to) in [("all", (5, 5)), ("quorum", (2, 4))] {
        let query = "r=2&w=4&read_repair=off&skip=all&do=5ms.write.A.latex~60ms.read.B&contact=";
        let mut sent = (0, 0);
        watch::<Quorum>(&link(quorum, &format!("{query}{contact}")), |now| {
            let all = || now.envelopes.iter().map(|envelope| &envelope.message);
            let reads = all().filter(|it| matches!(it, Message::Read { .. })).count();
            let writes = all().filter(|it| matches!(it, Message::Write { .. })).count();
            sent = (reads, writes);
        });
        assert_eq!(sent, to, "{contact}");
    }
}

/// `crash.A.0` crashes A in the middle of its next step, before it sends anything. That step starts
/// the write, so neither a note nor a story part may say that the write was sent.
#[test]
fn a_write_prevented_by_a_crash_is_not_narrated() {
    let trace = run("skip=all&do=1ms.crash.A.0~5ms.write.A.latex");
    let part = part_text(&trace, "write").expect("a part");
    assert!(part.ends_with("before it sends anything."), "{part}");
    for text in [&part, &trace.record(2).notes[0].text] {
        assert!(text.contains("is about to send “latex”") && !text.contains("sends “"), "{text}");
    }
}
