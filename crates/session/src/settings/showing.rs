//! The part of a link that opens **Show me** or **Show one** over the learner's run. It is view
//! state, so the run and its moment stay as they are.
//!
//! `with=price~w:3` shows the price of changing W from 3 to its value in the link. A further group
//! has the settings that moved with it: `with=gain~phi:8~alert:3`. `with=one.stale.17~r:1,w:1`
//! plays the run with seed 17 that the column `stale` counts for R = W = 1, and its further group
//! has the changed assumptions. In free play, `with=own.1.5s~w:3` has the time of the change.

use crate::SettingsView;
use crate::acting::free_play::time_text;
use lesson::Param;
use lesson::link::Link;
use sim::Time;
use sim::time::parse_us;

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
    pub(crate) fn parse(text: &str) -> Option<(DemonstrationSpec, Option<Time>)> {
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

    pub(crate) fn text(&self, changed_at: Option<Time>) -> String {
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

impl SettingsView<'_> {
    /// Returns what the link shows over the run. An exercise shows nothing, because a demonstration
    /// could solve it.
    pub fn demonstration_spec(self) -> Option<DemonstrationSpec> {
        let showing = DemonstrationSpec::parse(self.link().with.as_ref()?)?.0;
        let is_valid = self.report().complaint_about("with").is_none();
        (is_valid && self.exercise().is_none()).then_some(showing)
    }

    /// Returns what shows `subject` for the latest change of settings.
    pub fn demonstration_spec_for(self, subject: Subject) -> Option<DemonstrationSpec> {
        let before = self.before()?;
        let typed = self.changed_settings(before).0;
        let was = |it: &Param| (it.name.to_string(), it.text(before.values.get(it.name)));
        let has_moved = |it: &&Param| {
            before.link.param(it.name) != self.link().param(it.name)
                && typed.iter().all(|typed| typed.name != it.name)
        };
        let secondary_settings = self.declared().params.iter().filter(has_moved).map(was).collect();
        let settings: Settings = typed.iter().copied().map(was).collect();
        (!settings.is_empty()).then_some(DemonstrationSpec {
            subject,
            settings,
            secondary_settings,
        })
    }

    /// Returns the settings before the latest change, in the form of `with=own…` without that word.
    pub(crate) fn earlier_settings(self) -> Option<String> {
        let text = self.demonstration_spec_for(Subject::OwnRun)?.text(self.live_change_time());
        Some(text.split_once(['.', '~'])?.1.to_string())
    }

    /// Returns the time of the latest change of settings in free play.
    pub(crate) fn live_change_time(self) -> Option<Time> {
        self.before().filter(|_| self.live().is_some()).map(|it| it.changed_at)
    }

    /// Whether the link's `with` is meant for this module, and not to compare events or nodes.
    pub(crate) fn asks_to_show(self) -> bool {
        let Some(text) = &self.link().with else { return false };
        let head = text.split(['~', '.']).next();
        text.contains('~') || head == Some("one") || WORDS.iter().any(|it| Some(it.0) == head)
    }

    /// Returns the link of the learner's run, without what is shown over it.
    pub(crate) fn own_link(self) -> Link {
        Link {
            with: self.link().with.clone().filter(|_| !self.asks_to_show()),
            ..self.link().clone()
        }
    }
}
