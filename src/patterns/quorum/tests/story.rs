//! What the story says is true. In random runs, every fact that a part states is worked out again,
//! from messages and copies alone, and the sentence made of it must be the one that was told.

use super::{run, told};
use crate::lesson::{AnyLesson, Entry, Lesson, Moment};
use crate::patterns::kit::faults::{crashed, restarted};
use crate::patterns::quorum::message::{Command, Message, Note, Timer};
use crate::patterns::quorum::record::{Copy, OPENING, Version};
use crate::patterns::quorum::text::{self, Loses, Miss};
use crate::patterns::quorum::{Handoff, Line, Quorum};
use crate::patterns::testing::support::nemesis::schedule;
use crate::patterns::testing::support::{Rules, chance, disturbed, drawn, link, pick, stories};
use crate::run::watch;
use crate::sim::simulation::Journey;
use crate::sim::{Event, NodeId, OpId, Protocol, Status, Time};
use std::collections::{BTreeMap, BTreeSet};

/// A write that was sent.
#[derive(Clone)]
struct Write {
    value: String,
    version: Version,
    asked: Time,
    confirmed: Option<Time>,
}

/// What is known of a run from its messages, and what may be said of its present moment.
#[derive(Default)]
struct Facts {
    asked: BTreeMap<OpId, Time>,
    writes: BTreeMap<OpId, Write>,
    acks: BTreeMap<OpId, Vec<NodeId>>,
    answers: BTreeMap<OpId, Vec<NodeId>>,
    /// Every copy that a clinic answered with.
    had: Vec<(NodeId, NodeId, Copy)>,
    /// The last answer of each clinic to each request.
    heard: BTreeMap<OpId, BTreeMap<NodeId, Copy>>,
    /// Versions that a stand-in has acknowledged.
    hinted: BTreeSet<Version>,
    copies: Vec<Copy>,
    /// Every answered read: where, what it returned, and at which step.
    read: Vec<(NodeId, Version, u32)>,
    /// The step at which each request was made.
    asked_at: BTreeMap<OpId, u32>,
    true_now: Vec<(&'static str, String)>,
}

/// Clinics, or messages where a second one of the same clinic counts.
fn count(quorum: &Quorum, all: Option<&Vec<NodeId>>) -> u16 {
    let all = all.map(Vec::as_slice).unwrap_or_default();
    match quorum.keeps(Line::CountOnce) {
        true => all.iter().collect::<BTreeSet<_>>().len() as u16,
        false => all.len() as u16,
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

impl Facts {
    fn see(&mut self, now: &Moment<'_, Quorum>) {
        self.true_now.clear();
        let quorum = now.protocol;
        match &now.step.event {
            Some(Event::Start) => self.say("record", text::record(quorum)),
            Some(Event::Command { node, command }) => self.command(now, *node, command),
            Some(Event::Timer { node, timer: Timer::Deadline(number) }) => {
                let op = OpId { at: *node, number: *number };
                let sent = self.writes.contains_key(&op);
                let (had, needs) = match sent {
                    true => (count(quorum, self.acks.get(&op)), quorum.w),
                    false => (count(quorum, self.answers.get(&op)), quorum.answers_needed()),
                };
                self.say("write-fails", text::write_fails(had, needs, sent));
            }
            _ => {}
        }
        self.arrived(now);
        self.sent(now);
        if let Some(who) = crashed(now) {
            let after = quorum.boot(who, Some(now.world.node(who))).copy;
            let loses = match (quorum.is_replica(who), after == now.world.node(who).copy) {
                (false, _) => vec![Loses::Hints],
                (true, true) if after == Copy::default() => vec![Loses::Nothing, Loses::Copy],
                (true, true) => vec![Loses::Nothing],
                (true, false) => vec![Loses::Copy],
            };
            loses.into_iter().for_each(|loses| self.say("crash", text::crash(who, loses)));
        }
        if let Some(who) = restarted(now) {
            let copy = &now.world.node(who).copy;
            let saved = self.copies.get(who.index()) == Some(copy);
            self.say("restart", text::restart(who, copy, saved));
            if *copy == Copy::default() {
                self.say("restart", text::restart(who, copy, false));
            }
        }
        self.compare(now);
        self.copies = now.world.nodes().map(|(_, clinic)| clinic.copy.clone()).collect();
    }

    fn say(&mut self, part: &'static str, text: String) {
        self.true_now.push((part, text));
    }

    fn command(&mut self, now: &Moment<'_, Quorum>, who: NodeId, command: &Command) {
        let clinic = now.world.node(who);
        let op = OpId { at: who, number: clinic.numbered };
        self.asked.entry(op).or_insert(now.step.time);
        self.asked_at.entry(op).or_insert(now.step.index);
        if *command == Command::Read && crashed(now) == Some(who) {
            self.say("read", text::read_crashes(who));
        } else if *command == Command::Read {
            let own = now.protocol.is_replica(who).then_some(&clinic.copy);
            self.say("read", text::read(now.protocol, who, own));
        }
    }

    /// A write is a version that its sender has sent for the first time.
    fn sent(&mut self, now: &Moment<'_, Quorum>) {
        let sent = now.step.sent.iter().map(|id| &now.flights[*id as usize]);
        let sent: Vec<_> = sent.filter(|it| it.copy_of.is_none()).collect();
        let to = sent.iter().filter(|it| matches!(it.message, Message::Write { .. })).count();
        for it in sent {
            match &it.message {
                Message::Write { op, copy, .. } if !self.writes.contains_key(op) => {
                    let (value, version, asked) = (copy.value(), copy.newest(), self.asked[op]);
                    let write = Write { value, version, asked, confirmed: None };
                    self.writes.insert(*op, write.clone());
                    let acks = now.protocol.acks_needed();
                    let text = text::write(op.at, &write.value, version, to as u16, acks);
                    self.say("write", text);
                    if acks == 0 {
                        self.confirm(now, *op);
                    }
                }
                Message::Repair { copy } => {
                    let (reader, owner) = (it.name.from, it.name.to);
                    let had = self.had.iter().filter(|(at, of, _)| (*at, *of) == (reader, owner));
                    let texts: Vec<String> =
                        had.map(|(.., had)| text::repair(reader, owner, had, copy)).collect();
                    texts.into_iter().for_each(|text| self.say("repair", text));
                }
                _ => {}
            }
        }
    }

    fn arrived(&mut self, now: &Moment<'_, Quorum>) {
        // That a read misses a write is judged in `last_write.rs`.
        let history = now.world.history();
        let answered = now.notes().any(|(_, note)| matches!(note, Note::Answered { .. }));
        match now.arrived() {
            Some((from, to, Message::Has { op, copy, .. })) => {
                self.answers.entry(*op).or_default().push(from);
                self.had.push((to, from, copy.clone()));
                self.heard.entry(*op).or_default().insert(from, copy.clone());
            }
            Some((from, _, Message::Ack { op, owner, version, .. })) => {
                self.acks.entry(*op).or_default().push(*owner);
                self.hinted.extend((from != *owner).then_some(*version));
                if count(now.protocol, self.acks.get(op)) == now.protocol.w {
                    self.confirm(now, *op);
                }
            }
            _ => {}
        }
        if let Some((op, entry, copy, _)) = history.last_read().filter(|_| answered) {
            self.read.push((op.at, copy.newest(), now.step.index));
            let missed = history.missed(copy, entry.began, now.protocol.conflict);
            let wrong = now.protocol.goes_by_clocks() && history.skewed().is_some();
            let misses = match missed.first() {
                Some(version) => self.misses(now.protocol, op, copy, *version),
                None => vec![None],
            };
            for miss in misses {
                self.say("answer", text::answer(now.protocol, copy, miss, wrong));
            }
            // Where nothing is off or wrong, quorums that meet miss nothing.
            let sound = now.protocol.keeps_overlap() && now.protocol.handoff != Handoff::Sloppy;
            assert!(missed.is_empty() || !now.protocol.quorums_meet() || !sound || wrong);
        }
    }

    /// The true accounts of how the read `op`, which returned `copy`, has missed `version`.
    fn misses(
        &self,
        quorum: &Quorum,
        op: OpId,
        copy: &Copy,
        version: Version,
    ) -> Vec<Option<Miss>> {
        let covers = |copy: &&Copy| copy.covers(version, quorum.conflict);
        let heard = &self.heard[&op];
        let lacking = heard.len() - heard.values().filter(covers).count();
        let is_explained = !quorum.quorums_meet() || !quorum.keeps_overlap();
        let all = [
            (covers(&copy), Miss::Outranked),
            (lacking < heard.len() && !quorum.keeps(Line::NewestCopy), Miss::Ignored),
            (!covers(&copy) && self.hinted.contains(&version), Miss::Hinted(lacking)),
            (!covers(&copy) && is_explained, Miss::NotHeard(lacking)),
        ];
        all.into_iter().filter(|(is_so, _)| *is_so).map(|(_, miss)| Some(miss)).collect()
    }

    /// The clinic of the write `op` and the value of `other`, if a read there returned it before.
    fn read_before<'w>(&self, op: &OpId, other: &'w Write) -> Option<(NodeId, &'w str)> {
        let has_read = self.read.iter().any(|(at, version, step)| {
            (*at, *version) == (op.at, other.version) && *step < self.asked_at[op]
        });
        has_read.then_some((op.at, &other.value))
    }

    fn confirm(&mut self, now: &Moment<'_, Quorum>, op: OpId) {
        let Some(write) = self.writes.get_mut(&op) else { return };
        write.confirmed = Some(now.step.time);
        let version = write.version;
        let lacks = |id: &NodeId| !copy_at(now, *id).covers(version, now.protocol.conflict);
        let lack = now.protocol.replicas().filter(lacks).count();
        let flying = now.flights.iter().filter(|it| matches!(it.journey, Journey::Due(_)));
        let writes = flying
            .filter(|it| it.name.from == op.at && now.world.reaches(op.at, it.name.to))
            .filter(
                |it| matches!(&it.message, Message::Write { copy, .. } if copy.newest() == version),
            );
        let late = writes
            .map(|it| it.name.to)
            .filter(|to| now.protocol.is_replica(*to) && now.world.is_up(*to) && lacks(to))
            .min();
        self.say(
            "confirmed",
            text::confirmed(op.at, version, now.protocol.acks_needed(), lack, late),
        );
    }

    /// What copies and clocks say of two writes, and whether all copies are equal.
    fn compare(&mut self, now: &Moment<'_, Quorum>) {
        let quorum = now.protocol;
        let newest: Vec<Version> =
            quorum.replicas().map(|id| now.world.node(id).copy.newest()).collect();
        let mut texts = Vec::new();
        for (loser, lost) in self.writes.iter().filter(|(_, write)| write.confirmed.is_some()) {
            for (winner, kept) in self.writes.iter().filter(|it| it.1.version != lost.version) {
                let before = |a: &Write, b: &Write| a.confirmed.is_some_and(|end| end < b.asked);
                let (gone, stays) = ((&*lost.value, lost.version), (&*kept.value, kept.version));
                let have = newest.iter().filter(|version| **version == kept.version).count();
                if !before(lost, kept) && !before(kept, lost) {
                    let read = self.read_before(winner, lost).or(self.read_before(loser, kept));
                    texts.push(("at-once", text::at_once(gone, stays, (have, quorum.n), read)));
                }
                if before(kept, lost) && kept.version > lost.version {
                    texts.push(("clocks", text::clocks(gone, stays)));
                }
            }
        }
        let copy = |id| copy_at(now, id);
        if newest[0] != OPENING && quorum.replicas().all(|id| copy(id) == copy(NodeId(0))) {
            texts.push(("converged", text::converged(quorum.n, &copy(NodeId(0)))));
        }
        self.true_now.extend(texts);
    }
}

#[test]
fn what_is_told_is_true() {
    let quorum = Entry::<Quorum>::new();
    let known = stories(&quorum);
    let mut seen = BTreeMap::new();
    for number in 0..650 {
        let mut rng = chance(0x7411, number);
        let base = match known.get(number as usize) {
            Some(link) => link.clone(),
            None if number % 2 == 0 => {
                pick(&mut rng, &known).clone().with_param("seed", Some(&number.to_string()))
            }
            None => drawn(&quorum, Rules::PerhapsBroken, &mut rng),
        };
        // The last runs have partitions, pauses and several rules off at once.
        let link = match number {
            0..500 => disturbed(&quorum, &base, &quorum.run_within(&base, 400), 8, &mut rng),
            _ => schedule(&quorum, Rules::PerhapsBroken, number, 400),
        };
        let trace = quorum.run(&link);
        let mut facts = Facts::default();
        watch::<Quorum>(&link, |now| {
            facts.see(now);
            for part in trace.beats.iter().filter(|part| part.at == Some(now.step.index)) {
                *seen.entry(part.name).or_insert(0) += 1;
                let true_now = facts.true_now.iter().filter(|(name, _)| *name == part.name);
                let true_now: Vec<&String> = true_now.map(|(_, text)| text).collect();
                let (name, at) = (part.name, now.step.index);
                assert!(
                    true_now.contains(&&part.text),
                    "{link}\n{name} at {at}: {}\n{true_now:#?}",
                    part.text
                );
            }
        });
    }
    let parts = Quorum::phrases().parts;
    let idle: Vec<&str> =
        parts.iter().map(|part| part.id).filter(|id| !seen.contains_key(id)).collect();
    assert!(idle.is_empty(), "never told: {idle:?}");
}

/// A write with too few acknowledgements may be read later; one that was not sent may not.
#[test]
fn a_write_that_failed_has_an_unknown_outcome() {
    let unsent = run("write_back=on&n=3&skip=all&do=1ms.crash.B~2ms.crash.C~6ms.write.A.latex");
    assert_eq!(told(&unsent, "write-fails"), Some(text::write_fails(1, 2, false)));
    let sent = run("n=3&skip=all&do=1ms.crash.B~2ms.crash.C~6ms.write.A.latex");
    assert_eq!(told(&sent, "write-fails"), Some(text::write_fails(1, 2, true)));
}

/// A part says nothing of other clinics where there are none, or where none lacks the write.
#[test]
fn the_story_says_how_many_lack_a_write() {
    let version = Version { time: None, counter: 2, clinic: 1 };
    for (query, w, lack) in
        [("", 3, 2), ("n=3&w=3&skip=all&do=5ms.write.A.penicillin", 3, 0), ("n=1", 1, 0)]
    {
        let text = text::confirmed(NodeId(0), version, w, lack, (lack > 0).then_some(NodeId(3)));
        assert_eq!(told(&run(query), "confirmed"), Some(text), "{query}");
    }
}

/// Every sentence keeps to the lengths that fit the page.
#[test]
fn no_text_is_too_long() {
    let mut wrong = Vec::new();
    let mut check = |what: &str, text: &str, most: usize| {
        let length = text.chars().count();
        if length > most {
            wrong.push(format!("{what} has {length} of {most}: {text}"));
        }
    };
    let phrases = Quorum::phrases();
    for (all, what, title, text) in [
        (phrases.guarantees, "guarantee", 75, 320),
        (phrases.parts, "part", 45, 110),
        (phrases.experiments, "experiment", 60, 240),
        (phrases.checks, "check", 60, 0),
        (text::SETTINGS, "setting", 22, 95),
    ] {
        for phrase in all {
            check(what, phrase.title, title);
            check(what, phrase.text, text);
        }
    }
    let quorum = Entry::<Quorum>::new();
    for link in stories(&quorum).into_iter().chain([link(&quorum, "handoff=sloppy&r=1&w=1")]) {
        for part in quorum.run(&link).beats {
            check(part.name, &part.text, 280);
            if let Some(question) = part.predict {
                check("question", question.question, 110);
                question.options.iter().for_each(|option| check("answer", option, 50));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Whoever has predicted otherwise can see a run in which that answer is the right one.
#[test]
fn a_question_has_its_other_answers_elsewhere() {
    crate::patterns::testing::answers_are_elsewhere::<Quorum>();
}

/// With `contact=quorum` a request goes to as many clinics as have to answer, else to all.
#[test]
fn a_request_is_sent_to_whom_the_settings_say() {
    let quorum = Entry::<Quorum>::new();
    for (contact, to) in [("all", (5, 5)), ("quorum", (2, 4))] {
        let query = "r=2&w=4&read_repair=off&skip=all&do=5ms.write.A.latex~60ms.read.B&contact=";
        let mut sent = (0, 0);
        watch::<Quorum>(&link(&quorum, &format!("{query}{contact}")), |now| {
            let all = || now.flights.iter().map(|flight| &flight.message);
            let reads = all().filter(|it| matches!(it, Message::Read { .. })).count();
            let writes = all().filter(|it| matches!(it, Message::Write { .. })).count();
            sent = (reads, writes);
        });
        assert_eq!(sent, to, "{contact}");
    }
}

/// A crash in the middle of a step takes back what was not sent: no note, no part.
#[test]
fn nothing_is_told_of_what_a_crash_prevented() {
    let query = "skip=all&do=1ms.crash.A.0~5ms.write.A.latex";
    let all = crate::patterns::testing::notes::<Quorum>(query);
    assert!(!all.iter().any(|(_, _, note)| matches!(note, Note::Writing { .. })), "{all:?}");
    assert_eq!(told(&run(query), "write"), None);
}
