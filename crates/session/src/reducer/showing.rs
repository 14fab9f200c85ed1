//! Opens and closes **Show me**, **All values** and the previous run. Restores the change of
//! settings that a link shows.

use crate::reducer::on_demand;
use crate::settings::showing::{DemonstrationSpec, Subject};
use crate::{Session, Show};
use lesson::link::Link;
use std::rc::Rc;

impl Session {
    pub(super) fn shown(mut self, show: &Show) -> Option<Session> {
        Some(match show {
            Show::PreviousRun(is_shown) => {
                self.changes.set_shows_previous_run(*is_shown);
                self
            }
            Show::DiscardPreviousRun => {
                let mut next = self.clone();
                next.changes.set_previous_run(None);
                next.changes.set_before(None);
                next.report.forget_digest();
                next.with_demonstration_of(&self)
            }
            Show::Demonstration(spec) => self.with_demonstration(spec.as_ref()),
            Show::AllValues(Some(name)) if self.declared.params.get(name).is_none() => return None,
            Show::AllValues(_) if self.exercise().is_some() => self,
            Show::AllValues(setting) => {
                self.changes.show_all_values(*setting);
                self.without_demonstration()
            }
        })
    }

    pub(super) fn without_demonstration(self) -> Session {
        let is_open = self.settings().demonstration_spec().is_some();
        if is_open { self.with_demonstration(None) } else { self }
    }

    /// Opens `spec` over the paused run, or closes what is open. Free play then goes on if it
    /// was running.
    pub(super) fn with_demonstration(mut self, spec: Option<&DemonstrationSpec>) -> Session {
        let runs = self.live().is_some() && (self.is_playing() || self.transport.is_held());
        let changed_at = self.settings().live_change_time();
        self.selecting().set_compared(None);
        self.link.with = spec.map(|spec| spec.text(changed_at));
        self.transport.set_held(runs && spec.is_some());
        self.playing_if(runs && spec.is_none())
    }

    /// Returns this session, whose settings were changed while `earlier` was shown. The same
    /// subject is shown for the new change.
    pub(crate) fn with_demonstration_of(mut self, earlier: &Session) -> Session {
        let subject = earlier.settings().demonstration_spec().map(|spec| spec.subject);
        if subject.is_none() && !self.settings().asks_to_show() {
            return self;
        }
        let subject = subject.filter(|it| !matches!(it, Subject::CountedRun(..)));
        let spec = subject.and_then(|subject| self.settings().demonstration_spec_for(subject));
        self.transport.set_held(earlier.transport.is_held());
        self.with_demonstration(spec.as_ref())
    }

    /// Restores the change that an opened link shows, or complains that there is none.
    pub(crate) fn with_shown_change(mut self) -> Session {
        let Some(text) = self.link.with.clone().filter(|_| self.settings().asks_to_show()) else {
            return self;
        };
        (on_demand::later().restore_demonstration)(&self, &text).unwrap_or_else(|why| {
            let why = format!("{why}, so the run itself is shown");
            self.report.complain("with", &text, &why);
            self
        })
    }

    /// Returns this session as if its settings had just been changed from `text`, which is a result
    /// of `earlier_settings`. Returns `None` if that is no possible change.
    pub fn with_earlier_settings(&self, text: &str) -> Option<Session> {
        let has_time = !text.split('~').next()?.contains(':');
        let text = format!("own{}{text}", if has_time { '.' } else { '~' });
        (on_demand::later().restore_demonstration)(self, &text).ok()
    }

    pub(crate) fn restored(&self, text: &str) -> Result<Session, &'static str> {
        if self.exercise().is_some() || self.link.pattern == challenges::PATTERN_NAME {
            return Err("exercises and challenges have no demonstrations");
        }
        let (shown, changed_at) =
            DemonstrationSpec::parse(text).ok_or("that is not the form of a demonstration")?;
        let (params, mut link) =
            (&self.declared.params, Link { run: None, ..self.settings().own_link() });
        let mut names = Vec::new();
        for (name, value) in shown.settings.iter().chain(&shown.secondary_settings) {
            names.push(params.get(name).ok_or("this pattern has no such setting")?.name);
            link = link.with_param(name, Some(value));
        }
        names.truncate(shown.settings.len());
        let mut next = self.clone().playing_if(false);
        if matches!(shown.subject, Subject::CountedRun(..)) {
            next.changes.show_all_values(next.changes.setting_in_all_values().or(names.pop()));
            return Ok(next);
        }
        if next.settings().demonstration_spec_for(shown.subject.clone()).as_ref() != Some(&shown) {
            let complaints = |link: &Link| params.resolve(&link.params).1;
            if complaints(&link).iter().any(|it| !complaints(&self.link).contains(it)) {
                return Err("the setting cannot have had that value");
            }
            next.changes.set_before(next.settings().restored_change(link, names).map(Rc::new));
            next.settings()
                .demonstration_spec_for(shown.subject)
                .ok_or("that is no change of the settings")?;
        }
        if let Some(time) = changed_at {
            next.changes.set_changed_at(time.min(self.intervention_time()));
        }
        Ok(next)
    }
}
