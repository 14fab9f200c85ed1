//! The part of a link that opens **Show me** or **Show one** over the learner's run. It is view
//! state, so the run and its moment stay as they are.
//!
//! `with=price~w:3` shows the price of changing W from 3 to its value in the link. A further group
//! has the settings that moved with it: `with=gain~phi:8~alert:3`. `with=one.stale.17~r:1,w:1`
//! plays the run with seed 17 that the column `stale` counts for R = W = 1, and its further group
//! has the changed assumptions. In free play, `with=own.1.5s~w:3` has the time of the change.

use crate::Session;
use crate::acting::free_play::time_text;
use crate::reducer::on_demand;
use lesson::Param;
use lesson::link::{Complaint, Link};
use sim::Time;
use sim::time::parse_us;
use std::rc::Rc;

type Settings = Vec<(String, String)>;

/// Stands for a `~` within a value, such as a list of rules, because `~` separates the groups.
const TILDE: &str = "%7E";

/// What is shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Gain,
    Price,
    /// The effect of an input.
    Effect,
    OwnRun,
    /// A counted run: the id of its column, and its seed.
    CountedRun(String, u32),
}

const WORDS: [(&str, Subject); 4] = [
    ("gain", Subject::Gain),
    ("price", Subject::Price),
    ("effect", Subject::Effect),
    ("own", Subject::OwnRun),
];

/// The value of `with`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DemonstrationSpec {
    pub subject: Subject,
    /// The changed settings before the change, or the settings of the counted run.
    pub settings: Settings,
    /// The moved settings before the change, or the changed assumptions.
    pub secondary_settings: Settings,
}

impl DemonstrationSpec {
    /// Reads `text`, with the time of the change if it has one.
    fn parse(text: &str) -> Option<(DemonstrationSpec, Option<Time>)> {
        let mut groups = text.split('~');
        let head = groups.next()?;
        let time = head.strip_prefix("own.").and_then(parse_us).map(Time);
        let subject = match head.strip_prefix("one.").and_then(|rest| rest.split_once('.')) {
            Some((column, seed)) => Subject::CountedRun(column.to_string(), seed.parse().ok()?),
            None if time.is_some() => Subject::OwnRun,
            None => WORDS.into_iter().find(|(word, _)| *word == head)?.1,
        };
        let settings = |group: &str| -> Option<Settings> {
            let pair = |(name, value): (&str, &str)| (name.to_string(), value.replace(TILDE, "~"));
            group.split(',').map(|text| text.split_once(':').map(pair)).collect()
        };
        let (settings, secondary_settings) =
            (settings(groups.next()?)?, groups.next().map_or(Some(Vec::new()), settings)?);
        groups
            .next()
            .is_none()
            .then_some((DemonstrationSpec { subject, settings, secondary_settings }, time))
    }

    fn text(&self, changed_at: Option<Time>) -> String {
        let mut text = match (&self.subject, changed_at) {
            (Subject::CountedRun(column, seed), _) => format!("one.{column}.{seed}"),
            (Subject::OwnRun, Some(time)) => format!("own.{}", time_text(time)),
            (other, _) => {
                WORDS.iter().find(|(_, it)| it == other).map_or("", |it| it.0).to_string()
            }
        };
        for group in [&self.settings, &self.secondary_settings] {
            for (index, (name, value)) in group.iter().enumerate() {
                let value = value.replace('~', TILDE);
                text += &format!("{}{name}:{value}", if index == 0 { '~' } else { ',' });
            }
        }
        text
    }
}

impl Session {
    /// Returns what the link shows over the run. An exercise shows nothing, because a demonstration
    /// could solve it.
    pub fn demonstration_spec(&self) -> Option<DemonstrationSpec> {
        let showing = DemonstrationSpec::parse(self.link.with.as_ref()?)?.0;
        let is_valid = !self.complaints.iter().any(|it| it.part.starts_with("with="));
        (is_valid && self.exercise.is_none()).then_some(showing)
    }

    /// Returns what shows `subject` for the latest change of settings.
    pub fn demonstration_spec_for(&self, subject: Subject) -> Option<DemonstrationSpec> {
        let before = self.before()?;
        let typed = self.changed_settings(before).0;
        let was = |it: &Param| (it.name.to_string(), it.text(before.values.get(it.name)));
        let has_moved = |it: &&Param| {
            before.link.param(it.name) != self.link.param(it.name)
                && typed.iter().all(|typed| typed.name != it.name)
        };
        let secondary_settings = self.declared.params.iter().filter(has_moved).map(was).collect();
        let settings: Settings = typed.iter().copied().map(was).collect();
        (!settings.is_empty()).then_some(DemonstrationSpec {
            subject,
            settings,
            secondary_settings,
        })
    }

    /// Returns the settings before the latest change, in the form of `with=own…` without that word.
    pub(crate) fn earlier_settings(&self) -> Option<String> {
        let text = self.demonstration_spec_for(Subject::OwnRun)?.text(self.live_change_time());
        Some(text.split_once(['.', '~'])?.1.to_string())
    }

    /// Returns this session as if its settings had just been changed from `text`, which is a result
    /// of `earlier_settings`. Returns `None` if that is no possible change.
    pub fn with_earlier_settings(&self, text: &str) -> Option<Session> {
        let has_time = !text.split('~').next()?.contains(':');
        let text = format!("own{}{text}", if has_time { '.' } else { '~' });
        (on_demand::later().restore_demonstration)(self, &text).ok()
    }

    /// Returns the time of the latest change of settings in free play.
    fn live_change_time(&self) -> Option<Time> {
        self.before().filter(|_| self.live.is_some()).map(|it| it.changed_at)
    }

    /// Whether the link's `with` is meant for this module, and not to compare events or nodes.
    pub(crate) fn asks_to_show(&self) -> bool {
        let Some(text) = &self.link.with else { return false };
        let head = text.split(['~', '.']).next();
        text.contains('~') || head == Some("one") || WORDS.iter().any(|it| Some(it.0) == head)
    }

    /// Returns the link of the learner's run, without what is shown over it.
    pub(crate) fn own_link(&self) -> Link {
        Link { with: self.link.with.clone().filter(|_| !self.asks_to_show()), ..self.link.clone() }
    }

    /// Opens `showing` over the paused run, or closes what is open. Free play then goes on if it
    /// was running.
    pub(crate) fn with_showing(self, showing: Option<&DemonstrationSpec>) -> Session {
        let runs = self.live.is_some() && (self.playing || self.is_held);
        let changed_at = self.live_change_time();
        let mut next = self.with_compared_event(None);
        next.link.with = showing.map(|showing| showing.text(changed_at));
        Session { playing: runs && showing.is_none(), is_held: runs && showing.is_some(), ..next }
    }

    /// Returns this session, whose settings were changed while `earlier` was shown. The same
    /// subject is shown for the new change.
    pub(crate) fn with_showing_of(self, earlier: &Session) -> Session {
        let subject = earlier.demonstration_spec().map(|showing| showing.subject);
        if subject.is_none() && !self.asks_to_show() {
            return self;
        }
        let subject = subject.filter(|it| !matches!(it, Subject::CountedRun(..)));
        let showing = subject.and_then(|subject| self.demonstration_spec_for(subject));
        Session { is_held: earlier.is_held, ..self }.with_showing(showing.as_ref())
    }

    /// Restores the change that an opened link shows, or complains that there is none.
    pub(crate) fn with_shown_change(mut self) -> Session {
        let Some(text) = self.link.with.clone().filter(|_| self.asks_to_show()) else {
            return self;
        };
        (on_demand::later().restore_demonstration)(&self, &text).unwrap_or_else(|why| {
            let why = format!("{why}, so the run itself is shown");
            self.complaints.push(Complaint::new(&format!("with={text}"), &why));
            self
        })
    }

    pub(crate) fn restored(&self, text: &str) -> Result<Session, &'static str> {
        if self.exercise.is_some() || self.link.pattern == challenges::PATTERN_NAME {
            return Err("exercises and challenges have no demonstrations");
        }
        let (shown, changed_at) =
            DemonstrationSpec::parse(text).ok_or("that is not the form of a demonstration")?;
        let (params, mut link) = (&self.declared.params, Link { run: None, ..self.own_link() });
        let mut names = Vec::new();
        for (name, value) in shown.settings.iter().chain(&shown.secondary_settings) {
            names.push(params.get(name).ok_or("this pattern has no such setting")?.name);
            link = link.with_param(name, Some(value));
        }
        names.truncate(shown.settings.len());
        let mut next = Session { playing: false, ..self.clone() };
        if matches!(shown.subject, Subject::CountedRun(..)) {
            return Ok(Session {
                setting_in_all_values: next.setting_in_all_values.or(names.pop()),
                ..next
            });
        }
        if next.demonstration_spec_for(shown.subject.clone()).as_ref() != Some(&shown) {
            let complaints = |link: &Link| params.resolve(&link.params).1;
            if complaints(&link).iter().any(|it| !complaints(&self.link).contains(it)) {
                return Err("the setting cannot have had that value");
            }
            next = next.with_before(link, names);
            next.demonstration_spec_for(shown.subject)
                .ok_or("that is no change of the settings")?;
        }
        if let Some((before, time)) = next.before.as_mut().zip(changed_at) {
            Rc::make_mut(before).changed_at = time.min(self.intervention_time());
        }
        Ok(next)
    }
}
