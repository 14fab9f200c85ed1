//! Another experiment, seen at the same moment: interventions, parameters, Back and Forward.

use super::{Action, Authorship, Guess, Session, pointer};
use crate::lesson::Catalog;
use crate::link::{Link, intervention};
use crate::run::Trace;
use crate::run::trace::{RecordKind, Source};
use crate::sim::sorted::SortedMap;
use crate::sim::time::{NodeId, Span, Time};
use std::rc::Rc;

/// Answers are remembered of so many earlier runs.
const RUNS_REMEMBERED: usize = 20;

impl Session {
    pub(super) fn with_act(&self, place: u32, text: Option<String>) -> Link {
        let mut link = self.link.clone();
        let place = place as usize;
        match text {
            Some(text) if place < link.acts.len() => link.acts[place] = text,
            None if place < link.acts.len() => drop(link.acts.remove(place)),
            _ => {}
        }
        link
    }

    pub(super) fn with_skip(&self, line: u32, skip: bool) -> Link {
        let mut link = self.link.clone();
        let text = line.to_string();
        if link.skips.iter().any(|typed| typed == "all") {
            let script = self.trace.acts.iter().filter_map(|act| match act.source {
                Source::Script(line) => Some(line.to_string()),
                Source::Link(_) | Source::Given(_) => None,
            });
            link.skips = script.collect();
        }
        link.skips.retain(|typed| *typed != text);
        if skip {
            link.skips.push(text);
        }
        link
    }

    /// The experiment that this action asks for, if it asks for one: what will be run.
    pub fn leads_to(&self, action: &Action) -> Option<Link> {
        Some(match action {
            Action::SetParam(name, text) => self.with_setting(name, text.as_deref()),
            Action::Switch(line, on) => self.switched(line, *on),
            Action::AddAct(text) => self.with_done(self.intervention(text)),
            Action::SetClock(node, offset_us, rate_ppm) => {
                self.with_done(self.clock_set(*node, *offset_us, *rate_ppm))
            }
            Action::Insert(text) => self.inserted(text.clone()),
            Action::Arrive(letter, time) => self.arriving(*letter, *time),
            Action::EditAct(place, text) => self.with_act(*place, Some(text.clone())),
            Action::RemoveAct(place) => self.with_act(*place, None),
            Action::Skip(line) => self.with_skip(*line, true),
            Action::SkipScript => Link { skips: vec!["all".to_string()], ..self.link.clone() },
            Action::Unskip(line) => self.with_skip(*line, false),
            Action::Reset if self.exercise.is_some() => self.begun_again()?,
            Action::Reset => {
                let (clocks, embed) = (self.link.clocks.clone(), self.link.embed.clone());
                Link { clocks, embed, ..Link::of(&self.link.pattern) }
            }
            Action::BackToStory => match (&self.story, &self.exercise) {
                (Some(link), _) => (**link).clone(),
                (None, Some(_)) => Link::of(&self.link.pattern),
                (None, None) => return None,
            },
            Action::Onward => self.after_chapter()?,
            Action::Open(link) if !link.same_experiment(&self.link) => (**link).clone(),
            _ => return None,
        })
    }

    /// An intervention at the moment that is looked at, and its place in the link.
    pub(super) fn intervention(&self, act: &str) -> (usize, String) {
        (self.link.acts.len(), format!("{}.{act}", self.act_time().exact()))
    }

    /// A clock is set at the moment that is looked at, or otherwise if it was set there.
    pub(super) fn clock_set(&self, node: NodeId, offset_us: i64, rate_ppm: u32) -> (usize, String) {
        let time = self.act_time();
        let order = format!("clock.{}.", self.trace.cast[node.index()].code);
        let sign = if offset_us < 0 { "-" } else { "" };
        let offset = Span(offset_us.unsigned_abs()).exact();
        let rate = f64::from(rate_ppm) / 10_000.0;
        let act = format!("{}.{order}{sign}{offset},{rate}%", time.exact());
        let earlier = |text: &String| {
            intervention::split_time(text)
                .is_some_and(|(at, rest)| at == time && rest.starts_with(&order))
        };
        let place = self.link.acts.iter().position(earlier);
        (place.unwrap_or(self.link.acts.len()), act)
    }

    /// The link with this as the intervention at this place.
    fn with_done(&self, (place, act): (usize, String)) -> Link {
        let mut link = self.link.clone();
        match link.acts.get_mut(place) {
            Some(old) => *old = act,
            None => link.acts.push(act),
        }
        link
    }

    /// With an intervention at a place of the link, looking at what it brought about: the
    /// intervention itself, or the arrival of a message that was let go.
    pub(super) fn done(&self, catalog: &Catalog, act: (usize, String)) -> Session {
        let place = act.0 as u32;
        let next = self.rerun(catalog, self.with_done(act));
        let planned = &next.trace.acts;
        let own = planned.iter().find(|act| act.source == Source::Link(place));
        let Some(event) = own.and_then(|act| act.event) else {
            return next;
        };
        let (record, after) = (next.trace.record(event), next.trace.record(event + 1));
        let arrives = record.message.is_some()
            && after.kind == RecordKind::Deliver
            && (record.message, record.time) == (after.message, after.time);
        next.at(event + u32::from(arrives))
    }

    /// The time of an intervention made now.
    pub fn act_time(&self) -> Time {
        self.trace.record(self.cursor).time
    }

    /// The link with an intervention whose time is written in it.
    pub(super) fn inserted(&self, act: String) -> Link {
        let mut link = self.link.clone();
        link.acts.push(act);
        link
    }

    /// The link in which message `letter` arrives at `time`: one order about it, replaced when
    /// it is given again. A message cannot arrive before it is sent.
    pub(super) fn arriving(&self, letter: u32, time: Time) -> Link {
        let Some(letter) = self.trace.letters.get(letter as usize) else {
            return self.link.clone();
        };
        let name = pointer::message_name(&self.trace, letter);
        let span = Span(time.since(letter.sent).0.max(1)).exact();
        let order = format!("delay.{name}.");
        let act = format!("{}.{order}{span}", letter.sent.exact());
        let mut link = self.link.clone();
        let earlier = |act: &&mut String| {
            intervention::split_time(act).is_some_and(|(_, rest)| rest.starts_with(&order))
        };
        match link.acts.iter_mut().find(earlier) {
            Some(place) => *place = act,
            None => link.acts.push(act),
        }
        link
    }

    /// Another experiment, seen at the same moment.
    pub(super) fn rerun(&self, catalog: &Catalog, link: Link) -> Session {
        let link = Link { run: None, ..link };
        let select = self.link.select.clone();
        let Some(fresh) = Session::open(catalog, link) else {
            return self.clone();
        };
        if let Some(why) = self.refuses(&fresh) {
            return Session { refused: Some(why), ..self.clone() };
        }
        let left_chapter = self.chapter.or(self.left_chapter).filter(|_| fresh.chapter.is_none());
        let authorship = self.authorship_of(&fresh);
        let next = Session { authorship, left_chapter, ..self.followed_by(fresh) };
        let differs = next.previous.as_ref().and_then(|(_, differs)| *differs);
        let cursor = match differs {
            Some(first) if self.cursor >= first => {
                let now = self.trace.record(self.cursor).time;
                next.trace.event_at(now)
            }
            _ => self.cursor,
        };
        let selected = select.and_then(|text| pointer::read(&next.trace, &text));
        let cut = next.cut.clone();
        // Who has changed something wants to see what comes of it.
        let next = Session { seen: next.trace.last(), ..next };
        next.at(cursor).selecting(selected).cutting(cut)
    }

    /// `fresh`, with what is to be remembered of this session.
    pub(super) fn followed_by(&self, fresh: Session) -> Session {
        let differs = first_difference(&self.trace, &fresh.trace);
        let until = differs.unwrap_or(u32::MAX);
        let known = self.seen.min(until.saturating_sub(1)).min(fresh.trace.last());
        let same = |title: &str| {
            let told = fresh.trace.beats.iter().find(|told| told.name == title);
            told.and_then(|told| told.at).is_some_and(|at| at < until)
        };
        // What was answered of another run is not judged by this one.
        let judged = |title: &str| {
            let told = self.trace.beats.iter().find(|told| told.name == title);
            let answer = told.and_then(|told| told.predict.as_ref()?.answer);
            answer.is_some_and(|(_, event)| event >= until && event <= self.seen)
        };
        let kept = self
            .guesses
            .iter()
            .filter(|(title, _)| same(title))
            .map(|(title, guess)| (title, if judged(title) { &Guess::Skipped } else { guess }));
        let mut guesses: SortedMap<&'static str, Guess> =
            kept.map(|(title, guess)| (*title, *guess)).collect();
        // Who takes a change back finds the answers that were given before it.
        let mut answered = self.answered.clone();
        answered.retain(|(run, _)| *run != self.trace.digest());
        let before = answered.iter().find(|(run, _)| *run == fresh.trace.digest());
        guesses
            .extend(before.iter().flat_map(|(_, all)| all).map(|(title, guess)| (*title, *guess)));
        answered.push((self.trace.digest(), self.guesses.clone()));
        answered.drain(..answered.len().saturating_sub(RUNS_REMEMBERED));
        Session {
            speed: self.speed_for(&fresh),
            seen: fresh.seen.max(known),
            guesses,
            answered,
            previous: Some((self.trace.clone(), differs)),
            ghost: self.ghost,
            story: self.story.clone(),
            ..fresh
        }
    }

    /// Another link of this pattern: the address was edited, or Back was pressed.
    pub(super) fn opened(&self, catalog: &Catalog, link: Link) -> Session {
        if link.same_experiment(&self.link) && link.run == self.link.run {
            let exercise = catalog.exercise(&link).map(Rc::new);
            let is_same = exercise == self.exercise;
            let authorship = if is_same { self.authorship } else { Authorship::Opened };
            let next = Session { link, exercise, authorship, playing: false, ..self.clone() };
            return next.looked();
        }
        let fresh = Session::open(catalog, link);
        fresh.map_or_else(
            || self.clone(),
            |fresh| {
                // Another exercise or chapter is no change of this run.
                if self.chapter.is_some()
                    && fresh.chapter.is_some_and(|it| Some(it) != self.chapter)
                {
                    Session { previous: None, seen: fresh.seen, ..self.followed_by(fresh) }
                } else if fresh.exercise != self.exercise {
                    Session { previous: None, ..self.followed_by(fresh) }
                } else {
                    self.followed_by(fresh)
                }
            },
        )
    }
}

/// The first event at which two runs differ; `None` when they are the same.
pub fn first_difference(a: &Trace, b: &Trace) -> Option<u32> {
    let pairs = a.records.iter().zip(&b.records);
    let same = pairs.take_while(|(a, b)| a.chain == b.chain).count();
    let all = same == a.records.len() && same == b.records.len();
    (!all).then_some(same as u32)
}
