//! The part of a link that opens **Show me** or **Show one** over the learner's run. It is view
//! state, so the run and its moment stay as they are.
//!
//! `with=price~w:3` shows the price of changing W from 3 to its value in the link. A further group
//! has the settings that moved with it: `with=gain~phi:8~alert:3`. `with=one.stale.17~r:1,w:1`
//! plays the run with seed 17 that the column `stale` counts for R = W = 1, and its further group
//! has the changed assumptions.

use super::Session;
use crate::lesson::Param;

type Settings = Vec<(String, String)>;

/// What is shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Gain,
    Price,
    /// The effect of an input.
    Effect,
    OwnRun,
    /// A counted run: the id of its column, and its seed.
    One(String, u32),
}

const WORDS: [(&str, Subject); 4] = [
    ("gain", Subject::Gain),
    ("price", Subject::Price),
    ("effect", Subject::Effect),
    ("own", Subject::OwnRun),
];

/// The value of `with`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Showing {
    pub subject: Subject,
    /// The changed settings before the change, or the settings of the counted run.
    pub settings: Settings,
    /// The moved settings before the change, or the changed assumptions.
    pub further: Settings,
}

impl Showing {
    fn parse(text: &str) -> Option<Showing> {
        let mut groups = text.split('~');
        let head = groups.next()?;
        let subject = match head.strip_prefix("one.").and_then(|rest| rest.split_once('.')) {
            Some((column, seed)) => Subject::One(column.to_string(), seed.parse().ok()?),
            None => WORDS.into_iter().find(|(word, _)| *word == head)?.1,
        };
        let settings = |group: &str| -> Option<Settings> {
            let pair = |(name, value): (&str, &str)| (name.to_string(), value.to_string());
            group.split(',').map(|text| text.split_once(':').map(pair)).collect()
        };
        let (settings, further) =
            (settings(groups.next()?)?, groups.next().map_or(Some(Vec::new()), settings)?);
        groups.next().is_none().then_some(Showing { subject, settings, further })
    }

    fn text(&self) -> String {
        let mut text = match &self.subject {
            Subject::One(column, seed) => format!("one.{column}.{seed}"),
            other => WORDS.iter().find(|(_, it)| it == other).map_or("", |it| it.0).to_string(),
        };
        for group in [&self.settings, &self.further] {
            for (index, (name, value)) in group.iter().enumerate() {
                text += &format!("{}{name}:{value}", if index == 0 { '~' } else { ',' });
            }
        }
        text
    }
}

impl Session {
    /// Returns what the link shows over the run. An exercise shows nothing, because a demonstration
    /// could solve it.
    #[doc(hidden)]
    pub fn showing(&self) -> Option<Showing> {
        let showing = Showing::parse(self.link.with.as_ref()?)?;
        let is_known = |(name, _): &(String, String)| self.declared.params.get(name).is_some();
        let is_valid = showing.settings.iter().chain(&showing.further).all(is_known);
        (is_valid && self.exercise.is_none()).then_some(showing)
    }

    /// Returns what shows `subject` for the latest change of settings.
    #[doc(hidden)]
    pub fn showing_of(&self, subject: Subject) -> Option<Showing> {
        let before = self.before()?;
        let typed = self.changed_settings(before).0;
        let was = |it: &Param| (it.name.to_string(), it.text(before.values.get(it.name)));
        let has_moved = |it: &&Param| {
            before.link.param(it.name) != self.link.param(it.name)
                && typed.iter().all(|typed| typed.name != it.name)
        };
        let further = self.declared.params.iter().filter(has_moved).map(was).collect();
        let settings: Settings = typed.iter().copied().map(was).collect();
        (!settings.is_empty()).then_some(Showing { subject, settings, further })
    }

    /// Opens `showing` over the paused run, or closes what is open.
    pub(super) fn with_showing(self, showing: Option<&Showing>) -> Session {
        let mut next = self.with_selection(None).with_compared_event(None);
        next.link.with = showing.map(Showing::text);
        Session { playing: false, ..next }
    }

    /// Returns this session, whose settings were changed while `earlier` was shown. The same
    /// subject is shown for the new change.
    pub(super) fn with_showing_of(self, earlier: &Session) -> Session {
        let Some(Showing { subject, .. }) = earlier.showing() else { return self };
        let showing = self.showing_of(subject).filter(|it| !matches!(it.subject, Subject::One(..)));
        self.with_showing(showing.as_ref())
    }

    /// Restores the change that an opened link shows.
    pub(super) fn with_shown_change(self) -> Session {
        let Some(shown) = self.showing().filter(|it| !matches!(it.subject, Subject::One(..)))
        else {
            return self;
        };
        if self.showing_of(shown.subject.clone()).as_ref() == Some(&shown) {
            return self;
        }
        let mut link = crate::link::Link { with: None, run: None, ..self.link.clone() };
        for (name, value) in shown.settings.iter().chain(&shown.further) {
            link = link.with_param(name, Some(value));
        }
        let names = shown.settings.iter().filter_map(|(name, _)| self.declared.params.get(name));
        let names = names.map(|param| param.name).collect();
        self.with_before(link, names)
    }
}
